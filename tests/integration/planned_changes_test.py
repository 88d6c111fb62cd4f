#!/usr/bin/python3
"""A coordinator enters a retirement and a leave ahead of their days: what the pages, the lists, and the letters say."""
from renewal_office import figures_of, open_office, sees, stranger

ASSOCIATION = "VAIMH"  # offers a leave; off the registry on January 1
RETIRES, ON_THE_DAY, STAYS, SLIP, RESTS, BARRED = PEOPLE = (
    "Ana Specimen", "Dee Mockup", "Sol Instance", "Pip Placeholder", "Lea Sample", "Bo Invented")
PLANNED, OFF = "A planned change to your endorsement", "The planned change to your endorsement is off"


def come_back(office, *day):
    office.go_to(*day)
    office.system.wait_quiet()
    office.robin.sign_in()


def subjects(office, name):
    return [letter.subject for letter in office.letters(name, "")]


def retire(office, name, on):
    return office.person(name).follow("Record a resignation").submit(
        "End the endorsement", cause="ENDING_RETIREMENT", on=on, reason="They wrote to us.")


def undo(office, name, button):
    form = sees(office.person(name).follow("Undo the planned change"), "This removes that plan")
    return sees(form.submit(button, reason="They changed their mind."))


def is_listed(office, name):
    return name in stranger(office).get(f"/registry/{ASSOCIATION}").text


def plans_are_entered(office):
    year = office.year
    sees(office.person(RETIRES).follow("Record a resignation"), "up to a year ahead")
    sees(retire(office, RETIRES, f"{year + 1}-12-31"), "up to a year ahead of its day", status=422)
    for name in RETIRES, STAYS, SLIP:
        page = sees(retire(office, name, office.due), f"The change is planned for December 31, {year}",
                    f"Their retirement is planned for December 31, {year}", "Leaving")
        assert "has ended" not in page.text and "Send a reminder" not in page.text and "Missing" not in page.text, page
    sees(retire(office, RETIRES, f"{year}-12-01"), "already planned", "undo that plan", status=422)
    assert "is planned" not in undo(office, SLIP, "Undo the ending").text.partition("Enter a payment")[0]
    for name in RESTS, BARRED:
        sees(office.person(name).follow("Record a leave").submit("Save", on=f"{year}-12-01", until=f"{year + 1}-05-31"),
             f"A leave is planned for December 1, {year}. Its last day will be May 31, {year + 1}.")
    sees(office.person(BARRED).follow("Record a sanction").submit("Record a sanction", reason="The board wrote."))


def no_one_chases_her(office, link):
    letter, = office.letters(RETIRES, PLANNED)
    assert f"planned to end on December 31, {office.year}" in letter.text and "do not need to complete the renewal" in letter.text
    assert "leave" not in letter.text and "still need to renew" not in letter.text, letter.text
    assert not {PLANNED, OFF} & set(subjects(office, SLIP))
    owing = sees(office.get("/renewals?list=owing"), SLIP, ON_THE_DAY)
    assert RETIRES not in owing.text + office.get("/renewals/remind?list=owing").text
    sees(office.get("/renewals?list=leaving"), RETIRES, STAYS)
    own = sees(stranger(office).get(link), "You do not need to renew", f"planned to end on December 31, {office.year}")
    assert "is due by" not in own.text and "Send my renewal" not in own.text, own
    sees(stranger(office).get(link + "?lang=es"), "No necesita renovar")
    stranger(office).get(link + "?lang=en")  # The choice holds for her letters too.


def the_leaves_day_has_come(office):
    sees(office.person(RESTS), f"On leave since December 1, {office.year}")
    assert subjects(office, RESTS)[-1] == "The dates of your leave" and not is_listed(office, RESTS)
    assert subjects(office, BARRED)[-1] == OFF
    sees(office.get("/today"), f"{BARRED} has a planned change that could not be made")
    page = sees(office.person(BARRED), "could not be recorded on that day. A sanction is in force")
    sees(page.follow("Dismiss the planned change").submit("Undo the leave", reason="Seen."))
    assert "planned change" not in office.get("/today").text


def she_stays_for_a_while(office, link):
    """Her retirement is undone, and she renews with a leave ahead.  She reads both letters in Spanish."""
    year = office.year
    sees(office.person(RETIRES).follow("Undo the ending").submit("Undo the ending", reason="She stays."))
    stranger(office).get(link + "?lang=es")
    sees(office.person(RETIRES).follow("Record a leave").submit("Save", on=f"{year + 1}-04-01", until=f"{year + 1}-06-30"))
    form = office.get(f"/people/{office.id_of(RETIRES)}/renewal")
    hours = {"hours-topic-1": "Training on diversity, equity, and inclusion", "hours-amount-1": "15",
             "hours-from-1": f"{year}-09-01", "hours-until-1": f"{year}-09-10", "hours-what-1": "Fall course"}
    button = [one.text for one in form.all("button") if "primary" in one.attributes.get("class", "")][-1]
    sees(form.submit(button, ethics="yes", statement="yes", amount="40", number="1041", on=f"{year}-12-20",
                     until=f"{year + 2}-12-31", **hours))
    come_back(office, year + 1, 1, 28)
    text = " ".join(word for letter in office.letters(RETIRES, "Su acreditación está") for word in letter.text.split())
    for words in "Hemos anulado el cambio anterior", "Le escribiremos sobre su próxima", "sigue previsto del 1 de abril":
        assert words in text, (words, text, subjects(office, RETIRES))


def a_plan_follows_a_lapse(office):
    year = office.year + 1
    retire(office, SLIP, f"{year}-03-15")
    link = office.link(SLIP)
    sees(stranger(office).get(link), f"inactive now, and is planned to end altogether on March 15, {year}")
    sees(stranger(office).get(link + "?lang=es"), "está inactiva ahora")
    come_back(office, year, 3, 16)
    letter, = office.letters(SLIP, "Su acreditación ha terminado")
    assert f"Ya estaba inactiva desde el 1 de enero de {year}. Hemos registrado" in " ".join(letter.text.split()), letter.text


def main():
    with open_office(ASSOCIATION) as office:
        year = office.year
        office.endorse(*map(office.row, PEOPLE))
        come_back(office, year, 10, 12)
        link = office.link(RETIRES)
        had = len(subjects(office, RETIRES))
        plans_are_entered(office)
        come_back(office, year, 11, 20)
        no_one_chases_her(office, link)
        come_back(office, year, 12, 2)
        the_leaves_day_has_come(office)
        come_back(office, year, 12, 28)
        undo(office, STAYS, "Undo the ending")
        come_back(office, year, 12, 30)
        assert is_listed(office, RETIRES) and OFF in subjects(office, STAYS)[-2:], subjects(office, STAYS)
        come_back(office, year, 12, 31)
        assert not is_listed(office, RETIRES)
        sees(retire(office, ON_THE_DAY, office.due), "The endorsement has ended")
        come_back(office, year + 1, 1, 27)
        assert subjects(office, RETIRES)[had:] == [PLANNED, "Your endorsement has ended"], subjects(office, RETIRES)
        assert is_listed(office, STAYS) and not is_listed(office, SLIP)
        sees(office.person(RETIRES), "Retirement recorded.", "Undo the ending")
        *_, lapsed, left, end = list(figures_of(office.robin, f"{office.base}/figures?year={year}").values())[:7]
        assert (lapsed, left, end) == (1, 4, 1)
        she_stays_for_a_while(office, link)
        a_plan_follows_a_lapse(office)


if __name__ == "__main__":
    main()
