#!/usr/bin/python3
"""Outside a sandbox, a letter waits for the settings that it needs, and then leaves by itself with its days given back."""
import contextlib
import datetime
import pathlib
import re
import subprocess

from relay import Relay
from remedy import remedy
from story import application
from system import ROOT, System, wait_until
from workspace import Workspace

PORTAL, ASSOCIATION, STAFF = "real", "MassAIMH", "pat@office.example"
DAYS_LOST, RATING_DAYS = 3, 60
NO_MAILBOX = 'imap_url = "none"\n'


def restart(system, settings):
    system.stop()
    system.settings += settings
    system.start()


def said(*command):
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def canary(system):
    return said(pathlib.Path(ROOT, "deploy/canary/run"), "--state", system.state, "--port", system.port, "--seconds", "5")


def check_without_relay(system, case):
    ctl = system.doors.ctl
    code, status = said(system.doors.endorsectl, "--state", system.state, "status")
    assert code == 0 and "waits if it needs smtp_url, public_url, desk_url, staff_url" in status, status
    ctl("materials", "adopt", ASSOCIATION)
    system.doors.publish(PORTAL, case.opening())
    robin = Workspace(system).add("coordinator", ASSOCIATION)
    ctl("staff", "add", STAFF, "--name", "Pat Example", "--role", "operations")
    system.wait_quiet()
    rows = ctl("mails", "list")["mails"]
    assert rows and {(row["state"], row["code"]) for row in rows} == {("refused-us", "smtp_url not set")}, rows
    assert not list(pathlib.Path(system.state, "mail/new").iterdir())
    wait_until("Today", lambda: "Email is not set up yet" in robin.get(f"/staff/{ASSOCIATION}/today").text)
    assert ctl("mails", "test", "you@office.example", may_fail=True)["result"] == "no-relay"
    code, text = canary(system)
    assert code == 2 and "smtp_url, public_url, desk_url" in text, text


def main():
    with contextlib.closing(Relay()) as relay, System(settings='sandbox = "no"\n') as system:
        system.add_portal(PORTAL, ASSOCIATION)
        case = application(1, PORTAL)
        check_without_relay(system, case)
        system.redis("SET", "wf:clock", str(DAYS_LOST * 86_400_000))
        restart(system, relay.settings().replace("sandbox = true\n", "").replace(NO_MAILBOX, ""))
        with remedy("mail-setting-missing", system) as shown:
            assert shown["detail"] == "public_url, desk_url, staff_url", shown
            report = system.doors.ctl("mails", "test", "you@office.example")
            assert report["result"] == "accepted" and "wait until `public_url` is set" in " ".join(report["advice"]), report
            system.wait_quiet()
            assert "mail-setting-missing" in system.conditions() and len(relay.letters()) == 1
            restart(system, f'public_url = "{system.http}"\n')
        request = wait_until("the request", lambda: [each for each in relay.letters() if each.to == case.raters[0].email])[0]
        due = datetime.datetime.strptime(re.search(r"by (\w+ \d+, \d{4})", request.text)[1], "%B %d, %Y").date()
        assert request.link.startswith(system.http) and (due - datetime.date.today()).days >= RATING_DAYS + DAYS_LOST - 1, request.text
        with remedy("mails-link-missing", system):
            system.wait_quiet()
            assert not relay.accepted(STAFF) and {row["code"] for row in system.doors.ctl("mails", "list")["mails"]} == {"staff_url not set"}
            code, text = canary(system)
            assert code == 2 and text.endswith("until you set desk_url"), text
            restart(system, 'staff_url = "https://staff.example"\n')
        wait_until("the invitation", lambda: relay.accepted(STAFF))
        system.wait_quiet()
        with remedy("bounces-ignored", system):
            code, status = said(system.doors.endorsectl, "--state", system.state, "status")
            assert code == 0 and "imap_url" in status and not system.doors.ctl("mails", "list")["mails"], status
            restart(system, NO_MAILBOX)
        system.wait_quiet()
        assert not system.doors.ctl("mails", "list")["mails"] and system.doors.ctl("status")["well"]


main()
