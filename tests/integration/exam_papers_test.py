#!/usr/bin/python3
"""One paper meets every wait that a chief reader or a committee ends, and passes the release gate after each kind of answer
(exam SPEC 6.11 to 6.14)."""
import re
import types

from desk_house import Reader, sheet
from exam_installation import ASSOCIATION, ExamInstallation
from owners import Owners
from story import wait_until
from workspace import Workspace

import mailbox_reader

BASE, WORDS = f"/staff/{ASSOCIATION}", "spend a morning with a visitor"


def showing(member, path, words):
    return wait_until(f"{words!r} at {path}", lambda: (page := member.get(path)) and words in page.text and page)


def scores(points):
    return {f"trait{number}": str(points) for number in range(1, 5)}


class Seat:
    def __init__(self, exams, reader):
        self.exams, self.reader, self.desk = exams, reader, Reader(types.SimpleNamespace(port=exams.port + 1))
        self.desk.sign_in("/" + exams.fresh_link(reader).split("/", 3)[3])
        self.code = wait_until("a seat", lambda: re.search(r"/seat/(\w+)", self.desk.get("/").text))[1]
        self.desk.open(self.code)

    def act(self, do, **fields):
        assert self.desk.act(self.code, do, **fields).status == 303, do

    def lock(self, points):
        self.reads('value="review"')
        self.act("submit", **sheet(points, comment="thinking-unknown"))

    def reads(self, words):
        showing(self.desk, f"/seat/{self.code}", words)

    def hears(self, subject):
        return wait_until(subject, lambda: [letter for letter in self.exams.mails(self.reader) if subject in letter.subject])[-1]


class Office:
    def __init__(self, exams):
        self.exams, self.workspace = exams, Workspace(exams)
        self.chief = self.add("chief-reader", "Cleo Chiefly")
        assert "Invite a committee" in self.chief.get(BASE + "/today").text
        exams.sit(exams.cases[0])
        self.handle = exams.sealed()
        self.paper, self.sheets = f"{BASE}/papers/{self.handle}", f"{BASE}/committee/{self.handle}"

    def add(self, role, name, place=ASSOCIATION, **more):
        return self.workspace.add(role, place, name=name, **{"email": name.split()[0].lower() + "@office.example"} | more)

    def press(self, button):
        page = showing(self.chief, self.paper, button).submit(button)
        assert page.status == 200, page

    def is_told(self, words):
        showing(self.chief, BASE + "/today", words)

    def result(self, resolution):
        def released():
            paper = self.exams.doors.ctl("exam", "show", self.handle)
            assert paper["state"] != "held", paper
            return paper.get("result", {}).get("resolution") == resolution and paper["result"]
        return wait_until("the result", released)["score_hundredths"]


def only_its_office_sees_it(office, seat):
    assert seat.reader.name in office.chief.get(BASE + "/papers").text
    assert office.handle in office.add("chief-reader", "Nat Wide", "network").get("/staff/network/papers").html
    writer = office.add("chief-reader", "Wren Author", person=office.exams.cases[0].person)
    for member, base in ((office.add("chief-reader", "Vera Far", "VAIMH"), "/staff/VAIMH"), (writer, BASE)):
        assert "No papers here" in member.get(base + "/papers").text
        assert member.post(f"{base}/papers/{office.handle}", code=seat.code, do="take-back").status == 404


def a_late_reader_loses_it(office, seat):
    office.is_told("1 paper has a late reader")
    office.press("Remind")
    seat.hears("overdue")
    assert "already reminded" in office.chief.post(office.paper, code=seat.code, do="remind").text
    office.press("Take it back")
    seat.hears("is closed")
    office.is_told("1 paper needs a reader")


def a_correction_holds_the_result(office, seat):
    seat.lock(2)
    showing(office.chief, office.paper, "This paper is scored")
    seat.act("correct")
    seat.act("known", known="no")
    office.is_told("1 paper has a request for a correction")
    office.exams.wait_quiet()
    assert office.exams.word(office.handle) == "review" and f"exam correct {seat.code}" in office.exams.said("exam", "show", office.handle)
    office.press("Allow the correction")
    due = re.search(r"again by (\w+ \d+, \d+)", seat.hears("You can now correct").text)[1]
    seat.reads("due " + due)
    showing(seat.desk, "/", "Due " + due)
    seat.lock(5)


def a_committee_decides(office, reader):
    office.press("Send to the committee")
    ada, barred = office.add("committee", "Ada Member"), office.add("committee", "Rae Reader", email=reader.address)
    office.is_told("1 paper has too few committee members")
    page = barred.get(office.sheets)
    assert WORDS not in page.text and "We do not say which" in page.text, page
    assert "You cannot decide" in barred.post(office.sheets, proposal="0", reason="Mine.", **scores(5)).text
    ben = office.add("committee", "Ben Member")
    page = ada.get(BASE + "/today").follow("1 paper waits for your decision").follow("Paper " + office.handle[:6])
    assert WORDS in page.text and "Sheet 2" in page.text and "Plainname" not in page.html and "trait" not in page.text, page
    assert page.submit("Propose").status == 422
    page.submit("Propose", reason="\u00e9" * 100, **scores(4))
    stale = office.chief.get(office.sheets)
    assert "\u00e9" * 100 in stale.text and "2 of 3" in ben.get(office.sheets).submit("Confirm").text
    assert "1 of 3" in ben.get(office.sheets).submit("Propose", reason="It stays general.", **scores(3)).text
    assert "The proposal has changed" in stale.submit("Confirm").text
    office.chief.post(f"{BASE}/staff/{ben.account}/committee", role="none", reason="Left")
    assert "0 of 3" in office.chief.get(office.paper).text
    for member in (office.chief, ada, office.add("committee", "Cy Member")):
        member.get(office.sheets).submit("Confirm")
    assert office.result(1) == 1200
    wait_until("the readers' feedback", lambda: any("what you do not know yet" in letter.text
                                                    for letter in mailbox_reader.letters(office.exams.state)))


