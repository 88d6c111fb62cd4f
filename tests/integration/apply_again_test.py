#!/usr/bin/python3
"""A second application starts with what the first one has, and letters follow the page's language and name raters as typed."""
import pathlib
import re

from applicant import Applicant
from apply_golden_test import people_in, waive_all_and_approve
from applications_house import MASS, RULES, applications_house
from own_pages import switch_on_own_pages
from renewal_office import HEADINGS, as_csv, sees
from story import answer_form, application

TYPED = {
    "education": {"fieldOfStudy": "Naps", "licenseState": "MA", "licenseNumber": "X-1", "description": "Two courses",
                  "competencies": ["safe-visits"]},
    "work": {"town": "Finchley", "kind": "WORK_INTERNSHIP", "hoursPerWeek": "37.5", "agesServed": "0 to 3", "supervisorName": "Ike Sample",
             "untilOn": "2017-01-04"},
    "rsc": {"providerName": "Olga Faraway", "providerEmail": "olga@work.example", "frequency": "Weekly", "group": "yes", "aboutGivenRsc": "yes"}}


def entries(person, of):
    person.house.system.wait_quiet()
    return person.get(f"{person.url}/entries?of={of}")


def as_typed(person, of):
    fields = entries(person, of).follow("Change:").fields("Save")
    return {name: value for name, value in fields.items() if name not in ("form-token", "seen-fields")}


def copies_are_whole_and_single(house, bea, robin):
    bea.start("Bea Example", "FS-IMH")
    for of, fields in TYPED.items():
        sees(bea.add(of, **fields), "Your entry is saved")
    first = {of: as_typed(bea, of) for of in TYPED}
    robin.get(bea.staff_url).follow("Confirm the provider").submit("Confirm the endorsement", fromOn="2015-01-01", reason="Seen on her registry")
    bea.add("training", title="Only a training"), bea.add("work", title="Removed job", kind="WORK_LEADERSHIP").submit("Remove: Removed job")
    house.pass_time("1d")
    robin.sign_in()
    sees(bea.sign_in().start("Bea Example", "MHS-IMH"), "Each section offers")
    for of in TYPED:
        page = sees(entries(bea, of), "entered elsewhere: 1")
        for _ in range(2):
            saved = sees(page.submit("Add:"), "Change")
        assert "entered elsewhere" not in saved.text and saved.text.count("Remove :") == 1, saved.text
        assert as_typed(bea, of) == first[of], of
    assert "coordinator" not in entries(bea, "rsc").text.partition("My entries")[2].partition("Remove")[0], "her supervisor is confirmed"
    entries(bea, "work").follow("Change:").submit("Save", employer="Renamed Visitors")


def what_is_typed_again_is_not_doubled(bea):
    bea.start("Bea Example", "FA-IMH")
    assert "Quince Hollow" not in sees(entries(bea, "work"), "entered elsewhere: 1", "Renamed Visitors").text, "the newer one is offered"
    assert "entered elsewhere" not in bea.add("education", title="BACHELOR of invented studies!").text
    sees(bea.add("rsc", providerName="Dr. O. Faraway", fromOn="2025-01-06", hoursHundredths="12"), "You have an entry like this one")
    sees(bea.post(bea.url + "/known", of="rsc", add="all"), "nothing new")
    assert "like this one" not in sees(bea.add("work", kind="WORK_INTERNSHIP", fromOn="2017-01-05"), "entered elsewhere: 1").text


def nothing_comes_from_others(house, bea):
    """Cy has Bea's supervisor, who then asks to be forgotten."""
    cy = Applicant(house, "cy@home.example").sign_in()
    assert "Each section offers" not in cy.start("Cy Example", "FS-IMH").text
    hers = entries(bea, "work").fields("Add:")["add"]
    sees(cy.post(cy.url + "/known", of="work", add=hers), "nothing new", "Nothing is entered")
    alone = people_in(house, cy)
    cy.add("rsc", providerName="Gil Gone"), cy.add("work")
    house.system.doors.ctl("people", "erase", *people_in(house, cy) - alone, "--association", MASS, "--reason", "Asked", "--yes")
    house.pass_time("31m")
    cy.start("Cy Example", "MHS-IMH")
    sees(entries(cy, "work"), "If this work has ended since")
    assert "entered elsewhere" not in entries(cy, "rsc").text


