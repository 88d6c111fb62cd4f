#!/usr/bin/python3
"""Readers who are late get more time, disagree, and give their reasons.  Each text reaches only those whom its form names, the
examinee gets only what the chief reader approved, and an erasure leaves none of it."""
import base64
import datetime
import re
import types

from exam_installation import ASSOCIATION, PORTAL, ExamInstallation
from story import wait_until
from vault import Vault, unseal
from workspace import Member, Workspace

import mailbox_reader

BASE = f"/staff/{ASSOCIATION}"
NAMES = ("Norabel Whitquill", "Samwell Oyelark", "Gretel Palmquince")
FEEDBACK, NOTES, PRIVATE = ("zebrafish", "marzipan", "tamarind"), ("kumquat", "pangolin", "hibiscus"), "nutmeg"
DRAFT, APPROVED, CORRECTED = "persimmon", "saffron", "juniper"
MARKERS = (*FEEDBACK, *NOTES, PRIVATE, DRAFT, APPROVED, CORRECTED)
EMPLOYER, PROGRAM = "Quillhaven Family Center", "Home Visiting"
OLD_FEEDBACK = "Exam feedback has waited a long time"
LABELS = ("feedback", "committee-note", "edited-feedback")


def markers_in(text):
    return {word for word in MARKERS if word in text}


def marked_in(page):
    return set(re.findall("<mark[^>]*>([^<]*)", page.html))


def padded(text, size):
    return (text + "\n\n" + "Say more about the child. " * size)[:size - 4] + " end"


class Seat:
    def __init__(self, exams, reader):
        self.exams, self.reader, self.number = exams, reader, exams.readers.index(reader)
        self.desk = Member(types.SimpleNamespace(port=exams.port + 1))
        self.sign_in()
        self.path = wait_until("a seat", lambda: re.search(r"/seat/\w+", self.desk.get("/").html))[0]
        self.page().submit("Accept").submit("No, I do not")

    def sign_in(self):
        self.desk.get(self.exams.fresh_link(self.reader)).submit("Sign in")

    def page(self):
        return self.desk.get(self.path)

    def due(self):
        return datetime.datetime.strptime(re.search(r"due (\w+ \d+, \d+)", self.page().text)[1], "%B %d, %Y").date()

    def review(self, points, **fields):
        return self.page().submit("Review and lock", **{f"score:trait{number}": str(points) for number in range(1, 5)}, **fields)

    def lock(self, points):
        signature = f"Ask me, {self.reader.name}. Is this {self.exams.cases[0].name}, of {EMPLOYER.split()[0]}? Then {self.exams.cases[0].raters[0].name} knows."
        signature += f" Is it {PROGRAM}? I like {PROGRAM.lower()}."
        review = self.review(points, feedback=padded(f"{FEEDBACK[self.number]}. {signature}", 6000), remarks=PRIVATE,
                             committee_note=padded(f"{NOTES[self.number]}. {signature}", 3000))
        assert "You have not written why" not in review.text
        locked = review.submit("Lock my scores")
        assert review.submit("Lock my scores").status == 200, "a double click is no change"
        locked.submit("Answer", known="no")


