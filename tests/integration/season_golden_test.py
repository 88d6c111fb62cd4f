#!/usr/bin/python3
"""One renewal season by plain HTTP: imports, reminders, acts by hand, people who renew by themselves, and what bad
input gets.  Each check builds on those before it."""
import io
import zipfile

from own_pages import switch_on_own_pages
from portals import HttpPortal, cloud_event
from renewal_office import ASSOCIATION, BASE, HEADINGS, answer, as_csv, as_workbook, email_of, figures_of, sees, stranger
from golden_office import golden_office, untold, wait_until
from workspace import Member

AVERY, BLAKE, CASEY, JOSE = "Avery Instance", "Blake Specimen", "Casey Mockup", "José O'Example López"
MENTOR, NO_EMAIL, BOUNCES, FORMULA = "Rowan Placeholder", "Devon Fixture", "Gone Template", "=1+1 <b>Pattern"
REMINDER = "Renew your endorsement by"
WHY = "As agreed on the phone."


def registration(office, application, person, association):
    return cloud_event(application, "application.registered", f"application/{application}", association=association,
                       personId=person, category="FA", ageLine="IMH", registeredOn=f"{office.year}-10-01")


def all_boxes(page):
    return {box.attributes["name"]: box.attributes["value"] for box in page.all("input") if box.attributes["name"] != "supervises" and "value" in box.attributes}


def check_import(office):
    sees(office.get("/renewals"), "No one is endorsed yet")
    steps = sees(office.get("/today"), "First steps")
    for step in "Set your name", "Check your rules", "Bring in your", "Import the people", "Enter a first":
        sees(steps.follow(step))
    rows = [HEADINGS, office.row(MENTOR, "IMHM"), [CASEY, email_of(CASEY), "IFA", "2/30/2019", office.due],
            office.row(AVERY), office.row(BLAKE, "IFS"), office.row(JOSE), office.row(NO_EMAIL, email=""),
            office.row(BOUNCES), office.row(FORMULA), office.row("", email="lost@home.example"), office.row("x" * 200, email="")]
    trial = sees(office.trial(*rows), "5 ready", "3 with a question", "2 left out", "Clinical, Policy, or", "This row has no name. Add one.")
    sees(office.get("/people"), "No one is on record")
    assert trial.submit("Download the leftovers", format="csv").body.count(b"\r\n") == 6
    trial = sees(answer(trial, "Try again", {3: "2/28/2019", 9: trial.named("option", "Import").attributes["value"]}), "7 ready")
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
    columns = sees(office.trial(["Who", "What", "When"], ["Kai", "IFA", "2019-05-20"]), "Choose the column", status=422)
    trial = columns.submit("Try it", **{"column-name": 0, "column-endorsement": 1, "column-endorsed-on": 2})
    sees(answer(trial, "Try again", {2: office.due}), "1 ready")
    for kind, expected in ("endorsed", "1 ready"), ("memberships", "No such"), ("payments", "Who is this payment for?"), ("hours", "No such"):
        sample = office.get(f"/import/sample?kind={kind}").body
        sees(start.submit("Start the trial run", kind=kind, file=("sample.xlsx", sample)), expected)


def check_sheets_and_shared_questions(office):
    people = [office.row(f"{first} Sheet") + ["On hold", "M"] for first in ("Ada", "Ben")]
    book = as_workbook(Note=[["Updated", "December"], ["By", "Robin"]], Infant=[HEADINGS + ["Status", "Shirt"], *people],
                       Preschool=[HEADINGS[::-1], office.row("Cy Sheet", "ECFA, ECFS")[::-1]])
    trial = office.get("/import").submit("Start the trial run", file=("list.xlsx", book))
    sees(trial, 'We read the sheet "Infant"', '"Preschool" is not part', 'these columns: "Shirt"', "2 with a question")
    assert len(trial.all("select")) == 1
    other = sees(answer(trial, "Try again", {2: "active"}), "2 ready").submit('Try "Preschool"')
    sees(other, "2 ready", '"Preschool", changes no row', 'We read only "Preschool"')
    other = other.submit("Change the columns").submit("Try it")
    sees(other, "2 ready", "Cy Sheet", "Early Childhood Family Specialist")


