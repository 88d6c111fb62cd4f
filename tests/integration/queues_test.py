#!/usr/bin/python3
"""A bad night: the relay and a webhook fail, and the courier crashes.  Every view has the same true figures, and History
tells of it afterward."""
import contextlib
import pathlib
import re
import subprocess
import sys
import tempfile

from bad_morning import HOURS_BETWEEN_TRIES, PORTAL, damage, installation, pass_hours, person, register, undelivered
from exam_installation import ExamInstallation
from portals import fetch, registration, training
from remedy import remedy
from system import ROOT, wait_until
from workspace import Workspace

HISTORY, QUEUES = "/staff/ops/history", "/staff/ops/queues"
FIGURES = {"ready": "ready", "retry": "retry", "done_24h": "recently_done"}  # JSON keys, and their metrics


def table(system):
    rows = system.doors.ctl("status", may_fail=True)["queues"]
    return {row["name"]: tuple(row.get(key) for key in FIGURES) for row in rows}


def row_of(system, name):
    return next(row for row in system.doors.ctl("status", may_fail=True)["queues"] if row["name"] == name)


def everywhere(system, sam, name, *figures, given_up=0, state="running"):
    def is_so():
        row = row_of(system, name)
        return (*(row[key] for key in FIGURES), row["given_up"], row["shown_state"]) == (*figures, given_up, state)

    wait_until(f"{name} is {state} and has {figures}, with {given_up} given up", is_so)
    assert row_of(system, name)["state"] == state.replace("failing", "running")
    served = [queue for row in system.doors.ctl("queues") for queue in row["serves"] if queue["name"] == name]
    assert [tuple(queue[key] for key in FIGURES) for queue in served] == [figures]
    wait_until("the metrics", lambda: (*figures, given_up, state == "failing") == tuple(
        system.metric(f"endorse_work_{metric}", queue=name.lower()) for metric in (*FIGURES.values(), "given_up", "failing")))
    printed = subprocess.check_output([system.doors.endorsectl, "--state", system.state, "queues"], text=True)
    plain = re.sub("<[^>]*>", " ", fetch(system.http + "/ops?plain=yes").body.decode())
    ready, retry, done = figures
    row = (rf"(?i){name} {state} (\D+ |\d+ owed to \S+ )?{ready} (ready in \w+ )?{retry} (waiting in \w+ )?"
           rf"{given_up} (given up in \w+ )?"
           rf"(less than a minute |\d+ \w+ )?{done} ")
    for text in (printed, plain):
        assert re.search(row, " ".join(text.split())), (row, text)
    wait_until(f"the page has {row}", lambda: re.search(row, " ".join(sam.get(QUEUES).text.split())))


def crash(system, name):
    pid = system.running_pid(name)
    assert system.kill(name)
    wait_until(f"another {name}", lambda: system.row(name).get("pid", pid) != pid)


def the_night(system, relay, sam, answer):
    sent = len(relay.messages())
    relay.refuse_all("530 5.7.0 Authentication required")
    answer.write_text("503")
    system.doors.ctl("queues", "pause", "Webhooks", "--reason", "A trial")
    for file in "ABC":
        system.doors.publish(PORTAL, [*person(f"P-{file}"), registration("registered", file, f"P-{file}")])
    wait_until("intake's part", lambda: list(system.row("intake.0")["queues"]) == ["courier"])
    letters, updates = table(system)["Email"][0], len(system.outcomes(PORTAL))
    assert letters >= 3 and updates >= 3 and table(system)["Applications"][0] == 0
    everywhere(system, sam, "Webhooks", updates, 0, 0, state="paused")
    assert "paused the queues Email and Webhooks" in sam.get(HISTORY).text
    system.doors.ctl("queues", "resume", "email")
    everywhere(system, sam, "Email", 0, letters, sent, state="failing")
    everywhere(system, sam, "Webhooks", 0, updates, 0, state="failing")

    wait_until("the outage", lambda: "the mail server refused us" in sam.get(HISTORY).text)
    health = sam.get("/staff/ops").text
    assert "webhook failed at its last try" in health and "Not over yet: " in health, health
    assert f"({PORTAL})" in health and "Failing" in (page := sam.get(f"/staff/ops/portals/{PORTAL}").text)
    assert all(words in page for words in ("Without outcomes for", "Next try In ", "Endorse gives up In ")), page
    before = table(system)
    for _ in range(2):
        crash(system, "courier.0")
        assert table(system) == before, (table(system), before)
        assert row_of(system, "Email")["failing"] and row_of(system, "Webhooks")["failing"]
    pass_hours(system, 1)
    wait_until("late work", lambda: "The oldest work in Email has waited 1 hour" in sam.get("/staff/ops").text)
    system.doors.ctl("queues", "pause", "Renewals", "--reason", "A trial")
    health = wait_until("the pause", lambda: "has stopped a queue" in (text := sam.get("/staff/ops").text) and text)
    assert all(f"The oldest work in {name} has waited" in health for name in ("Email", "Webhooks")), health
    system.doors.ctl("queues", "resume", "Renewals")

    with remedy("webhook-failing", system):
        relay.mend()
        answer.unlink()
        system.doors.ctl("clock", "advance", "3h")
    wait_until("the emails", lambda: table(system)["Email"][:2] == (0, 0))
    everywhere(system, sam, "Email", 0, 0, len(relay.messages()))
    everywhere(system, sam, "Webhooks", 0, 0, updates)


