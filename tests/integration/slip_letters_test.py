#!/usr/bin/python3
"""Letters about a coordinator's act wait 30 minutes, and an Undo in that time leaves no letter at all.  Each act is done to
two people, and undone for one of them."""
import contextlib
import dataclasses
import itertools
import shutil
import tempfile

import system as installation
from portals import HttpPortal, cloud_event
from relay import Relay
from renewal_office import ASSOCIATION, Office, email_of, sees, stranger
from system import wait_until

OTHER, KEYS, HOUR_MS = "VAIMH", itertools.count(), 3600 * 1000
RULES = 'edition "2026-12-15" {\nleave_months_max = 12\nemeritus = true\nreinstate_ratings = 0\n}\n'


class Renewer:
    """A member in the season whose renewal lacks everything, or only what `lacks` names."""

    def __init__(self, office, due=None, lacks=None, category="FA"):
        self.office, self.id = office, f"p{next(KEYS)}"
        self.name, day = f"Pat {self.id}", f"{office.year}-10-05"
        self.send("person.name.changed", displayName=self.name)
        self.send("person.address.changed", email=email_of(self.name))
        self.send("standing.imported", category=category, ageLine="IMH", endorsedOn="2019-05-20", renewedUntilOn=due or office.due, importId="old")
        self.send("standing.import.released", importId="old")
        facts = {"membership": ("membership.verified", {"untilOn": f"{office.year + 1}-12-31"}),
                 "hours": ("renewal.activity.added", {"activityId": "course", "topic": "TRAINING_DEI", "trainingHundredths": 1500,
                                                      "fromOn": f"{office.year}-09-01", "untilOn": f"{office.year}-09-10"}),
                 "ethics": ("renewal.ethics.attested", {"version": "2026-12", "signedOn": day}),
                 "statement": ("renewal.no-sanction.attested", {"attestedOn": day}),
                 "form": ("renewal.submitted", {"category": category, "ageLine": "IMH", "submittedOn": day}),
                 "fee": ("renewal.fee.paid", {"paymentId": "check", "kind": "FEE_RENEWAL", "amountMinor": 2500, "currency": "USD", "paidOn": day})}
        for part, (kind, data) in facts.items():
            if lacks is not None and part not in lacks:
                self.send(kind, **data)
        office.system.wait_quiet()  # A portal's event is accepted before any page shows it.

    def send(self, kind, /, **data):
        here = {} if kind.startswith(("person.", "renewal.activity")) else {"association": ASSOCIATION}
        answer = self.office.portal.post(cloud_event(f"e{next(KEYS)}", kind, f"person/{self.id}", **here, **data))
        assert answer.status in (200, 202), answer

    def page(self, rest=""):
        return self.office.get(f"/people/{self.id}{rest}")

    def do(self, address, /, **fields):
        """An address that begins with a slash is a form for many."""
        form = self.office.get(f"{address}?person={self.id}") if address.startswith("/") else self.page("/" + address)
        return save(form, **fields)

    def undo(self):
        """By the newest link in the history."""
        page = self.page()
        return save(page.follow(next(link.text for link in page.all("a") if link.text.startswith("Undo") and ", entered" in link.text)))

    def letters(self):
        return [letter.subject for letter in self.office.letters(self.name, "")]

    def standing(self):
        """As a portal reads it, without the sentence that says since when the renewal is open."""
        person = self.office.portal.get(f"/v1/people/{self.id}").json
        del person["renewals"][0]["text"]
        return person


def save(form, **fields):
    button = [one.text for one in sees(form).all("button") if "primary" in one.attributes.get("class", "")][-1]
    page = form.submit(button, **{"reason": "A slip."} | fields)
    if page.status == 422 and "the right year?" in page.text and form.path.endswith("/membership"):  # an Undo shortens it
        page = page.submit(button, **{box.attributes["name"]: box.attributes["value"] for box in page.all("input")
                                      if box.attributes.get("type") == "checkbox"})
    return sees(page)


@dataclasses.dataclass
class Slip:
    name: str
    do: object
    undo: object = Renewer.undo
    due: str = None
    lacks: tuple = None
    before: object = None
    is_told: bool = True  # whether the act sends a letter if it stands


