#!/usr/bin/python3
"""A letter that is sent again follows changes that wrote no letter, and names the deadline that holds."""
import re

from mail_outdated_test import PEOPLE, act, send_back, subjects
from paced_season import open_season


def resend(season, person, *acts, after="1h"):
    """Returns their last letter as it is sent again after the acts, or None."""
    which = season.letters(person, "")[-1].headers["X-Endorse-Letter"]
    send_back(season, person, "5.1.1")
    for link, button, fields in acts:
        act(season, person, link, button, **fields)
    season.advance(after)
    count = len(subjects(season, person))
    season.system.doors.ctl("mails", "retry", "--failed")
    season.advance("1m")
    return next((" ".join(letter.text.split()) for letter in season.letters(person, "")[count:]
                 if letter.headers["X-Endorse-Letter"] == which), None)


def silent_changes(season, removed, put_back, audited):
    remove = "Remove it as a mistake", "Remove", {}
    assert not resend(season, removed, remove)
    assert resend(season, put_back, remove, ("Put back", "Put", {}), after="25h")
    act(season, audited, "Start an audit", "Start")
    text = resend(season, audited, ("Correct the category", "Save", {"newCategory": "FS-IMH"}))
    assert "Family Specialist" in text and "Family Associate" not in text, text


def added_days_stay(season, person):
    first = " ".join(season.letters(person, "")[0].text.split())
    assert first.startswith(f"We wrote this email on December 1, {season.year},"), first
    assert "or through the date of your renewal form" in first, first
    dates = re.compile(r"(?:January|February) \d+").findall
    again = resend(season, person, after="25h")
    assert dates(first) and dates(again) == dates(first), (first, again)


def main():
    with open_season(PEOPLE, 'mails_per_day = 10\nsmtp_connections = 3\n', 100) as season:
        early = [person for person in PEOPLE if subjects(season, person)]
        season.advance("3d")
        # Either record is enough: the standing's, or the letter's own, which is all that other askers have.
        for person, lost in zip((one for one in PEOPLE if one not in early), ("*:mail-facts:*~{}", "*:days-given:*")):
            for key in season.system.redis("KEYS", lost.format(person)).split():
                season.system.redis("DEL", key)
            added_days_stay(season, person)
        silent_changes(season, *early[:3])


if __name__ == "__main__":
    main()
