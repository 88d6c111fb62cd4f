#!/usr/bin/python3
"""However a confirmation is delayed, it calls no one renewed or listed who no longer is, and stays a receipt."""
import contextlib
import pathlib

from paced_season import ASSOCIATION, event, open_season
from portals import HttpPortal
from renewal_office import sees
from system import ROOT, dump, wait_until

CHANGES = ("same", "sanctioned", "ended", "unlisted", "relisted", "joined")
WAYS = ("undo", "pace", "relay", "pause", "retry")
FILLERS = [f"filler{number}" for number in range(10)]
PEOPLE = [way + change for way in WAYS for change in CHANGES]


def all_but_the_membership(season, person):
    today = f"{season.year}-12-01"
    return [event(person, "renewal.activity.added", activityId="h1", topic="TRAINING_DEI", trainingHundredths=1500,
                  fromOn=f"{season.year}-02-01", untilOn=f"{season.year}-09-30"),
            event(person, "renewal.no-sanction.attested", association=ASSOCIATION, attestedOn=today),
            event(person, "renewal.ethics.attested", association=ASSOCIATION, version="2024", signedOn=today),
            event(person, "renewal.submitted", association=ASSOCIATION, category="FA", ageLine="IMH", submittedOn=today),
            event(person, "renewal.fee.paid", association=ASSOCIATION, paymentId="fee", kind="FEE_RENEWAL", amountMinor=2500,
                  currency="USD", paidOn=today)]


def renewals(season, people):
    return [one for person in people for one in (
        event(person, "membership.verified", association=ASSOCIATION, untilOn=f"{season.year + 1}-06-30"),
        *all_but_the_membership(season, person))]


def listing(person, choice):
    return event(person, "standing.listing.chosen", association=ASSOCIATION, choice=choice)


def changes(season, way):
    today = f"{season.year}-12-01"
    return [event(way + "sanctioned", "standing.sanction.reported", association=ASSOCIATION, reportedOn=today),
            event(way + "ended", "standing.category.archived", association=ASSOCIATION, category="FA", ageLine="IMH"),
            listing(way + "unlisted", "REGISTRY_UNLISTED"), listing(way + "relisted", "REGISTRY_LISTED"),
            event(way + "other", "person.joined", otherPersonId=way + "joined", reason="Signed up twice"),
            event(way + "other", "standing.sanction.reported", association=ASSOCIATION, reportedOn=today)]


def has_changed(season, way):
    """A paused courier is never quiet, so this asks the standings."""
    portal = HttpPortal(season.system, "season")
    people = {change: dump(portal.get(f"/v1/people/{way}{change}").json) for change in ("other", *CHANGES)}
    return (all("STANDING_ACTIVE" not in people[change] for change in ("sanctioned", "ended", "other"))
            and "STANDING_" in people["other"] and '"unlisted"' in people["unlisted"] and '"unlisted"' not in people["relisted"])


def send_all(season):
    for _ in range(40):
        season.advance("2m")
        if not season.mails():
            return
    raise AssertionError(dump(season.mails()))


def receipts(season, person):
    letters = season.letters(person, "") + season.letters(person.replace("joined", "other"), "") * person.endswith("joined")
    return [letter for letter in letters if "as your receipt" in " ".join(letter.text.split())]


@contextlib.contextmanager
def undo(season, people):
    season.publish(*(one for person in people for one in all_but_the_membership(season, person)))
    for person in people:
        sees(season.get(f"/people/{person}/membership").submit("Save", until=f"{season.year + 1}-06-30"), "saved")
    yield
    season.advance("31m")


@contextlib.contextmanager
def pace(season, people):
    season.publish(*renewals(season, FILLERS))
    season.publish(*renewals(season, people))
    assert {row["state"] for row in season.mails()} == {"paced"}
    yield


@contextlib.contextmanager
def relay(season, people):
    season.relay.refuse_all("550 5.7.1 Not from you")
    season.publish(*renewals(season, people))
    yield
    season.relay.mend()


@contextlib.contextmanager
def pause(season, people):
    """The pause is short, and the courier finds each confirmation before any letter about the change."""
    season.system.doors.ctl("queues", "pause", "courier", "--reason", "A new relay.")
    season.system.doors.publish("season", renewals(season, people))
    yield
    season.system.doors.ctl("queues", "resume", "courier")
    season.system.wait_quiet()


@contextlib.contextmanager
def retry(season, people):
    season.publish(*renewals(season, people))
    send_all(season)
    report = pathlib.Path(ROOT, "tests/fuzz/corpus/return/postfix").read_text()
    for person in people:
        letter, = receipts(season, person)
        season.system.doors.ctl("mails", "bounce", text=report.replace("00112233445566778899aabbccddeeff", letter.headers["X-Endorse-Letter"]))
    season.system.wait_quiet()
    yield
    season.advance("2m")  # The command waits for its letters, so the minute must have room for them.
    season.system.doors.ctl("mails", "retry", "--failed")


def delay(season, way):
    name = way.__name__
    people = [name + change for change in CHANGES]
    with way(season, people):
        before = {person: len(receipts(season, person)) for person in people}
        season.system.doors.publish("season", changes(season, name))
        wait_until("the changes", lambda: has_changed(season, name))
    send_all(season)
    for change, person in zip(CHANGES, people):
        letter, = receipts(season, person)[before[person]:]
        text = " ".join(f"{letter.subject} {letter.text}".split())
        is_active = change in ("same", "unlisted", "relisted")
        assert "We received $25" in text, (person, text)
        assert ("renewed" in text) == ("registry" in text) == is_active, (person, text)
        assert "on the registry" not in text, (person, text)
        assert ("in none of our public lists" in text) == (change == "unlisted"), (person, text)


def main():
    with open_season(PEOPLE + FILLERS, "mails_per_minute = 10\n", 1000) as season:
        season.publish(*(listing(way + "relisted", "REGISTRY_UNLISTED") for way in WAYS),
                       *(event(way + "other", "person.address.changed", email=f"{way}other@home.example") for way in WAYS))
        send_all(season)
        for way in undo, pace, relay, pause, retry:
            delay(season, way)


main()
