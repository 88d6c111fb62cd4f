#!/usr/bin/python3
"""A paper that two of three readers fail goes to the committee, although its middle scores pass.  When the office then has it
scored again, no one's words are lost.  The coordinator reads of each result only once the examinee is told, and a portal reads that
an appellant waits for a result."""
import re
import types

from exam_installation import ASSOCIATION, PORTAL, ExamInstallation
from portals import HttpPortal
from story import wait_until
from workspace import Member, Workspace

import mailbox_reader
import materials

BASE = f"/staff/{ASSOCIATION}"
EXAM = materials.EXAM | {"categories": ["MHM_P"], "pass": "80%", "minimums": "Ethics: 3", "rubric": "\n".join(
    ["Criterion | 1 | 2 | 3 | 4 | 5", *(f"{title} | None | Weak | Fair | Good | Fine" for title in ("Safety", "Planning", "Reflection", "Ethics"))])}
PASSES, UNDER_THE_MARK, UNDER_THE_MINIMUM, FAILS = [4, 5, 4, 4], [4, 4, 4, 3], [5, 5, 5, 2], [3, 3, 3, 3]
FAILS_HIGHER = [4, 3, 3, 3]
FIRST_WORDS, NEW_WORDS, APPEAL_WORDS, APPROVED = "zebrafish", "marzipan", "juniper", "saffron"


def read(exams, done, points, feedback):
    """Returns the reader's desk, and the path of their seat."""
    reader = wait_until("an offer", lambda: next((one for one in exams.readers if one not in done and exams.links(one)), None))
    done.append(reader)
    desk = Member(types.SimpleNamespace(port=exams.port + 1))
    desk.get(exams.fresh_link(reader)).submit("Sign in")
    path = wait_until("a seat", lambda: re.search(r"/seat/\w+", desk.get("/").html))[0]
    page = desk.get(path).submit("Accept").submit("No, I do not")
    scores = {f"score:trait{number}": str(value) for number, value in enumerate(points, 1)}
    page.submit("Review and lock", **scores, feedback=feedback).submit("Lock my scores").submit("Answer", known="no")
    exams.wait_quiet()
    return desk, path


def the_committee_decides(exams, handle, chief, member):
    assert exams.word(handle) == "committee" and not exams.told("exam.result.released")
    page = chief.get(f"{BASE}/committee/{handle}")
    assert page.text.count("which does not pass") == 2 and page.text.count("which passes") == 1, page
    page.submit("Propose", reason="Two readers found a fault.", **{f"trait{number}": "3" for number in range(1, 5)})
    member.get(page.path).submit("Confirm")
    wait_until("the release", lambda: exams.word(handle) == "released")


def story(exams, coordinator):
    exams.wait_quiet()
    return coordinator.get(f"{BASE}/applications/{exams.cases[0].id}").text.rpartition("What happened")[2].partition("People on this file")[0]


def hold(exams, is_held):
    exams.publish(exams.cases[0].event("exam.hold.changed", {"sittingOn": exams.sitting_day(), "held": is_held}))


def a_lost_appeal_says_so(exams, coordinator):
    exams.publish(exams.cases[0].event("exam.appeal.requested", {"examId": "EX-1", "kind": "APPEAL_CLERICAL", "requestedOn": exams.sitting_day()}))
    letter = wait_until("the answer", lambda: [one.text for one in mailbox_reader.letters(exams.state) if "result of your appeal" in one.text])[0]
    assert "Your result is unchanged." in letter and "You scored 13 of 20 points. Passing takes 16 points." in letter, letter
    assert re.search("was decided, and the result is unchanged.*The applicant appealed.*asks for a recount", told := story(exams, coordinator)), told


def have_it_scored_again(exams, chief, paper, seat):
    desk, path = seat
    desk.get(path).submit("Ask for a correction")
    exams.wait_quiet()
    chief.get(paper).submit("Have it scored again")


def is_told_of_rescore(exams):
    return any("exam office chose to have them scored again" in letter.text for letter in mailbox_reader.letters(exams.state))


def the_story_explains_a_new_score_with_its_letter(exams, coordinator, done, before):
    """The office's last rescore changed nothing and this one is under way, so the examinee knows of neither."""
    read(exams, done, FAILS_HIGHER, NEW_WORDS)
    assert story(exams, coordinator) == before and not is_told_of_rescore(exams)
    read(exams, done, FAILS_HIGHER, NEW_WORDS)
    exams.advance("1h")
    assert re.search("scored 13 of 20.*exam office had the essays scored again.*scored 12 of 20", told := story(exams, coordinator)), told
    assert is_told_of_rescore(exams)


