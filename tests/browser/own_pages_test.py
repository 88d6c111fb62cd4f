#!/usr/bin/python3
"""A coordinator says which record is her own and hands it over, and a former colleague is erased, in a real browser."""
from applications_house import MASS, applications_house
from journey import visitors


def answer_the_question(visitor, member, case):
    visitor.open(member.link())
    visitor.press("Sign in")
    visitor.picture("own-question")
    visitor.press("Do you hold an endorsement")
    visitor.picture("own-records")
    visitor.press("Yes, this is me")
    visitor.press("I have no other record")
    visitor.press("Applications")
    visitor.press(case.name)
    visitor.sees("This is your own application")
    visitor.picture("own-case")
    visitor.press("invite a stand-in")
    visitor.picture("own-invite")


def mind_the_staff(visitor, reviewer, former):
    visitor.press("Cancel")
    visitor.picture("own-staff")
    visitor.press(f"Own records of {reviewer.name}")
    visitor.picture("own-theirs")
    visitor.press("Cancel")
    visitor.press(f"Erase the account of {former.name}")
    visitor.fill("Reason", "They asked us to.")
    visitor.picture("own-erase")
    visitor.press("Erase the account")
    visitor.sees("We will erase the account in 30 minutes")


def ask_a_colleague(visitor, member, colleague):
    visitor.open(member.link())
    visitor.press("Sign in")
    visitor.press("Do you hold an endorsement")
    visitor.press("No, someone else")
    visitor.sees("Waiting for someone to confirm")
    visitor.picture("own-waiting")
    visitor.open(colleague.link())
    visitor.press("Sign in")
    visitor.press(f"{member.name} says that a record")
    visitor.picture("own-confirm")
    visitor.press("No, two people")
    visitor.sees("can now work on that record")


def main():
    with applications_house() as house:
        other = house.submitted("Lane Pattern")
        house.workspace.add("auditor", name="Ira Specimen")
        reviewer = house.workspace.add("reviewer", MASS, name=other.raters[0].name, person=other.person)
        house.workspace.add("reviewer", MASS, name=other.raters[1].name)
        for visitor, first in zip(visitors("an own case is handed over"), ("Noor", "Wren", "Sage", "Jules", "Quinn")):
            case = house.submitted(f"{first} Example")
            former = house.workspace.add("reviewer", MASS, name=f"{first} Former")
            house.system.doors.ctl("staff", "end", former.email, "--reason", "Moved away")
            coordinator = house.workspace.add("coordinator", MASS, name=case.name)
            answer_the_question(visitor, coordinator, case)
            mind_the_staff(visitor, reviewer, former)
            visitor.open(f"{house.workspace.url}{other.url}/reviewers")
            visitor.sees("Is this the same person as")
            visitor.picture("own-namesake")
            ask_a_colleague(visitor, house.workspace.add("auditor", MASS, name=other.name), coordinator)


main()
