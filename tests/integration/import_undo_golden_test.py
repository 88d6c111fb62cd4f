#!/usr/bin/python3
"""What the Undo of an import takes back, and what stays because of a later act or a later list."""
import datetime
import os
import re
import urllib.parse

from renewal_office import ASSOCIATION, BASE, HEADINGS, as_csv, as_workbook, figures_of, sees
from golden_office import golden_office, untold

FIRST = "Ada Bertram Cleo Dmitri Esperanza Fumiko Gustav Hyacinth".split()
LAST = "Abacus Bellwether Cormorant Dovetail Evergreen Foxglove Gingham Huckleberry".split()
NAMES = [f"{first} {last}" for first, last in zip(FIRST, LAST)]
BY_REQUEST = "NAIMH"  # where a reinstatement takes no application


@untold()
def snapshot(office):
    """The pages of all people, without their history, word by word."""
    office.system.wait_quiet()
    links = {link.attributes["href"] for link in office.get("/people").all("a")}
    pages = [office.robin.get(url).text for url in sorted(links) if url.startswith(BASE + "/people/")]
    return [word for page in pages for word in page.partition(" History ")[0].split()]


def bring(office, in_terminal, kind, rows, *answers):
    """Returns the import's ID."""
    if not in_terminal:
        return re.search(r"import/([^/]+)/undo", office.trial(*rows, kind=kind).submit("Import").html)[1]
    path = os.path.join(office.system.state, "list.csv")
    with open(path, "wb") as file:
        file.write(as_csv(*rows))
    return office.system.doors.ctl("import", kind, path, "--association", ASSOCIATION, "--without-unclear", *answers)["import"]


def undo(office, number):
    return office.get(f"/import/{number}/undo").submit("Undo the import", reason="The wrong file.")


def check_later_changes_stay(office):
    one, two = NAMES[:2]
    number = bring(office, False, "memberships", [["Name", "Member through"], [one, f"{office.year + 6}-06-30"], [two, f"{office.year + 6}-06-30"]])
    office.person(one).follow("Enter a membership").submit("Save", until=f"{office.year + 7}-06-30")
    sees(undo(office, number), "What stays", f"{one}: The membership was changed after the import")
    sees(office.person(one), f"June 30, {office.year + 7}")
    sees(office.person(two), "None on record")
    name = "Isolde Juniper"
    number = bring(office, False, "endorsed", [[*HEADINGS, "Member through", "Phone"], [*office.row(name), f"{office.year + 6}-06-30", "555-0142"]])
    office.get(f"/import/{number}/release").submit("Release the import")
    office.person(name).follow("Enter a payment").submit("Save", amount="5")
    sees(undo(office, number), f"{name}: This entry was changed after the import")
    sees(office.person(name), f"June 30, {office.year + 6}", "555-0142")


def check_payment_kept_on_file(office):
    """Renewal calls a payment for a complete renewal unchanged, and keeps it."""
    name = "Rowan Sorrel"
    office.endorse(office.row(name))
    bring(office, False, "hours", [["Name", "Kind", "Hours", "Date"], [name, "Diversity training", "15", f"{office.year}-06-15"]])
    path = office.person(name).path
    for act, fields in ("membership", {"until": f"{office.year + 6}-06-30"}), ("payment", {}), ("renewal", {"ethics": "yes", "statement": "yes"}):
        office.robin.get(f"{path}/{act}").submit("Save", **fields)
    rows = [["Name", "Amount", "Paid on"], [name, "13.57", f"{office.year}-10-02"]]
    number = re.search(r"import/([^/]+)/undo", sees(sees(office.trial(*rows, kind="payments"), "a credit of $13.57").submit("Import"), "1 row imported").html)[1]
    sees(undo(office, number), f"undone for {name}.")
    sees(office.trial(*rows, kind="payments"), "1 ready", "a credit of $13.57")
    office.robin.get(path).follow("Enter an application").submit("Open the file", category="FS-IMH")
    number = bring(office, False, "payments", [[*rows[0], "Purpose"], [*rows[1], "Renewal"], [name, "3", rows[1][2], "Processing fee"]])
    sees(undo(office, number), "undone for 1 person and 1 application.")


def check_what_was_built_on_a_row(office):
    """A refund or an exception keeps its entry, and the rest of the list goes."""
    name, day = "Wilhelmina Tansy", f"{office.year}-10-02"
    office.endorse(office.row(name, "IFS"), office.row("Joy Yarrow", "IMHS"), office.row("Nan Zinnia", "IMHS"))
    path = office.person(name).path
    file = office.robin.get(path).follow("Enter an application").submit("Open the file", category="MHS-IMH").path.removesuffix("/enter")
    head = ["Name", "Amount", "Paid on", "Purpose"]
    number = bring(office, False, "payments", [head, [name, "11", day, "Renewal"], [name, "3", day, "Processing fee"]])
    office.robin.get(path).follow("Record a refund").submit("Save", amount="11", reason="Paid back.")
    office.robin.get(f"{file}/exceptions").follow("Record a refund").submit("Save", amountMinor="1", reason="Paid back.")
    sees(office.get(f"/import/{number}/undo"), f"{name}: The payment of $11 from October 2", f"{name} (application): The payment of $3")
    sees(undo(office, number), f"{name}: A refund is recorded", f"{name} (application): A refund is recorded")
    sees(office.robin.get(path), "$11")

    head = ["Name", "Kind", "Title", "Hours", "Date", "Supervisor"]
    joy, nan = ([name, "Reflective supervision", "Fall", "2", day, who] for who in ("Joy Yarrow", "Nan Zinnia"))
    sees(office.trial(head, joy, kind="hours"), "The supervisor is Joy Yarrow.")
    number = bring(office, False, "hours", [head, joy])
    entry = re.search(r"entry=(list-[^\"&]+)\">Remove<span[^>]*> the hours", office.robin.get(path).html)[1]
    trial = sees(office.trial(head, nan, kind="hours"), "the supervisor is Joy Yarrow. In this row, the supervisor is Nan Zinnia")
    other = re.search(r"import/([^/]+)/undo", trial.submit("Import", **{trial.all("select")[0].attributes["name"]: "take"}).html)[1]
    sees(office.trial(head, nan, kind="hours"), "already on record")
    office.system.add_portal("waivers", ASSOCIATION)
    office.system.doors.publish("waivers", [{
        "specversion": "1.0", "id": "in-full", "source": "urn:portal:waivers", "subject": f"person/{path.rpartition('/')[2]}",
        "type": "org.endorse.standing.exception.granted.v1",
        "data": {"association": ASSOCIATION, "exceptionId": "x1", "entryId": entry, "decidedBy": "c1", "reason": "The board agreed."}}])
    sees(office.get(f"/import/{number}/undo"), f"{name}: The hours from October 2")
    sees(undo(office, number), f"{name}: An exception counts")
    sees(undo(office, other), f"undone for {name}.")
    assert office.robin.get(path).text.count("Remove the hours") == 1


