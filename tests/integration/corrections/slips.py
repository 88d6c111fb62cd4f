"""A slip for each row of proto/docs/corrections.yaml that has a way back.

A step is an event and its data, a form of the workspace and its fields, or a function of the twin that gives more steps.
The steps of one stage are sent together, and each stage waits for the one before it."""
import dataclasses
from datetime import timedelta as days

from owners import give_fee_notices
from story import answer_form

import cast

TODAY, LONG_AGO, YEAR_END = days(0), "2015-06-15", days(59)  # today is November 2
WHY = {"reason": "A slip"}
DECIDED = WHY | {"decidedBy": "coordinator"}
FA, MHS = ({"category": category, "ageLine": "IMH"} for category in ("FA", "MHS"))


@dataclasses.dataclass
class Slip:
    stages: list
    wrong: tuple
    right: tuple = None  # None: the fact should not be there at all
    portal: dict = None  # the data of the event that takes it back; `again` and `replaces` send `right` instead
    staff: dict = None  # the fields that make the form give the right fact; else the form takes it back
    by_staff: tuple = None  # the slip, if staff can take back only their own
    sends_right: bool = True  # the portal's way back needs the right fact after it
    then: tuple = ()  # later steps, which show a fact that nothing else does
    shows: str = ""  # a page, and a pattern that finds the fact there
    association: str = "VAIMH"


def waiving(lacking, kind, but):
    return [lambda twin: [(kind, {"exceptionId": code, "requirement": code} | DECIDED) for code in sorted(set(lacking(twin)) - set(but))]]


def complete(*but):
    return waiving(lambda twin: twin.read("applications")["missing"], "application.exception.granted", but)


def excused(*but):
    return waiving(lambda twin: twin.read("people")["renewals"][0]["categories"][0]["missing"], "standing.exception.granted",
                   (*but, "submission", "code-of-ethics", "no-sanction"))


def known(person, name="{} Invented"):
    return [("person.name.changed", {"about": person, "displayName": name}),
            ("person.address.changed", {"about": person, "email": f"{person}@home.example"})]


def registered(category="FA", **more):
    return "application.registered", {"personId": "{}", "category": category, "ageLine": "IMH", "registeredOn": days(-9)} | more


def imported(category=FA, **more):
    return "standing.imported", category | {"endorsedOn": LONG_AGO, "renewedUntilOn": YEAR_END, "importId": "{}"} | more


def but(step, **changes):
    return step[0], step[1] | changes


