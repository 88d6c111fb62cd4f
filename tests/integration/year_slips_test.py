#!/usr/bin/python3
"""Each place that takes the day of a training points at the year when the slip is in the year."""
import re
import types

from applicant import Applicant
from apply_trainings import paste
from own_pages import switch_on_own_pages
from renewal_office import ASSOCIATION, email_of, open_office, sees, stranger

SLIPS = "March 4, 20255", "March 25", "March 4, 202", "3/4/202", "3/4/1024", "4/22/1925"
RENEWER = "Glen Example"


def main():
    with open_office() as office:
        office.endorse(office.row(RENEWER))
        office.go_to(office.year, 12, 1)
        office.robin.sign_in()
        link = office.link(RENEWER)
        switch_on_own_pages(office.robin, ASSOCIATION)
        house = types.SimpleNamespace(system=office.system, letters=lambda address, words: [
            letter.text for letter in office.relay.letters() if letter.to == address and words in letter.text])
        ada = Applicant(house, email_of("Ada Example"), ASSOCIATION).sign_in()
        ada.start("Ada Example", "FS-IMH", "SC")
        ways = {
            "an application": lambda day: ada.add("training", completedOn=day),
            "a pasted row": lambda day: paste(ada, f"Title\tDate\tHours\nSleep\t{day}\t2"),
            "staff, an application": lambda day: office.robin.get(ada.staff_url + "/do/training").submit(
                "Save", topic="TRAINING_IMH", hoursHundredths="2", completedOn=day),
            "staff, a renewal": lambda day: office.robin.get(office.person(RENEWER).path + "/hours").submit(
                "Save", topic="Training", amount="2", on=day),
            "a renewal": lambda day: stranger(office).get(link + "/hours").submit("Save", topic="Training", amount="2", **{"from": day})}
        faults = []
        for way, enter in ways.items():
            for day in SLIPS:
                text = enter(day).text
                # A renewal refuses a day before its period, so its message can give no fixed day as an example.
                if not re.search("(?i)check the year|the right year|before the period", text) or (
                        "renewal" in way and re.search(r"name of the month[^.]*\d{4}", text)):
                    faults.append(f"{way}, {day}: {text[:400]}")
        assert not faults, "\n".join(faults)
        # A sheet asks what the form beside it asks.
        text = paste(ada, "Title\tDate\tHours\nSleep\t4/22/1962\t2\nPlay\t4/22/2020\t400").text
        assert "Row 2: Is 1962 the right year?" in text and "Row 3: Is 400 hours right?" in text, text
        # The form asks about a repeat, as the sheet does.
        assert all(ada.add("training", title=title, other_hours="").status == 200 for title in ("Listening to babies", "Grief"))
        asked = sees(ada.add("training", hoursHundredths="4", other_hours=""), "You already have hours", "Listening to babies", status=422)
        sees(asked.submit("Save", other_hours="yes"))


if __name__ == "__main__":
    main()
