#!/usr/bin/python3
"""All queues are paused over the last reminders and the due date, and later over the end of the late period.  The person
stays endorsed, and the letter and the credential name the new days.  Renewal SPEC 3.2."""
import base64
import datetime
import json
import pathlib
import re

from association import Association
from portals import fetch
from system import System, wait_until


def pause_until(association, day):
    system, days = association.system, (day - association.today()).days
    system.doors.ctl("queues", "pause", "--all", "--reason", "Moving")
    system.redis("INCRBY", "wf:clock", str(days * 24 * 3600 * 1000))
    wait_until("the new day", lambda: association.today() == day)
    count = len(association.letters())
    system.doors.ctl("queues", "resume", "--all")
    wait_until("a letter", lambda: association.letters()[count:])
    system.wait_quiet()
    letter, = association.letters()[count:]
    return letter


def valid_through(association):
    link = re.findall(r"/renew/[\w.~-]+", " ".join(letter.text for letter in association.letters()))[-1]
    copy = fetch(f"{association.system.http}{link}/credential?held=FS-IMH")
    claims = json.loads(base64.urlsafe_b64decode(copy.body.split(b".")[1] + b"=="))
    return datetime.date.fromisoformat(claims["validUntil"][:10]) - datetime.timedelta(days=1)


def endorse_one(system, month=3, day=31):
    association = Association(system, "SCIMHA", "portal")
    due = datetime.date(association.today().year + 1, 12, 31)
    association.advance_to(due.replace(month=month, day=day))
    people = pathlib.Path(system.state, "people.csv")
    people.write_text(f"Name,Email,Endorsement,Date endorsed,Renewed through\nMara Example,mara@home.example,IFS,2020-03-04,{due}\n")
    system.doors.ctl("import", "endorsed", str(people), "--association", "SCIMHA")
    system.doors.ctl("import", "release", system.doors.ctl("import", "list")[0]["import"])
    return association, due


def short_outage():
    """The new due date falls within the usual late period, so it does not show that this has moved too."""
    with System() as system:
        association, due = endorse_one(system)
        association.advance_to(due - datetime.timedelta(days=2))
        pause_until(association, due + datetime.timedelta(days=3))
        association.advance_to(due + datetime.timedelta(days=12))
        assert valid_through(association) == due + datetime.timedelta(days=10 + 31), valid_through(association)


def long_outages():
    with System() as system:
        association, due = endorse_one(system)

        def after(days):
            return due + datetime.timedelta(days=days)

        def is_named(day, letter):
            return letter.template == "renewal-reminder" and f"{day:%B} {day.day}, {day.year}" in letter.subject

        association.advance_to(after(-35))
        letter = pause_until(association, after(10))
        assert is_named(after(40), letter), f"30 days were left at the missed reminder: {letter}"
        assert valid_through(association) == after(40)
        association.advance_to(after(45))
        assert valid_through(association) == after(40 + 31), "the late period is as long as ever"
        letter = pause_until(association, after(80))
        assert is_named(after(87), letter) and "$50" in letter.text, f"a week, and still late: {letter}"
        assert valid_through(association) == after(87)
        association.advance_to(after(88))
        wait_until("the lapse", lambda: not association.registry())


def late_release():
    """The 30 days that a release gives reach the credential, as an outage's days do."""
    with System() as system:
        association, due = endorse_one(system, month=12, day=30)
        association.advance_to(due + datetime.timedelta(days=2))
        assert valid_through(association) == due + datetime.timedelta(days=29), valid_through(association)


if __name__ == "__main__":
    late_release()
    short_outage()
    long_outages()
