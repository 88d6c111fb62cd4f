#!/usr/bin/python3
"""The longest rubric goes from the Materials page through the desk, a third reading, the committee, the release gate, written
feedback, and an appeal to the letter.  Each criterion has its own scores, so that one that is lost or moved shows."""
import re
import types

from exam_installation import ASSOCIATION, ExamInstallation
from story import wait_until
from workspace import Member, Workspace

import mailbox_reader
import materials

BASE = f"/staff/{ASSOCIATION}"
TITLES = [f"Skill {letter}" for letter in "ABCDEFGHIJKLM"]
TWELVE = TITLES[:12]
IDS = [f"trait{number}" for number in range(1, 13)]
# The first six scores agree, so that only the last six can call a third reader, and then the committee.
LOW, HIGH, THIRD = ([3] * 6 + rest for rest in ([1, 1, 1, 1, 1, 2], [4, 4, 4, 4, 3, 4], [2, 3, 1, 2, 3, 4]))
DECIDED, SPLIT = [3] * 6 + [1, 2, 3, 4, 2, 1], [3] * 6 + [4, 3, 4, 2, 3, 4]


def exam(titles):
    rows = [f"{title} | Care | None | Little | Some | Much" for title in titles]
    return materials.EXAM | {"categories": ["MHM_P"], "rubric": "\n".join(["Criterion | Look for | 1 | 2 | 3 | 4", *rows])}


def publish(exams, chief):
    refused = materials.draft(chief, ASSOCIATION, "exam", **exam(TITLES))
    assert "There are 13 criteria, and the limit is 12." in refused.text and "Continue to publish" not in refused.text, refused
    assert "36 of 48" in materials.draft(chief, ASSOCIATION, "exam", **exam(TWELVE)).text
    version = materials.publish(chief, ASSOCIATION, "exam", **exam(TWELVE))
    materials.take_effect(exams)
    return version


class Readers:
    """Each reader has one seat at most, since no one reads a paper twice."""

    def __init__(self, exams):
        self.exams, self.done = exams, []

    def lock(self, points, **fields):
        exams = self.exams
        reader = wait_until("an offer", lambda: next((one for one in exams.readers if one not in self.done and exams.links(one)), None))
        self.done.append(reader)
        desk = Member(types.SimpleNamespace(port=exams.port + 1))
        desk.get(exams.fresh_link(reader)).submit("Sign in")
        path = wait_until("a seat", lambda: re.search(r"/seat/\w+", desk.get("/").html))[0]
        page = desk.get(path).submit("Accept").submit("No, I do not")
        scores = {f"score:{each}": str(value) for each, value in zip(IDS, points)}
        assert page.submit("Review and lock", **dict(list(scores.items())[:-1])).status == 422, "the twelfth score is missing"
        review = desk.get(path).submit("Review and lock", **scores, **fields)
        assert f"Your total is {sum(points)} of 48" in review.text, review
        review.submit("Lock my scores").submit("Answer", known="no")


def longest_words():
    """All that one sheet can hold."""
    return {"feedback": "f" * 6000, "committee_note": "c" * 3000, "remarks": "r" * 4000,
            **{f"note:{each}": "n" * 1000 for each in IDS}, **{f"passage:{number}": "p" * 133 for number in range(1, 151)}}


def check_result(exams, number, points, passed):
    data = wait_until("a result", lambda: exams.told("exam.result.released")[number - 1:])[0]["data"]
    assert (data["score"], data["most"], data["passed"]) == (sum(points), 48, passed), data
    assert [(row["title"], row["score"]) for row in data["criteria"]] == list(zip(TWELVE, points)), data
    letter = wait_until("the letter", lambda: [one for one in mailbox_reader.letters(exams.state) if f"{sum(points)} of 48" in one.text])[0]
    assert re.findall(r"(Skill \w): (\d) of 4", letter.text) == list(zip(TWELVE, map(str, points))), letter.text


def the_committee_decides(exams, handle, chief, member):
    wait_until("the committee", lambda: exams.word(handle) == "committee")
    page = chief.get(f"{BASE}/committee/{handle}")
    rows = re.findall(r"(Skill \w) (\d) (\d) (\d)", page.text)
    assert rows == [(title, *map(str, row)) for title, *row in zip(TWELVE, LOW, THIRD, HIGH)], page
    proposal = dict(zip(IDS, map(str, DECIDED)))
    lacking = page.submit("Propose", reason="It stays general.", **dict(list(proposal.items())[:-1]))
    assert lacking.status == 422 and "Skill L" in lacking.text, lacking
    page.submit("Propose", reason="It stays general.", **proposal)
    proposed = member.get(page.path)
    assert re.findall(r"Skill \w \d \d \d (\d)", proposed.text) == list(proposal.values()), proposed
    proposed.submit("Confirm")


def feedback_follows(exams, handle, chief):
    editor = chief.get(f"{BASE}/papers/{handle}/feedback")
    assert "f" * 6000 in editor.text and "Skill" not in editor.text
    editor.submit("Save and preview", text="Say more about the child.").submit("Approve")
    exams.advance("1h")
    wait_until("the feedback", lambda: any("Say more about the child." in one.text for one in mailbox_reader.letters(exams.state)))


def an_appeal_ends_in_the_terminal(exams, handle, readers):
    exams.publish(exams.cases[0].event("exam.appeal.requested", {"examId": "EX-1", "kind": "APPEAL_RESCORE", "requestedOn": exams.sitting_day()}))
    for points in (LOW, HIGH, THIRD):
        readers.lock(points)
    wait_until("the committee", lambda: exams.word(handle) == "committee")
    scores = ",".join(f"{each}={value}" for each, value in zip(IDS, SPLIT))
    signed = ("--members", "ann,rob", "--reason", "Agreed", "--as", "ann")
    assert "at most 12 criteria" in exams.said("exam", "split", handle, scores + ",trait13=1", *signed)
    exams.doors.ctl("exam", "split", handle, scores, *signed)


def main():
    with ExamInstallation(readers=6, check="never", settings="committee_members = 2\n") as exams:
        workspace, readers = Workspace(exams), Readers(exams)
        chief, member = workspace.add("chief-reader", ASSOCIATION, "Chris Markwell"), workspace.add("committee", ASSOCIATION, "Cam Votewell")
        exams.sit(exams.cases[0], answers=["\n\n".join(["I would listen first."] * 75)] * 2, form=publish(exams, chief))
        handle = exams.sealed()
        readers.lock(LOW, **longest_words())
        readers.lock(HIGH)
        readers.lock(THIRD)
        the_committee_decides(exams, handle, chief, member)
        check_result(exams, 1, DECIDED, passed=False)
        feedback_follows(exams, handle, chief)
        an_appeal_ends_in_the_terminal(exams, handle, readers)
        check_result(exams, 2, SPLIT, passed=True)
        assert [row["score"] for row in exams.doors.ctl("exam", "stats")[0]["agreement"]] == ["total", *IDS]


if __name__ == "__main__":
    main()
