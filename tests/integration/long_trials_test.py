#!/usr/bin/python3
"""Trial runs of long lists: they read only what a row needs, show progress, and stop when no one waits."""
import contextlib
import http.client
import os
import pathlib
import pty
import re
import subprocess

from applications_house import MASS, applications_house
from downloads_test import frozen, hang_up
from renewal_office import ASSOCIATION, HEADINGS, as_csv, open_office, sees
from system import PATIENCE, wait_until
from workspace import as_multipart

import cast

LAST_NAMES = ["Abel", "Bogus", "Canned", "Dummy", "Example", "Fixture", "Guess", "Hollow"]


def write(office, *rows):
    path = pathlib.Path(office.system.state, "list.csv")
    path.write_bytes(as_csv(*rows))
    return str(path)


def threads(system):
    return len(os.listdir(f"/proc/{system.running_pid('staff.0')}/task"))


def abandon(office, fields):
    """Returns the status of a form whose sender leaves while its rows are being checked."""
    system, idle = office.system, threads(office.system)
    body, kind = as_multipart(fields)
    with frozen(system, "renewal.0"):
        connection = http.client.HTTPConnection("127.0.0.1", office.workspace.port, timeout=PATIENCE)
        connection.request("POST", office.base + "/import", body, {"Cookie": office.robin.cookie(), "Content-Type": kind})
        wait_until("the trial's thread", lambda: threads(system) > idle)
        hang_up(office.robin, connection)
    status = connection.getresponse().status
    wait_until("the end of its thread", lambda: threads(system) == idle)
    return status


def check_only_a_trial_stops(office):
    rows = [HEADINGS, office.row("Mary Abel"), office.row("Nora Newcomer")]
    form = office.import_form().fields("Start the trial run") | {"kind": "endorsed", "file": ("list.csv", as_csv(*rows))}
    assert abandon(office, form) == 503
    assert abandon(office, office.trial(*rows).fields("Import")) == 200
    sees(office.search("Nora Newcomer"), "Nora Newcomer")


def check_the_page_shows_progress(office):
    rows = [HEADINGS, office.row("Mary Abel"), office.row("Olive Patient")]
    body, kind = as_multipart(office.import_form().fields("Start the trial run") | {"kind": "endorsed", "file": ("list.csv", as_csv(*rows))})
    with frozen(office.system, "renewal.0"):
        path = office.robin.request("POST", office.base + "/import", body, {"Content-Type": kind}, follow=False).headers["Location"]
        sees(office.robin.get(path), "Checking the list, round ", ": 2 of 2")
    sees(office.robin.await_result(path).submit("Import"))
    sees(office.search("Olive Patient"), "Olive Patient")


def check_the_terminal_shows_progress(office):
    def shown(count):
        path = write(office, HEADINGS, *(office.row(f"Listed Person{chr(97 + i // 26)}{chr(97 + i % 26)}") for i in range(count)))
        screen, terminal = pty.openpty()
        subprocess.run([office.system.doors.endorsectl, "--state", office.system.state, "import", "endorsed", path, "--association",
                        ASSOCIATION, "--dry-run"], stdout=subprocess.DEVNULL, stderr=terminal, timeout=PATIENCE, check=True)
        os.close(terminal)
        text = b""
        with contextlib.suppress(OSError):  # A closed terminal ends with an error.
            while more := os.read(screen, 4096):
                text += more
        os.close(screen)
        return text.decode().split("\033[K\r")[:-1]

    lines = shown(300)
    assert "Checking the list, round 1: 20 of 300" in lines and "Checking the list, round 2: 280 of 300" in lines, lines
    assert lines[-1] == "", lines
    assert shown(30) == []


def check_who_is_offered(office):
    def offered(name):
        path = write(office, ["Name", "Amount", "Date paid"], [name, "40", f"{office.year}-10-01"])
        return str(office.system.doors.ctl("import", "payments", path, "--association", ASSOCIATION, "--dry-run", may_fail=True)["questions"])

    common = offered("Mary")
    places = [common.find(f"Mary {last}") for last in LAST_NAMES]
    assert 0 < places[0] and places[:5] == sorted(places[:5]) and set(places[5:]) == {-1}, common
    short = offered("Jo")
    assert "Jo Sample" in short and "Marjorie" not in short, short


def check_a_payment_loads_only_its_holders(house):
    def trial(case, day, *options):
        path = write(house, ["Name", "Email", "Amount", "Date paid", "Check number"], [case.name, case.email, "12", day, "4711"])
        return house.system.doors.ctl("import", "payments", path, "--association", MASS, *options, may_fail=True)

    def loads(day):
        def count():
            return int(re.search(r"hgetall:calls=(\d+)", house.system.redis("INFO", "commandstats"))[1])
        before = count()
        trial(cases[0], day, "--dry-run")
        return count() - before

    cases = [house.draft(f"Dana {last}") for last in LAST_NAMES]
    house.system.wait_quiet()
    # Everyone paid on the first of these days.  The fewest of three runs has no background work in it.
    busy, quiet = (min(loads(cast.day(ago)) for _ in range(3)) for ago in (100, 99))
    assert busy <= quiet, (busy, quiet)

    said = trial(cases[1], cast.day(50), "--fee", f"2={cases[1].id}:processing", "--on-record", "2=take")
    assert said["imported"], said
    house.system.wait_quiet()
    questions = str(trial(cases[2], cast.day(50), "--dry-run")["questions"])
    assert cases[1].name in questions and cases[1].id in questions, questions


def main():
    with applications_house() as house:
        check_a_payment_loads_only_its_holders(house)
    with open_office() as office:
        office.endorse(*(office.row(name) for name in ["Jo Sample", "Marjorie Mockup", *(f"Mary {last}" for last in reversed(LAST_NAMES))]))
        office.system.wait_quiet()
        check_who_is_offered(office)
        check_the_terminal_shows_progress(office)
        check_the_page_shows_progress(office)
        check_only_a_trial_stops(office)


if __name__ == "__main__":
    main()