def an_appellant_waits_for_a_result(exams, coordinator, registrar, done):
    def waiting():
        exams.wait_quiet()
        return HttpPortal(exams, PORTAL).get(f"/v1/applications/{exams.cases[0].id}").json["waiting"]

    retake = waiting()
    registrar.get(f"{BASE}/sittings/{exams.sitting_day()}").follow(exams.cases[0].name).follow("Enter an appeal").submit("Save the appeal", kind="APPEAL_RESCORE")
    assert (unread := waiting()) == {"for": "exam-result", "since": str(exams.today())}, unread
    assert "entered an appeal. It asks for a new reading" in (told := story(exams, coordinator)), told
    read(exams, done, FAILS, APPEAL_WORDS)
    assert waiting() == unread and story(exams, coordinator) == told
    read(exams, done, FAILS, APPEAL_WORDS)
    assert waiting() == retake and retake["for"] == "exam-retake" and story(exams, coordinator) != told, retake


def an_appeal_keeps_the_text_that_was_sent(editor):
    new, _, earlier = editor.text.partition("From an earlier reading")
    assert APPEAL_WORDS in new and FIRST_WORDS in earlier and NEW_WORDS in earlier, editor
    assert "The writer may have it already" in new and editor.fields("Save and preview")["text"][0].strip() == APPROVED, editor


def the_draft_and_both_readings_are_kept(exams, editor):
    assert "read again after your text was written" in editor.text and editor.fields("Save and preview")["text"][0].strip() == APPROVED, editor
    new, _, earlier = editor.text.partition("From an earlier reading")
    assert NEW_WORDS in new and FIRST_WORDS not in new and FIRST_WORDS in earlier, editor
    assert not any(APPROVED in letter.text for letter in mailbox_reader.letters(exams.state))
    fresh = editor.submit("Send none").follow("Write some after all").fields("Save and preview")["text"][0]
    assert NEW_WORDS in fresh and FIRST_WORDS not in fresh, fresh


def main():
    with ExamInstallation(readers=9, check="never", settings="committee_members = 2\n") as exams:
        workspace, done = Workspace(exams), []
        chief, member = workspace.add("chief-reader", ASSOCIATION, "Chris Markwell"), workspace.add("committee", ASSOCIATION, "Cam Votewell")
        form = materials.publish(chief, ASSOCIATION, "exam", **EXAM)
        materials.take_effect(exams)
        coordinator = workspace.add("coordinator", ASSOCIATION)
        exams.sit(exams.cases[0], form=form)
        hold(exams, True)
        before = story(exams, coordinator)
        handle = exams.sealed()
        paper = f"{BASE}/papers/{handle}"
        seats = [read(exams, done, points, FIRST_WORDS) for points in (PASSES, UNDER_THE_MARK, UNDER_THE_MINIMUM)]
        the_committee_decides(exams, handle, chief, member)
        assert story(exams, coordinator) == before and not exams.told("exam.result.released")
        hold(exams, False)
        assert "was released: not passed. The essays scored 12 of 20." in (told := story(exams, coordinator)), told
        chief.get(paper + "/feedback").submit("Save and preview", text=APPROVED).submit("Approve")
        have_it_scored_again(exams, chief, paper, seats[0])
        seats = [read(exams, done, FAILS, NEW_WORDS) for _ in range(2)]
        exams.advance("1h")
        the_draft_and_both_readings_are_kept(exams, chief.get(paper + "/feedback"))
        have_it_scored_again(exams, chief, paper, seats[0])
        the_story_explains_a_new_score_with_its_letter(exams, coordinator, done, told)
        a_lost_appeal_says_so(exams, coordinator)
        chief.get(paper + "/feedback").submit("Save and preview", text=APPROVED).submit("Approve")
        exams.advance("1h")
        wait_until("the feedback", lambda: any(APPROVED in letter.text for letter in mailbox_reader.letters(exams.state)))
        an_appellant_waits_for_a_result(exams, coordinator, workspace.add("registrar", ASSOCIATION), done)
        an_appeal_keeps_the_text_that_was_sent(chief.get(paper + "/feedback"))


if __name__ == "__main__":
    main()
