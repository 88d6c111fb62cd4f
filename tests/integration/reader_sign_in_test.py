#!/usr/bin/python3
"""No coordinator gets a reader's sign-in, and only their portal or exam staff change an enrollment."""
import urllib.error
import uuid

from exam_installation import ASSOCIATION, PORTAL, Examiner, ExamInstallation
from portals import HttpPortal, cloud_event, day
from renewal_office import as_csv
from remedy import remedy
from system import wait_until
from workspace import Workspace

import mailbox_reader
import reader

PRIVATE = "robin@private.example"
POINTS = {f"trait{number}": 4 for number in range(1, 5)}


class Office:
    def __init__(self, exams):
        self.exams, self.robin = exams, Workspace(exams).add("coordinator", ASSOCIATION)
        self.operations = Workspace(exams).add("operations")
        exams.add_portal("other", "VAIMH")

    def tell(self, person, kind, portal=PORTAL, **data):
        answer = HttpPortal(self.exams, portal).post(cloud_event(uuid.uuid4().hex, kind, f"person/{person}", **data)).json
        self.exams.wait_quiet()
        return answer.get("reason", answer["result"])

    def member(self):
        one = self.exams.newcomer()
        self.tell(one.key, "membership.verified", association=ASSOCIATION, untilOn=day(-400))
        return one

    def post(self, person, act, **fields):
        page = self.robin.post(f"/staff/{ASSOCIATION}/people/{person}/{act}", reason="A typo", **fields | {"sure-email": fields.get("email", "")})
        assert page.status == 200, page
        self.exams.wait_quiet()

    def letters(self, address):
        return [letter for letter in mailbox_reader.letters(self.exams.state) if letter.to == address]

    def link_for(self, address):
        """Asks the desk, as anyone can; None if no letter comes."""
        before, desk = len(self.letters(address)), reader.Desk()
        form = reader.rater.read(desk.get(self.exams.desk + "/")).forms[0]["hidden"]
        desk.opener.open(self.exams.desk + "/link", urllib.parse.urlencode(form | {"email": address}).encode()).close()
        self.exams.wait_quiet()
        self.exams.wait_quiet()
        return next((letter.entry for letter in self.letters(address)[before:] if letter.entry), None)

    def amend(self, person, *options, by="ann"):
        code = self.exams.doors.run("exam", "reader", person.key, *options, "--as", by)
        self.exams.wait_quiet()
        return code

    def active(self):
        return sum(bool(row["active"]) for row in self.exams.doors.ctl("exam", "workload"))


def opens(link):
    try:
        return bool(reader.Desk().get(link))
    except urllib.error.HTTPError as error:
        assert error.code == 404, error
        return False


def is_signed_in(desk):
    return "Sign out" in desk.get(desk.base + "/")


def a_correction_moves_no_sign_in(office):
    one = office.member()
    desk = reader.sign_in(office.link_for(one.address))
    office.exams.advance("11m")
    unused = office.link_for(one.address)
    assert is_signed_in(desk) and opens(unused)
    office.post(one.key, "contact", name=one.name, email=PRIVATE)
    assert not is_signed_in(desk) and not opens(unused)
    assert "was changed" in office.letters(one.address)[-1].subject
    assert "may still come here" in office.letters(one.address)[-1].text
    assert office.exams.addresses() == {one.key: PRIVATE}
    wait_until("the wait in the status", lambda: "desk-address-waits" in office.exams.conditions())
    assert "to be confirmed" not in office.operations.get("/staff/ops").text, "the workspace learns who reads"
    assert not office.link_for(PRIVATE)
    office.tell(one.key, "exam.reader.enrolled", windowDays=30, active=True)
    own = office.link_for(one.address)
    assert opens(own)
    assert office.tell(one.key, "person.address.changed", email="new@readers.example") == "applied"
    assert not opens(own) and opens(office.link_for("new@readers.example"))
    assert not office.exams.addresses()


def a_join_moves_no_sign_in(office):
    one = office.member()
    office.tell("puppet", "person.name.changed", displayName=one.name)
    office.tell("puppet", "membership.verified", association=ASSOCIATION, untilOn=day(-400))
    office.post("puppet", "contact", name=one.name, email=PRIVATE)
    office.post("puppet", "join", other=one.key, stays="puppet")
    office.exams.advance("31m")
    assert "joined with record puppet" in str(office.exams.story(one.key))
    office.tell(one.key, "exam.reader.enrolled", windowDays=30, active=True)
    assert not office.link_for(PRIVATE) and opens(office.link_for(one.address))
    assert office.exams.addresses() == {"puppet": PRIVATE}
    assert office.amend(one, "--active", "no") == 0 and not office.exams.addresses()