def asks_about_an_old_payment(office, name, member=None, base=BASE):
    member, day = member or office.robin, f"{office.year - 2}-11-19"
    file = ("list.csv", as_csv(["Name", "Amount", "Paid on", "Purpose"], [name, "21", day, "Renewal"]))
    sees(member.get(f"{base}/import").submit("Start the trial run", file=file, kind="payments"), "may be for an earlier renewal")
    form = member.send(f"{base}/people", {"find": name}).found(name).follow("Enter a payment")
    return sees(form.submit("Save", amount="21", on=day), "may be for an earlier renewal", status=422)


def check_payments_of_earlier_years(office):
    """Last year's renewal was made elsewhere, whether someone was imported, moved here, or is inactive since."""
    for name, act in ("Barry Bygone", "sanction"), ("Dora Bygone", "death"):
        office.endorse(office.row(name))
        office.robin.get(f"{office.person(name).path}/{act}").submit("Record", on=f"{office.year}-10-01", reason="A letter came.")
        sees(office.trial(HEADINGS, office.row(name)), "with another status")
        sees(asks_about_an_old_payment(office, name), "The next one: add it to their account", status=422)
    name, year = "Tess Bygone", office.year
    office.endorse(office.row(name))
    head = ["Name", "Amount", "Paid on", "Purpose"]
    rows = [[name, "25", day, "Renewal"] for day in (f"{year - 2}-11-19", f"{year - 1}-12-19", f"{year}-03-30", f"{year}-04-02")]
    trial = office.trial(head, *rows, [name, "7", f"{year}-10-01", f"{year - 1} renewal"], kind="payments")
    sees(trial, "2 ready", "3 with a question", "may be for an earlier renewal")
    answers = {field.attributes["name"]: "leave-out" if n else "import" for n, field in enumerate(trial.all("select"))}
    sees(trial.submit("Import what", **answers), "2 rows imported", "really paid again").follow("Undo").submit("Undo the import", reason="The wrong file.")
    person = office.id_of(name)
    office.get(f"/people/{person}/transfer").submit("Transfer", toAssociation="VAIMH", reason="Moved.")
    form = office.workspace.add("coordinator", "VAIMH", "Vic Colleague").get(f"/staff/VAIMH/people/{person}/payment")
    asked = sees(form.submit("Save", amount="5", on=f"{year - 1}-12-19"), "may be for an earlier renewal", status=422)
    answer, _ = [box.attributes["value"] for box in asked.all("input") if box.attributes["name"] == "meant"]
    sees(asked.submit("Save", meant=[answer], on=f"{year - 2}-12-19"), "may be for an earlier renewal", status=422)
    sees(asked.submit("Save", meant=[answer]), "The payment is saved", "$5")


def check_payment_for_a_free_renewal(office):
    """That renewal used up no money, so the payment would count for the next."""
    morgan, base, name = office.workspace.add("coordinator", "MassAIMH", "Morgan Colleague"), "/staff/MassAIMH", "Freya Gratis"
    file = ("list.csv", as_csv(HEADINGS, office.row(name)))
    morgan.get(f"{base}/import").submit("Start", file=file).submit("Import").follow("Release").submit("Release")
    page = morgan.get(f"{base}/people").follow(name).follow("Enter a renewal").submit("Save", ethics="yes", statement="yes")
    for need in "Training", "Diversity training", "Membership":
        sees(morgan.get(page.path).follow(f"Waive: {need}").submit("Waive", reason="The board's decision."))
    file = ("list.csv", as_csv(["Name", "Amount", "Paid on"], [name, "25", f"{office.year}-10-02"]))
    trial = morgan.get(f"{base}/import").submit("Start", file=file, kind="payments")
    sees(trial, "0 ready", "may be for an earlier renewal")