def paper(one, **more):
    year = one.office.year
    return one.do("renewal", ethics="yes", statement="yes", amount="25", number="1041", **{
        "until": f"{year + 1}-12-31",
        "hours-topic-1": "Training on diversity, equity, and inclusion", "hours-amount-1": "15", "hours-from-1": f"{year}-09-01",
        "hours-until-1": f"{year}-09-10", "hours-what-1": "Fall course"} | more)


def undo_transfer(one):
    one.office.system.wait_quiet()
    save(one.office.vera.get(f"/staff/{OTHER}/people/{one.id}/undo-transfer"))


def act(address, /, **fields):
    return lambda one: one.do(address, **fields)


def told_by_portal(kind, /, **data):
    return lambda one: one.send(kind, **data)


def slips_in_season(year):
    sanctioned = told_by_portal("standing.sanction.reported", reportedOn=f"{year}-10-01")
    on_leave = told_by_portal("standing.leave.started", fromOn=f"{year}-10-01", untilOn=f"{year + 1}-06-30")
    return [
        Slip("a sanction", act("sanction")),
        Slip("a sanction during an audit", act("sanction"), before=act("start-audit")),
        Slip("its end", act("lift"), before=sanctioned),
        Slip("a leave", act("leave", until=f"{year + 1}-06-30")),
        Slip("emeritus status", act("retirement")),
        Slip("a resignation", act("end", cause="ENDING_RESIGNATION")),
        Slip("a death", act("death", on=f"{year}-10-02"), act("undo-death"), is_told=False),
        Slip("a transfer", act("transfer", toAssociation=OTHER), undo_transfer),
        Slip("a removal", act("remove?held=FA-IMH"), act("put-back?held=FA-IMH"), lacks=("form",), is_told=False),
        Slip("a request to return", act("return"), before=on_leave),
        Slip("an audit", act("start-audit")),
        Slip("records for an audit", act("records"), before=act("start-audit")),
        Slip("a passed audit", act("audit", result="satisfied"), before=act("start-audit")),
        Slip("a failed audit", act("audit", result="failed"), before=act("start-audit")),
        Slip("more time", act("/renewals/extend", until=f"{year + 1}-03-31")),
        Slip("a due date", act("due-on?held=FA-IMH", on=f"{year + 1}-12-31"), act("undo-correction?held=FA-IMH")),
        Slip("a due date that opens the renewal", act("due-on?held=FA-IMH", on=f"{year}-12-31"), act("undo-correction?held=FA-IMH"),
             due=f"{year + 1}-12-31"),
        Slip("a payment", act("payment")),
        Slip("a short payment", act("payment", amount="10"), lacks=("fee",)),
        Slip("the last payment", act("payment"), lacks=("fee",)),
        Slip("a returned check", act("returned?entry=check"), lacks=()),
        Slip("a waiver", act("/renewals/waive", requirement="renewal-fee"), lacks=("fee",)),
        Slip("the last hours", act("hours", topic="Training on diversity, equity, and inclusion", amount="15", on=f"{year}-09-01",
                                   until=f"{year}-09-10"), lacks=("hours",)),
        Slip("the last membership", act("membership", until=f"{year + 1}-12-31"), act("membership", until=f"{year - 1}-12-31"),
             lacks=("membership",), before=told_by_portal("membership.verified", untilOn=f"{year - 1}-12-31")),
        Slip("a form alone", act("renewal")),
        Slip("signatures alone", act("renewal", endorsement=[], ethics="yes", statement="yes"), lacks=("ethics", "statement")),
        Slip("a whole paper renewal", paper),
    ]


def slips_when_late(year):
    return [
        Slip("more time", act("/renewals/extend", until=f"{year + 1}-03-31")),
        Slip("a sanction", act("sanction")),
        Slip("a resignation", act("end", cause="ENDING_RESIGNATION")),
        Slip("a check dated in time", act("payment", on=f"{year}-12-30", amount="25"), lacks=("fee",)),
    ]


def slips_after_a_lapse(year):
    return [
        Slip("bringing back", act("/renewals/bring-back", until=f"{year + 1}-03-31")),
        Slip("a sanction", act("sanction")),
        Slip("a request to return", act("return")),
        Slip("a check dated in time", act("payment", on=f"{year}-12-30", amount="25"), lacks=("fee",)),
        Slip("a form dated in time", act("renewal", on=f"{year}-12-30"), lacks=("form",)),
    ]