def check_search_and_text(office):
    for typed in "lopez, jose", "oexample", email_of(JOSE).upper(), office.id_of(JOSE):
        assert "/people/" in sees(office.search(typed), JOSE).path
    sees(office.search("Blake Speciman"), "No exact match", "Did you mean", BLAKE)
    with untold():
        sees(office.search("é" * 5000), "No one matches")
    assert "<b>Pattern" not in sees(office.get("/renewals"), FORMULA).html
    assert f"\"'{FORMULA}\"" in office.get("/lists/endorsed?format=csv").html
    with zipfile.ZipFile(io.BytesIO(office.get("/lists").follow("Address labels").body)) as book:
        assert b"<f>" not in book.read("xl/worksheets/sheet1.xml") and b"=1+1" in book.read("xl/sharedStrings.xml")


def check_others_see_nothing(office):
    avery, other = office.id_of(AVERY), office.workspace.add("coordinator", "MI-AIMH")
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
    assert "send them again" not in office.get("/today").text, "the email that came back is told of once"
    sees(office.get("/renewals/remind?list=owing"), "Send 6 reminders", f"{NO_EMAIL}: We have no email", f"{BOUNCES}: An email came back")
    check = sees(sees(office.get("/today"), "6 people have not renewed").follow("Remind them"), "Send 6 reminders", REMINDER)
    sees(check.submit("Send 6"), "6 reminders leave at")
    sees(sees(check.submit("Send 6"), "6 reminders leave at").submit("Undo"), "no reminder goes to 6 people")
    office.advance("31m")
    assert not office.letters(AVERY, REMINDER)
    sees(office.person(BOUNCES).follow("Correct name").submit("Correct", email="back@home.example", reason=WHY), "saved")
    wait_until("the new link", lambda: [letter for letter in office.relay.letters() if letter.to == "back@home.example"])
    held = office.get("/renewals").follow("Remind 8 people").submit("Send 6 reminders")
    office.advance("31m")
    assert office.link(AVERY, REMINDER) and len(office.letters(AVERY, REMINDER)) == 1
    sees(held.submit("Undo"), "have already left")
    sees(office.get("/renewals/remind?list=owing"), "requested within the last seven days")
    assert "Remind them" not in office.get("/today").text
    office.get("/today").follow("Correct").submit("Correct", email=email_of(NO_EMAIL), reason=WHY)
    wait_until("the first link", lambda: office.letters(NO_EMAIL, REMINDER))


def check_renewal_by_hand(office):
    page = office.person(AVERY)
    payment = page.follow("Enter a payment")
    assert sees(payment.submit("Save", amount="25 or so"), "Please enter an amount", status=422).fields("Save")["amount"] == ["25 or so"]
    sees(page.follow("Enter a payment").submit("Save", on=office.due), "in the future", status=422)
    payment, old_tab = page.follow("Enter a payment"), page.follow("Enter a payment")
    for said in "They owe nothing more", "We did nothing twice":
        sees(payment.submit("Save", reference="1042"), "$25 paid", said)
    sees(old_tab.submit("Save", amount="10"), "Entered a payment", status=422)
    sees(office.person(AVERY).follow("Enter a payment").submit("Save", amount="25"), "may be on record already", "$25, paid on", status=422)
    sees(office.get(f"/people/{office.id_of(AVERY)}/transfer"), "The $25 that they paid here", "Their membership stays here")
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
    removing = sees(renewed.follow("Remove the payment"), "$25, paid on", f"The renewal due December 31, {office.year} depends on this", "They will owe $25",
                    "only for a slip", "their deadline stays as it was")
    reopened = sees(removing.submit("Remove", reason=WHY), "$25 to pay", "We removed the payment of $25 on")
    assert reopened.text.count("because a payment that it needed no longer counted") == 2, "in a note, and in the history"
    sees(sees(office.get("/today"), "has a renewal that is open again").follow("has a renewal"), AVERY)
    waived = sees(sees(reopened.follow("Waive: Fee"), "Amount forgiven $25").submit("Waive it", reason=WHY), "Up to date", f"Robin Example: {WHY}")
    assert "open again" not in office.get("/today").text
    undone = sees(sees(waived.follow("Undo the waiver"), "They will owe $25").submit("Undo", reason=WHY), "$25 to pay")
    sees(undone.follow("Enter a payment").submit("Save", amount="2500"), "$2500 is far more than the $25 that they owe", "Yes, they paid", status=422)
    short = sees(undone.follow("Enter a payment").submit("Save", amount="10"), "They still owe $15")
    assert short.follow("Enter a payment").fields("Save")["amount"] == ["15"]
    short.follow("Remove the payment").submit("Remove", reason=WHY)
    sees(undone.follow("Enter a payment").submit("Save", reference="1" * 25), "at most 24", status=422)
    over = sees(undone.follow("Enter a payment").submit("Save", amount="30", reference="1043"), "This completes their renewal", "a credit of $5")
    sees(over.follow("Remove the payment").submit("Remove", reason=WHY), "$25 to pay")


