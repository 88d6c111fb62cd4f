#!/usr/bin/python3
"""A coordinator imports ten people, reminds them, and prints the year's figures.  One of them renews through the
link in the reminder, and loses the connection on the way.  A year later, a busy person's page is still short."""
import base64
import os
import pathlib
import re

from browser import IN_SIGHT, Browser
from journey import visitors
from owners import give_fee_notices
from renewal_office import ASSOCIATION, HEADINGS, as_csv, email_of, open_office, sees
from system import skip

FIRST = ["Avery", "Blake", "Casey", "Devon", "Emery", "Finley", "Harper", "Jules", "Kai", "Lane"]
LAST = ["Example", "Specimen", "Mockup", "Fixture", "Pattern"]
SPANISH = {"Add hours": "Agregar horas", "Topic": "Tema", "Training on diversity": "Capacitación en diversidad", "Hours": "Horas",
           "Title": "Título", "First day": "Primer día", "Save these hours": "Guardar estas horas", "15 of 15": "15 de 15",
           "I have read": "Leí el Código", "No licensing board": "Ninguna junta", "I completed": "Completé",
           "Send my renewal": "Enviar mi renovación", "Check the box": "Marque la casilla",
           "We have your renewal": "Tenemos su renovación", "This link does not work": "Este enlace no funciona"}

WHY = "As agreed on the phone."


def import_ten(office, robin, names, day):
    """Each round has its own `day` of endorsement, or the import would ask whether earlier people have a new last name."""
    path = pathlib.Path(office.system.state, "endorsed.csv")
    rows = [*map(office.row, names[:8]), office.row(names[8], "IMHM")]
    path.write_bytes(as_csv(HEADINGS, *([*row[:3], day, *row[4:]] for row in rows),
                            [names[9], email_of(names[9]), "IFS", "2/30/2019", office.due]))
    robin.press("More")
    robin.press("Import a spreadsheet")
    robin.picture("import")
    robin.fill("Your file", str(path))
    robin.kinds_seen.clear()  # the trial run is another page at the same address
    robin.press("Start the trial run")
    robin.sees("8 ready", "2 with a question")
    robin.picture("import-trial")
    robin.fill("Answer for row 10", "Infant")
    robin.fill("Answer for row 11", day)
    robin.press("Import what is ready or answered")
    robin.sees("10 rows imported")
    robin.press("Release")
    robin.press("Release the import")


def remind_everyone(robin):
    robin.press("Today")
    robin.press("Remind them")
    robin.picture("remind")
    robin.press("Send 10 reminders")
    robin.sees("10 reminders leave at")
    robin.picture("renewals")


def enter_a_payment(robin, name):
    robin.press("People")
    robin.fill("Name, email, or number", name.lower())
    robin.press("Search")
    robin.press("Enter a payment")
    robin.picture("payment")
    robin.press("Save")
    robin.sees("Account", "Renewal fee", "The check was returned")
    robin.picture("person")


def unfold(robin):
    for summary in "main .more > summary", "main .particulars > summary":
        robin.activate(robin.driver.find_element("css selector", summary))


def act_by_hand(office, robin, name, other):
    """The remaining forms, which take too long for every run."""
    reason = {"Reason": WHY}
    robin.open(office.workspace.url + office.person(name).path)
    for link, fields, button, result in [
            ("Enter a membership", {"Member through": office.due}, "Save", "membership is saved"),
            ("Enter hours", {"Number": "3", "First day": f"{office.year}-03-02"}, "Save", "hours are saved"),
            ("Edit the hours", {"Title": "Sleep in the first year", "Presenter": "Example Institute"}, "Save", "changes are saved"),
            ("Enter a renewal", {}, "Save", "renewal is saved"),
            ("Remove the renewal form", reason, "Remove", "paper renewal is removed"),
            ("Remove the hours", reason, "Remove", "We removed 3 hours"),
            ("Give more time", reason, "Give more time", "You gave"),
            ("Waive: Fee", reason, "Waive it", "It is waived"),
            ("Correct name or email", reason, "Correct", "Nothing has changed"),
            ("Record a sanction", reason, "Record a sanction", "Sanctioned since"),
            ("Record the end of the sanction", reason, "Record the end", "Inactive since"),
            ("Undo the end of the sanction", reason, "Undo the end", "Sanctioned since"),
            ("Undo the sanction", reason, "Undo the sanction", "Active since")]:
        unfold(robin)
        robin.press(link)
        for label, text in fields.items():
            robin.fill(label, text)
        robin.picture(link.lower().replace(" ", "-"))
        robin.press(button)
        robin.sees(result)
        robin.picture("after-" + link.lower().replace(" ", "-"))
    unfold(robin)
    robin.press("Join with another record")
    robin.fill("other record", other)
    robin.press("Search")
    robin.kinds_seen.clear()
    robin.press("Compare with")
    robin.choose(name)
    robin.fill(*reason.popitem())
    robin.picture("join")
    robin.press("Join the records in 30 minutes")
    robin.sees("We will join")
    robin.picture("join-waits")
    robin.press("More")
    robin.press("Download a list")
    robin.picture("lists")


def print_the_figures(robin):
    robin.press("More")
    robin.press("Figures for the board")
    robin.picture("figures")
    printed = base64.b64decode(robin.command("Page.printToPDF")["data"])
    assert len(re.findall(rb"/Type /Page\b", printed)) == 1


