#!/usr/bin/python3
"""Exam SPEC 6.10: papers are offered while the relay refuses us, for longer than an offer lasts.  The readers keep their seats
and get the lost days back, exam learns nothing about them, and the auditor's replay agrees."""
import datetime
import os
import re
import shutil
import types
import urllib.parse

import audit_folder
from desk_house import Reader
from exam_installation import ExamInstallation
from relay import Relay
from system import wait_until

LOST_DAYS, RESPOND_DAYS, DUE_DAYS, LINK_DAYS = 8, 5, 21, 7


class RelayedExams(ExamInstallation):
    """Its people read their mail in the relay's maildir."""

    def __init__(self, relay):
        super().__init__(mentors=2, readers=2,
                         settings=relay.settings().replace("sandbox = true\n", "audit_cycle_seconds = 1\n"))
        self.relay = relay

    def _reach_exams(self):
        mailbox = os.path.join(self.state, "mail")
        shutil.rmtree(mailbox, ignore_errors=True)
        os.symlink(self.relay.maildir, mailbox)
        super()._reach_exams()


def copied(exams, service, kind=b""):
    return [line for stream, _, line in audit_folder.lines(os.path.join(exams.state, "audit"))
            if service in stream and kind in line]


def offer_papers(exams):
    """The second paper shares an email that is already late."""
    for number, case in enumerate(exams.cases, 1):
        exams.sit(case)
        wait_until("its seats", lambda: len(copied(exams, "exam", b"seat.wanted")) == 2 * number)
        wait_until("refused offers", lambda: {r.address for r in exams.readers} <= set(exams.relay.lines("recipients.jsonl")))
        exams.wait_quiet()


def seats(browser):
    return set(re.findall(r"/seat/(\w{13})", browser.get("/").text))


def sign_in_late(exams, reader, offered_on):
    def later(days):
        day = offered_on + datetime.timedelta(days=LOST_DAYS + days)
        return f"{day:%B} {day.day}, {day.year}"
    browser = Reader(types.SimpleNamespace(port=exams.port + 1))
    assert browser.sign_in(urllib.parse.urlsplit(exams.fresh_link(reader)).path).status == 303
    assert len(seats(browser)) == 2, "an offer expired before its email left"
    letter, = exams.mails(reader)
    assert all(later(days) in letter.text for days in (RESPOND_DAYS, DUE_DAYS, LINK_DAYS)), letter.text
    for code in seats(browser):
        wait_until("the later days at the desk",
                   lambda: all(later(days) in browser.get(f"/seat/{code}").text for days in (RESPOND_DAYS, DUE_DAYS)))
    return seats(browser)


def check_border(exams, codes):
    private = [*exams.relay.received(), "550 5.7.1", *(word for r in exams.readers for word in (r.key, r.name))]
    beyond = b"".join(copied(exams, "exam") + copied(exams, "desk"))
    assert b"notice.delayed" in beyond and not [word for word in private if word.encode() in beyond]
    before = b"".join(copied(exams, "courier") + copied(exams, "intake", b"notice"))
    assert b"notice.delayed" in before and not [word for word in codes | exams.papers() if word.encode() in before]


def check_outage(exams):
    exams.advance(f"{27 - datetime.datetime.now(datetime.timezone.utc).hour}h")  # far from the end of exam's day
    offset = datetime.timedelta(milliseconds=int(exams.redis("GET", "wf:clock")))
    offered_on = (datetime.datetime.now(datetime.timezone.utc) + offset).date()
    exams.relay.refuse_all("550 5.7.1 Relaying denied.")
    offer_papers(exams)
    exams.advance(f"{LOST_DAYS}d")
    exams.relay.mend()
    exams.advance("10m")
    codes = {code for reader in exams.readers for code in sign_in_late(exams, reader, offered_on)}
    exams.advance(f"{RESPOND_DAYS + 1}d")  # The last day is not over in Boston yet.
    assert {exams.word(handle) for handle in exams.papers()} == {"review"}
    exams.advance("10h")
    wait_until("the offers expire", lambda: len(copied(exams, "desk", b"seat.closed")) == len(codes))
    check_border(exams, codes)
    wait_until("the replay agrees", lambda: exams.doors.run("exam", "replay") == 0)


def main():
    relay = Relay(maildir=True)
    try:
        with RelayedExams(relay) as exams:
            check_outage(exams)
    finally:
        relay.close()


main()
