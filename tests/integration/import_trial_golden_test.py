#!/usr/bin/python3
"""A trial run says what it did with each answer, and what a coordinator should know about a row before it comes in."""
import io
import random
import zipfile

from renewal_office import ASSOCIATION, HEADINGS, answer, as_csv, as_workbook, sees
from golden_office import golden_office, untold, wait_until
from workspace import as_multipart

HOURS = ["Name", "Kind", "Hours", "Date"]
NOT_TAKEN = "We did not take your answer"


def unlike(number, start="X"):
    """A name that is like no other, so that no question comes up.  Its last name begins with `start`."""
    letters = "".join(random.Random(number).choices("bcdgklmnprsvz", k=14))
    return f"{letters[:7].title()} {start}{letters[7:]}"


def check_answers_that_are_not_taken(office):
    """The reason stands at the question, and what was typed stays in its field."""
    head = office.row("Di Date")[:3]
    for days, typed, why in ((["2019-05-20", ""], "2023", "a day, a month, and a year"),
                             (["2019-05-20", ""], "5/3/2029", "May 3, 2029 or March 5, 2029"),
                             (["2019-05-20", "Lifetime"], "2023", "a day, a month, and a year"),
                             (["", office.due], "soon", '"soon" is not a valid date'),
                             (["", office.due], "=A1", "an equals sign")):
        trial = office.trial(HEADINGS, head + days)
        assert NOT_TAKEN not in trial.submit("Try again").text
        for button in "Try again", "Import what":
            page = sees(answer(trial, button, {2: typed}), NOT_TAKEN, why)
            (field,) = [one for one in page.all("input") if one.attributes.get("aria-invalid")]
            assert field.attributes["value"] == typed
        assert NOT_TAKEN not in sees(answer(page, "Try again", {2: office.due if days[0] else "2019-05-20"}), "1 ready").text


def check_later_questions(office):
    day = f"{office.year}-10-02"
    trial = office.trial(HEADINGS, [*office.row("Ed Later")[:3], "", f"{office.year - 1}-06-30"], office.row("Flo Open", "IMHM"))
    page = sees(answer(trial, "Import what", {2: "2019-05-20"}), "2 rows with a question were not imported", "marked as new")
    assert page.text.count("New question") == 1 and "New question. The renewal date" in page.text, page
    trial = office.trial(HOURS, ["Cy Hours", "Stuff", "30", day], kind="hours")
    sees(answer(trial, "Import what", {2: "Training"}), "1 row was left out", "more hours than fit between its dates")
    sees(office.trial(HOURS, ["Cy Hours", "Training", "1", day], ["Cy Hours", "Training", "30", day], kind="hours"),
         "1 ready", "0 with a question", "more hours than fit between its dates")
    member = office.workspace.add("coordinator", "NAIMH")  # it has a cycle of three years
    rows = as_csv(HEADINGS, ["Gil Cycle", "no address", "IFA", "2019-05-20", f"{office.year + 1}-06-17"])
    sees(member.get("/staff/NAIMH/import").submit("Start the trial run", file=("list.csv", rows)), "Please enter an email address", "but your cycle ends")


def check_a_death_is_named(office):
    day = f"{office.year}-09-01"
    page = office.person("Ada Gone")
    page.follow("Record a death").submit("Record", on=f"{office.year}-10-01", reason="An obituary.")
    for kind, head, cells in (("memberships", ["Member through"], [office.due]), ("hours", HOURS[1:], ["Training", "2", day])):
        known = office.trial(["Name", *head], ["Ada Gone", *cells], kind=kind)
        asked = answer(office.trial(["Name", *head], ["Ada Gones", *cells], kind=kind), "Try again", {2: page.path.rpartition("/")[2]})
        for trial in known, asked:
            sees(trial, "1 ready", "This person's death is on record")
    sees(office.trial(["Name", "Member through"], ["Ada Gones", office.due], kind="memberships"), "adagone@home.example, deceased")
    sees(office.trial(HEADINGS, office.row("Ada Gone", "IFS")), "they hold both", "This person's death is on record")


