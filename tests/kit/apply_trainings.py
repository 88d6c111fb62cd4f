"""Trainings are entered once, and one sign-in leads to everything.  apply_golden_test.py runs this."""
import datetime
import io
import json

import openpyxl
from applicant import Applicant
from applications_house import MASS
from owners import MESSAGES, Owners
from renewal_office import sees
from uploads import MOST, pdf, stored

SHEET = """\tMy trainings
\tHoras\tTítulo\tFecha\tPresenter\tDescripción
\t1,5\tSleep, play, and feeding\t3/4/25\tQuince Hollow\t"Two lines,
and a ""quote\"\"\"

\t1:30\tSeparations\tMarch 4, 2025\t\t
\t2 hrs\tEquity at the door\t5 de agosto de 2024\t\t
\tsome\tToddlers\tlast spring\t\t
\t90 min\tSEPARATIONS!\t2025-03-04\t\t
\t3\tListening to babies\t2025-03-03\t\t
\t11\tTotal\t\t\t
"""


def paste(person, text):
    return person.get(person.url + "/entries?of=training").follow("from a spreadsheet").submit("Continue", text=text)


def send_file(person, content):
    return person.get(person.url + "/paste").submit("Read the file", file=("trainings.xlsx", content))


def workbook():
    """A sheet of supervision comes first.  The trainings have a title above them, two days each, and a total."""
    book, file = openpyxl.Workbook(), io.BytesIO()
    book.active.title = "Supervision"
    for row in ("Date", "Hours", "Supervisor"), ("2025-01-07", 1, "Sage Sample"):
        book.active.append(row)
    sheet = book.create_sheet("2024")
    for row in (("Name:", "Uma Example", "Date:", datetime.date(2025, 1, 2)), (), ("Name", "Training", "Start date", "End date", "CEUs", "Hours", "Cost"),
                ("Uma", "Tantrums", 45355, 45356, 0.6, 6, 40), ("Uma", "Weaning", datetime.date(2024, 5, 6), datetime.date(2024, 5, 6), 0.15, 1.5, 0),
                ("Uma", "Called off", 45400, 45400, 0.2, 2, 0), (None, "Total 2024", None, None, 0.95, 9.5, 40)):
        sheet.append(row)
    sheet["B6"].font = openpyxl.styles.Font(strike=True)
    sheet = book.create_sheet("2025")
    for row in ("Capacitación", "Fecha", "Créditos"), ("El apego", "4 de marzo de 2025", 0.3):
        sheet.append(row)
    book.save(file)
    return file.getvalue()


def asks(page, *phrases):
    assert "Add these trainings" not in page.text
    return sees(page, *phrases, status=422)


def a_sheet_is_asked_about_and_saved_once(pia):
    pia.add("training")
    page = asks(paste(pia, SHEET), "Which day is 3/4/25?", "April 3, 2025", "Topic of the rows", "Row 6: Please choose the topic",
                "Row 7: Please check the year and the day", "Row 7: Please enter a number", "repeats an earlier row", "in your application already",
                "looks like a total", "August 5, 2024 · 2 hours")
    page = page.submit("Check again", dates="month", topic="TRAINING_IMH", topic6="TRAINING_DEI", day7="1/2/2199", hours7="1")
    page = sees(asks(page, "Row 7: Is 2199 the right year? This date cannot be in the future").submit("Check again", day7="May 1, 2025"), "4 ready to add", "That is 6 hours")
    assert "room for" not in page.text and "Separations" not in pia.get(pia.url + "/entries?of=training").text
    form = page.fields("Add these")
    pia.send(page.path, form | {"row": form["row"][:2]})  # as if the rest had not been saved
    for _ in range(2):
        saved = sees(pia.send(page.path, form), "you have 9 of 30", "Quince Hollow", 'and a "quote"')
    assert saved.text.count("Remove :") == 5, "each row is saved once"
    saved.follow("Change: Toddlers").submit("Save", title="Toddlers at play")
    sees(paste(pia, "Toddlers\tMay 1, 2025\t1"), "in your application already")