def check_acts_before_the_undo(office):
    """Whoever was joined, moved, or sanctioned since, or has died, keeps all that their row brought, unreleased."""
    stays, ends, older, newer, moved, dead, barred, goes = names = [f"{first} Thistle{first[::-1].lower()}" for first in "Sabine Teo Ulla Vesna Wim Xenia Yusuf Zora".split()]
    office.endorse(office.row(older, "IMHS"))
    number = bring(office, False, "endorsed", [[*HEADINGS, "Member through"], *(
        [*office.row(name, "IFS" if name == ends else "IFA"), f"{office.year + 6}-06-30"] for name in names if name != older)])
    ids = {name: office.id_of(name) for name in names}
    for one, other in (stays, ends), (older, newer):
        office.join(office.get(f"/people/{ids[one]}/join?other={ids[other]}"), stays=ids[one], reason="One person.")
    office.get(f"/people/{ids[moved]}/transfer").submit("Transfer", toAssociation="VAIMH", reason="Moved.")
    asked = office.get(f"/people/{ids[dead]}/death").submit("Record", on="2001-10-01", reason="An obituary.")
    sees(sees(asked, "before their endorsement of", status=422).submit("Record", **{"sure-on": "2001-10-01"}), "The death is recorded")
    office.get(f"/people/{ids[barred]}/sanction").submit("Record", reason="The board's order.")
    whom, _, kept = sees(office.get(f"/import/{number}/undo"), "joined with another").text.partition("Stays")
    assert goes in whom and all(name in kept and name not in whom for name in (stays, older)), (whom, kept)
    result = sees(undo(office, number), f"undone for {goes}.", "until you release them", *(f"{name}: This record was joined" for name in (stays, older)),
                  *(f"{name}: This entry was changed" for name in (moved, dead, barred)))
    assert f"{number}/undo" not in result.html
    for name in stays, older, moved, dead, barred:
        sees(office.get(f"/people/{ids[name]}"), f"June 30, {office.year + 6}", "Infant Family Associate", *["Infant Family Specialist"] * (name == stays))
    sees(office.get(f"/import/{number}/release"), stays, older).submit("Release the import")
    assert f"{number}/release" not in office.get("/import").html
    later = bring(office, False, "memberships", [["Name", "Member through"], [stays, f"{office.year + 7}-06-30"]])
    last = bring(office, False, "memberships", [["Name", "Member through"], [stays, f"{office.year + 8}-06-30"]])
    assert office.get(f"/import/{later}/undo").text.count(stays) == 1
    sees(undo(office, later), f"{stays}: What a later import")
    sees(undo(office, last), f"undone for {stays}.")
    sees(office.person(stays), f"June 30, {office.year + 6}")


def check_removed_entries(office):
    """A later export still has what was removed by hand, whatever else it has."""
    name = NAMES[0]
    for kind, act, rows in [
            ("payments", "payment", [["Name", "Amount", "Paid on", "Transaction ID"], [name, "7.00", f"{office.year}-10-02", "2AA"]]),
            ("hours", "hours", [["Name", "Kind", "Hours", "Date"], [name, "Training", "6", f"{office.year}-06-15"]])]:
        undo(office, bring(office, False, kind, rows))
        sees(office.trial(*rows, kind=kind), "1 ready").submit("Import")
        link = next(link for link in office.person(name).all("a") if f"undo-{act}" in link.attributes.get("href", ""))
        office.robin.get(link.attributes["href"]).submit(f"Remove the {act}", reason="It went back.")
        for later in rows, [rows[0], [NAMES[1], *rows[1][1:]], rows[1]]:
            sees(office.trial(*later, kind=kind), "1 with a question", f"was removed from the record of {name}")


def check_corrected_category(office):
    name = NAMES[7]
    number = bring(office, False, "endorsed", [HEADINGS, office.row(name, "IFS")])
    sees(office.trial(HEADINGS, office.row(name, "IFA")), "0 ready", "a correction of that, or a second endorsement?")
    sees(office.trial(HEADINGS, office.row(name, "IFA & IFS")), "1 ready", "is added, and the others stay")
    second = bring(office, True, "endorsed", [HEADINGS, office.row(name, "IFA")], "--on-record", "2=take")
    sees(office.person(name), "Infant Family Associate", "Infant Family Specialist")
    undo(office, second)
    undo(office, number)
    sees(office.trial(HEADINGS, [*office.row(NAMES[0], "IMHS")[:3], "2001-02-13", office.due]), "with other days. On record: endorsed on")


def check_file_names(office):
    rows = as_csv(["Name", "Amount", "Paid on"], [NAMES[0], "25", f"{office.year}-10-02"])
    for name, is_asked in ("Refunds_Oct.csv", True), ("conference 2.csv", True), ("Download (3).CSV", False):
        page = office.get("/import").submit("Start the trial run", kind="payments", file=(name, rows))
        assert ("The file is named" in page.text) == is_asked, page


def check_sheets(office):
    book = as_workbook(Sheet1=[HEADINGS, office.row("Jasper Kestrel")], Sheet2=[HEADINGS, office.row("Lumi Marigold")])
    trial = office.get("/import").submit("Start the trial run", file=("list.xlsx", book))
    pages = trial.submit('Try "Sheet2"').submit("Import"), trial.submit("Import")
    assert len({re.search(r"import/([^/]+)/undo", page.html)[1] for page in pages}) == 2, "each sheet has its own Undo"
    book = as_workbook('<workbookPr date1904="1"/>', Sheet1=[HEADINGS, [*office.row("Milo Nettle")[:3], 42143, office.due]])
    sees(office.get("/import").submit("Start the trial run", file=("list.xlsx", book)), "0 ready", "May 19, 2015 or May 20, 2019?")