def check_more_than_is_owed(office):
    def trial(*amounts):
        rows = (["Ben Pays", amount, f"{office.year}-10-0{day}"] for day, amount in enumerate(amounts, 1))
        return sees(office.trial(["Name", "Amount", "Date"], *rows, kind="payments"), f"{len(amounts)} ready")

    sees(trial("40"), "a credit of $15")
    assert sees(trial("10", "20"), "a credit of $5").text.count("a credit of") == 2  # one row, and its remark
    assert "a credit of" not in trial("10", "15").text
    twice = [["Ben Pays", amount, f"{office.year}-10-0{day}"] for day, amount in enumerate(("25", "26", "3"), 1)]
    sees(office.trial(["Name", "Amount", "Date"], *twice, kind="payments"), "2 ready", "only if they really paid again", "a credit of $3.")


def check_rows_of_other_sheets(office):
    rows = [HEADINGS, office.row("Hal Sheet")]
    book = as_workbook(Sheet1=rows, Titled=[["Our list"], *rows, office.row("Ida Sheet")], Note=[["Updated"], ["December"]])
    sees(office.get("/import").submit("Start the trial run", file=("list.xlsx", book)),
         '"Titled" is not part of this import', '"Note" is not part', "1 ready", "Hal Sheet")


def check_release_of_lapsed_people(office):
    """It sends nothing, and only ends the hold on their emails."""
    name = "Jo Former"
    done = office.trial([*HEADINGS, "Status"], [*office.row(name)[:4], f"{office.year - 2}-12-31", "Lapsed"]).submit("Import")
    for page in office.get("/today"), done.follow("Release"):
        sees(page, "lapsed, inactive, or emeritus, the release sends no email and sets no deadline")
    sees(page.submit("Release the import"), f"released for {name}.", "for those who are active")
    office.advance("1d")
    assert not office.letters(name, "")


def check_counts_and_due_dates(office):
    rows = [[*office.row(name)[:4], f"{office.year + 1}-06-30"] for name in ("Kit June", "Lee June")]
    trial = office.trial(HEADINGS, *rows, office.row("Max Usual"), office.row("Cy Hours"), ["", *office.row("No Name")[1:]])
    assert sees(trial, "3 ready", "Rows 2–3: The renewal date is not your yearly due date").text.count("yearly due date") == 1
    sees(trial.submit("Import"), "2 left out", "2 rows were left out. Already on record: 1 of them.")
    sam = office.workspace.add("coordinator", "NAIMH")
    far = [*office.row("Hy Farahead")[:4], f"{office.year + 3 + (2027 - office.year) % 3 + 3}-12-31"]
    sees(sam.get("/staff/NAIMH/import").submit("Start", file=("list.csv", as_csv(HEADINGS, far))), "1 ready", "beyond the end of your current cycle")


def check_supervision_names_its_supervisor(office):
    office.endorse(office.row("Nia Needs", "IFS"), office.row("Oz Fit", "IMHS"))
    row = ["Nia Needs", "Reflective supervision", "2", f"{office.year}-10-01", "Oz Fit"]
    sees(office.trial([*HOURS, "Supervisor"], row, kind="hours"), "1 ready", "The supervisor is Oz Fit")