def the_morning(system, sam):
    assert system.kill("redis")
    wait_until("Redis again", lambda: all(
        row.get("healthy") and row["metrics"]["store_lost_total"] for row in system.doors.ctl("workers", may_fail=True)))
    before = table(system)
    with remedy("program-crashed", system) as shown:
        assert shown["detail"] == "redis, courier.0 2 times" and shown["kind"] == "watch", shown
        system.stop()
        system.start()
    assert table(system) == before and before["Applications"][2] > 0, (table(system), before)
    page = sam.get("/staff/ops").follow("See what happened")
    for words in ("the mail server refused us", f"webhook of the portal {PORTAL} failed", "Operations paused", "Redis",
                  "Redis, which stores the data, crashed and started again.",
                  "courier.0 crashed and started again. This happened 2 times.", "All of Endorse shut down"):
        assert page.text.count(words) == 1, (words, page)
    assert "did not answer" not in page.text and "Not yet" not in page.text and page.headers["Refresh"], page
    still = page.follow("Stop refreshing").follow("Webhooks").follow("Last 30 days")
    assert f"most in 6 hours The highest bar is {before['Webhooks'][2]}," in still.text and not still.headers["Refresh"], still.text
    blind = sam.get(HISTORY + "?span=x&queue=exams")
    assert blind.status == 200 and "queue=exams" not in blind.html, blind


def one_name_everywhere(system, sam):
    """Whichever name a command is given, people read the queue's, and scripts the programs'."""
    def printed(*words):
        return subprocess.run([system.doors.endorsectl, "--state", system.state, *words], text=True, stdout=subprocess.PIPE).stdout

    for word, name, programs in (("intake", "Applications", ["intake"]), ("reference", "Ratings", ["reference"]),
                                 ("RENEWALS", "Renewals", ["renewal"]), ("exams", "Exams", ["exam", "desk"]),
                                 ("courier", "Email and Webhooks", ["courier"])):
        assert printed("queues", "pause", word, "--reason", "Names").startswith(f"{name}: paused.\n")
        wait_until(f"{name} in status", lambda: re.search(rf"deadlines wait\.\s+{name}\n", printed("status")))
        wait_until("its programs", lambda: set(system.conditions()["paused"]["detail"].split(", ")) == set(programs))
        wait_until("the plain page", lambda: f">{name}, since" in fetch(system.http + "/ops?plain=yes").body.decode())
        wait_until("the workspace", lambda: f"Paused by operations: {name}." in sam.get("/staff/ops").text)
        assert system.doors.ctl("queues", "resume", name.split()[0])["programs"] == programs
        record = sam.get("/staff/ops/record").text
        assert f"{name}: paused Names" in record and f"{name}: running again" in record, record
    assert printed("queues", "resume", "exam") == "Exams (without the program desk): running again.\n"
    assert printed("queues", "resume", "--all") == "All queues: running again.\n"


