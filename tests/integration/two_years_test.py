#!/usr/bin/python3
"""Two years of one association with 50 people on the running programs.  tests/kit/two_years_people.txt says what each does
on which day, and what is right: the days on the registry, and every letter.  All that differs is told at once."""
import datetime
import os
import re

from association import Association
from system import ROOT, System, wait_until
from two_years_people import AWAY, ELDER, HOME, Calendar, Person

import rater

TABLE = os.path.join(ROOT, "tests", "kit", "two_years_people.txt")
IMPORTED, RELEASED, LAST = "26-10-02", "26-10-05", "28-09-30"
LETTERS = {  # template: as the table calls it
    "application-registered": "registered", "application-ethics": "ethics", "application-submitted": "submitted",
    "application-endorsed": "endorsed", "application-deferred": "deferred", "application-more-information": "more",
    "application-withdrawn": "withdrawn", "renewal-opened": "opened", "renewal-reminder": "reminder",
    "renewal-received": "received", "renewal-accepted": "accepted", "renewal-overdue": "overdue",
    "standing-lapsed": "lapsed", "standing-inactive": "inactive", "reinstatement-received": "returning",
    "standing-reinstated": "reinstated", "standing-transferred": "transferred",
    "standing-restored": "restored", "renewal-extended": "extended", "application-reopened": "reopened",
    "application-corrected": "corrected", "sanction-lifted": "lifted", "renewal-reopened": "unrenewed"}


def read_table(portal, calendar):
    with open(TABLE, encoding="utf-8") as file:
        lines = [line.rstrip("\n") for line in file if line.strip() and not line.startswith("#")]
    return [Person(portal, calendar, told.partition(":")[0], row) for told, row in zip(lines[::2], lines[1::2])]


def days_that_matter(calendar, people):
    """Whenever somebody acts, comes on the registry or leaves it; there the day before too."""
    days = {calendar.day(LAST)}
    for person in people:
        days |= {day for day, _ in person.acts}
        for _, first, last in person.listed:
            days |= {first} | ({last, last + datetime.timedelta(1)} if last != datetime.date.max else set())
    return sorted(day for day in days if day >= calendar.day(RELEASED))


def answer_ratings(portal, people):
    """Every rater whose letter has come answers it."""
    waiting = {one.email: one for person in people for one in person.raters if one.asked == portal.on and not one.answered}

    def answer_new():
        for letter in portal.letters():
            if letter.to in waiting and letter.template == "rating-request":
                one = waiting.pop(letter.to)
                rater.answer(re.search(r"http\S+/rate/\S+", letter.text)[0], one)
                one.answered = True
        return not waiting

    wait_until("the answer of every rater", answer_new)
    portal.system.wait_quiet()


def registry_faults(portal, people):
    """Who is there and should not be, or the other way round."""
    right = {(person.name, line) for person in people for line, first, last in person.listed if first <= portal.on <= last}
    portal.system.wait_quiet()
    listed = {(row["name"], row["ageLine"]) for row in portal.registry()}
    return [f"{portal.on}: {name} ({line}) {what}" for what, rows in
            (("is on the registry", listed - right), ("is not on the registry", right - listed)) for name, line in sorted(rows)]


def letter_faults(portal, people):
    """For each person what came, where it is not what should have come."""
    came = {}
    for letter in portal.letters():
        came.setdefault(letter.to, []).append((letter.on, LETTERS.get(letter.template, letter.template)))
    faults = []
    for person in people:
        faults += differences(person.key, person.letters, came.pop(person.email, []))
        for one in person.raters:
            faults += differences(one.id, [(one.asked, "rating-request"), (one.asked, "rating-thanks")], came.pop(one.email, []))
    return faults + [f"{address}: nobody should write there: {letters}" for address, letters in came.items()]


def differences(key, right, came):
    missing, extra = list(right), []
    for letter in came:
        if letter in missing:
            missing.remove(letter)
        else:
            extra.append(letter)
    return [f"{key}: {what} {', '.join(f'{day} {name}' for day, name in sorted(rows))}"
            for what, rows in (("did not get", missing), ("got", extra)) if rows]


def begin(portal, calendar, people):
    """The coordinator brings in who is endorsed already, looks, and releases it."""
    portal.advance_to(calendar.day(IMPORTED))
    elder = portal.event("person.endorsement.verified", f"person/{ELDER}", association=AWAY, category="MHM_C", ageLine="IMH",
                         fromOn="2010-01-01")
    reviewer = portal.event("reviewer.enrolled", "person/reviewer", association=HOME, category="MHM_C", ageLine="IMH",
                            untilOn=calendar.day("40-12-31").isoformat())
    imported = [person for person in people if person.until]
    portal.tell(elder, reviewer, *(event for person in imported for event in person.imported()))
    assert not portal.letters(), "a letter before the release"
    portal.advance_to(calendar.day(RELEASED))
    portal.tell(*(event for person in imported for event in person.released()))


def main():
    with System() as system:
        portal = Association(system, HOME, "two-years", others=(AWAY,))
        calendar = Calendar(portal.today())
        people = read_table(portal, calendar)
        begin(portal, calendar, people)
        faults = []
        for day in days_that_matter(calendar, people):
            portal.advance_to(day)
            portal.tell(*(event for person in people for on, words in person.acts if on == day for event in person.does(words)))
            answer_ratings(portal, people)
            faults += registry_faults(portal, people)
        faults += letter_faults(portal, people)
        assert not faults, "\n".join(["", *faults])
        assert system.doors.ctl("status")["well"]
        print(f"{len(people)} people, {len(portal.letters())} letters, two years")


if __name__ == "__main__":
    main()
