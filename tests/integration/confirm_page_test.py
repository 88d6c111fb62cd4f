#!/usr/bin/python3
"""All that waits for the coordinator on one file is confirmed on one page, and the applicant gets one letter.  And Today."""
import re

import today_buttons
import wrong_entries
from applicant import Applicant
from story import answer_form, application
from applications_house import MASS, RULES, applications_house
from own_pages import switch_on_own_pages
from renewal_office import open_office, sees
from system import wait_until
from uploads import pdf

TODAY = f"/staff/{MASS}/today"
SAVE = "Save"


def applies(house, name, category="FS-IMH"):
    one = wrong_entries.applies(house, name, category)
    one.get(one.url + "/fees").submit("I have paid", note="Check 7")
    one.get(one.url).follow("Membership").submit("I am a member")
    return one


def answers(page, *values):
    """The radio buttons whose values begin so, each in another part."""
    chosen = {}
    for value in values:
        box = next(box.attributes for box in page.all("input") if box.attributes.get("type") == "radio"
                   and box.attributes["value"].startswith(value) and box.attributes["name"] not in chosen)
        chosen[box["name"]] = box["value"]
    return chosen


def letters_after(house, one, before):
    house.system.wait_quiet()
    house.pass_time("31m")
    house.system.wait_quiet()
    return [" ".join(letter.split()) for letter in house.letters(one.email) if letter not in before]


def five_parts_bring_one_letter(house, robin):
    ada = applies(house, "Ada Example")
    ada.add("education")
    ada.add("rsc")
    page = ada.get(ada.url + "/documents")
    page.submit("Save the document", what=re.search(r'value="(of:\w+)"', page.html)[1], file=("mine.pdf", pdf("Mine")))
    sees(robin.post(f"/staff/{MASS}/supervisor", name="Remy Instance", email="remy@work.example", category="MHS-IMH", fromOn="2015-01-01"), "Remy")
    ada.name_rater("Remy Instance", "remy@elsewhere.example")
    house.system.wait_quiet()
    page = sees(robin.get(TODAY).follow("Check"), "Fees", "Check 7", "Membership", "Open mine.pdf", "Supervisor Sage Sample", "Rater Remy Instance")
    before = house.letters(ada.email)
    sees(page.submit(SAVE), "Nothing was saved", status=422)
    chosen = answers(page, "confirm-fees", "confirm-membership", "official")
    official = next(name for name in chosen if name.startswith("degree-"))
    people = [box.attributes["id"] for box in page.all("fieldset") if box.attributes["id"].startswith("person-")]
    chosen |= dict(zip(people, ("confirm", "deny"), strict=True))
    kept = sees(page.submit(SAVE, **chosen), "Please give a reason", status=422)
    assert "Payment:" not in ada.get(ada.url + "/fees").text, "nothing is saved while a field is wrong"
    sees(kept.submit(SAVE, reason="On their registry."), "Saved: Fees; Membership; Transcript; Supervisor Sage Sample; Rater Remy Instance", "one email")
    house.system.wait_quiet()
    sees(kept.submit(SAVE, reason="On their registry."), "We did nothing twice")
    assert ada.get(ada.url + "/fees").text.count("Payment:") == 2
    assert "Unofficial" not in sees(robin.get(ada.staff_url), "Official transcript on file").text
    [letter] = letters_after(house, ada, before)
    for words in "your membership: now in order", "a transcript: now in order", "supervisor's endorsement: now in order", "registration fee", "processing fee", "Still missing":
        assert words in letter, (words, letter)
    assert "has everything" not in letter
    sees(robin.get(ada.staff_url + "/confirm"), "Nothing on this file waits")
    person = robin.get(ada.staff_url).follow("Their endorsement")
    for take_back, thing, stands, status in (
            (lambda: robin.post(ada.staff_url + "/do/unofficial", item=official.removeprefix("degree-")), "a transcript", "now with the coordinator", "With the coordinator"),
            (lambda: person.follow("Undo").submit("Undo"), "a supervisor's endorsement", "now with the coordinator", "With the coordinator"),
            (lambda: robin.post(ada.staff_url + "/do/membership", untilOn="2020-12-31", **{"sure-untilOn": "2020-12-31"}), "your membership", "no longer in order", "To do")):
        before, shown = house.letters(ada.email), ada.get(ada.url).text.count(status)
        take_back()
        [letter] = letters_after(house, ada, before)
        assert f"changed: - {thing}: our earlier confirmation no longer holds - {thing}: {stands} Still missing" in letter, letter
        assert ada.get(ada.url).text.count(status) == shown + 1
    for page in robin.get(TODAY), robin.get(ada.staff_url + "/confirm"):
        assert "They wrote" not in page.text and "They ask" not in page.text
    sees(robin.get(ada.staff_url), "recorded that a transcript is not official")
    page = robin.get(ada.staff_url + "/confirm")  # The transcript waits again, and would stay on Today.
    sees(page.submit(SAVE, **answers(page, "official", "deny")), "Saved: Transcript")


