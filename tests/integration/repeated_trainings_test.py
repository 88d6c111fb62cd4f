#!/usr/bin/python3
"""Every way to enter a training questions the same ones as repeats, and names the earlier entry."""
import datetime
import re

from applicant import Applicant
from apply_trainings import paste
from applications_house import MASS, applications_house
from own_pages import switch_on_own_pages
from renewal_office import email_of, open_office, sees, stranger

FIRST = "Baby’s sleep, día 1"
OTHERS = "Play", "Baby's sleep, día 12"
REPEATS = "BABYS  SLEEP - DIA 1!", "Baby's sleep, día 1 (webinar)", "Baby's slep, día 1", ""
NAMES = "Mia Sample", "Ben Invented", "Cam Example", "Dee Mockup", "Eli Madeup", "Fay Fiction"
FIX = "If this row corrects it"
LACKS = "this list does not have"
RESENDERS = "Gus Notreal", "Hal Pretend"


def saved(page, button):
    return page.submit(button) if not is_asked(page) else page


def is_asked(page):
    return page.status == 422 or "Is this row that entry?" in page.text


def follows_the_rule(enter, day, repeats=REPEATS):
    """There are more sessions than a question lists, and the repeated one is entered last."""
    for title in *OTHERS, *(f"Session {number}" for number in range(8)), FIRST:
        page = enter(title, "2")
        assert page.status == 200 and not is_asked(page), (title, page)
    for title in repeats:
        page = enter(title, "3")
        assert is_asked(page), (title, page)
        assert all(words in page.text for words in (FIRST if title else "", "2 hours", day)), (title, page)


def on_a_record(office):
    month, day = f"March {office.year}", f"March 4, {office.year}"
    own = stranger(office)
    mia, ben, cam, dee, eli, _ = NAMES
    pages = {name: f"/people/{office.id_of(name)}" for name in NAMES}

    def by_staff(title, hours):
        return office.get(pages[mia]).follow("Enter hours").submit("Save", topic="Training", title=title, amount=hours, on=month)

    def by_import(title, hours):
        return saved(office.trial(["Email", "Kind", "Title", "Hours", "Date"], [email_of(ben), "Training", title, hours, day], kind="hours"), "Import")

    def by_own_form(title, hours):
        return own.get(office.link(cam) + "/hours").submit("Save these", topic="Training", title=title, amount=hours, **{"from": month})

    def by_own_sheet(title, hours):
        text = f"Date\tTitle\tHours\tTopic\n{day}\t{title}\t{hours}\tTraining"
        return saved(own.get(office.link(dee) + "/paste").submit("Continue", text=text), "Add these hours")

    follows_the_rule(by_staff, f"March 1, {office.year} to March 31")
    follows_the_rule(by_import, day)
    follows_the_rule(by_own_form, f"March 1, {office.year} – March 31")
    follows_the_rule(by_own_sheet, day)

    def on_paper():
        office.get(pages[eli]).follow("Enter hours").submit("Save", topic="Training", title=FIRST, amount="2", on=month)
        form = office.get(pages[eli] + "/renewal")
        line = {"hours-topic-1": "Training", "hours-amount-1": "3", "hours-from-1": day, "ethics": "yes", "statement": "yes"}
        sees(form.submit("Save", **line, **{"hours-what-1": REPEATS[0]}), "is on record already", FIRST, status=422)
        sees(form.submit("Save", **line, **{"hours-what-1": "Play"}), "Play")

    def by_a_new_title():
        edit = own.get(office.link(cam)).follow("Change: Play")
        sees(edit.submit("Save", title=REPEATS[0]), "already have hours", FIRST, status=422)
        sees(edit.submit("Save", title="Games"), "Games")

    on_paper()
    by_a_new_title()


def a_long_title_is_compared_as_stored(office):
    def trial(hours):
        return office.trial(["Email", "Kind", "Title", "Hours", "Date"],
                            [email_of(NAMES[-1]), "Training", "Babbling " * 40, hours, f"{office.year}-03-04"], kind="hours")

    trial("2").submit("Import")
    sees(office.get(f"/people/{office.id_of(NAMES[-1])}"), "Babbling")
    assert is_asked(trial("3"))