MEMBER = "membership.verified", {"untilOn": days(424)}
RELEASED = "standing.import.released", {"importId": "{}"}
SUBMITTED = "application.submitted", {"submittedOn": TODAY}
ENROLLED = "reviewer.enrolled", {"about": "{}-v", "category": "MHM_P", "ageLine": "IMH"}
ASSIGNED = "application.reviewer.assigned", {"reviewerId": "{}-v"}
APPROVED = "application.decision.recorded", {"reviewerId": "{}-v", "decision": "DECISION_APPROVE", "decidedOn": TODAY}
RATER = "application.rater.named", {"raterId": "{}-r", "role": "RATER_SUPERVISOR"}
DEGREE = "application.education.added", {"entryId": "e", "level": "EDUCATION_BACHELOR", "completedOn": LONG_AGO}
WORK = "application.work.added", {"entryId": "w", "title": "Home visitor", "fromOn": LONG_AGO, "hoursPerWeek": 40, "paid": True}
TRAINING = "application.training.added", {"entryId": "t", "topic": "TRAINING_IMH", "hoursHundredths": 600, "completedOn": days(-40)}
SUPERVISION = "application.rsc.added", {"entryId": "s", "providerId": "{}-r", "hoursHundredths": 600, "fromOn": days(-400), "untilOn": days(-40)}
PAYMENT = {"paymentId": "p", "amountMinor": 2500, "currency": "USD", "paidOn": days(-3), "method": "METHOD_CHECK"}
FEE = "application.fee.paid", PAYMENT | {"kind": "FEE_REGISTRATION"}
RENEWAL_FEE = "renewal.fee.paid", PAYMENT | {"kind": "FEE_RENEWAL", "amountMinor": 4000}
REFUND = {"paymentId": "p", "amountMinor": 1000, "refundedOn": TODAY} | WHY
SITTING = "exam.scheduled", {"examId": "x", "sittingOn": TODAY, "form": "mentor-policy-1"}
PART_ONE = "exam.part.resulted", {"examId": "x", "part": 1, "correct": 52, "items": 60}
ESSAYS = "exam.essay.submitted", {"examId": "x", "form": "mentor-policy-1", "language": "en", "answers": ["I would listen.", "I would ask."]}
RELEASE = "exam.hold.changed", {"sittingOn": TODAY}
FAILS = [but(PART_ONE, correct=25), ("exam.missed", {"examId": "x"} | WHY)]
RETAKE = "exam.retake.requested", {"part": 1, "requestedOn": TODAY, "sittingOn": days(400)}
HOURS = "renewal.activity.added", {"activityId": "h", "topic": "TRAINING_DEI", "trainingHundredths": 600, "fromOn": days(-40), "untilOn": days(-40)}
SIGNED = [("renewal.ethics.attested", {"version": "2026-12", "signedOn": TODAY}), ("renewal.no-sanction.attested", {"attestedOn": TODAY})]
FORM = "renewal.submitted", FA | {"submittedOn": TODAY}
SANCTION = "standing.sanction.reported", {"reportedOn": TODAY}
LEAVE = "standing.leave.started", {"fromOn": TODAY, "untilOn": days(200)}
READER = {"qualifications": [{"category": "MHM_P", "untilOn": "2099-12-31"}], "languages": ["en"], "capacity": 6, "windowDays": 90}
ON_PAPER = "application.rating.received", RATER[1] | {"receivedOn": TODAY, "recommended": True, "keptBy": "office"}
OTHER_RATER = "application.rater.named", {"raterId": "{}-a", "role": "RATER_SUPERVISOR"}
IN_HER_PLACE = {"name": "Avery Example", "email": "{}-a@home.example", "role": "RATER_SUPERVISOR"}
AUDIT = "people/start-audit", {}

DRAFT = [known("{}") + known("{}-r", "Rory Sample") + known("{}-a", "Avery Example") + [MEMBER], [registered()]]
UNDER_REVIEW = DRAFT + [complete(), [SUBMITTED, ENROLLED], [ASSIGNED]]
EXAMINEE = [known("{}") + [MEMBER], [registered("MHM_P")], complete(), [SUBMITTED, ENROLLED], [ASSIGNED], [APPROVED]]
ENDORSED = [known("{}") + [MEMBER, imported(), RELEASED]]
TWICE_ENDORSED = [known("{}") + [MEMBER, imported(), imported(MHS), RELEASED]]
LACKS_FEE = ENDORSED + [excused("renewal-fee"), SIGNED + [FORM]]
DOUBTED = ENDORSED + [excused(), [("renewal.ethics.attested", {"version": "unknown", "signedOn": TODAY}), SIGNED[1], FORM]]
LACKS_FORM = ENDORSED + [excused(), SIGNED]


def changed(stages, step, staff=None, shows="", **wrong):
    """A fact with a wrong detail."""
    return Slip(stages, but(step, **wrong), step, staff=staff, shows=shows)


def signed(text):
    return Slip(DRAFT, (f"application.{text}.signed", {"version": "2026-12", "signedOn": TODAY}), then=[reads_that_it_was_taken_out])


def reads_that_it_was_taken_out(twin):
    assert twin.astray is None or "took out the signature" in twin.page("applications").text


def rate(twin):
    rater = cast.Rater(f"{twin.name}-r", "Invented", f"{twin.name}-r@home.example", "RATER_SUPERVISOR", False)
    answer_form(twin.house.link_of(rater.email), rater)


def say_that_she_paid(twin):
    give_fee_notices(twin.house.system, twin.association, [twin.name])


