#!/usr/bin/python3
"""Each figure of the Queues page leads to its records, and a list shows nothing that a timeline hides."""
import contextlib
import re

import bad_morning
from bad_morning import PORTAL, person
from exam_feedback_test import Seat
from exam_installation import PORTAL as EXAM_PORTAL, ExamInstallation
from portals import cloud_event, day, registration, training
from system import wait_until
from timeline_test import rows, wait_for_work
from webhooks_test import Receiver, run
from workspace import Workspace

FILES = ["2026-103", "2026-101", "2026-102"]  # in the order of their age


def listed(system, queue, column):
    whole, = system.doors.ctl("queues", "list", queue, column)
    return whole["rows"]


def ids(system, queue, column):
    return [row["id"] for row in listed(system, queue, column)]


def lists(system, sam, queue, column, files, why):
    """Follows the figure's link.  The page and the terminal agree, and no other column has these files."""
    wait_until(f"{files} in {queue}, {column}: {why}", lambda: [
        row["id"] for row in listed(system, queue, column) if re.search(why, row["cause"])] == files)
    path = f"/staff/ops/queues/{queue}/list/{column}"
    wait_until(f"a link to {path}", lambda: path in sam.get("/staff/ops/queues").html)
    page = sam.get(path)
    shown = [row for row in rows(page) if re.search(why, row)]
    assert [row.split()[1] for row in shown] == files and all(re.search("minute|hour|day", row) for row in shown), page
    assert not re.search("Avery|mail.example", page.html), page
    printed = run(system, "queues", "list", queue)[1]
    assert all(re.search(f"application/{file} .*{why}", printed) for file in files), printed
    return page


def name_raters(system, prefix, files=FILES):
    for file in files:
        system.doors.publish(PORTAL, [*person(f"{prefix}-{file}"), cloud_event(
            prefix, "application.rater.named", f"application/{file}", raterId=f"{prefix}-{file}", role="RATER_SUPERVISOR")])
        wait_until("the request", lambda: f"{prefix}-{file}" in run(system, "show", file)[1])


def check_ready(system, sam):
    system.doors.ctl("queues", "pause", "ratings", "--reason", "A test")
    name_raters(system, "R")
    name_raters(system, "S", FILES[:1])
    page = lists(system, sam, "ratings", "ready", FILES, "The queue is paused")
    assert "only the oldest" not in page.text and not ids(system, "renewals", "ready") and not ids(system, "ratings", "retry")
    link = next(link for link in page.all("a") if FILES[0] in link.attributes["href"])
    assert "Work in the queue Ratings" in sam.get(link.attributes["href"]).text

    system.doors.ctl("queues", "pause", "email", "--reason", "A test")
    system.doors.ctl("queues", "resume", "ratings")
    wait_until("the emails", lambda: sorted(ids(system, "email", "ready")) == sorted(FILES))
    assert all("request to rater" in row["what"] and "paused" in row["cause"] for row in listed(system, "email", "ready"))
    assert not ids(system, "ratings", "ready")
    system.doors.ctl("queues", "resume", "--all")
    system.wait_quiet()
    assert "No file or person is listed" in sam.get("/staff/ops/queues/email/list/ready").text


def check_emails(system, relay, sam):
    relay.refuse_all("535 5.7.8 Wrong password")
    name_raters(system, "T", FILES[1:2])
    lists(system, sam, "email", "retry", FILES[1:2], "could not sign in at the mail server")
    assert not ids(system, "email", "ready") and not ids(system, "email", "given-up")
    relay.mend()
    system.doors.ctl("clock", "advance", "1h")
    name_raters(system, "gone", FILES[2:])
    lists(system, sam, "email", "given-up", FILES[2:], "It bounced")
    assert not ids(system, "email", "retry")
    assert FILES[2] in sam.get("/staff/ops/mail").follow("were given up").text


def check_webhooks(system, receiver, sam):
    system.wait_quiet()
    system.doors.ctl("queues", "pause", "webhooks", "--reason", "A test")
    for file in FILES:
        system.doors.publish(PORTAL, [training("too-many-hours", file, "T-9", 900_000)])
    lists(system, sam, "webhooks", "ready", FILES, "The queue is paused")
    receiver.answer_with(503)
    system.doors.ctl("queues", "resume", "--all")
    assert PORTAL in lists(system, sam, "webhooks", "retry", FILES, "The webhook is failing. Last result: 503").text
    receiver.answer_with(410)
    system.doors.ctl("clock", "advance", "1h")
    lists(system, sam, "webhooks", "given-up", FILES, "gave up on the webhook")
    assert not ids(system, "webhooks", "retry") and not ids(system, "webhooks", "ready")