def check_own_renewal(office):
    link = office.link(BLAKE)
    page = sees(stranger(office).get(link), BLAKE, "0 of 15", "0 of 12", "$25 to pay", "What only we can confirm")
    hours = page.follow("Add hours")
    days = {"from": f"{office.year}-02-01", "until": f"{office.year}-09-01"}
    supervision = {"topic": "Reflective supervision", "amount": "12", **days}
    for wrong, said in [({"amount": "-1"}, "a number of hours"), ({"from": "2001-01-01"}, "before the period that counts"),
                        ({"until": office.due}, "in the future"), ({"amount": "30", "until": ""}, "more hours than fit"),
                        ({"supervisor": email_of(MENTOR)}, "does not look like a name"), ({"supervisor": MENTOR, "supervisor_email": "rowan"}, "such as name@"), ({"supervisor": BLAKE}, "your own name")]:
        kept = sees(hours.submit("Save", **supervision | wrong), said, status=422).fields("Save")
        assert all(kept[name] == [value] for name, value in (supervision | wrong).items()), kept
    words = {"title": "Play & <repair>", "presenter": "Example Institute", "format": "TRAINING_SERIES", "description": "Four\nevenings"}
    sees(hours.submit("Save", topic="Training", amount="2", **days, title="x" * 161), "too long", status=422)
    edit = sees(hours.submit("Save", topic="Training", amount="2", **days, **words), "2 of 15", words["title"], "Institute Format: A series").follow("Change")
    assert all(edit.fields("Save")[name] == [value] for name, value in (words | days | {"topic": "Training", "amount": "2"}).items()), edit.fields("Save")
    edited = sees(edit.submit("Save", amount="2.5", title="Play and repair", presenter=""), "2.5 of 15", "Play and repair", "Four evenings")
    assert "Institute" not in edited.text and edited.text.count("Remove") == 1, edited
    sees(edited.submit("Remove"), "removed")
    sees(edit.submit("Save"), "removed after you opened this page", status=422)
    sees(page.member.get(link), "0 of 15")
    for _ in range(2):
        sees(hours.submit("Save", topic="Training", amount="7", **days), "7 of 15")
    for topic, amount in ("Training", "7"), ("diversity", "1"):
        asked = sees(page.follow("Add hours").submit("Save", topic=topic, amount=amount, **days), "already have hours", "Training, 7 hours", status=422)
        for _ in range(2):
            counted = sees(asked.submit("Save", topic=topic, other_hours=all_boxes(asked)["other_hours"]))
    assert counted.text.count("Remove") == 3, counted.text
    hours.submit("Save", **supervision, supervisor="Dr. " + MENTOR, supervisor_email=email_of(MENTOR))
    office.system.wait_quiet()
    page = sees(page.member.get(link).follow("Change: " + MENTOR).submit("Save", frequency="monthly"), "15 of 15", "12 of 12", "How often: monthly")
    sees(page.submit("Send my renewal", truth="yes"), "sign the Code of Ethics", "statement on sanctions", status=422)
    for _ in range(2):
        sees(page.submit("Send my renewal", **all_boxes(page)), "We have your renewal")
    sees(office.get("/today"), f"{AVERY} has sent everything but membership or payment")
    sees(office.get("/renewals").follow("Confirm payments and memberships"), BLAKE)


