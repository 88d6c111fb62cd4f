#!/usr/bin/python3
"""A paper that two of three readers fail goes to the committee, although its middle scores pass.  When the office then has it
scored again, no one's words are lost.  The coordinator reads of each result only once the examinee is told."""
import re
import types

from exam_installation import ASSOCIATION, ExamInstallation
from story import wait_until
from workspace import Member, Workspace

import mailbox_reader
import materials

BASE = f"/staff/{ASSOCIATION}"
EXAM = materials.EXAM | {"categories": ["MHM_P"], "pass": "80%", "minimums": "Ethics: 3", "rubric": "\n".join(
    ["Criterion | 1 | 2 | 3 | 4 | 5", *(f"{title} | None | Weak | Fair | Good | Fine" for title in ("Safety", "Planning", "Reflection", "Ethics"))])}
PASSES, UNDER_THE_MARK, UNDER_THE_MINIMUM, FAILS = [4, 5, 4, 4], [4, 4, 4, 3], [5, 5, 5, 2], [3, 3, 3, 3]
FIRST_WORDS, NEW_WORDS, APPROVED = "zebrafish", "marzipan", "saffron"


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
    assert "Your result is unchanged." in letter and "You scored 12 of 20 points. Passing takes 16 points." in letter, letter
    assert re.search("was decided, and the result is unchanged.*The applicant appealed", told := story(exams, coordinator)), told


def the_draft_and_both_readings_are_kept(exams, editor):
    assert "read again after your text was written" in editor.text and editor.fields("Save and preview")["text"][0].strip() == APPROVED, editor
    new, _, earlier = editor.text.partition("From an earlier reading")
    assert NEW_WORDS in new and FIRST_WORDS not in new and FIRST_WORDS in earlier, editor
    assert not any(APPROVED in letter.text for letter in mailbox_reader.letters(exams.state))
    fresh = editor.submit("Send none").follow("Write some after all").fields("Save and preview")["text"][0]
    assert NEW_WORDS in fresh and FIRST_WORDS not in fresh, fresh


def main():
    with ExamInstallation(readers=5, check="never", settings="committee_members = 2\n") as exams:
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
        desk, path = seats[0]
        desk.get(path).submit("Ask for a correction")
        exams.wait_quiet()
        chief.get(paper).submit("Have it scored again")
        for _ in range(2):
            read(exams, done, FAILS, NEW_WORDS)
        exams.advance("1h")
        the_draft_and_both_readings_are_kept(exams, chief.get(paper + "/feedback"))
        a_lost_appeal_says_so(exams, coordinator)


if __name__ == "__main__":
    main()