def takes_all_back(house, robin):
    cy = applies(house, "Cy Example")
    cy.add("education")
    page = cy.get(cy.url + "/documents")
    page.submit("Save the document", what=re.search(r'value="(of:\w+)"', page.html)[1], file=("mine.pdf", pdf("Mine")))
    house.system.wait_quiet()
    before = house.letters(cy.email)
    page = robin.get(cy.staff_url + "/confirm")
    sees(page.submit(SAVE, **answers(page, "confirm-fees", "official")), "Saved: Fees; Transcript")
    sees(page.follow("A payment").submit("The transcript is not official"), "Unofficial transcript on file")
    for _ in range(2):
        page.follow("A payment").follow("Correct: Payment").submit("Take it out", reason="A slip.")
    assert letters_after(house, cy, before) == []
    page = sees(robin.get(cy.staff_url + "/confirm"), "They say that they have paid", "mine.pdf is official")
    return cy, page


def a_degree_that_comes_back_needs_a_look(house, robin, cy, page):
    page.submit(SAVE, **answers(page, "confirm-fees", "confirm-membership", "official"))
    page.follow("A payment").follow("Correct").submit("Take it out", reason="A slip.")
    cy.get(cy.url + "/entries?of=education").follow("Put it back").submit("Save")
    assert "Official copy is here" not in cy.get(cy.url + "/documents").text
    page = sees(robin.get(cy.staff_url + "/confirm"), "mine.pdf is official")
    page.submit(SAVE, **answers(page, "official"))


def the_letter_gives_the_answer(house, robin):
    di = applies(house, "Di Example")
    di.add("rsc")
    for name in "Al Madeup", "Bo Madeup", "Cam Madeup":
        di.name_rater(name, name.split()[0].lower() + "@work.example")
    house.system.wait_quiet()
    before = house.letters(di.email)
    page = robin.get(di.staff_url + "/confirm")
    page.submit(SAVE, **answers(page, "confirm-fees", "confirm-membership", "deny"))
    [letter] = letters_after(house, di, before)
    for words in "supervisor's endorsement: we could not confirm", "more hours of reflective supervision", "the raters whom you named":
        assert words in letter, (words, letter)
    for words in "count yet", "coordinator confirms it", "more ratings":
        assert words not in letter + sees(di.get(di.url + "/entries?of=rsc"), "could not confirm").text, (words, letter)


def the_file_gives_the_same_answer(house, robin):
    eve = Applicant(house, "eve@home.example").sign_in()
    eve.start("Eve Example", "FS-IMH")
    eve.add("rsc")
    house.system.wait_quiet()
    before = house.letters(eve.email)
    form = robin.get(eve.staff_url + "/confirm").follow("Vet Sage")
    form.follow("Answer that you cannot").submit("I cannot confirm it")
    [letter] = letters_after(house, eve, before)
    assert "supervisor's endorsement: we could not confirm" in letter, letter
    before = house.letters(eve.email)
    robin.get(form.path).submit("Confirm the endorsement", reason="Found after all.")
    [letter] = letters_after(house, eve, before)
    assert "supervisor's endorsement: now in order" in letter and "hours of reflective supervision" not in letter, letter


