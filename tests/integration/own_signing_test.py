#!/usr/bin/python3
"""Applicants read an association's own Code of Ethics and agreement, and each signature stays with its text."""
import pathlib
import re

import materials
from applicant import Applicant
from applications_house import MASS, VIRGINIA, applications_house
from own_pages import switch_on_own_pages
from renewal_office import sees
from story import go_to_renewal_season

SAMPLE = "What I enter in this application"
CODE = "# Visits\n\n4. We knock.\n  a) Softly.\n\n" + "- We listen to the \"youngest\" & wait for an answer, however long.\n" * 470 + "\nThe end.\n"
SPANISH = "# Visitas\n\n4. Tocamos.\n  a) Suave.\n\n" + "- Escuchamos.\n" * 470 + "\nEl fin.\n"


def applicant(house, name, language="en"):
    person = Applicant(house, f"{name}@home.example").sign_in()
    person.get(f"{person.home}?lang={language}")
    person.start(f"{name.title()} Example", "FS-IMH")
    return person


def signing(person):
    return person.get(person.url + "/sign")


def boxes(page):
    return {box.attributes["name"]: box.attributes["value"] for box in page.all("input") if box.attributes.get("type") == "checkbox"}


def rules(house, association=MASS):
    return house.office.door.get(f"/v1/associations/{association}/requirements").json


def an_own_file_replaces_the_sample(house):
    ada, bea = applicant(house, "ada"), applicant(house, "bea")
    older = sees(signing(bea), SAMPLE, "invented sample")
    assert rules(house)["agreement"]["sample"] and rules(house)["ethics"]["sample"]
    house.letter(ada.email, "invented sample")
    sees(signing(ada).submit("Sign", **boxes(older)), "signature is saved")
    pathlib.Path(house.system.state, "own", "ethics", f"{MASS}.agreement").write_text("Version: a2\nTitle: Our Terms\n\n1.\tI pay on time.\n")
    house.system.doors.ctl("policy", "reload")
    for value in "yes", boxes(older)["agreement"]:
        page = sees(older.submit("Sign", **boxes(older) | {"agreement": value}), "agreement has changed", "1. I pay on time", status=422)
    sees(page.submit("Sign", **boxes(page)), "signature is saved")
    assert rules(house)["agreement"] == {"version": "a2", "title": "Our Terms", "url": f"/agreement/{MASS}"}
    assert "invented sample" not in sees(ada.get(f"/agreement/{MASS}"), "I pay on time", "Version a2").text
    sees(ada.get(rules(house, VIRGINIA)["agreement"]["url"]), SAMPLE)
    return ada, bea


def a_published_code_is_shown_whole(house, robin):
    version = materials.publish(robin, MASS, "ethics", title="Our Promise", outline=CODE, spanishTitle="Promesa", spanish=SPANISH)
    materials.publish(robin, MASS, "agreement", title="New Terms", outline="1. I call back.")
    house.pass_time("2m")
    day = "{0:%B} {0.day}, {0.year}".format(house.office.today())
    cy, dia = applicant(house, "cy"), applicant(house, "dia", "es")
    for page in signing(cy), sees(cy.get(f"/ethics/{MASS}"), f"Version 1 ({day})"):
        assert version not in sees(page, "4. We knock. a) Softly.", "The end.").text and ">Visits</h" in page.html
    sees(signing(dia), "Visitas", "I call back"), sees(dia.get(f"/ethics/{MASS}"), "Visitas", "Versión 1 (")
    assert f"version 1 ({day})" in house.letter(cy.email, "The end.")
    assert "inglés" not in house.letter(dia.email, "El fin.")
    assert any(re.search(r">\s*Visits\s*</h2>", letter.get_body(("html",)).get_content()) for letter in house.relay.messages())
    sees(robin.get(f"/staff/{MASS}/more/emails/application-ethics/en"), "The end.")
    return cy


def a_paper_signature_has_the_version_in_force(house, robin, cy):
    robin.post(cy.staff_url + "/do/agreement", signedOn=house.office.day(0))
    robin.post(cy.staff_url + "/do/ethics", signedOn=house.office.day(-3))
    page = sees(signing(cy), "I call back", "cannot show the version that you signed")
    assert "We knock" not in page.text, "the paper is older than that text"
    sees(page.follow("Read the current Code"), "We knock")
    assert rules(house)["agreement"]["version"] not in robin.get(cy.staff_url).text


def a_renewal_shows_the_code(house):
    eve, event = Applicant(house, "eve@home.example"), house.office.event
    house.office.tell(event("person.name.changed", "person/eve", displayName="Eve Example"),
                      event("person.address.changed", "person/eve", email=eve.email),
                      event("standing.imported", "person/eve", association=MASS, category="FA", ageLine="IMH", endorsedOn="2020-06-15",
                            renewedUntilOn="2035-12-31", importId="i-1"),
                      event("standing.import.released", "person/eve", association=MASS, importId="i-1"))
    page = sees(eve.sign_in().get(eve.home).follow("Renew"), "4. We knock.")
    assert "inglés" not in sees(eve.get(page.path + "?lang=es"), "Visitas").text
    assert "We knock" not in sees(eve.get(page.path + "?lang=en").submit("Send", **boxes(page))).text, "it is signed"


def a_correction_of_the_same_day_has_another_name(house, robin):
    materials.publish(robin, MASS, "ethics", title="Our Promise", outline="We knock twice.")
    house.pass_time("2m")
    fay = applicant(house, "fay")
    sees(fay.get(f"/ethics/{MASS}"), "Version 2 (")
    assert "version 2 (" in house.letter(fay.email, "We knock twice.")


def main():
    editions = {MASS: ["decided_by = coordinator", "agreement = true", "code_of_ethics = true", "renewal_ethics = true"]}
    with applications_house(editions=editions) as house:
        go_to_renewal_season(house.system)
        robin = switch_on_own_pages(house.workspace, MASS)
        ada, bea = an_own_file_replaces_the_sample(house)
        cy = a_published_code_is_shown_whole(house, robin)
        for person, words in (ada, SAMPLE), (bea, "I pay on time"):
            assert not boxes(sees(signing(person), words, "Families trust us")), "nobody signs again"
        a_paper_signature_has_the_version_in_force(house, robin, cy)
        house.submitted("Portal Specimen")  # Its portal sends old versions.
        a_renewal_shows_the_code(house)
        a_correction_of_the_same_day_has_another_name(house, robin)


main()