class Office:
    def __init__(self, exams):
        self.exams, self.case, self.workspace = exams, exams.cases[0], Workspace(exams)
        self.chief, self.registrar = self.add("chief-reader"), self.add("registrar")
        exams.publish(self.case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": exams.sitting_day(), "holdResults": True}))
        exams.publish(self.case.event("person.profile.changed", {"employers": [EMPLOYER], "programmes": [PROGRAM]}, f"person/{self.case.person}"))
        exams.sit(self.case)
        self.handle = exams.sealed()
        self.paper = f"{BASE}/papers/{self.handle}"

    def add(self, role, **more):
        return self.workspace.add(role, ASSOCIATION, name=f"Robin {role.title()}", **more)

    def sees(self, path, words):
        return wait_until(words, lambda: (page := self.chief.get(path)) and words in page.text and page)

    def letters(self):
        return [letter for letter in mailbox_reader.letters(self.exams.state) if letter.subject == "Feedback on your exam essays"]

    def all_mail(self):
        self.exams.wait_quiet()
        return " ".join(letter.text for letter in mailbox_reader.letters(self.exams.state))

    def copy(self):
        return self.exams.said("people", "export", self.case.person, "--association", ASSOCIATION)


def late_readers_get_more_time(office, first, second):
    exams, due = office.exams, first.due()
    first.page().submit("Save the draft", feedback=DRAFT)
    offer = first.page()
    for _ in range(2):
        assert "You have taken your extra week" in offer.submit("Take another week").text
    assert first.due() == due + datetime.timedelta(7)
    exams.advance("40d")
    office.chief = office.add("chief-reader")
    office.sees(BASE + "/today", "stays with a late reader")
    wait_until("the operator is told", lambda: "paper-unassignable" in exams.conditions())
    for seat in (first, second):
        office.chief.get(office.paper).submit(f"Give more time to {seat.reader.name}", weeks="2")
        letter = wait_until("the email", lambda: [one for one in exams.mails(seat.reader) if "more time" in one.subject])[0]
        seat.sign_in()
        wait_until("the same date at the desk", lambda: "by {0:%B} {0.day}, {0.year}".format(seat.due()) in letter.text)
    assert DRAFT in first.page().html and "late reader" not in office.chief.get(BASE + "/today").text
    wait_until("the condition ends", lambda: "paper-unassignable" not in exams.conditions())


def a_reader_sees_what_their_scores_mean(seat):
    assert "A paper passes with 16 or more" in seat.page().text
    assert "You have not written why" not in seat.review(4, feedback="").text
    failing = seat.review(3)
    assert "Your total is 12 of 20. Your scores do not pass" in failing.text and "You have not written why" in failing.text, failing
    refused = seat.review(3, feedback="x" * 6001)
    assert refused.status == 422 and "x" * 6001 in refused.html and "6,000 characters" in refused.text


def the_committee_reads_the_reasons(office):
    members = [office.add("committee"), office.add("committee"), office.chief]
    path = f"{BASE}/committee/{office.handle}"
    office.sees(path, "Sheet 3")
    assert not markers_in(office.chief.get(office.paper + "/feedback").html), "before the result"
    for member in members:
        page = member.get(path)
        assert markers_in(page.html) == {*FEEDBACK, *NOTES} and "Ask me, [PERSON]. Is this [NAME]" in page.text, page
        assert not any(part in page.html for name in NAMES for part in name.split())
    assert re.search(f"Sheet 1: 4 of 20, which does not pass For the committee: {NOTES[0]}", page.text), page
    page.submit("Propose", reason="It stays general.", **{f"trait{number}": "3" for number in range(1, 5)})
    for member in members[:2]:
        office.proposed = member.get(path)
        office.proposed.submit("Confirm")
    assert members[0].get(office.paper + "/feedback").status == 404


def the_chief_reader_edits(office, reader):
    editor = office.sees(BASE + "/today", "1 paper has feedback").follow("1 paper has feedback").follow("Edit the feedback")
    assert markers_in(editor.html) == set(FEEDBACK), editor
    assert marked_in(editor) == set(NAMES)
    assert re.search(r"Is this \[NAME\].*?, of \[EMPLOYER\]\? Then \[PERSON\]", editor.text), editor.text[:900]
    assert "Is it [PROGRAM]? I like home visiting." in editor.text, "a gap in ordinary words would tell the program"
    assert office.case.name.split()[1] not in editor.html, "a reader's guess names the writer"
    former = office.add("chief-reader", email=reader.address).get(editor.path)
    assert "Another chief reader must" in former.text and not markers_in(former.html), former
    assert "too long" in editor.submit("Save and preview").text
    assert "a word in brackets" in editor.submit("Save and preview", text="Well done, [NAME].").text
    preview = editor.submit("Save and preview", text=f"{DRAFT} says Gretel to {office.case.name}, at 617-555-0142.")
    assert marked_in(preview) == {"Gretel", "617-555-0142"} and office.case.name in preview.text, "a guess at the writer must not be confirmed"
    assert preview.submit("Approve").status == 422
    assert "has changed" in editor.submit("Save and preview", text="From an older page.").text
    preview.submit("Approve", keep="yes").submit("Stop it")
    text = padded(APPROVED + " & <b>", 12000)
    office.chief.get(preview.path).follow("Change the text").submit("Save and preview", text=text).submit("Approve")
    return text


def it_goes_with_the_result(office, text):
    exams, path = office.exams, office.paper + "/feedback"
    exams.advance("1h")
    office.chief.get(path).submit("Stop it").submit("Approve")
    exams.advance("1h")
    before = office.chief.get(path).text
    assert not markers_in(office.all_mail() + office.copy()), "while the result is held"
    exams.publish(office.case.event("exam.hold.changed", {"sittingOn": exams.sitting_day(), "held": False}))
    letter = wait_until("the feedback", office.letters)[0]
    assert " ".join(text.split()) in " ".join(letter.text.split()) and "replaces" not in letter.text, letter.text
    assert office.chief.get(path).text == before, "the chief reader is not shown when"
    assert markers_in(office.all_mail()) == markers_in(office.copy()) == {APPROVED}
    office.chief.get(path).follow("Change the text").submit("Save and preview", text=CORRECTED).submit("Approve")
    exams.advance("1h")
    assert "It replaces the feedback" in wait_until("the correction", lambda: [one for one in office.letters() if CORRECTED in one.text])[0].text


def no_one_else_reads_any(office, seats):
    exams, case = office.exams, office.case
    for seat in seats:
        assert markers_in(seat.page().html) == {FEEDBACK[seat.number], NOTES[seat.number], PRIVATE}
    knowing = [office.add("registrar").get(f"{BASE}/examinees/{case.id}").text, str(exams.outcomes(PORTAL)),
               office.add("coordinator").get(f"{BASE}/applications/{case.id}").text, exams.said("show", case.id)]
    assert all(case.id in text or case.name in text for text in knowing)
    assert not markers_in(" ".join([*knowing, exams.said("exam", "show", office.handle)]))
    assert not any(part in text for name in NAMES for part in name.split() for text in [*knowing, *(one.text for one in office.letters())])
    blind = office.chief.get(office.paper + "/feedback?edit=yes").html
    assert CORRECTED in blind and not any(word in blind for word in (case.id, case.person, case.name))


def the_registrar_hears_of_old_feedback(office):
    """The registrar knows the writer, so the line must not lead to the paper.  The chief reader's own line does."""
    exams, today, path = office.exams, BASE + "/today", office.paper + "/feedback"
    office.chief.get(path).follow("Change the text").submit("Save and preview", text=DRAFT)
    office.sees(today, "1 paper has feedback")
    exams.advance("29d")
    assert OLD_FEEDBACK not in office.add("registrar").get(today).text
    exams.advance("1d")
    office.chief, office.registrar = office.add("chief-reader"), office.add("registrar")
    chiefs, registrars = office.chief.get(today), office.registrar.get(today)
    assert OLD_FEEDBACK not in chiefs.text + office.add("coordinator").get(today).text
    assert OLD_FEEDBACK not in office.workspace.add("registrar", "VAIMH").get("/staff/VAIMH/today").text

    def clues(page, title):
        """What a line and the page behind it say of a count, a date, or the paper."""
        line = next(item for item in re.findall("<li.*?</li>", page.html, re.S) if title in item)
        behind = page.follow(title)
        words = re.sub("<[^>]*>|&#\\w+;", " ", line + re.search("<h1.*</main>", behind.html, re.S)[0])
        return {"figure": bool(re.search(r"\d|today|yesterday", words)), "paper": office.handle[:6].lower() in (page.html + behind.html).lower()}
    assert clues(chiefs, "1 paper has feedback") == {"figure": True, "paper": True}
    assert clues(registrars, OLD_FEEDBACK) == {"figure": False, "paper": False}
    assert not markers_in(registrars.html + registrars.follow(OLD_FEEDBACK).html)
    verdict = re.compile(r"12 of 20|not pass")
    assert verdict.search(office.proposed.text), "the committee saw the verdict"
    assert not verdict.search(chiefs.text + chiefs.follow("1 paper has feedback").text + office.chief.get(path).text)
    office.chief.get(path).submit("Approve")
    assert OLD_FEEDBACK not in office.registrar.get(today).text


def an_erasure_leaves_none(office):
    exams, vault = office.exams, Vault(office.exams)
    journals, stored = vault.stored()
    values = b" ".join(value for place in (journals, stored) for values in place.values() for value in values)
    assert not markers_in(values.decode("latin-1"))
    sheet_keys = {unseal(vault.secrets()["desk-key"], "sheet/" + name.rpartition(":")[2], texts[0]): name.rpartition(":")[2]
                  for name, texts in stored.items() if ":s:sheet:" in name}
    kept = [vault.exam.SeatAct.FromString(line.payload).kept.sealed for line in vault.lines(journals) if line.type == "endorse.desk.seat.acted.v1"]
    sheets = b" ".join(unseal(key, "sheet/" + code, sealed) or b"" for key, code in sheet_keys.items() for sealed in kept)
    assert markers_in(sheets.decode("latin-1")) == {PRIVATE}, "a sheet's own key stays, so it must open no feedback"
    sealed = {base64.urlsafe_b64decode(text + b"==") for text in re.findall(rb"sealed:/([\w-]+)", values + b" " + sheets) if len(text) % 4 != 1}

    def readable():
        keys = vault.wrapped_keys([office.handle], *vault.stored())
        return markers_in(" ".join((unseal(key, label, one) or b"").decode() for key in keys for label in LABELS for one in sealed))
    assert readable() >= set(MARKERS) - {PRIVATE}, "the search does not see the keys that are there"
    exams.publish(office.case.event("person.erasure.requested", {"requestedOn": exams.sitting_day()}, f"person/{office.case.person}"))
    wait_until("the erasure", lambda: exams.told("person.erased"))
    exams.wait_quiet()
    assert not readable() and not markers_in(office.copy())


def main():
    exams = ExamInstallation(readers=3)
    for reader, name in zip(exams.readers, NAMES):
        reader.name = name
    third = exams.readers.pop()
    with exams:
        office = Office(exams)
        seats = [Seat(exams, reader) for reader in exams.asked(2)]
        late_readers_get_more_time(office, *seats)
        a_reader_sees_what_their_scores_mean(seats[0])
        for seat, points in zip(seats, (1, 5)):
            seat.lock(points)
        exams.readers.append(third)
        exams.enrol(third)
        seats.append(Seat(exams, third))
        seats[2].lock(3)
        the_committee_reads_the_reasons(office)
        it_goes_with_the_result(office, the_chief_reader_edits(office, third))
        no_one_else_reads_any(office, seats)
        the_registrar_hears_of_old_feedback(office)
        an_erasure_leaves_none(office)
    print("exam_feedback_test: ok")


if __name__ == "__main__":
    main()
