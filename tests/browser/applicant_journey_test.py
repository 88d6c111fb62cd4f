#!/usr/bin/python3
"""An applicant with 36 trainings goes from the home page to the registry on a phone without scripts.  She covers every
competency, and loses the connection during an entry and an upload.  The coordinator only confirms and decides.  The test
prints the pages that she opened until she had submitted, and the coordinator's clicks."""
import dataclasses
import pathlib

from applicant import Applicant
from browser import Browser
from applications_house import MASS, applications_house
from journey import Variant, Visitor
from own_pages import switch_on_own_pages
from story import answer_form, application
from system import skip, wait_until
from uploads import pdf

EMAIL = "ada@home.example"
RATERS = (("Sage Sample", "Provider of"), ("Pat Placeholder", "Program supervisor"), ("Tam Testname", "Teacher"))
TRAININGS = [(f"{subject} {group}", f"{2024 + row % 3}-{1 + number % 9:02}-{10 + row}")
             for row, group in enumerate(("with babies", "with toddlers", "with fathers", "at home"))
             for number, subject in enumerate(("Listening", "Playing", "Feeding", "Sleeping", "Reading", "Singing", "Parting", "Grieving", "Talking"))]
COMPETENCIES, MOST_PAGES = 22, 70


def fill(visitor, fields):
    for label, text in fields.items():
        visitor.fill(label, text)


def start(house, ada):
    mailbox = Applicant(house, EMAIL)
    wait_until("the pages", lambda: f"/my/{MASS}" in mailbox.get("/").html)
    ada.open(house.system.http)
    ada.press("Apply")
    ada.press("Start an application")
    ada.fill("Your email address", EMAIL)
    ada.picture("apply-sign-in")
    ada.press("Email me a link")
    ada.open(wait_until("the link", mailbox.links).pop())
    ada.press("Continue")
    fill(ada, {"Your full name": "Ada Example", "The state": "MA"})
    ada.choose("Infant Family Specialist")
    ada.picture("apply-start")
    ada.press("Start my application")
    ada.picture("apply-tasks")


def enter(ada, task, fields):
    ada.press(task)
    ada.press("Add ")
    fill(ada, fields)


def paste_trainings(ada):
    ada.press("Training")
    ada.press("spreadsheet")
    rows = "Title\tDate\tHours\tTopic\n" + "".join(f"{title}\t{day}\t1.5\tInfant and early childhood mental health\n" for title, day in TRAININGS)
    box = ada.driver.find_element("tag name", "textarea")
    ada.driver.execute_script("arguments[0].value = arguments[1]", box, rows)
    ada.press("Continue")
    ada.press("Add these")
    assert ada.text().count("Counts") == len(TRAININGS), ada.text()
    ada.picture("apply-entries")


def cover_competencies(ada):
    """She picks a training for each area, and checks it under each competency.  She takes the last area by keyboard."""
    ada.sees(f"1 of {COMPETENCIES}", "Reviewers look for each one")
    ada.press("Competencies")
    phone, areas = ada.variant, 8
    for place in range(1, areas + 1):
        ada.variant = dataclasses.replace(phone, keyboard=place == areas)
        ada.sees(f"Area {place} of {areas}")
        ada.choose(TRAININGS[place][0])
        if place == 1:
            ada.picture("apply-area-pick")
        ada.press("Continue")
        for competency in ada.driver.find_elements("css selector", "main fieldset"):
            ada.choose(TRAININGS[place][0], within=competency)
        if place == 1:
            ada.kinds_seen.clear()  # axe-core has not seen the second step
            ada.check()
            ada.picture("apply-area")
        ada.press("Save and continue")
    ada.variant = phone
    ada.sees("Your competencies are saved", f"{COMPETENCIES} of {COMPETENCIES}")