def check_lists_of_facts(office):
    day = f"{office.year}-10-02"
    lists = {"memberships": [["Name", "Member through"], [BLAKE, office.due], [CASEY, office.due]],
             "payments": [["Name", "Amount", "Date"], [BLAKE, "$25.00", day], [AVERY, "25", day], ["No One", "25", day]],
             "hours": [["Name", "Title", "Kind", "Hours", "Date"], *([CASEY, title, "Training", "2", day] for title in ("A\n" + "é" * 99, "B"))]}
    for kind, rows in lists.items():
        trial = sees(office.trial(*rows, kind=kind), f"For the record of {rows[1][0]} ({email_of(rows[1][0])})")
        if kind == "payments":
            trial = answer(sees(trial, f"was removed from the record of {AVERY}"), "Try again", {3: "take"})
            trial = trial.submit("Try again", **{field.attributes["name"]: "4" for field in trial.all("input") if field.attributes.get("type") == "checkbox"})
        sees(trial.submit("Import 2 rows"), "2 rows imported")
        sees(office.trial(*rows, kind=kind), "0 ready", "already on record")
    office.system.wait_quiet()
    page = sees(office.person(CASEY), "4 of 15 hours", "A " + "é" * 79 + " Training")
    sees(stranger(office).get(office.link(BLAKE)), "Your endorsement is up to date")
    entry = page.named("a", "Remove the hours").attributes["href"].partition("=")[2]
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
    portal.post(cloud_event("1", "person.name.changed", f"person/{office.id_of(CASEY)}", displayName=CASEY))
    form = office.person(CASEY).follow("Record a sanction")
    page = sees(sees(form.submit("Record"), status=422).submit("Record", reason=WHY), "Sanctioned since")
    sees(stranger(office).get(office.link(CASEY)), "nothing to renew here")
    sees(page.follow("Undo the sanction").submit("Undo", reason=WHY), "Active since February 28, 2019")
    wait_until("two outcomes", lambda: sum("staff.acted" in outcome["type"] for outcome in portal.outcomes()) == 2)


def check_applications_are_found(office):
    HttpPortal(office.system, "late").post(registration(office, "SC-77", office.id_of(CASEY), ASSOCIATION))
    assert sees(office.search("SC-77"), CASEY).path.endswith("/applications/SC-77")
    assert "/applications/SC-77" in office.search(CASEY).html


def check_a_repaired_record_is_back(office):
    """Intake starts while the record is damaged, and the repair leaves no stamp."""
    key = office.system.redis("KEYS", f"*:a:person:{office.id_of(BLAKE)}").strip()
    office.system.redis("HSET", key, "head", "damaged")
    office.system.kill("intake.0")
    wait_until("intake", lambda: "may be damaged" in office.search(BLAKE).text)
    wait_until("its dead letter", lambda: office.system.doors.ctl("dead", "list"))
    office.system.doors.ctl("dead", "repair", "--all")
    assert "/people/" in office.search(BLAKE).path


