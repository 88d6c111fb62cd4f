#!/usr/bin/python3
"""One renewal season by plain HTTP: imports, reminders, acts by hand, people who renew by themselves, and what bad
input gets.  Each check builds on those before it."""
import io
import types
import zipfile

from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event, registration
from renewal_office import ASSOCIATION, BASE, HEADINGS, as_csv, as_workbook, email_of, figures_of, open_office, sees
from system import wait_until
from workspace import Member

AVERY, BLAKE, CASEY, JOSE = "Avery Instance", "Blake Specimen", "Casey Mockup", "José O'Example López"
MENTOR, NO_EMAIL, BOUNCES, FORMULA = "Rowan Placeholder", "Devon Fixture", "Gone Template", "=1+1 <b>Pattern"
REMINDER = "Renew your endorsement by"
WHY = "As agreed on the phone."


def answer(page, button, answers):
    """`answers`: by row number."""
    fields = {field.attributes.get("aria-label"): field.attributes.get("name") for field in page.all("input", "select")}
    return page.submit(button, **{fields[f"Answer for row {row}"]: value for row, value in answers.items()})


def id_of(office, name):
    return office.person(name).path.rpartition("/")[2]


def stranger(office):
    return Member(types.SimpleNamespace(port=office.system.port))


def all_boxes(page):
    return {box.attributes["name"]: box.attributes["value"] for box in page.all("input") if box.attributes["name"] != "supervises"}


def check_import(office):
    sees(office.get("/renewals"), "No one is endorsed yet")
    steps = sees(office.get("/today"), "First steps")
    for step in "Set your name", "Check your rules", "Bring in your", "Import the people", "Enter a first":
        sees(steps.follow(step))
    rows = [HEADINGS, office.row(MENTOR, "IMHM"), [CASEY, email_of(CASEY), "IFA", "2/30/2019", office.due],
            office.row(AVERY), office.row(BLAKE, "IFS"), office.row(JOSE), office.row(NO_EMAIL, email=""),
            office.row(BOUNCES), office.row(FORMULA), office.row("", email="lost@home.example"), office.row("x" * 200, email="")]
    trial = sees(office.trial(*rows), "6 ready", "2 with a question", "2 left out", "Clinical, Policy, or", "This row has no name. Add one.")
    sees(office.get("/people"), "No one is on record")
    assert trial.submit("Download the leftovers", format="csv").body.count(b"\r\n") == 5
    trial = sees(answer(trial, "Try again", {3: "2/28/2019"}), "7 ready")
    clinical = trial.named("option", "Clinical").attributes["value"]
    trial = sees(answer(trial, "Try again", {2: clinical}), "8 ready", "since February 28, 2019")
    imported = sees(trial.submit("Import 8 rows"), "8 rows imported")
    sees(trial.submit("Import 8 rows"), "Nothing new was imported", "already on record")
    sees(office.get("/renewals"), "8 people are endorsed")
    assert "First steps" not in sees(office.get("/today"), "An import waits to be released", "Last day to undo an import").text
    assert not office.letters(AVERY, "")
    sees(imported.follow("Release").submit("Release the import"), "is released for 8 people")
    office.advance("1d")


def check_bad_files(office):
    start = office.get("/import")
    for content in b"", b"%PDF-1.7\0\1\2", b"PK\3\4 cut off", b"Name,Email\n" + b"A Sample,a@home.example\n" * 20001:
        sees(start.submit("Start the trial run", file=("list", content)), "Excel files (.xlsx) and CSV", status=422)
    columns = sees(office.trial(["Who", "What", "When"], ["Kai Sample", "IFA", "2019-05-20"]), "Choose the column", status=422)
    trial = columns.submit("Try it", **{"column-name": 0, "column-endorsement": 1, "column-endorsed-on": 2})
    sees(answer(trial, "Try again", {2: office.due}), "1 ready")
    for kind, expected in ("endorsed", "1 ready"), ("memberships", "No such"), ("payments", "No such"), ("hours", "No such"):
        sample = office.get(f"/import/sample?kind={kind}").body
        sees(start.submit("Start the trial run", kind=kind, file=("sample.xlsx", sample)), expected)


def check_sheets_and_shared_questions(office):
    people = [office.row(f"{first} Sheet") + ["On hold", "M"] for first in ("Ada", "Ben")]
    book = as_workbook(Note=[["Updated", "December"], ["By", "Robin"]], Infant=[HEADINGS + ["Status", "Shirt"], *people],
                       Preschool=[HEADINGS[::-1], office.row("Cy Sheet", "ECFA, ECFS")[::-1]])
    trial = office.get("/import").submit("Start the trial run", file=("list.xlsx", book))
    sees(trial, 'We read the sheet "Infant"', '"Preschool" has 1 row below', 'these columns: "Shirt"', "2 with a question")
    assert len(trial.all("select")) == 1
    other = sees(answer(trial, "Try again", {2: "active"}), "2 ready").submit('Try "Preschool"')
    sees(other, "0 ready", 'This row is on the sheet "Preschool"', 'We read only "Preschool"')
    other = other.submit("Change the columns").submit("Try it")
    sees(answer(other, "Try again", {2: "active"}), "2 ready", "Cy Sheet", "Early Childhood Family Specialist")


def check_search_and_text(office):
    for typed in "lopez, jose", "oexample", email_of(JOSE).upper(), id_of(office, JOSE):
        sees(office.search(typed), "1 person found", JOSE)
    sees(office.search("Blake Speciman"), "No one matches", "Did you mean", BLAKE)
    sees(office.search("é" * 5000), "No one matches")
    assert "<b>Pattern" not in sees(office.get("/renewals"), FORMULA).html
    assert f"\"'{FORMULA}\"" in office.get("/lists/endorsed?format=csv").html
    with zipfile.ZipFile(io.BytesIO(office.get("/lists").follow("Address labels").body)) as book:
        assert b"<f>" not in book.read("xl/worksheets/sheet1.xml") and b"=1+1" in book.read("xl/sharedStrings.xml")


def check_others_see_nothing(office):
    avery, other = id_of(office, AVERY), office.workspace.add("coordinator", "MI-AIMH")
    nothing = other.get("/staff/MI-AIMH/people/no-one")
    for path in f"/people/{avery}", f"/people/{avery}/contact", f"/people/{avery}/join", "/renewals?list=x", "/lists/x":
        assert sees(other.get("/staff/MI-AIMH" + path), status=404).text == nothing.text
    sees(other.post(f"/staff/MI-AIMH/people/{avery}/contact", name="Taken", email="x@home.example", reason=WHY), status=404)
    assert AVERY not in other.post("/staff/MI-AIMH/renewals/remind", person=avery).text
    sees(other.send("/staff/MI-AIMH/people", {"find": AVERY}), "No one matches")
    auditor = office.workspace.add("auditor", ASSOCIATION)
    for path in "/renewals", f"/people/{avery}", "/import", "/figures":
        assert {button.text for button in sees(auditor.get(BASE + path)).all("button")} <= {"Find"}
    sees(auditor.get(f"{BASE}/people/{avery}/sanction"), status=404)


def check_reminders(office):
    wait_until("the bounce", lambda: f"{BOUNCES} has no working" in office.get("/today").text)
    check = sees(office.get("/today").follow("Remind them"), "Send 6 reminders", REMINDER,
                 f"{NO_EMAIL}: We have no email", f"{BOUNCES}: An email came back")
    sees(check.submit("Send 6"), "6 reminders leave at")
    sees(sees(check.submit("Send 6"), "6 reminders leave at").submit("Undo"), "no reminder goes to 6 people")
    office.advance("31m")
    assert not office.letters(AVERY, REMINDER)
    sees(office.person(BOUNCES).follow("Correct name").submit("Correct", email="back@home.example", reason=WHY), "saved")
    held = office.get("/renewals").follow("Remind 8 people").submit("Send 7 reminders")
    office.advance("31m")
    assert office.link(AVERY, REMINDER) and len(office.letters(AVERY, REMINDER)) == 1
    sees(held.submit("Undo"), "have already left")
    sees(office.get("/renewals/remind?list=owing"), "requested within the last seven days")
    assert "Remind them" not in office.get("/today").text
    office.get("/today").follow("Correct").submit("Correct", email=email_of(NO_EMAIL), reason=WHY)
    sees(office.get("/renewals/remind?list=owing"), "Send 1 reminder")


