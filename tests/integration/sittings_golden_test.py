#!/usr/bin/python3
"""A registrar runs a sitting whose essays come late, by plain HTTP on all programs."""
import datetime
import json
import re

from exam_installation import ASSOCIATION, FORM, PLAIN
from remedy import remedy
from system import wait_until
from golden_exams import GoldenExams, day

import mailbox_reader
import reader

BASE = f"/staff/{ASSOCIATION}"


def says(page, *words):
    assert all(word in page.text for word in words), (words, page)
    return page


class Office:
    def __init__(self, exams):
        self.exams, self.seen = exams, exams.seen
        self.registrar = self.seen.member("registrar", ASSOCIATION, name="Regina Example")
        self.coordinator = self.seen.member("coordinator", ASSOCIATION)
        self.sitter, self.absent = exams.cases
        self.exam, self.sitting = f"sitting-{day(2)}", f"{BASE}/sittings/{day(3)}"

    def page_of(self, case):
        return self.registrar.get(f"{BASE}/examinees/{case.id}")

    def letters(self, words):
        return [letter for letter in mailbox_reader.letters(self.exams.state) if words in letter.subject]

    def mailed(self, words, count=1):
        wait_until(f"{count} letters: {words}", lambda: len(self.letters(words)) == count)

    def advance(self, span):
        self.exams.advance(span)
        self.registrar.sign_in()
        self.coordinator.sign_in()

    def hand_in(self):
        self.exams.publish(self.sitter.event(
            "exam.essay.submitted", {"examId": self.exam, "form": FORM, "language": "en", "answers": list(PLAIN)}))


def schedules_and_moves(office):
    office.registrar.get(f"{BASE}/sittings")
    form = says(office.registrar.get(f"{BASE}/today"), "2 examinees wait for a day").follow("Schedule your first sitting")
    says(form.submit("Schedule them", sittingOn=day(2)), "Please check at least one examinee.")
    says(form.submit("Check all").submit("Schedule them", sittingOn="2020-01-01", **{"sure-sittingOn": "2020-01-01"}), "Left out", "earliest date for the sitting")
    typed = form.submit("Check all", sittingOn=day(2), sittingTime="9:00 a.m. Eastern Time", sittingPlace="1 Sample Street")
    assert not typed.submit("Check none").fields("Schedule them")["examinee"]
    page = says(typed.submit("Schedule them"), "Scheduled: 2 examinees.")
    refused = page.follow("Move examinees").submit("Check all").submit("Move them", sittingOn="2020-01-01", **{"sure-sittingOn": "2020-01-01"})
    assert not re.search(r"\d{4}-\d\d-\d\d", says(refused, "Moved: 0").text), refused
    says(refused.follow("Go to the sitting"), office.sitter.name)
    page = page.follow("Move examinees").submit("Check all").submit("Move them", sittingOn=day(3), sittingPlace="2 Sample Street")
    says(page.follow("Hold the results").submit("Hold the results"), "Results on hold: 2.")
    office.mailed("Your exam is on", 2)
    office.mailed("Your exam has moved", 2)


def a_delay_warns_and_fails_no_one(office):
    office.advance("40d")
    says(office.registrar.get(f"{BASE}/today"), "Essays or part one are missing for 2 examinees")
    says(office.coordinator.unseen.get(f"{BASE}/today"), f"Exam results of {office.sitter.name} are missing")
    says(office.page_of(office.absent).follow("Record an absence").submit("Record the absence", reason="Ill"), "Absent.")
    office.mailed("Please choose a new day")
    wait_until("the condition", lambda: "exam-results-missing" in office.exams.conditions())
    trial = office.registrar.unseen.get(f"{office.sitting}/import").submit(
        "Start the trial run", **{"files[]": [("s.csv", f"ID,Correct\n{office.sitter.id},48\n{office.absent.id},48".encode())]})
    says(trial, f"{office.absent.name} is recorded as absent", "Ready: 1 score", "held until you release them")
    form = office.page_of(office.sitter).follow("Enter part one")
    says(form.submit("Save the score", correct="61"), "from 0 to 60")
    page = says(form.submit("Save the score", correct="35"), "Not passed, 35 of 60")
    says(page.follow("Correct part one").submit("Correct the score", correct="53", reason="Swapped digits"), "Passed, 53 of 60")
    page.follow("Correct part one").submit("Correct the score", correct="53", reason="Once more")


