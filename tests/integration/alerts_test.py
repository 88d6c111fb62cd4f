#!/usr/bin/python3
"""Trouble reaches a monitor or an operator, and Health is yellow only for what operations can fix.  deploy/manual/status.md."""
import contextlib
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time

from bad_morning import ASSOCIATION, PORTAL, register
from portals import fetch
from relay import Relay
from remedy import remedy
from story import application
from system import ROOT, System, wait_until
from workspace import Workspace


def headline(system):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "status"], capture_output=True, text=True, check=False)
    return done.stdout.splitlines()[0]


def health_with(operator, words):
    return wait_until(f"Health to say: {words}", lambda: words in (text := operator.get("/staff/ops").text) and text, pause=0.3)


def the_monitor_hears_of_an_outage(system, relay, _):
    wait_until("a healthy answer", lambda: fetch(system.http + "/healthz").status == 200)
    relay.refuse_all("530 5.7.0 Authentication required")
    register(system, ["2026-1"])
    with remedy("mail-refused", system):
        answer = wait_until("the monitor's alarm", lambda: (found := fetch(system.http + "/healthz")).status == 503 and found)
        assert answer.body == b"trouble\n" and fetch(system.http + "/readyz").status == 200
        relay.mend()
        system.doors.ctl("clock", "advance", "1h")
    wait_until("a healthy answer", lambda: fetch(system.http + "/healthz").status == 200)


def only_our_failures_are_yellow(system, relay, operator):
    coordinator = Workspace(system).add("coordinator", ASSOCIATION, "Casey Example")
    system.wait_quiet()
    relay.refuse_all("550 5.1.1 No such user")
    system.doors.publish(PORTAL, application(2, PORTAL).opening())
    with remedy("mails-misaddressed", system):
        system.wait_quiet()
        assert headline(system).startswith("All is well"), system.conditions()
        assert "Watch" not in health_with(operator, "With the coordinators: Some letters have a wrong address")
        assert "/undelivered" in coordinator.get(f"/staff/{ASSOCIATION}/today").html
        relay.mend()
        system.doors.ctl("mails", "retry", "--failed")
    system.wait_quiet()
    relay.refuse_all("451 4.2.0 Please try again later")
    register(system, ["2026-2"])
    system.doors.ctl("clock", "advance", "4d")
    with remedy("mails-failed", system):
        assert "keep an eye" in headline(system)
        relay.mend()
        system.doors.ctl("mails", "retry", "--failed")


def storage_is_of_the_fuller_one(system, _, operator):
    disk, store = shutil.disk_usage(system.state), system.row("audit.0")["store"]
    fuller = 100 * max(disk.used / (disk.used + disk.free), store["used"] / store["most"])
    shown = re.search(r"Less than (\d+) percent", health_with(operator, "is in use"))
    assert abs(int(shown[1]) - fuller) < 2, (shown, fuller)


def backups_are_watched(system, _, operator):
    def check_files():
        subprocess.run([f"{ROOT}/deploy/repair/main.py", "--state", system.state, "--endorsectl", system.doors.endorsectl, "step"], check=True)

    state = pathlib.Path(system.state)
    file = pathlib.Path(system.doors.ctl("backup", "save")["file"])
    assert "backup_copy_command" in health_with(operator, "No copy off this machine is known")
    with open(state / "test.conf", "a", encoding="utf-8") as settings:
        settings.write("backup_copy_command = 'true'\n")
    system.doors.ctl("backup", "copy")
    assert "backup_copy_command" not in health_with(operator, "were copied off this machine")
    # Another installation's backup makes the folder too large to be read at every step.
    large = file.with_name("endorse-other-20200101T000000Z.age")
    large.touch()
    os.truncate(large, 100 << 20)
    check_files()
    file.unlink()
    check_files()
    with remedy("backups-gone", system):
        system.doors.ctl("backup", "save", "--new-folder")


def backdate_pause(system, hours):
    """Of two values of a field, protobuf takes the last, so one more `since_ms` moves the start."""
    since = int((time.time() - hours * 3600) * 1000)
    field = [4 << 3, *(since >> shift & 0x7f | 0x80 for shift in range(0, 42, 7)), since >> 42]
    key = system.redis("KEYS", "{reference:*}:a:queue:all")
    system.redis("EVAL", "redis.call('HSET', KEYS[1], 'flow', redis.call('HGET', KEYS[1], 'flow') .. string.char(unpack(ARGV)))",
                 "1", key, *map(str, field))
    os.kill(system.running_pid("reference.0"), signal.SIGTERM)
    wait_until("the older pause", lambda: system.conditions()["paused"]["since"] == since)


def a_forgotten_pause_is_emailed(system, relay, operator):
    """Even a pause of the courier lets this one email through."""
    def alert():
        system.redis("INCRBY", "wf:clock", str(24 * 3600 * 1000))  # `clock advance` would wait for the queues.
        return [message for message in relay.messages() if "(paused)" in message.get_body(("plain",)).get_content()]

    system.doors.ctl("queues", "pause", "--all", "--reason", "A new relay.")
    system.doors.ctl("staff", "add", "waits@office.example", "--name", "Wren Example", "--role", "reviewer", "--association", ASSOCIATION)
    backdate_pause(system, 25)
    assert operator.email in wait_until("the alert", alert, pause=1)[0]["To"]
    assert not relay.accepted("waits@office.example")


def main():
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings() + 'public_url = "https://endorse.example"\n') as system:
        system.add_portal(PORTAL, ASSOCIATION)
        operator = Workspace(system).add("operations")
        for check in (the_monitor_hears_of_an_outage, only_our_failures_are_yellow, storage_is_of_the_fuller_one, backups_are_watched,
                      a_forgotten_pause_is_emailed):
            operator.sign_in()
            check(system, relay, operator)


if __name__ == "__main__":
    main()
