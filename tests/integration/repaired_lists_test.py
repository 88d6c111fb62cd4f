#!/usr/bin/python3
"""A damaged record that only a list has read gets a dead letter.  An act that is parked behind it is not reported as done.
The repair works although the record's lines have left Redis, and puts it on the lists again without a restart."""
import os
import subprocess

from bad_morning import ASSOCIATION, PORTAL, damage, register
from system import BUILD, System, wait_until
from workspace import Workspace


def is_not_done(system, *words):
    ran = subprocess.run([f"{BUILD}/bin/endorsectl", *words], env=os.environ | {"ENDORSE_STATE": system.state},
                         stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert ran.returncode == 1 and not ran.stdout and "not done yet" in ran.stderr, ran


def main():
    with System(settings="sandbox = yes\njournal_days = 1\naudit_cycle_seconds = 1\n") as system:
        system.add_portal(PORTAL, ASSOCIATION)
        register(system, ["A-1"])
        kai = Workspace(system).add("reviewer", ASSOCIATION, name="Kai Template")
        system.wait_quiet()
        lines = system.journal_lines("intake")
        system.doors.ctl("clock", "advance", "3d")
        wait_until("old lines to leave Redis", lambda: system.journal_lines("intake") < lines / 2)
        robin = Workspace(system).add("coordinator", ASSOCIATION)

        def text_of(path):
            return wait_until(path, lambda: (page := robin.get(f"/staff/{ASSOCIATION}/{path}")).status == 200 and page.text)

        for record, path, words in (("application:A-1", "applications", "Avery Invented"), (f"account:{kai.account}", "staff", kai.name),
                                    ("person:P-A-1", "people", "Avery Invented")):
            assert words in text_of(path), text_of(path)
            system.wait_quiet()
            damage(system, record)
            assert words not in text_of(path), f"{record} is not damaged"
            wait_until(f"a dead letter for {record}", lambda: system.doors.ctl("dead", "list"), seconds=10)
            if path == "staff":
                is_not_done(system, "staff", "add", kai.email, "--name", kai.name, "--role", "auditor", "--association", ASSOCIATION)
            system.doors.ctl("dead", "repair", "--record", record.split(":")[1])
            assert not system.doors.ctl("dead", "list")
            assert words in text_of(path), f"{record} is whole, and not on /{path}"


if __name__ == "__main__":
    main()