def an_endorsement_that_covers_a_part_names_the_remedy(house, robin):
    fay = Applicant(house, "fay@home.example").sign_in()
    fay.start("Fay Example", "FS-IMH")
    assert len(options := [one.text for one in fay.get(fay.url + "/entry?of=rsc").all("option")]) == len(set(options)), options
    fay.add("rsc", providerName="Pat Partial", providerEmail="pat@work.example", fromOn="2025-03-01", hoursHundredths="44")
    fay.name_rater("Pat Partial", "pat@work.example")
    answer_form(house.link_of("pat@work.example"), application(1, "portal").raters[0])
    house.system.wait_quiet()
    before = house.letters(fay.email)
    form = robin.get(fay.staff_url + "/confirm").follow("Vet Pat")
    form.submit("Confirm the endorsement", fromOn="2025-06-01", reason="On their registry.")
    [letter] = letters_after(house, fay, before)
    remedy = "covers only June 1, 2025 through December 1, 2025. Use Change"
    for words in "supervisor's endorsement: we could not confirm", "rater's endorsement: now in order", "you have 0 of", remedy:
        assert words in letter, (words, letter)
    assert "do not need to do anything" not in letter and "Fay Example" not in robin.get(TODAY).text
    entries = sees(fay.get(fay.url + "/entries?of=rsc"), remedy)
    before = house.letters(fay.email)
    robin.get(form.path).follow("Answer that you cannot").submit("I cannot confirm it")
    assert letters_after(house, fay, before) == [], "nothing has changed, and the rater still counts"
    entries.follow("Change").submit("Save", fromOn="2025-06-01", hoursHundredths="30")
    sees(fay.get(fay.url + "/entries?of=rsc"), "Counts")


def a_refusal_says_what_was_saved(house, robin):
    """And a payment that is taken out in time is in no letter."""
    bea = applies(house, "Bea Example")
    bea.get(bea.home + "?lang=es")
    bea.post(bea.home + "/details", name="Bea Example", region="MA")
    page = robin.get(bea.staff_url + "/confirm")
    assert "Transcript" not in page.text and "Reason" not in page.text
    house.system.wait_quiet()
    before = house.letters(bea.email)
    wrong = {"about_membership-confirm-membership-boughtOn": "2020-05-10", "sure-about_membership-confirm-membership-boughtOn": "2020-05-10"}
    assert "Saved" not in sees(page.submit(SAVE, **answers(page, "confirm-membership"), **wrong), "membership ended on", status=422).text
    page = robin.get(bea.staff_url + "/confirm")
    page = sees(page.submit(SAVE, **answers(page, "confirm-fees", "confirm-membership"), **wrong), "stopped at “Membership”", "Saved: Fees.", "membership ended on", status=422)
    assert "about_fees" not in page.fields(SAVE)
    sees(page.submit(SAVE, about_membership="answer", **{"about_membership-answer-note": "Not on our list."}), "Saved: Membership.")
    page.follow("A payment").follow("Correct").submit("Take it out", reason="A slip.")
    [letter] = letters_after(house, bea, before)
    assert letter.count("Pago:") == 1 and "su mensaje" in letter and "su membresía:" not in letter.split("Guarde")[0], letter
    return bea


def today_names_each_person_once(house, robin, bea):
    bea.get(bea.home + "?lang=en")
    for category in "FA-IMH", "MHS-IMH":
        bea.start("Bea Example", category)
        bea.get(bea.url + "/fees").submit("I have paid")
    today = wait_until("three lines, one for the payment that was taken out", lambda: (page := robin.get(TODAY)).text.count("is waiting for your confirmation") == 3 and page)
    assert sees(today, "The same person is waiting").text.count("Bea Example") == 1
    today_buttons.check(today)


def one_late_payer_moves_no_date(office):
    office.endorse(office.row("Lou Example"), *([*office.row(name)[:-1], f"{office.year + 1}-12-31"] for name in ("Ann Sample", "Cy Madeup")))
    form = office.get(f"/renewals/extend?person={office.id_of('Lou Example')}")
    sees(form.submit("Give", until=f"{office.year + 1}-03-15", reason="Ill."), "more time")
    office.system.wait_quiet()
    sees(office.get("/renewals"), f"The next renewal is due by December 31, {office.year}.")
    today_buttons.check(sees(office.get("/today"), f"Renewal is due December 31, {office.year}"))


def main():
    with open_office() as office:
        one_late_payer_moves_no_date(office)
    lasting = ["decided_by = coordinator", f"draft_expiry_days = {wrong_entries.DRAFT_DAYS}"]
    with applications_house(editions=RULES | {MASS: lasting}) as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        five_parts_bring_one_letter(house, robin)
        a_degree_that_comes_back_needs_a_look(house, robin, *takes_all_back(house, robin))
        the_letter_gives_the_answer(house, robin)
        the_file_gives_the_same_answer(house, robin)
        an_endorsement_that_covers_a_part_names_the_remedy(house, robin)
        today_names_each_person_once(house, robin, a_refusal_says_what_was_saved(house, robin))
        wrong_entries.run(house, robin)


if __name__ == "__main__":
    main()