def check_renewal_by_hand(office):
    page = office.person(AVERY)
    payment = page.follow("Enter a payment")
    assert sees(payment.submit("Save", amount="25 or so"), "Enter a number", status=422).fields("Save")["amount"] == ["25 or so"]
    sees(page.follow("Enter a payment").submit("Save", on=office.due), "in the future", status=422)
    payment, old_tab = page.follow("Enter a payment"), page.follow("Enter a payment")
    for _ in range(2):
        sees(payment.submit("Save"), "$25 paid")
    sees(old_tab.submit("Save", amount="10"), "Entered a payment", status=422)
    sees(office.person(AVERY).follow("Enter a payment").submit("Save", amount="25"), "may be on record already", "$25, paid on", status=422)
    sees(office.get(f"/people/{id_of(office, AVERY)}/transfer"), "The $25 that they paid here", "Their membership stays here")
    sees(page.follow("Enter a membership").submit("Save", until=office.due), "Through December 31")
    sees(page.follow("Enter a renewal").submit("Save", ethics="yes", statement="yes"), "Something missing", "0 of 15 hours")
    assert "2 of 3" not in sees(office.get("/record"), "The form is saved, but it is short of hours.").text
    page.follow("Enter hours").submit("Save", topic="diversity", amount="15", on=f"{office.year}-03-02")
    office.system.wait_quiet()
    renewed = sees(office.person(AVERY), "Up to date", f"through December 31, {office.year + 1}")
    refund = renewed.follow("Record a refund")
    sees(refund.submit("Save", amount="5", on="2001-01-01", reason=WHY), "between the day of the payment and today", status=422)
    mistaken = renewed.follow("Record a refund").submit("Save", amount="25", reason=WHY)
    undoing = sees(mistaken.follow("Undo the refund"), "$25 refunded", "counts in full")
    renewed = sees(undoing.submit("Undo", reason=WHY), "Up to date")
    assert "$25 refunded" not in renewed.text
    refunded = sees(renewed.follow("Record a refund").submit("Save", amount="5", reason=WHY), "$5 refunded", "Up to date")
    asked = sees(refunded.follow("Enter a payment").submit("Save", amount="25", fee=f"renewal-{office.due}"), status=422)
    sees(asked.submit("Save", **{box.attributes["name"]: box.attributes["value"] for box in asked.all("input")
                                 if box.attributes.get("type") == "checkbox"}), "The payment is saved")
    renewed = sees(refunded.follow("Remove the payment").submit("Remove", reason=WHY), "Up to date")
    assert "$5 refunded" not in renewed.text
    removing = sees(renewed.follow("Remove the payment"), "$25, paid on", f"The renewal due December 31, {office.year} depends on this", "They will owe $25")
    reopened = sees(removing.submit("Remove", reason=WHY), "$25 to pay", "We removed the payment of $25 on")
    assert reopened.text.count("because a payment that it needed was removed") == 2, "in a note, and in the history"
    sees(sees(office.get("/today"), "1 person has a renewal that is open again").follow("1 person has a renewal"), AVERY)
    waived = sees(sees(reopened.follow("Waive: Fee"), "Amount forgiven $25").submit("Waive it", reason=WHY), "Up to date", f"Robin Example: {WHY}")
    assert "open again" not in office.get("/today").text
    undone = sees(sees(waived.follow("Undo the waiver"), "They will owe $25").submit("Undo", reason=WHY), "$25 to pay")
    sees(undone.follow("Enter a payment").submit("Save", amount="2500"), "$2500 is far more than the $25 that they owe", "Yes, they paid", status=422)
    over = sees(undone.follow("Enter a payment").submit("Save", amount="30"), "It is $5 more than they owed")
    sees(over.follow("Remove the payment").submit("Remove", reason=WHY), "$25 to pay")


def check_own_renewal(office):
    link = office.link(BLAKE)
    page = sees(stranger(office).get(link), BLAKE, "0 of 15", "0 of 12", "$25 to pay", "What only we can confirm")
    hours = page.follow("Add hours")
    days = {"from": f"{office.year}-02-01", "until": f"{office.year}-09-01"}
    supervision = {"topic": "Reflective supervision", "amount": "12", **days}
    for wrong, said in [({"amount": "-1"}, "as a number"), ({"from": "2001-01-01"}, "before the period that counts"),
                        ({"until": office.due}, "in the future"), ({"amount": "30", "until": ""}, "more hours than fit"),
                        ({"supervisor": "No One"}, "cannot find"), ({"supervisor": BLAKE}, "your own name")]:
        kept = sees(hours.submit("Save", **supervision | wrong), said, status=422).fields("Save")
        assert all(kept[name] == [value] for name, value in (supervision | wrong).items()), kept
    words = {"title": "Play & <repair>", "presenter": "Example Institute", "format": "TRAINING_SERIES", "description": "Four\nevenings"}
    sees(hours.submit("Save", topic="Training", amount="2", **days, title="x" * 161), "too long", status=422)
    edit = sees(hours.submit("Save", topic="Training", amount="2", **days, **words), "2 of 15", words["title"], "Institute · A series").follow("Edit")
    assert all(edit.fields("Save")[name] == [value] for name, value in (words | days | {"topic": "Training", "amount": "2"}).items()), edit.fields("Save")
    edited = sees(edit.submit("Save", amount="2.5", title="Play and repair", presenter=""), "2.5 of 15", "Play and repair", "Four evenings")
    assert "Institute" not in edited.text and edited.text.count("Remove") == 1, edited
    sees(edited.submit("Remove"), "removed")
    sees(edit.submit("Save"), "You cannot edit these hours", "0 of 15")
    for _ in range(2):
        sees(hours.submit("Save", topic="Training", amount="7", **days), "7 of 15")
    for topic, amount in ("Training", "7"), ("diversity", "1"):
        asked = sees(page.follow("Add hours").submit("Save", topic=topic, amount=amount, **days), "already have hours", "Training, 7 hours", status=422)
        for _ in range(2):
            counted = sees(asked.submit("Save", topic=topic, another=all_boxes(asked)["another"]))
    assert counted.text.count("Remove") == 3, counted.text
    hours.submit("Save", **supervision, supervisor="placeholder rowan")
    office.system.wait_quiet()
    page = sees(page.member.get(link).follow("Edit").submit("Save", frequency="monthly"), "15 of 15", "12 of 12", MENTOR + " · monthly")
    sees(page.submit("Send my renewal", truth="yes"), "sign the Code of Ethics", "statement on sanctions", status=422)
    for _ in range(2):
        sees(page.submit("Send my renewal", **all_boxes(page)), "nothing more to fill in")
    sees(office.get("/today"), "2 people have sent everything but membership or payment")


def check_lists_of_facts(office):
    day = f"{office.year}-10-02"
    lists = {"memberships": [["Name", "Member through"], [BLAKE, office.due], [CASEY, office.due]],
             "payments": [["Name", "Amount", "Date"], [BLAKE, "$25.00", day], [AVERY, "25", day], ["No One", "25", day]],
             "hours": [["Name", "Title", "Kind", "Hours", "Date"], *([CASEY, title, "Training", "2", day] for title in ("A\n" + "é" * 99, "B"))]}
    for kind, rows in lists.items():
        trial = sees(office.trial(*rows, kind=kind), f"For the record of {rows[1][0]} ({email_of(rows[1][0])})")
        if kind == "payments":
            trial = answer(sees(trial, f"was removed from the record of {AVERY}"), "Try again", {3: "take"})
        sees(trial.submit("Import 2 rows"), "2 rows imported")
        sees(office.trial(*rows, kind=kind), "nothing to import", "already on record")
    office.system.wait_quiet()
    page = sees(office.person(CASEY), "4 of 15 hours", "A " + "é" * 79 + " Training")
    sees(stranger(office).get(office.link(BLAKE)), "Your endorsement is up to date")
    entry = page.named("a", "Remove").attributes["href"].partition("=")[2]
    sees(stranger(office).send(office.link(CASEY), {"remove": entry}), "We cannot take this here", status=422)
    sees(stranger(office).get(f"{office.link(CASEY)}/hours?entry={entry}"), "You cannot edit these hours")
    edit = page.follow("Edit the hours")
    assert (edit.fields("Save")["title"], edit.fields("Save")["on"]) == (["B"], [day]), edit.fields("Save")
    edit = sees(edit.submit("Save", title="Bedtimes", amount="3"), "5 of 15 hours", "Bedtimes Training, 3 hours").follow("Edit the hours")
    sees(edit.submit("Save", amount="2"), "4 of 15 hours", "Hours corrected")
    sees(office.robin.get(page.path + "/download/file"), "Bedtimes")


