#!/usr/bin/python3
"""MI-AIMH moves in during its season, with people who are unlisted, lapsed without a date, or on leave.  It then
downloads everything, and another association imports the sheet of people."""
import datetime
import io
import re

import openpyxl
from portals import HttpPortal, cloud_event, fetch
from renewal_office import answer, as_csv, email_of, id_found, open_office, sees, stranger
from system import wait_until

HERE, THERE = "MI-AIMH", "VAIMH"
HEADINGS = ["Name", "Email", "Endorsement", "Endorsed on", "Renewed through", "Status", "OK to list on registry?", "Notes"]
HIDDEN, NOTED, OPEN, FORMULA = "Hana Hidden", "Nora Noted", "Olive Open", "Fern Formula"
LAPSED, RESTING, EARLY = "Lars Longago", "Remy Resting", "Earl Early"


class Association:
    def __init__(self, office, code):
        self.office, self.code, self.base = office, code, f"/staff/{code}"
        self.member = office.workspace.add("coordinator", code)

    def get(self, path):
        return self.member.get(self.base + path)

    def trial(self, content, kind="endorsed", name="list.csv"):
        return self.get("/import").submit("Start the trial run", kind=kind, file=(name, content))

    def id_of(self, name):
        return id_found(self.member.send(self.base + "/people", {"find": name}), name)

    def page_of(self, name, form=""):
        return self.get(f"/people/{self.id_of(name)}{form}")

    def listed(self):
        return {entry["name"] for entry in fetch(f"{self.office.system.http}/v1/registry/{self.code}?limit=1000").json["entries"]}

    def lists(self, *names):
        wait_until(f"the registry to have {names}", lambda: self.listed() == set(names))

    def entry_of(self, name):
        page = stranger(self.office).get(f"/registry/{self.code}")
        return page.named("a", name).attributes["href"]

    def workbook(self):
        page = self.get("/lists").follow("Download everything")
        book = openpyxl.load_workbook(io.BytesIO(page.body))
        return page.body, {sheet.title: [[cell.value for cell in row] for row in sheet.iter_rows(min_row=2)] for sheet in book}


def row(office, name, status="Active", listed="Yes", note="", until=None, since="2019-05-20"):
    return [name, email_of(name), "IFA", since, office.due if until is None else until, status, listed, note]


def set_fee(here, amount):
    return here.get("/more/fees/change").submit("Save", reason="The board voted.", **{"fee-3-0": amount, "from": f"{here.office.year}-01-01"})


def move_in(office, here):
    sees(set_fee(here, "45"), "It also covers the renewals that were open")
    office.system.wait_quiet()  # Renewal reads a new fee within a second, and no person imports and releases a list that fast.
    rows = [row(office, HIDDEN, listed="No"), row(office, NOTED, note="Keep her off the site"), row(office, OPEN),
            row(office, LAPSED, "Lapsed", until=""), row(office, RESTING, "On leave"),
            row(office, EARLY, until=f"{office.year + 1}-12-31", since="")]
    trial = sees(here.trial(as_csv(HEADINGS, *rows)), "Keep her off the site", "They are on leave. What is its last day?")
    imported = answer(trial, "Import", {3: "unlisted", 6: f"{office.year + 1}-06-30", 7: "unknown"})
    here.lists(OPEN, EARLY)
    imported.follow("Release").submit("Release the import")
    office.go_to(office.year, 12, 5)
    here.member.sign_in()
    sees(here.page_of(OPEN), "$45")
    assert set_fee(here, "50").status == 422, "people have been charged by now"


def check_no_date_is_invented(office, here):
    for name, status in (LAPSED, "Lapsed"), (RESTING, "On leave"):
        page = sees(here.page_of(name), status)
        assert f"{status} since" not in page.text and "endorsement since" not in page.text, page
    assert "Lapsed since" not in here.get("/people").text
    sees(here.page_of(RESTING), f"June 30, {office.year + 1}")
    entry = here.entry_of(EARLY)
    for page in here.page_of(EARLY), here.get("/people"), stranger(office).get(f"/registry/{HERE}?name=Early"), stranger(office).get(entry):
        assert EARLY in page.text and str(office.year - 2) not in page.html, page
    assert [one["name"] for one in fetch(f"{office.system.http}/v1/registry/{HERE}").json["entries"] if "since" not in one] == [EARLY]


