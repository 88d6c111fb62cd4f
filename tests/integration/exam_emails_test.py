#!/usr/bin/python3
"""A result that bounces is shown to those who know the result, and to no one else.  What the chief reader's pages promise about
email happens.  A failed retake stays failed in the board's report."""
import datetime
import pathlib
import re

from exam_installation import ASSOCIATION, FORM, PLAIN, Examiner, ExamInstallation
from system import ROOT, wait_until
from workspace import Workspace

import mailbox_reader
import reader

BASE = f"/staff/{ASSOCIATION}"
RESULT, FAILED = "Your exam results", "did not arrive"


def letters(exams, subject):
    exams.wait_quiet()
    return [letter for letter in mailbox_reader.letters(exams.state) if subject in letter.subject]


def bounce(exams, letter):
    report = pathlib.Path(ROOT, "tests/fuzz/corpus/return/postfix").read_text()
    exams.doors.ctl("mails", "bounce", text=report.replace("00112233445566778899aabbccddeeff", letter.headers["X-Endorse-Letter"].split("@")[0]))
    exams.wait_quiet()


def fail_part_one(exams, case):
    exams.publish(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": exams.sitting_day()}),
                  case.event("exam.part.resulted", {"examId": "EX-1", "part": 1, "correct": 20, "items": 60}),
                  case.event("exam.essay.submitted", {"examId": "EX-1", "form": FORM, "language": "en", "answers": list(PLAIN)}))
    for examiner in exams.readers:
        desk = reader.sign_in(exams.fresh_link(examiner))
        code, = wait_until("a seat", desk.codes)
        desk.score(code, {f"trait{number}": 5 for number in range(1, 5)})
    return wait_until("the result", lambda: letters(exams, RESULT))[0]


def a_readers_email_stays_secret(exams, coordinator, registrar, chief):
    """Only the email to an invited reader is sent in the association's name, as those in the coordinator's list are."""
    chief.get(BASE + "/readers/invite").submit("Send the invitation", name="Gale Gone", email="gale@bounce.example", qualified="MHM_P")
    bounce(exams, exams.mails(exams.readers[0])[0])
    assert "email came back: 2" in chief.get(BASE + "/today").text, "the control: the bounce was not read"
    assert "No email is stuck" in coordinator.get(BASE + "/undelivered").text
    assert not any(FAILED in member.get(BASE + "/today").text for member in (coordinator, registrar))


def seen_by_operations(exams, operations):
    return (exams.doors.ctl("mails", "list")["mails"], "5.1.1" in operations.get("/staff/ops/mail").text,
            exams.conditions() & {"mails-failed", "mails-misaddressed"})


def a_result_that_bounces_is_shown(exams, workspace, coordinator, registrar, chief, result):
    case, operations = exams.cases[0], workspace.add("operations")
    examinee = f"{BASE}/examinees/{case.id}"
    assert "Did not arrive" not in registrar.get(examinee).text
    before = seen_by_operations(exams, operations)
    bounce(exams, result)
    assert "1 email did not arrive" in coordinator.get(BASE + "/today").text
    assert f"{case.name}'s result did not arrive" in (today := registrar.get(BASE + "/today")).text, today
    assert "Did not arrive" in today.follow("See the examinee").text
    assert FAILED in workspace.add("registrar", "network").get("/staff/network/today").text
    for member, place in ((chief, ASSOCIATION), (workspace.add("registrar", ASSOCIATION, person=case.person), ASSOCIATION),
                          (workspace.add("registrar", "VAIMH"), "VAIMH"), (workspace.add("coordinator", "VAIMH"), "VAIMH")):
        assert (page := member.get(f"/staff/{place}/today")).status == 200 and FAILED not in page.text, page
    assert seen_by_operations(exams, operations) == before
    operations.post("/staff/ops/mail", state="bounced", code="550 5.1.1", until=str(2 ** 60))
    assert "Did not arrive" in registrar.get(examinee).text

    listed = coordinator.get(BASE + "/undelivered")
    assert f"Application {case.id}" in listed.text and "An exam's result" in listed.text, listed
    assert "1 of 1" in (sent := listed.submit("Send them again")).text, sent
    exams.wait_quiet()
    assert "Did not arrive" not in registrar.get(examinee).text + coordinator.get(f"{BASE}/applications/{case.id}").text
    assert not any(FAILED in member.get(BASE + "/today").text for member in (coordinator, registrar))

    bounce(exams, next(letter for letter in letters(exams, "take the exam") if letter.to == result.to))
    after = seen_by_operations(exams, operations)
    assert all(now != was for now, was in zip(after, before)), f"the control: operations do not see an ordinary email: {after}"
    assert FAILED not in registrar.get(BASE + "/today").text