def renew(office, visitor, name):
    def said(english):
        return SPANISH[english] if visitor.variant.language == "es" else english

    visitor.open(office.link(name, "Renew your"))
    visitor.press(said("Add hours"))
    visitor.fill(said("Topic"), said("Training on diversity"))
    visitor.fill(said("Title"), "Noticing our own assumptions")
    visitor.fill(said("Hours"), "15")
    visitor.fill(said("First day"), f"{office.year}-03-02")
    visitor.picture("renew-hours")
    with visitor.offline():
        visitor.press(said("Save these hours"))
    visitor.reload()
    visitor.sees(said("15 of 15"), "Noticing our own")
    visitor.picture("renew")
    visitor.choose(said("I have read"))
    visitor.choose(said("I completed"))
    visitor.press(said("Send my renewal"))
    visitor.sees(said("Check the box"))
    visitor.choose(said("No licensing board"))
    visitor.press(said("Send my renewal"))
    visitor.sees(said("We have your renewal"))
    visitor.kinds_seen.clear()
    visitor.open(office.link(name, "Renew your")[:-2])
    visitor.sees(said("This link does not work"))
    visitor.picture("renew-request")


def live_two_seasons(office, name):
    """Returns the address of their page."""
    def act(link, button="Save", **fields):
        sees(office.robin.get(path).follow(link).submit(button, **fields))
        office.system.wait_quiet()

    office.endorse([*office.row(name)[:3], "2017-06-07", office.due])
    path, year = office.person(name).path, office.year
    file = office.person(name).follow("Enter an application").submit("Open the file", category="FS-IMH").path.removesuffix("/enter")
    sees(office.robin.get(file + "/do/payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="15"))
    sees(office.robin.get(file + "/do/withdraw").submit("Withdraw", reason=WHY))
    act("Enter phone", phone="555-0137")
    act("Enter a membership", until=f"{year + 2}-03-30")
    act("Enter hours", topic="diversity", amount="15", on=f"{year}-03-02")
    act("Enter a payment", amount="30", reference="1017")
    act("Enter a renewal", ethics="yes", statement="yes")
    act("Record a refund", amount="5", reason=WHY)
    office.go_to(year + 1, 11, 15)
    office.robin.sign_in()
    act("Enter a payment", reference="1042")
    office.advance("2d")
    office.robin.sign_in()
    act("The check was returned")
    act("Add a note", note="A new check is coming.")
    act("Enter hours", topic="diversity", amount="12", on=f"{year + 1}-03-02")
    act("Enter a payment", amount="10", reference="1051")
    return path


def a_second_season_fits_one_look(office, robin):
    path = live_two_seasons(office, "Emily Invented")
    page = sees(office.robin.get(path), "Application: Payment $15", "Application: No longer owed", "Check 1017 $30 $5 credit", "Refund −$5 $0",
                "Check 1042 Returned −$25 $25 owed", "Check 1051 $10 $15 owed", "Balance $15 owed", "$15 to pay")
    sees(page.follow("Undo the payment"), "$10")
    sees(page.follow("Undo the hours"), "12 hours")
    sees(page.follow("Undo the return of the check"), "1042")
    robin.open(office.robin.link())
    robin.press("Sign in")
    robin.kinds_seen.clear()
    robin.open(office.workspace.url + path)
    robin.picture("second-season")
    controls, words = robin.driver.execute_script(IN_SIGHT)
    print(f"{len(controls)} controls and {len(words)} words are in sight")
    assert len(controls) <= 15 and len(words) <= 250 and controls.count("Undo") > 1, (controls, " ".join(words))
    unfold(robin)
    robin.sees("Record a death", "Earlier payments", "Membership")
    robin.kinds_seen.clear()
    robin.look()
    robin.picture("second-season-unfolded")


def a_line_among_many_asks(office, robin):
    names = "Nan Notice", "Ned Notice", "Stu Stack"
    day = str(office.system.doors.today())
    office.endorse(*map(office.row, names))
    give_fee_notices(office.system, ASSOCIATION, map(office.id_of, names[:2]))
    robin.open(office.robin.link())
    robin.press("Sign in")
    robin.press("Renewals")
    robin.press("Confirm payments and memberships")
    for name, amount in zip(names, ("2500", "80")):
        for label, text in ("Amount", amount), ("Of this, dues", "55"), ("Date on the check", day), ("Check number", "1042"):
            robin.fill(f"{label}, {name}", text)
        robin.fill(f"Has {name} paid?", "Yes")
    robin.press("Save the answers")
    robin.picture("notices")
    robin.choose("Yes, they paid $2500")
    robin.press("Save the answers")
    robin.sees("2 answers are saved")
    robin.press("Renewals")
    robin.press("Enter checks")
    for line, (name, amount) in enumerate(((names[2], "60"), (names[1], "80")), 1):
        for label, text in ("Person", name), ("Amount", amount), ("Check number", "1042"):
            robin.fill(f"{label}, line {line}", text)
    robin.press("Preview and add lines")
    robin.picture("checks")
    robin.choose("This is another one")
    robin.press("Preview and add lines")
    robin.press("Save 2 checks")
    robin.sees("We saved 2 checks, $140")


def main():
    with open_office() as office, Browser(skip) as browser:
        for robin, last in zip(visitors("a coordinator runs the renewal season", browser=browser), LAST):
            names = [f"{first} {last}" for first in FIRST]
            robin.open(office.robin.link())
            robin.press("Sign in")
            import_ten(office, robin, names, f"2/{20 + LAST.index(last)}/2019")
            remind_everyone(robin)
            enter_a_payment(robin, names[0])
            print_the_figures(robin)
            office.advance("31m")
        if os.environ.get("ENDORSE_VARIANTS") == "all":
            act_by_hand(office, robin, names[6], names[7])
        for visitor, name in zip(visitors("someone renews", browser=browser, spanish=True), names):
            renew(office, visitor, name)
        a_line_among_many_asks(office, next(visitors("a coordinator enters many payments", browser=browser)))
        a_second_season_fits_one_look(office, next(visitors("a coordinator looks someone up", browser=browser)))


if __name__ == "__main__":
    main()
