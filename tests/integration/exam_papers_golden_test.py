#!/usr/bin/python3
"""One paper meets every wait that a chief reader or a committee ends, and passes the release gate after each kind of answer."""
import re

from exam_installation import ASSOCIATION
from owners import Owners
from story import wait_until
from golden_exams import GoldenExams

import mailbox_reader

BASE, WORDS = f"/staff/{ASSOCIATION}", "spend a morning with a visitor"


def scores(points):
    return {f"trait{number}": str(points) for number in range(1, 5)}


class Seat:
    def __init__(self, exams, reader):
        self.exams, self.reader, self.desk = exams, reader, exams.at_desk(reader)
        self.code = wait_until("a seat", lambda: re.search(r"/seat/(\w+)", self.desk.unseen.get("/").html))[1]
        self.desk.unseen.get(f"/seat/{self.code}").submit("Accept")

    def send(self, do, **fields):
        path = f"/seat/{self.code}"
        hidden = dict(re.findall(r'name="(csrf|\w+_version)" value="([^"]*)"', self.desk.unseen.get(path).html))
        return self.desk.send(path, hidden | {"do": do} | fields)

    def act(self, do, **fields):
        assert self.send(do, **fields).status == 200, do

    def lock(self, points):
        self.reads("Review and lock")
        self.act("submit", comment="thinking-unknown", **{f"score:{trait}": points for trait in scores(points)})

    def reads(self, words):
        self.desk.awaits(f"/seat/{self.code}", words)

    def hears(self, subject):
        return wait_until(subject, lambda: [letter for letter in self.exams.mails(self.reader) if subject in letter.subject])[-1]


class Office:
    def __init__(self, exams):
        self.exams = exams
        self.chief = self.add("chief-reader", "Cleo Chiefly")
        assert "Invite a committee" in self.chief.get(BASE + "/today").text
        exams.sit(exams.cases[0])
        self.handle = exams.sealed()
        self.paper, self.sheets = f"{BASE}/papers/{self.handle}", f"{BASE}/committee/{self.handle}"

    def add(self, role, name, place=ASSOCIATION, **more):
        return self.exams.seen.member(role, place, name=name, **{"email": name.split()[0].lower() + "@office.example"} | more)

    def press(self, button):
        page = self.chief.awaits(self.paper, button).submit(button)
        assert page.status == 200, page

    def is_told(self, words):
        self.chief.awaits(BASE + "/today", words)
        self.chief.get(BASE + "/papers")
        self.exams.seen.type(f"exam list\n+exam show {self.handle}")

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


def a_hold_and_wrong_buttons(office, seat):
    office.exams.doors.ctl("exam", "hold", office.handle, "--reason", "A concern", "--as", "ann")
    office.is_told("on hold")
    office.chief.get(office.paper)
    office.exams.doors.ctl("exam", "resume", office.handle, "--reason", "Settled", "--as", "ann")
    for code, do in ((seat.code, "paint"), ("no code", "remind")):
        assert "one of the buttons" in office.chief.post(office.paper, code=code, do=do).text
    office.chief.get(BASE + "/committee")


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
    office.chief.awaits(office.paper, "This paper is scored")
    seat.act("correct")
    seat.act("known", known="no")
    office.is_told("1 paper has a request for a correction")
    office.exams.wait_quiet()
    assert office.exams.word(office.handle) == "review" and f"exam correct {seat.code}" in office.exams.said("exam", "show", office.handle)
    office.press("Allow the correction")
    due = re.search(r"again by (\w+ \d+, \d+)", seat.hears("You can now correct").text)[1]
    seat.reads("due " + due)
    seat.desk.awaits("/", "Due " + due)
    seat.lock(5)