def answer_that_nothing_came(twin):
    page = twin.house.coordinators[twin.association].get(f"/staff/{twin.association}/renewals/notices")
    assert page.submit("Save the answers", **{f"answer-paid-{twin.name}": "no"}).status == 200


def change(name):
    return {"change": f"CHANGE_{name}"} | WHY


SLIPS = {
    "person.name.changed": changed(ENDORSED, known("{}")[0], {"name": "{} Invented"}, displayName="{} Mistyped"),
    "person.address.changed": changed(ENDORSED, known("{}")[1], {"email": "{}@home.example"}, r"people @\w+\.example", email="{}@hone.example"),
    "person.residence.changed": changed(DRAFT, ("person.residence.changed", {"region": "US-VA", "country": "US"}), {"region": "VA"}, r"copy US-V\w",
                                        region="US-VT"),
    "person.language.chosen": changed(ENDORSED, ("person.language.chosen", {"language": "en"}), {"language": "en"}, "people English|Spanish", language="es"),
    "person.profile.changed": changed(DRAFT, ("person.profile.changed", {"employers": ["Example Center"]}), shows=r"copy \w+ Center",
                                      employers=["Sample Center"]),
    "person.endorsement.verified": Slip(ENDORSED, ("person.endorsement.verified", MHS | {"fromOn": LONG_AGO}), portal=MHS | {"fromOn": LONG_AGO} | WHY,
                                        shows="people Mental Health Specialist"),
    "membership.verified": Slip([known("{}") + [imported(), RELEASED]], MEMBER, but(MEMBER, untilOn=days(30)), {"expiredOn": days(31)}, {"until": days(30)}),
    "membership.expired": Slip(ENDORSED, ("membership.expired", {"expiredOn": TODAY}), portal=MEMBER[1], staff={"until": days(424)}),
    "reviewer.enrolled": changed(DRAFT + [complete(), [SUBMITTED], [ASSIGNED]], ENROLLED, untilOn=days(-1)),
    "exam.reader.enrolled": changed(DRAFT, ("exam.reader.enrolled", READER), shows=r'copy "capacity": \d+', capacity=60),

    "application.registered": Slip(DRAFT[:1], registered(registeredOn=days(-400)), registered(), {"reason": "slip"}, {"untilOn": days(-9)}),
    "application.category.changed": changed(DRAFT, ("application.category.changed", FA | {"changedOn": TODAY}), {"category": "FA-IMH"}, category="MHS"),
    "application.advisor.assigned": changed(DRAFT, ("application.advisor.assigned", {"advisorId": "{}-a"}), IN_HER_PLACE, advisorId="{}-r"),
    "application.extended": Slip(DRAFT, ("application.extended", {"untilOn": days(900)} | DECIDED)),
    "application.withdrawn": Slip(DRAFT, ("application.withdrawn", {"reason": "slip"}), portal=WHY),
    "application.education.added": changed(DRAFT, DEGREE, {"completedOn": LONG_AGO}, r"applications \w+ 15, 2015", completedOn="2015-07-15"),
    "application.work.added": changed(DRAFT, WORK, {"fromOn": LONG_AGO, "kind": "WORK_KIND_UNSPECIFIED"}, fromOn=days(-100)),
    "application.training.added": changed(DRAFT, TRAINING, {"hoursHundredths": "6"}, hoursHundredths=1600),
    "application.rsc.added": changed(DRAFT, SUPERVISION, {"hoursHundredths": "6"}, hoursHundredths=1600),
    "application.transcript.received": Slip(DRAFT + [[DEGREE]], ("application.transcript.received", {"entryId": "e", "official": True}),
                                            ("application.transcript.received", {"entryId": "e"})),
    "application.ethics.signed": signed("ethics"),
    "application.agreement.signed": signed("agreement"),
    "application.fee.paid": Slip(DRAFT, but(FEE, amountMinor=5000), FEE, {"paymentId": "p"} | WHY),
    "application.fee.refunded": Slip(DRAFT + [[FEE]], ("application.fee.refunded", REFUND), FEE, {"paymentId": "p"} | WHY),
    "application.exception.granted": Slip(DRAFT, ("application.exception.granted", {"exceptionId": "x", "requirement": "training"} | DECIDED),
                                          portal={"exceptionId": "x"} | WHY),
    "application.rater.named": Slip(DRAFT, but(RATER, role="RATER_COLLEAGUE"), RATER, {"raterId": "{}-r", "newRaterId": "{}-r", "role": "RATER_SUPERVISOR"},
                                    {"role": "RATER_SUPERVISOR"}, sends_right=False),
    "application.waiver.chosen": changed(DRAFT + [[RATER]], ("application.waiver.chosen", {"raterId": "{}-r"}), waived=True),
    "application.rater.vetted": changed(DRAFT + [[ON_PAPER]], ("application.rater.vetted", {"raterId": "{}-r"}), {"vetted": "no"},
                                        "applications/raters Vetted:", vetted=True),
    "application.rating.received": Slip(DRAFT, ON_PAPER, OTHER_RATER, staff=IN_HER_PLACE),
    "application.notice.given": Slip(DRAFT, ("application.notice.given", {"topic": "NOTICE_FEES"}),
                                     ("application.notice.given", {"topic": "NOTICE_FEES", "ends": True})),
    "application.reviewer.assigned": Slip(UNDER_REVIEW[:-1] + [[but(ENROLLED, about="{}-w")]], but(ASSIGNED, reviewerId="{}-w"), ASSIGNED, {"reviewerId": "{}-w"}),
    "application.decision.recorded": Slip(UNDER_REVIEW, APPROVED, portal={"reviewerId": "{}-v"} | WHY),

    "exam.scheduled": changed(EXAMINEE, but(SITTING, sittingOn=days(20)), {"sittingOn": days(20)}, sittingOn=days(30)),
    "exam.part.resulted": Slip(EXAMINEE + [[SITTING]], but(PART_ONE, correct=25), PART_ONE, {"examId": "x", "part": 1} | WHY,
                               shows=r"copy \"correct\": \d+"),
    "exam.essay.submitted": Slip(EXAMINEE + [[SITTING, PART_ONE]], ESSAYS, portal={"examId": "x", "part": 2} | WHY),
    "exam.missed": Slip(EXAMINEE + [[SITTING]], ("exam.missed", {"examId": "x"} | WHY), portal=SITTING[1], staff={"sittingOn": TODAY}),
    "exam.hold.changed": Slip(EXAMINEE + [[SITTING]], but(RELEASE, held=True), RELEASE, then=FAILS),
    "exam.retake.requested": Slip(EXAMINEE + [[SITTING, *FAILS]], but(RETAKE, sittingOn=days(500)), RETAKE,
                                  then=[but(SITTING, examId="y", sittingOn=RETAKE[1]["sittingOn"])]),

    "standing.imported": Slip([known("{}") + [MEMBER]], imported(), portal={"importId": "{}"} | WHY),
    "standing.import.released": Slip([known("{}") + [MEMBER, imported()]], RELEASED, imported(), {"importId": "{}"} | WHY),
    "renewal.activity.added": changed(ENDORSED, HOURS, {"amount": "6"}, trainingHundredths=1600),
    "renewal.fee.paid": Slip(LACKS_FEE, RENEWAL_FEE, but(RENEWAL_FEE, amountMinor=1000), {"paymentId": "p"} | WHY),
    "renewal.fee.refunded": Slip(ENDORSED + [[RENEWAL_FEE]], ("renewal.fee.refunded", REFUND), RENEWAL_FEE, {"paymentId": "p"} | WHY),
    "renewal.submitted": Slip(LACKS_FORM, FORM, portal=FA | WHY),
    "renewal.audit.answered": Slip(ENDORSED + [[AUDIT]], ("renewal.audit.answered", {"answeredOn": TODAY}), portal=change("AUDIT_RESULT")),
    "standing.extended": Slip(ENDORSED, ("standing.extended", {"untilOn": days(120)} | DECIDED)),
    "standing.exception.granted": Slip(LACKS_FEE, ("standing.exception.granted", {"exceptionId": "x", "requirement": "renewal-fee"} | DECIDED),
                                       portal={"exceptionId": "x"} | WHY),
    "standing.category.archived": Slip(TWICE_ENDORSED, ("standing.category.archived", FA), portal=FA, by_staff=("people/give-up", {})),
    "standing.sanction.reported": Slip(ENDORSED, SANCTION, portal=change("SANCTION")),
    "standing.sanction.lifted": Slip(ENDORSED + [[SANCTION]], ("standing.sanction.lifted", {"liftedOn": TODAY}), portal=change("LIFT")),
    "standing.transferred": Slip(ENDORSED, ("standing.transferred", {"fromAssociation": "VAIMH", "toAssociation": "CT-AIMH", "on": TODAY}),
                                 portal={"fromAssociation": "CT-AIMH", "toAssociation": "VAIMH", "on": TODAY, "isMistake": True}, staff={"at": "CT-AIMH"}),
    "standing.leave.started": Slip(ENDORSED, LEAVE, portal=change("LEAVE")),
    "standing.reinstatement.requested": Slip(ENDORSED + [[LEAVE], SIGNED[:1]], ("standing.reinstatement.requested", {"requestedOn": TODAY}), portal=change("RETURN")),
    "standing.listing.chosen": changed(ENDORSED, ("standing.listing.chosen", {"choice": "REGISTRY_LISTED"}), {}, choice="REGISTRY_UNLISTED"),
    "standing.retired": Slip(ENDORSED, ("standing.retired", {"on": TODAY}), portal=change("RETIREMENT"), association="CT-AIMH"),

    "endorse.person.contact.changed": dataclasses.replace(
        changed(ENDORSED, ("people/address", {"phone": "555-0100"}), {"phone": "555-0100"}, phone="555-0199"), shows=r"people 555-\d+"),
    "endorse.person.noted": Slip(ENDORSED, ("people/note", {"note": "Meant for someone else"}), shows="people Meant for someone else"),
    "endorse.person.death.recorded": Slip(ENDORSED, ("people/death", {"on": TODAY})),
    "endorse.standing.ended": Slip(ENDORSED, ("people/end", {"cause": "ENDING_RESIGNATION"})),
    "endorse.standing.corrected": Slip(ENDORSED, ("people/endorsed-on", {"on": "2016-06-15"})),
    "endorse.renewal.paper.entered": Slip(ENDORSED + [excused()], ("people/renewal", {"ethics": "yes", "statement": "yes", "endorsement": "FA-IMH"})),
    "endorse.renewal.payment.returned": Slip(LACKS_FEE + [[RENEWAL_FEE]], ("people/returned", {})),
    "endorse.renewal.credit.decided": Slip(LACKS_FEE + [[but(RENEWAL_FEE, amountMinor=6000)]], ("people/gift", {})),
    "endorse.renewal.audit.ordered": Slip(ENDORSED, AUDIT),
    "endorse.renewal.audit.records.received": Slip(ENDORSED + [[AUDIT]], ("people/records", {})),
    "endorse.renewal.notice.refused": Slip(LACKS_FEE + [[say_that_she_paid]], answer_that_nothing_came),
    "endorse.renewal.signature.accepted": Slip(DOUBTED, ("people/accept-signature", {}), ("people/refuse-signature", {}), staff={}),
    "endorse.renewal.signature.refused": Slip(DOUBTED, ("people/refuse-signature", {}), ("people/accept-signature", {}), staff={}),
    "endorse.person.recognized": Slip(DRAFT + [[but(SUPERVISION, providerCategory="MHM_C", providerAgeLine="IMH")]], ("applications/deny", {}),
                                      shows="applications/do/confirm?person={}-r Undo your answer"),
    "endorse.rating.submitted": Slip(DRAFT + [[RATER]], rate, ("application.rater.replaced", RATER[1] | {"newRaterId": "{}-a"}), staff=IN_HER_PLACE),
}
