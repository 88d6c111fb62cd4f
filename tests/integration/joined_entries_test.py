#!/usr/bin/python3
"""A portal goes on using the subject of a record that was joined into another, and its IDs of entries repeat from one
person to the next."""
import itertools
import subprocess
import tempfile

from portals import HttpPortal, cloud_event
from renewal_office import ASSOCIATION, HEADINGS, as_csv, email_of, open_office, sees
from system import BUILD, wait_until

KEYS, WHY = itertools.count(), "As agreed."


class Record:
    def __init__(self, office, name):
        self.office, self.name, self.id = office, name, name.split()[0].lower()
        self.send("person.name.changed", displayName=name)
        self.send("person.address.changed", email=email_of(name))
        self.send("standing.imported", category="FA", ageLine="IMH", endorsedOn="2019-05-20", renewedUntilOn=office.due, importId="old")
        self.send("standing.import.released", importId="old")

    def send(self, kind, ends="applied", /, **data):
        """`ends` is the result, or the reason for a refusal."""
        here = {} if kind.startswith(("person.", "renewal.activity")) else {"association": ASSOCIATION}
        event = cloud_event(f"e{next(KEYS)}", kind, f"person/{self.id}", **here, **data)
        assert (answer := self.office.portal.post(event)).status == 202, answer
        self.office.system.wait_quiet()
        said = self.office.portal.get(f"/v1/events/{event['id']}?subject={event['subject']}").json
        assert ends in (said["result"], said.get("reason")), (event, said)

    def join(self, other, **more):
        self.send("person.joined", otherPersonId=other.id, reason=WHY, **more)

    def pay(self, entry, amount, ends="applied"):
        self.send("renewal.fee.paid", ends, paymentId=entry, kind="FEE_RENEWAL", amountMinor=amount * 100, currency="USD",
                  paidOn=f"{self.office.year}-10-{amount:02}")

    def unpay(self, entry, ends="applied"):
        self.send("renewal.fee.withdrawn", ends, paymentId=entry, reason=WHY)

    def train(self, entry, hours, ends="applied", years_ago=0, **more):
        day = f"{self.office.year - years_ago}-06-{hours:02}"
        self.send("renewal.activity.added", ends, activityId=entry, topic="TRAINING_IMH", trainingHundredths=hours * 100, fromOn=day,
                  untilOn=day, **more)

    def untrain(self, entry, ends="applied"):
        self.send("renewal.activity.withdrawn", ends, activityId=entry, reason=WHY)

    def count(self, exception, entry, ends="applied"):
        self.send("standing.exception.granted", ends, exceptionId=exception, entryId=entry, decidedBy="board", reason=WHY)

    def standing(self):
        return self.office.system.doors.ctl("show", f"{ASSOCIATION}~{self.id}")["stories"][0]["state"]

    def paid(self):
        return {one["id"]: one["amountMinor"] // 100 for one in self.standing()["paid"]}

    def counted(self):
        return sorted(one["entry"] for one in self.standing()["exceptions"])

    def hours(self):
        rows = self.office.portal.get(f"/v1/people/{self.id}/hours").json["hours"]
        assert len(rows) == self.standing()["hours"], rows
        return {one["activityId"]: one["trainingHundredths"] // 100 for one in rows}


def records(office, *names):
    """Each has a payment p1 and hours a1: the first of 1, the second of 2, and so on."""
    made = [Record(office, name) for name in names]
    for size, one in enumerate(made, 1):
        one.pay("p1", size)
        one.train("a1", size)
    return made


def payments_are_found(office):
    stays, ended = records(office, "Abe Alder", "Bea Birch")
    stays.pay("p2", 5)
    stays.join(ended)
    ended.pay("p1", 2, "unchanged")
    ended.send("renewal.fee.refunded", paymentId="p1", amountMinor=200, refundedOn=f"{office.year}-10-09", reason=WHY)
    ended.unpay("p1")
    for entry in "p1", "p2":
        ended.unpay(entry, "entry-unclear")
    ended.unpay("p3", "payment-unknown")
    assert stays.paid() == {"p1": 1, "p2": 5}
    for ends in "applied", "unchanged":
        ended.pay("p2", 3, ends)
    ended.pay("p3", 4)
    assert stays.paid() == {"p1": 1, "p2": 5, "p2.002": 3, "p3": 4}
    ended.unpay("p2")
    ended.unpay("p3")
    stays.unpay("p1")
    assert stays.paid() == {"p2": 5}


def hours_are_found(office):
    stays, ended = records(office, "Cal Cedar", "Dot Dogwood")
    stays.join(ended)
    ended.train("a1", 2, "unchanged")
    ended.train("a1", 1, "activity-differs")
    ended.train("a1", 3, replaces=True)
    assert stays.hours() == {"a1": 1, "a1.002": 3}
    ended.untrain("a1")
    ended.untrain("a1", "entry-unclear")
    ended.untrain("a2", "activity-unknown")
    ended.train("a1", 4, "entry-unclear", replaces=True)
    assert stays.hours() == {"a1": 1}
    ended.train("a1", 4)
    ended.train("a2", 5)
    assert stays.hours() == {"a1": 1, "a1.002": 4, "a2": 5}
    ended.untrain("a1")
    ended.untrain("a2")
    assert stays.hours() == {"a1": 1}


def exceptions_keep_their_hours(office):
    stays, ended = records(office, "Eve Elm", "Fox Fir")
    stays.train("a2", 5)
    stays.count("x1", "a2")
    ended.count("x1", "a1")
    stays.join(ended)
    assert stays.counted() == ["a1.002", "a2"]
    ended.count("x1", "a1", "unchanged")
    ended.send("standing.exception.withdrawn", exceptionId="x1", reason=WHY)
    ended.send("standing.exception.withdrawn", "entry-unclear", exceptionId="x1", reason=WHY)
    ended.count("x2", "a2", "entry-unclear")
    assert stays.counted() == ["a2"]
    ended.count("x1", "a1")
    assert stays.counted() == ["a1.002", "a2"]


def the_trial_of_a_join_counts_excepted_hours(office):
    stays, ended = Record(office, "Lev Larch"), Record(office, "Max Maple")
    for one, entry, hours in (stays, "a1", 1), (ended, "a1", 7), (stays, "a2", 8), (ended, "a2", 8):
        one.train(entry, hours, years_ago=2)
    for entry in "a1", "a2":
        ended.count("x" + entry, entry)
    result = office.get(f"/people/{stays.id}/join?other={ended.id}").text.partition("After the join")[2]
    assert "Missing: Fee" in result and "Missing: Training" not in result, result


def twins_are_found(office):
    stays, ended = records(office, "Gus Gum", "Hal Hazel")
    for one, entry in (stays, "mine"), (ended, "twin"):
        one.pay(entry, 5)
        one.train(entry, 5)
    ended.count("x1", "twin")
    stays.join(ended, samePayments=True, sameHours=True)
    ended.pay("twin", 5, "unchanged")
    ended.train("twin", 5, "unchanged")
    assert stays.counted() == ["mine"]
    ended.unpay("twin")
    ended.untrain("twin")
    assert stays.paid() == {"p1": 1, "p1.002": 2} and stays.hours() == {"a1": 1, "a1.002": 2}


def a_chain_of_joins_is_followed(office):
    last, middle, first = records(office, "Ida Ivy", "Jo Juniper", "Kit Kapok")
    first.count("x1", "a1")
    middle.join(first)
    last.join(middle)
    assert [last.hours()[entry] for entry in last.counted()] == [3]
    for ended, left in (first, [1, 2]), (middle, [1]):
        ended.unpay("p1")
        ended.untrain("a1")
        assert sorted(last.paid().values()) == sorted(last.hours().values()) == left


def a_repeated_withdrawal_spares_the_other_record(office):
    stays, ended = records(office, "Repa Stays", "Repo Ended")
    for one in stays, ended:
        one.count("x1", "a1")
    for ends in "applied", "unknown":
        stays.send("standing.exception.withdrawn", ends.replace("unknown", "exception-unknown"), exceptionId="x1", reason=WHY)
        stays.unpay("p1", ends.replace("unknown", "payment-unknown"))
        stays.untrain("a1", ends.replace("unknown", "activity-unknown"))
        if ends == "applied":
            stays.join(ended)
    stays.pay("p1", 2, "unchanged")
    stays.train("a1", 2, "unchanged")
    assert list(stays.paid().values()) == list(stays.hours().values()) == [2], (stays.paid(), stays.hours())
    assert stays.counted() == list(stays.hours())


def an_ended_record_withdraws_only_its_own_form(office):
    form = {"category": "FA", "ageLine": "IMH"}
    for name, senders, ends in ("Forma", "e", "applied"), ("Formb", "s", "entry-unclear"), ("Formc", "se", "entry-unclear"):
        both = {"s": Record(office, f"{name}s Stays"), "e": Record(office, f"{name}e Ended")}
        for sender in senders:  # A form that is short of hours is refused, but kept.
            both[sender].send("renewal.submitted", "refused", submittedOn=f"{office.year}-10-02", **form)
        both["s"].join(both["e"])
        both["e"].send("renewal.withdrawn", ends, reason=WHY, **form)


def a_duplicate_is_not_added_again_to_the_record_that_continues(office):
    stays, ended = Record(office, "Synca Stays"), Record(office, "Synco Ended")
    for one in stays, ended:
        one.pay(one.id, 4)
        one.train(one.id, 4)
    stays.join(ended, samePayments=True, sameHours=True)
    stays.pay(ended.id, 4, "unchanged")
    stays.train(ended.id, 4, "unchanged")
    stays.train(ended.id, 3, replaces=True)
    assert (stays.paid(), stays.hours()) == ({stays.id: 4}, {stays.id: 3}), (stays.paid(), stays.hours())


def a_duplicate_that_is_withdrawn_and_restored_stays_one(office):
    stays, ended = Record(office, "Resta Stays"), Record(office, "Resto Ended")
    for one in stays, ended:
        one.pay(one.id, 4)
        one.train(one.id, 4)
    stays.join(ended, samePayments=True, sameHours=True)
    names = [(ended, ended.id), (stays, stays.id), (stays, ended.id)]
    for name in names:
        name[0].unpay(name[1])
        name[0].untrain(name[1])
        for (one, entry), ends in (name, "applied"), *((other, "unchanged") for other in names if other != name):
            one.pay(entry, 4, ends)
            one.train(entry, 4, ends)
        assert stays.paid() == stays.hours() == {stays.id: 4}, (stays.paid(), stays.hours())


def an_import_names_all_that_a_row_may_be(office):
    one = Record(office, "Cy Cypress")
    one.pay("bounced", 4)
    one.unpay("bounced")
    one.send("renewal.fee.paid", paymentId="new", kind="FEE_RENEWAL", amountMinor=400, currency="USD", paidOn=f"{office.year}-10-08")
    row = [one.name, "4", f"{office.year}-10-04"]
    sees(office.trial(["Name", "Amount", "Paid on"], row, row, kind="payments"), f"October 8, {office.year} on record",
         f"October 4, {office.year} that was removed", "a repeat of row 2")


def any_operator_undoes_imported_hours(office):
    """The person's record is a portal's, and only the first operator has claimed it."""
    one, ctl, path = Record(office, "Cleo Cedar"), office.system.doors.ctl, f"{office.system.state}/hours.csv"
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"Name,Kind,Title,Hours,Date\n{one.name},Training,Autumn school,3,{office.year}-10-01\n")
    made = ctl("--by", "pat", "import", "hours", path, "--association", ASSOCIATION)
    sees(office.person(one.name), "Autumn school")
    ctl("--by", "sam", "import", "undo", made["import"], "--reason", WHY)
    assert "Remove the hours" not in office.person(one.name).text


def an_import_warns_of_a_record_without_a_name(office):
    event = cloud_event("nameless", "membership.verified", "person/q1", association=ASSOCIATION, untilOn=office.due)
    assert office.portal.post(event).status == 202
    office.system.wait_quiet()
    trial = office.trial(["ID", "Name", "Endorsement", "Endorsed on", "Renewed through"], ["q1", "Quinn Example", "IFA", "2019-05-20", office.due])
    assert "That record has no name" in trial.text, trial.text


def an_old_list_does_not_bring_back_someone_who_moved_and_was_erased(office):
    one = Record(office, "Hana Hawthorn")
    assert "there is none to transfer to" in office.get(f"/people/{one.id}/transfer").text
    office.workspace.add("coordinator", "VAIMH", "Vic Colleague")
    form = office.get(f"/people/{one.id}/transfer")
    assert [option.attributes["value"] for option in form.all("select")[0].options] == ["", "VAIMH"], "only it has staff or a portal"
    form.submit("Transfer", toAssociation="VAIMH", reason=WHY)
    one.send("person.erasure.requested", requestedOn=f"{office.year}-10-09")
    rows = ["ID", *HEADINGS], [one.id, *office.row(one.name)]
    with tempfile.NamedTemporaryFile(suffix=".csv", buffering=0) as file:
        file.write(as_csv(*rows))
        tried = office.system.doors.ctl("import", "endorsed", file.name, "--association", ASSOCIATION, "--dry-run")
    assert not tried["people"] and "erased" in tried["leftOut"][0]["why"], tried
    sees(office.trial(*rows), "0 ready", "1 row left out")


def an_undo_says_what_an_erasure_has_made_final(office):
    one, ctl = Record(office, "Eri Elm"), office.system.doors.ctl
    with tempfile.NamedTemporaryFile(suffix=".csv", buffering=0) as file:
        file.write(as_csv(["Email", "Amount", "Paid on"], [email_of(one.name), "25", f"{office.year}-10-04"]))
        done = ctl("import", "payments", file.name, "--association", ASSOCIATION)
    sees(office.get(f"/people/{one.id}/erase"), "amounts paid", "mistaken payment or import first")
    one.send("person.erasure.requested", requestedOn=f"{office.year}-10-09")
    command = [f"{BUILD}/bin/endorsectl", "--state", office.system.state, "import", "undo", done["import"], "--reason", WHY]
    undo = subprocess.run(command, capture_output=True, text=True, check=False)
    assert "yearly figures" in " ".join((undo.stdout + undo.stderr).split()), undo


def a_join_keeps_the_person_known_where_they_moved(office):
    system = office.system
    system.add_portal("both", ASSOCIATION, "VAIMH")
    with tempfile.NamedTemporaryFile(suffix=".csv", buffering=0) as file:
        file.write(as_csv(["ID", *HEADINGS], ["mova", *office.row("Mova Stays")], ["movo", *office.row("Movo Ended")]))
        system.doors.ctl("import", "endorsed", file.name, "--association", ASSOCIATION)
    HttpPortal(system, "both").post(cloud_event("move", "standing.transferred", "person/movo", fromAssociation=ASSOCIATION,
                                                toAssociation="VAIMH", on=f"{office.year}-10-09"))
    system.wait_quiet()
    system.doors.ctl("people", "join", "mova", "movo", "--association", ASSOCIATION, "--reason", WHY, "--yes")
    system.wait_quiet()
    sees(office.workspace.add("coordinator", "VAIMH", name="Vera Vale").get("/staff/VAIMH/people/mova"), email_of("Mova Stays"))
    assert not system.doors.ctl("people", "mixed")


def preview(office, stays, ends):
    command = [f"{BUILD}/bin/endorsectl", "--state", office.system.state, "people", "join", stays.id, ends.id, "--association", ASSOCIATION]
    return subprocess.run(command, capture_output=True, text=True, check=False).stderr


def a_join_warns_of_what_may_surprise(office):
    both = Record(office, "Bounca Stays"), Record(office, "Bounco Ended")
    for one in both:
        one.pay(one.id, 4)
        one.train(one.id, 4)
    for is_removed in False, True:
        if is_removed:
            both[1].untrain(both[1].id)
            both[1].unpay(both[1].id)
        for stays, ends in both, both[::-1]:
            for said in office.get(f"/people/{stays.id}/join?other={ends.id}").text, preview(office, stays, ends):
                assert ("If the check was returned" in said) == is_removed, said
                assert ("Both records have a payment" in said) == ("Both records have hours" in said) != is_removed, said
                assert "The records disagree" not in said, said
    office.get(f"/people/{both[0].id}/transfer").submit("Transfer", toAssociation="VAIMH", reason=WHY)
    for stays, ends in both, both[::-1]:
        assert "The records disagree" in preview(office, stays, ends)


def two_waivers_of_one_requirement_are_two(office):
    stays, ended = Record(office, "Waiva Stays"), Record(office, "Waivo Ended")
    for one in stays, ended:
        one.send("standing.exception.granted", exceptionId=one.id, requirement="renewal-fee", decidedBy="board", reason=WHY)
    stays.join(ended)
    for left, one in (1, stays), (0, ended):
        one.send("standing.exception.withdrawn", exceptionId=one.id, reason=WHY)
        assert len(stays.standing().get("exceptions", [])) == left, stays.standing()


def the_association_writes_to_the_former_address(office):
    stays, ended = Record(office, "Ned Nettle"), Record(office, "Oda Oak")
    stays.join(ended)
    stays.send("person.address.changed", email="ned@work.example")
    office.advance("31m")
    for one, subject in (stays, "address"), (ended, "We joined"):
        letter = wait_until("the letter", lambda: office.letters(one.name, subject))[0]
        assert "Alliance" not in letter.text and "South Carolina" in letter.text, letter.text


def one_persons_due_date_is_not_the_calendar(office):
    event = cloud_event("odd", "standing.imported", "person/odd", association=ASSOCIATION, category="FA", ageLine="IMH",
                        endorsedOn="2019-05-20", renewedUntilOn=f"{office.year}-12-13", importId="old")
    for one in event, cloud_event("odd-2", "standing.import.released", "person/odd", association=ASSOCIATION, importId="old"):
        assert office.portal.post(one).status == 202
    office.system.wait_quiet()
    assert any("Due by December 13" in office.get(f"/renewals?list=owing&page={page}").text for page in (1, 2, 3))
    sees(office.get("/today"), "Renewal is due December 31")


def a_join_corrects_the_letter_about_a_lapse(office):
    pairs = [(Record(office, f"{name}a Active"), Record(office, f"{name}o Lapsed")) for name in ("Lin", "Lun")]
    for active, _ in pairs:
        active.send("standing.extended", untilOn=f"{office.year + 1}-03-31", decidedBy="board", reason=WHY)
    office.go_to(office.year + 1, 3, 10)
    for stays, ended in pairs[0], pairs[1][::-1]:
        stays.join(ended)
        office.advance("31m")
        [letter] = wait_until("the correction", lambda: office.letters(stays.name, "Your endorsement is active"))
        assert "May 20, 2019" in letter.text and "March 31" in letter.text, letter.text


if __name__ == "__main__":
    with open_office() as opened:
        opened.system.add_portal("own", ASSOCIATION)
        opened.portal = HttpPortal(opened.system, "own")
        for scene in (a_duplicate_that_is_withdrawn_and_restored_stays_one, an_import_names_all_that_a_row_may_be,
                      an_old_list_does_not_bring_back_someone_who_moved_and_was_erased, a_join_keeps_the_person_known_where_they_moved,
                      an_undo_says_what_an_erasure_has_made_final, any_operator_undoes_imported_hours,
                      payments_are_found, hours_are_found, exceptions_keep_their_hours, twins_are_found, a_chain_of_joins_is_followed,
                      the_trial_of_a_join_counts_excepted_hours, a_repeated_withdrawal_spares_the_other_record,
                      an_ended_record_withdraws_only_its_own_form, two_waivers_of_one_requirement_are_two,
                      a_duplicate_is_not_added_again_to_the_record_that_continues, an_import_warns_of_a_record_without_a_name,
                      a_join_warns_of_what_may_surprise, the_association_writes_to_the_former_address,
                      one_persons_due_date_is_not_the_calendar, a_join_corrects_the_letter_about_a_lapse):
            scene(opened)
