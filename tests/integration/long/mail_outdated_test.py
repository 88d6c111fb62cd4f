#!/usr/bin/python3
"""A letter that has waited or come back leaves only if it is still true."""
import pathlib

from paced_season import open_season
from renewal_office import sees
from system import ROOT, dump

PEOPLE = [f"p{number}" for number in range(12)]
WHY = "A mix-up in the office."


def act(season, person, link, button, **fields):
    sees(season.get(f"/people/{person}").follow(link).submit(button, reason=WHY, **fields))
    season.system.wait_quiet()


def subjects(season, person):
    return [letter.subject for letter in season.letters(person, "")]


def while_the_day_is_full(season):
    filler, extended, sanctioned, *others = [person for person in PEOPLE if subjects(season, person)]
    resigned = next(person for person in PEOPLE if not subjects(season, person))
    for person in filler, extended:
        act(season, person, "Give more time", "Give", until=f"{season.year + 1}-03-15")
    season.advance("31m")  # An Undo before this would cancel the letter.
    act(season, extended, "Undo the extra time", "Undo")
    act(season, resigned, "Record a resignation", "End", cause="ENDING_RESIGNATION")
    act(season, sanctioned, "Record a sanction", "Record")
    season.advance("31m")
    act(season, sanctioned, "Undo the sanction", "Undo")
    season.kill_courier()
    season.advance("25h")
    season.advance("1h")
    assert not season.mails(), dump(season.mails())
    _, correction = season.letters(extended, "")
    assert correction.text.startswith("This email corrects an earlier one"), correction.text
    assert subjects(season, resigned) == ["Your endorsement has ended"], subjects(season, resigned)
    assert len(subjects(season, sanctioned)) == 1, subjects(season, sanctioned)
    return extended, others[0], others[1]


def send_back(season, person, status, which=-1):
    letter = season.letters(person, "")[which].headers["X-Endorse-Letter"]
    text = pathlib.Path(ROOT, "tests/fuzz/corpus/return/postfix").read_text()
    season.system.doors.ctl("mails", "bounce", text=text.replace("00112233445566778899aabbccddeeff", letter).replace("5.1.1", status))


def after_a_lapse_letter_came_back(season, returned, bounced):
    for person, status in (returned, "5.7.26"), (bounced, "5.1.1"):
        assert "lapsed" in subjects(season, person)[-1], subjects(season, person)
        send_back(season, person, status)
        act(season, person, "Bring back", "Bring back")
    count = season.system.doors.ctl("mails", "retry", "--failed")
    assert (count["left"], count["withdrawn"]) == (0, 1), count
    season.advance("1h")
    for person in returned, bounced:
        assert "more time" in subjects(season, person)[-1], subjects(season, person)


def an_overtaken_letter_says_so(season, person):
    season.advance("3d")
    sees(season.get(f"/people/{person}").follow("Send a reminder").submit("Send 1 reminder"))
    season.advance("1d")
    send_back(season, person, "5.1.1", -2)
    season.system.wait_quiet()
    today = sees(season.get("/today"), "has no working email address")
    assert "did not arrive" not in today.text, today.text
    assert season.system.doors.ctl("mails", "retry", "--failed")["left"] == 1
    assert season.letters(person, "")[-1].text.startswith("This email was delayed"), subjects(season, person)
    page = sees(season.get(f"/people/{person}"), "Failed at first, then sent")
    assert page.text.count("Did not arrive") == 1, "the lapse letter was not sent again"


def a_late_bounce_blames_no_new_address(season, person):
    sees(season.get(f"/people/{person}/contact").submit("Correct", email="new@home.example", reason=WHY))
    season.system.wait_quiet()
    send_back(season, person, "5.1.1", next(i for i, subject in enumerate(subjects(season, person)) if "more time" in subject))
    season.system.wait_quiet()
    assert "An email came back" not in sees(season.get(f"/people/{person}"), "Did not arrive").text


def main():
    with open_season(PEOPLE, 'mails_per_day = 10\nsmtp_connections = 3\n', 100) as season:
        extended, returned, bounced = while_the_day_is_full(season)
        season.go_to(season.year + 1, 2, 20)
        while season.mails():
            season.advance("25h")
        season.advance("25h")
        assert "lapsed" in subjects(season, extended)[-1], "a dropped letter holds no deadline"
        after_a_lapse_letter_came_back(season, returned, bounced)
        an_overtaken_letter_says_so(season, bounced)
        a_late_bounce_blames_no_new_address(season, returned)
        season.advance("31d")
        indexed = sum(int(season.system.redis("ZCARD", key)) for key in season.system.redis("KEYS", "*:news:*").split())
        assert indexed <= len(season.system.redis("KEYS", "*:a:effect:*").split()), "the index outlives no letter"


if __name__ == "__main__":
    main()
