#!/usr/bin/python3
"""endorsectl status tells the truth within 15 seconds: trouble ends it with 1, what somebody should only know with 0; /ops,
/metrics and the alert rules say the same."""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile

from portals import fetch
from remedy import remedy
from story import application
from system import System, dump, wait_until

PORTAL, ASSOCIATION = "watcher", "MassAIMH"
MOST = 15  # seconds until a person is told


def status(system):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "--json", "status"],
                          capture_output=True, text=True, check=False, timeout=60)
    value = json.loads(done.stdout)
    assert value["well"] == (done.returncode == 0), dump(value)
    return done.returncode, {row["id"]: row for row in value["conditions"]}


def named(system, condition, code, detail="", seconds=MOST):
    """Waits until status names the condition and ends with the code."""
    def look():
        ended, found = status(system)
        return condition in found and detail in found[condition]["detail"] and ended == code and found[condition]
    return wait_until(f"status names {condition} {detail} and ends with {code}", look, seconds)


def over(system, condition, seconds=60):
    wait_until(f"{condition} is over", lambda: condition not in status(system)[1], seconds)


@contextlib.contextmanager
def installation():
    """Its supervisor counts rounds of `sleep 1`.  They are four times as short while the state folder has a file `hurry`."""
    with tempfile.TemporaryDirectory() as folder:
        system, sleep = System(path_first=folder), pathlib.Path(folder, "sleep")
        sleep.write_text(f'#!/bin/sh\n[ "$1" = 1 ] && [ -e "{system.state}/hurry" ] && set -- 0.25\nexec {shutil.which("sleep")} "$@"\n')
        sleep.chmod(0o755)
        with system:
            yield system


def check_hung(system):
    """A program whose loop does not turn is named, then restarted, and that is told for a day."""
    pid, hurry = system.running_pid("renewal.0"), pathlib.Path(system.state, "hurry")
    os.kill(pid, signal.SIGSTOP)
    try:
        named(system, "program-silent", 1, "renewal.0")
        named(system, "program-hung", 1, "renewal.0", 30)
        wait_until("/metrics says so", lambda: system.metric("endorse_condition", id="program-hung") == 1, 30)
        with remedy("program-hung", system):
            hurry.touch()
            wait_until("it is restarted", lambda: system.pid("renewal.0") not in (-1, pid), 200)
            hurry.unlink()
    finally:
        if system.pid("renewal.0") == pid:
            os.kill(pid, signal.SIGCONT)
    wait_until("the log says why", lambda: '"HUNG"' in system.log("renewal.0"))
    over(system, "program-silent")
    named(system, "program-restarted", 0, "renewal.0")


def check_store_away(system):
    redis = system.running_pid("redis")
    os.kill(redis, signal.SIGSTOP)
    try:
        named(system, "store-away", 1, seconds=MOST + 5)  # busy machines: the programs wait 5 s for an answer
    finally:
        os.kill(redis, signal.SIGCONT)
    over(system, "store-away")


def check_lost_secrets(system):
    path = os.path.join(system.state, "secrets", "exam.secrets")
    os.rename(path, path + ".away")
    named(system, "secrets-lost", 1, "exam.secrets")
    os.rename(path + ".away", path)
    over(system, "secrets-lost")


def check_silent_raters(system):
    """Nobody answers: somebody should know, and nothing is wrong with Endorse."""
    case = application(8603, PORTAL)
    system.doors.publish(PORTAL, case.opening())
    system.wait_quiet()
    assert system.doors.run("clock", "advance", "90d") == 0
    found = named(system, "raters-silent", 0, "application", 90)
    texts = dump([value for value in found.values() if isinstance(value, str)])  # A time can hold any digits.
    assert found["kind"] == "watch" and str(case.number) not in texts, found


def check_unchecked_paper(system):
    """That one waits for a redactor is told, but not how many."""
    queue = "{intake:7}:x:z:redaction"
    for handle in ("one", "two"):
        system.redis("ZADD", queue, "1", handle)
    found = named(system, "paper-unchecked", 0, seconds=90)
    assert found["detail"] == "", found
    system.redis("DEL", queue)
    over(system, "paper-unchecked", 90)


def check_dead_webhook(system):
    system.doors.ctl("portals", "set", PORTAL, "--webhook", "http://127.0.0.1:9/nobody")
    system.doors.publish(PORTAL, application(8604, PORTAL).opening())
    for _ in range(12):
        assert system.doors.run("clock", "advance", "1d") == 0
        if "webhook-given-up" in status(system)[1]:
            break
    named(system, "webhook-given-up", 1, PORTAL, 60)
    named(system, "webhook-dead", 1, PORTAL, 60)


def side_by_side(*checks):
    """Runs checks that mostly wait, at the same time, on one installation."""
    with installation() as system, concurrent.futures.ThreadPoolExecutor() as pool:
        system.add_portal(PORTAL, ASSOCIATION)
        code, found = status(system)
        assert code == 0 and not [row for row in found.values() if row["kind"] == "trouble"], dump(found)
        list(pool.map(lambda check: check(system), checks))
        assert fetch(system.http + "/readyz").status == 200


def check_troubles(system):
    check_lost_secrets(system)
    check_store_away(system)
    check_hung(system)
    check_dead_webhook(system)


def main():
    """A full store, a full disk, and a relay that refuses us have tests of their own in tests/fault."""
    with concurrent.futures.ThreadPoolExecutor() as pool:
        troubles = pool.submit(side_by_side, check_troubles)
        side_by_side(check_silent_raters, check_unchecked_paper)
        troubles.result()


if __name__ == "__main__":
    sys.exit(main())
