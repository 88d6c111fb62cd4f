"""One association as its portal and its coordinator live it: what they tell on which day, what they are told, which
letters left, and who is on the registry.  Days are those of the association's own time zone."""
import contextlib
import collections
import datetime
import email
import email.utils
import glob
import itertools
import math
import os
import re
import zoneinfo

from portals import HttpPortal, cloud_event, fetch
from system import ROOT

import mailbox_reader

MAILS = os.path.join(ROOT, "deploy", "mail")


def subjects():
    """Template -> what its subject looks like, the most exact first: several may fit one letter."""
    found = []
    for name in glob.glob("*.txt", root_dir=MAILS):
        with open(os.path.join(MAILS, name), encoding="utf-8") as file:
            words = re.split(r"\{\{[^}]*\}\}", file.readline().removeprefix("Subject: ").strip())
        found.append((sum(map(len, words)), re.compile(".+".join(map(re.escape, words))), name.removesuffix(".txt")))
    return [(pattern, name) for _, pattern, name in sorted(found, key=lambda row: -row[0])]


class Letter(collections.namedtuple("Letter", "to template on subject text")):
    """on: the day it left, where the association is."""


class Association:
    def __init__(self, system, name, portal, zone="America/New_York", others=()):
        self.system, self.name, self.portal = system, name, portal
        self.zone = zoneinfo.ZoneInfo(zone)
        system.add_portal(portal, name, *others)
        self.door = HttpPortal(system, portal)
        self.numbers = itertools.count(1)
        self.subjects, self.read = subjects(), {}
        self.on = self.today()

    # ---- days ----

    def now(self):
        offset = self.system.doors.ctl("clock", "show")["offset_ms"]
        return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(milliseconds=offset)).astimezone(self.zone)

    def today(self):
        return self.now().date()

    def day(self, days=0):
        return (self.today() + datetime.timedelta(days=days)).isoformat()

    def advance_to(self, day):
        """The hour after noon of that day, so that no test depends on the hour at which it runs."""
        noon = datetime.datetime.combine(day, datetime.time(12), self.zone)
        hours = math.ceil((noon - self.now()) / datetime.timedelta(hours=1))
        if hours > 0:
            assert self.system.doors.run("clock", "advance", f"{hours}h") == 0, f"clock advance to {day}"
        self.on = day

    # ---- what it tells ----

    def event(self, what, subject, /, **data):
        """As it is published; `data` may have a member of any name."""
        return {**cloud_event(f"{self.portal}-{next(self.numbers)}", what, subject), "data": data}

    def tell(self, *events):
        """All at once, in this order, and then all is quiet."""
        self.system.doors.publish(self.portal, events)
        self.system.wait_quiet()

    # ---- what comes of it ----

    def told(self, subject, kind=None):
        return [o["data"] for o in self.door.outcomes()
                if o["subject"] == subject and kind in (None, o["type"].removeprefix("org.endorse.").removesuffix(".v1"))]

    def answer(self, event):
        """What the portal was told of this very event: "refused: <reason>", "unchanged: ...", or nothing."""
        for outcome in self.door.outcomes():
            if outcome["data"].get("event") == event["id"] and outcome["type"].startswith("org.endorse.event."):
                return outcome["type"].split(".")[3] + ": " + outcome["data"].get("reason", "")
        return ""

    def letters(self):
        """All that left, in its order."""
        for path in mailbox_reader.files(mailbox_reader.sandbox(self.system.state)):
            if path not in self.read:
                with contextlib.suppress(FileNotFoundError), open(path, "rb") as file:
                    self.read[path] = self.letter(email.message_from_binary_file(file, policy=mailbox_reader.POLICY))
        return list(self.read.values())

    def letter(self, message):
        subject = message["Subject"]
        template = next((name for pattern, name in self.subjects if pattern.fullmatch(subject)), subject)
        moment = email.utils.parsedate_to_datetime(message["Date"]).astimezone(self.zone)
        on = (moment + datetime.timedelta(minutes=2)).date()  # programs take a new clock one after another: 23:59 is midnight
        return Letter(message["To"].strip("<> "), template, on, subject, message.get_body(("plain",)).get_content())

    def registry(self):
        """Every entry that visitors find, as the page's JSON has it."""
        rows, page = [], f"/v1/registry/{self.name}?status=active"
        while page:
            answer = fetch(self.system.http + page).json
            rows, page = rows + answer["entries"], answer.get("next")
        return rows
