#!/usr/bin/python3
"""The disk with the state folder fills up: no event gets a receipt it does not deserve, and status names the cause.
Once there is space again, everything resumes without a restart.  The disk is a tmpfs in the test's own mount namespace."""
import errno
import itertools
import os
import pathlib
import subprocess
import sys
import tempfile
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from portals import HttpPortal, registration
from remedy import remedy
from story import letters_to
from system import ROOT, System, wait_until
from uploads import pdf
from workspace import Workspace

PORTAL = "steady"


def fill(path):
    with open(path, "ab", buffering=0) as file:
        try:
            while True:
                file.write(bytes(1 << 20))
        except OSError as error:
            assert error.errno == errno.ENOSPC, error


def applicant_of(system):
    switch_on_own_pages(Workspace(system), "MassAIMH")
    house = types.SimpleNamespace(system=system, letters=lambda address, _: [letter.text for letter in letters_to(system, address)])
    ada = Applicant(house, "ada@home.example").sign_in()
    ada.start("Ada Example", "FA-IMH")
    return ada


def upload(ada):
    return ada.post(ada.url + "/documents", what="DOCUMENT_OTHER", file=("a.pdf", pdf()))


def check(system, ballast):
    system.add_portal(PORTAL, "MassAIMH")
    portal, numbers, accepted = HttpPortal(system, PORTAL), itertools.count(), set()

    def publish():
        name = f"D-{next(numbers)}"
        status = portal.post(registration(name, name, f"P-{name}"), timeout=120).status
        assert status in (202, 503), status
        if status == 202:
            accepted.add(f"application/{name}")
        return status == 202

    assert publish()
    assert system.conditions()["disk-short"]["kind"] == "watch" and system.doors.run("status") == 0
    fill(ballast)
    wait_until("events are refused", lambda: not publish())
    assert "disk-full" in system.conditions() and system.doors.run("status") == 1
    # A restart makes the supervisor write its own files.  s6 cannot update its status now.
    pid_file = pathlib.Path(system.state, "run", "service", "renewal.0", "pid")
    before = pid_file.read_text()
    system.kill("renewal.0")
    wait_until("a killed program starts again", lambda: fill(ballast) or pid_file.read_text() not in ("", before))
    assert system.process.poll() is None, "deploy/run ended"

    with remedy("disk-full", system):
        os.remove(ballast)
        wait_until("events are accepted again", publish, 120, pause=0.5)
    wait_until("the trouble is over", lambda: system.doors.run("status") == 0, 120)
    assert system.process.poll() is None, "deploy/run ended"
    assert accepted <= {event["subject"] for event in portal.held()}
    assert system.doors.ctl("audit", "verify")["whole"]
    ada = applicant_of(system)
    assert "storage is nearly full" in upload(ada).text, "visitors cannot take the last of the disk"
    with remedy("disk-short", system):
        subprocess.run(["mount", "-o", "remount,size=2g", system.state], check=True)
    assert upload(ada).status == 200


def main():
    if len(sys.argv) == 1:
        with tempfile.TemporaryDirectory(prefix="endorse-disk-") as disk:
            return subprocess.run(["unshare", "--mount", sys.executable, __file__, disk], check=False).returncode
    disk = sys.argv[1]
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", disk], check=True)
    with System(settings='sandbox = true\naudit_cycle_seconds = "1"\n', state=disk) as system:
        try:
            check(system, os.path.join(disk, "ballast"))
        finally:  # also ends programs that outlived deploy/run
            subprocess.run([os.path.join(ROOT, "deploy", "run"), "--stop", "--state", disk], check=False)
    return 0


if __name__ == "__main__":
    sys.exit(main())
