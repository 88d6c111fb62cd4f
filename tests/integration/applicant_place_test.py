#!/usr/bin/python3
"""An applicant's form keeps its place: through an error, another language, and another browser."""
import re
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from renewal_office import email_of, open_office, sees, stranger
from system import wait_until

MASS = "MassAIMH"


def boxes(page):
    return {box.attributes.get("name"): box for box in page.all("input", "select", "textarea") if box.attributes.get("type") != "hidden"}


def check_category(house):
    phone, laptop = Applicant(house, "ada@home.example"), Applicant(house, "ada@home.example")
    wait_until("the pages", lambda: phone.get(phone.home + "/start?category=MHS-ECMH").status == 200)
    assert laptop.sign_in(phone.link()).page.fields("Start")["category"] == ["MHS-ECMH"], laptop.page
    return laptop


def switch(page, button, **typed):
    """Types into the form of this button, and changes the language.  The form must come back as it was sent."""
    control, = (each for each in page.all("button") if each.text in ("Español", "English"))
    assert page.form_of(control) is page.form_of(page.named("button", button)), control
    sent, other = page.fields(control.text) | typed, page.submit(control.text, **typed)
    assert f'<html lang="{control.attributes["lang"]}">' in other.html, other
    kept = other.fields("English" if control.text == "Español" else "Español")
    for name in sent.keys() - {"form-token", control.attributes["name"]}:
        assert [value.strip() for value in kept.get(name, [])] == [value.strip() for value in sent[name]], (name, other)
    return other


def check_language_switch(ada):
    def english(path):
        return ada.get(f"{ada.url}{path}{'&' if '?' in path else '?'}lang=en")

    rater = {"name": ["Sam Switch"], "email": ["sam@home.example"], "role": ["RATER_COLLEAGUE"], "waived": ["no"]}
    for path, button, typed in (("/entry?of=work", "Save", {"fromOn": ["1956-01-04"]}),
                                ("/entry?of=rsc", "Save these", {"providerName": ['Iris "<Pelham>"']}),
                                ("/rater", "Ask this rater", rater),
                                ("/category", "Save", {"category": ["MHS-ECMH"]}),
                                ("/questions", "Send", {"question": ["¿Cuándo?"]}),
                                ("/paste", "Continue", {"text": ["Sleep\t2025-03-04\t2"]})):
        assert "aria-invalid" not in sees(switch(english(path), button, **typed), "Mi solicitud").html
    assert "Sam Switch" not in english("/raters").text and "¿Cuándo?" not in english("/questions").text
    for path, button in ("/entry?of=work", "Save"), ("/entry?of=rsc", "Find them"), ("/rater", "Ask this rater"):
        switch(english(path).submit(button), button)
    preview = english("/paste").submit("Continue", text="Sleep\t2025-03-04\t2")
    assert "Sleep" not in english("/entries?of=training").text and "Sleep" in switch(preview, "Add these").html
    assert "Sleep" not in english("/entries?of=training").text


def check_switch_of_forms_that_fill_in_nothing(office, ada):
    """The page stays the one that it was, and does not act on what was typed, wherever its form is sent."""
    sees(switch(ada.get(ada.url + "/fees?lang=en"), "I have paid", note=['Check "77" </textarea>']), "Cómo pagar")
    invoice = ada.get(ada.url + "/fees?lang=en").submit("Show the invoice")
    sees(switch(invoice, "Put this on", payer=["Example County"], order=["PO-7"]), "Ada Example")
    sees(switch(ada.get(ada.url + "/documents?lang=en"), "Save the document", what=["DOCUMENT_LICENSE"]), "vuelva a elegirlo")
    switch(stranger(office).get("/"), "Search", name=["Rena & Co"])
    find = stranger(office).get(f"/association/{MASS}/find")
    typed = {"does": [boxes(find)["does"].attributes["value"]], "ages": ["ECMH"], "education": ["EDUCATION_CDA"], "training": ["5x"]}
    assert "Sus respuestas" not in sees(switch(find, "Show my", **typed)).text
    answer = stranger(office).get(find.path).submit("Show my", **typed | {"training": "52", "since": "3"})
    sees(switch(switch(answer, "Show my", does=[], ages=["IMH"]), "Mostrar"), "This is an estimate")