def check_a_sanction_is_named(office):
    name = "Quin Barred"
    office.endorse(office.row(name))
    path, row = office.person(name).path, [*office.row(name, "IFS")[:3], "2021-03-15", office.due]
    office.robin.get(f"{path}/sanction").submit("Record", on=f"{office.year}-09-01", reason="A letter came.")
    sees(office.trial(HEADINGS, row), "1 ready", "A sanction is in force")
    office.robin.get(f"{path}/lift").submit("Record", on=f"{office.year}-10-01", reason="A letter came.")
    sees(office.trial(HEADINGS, [*row[:3], f"{office.year}-10-02", office.due]), "1 ready")
    trial = sees(office.trial(HEADINGS, row), "0 ready", "had a sanction", "without a reinstatement")
    assert "as lapsed" not in sees(answer(trial, "Try again", {2: "active"}), "1 ready").text
    sees(answer(trial, "Import what", {2: "lapsed"}), "1 row imported", "comes in as lapsed")
    assert "Active since" not in sees(office.robin.get(path), "Lapsed").text
    office.trial(HEADINGS, office.row("Vi Witness")).submit("Import")  # once the registry has her, it has caught up
    wait_until("the registry", lambda: "Vi Witness" in office.system.doors.registry_names(ASSOCIATION))
    assert name not in office.system.doors.registry_names(ASSOCIATION)


def check_an_ending_is_named(office):
    day = f"{office.year}-10-01"
    for name, form, button, fields, said in (
            ("Tam Moved", "end", "End", {"cause": "ENDING_MOVE", "on": day}, "moved away"),
            ("Uma Rested", "end", "End", {"cause": "ENDING_RETIREMENT", "on": day}, "retired"),
            ("Wes Quit", "end", "End", {"cause": "ENDING_RESIGNATION", "on": day}, "resigned"),
            ("Xan Away", "transfer", "Transfer", {"toAssociation": "VAIMH"}, "transferred to another association")):
        office.endorse(office.row(name))
        sees(office.robin.get(f"{office.person(name).path}/{form}").submit(button, reason="They wrote.", **fields))
        trial = sees(office.trial(HEADINGS, [*office.row(name, "ECFA")[:3], "2020-03-15", office.due]), "0 ready", f"{said} on October")
        sees(answer(trial, "Try again", {2: "import"}), "1 ready")
    sam = office.workspace.add("coordinator", "VAIMH")  # it offers a leave
    sees(sam.send("/staff/VAIMH/people", {"find": name}).found(name).follow("Record a leave").submit("Save", until=f"{office.year + 1}-06-01"))
    rows = as_csv(HEADINGS, [*office.row(name, "ECFA")[:3], "2020-03-15", office.due])
    sees(sam.get("/staff/VAIMH/import").submit("Start", file=("list.csv", rows)), "0 ready", "went on leave")
    for name, said in ("Ada Gone", "comes in as ended"), ("Jo Former", "lapsed on January 1"):
        sees(office.trial(HEADINGS, [*office.row(name, "ECFA")[:3], "2020-03-15", office.due]), "0 ready", said)
    sees(office.trial(HEADINGS, [*office.row("Jo Former", "ECFA")[:3], day, office.due]), "1 ready")


def check_an_imported_lapse_stays_out_of_the_rate(office):
    """After an erasure, as after a reinstatement, the record no longer shows that the lapse came from a list."""
    name, year = "Yul Past", office.year - 1
    office.trial([*HEADINGS, "Status"], [*office.row(name)[:4], f"{year}-12-31", "Lapsed"]).submit("Import")
    sees(office.person(name).follow("Erase").submit("Erase", checked="yes", reason="They asked."), "will be erased")
    office.advance("1d")
    sees(office.get(f"/figures/lapsed?year={year}"), "An erased person")
    assert "None yet" not in sees(office.get(f"/figures?year={year}"), "Renewal rate None", "There is no renewal rate").text


def check_a_failed_audit_and_a_second_phone(office):
    rows = ([*office.row(name)[:4], f"{office.year + 1}-12-31", phone] for name, phone in (("Abe Twice", "555-0101"), ("Bea Double", "555-0102")))
    office.trial([*HEADINGS, "Phone"], *rows).submit("Import").follow("Release").submit("Release the import")
    page, other = office.person("Abe Twice"), office.id_of("Bea Double")
    sees(office.robin.get(f"{page.path}/join?other={other}"), "Phone: 555-0101", "Phone: 555-0102", "keeps only its own")
    form = page.follow("Start an audit").submit("Start", reason="A doubt.").follow("Enter the result")
    assert "Up to date" not in sees(form.submit("Save", result="failed"), "Audit failed").text


