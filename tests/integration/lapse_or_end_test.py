#!/usr/bin/python3
"""Only a lapse opens the short way back, an application for reinstatement.  Every other end needs a full application."""
import datetime
import itertools

from association import Association
from system import System

HERE = "VAIMH"
NUMBERS = itertools.count()


def tell(office, kind, subject, /, **data):
    office.tell(event := office.event(kind, subject, **data))
    assert not office.answer(event).startswith("refused"), (kind, office.answer(event))


def endorse(office, person, due, category="MHS"):
    subject = f"person/{person}"
    tell(office, "person.name.changed", subject, displayName=f"{person.title()} Invented")
    tell(office, "person.address.changed", subject, email=f"{person}@home.example")
    tell(office, "membership.verified", subject, association=HERE, untilOn=office.day(4000))
    tell(office, "standing.imported", subject, association=HERE, category=category, ageLine="IMH", endorsedOn="2015-06-15",
         renewedUntilOn=due, importId="list")
    tell(office, "standing.import.released", subject, association=HERE, importId="list")


def register(office, person, category, **more):
    """Returns the application and the requirements that it lacks."""
    application = f"a{next(NUMBERS)}"
    tell(office, "application.registered", f"application/{application}", association=HERE, personId=person, category=category,
         ageLine="IMH", registeredOn=office.day(), **more)
    office.system.wait_quiet()
    return application, [row["requirement"] for row in office.door.get(f"/v1/applications/{application}").json["requirements"] if not row["met"]]


def submit(office, application):
    """Returns the number of reviewers, once they can decide."""
    tell(office, "application.submitted", f"application/{application}", submittedOn=office.day())
    review = office.door.get(f"/v1/associations/{HERE}/requirements").json["review"]
    if review["opensOn"] > office.day():
        office.advance_to(datetime.date.fromisoformat(review["opensOn"]))
    return review["reviewers"]


def approve(office, application, assigns=True):
    subject = f"application/{application}"
    for reviewer in (f"reviewer{number}" for number in range(submit(office, application))):
        tell(office, "reviewer.enrolled", f"person/{reviewer}", association=HERE, category="ERS", ageLine="IMH")
        if assigns:
            tell(office, "application.reviewer.assigned", subject, reviewerId=reviewer)
        tell(office, "application.decision.recorded", subject, reviewerId=reviewer, decision="DECISION_APPROVE", decidedOn=office.day())
    office.advance_to(office.today() + datetime.timedelta(days=2))


def register_without_training(office, person):
    application, lacking = register(office, person, "ERS")
    for requirement in set(lacking) - {"training"}:
        tell(office, "application.exception.granted", f"application/{application}", exceptionId=requirement, requirement=requirement,
             reason="Invented", decidedBy="coordinator")
    return application


def grant_emerging(office, person):
    approve(office, application := register_without_training(office, person))
    assert office.door.get(f"/v1/applications/{application}").json["state"] == "emerging"
    return application


def main():
    with System() as system:
        office = Association(system, HERE, "portal")
        for person in "lapsed", "archived", "emerging":
            endorse(office, person, f"{office.today().year + 1}-12-31")
        grant_emerging(office, "emerging")
        tell(office, "standing.category.archived", "person/archived", association=HERE, category="MHS", ageLine="IMH")
        office.advance_to(office.today() + datetime.timedelta(days=800))
        may_return = {person: "lapsed" not in register(office, person, category, returning=True)[1]
                      for person, category in (("lapsed", "MHS"), ("archived", "MHS"), ("emerging", "ERS"))}
        assert may_return == {"lapsed": True, "archived": False, "emerging": False}, may_return


if __name__ == "__main__":
    main()