def check_comments_and_colors(office):
    def trial(rows, kind="endorsed", **marks):
        return office.get("/import").submit("Start the trial run", kind=kind, file=("list.xlsx", as_workbook(Sheet1=rows, **marks)))

    rows = [HEADINGS, *(office.row(name, "IMHS") for name in NAMES[:3])]
    page = trial(rows, comments={"A2": "Died March 2028", "C3": "moved to Oregon", "A4": "ask Robin"})
    sees(page, "0 ready", "2 with a question", "Died March 2028", "moved to Oregon", "ask Robin", f"may say that {NAMES[0]}")
    assert "Some comments" not in page.text
    assert b"moved to Oregon" in page.submit("Download the leftovers", format="csv").body
    rows = [HEADINGS, *(office.row(f"{first} Tinted") for first in FIRST), ["Total"]]
    for cell in "A1", "A10", "A20":
        sees(trial(rows, comments={cell: "As of May"}), "8 ready", "Some comments")
    sees(trial(rows, colored=(1, 3, 4, 9)), "8 ready", "color in 3 rows", ": 3–4, 9.")
    for colored in (1,), range(11), (3, 5, 7):
        assert "Colors" not in trial(rows[:8], colored=colored).text
    office.endorse(office.row("Pia Remitter"))
    rows = [["Name", "Amount", "Paid on"], *(["Pia Remitter", "3", f"{office.year}-10-0{day}"] for day in (1, 5))]
    sees(trial(rows, "payments"), "2 ready")
    sees(trial(rows, "payments", comments={"B3": "bounced"}), "0 ready")


def check_two_sittings(office):
    """The days for the Undo count from the first."""
    names, day = ["Ondine Prompt", "Quincy Tarry", "Rhoda Console"], f"{office.year}-10-01"
    office.endorse(*map(office.row, names))
    rows = [["Name", "Amount", "Paid on"], [names[0], "3", day], [names[1] + "s", "3", day]]
    first = sees(office.trial(*rows, kind="payments").submit("Import what"), "1 row imported")
    last = re.search(r"You can undo it through (.*?\d{4})\.", first.text)[1]
    bring(office, True, "payments", [rows[0], [names[2], "3", day], rows[2]])
    office.advance("2d")
    trial = office.trial(*rows, kind="payments")
    (field,) = [one for one in trial.all("select") if one.attributes["name"].startswith("answer-")]
    person = office.id_of(names[1])
    for page in trial, sees(trial.submit("Import what", **{field.attributes["name"]: person}), "1 row imported"):
        assert set(re.findall(r"undo it through (.*?\d{4})\.", page.text)) == {last}, page
    sees(office.get("/import"), last)
    said = terminal(office, "payments", os.path.join(office.system.state, "list.csv"), "--association", ASSOCIATION,
                    "--person", f"3={person}", "--on-record", "3=take")
    assert f"by {datetime.datetime.strptime(last, '%B %d, %Y').date()}." in said, said


def check_overlapping_files(office):
    """Both files have the second row.  It outlasts the Undo of the first file, and goes with that of the second."""
    day, new = f"{office.year}-10-03", ["Nico Oleander", "Opal Primrose", "Pax Quillwort"]
    for in_terminal, kind, head, rows in [
            (False, "payments", ["Name", "Amount", "Paid on", "Transaction ID"], [[name, "9", day, f"T{n}"] for n, name in enumerate(NAMES[:3])]),
            (True, "hours", ["Name", "Kind", "Hours", "Date", "Title"], [[name, "Training", "3", day, "Play"] for name in NAMES[:3]]),
            (False, "memberships", ["Name", "Member through"], [[name, f"{office.year + 9}-06-30"] for name in NAMES[:3]]),
            (True, "endorsed", [*HEADINGS, "Phone"], [[*office.row(name), "555-0188"] for name in new])]:
        before = snapshot(office)
        first, second = (bring(office, in_terminal, kind, [head, *some]) for some in (rows[:2], rows[1:]))
        whom, _, stays = office.get(f"/import/{first}/undo").text.partition("Stays")
        assert rows[0][0] in whom and rows[1][0] not in whom and rows[1][0] in stays, (whom, stays)
        sees(undo(office, first), f"undone for {rows[0][0]}.", f"{rows[1][0]}: What a later import also has stays")
        marked = re.findall(rf"Undone .*? ({ASSOCIATION}-\w+)", office.get("/record").text)
        assert (in_terminal or first in marked) and second not in marked, marked
        sees(office.trial(head, *rows, kind=kind), "1 ready", f"{rows[1][0]}: This is already on record")
        office.system.doors.ctl("import", "undo", second, "--reason", "The wrong file.")
        assert snapshot(office) == before, kind


def check_open_question_holds_nothing(office):
    """The later file has one payment again, and a row that may be the other."""
    name, head = "Juno Jest", ["Name", "Amount", "Paid on", "Check number"]
    office.endorse(office.row(name))
    both, asked, new = ([name, amount, f"{office.year}-10-03", number] for amount, number in (("3.11", "601"), ("4.22", "602"), ("5.99", "603")))
    first = bring(office, False, "payments", [head, both, asked])
    bring(office, False, "payments", [head, both, [*asked[:3], "777"], new])
    sees(office.get(f"/import/{first}/undo"), f"For {name}", f"Stays {name}", f"Open question {name} A later list had a row")
    sees(undo(office, first), "undone, except for what is named below")
    sees(office.trial(head, both, asked, kind="payments"), "1 ready", "already on record")
    first = bring(office, True, "payments", [head, asked])
    bring(office, False, "payments", [head, [*asked[:3], "778"], [name, "7.50", *new[2:3], "604"]])
    assert "a later list had a row with an open question" in terminal(office, "undo", first, "--reason", "The wrong file.")


