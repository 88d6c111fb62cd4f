#!/usr/bin/python3
"""A test email with wrong settings, a relay that hangs, a long queue, and a stopped courier."""
import contextlib
import pathlib
import subprocess

from bad_morning import ASSOCIATION, PORTAL, person, register
from portals import registration
from relay import Relay
from system import System, free_ports, wait_until
from workspace import Workspace

TO = "tester@mail.example"


def restart(system, url, more="", sender="office@endorse.test"):
    system.stop()
    system.settings = f'smtp_url = "{url}"\nmail_from = "{sender}"\nsandbox = true\n{more}\n'
    system.start()


def expect(system, result, advice, **states):
    report = system.doors.ctl("mails", "test", TO, may_fail=True)
    found = {step["step"]: step["state"] for step in report["steps"]}
    assert report["result"] == result and advice in " ".join(report["advice"]) and states.items() <= found.items(), report
    return report


def check_no_relay(system):
    kept = pathlib.Path(expect(system, "no-relay", "smtp_url")["file"])
    assert TO in kept.read_text() and system.doors.run("mails", "test", TO) == 1
    system.add_portal(PORTAL, ASSOCIATION)
    register(system, ["E-1"])
    system.doors.ctl("people", "erase", "P-E-1", "--association", ASSOCIATION, "--reason", "They asked.", "--yes")
    system.doors.ctl("clock", "advance", "31m")
    wait_until("the erasure", lambda: not kept.exists())


def check_oauth(system):
    with contextlib.closing(Relay(has=("oauth",))) as relay:
        relay.put("client-secret", "another")
        relay.sign_in(system)
        expect(system, "failed", "smtp-client-secret", token="failed", connect="untried")
        pathlib.Path(relay.folder, "client-secret").unlink()
        for _ in range(2):
            expect(system, "accepted", "", token="passed", tls="passed", certificate="passed", login="passed")
        relay.put("mailbox-closed", "")
        expect(system, "failed", "allow SMTP", login="failed")
        relay.put("client-secret", "another")
        expect(system, "failed", "smtp-client-secret", token="failed")
        system.stop()
        system.settings += 'mail_ca_file = ""\n'
        system.start()
        expect(system, "failed", "mail_ca_file", token="failed")


def check_settings(system):
    with contextlib.closing(Relay(has=("tls",))) as relay:
        restart(system, f"smtp://127.0.0.1:{free_ports()}")
        expect(system, "failed", "firewall", connect="failed", tls="untried")
        restart(system, f"smtps://127.0.0.1:{relay.port}")
        expect(system, "failed", "smtps://", connect="passed", greeting="untried", tls="failed")
        restart(system, f"smtp://127.0.0.1:{relay.port}", 'smtp_tls = "always"')
        expect(system, "failed", "mail_ca_file", certificate="failed")
        restart(system, f"smtp://127.0.0.1:{relay.port}", sender="office@closed.example")
        expect(system, "failed", "mail_from", tls="passed", certificate="skipped", login="skipped", sender="failed")


def check_hang_and_queue(system, operator):
    with contextlib.closing(Relay(pause=0.5)) as relay:
        restart(system, f"smtp://127.0.0.1:{relay.port}", "smtp_connections = 1")
        relay.hang()
        page = operator.get("/staff/ops/mail").submit("Send me a test email")
        assert "Stop refreshing" in page.text, page
        done = subprocess.run([system.doors.endorsectl, "--state", system.state, "mails", "test", TO],
                              capture_output=True, text=True, check=False)
        assert done.returncode == 1 and "free connection" in done.stderr and "held every connection" in done.stdout, done
        wait_until("the timeout", lambda: "Greeting failed timeout" in operator.get(page.path).text, pause=0.5)
        relay.go_on()
        for first in range(0, 300, 30):
            system.doors.publish(PORTAL, [event for n in range(first, first + 30) for event in (
                *person(f"P-{n}"), registration("registered", f"A-{n}", f"P-{n}"))])
        wait_until("the first letters", lambda: len(relay.messages()) > 3)
        expect(system, "accepted", "")
        assert len(relay.accepted(TO)) == 1 and len(relay.messages()) < 300
        system.doors.ctl("queues", "pause", "courier", "--reason", "A trial")
        expect(system, "accepted", "paused")


def check_stopped_courier(system, operator):
    page = operator.get("/staff/ops/mail")
    subprocess.run(["s6-svc", "-wD", "-d", f"{system.state}/run/service/courier.0"], check=True)
    assert system.doors.run("mails", "test", TO) == 75
    assert "cannot tell whether the test left" in (page := page.submit("Send me a test email")).text, page


def main():
    with System() as system:
        check_no_relay(system)
        check_oauth(system)
        check_settings(system)
        operator = Workspace(system).add("operations")
        check_hang_and_queue(system, operator)
        check_stopped_courier(system, operator)


main()
