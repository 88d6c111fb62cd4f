#!/usr/bin/python3
"""A file from its assignment to a decision that is taken back, an application on paper, and an advisor, in a real browser."""
import pathlib
import tempfile

from applications_house import MASS, applications_house
from journey import visitors
from uploads import pdf


def sign_in(visitor, member):
    visitor.open(member.link())
    visitor.press("Sign in")


def assign(visitor, case, reviewer):
    visitor.press("Applications")
    visitor.picture("files-list")
    visitor.choose(f"Choose {case.name}")
    visitor.press("Assign a reviewer")
    visitor.choose(reviewer.name)
    visitor.press("Continue")
    visitor.picture("files-bulk")
    visitor.press(f"Assign {reviewer.name}")
    visitor.sees("1 of 1 went through")


def add_transcript(visitor, case):
    visitor.open(visitor.driver.current_url.split("/staff")[0] + case.url)
    visitor.press("Add or remove a document")
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, "Example State University transcript.pdf")
        file.write_bytes(pdf(size=300000))
        visitor.fill("File", str(file))
        visitor.fill("What is it?", "Transcript")
        visitor.fill("Which entry", "Master of Arts")
        visitor.choose("official transcript")
        visitor.press("Save the document")
    visitor.sees("on file as official", file.name)
    visitor.picture("files-documents")


def review(visitor, case):
    visitor.picture("files-mine")
    visitor.press(case.name)
    visitor.sees("University transcript.pdf Official")
    visitor.choose("Ask for more information")
    visitor.fill("Your reasons", "I would ask for one more voice on keeping appointments.")
    visitor.toggle("Reflection", visitor.part("section", "Check those"))
    visitor.choose("All met: Reflection")
    visitor.picture("files-review")
    visitor.press("Send my review")
    visitor.sees("Your review is in")


def ask_for_more_and_take_it_back(visitor, case):
    visitor.picture("files-today")
    visitor.press(f"{case.name} waits for your decision")
    visitor.sees("does not recommend the applicant", "one more voice", "without an entry")
    visitor.press("Edit: What babies tell us")
    visitor.fill("Presenter or sponsor", "Dr. Sam Sample")
    visitor.picture("files-edit")
    visitor.press("Save the changes")
    visitor.toggle("What babies tell us")
    visitor.sees("Presenter or sponsor: Dr. Sam Sample")
    visitor.open(visitor.driver.current_url.split("/enter")[0])
    visitor.press("Record a decision")
    visitor.choose("Ask for more information")
    visitor.fill("What should the applicant do?", "Please name one more colleague.\nAnyone since June will do.")
    visitor.press("Continue")
    visitor.sees("Please give a reason")
    visitor.fill("Reason", "A fourth rating settles it.")
    visitor.picture("files-decision")
    visitor.press("Continue")
    visitor.sees(f"Dear {case.name}", "Anyone since June will do.")
    visitor.picture("files-check")
    visitor.press("Record it and send the email")
    visitor.picture("files-file")
    visitor.press("Undo")
    visitor.sees("Undone.")


def look_around(visitor, case):
    for link, picture in (("Add or replace a rater", "raters"), ("Change the reviewers", "reviewers"),
                          ("Correct an entry", "exceptions")):
        visitor.press(link)
        visitor.picture(f"files-{picture}")
        visitor.press(case.name)


def advise(visitor, house, robin, ada, draft):
    visitor.open(f"{house.workspace.url}{draft.url}")
    visitor.press("Assign an advisor")
    visitor.fill("An advisor with an account", ada.name)
    visitor.picture("files-advisor")
    visitor.press("Assign the advisor")
    sign_in(visitor, ada)
    visitor.picture("files-advising")
    visitor.press(draft.name)
    visitor.fill("Training", "Please add a training on how babies grow.")
    visitor.press("Save my comments")
    visitor.sees("We email new comments")
    visitor.picture("files-advice")
    sign_in(visitor, robin)
    visitor.open(f"{house.workspace.url}{draft.url}")
    visitor.sees("a training on how babies grow")
    visitor.picture("files-advised")


def enter_on_paper(visitor, name):
    visitor.press("Applications")
    visitor.press("Enter an application")
    visitor.fill("Name of the applicant", name)
    visitor.fill("Endorsement", "Infant Family Associate")
    visitor.picture("files-paper")
    visitor.press("Open the file")
    visitor.press("Payment")
    visitor.fill("Fee", "Registration fee")
    visitor.fill("Amount", "25")
    visitor.press("Save the payment")
    visitor.sees("$25 for the registration fee")
    visitor.picture("files-enter")


def main():
    with applications_house() as house:
        robin = house.workspace.add("coordinator", MASS)
        kai = house.workspace.add("reviewer", MASS, name="Kai Template")
        ada = house.workspace.add("advisor", MASS, name="Ada Fixture")
        for visitor, first in zip(visitors("a file is decided"), ("Noor", "Wren", "Sage", "Jules", "Quinn", "Vale")):
            case = house.submitted(f"{first} Example", against=True)
            sign_in(visitor, robin)
            assign(visitor, case, kai)
            add_transcript(visitor, case)
            sign_in(visitor, kai)
            review(visitor, case)
            sign_in(visitor, robin)
            ask_for_more_and_take_it_back(visitor, case)
            look_around(visitor, case)
            enter_on_paper(visitor, f"{first} Ficción")
            advise(visitor, house, robin, ada, house.draft(f"{first} Pattern"))


main()
