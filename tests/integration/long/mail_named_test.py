#!/usr/bin/python3
"""After an outage under a sending limit, the day that a letter named is the day that holds."""
import contextlib
import datetime
import re

from mail_changed_test import resend
from mail_outdated_test import PEOPLE, subjects
from paced_season import Season
from relay import Relay
from system import System


def check_day(season, person):
    day = re.search(r"by (\w+ \d+, \d+)", subjects(season, person)[-1])[1]
    page = season.get(f"/people/{person}").text
    assert day in page, (day, page)
    return datetime.datetime.strptime(day, "%B %d, %Y")


def miscount(season, person):
    """The courier's count is made to differ from the standing's."""
    before, redis = check_day(season, person), season.system.redis
    for key in redis("KEYS", "*:mail-facts:*").split():
        redis("DEL", key)
    for key in redis("KEYS", "*:days-given:*").split():
        redis("INCRBY", key, "9")
    assert resend(season, person)
    assert check_day(season, person) > before


def main():
    relay = Relay(pause=0.02, has=("oauth",), script="limited_mail_server.py")
    with contextlib.closing(relay), System() as system:
        season = Season(system, relay)
        season.go_to(season.year, 12, 30, hour=12)
        season.endorse_all(PEOPLE)
        season.allow(0)
        system.settings += "mails_per_day = 10\nsmtp_connections = 3\n"
        relay.sign_in(system)
        season.get("").follow("Remind them").submit("Send 12 reminders")
        season.advance("31m")
        season.advance("5d")
        assert not season.reminders()
        season.allow(100)
        for span in "25h", "25h", "25h":
            season.advance(span)
        for person in PEOPLE:
            assert len(subjects(season, person)) == 1, subjects(season, person)
            check_day(season, person)
        miscount(season, PEOPLE[0])


if __name__ == "__main__":
    main()
