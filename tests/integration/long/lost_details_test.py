#!/usr/bin/python3
"""Entries' details and ratings are lost for good.  No page takes them for empty."""
import pathlib
import re
import sys

from applicant import Applicant
from applications_house import MASS, applications_house
from own_pages import switch_on_own_pages
from remedy import remedy
from system import wait_until

sys.path.insert(0, str(pathlib.Path(__file__).parents[1]))
from old_lines_test import followed

UNSURE, MISSING = "competencies of some entries cannot be read", "of this entry are missing from our archive"
READ = "I have read each rating that does not recommend"


def shows(page, *phrases, without=()):
    assert page.status == 200, page
    wrong = [each for each in phrases if each not in page.text] + [each for each in without if each in page.text]
    assert not wrong, (wrong, page.text)


def lose_old_lines(house):
    system = house.system
    lines = system.journal_lines("reference")
    followed(system)
    house.pass_time("3d")
    wait_until("old lines have left", lambda: system.journal_lines("reference") < lines / 2, 60)
    followed(system)
    for key in system.redis("--scan", "--pattern", "*:x:h:details:*").split():  # as when an application has been closed
        system.redis("DEL", key)
    for file in pathlib.Path(system.state, "audit").iterdir():
        file.unlink()
    with remedy("audit-damaged", system):
        system.doors.ctl("repair", "--give-up")
    followed(system)


def main():
    with applications_house(settings='sandbox = "yes"\naudit_cycle_seconds = "1"\njournal_days = "1"\n') as house:
        robin, case = switch_on_own_pages(house.workspace, MASS), house.submitted("Olive Example", against=True)
        ada = Applicant(house, "ada@home.example").sign_in()
        ada.start("Ada Example", "FS-IMH")
        for title in ("Morning", "Afternoon"):
            ada.add("training", title=title, competencies=["safe-visits"])
        entry = re.search(r"item=(\w+)", ada.get(ada.url + "/entries?of=training").html)[1]
        draft = house.draft("Dara Mockup")
        house.office.tell(draft.event("application.training.added", {
            "entryId": "t1", "topic": "TRAINING_IMH", "hoursHundredths": 150, "completedOn": "2026-03-02", "competencies": ["safe-visits"]}))
        api = f"/v1/applications/{draft.id}"
        assert "entriesLost" not in house.office.door.get(api + "/competencies").json
        shows(robin.get(ada.staff_url), "Entries name 1 of", "No entry", without=[UNSURE])
        shows(robin.get(case.url + "/decision"), READ, without=["cannot be opened"])
        shows(ada.get(ada.url + "/competencies"), "Gap", without=[UNSURE])

        lose_old_lines(house)
        robin = house.workspace.add("coordinator", MASS)
        lost = [row["entryId"] for row in house.office.door.get(api + "/entries").json["entries"] if row.get("detailsLost")]
        assert house.office.door.get(api + "/competencies").json["entriesLost"] == len(lost) and "t1" in lost
        shows(robin.get(ada.staff_url), UNSURE, without=["Entries name", "No entry", "without an entry", "ntered twice"])
        shows(robin.get(f"{ada.staff_url}/do/edit-training?item={entry}"), MISSING)
        shows(robin.get(ada.staff_url + "/do/withdraw"), without=[MISSING])
        shows(robin.get(case.url), "Does not recommend", "This answer cannot be opened")
        shows(robin.get(case.url + "/decision"), "I know that a rating",
              *(f"The answer of {rater.name} cannot be opened" for rater in case.raters), without=[READ])
        shows(ada.get(ada.url + "/competencies"), UNSURE, without=["Gap", "0 of"])
        shows(ada.get(ada.url + "/entries?of=training"), MISSING)
        shows(ada.get(f"{ada.url}/entry?of=training&item={entry}"), MISSING)
    print("ok: lost details and ratings")


main()