def renewers(office, slip, count):
    people = [Renewer(office, slip.due, slip.lacks) for _ in range(count)]
    for one in people if slip.before else ():
        slip.before(one)
    return people


def new_letters(office, span, known):
    office.advance(span)
    return {one: one.letters()[count:] for one, count in known.items()}


def count_letters(office, people):
    office.advance("1h")
    return {one: len(one.letters()) for one in people}


def pairs_for(office, slips):
    return [(slip, *renewers(office, slip, 2)) for slip in slips(office.year)]


def a_slip_emails_no_one(office):
    check_pairs(office, pairs_for(office, slips_in_season))


def nor_after_the_due_date(office):
    late, lapsed = pairs_for(office, slips_when_late), pairs_for(office, slips_after_a_lapse)
    supervised, silent = waits_for_a_provider(office), Renewer(office)
    for month, pairs in (1, late), (2, lapsed):
        office.go_to(office.year + 1, month, 10)
        office.robin.sign_in()
        check_pairs(office, pairs)
    an_answer_about_a_provider_waits_too(office, supervised)
    a_lapse_comes_back_with_its_whole_list(office, silent)
    no_later_letter_recalls_a_slip(office, next(one for slip, one, _ in lapsed if slip.name == "a check dated in time"))


def waits_for_a_provider(office):
    """With more entries than a standing keeps recent acts."""
    one = Renewer(office, lacks=("form",), category="FS")
    office.advance("2d")
    for day in range(1, 21):
        sees(stranger(office).get(office.link(one.name) + "/hours").submit(
            "Save", topic="Reflective supervision", amount="1", supervisor="Nora Quinn", **{"from": f"March {day}, {office.year}"}))
    one.send("renewal.submitted", category="FS", ageLine="IMH", submittedOn=f"{office.year}-10-05")
    return one


def an_answer_about_a_provider_waits_too(office, one):
    def confirm():
        form = one.page().follow("Check Nora Quinn")
        sees(form.submit("Confirm the endorsement", category="MHM_C-IMH", reason="Seen"))
        office.system.wait_quiet()
        sees(one.page(), "Up to date")
        return form.path

    def undo(path):
        sees(office.robin.get(path).follow("Undo").submit("Undo"))
        office.system.wait_quiet()
        sees(one.page(), "Active since", "Check Nora Quinn")

    assert one.letters()[-1] == "Your renewal is with the coordinator", one.letters()
    known, before = count_letters(office, [one]), one.standing()["standings"]
    undo(confirm())
    assert not new_letters(office, "2h", known)[one] and one.standing()["standings"] == before, one.letters()
    path = confirm()
    office.advance("31m")
    undo(path)
    assert len(new_letters(office, "2h", known)[one]) == 2 and "that was too early" in office.letters(one.name, "")[-1].text, one.letters()


def no_later_letter_recalls_a_slip(office, one):
    one.do("/renewals/bring-back", until=f"{office.year + 1}-03-31")
    office.advance("31m")
    known = count_letters(office, [one])
    one.undo()
    assert new_letters(office, "31m", known)[one] and "We told you since" not in office.letters(one.name, "")[-1].text, one.letters()


def a_lapse_comes_back_with_its_whole_list(office, one):
    asked = one.page().follow("Enter a renewal").submit("Save", on=f"{office.year}-12-30", until=f"{office.year + 1}-12-31")
    assert "still lacks something else" not in asked.text, "the rest may be on this form"
    sees(asked, "Were they a member by", "If this form completes the renewal that they missed, their lapse ends", status=422)
    paper(one, on=f"{office.year}-12-30", in_time="yes")
    office.system.wait_quiet()
    sees(one.page(), "Up to date")
    office.advance("1d")
    office.robin.sign_in()
    sees(one.undo(), "Lapsed")
    office.advance("31m")
    letter = " ".join(office.letters(one.name, "lapsed")[-1].text.split())
    assert "a mistake in our records" in letter and "lacks only" not in letter and "membership" in letter, letter


