#!/usr/bin/python3
"""What the portals' guide says of corrections, of a real exam, and of a renewal that completes by itself is true."""
from documented_portal import DocumentedPortal
from story import go_to_renewal_season
from system import System, wait_until

ASSOCIATION = "VAIMH"


def apply(portal, subject, name, **data):
    receipt = portal.send(subject, name, **data)
    assert receipt["result"] == "applied", receipt


def register(portal, person, category, today):
    apply(portal, f"person/{person}", "membership.verified", association=ASSOCIATION, untilOn="2099-12-31")
    apply(portal, f"application/{person}", "application.registered", association=ASSOCIATION, personId=person,
          category=category, ageLine="IMH", registeredOn=today)


def approve(system, portal, person, category, rules):
    subject, today = f"application/{person}", rules["on"]
    register(portal, person, category, today)
    system.wait_quiet()
    for code in set(portal.call("getApplication", id=person)["missing"]):
        apply(portal, subject, "application.exception.granted", exceptionId=code, requirement=code, reason="Test", decidedBy="c")
    portal.send(subject, "application.submitted", submittedOn=today)
    system.wait_quiet()
    for number in range(rules["review"]["reviewers"]):
        reviewer = f"{person}-reviewer-{number}"
        apply(portal, f"person/{reviewer}", "reviewer.enrolled", association=ASSOCIATION, category="MHM_P", ageLine="IMH")
        apply(portal, subject, "application.reviewer.assigned", reviewerId=reviewer)
        apply(portal, subject, "application.decision.recorded", reviewerId=reviewer, decision="DECISION_APPROVE", decidedOn=today)
    system.wait_quiet()


def check_corrections(portal, rules):
    subject, today = "application/cam", rules["on"]
    register(portal, "cam", "FA", today)

    def requirement(name):
        return next(each for each in portal.call("getApplication", id="cam")["requirements"] if each["requirement"] == name)

    course = {"entryId": "course", "topic": "TRAINING_IMH", "completedOn": today}
    apply(portal, subject, "application.training.added", **course, hoursHundredths=30)
    assert portal.send(subject, "application.training.added", **course, hoursHundredths=3000)["result"] == "refused"
    apply(portal, subject, "application.training.added", **course, hoursHundredths=3000, replaces=True)
    assert requirement("training")["have"] == 3000

    hours = {"activityId": "course", "topic": "TRAINING_DEI", "fromOn": today, "untilOn": today}
    apply(portal, "person/cam", "renewal.activity.added", **hours, trainingHundredths=30)
    apply(portal, "person/cam", "renewal.activity.added", **hours, trainingHundredths=300, replaces=True)
    assert [each["trainingHundredths"] for each in portal.call("listHours", id="cam")["hours"]] == [300]

    payment = {"paymentId": "check", "kind": "FEE_REGISTRATION", "currency": "USD", "paidOn": today}
    apply(portal, subject, "application.fee.paid", **payment, amountMinor=15)
    apply(portal, subject, "application.fee.withdrawn", paymentId="check", reason="Typed dollars for cents")
    apply(portal, subject, "application.fee.paid", **payment, amountMinor=1500)


def check_exam_without_staff(system, portal, rules):
    subject = "application/max"
    exam = next(each for each in rules["categories"] if each["category"] == "MHM_P")["exam"]
    form = exam["forms"][0]
    assert form["sample"]
    approve(system, portal, "max", "MHM_P", rules)
    apply(portal, subject, "exam.scheduled", examId="first", sittingOn=rules["on"])
    apply(portal, subject, "exam.part.resulted", examId="first", part=1, correct=exam["itemsToPass"], items=exam["items"])
    prompts = sorted(form["prompts"], key=lambda each: not each["required"])[:form["answers"]]
    apply(portal, subject, "exam.essay.submitted", examId="first", form=form["form"], language=form["language"],
          prompts=[each["id"] for each in prompts], answers=["I would listen first."] * len(prompts))
    wait_until("the operator's warning", lambda: "desk-no-redactor" in system.conditions())
    assert portal.call("getApplication", id="max")["exam"]["status"] == "being-scored"


def check_renewal_by_itself(system, portal, rules):
    def outcomes(kind):
        return [each["data"] for each in portal.outcomes(subject="person/ben", type=f"org.endorse.{kind}")]

    def renewal_due():
        return portal.call("getPerson", id="ben")["renewals"][0]["categories"][0]["renewalDue"]

    approve(system, portal, "ben", "FA", rules)
    due = outcomes("standing.changed")[-1]["renewalDue"]
    assert renewal_due() == due
    portal.call("moveClock", {"to": f"{int(due[:4]) + 1}-01-02T17:00:00Z"})
    wait_until("the day after the due date", lambda: not portal.call("getClock")["movingTo"])
    system.wait_quiet()
    renewed = outcomes("standing.changed")[-1]
    assert renewed["status"] == "STANDING_ACTIVE" and renewed["renewalDue"] > due, renewed
    assert renewal_due() > due
    assert not outcomes("renewal."), "neither renewal.opened nor renewal.judged"


def main():
    with System() as system:
        go_to_renewal_season(system)
        system.doors.ctl("clock", "advance", "200d")  # June, when no renewal is open
        system.add_portal("cook", ASSOCIATION)
        portal = DocumentedPortal(system.http, system.token("cook"))
        rules = portal.call("getRequirements", association=ASSOCIATION)
        check_corrections(portal, rules)
        check_renewal_by_itself(system, portal, rules)
        check_exam_without_staff(system, portal, portal.call("getRequirements", association=ASSOCIATION))


if __name__ == "__main__":
    main()
