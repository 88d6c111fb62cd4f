#!/usr/bin/python3
"""Pages, Today, lists, and downloads show one answer: for someone who waits off the registry, and after a returned check."""
import csv
import io
import re
import zipfile

from renewal_office import open_office, sees, stranger

ASSOCIATION = "MI-AIMH"  # off the registry on January 1, late through January 31; $30, and $25 more when late
WAITS, IDLE, BOUNCES, REOPENS = "Gia Instance", "Ida Specimen", "Bo Mockup", "Rita Placeholder"
AWAITED = "office has yet to confirm their payment ($55 to pay)"
UNTRUE = "does not lapse|stays? on the registry|January 31|last day to renew late|can no longer renew"


def own_page(office, name):
    return stranger(office).get([letter for letter in office.letters(name, "") if "/renew/" in letter.text][-1].find("renew"))


def send(office, name):
    own_page(office, name).follow("Add hours").submit(
        "Save these", topic="Training on diversity, equity, and inclusion", amount="15", title="Fall course",
        **{"from": f"{office.year}-09-01", "until": f"{office.year}-09-10"})
    page = own_page(office, name)
    return page.submit("Send my renewal", **{box.attributes["name"]: box.attributes["value"] for box in page.all("input")
                                             if box.attributes.get("type") == "checkbox" and box.attributes["name"] != "supervises"})


def come_back(office, *day):
    office.go_to(*day)
    office.robin = office.workspace.add("coordinator", ASSOCIATION)


def pay(office, name, amount, day):
    sees(office.person(name).follow("Enter a payment").submit("Save", amount=amount, on=day, reference=day[5:]), "is saved")
    office.system.wait_quiet()


def download(office, name):
    return {row["Name"]: row for row in csv.DictReader(io.StringIO(office.get(f"/lists/{name}?format=csv").html.lstrip("\ufeff")))}


def a_returned_check_leads(office):
    send(office, BOUNCES)
    pay(office, BOUNCES, "30", f"{office.year}-12-01")
    office.person(BOUNCES).follow("The check was returned").submit("Save")
    office.system.wait_quiet()
    page = sees(own_page(office, BOUNCES), f"The bank returned the check dated December 1, {office.year}", "Next: pay $30")
    assert "the bank returned" in (row := download(office, "owing")[BOUNCES])["Still missing"], row
    assert "could not confirm" not in page.text + office.person(BOUNCES).text, "no one has answered, so there is no answer to undo"
    assert "Next: send" not in page.text and page.text.index("The bank") < page.text.index("Next:"), page
    sees(page.submit("Send my renewal"), "The bank returned", "does not lapse")
    pay(office, BOUNCES, "30", f"{office.year}-12-02")
    assert "The bank" not in sees(own_page(office, BOUNCES), "up to date").text


def a_wait_announces_its_late_fee(office):
    """A reopened renewal has no late period, but a payment after its 30 days counts while it waits."""
    office.person(REOPENS).follow("The check was returned").submit("Save")
    office.system.wait_quiet()
    own_page(office, REOPENS).submit("Send my renewal")
    come_back(office, office.year + 1, 1, 6)
    assert "costs $25 more" in office.letters(REOPENS, "what we have not received")[-1].text


def the_office_is_told_both_amounts(office):
    def proposed():
        page = office.get("/renewals/notices?person=" + download(office, "owing")[REOPENS]["Person ID"])
        return page, [box.attributes["value"] for box in page.all("input") if box.attributes.get("name", "").startswith("amount-")]
    page, amounts = proposed()
    assert amounts == ["30"] and f"They owe $30 if it is dated by February 4, {office.year + 1}, or else $55" in page.text, page
    sees(own_page(office, REOPENS), "Next: pay $55", "owes no late fee")
    pay(office, REOPENS, "30", f"{office.year + 1}-02-10")
    assert proposed()[1] == ["25"]
    pay(office, REOPENS, "25", f"{office.year + 1}-02-09")


def all_say_what_is_awaited(office, task):
    own = sees(own_page(office, WAITS), "Next: pay $55", "has lapsed", "while we wait to confirm: Your payment")
    card = sees(office.person(WAITS), AWAITED)
    for text in own.text, card.text.partition("Enter a payment")[0]:
        assert not re.search(UNTRUE, text), text
    sees(office.get("/today"), f"{WAITS} has {task}")
    for name in "owing", "lapsed":
        sees(office.get(f"/renewals?list={name}"), AWAITED)
        row = download(office, name)[WAITS]
        assert AWAITED in row["Still missing"] and row["Status"] == "Lapsed" and not row["Last day to renew"], row
    assert WAITS not in office.get("/renewals?list=ends-late&from=1").text + office.get("/renewals?list=ended-late&from=1").text
    with zipfile.ZipFile(io.BytesIO(office.get("/everything").body)) as book:
        assert any(AWAITED.encode() in book.read(part) for part in book.namelist()), "the workbook leaves it out"


def lapsed_means_off_the_registry(office):
    sees(office.get("/renewals?list=lapsed"), "Lapsed 2", WAITS, IDLE)
    assert set(download(office, "lapsed")) == {WAITS, IDLE} and set(download(office, "endorsed")) == {BOUNCES, REOPENS}


def main():
    with open_office(ASSOCIATION) as office:
        year, people = office.year, (WAITS, IDLE, BOUNCES, REOPENS)
        office.endorse(*map(office.row, people))
        members = ([*office.row(name)[:2], f"{year + 2}-06-30"] for name in people)
        office.trial(["Name", "Email", "Member through"], *members, kind="memberships").submit("Import")
        office.system.wait_quiet()
        come_back(office, year, 12, 2)
        a_returned_check_leads(office)
        send(office, REOPENS)
        pay(office, REOPENS, "30", f"{year}-11-30")
        come_back(office, year + 1, 1, 5)
        sees(own_page(office, WAITS), "has lapsed", f"you can still renew through January 31, {year + 1}", "Your membership Confirmed")
        a_wait_announces_its_late_fee(office)
        send(office, WAITS)
        office.system.wait_quiet()
        all_say_what_is_awaited(office, "sent everything but membership or payment")
        lapsed_means_off_the_registry(office)
        come_back(office, year + 1, 1, 26)
        assert f"lapsed on January 1, {year + 1}" in office.letters(IDLE, "Renew your endorsement by January 31")[-1].text
        come_back(office, year + 1, 2, 10)
        the_office_is_told_both_amounts(office)
        all_say_what_is_awaited(office, "a renewal that needs your answer")
        lapsed_means_off_the_registry(office)
        pay(office, WAITS, "55", f"{year + 1}-02-10")
        assert "credit" not in sees(own_page(office, WAITS), "up to date").text


if __name__ == "__main__":
    main()
