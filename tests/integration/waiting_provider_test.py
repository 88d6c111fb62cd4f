#!/usr/bin/python3
"""The coordinator is asked once about a provider, for the hours of all who wait, and sees what an answer leaves out."""
import re

from applicant import Applicant
from apply_trainings import paste
from applications_house import MASS, applications_house
from own_pages import switch_on_own_pages
from portals import cloud_event
from renewal_office import open_office, sees, stranger

NORA, MIA, BEN = "Nora Quinn", "Mia Sample", "Ben Invented"
CONFIRM = "Confirm the endorsement"
DENIED, DENIED_STEP = f"The office could not confirm that {NORA} was endorsed", "as a rater or provider could not be confirmed."


def renewers_wait_together():
    with open_office() as office:
        year, own = office.year, stranger(office)
        office.endorse(office.row(MIA, "IMHS"), office.row(BEN, "IFS"), office.row("Otto Other", "IFS"), office.row("Olga Mentor", "IMHM-C"))
        office.advance("1d")

        def add(name, days, amount="2", provider=NORA):
            form = own.get(office.link(name) + "/hours")
            sees(form.submit("Save", topic="Reflective supervision", amount=amount, supervisor=provider,
                             supervisor_email=provider.split()[0].lower() + "@work.example", **{"from": days}), "Your hours are saved")

        def questions(name):
            office.system.wait_quiet()
            return [link.text for link in office.person(name).all("a") if "/confirm?" in link.attributes["href"]]

        def counted(name, hours):
            office.system.wait_quiet()
            sees(own.get(office.link(name)), f"Reflective supervision {hours} of 12")

        for month in "May", "March", "September":
            add(MIA, f"{month} 6, {year}")
        add(MIA, f"April 7, {year}", provider="Otto Other")
        add(BEN, f"2/8-2/11/{year}", "3")
        assert sorted(questions(MIA)) == [f"Check {NORA}", "Check Otto Other"]
        form = sees(office.person(MIA), f"6 hours with {NORA} (March 6, {year} through September 6, {year})").follow(f"Check {NORA}")
        sees(form, f"{MIA}: 6 hours", f"{BEN}: 3 hours, February 8, {year} through February 11, {year}", "the 9 hours will count if")
        assert form.fields(CONFIRM)["fromOn"] == [f"{year}-02-08"], form.fields(CONFIRM)

        def deny():
            sees(form.follow("Answer that you cannot").submit("I cannot confirm it"), DENIED_STEP)
            assert questions(MIA) == ["Check Otto Other"]

        deny()
        sees(office.person(BEN), f"{DENIED} for their 3 hours")
        denied = sees(office.person(MIA), f"{DENIED} for their 6 hours (March 6, {year} through September 6, {year})")
        sees(denied.follow(f"Undo the answer about {NORA}").submit("Undo"), "could not be confirmed was taken back")
        assert questions(BEN) == [f"Check {NORA}"] and DENIED not in office.person(MIA).text

        form = office.person(MIA).follow(f"Check {NORA}")
        sees(form.submit(CONFIRM, category="FS-IMH", reason="Seen"), "0 of the 9 hours will count", "needs a provider with another", status=422)
        sees(form.follow("Vet them").submit("Save", fromOn=f"{year}-10-01"), "0 of the 9 hours will count", status=422)
        asked = form.submit(CONFIRM, category="MHM_C-IMH", fromOn=f"{year}-02-09", untilOn=f"{year}-08-31", reason="Seen")
        sees(asked, "4 of the 9 hours will count", f"{MIA}: 2 hours, September 6, {year}. This ends after", "before the first day", status=422)
        assert len(questions(MIA)) == 2, "nothing is saved before the question is answered"
        yes = next(box.attributes["value"] for box in asked.all("input") if box.attributes.get("name") == "sure-leaves_out")
        sees(asked.submit(CONFIRM, **{"sure-leaves_out": yes}, fromOn=f"{year}-04-01"), "2 of the 9 hours will count", status=422)
        sees(asked.submit(CONFIRM, **{"sure-leaves_out": yes}), "4 of the 9 hours that waited")
        counted(MIA, 4)
        counted(BEN, 0)

        sees(office.robin.get(form.path).follow("Undo").submit("Undo"))
        assert questions(BEN) == [f"Check {NORA}"]
        sees(office.person(MIA).follow(f"Check {NORA}").submit(CONFIRM, category="MHM_C-IMH", reason="Seen"), "9 of the 9 hours that waited")
        counted(MIA, 6)
        counted(BEN, 3)
        assert questions(MIA) == ["Check Otto Other"] and not questions(BEN)
        deny()
        assert DENIED not in office.person(MIA).text, "what was confirmed stays"

        link = office.person(MIA).follow("Check Otto Other").follow("This is Otto Other")
        sees(link, "With this link, 0 of the 2 hours will count")
        sees(link.submit("Yes"), "0 of the 2 hours will count", "held no qualifying endorsement", status=422)
        assert questions(MIA) == ["Check Otto Other"], "nothing is saved before the question is answered"
        typed = office.person(MIA).follow("Check Otto Other").follow("Find them under another name")
        sees(typed.submit("Yes", registered="Otto Other"), "0 of the 2 hours will count", status=422)
        sees(typed.submit("Yes", registered="Olga Mentor"), "2 of the 2 hours that waited")
        counted(MIA, 8)

        add(BEN, f"June 9, {year}", provider="Pat Unknown")
        assert questions(BEN) == ["Check Pat Unknown"]
        sees(office.person(BEN).follow("Check Pat").follow("Answer that you cannot").submit("I cannot confirm it"))
        office.advance("200d")
        office.robin.sign_in()
        sees(office.person(BEN), "Lapsed since", "Undo the answer about Pat Unknown")