def check_pairs(office, pairs):
    known = count_letters(office, [one for _, *people in pairs for one in people])
    for slip, wronged, meant in pairs:
        slip.do(wronged)
        slip.do(meant)
    early = new_letters(office, "20m", known)
    assert not any(early.values()), {slip.name: early[one] for slip, one, _ in pairs if early[one]}
    for slip, wronged, _ in pairs:
        slip.undo(wronged)
    late = new_letters(office, "2h", known)
    assert not (wrong := {slip.name: late[one] for slip, one, _ in pairs if late[one]}), wrong
    assert not (wrong := [slip.name for slip, _, one in pairs if bool(late[one]) != slip.is_told]), wrong


def a_later_undo_is_corrected(office):
    one = Renewer(office)
    known = count_letters(office, [one])
    sees(one.do("sanction"), "Leaves at")
    sees(one.page("/undo-sanction"), "they get no email at all")
    assert len(new_letters(office, "31m", known)[one]) == 1
    assert "no email at all" not in one.page("/undo-sanction").text and "Leaves at" not in one.page().text
    one.undo()
    assert len(new_letters(office, "31m", known)[one]) == 2, "the letter that left needs its correction"


def an_undo_cancels_only_its_own_letters(office):
    one, paid = Renewer(office), Renewer(office, lacks=("fee", "form"))
    known = count_letters(office, [one, paid])
    one.do("/renewals/extend", until=f"{office.year + 1}-03-31")
    one.do("start-audit")
    one.do("undo-extension")
    paid.do("renewal", amount="25")
    paid.do("undo-renewal?entry=FA-IMH", whole=[])
    got = new_letters(office, "2h", known)
    assert len(got[one]) == 1 and "send records" in got[one][0], got[one]
    assert len(got[paid]) == 1 and "receipt" in got[paid][0], got[paid]


def a_letter_that_left_meanwhile_is_corrected(office):
    """The person's own payment completes the renewal, with a waiver that the coordinator gave by mistake."""
    one = Renewer(office, lacks=("membership", "fee"))
    known = count_letters(office, [one])
    one.do("/renewals/waive", requirement="membership")
    one.send("renewal.fee.paid", paymentId="card", kind="FEE_RENEWAL", amountMinor=2500, currency="USD", paidOn=f"{office.year}-10-05")
    wait_until("the confirmation", lambda: office.letters(one.name, "renewed"))
    save(one.page().follow("Undo the waiver"))
    assert len(new_letters(office, "2h", known)[one]) == 2, one.letters()


def a_date_that_a_reminder_named_is_corrected(office):
    """The reminder leaves while the letter about more time still waits, and so names the mistaken date."""
    one, mistaken = Renewer(office), f"March 31, {office.year + 1}"
    save(office.get(f"/renewals/remind?person={one.id}"))
    office.system.wait_quiet()
    office.system.doors.ctl("clock", "advance", "20m")
    one.do("/renewals/extend", until=f"{office.year + 1}-03-31")
    office.system.doors.ctl("clock", "advance", "15m")
    wait_until("the reminder", lambda: f"Renew your endorsement by {mistaken}" in one.letters())
    known = {one: len(one.letters())}
    one.undo()
    assert f"Renew your endorsement by December 31, {office.year}" in new_letters(office, "2h", known)[one], one.letters()


def a_held_letter_has_the_present_amounts(office):
    """A confirmation waits for its Undo, and two receipts wait for the relay."""
    refunded, short, removed = (Renewer(office, lacks=("fee",)) for _ in range(3))
    office.advance("1h")
    refunded.do("payment", amount="40")
    save(refunded.page().follow("Record a refund"), amount="15")
    office.advance("31m")
    confirmation, = office.letters(refunded.name, "renewed")
    assert "$25" in confirmation.text and "credit" not in confirmation.text, confirmation.text
    office.relay.refuse_all("550 5.7.1 Not from you")
    for one in short, removed:
        one.do("payment", amount="10")
    office.advance("31m")
    short.send("renewal.fee.paid", paymentId="card", kind="FEE_RENEWAL", amountMinor=600, currency="USD", paidOn=f"{office.year}-10-05")
    save(removed.page().follow("Remove the payment"))
    office.system.wait_quiet()
    office.relay.mend()
    for _ in range(3):
        office.advance("1h")
    receipt = " ".join(office.letters(short.name, "receipt")[0].text.split())
    assert "still $9 to pay" in receipt and "the remaining $9" in receipt and "$15" not in receipt, receipt
    assert not office.letters(removed.name, "receipt"), removed.letters()