def check_earlier_payments_pay_nothing(office, here):
    trial = here.trial(as_csv(["Name", "Email", "Amount", "Paid on", "Check #"], [EARLY, email_of(EARLY), "45", f"{office.year}-10-03", "1040"]), "payments")
    answer(sees(trial, "Which renewal is it for?"), "Import", {2: "earlier"})
    office.system.wait_quiet()
    page = sees(here.page_of(EARLY), "Earlier renewal")
    assert "credit" not in page.text.lower(), page
    sees(here.get("/figures"), "$45")


def check_a_switch_forgets_no_debt_and_no_renewal(office, here):
    name, note = "Dana Done", "Nell Noted"
    trial = here.trial(as_csv(HEADINGS + [f"Renewed for {office.year + 1}?"], row(office, name) + ["Yes"], row(office, note, note="already renewed") + [""]))
    answer(sees(trial, "Have they already renewed"), "Import", {2: "renewed", 3: "renewed"})
    office.system.wait_quiet()
    for one in name, note:
        sees(here.page_of(one), f"December 31, {office.year + 1}")
    trial = here.trial(as_csv(["Name", "Email", "Amount", "Paid on", "Check #"], [name, email_of(name), "45", f"{office.year}-10-03", "1041"]), "payments")
    answer(trial, "Import", {2: "earlier"})
    office.system.wait_quiet()
    sees(here.page_of(name).follow("The check was returned").submit("Save"), "They still owe $45")
    paid = here.page_of(name, "/payment").submit("Save", amount="20")
    sees(paid, "They still owe $25")
    assert "still owe" not in sees(paid.follow("waive the debt").submit("Waive it", reason="Our mistake."), "Waive").text


def check_unlisted_people_are_nowhere(office, here):
    visitor = stranger(office)
    for path in f"/registry/{HERE}?name=Hana", "/registry?name=Hana+Hiden", f"/v1/registry/{HERE}?name=Hidden", f"/registry/{HERE}/embed":
        assert HIDDEN not in fetch(office.system.http + path).body.decode(), path
    letter = wait_until("her renewal letter", lambda: office.letters(HIDDEN, "renew"))[0]
    assert "in none of our public lists" in " ".join(letter.text.split()), letter.text
    assert "public lists" not in wait_until("a letter", lambda: office.letters(OPEN, "renew"))[0].text
    sees(visitor.get(office.link(HIDDEN)).follow("Your name on the registry"), "You are not listed.")
    office.system.add_portal("both", HERE, THERE)
    HttpPortal(office.system, "both").post(cloud_event("known", "person.name.changed", f"person/{here.id_of(HIDDEN)}", displayName=HIDDEN))
    office.system.wait_quiet()
    assert HttpPortal(office.system, "both").get(f"/v1/people/{here.id_of(HIDDEN)}").json["renewals"][0]["unlisted"]


def check_someone_unlists_herself(office, here):
    visitor, entry = stranger(office), here.entry_of(OPEN)
    assert "noindex" not in visitor.get(entry).html
    visitor.send(entry + "/follow", {"email": email_of("Employer")})
    watch = wait_until("the link", lambda: office.letters("Employer", "confirm"))[0].find("watcher")
    visitor.send(watch, {"do": "confirm"})
    sees(visitor.get(office.link(OPEN)).follow("Your name on the registry").submit("Do not list"), "Your choice is saved.")
    here.lists(EARLY)
    page = sees(visitor.get(entry), OPEN, "Active")
    assert "noindex" in page.html and "/follow" not in page.html and visitor.get(entry + "/follow").status == 404
    wait_until("the watch to end", lambda: not re.search('value="stop"', visitor.get(watch).html))
    office.system.wait_quiet()
    assert len(office.letters("Employer", "")) == 1, "the watcher hears nothing of it"


def check_no_import_lists_again(office, here):
    here.trial(as_csv(HEADINGS, row(office, OPEN), row(office, FORMULA),
                      row(office, EARLY, listed="No", until=f"{office.year + 1}-12-31", since="unknown"))).submit("Import").follow("Undo").submit(
        "Undo the import", reason="The wrong file.")
    office.system.wait_quiet()
    here.lists()
    for name in OPEN, EARLY:
        here.page_of(name, "/relist").submit("List them", reason="They asked.")
    here.lists(OPEN, EARLY)
    sees(here.trial(as_csv(HEADINGS, row(office, OPEN, listed="No", since="2018-01-15"))), "differ from the record").submit("Import")
    here.lists(EARLY)
    here.page_of(OPEN, "/relist").submit("List them", reason="She asked again.")
    here.lists(OPEN, EARLY)