def check_rare_reasons(office):
    def ended(name, day, status):
        return [*office.row(name)[:3], "1990-05-20", day, status]

    trial = office.trial([*HEADINGS, "Status", "Phone"], ended("Odo Olden", "1999-12-31", "Lapsed"), ended("Pru Newer", "2000-01-01", "Lapsed"),
                         ended("Ros Over", "2020-12-31", "Active"), ended("Sid Departed", office.due, "Deceased?"), office.row("Tia Blank", ""),
                         [*office.row("Ulf Phones"), "Active", "555-0111"], [*office.row("Ulf Phones", "ECFA"), "Active", "555-0112"])
    answer(trial, "Try again", {4: "import", 5: "deceased", 6: "none"})
    office.trial(HEADINGS, *([*office.row(unlike(n))[:3], day, office.due] for n, day in enumerate(["1979-12-31", "1980-01-01"])))
    office.trial(["Name", "Email", "Member through"], [*office.row("Ben Pays")[:2], ""], [*office.row("Oz Fit")[:2], office.due], kind="memberships")
    office.trial(["Name", "Amount", "Date", "Purpose"], ["Cy Hours", "25", f"{office.year}-10-02", "Late dues"], kind="payments")
    for kind in "endorsed", "memberships", "payments", "hours":
        office.get(f"/import/sample?kind={kind}&format=csv")


def check_hidden_and_damaged_parts_of_a_workbook(office):
    rows, file = [HEADINGS, *(office.row(unlike(n)) for n in range(20))], io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(as_workbook(Sheet1=rows[:3], Torn=[["<"]]))) as whole, zipfile.ZipFile(file, "w") as book:
        for part in whole.namelist():
            book.writestr(part, whole.read(part).replace(b"</row><row>", b'</row><row hidden="1">', 1))
    office.import_form().submit("Start", file=("list.xlsx", file.getvalue()))
    for count in 8, 9, 10:
        office.import_form().submit("Start", file=("list.xlsx", as_workbook(Sheet1=rows, colored=range(2, 2 + count))))


@untold()  # Payments of one day may be in any order.
def check_payments_that_are_nearly_alike(office):
    """Within 31 days, and within a card's fee of 5% and 50 cents."""
    name, head, year = "Zia Nearly", ["Name", "Amount", "Date"], office.year
    office.endorse(office.row(name))
    office.trial(head, [name, "10", f"{year}-08-01"], [name, "3", f"{year}-08-01"], kind="payments").submit("Import")
    for amount, day, is_asked in (("10", "09-01", True), ("10", "09-02", False), ("10", "07-01", True), ("10", "06-30", False),
                                  ("9", "08-02", True), ("8.99", "08-02", False)):
        sees(office.trial(head, [name, amount, f"{year}-{day}"], kind="payments"), f"{is_asked:d} with a question")
    form = office.get(f"/people/{office.id_of(name)}/payment")
    for amount, said in ("13", "It may be a part of the one you are entering"), ("7", "The one you are entering may be a part of it"):
        sees(form.submit("Save", amount=amount, on=f"{year}-08-01"), said, status=422)


