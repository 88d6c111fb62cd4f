#!/usr/bin/python3
"""deploy/bench sittings: the exam office at its full size.

The benchmark has 2,000 readers, and imports two sittings of 500 examinees with two essays each. Then three people in
the exam office open every kind of page."""
import argparse
import csv
import io
import json
import re
import time

import staff  # It also puts the kit on the path.
from arguments import positive
from exam_installation import ASSOCIATION, PLAIN, PORTAL, ExamInstallation, Examiner
from portals import HttpPortal
from story import application
from system import wait_until
from workspace import Workspace

import cast


def approve(exams, cases):
    """Exceptions stand in for the portfolio and the ratings, which the office never reads."""
    for case in cases:
        case.name, case.raters = staff.name_of(case.number), []
    exams.publish(*(event for case in cases for event in case.opening()))
    exams.give_profile(*cases)
    exams.wait_quiet(600)
    missing = set(HttpPortal(exams, PORTAL).get(f"/v1/applications/{cases[0].id}").json["missing"])
    exams.publish(*(case.event("application.exception.granted", {"exceptionId": code, "requirement": code, "reason": "Bench", "decidedBy": "c"})
                    for case in cases for code in missing))
    for stage in "submission", "review":
        exams.publish(*(event for case in cases for event in getattr(case, stage)()))
        exams.wait_quiet(600)


def import_sitting(exams, registrar, cases, day):
    """Seconds from the upload until the last paper has its readers."""
    exams.publish(*(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": day}) for case in cases))
    exams.advance("1d")
    sheet = io.StringIO()
    csv.writer(sheet).writerows([["Candidate ID", "Score", "Essay 1", "Essay 2"], *(
        [case.id, "55/60", *(f"{(text + ' ') * 16}That makes {number} reasons." for text in PLAIN)] for number, case in enumerate(cases))])
    before, began = len(exams.papers()), time.monotonic()
    page = registrar.get(f"/staff/network/sittings/{day}/import").submit(
        "Start the trial run", **{"files[]": [("sitting.csv", sheet.getvalue().encode())]}).submit("Import what is ready")
    assert page.status == 200, page
    wait_until("the papers", lambda: len(exams.papers()) == before + len(cases), 600, pause=0.5)
    exams.wait_quiet(600)
    seconds = round(time.monotonic() - began, 1)
    check_result(registrar, cases, day)
    return seconds


def check_result(registrar, cases, day):
    """Each page of the result reads only its own rows.  Together they must list everything once."""
    path = re.search(rf'[^"]*/{day}/import/[^"]+', registrar.get(f"/staff/network/sittings/{day}/import").html)[0]
    text = " ".join(registrar.get(f"{path}?page={number + 1}").text for number in range(len(cases) // 25))
    for shown in text, registrar.get(f"{path}?page=all").text:
        listed = re.findall(r"\((\S+)\): (Part One|essays)", shown)
        assert sorted(listed) == sorted((case.id, part) for case in cases for part in ("Part One", "essays")), shown


def measure(exams, papers, seconds):
    registrar, chief = (Workspace(exams).add(role, "network") for role in ("registrar", "chief-reader"))
    cases = [application(number, PORTAL, "mentor") for number in range(papers)]
    for first in range(0, papers, 100):
        exams.enrol(*(Examiner(2 * first + number + 2) for number in range(200)))
        approve(exams, cases[first:first + 100])
    imports = [import_sitting(exams, registrar, cases[half::2], cast.day(-half)) for half in range(2)]
    members = {registrar: "network", chief: "network", Workspace(exams).add("chief-reader", ASSOCIATION): ASSOCIATION}
    jobs = [(member, [page.path for page in member.tour(f"/staff/{place}/today") if not re.search("/account|/enter", page.path)], None)
            for member, place in members.items()]
    times, _ = staff.measure(jobs, lambda: time.sleep(seconds))
    del times["livez"]
    pages = [each for kind in times.values() for each in kind]
    slowest = sorted(((staff.percentile(times[kind], 0.99), kind) for kind in times), reverse=True)[:5]
    return {"bench": "sittings", "papers": papers, "readers": 2 * papers, "import_s": imports, "pages": len(pages),
            "page_p50_ms": staff.percentile(pages, 0.5), "page_p99_ms": staff.percentile(pages, 0.99),
            "slowest_p99_ms": {kind: ms for ms, kind in slowest}}


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench sittings", description=__doc__)
    parser.add_argument("papers", nargs="?", type=int, default=1000, choices=range(100, 1001, 100))
    parser.add_argument("--seconds", type=positive, default=60)
    options = parser.parse_args()
    with ExamInstallation(readers=1) as exams:
        result = measure(exams, options.papers, options.seconds)
    print(json.dumps(result))


if __name__ == "__main__":
    main()