def a_slip_does_not_swallow_a_held_confirmation(office):
    """The confirmation is dropped, since the check is marked as returned by mistake just then."""
    one = Renewer(office, lacks=("fee",))
    known = count_letters(office, [one])
    one.do("payment")
    office.advance("20m")
    save(one.page().follow("The check was returned"))
    assert not new_letters(office, "15m", known)[one], one.letters()
    one.undo()
    assert "Your endorsement is renewed" in new_letters(office, "2h", known)[one], one.letters()


def a_slip_does_not_swallow_the_opening(office):
    """Whoever arrives in the season hears of the renewal the next morning, also if a slip has opened it meanwhile."""
    slips = [slip for slip in slips_in_season(office.year) if slip.name in ("more time", "a sanction", "a leave", "a payment")]
    people = {Renewer(office): slip for slip in slips}
    for one, slip in people.items():
        slip.do(one)
        slip.undo(one)
    office.advance("2d")
    letters = {slip.name: one.letters() for one, slip in people.items()}
    assert all(len(subjects) == 1 and "renew" in subjects[0] for subjects in letters.values()), letters


def a_paused_courier_sends_no_slip(office):
    one = Renewer(office)
    known = count_letters(office, [one])
    office.system.doors.ctl("queues", "pause", "courier", "--reason", "A new relay.")
    one.do("sanction")
    one.undo()
    offset = office.system.doors.ctl("clock", "show")["offset_ms"] + 2 * HOUR_MS
    office.system.redis("INCRBY", "wf:clock", str(2 * HOUR_MS))  # `clock advance` would wait for the courier
    wait_until("the later hour", lambda: office.system.doors.ctl("clock", "show")["offset_ms"] == offset)
    office.system.doors.ctl("queues", "resume", "courier")
    assert not new_letters(office, "1h", known)[one], one.letters()


def a_paper_is_undone_whole(office):
    """The second person had signed and joined on their own, and keeps that."""
    people = Renewer(office), Renewer(office, lacks=("hours", "form", "fee", "statement"))
    office.advance("2d")  # The renewal of someone new opens the next morning.
    office.robin.sign_in()
    for one in people:
        before = one.standing()
        paper(one, on=f"{office.year}-10-02", until=f"{office.year + 2}-12-31")
        assert one.standing() != before
        known = count_letters(office, [one])
        sees(one.page().follow("Remove the payment"), "This check came with a paper renewal")
        form = sees(one.page("/undo-renewal?entry=FA-IMH"), "A signature on the Code of Ethics", "15 hours", "A check for $25")
        sees(save(form), "The paper renewal is removed")
        office.system.wait_quiet()
        assert one.standing() == before, (before, one.standing())
        assert len(new_letters(office, "2h", known)[one]) == 1, one.letters()
        sees(one.page("/undo-renewal"), "There is no paper renewal to remove")


def main():
    with tempfile.TemporaryDirectory(prefix="endorse-rules-") as folder, contextlib.closing(Relay()) as relay:
        shutil.copytree(f"{installation.ROOT}/deploy/policy", folder, dirs_exist_ok=True)
        with open(f"{folder}/{ASSOCIATION}.conf", "a", encoding="utf-8") as file:
            file.write(RULES)
        with installation.System(settings=relay.settings() + f'policy_dir = "{folder}"\n') as system:
            office = Office(system, relay)
            system.add_portal("office", ASSOCIATION, OTHER)
            office.portal = HttpPortal(system, "office")
            office.vera = office.workspace.add("coordinator", OTHER, "Vera Sample")
            for check in (a_slip_emails_no_one, a_later_undo_is_corrected, an_undo_cancels_only_its_own_letters,
                          a_letter_that_left_meanwhile_is_corrected, a_date_that_a_reminder_named_is_corrected,
                          a_held_letter_has_the_present_amounts, a_slip_does_not_swallow_a_held_confirmation,
                          a_paused_courier_sends_no_slip, a_paper_is_undone_whole, a_slip_does_not_swallow_the_opening,
                          nor_after_the_due_date):
                office.robin.sign_in()
                check(office)


if __name__ == "__main__":
    main()