def nothing_held_gets_out(office):
    exams = office.exams
    office.hand_in()
    for examiner in exams.asked(2):
        desk = reader.sign_in(exams.fresh_link(examiner))
        desk.score(wait_until("a seat", desk.codes)[0], {f"trait{number}": 1 for number in range(1, 5)})
    office.registrar.awaits(f"{BASE}/examinees/{office.sitter.id}", "Ready to release")
    code = desk.codes()[0]
    for _ in range(2):  # a reader who was declined can ask again
        wait_until("the form", lambda: 'value="correct"' in desk.get(f"{desk.base}/seat/{code}"))
        desk.press(code, "correct")
        office.registrar.awaits(f"{BASE}/examinees/{office.sitter.id}", "In, no result yet")
        says(office.page_of(office.sitter), "Scoring being checked.")
        office.seen.type(f"exam correct {code} --decline --as ann")
        office.registrar.awaits(f"{BASE}/examinees/{office.sitter.id}", "Ready to release")
    page = office.registrar.get(f"{BASE}/today").follow("Look them over")
    correction = f"{BASE}/examinees/{office.sitter.id}/do/rescore"
    office.registrar.get(correction).submit("Correct the score", correct="20", reason="Another's")
    says(page.submit("Release the results"), "Left out", office.sitter.name, "changed after")
    office.registrar.get(correction).submit("Correct the score", correct="53", reason="Theirs after all")
    office.advance("16d")  # A correction starts the two weeks again, so none may follow.
    says(office.coordinator.unseen.get(f"{BASE}/today"), "is still held")
    assert not exams.told("exam.part.recorded") + exams.told("exam.result.released") + office.letters("Your exam results")
    seen = json.dumps([exams.told("application.corrected"), exams.doors.ctl("show", office.sitter.id)])
    seen += exams.said("people", "export", office.sitter.person, "--association", ASSOCIATION, "--json")
    assert "sittingOn" in seen and not any(word in seen for word in ('passed"', '"correct"', "Swapped")), seen
    page = office.registrar.get(f"{BASE}/today").follow("Look them over")
    with remedy("exam-results-held", exams):
        says(says(page, "Passed, 53 of 60", "Not passed").submit("Release the results"), "The hold has ended for 1 examinee.")
        office.mailed("Your exam results")
        exams.advance("1h")  # secret counts are taken by the hour


def retakes_appeals_and_wrong_essays(office):
    page = office.page_of(office.sitter).follow("Enter a request for a retake").submit("Save the request", sittingOn=day(400))
    page = says(page.follow("Enter an appeal").submit("Save the appeal", kind="APPEAL_RESCORE"), "has no result yet")
    office.mailed("We have your request for a retake", 2)
    office.mailed("We have your appeal", 2)
    says(office.registrar.get(f"{BASE}/exam-report?sitting={office.sitting.rsplit('/', 1)[1]}"), "not final")
    says(office.coordinator.unseen.get(f"{BASE}/applications/{office.sitter.id}"), "appealed, and waits", "asked for a retake on")
    says(page.follow("Correct part one").submit("Correct the score", correct="54", reason="Miscounted"),
         "Passed, 54 of 60", "Appeal being decided.", "They asked for a retake")
    retake = says(page.follow("Schedule the exam").submit("Save the day"), "Scheduled.", "has no result yet")
    says(office.registrar.get(office.sitting), "Appeal being decided")
    stale = office.registrar.get(f"{BASE}/examinees/{office.sitter.id}/do/score?of={day(3)}")
    says(stale.submit("Save the score", correct="20"), "on record already")
    for score, words in (("20", "Not passed, 20 of 60"), ("54", "Passed at an earlier sitting")):
        says(retake.follow("Correct its part one").submit("Correct the score", correct=score, reason="Swapped"), "Scheduled.", words)
    says(retake.follow("Call off the retake").submit("Call it off", reason="They asked"), "Appeal being decided.", "Passed, 54 of 60")
    office.mailed("Your retake is called off", 2)
    office.mailed("A correction to your exam", 2)
    for act, button in (("withdraw", "Withdraw it"), ("reopen", "Reopen")):
        office.coordinator.unseen.get(f"{BASE}/applications/{office.sitter.id}/do/{act}").submit(button, reason="A mistake")
        assert ("That stopped their appeal" in office.page_of(office.sitter).text) == (act == "withdraw")
        if act == "withdraw":
            office.exams.advance("30m")  # after which the essays are destroyed
    says(office.registrar.get(f"{BASE}/today"), "Essays must be imported again", "closed for a while")
    office.hand_in()
    says(office.page_of(office.sitter), "Appeal being decided.")
    says(page.follow("replace the essays").submit("Take back the essays", reason="Another's"), "A part is missing.")
    office.mailed("Please disregard")
    office.hand_in()
    says(office.page_of(office.sitter), "Being checked and scored.")


def an_absence_stays(office):
    page = office.page_of(office.absent).follow("Schedule the exam").submit("Save the day", sittingOn=day(70))
    says(page, "Scheduled.", "Absent")
    says(office.registrar.get(office.sitting), "Absent: 1.", office.absent.name)
    says(office.registrar.get(f"{BASE}/sittings"), "Absent: 1.")
    page = page.follow("Move to another day").submit("Save the day", sittingOn=day(3))
    assert "Absent" not in says(page, "The day is saved.").text, page
    page.follow("Record an absence").submit("Record the absence", reason="Ill after all")