def an_application_asks_once_and_takes_a_range():
    with applications_house() as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        ada = Applicant(house, "ada@home.example").sign_in()
        ada.start("Ada Example", "FS-IMH")
        for year in 2024, 2025:
            sees(ada.add("rsc", fromOn=f"{year}-01-05", untilOn=f"{year}-11-05"), "is saved")
        house.system.wait_quiet()
        assert robin.get(ada.staff_url).text.count("Confirm the provider") == 1
        sees(paste(ada, "3/8-3/11/2021\tNaps\t2\n12/30-1/2/2022\tBaths\t3"), "March 11, 2021 · 2 hours", "January 2, 2022 · 3 hours")

        # An answer on the application also ends the question of a renewer who named the same provider.
        provider = re.search(r"person=([\w-]+)", robin.get(ada.staff_url + "/confirm").html)[1]
        house.office.tell(*(cloud_event(what, what, "person/vera", **data) for what, data in (
            ("person.name.changed", {"displayName": "Vera Veteran"}),
            ("standing.imported", {"association": MASS, "category": "FS", "ageLine": "IMH", "importId": "vera", "endorsedOn": "2023-06-15",
                                   "renewedUntilOn": house.office.day(300)}),
            ("renewal.activity.added", {"activityId": "a", "rscHundredths": 200, "providerId": provider,
                                        "fromOn": house.office.day(-9), "untilOn": house.office.day(-9)}))))
        sheet, part = sees(robin.get(ada.staff_url + "/confirm"), "Vera Veteran: 2 hours"), f"person-{provider}"
        answer = {part: "confirm", f"{part}-confirm-untilOn": house.office.day(-10), "reason": "Seen"}
        asked = sees(sheet.submit("Save", **answer), "0 of the 2 hours will count", status=422)
        box = next(box.attributes for box in asked.all("input") if box.attributes.get("name", "").endswith("leaves_out"))
        sees(asked.submit("Save", **{box["name"]: box["value"]}), "Saved: Supervisor")


if __name__ == "__main__":
    renewers_wait_together()
    an_application_asks_once_and_takes_a_range()