def check_a_layout_is_remembered(office, here):
    def export(name, note):
        return as_csv(["Who", "Buddy", "Cat", "Endorsed on", "Renewed through", "Valid until", "Notes"],
                      [name, "Sam Buddy", "IFA", "2019-05-20", office.due, f"{office.year + 1}-12-31", note])

    columns = {"column-name": "0", "column-endorsement": "2"}
    asked = sees(here.trial(export("Lena Layout", "moved to Ohio")).submit("Try it", **columns), "Which column is meant?")
    done = asked.submit("Import", **dict(zip((field.attributes["name"] for field in asked.all("select")), ("use", "active"), strict=True)))
    again = sees(here.trial(export("Mona Layout", "moved to Ohio")), "What we assumed", "The columns are matched as in your last list",
                 'Use "Valid until"')
    assert [field.attributes["aria-label"] for field in again.all("select")] == ["Answer for row 2"], "the note is asked about again"
    changed = again.member.send(again.path, again.fields("Import") | {"step": "", "change": "read column-unclear/Valid until: date"}, True)
    sees(changed, "Which column is meant?")
    done.follow("Undo").submit("Undo the import", reason="The wrong column.")
    sees(here.trial(export("Mona Layout", "")), "Which of your columns holds what?", status=422)


def check_leaving_with_everything(office, here):
    here.trial(as_csv(["Name", "Email", "Kind", "Hours", "Date", "Title"],
                      [OPEN, email_of(OPEN), "Training", "2", f"{office.year}-05-01", "=1+1"]), "hours").submit("Import")
    office.system.wait_quiet()
    content, sheets = here.workbook()
    assert list(sheets) == ["People", "Endorsements", "Memberships", "Hours", "Applications", "Decisions", "Accounts", "Entries", "Notes", "Not included"]
    assert [(*one[1:4], one[7]) for one in sheets["Hours"]] == [(OPEN, "Training", 2, "=1+1")]
    assert openpyxl.load_workbook(io.BytesIO(content))["Hours"]["H2"].data_type != "f"
    assert [(one[6], one[8]) for one in sheets["Accounts"] if one[1] == EARLY and one[8]] == [("1040", 45)]
    people = {one[1]: one[3:11] for one in sheets["People"]}
    assert people[LAPSED][4] is None and people[RESTING][6] == datetime.datetime(office.year + 1, 6, 30), people
    assert people[EARLY][3] == "unknown"
    sees(here.get("/record"), "Downloaded everything")
    with open_office() as empty:
        other = Association(empty, HERE)
        trial = other.trial(content, name="everything.xlsx")
        assert not trial.all("select"), trial
        trial.submit("Import")
        other.lists(EARLY)
        assert {one[1]: one[3:11] for one in other.workbook()[1]["People"]} == people


def check_the_choice_follows_the_person(office, here, there):
    portal, person = HttpPortal(office.system, "both"), here.id_of(HIDDEN)
    portal.post(cloud_event("move", "standing.transferred", f"person/{person}", fromAssociation=HERE, toAssociation=THERE, on=f"{office.year}-12-05"))
    wait_until("the transfer", lambda: "Not listed on the registry" in there.get(f"/people/{person}").text)
    assert not there.listed()
    office.system.doors.ctl("people", "join", here.id_of(OPEN), here.id_of(NOTED), "--association", HERE, "--yes", "--reason", "One person.")
    here.lists(EARLY)


def main():
    with open_office() as office:
        here = Association(office, HERE)
        for step in (move_in, check_no_date_is_invented, check_earlier_payments_pay_nothing, check_unlisted_people_are_nowhere,
                     check_someone_unlists_herself, check_leaving_with_everything, check_no_import_lists_again, check_a_layout_is_remembered):
            step(office, here)
        check_the_choice_follows_the_person(office, here, Association(office, THERE))
        check_a_switch_forgets_no_debt_and_no_renewal(office, here)


if __name__ == "__main__":
    main()
