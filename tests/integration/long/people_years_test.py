#!/usr/bin/python3
"""The renewal season of season_golden_test.py goes on into the next year; then the association grows to 10,000."""
import pathlib
import sys

from renewal_office import ASSOCIATION, HEADINGS, as_csv, open_office, sees, stranger

sys.path.insert(0, str(pathlib.Path(__file__).parents[1]))
from season_golden_test import AVERY, BLAKE, CASEY, CHECKS, WHY  # noqa: E402


def check_the_end_of_the_year(office):
    office.go_to(office.year + 1, 1, 1, hour=4, minute=40)
    sees(office.person(CASEY).follow("Send a reminder").submit("Send 1 reminder now"), f"A reminder goes to {CASEY}")
    office.go_to(office.year + 1, 2, 12)
    sees(stranger(office).get(office.link(AVERY)), "has ended", status=410)
    lapsed = sees(office.get(f"/figures?year={office.year}").follow("6 Lapsed"), CASEY, "6 endorsements")
    back = lapsed.follow(CASEY).follow("Bring back").submit("Bring back", reason=WHY)
    sees(back, "Active since February 28, 2019", "More time")
    assert CASEY not in office.get(f"/figures?year={office.year}").follow("5 Lapsed").text


def check_figures_outlive_the_next_renewal(office):
    office.go_to(office.year + 1, 10, 10)
    for need in "Renewal form", "Fee", "Code of Ethics", "Statement", "Membership":
        page = office.person(AVERY).follow(f"Waive: {need}").submit("Waive it", reason=WHY)
    sees(page, "Up to date")
    sees(office.get("/figures").follow("1 Renewed"), AVERY)
    sees(office.get(f"/figures?year={office.year}").follow("2 Renewed"), AVERY, BLAKE)


def finished(office, progress):
    return sees(office.finished(progress), "2000 of 2000 went through")


def check_ten_thousand(office):
    """Their IDs no longer fit one message."""
    office.due = f"{office.year + 1}-12-31"
    rows = [office.row(f"Many Sample{number:04}") for number in range(10000)]
    imported = finished(office, office.trial(HEADINGS, *rows[:2000]).submit("Import"))
    finished(office, imported.follow("Release").submit("Release the import"))
    finished(office, office.get("/renewals/remind?list=owing").submit("Send 2"))
    finished(office, office.get("/renewals").submit("Undo"))
    path = pathlib.Path(office.system.state, "many.csv")
    path.write_bytes(as_csv(HEADINGS, *rows[2000:]))
    office.system.doors.ctl("import", "endorsed", str(path), "--association", ASSOCIATION, "--person", "similar=new")
    sees(office.search("sample9876 many").found("Sample9876"), "Sample9876")
    sees(office.get("/renewals?list=not-begun&page=200"), "Many Sample9999")
    assert office.get("/lists/endorsed?format=csv").html.count("Many Sample") == 10000


if __name__ == "__main__":
    with open_office() as opened:
        for check in CHECKS:
            check(opened)
        check_the_end_of_the_year(opened)
        check_figures_outlive_the_next_renewal(opened)
        check_ten_thousand(opened)