def a_committee_decides(office, reader):
    office.press("Send to the committee")
    ada, barred = office.add("committee", "Ada Member"), office.add("committee", "Rae Reader", email=reader.address)
    office.is_told("1 paper has too few committee members")
    for member in (ada, office.chief):
        member.get(BASE + "/committee")
    page = barred.get(office.sheets)
    assert WORDS not in page.text and "We do not say which" in page.text, page
    assert "You cannot decide" in barred.post(office.sheets, proposal="0", reason="Mine.", **scores(5)).text
    ben = office.add("committee", "Ben Member")
    page = ada.get(BASE + "/today").follow("1 paper waits for your decision").follow("Paper " + office.handle[:6])
    assert WORDS in page.text and "Sheet 2" in page.text and "Plainname" not in page.html and "trait" not in page.text, page
    assert page.submit("Propose").status == 422
    office.chief.get(BASE + "/today")
    page.submit("Propose", reason="\u00e9" * 100, **scores(4))
    stale = office.chief.get(office.sheets)
    assert "\u00e9" * 100 in stale.text and "2 of 3" in ben.get(office.sheets).submit("Confirm").text
    assert "1 of 3" in ben.get(office.sheets).submit("Propose", reason="It stays general.", **scores(3)).text
    assert "The proposal has changed" in stale.submit("Confirm").text
    office.chief.unseen.post(f"{BASE}/staff/{ben.account}/committee", role="none", reason="Left")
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
    office.chief.awaits(office.paper, "This reading is closed")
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
    assert "set aside" not in office.chief.awaits(office.paper, "This paper is scored").text
    registrar, owners = office.add("registrar", "Reg Later"), Owners(exams)
    registrar.association, registrar.role = ASSOCIATION, "registrar"
    blind.act("known", known="no")
    assert owners.send(registrar, "ACCOUNT_ACT", f"intake/account/{registrar.account}",
                       {"kind": "ACCOUNT_ACT_TIE", "person": blind.reader.key}, True).word == "ok"
    owners.close()
    office.is_told("are or were registrars: 1")
    exams.wait_quiet()
    assert blind.code not in blind.desk.get("/").html and WORDS not in blind.desk.get(f"/seat/{blind.code}").text
    assert "Cannot read." in office.chief.awaits(office.paper, "This paper is scored").follow(blind.reader.name).text
    knowing.send("known", known="know")
    office.chief.awaits(office.paper, "were set aside")
    last = Seat(exams, exams.newcomer())
    last.lock(4)
    last.act("known", known="no")


def readers_come_to_know_the_writer(office, pair):
    """The lower scores pass the release gate as they are, and the examinee keeps the result that they have."""
    for seat, button in zip(pair, ("Let the scores stand", "Have it scored again")):
        seat.reads("I now know who wrote")
        assert "the exam office decides" in seat.send("known", known="know").text
        office.is_told("a reader who knows the writer")
        office.chief.awaits(office.paper, "they know who wrote this paper")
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
        office.chief.awaits(office.paper, words)
    for reader in (one, other):
        office.chief.unseen.get(BASE + "/readers").follow(reader.name).follow("Change details").submit("Save", qualified="MHS")
    office.chief.awaits(office.paper, "No active reader is qualified")


def main():
    with GoldenExams("exam_papers", readers=2) as exams:
        office, play = Office(exams), exams.seen.play
        first, late = (Seat(exams, reader) for reader in exams.readers)
        play(only_its_office_sees_it, office, late)
        first.lock(2)
        first.act("known", known="no")
        first.act("correct")
        exams.wait_quiet()
        exams.advance("22d")
        office.chief.sign_in()
        wait_until("the condition", lambda: "paper-correction" in exams.conditions())
        exams.doors.ctl("exam", "correct", first.code, "--decline", "--as", "ann")
        first.hears("An answer to your request")
        exams.at_desk(first.reader).awaits(f"/seat/{first.code}", "has declined your request")
        play(a_late_reader_loses_it, office, late)
        play(a_hold_and_wrong_buttons, office, late)
        play(the_page_says_who_is_missing, office)
        second = Seat(exams, exams.newcomer())
        play(a_correction_holds_the_result, office, second)
        play(a_committee_decides, office, late.reader)
        play(readers_come_to_know_the_writer, office, play(a_late_slip_is_put_right, office, second))
        exams.advance("8d")
        wait_until("no condition", lambda: not [name for name in exams.conditions() if name.startswith("paper-")])


if __name__ == "__main__":
    main()