def check_namesakes(office):
    """Two people with nothing but one name get a record each, and the same list finds both again."""
    def answered(trial, answer):
        page = trial.submit("Import", **{trial.all("select")[0].attributes["name"]: answer})
        return page

    for in_terminal, name in enumerate(["Mary Makebelieve", "Nora Notreal"]):
        one, two, three = ([name, "", *office.row(name)[2:3], f"201{n}-05-20", office.due, f"555-010{n}"] for n in range(3))
        rows, later = [[*HEADINGS, "Phone"], one, two], [[*HEADINGS, "Phone"], three]
        for some, question, answer in (rows, "one person or two?", ("--read", "row 3 person=new")), (later, "555-0101)", ("--person", "2=new")):
            trial = sees(office.trial(*some), "1 with a question", question)
            if in_terminal:
                bring(office, True, "endorsed", some, *answer)
            else:
                answered(trial, "new")
        assert len({link.attributes["href"] for link in office.get("/people").all("a") if link.text == name}) == 3
        if not in_terminal:
            assert office.trial(*rows).text.count("already on record") == 2
    head = ["ID", *HEADINGS]
    jane, twin = ([f"70{n}", "Jane Jape", f"jape{n}@example.org", *office.row("Jane Jape")[2:]] for n in (1, 2))
    bring(office, False, "endorsed", [head, jane, twin])
    sees(office.trial(head, ["701", *twin[1:]]), "1 with a question", "and the email address of Jane Jape (jape2@")
    office.endorse(unnumbered := office.row("Opal Offhand"))
    sees(office.trial(head, ["701", *unnumbered]), "1 with a question", "This ID is on record under another name")
    sees(office.trial(head, ["709", *unnumbered]), "already on record")
    sees(answered(office.trial(head, ["701", *unnumbered]), "new"), "1 row imported", "A new record")
    sees(answered(office.trial(head, ["701", *unnumbered]), "new"), "already on record")

    wed, other = office.row("Jane Wedlock"), office.row("Jane Otherday")
    rows = HEADINGS, wed, [*other[:3], "2011-11-11", other[4]]
    trial = sees(office.trial(*rows), "1 ready", "with a new last name?", "Jane Jape (jape1@")
    waits = "1 row of an import has an open question"
    before = office.get("/today").text.count(waits)
    trial.submit("Import")
    assert office.get("/today").text.count(waits) == before + 1
    sees(answered(office.trial(*rows), "new"), "1 row imported")
    assert office.get("/today").text.count(waits) == before

    ben, cy = office.row("Ben Household"), office.row("Cy Household")
    sees(answered(office.trial(HEADINGS, ben, [cy[0], *ben[1:]]), "two"), "2 rows imported")
    assert "Household may be listed twice" not in office.get("/today").text
    bring(office, False, "endorsed", [head, *([f"71{n}", f"{first} Numbered", "numbered@example.org", *ben[2:]] for n, first in enumerate(["Dee", "Delia"]))])
    sees(sees(office.get("/today"), "Numbered may be listed twice").follow("Compare"), "Join two records")
    sees(office.search(ben[1].partition("@")[0] + "@"), "whole email address")


def check_corrections_undone_in_order(office):
    """The Undo of a correcting list brings back the one before, which must not outlast its own Undo."""
    before, row = snapshot(office), office.row("Quinn Rosehip")
    numbers = [bring(office, False, "endorsed", [HEADINGS, [*row[:3], f"{year}-05-20", row[4]]]) for year in (2017, 2018, 2019)]
    sees(office.get("/import"), "Endorsed people, 1 row. On record from it now: 0 endorsements.")
    for number in numbers:
        assert "Quinn Rosehip" in office.get("/people").text
        assert re.search("The import is undone|Nothing was taken back", undo(office, number).text)
    assert snapshot(office) == before


def terminal(office, *words):
    """What `endorsectl import` says, on one line."""
    return " ".join(office.ctl("import", *words).split())


def is_on_hold(office, name):
    return "until a coordinator releases the import" in office.person(name).text


def check_release_of_overlapping_files(office):
    """What the Undo of a file leaves to a later one waits for that one's release, even if that was released before."""
    for is_late, names in enumerate([["Rex Rumor", "Sal Spoof", "Tam Trope"], ["Wren Whimsy", "Yara Yarn", "Zed Zephyr"]]):
        shared, *others = names
        first, second = (bring(office, False, "endorsed", [HEADINGS, office.row(shared), office.row(name)]) for name in others)
        if is_late:
            sees(office.get(f"/import/{second}/release"), f"Still on hold {shared}")
            golden = terminal(office, "release", second)
            assert f"({shared}) gets no emails until you also release {first}" in golden and is_on_hold(office, shared), golden
        golden = terminal(office, "undo", first, "--reason", "The wrong file.")
        for page in office.get("/import"), office.get("/today"):
            assert f"{second}/release" in page.html and f"{first}/release" not in page.html, page.text
        states = {row["import"]: row["state"] for row in office.system.doors.ctl("import", "list")}
        assert (states[first], states[second]) == ("undone", "waits for its release"), states
        assert f"({shared}): what the later import" in golden, golden
        if is_late:
            sees(office.get(f"/import/{second}/release").submit("Release the import"), f"is released for {shared}.")
        else:
            terminal(office, "release", second)
        assert not is_on_hold(office, shared) and f"{second}/release" not in office.get("/import").html
        sees(undo(office, second), "undone for 2 people")


def check_released_correction(office):
    """The Undo of a correction brings back a released endorsement as released."""
    name, row = "Uma Utopia", office.row("Uma Utopia")
    first = bring(office, False, "endorsed", [HEADINGS, row, office.row("Val Vapor")])
    second = bring(office, False, "endorsed", [HEADINGS, [*row[:3], "2011-05-20", row[4]]])
    for number in first, second:
        terminal(office, "release", number)
    sees(undo(office, second), f"undone for {name}.")
    assert not is_on_hold(office, name) and "2011" not in office.person(name).text.partition(" History ")[0]
    sees(undo(office, first), "undone for 2 people")


def check_imports_on_today(office):
    numbers = [bring(office, False, "endorsed", [HEADINGS, *map(office.row, names)]) for names in (["Bo Bluff"], ["Cy Canard", "Di Dream"])]
    today = office.get("/today").text
    for count in "1 endorsement", "2 endorsements":
        assert re.search(rf"Imported on \w+ \d+, \d+, at \d+:\d\d\s[ap]\.m\., with {count}\.", today), today
    for number in numbers:
        undo(office, number)


