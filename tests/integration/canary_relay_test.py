#!/usr/bin/python3
"""The canary where a relay sends the mail (exam SPEC 8.6): its links are read from the maildir in which the relay delivers, and
the readers' mails are searched there as they arrived."""
import os
import subprocess

from relay import Relay
from system import ROOT, System, wait_until

from admin.canary import course, scanner

DOMAIN = "canary.test"


def run(system, *options):
    done = subprocess.run([os.path.join(ROOT, "deploy", "canary", "run"), "--state", system.state, "--port", str(system.port),
                           *options], capture_output=True, text=True, check=False, env=system.environment)
    return done.returncode, done.stdout, done.stderr


def comes_through(system, relay):
    code, finds, said = run(system, "--maildir", relay.maildir, "--mail-domain", DOMAIN)
    assert code == 0 and not finds and "canary: 0 finds" in said, (code, finds, said)
    assert {letter.to.split("@")[1] for letter in relay.letters()} == {DOMAIN, "readers." + DOMAIN}
    print("comes_through: ok", flush=True)


def what_the_relay_added_is_searched(system, relay):
    canary = course.Canary("MassAIMH", "US-MA", mail_domain=DOMAIN)
    report = scanner.Report(scanner.Scanner(canary.fields))
    flight = course.Course(system.doors, canary, report, maildir=relay.maildir)
    flight.to_the_exam()
    flight.to_the_readers()
    flight.scan()
    assert not report.finds and report.looked["mails to readers"], (report.finds, report.looked)
    with open(os.path.join(relay.maildir, "cur", "planted:2,S"), "w", encoding="utf-8") as file:
        file.write(f"X-Tracking: {canary.fields['name'][0]}\nTo: {canary.readers[0][2]}\n\nHello.\n")
    flight.scan()
    found = {(find["channel"], find["where"], find["field"]) for find in report.finds}
    assert ("mails to readers", "mail planted:2,S", "name") in found, found
    flight.leave()
    print("what_the_relay_added_is_searched: ok", flush=True)


def without_its_mailbox_it_ends_with_2(system, relay):
    code, finds, said = run(system, "--seconds", "4")
    assert code == 2 and not finds and "the answer of every rater" in said, (code, finds, said)
    code, finds, said = run(system, "--maildir", relay.maildir)
    assert code == 2 and "belong together" in said, (code, said)
    code, finds, said = run(system, "--maildir", os.path.join(relay.folder, "none"), "--mail-domain", DOMAIN)
    assert code == 2 and "none/new" in said, (code, said)
    print("without_its_mailbox_it_ends_with_2: ok", flush=True)


def real_installation(relay):
    system = System(settings=relay.settings() + 'sandbox = "no"\n')
    system.settings += f'public_url = "{system.http}"\ndesk_url = "http://127.0.0.1:{system.port + 1}"\n'
    return system


def choose_the_samples(system):
    system.doors.add_portal("first", "MassAIMH")  # `status` lists only associations with staff or a portal
    system.doors.ctl("materials", "adopt", "MassAIMH")
    wait_until("the choice", lambda: not system.doors.ctl("status", may_fail=True)["materials"]["samples"], 180)


def main():
    relay = Relay(maildir=True)
    try:
        with real_installation(relay) as system:
            choose_the_samples(system)
            comes_through(system, relay)
            what_the_relay_added_is_searched(system, relay)
            without_its_mailbox_it_ends_with_2(system, relay)
    finally:
        relay.close()


if __name__ == "__main__":
    main()
