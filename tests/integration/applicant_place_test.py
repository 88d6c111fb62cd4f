#!/usr/bin/python3
"""An applicant's form keeps its place: through an error, another language, and another browser."""
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from renewal_office import open_office, sees, stranger
from system import wait_until

MASS = "MassAIMH"


def boxes(page):
    return {box.attributes.get("name"): box for box in page.all("input", "select", "textarea") if box.attributes.get("type") != "hidden"}


def check_category(house):
    phone, laptop = Applicant(house, "ada@home.example"), Applicant(house, "ada@home.example")
    wait_until("the pages", lambda: phone.get(phone.home + "/start?category=MHS-ECMH").status == 200)
    assert laptop.sign_in(phone.link()).page.fields("Start")["category"] == ["MHS-ECMH"], laptop.page
    return laptop


def check_language_link(ada):
    for path, button in ("/entry?of=work", "Save"), ("/entry?of=rsc", "Find them"), ("/rater", "Ask this rater"):
        form = ada.get(f"{ada.url}{path}{'&' if '?' in path else '?'}lang=en")
        spanish = sees(form.submit(button).follow("Español"), "English")
        assert boxes(spanish).keys() == boxes(form).keys(), spanish


def check_rater(office, ada):
    assert ada.get(ada.url + "/rater?lang=es").fields("Invitar")["language"] == ["es"]
    form = ada.get(ada.url + "/rater?lang=en")
    raters = sees(form.submit("Ask this rater", name="Rae Rater", email="raerater@home.example", role="RATER_COLLEAGUE", waived="yes"))
    wait_until("the request", lambda: office.letters("Rae Rater", ""))
    sees(raters.follow("Correct").submit(raters.follow("Correct").all("button")[-1].text, language="es"), "You waived your right")
    office.advance("1h")
    assert [letter.subject.split(":")[0] for letter in office.letters("Rae Rater", "")] == ["Reference request", "Solicitud de referencia"]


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
        check_language_link(ada)
        check_rater(office, ada)
        check_paste(ada)
        check_supervisors(office)


if __name__ == "__main__":
    main()