def check_switch_of_questions(ada):
    """A question is asked again in the other language, and its answer is kept without saving the entry."""
    ada.get(ada.url + "?lang=en")
    sees(ada.add("rsc"), "is saved")
    asked = sees(ada.add("rsc"), "count both", status=422)
    switch(switch(asked, "Save these", other_hours=["yes"]), "Guardar")
    assert ada.get(ada.url + "/entries?of=rsc&lang=en").html.count('name="remove"') == 1
    columns = ada.get(ada.url + "/paste").submit("Continue", text="Sleep\t2025-03-04\t2").submit("Change the columns")
    switch(columns, "Use these", column=["day", "title", "hours"])


def check_switch_while_editing(ada):
    """What is changed in another tab is not undone by a form that has changed its language meanwhile."""
    ada.get(ada.url + "/entry?of=training&lang=en").submit("Save these", title="Play", completedOn="2025-03-04", hoursHundredths="2",
                                                              topic="TRAINING_IMH")
    form = ada.get(ada.url + "/entries?of=training").follow("Change")
    sees(form.submit("Save these", title="Floor play"), "Floor play")
    sees(switch(form, "Save these", completedOn=["March 5, 2025"]).submit("Guardar"), "Floor play", "5 de marzo")


def check_switch_in_an_area(ada):
    rows = "".join(f"Course {letter}\t2025-04-{day}\t1\tDiversity, equity, and inclusion\n" for day, letter in enumerate("ABCDEFGHIJKL", 10))
    ada.get(ada.url + "/paste?lang=en").submit("Continue", text="Title\tDate\tHours\tTopic\n" + rows).submit("Add these")
    link = next(link for link in ada.get(ada.url + "/competencies").all("a") if "area=" in link.attributes["href"])
    picking = ada.get(link.attributes["href"])
    entry = boxes(picking)["pick"].attributes["value"]
    checking = switch(picking, "Continue", pick=[entry]).submit("Continuar")
    switch(checking, "Guardar", **{next(name for name in boxes(checking) if name.startswith("entry-")): [entry]})


def check_renewer(office):
    office.endorse(office.row("Rena Renewer"))
    switch(stranger(office).get("/renew?lang=en"), "Email me", email=["rena@home.example"], association=[MASS])
    stranger(office).get("/renew").submit("Email me", email=email_of("Rena Renewer"), association=MASS)
    rena, link = stranger(office), office.link("Rena Renewer")
    switch(rena.get(link + "/hours?of=training&lang=en"), "Save these", title=["Sleep"], amount=["2"])
    switch(rena.get(link + "/paste?lang=en"), "Continue", text=["Sleep\t2025-03-04\t2"])


def check_rater(office, ada):
    assert ada.get(ada.url + "/rater?lang=es").fields("Invitar")["language"] == ["es"]
    form = ada.get(ada.url + "/rater?lang=en")
    raters = sees(form.submit("Ask this rater", name="Rae Rater", email="raerater@home.example", role="RATER_COLLEAGUE", waived="yes"))
    wait_until("the request", lambda: office.letters("Rae Rater", ""))
    sees(raters.follow("Correct the address").submit(raters.follow("Correct the address").all("button")[-1].text, language="es"), "You waived your right")
    office.advance("1h")
    assert [letter.subject.split(":")[0] for letter in office.letters("Rae Rater", "")] == ["Reference request", "Solicitud de referencia"]


