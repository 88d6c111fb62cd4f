#!/usr/bin/python3
"""Lists for payments leave out those who are only someone's rater or supervisor."""
import re
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from renewal_office import ASSOCIATION, email_of, open_office, sees, stranger

MIA, ELLEN, NORA, RAE = "Mia Sample", "Ellen Mockup", "Nora Faraway", "Rae Rater"
WORK = "ellen@work.example"


def sign_in(office, name):
    house = types.SimpleNamespace(system=office.system, letters=lambda address, words: [
        one.get_body(("plain",)).get_content() for one in office.relay.messages() if address in one["To"]])
    return Applicant(house, email_of(name), ASSOCIATION).sign_in()


def fill(office):
    """Ellen is endorsed, and has a second record as a supervisor.  Nora and Rae are only named."""
    office.endorse(office.row(MIA, "IMHS"), office.row(ELLEN, "IMHS"))
    office.advance("1d")
    for month, (name, email) in enumerate(((ELLEN, WORK), (NORA, "")), 3):
        form = stranger(office).get(office.link(MIA)).follow("Add reflective supervision")
        sees(form.submit("Save these", supervisor=name, supervisor_email=email, amount="6", **{"from": f"{office.year}-0{month}-03"}), "are saved")
    switch_on_own_pages(office.robin, ASSOCIATION)
    ada = sign_in(office, "Ada Applying")
    ada.start("Ada Applying", "FS-IMH", region="SC")
    ada.name_rater(RAE, email_of(RAE))
    office.system.wait_quiet()
    sees(office.search(ELLEN), "Only named as a rater or provider")


def check(office, name):
    return office.get("/renewals/checks").submit("Preview and add lines", **{"person-1": name, "amount-1": "25", "number-1": "7"})


def a_check_goes_to_the_endorsed_person(office):
    sees(check(office, ELLEN), "Save 1 check")
    for name in NORA, RAE, WORK:
        sees(check(office, name), "only a rater or a supervisor", status=422)


def an_import_offers_only_those_who_pay(office):
    page = office.trial(["Name", "Amount", "Date"], *([name, "25", f"{office.year}-10-02"] for name in (ELLEN, NORA, RAE)), kind="payments")
    sees(page, "1 ready")
    assert WORK not in page.html and email_of(RAE) not in page.html and page.text.count("is not on record") == 2, page


def other_lists_offer_the_endorsed_person_first(office):
    page = office.trial(["Name", "Kind", "Hours", "Date"], [ELLEN, "Training", "2", f"{office.year}-10-02"], kind="hours")
    assert re.search(f"{email_of(ELLEN)}|{WORK}", page.text)[0] == email_of(ELLEN), page


def an_ended_application_still_makes_a_payer(office):
    rae = sign_in(office, RAE)
    rae.start(RAE, "FS-IMH", region="SC")
    sees(office.robin.get(rae.staff_url + "/do/withdraw").submit("Withdraw", reason="She asked"))
    office.system.wait_quiet()
    sees(check(office, RAE), "Save 1 check")


if __name__ == "__main__":
    with open_office() as opened:
        fill(opened)
        for scene in (a_check_goes_to_the_endorsed_person, an_import_offers_only_those_who_pay, other_lists_offer_the_endorsed_person_first,
                      an_ended_application_still_makes_a_payer):
            scene(opened)