def check_dead_letters(system, sam):
    """They name a type only as a timeline does."""
    bad_morning.damage(system, f"application:{FILES[0]}")
    bad_morning.damage(system, f"application:{FILES[1]}")
    system.doors.publish(PORTAL, [training("second", FILES[0], "T-2")])
    system.doors.publish(PORTAL, [cloud_event("gives-up", "application.withdrawn", f"application/{FILES[1]}")])
    lists(system, sam, "applications", "given-up", FILES[:2], "dead letters")
    for path in ("queues/applications/list/given-up", "dead"):
        text = sam.get(f"/staff/ops/{path}").text
        assert "Portfolio entry" in text and "Event" in text and not re.search("(?i)withdrawn", text), text
    assert "withdrawn" in run(system, "--json", "dead", "list")[1]


def check_oldest_come_first(system, sam):
    system.doors.ctl("queues", "pause", "email", "--reason", "A test")
    files = [f"many-{number:03}" for number in range(230)]
    for some in (files[130:], files[:100], files[100:130]):
        system.doors.publish(PORTAL, [registration("registered", file, f"P-{file}") for file in some])
    wait_until("a full list", lambda: len(ids(system, "email", "ready")) == 200)
    found = ids(system, "email", "ready")
    assert sorted(found[:100]) == files[130:] and sorted(found[100:]) == files[:100], found
    assert "only the oldest" in sam.get("/staff/ops/queues/email/list/ready").text


def check_no_such_list(system, sam):
    for path in ("exams/list/ready", "email/list/all", "nothing/list/ready"):
        assert sam.get(f"/staff/ops/queues/{path}").status == 404, path
    assert [run(system, "queues", "list", *words)[0] for words in (["exams"], ["email", "all"], ["nothing"])] == [1, 78, 78]


def everything_listed(system):
    return {(whole["queue"], row["id"]) for queue in ("applications", "ratings", "renewals", "email", "webhooks")
            for whole in system.doors.ctl("queues", "list", queue) for row in whole["rows"]}


def check_exam_has_no_rows(receiver):
    """Each step of the exam is counted in a figure, and is in no list.  The control is other work for the same record."""
    with ExamInstallation(readers=2) as exams:
        case = exams.cases[0]
        receiver.answer_with(200)
        exams.doors.ctl("portals", "set", EXAM_PORTAL, "--webhook", receiver.url + "/switch")
        exams.wait_quiet()
        exams.doors.ctl("queues", "pause", "email", "--reason", "A test")
        exams.publish(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": day(-10)}))
        exams.publish(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": day(-9)}))
        wait_for_work(exams, "Email")
        assert not everything_listed(exams)
        exams.doors.ctl("queues", "resume", "--all")

        exams.sit(case)
        seats = [Seat(exams, reader) for reader in exams.readers]
        exams.wait_quiet()
        exams.doors.ctl("queues", "pause", "renewals", "webhooks", "--reason", "A test")
        for seat in seats:
            seat.review(5).submit("Lock my scores").submit("Answer", known="no")
        wait_for_work(exams, "Renewals")
        wait_for_work(exams, "Webhooks")
        assert not everything_listed(exams)
        exams.doors.publish(EXAM_PORTAL, [
            cloud_event("e-1", "standing.sanction.reported", f"person/{case.person}", association="MassAIMH", reportedOn=day(0)),
            training("late", case.id, "T-99")])
        wait_until("the control", lambda: everything_listed(exams) == {("renewals", case.person), ("webhooks", case.id)})
        assert not re.search("(?i)sanction", run(exams, "--json", "queues", "list", "renewals")[1])


def main():
    with contextlib.ExitStack() as stack:
        receiver = Receiver()
        stack.callback(receiver.stop)
        receiver.answer_with(200)
        with bad_morning.installation() as (system, relay):
            system.doors.ctl("portals", "set", PORTAL, "--webhook", receiver.url + "/switch")
            sam = Workspace(system).add("operations")
            bad_morning.register(system, FILES)
            check_no_such_list(system, sam)
            check_ready(system, sam)
            check_emails(system, relay, sam)
            check_webhooks(system, receiver, sam)
            check_dead_letters(system, sam)
            check_oldest_come_first(system, sam)
        check_exam_has_no_rows(receiver)


if __name__ == "__main__":
    main()