def letters_follow_the_page(house, bea):
    news = "le escribiremos en español"
    sees(bea.get(bea.url + "?lang=es"), news)
    assert news not in bea.get(bea.url).text, "it is said once"
    bea.post(bea.url + "/withdraw")
    house.letter(bea.email, "Su solicitud fue retirada")
    laptop = Applicant(house, bea.email).sign_in()
    sees(laptop.page, "Mis solicitudes")
    laptop.start("Bea Example", "FA-IMH")
    house.letter(bea.email, "Su solicitud de acreditación está abierta")
    sees(laptop.get(laptop.home + "?lang=en"), "we will write to you in English")
    laptop.post(laptop.url + "/withdraw")
    house.letter(bea.email, "application was withdrawn")


def a_renewal_has_their_language(mia):
    link = mia.sign_in().get(mia.home).follow("Renewal and hours").path
    sees(Applicant(mia.house, "phone").get(link + "?lang=es"), "le escribiremos en español")
    assert '<html lang="es">' in Applicant(mia.house, "laptop").get(link).html
    sees(Applicant(mia.house, "laptop").get(link + "?lang=en"), "we will write to you in English")


def more_time_reopens_with_every_guard(house, robin):
    """An expired application meets what a withdrawn one meets: a second application, and a request for reinstatement."""
    base, day = f"/staff/{MASS}", house.office.day
    lapsed = as_csv([*HEADINGS, "Status"], ["Odo Twoways", "odo@home.example", "IFS", "2019-05-20", f"{house.office.today().year - 2}-12-31", "Lapsed"])
    robin.get(base + "/import").submit("Start", file=("list.csv", lapsed)).submit("Import").follow("Release").submit("Release")
    person = robin.get(base + "/people").follow("Odo Twoways").path

    def open_file(**fields):
        return sees(robin.get(f"{base}/paper?person={person.split('/')[-1]}").submit("Open the file", **fields)).path.removesuffix("/enter")

    def extend(file, days=30, **fields):
        return robin.get(file + "/do/extend").submit("Give more time", untilOn=day(days), reason="Was ill.", **fields)

    first, a_return = open_file(category="FA-IMH"), open_file(category="FS-IMH", returning="yes")
    house.pass_time("380d")
    robin.sign_in()
    for file in first, a_return:
        sees(robin.get(file), "Reopen with more time")
    sees(robin.get(person).follow("Enter a reinstatement").submit("Save", ethics="yes"))
    sees(extend(a_return), "so they need no application", status=422)
    second = open_file(category="FA-IMH")
    sees(extend(first), "already have an open application", second.split("/")[-1], "Keep both open", status=422)
    for file in first, a_return:
        sees(robin.get(file), "This application expired")
    sees(extend(first, second="yes"), "Gave more time")
    sees(extend(first, days=60), "Gave more time")  # It is open now, so this reopens nothing.


