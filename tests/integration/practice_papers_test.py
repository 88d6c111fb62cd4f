#!/usr/bin/python3
"""What people are told of practice papers: readers, that there are some; the chief reader, how often each reader
was close, but nothing that gives a paper's verdict."""
import re

from exam_installation import ASSOCIATION, ExamInstallation
from system import wait_until
from workspace import Workspace

import reader as demo_reader  # deploy/demo

BASE = f"/staff/{ASSOCIATION}"
RESULT = 3  # for each criterion of the finished paper
POINTS = {"low": 0, "high": 5, "close": RESULT, "chief": RESULT}
PAPERS = 2 * len(POINTS) + 2  # at least four for each newcomer, and the first practice paper comes with one of those


def sheet(points):
    return {f"trait{i}": points for i in range(1, 5)}


def finish_one(exams):
    mark = exams.mark()
    exams.sit(exams.cases[0])
    for examiner in exams.asked(2, before=mark):
        desk = demo_reader.sign_in(exams.fresh_link(examiner))
        code, = wait_until("a seat", lambda desk=desk: desk.codes(waiting=True))
        assert "Some papers are for practice" in desk.page, "before any paper is finished, so it points to none"
        desk.score(code, sheet(RESULT))
    wait_until("released", lambda: exams.told("exam.result.released"))
    exams.wait_quiet()
    return exams.sealed()


def practice_of(chief, examiner):
    page = chief.get(BASE + "/readers").follow(examiner.name)
    return re.search(r"<dt>Practice papers</dt>.*?</dd>", page.html, re.S)[0]


def main():
    with ExamInstallation(mentors=PAPERS + 1, readers=5, calibration_percent=5) as exams:
        finished = finish_one(exams)
        newcomers = {key: exams.newcomer(capacity=1000) for key in POINTS}
        exams.enrol(*exams.readers[:5], capacity=1)  # they stay for an appeal, and get at most one paper each
        for case in exams.cases[1:]:
            known = exams.papers()
            exams.sit(case)
            exams.sealed(known)
            exams.wait_quiet()
        workspace, own = Workspace(exams), newcomers["chief"]
        chief = workspace.add("chief-reader", ASSOCIATION, name=own.name, email=own.address)
        colleague = workspace.add("chief-reader", ASSOCIATION)
        assert "None scored yet" in practice_of(chief, newcomers["close"])
        own_before = practice_of(chief, own)

        lent = re.findall(r"as assignment (\w+)", colleague.get(f"{BASE}/papers/{finished}").text)
        for key, examiner in newcomers.items():
            desk = demo_reader.sign_in(exams.fresh_link(examiner))
            code, = set(desk.codes()) & set(lent)
            desk.score(code, sheet(POINTS[key]))
        wait_until("all judged", lambda: colleague.get(BASE + "/readers").text.count("of 1 within the tolerance") == len(POINTS))

        low, high, close = (practice_of(chief, newcomers[key]) for key in ("low", "high", "close"))
        assert low == high and "0 of 1 within" in low, "a miss tells on which side the result lies"
        assert "1 of 1 within" in close, "the control: a sheet that is close is told apart"
        assert practice_of(chief, own) == own_before and "of 1" not in own_before, "their own points would give the verdict"
        assert chief.get(BASE + "/readers").text.count("within the tolerance") == len(POINTS) - 1
        assert practice_of(colleague, own) == close, "the control: someone who does not know the points sees it"
    print("practice_papers_test: ok")


if __name__ == "__main__":
    main()