def check_links(office):
    visitor, link = stranger(office), office.link(JOSE)
    sees(visitor.get(link[:-2]), "This link does not work", status=404)
    form = visitor.get(f"/registry/{ASSOCIATION}").follow("Renew your endorsement")
    answers = {sees(form.submit("Email me", email=email), "Look for our email").text
               for email in (email_of(JOSE), email_of(JOSE), email_of(JOSE), "unknown@home.example")}
    sees(visitor.get(office.link(JOSE, "Your link")), JOSE)
    office.system.wait_quiet()
    assert len(answers) == 1 and len(office.letters(JOSE, "Your link")) == 1
    office.person(JOSE).follow("Correct name").submit("Correct", email=email_of("Moved"), reason=WHY)
    ended = sees(visitor.get(link), "has ended", status=410)
    assert JOSE not in ended.text
    sees(visitor.send(link + "/hours", {"topic": "Training", "amount": "1", "from": f"{office.year}-02-01"}), status=410)
    office.advance("1h")
    ended.submit("Email me")
    sees(visitor.get(office.link("Moved")), JOSE)
    sees(office.person(CASEY).follow("Send a renewal link").submit("Send the link"), "emailing the link")
    assert office.link(CASEY, "Your link")


def check_sanction_reaches_the_portal(office):
    office.system.add_portal("late", ASSOCIATION)
    portal = HttpPortal(office.system, "late")
    portal.post(cloud_event("1", "person.name.changed", f"person/{id_of(office, CASEY)}", displayName=CASEY))
    form = office.person(CASEY).follow("Record a sanction")
    page = sees(sees(form.submit("Record"), status=422).submit("Record", reason=WHY), "Sanctioned since")
    sees(stranger(office).get(office.link(CASEY)), "nothing to renew here")
    sees(page.follow("Undo the sanction").submit("Undo", reason=WHY), "Active since February 28, 2019")
    wait_until("two outcomes", lambda: sum("staff.acted" in outcome["type"] for outcome in portal.outcomes()) == 2)


def check_applications_are_found(office):
    HttpPortal(office.system, "late").post(registration("2", "SC-77", id_of(office, CASEY), ASSOCIATION))
    sees(office.search("SC-77").follow("Open application"), CASEY)
    sees(office.search(CASEY).follow("Application:"), "SC-77")


def check_a_repaired_record_is_back(office):
    """Intake starts while the record is damaged, and the repair is no commit."""
    key = office.system.redis("KEYS", f"*:a:person:{id_of(office, BLAKE)}").strip()
    office.system.redis("COPY", key, "sound")
    office.system.redis("HSET", key, "head", "damaged")
    office.system.kill("intake.0")
    wait_until("intake", lambda: "No one matches" in office.search(BLAKE).text)
    office.system.redis("RENAME", "sound", key)
    sees(office.search(BLAKE), "1 person found")


def check_joining_and_undoing_an_import(office):
    trial = sees(office.trial(HEADINGS, office.row("R. Married", "ECFA", email_of(MENTOR))), "this email address, but not this name")
    joined = sees(answer(trial, "Import what", {2: "new"}), "1 row imported")
    imported = sees(office.trial(HEADINGS, office.row("Kai Sample"), office.row("Lane Sample")).submit("Import"), "2 rows imported")
    ended = id_of(office, "R. Married")
    compare = office.get(f"/people/{id_of(office, MENTOR)}/join?other={ended}")
    sees(compare.submit("Join", stays=id_of(office, MENTOR), reason=WHY), "now one")
    wait_until("both endorsements", lambda: "Early Childhood Family Associate" in office.get(f"/people/{ended}").text)
    sees(office.search(email_of(MENTOR)), "1 person found")
    office.person("Kai Sample").follow("Enter a payment").submit("Save")
    sees(imported.follow("Undo").submit("Undo the import", reason=WHY), "undone for Lane Sample", "Kai Sample: This entry was changed")
    sees(joined.follow("Undo").submit("Undo the import", reason=WHY), f"{MENTOR}: This record was joined")
    sees(joined.follow("Release").submit("Release the import"), f"is released for {MENTOR}")


def check_more_time(office):
    form = office.get("/renewals").submit("Give more time", person=[id_of(office, JOSE), id_of(office, MENTOR)])
    form = sees(form.submit("Give", until=office.due, reason=WHY), "for no one", "Name a later day", status=422)
    sees(form.submit("Give", until=f"{office.year + 1}-03-15"), "You gave 2 people more time", "More time 2")
    sees(office.person(MENTOR).follow("Undo the extra time").submit("Undo", reason=WHY), "Not begun")