def new_pair(exams, points):
    pair = [Seat(exams, reader) for reader in (exams.newcomer(), exams.newcomer())]
    for seat in pair:
        seat.lock(points)
        seat.act("known", known="no")
    return pair


def a_late_slip_is_put_right(office, seat):
    exams = office.exams
    seat.act("correct")
    showing(office.chief, office.paper, "This reading is closed")
    assert "too late" in exams.said("exam", "correct", seat.code, "--as", "ann")
    office.press("Have it scored again")
    seat.reads("went to other readers")
    pair = new_pair(exams, 5)
    assert office.result(2) == 2000
    wait_until("the endorsement", lambda: exams.told("application.endorsed"))
    wait_until("the reason", lambda: any("News about your exam essays" in letter.subject
                                         for letter in mailbox_reader.letters(exams.state)))
    return pair


def only_a_blind_sheet_stands(office):
    """One reader knows the writer.  Another turns out to be a registrar during the last check."""
    exams = office.exams
    knowing, blind = (Seat(exams, reader) for reader in (exams.newcomer(), exams.newcomer()))
    knowing.lock(4)
    blind.lock(4)
    assert "set aside" not in showing(office.chief, office.paper, "This paper is scored").text
    registrar, owners = office.add("registrar", "Reg Later"), Owners(exams)
    registrar.association, registrar.role = ASSOCIATION, "registrar"
    blind.act("known", known="no")
    assert owners.send(registrar, "ACCOUNT_ACT", f"intake/account/{registrar.account}",
                       {"kind": "ACCOUNT_ACT_TIE", "person": blind.reader.key}, True).word == "ok"
    owners.close()
    office.is_told("are or were registrars: 1")
    exams.wait_quiet()
    assert blind.code not in blind.desk.get("/").text and WORDS not in blind.desk.get(f"/seat/{blind.code}").text
    assert "Cannot read." in showing(office.chief, office.paper, "This paper is scored").follow(blind.reader.name).text
    knowing.desk.act(knowing.code, "known", known="know")
    showing(office.chief, office.paper, "were set aside")
    last = Seat(exams, exams.newcomer())
    last.lock(4)
    last.act("known", known="no")


def readers_come_to_know_the_writer(office, pair):
    """The lower scores pass the release gate as they are, and the examinee keeps the result that they have."""
    for seat, button in zip(pair, ("Let the scores stand", "Have it scored again")):
        seat.reads("I now know who wrote")
        assert "the exam office decides" in seat.desk.act(seat.code, "known", known="know").text
        office.is_told("a reader who knows the writer")
        showing(office.chief, office.paper, "they know who wrote this paper")
        office.press(button)
    only_a_blind_sheet_stands(office)
    assert office.result(3) == 1600
    office.exams.wait_quiet()
    assert len(office.exams.told("exam.result.released")) == 2
    assert not [letter for seat in pair for letter in office.exams.mails(seat.reader) if "correction" in letter.subject]


def the_page_says_who_is_missing(office):
    one, other = office.exams.readers
    for reader, words in ((one, "Only one active reader"), (other, "None of the active readers")):
        assert words not in office.chief.get(office.paper).text
        office.chief.get(BASE + "/readers").follow(reader.name).follow("Change details").submit("Save", language=[], other="pt")
        showing(office.chief, office.paper, words)


def main():
    with ExamInstallation(readers=2) as exams:
        office = Office(exams)
        first, late = (Seat(exams, reader) for reader in exams.readers)
        only_its_office_sees_it(office, late)
        first.lock(2)
        first.act("known", known="no")
        first.act("correct")
        exams.wait_quiet()
        exams.advance("22d")
        office.chief.sign_in()
        wait_until("the condition", lambda: "paper-correction" in exams.conditions())
        exams.doors.ctl("exam", "correct", first.code, "--decline", "--as", "ann")
        first.hears("An answer to your request")
        Seat(exams, first.reader).reads("has declined your request")
        a_late_reader_loses_it(office, late)
        the_page_says_who_is_missing(office)
        second = Seat(exams, exams.newcomer())
        a_correction_holds_the_result(office, second)
        a_committee_decides(office, late.reader)
        readers_come_to_know_the_writer(office, a_late_slip_is_put_right(office, second))
        exams.advance("8d")
        wait_until("no condition", lambda: not [name for name in exams.conditions() if name.startswith("paper-")])
    print("exam_papers_test: ok")


if __name__ == "__main__":
    main()
