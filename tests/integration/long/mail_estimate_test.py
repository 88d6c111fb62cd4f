#!/usr/bin/python3
"""Before each act that emails many people, its page says how long that takes."""
import datetime
import re

from exam_installation import ASSOCIATION, ExamInstallation
from applications_house import MASS, applications_house
from renewal_office import HEADINGS, as_csv, open_office
from system import wait_until
from workspace import Workspace


def limit(system, setting):
    system.stop()
    system.settings += setting + "\n"
    system.start()


def takes(page, words):
    notes = [" ".join(note.split()) for note in re.findall('<p class="note">(.*?)</p>', page.html, re.S)]
    assert any(words in note for note in notes), notes
    return page


def check_reminders(office):
    rows = [office.row(f"Many Sample{number:02}") for number in range(40)]
    release = office.trial(HEADINGS, *rows).submit("Import").follow("Release")
    assert "sending limit" not in release.text
    limit(office.system, 'mails_per_minute = "10"')
    assert "may begin later" in office.robin.get(release.path).text
    takes(office.robin.get(release.path), "Sending 40 emails takes about").submit("Release the import")
    office.advance("8d")
    office.robin.sign_in()
    for _ in range(12):  # The letters that are due leave, so that none is ahead.
        office.advance("2m")

    # Reminders get 8 of the 10 in each minute.
    takes(office.get("/renewals/remind?list=owing"), "Sending 40 emails takes about 4 minutes")
    takes(office.get("/renewals/extend?list=owing"), "Sending 40 emails takes about")
    limit(office.system, 'mails_per_day = "10"')
    office.advance("25h")
    office.robin.sign_in()
    takes(office.get("/renewals/remind?list=owing"), "Sending 40 emails takes about 5 days")  # The sign-in counts too.

    office.relay.refuse_all("550 5.7.1 Not from you")
    office.person("Many Sample01").follow("Give more time").submit("Give more time", reason="An invented reason")
    office.advance("31m")  # The letter waits for an Undo.
    wait_until("the refusal", lambda: "mail-refused" in office.system.conditions())
    takes(office.get("/renewals/remind?list=owing"), "not taking our emails right now")


def check_files(house):
    case = house.draft("Noor Example")
    robin = house.workspace.add("coordinator", MASS)
    limit(house.system, 'mails_per_minute = "1"')
    takes(robin.get(f"/staff/{MASS}/applications").submit("Send a reminder", file=[case.id]), "Sending 3 emails takes about")


def check_sittings(exams):
    registrar = Workspace(exams).add("registrar", ASSOCIATION)
    limit(exams, 'mails_per_minute = "1"')
    day = (exams.doors.today() + datetime.timedelta(2)).isoformat()
    form = takes(registrar.get(f"/staff/{ASSOCIATION}/today").follow("Schedule your first sitting"), "Sending 2 emails takes about")
    form.submit("Check all").submit("Schedule them", sittingOn=day)
    scores = as_csv(["ID", "Correct"], *([case.id, "52"] for case in exams.cases))
    upload = registrar.get(f"/staff/{ASSOCIATION}/sittings/{day}/import")
    takes(upload.submit("Start the trial run", **{"files[]": [("scores.csv", scores)]}), "Sending 2 emails takes about")


with open_office() as opened:
    check_reminders(opened)
with applications_house() as opened:
    check_files(opened)
with ExamInstallation(mentors=2, readers=0) as opened:
    check_sittings(opened)