def the_earliest_day_of_a_retake_works(office):
    page = office.page_of(office.absent).follow("from elsewhere")
    page = page.submit("Save the result", untilOn=day(-400), requirement="part-one", reason="A letter")
    form = page.follow("Enter a request for a retake")
    first = datetime.datetime.strptime(re.search(r"earliest day is (\w+ \d+, \d+)", form.text)[1], "%B %d, %Y").date()
    refused = says(form.submit("Save the request", sittingOn=str(first - datetime.timedelta(1))), "advance notice")
    page = says(refused.submit("Save the request", sittingOn=str(first)), "The request is saved.")
    for path in ("today", "sittings-schedule", "exam-report?year=2034"):
        office.registrar.get(f"{BASE}/{path}")
    page.follow("Take back the results").submit("Take them back", reason="A namesake's")


def an_earlier_attempt_is_appealed(office):
    page = office.page_of(office.sitter).follow("Enter a request for a retake").submit("Save the request", sittingOn=day(400))
    page = says(page.follow("Schedule the exam").submit("Save the day"), "Enter an appeal of it")
    says(page.follow("Enter an appeal of it").submit("Save the appeal", kind="APPEAL_CLERICAL"), "They appealed for a recount.")
    office.mailed("Your exam results", 2)
    page.follow("Call off the retake").submit("Call it off", reason="They asked")
    says(office.coordinator.unseen.get(f"{BASE}/applications/{office.sitter.id}"), "No appeal is open", "registrar enters sittings")


def the_network_sees_all_but_its_own(office):
    member = office.seen.member("registrar", "network", name=office.sitter.name)
    page = says(member.get(f"/staff/network/sittings/{day(3)}"), "is left out")
    assert office.sitter.id not in page.html
    assert member.get(f"/staff/network/examinees/{office.sitter.id}").status == 403
    for typed in f"{office.absent.name}, IMH-E®", office.absent.name.replace(" ", " Louise "):
        page = member.unseen.get("/staff/network/examinees").submit("Find", name=typed)
        assert office.absent.id in page.html + page.path, typed
    page = member.get("/staff/network/examinees").submit("Find", name=office.absent.name).found(office.absent.name)
    for ahead, passed in ((10, "part-one"), (20, "part-two")):
        page = page.follow("from elsewhere").submit("Save the result", untilOn=day(ahead), requirement=passed, reason="A letter")
    member.get("/staff/network/exam-report?year=2035")
    assert says(page, "Passed.").text.count(", elsewhere") == 2, page
    says(page.follow("Take back the results").submit("Take them back", reason="A namesake's"), "Absent.")
    assert office.registrar.get(f"{BASE}/applications/{office.absent.id}").status == 404


def wrong_addresses_and_searches(office):
    for path in ("sittings/soon", "sittings/soon/do/hold", f"sittings/{day(3)}/do/paint", f"sittings/{day(9)}", "examinees/nobody",
                 f"examinees/{office.sitter.id}/do/paint", f"examinees/{office.sitter.id}/do/score?of={day(9)}",
                 f"sittings/{day(3)}?stage=scoring", f"sittings/{day(3)}/do/hold?all=no", f"sittings-schedule?on={day(9)}",
                 "exam-report?year=2034", "exam-report?year=soon", f"sittings/{day(3)}?stage=held", f"sittings/{day(3)}/do/release"):
        office.registrar.get(f"{BASE}/{path}")
    form = office.registrar.get(f"{BASE}/examinees")
    for name in (office.sitter.name.upper(), office.absent.id, "No One", "x" * 200, "x" * 201):
        form.submit("Find", name=name)
    office.registrar.post(f"{office.sitting}/do/hold", examinee=["nobody", "no id", office.sitter.id])
    office.registrar.post(f"{BASE}/examinees/{office.sitter.id}/do/appeal", kind="APPEAL_LOUD")
    for count in (0, 500, 501):
        page = office.coordinator.unseen.post(f"{BASE}/applications-chosen", act="remind", file=[office.sitter.id] * count)
        assert ("for up to 500 files" in page.text) == (count != 500), page


def scoring_takes_long(office):
    office.advance("90d")


def an_absence_from_one_part_is_undone(office):
    page = office.page_of(office.absent).follow("Schedule the exam").submit("Save the day", sittingOn=day(146))
    page = page.follow("Enter part one").submit("Save the score", correct="48")
    page = page.follow("Record an absence").submit("Record the absence", reason="Left early")
    page.follow("Wait for the missing part again").submit("Wait for it again", reason="The essays were found")


def main():
    with GoldenExams("sittings", mentors=2, readers=2) as exams:
        office = Office(exams)
        for scene in (schedules_and_moves, a_delay_warns_and_fails_no_one, nothing_held_gets_out, an_earlier_attempt_is_appealed,
                      retakes_appeals_and_wrong_essays, an_absence_stays, the_network_sees_all_but_its_own,
                      the_earliest_day_of_a_retake_works, wrong_addresses_and_searches, scoring_takes_long,
                      an_absence_from_one_part_is_undone):
            exams.seen.play(scene, office)
            for path in ("today", "sittings", f"sittings/{day(3)}", "exam-report"):
                office.registrar.get(f"{BASE}/{path}")


if __name__ == "__main__":
    main()