def check_repeated_undo(office):
    """No one undoes their own row, so a colleague does the rest.  What another file has brought back since stays."""
    head, rows = ["Name", "Amount", "Paid on", "Transaction ID"], [[name, "11", f"{office.year}-10-04", f"U{n}"] for n, name in enumerate(NAMES[:2])]
    number = bring(office, False, "payments", [head, *rows])
    ada = office.workspace.add("coordinator", ASSOCIATION, "Ada Colleague", person=office.id_of(NAMES[0]))
    sees(ada.get(f"{BASE}/import/{number}/undo").submit("Undo the import", reason="The wrong file."), "Some of it stays")
    bring(office, False, "payments", [head, rows[1]])
    assert f"{number}/undo" in sees(office.get("/import"), "left some or all of it on record").html
    sees(undo(office, number), f"undone for {NAMES[0]}.")
    sees(office.trial(head, *rows, kind="payments"), "1 ready", f"{NAMES[1]}: This is already on record")
    assert f"{number}/undo" not in office.get("/import").html
    sees(office.get("/import/MassAIMH-0123abcd/undo"), "undone for 30 days", "on their page", status=404)


def check_list_behind_the_record(office):
    """Its endorsement has more time by now, and its phone number is still news."""
    name = NAMES[2]
    office.get("/renewals").submit("Give more time", person=[office.id_of(name)]).submit(
        "Give", until=f"{office.year + 1}-02-15", reason="Illness.")
    rows = [[*HEADINGS, "Phone"], [*office.row(name, "IMHS"), "555-0177"]]
    sees(office.trial(*rows).submit("Import"), "1 row imported")
    sees(office.person(name), "555-0177")
    sees(office.trial(*rows), "already on record")


def check_letters(office):
    name = NAMES[6]
    number = bring(office, False, "endorsed", [HEADINGS, office.row(name)])
    sees(office.get(f"/import/{number}/undo"), "None has left")
    office.get(f"/import/{number}/release").submit("Release the import")
    office.advance("1d")
    office.link(name)
    assert re.search(f"Renewal.* was written to {name}", office.get(f"/import/{number}/undo").text)
    person = office.id_of(name)
    assert office.system.redis("keys", f"*:s:person:{person}").strip()
    undo(office, number)
    assert not office.system.redis("keys", f"*:s:person:{person}").strip(), "the key of someone who was added goes with them"


