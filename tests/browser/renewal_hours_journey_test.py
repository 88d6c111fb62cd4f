#!/usr/bin/python3
"""Someone renews on a phone with 18 entries from a spreadsheet, in at most 12 pages.  Another types their supervision."""
import datetime
import pathlib

from browser import Browser
from journey import VARIANTS, Visitor, visitors
from renewal_office import as_workbook, email_of, open_office
from system import skip

MIA, MENTOR = "Mia Sample", "Rowan Mentor"
OTHERS = [f"{first} Invented" for first in ("Ben", "Cam", "Dee", "Eli", "Fay")]
PAGES_MAX = 12
SPANISH = {"Add reflective supervision": "Agregar supervisión reflexiva", "Name of your": "Nombre de", "First day": "Primer día",
           "Hours in all": "Horas en total", "Save and add another": "Guardar y agregar", "Save these hours": "Guardar estas horas",
           "Your hours are saved": "Sus horas", "Total: 3 hours": "Total: 3 horas", "Remove": "Quitar",
           "Total: 1 hour": "Total: 1 hora"}


def her_log(year):
    """A year that ends in October, with six trainings and supervision twelve times."""
    trainings = [(f"3/8-3/11/{year}", "Sleep in the first year", "Training", 4, "Quince Hollow Institute"),
                 (datetime.date(year, 1, 20), "Noticing our own assumptions", "DEI", 3, "Quince Hollow Institute"),
                 *((datetime.date(year, month, 14), title, "Training", 2, "") for month, title in
                   ((9, "Feeding and attachment"), (5, "Fathers at the door"), (6, "Play after a loss"), (7, "Toddlers in foster care")))]
    days = [*(datetime.date(year, month, 6) for month in range(1, 11)), datetime.date(year, 2, 20), datetime.date(year, 4, 20)]
    return [("Date", "Title", "Type", "Hours", "Presenter or supervisor"), *trainings,
            *((day, "", "Reflective supervision", 1, MENTOR) for day in days)]


def renew_from_a_spreadsheet(office, mia):
    file = pathlib.Path(office.system.state, "hours.xlsx")
    file.write_bytes(as_workbook(Hours=her_log(office.year)))
    mia.open(office.link(MIA))
    mia.press("Add from a spreadsheet")
    mia.picture("hours-upload")
    mia.fill("Your spreadsheet", str(file))
    mia.press("Read the file")
    mia.kinds_seen.clear()
    mia.check()
    mia.choose(f"March 11, {office.year}")
    mia.fill("Their email address", email_of(MENTOR))
    mia.picture("hours-questions")
    mia.press("Check again")
    mia.sees("18 ready to add", "That is 27 hours", f"March 8, {office.year} – March 11, {office.year}")
    mia.picture("hours-preview")
    mia.press("Add these hours")
    mia.kinds_seen.clear()
    mia.check()
    mia.sees("15 of 15", "12 of 12", "Total: 15 hours", "Total: 12 hours")
    mia.picture("hours-list")
    rows = mia.driver.find_elements("css selector", ".entries li")
    assert len(rows) == 18 and max(row.size["height"] for row in rows) < 130, [row.size for row in rows]
    for box in "I have read", "No licensing board", "I completed":
        mia.choose(box)
    mia.press("Send my renewal")
    mia.sees("does not lapse before the coordinator has checked")
    print(f"18 entries and a renewal took {mia.pages} pages")
    assert mia.pages <= PAGES_MAX
    person = office.id_of(MIA)
    office.get("/renewals/notices").submit("Save the answers", **{f"answer-{topic}-{person}": "yes" for topic in ("paid", "member")},
                                           **{f"date-paid-{person}": f"{office.year}-10-05"})
    office.system.wait_quiet()
    mia.open(office.link(MIA))
    mia.sees("Your endorsement is up to date")


def type_two_sessions(office, visitor, name):
    def said(english):
        return SPANISH[english] if visitor.variant.language == "es" else english

    visitor.open(office.link(name))
    visitor.press(said("Add reflective supervision"))
    visitor.fill(said("Name of your"), "Nora Quinn")
    visitor.fill(said("First day"), f"{office.year}-05-06")
    visitor.fill(said("Hours in all"), "2")
    visitor.picture("hours-form")
    visitor.kinds_seen.clear()
    visitor.press(said("Save and add another"))
    visitor.sees(said("Your hours are saved"))
    visitor.fill(said("First day"), f"{office.year}-03-06")
    visitor.fill(said("Hours in all"), "1")
    visitor.picture("hours-form-again")
    visitor.press(said("Save these hours"))
    visitor.sees(said("Total: 3 hours"))
    assert visitor.text().count("Nora Quinn") >= 2
    visitor.picture("hours-list-waiting")
    visitor.press(said("Remove"), visitor.driver.find_elements("css selector", ".entries li")[1])
    visitor.sees(said("Total: 1 hour"))


def main():
    with open_office() as office, Browser(skip) as browser:
        office.endorse(office.row(MENTOR, "IMHS"), *(office.row(name, "IFS") for name in (MIA, *OTHERS)))
        office.advance("1d")
        renew_from_a_spreadsheet(office, Visitor(browser, VARIANTS[0]))
        for visitor, name in zip(visitors("someone types their supervision", browser=browser, spanish=True), OTHERS):
            type_two_sessions(office, visitor, name)


if __name__ == "__main__":
    main()
