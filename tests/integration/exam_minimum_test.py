#!/usr/bin/python3
"""An exam from the Materials page has a minimum for Ethics.  It decides a paper along each way that the paper can go.

The release gate lets a result out only if the auditor's recheck gets the same, so each result here has passed that too."""
import html

import materials
from exam_installation import ExamInstallation
from renewal_office import sees
from system import wait_until
from workspace import Workspace

import mailbox_reader
import reader

TITLES = ("Noticing", "Wondering", "Listening", "Planning", "Culture", "Systems", "Reflection", "Ethics")
EXAM = materials.EXAM | {"categories": ["MHM_P"], "pass": "24 of 32", "minimums": "ethics: 2", "rubric": "\n".join(
    ["Criterion | 1 | 2 | 3 | 4", *(f"{title} | None | Little | Some | Much" for title in TITLES)])}
RULE = "at least 2 for “Ethics”"
ONLY_MINIMUM = "Your total is high enough, but you did not reach a required minimum."


def sheet(total, ethics):
    others = len(TITLES) - 1
    points = [(total - ethics + index) // others for index in range(others)] + [ethics]
    return {f"trait{number}": each for number, each in enumerate(points, 1)}


class Sitting:
    def __init__(self, exams):
        self.exams, self.desks, self.scored = exams, {}, set()

    def find_offer(self):
        for person in self.exams.readers:
            if person.key not in self.desks and self.exams.links(person):
                self.desks[person.key] = reader.sign_in(self.exams.fresh_link(person))
        return next(((desk, code) for desk in self.desks.values() for code in desk.codes(waiting=True) if code not in self.scored), None)

    def hand_in(self, case, form):
        before = self.exams.papers()
        self.exams.sit(case, ["I would listen first.", "I would say goodbye."], form=form)
        return self.exams.sealed(before)

    def score(self, *sheets):
        """Returns the last reader's page."""
        for total, ethics in sheets:
            desk, code = wait_until("an offer", self.find_offer)
            desk.score(code, sheet(total, ethics))
            self.scored.add(code)
        return html.unescape(desk.get(f"{desk.base}/seat/{code}"))

    def result(self, case, number=1):
        """The verdict, the total, and the score and minimum for Ethics."""
        data = wait_until("a result", lambda: self.exams.told("exam.result.released", case)[number - 1:])[0]["data"]
        return data["partTwo"], data["score"], data["criteria"][-1]["score"], data["criteria"][-1].get("minimum")

    def letter(self, words):
        return wait_until(words, lambda: [text for each in mailbox_reader.letters(self.exams.state)
                                          if words in (text := " ".join(each.text.split()))])[0]


def publish(exams, chief):
    sees(materials.draft(chief, "network", "exam", **EXAM | {"minimums": "Ethics: 1"}), "If a 1 fails, the minimum is 2.")
    sees(materials.draft(chief, "network", "exam", **EXAM), 'also needs at least 2 points for "Ethics"')
    first = materials.publish(chief, "network", "exam", **EXAM)
    materials.take_effect(exams)
    return first


def check_minimum_and_appeal(exams, sitting, chief, form):
    """The second version comes while the paper is open.  The appeal passes with a lower total than the one that failed."""
    case = exams.cases[0]
    sitting.hand_in(case, form)
    sees(materials.draft(chief, "network", form, title="Part Two, summer"), 'also needs at least 2 points for "Ethics"')
    second = materials.publish(chief, "network", form, title="Part Two, fall", minimums="")
    materials.take_effect(exams)
    assert RULE in sitting.score((26, 1), (26, 1))
    assert sitting.result(case) == ("not-passed", 26, 1, 2)
    letter = sitting.letter("26 of 32 points")
    assert f"Passing takes 24 points. {ONLY_MINIMUM}" in letter, letter
    assert 'at least 2 for "Ethics", and yours is 1.' in letter and "Ethics: 1 of 4 (minimum to pass: 2)" in letter, letter
    exams.publish(case.event("exam.appeal.requested", {"examId": "EX-1", "kind": "APPEAL_RESCORE", "requestedOn": exams.sitting_day()}))
    sitting.score((25, 2), (25, 2))
    assert sitting.result(case, 2) == ("passed", 25, 2, 2)
    letter = sitting.letter("25 of 32 points")
    assert "Ethics: 2 of 4 (minimum to pass: 2)" in letter and "Passing also takes" not in letter, letter
    return second


def check_without_minimum(exams, sitting, form):
    sitting.hand_in(exams.cases[1], form)
    assert RULE not in sitting.score((27, 1), (27, 1))
    assert sitting.result(exams.cases[1]) == ("passed", 27, 1, None)
    assert "minimum" not in sitting.letter("27 of 32 points")


def check_combined_score(exams, sitting, form):
    """One reader's 1 calls a third reader, and fails no one by itself."""
    sitting.hand_in(exams.cases[2], form)
    sitting.score((28, 1), (28, 2), (28, 2))
    assert sitting.result(exams.cases[2]) == ("passed", 28, 2, 2)


def check_committee(exams, sitting, chief, form):
    handle = sitting.hand_in(exams.cases[3], form)
    sitting.score((24, 1), (24, 4), (24, 2))
    wait_until("the committee", lambda: exams.word(handle) == "committee")
    paper = sees(chief.get(f"/staff/network/committee/{handle}"), "a total of 24 to pass, and " + RULE)
    paper.submit("Propose these", reason="Unsafe.", **sheet(29, 1))
    assert sitting.result(exams.cases[3]) == ("not-passed", 29, 1, 2)
    assert ONLY_MINIMUM in sitting.letter("29 of 32 points")


def main():
    with ExamInstallation(mentors=4, readers=5, check="never", settings="committee_members = 1\n") as exams:
        sitting, chief = Sitting(exams), Workspace(exams).add("chief-reader", "network")
        first = publish(exams, chief)
        second = check_minimum_and_appeal(exams, sitting, chief, first)
        check_without_minimum(exams, sitting, second)
        check_combined_score(exams, sitting, first)
        check_committee(exams, sitting, chief, first)


if __name__ == "__main__":
    main()