def check_raters_who_each_have_a_form(ada):
    for name in "Kim", "Lee":
        raters = ada.name_rater(f"{name} Kept", f"{name.lower()}@kept.example", waived="no")
    assert sees(raters).text.count("You kept your right") == 2, raters
    assert ada.get(ada.url + "/raters").submit("I waive my right to know what this rater says: Lee").text.count("You kept your right") == 1


def check_raters_switch(office):
    link = re.findall(r"/rate/\S+", office.letters("Rae Rater", "")[-1].text)[-1]
    rae = stranger(office)
    intro = switch(rae.get(link + "?lang=en"), "Decline", reason=["We have not met"])
    assert "open" in next(each for each in intro.all("details") if "aside" in each.attributes.get("class", "")).attributes
    sees(switch(rae.get(link + "/decline?lang=en"), "Decline", reason=["We have not met"]))
    form = rae.get(link + "?lang=en").submit("Begin")
    item = next(name for name in boxes(form) if name.startswith("item:"))
    # The switch must not count this save as seen, or the older form would overwrite it.
    sees(rae.get(link + "?lang=en").submit("Save", remarks="From my laptop"))
    other = sees(switch(form, "Save", remarks=["Warm and steady"], **{item: [boxes(form)[item].attributes["value"]]}))
    assert "Warm and steady" not in rae.get(link).html
    sees(other.submit("Guardar"), "Warm and steady", "From my laptop", status=422)


def check_raters_role(office, ada):
    def correct(name, **fields):
        form = sees(ada.get(ada.url + "/raters").follow(f"Correct the role: {name}"), "Correct a request", "their saved answers stay")
        sees(form.submit("Save the correction", role="RATER_TEACHER", **fields), "Your correction is saved")
        return wait_until("the new role", lambda: [letter for letter in office.letters(name, "") if letter.subject.startswith("Correc")])[0]

    link = re.findall(r"/rate/\S+", correct("Rae Rater").text)[-1]
    sees(stranger(office).get(link + "?lang=en"), "Teacher, trainer, or consultant", "From my laptop")
    # The applicant cannot see the address of a rater whom the coordinator named.
    sees(office.robin.post(ada.staff_url + "/do/rater", name="Stef Staffed", email=email_of("Stef Staffed"), role="RATER_OTHER"))
    wait_until("the request", lambda: office.letters("Stef Staffed", ""))
    office.system.wait_quiet()
    correct("Stef Staffed")


def check_paste(ada):
    rows = "Listening to babies\t2025-03-03\t3"
    form = ada.get(ada.url + "/paste")
    sees(form.submit("Read the file", text=rows), "1 ready")
    both = sees(form.submit("Read the file", text=rows, file=("hours.csv", b"Sleep,2025-03-04,2")), "also pasted rows", status=422)
    assert "Listening to babies" in boxes(both)["text"].text


def check_supervisors(office):
    form = stranger(office).get(f"/association/{MASS}/find")
    page = sees(form.submit(form.all("button")[-1].text, education="EDUCATION_MASTER", ages="IMH", since="3", supervision="50", months="24"))
    sees(page, "Early Childhood Mental Health Specialist", "For supervision that began before January 1, 2024")


def main():
    with open_office(MASS) as office:
        switch_on_own_pages(office.robin, MASS)
        ada = check_category(types.SimpleNamespace(system=office.system, letters=lambda address, words: [
            letter.text for letter in office.relay.letters() if letter.to == address and words in letter.text]))
        ada.start("Ada Example", "FS-IMH")
        check_language_switch(ada)
        check_switch_of_forms_that_fill_in_nothing(office, ada)
        check_switch_of_questions(ada)
        check_switch_while_editing(ada)
        check_switch_in_an_area(ada)
        check_rater(office, ada)
        check_raters_switch(office)
        check_raters_who_each_have_a_form(ada)
        check_raters_role(office, ada)
        check_paste(ada)
        check_supervisors(office)
        check_renewer(office)


if __name__ == "__main__":
    main()