def questions_a_corrected_list(send, button, year):
    """The series is longer than one answer about alike entries, and the corrected row comes before the repeated ones."""
    def listed(*rows, weeks=11):
        series = [(f"{datetime.date(year, 3, 1) + datetime.timedelta(weeks=week)}", "Study group", "1") for week in range(weeks)]
        return send([*((f"{year}-{day}", title, hours) for day, title, hours in rows), *series])

    def passes(page):
        assert FIX not in page.text, page
        assert page.submit(button).status == 200

    def asks(page, *words):
        assert all(each in page.text for each in (FIX, *words)), (words, page)
        return page

    grief, songs = ("05-06", "Grief", "2"), ("05-06", "Songs", "2")
    passes(listed(grief, weeks=10))
    passes(listed(songs, grief))
    for corrected in ("09-06", "Grief", "2"), ("09-06", "Greif", "2"), ("05-06", "Loss", "2"), ("05-06", "Greif", "3"):
        page = asks(listed(corrected, songs), "Grief", f"May 6, {year}")
        assert ("this list does not have" in page.text) == (corrected[2] == "2"), page
    for other in ("09-06", "Grief", "3"), ("09-06", "Loss", "2"), ("05-06", "Loss", "3"):
        assert FIX not in listed(other, songs).text, other
    assert LACKS not in asks(listed(("08-06", "Grief", "2"), ("05-06", "Grief", "3"), songs)).text
    once = listed(("09-06", "Grief", "2"), songs).text.count(LACKS)
    assert listed(("09-06", "Grief", "2"), ("08-06", "Grief", "2"), songs).text.count(LACKS) == once
    passes(listed(("09-06", "Grief", "2"), weeks=0))
    asks(listed(("08-03", "Study group", "1"), weeks=10), f"May 10, {year}")


def as_sheet(rows):
    return "Date\tTitle\tHours\n" + "\n".join("\t".join(row) for row in rows)


def corrected_on_a_record(office):
    gus, hal = RESENDERS

    def by_import(rows):
        return office.trial(["Email", "Kind", "Date", "Title", "Hours"], *([email_of(gus), "Training", *row] for row in rows), kind="hours")

    def by_own_sheet(rows):
        return stranger(office).get(office.link(hal) + "/paste").submit("Continue", text=as_sheet(rows))

    questions_a_corrected_list(by_import, "Import", office.year)
    questions_a_corrected_list(by_own_sheet, "Add these hours", office.year)


def supervision_corrected_on_a_record(office):
    gus, hal = RESENDERS
    mia, ben, *_ = NAMES
    kind = "Reflective supervision"

    def by_import(*rows):
        return office.trial(["Email", "Kind", "Date", "Hours", "Supervisor"],
                            *([email_of(gus), kind, f"{office.year}-{day}", *rest] for day, *rest in rows), kind="hours")

    def by_own_sheet(*rows):
        text = "Topic\tDate\tHours\tSupervisor\n" + "\n".join("\t".join((kind, f"{office.year}-{day}", *rest)) for day, *rest in rows)
        page = stranger(office).get(office.link(hal) + "/paste").submit("Continue", text=text)
        listed = re.search(r'name="(supervisor_listed-\w+)" value="(\w+)"', page.html)
        return page.submit("Check again", **{listed[1]: listed[2]}) if listed else page

    march, may = ("03-06", "1", mia), ("05-06", "2", mia)
    for send, button in (by_import, "Import"), (by_own_sheet, "Add these hours"):
        for rows in [march], [march, may]:
            page = send(*rows)
            assert FIX not in page.text and page.submit(button).status == 200, page
        page = send(("09-06", "2", mia), march)
        assert all(words in page.text for words in (FIX, "this list does not have", "2 hours", f"May 6, {office.year}")), page
        for rows in [march, ("09-06", "3", mia)], [march, ("09-06", "2", ben)], [march, may, ("09-06", "2", mia)], [("09-06", "2", mia)]:
            assert FIX not in send(*rows).text, rows
        page = send(march, may, ("07-06", "3", mia))
        assert "with this supervisor" not in page.text and "lready" in page.text, page
        page = send(("09-06", "2", mia), march, ("05-06", "2.5", mia))
        assert all(words in page.text for words in (FIX, "with this supervisor", "2 hours", f"May 6, {office.year}")), page
        assert "Correct the dates" not in page.text and LACKS not in page.text, page
        if send is by_own_sheet:
            assert LACKS not in page.submit("Check again", skip4="yes").text


def in_an_application(house):
    robin = switch_on_own_pages(house.workspace, MASS)
    ada, pia = (Applicant(house, f"{name}@home.example").sign_in() for name in ("ada", "pia"))
    ada.start("Ada Example", "FS-IMH")
    pia.start("Pia Example", "FS-IMH")

    def by_staff(title, hours):
        return robin.get(ada.staff_url + "/do/training").submit("Save", topic="TRAINING_IMH", title=title, hoursHundredths=hours, completedOn="2025-03-04")

    def by_sheet(title, hours):
        return saved(paste(pia, f"Date\tTitle\tHours\n2025-03-04\t{title}\t{hours}"), "Add these")

    follows_the_rule(by_staff, "March 4, 2025")
    follows_the_rule(by_sheet, "March 4, 2025", repeats=REPEATS[:2])
    questions_a_corrected_list(lambda rows: paste(pia, as_sheet(rows)), "Add these", 2023)


if __name__ == "__main__":
    with open_office() as season:
        season.endorse(*(season.row(name, "IMHS") for name in NAMES + RESENDERS))
        season.advance("1d")
        on_a_record(season)
        a_long_title_is_compared_as_stored(season)
        corrected_on_a_record(season)
        supervision_corrected_on_a_record(season)
    with applications_house() as applications:
        in_an_application(applications)