def a_webhook_is_given_up(system, sam, answer):
    """What it owes stays in the table through new updates, a crash, and retries by hand, until it arrives or is ended."""
    def owes():
        portal = system.doors.ctl("portals", "show", PORTAL)
        owed = portal["outcomes"] - portal["delivered"]
        assert owed > 0
        everywhere(system, sam, "Webhooks", 0, 0, done, given_up=owed, state="failing")
        assert f"{owed} owed to {PORTAL}" in sam.get(QUEUES).text
        return owed

    def give_up(file):
        answer.write_text("410")
        register(system, file)
        wait_until("giving up", lambda: system.doors.ctl("portals", "show", PORTAL)["webhook_off"])
        system.wait_quiet()

    done = table(system)["Webhooks"][2]
    give_up("D")
    owed = owes()
    register(system, "E")
    system.wait_quiet()
    crash(system, "courier.0")
    assert owes() > owed
    owed = owes()
    assert "Send the waiting outcomes again" in sam.get(QUEUES).follow(f"{owed} given up in Webhooks").follow("See the portals").text
    health = sam.get("/staff/ops").text
    assert "no longer tries" in health and f"{PORTAL} lacks {owed} outcomes" in health and "keeps failing" not in health, health
    assert row_of(system, "Webhooks")["oldest_owed"] and "None, until you send" in sam.get(f"/staff/ops/portals/{PORTAL}").text
    wait_until("History", lambda: sam.get(HISTORY).text.count("Endorse gave up on the webhook") == 1)
    status = subprocess.run([system.doors.endorsectl, "--state", system.state, "status"], text=True, capture_output=True).stdout
    assert f"Webhooks: {owed} given up" in status and f"{PORTAL} lacks {owed} outcomes" in status, status

    answer.write_text("502")
    page = sam.get(f"/staff/ops/portals/{PORTAL}").submit("Send the waiting outcomes again").text
    assert "We keep trying" in page and "Failing: an error on its side (502)" in page, page

    # The receiver leaves the retry without an answer, so only the earlier failures can make the queue fail.
    url = system.doors.ctl("portals", "show", PORTAL)["webhook"]
    system.doors.ctl("portals", "set", PORTAL, "--webhook", url.replace("/switch", "/hang"))
    wait_until("the retry", lambda: table(system)["Webhooks"][0] == owed)
    assert row_of(system, "Webhooks")["failing"]
    answer.unlink()
    system.doors.ctl("portals", "set", PORTAL, "--webhook", url)
    crash(system, "courier.0")
    pass_hours(system, 1)
    done += owed
    everywhere(system, sam, "Webhooks", 0, 0, done)

    give_up("F")
    owes()
    system.doors.ctl("portals", "set", PORTAL, "--webhook", "none")
    everywhere(system, sam, "Webhooks", 0, 0, done)
    answer.unlink()
    system.doors.ctl("portals", "set", PORTAL, "--webhook", url)


def an_email_is_given_up(system, relay, sam):
    system.wait_quiet()
    done = table(system)["Email"][2]
    relay.refuse_all("451 4.2.0 Please try again later")
    register(system, "G")
    letters = 2  # a welcome, and the Code of Ethics
    for attempt, hours in enumerate(HOURS_BETWEEN_TRIES, 1):
        wait_until(f"try {attempt}", lambda: undelivered(system) == [("waiting", attempt)] * letters)
        assert row_of(system, "Email")["failing"] == (attempt >= 3), attempt
        pass_hours(system, hours)
    everywhere(system, sam, "Email", 0, 0, done, given_up=letters, state="failing")
    causes = sam.get(QUEUES).follow(f"{letters} given up in Email").follow("See all stuck email").text
    assert "Given up after nine tries" in causes and f"{letters} for MassAIMH" in causes, causes
    system.doors.ctl("mails", "retry", "--failed", may_fail=True)
    everywhere(system, sam, "Email", 0, letters, done, state="failing")
    relay.mend()
    pass_hours(system, 1)
    wait_until("the emails", lambda: not undelivered(system))
    everywhere(system, sam, "Email", 0, 0, done + letters)