def check_what_a_reinstatement_rests_on(office):
    """It would not open again, so the Undo leaves its fee, hours, and membership.  A bounced check can be replaced."""
    def take(member, base, kind, *rows):
        done = member.get(f"{base}/import").submit("Start the trial run", file=("list.csv", as_csv(*rows)), kind=kind).submit("Import")
        return urllib.parse.urljoin(done.path, done.named("a", "Undo").attributes["href"])

    def undone(member, url):
        return member.get(url).submit("Undo the import", reason="The wrong file.")

    def bring_back(member, base, name, years=1):
        url = take(member, base, "endorsed", [*HEADINGS, "Status"], [*office.row(name)[:4], f"{office.year - years}-12-31", "Lapsed"])
        if member is office.robin:  # the other stays on hold, and gets no letters
            member.get(url.replace("/undo", "/release")).submit("Release the import")
        return member.get(f"{base}/people").follow(name)

    day, head = f"{office.year}-10-01", ["Name", "Amount", "Paid on", "Purpose"]
    name, base, sam = "Ottilie Again", f"/staff/{BY_REQUEST}", office.workspace.add("coordinator", BY_REQUEST, "Sam Colleague")
    page = bring_back(sam, base, name)
    page.follow("Enter a reinstatement").submit("Save", ethics="yes")
    hours = take(sam, base, "hours", ["Name", "Kind", "Hours", "Date"], [name, "Diversity training", "15", day])
    member = take(sam, base, "memberships", ["Name", "Member through"], [name, f"{office.year + 2}-06-30"])
    fee = take(sam, base, "payments", head, [name, "25", day, "Reinstatement"])
    assert f"For {name}" not in sees(sam.get(fee), f"Stays {name}: The payment of $25", "reinstated with it").text
    sees(undone(sam, fee), f"{name}: They were reinstated with this payment")
    for url in hours, member:
        sees(sam.get(url), f"Stays {name} They were reinstated", "Emails since the import")
        sees(undone(sam, url), f"{name}: They were reinstated after the import")
    page = sees(sam.get(page.path), "Active since", "$25", f"June 30, {office.year + 2}", "Remove the hours")
    office.advance("1d")  # On the day of its entry, a removed payment would undo the reinstatement.
    sam.get(page.path).follow("Remove the payment").submit("Remove", reason="It bounced.")
    line = "has a debt"
    sees(sam.get(base).follow(line), name)
    sam.get(page.path).follow("waive the fee").submit("Waive it", reason="A hardship.")
    assert line not in sam.get(base).text
    sam.get(page.path).follow("Undo the waiver").submit("Undo the waiver", reason="They offered to pay.")
    sees(sam.get(base), line)
    form = sam.get(page.path).follow("Enter a payment")
    page = sees(form.submit("Save", amount="26"), "$26")
    assert line not in sam.get(base).text
    asks_about_an_old_payment(office, name, sam, base)

    name = "Percival Anew"
    page = bring_back(office.robin, BASE, name, years=2).follow("Enter an application").submit("Open the file", category="FA-IMH", returning="yes")
    file = page.path.removesuffix("/enter")
    bring(office, False, "memberships", [["Name", "Member through"], [name, f"{office.year + 2}-06-30"]])
    fee = take(office.robin, BASE, "payments", head, [name, "65", day, "Processing fee"])
    for act in "ethics", "agreement":
        office.robin.get(f"{file}/do/{act}").submit("Save")
    for rater, role in ("Gray", "SUPERVISOR"), ("Noor", "RSC_PROVIDER"), ("Oakley", "COLLEAGUE"):
        office.robin.get(f"{file}/do/rating").submit("Save", name=f"{rater} Tuppence", role=f"RATER_{role}", recommended="yes", endorsedCategory="MHM_C-IMH")
    office.robin.get(f"{file}/do/submit").submit("Submit")
    assert f"For {name}" not in sees(office.robin.get(fee), f"Stays {name} (application): The payment of $65", f"was written to {name}").text
    sees(undone(office.robin, fee), "Nothing was taken back", f"{name} (application): The application was approved with this payment")
    page = sees(office.robin.get(f"{file}/exceptions"), "$65").follow("Correct").submit("Take it out", reason="It bounced.")
    line = "1 approved application has an unpaid fee"
    sees(office.robin.get(BASE).follow(line), name)
    sees(office.person(name), "They still owe $").follow("waive the fee").submit("Waive it", requirement="processing-fee", reason="A hardship.")
    assert line not in office.robin.get(BASE).text and "still owe" not in office.person(name).text
    office.robin.get(f"{file}/exceptions").submit("Undo")
    late = take(office.robin, BASE, "payments", head, [name, "9", f"{office.year}-10-02", "Processing fee"])
    sees(undone(office.robin, late), "undone for")
    assert "$9" not in office.robin.get(f"{file}/exceptions").text
    sees(office.robin.get(BASE), line)
    page.follow("Enter a payment").submit("Save", kind="FEE_PROCESSING", amountMinor="66")
    assert line not in office.robin.get(BASE).text and "still owe" not in office.person(name).text
    sees(office.robin.get(f"{file}/exceptions"), "$66")
    sees(page.follow("Enter a payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="66"), "The fees differ", status=422)
    sees(office.robin.get(file).follow("Enter a payment").submit("Save", kind="FEE_PROCESSING", amountMinor="7"), "$7")
    asks_about_an_old_payment(office, name)


def check_renewal_on_a_wrong_membership(office):
    name, day = "Quillon Dues", f"{office.year}-10-01"
    office.endorse(office.row(name))
    bring(office, False, "hours", [["Name", "Kind", "Hours", "Date"], [name, "Diversity training", "15", day]])
    bring(office, False, "payments", [["Name", "Amount", "Paid on", "Purpose"], [name, "25", day, "Renewal"]])
    page = office.person(name)
    office.robin.get(page.path + "/renewal").submit("Save", ethics="yes", statement="yes")
    number = bring(office, False, "memberships", [["Name", "Member through"], [name, f"{office.year + 2}-06-30"]])
    sees(office.robin.get(page.path), f"through December 31, {office.year + 1}")
    office.advance("1h")  # The confirmation leaves, so the Undo must correct it.
    undo(office, number)
    sees(office.robin.get(page.path), "the date of the membership was corrected")


@untold()
def check_renewal_that_moved(office):
    """It would go on counting there, so what it rests on stays.  Someone who moved without one keeps nothing."""
    name, other = names = "Thaddeus Wayfarer", "Odalys Rambler"
    day = f"{office.year}-10-01"
    office.endorse(*map(office.row, names))
    hours = bring(office, True, "hours", [["Name", "Kind", "Hours", "Date"], *([who, "Diversity training", "15", day] for who in names)])
    fee = bring(office, False, "payments", [["Name", "Amount", "Paid on", "Purpose"], *([who, "25", day, "Renewal"] for who in names)])
    member = bring(office, False, "memberships", [["Name", "Member through"], *([who, f"{office.year + 2}-06-30"] for who in names)])
    paths = [office.person(who).path for who in names]
    office.robin.get(f"{paths[0]}/renewal").submit("Save", ethics="yes", statement="yes")
    for path in paths:
        office.robin.get(f"{path}/transfer").submit("Transfer", toAssociation="VAIMH", reason="Moved.")
    golden = terminal(office, "undo", hours, "--reason", "The wrong file.")
    assert f"({name}): they transferred" in golden and other not in golden, golden
    for number in fee, member:
        sees(office.get(f"/import/{number}/undo"), f"For {other}", f"Stays {name} They transferred")
        sees(undo(office, number), f"undone for {other}.", f"{name}: They transferred")
    assert "told no one" not in sees(office.robin.get(paths[0]), "Remove the hours", "Remove the payment").text
    assert "Remove the hours" not in office.robin.get(paths[1]).text

    def states():
        return [row["state"] for row in office.system.doors.ctl("import", "list") if row["import"] in (hours, fee)]

    assert "undone, except for what stays" in golden and states() == ["partly undone"] * 2, golden
    golden = terminal(office, "undo", hours, "--reason", "Again.")
    assert f"({name}): they transferred" in golden and "Nothing was taken back" in golden, golden
    sees(office.get(f"/import/{fee}/undo"), f"Stays {name} They transferred")
    there = office.workspace.add("coordinator", "VAIMH", "Wren Colleague")
    there.get(paths[0].replace(ASSOCIATION, "VAIMH") + "/undo-transfer").submit("Undo the transfer", reason="A mistake.")
    office.system.wait_quiet()
    sees(undo(office, fee), f"undone for {name}.")
    assert "The import is undone." in terminal(office, "undo", hours, "--reason", "Again.")
    assert not re.search("Remove the (hours|payment)", office.robin.get(paths[0]).text) and states() == ["undone"] * 2


@untold()
def check_hours_that_a_join_counted_once(office):
    names = "Una Lund", "Petra Moss"
    office.endorse(*map(office.row, names))
    rows = [["Name", "Email", "Kind", "Hours", "Date", "Title"],
            *([*office.row(name)[:2], "Training", "8", f"{office.year}-10-01", title] for name, title in zip(names, ["Sleep", "Play"]))]
    bring(office, False, "hours", rows)
    ends, stays = map(office.id_of, names)
    office.join(office.get(f"/people/{stays}/join?other={ends}"), stays=stays, hours="once-1", reason="One person.")
    sees(office.trial(*rows, kind="hours"), "0 ready", "1 with a question", "already on record")


@untold()
def check_edited_entries(office):
    """Whatever was corrected stays and is named, and the rest of the list goes."""
    *edited, resent, plain = names = "Fay Hulm", "Cyrus Dovrin", "Ines Quorn", "Lars Oxlip", "Mona Zwick"
    day, earlier = f"{office.year}-10-02", f"{office.year}-10-01"
    office.endorse(*map(office.row, names))
    office.system.add_portal("mender", ASSOCIATION)

    def report_again(name, subject, added, key, both, **data):
        page = office.person(name)
        entry = re.search(("undo-payment" if both else "undo-hours") + r"\?entry=(list-[^\"&]+)", page.html)[1]
        for verb, fields in ("withdrawn", {"reason": "A typo."}), (added, data):
            office.system.doors.publish("mender", [{
                "specversion": "1.0", "id": f"{name.split()[0]}-{key}-{verb}", "source": "urn:portal:mender",
                "subject": f"person/{page.path.rpartition('/')[2]}", "type": f"org.endorse.{subject}.{verb}.v1", "data": {key: entry, **both, **fields}}])

    number = bring(office, True, "hours", [["Name", "Kind", "Title", "Hours", "Date"], *([name, "Training", "Sleep", "1.5", day] for name in names)])
    for name, change in zip(edited, [{"amount": "15"}, {"on": earlier}, {"title": "Bedtimes"}]):
        office.person(name).follow("Edit the hours").submit("Save", **change)
    report_again(resent, "renewal.activity", "added", "activityId", {}, topic="TRAINING_IMH", trainingHundredths=300, fromOn=day, untilOn=day)
    sees(office.get(f"/import/{number}/undo"), f"For {plain}", f"{edited[1]}: The hours from October 1", "because the entry was edited")
    golden = terminal(office, "undo", number, "--reason", "The wrong file.")
    for name in names:
        assert (f"({name}): the entry dated" in golden) == ("Remove the hours" in office.person(name).text) == (name != plain), (name, golden)

    number = bring(office, False, "payments", [["Name", "Amount", "Paid on", "Purpose"], *([name, "11", day, "Renewal"] for name in names[2:])])
    for name, amount, on in (names[2], 1200, day), (resent, 1100, earlier):
        report_again(name, "renewal.fee", "paid", "paymentId", {"association": ASSOCIATION}, kind="FEE_RENEWAL", amountMinor=amount, currency="USD", paidOn=on)
    sees(undo(office, number), f"undone for {plain}.", *(f"{name}: What was edited" for name in names[2:4]))
    assert ["Remove the payment" in office.person(name).text for name in names[2:]] == [True, True, False]


@untold()
def check_renewal_on_edited_hours(office):
    """A letter counts although all of its reader's entries stay."""
    name, other = names = "Wilma Yarrow", "Xavi Zeller"
    day = f"{office.year}-10-01"
    office.endorse(*map(office.row, names))
    hours = bring(office, False, "hours", [["Name", "Kind", "Hours", "Date"], *([who, "Diversity training", "15", day] for who in names)])
    office.person(name).follow("Edit the hours").submit("Save", amount="16")
    bring(office, False, "payments", [["Name", "Amount", "Paid on", "Purpose"], [name, "25", day, "Renewal"]])
    bring(office, False, "memberships", [["Name", "Member through"], [name, f"{office.year + 2}-06-30"]])
    office.robin.get(f"{office.person(name).path}/renewal").submit("Save", ethics="yes", statement="yes")
    sees(office.get(f"/import/{hours}/undo"), f"For {other}", "Renewal accepted")


def check_those_who_had_renewed(office):
    """They count for the season of their import, and no longer after its Undo."""
    def renewed():
        return figures_of(office.robin, f"{BASE}/figures")["Renewed"]

    before = renewed()
    number = bring(office, False, "endorsed", [HEADINGS, [*office.row("Rosalind Early")[:4], f"{office.year + 1}-12-31"], office.row("Sorrel Owing")])
    assert renewed() == before + 1
    undo(office, number)
    assert renewed() == before


if __name__ == "__main__":
    with golden_office("import_undo") as opened:
        opened.golden.mask(r"555-010[01]\)", "555-010x)")  # Namesakes are offered in the order of their IDs.
        opened.golden.mask(r"(Active since May 20, 201)[012]", r"\1x")  # They are listed in that order too.
        opened.endorse(*(opened.row(name, "IMHS") for name in NAMES[:3]))
        opened.play(check_overlapping_files, check_corrections_undone_in_order, check_later_changes_stay,
                    check_payment_kept_on_file, check_payments_of_earlier_years, check_payment_for_a_free_renewal,
                    check_acts_before_the_undo, check_removed_entries, check_corrected_category, check_sheets,
                    check_comments_and_colors, check_file_names, check_release_of_overlapping_files, check_released_correction,
                    check_imports_on_today, check_repeated_undo, check_list_behind_the_record, check_letters,
                    check_what_a_reinstatement_rests_on, check_renewal_on_a_wrong_membership, check_those_who_had_renewed,
                    check_what_was_built_on_a_row, check_open_question_holds_nothing, check_namesakes, check_two_sittings,
                    check_hours_that_a_join_counted_once, check_renewal_that_moved, check_edited_entries,
                    check_renewal_on_edited_hours)