def a_file_goes_the_same_way(uma):
    first = asks(send_file(uma, workbook()), "2 ready, 1 to check", "That is 7.5 hours", "only the sheet “2024”", "Row 3 has the headings",
                 "“Name”: not used", "“CEUs”: CEUs or credits", "Tantrums Row 4 · March 5, 2024 · 6 hours",
                 "Row 6: This row is hidden or crossed out", "looks like a total")
    assert 'role="alert"' not in first.html, "she has made no mistake"
    asks(first.submit("Change the columns").submit("Use these columns"), "2 ready, 1 to check", "only the sheet “2024”")
    sees(first.submit("Check again", skip6="yes").submit("Add these"), "you have 7.5 of 30")
    again = sees(send_file(uma, workbook()).submit("Check again", skip6="yes"), "Nothing new to add")
    assert again.text.count("in your application already") == 2
    units = asks(first.submit("Read “2025” instead"), "0 ready, 1 to check", "How long was “0.3 CEU”?")
    asks(uma.send(units.path, units.fields("Check again") | {"save": "yes"}), "how many hours your CEUs are")
    sees(units.submit("Check again", unit="1"), "That is 0.3 hours")
    sees(units.submit("Check again", unit="10").submit("Add these"), "you have 10.5 of 30")
    asks(paste(uma, "Title\tDate\tHours\nNaps\t2025-02-03\t0.2 CEUs\nBaths\t2025-02-04\t2"), "1 ready, 1 to check", "How long was “0.2 CEUs”?")
    sees(send_file(uma, "Título;Fecha;Horas\r\nEl sueño;13/2/2025;1,5\r\n".encode("utf-8-sig")), "El sueño Row 2 · February 13, 2025 · 1.5 hours")
    for content, words in ((b"", "choose your spreadsheet"), (pdf(), "cannot read this file"), (workbook()[:900], "cannot read this file"),
                           (pdf(size=MOST // 2), "larger than 2 MB"), (pdf(size=2 * MOST), "larger than 2 MB")):
        asks(send_file(uma, content), words)


def several_documents_go_at_once(uma):
    uma.add("education")
    page = uma.get(uma.url + "/documents")
    what = page.all("option")[1].attributes["value"]

    def send(*files):
        return page.submit("Save the document", what=what, **{"file[]": list(files)})

    pages = [(f"page{number}.pdf", pdf(f"Page {number}")) for number in range(3)]
    sees(send(*pages, ("notes.txt", b"Notes")), "none of the files, because of notes.txt", "not added a file yet", status=422)
    for words in "documents are saved", "already added these files":
        saved = sees(send(*pages), words, "Unofficial copy")
    assert saved.html.count("/document?item=") == 3 and all(saved.follow(name).body == content for name, content in pages)
    with uma.house.golden.looking_away():
        for number in range(5):
            sees(send((f"large{number}.pdf", pdf(f"Scan {number}", 7_900_000))))
        full = sees(send(("fits.pdf", pdf()), ("over.pdf", pdf(size=7_900_000))), "only the files before over.pdf", "There is room for", status=422)
        assert full.follow("fits.pdf").body == pdf()


def a_file_is_added_once(ivy):
    def send(*files, what="DOCUMENT_CERTIFICATE"):
        return ivy.get(ivy.url + "/documents").submit("Save the document", what=what, **{"file[]": list(files)})

    first, before = ("first.pdf", pdf("First")), stored(ivy.house.system.state)
    sees(send(first), "document is saved")
    [file] = stored(ivy.house.system.state) - before
    assert "renamed" not in sees(send(("renamed.pdf", first[1])), "You already added this file").text
    file.unlink()
    page = sees(send(first), "document is saved")
    assert page.follow("first.pdf").body == first[1], "a lost file is mended"
    sees(page.submit("Remove"), "Put it back")
    assert "Put it back" not in sees(send(first), "document is saved").text
    assert sees(send(first, ("second.pdf", pdf("Second"))), "We saved the new files").html.count("/document?item=") == 2
    assert sees(send(first, what="DOCUMENT_LICENSE"), "document is saved").html.count("/document?item=") == 3


def an_uploaded_transcript_only_waits(ivy, robin):
    ivy.add("education")
    sees(ivy.get(ivy.url + "/documents").follow("Ask the coordinator to check").submit("Send"))
    sees(ivy.get(ivy.url + "/documents").submit("Take my message back"))
    page = ivy.get(ivy.url + "/documents")
    transcript = {"what": page.all("option")[1].attributes["value"], "file": ("mine.pdf", pdf("Mine"))}
    page = sees(page.submit("Save the document", **transcript), "Waiting for the coordinator")
    assert "Take my message back" not in page.text and "Ask the coordinator" not in page.text
    robin.get(ivy.staff_url + "/documents").submit("Mark as official")
    sees(page.submit("Save the document", **transcript), "You already added this file", "Official copy is here")


def ceus_stand_in_for_hours(ivy):
    for heading, row in ("Hrs\tCEUs", "{}\t{}"), ("CEUs\tHrs", "{1}\t{0}"):
        text = (f"Date\tTitle\t{heading}\n2022\nJune 5-6, 2025\tNaps\t{row.format(2, 0.3)}\n7–8 de mayo de 2025\tBaths\t{row.format('', 0.4)}\n"
                f"2025-02-03\tMeals\t{row.format('-', 6)}\n2025-02-04\tWalks\t{row.format(1, '')}")
        page = asks(paste(ivy, text), "2 ready, 2 to check", "June 6, 2025 · 2 hours", "looks like a total", "How long was “0.4 CEU”?")
        asks(page.submit("Change the columns").submit("Use these columns"), "2 ready, 2 to check")
    page = asks(page.submit("Check again", unit="10"), "3 ready, 1 to check", "May 8, 2025 · 4 hours", "Row 5: These are many hours")
    sees(page.submit("Check again", hours5="6"), "4 ready to add", "That is 13 hours")


def a_second_application_must_wait(ivy):
    sees(ivy.get(ivy.home + "/start"), "cannot submit it until")


def columns_are_not_guessed(pia):
    page = asks(paste(pia, "1\tQuince Hollow\tCrying\t13/2/25\t90\n2\tQuince Hollow\tBiting\t3/2/25\t30"), "our best guess")
    sees(page.submit("Use these"), "2 ready to add")
    asks(page.submit("Use these", column=["unused", "title", "title", "day", "minutes"]), "used twice")
    sees(page.submit("Use these", column=["unused", "presenter", "title", "day", "minutes"]), "February 3, 2025 · 0.5 hours")
    asks(paste(pia, "Title,Date,Time\nCrying,2025-01-09,9:00"), "our best guess")
    page = asks(paste(pia, "Title,Date,Hours\nCrying,2025-01-09,1,5\nSeparations,2025-03-04,2\nLong,2025-01-08,90"),
                "Row 2: This row has more commas", "Row 3: You have a training like", "Row 4: Is 90 hours right?")
    page = asks(page.submit("Check again", sure4=["yes90"]), "1 ready")
    asks(page.submit("Check again", hours4="900"), "Row 4: Is 900 hours right?")
    for text, words in ((" ", "Please paste"), ("Title,Date,Hours", "no trainings below"), ('"Open,2025-01-09,1', "quotation"), ("Hello", "Each row"),
                        ("a,b,c\n" * 301, "too much for one time"), ("a" * 300001, "too much for one time")):
        asks(paste(pia, text), words)


def an_application_fills_up(pia):
    rows = [f"Session {number}\t2023-01-09\t1\tDEI" for number in range(197)]
    with pia.house.golden.looking_away():
        page = asks(paste(pia, "\n".join(["Course\tDate\tHours\tType"] + rows)), "has 195 left", "at least 2 of")
        sees(page.submit("Check again", skip2="yes", skip3="yes").submit("Add these"), "Session 196", "trainings are saved")


def another_application_takes_them(ada):
    """Ada is endorsed, and her first application has two trainings."""
    ada.start("Ada Example", "MHS-IMH")
    page = sees(ada.get(ada.url + "/entries?of=training"), "entered elsewhere: 2", "Add all")
    ada.add("training", title="Whose normal, again?")
    for _ in range(2):
        saved = sees(page.submit("Add all"), "entered elsewhere: 1", "Competencies named: 1", "another training on this day")
    assert saved.text.count("Línea <1>") == 1
    sees(saved.follow("Change: Listening").submit("Save", title="Listening", hoursHundredths="20"), "entered elsewhere: 1")


def a_renewal_takes_them(house, ada):
    house.pass_time("2d")
    today = house.office.today()
    yesterday = today - datetime.timedelta(days=1)
    ada.add("training", title="New this year", completedOn=str(today))
    ada.add("training", title="A long course", completedOn=str(yesterday), hoursHundredths="40")
    page = sees(ada.get(ada.home).follow("Count trainings"), "New this year", "with its first and last day")
    assert "Listening" not in page.text, "it is from before this renewal's time"
    for _ in range(2):
        assert "New this year" not in sees(page.submit("Add: New this year")).text
    renewal = ada.get(ada.home).follow("Renewal and hours")
    assert renewal.text.count("Remove : New this year") == 1
    sees(renewal.follow("Change").submit("Save", title="Renamed"), "Renamed")
    trainings = ada.url + "/entries?of=training"
    sees(ada.get(trainings).follow("Change: New this year").submit("Save", hoursHundredths="1.5"), "also corrected where you use it")
    for day, words in ("2020-01-06", "Which is right?"), (str(today), "Your entry is saved"):
        sees(ada.get(trainings).follow("Change: New this year").submit("Save", completedOn=day), words)
    sees(ada.get(renewal.path), "1.5 hours").follow("Change").submit("Save", amount="1")
    ada.get(trainings).follow("Change: New this year").submit("Save", competencies=["safe-visits"])
    sees(ada.get(ada.url + "/check"), "Which is right?", "other figures: 1 hour")
    assert "Which is right?" not in ada.get(trainings).follow("Change: New this year").submit("Save", hoursHundredths="1").text
    sees(ada.get(trainings).submit("Remove: New this year"), "stays among your hours").follow("Put it back").submit("Save")
    sees(renewal.follow("Add hours").submit("Save", topic="Training", amount="2", title="Only for renewal", **{"from": str(yesterday)}), "saved")
    sees(ada.get(ada.url + "/entries?of=training"), "entered elsewhere: 2", "Only for renewal")
    sees(renewal.follow("Proof for an audit"), "Add a document")


def the_home_page_tells_the_way(house, ada, robin):
    home = house.until("the registry", lambda: "Registry entry" in (page := ada.get(ada.home)).text and page)
    sees(sees(home, "next renewal is due on").follow("Registry entry"), "Ada Example")
    assert home.named("a", "My certificate").attributes["href"].endswith("/certificate.pdf")


def proof_reaches_the_coordinator(house, ada, robin):
    robin.get(ada.staff_url).follow("Ada Example").follow("Start an audit").submit("Start the audit", reason="A sample")
    house.pass_time()
    assert ada.home + "/documents" in house.letter(ada.email, "Please send records")
    assert "uploaded proof" not in robin.get(f"/staff/{MASS}").text
    ada.get(ada.home + "/documents").submit("Save the document", what="DOCUMENT_CERTIFICATE", file=("proof.pdf", pdf("Proof")))
    sees(sees(robin.get(f"/staff/{MASS}"), "Ada Example has uploaded proof").follow("Read the proof"), "proof.pdf")


def their_copy_is_the_one_that_staff_give(house, ada, pia, robin):
    person = robin.get(ada.staff_url).follow("Ada Example").path
    robin.get(ada.staff_url).submit("Save the note", note="Sage told me more by phone.")
    page = sees(ada.get(ada.home).follow("My data"), "erased")
    own = sees(page.submit("Download as data")).body
    whole = robin.get(person).follow("Download what").follow("Download as data").body
    assert json.loads(own)["person"] == json.loads(whole)["person"]
    for note in b"A sample", b"Sage told me":
        assert note in whole and note not in own, note
    assert b"It was 2025." in own and b"New this year" in own and b"Pia Example" not in own
    sees(page.submit("Download to read"), "holds about Ada Example", "proof.pdf")
    with house.golden.looking_away():
        sees(pia.get(pia.home + "/data").submit("Download to read"), "Session 196")


def intake_gives_no_one_elses_copy(house, ada, pia, robin):
    with house.golden.looking_away():
        hers, other = (robin.get(one.staff_url).named("a", name).attributes["href"].split("/")[-1]
                       for one, name in ((ada, "Ada Example"), (pia, "Pia Example")))
    owners = Owners(house.system)

    def word(asker, name, of, arguments):
        return owners.ask_as_applicant(MASS, asker, "PEOPLE_READ", "intake",
                                       {"view": "own-copy", "type": MESSAGES[name].type, "id": of, "arguments": arguments}).word

    for question in (("PEOPLE_READ", "", {"view": "held", "person": hers}), ("FILES_ASKED", "", {"person": hers, "stage": "any"}),
                     ("FILE_ASKED", ada.id, {"part": "held"}), ("DEEDS_ASKED", MASS, {"about": f"person/{hers}"})):
        assert (word(hers, *question), word(other, *question)) == ("ok", "denied"), question
    for question in (("FILE_ASKED", ada.id, {}), ("FILES_ASKED", "", {"stage": "any"}), ("TEAM_ASKED", "", {}),
                     ("DOCUMENTS_ASKED", "a", {"application": pia.id, "person": hers}),
                     ("TEXTS_ASKED", "", {"reason": f"sealed:{other}/{MASS}//" + "A" * 64})):
        assert word(hers, *question) == "denied", question
    assert owners.ask_as_applicant(MASS, other, "PEOPLE_READ", "intake", {"view": "held", "person": hers}).word == "not_found"
    owners.close()


def a_lapse_has_one_way_back(house, ada, robin):
    start = ada.home + "/start?category=FS-IMH"
    person = robin.get(ada.staff_url).follow("Ada Example")
    sees(person.follow("Correct the due date").submit("Save", on=str(house.office.today() - datetime.timedelta(days=1)), reason="Typo"), "corrected")
    house.pass_time("35d")
    house.until("the registry", lambda: "My certificate" not in ada.get(ada.home).text)
    home = sees(ada.get(ada.home), "Lapsed")
    assert home.follow("Renewal and hours").follow("Start your application").path == ada.home + "/start"
    ada.url = home.follow("Apply for reinstatement").submit("Apply for reinstatement").path
    sees(ada.get(ada.home), "already have an open application")
    with house.golden.looking_away():  # Which of her two applications offers a training follows from their drawn IDs.
        sees(paste(ada, "Title\tDate\tHours\tType\nLong ago\t2020-01-01\t1\tDEI"), "Adds nothing to a minimum")
    ada.get(ada.url + "/withdraw").submit("Withdraw my")
    with open(f"{house.rules}/{MASS}.conf", "a", encoding="utf-8") as file:
        file.write(f'edition "{house.office.today() + datetime.timedelta(days=2)}" {{\n  reinstate_ratings = 0 # assumed\n'
                   "  reinstate_fee = 25 # assumed\n}\n")
    house.system.doors.ctl("policy", "reload")
    house.pass_time("3d")
    assert "Apply for reinstatement" not in sees(ada.get(start), "without an application").text
    sees(ada.post(ada.home + "/start", category="FS-IMH", region="MA", way="return"), "Send my request")
    request = ada.get(ada.home).follow("Send a request")
    boxes = {box.attributes["name"]: box.attributes["value"] for box in request.all("input") if box.attributes["type"] == "checkbox"}
    request.submit("Send my request", **boxes)
    assert "Apply for reinstatement" not in sees(ada.get(start), "We have your request").text


def a_late_renewal_comes_before_a_reinstatement(house, robin, mia, waive_all_and_approve):
    """Mia is endorsed.  Her rules take a late renewal for some months, but off the registry."""
    due = house.office.today() + datetime.timedelta(days=3)
    with open(f"{house.rules}/{MASS}.conf", "a", encoding="utf-8") as file:
        file.write(f'edition "{due - datetime.timedelta(days=1)}" {{\n  grace_listed = false # assumed\n'
                   f"  grace_until = {due + datetime.timedelta(days=90):%m}-15 # assumed\n}}\n")
    house.system.doors.ctl("policy", "reload")
    robin.get(mia.staff_url).follow("Mia Example").follow("Correct the due date").submit("Save", on=str(due), reason="Typo")
    house.pass_time("40d")
    home = sees(mia.sign_in().get(mia.home), "Lapsed", "You can still renew late")
    assert "reinstatement" not in home.text
    sees(home.follow("Renew now"), "you can still renew through")
    house.pass_time("100d")
    mia.sign_in().start("Mia Example", "FS-IMH")
    robin.sign_in()
    waive_all_and_approve(house, robin, mia)
    home = house.until("her second endorsement", lambda: "Active" in (page := mia.get(mia.home)).text and page)
    assert "renew late" not in home.text, "the next renewal is the other endorsement's"


def run(house, ada, robin):
    pia = Applicant(house, "pia@home.example").sign_in()
    pia.start("Pia Example", "FS-IMH")
    house.play(a_sheet_is_asked_about_and_saved_once, pia)
    house.play(columns_are_not_guessed, pia)
    house.play(an_application_fills_up, pia)
    uma = Applicant(house, "uma@home.example").sign_in()
    uma.start("Uma Example", "FS-IMH")
    house.play(a_file_goes_the_same_way, uma)
    house.play(several_documents_go_at_once, uma)
    ivy = Applicant(house, "ivy@home.example").sign_in()
    assert "cannot submit it until" not in ivy.get(ivy.home + "/start").text
    ivy.start("Ivy Example", "FS-IMH")
    for scene in a_file_is_added_once, ceus_stand_in_for_hours, a_second_application_must_wait:
        house.play(scene, ivy)
    house.play(an_uploaded_transcript_only_waits, ivy, robin)
    house.play(another_application_takes_them, ada)
    house.play(a_renewal_takes_them, house, ada)
    house.play(the_home_page_tells_the_way, house, ada, robin)
    house.play(proof_reaches_the_coordinator, house, ada, robin)
    house.play(their_copy_is_the_one_that_staff_give, house, ada, pia, robin)
    house.play(intake_gives_no_one_elses_copy, house, ada, pia, robin)
    house.play(a_lapse_has_one_way_back, house, ada, robin)