def check_joining_and_undoing_an_import(office):
    trial = sees(office.trial(HEADINGS, office.row("R. Married", "ECFA", email_of(MENTOR))), "this email address, but not this name")
    joined = sees(answer(trial, "Import what", {2: "new"}), "1 row imported")
    imported = sees(office.trial(HEADINGS, office.row("Kai Sample"), office.row("Lane Sample")).submit("Import"), "2 rows imported")
    ended = office.id_of("R. Married")
    compare = office.get(f"/people/{office.id_of(MENTOR)}/join?other={ended}")
    office.join(compare, stays=office.id_of(MENTOR), reason=WHY)
    wait_until("both endorsements", lambda: "Early Childhood Family Associate" in office.get(f"/people/{ended}").text)
    assert "/people/" in office.search(email_of(MENTOR)).path
    office.person("Kai Sample").follow("Enter a payment").submit("Save")
    sees(imported.follow("Undo").submit("Undo the import", reason=WHY), "undone for Lane Sample", "Kai Sample: This entry was changed")
    sees(joined.follow("Undo").submit("Undo the import", reason=WHY), f"{MENTOR}: This record was joined")
    sees(joined.follow("Release").submit("Release the import"), f"is released for {MENTOR}")


def check_more_time(office):
    form = office.get("/renewals").submit("Give more time", person=[office.id_of(JOSE), office.id_of(MENTOR)])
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
    office.advance("31m")
    own = sees(stranger(office).get(office.link(name, "leave")), "Make your endorsement active again")
    sees(own.submit("Send my request", **all_boxes(own)), "We have what you sent")
    form = sees(sam.get(page.path).follow("Undo the reinstatement request"), "We withdraw it")
    sees(form.submit("Undo", reason=WHY), "On leave since", "Request for reinstatement Missing")
    sees(page.follow("Enter a reinstatement").submit("Save", ethics="yes"), "Reinstatement was requested")
    page.follow("Enter hours").submit("Save", topic="diversity", amount="1", on=f"{office.year}-03-02")
    page.follow("Enter a membership").submit("Save", until=office.due)
    office.system.wait_quiet()
    office.advance("31m")
    back = sees(sam.get(page.path), "Active since")
    back = sees(back.follow("Remove the hours").submit("Remove", reason=WHY), "They stay reinstated as of October", "Active since")
    form = sees(back.follow("Undo the reinstatement"), "they need a new request")
    undone = sees(form.submit("Undo", reason=WHY), "On leave since", "March 31", "Reinstatement withdrawn.", "Request for reinstatement Missing")
    assert "Undo the reinstatement" not in undone.text
    office.advance("31m")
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
    visitor, ada_id, ben_id = stranger(office), office.id_of(ada), office.id_of(ben)

    def registry():
        return visitor.get(f"/registry/{ASSOCIATION}?q=Notreal")

    def shows(*phrases):
        def is_shown():
            found = registry()
            return ben in found.text and all(phrase in found.follow(ben).text for phrase in phrases)
        wait_until(f"{phrases} on the registry", is_shown)

    old_tab = office.person(ben).follow("Correct the due date")
    page = office.person(ben).follow("Correct the category").submit("Save", newCategory="FS-IMH", reason=WHY)
    assert old_tab.submit("Save", on=f"{office.year + 1}-12-31", reason=WHY).status == 422
    page = sees(page.follow("Correct the date").submit("Save", on="2018-03-04", reason=WHY), "Active since March 4, 2018")
    shows("Infant Family Specialist", "March 4, 2018")
    sees(office.trial(HEADINGS, office.row(ben)), "This endorsement was corrected here")
    page = sees(page.follow("Correct the due date").submit("Save", on=f"{office.year + 1}-12-31", reason=WHY), f"December 31, {office.year + 1}")
    office.advance("31m")
    undo = sees(page.follow("Undo the correction"), "After the Undo: Infant Family Associate", "endorsed on May 20, 2019, renewed through")
    page = undo.submit("Undo", reason=WHY)
    shows("Infant Family Associate", "May 20, 2019")
    office.advance("31m")
    wait_until("both due dates", lambda: len(office.letters(ben, "corrected the date")) == 2)
    page = sees(page.follow("Start an audit").submit("Start", reason=WHY), "An audit is open")
    office.advance("31m")
    page = page.follow("Undo the audit").submit("Undo", reason=WHY)
    office.advance("31m")
    wait_until("the audit's letters", lambda: len(office.letters(ben, "send records")) == 2)
    page = page.follow("Start an audit").submit("Start", reason=WHY).follow("Enter the result")
    page = sees(page, "No endorsement ends because of this").submit("Save", result="satisfied")
    office.advance("31m")
    page = sees(page.follow("Undo the result").submit("Undo", reason=WHY), "An audit is open")
    office.advance("31m")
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
    portal.post(registration(office, "SC-ADA", ada_id, ASSOCIATION))
    portal.post(registration(office, "SC-BEN", ben_id, ASSOCIATION))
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
    payment = sees(died.follow("Enter a payment"), "no renewal to pay for")
    sees(payment.submit("Save", amount="40", on=f"{office.year}-10-02"), "No renewal uses $40 of theirs", "Deceased since October 1")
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
    portal.post(registration(office, "VA-ADA", ada_id, "VAIMH"))
    ended = sees(page.follow("Record a resignation").submit("End", cause="ENDING_MOVE", reason=WHY), "Moved to another association since")
    office.advance("31m")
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
    sees(sees(sam.get("/staff/VAIMH/today"), "has been transferred here").follow("has been transferred"), ben)
    assert "been transferred" not in office.get("/today").text
    corrected = sees(arrived.follow("Correct the category").submit("Save", newCategory="FS-IMH", reason=WHY))
    assert figures_of(sam, "/staff/VAIMH/figures")["Moved here"] == 1, "a corrected category keeps its history"
    sees(corrected.follow("Undo the correction").submit("Undo", reason=WHY))
    sees(arrived.follow("Undo the transfer").submit("Undo", reason=WHY), "It is undone")
    office.system.wait_quiet()
    assert sam.get(f"/staff/VAIMH/people/{ben_id}").status == 404, "an undone transfer shows nothing either"
    assert not figures_of(sam, "/staff/VAIMH/figures").get("Moved here"), "an undone transfer counts nowhere"
    wait_until("the way back", lambda: "Active since May 20, 2019" in office.get(f"/people/{ben_id}").text)
    assert "recently transferred" not in office.get(f"/people/{ben_id}").text
    assert "been transferred" not in sam.get("/staff/VAIMH/today").text + office.get("/today").text

    portal.post(registration(office, "SC-NEW", "only-applies", ASSOCIATION))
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
    sees(today, "6 people have lapsed", "no renewal uses", "The same person has lapsed")  # The seventh is counted under their money.
    assert "about to lapse" not in today.text, today.text
    sees(today.follow("See who"), "6 people", CASEY, "Bring back")
    sees(today.follow("7 people have lapsed"), "7 people", CASEY, "Bring back")
    missed, now = (figures_of(office.robin, f"{BASE}/figures?year={year}") for year in (office.year, office.year + 1))
    assert (missed["Lapsed"], missed["Renewed"], now["Lapsed"]) == (8, 2, 0), (missed, now)
    assert missed["Going into the next year"] == now["Start of the year"]
    sees(office.get(f"/figures?year={office.year}"), "Renewal rate so far 17%", "Fees received $140")
    assert office.get(f"/figures/lapsed?year={office.year}&format=csv").html.count("\n") == 1 + 8
    sees(office.get(f"/renewals?list=lapsed-in&year={office.year}"), CASEY, "Bring back")
    sees(office.get(f"/renewals/extend?person={office.id_of(CASEY)}"), "This person has lapsed")
    sees(office.get("/figures/applied"), status=404)
    form = sees(office.person(CASEY).follow("Enter an application"), "a reinstatement may ask less")
    file = sees(form.submit("Open the file", category="FA-IMH"), "Enter what arrived", "a reinstatement may ask less")
    file = "/applications/" + file.path.split("/applications/")[1].split("/")[0]
    early = office.get(file + "/do/payment").submit("Save", kind="FEE_REGISTRATION", amountMinor="8", paidOn=f"{office.year}-02-03")
    sees(sees(early, "long before the application", status=422).submit("Save", **{"sure-paidOn": f"{office.year}-02-03"}))
    sees(office.get(file + "/do/membership").submit("Save", untilOn=office.due))
    mia = office.workspace.add("coordinator", "MI-AIMH")
    file = as_csv(HEADINGS, [*office.row("Lea Longgone")[:4], f"{office.year + 1}-12-31"])
    mia.get("/staff/MI-AIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    sees(mia.get("/staff/MI-AIMH/people").follow("Lea Longgone").follow("Record a leave").submit("Save", until=f"{office.year + 1}-02-20"))
    office.advance("35d")
    sees(office.workspace.add("coordinator", ASSOCIATION).get(BASE + "/today"), "6 people have lapsed", "The same person has lapsed")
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
    office.twofold = page.path


def a_return_names_nothing_that_was_given_up(office):
    mia, name = office.workspace.add("coordinator", "MI-AIMH"), "Jo Twofold"
    file = as_csv(HEADINGS, office.row(name), office.row(name, "ECFA"))
    mia.get("/staff/MI-AIMH/import").submit("Start", file=("list.csv", file)).submit("Import").follow("Release").submit("Release")
    page = mia.get("/staff/MI-AIMH/people").follow(name).follow("Record that they gave it up: Early").submit("End", reason=WHY)
    sees(page.follow("Record a leave").submit("Save", until=f"{office.year + 1}-05-31"), "The leave is recorded")
    office.advance("31m")
    link = sees(stranger(office).get(office.link(name, "leave")), "active again", "Infant Family Associate")
    assert "Early Childhood Family" not in link.text, link


def acts_are_about_the_endorsement_that_lapsed(office):
    path = office.twofold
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


def a_join_keeps_a_lapse_whichever_record_stays(office):
    def counted():
        return figures_of(office.robin, f"{BASE}/figures?year={office.year - 1}")

    office.year, office.due = office.year + 1, f"{office.year + 1}-12-31"
    before = counted()
    for place, old in enumerate((BOUNCES, FORMULA)):
        new = ("Rita Returning", "Tom Comeback")[place]
        office.endorse([*office.row(new)[:3], f"{office.year}-03-02", office.due])
        both = office.id_of(old), office.id_of(new)
        office.join(office.get(f"/people/{both[0]}/join?other={both[1]}"), stays=both[place], reason=WHY)
        assert counted() == before, (place, before, counted())
        sees(office.get(f"/people/{both[place]}"), f"Joined with another record of the same person. {office.robin.name}")


def a_check_from_a_leave_that_ran_out_has_a_way(office):
    lea = sees(office.workspace.add("coordinator", "MI-AIMH").get("/staff/MI-AIMH/people").follow("Lea Longgone"), "Their leave ran out on February 20")
    form = sees(lea.follow("Enter a payment"), "make the leave longer")
    day = f"{office.year}-02-15"
    asked = sees(form.submit("Save", amount="20", on=day), "may be for an earlier renewal", status=422)
    sees(asked.submit("Save", meant=[day]), "The payment is saved")


def own_pages_are_switched(office):
    sees(office.get("/more").follow("Applicants' pages"), "Off", "Set these first", "How to pay Not set")
    switch_on_own_pages(office.robin, ASSOCIATION)
    sees(office.get("/more/association").submit("Save", phone="555-0142"), "Saved")
    sees(sees(office.get("/more/own-pages"), "Your email or phone Set").submit("Turn the pages off"), "pages are off", "Set these first")
    sees(office.get("/record"), "Turned the applicants' pages on", "Turned the applicants' pages off")


CHECKS = [check for name, check in globals().items() if name.startswith("check_")]

if __name__ == "__main__":
    with golden_office("season") as opened:
        opened.play(*CHECKS, endings_and_corrections, today_names_the_dates_of_those_who_owe,
                    a_return_names_nothing_that_was_given_up, hold_two_endorsements, lapses_are_told_and_counted,
                    acts_are_about_the_endorsement_that_lapsed, a_late_membership_is_asked_about,
                    a_join_keeps_a_lapse_whichever_record_stays, a_check_from_a_leave_that_ran_out_has_a_way,
                    own_pages_are_switched)
