#!/usr/bin/python3
"""Staff see which letters never left, and an operator can repeat one that did."""
import re
import subprocess

from paced_season import event, open_season
from portals import cloud_event, registration
from renewal_office import ASSOCIATION, sees

PEOPLE = [f"p{number}" for number in range(10)]


def act(season, person, link, button, **fields):
    sees(season.get(f"/people/{person}").follow(link).submit(button, reason="A mix-up in the office.", **fields))
    season.system.wait_quiet()


def unsent(season, path, mark="Not sent"):
    return re.findall(rf'<div> ?(?:Email: )?([^<]*) <span class="tag[^"]*">{mark}', " ".join(sees(season.get(path)).html.split()))


def a_sent_letter_is_repeated(season, person):
    header = season.letters(person, "")[0].headers["X-Endorse-Letter"]
    command = [season.system.doors.endorsectl, "--state", season.system.state, "mails", "retry"]
    for words, said in ([header[:32]], "--sent ID"), (["--sent", "0" * 32], "no email"), (["--sent", "no id"], "no email"):
        refused = subprocess.run(command + words, capture_output=True, text=True)
        assert refused.returncode and said in refused.stderr, refused
    before = len(season.letters(person, ""))
    assert season.system.doors.ctl("mails", "retry", "--sent", f"<{header}>")["left"] == 1
    assert [letter.headers["X-Endorse-Letter"] for letter in season.letters(person, "")[before:]] == [header]


def a_dropped_letter_is_marked(season, filler, person):
    act(season, filler, "Record a sanction", "Record")
    act(season, person, "Record a sanction", "Record")
    season.advance("1h")
    assert not unsent(season, f"/people/{person}"), "it still waits"
    assert unsent(season, f"/people/{person}", "Waiting") == ["Endorsement inactive"]
    act(season, person, "Record a death", "Record", on=f"{season.year}-12-01")
    season.advance("25h")
    assert unsent(season, f"/people/{person}") == ["Endorsement inactive"]
    assert not unsent(season, f"/people/{filler}", "(?:Not sent|Waiting)")


def a_retry_ends_the_mark(season):
    registered = registration("e2", "A-1", association=ASSOCIATION)
    registered["data"]["registeredOn"] = f"{season.year}-12-01"
    season.publish(event("P-1", "person.name.changed", displayName="Noor Example"), registered)
    season.publish(cloud_event("e3", "application.rater.named", "application/A-1", raterId="rater", role="RATER_TEACHER"))
    for _ in range(3):
        season.advance("10m")
    assert len(marked := unsent(season, "/applications/A-1")) >= 2, marked
    season.publish(event("P-1", "person.address.changed", email="noor@home.example"))
    season.system.doors.ctl("mails", "retry", *(row["id"] for row in season.mails() if row["asker"].startswith("intake/")))
    assert len(marked := unsent(season, "/applications/A-1")) == 1 and "rating" in marked[0].lower(), marked


def today_counts_to_their_own_deadline(season):
    """The others have 5 days, and an import gives 30."""
    season.go_to(season.year, 12, 26)
    season.endorse(season.row("Noa Example", email=""))
    line = next(item for item in season.get("/today").html.split("<li") if "no working email address" in item)
    assert "30 days left" in line or "days left" not in line, line


def main():
    with open_season(PEOPLE, 'mails_per_day = 10\nsmtp_connections = 3\n', 100) as season:
        filler, person, other, *_ = [person for person in PEOPLE if season.letters(person, "")]
        a_dropped_letter_is_marked(season, filler, person)
        a_sent_letter_is_repeated(season, other)
        a_retry_ends_the_mark(season)
        today_counts_to_their_own_deadline(season)
        season.advance("31d")
        assert unsent(season, f"/people/{person}") == ["Endorsement inactive"], "the mark outlives the letter"


if __name__ == "__main__":
    main()