@untold()
def check_limits_of_a_trial(office):
    form = office.import_form()

    def trial(rows, *more):
        return form.submit("Start", file=("list.csv", as_csv([*HEADINGS, *more], *rows)))

    for over in 0, 1:
        page = sees(trial(office.row(unlike(n)) for n in range(1000 + over)), unlike(999))
        assert ("These are the first 1,000" in page.text) == over and unlike(1000) not in page.text, page
        page = sees(trial(["", *office.row(unlike(n))[1:]] for n in range(1000 + over)))
        assert ("Not all of them fit" in page.text) == over and page.text.count("This row has no name") == 1000, page
        page = form.submit("Start", file=("list.csv", b"a,b\n" * (20001 + over)))
        assert ("has more than 20000 rows" in page.text) == over, page
        page = form.submit("Start", file=("list.csv", bytes(5600 * 1024 + over)))
        assert ("larger than 5.5 MB" in page.text) == over, page
    for count in 99, 101:
        page = trial(office.row(unlike(n), email=f"none {n}") for n in range(count))
        assert len(page.fields("Try again")["asked"]) == min(count, 100) and ("More questions may" in page.text) == (count > 100), page
    page = trial([[*office.row(unlike(0))[:3], "", office.due]])
    body, kind = as_multipart({name: "2019-05-20" if name.startswith("answer-") else sent for name, sent in page.fields("Try again").items()})
    for earlier, said in (19999, "1 ready"), (20000, "0 ready"):  # Only the first 20,000 answers are read.
        filler = b'--%s\r\nContent-Disposition: form-data; name="asked"\r\n\r\nnone\r\n' % kind.partition("=")[2].encode()
        sees(office.robin.request("POST", page.path, filler * earlier + body, {"Content-Type": kind}), said)


def check_payments_after_a_lapse(office):
    """This one moves the clock into the next year, so it comes after those that need the season."""
    both, late, year, head = "Rae Both", "Sol Late", office.year, ["Name", "Amount", "Date", "Purpose"]
    office.endorse(office.row(both), office.row(both, "IFS"), office.row(late))
    office.trial(HOURS, *([name, "Diversity training", "15", f"{year}-06-15"] for name in (both, late)), kind="hours").submit("Import")
    office.trial(head, [both, "25", f"{year}-10-02", "Renewal"], kind="payments").submit("Import")
    for name in both, late:  # one lacks the supervision for her second endorsement, and the other lacks the fee
        path = office.person(name).path
        office.robin.get(f"{path}/membership").submit("Save", until=f"{year + 2}-06-30")
        office.robin.get(f"{path}/renewal").submit("Save", ethics="yes", statement="yes")
    office.go_to(year + 1, 2, 5)
    office.robin = office.workspace.add("coordinator", ASSOCIATION, "Sam Colleague")
    sees(office.trial(head, [both, "25", f"{year + 1}-02-04", "Renewal"], kind="payments"), "1 with a question", "already paid")
    sees(office.trial(head, [both, "25", f"{year + 1}-02-04", f"Renewal {year + 1}"], kind="payments"), "1 with a question")
    sees(office.trial(head, [late, "25", f"{year + 1}-02-04", "Renewal"], kind="payments"), "1 ready", "a credit of $25")
    done = office.trial(head, *([name, "25", f"{year}-12-20", "Renewal"] for name in (late, "Ben Pays")), kind="payments").submit("Import")
    undo = sees(done.follow("Undo"), f"Lapses again {late}")
    sees(undo.submit("Undo the import", reason="The wrong file."), "undone for 2 people", f"Lapsed again: {late}.")
    sees(office.robin.get(path), "Lapsed")


@untold()
def check_limits_of_names_on_a_page(office):
    """The last row has a question, so the same import has 200 people at first, and then 201."""
    names = [unlike(n, "Fifty" if n < 50 else "Fift" if n == 50 else "X") for n in range(201)]
    rows = [[name, "", "IFA", "" if name == names[-1] else "2019-05-20", f"{office.year + 1}-12-31"] for name in names]
    for count, day in (200, ""), (201, "2019-05-20"):
        trial = office.trial(HEADINGS, *rows)
        page = sees(answer(trial, "Import", {202: day}).follow("Release"), f"{count} people")
        assert sum(name in page.text for name in names) == 200 and ("<li>and " in page.html) == (count > 200), page
    sees(page, "and 1 more")
    assert "the first 50" not in sees(office.search("Fifty"), "50 people").text
    sees(office.search("Fift"), "51 people", "the first 50")


def main():
    with golden_office("import_trial") as office:
        office.endorse(*map(office.row, ["Ada Gone", "Ben Pays", "Cy Hours"]))
        for name, check in list(globals().items()):
            if name.startswith("check_"):
                office.play(check)


if __name__ == "__main__":
    main()
