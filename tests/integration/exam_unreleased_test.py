#!/usr/bin/python3
"""Operations see a daily count of unreleased papers, and nothing that would trace one.  The next day's count is the control for each
step that must not show."""
import json
import time

from exam_house import DAY, ExamHouse
from exam_installation import ExamInstallation
from system import wait_until
from workspace import Workspace

FEW = None
WEDNESDAY_NOON = 6.5 * DAY  # of a week that begins on a Thursday, as 1970 did


def until_wednesday_noon():
    return (WEDNESDAY_NOON - time.time() * 1000) % (7 * DAY) + DAY * 7


def everywhere(exams, olive, papers, weeks=None):
    exams.wait_quiet()
    now = time.time() * 1000
    status = exams.doors.ctl("status", may_fail=True)
    row = next(row for row in status["queues"] if row["blind"])
    assert row["unreleased"] == {"few": papers is FEW, "papers": papers, "oldest_weeks": weeks}, row
    counts = [{**worker["unreleased"], "at": worker["unreleased"]["at"] % DAY} for worker in status["workers"] if "unreleased" in worker]
    assert counts == [{"at": 0, "papers": papers, "weeks": weeks} if papers else {"at": 0}], counts
    words = f": {papers}. The oldest has waited {weeks} whole calendar week" if papers else ": a few or none."
    assert words in row["summary"] and row["summary"] in exams.said("queues"), row

    def has_new_row():
        exams.doors.ctl("status", may_fail=True)
        return exams.metric("endorse_worker_last_progress_timestamp_seconds", worker="exam.0") * 1000 > now
    wait_until("a new heartbeat", has_new_row)
    metrics = [line for line in exams.doors.operations("/metrics").decode().splitlines() if line.startswith("endorse_exam_")]
    expected = ["few 0", f"papers {papers}", f"oldest_age_seconds {weeks * 7 * DAY // 1000}"] if papers else ["few 1"]
    assert metrics == ["endorse_exam_unreleased_" + line for line in expected], metrics
    assert row["summary"] in exams.doors.operations("/ops").decode()
    wait_until("the Queues page", lambda: row["summary"] in olive.get("/staff/ops/queues").text)


def restart(exams):
    for name in ("exam.0", "exam.1"):
        before = exams.pid(name)
        assert exams.kill(name)
        wait_until(f"a new {name}", lambda: exams.pid(name) not in (-1, before))


def arrivals_show_only_in_the_next_count():
    exams = ExamInstallation(mentors=4, readers=1)
    exams.options = ("--workers", "exam=2")
    with exams:
        exams.advance(f"{int(until_wednesday_noon() / 60000)}m")
        olive = Workspace(exams).add("operations", name="Olive Example")
        everywhere(exams, olive, FEW)
        for case in exams.cases[:2]:
            exams.sit(case)
            exams.wait_quiet()
            exams.advance("1d")
        assert len(exams.papers()) == 2
        everywhere(exams, olive, FEW)
        for case in exams.cases[2:]:
            exams.sit(case)
        wait_until("four papers", lambda: len(exams.papers()) == 4)
        restart(exams)
        everywhere(exams, olive, FEW)
        for days, weeks in ((1, 0), (8, 0), (1, 1)):  # Saturday, the Sunday after next, and Monday
            exams.advance(f"{days}d")
            olive = Workspace(exams).add("operations", name="Olive Example")
            everywhere(exams, olive, 4, weeks)
        for case in exams.cases[:2]:
            exams.publish(case.event("application.withdrawn", {"reason": "moved-away"}))
        exams.wait_quiet()
        restart(exams)
        everywhere(exams, olive, 4, 1)
        exams.advance("1d")
        everywhere(exams, Workspace(exams).add("operations", name="Olive Example"), FEW)


def releases_and_appeals_show_only_in_the_next_count():
    with ExamHouse() as house:
        def count():
            now = house.now_ms()

            def new_count():
                row = json.loads(house.redis("HGET", "wf:workers", "endorse-exam.0").stdout)
                is_new = row["pid"] == house.exam_process.pid and row["business_ms"] > now
                return is_new and row["unreleased"]["at"] == now - now % DAY and row["unreleased"]
            return wait_until("today's count", new_count)["papers"]

        house.advance(until_wednesday_noon() / DAY)
        for _ in range(2):
            house.reader()
        handle = house.seal()
        codes = house.wait_seats(2)
        for _ in range(3):
            house.seal(category=6)  # no reader is qualified for these
        house.advance(1)
        for code in codes:
            house.read(code, (4, 4, 4, 4))
        house.wait_result(handle)
        assert count() == 4
        house.advance(1)
        assert count() == 3
        assert house.of_paper(handle, "paper.appealed", house.exam_pb2.PaperAppealed(kind=2)) == "applied"
        house.kill_exam()
        assert count() == 3, "a restart counted again"
        house.advance(1)
        assert count() == 4


if __name__ == "__main__":
    releases_and_appeals_show_only_in_the_next_count()
    arrivals_show_only_in_the_next_count()
    print("exam_unreleased_test: ok")