def she_hears_of_raters_by_the_names_she_typed(house, robin):
    """Kim is on record under a name that Dee must not learn.  While Dee's letters wait, Ned answers and Ola is erased."""
    dee, ctl = Applicant(house, "dee@home.example").sign_in(), house.system.doors.ctl
    dee.start("Dee Example", "FS-IMH")
    kim, ids = house.draft("Kim Quince Slow"), {}
    dee.name_rater("Kim Slow", kim.email)
    sees(robin.get(dee.staff_url), "Kim Quince Slow")
    for name in "Ned", "Ola", "Pia":
        before = people_in(house, dee)
        dee.name_rater(f"{name} Tardy", f"{name.lower()}@work.example")
        ids[name], = people_in(house, dee) - before
    house.system.wait_quiet()
    dee.post(dee.url + "/withdraw")
    robin.get(dee.staff_url + "/do/reopen").submit("Reopen", reason="A slip")  # Each rater gets a new request.
    assert "Quince" not in sees(dee.get(dee.url + "/raters"), "Kim Slow").text
    house.pass_time()

    def named(words):
        house.system.wait_quiet()
        return sorted("".join(re.findall(r"That rater is (.*?)\.", text)) for text in house.letters(dee.email, "one of your raters") if words in text)

    house.pass_time("8d")
    assert not named(""), "the first reminder is too early"
    link = house.link_of("ned@work.example")
    house.relay.refuse_all("451 4.3.0 Try again later")
    house.pass_time("14d")
    answer_form(link, application(1, "portal").raters[0])
    ctl("people", "erase", ids["Ola"], "--association", MASS, "--reason", "Asked", "--yes")
    house.pass_time()
    house.relay.mend()
    house.pass_time("1d")
    house.letter(dee.email, "can no longer be asked")
    assert named("link still works") == ["Kim Slow", "Pia Tardy"] and named("no longer be asked") == [""], house.letters(dee.email, "your raters")
    dee.get(house.link_of("pia@work.example")).submit("Decline", reason="We have not met")
    house.pass_time("25d")
    assert named("declined") == ["Pia Tardy"] and len(named("link still works")) == 2, "she hears once"
    sees(dee.get(house.link_of(kim.email)), "Dee Example")
    house.pass_time("20d")
    assert named("no answer in time") == ["Kim Slow"] and not house.letters(dee.email, "Quince")
    stored = [path for path in pathlib.Path(house.system.state).rglob("*") if path.is_file() and b"Tardy" in path.read_bytes()]
    assert not stored, stored


def a_rater_who_is_asked_again_has_her_latest_choice(house, robin):
    """Each rater stands for one way to be asked again, with the first choice and the second."""
    fay = Applicant(house, "fay@home.example").sign_in()
    fay.start("Fay Example", "FS-IMH")
    raters = {"Sal": ("yes", "yes"), "Tom": ("yes", "no"), "Uma": ("no", "yes"), "Val": ("yes", "yes")}

    def ask(name, waived, email=None, **fields):
        sees(fay.name_rater(f"{name} Madeup", email or f"{name.lower()}@again.example", waived=waived, **fields), f"{name} Madeup")
        house.system.wait_quiet()

    def holds():
        house.system.wait_quiet()
        rows = re.findall(r"(\w+) Madeup Colleague(.*?)(?=\w+ Madeup Colleague|$)", fay.get(fay.url + "/raters").text)
        for name, (_, waived) in raters.items():
            shown = [row for who, row in rows if who == name]
            assert len(shown) == 1 and ("You waived" in shown[0]) == (waived == "yes"), (name, rows)
            form = sees(fay.get(house.link_of(f"{name.lower()}@again.example")), "Fay Example")
            assert ("The applicant waived" in form.text) == (waived == "yes"), (name, form.text)

    for name, (first, _) in raters.items():
        ask(name, first, email="gone.val@again.example" if name == "Val" else None)
    fay.get(house.link_of("uma@again.example")).submit("Decline", reason="Too busy")
    for _ in range(3):
        house.pass_time("21d")
    sees(fay.sign_in().get(fay.url + "/raters"), "No answer came in time")
    for name, item in ("Sal", ""), ("Tom", ""), ("Uma", "3"), ("Val", "4"):
        ask(name, raters[name][1], item=item)
    holds()
    fay.post(fay.url + "/withdraw")
    robin.sign_in()
    robin.get(fay.staff_url + "/do/reopen").submit("Reopen", reason="A slip")
    holds()


def main():
    by_request = ["reinstate_ratings = 0", "reinstate_processing_fee = false"]
    with applications_house(editions=RULES | {MASS: RULES[MASS] + by_request}) as house:
        robin = switch_on_own_pages(house.workspace, MASS)
        bea, mia = (Applicant(house, f"{name}@home.example").sign_in() for name in ("bea", "mia"))
        mia.start("Mia Example", "FS-IMH")
        waive_all_and_approve(house, robin, mia)
        copies_are_whole_and_single(house, bea, robin)
        what_is_typed_again_is_not_doubled(bea)
        nothing_comes_from_others(house, bea)
        letters_follow_the_page(house, bea)
        a_renewal_has_their_language(mia)
        she_hears_of_raters_by_the_names_she_typed(house, robin)
        robin.sign_in()
        more_time_reopens_with_every_guard(house, robin)
        a_rater_who_is_asked_again_has_her_latest_choice(house, robin)


main()
