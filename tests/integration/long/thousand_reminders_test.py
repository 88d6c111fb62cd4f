#!/usr/bin/python3
"""Many reminders through a relay with Microsoft's limits: with its row, shared by two couriers, and with limits that the
courier has to learn from refusals."""
import contextlib

from paced_season import ASSOCIATION, Season, event, open_season
from relay import Relay
from remedy import remedy
from system import System, dump, wait_until

PEOPLE = [f"p{number}" for number in range(1000)]


def a_thousand_leave_once_each():
    with open_season(PEOPLE, 'mail_provider = "microsoft"\nmails_per_day = 1000\n', 1000) as season:
        season.send_until(500)
        season.link_overtakes()
        season.kill_courier()
        season.send_until(799)
        season.advance("3h")
        assert len(season.reminders()) == 799
        season.link_overtakes()
        season.advance("21h")
        season.send_until(1000)
        season.all_left_once(PEOPLE)
        assert not season.refusals()


def a_kill_puts_only_three_in_doubt():
    people = PEOPLE[:60]
    with open_season(people, 'mail_provider = "microsoft"\nmails_per_day = 30\n', 1000) as season:
        system = season.system
        system.stop()
        season.relay.hang()
        system.settings = system.settings.replace("mails_per_day = 30", "mails_per_minute = 100")
        system.start()
        wait_until("three on their way", lambda: [mail["state"] for mail in season.mails()].count("sending") == 3)
        season.kill_courier()
        season.relay.go_on()
        system.wait_quiet()
        season.send_until(60)
        assert len(season.reminders()) == 60
        wait_until("three repeats", lambda: system.metric("endorse_mails_repeated_total") == 3)


def two_couriers_share_the_limits():
    people = PEOPLE[:100]
    with open_season(people, 'mail_provider = "microsoft"\nmails_per_day = 60\n', 1000, "--workers", "courier=2") as season:
        system = season.system
        season.send_until(48)
        season.advance("3h")
        assert len(season.reminders()) == 48
        with remedy("mails-paced", system):
            system.stop()
            system.settings = system.settings.replace("mails_per_day = 60", "mails_per_day = 1000")
            system.start()
            season.send_until(100)
        season.all_left_once(people)
        assert not season.refusals()


def unknown_limits_are_learned():
    people = PEOPLE[:300]
    with open_season(people, "", 200) as season:
        season.send_until(100)
        assert "mail-daily-limit" not in season.system.conditions()
        season.send_until(200)
        season.advance("2m")
        wait_until("a word in the status", lambda: "mail-daily-limit" in season.system.conditions())
        season.allow(201)
        season.ask_for_link()
        season.advance("1m")
        assert season.relay.letters()[-1].to == season.robin.email
        season.advance("1d")
        season.send_until(300)
        season.all_left_once(people)
        assert season.refusals().total() < 60, dump(season.refusals())


def a_link_passes_a_full_desk():
    with contextlib.closing(Relay()) as relay, \
            System(settings=relay.settings() + "mails_in_hand_most = 2\nsmtp_connections = 1\n") as system:
        season = Season(system, relay)
        system.add_portal("season", ASSOCIATION)
        season.publish(event("new", "person.address.changed", email="new@home.example"))
        before = len(relay.letters())
        relay.hang()
        system.doors.publish("season", [
            event("new", "application.registered", association=ASSOCIATION, personId="new", category="FA", ageLine="IMH",
                  registeredOn=str(system.doors.today())) | {"subject": "application/new"}])
        wait_until("a full desk", lambda: "mail-unreachable" in system.conditions())
        season.ask_for_link()
        wait_until("the link at the desk", lambda: ("staff-link", "sending") in [(m["template"], m["state"]) for m in season.mails()])
        relay.go_on()
        wait_until("three letters", lambda: len(relay.letters()) >= before + 3)
        assert relay.letters()[before + 1].to == season.robin.email


if __name__ == "__main__":
    a_thousand_leave_once_each()
    a_kill_puts_only_three_in_doubt()
    two_couriers_share_the_limits()
    unknown_limits_are_learned()
    a_link_passes_a_full_desk()
