#!/usr/bin/python3
"""A withdrawal keeps the essays for 30 minutes.  A result from that time is released only by a reopening, and after a later
reopening, everyone is told that unscored essays are needed again."""
from exam_erasure_test import read, sign_in
from exam_installation import FORM, PLAIN, PORTAL, ExamInstallation
from portals import HttpPortal
from story import wait_until

import mailbox_reader


def tell(exams, case, kind, **data):
    exams.publish(case.event(kind, data))
    exams.wait_quiet()


def exam_of(exams, case):
    return HttpPortal(exams, PORTAL).get(f"/v1/applications/{case.id}").json["exam"]


def a_result_waits_for_the_reopening(exams, case):
    exams.sit(case)
    readers = exams.asked(2)
    tell(exams, case, "application.withdrawn", reason="mistake")
    for reader in readers:
        read(sign_in(exams, reader))
    wait_until("the readers' result", lambda: "result of part two arrived" in exams.said("show", case.id))
    assert exams.kill("intake.0"), "the result must be read back from the store"
    exams.wait_quiet()
    assert not exams.told("exam.result.released") and "result" not in exam_of(exams, case)
    tell(exams, case, "application.reopened", reason="The wrong file")
    (result,) = exams.told("exam.result.released", case)
    assert result["data"]["score"] and result["data"]["criteria"] and "essaysNeededFor" not in exam_of(exams, case), result


def a_later_reopening_asks_for_the_essays(exams, case):
    before = exams.papers()
    exams.sit(case)
    handle = exams.sealed(before)
    tell(exams, case, "application.withdrawn", reason="mistake")
    exams.advance("25m")
    assert handle in exams.papers()
    exams.advance("5m")
    wait_until("the paper's end", lambda: handle not in exams.papers())
    tell(exams, case, "application.reopened", reason="The wrong file")
    exam = exam_of(exams, case)
    assert (exam["status"], exam["essaysNeededFor"]) == ("essays-needed", "EX-1"), exam
    assert exams.told("application.corrected", case)[-1]["data"]["essaysNeededFor"] == "EX-1"
    (letter,) = [each for each in mailbox_reader.letters(exams.state) if "open again" in each.subject and case.id in each.text]
    assert "we need your essays again" in letter.subject and "Everything you entered" not in letter.text, letter.text
    tell(exams, case, "exam.essay.submitted", examId="EX-1", form=FORM, language="en", answers=list(PLAIN))
    exam = exam_of(exams, case)
    assert exam["status"] == "being-scored" and "essaysNeededFor" not in exam, exam


def main():
    with ExamInstallation(mentors=2, readers=2) as exams:
        a_result_waits_for_the_reopening(exams, exams.cases[0])
        a_later_reopening_asks_for_the_essays(exams, exams.cases[1])


main()