def check_leave_and_return(office):
    sam, name = office.workspace.add("coordinator", "VAIMH"), "Noor Example"
    file = as_csv(HEADINGS, office.row(name))
    sam.get("/staff/VAIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    page = sam.get("/staff/VAIMH/people").follow(name)
    until = f"{office.year + 1}-03-01"
    sees(page.follow("Record a leave").submit("Save", until=until).follow("Undo the leave").submit("Undo", reason=WHY), "Active")
    page = sees(page.follow("Record a leave").submit("Save", until=until), "On leave since")
    sees(page.follow("Make the leave longer").submit("Give", reason=WHY), "more time", "March 31")
    own = sees(stranger(office).get(office.link(name, "leave")), "Make your endorsement active again")
    sees(own.submit("Send my request", **all_boxes(own)), "We have what you sent")
    form = sees(sam.get(page.path).follow("Undo the reinstatement request"), "We withdraw it")
    sees(form.submit("Undo", reason=WHY), "On leave since", "Request for reinstatement Missing")
    sees(page.follow("Enter a reinstatement").submit("Save", ethics="yes"), "Reinstatement was requested")
    page.follow("Enter hours").submit("Save", topic="diversity", amount="1", on=f"{office.year}-03-02")
    page.follow("Enter a membership").submit("Save", until=office.due)
    office.system.wait_quiet()
    back = sees(sam.get(page.path), "Active since")
    back = sees(back.follow("Remove the hours").submit("Remove", reason=WHY), "They stay reinstated as of October", "Active since")
    form = sees(back.follow("Undo the reinstatement"), "they need a new request")
    undone = sees(form.submit("Undo", reason=WHY), "On leave since", "March 31", "Reinstatement withdrawn.", "Request for reinstatement Missing")
    assert "Undo the reinstatement" not in undone.text
    sees(stranger(office).get(office.link(name, "is not active")), "Make your endorsement active again")
    page = page.follow("Record a sanction").submit("Record", reason=WHY)
    sees(page.follow("Record the end").submit("Record", reason=WHY), "The end of the sanction was recorded")


def today_names_the_dates_of_those_who_owe(office):
    """An import that is released on December 26 has 30 days."""
    office.go_to(office.year, 12, 26)
    sam, file = office.workspace.add("coordinator", "MassAIMH"), as_csv(HEADINGS, office.row("Remy Example"))
    sam.get("/staff/MassAIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    today = sees(sam.get("/staff/MassAIMH/today"), "through January 25", "January 26")
    assert "5 days left" not in today.text and "January 1," not in today.text, today.text


def endings_and_corrections(office):
    """Two associations share Ada, who also applies, is named as a rater, and watches an entry."""
    ada, ben = "Ada Notreal", "Ben Notreal"
    office.endorse(office.row(ada), office.row(ben))
    visitor, ada_id, ben_id = stranger(office), id_of(office, ada), id_of(office, ben)

    def registry():
        return visitor.get(f"/registry/{ASSOCIATION}?q=Notreal")

    def shows(*phrases):
        def is_shown():
            found = registry()
            return ben in found.text and all(phrase in found.follow(ben).text for phrase in phrases)
        wait_until(f"{phrases} on the registry", is_shown)

    page = office.person(ben).follow("Correct the category").submit("Save", newCategory="FS-IMH", reason=WHY)
    page = sees(page.follow("Correct the date").submit("Save", on="2018-03-04", reason=WHY), "Active since March 4, 2018")
    shows("Infant Family Specialist", "March 4, 2018")
    sees(office.trial(HEADINGS, office.row(ben)), "This endorsement was corrected here")
    page = sees(page.follow("Correct the due date").submit("Save", on=f"{office.year + 1}-12-31", reason=WHY), f"December 31, {office.year + 1}")
    undo = sees(page.follow("Undo the correction"), "After the Undo: Infant Family Associate", "endorsed on May 20, 2019, renewed through")
    page = undo.submit("Undo", reason=WHY)
    shows("Infant Family Associate", "May 20, 2019")
    wait_until("both due dates", lambda: len(office.letters(ben, "corrected the date")) == 2)
    page = sees(page.follow("Start an audit").submit("Start", reason=WHY), "An audit is open")
    page = page.follow("Undo the audit").submit("Undo", reason=WHY)
    wait_until("the audit's letters", lambda: len(office.letters(ben, "send records")) == 2)
    page = page.follow("Start an audit").submit("Start", reason=WHY).follow("Enter the result")
    page = sees(page, "No endorsement ends because of this").submit("Save", result="satisfied")
    page = sees(page.follow("Undo the result").submit("Undo", reason=WHY), "An audit is open")
    wait_until("the correction", lambda: any("by mistake" in letter.text for letter in office.letters(ben, "send records")))
    page = page.follow("Undo the audit").submit("Undo", reason=WHY)

    form = office.get("/people").follow("Add a supervisor")
    supervisor = sees(form.submit("Add", name="Sol Faraway LMSW", category="MHS-IMH", fromOn="2015-01-02"), "Endorsed elsewhere")
    hours = page.follow("Enter hours").submit("Save", topic="Reflective supervision", amount="2", on=f"{office.year}-09-01", supervisor="Sol Faraway LMSW")
    sees(sees(hours, "with Sol Faraway").follow("Remove the hours").submit("Remove", reason=WHY), "We removed 2 hours from September 1")
    assert "Endorsed elsewhere" not in supervisor.follow("Remove").submit("Remove", reason=WHY).text

    entry = registry().follow(ben).path
    visitor.send(entry + "/follow", {"email": email_of(ada)})
    visitor.send(wait_until("the watcher's letter", lambda: office.letters(ada, "onfirm"))[0].find("watcher"), {"do": "confirm"})
    office.system.add_portal("both", ASSOCIATION, "VAIMH")
    portal = HttpPortal(office.system, "both")
    portal.post(registration("e1", "SC-ADA", ada_id, ASSOCIATION))
    portal.post(registration("e2", "SC-BEN", ben_id, ASSOCIATION))
    portal.post(cloud_event("e3", "membership.verified", f"person/{ada_id}", association="VAIMH", untilOn=office.due))
    sees(office.get("/applications/SC-ADA/do/rater").submit("Ask", name="Ray Notreal", email=email_of("Ray Notreal"), role="RATER_COLLEAGUE"))
    wait_until("the request", lambda: office.letters("Ray Notreal", "Reference request"))
    sees(office.get("/applications/SC-ADA/do/category").submit("Save", category="FS-IMH", reason=WHY), "Infant Family Specialist")
    wait_until("a new request", lambda: len(office.letters("Ray Notreal", "Reference request")) == 2)
    sees(office.get("/applications/SC-BEN/do/rater").submit("Ask", name=ada, email=email_of(ada), role="RATER_COLLEAGUE"))
    wait_until("the request to Ada", lambda: office.letters(ada, "Reference request"))
    account = office.workspace.add("coordinator", ASSOCIATION, name=ada, email=email_of(ada))
    office.system.wait_quiet()
    before = len(office.letters(ada, ""))

    form = office.person(ada).follow("Record a death")
    sees(form.submit("Record", on=f"{office.year + 1}-06-01", reason=WHY), "cannot be in the future", status=422)
    died = sees(form.submit("Record", on=f"{office.year}-10-01", reason=WHY), "Deceased since October 1", "no emails")
    payment = sees(died.follow("Enter a payment"), "while they were still endorsed")
    sees(payment.submit("Save", amount="40", on=f"{office.year}-10-02"), "must be dated by October 1", status=422)
    sees(payment.submit("Save", amount="40", on=f"{office.year}-10-01"), "The payment is saved", "Deceased since October 1")
    sees(office.trial(["Name", "Amount", "Date"], [ada, "25", f"{office.year}-09-01"], kind="payments").submit("Import 1 row"), "1 row imported")
    wait_until("the name to go", lambda: ada not in registry().text)
    assert office.robin.name in office.person(ada).html.partition("Death")[2].partition("</li>")[0], "the history names who recorded it"
    sees(office.get(f"/paper?person={ada_id}").submit("Open the file", category="FA-IMH"), "A death is recorded for", status=422)
    wait_until("the application's end", lambda: "Withdrawn" in office.person(ada).text)
    wait_until("Ben's letter", lambda: any("can no longer be asked" in letter.text for letter in office.letters(ben, "")))
    other = sees(office.workspace.add("coordinator", "VAIMH").get("/staff/VAIMH/today"), f"has recorded that {ada} died")
    assert "October 1," not in sees(other.follow("Another association"), "Another association has recorded").text
    assert "Another association" not in office.get("/today").text
    sees(office.get(f"/people/{ada_id}/contact"), "your correction holds there too")
    assert "holds there too" not in office.get(f"/people/{ben_id}/contact").text
    portal.post(registration("e4", "VA-ADA", ada_id, "VAIMH"))
    ended = sees(page.follow("Record a resignation").submit("End", cause="ENDING_MOVE", reason=WHY), "Moved to another association since")
    wait_until("the name to go", lambda: ben not in registry().text and office.letters(ben, "has ended"))
    assert {"death", "move"} <= {outcome["data"].get("endedBy") for outcome in portal.outcomes()}
    sees(office.get("/figures/left"), "Deceased", "Moved to another association")
    sees(office.get("/applications/SC-ADA"), "The applicant's death was recorded.")
    invitation = sees(office.get("/today"), f"{ada} has died, and still has the role").follow("End the role").follow("Invite someone")
    sees(invitation.submit("invit", name=ada, email=email_of(ada), role="reviewer", reason=WHY), "cannot get a new role", status=422)
    invitation = office.get("/staff/invite")
    sees(invitation.submit("invit", name="Ina Notreal", email=email_of("Ina Notreal"), role="auditor", reason=WHY), "only sign-in links")
    office.advance("8d")
    assert len(office.letters(ada, "")) == before and len(office.letters("Ray Notreal", "")) == 2
    Member(office.workspace).get("/staff").submit("link", email=account.email)
    wait_until("a sign-in link, so that a false death locks no one out", lambda: len(office.letters(ada, "")) == before + 1)

    sees(ended.follow("Undo the ending").submit("Undo", reason=WHY), "Active since May 20, 2019")
    sees(died.follow("Undo the record").submit("Undo", reason=WHY), "Active since May 20, 2019")
    wait_until("the rater to be asked again", lambda: len(office.letters("Ray Notreal", "Reference request")) == 3)
    wait_until("both names", lambda: ada in registry().text and ben in registry().text)
    assert "has died" not in office.get("/today").text

    def transfer():
        return office.get(f"/people/{ben_id}/transfer").submit("Transfer", toAssociation="VAIMH", reason=WHY)

    sam = office.workspace.add("coordinator", "VAIMH")
    audited = sees(office.get(f"/people/{ben_id}").follow("Start an audit").submit("Start", reason=WHY), "An audit is open")
    refused = transfer()
    assert refused.status == 422 and "An audit is open or has failed" in refused.text, refused.text
    assert sam.get(f"/staff/VAIMH/people/{ben_id}").status == 404, "a refused transfer shows nothing to the other association"
    sees(audited.follow("Undo the audit").submit("Undo", reason=WHY))
    sees(transfer(), "ask the coordinator there", "Moved to another association since")
    arrived = wait_until("the transfer", lambda: (there := sam.get(f"/staff/VAIMH/people/{ben_id}")) and "Undo the transfer" in there.text and there)
    sees(sees(sam.get("/staff/VAIMH/today"), "1 person has been transferred here").follow("1 person has been transferred"), ben)
    assert "been transferred" not in office.get("/today").text
    corrected = sees(arrived.follow("Correct the category").submit("Save", newCategory="FS-IMH", reason=WHY))
    assert figures_of(sam, "/staff/VAIMH/figures")["Moved here"] == 1, "a corrected category keeps its history"
    sees(corrected.follow("Undo the correction").submit("Undo", reason=WHY))
    assert "recently transferred" not in sees(arrived.follow("Undo the transfer").submit("Undo", reason=WHY), "Transfer undone").text
    assert not figures_of(sam, "/staff/VAIMH/figures").get("Moved here"), "an undone transfer counts nowhere"
    wait_until("the way back", lambda: "Active since May 20, 2019" in office.get(f"/people/{ben_id}").text)
    assert "recently transferred" not in office.get(f"/people/{ben_id}").text
    assert "been transferred" not in sam.get("/staff/VAIMH/today").text + office.get("/today").text

    portal.post(registration("e5", "SC-NEW", "only-applies", ASSOCIATION))
    wait_until("the applicant", lambda: office.get("/people/only-applies").status == 200)
    sees(office.get("/people/only-applies/death").submit("Record", on=f"{office.year}-10-01", reason=WHY), "Death recorded.")


def lapses_are_told_and_counted(office):
    office.go_to(office.year + 1, 1, 25)
    office.robin.sign_in()
    warned = sees(office.get("/today"), "7 people are about to lapse", "The import of").follow("7 people are about")
    sees(warned, "7 people", CASEY)
    office.go_to(office.year + 1, 2, 3)
    office.robin.sign_in()
    today = office.get("/today")
    assert today.text.count("7 people have lapsed") == 2 and "about to lapse" not in today.text, today.text
    sees(today.follow("See who"), "7 people", CASEY, "Bring back")
    missed, now = (figures_of(office.robin, f"{BASE}/figures?year={year}") for year in (office.year, office.year + 1))
    assert (missed["Lapsed"], missed["Renewed"], now["Lapsed"]) == (8, 2, 0), (missed, now)
    assert missed["End of the year"] == now["Start of the year"]
    sees(office.get(f"/figures?year={office.year}"), "Renewal rate so far 17%", "Fees received $140")
    assert office.get(f"/figures/lapsed?year={office.year}&format=csv").html.count("\n") == 1 + 8
    sees(office.get(f"/renewals?list=lapsed-in&year={office.year}"), CASEY, "Bring back")
    sees(office.get(f"/renewals/extend?person={id_of(office, CASEY)}"), "This person has lapsed")
    sees(office.get("/figures/applied"), status=404)
    form = sees(office.person(CASEY).follow("Enter an application"), "a reinstatement may ask less")
    file = sees(form.submit("Open the file", category="FA-IMH"), "Enter what arrived", "a reinstatement may ask less")
    file = "/applications/" + file.path.split("/applications/")[1].split("/")[0]
    early = office.get(file + "/do/payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="7", paidOn=f"{office.year}-02-03")
    sees(sees(early, "long before the application", status=422).submit("Save", early=f"{office.year}-02-03"))
    sees(office.get(file + "/do/membership").submit("Save", untilOn=office.due))
    mia = office.workspace.add("coordinator", "MI-AIMH")
    file = as_csv(HEADINGS, [*office.row("Lea Longgone")[:4], f"{office.year + 1}-12-31"])
    mia.get("/staff/MI-AIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    sees(mia.get("/staff/MI-AIMH/people").follow("Lea Longgone").follow("Record a leave").submit("Save", until=f"{office.year + 1}-02-20"))
    office.advance("35d")
    sees(office.workspace.add("coordinator", ASSOCIATION).get(BASE + "/today"), "7 people have lapsed")
    sees(office.workspace.add("coordinator", "MI-AIMH").get(f"/staff/MI-AIMH/figures/lapsed?year={office.year + 1}"),
         "Lea Longgone", "February 3", "lapsed when the leave ran out")


def hold_two_endorsements(office):
    sam = office.workspace.add("coordinator", "NAIMH")
    file = as_csv(HEADINGS, office.row("Abe Twofold"), [*office.row("Abe Twofold", "ECFA")[:4], f"{office.year + 3}-12-31"])
    sam.get("/staff/NAIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    page = sam.get("/staff/NAIMH/people").follow("Abe Twofold")
    sees(page.follow("Enter a membership").submit("Save", until=f"{office.year + 1}-12-31"))
    for link, button, told in ("Record that they gave it up: Infant", "End", "Given up"), ("Remove it as a mistake: Infant", "Remove", "Removed as a mistake"):
        out = sees(page.follow(link).submit(button, reason=WHY), told)
        assert "Correct the category: Infant" not in out.text, out
        page = sees(out.follow("Put back").submit("Put", reason=WHY), "Correct the category: Infant")
        assert page.text.count("Active since May 20, 2019") == 2, page
    return page.path


def a_return_names_nothing_that_was_given_up(office):
    mia, name = office.workspace.add("coordinator", "MI-AIMH"), "Jo Twofold"
    file = as_csv(HEADINGS, office.row(name), office.row(name, "ECFA"))
    mia.get("/staff/MI-AIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    page = mia.get("/staff/MI-AIMH/people").follow(name).follow("Record that they gave it up: Early").submit("End", reason=WHY)
    sees(page.follow("Record a leave").submit("Save", until=f"{office.year + 1}-05-31"), "The leave is recorded")
    link = sees(stranger(office).get(office.link(name, "leave")), "active again", "Infant Family Associate")
    assert "Early Childhood Family" not in link.text, link


def acts_are_about_the_endorsement_that_lapsed(office, path):
    sam, on = office.workspace.add("coordinator", "NAIMH"), f"{office.year}-12-22"
    page = sees(sam.get(path), "Partly lapsed", "lapsed because its renewal was not complete. Still missing:")
    assert sam.get("/staff/NAIMH/lists/lapsed?format=csv").html.count("Abe Twofold") == 1
    sees(stranger(office).get(office.link("Abe Twofold")), "Not all of your endorsements", "on this page: Infant Family Associate")
    back = sees(sees(page.follow("Bring back"), "The new last day can be").submit("Bring back", reason=WHY), "You brought")
    sees(back.follow("Undo the extra time").submit("Undo", reason=WHY))
    office.advance("1d")
    out = sees(sam.get(path).follow("Record that they gave it up: Infant"), "before it lapsed").submit("End", reason=WHY)
    assert "Partly lapsed" not in sees(out, "Given up", f"since December 31, {office.year}").text, out
    assert "Archived" not in out.text and "no longer restore" not in sam.get("/staff/NAIMH/today").text, out
    page = sees(out.follow("Put back").submit("Put", reason=WHY), "Partly lapsed")
    renewed = sees(page.follow("Enter a renewal").submit("Save", on=on, ethics="yes", statement="yes"), "The renewal is saved")
    assert "Lapsed since" not in renewed.text, renewed


def a_late_membership_is_asked_about(office):
    office.robin.sign_in()
    until = f"{office.year + 2}-02-28"
    sees(office.trial(["Name", "Member through"], [NO_EMAIL, until], kind="memberships"), "Were they a member by January 3")
    asked = sees(office.person(NO_EMAIL).follow("Enter a membership").submit("Save", until=until), "Were they a member by January 3", status=422)
    sees(asked.submit("Save", in_time="no"), "Lapsed since", "Through February 28")
    again = sees(office.person(NO_EMAIL).follow("Enter a membership").submit("Save", until=until), "Were they a member", status=422)
    assert "Nothing has changed" not in sees(again.submit("Save", in_time="yes")).text
    office.system.wait_quiet()
    assert "Were they a member" not in sees(office.person(NO_EMAIL).follow("Enter a membership").submit("Save", until=until)).text
    sees(office.trial(["Name", "Title", "Kind", "Hours", "Date"], [AVERY, "Sleep", "Training", "2", f"{office.year}-03-04"], kind="hours"),
         '"Sleep"', "count for no open renewal")
    sees(office.trial(HEADINGS, office.row(BLAKE + "-Wedded")), "Is it one of these people?")


def an_ended_record_leads_to_the_one_that_goes_on(office):
    office.year, office.due = office.year + 1, f"{office.year + 1}-12-31"
    office.go_to(office.year, 10, 10)
    office.robin.sign_in()
    old, new, public = "Odile Maiden", "Odile Wedded", stranger(office)
    imported = office.trial(HEADINGS, office.row(old, "ECFA"), office.row(new)).submit("Import")
    number = imported.follow("Release").path.split("/")[-2]
    imported.follow("Release").submit("Release the import")
    ended, stays = id_of(office, old), id_of(office, new)
    entry = wait_until("the entry", lambda: public.get(f"/registry/{ASSOCIATION}?name=Maiden").html.partition("/entry/")[2][:32])
    page = office.person(old).follow("Enter a payment").submit("Save").submit("Save the note", note="Called about a name change.")
    page = sees(page.follow("Enter phone").submit("Save", phone="555-0142", postal="1 Elm St, Exampleton"), "555-0142")
    page.follow("Send a renewal link").submit("Send the link")
    link = office.link(old, "link")
    office.person(new).follow("Enter a renewal").submit("Save", ethics="yes")
    check = sees(office.get(f"/people/{stays}/join?other={ended}"), "After the join")
    result = check.text.partition("After the join")[2]
    assert "Early Childhood Family" in result and "$25 on" in result and "Missing: Code of Ethics" not in result, result
    check.submit("Join", stays=stays, reason=WHY)
    wait_until("the payment", lambda: "Remove the payment" in office.get(f"/people/{stays}").text)
    sees(office.get(f"/import/{number}/undo"), f"Stays {new} A record that was joined")
    page = sees(office.get(f"/people/{stays}"), f"Earlier record {old}", "555-0142", "Called about a name change.",
                "Payment of $25 reported.", "Code of Ethics signed.", "Joined with another record", "Renewal link", "To the former address")
    wait_until("the letter of the join", lambda: office.letters(old, "We joined your two records"))
    for words in old, email_of(old), ended:
        sees(office.search(words), "1 person found", new)
    sees(office.trial(["Name", "Email", "Amount", "Date"], [old, email_of(old), "5", f"{office.year}-10-09"], kind="payments"), "Import 1 row")
    wait_until("the certificate", lambda: "an earlier credential number" in public.get(f"/registry/{ASSOCIATION}/entry/{entry}").text)
    sees(public.get("/check").submit("Check", credential=entry[:12]), "is valid today.", "an earlier credential number", new, "Early Childhood")
    assert "More than one person" not in public.get(f"/registry/{ASSOCIATION}/entry/{entry}").text
    sees(public.get(link), status=410).submit("Email me")
    assert office.link(new, "link")
    copy = office.get(f"/people/{stays}/download/file").html
    assert all(word in copy for word in (old, email_of(old), "555-0142", "1 Elm St", "Called about")), copy
    assert "1 Elm St" in office.get("/lists/labels?format=csv").html
    sees(office.get("/record"), new)
    assert "Odile" not in office.workspace.add("operations").get("/staff/ops/record").text
    page = page.follow("Enter phone").submit("Save", phone="").follow("Remove the note").submit("Remove", reason=WHY)
    assert "555-0142" not in page.text and "1 Elm St" in page.text and "Called about" not in page.text, page


def applications_follow_a_join(office):
    name, day = "Tobit Twofold", f"{office.year}-10-09"

    def enter(form, **fields):
        return form.submit("Open the file", category="FA-IMH", registeredOn=day, **fields)

    def waits(file):
        office.system.wait_quiet()
        return "has to end first" in office.robin.get(file.path.removesuffix("/enter")).text

    def withdraw(file):
        office.robin.get(file.path.replace("/enter", "/do/withdraw")).submit("Withdraw", reason=WHY)

    office.endorse(office.row(name, "IFS"))
    stays = id_of(office, name)
    asked = sees(enter(office.get("/paper"), name=name, email="tobit@work.example"), "on record already", status=422)
    assert asked.follow("Open their record").path.endswith(stays)
    first = enter(asked, newcomer="yes")
    first.follow("Payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="60", paidOn=day)
    ended = office.search("tobit@work.example").follow(name).path.rpartition("/")[2]
    sees(office.get(f"/people/{stays}/join?other={ended}"), "Application: Infant Family Associate").submit("Join", stays=stays, reason=WHY)
    office.system.wait_quiet()
    for email in "tobit@work.example", email_of(name):
        sees(office.trial(["Email", "Amount", "Date"], [email, "60", day], kind="payments"), "Is this row that payment?")
    second = enter(office.get(f"/paper?person={stays}"))
    assert (waits(first), waits(second)) == (False, True)
    withdraw(first)
    assert not waits(second)
    sees(office.trial(["Email", "Amount", "Date"], [email_of(name), "60", day], kind="payments"), "Is this row that payment?")
    third = enter(office.get(f"/paper?person={stays}"))
    assert waits(third)
    withdraw(second)
    assert not waits(third)


def typed_people_are_recognized(office):
    old, new, lettered = "Dab Onefold", "Dab Twofold", "Zora Quillby, LCSW"

    def paper(name, email):
        return office.get("/paper").submit("Open the file", category="FA-IMH", name=name, email=email)

    def rate(file, name, form="rating", **fields):
        button, more = ("Save the rating", {"recommended": "yes"}) if form == "rating" else ("Ask this rater", {})
        page = office.robin.get(file.path.replace("/enter", "/do/" + form))
        return page.submit(button, **{"name": name, "role": "RATER_TEACHER"} | more | fields)

    office.endorse(office.row(old), office.row(new, "IFS"), office.row(lettered, "IFS", "zora@home.example"))
    ended, stays = id_of(office, old), id_of(office, new)
    own = sees(paper(old, email_of(old)), "already endorsed", status=422).submit("Open the file", again="yes")
    office.get(f"/people/{stays}/sanction").submit("Record a sanction", reason=WHY)
    office.system.wait_quiet()
    check = sees(office.get(f"/people/{ended}/join?other={stays}"), "This record has to stay", "besides those of the applications")
    assert "Active" not in check.text.partition("After the join")[2], check.text
    check.submit("Join", stays=stays, reason=WHY)
    office.system.wait_quiet()
    for name, email in (old, email_of(old)), (old, email_of(new)), (new, email_of(old)):
        sees(paper(name, email), new)
    for name, email in (old, ""), (new, email_of(new)), ("Dab Disguised", email_of(old)):
        sees(rate(own, name, email=email), "cannot rate themselves", status=422)
    sees(rate(own, "Dab Disguised", "rater", email=email_of(new)), "cannot rate themselves", status=422)
    sees(rate(own, "Rio Honest", "rater", email="rio@home.example").follow("Correct the address").submit("Save", email=email_of(old)),
         "cannot rate themselves", status=422)
    sees(office.search("Dab"), "1 person found")
    sees(paper("Zora Quillby", "zq@new.example"), f"Someone named {lettered} is on record", status=422)
    office.get(f"/people/{id_of(office, lettered)}/contact").submit("Correct", email="zora@work.example", reason=WHY)
    sees(paper("Zora Renamed", "zora@home.example"), f"on record for {lettered}", status=422)
    file = sees(paper("Zora Quillby", "zora@home.example"), lettered)
    sees(rate(file, old, "rater", email=email_of(old)), new)

    name = "Quin Doubleton"
    form = office.robin.get(file.path.replace("/enter", "/do/rating"))
    for said in "Entered a rating", "did nothing twice":
        sees(form.submit("Save the rating", name=name, role="RATER_TEACHER", recommended="yes"), said, "1 of")
    asked = sees(rate(file, name, recommended="no"), "has a rating by", status=422)
    page = sees(asked.submit("Save the rating", same="2"), "Entered a rating", "Set aside", "1 of")
    sees(office.robin.get(file.path.removesuffix("/enter")), "does not recommend")
    page = sees(page.submit("Count it again"), "1 of")
    assert "vet?item=2" in page.html and "vet?item=3" not in page.html, page
    asked = sees(rate(file, name, email="quin@else.example"), "has a rating by", status=422)
    sees(asked.submit("Save the rating", same="other"), "Entered a rating", "2 of")
    for said in "Changed whether", "nothing changed":
        sees(office.robin.get(file.path.replace("/enter", "/do/vet?item=2")).submit("Save", vetted="yes"), said)


def a_join_asks_about_alike_entries(office):
    day = f"{office.year}-06-02"
    for old, new, payments, hours, left in (("Una Early", "Una Wedlock", "both", "once", (3, 2)),
                                            ("Vito Before", "Vito Afterward", "once", "both", (2, 3))):
        office.endorse(office.row(old), office.row(new, "IFS"))
        ended, stays = id_of(office, old), id_of(office, new)
        for name, check, title in (old, "1001", "Morning: Sleep"), (new, "2077", "Afternoon: Feeding"):
            trial = office.trial(["Email", "Amount", "Date", "Check number"], [email_of(name), "7", day, check],
                                 [email_of(name), "3", day, "555"], kind="payments")
            # Someone else may have check 555 already.
            trial.submit("Import", **{field.attributes["name"]: "take" for field in trial.all("select")})
            office.system.wait_quiet()
            office.trial(["Email", "Kind", "Hours", "Date", "Title"], [email_of(name), "Training", "3", day, title],
                         [email_of(name), "Diversity training", "1", day, "Evening"], kind="hours").submit("Import")
        office.system.wait_quiet()
        check = sees(office.get(f"/people/{stays}/join?other={ended}"), "the same payment, or two?", "the same session, or two?")
        check = sees(check.submit("Join", stays=stays, reason=WHY), "Choose whether", status=422)
        check = check.submit("Show the result", payments=f"{payments}-1", hours=f"{hours}-1")
        result = check.text.partition("After the join")[2]
        assert (result.count("$7 on") + 1, result.count("3 hours") + 1) == left and "again: $3 on" in result, result
        sees(check.submit("Join"), "now one")
        office.system.wait_quiet()
        page = office.get(f"/people/{stays}").text
        assert (page.count("Remove the payment"), page.count("Remove the hours")) == left, page
        assert "Afternoon: Feeding" in page and ("Morning: Sleep" in page) == (hours == "both"), page


def a_join_shows_who_rated(office):
    file = office.get("/paper").submit("Open the file", category="FA-IMH", name="Ray Early", email=email_of("Ray Early"))
    path = file.path.removesuffix("/enter")
    for name in "Jo Birthname", "Jo Marriedname", "Ray Later":
        office.robin.get(path + "/do/rating").submit("Save the rating", name=name, email=email_of(name), role="RATER_TEACHER", recommended="yes")
    office.endorse(office.row("Ray Between"))
    sees(office.robin.get(path + "/raters"), "3 of")
    for old, new, said in (("Jo Birthname", "Jo Marriedname", ("2 of", "has another rating")), ("Ray Later", "Ray Between", ("2 of",)),
                           ("Ray Between", "Ray Early", ("1 of", "is the applicant"))):
        ended, stays = (office.search(email_of(name)).follow(name).path.rpartition("/")[2] for name in (old, new))
        check = office.get(f"/people/{stays}/join?other={ended}")
        check.submit("Join", stays=stays, reason=WHY)
        office.system.wait_quiet()
        sees(office.robin.get(path + "/raters"), *said)
    sees(check, "own rating")
    sees(office.robin.get(path), "has another rating", "is the applicant")


def a_join_asks_before_it_overrides_an_ending(office):
    for first, category, resigned in ("Vera", "IFA", 0), ("Walt", "IFS", 1):
        office.endorse(office.row(f"{first} Staying"), office.row(f"{first} Ending", category))
        stays, ended = both = id_of(office, f"{first} Staying"), id_of(office, f"{first} Ending")
        sees(office.get(f"/people/{both[resigned]}").follow("Record a resignation").submit("End", cause="ENDING_MOVE", reason=WHY))
        check = sees(office.get(f"/people/{stays}/join?other={ended}"), "The records disagree")
        check = sees(check.submit("Join", stays=stays, reason=WHY), "Confirm that", status=422)
        sees(check.submit("Join", active="yes"), "record it again now")


def nobody_is_taken_for_someone_like_them(office):
    office.trial(["ID", *HEADINGS], ["g118", *office.row("Gus Goodpay", "IFS")], ["g119", *office.row("Joann Leeds", "IMHM-C")]
                 ).submit("Import").follow("Release").submit("Release the import")
    sees(office.get("/people/g118/contact").submit("Correct", name="Gus Betterpay", email="gus@new.example", reason=WHY))
    office.system.wait_quiet()
    for headings, row, kind, said in (
            (["ID", *HEADINGS], ["g118", *office.row("Flo Other")], "endorsed", "This ID is on record under another name"),
            (["ID", *HEADINGS], ["g118", *office.row("Gus Betterpay", "IFS", "gus@third.example")], "endorsed", "Which address is right?"),
            (["ID", "Name", "Email", "Member through"], ["g118", "Gus Betterpay", email_of("Joann Leeds"), office.due], "memberships",
             "and the email address of Joann Leeds"),
            (HEADINGS, office.row("Gus Goodpay"), "endorsed", "Is it one of these people?"),
            (["ID", "Name", "Kind", "Hours", "Date"], ["g118", "Joann Leeds", "Training", "2", f"{office.year}-06-01"], "hours", "This ID is on")):
        sees(office.trial(headings, row, kind=kind), "0 ready", said, "Gus Betterpay")
    sees(office.trial(["ID", *HEADINGS], ["g118", *office.row("Gus Thirdname", "IFS", "gus@new.example")]), "name on record stays Gus Betterpay")
    arizona = office.workspace.add("coordinator", "AzAIMH").get("/staff/AzAIMH/import")
    sees(arizona.submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, office.row("Dana Dovetail", "ECFA")))),
         "0 ready", "does not offer")
    for supervisor, said in ("", "names no supervisor"), ("Ann Lee", "If you mean Joann Leeds"), ("Leeds, Joann", "1 ready"), ("Joann Leeds, LCSW", "1 ready"):
        sees(office.trial(["Name", "Kind", "Hours", "Date", "Supervisor"],
                          ["Gus Betterpay", "Reflective supervision", "2", f"{office.year}-06-01", supervisor], kind="hours"), said)
    sees(office.get("/people/g119").follow("Record a resignation").submit("End", cause="ENDING_MOVE", reason=WHY))
    office.system.wait_quiet()
    sees(office.get("/people/g118/hours").submit("Save", topic="Reflective supervision", amount="1:30", supervisor="Joann Leeds",
                                                 on=f"{office.year}-06-01"), "saved", "with Joann Leeds", "1.5 of 12")
    sees(office.trial(HEADINGS, [*office.row("Joann Leeds", "IMHM-C")[:3], "2018-01-02", office.due]), "with another status")
    file = office.get("/paper?person=g118").submit("Open the file", category="MHS-IMH").path.removesuffix("/enter")
    office.system.wait_quiet()
    sees(office.trial(HEADINGS, [*office.row("Gus Betterpay", "IMHS", "gus@new.example")[:3], "2021-03-04", office.due]), "an open application here")
    asked = office.robin.get(file + "/do/rater").submit("Ask", name="Gus Betterpay", email="gus@work.example", role="RATER_COLLEAGUE")
    sees(sees(asked, "cannot rate themselves", status=422).submit("Ask", newcomer="yes"), "Added a rater")


def a_join_keeps_a_lapse_whichever_record_stays(office):
    def counted():
        return figures_of(office.robin, f"{BASE}/figures?year={office.year - 1}")

    before = counted()
    for place, old in enumerate((BOUNCES, FORMULA)):
        new = ("Rita Returning", "Tom Comeback")[place]
        office.endorse([*office.row(new)[:3], f"{office.year}-03-02", office.due])
        both = id_of(office, old), id_of(office, new)
        office.get(f"/people/{both[0]}/join?other={both[1]}").submit("Join", stays=both[place], reason=WHY)
        office.system.wait_quiet()
        assert counted() == before, (place, before, counted())
        sees(office.get(f"/people/{both[place]}"), f"Joined with another record of the same person. {office.robin.name}")


def a_join_keeps_the_past_of_both_records(office):
    val, base = office.workspace.add("coordinator", "VAIMH"), "/staff/VAIMH"

    def endorse(*rows):
        val.get(base + "/import").submit("Start", file=("list.csv", as_csv(HEADINGS, *rows))).submit("Import").follow("Release").submit("Release")
        return [val.get(base + "/people").follow(row[0]).path.rpartition("/")[2] for row in rows]

    def join(both, stays):
        sees(val.get(f"{base}/people/{both[0]}/join?other={both[1]}").submit("Join", stays=both[stays], active="yes", reason=WHY))
        office.system.wait_quiet()

    for stays, names in enumerate((("Una Early", "Vic Later"), ("Wes Sooner", "Xia Latest"))):
        join(endorse(*([*office.row(name)[:4], f"{office.year + ahead}-12-31"] for ahead, name in enumerate(names, 1))), stays)
        sees(val.get(f"{base}/figures/renewed?year={office.year}"), names[stays])
    three = endorse(office.row("Ida Gone"), office.row("Kim Between", "IFS"), office.row("Zoe Remains", "IMHS"))
    ida = f"{base}/people/{three[0]}"
    sees(val.get(ida + "/membership").submit("Save", until=office.due))
    sees(val.get(ida + "/leave").submit("Save", on=f"{office.year}-09-01", until=office.due))
    sees(val.get(ida + "/return").submit("Save", on=f"{office.year}-09-20", ethics="yes"), "Active since September 20")
    sees(val.get(ida + "/end").submit("End", cause="ENDING_RESIGNATION", on=f"{office.year}-10-01", reason=WHY))
    before = figures_of(val, f"{base}/figures?year={office.year}")
    for both in three[:2], three[1:]:
        join(both, 1)
        assert figures_of(val, f"{base}/figures?year={office.year}") == before, before


def a_first_due_date_without_a_form_does_not_lower_the_rate(office):
    sam, base = office.workspace.add("coordinator", "VAIMH"), "/staff/VAIMH"
    rows = office.row("Lorna Longheld"), [*office.row("Nell Newcomer")[:3], f"{office.year}-02-05", office.due]
    trial = sam.get(base + "/import").submit("Start the trial run", kind="endorsed", file=("list.csv", as_csv(HEADINGS, *rows)))
    trial.submit("Import").follow("Release").submit("Release the import")
    wait_until("both to owe", lambda: "Nell Newcomer" in sam.get(base + "/renewals?list=owing").text)
    assert "Nell Newcomer" not in sees(sam.get(f"{base}/figures/open?year={office.year}"), "Lorna Longheld").text


def a_reinstatement_takes_one_way_and_one_fee(office):
    sam, base, name = office.workspace.add("coordinator", "NAIMH"), "/staff/NAIMH", "Odo Twoways"
    file = as_csv([*HEADINGS, "Status"], [*office.row(name, "IFS")[:4], f"{office.year - 2}-12-31", "Lapsed"])
    sam.get(base + "/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    page = sees(sam.get(base + "/people").follow(name), "An entry from the last 12 months that names the provider")
    request, paper = page.follow("Enter a reinstatement"), f"{base}/paper?person={page.path.split('/')[-1]}"
    sees(page.follow("Send a renewal link").submit("Send the link"))
    application = sees(sam.get(paper).submit("Open the file", category="FS-IMH", returning="yes")).path.removesuffix("/enter")
    sees(sam.get(application + "/do/payment").submit("Save", kind="FEE_REINSTATEMENT", amountMinor="25"))
    sees(sam.get(application + "/raters"), "This application needs no ratings")
    assert "Enter a reinstatement" not in sees(sam.get(page.path), "withdraw the application first").text
    sees(request.submit("Save", ethics="yes"), "withdraw it before you enter a request", status=422)
    sees(page.follow("Enter a payment").submit("Save", fee="reinstatement", amount="25"), "enter the payment there", status=422)
    own = sees(stranger(office).get(office.link(name)), "We have your application for reinstatement")
    assert "to pay" not in own.text and "Send my request" not in own.text, own.text

    sees(sam.get(application + "/do/withdraw").submit("Withdraw", reason=WHY))
    sees(sam.get(page.path).follow("Enter a reinstatement"), "They paid $25 on an application for reinstatement")
    sees(page.follow("Enter a payment").submit("Save", fee="reinstatement", amount="10"))
    assert name in sees(sam.get(base + "/renewals?list=return-paid"), "Needs a request for reinstatement").text
    sees(sam.get(paper).submit("Open the file", category="FS-IMH", returning="yes"), "would ask for the fee again", status=422)
    requested = sees(page.follow("Enter a reinstatement").submit("Save", ethics="yes"), "They paid $25")
    sees(requested.follow("Waive: Fee").submit("Waive", reason=WHY))
    assert "They paid" not in sam.get(page.path).text
    sees(sam.get(application + "/do/reopen").submit("Reopen", reason=WHY), "so they need no application", status=422)
    sees(stranger(office).get(office.link(name)), "An entry of reflective supervision that names the provider")

    line = "1 person has paid for a reinstatement that is not complete"
    assert line not in sam.get(base + "/today").text
    office.advance("14d")
    successor = office.workspace.add("coordinator", "NAIMH")
    sees(successor.get(base + "/today"), line)
    listed = sees(successor.get(base + "/renewals?list=return-paid"), name, "15 hours of training")
    assert "Remind " not in listed.text, listed.text

    sees(successor.get(base + "/more/association").submit("Save", contact_name=sam.name))
    assert "Emails still tell" not in successor.get(base + "/today").text
    assert office.system.doors.run("staff", "end", sam.email, "--reason", "Left.") == 0
    sees(successor.get(base + "/today"), f"Emails still tell people to contact {sam.name}")


def a_check_from_a_leave_that_ran_out_has_a_way(office):
    lea = sees(office.workspace.add("coordinator", "MI-AIMH").get("/staff/MI-AIMH/people").follow("Lea Longgone"), "Their leave ran out on February 20")
    sees(lea.follow("Enter a payment").submit("Save", amount="20", on=f"{office.year}-02-15"), "This is dated within their leave", status=422)


def a_person_has_a_language(office):
    name = "Luz Ejemplo"
    office.endorse(office.row(name))
    form = office.person(name).follow("Choose the language")
    sees(form.submit("Save", language="fr"), "only in English", status=422)
    sees(form.submit("Save", language="es"), "Language of emails Spanish")
    office.person(name).follow("Correct name").submit("Correct", email="luz@other.example", reason=WHY)
    office.advance("31m")
    assert wait_until("a letter", lambda: office.letters(name, "correo"))


def own_pages_are_switched(office):
    sees(office.get("/more").follow("Applicants' pages"), "Off", "Set these first", "How to pay Not set")
    switch_on_own_pages(office.robin, ASSOCIATION)
    sees(office.get("/more/association").submit("Save", phone="555-0142"), "Saved")
    sees(sees(office.get("/more/own-pages"), "Your email or phone Set").submit("Turn the pages off"), "pages are off", "Set these first")
    sees(office.get("/record"), "Turned the applicants' pages on", "Turned the applicants' pages off")


def run_checks(office):
    for name, check in list(globals().items()):
        if name.startswith("check_"):
            print(name, flush=True)
            check(office)


if __name__ == "__main__":
    with open_office() as opened:
        run_checks(opened)
        endings_and_corrections(opened)  # it moves the clock too
        today_names_the_dates_of_those_who_owe(opened)  # it moves the clock, so it is none of the shared checks
        a_return_names_nothing_that_was_given_up(opened)
        twofold = hold_two_endorsements(opened)
        lapses_are_told_and_counted(opened)
        acts_are_about_the_endorsement_that_lapsed(opened, twofold)
        a_late_membership_is_asked_about(opened)
        an_ended_record_leads_to_the_one_that_goes_on(opened)
        applications_follow_a_join(opened)
        typed_people_are_recognized(opened)
        a_join_asks_about_alike_entries(opened)
        a_join_shows_who_rated(opened)
        a_join_asks_before_it_overrides_an_ending(opened)
        nobody_is_taken_for_someone_like_them(opened)
        a_join_keeps_a_lapse_whichever_record_stays(opened)
        a_first_due_date_without_a_form_does_not_lower_the_rate(opened)
        a_join_keeps_the_past_of_both_records(opened)
        a_reinstatement_takes_one_way_and_one_fee(opened)  # it moves the clock
        a_check_from_a_leave_that_ran_out_has_a_way(opened)
        a_person_has_a_language(opened)
        own_pages_are_switched(opened)