def a_dead_letter_is_given_up(system, sam):
    damage(system, "application:G")
    system.doors.publish(PORTAL, [training("second", "G", "T-2")])
    wait_until("the dead letter", lambda: row_of(system, "Applications")["given_up"] == 1)
    crash(system, "intake.0")
    wait_until("the page", lambda: "1 given up in Applications" in sam.get(QUEUES).text)
    assert "could not be applied" in sam.get(QUEUES).follow("1 given up in Applications").follow("Retry or discard").text
    letter, = system.doors.ctl("dead", "list")
    system.doors.ctl("dead", "discard", letter["id"], "--reason", "A trial")
    wait_until("its end", lambda: row_of(system, "Applications")["given_up"] == 0)


def what_operations_give_up(system, sam, answer):
    """Each act is one line, and sending updates again is none."""
    def told(words):
        return wait_until(words, lambda: sam.get(HISTORY).text.count(words))

    ctl = system.doors.ctl
    ctl("portals", "push", PORTAL, "--from", "1")
    system.wait_quiet()
    assert "skipped outcomes" not in sam.get(HISTORY).text
    answer.write_text("503")
    register(system, "HI")
    ctl("portals", "push", PORTAL, "--from", str(len(system.outcomes(PORTAL))))
    assert told(f"portal {PORTAL} was moved ahead, so it skipped outcomes that were owed.") == 1
    with tempfile.TemporaryDirectory() as safe:
        ctl("backup", "save", f"{safe}/one.age")
        damage(system, "application:[AB]")
        system.doors.publish(PORTAL, [training("second", file, "T-2") for file in "AB"])
        wait_until("two dead letters", lambda: len(ctl("dead", "list")) == 2)
        ctl("dead", "discard", *(letter["id"] for letter in ctl("dead", "list")), "--reason", "A trial")
        assert told("discarded a message that could not be applied. This happened 2 times.") == 1
        system.stop()
        ctl("backup", "restore", f"{safe}/one.age")
    system.start()
    system.wait_quiet()
    sam.sign_in()
    assert told("Operations restored a backup") == told("shut down") == 1 and "intake.0" not in sam.get(HISTORY).text, sam.get(HISTORY)


def the_exam_leaves_no_trace():
    """A paper goes to exam and the desk, and its readers' emails wait and then leave."""
    with ExamInstallation(readers=2) as exams:
        ctl, mark = exams.doors.ctl, exams.mark()
        ctl("queues", "pause", "exams", "--reason", "A trial")
        exams.sit(exams.cases[0])
        wait_until("the paper alone", lambda: list(exams.row("intake.0")["queues"]) == ["exam"]
                   and set(ctl("queues", "wait", may_fail=True)["busy"]) <= {"intake", "exam"}
                   and not any(figures[0] for figures in table(exams).values()))
        before = table(exams)
        ctl("queues", "pause", "courier", "--reason", "A trial")
        ctl("queues", "resume", "exam", "desk")
        wait_until("the readers' emails", lambda: "courier" in exams.row("intake.0")["queues"])
        assert table(exams) == before, (table(exams), before)
        ctl("queues", "resume", "--all")
        exams.asked(2, before=mark)
        exams.wait_quiet()
        assert table(exams) == before and before["Exams"] == (None, None, None), (table(exams), before)


def main():
    with installation() as (system, relay), contextlib.ExitStack() as stack:
        server = stack.enter_context(subprocess.Popen(
            [sys.executable, f"{ROOT}/tests/kit/webhook_server.py", relay.folder], stdout=subprocess.PIPE))
        stack.callback(server.kill)
        sam = Workspace(system).add("operations", name="Sam Placeholder")
        system.doors.ctl("portals", "set", PORTAL, "--webhook", f"http://127.0.0.1:{int(server.stdout.readline())}/switch")
        system.wait_quiet()
        the_night(system, relay, sam, pathlib.Path(relay.folder, "status"))
        the_morning(system, sam)
        one_name_everywhere(system, sam)
        a_webhook_is_given_up(system, sam, pathlib.Path(relay.folder, "status"))
        an_email_is_given_up(system, relay, sam)
        what_operations_give_up(system, sam, pathlib.Path(relay.folder, "status"))
        a_dead_letter_is_given_up(system, sam)


if __name__ == "__main__":
    main()
    the_exam_leaves_no_trace()