def enter_evidence(house, ada):
    enter(ada, "Education", {"Kind of degree": "Bachelor", "Title": "Bachelor of Invented Studies", "School": "Nowhere College",
                             "Day it was": "2015-05-15"})
    ada.press("Save")
    ada.picture("apply-degree")
    ada.press("My application")
    enter(ada, "Work", {"Job title": "Home visitor", "Employer": "Quince Hollow Visitors", "Kind of work": "Work with", "Was it paid": "Yes",
                        "First day": "2016-01-04", "Hours per week": "forty"})
    ada.toggle("Competencies that")
    ada.toggle("Theoretical")
    ada.activate(ada.driver.find_element("name", "competencies"))
    ada.kinds_seen.clear()  # the refused form is another page at the same address
    ada.press("Save")
    ada.picture("apply-entry")
    ada.fill("Hours per week", "40")
    with ada.offline():
        ada.press("Save")
    ada.reload()
    assert ada.text().count("Competencies named") == 1 and ada.text().count("Counts") == 1, ada.text()
    ada.press("My application")
    paste_trainings(ada)
    ada.press("My application")
    enter(ada, "Reflective supervision", {"Name of your": RATERS[0][0], "Their email": address_of(RATERS[0][0]),
                                          "First day": "2024-06-03", "Last day": "2025-12-01", "Hours in all": "30"})
    ada.press("Save")
    ada.sees("Counts")
    ada.press("My application")
    cover_competencies(ada)
    ada.press("Documents")
    transcript = pathlib.Path(house.system.state, "transcript.pdf")
    transcript.write_bytes(pdf(size=2_000_000))
    fill(ada, {"What is it": "Transcript", "File": str(transcript)})
    with ada.offline():
        ada.press("Save the document")
    ada.reload()
    ada.sees("Unofficial copy")
    ada.picture("apply-documents")
    ada.sees("Waiting for the coordinator")
    ada.press("Back to my application")


def ask_sign_and_pay(ada):
    ada.press("Reference raters")
    for name, role in RATERS:
        ada.press("Name a rater")
        fill(ada, {"Their full name": name, "Their email": address_of(name), "How they know": role})
        ada.choose("I waive")
        ada.picture("apply-rater")
        ada.press("Ask this rater")
    ada.picture("apply-raters")
    ada.press("My application")
    ada.press("Read and sign")
    ada.choose("Code of Ethics")
    ada.choose("agree")
    ada.picture("apply-sign")
    ada.press("Sign", ada.part("form.renew", "agree"))
    ada.press("Fees")
    ada.picture("apply-fees")
    ada.press("I have paid")
    ada.press("Membership")
    ada.press("I am a member")
    ada.picture("apply-waiting")


def address_of(name):
    return name.split()[0].lower() + "@work.example"


def confirm(robin, url):
    robin.open(url)
    robin.press("Ada Example is waiting")
    robin.picture("apply-notices")
    robin.press("Confirm or answer")
    for answer in "All that is owed", "They are a member", ".pdf is official":
        robin.choose(answer)
    robin.picture("apply-confirm")
    robin.press("Save")


def decide(robin, url):
    robin.open(url)
    robin.press("Ada Example")
    robin.press("Record a decision")
    robin.choose("Approve")
    robin.fill("Reason", "Complete.")
    robin.press("Continue")
    robin.press("Record it")


def main():
    with applications_house() as house, Browser(skip) as browser:
        coordinator = switch_on_own_pages(house.workspace, MASS)
        house.office.tell(*(house.office.event(kind, "person/sage", **data) for kind, data in (
            ("person.name.changed", {"displayName": RATERS[0][0]}), ("person.address.changed", {"email": address_of(RATERS[0][0])}),
            ("person.endorsement.verified", {"association": MASS, "category": "MHS", "ageLine": "IMH", "fromOn": "2020-01-01"}))))
        robin, ada = (Visitor(browser, Variant("phone", 390, javascript=False)) for _ in range(2))
        robin.open(coordinator.link())
        robin.press("Sign in")
        robin.clicks, today = 0, f"{house.workspace.url}/staff/{MASS}"
        start(house, ada)
        enter_evidence(house, ada)
        ask_sign_and_pay(ada)
        confirm(robin, today)
        house.pass_time("31m")  # Until then, one letter gathers all news.
        for (name, _), rater in zip(RATERS, application(1, "portal").raters):
            answer_form(house.link_of(address_of(name)), rater)
        ada.open(next(word for word in house.letter(EMAIL, "to submit it").split() if "/my/" in word))
        ada.press("Check and submit")
        ada.picture("apply-check")
        assert "without an entry" not in ada.text()
        ada.press("Submit my application")
        ada.sees("Your application is submitted")
        print(f"the applicant's pages: {ada.pages}")
        assert ada.pages <= MOST_PAGES
        decide(robin, today)
        house.pass_time()
        entry = next(word for word in house.letter(EMAIL, "/entry/").split() if "/entry/" in word)
        wait_until("the registry's entry", lambda: ada.open(entry) or "Ada Example" in ada.text())
        ada.sees("Ada Example", "Infant Family Specialist")
        ada.open(f"{house.system.http}/my/{MASS}?lang=es")
        ada.sees("Mis acreditaciones")
        ada.picture("apply-home")
        print(f"the coordinator's clicks: {robin.clicks}")


main()
