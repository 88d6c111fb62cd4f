#!/usr/bin/python3
"""A reviewer reads a file with 36 trainings in two rounds, in a real browser."""
import itertools
import re

from applications_house import MASS, applications_house
from journey import visitors
from story import answer_form
from system import wait_until
from uploads import pdf, photo, upload

MOST_WORDS = 600
ASKED = "Please show us more training in the law, and in the rules of your agency."


def training(house, number, competencies, **changes):
    return {"entryId": f"more-{number}", "topic": "TRAINING_IMH", "hoursHundredths": 200, "replaces": True,
            "completedOn": house.office.day(-20 - number * 7 % 32 * 30), "title": f"Listening to Families, Part {number}",
            "presenter": "Example Training Institute", "format": "TRAINING_SINGLE", "competencies": competencies,
            "description": "We watched films of babies at play, and talked about what we saw."} | changes


def send(house, case, *trainings):
    house.office.tell(*(case.event("application.training.added", one) for one in trainings))


def full_file(house, name):
    """Returns the case and its 32 trainings beyond the usual 4.  They name every competency."""
    case = house.draft(name)
    codes = [item["code"] for item in house.office.door.get(f"/v1/applications/{case.id}/competencies").json["items"]]
    trainings = [training(house, number, [codes[number % len(codes)]]) for number in range(32)]
    send(house, case, *trainings)
    for document, content, name, entry in ("d-1", photo(), "transcript.png", "edu-1"), ("d-2", pdf(), "certificate.pdf", "more-0"):
        kind = "TRANSCRIPT" if entry == "edu-1" else "CERTIFICATE"
        assert upload(house.office.door, f"applications/{case.id}", document, content, name,
                      f"kind=DOCUMENT_{kind}&entryId={entry}").status < 300
    for rater in case.raters:
        answer_form(house.link_of(rater.email), rater)
    house.system.wait_quiet()
    house.office.tell(*case.submission())
    return case, trainings


def read(visitor, house, case, name):
    visitor.kinds_seen.clear()  # axe-core looks at both rounds
    visitor.open(house.workspace.url + case.review_url)
    visitor.picture(f"review-{name}")
    visitor.sees("Entries name 22 of 22")
    words = visitor.driver.find_element("tag name", "main").get_property("innerText").split()
    print(f"{len(words)} words are in sight in the {name} round", flush=True)
    assert len(words) <= MOST_WORDS, " ".join(words)
    whole = visitor.driver.find_element("tag name", "main").get_property("textContent")
    assert not re.findall(r"[A-Z]+_[A-Z]+|\bmore-\d|\bedu-1|growing-up", whole)


def first_round(visitor, house, case, robin):
    read(visitor, house, case, "first")
    assert "Since the last round" not in visitor.text() and "New" not in visitor.text()
    rows = visitor.part("section", "36 entries").find_elements("css selector", "tbody tr")
    assert [row.get_attribute("id") for row in rows[:4]] == [f"entry-more-{number}" for number in (0, 23, 14, 5)]
    image, = visitor.driver.find_elements("css selector", "main img")
    visitor.driver.execute_script("arguments[0].scrollIntoView()", image)
    wait_until("the photo", lambda: image.get_property("naturalWidth") == 900)
    visitor.toggle("Reflection", visitor.part("section", "Check those"))
    visitor.choose("All met: Reflection")
    visitor.toggle("Reflection", visitor.part("section", "Check those"))
    visitor.choose("Ask for more information")
    visitor.fill("Your reasons", "Little on the law.")
    visitor.press("Save for later")
    visitor.press("Continue")
    assert re.search(r"Reflection (\d) of \1 checked", visitor.text()) and visitor.value("Your reasons") == "Little on the law."
    visitor.press("Send my review")
    robin.get(case.url + "/decision").submit("Continue", decision="more", words=ASKED, reason="Agreed").submit("Record it")
    house.pass_time()


def second_round(visitor, house, case, trainings, robin):
    send(house, case, *(training(house, number, trainings[0]["competencies"]) for number in (40, 41, 42)),
         trainings[9] | {"hoursHundredths": 300}, trainings[10] | {"title": "A Better Title"},
         trainings[11] | {"competencies": trainings[0]["competencies"] + trainings[11]["competencies"]},
         trainings[12] | {"hoursHundredths": 900}, trainings[12])
    house.office.tell(case.event("application.entry.withdrawn", {"entryId": "more-31"}))
    upload(house.office.door, f"applications/{case.id}", "d-3", pdf("Another"), "license.pdf", "kind=DOCUMENT_LICENSE")
    assert robin.post(case.url + "/documents/d-2/remove").status == 200
    house.office.tell(*case.submission())
    read(visitor, house, case, "second")
    visitor.sees(ASKED, "Training: 3 new, 2 changed, 1 removed", "Competencies: 2 with different entries", "Documents: 1 new, 1 removed",
                 "Part 40 New", "Part 9 Changed", "was 2", "A Better Title Changed", "Part 31 Removed", "license.pdf New", "Certificate Removed")
    assert "certificate.pdf" not in visitor.driver.page_source, "a reviewer does not learn a removed document's name"
    assert re.search(r"Reflection (\d) of \1 checked", visitor.text()), "the checks of the first round are kept"


def outlines(house, case):
    keys = house.system.redis("keys", f"*:details:{case.id}").split()
    return house.system.redis("hget", keys[0], "reviewed").strip() if keys else ""


def erase(house, case):
    assert outlines(house, case) and "more-0" not in outlines(house, case), "the outline is sealed"
    house.office.tell(case.event("person.erasure.requested", {"requestedOn": house.office.day(0)}, f"person/{case.person}"))
    wait_until("the outline to go", lambda: not outlines(house, case))


def main():
    with applications_house() as house:
        house.numbers = itertools.count(11, 10)  # these apply as Infant Family Specialists
        robin = house.workspace.add("coordinator", MASS)
        rita, other = (house.workspace.add("reviewer", MASS, name=name) for name in ("Rita Specimen", "Ron Placeholder"))
        for visitor, first in zip(visitors("a file is reviewed twice"), ("Marisol", "Wren", "Sage", "Jules", "Quinn")):
            case, trainings = full_file(house, f"{first} Example")
            robin.get(case.url + "/reviewers").submit("Assign", reviewer=[rita.person])
            assert other.get(case.review_url + "/documents/d-1").status == 404
            visitor.open(rita.link())
            visitor.press("Sign in")
            first_round(visitor, house, case, robin)
            second_round(visitor, house, case, trainings, robin)
            erase(house, case)


main()
