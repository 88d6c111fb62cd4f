#!/usr/bin/python3
"""An association's own exam, two of three vignettes on five criteria of 1 to 4, along each way that a paper can go."""
import pathlib
import re
import shutil

from exam_installation import ASSOCIATION, PORTAL, Examiner, ExamInstallation
from portals import HttpPortal
from remedy import remedy
from system import ROOT, wait_until
from workspace import Workspace

import mailbox_reader
import reader

CRITERIA = ("child", "adults", "setting", "use-of-self", "a-plan-that-is-safe-ethical-and-in-order")
APART = "the total and each score are settled separately"
ANSWERS = {"v3": "I would ask Linnea's mother, as we do in Nowhereville.", "v1": "I would listen to Marisol first."}


def sentence(points):
    """As long as a form allows, so that the letter needs several arguments."""
    return f"Quillwort {points}.".ljust(599, "o") + "!"


def install(exams, name="ours", top=4, head='rule_pack = "endorsement" pass_percent = 75', skill="Skill"):
    levels = ", ".join(f'"{sentence(points)}"' for points in range(1, top + 1))
    lines = [f'name = "{name}" title = "Our exam" language = "en" categories = {{"MHM_P"}} answer = 2 rubric_in_letter = true',
             f'association = "{ASSOCIATION}" {head}']
    lines += [f'prompt "v{number}" {{ title = "About {who}" vignette = "{who} waits." names = {{"{who}"}}'
              f' question = "a) Who?\\nb) Why?" }}' for number, who in enumerate(("Marisol", "Wren", "Linnea"), 1)]
    lines += [f'criterion "{each}" {{ title = "{skill} {each}" least = 1 most = {top} levels = {{{levels}}} }}' for each in CRITERIA]
    pathlib.Path(exams.state, "own/exam/forms", name + ".conf").write_text("\n".join(lines) + "\n")
    return exams.said("policy", "reload")


def hand_in(exams, case, form="ours", language="en"):
    exams.publish(case.event("exam.essay.submitted", {"examId": "EX-1", "form": form, "language": language,
                                                      "prompts": list(ANSWERS), "answers": list(ANSWERS.values())}))


def sit(exams, case, **essay):
    exams.publish(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": exams.sitting_day()}),
                  case.event("exam.part.resulted", {"examId": "EX-1", "part": 1, "correct": 55, "items": 60}))
    hand_in(exams, case, **essay)


