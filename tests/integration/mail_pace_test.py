#!/usr/bin/python3
"""Reminders keep to a provider's limits, across a kill and over two days, and say only what is still true."""
from paced_season import ASSOCIATION, event, open_season
from renewal_office import sees
from system import dump, wait_until

PEOPLE = [f"p{number}" for number in range(40)]


def the_day_fills_and_stays_full(season):
    system = season.system
    assert len(season.reminders()) == 24, dump(season.mails())
    season.link_overtakes()
    season.advance("1m")
    assert len(season.reminders()) == 31  # with the link, 80% of the day's 40
    listed, lines = system.doors.ctl("mails", "list"), system.journal_lines("courier")
    assert [(mail["state"], mail["attempt"]) for mail in listed["mails"]] == [("paced", 0)] * 9, dump(listed)
    assert round(listed["pace"]["waitMs"] / 3600000) == 24, listed["pace"]
    assert "mails-paced" not in system.conditions()
    sees(season.get("/undelivered"), "Emails that wait for their turn: 9.")
    season.kill_courier()
    season.advance("3h")
    assert len(season.reminders()) == 31 and system.journal_lines("courier") == lines
    wait_until("a word in the status", lambda: "mails-paced" in system.conditions())


def a_needless_reminder_is_withdrawn(season):
    asker = season.mails()[0]["asker"]
    assert asker in str(season.system.doors.ctl("show", asker))
    person = asker.split("~")[1]
    today = f"{season.year}-12-01"
    season.publish(
        event(person, "membership.verified", association=ASSOCIATION, untilOn=f"{season.year + 1}-06-30"),
        event(person, "renewal.activity.added", activityId="h1", topic="TRAINING_DEI", trainingHundredths=1500,
              fromOn=f"{season.year}-02-01", untilOn=f"{season.year}-09-30"),
        event(person, "renewal.fee.paid", association=ASSOCIATION, paymentId="fee", kind="FEE_RENEWAL", amountMinor=2500,
              currency="USD", paidOn=today),
        event(person, "renewal.no-sanction.attested", association=ASSOCIATION, attestedOn=today),
        event(person, "renewal.ethics.attested", association=ASSOCIATION, version="2024", signedOn=today),
        event(person, "renewal.submitted", association=ASSOCIATION, category="FA", ageLine="IMH", submittedOn=today))
    season.advance("1h")
    assert season.letters(person, "renewed"), dump(season.system.outcomes("season")[-4:])
    return person


def one_persons_letters_keep_their_order(season):
    person = season.mails()[-1]["asker"].split("~")[1]
    season.relay.put("slow", "Subject: Renew your")
    season.publish(event(person, "renewal.submitted", association=ASSOCIATION, category="FA", ageLine="IMH",
                         submittedOn=f"{season.year}-12-01"))
    season.advance("3h")
    subjects = [letter.subject for letter in season.letters(person, "")]
    assert len(subjects) == 2 and subjects[0].startswith("Renew your"), subjects


def a_refused_text_blames_no_address(season):
    season.publish(event("new", "person.address.changed", email="full@home.example"),
                   event("new", "application.registered", association=ASSOCIATION, personId="new", category="FA",
                         ageLine="IMH", registeredOn=f"{season.year}-12-01") | {"subject": "application/new"})
    failed = wait_until("a refused letter", lambda: season.mails("--failed"))
    season.system.wait_quiet()
    assert {(mail["state"], mail["code"]) for mail in failed} == {("given-up", "letter refused 554 5.6.0")}, dump(failed)
    sees(season.get("/undelivered"), "The email itself was refused")
    assert not [outcome for outcome in season.system.outcomes("season") if "mail" in outcome["type"]]


def main():
    with open_season(PEOPLE, 'mail_provider = "microsoft"\nmails_per_day = 40\n', 40) as season:
        the_day_fills_and_stays_full(season)
        renewed = a_needless_reminder_is_withdrawn(season)
        one_persons_letters_keep_their_order(season)
        season.advance("18h")
        season.all_left_once(set(PEOPLE) - {renewed})
        first, *_, last = season.reminders()
        assert "December 31" in first.subject and "January 1," in last.subject, last.subject
        standing = season.system.story(f"{ASSOCIATION}~{last.to.split('@')[0]}")
        assert "'daysGivenBack': 1" in str(standing), dump(standing)
        assert not season.refusals()
        a_refused_text_blames_no_address(season)


main()