def an_import_moves_no_sign_in(office):
    def bring(address, *answers):
        path = f"{office.exams.state}/list.csv"
        with open(path, "wb") as file:
            file.write(as_csv(["ID", "Name", "Email", "Endorsement", "Endorsed on", "Renewed through"],
                              [one.key, one.name, address, "IFA", "2020-06-15", day(-400)]))
        office.exams.doors.ctl("import", "endorsed", path, "--association", ASSOCIATION, *answers)

    one = Examiner(50)
    one.name = "Ida Imported"
    bring(one.address)
    assert office.tell(one.key, "exam.reader.enrolled", "other", windowDays=30, active=True) == "person-of-others"
    office.tell(one.key, "person.address.changed", "other", email=one.address)
    assert office.tell(one.key, "exam.reader.enrolled", "other", windowDays=30, active=True) == "applied"
    bring(PRIVATE, "--person", f"2={one.key}+address")  # another record has that address
    assert not office.link_for(PRIVATE) and opens(office.link_for(one.address))
    assert office.exams.addresses() == {one.key: PRIVATE}
    with remedy("desk-address-waits", office.exams):
        assert office.amend(one, "--confirm-address") == 0
        assert opens(office.link_for(PRIVATE))
    wait_until("the end of both waits", lambda: not {"desk-address-waits", "paper-unassignable"} & office.exams.conditions())


def who_may_change_an_enrollment(office):
    one, ended = office.member(), {"windowDays": 30, "active": False}
    active = office.active()
    assert office.tell(one.key, "exam.reader.enrolled", "other", **ended) == "reader-elsewhere"
    assert office.amend(one, "--active", "no", by="rob") and office.amend(one, "--portal", "unknown")
    assert office.amend(Examiner(99), "--active", "no") and office.active() == active
    assert office.amend(one, "--active", "no") == 0 and office.active() == active - 1
    assert office.amend(one, "--active", "yes", "--capacity", "777", "--portal", "other") == 0
    assert [row["active"] for row in office.exams.doors.ctl("exam", "workload") if row["capacity"] == 777] == [True]
    assert office.tell(one.key, "exam.reader.enrolled", **ended) == "reader-elsewhere"
    assert office.tell(one.key, "exam.reader.enrolled", "other", **ended) == "applied"
    wait_until("the enrollment to end", lambda: office.active() == active - 1)


def only_the_terminal_tells_who_reads(office, one):
    exams, place = office.exams, ("--association", ASSOCIATION)
    copy = exams.doors.ctl("people", "export", one.key, *place)
    assert copy["examWork"]["capacity"] == 9 and "Whether you read or check" not in str(copy["leftOut"]), copy
    said = exams.said("people", "export", one.key, *place)
    assert "Your work on exams" in said and "not through association staff" in said, said
    assert "is an exam reader" in exams.said("people", "erase", one.key, *place)
    writer = exams.cases[0].person
    assert "is an exam reader" not in exams.said("people", "erase", writer, *place)
    for who in (one.key, writer):
        handed = office.robin.get(f"/staff/{ASSOCIATION}/people/{who}/download/file").text
        assert "Whether you read or check" in handed and "Your work on exams" not in handed, handed
    for who in (one.key, writer):
        check = office.robin.get(f"/staff/{ASSOCIATION}/people/{who}/erase").text
        assert "ask the chief reader" in check and "is an exam reader" not in check and "also have a staff account" not in check, check
    exam = exams.doors.ctl("people", "export", writer, *place)["applications"][0]["exam"]
    assert (exam["partOne"], exam["correct"]) == ("passed", 55) and "result" not in exam, exam


def an_erased_reader_holds_no_paper(office):
    """One had opened the paper, and the other had scored it: only the first is replaced."""
    exams, pair = office.exams, (office.member(), office.member())
    exams.sit(exams.cases[0])
    handle = exams.sealed()
    opener, scorer = (reader.sign_in(exams.fresh_link(one)) for one in pair)
    code, = opener.codes()
    opener.get(f"{opener.base}/seat/{code}")
    opener.press(code, "accept")
    scorer.score(scorer.codes()[0], POINTS)
    only_the_terminal_tells_who_reads(office, pair[0])
    for one in pair:
        assert "is an exam reader" in exams.said("people", "erase", one.key, "--association", ASSOCIATION, "--yes", "--reason", "Asked")
    exams.advance("31m")
    wait_until("the paper to be taken back", lambda: exams.word(handle) == "unassignable")
    exams.advance("3d")
    wait_until("the wait in the status", lambda: "paper-unassignable" in exams.conditions())
    desk = reader.sign_in(exams.fresh_link(exams.newcomer()))
    desk.score(desk.codes()[0], POINTS)
    wait_until("a result", lambda: exams.told("exam.result.released"))
    assert "desk-mails-failed" not in exams.conditions()


def main():
    with ExamInstallation(readers=0) as exams:
        office = Office(exams)
        an_erased_reader_holds_no_paper(office)
        a_correction_moves_no_sign_in(office)
        a_join_moves_no_sign_in(office)
        an_import_moves_no_sign_in(office)
        who_may_change_an_enrollment(office)
    print("reader_sign_in_test: ok")


if __name__ == "__main__":
    main()
