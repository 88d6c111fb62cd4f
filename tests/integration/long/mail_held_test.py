#!/usr/bin/python3
"""Pages and lists say what holds a letter, and an erasure ends its facts."""
from datetime import date

from applications_house import MASS, applications_house
from mail_outdated_test import PEOPLE, act
from paced_season import open_season
from renewal_office import ASSOCIATION, sees


def only_the_review_that_goes_on_is_asked_for(house):
    robin, lane = house.workspace.add("coordinator", MASS), house.workspace.add("reviewer", MASS, name="Lane Pattern")
    cases = [house.submitted(f"{name} Mockup") for name in ("Dara", "Emery")]
    house.relay.refuse_all("550 5.7.1 Not from you")
    pages = [robin.get(case.url + "/reviewers").submit("Assign", reviewer=lane.person) for case in cases]
    sees(pages[0].submit("Unassign"), "No one is")
    house.pass_time()
    house.relay.mend()
    for _ in range(3):
        house.pass_time()
    letters = house.letters(lane.email, "waits for your review")
    assert len(letters) == 1 and "no longer" not in letters[0] and "delayed" not in letters[0], letters


def the_day_for_an_answer_moves_and_a_fixed_day_is_explained(house):
    robin = house.workspace.add("coordinator", MASS, name="Sam Sample")
    lane = house.workspace.add("reviewer", MASS, name="Kit Pattern")
    case, other = house.submitted("Noor Mockup"), house.submitted("Ola Mockup")
    house.relay.refuse_all("550 5.4.5 Daily user sending limit exceeded")
    robin.get(other.url + "/reviewers").submit("Assign", reviewer=lane.person)
    day = date.fromisoformat(house.office.day(7 + 26))
    robin.get(case.url + "/decision").submit(
        "Continue", decision="more", reason="Unclear.", words="Which course?", about="training-question",
        until=house.office.day(7)).submit("Record it")
    for time in ("31m", "1h", "1h", "26d"):
        house.pass_time(time)
    assert "has not sent what" not in robin.get(f"/staff/{MASS}/today").text
    house.relay.mend()
    for _ in range(4):
        house.pass_time("1h")
    assert f"Please answer by {day:%B} {day.day}," in house.letter(case.email, "Which course?")
    assert house.letters(lane.email, "passed before we could send it"), house.letters(lane.email, "")
    assert "has not sent what" not in robin.get(f"/staff/{MASS}/today").text
    house.pass_time("9d")
    sees(robin.get(f"/staff/{MASS}/today"), "has not sent what")


def main():
    with applications_house() as house:
        only_the_review_that_goes_on_is_asked_for(house)
        the_day_for_an_answer_moves_and_a_fixed_day_is_explained(house)
    with open_season(PEOPLE, 'mails_per_day = 10\nsmtp_connections = 3\n', 100) as season:
        season.advance("3d")
        assert "Deadline on hold" not in season.get("/people/p0").text
        season.relay.refuse_all("550 5.7.1 Not from you")
        for person in PEOPLE:
            act(season, person, "Give more time", "Give", until=f"{season.year + 1}-03-15")
        for _ in range(len(PEOPLE) + 3):  # One letter probes the relay every 5 minutes.
            season.advance("6m")
        assert {row["state"] for row in season.mails()} == {"refused-us"}, season.mails()
        sees(season.get("/people/p0"), "Deadline on hold")
        season.relay.mend()
        season.advance("10m")
        assert {row["state"] for row in season.mails()} == {"paced"}, season.mails()
        season.advance("3d")
        texts = [" ".join(season.letters(person, "")[-1].text.split()) for person in PEOPLE]
        assert all("a renewed membership" in text and "or through the date" not in text for text in texts), texts
        assert season.system.redis("KEYS", "*:mail-facts:*~p0").split()
        season.system.doors.ctl("people", "erase", "p0", "--association", ASSOCIATION, "--reason", "Asked by letter", "--yes")
        season.advance("8d")
        assert not season.system.redis("KEYS", "*:mail-facts:*~p0").split()


if __name__ == "__main__":
    main()