def spread(total):
    return {each: (total + index) // len(CRITERIA) for index, each in enumerate(CRITERIA)}


class Readers:
    def __init__(self, exams):
        self.exams, self.desks, self.scored = exams, {}, set()

    def find_offer(self):
        for person in self.exams.readers:
            if person.key not in self.desks and self.exams.links(person):
                self.desks[person.key] = reader.sign_in(self.exams.fresh_link(person))
        return next(((desk, code) for desk in self.desks.values() for code in desk.codes(waiting=True) if code not in self.scored), None)

    def score(self, *sheets):
        """A sheet is the score for each criterion, or only a total."""
        for sheet in sheets:
            desk, code = wait_until("an offer", self.find_offer)
            assert "You did not give any" in desk.score(code, sheet if isinstance(sheet, dict) else spread(sheet))
            self.scored.add(code)


def result(exams, case, number=1):
    data = wait_until("a result", lambda: exams.told("exam.result.released", case)[number - 1:])[0]["data"]
    return data["partTwo"], data["score"], data["most"], data["passPercent"]


def assert_only_answered(page):
    assert re.search("Marisol waits.*listen to Marisol.*Linnea waits.*I would ask Linnea", page, re.S), page
    assert "Wren" not in page and ASSOCIATION not in page


def check_missing_rules(exams):
    for head, words in (('rule_pack = "ours"', 'no rule pack "ours"'), ('rule_pack = "asap-1"', "has a pass mark")):
        assert words in install(exams, head=head) and words in exams.said("status")
    shutil.copy(pathlib.Path(ROOT, "tests/released/own-43bc138e/exam/rules/prairie.conf"), pathlib.Path(exams.state, "own/exam/rules"))
    assert "without the pack's weights" in install(exams, head='rule_pack = "prairie"')
    said = install(exams)
    assert "cannot be scored" not in said and "No exam form uses this rule pack" in said


def check_examinees_get_nothing(exams):
    """The second applicant is a redactor, and the third is the only reader, under a second ID."""
    writer, redacting, reading = exams.cases[:3]
    enrolled = Examiner(0)
    exams.publish(*reading.person_events(reading.person, reading.name, enrolled.address))
    exams.enrol(enrolled)
    exams.doors.ctl("operators", "add", "examinee", "--role", "redactor", "--person", redacting.person, "--as", "ann")
    barred = reader.sign_in(wait_until("a welcome", lambda: [each.entry for each in mailbox_reader.letters(exams.state) if each.entry])[-1])
    other = exams.redactor(Examiner(99))
    redactor = reader.sign_in(exams.links(other)[-1])
    sit(exams, writer)
    path, = wait_until("a check", lambda: re.findall(r'href="(/check/\w+)"', redactor.get(redactor.base)))
    assert_only_answered(redactor.get(redactor.base + path))
    assert "/check/" not in barred.get(barred.base)
    assert "could need this exam" in exams.said("exam", "redact", "show", path.split("/")[-1], "--as", "examinee")
    redactor.check_papers()
    handle = exams.sealed()
    wait_until("no reader", lambda: exams.word(handle) == "unassignable")
    assert [row["seats"] for row in exams.doors.ctl("exam", "workload")] == [0]
    exams.publish(reading.event("application.withdrawn", {"reason": "moved-away"}))
    exams.wait_quiet()
    exams.advance("30m")
    exams.addresses()
    exams.wait_quiet()
    sit(exams, redacting)
    wait_until("a check", lambda: "/check/" in redactor.get(redactor.base))
    redactor.check_papers()
    wait_until("an offer after the withdrawal", lambda: exams.doors.ctl("exam", "workload")[0]["seats"])
    exams.publish(enrolled.events(reading, active=False)[-1], redacting.event("application.withdrawn", {"reason": "moved-away"}))
    exams.wait_quiet()
    exams.advance("30m")


def check_only_the_letter_quotes_the_rubric(exams, case, handle):
    """Each view is paired with words that show it to be about this result."""
    workspace, base = Workspace(exams), f"/staff/{ASSOCIATION}"
    registrar, coordinator, chief = (workspace.add(role, ASSOCIATION) for role in ("registrar", "coordinator", "chief-reader"))
    for view, words in ((str(exams.told("exam.result.released", case)), "Skill child"),
                        (str(HttpPortal(exams, PORTAL).get(f"/v1/applications/{case.id}").json), "Skill child"),
                        (registrar.get(f"{base}/examinees/{case.id}").html, "14 of 20"),
                        (coordinator.get(f"{base}/applications/{case.id}").html, case.id),
                        (exams.said("people", "export", case.person, "--association", ASSOCIATION), APART)):
        assert words in view and "Quillwort" not in view, view
    paper = chief.get(f"{base}/papers/{handle}")
    assert "Our exam" in paper.text and not re.search(f"Quillwort|{APART}|14 of 20|not passed", paper.text), paper


def check_third_reader_and_appeal(exams, readers):
    case = exams.cases[0]
    desk, code = wait_until("an offer", readers.find_offer)
    desk.get(f"{desk.base}/seat/{code}")
    for page in (desk.press(code, "accept"), desk.get(f"{desk.base}/seat/{code}/print")):
        assert_only_answered(page)
        assert "Vignette 3: About Linnea" in page
        assert "<p>a) Who?</p><p>b) Why?</p>" in page and not re.search("Nowhereville|Feedback|invented sample", page)
    readers.score(14, 15, spread(15) | {"adults": 2})
    assert result(exams, case) == ("not-passed", 14, 20, 75)
    letter = wait_until("the letter", lambda: [each.text for each in mailbox_reader.letters(exams.state) if "14 of 20" in each.text])[0]
    assert "Passing takes 15 points" in letter and "Skill child: 3 of 4" in letter and "Feedback" not in letter, letter
    assert APART in letter and letter.count(sentence(3)) == letter.count("Quillwort") == len(CRITERIA), letter
    handle, = (each for each in exams.papers() if exams.doors.ctl("exam", "show", each).get("result"))
    check_only_the_letter_quotes_the_rubric(exams, case, handle)
    exams.publish(case.event("exam.appeal.requested", {"examId": "EX-1", "kind": "APPEAL_RESCORE", "requestedOn": exams.sitting_day()}))
    readers.score(15, 15)
    assert result(exams, case, 2) == ("passed", 15, 20, 75)
    letter = wait_until("the letter", lambda: [each.text for each in mailbox_reader.letters(exams.state) if "15 of 20" in each.text])[0]
    assert APART not in letter and APART not in exams.said("people", "export", case.person, "--association", ASSOCIATION)


def check_wrong_scale_and_committee(exams, readers):
    """A form that is edited in place leaves its paper as an earlier release would have."""
    case, before = exams.cases[3], exams.papers()
    install(exams, "edited", top=5)
    sit(exams, case, form="edited")
    handle = exams.sealed(before)
    readers.score(16, 16)
    assert result(exams, case) == ("not-passed", 16, 25, 75) and "paper-scale" not in exams.conditions()
    install(exams, "edited")
    with remedy("paper-scale", exams) as shown:
        assert shown["detail"].endswith(f"{handle} (edited)") and exams.doors.run("status") == 0, shown
        assert exams.said("exam", "list").count("wrong scale") == 1
        assert not exams.doors.ctl("exam", "show", handle)["result"]["passed"]
        exams.publish(case.event("exam.part.withdrawn", {"examId": "EX-1", "part": 2, "reason": "Wrong scale"}))
        hand_in(exams, case, form="edited")
    handle = exams.sealed(before | {handle})
    readers.score(13, 17, 15)
    wait_until("the committee", lambda: exams.word(handle) == "committee")
    exams.doors.ctl("exam", "split", handle, ",".join(f"{each}=3" for each in CRITERIA), "--members", "ann", "--reason", "Agreed", "--as", "ann")
    assert result(exams, case, 2) == ("passed", 15, 20, 75)
    assert sorted((row["form"], len(row["agreement"])) for row in exams.doors.ctl("exam", "stats")) == [("edited", 6), ("ours", 6)]


def check_groups(exams):
    """Two papers are scored.  Seven more of their rubric and one of another make no group of ten, but an eighth does."""
    install(exams, "other", skill="Virtue")
    registrar = Workspace(exams).add("registrar", ASSOCIATION)
    for case, form in zip(exams.cases[4:], ["other", *["ours"] * 8], strict=True):
        report = registrar.get(f"/staff/{ASSOCIATION}/exam-report").text
        sit(exams, case, form=form, language="es")
        HttpPortal(exams, PORTAL).send(f"/v1/sandbox/applications/{case.id}/score", {"passed": True})
        assert result(exams, case) == ("passed", 20, 20, 75)
    assert "once their group is full: 10." in report and "Skill" not in report, report
    report = registrar.get(f"/staff/{ASSOCIATION}/exam-report").text
    assert "once their group is full: 1." in report and "Skill child" in report and "Virtue" not in report, report


def main():
    with ExamInstallation(mentors=13, readers=0, check="always", settings="committee_members = 1\n") as exams:
        readers = Readers(exams)
        check_missing_rules(exams)
        check_examinees_get_nothing(exams)
        policy = pathlib.Path(exams.state, "rules/network.conf")
        policy.write_text(policy.read_text().replace("redaction_check = always", "redaction_check = never"))
        exams.readers = [Examiner(number) for number in range(1, 6)]
        exams.enrol(*exams.readers)
        check_third_reader_and_appeal(exams, readers)
        check_wrong_scale_and_committee(exams, readers)
        check_groups(exams)


if __name__ == "__main__":
    main()