def subjects(exams, examiner):
    exams.wait_quiet()
    return [letter.subject for letter in exams.mails(examiner)]


def each_paper_taken_back_is_told(exams, chief, examiner, handles):
    for count, handle in enumerate(handles, 1):
        exams.advance("2m")
        assert "We will tell the reader" in chief.get(f"{BASE}/papers/{handle}").submit(f"Take it back from {examiner.name}").text
        assert sum("is closed" in subject for subject in subjects(exams, examiner)) == count, subjects(exams, examiner)


def end(chief, examiner, promise):
    page = chief.get(BASE + "/readers").follow(examiner.name).follow("End their reading")
    assert promise in page.text, page
    page.submit("End")


def the_end_is_told_once(exams, chief, examiner):
    desk = reader.sign_in(exams.fresh_link(examiner))
    for code in desk.codes(waiting=True):
        desk.get(f"{desk.base}/seat/{code}")
        desk.press(code, "accept")
    before = subjects(exams, examiner)
    end(chief, examiner, "We email them that their reading has ended.")
    assert sorted(subjects(exams, examiner)) == sorted([*before, "Your exam reading has ended"]), subjects(exams, examiner)
    assert reader.sign_in(exams.fresh_link(examiner)).codes(waiting=True) == []


def a_mistaken_invitation_ends_quietly(exams, chief):
    stranger, meant = Examiner(8), Examiner(9)
    chief.get(BASE + "/readers/invite").submit("Send the invitation", name=meant.name, email=stranger.address, qualified="MHM_P")
    exams.wait_quiet()
    page = chief.get(BASE + "/readers").follow(meant.name).follow("Correct")
    assert "The former one is told" in page.text
    page.submit("Save", email=meant.address)
    assert "Your email address was changed" in subjects(exams, stranger) and len(subjects(exams, meant)) == 1
    end(chief, meant, "We do not email them.")
    assert len(subjects(exams, meant)) == 1


def a_failed_retake_stays_failed(exams, registrar):
    case, first = exams.cases[0], exams.sitting_day()
    second = (datetime.date.fromisoformat(first) + datetime.timedelta(days=370)).isoformat()

    def passed(day):
        """Of part one, the essays, and the whole exam."""
        exams.wait_quiet()
        rates = registrar.get(f"{BASE}/exam-report?sitting={day}").text.partition("Everyone")[2].partition("A part that")[0]
        return re.findall(r"\d+ of \d+", rates)

    exams.publish(*(other.event("application.withdrawn", {}) for other in exams.cases[1:]))  # Their papers would slow the year down.
    exams.publish(case.event("exam.retake.requested", {"part": 1, "requestedOn": first, "sittingOn": second}),
                  case.event("exam.scheduled", {"examId": "EX-2", "sittingOn": second}))
    exams.advance("371d")
    exams.publish(case.event("exam.part.resulted", {"examId": "EX-2", "part": 1, "correct": 21, "items": 60}))
    registrar.sign_in()
    assert passed(second) == ["0 of 1", "0 of 1"], passed(second)
    registrar.get(f"{BASE}/examinees/{case.id}").follow("Correct its part one").submit("Correct the score", correct="55", reason="Misread")
    assert passed(first) == ["1 of 1"] * 3, passed(first)
    assert passed(second) == ["0 of 1", "0 of 1"], passed(second)
    sitting = registrar.get(f"{BASE}/sittings/{second}").text
    assert "Not passed: 1" in sitting and "Passed: 1" not in sitting, sitting


def main():
    with ExamInstallation(mentors=3, readers=2) as exams:
        workspace = Workspace(exams)
        coordinator, registrar, chief = (workspace.add(role, ASSOCIATION) for role in ("coordinator", "registrar", "chief-reader"))
        result = fail_part_one(exams, exams.cases[0])
        a_readers_email_stays_secret(exams, coordinator, registrar, chief)
        a_result_that_bounces_is_shown(exams, workspace, coordinator, registrar, chief, result)
        scored = exams.papers()
        exams.advance("2m")  # Or the new offers would share the email of the first.
        for case in exams.cases[1:]:
            exams.sit(case)
        exams.wait_quiet()
        each_paper_taken_back_is_told(exams, chief, exams.readers[0], exams.papers() - scored)
        the_end_is_told_once(exams, chief, exams.readers[1])
        a_mistaken_invitation_ends_quietly(exams, chief)
        a_failed_retake_stays_failed(exams, registrar)
    print("exam_emails_test: ok")


if __name__ == "__main__":
    main()
