#!/usr/bin/python3
"""Applications and reviews in the workspace, by plain HTTP: the hold, each act, and what bad input gets."""
import contextlib
import csv
import io
import os
import pathlib
import re
import subprocess
import zipfile

import wrong_entries
from applications_house import MASS, VIRGINIA
from owners import Owners
from renewal_office import figures_of, sees
from golden_house import golden_house
from review_scenes import REASON, decide, outside
from uploads import MOST, pdf, stored, upload

LIST = f"/staff/{MASS}/applications"
WORDS = "Please name <b>one</b> more colleague, such as Zephyrine."
REMARK = "Often late, and slow to call parents back."


def a_decision_is_held_undone_and_corrected(house, robin):
    case = house.submitted("Noor Example", against=True)
    sees(robin.get(f"/staff/{MASS}/today"), "Noor Example needs a reviewer", "1 rater does not recommend")
    sees(robin.get(case.url), "Does not recommend", "(raters differ)", *(rater.name for rater in case.raters))
    before = outside(house, case)
    form = robin.get(case.url + "/decision")
    sees(form.submit("Continue", decision="more", words=WORDS, until="2020-01-01"), WORDS, "after today", status=422)
    sees(form.submit("Continue", decision="approve", reason=REASON), "Confirm that you have read", status=422)
    check = decide(robin, case, "approve", read="yes")
    colleagues = decide(house.workspace.add("coordinator", MASS, name="Sam Sample"), case, "defer", words=WORDS)
    sees(check.submit("Record it"), "Robin Example recorded: Approve")
    held = sees(check.submit("Record it"), "Robin Example recorded: Approve")
    assert held.text.count("recorded a decision") == 1
    sees(colleagues.submit("Record it"), "Robin Example", WORDS, status=422)
    house.pass_time("20m")
    assert outside(house, case) == before
    sees(held.submit("Undo"), "Undone.")
    sees(check.submit("Record it"), "already sent this form")
    house.pass_time()
    assert outside(house, case) == before

    check = decide(robin, case, "more", words=WORDS, about="training-question", until=house.office.day(9))
    sees(check.submit("Change something"), "Record a decision", WORDS)
    held = check.submit("Record it")
    house.pass_time()
    assert house.letter(case.email, WORDS) in check.text, (house.letter(case.email, WORDS), check.text)
    sees(check, "Please answer by")
    golden, = house.office.told(f"application/{case.id}", "application.information.requested")
    assert (golden["decidedBy"], golden["reasons"], golden["answerBy"]) == ("coordinator", ["training-question"], house.office.day(9))
    sees(held.submit("Undo"), "nothing to undo", status=422)

    correction = sees(robin.get(case.url).follow("Correct the decision"), "Please disregard")
    sees(correction.submit("Take it back", reason="Wrong file."), "Take the decision back")
    house.pass_time()
    house.letter(case.email, "Please disregard")
    decide(robin, case, "approve", read="yes").submit("Record it")
    house.pass_time()
    house.until("the registry", lambda: outside(house, case)[-1])
    sees(robin.get(case.url), "was asked for more information", "was endorsed", WORDS, REASON)
    sees(robin.get(f"{LIST}?event=endorsed&year={house.office.today().year}"), "Noor Example")
    assert house.system.doors.run("decision", "explain", case.id) == 0
    robin.get(case.url + "/correction").submit("Take it back", reason="Wrong again.")
    house.pass_time()
    house.until("off the registry", lambda: not outside(house, case)[-1])
    return case


def reviewers_decide_unless_they_differ(house):
    case = house.submitted("Wren Instance", VIRGINIA)
    vale = house.workspace.add("coordinator", VIRGINIA, name="Vale Sample")
    kai, umber = (house.workspace.add("reviewer", VIRGINIA, name=name) for name in ("Kai Template", "Umber Specimen"))
    rater = house.workspace.add("reviewer", VIRGINIA, name="Also Rater", email=case.raters[0].email)
    page = vale.get(case.url + "/reviewers")
    sees(page.submit("Assign", reviewer=rater.person), "Has a part in this application", status=422)
    sees(page.submit("Assign", reviewer=[kai.person, umber.person]), "Assigned.")
    house.letter(kai.email, "/staff")
    assert rater.get(case.review_url).status == kai.get(case.url).status == 404
    sees(vale.get(case.url + "/decision"), "the reviewers decide")

    saved = sees(kai.get(case.review_url).submit("Save for later", why="Half a thought"), "You saved a draft")
    assert "Half a thought" not in vale.get(case.url).text
    form = sees(saved.follow("Continue"), "Half a thought")
    sees(form.submit("Send my review", decision="defer"), "Choose what it is about", "Recommends", status=422)
    sees(form.submit("Send my review", decision="approve", why="Steady work."), "Your review is in")
    old_tab = umber.get(case.review_url)
    assert "Steady work." not in old_tab.text and "Kai Template" not in old_tab.text
    before = outside(house, case)
    held = sees(old_tab.submit("Send my review", decision="approve", why="Agreed."), "Your review settles")
    assert outside(house, case) == before
    form = sees(held.submit("Undo"), "Undone.", "Agreed.")
    assert outside(house, case) == before
    sees(form.submit("Send my review", decision="defer", about="work-question", words="Please add a year.").follow("Change it"), "Steady work.")
    today = sees(vale.get(f"/staff/{VIRGINIA}/today"), "Wren Instance waits for your decision", "The reviewers differ")
    form = sees(today.follow("Decide"), "Umber Specimen advises: Defer").fields("Continue")
    assert (form["about"], form["words"]) == (["work-question"], ["Please add a year."]), form

    sees(umber.get(case.review_url).submit("Hand the file back"), "No file waits for you")
    sees(vale.get(case.url), "Umber Specimen handed the file back.")
    sees(old_tab.submit("Send my review", decision="approve", why="Late words"), "not with you now", "Late words")
    sees(vale.get(f"/staff/{VIRGINIA}/today"), "Wren Instance needs a reviewer")
    page = sees(vale.get(case.url + "/reviewers"), "Umber Specimen knows the applicant, and handed this file back.")
    asked = sees(page.submit("Assign", reviewer=umber.person), "To assign them anyway", status=422)
    assert "waits for your review" not in umber.get("/staff").text
    sees(asked.submit("Assign", reviewer=umber.person, **{f"anyway-{umber.person}": "yes"}), "Assigned.")
    now = house.office.now()
    house.pass_time(f"{23 * 60 + 40 - now.hour * 60 - now.minute}m")  # the hold ends after midnight
    umber.sign_in()
    umber.get(case.review_url).submit("Send my review", decision="approve")
    recorded_on = house.office.day()
    house.pass_time("12h")
    assert (house.read(case)["state"], house.read(case)["decidedOn"]) == ("endorsed", recorded_on)
    return case


def a_decision_waits_for_everyone_who_was_asked(house):
    """Two reviews are enough in Virginia, and three reviewers are asked."""
    case, today = house.submitted("Eli Instance", VIRGINIA), f"/staff/{VIRGINIA}/today"
    vale = house.workspace.add("coordinator", VIRGINIA, name="Val Sample")
    rita, rue, ron = (house.workspace.add("reviewer", VIRGINIA, name=f"{name} Template") for name in ("Rita", "Rue", "Ron"))
    vale.get(case.url + "/reviewers").submit("Assign", reviewer=[rita.person, rue.person, ron.person])
    ron.get(case.review_url).submit("Save for later", decision="defer", why="Halfway, with doubts.")
    for reviewer in rita, rue:
        sees(reviewer.get(case.review_url).submit("Send my review", decision="approve", why=f"Fine, says {reviewer.name}."), "Your review is in")
    house.pass_time()
    assert house.read(case)["state"] == "under-review" and case.name not in vale.get(today).text
    sees(vale.get(case.url), "Waits for: Ron Template", "Go on without the other reviews")

    house.pass_time("21d")
    vale.sign_in(), rita.sign_in(), ron.sign_in()
    form = sees(vale.get(today), f"Go on without the other reviews for {case.name}?").follow("Go on")
    sees(form, "Ron Template, whose review is due by")
    sees(form.submit("Continue", decision="defer", words="Not yet.", reason="My own view."), "the reviewers decide", status=422)
    form.submit("Continue", decision="approve", reason="Ron is away.").submit("Record it")
    house.pass_time()
    house.letter(ron.email, "no longer waits for your review")
    page = sees(ron.get(f"/staff/{VIRGINIA}/reviews").follow("Open your draft"), "Endorsed", "before your review came in", "Halfway, with doubts.")
    assert "Fine, says" not in page.text and case.raters[0].name not in page.text
    page = sees(rita.get(case.review_url), "Endorsed", "Fine, says Rita")
    assert "Halfway" not in page.text and "says Rue" not in page.text
    assert house.workspace.add("reviewer", VIRGINIA, name="Never Asked").get(case.review_url).status == 404


def a_request_has_the_reviewers_words(house):
    case = house.submitted("Ira Placeholder", VIRGINIA, remark=REMARK)
    vale = house.workspace.add("coordinator", VIRGINIA, name="Vera Sample")
    kai, umber = (house.workspace.add("reviewer", VIRGINIA, name=name) for name in ("Lane Template", "Oak Specimen"))
    vale.get(case.url + "/reviewers").submit("Assign", reviewer=[kai.person, umber.person])
    form = sees(kai.get(case.review_url), "The applicant reads these words")
    asks = {"decision": "more", "about": "training-question", "why": "Quillfeather, for staff."}
    sees(form.submit("Send my review", **asks), "Write what the applicant should do", status=422)
    sees(form.submit("Send my review", **asks, words=f"We hear: {REMARK.upper()}"), "repeats what a rater wrote", status=422)
    sees(form.submit("Send my review", **asks, words="Please send the titles, Zephyrine."), "Your review is in")
    umber.get(case.review_url).submit("Send my review", decision="more", words="Words that were undone.").submit("Undo")
    umber.get(case.review_url).submit("Send my review", **asks | {"about": ["references-question", "another-reason"]}, words="Please name one more rater.")
    person = next(link for link in vale.get(case.url).all("a") if "/people/" in link.attributes["href"]).attributes["href"]
    assert "the titles" not in sees(vale.get(person + "/download/file?format=json")).html
    house.pass_time()
    letter = house.letter(case.email, "Please send the titles, Zephyrine.")
    assert "Please name one more rater." in letter and "questions about training" in letter, letter
    assert not any(words in letter for words in ("not enough", "did not show", "Quillfeather", "undone", "Lane", "something else")), letter
    copy = vale.get(person + "/download/file?format=json").html
    assert "the titles" in copy and "one more rater" in copy and "undone" not in copy and "Quillfeather" not in copy, copy
    return case, vale, kai


def a_request_does_not_stall(house, case, vale, kai):
    today = f"/staff/{VIRGINIA}/today"
    assert case.name not in vale.get(today).text
    house.pass_time("30d")
    vale.sign_in(), kai.sign_in()
    sees(vale.get(today), f"{case.name} has waited long")
    sees(vale.get(case.url).submit("Save the note", note="I called."), "Waits for: The applicant")
    assert "The applicant. Also" not in vale.get(case.url).text
    vale.get(case.url + "/do/training").submit("Save", topic="TRAINING_DEI", hoursHundredths="2", completedOn=house.office.day(-1))
    sees(vale.get(case.url), "Something was entered since we asked", "Send back to review")
    sees(vale.get(today), f"{case.name} has something new").follow("Send back").submit("Submit it")
    page = sees(kai.get(case.review_url), "Your earlier review", "Please send the titles, Zephyrine.")
    assert "one more rater" in page.text and "Words that were undone" not in page.text, "only what the applicant was told"
    page = sees(vale.get(case.url + "/enter").follow("Correct the category"), "It is too late", "Withdraw the application")
    assert "The right endorsement" not in page.text


def a_request_that_reached_no_one(house, robin):
    case = house.submitted("Una Unlisted", has_address=False)
    decide(robin, case, "more", words=WORDS).submit("Record it")
    for _ in range(3):  # the hold, and the courier's two waits for an address
        house.pass_time()
    sees(robin.get(f"/staff/{MASS}/today"), "Una Unlisted did not get our email")
    sees(robin.get(case.url).submit("Send a reminder"), "0 of 1 can go ahead", "no reminder can go out")
    sees(robin.get(case.url).submit("Save the note", note="I called."), "Waits for: The applicant")


def what_is_missing_comes_first(robin, draft):
    table, folded = robin.get(draft.url).html.partition('id="requirements"')[2].split("<details")[:2]
    assert table.rindex(">Missing<") < table.index(">Met<") and ">Met<" in folded and ">Missing<" not in folded
    assert "Nothing yet" not in folded and ">0" not in folded, folded


def an_expiry_is_told_before_and_after(house, robin):
    case = house.draft("Tam Fixture")
    house.system.wait_quiet()
    figures_of(robin, f"/staff/{MASS}/figures")
    for days, words in ((50, "a rater who is running"), (15, "a rater whose link"), (295 - case.registered_ago, "about to expire"),
                        (7, " expired")):
        house.pass_time(f"{days}d")
        robin.sign_in()
        link = next(link for link in sees(robin.get(f"/staff/{MASS}/today"), words).all("a") if words in link.text)
        listed = sees(robin.get(link.attributes["href"]), case.name)
        assert listed.html.count('<th scope="row">') == int(link.text.split()[0]), link.text


def lists_and_bulk_acts(house, robin, submitted):
    case = house.draft("=Siobhán <i>O’Specimen</i>")
    registration = next(event["data"] for event in case.opening() if ".application.registered." in event["type"])
    work = {"sector": "SECTOR_HOME_VISITING", "discipline": "social-work"}
    house.office.tell(case.event("application.registered", registration | work))
    assert work.items() <= house.read(case).items()
    sees(robin.get(case.url), "Sector: Home visiting", "Discipline: social work")
    page = sees(robin.get(LIST), case.name, f"{case.raters[0].name}, rater")
    assert "Noor Example" not in sees(page.submit("Show", name="noor exampel", waits="rater"), "No application matches").text
    assert case.name not in sees(page.submit("Show", name="example noor"), "Noor Example").text
    assert "waits=me" in sees(page.submit("Show", waits="me"), "1 application.").path
    sees(robin.get(LIST + "?stage=%3Cb%3E&page=99999999999999999999&endorsement=" + "x" * 900), "No application matches")
    rows = list(csv.reader(io.StringIO(page.follow("As CSV").body.decode("utf-8-sig"))))
    assert len(rows) == 3 and not any(cell.startswith("=") for row in rows for cell in row), rows
    assert sorted(row[10:12] for row in rows) == [["", ""], ["Home visiting", "social work"], ["Sector", "Discipline"]], rows
    assert b"<f>" not in zipfile.ZipFile(io.BytesIO(page.follow("Download").body)).read("xl/worksheets/sheet1.xml")

    both = [case.id, submitted.id]
    sees(page.submit("Send a reminder"), "Check the box", status=422)
    check = sees(page.submit("Send a reminder", file=both), "1 of 2 can go ahead", "anyone we can remind")
    sees(check.submit("Send in 30 minutes").submit("Undo"), "1 of 1 went through")
    sees(check.submit("Send in 30 minutes"), "0 of 1 went through", "sent this form before")
    check = robin.get(LIST).submit("Send a reminder", file=both)
    for _ in range(2):
        sees(check.submit("Send in 30 minutes"), "1 of 1 went through")
    link = house.link_of(case.raters[0].email)
    assert len(house.letters(case.raters[0].email)) == 1
    house.pass_time()
    house.until("the reminder", lambda: len(house.letters(case.raters[0].email, link)) == 2)
    sees(page.submit("Send a reminder", file=case.id), "last seven days")

    lane = house.workspace.add("reviewer", MASS, name="Lane Pattern")
    check = page.submit("Assign a reviewer", file=both).submit("Continue", reviewer=lane.person)
    sees(sees(check, "1 of 2 can go to Lane Pattern").submit("Assign Lane").submit("Undo"), "1 of 1 went through")
    sees(robin.get(submitted.url + "/reviewers").submit("Assign", reviewer=lane.person).submit("Unassign"), "No one is")
    house.letter(lane.email, "no longer waits for your review")
    robin.get(submitted.url + "/reviewers").submit("Assign", reviewer=lane.person)
    house.system.doors.ctl("staff", "end", lane.email, "--role", "reviewer", "--association", MASS, "--reason", "Moved")
    sees(robin.get(f"/staff/{MASS}/today"), "is not one of your reviewers now")
    return case


def raters_and_exceptions(house, robin, draft, submitted):
    page = sees(robin.get(draft.url + "/raters").submit("Send the link again"), "link again.")
    form = page.follow("Correct the address")
    sees(form.submit("Save and send", email="no address"), "Email address", status=422)
    page = sees(form.submit("Save and send", email="right@office.example"), "right@office.example")
    house.link_of("right@office.example")
    new = {"name": "Pat Fixture", "email": "pat@office.example", "role": "RATER_SUPERVISOR"}
    page = sees(page.follow("Replace").submit("Ask the new rater", **new), "Pat Fixture", "No longer asked")
    sees(page.follow("Add a rater").submit("Ask this rater", **new), "already been asked", status=422)
    house.link_of("pat@office.example")

    page = robin.get(submitted.url + "/raters").follow("Replace").submit("Ask the new rater", reason=REASON, **new)
    sees(robin.get(submitted.url + "/decision"), "Missing: Reference ratings", "Some requirements are not met")
    sees(robin.get(submitted.url), "Does not count")
    sees(page.submit("Count it again").follow("Vet").submit("Save"), "Vetted a rater")
    house.system.wait_quiet()
    sees(robin.get(submitted.url + "/raters"), "Vetted: approved")
    sees(robin.get(submitted.url + "/decision"), "All requirements are met")

    page = robin.get(draft.url).follow("Waive a requirement").submit("Waive it", requirement="ratings", reason=REASON)
    sees(robin.get(draft.url), "Waived", REASON)
    assert "ratings" not in house.read(draft)["missing"] and REASON not in str(outside(house, draft))
    page = sees(page.submit("Undo"), "no exceptions")
    until = house.read(draft)["waiting"]["until"]
    page = page.follow("Give more time").submit("Give more time", untilOn=house.office.day(400), reason=REASON)
    assert house.read(draft)["waiting"]["until"] == house.office.day(400)
    page = sees(page, "More time", REASON).submit("Undo and tell")
    assert house.read(draft)["waiting"]["until"] == until
    page = sees(page.follow("Correct: Training").submit("Take it out", reason=REASON), "Taken out", REASON)
    page = sees(page.follow("Correct an entry").submit("Put it back"), "Put an entry back.")
    form = page.follow("Record a refund")
    sees(form.submit("Save", amountMinor="5", untilOn=house.office.day(9), reason=REASON), "latest date for “Day of the refund”", status=422)
    page = sees(page.follow("Record a refund").submit("Save", amountMinor="5", reason=REASON), "Refunded: $5, as of")
    page = sees(page.follow("Undo the refund").submit("Undo", reason=REASON), "Took back a refund.")
    assert "Refunded:" not in page.html
    sees(page.follow("Correct: Payment").submit("Take it out", reason=REASON), "Took out a payment.")
    page = sees(robin.get(draft.url + "/do/withdraw").submit("Withdraw it", reason=REASON), "was withdrawn")
    page = sees(page.follow("Reopen").submit("Reopen it", reason=REASON), "Reopened")
    sees(page.submit("Save the note", note=WORDS), "wrote a note", WORDS)
    house.system.wait_quiet()
    heard = [golden["type"] for golden in house.office.told(f"application/{draft.id}", "staff.acted")]
    assert "org.endorse.application.exception.granted.v1" in heard, heard


def what_is_short_reads_as_short(house, draft):
    house.office.tell(*draft.submission())
    story = subprocess.check_output([house.system.doors.endorsectl, "--state", house.system.state, "show", draft.id], text=True)
    line = next(line for line in story.splitlines() if "was submitted" in line)
    assert "incomplete" in line and "accepted" not in line, line
    for requirement in house.read(draft)["requirements"]:
        assert requirement["text"].startswith("Still missing") != requirement["met"], requirement


def a_paper_file_is_corrected_and_reopened(robin, page, day):
    def correct(**fields):
        return robin.get(page.path).follow("Correct the category").submit("Save", reason=REASON, **fields)

    sees(correct(untilOn=day(9)), "latest date for “Day the application arrived”", status=422)
    asked = sees(correct(untilOn=day(-100), returning="yes"), "What this day changes", status=422)
    sees(wrong_entries.agrees(asked, "Save"), "Before, it was an application as Infant Family Associate")
    form = robin.get(page.path).follow("Correct the category")
    assert f'value="{day(-100)}"' in form.html and 'value="yes" checked' in form.html, form.html
    file = page.path.removesuffix("/enter")
    asked = robin.post(file + "/do/category", category="FA-IMH", untilOn=day(-120), reason=REASON)
    sees(wrong_entries.agrees(asked, "Save"), "Before, it was a reinstatement")
    closed = robin.get(file + "/do/withdraw").submit("Withdraw it", reason=REASON)
    other = robin.get(LIST).follow("Enter an application").submit("Open the file", name="José Ejemplo", email="jose@home.example", category="FA-IMH")
    asked = sees(closed.follow("Reopen").submit("Reopen it", reason=REASON), "already have an open application", status=422)
    sees(asked.submit("Reopen it", second="yes"), "Reopened")
    sees(robin.get(other.path.removesuffix("/enter") + "/do/withdraw").submit("Withdraw it", reason=REASON), "was withdrawn")


def an_application_on_paper(house, robin):
    day = house.office.day
    form = robin.get(LIST).follow("Enter an application")
    fields = {"name": "José Ejemplo", "email": "jose@home.example", "category": "FA-IMH", "registeredOn": day(-120)}
    assert "José Ejemplo" in sees(form.submit("Open the file", **fields | {"category": ""}), "Endorsement", status=422).html
    page = sees(form.submit("Open the file", **fields), "Enter what arrived", "No entries yet")
    assert form.submit("Open the file", **fields).path == page.path
    a_paper_file_is_corrected_and_reopened(robin, page, day)
    sees(robin.get(f"/staff/{MASS}/today"), "José Ejemplo is not submitted yet", "we do not remind the applicant")
    sees(page.follow("Submit").submit("Submit it"), "not met on that day: ", "Reference ratings", status=422)
    sees(page.follow("Payment").submit("Save", kind="FEE_PROCESSING", amountMinor="1e3"), "enter an amount", status=422)
    rating = {"recommended": "yes", "endorsedCategory": "MHS-IMH"}
    for what, entered in [
            ("Payment", {"kind": "FEE_REGISTRATION", "amountMinor": "$199.99", "sure-amountMinor": "199.99"}),
            ("Payment", {"kind": "FEE_PROCESSING", "amountMinor": "500", "sure-amountMinor": "500"}),
            ("Membership", {"untilOn": day(300)}), ("Residence", {"region": "ma"}), ("Code of Ethics", {}), ("Agreement", {}),
            ("Degree", {"level": "EDUCATION_MASTER", "field": "Éarly Childhood!", "completedOn": day(-2000)}),
            ("Transcript", {"official": "yes"}),
            ("Work", {"role": "Home visitor", "kind": "WORK_KIND_UNSPECIFIED", "paid": "yes", "fromOn": day(-1500),
                      "hoursPerWeek": "40"}),
            ("Training", {"topic": "TRAINING_DEI", "hoursHundredths": "40.5", "completedOn": day(-30)}),
            ("Reflective supervision", {"name": "Tatum Fixture", "providerCategory": "MHM_C-IMH", "hoursHundredths": "28",
                                        "fromOn": day(-600), "untilOn": day(-100)}),
            ("Rating on paper", {"name": "Jody Pattern", "role": "RATER_SUPERVISOR", **rating}),
            ("Rating on paper", {"name": "Tatum Fixture", "role": "RATER_RSC_PROVIDER", **rating}),
            ("Rating on paper", {"name": "Reese Instance", "role": "RATER_TEACHER", **rating})]:
        sees(robin.get(page.path).follow(what).submit("Save", **entered), "Entered")
    house.system.wait_quiet()
    page = sees(robin.get(page.path), "$199.99", "40.5 hours", "Éarly Childhood!", "With Tatum Fixture")
    assert "Missing" not in page.text, page.text
    sees(robin.get(f"/staff/{MASS}/today"), "José Ejemplo can be submitted")
    story = sees(page.follow("Submit").submit("Submit it"), "It needs a reviewer").text
    assert story.index("submitted the application") < story.index("The rating of Jody Pattern came in"), "newest first"
    house.letter("jose@home.example", "We received")


def each_sees_only_their_own(house, robin, ours, theirs):
    robin.association, robin.role = MASS, "coordinator"
    with contextlib.closing(Owners(house.system)) as owners:
        assert "no such view" in owners.ask(robin, "FILES_ASKED", "intake", {"view": "lists"}).text
        assert '"until" is missing' in owners.ask(robin, "FILES_ASKED", "intake", {"view": "book", "from": 0, "to": 99999}).text
        assert "no such part" in owners.ask(robin, "FILE_ASKED", f"intake/application/{ours.id}", {"part": "logs"}).text
    nothing = robin.get(f"{LIST}/nothing")
    for path in (theirs.url, f"{LIST}/{theirs.id}", f"{LIST}/{theirs.id}/decision", f"{ours.url}/do/nothing",
                 f"{ours.url}/do/address?item=12", f"{ours.url}/do/paper", f"/staff/{MASS}/paper?person={theirs.person}"):
        page = robin.get(path)
        assert (page.status, page.text) == (404, nothing.text), page
    assert robin.post(f"/staff/{MASS}/applications-chosen", act="remind", file=theirs.id, confirmed="yes").status == 404
    auditor = house.workspace.add("auditor", MASS, name="Ira Specimen")
    for path in (LIST, ours.url, ours.url + "/raters", ours.url + "/exceptions", ours.url + "/reviewers"):
        main = sees(auditor.get(path), "Noor Example").html.partition("<main")[2].partition("</main")[0]
        assert main.count("<button") == (path == LIST) and "/do/" not in main, path
    sees(robin.get(f"/staff/{MASS}/record"), "Read the ratings")
    applicant = house.workspace.add("coordinator", MASS, name="Noor Example", email=ours.email)
    assert "recommend" not in sees(applicant.get(ours.url), "your own application", status=403).text
    assert "recommend" not in sees(applicant.get(LIST), "Noor Example").text


def a_portal_sends_documents(house, robin, case):
    portal, owner, content = house.office.door, f"applications/{case.id}", pdf("Zephyrine", MOST)
    url = f"/v1/{owner}/documents"
    for _ in range(2):  # the second is a repeat
        answer = upload(portal, owner, "d-1", content, "C:\\scans\\Zephyrine Núñez.exe")
        assert (answer.json["name"], answer.json["size"], answer.json["official"]) == ("Zephyrine Núñez.exe", MOST, False), answer
    file, = stored(house.system.state)
    for refused, status, words in (
            (upload(portal, owner, "d-1"), 422, "document-conflict"), (upload(portal, owner, "d-2", b""), 400, "multipart"),
            (upload(portal, owner, "d-2", b"<html>"), 415, "PDF, JPEG"), (upload(portal, owner, "d-2", b"\0\0\0\x18ftypheic"), 415, "HEIC"),
            (upload(portal, owner, "d-2", content + b"."), 413, "8 MB"), (upload(portal, owner, "d-2", content * 2), 413, "8 MiB"),
            (upload(portal, owner, "d-2", query="kind=poem"), 400, "kind"), (upload(portal, "applications/none", "d-2"), 404, "not-found"),
            (upload(portal, owner, "d-2", query="kind=DOCUMENT_OTHER&entryId=none"), 422, "document-entry"),
            (upload(portal, owner, "d-2", query="kind=DOCUMENT_OTHER&entryId=a+b"), 400, "entryId")):
        assert house.golden.answer("upload", refused).status == status and words.encode() in refused.body, refused
    house.office.tell(house.office.event("application.transcript.received", f"application/{case.id}", entryId="edu-1", official=True,
                                         documentId="d-1"))
    house.until("the mark", lambda: [row for row in portal.get(url).json["documents"] if row["official"] and row["entryId"] == "edu-1"])
    assert portal.send(url + "/d-1/remove", {}).json["documents"][0]["removed"] and portal.get(url + "/d-1").status == 404
    assert not portal.send(url + "/d-1/restore", {}).json["documents"][0]["removed"]
    got = portal.get(url + "/d-1")
    assert got.body == content and "sandbox" in got.headers.get_all("Content-Security-Policy")
    assert re.fullmatch("attachment; .*N%C3%BA%C3%B1ez.pdf", got.headers["Content-Disposition"]), got.headers
    sealed = file.read_bytes()
    file.write_bytes(sealed[:40 + 24 + 65536 + 17])  # ends with a whole piece
    assert portal.get(url + "/d-1").json["reason"] == "file-lost"
    file.write_bytes(sealed)
    sees(robin.get(case.url + "/documents"), "1 download.")


def staff_keep_documents(house, robin, case):
    state, url, photo = house.system.state, case.url + "/documents", ("Zephyrine.jpg", b"\xff\xd8\xff Zephyrine")
    form, before = robin.get(case.url).follow("Add or remove a document"), stored(state)
    sent = {"kind": "DOCUMENT_TRANSCRIPT", "entry": "edu-1"}
    kept = sees(form.submit("Save the document", file=("notes.txt", b"Notes"), **sent), "must be a PDF", status=422)
    assert kept.fields("Save the document")["entry"] == ["edu-1"]
    sees(form.submit("Save the document", file=("scan.pdf", pdf(size=2 * MOST)), **sent), "larger than 8 MB", status=422)
    sees(form.submit("Save the document", file=photo, kind="DOCUMENT_LICENSE", official="yes"), "the degree that", "file again", status=422)
    folders = list(pathlib.Path(state, "documents").iterdir())
    for folder in folders:  # a disk that takes nothing
        folder.rename(f"{folder}.away")
    sees(form.submit("Save the document", file=photo, **sent), "could not save the file", status=422)
    for folder in folders:
        os.rename(f"{folder}.away", folder)
    house.system.wait_quiet()
    robin.post(case.url, note="A note since the form was drawn.")
    for _ in range(2):
        page = sees(form.submit("Save the document", file=photo, **sent), "Zephyrine.jpg Unofficial", "by Robin Example")
    file, = stored(state) - before
    assert page.follow("Zephyrine.jpg").body == photo[1]
    sees(page.submit("Mark as official: Zephyrine.jpg"), "on file as official")
    house.until("the mark", lambda: "Zephyrine.jpg Official" in robin.get(case.url).text)
    sees(robin.get(url), "1 download.")
    sees(robin.get(f"/staff/{MASS}/record"), "Added a document", "Downloaded a document")
    auditor = house.workspace.add("auditor", MASS, name="Uma Specimen")
    assert "/documents/" not in sees(auditor.get(url), "Zephyrine.jpg").html
    sees(robin.get(url).submit("Remove: Zephyrine.jpg").submit("Undo"), "The document is back")
    proof = robin.get(f"/staff/{MASS}/people/{case.person}/documents")
    sees(proof.submit("Save the document", file=("Hours.pdf", pdf()), kind="DOCUMENT_CERTIFICATE"), "Hours.pdf")
    copy = str(house.system.doors.ctl("people", "export", case.person, "--association", MASS))
    assert "Zephyrine.jpg" in copy and "Hours.pdf" in copy, copy
    sees(robin.get(url).submit("Remove: Zephyrine.jpg"), "delete it for good on")
    house.pass_time("31d")
    house.until("the file to go", lambda: not file.exists())


def documents(house, robin):
    cases = [house.draft(f"{name} Mockup") for name in ("Dara", "Emery")]
    a_portal_sends_documents(house, robin, cases[0])
    staff_keep_documents(house, robin, cases[1])


def words_are_stored_sealed(house):
    for path in pathlib.Path(house.system.state).rglob("*"):
        content = path.read_bytes() if path.is_file() else b""
        assert not any(word in content for word in (b"Zephyrine", b"Quillfeather", b"Half a thought")), path


def main():
    with golden_house("files") as house:
        theirs = house.play(reviewers_decide_unless_they_differ, house)
        house.play(a_decision_waits_for_everyone_who_was_asked, house)
        house.play(a_request_does_not_stall, house, *house.play(a_request_has_the_reviewers_words, house))
        robin = house.workspace.add("coordinator", MASS)
        submitted = house.play(a_decision_is_held_undone_and_corrected, house, robin)
        draft = house.play(lists_and_bulk_acts, house, robin, submitted)
        house.play(what_is_missing_comes_first, robin, draft)
        house.play(raters_and_exceptions, house, robin, draft, submitted)
        house.play(what_is_short_reads_as_short, house, draft)
        house.play(an_application_on_paper, house, robin)
        house.play(each_sees_only_their_own, house, robin, submitted, theirs)
        for case in theirs, submitted, draft:
            house.golden.ctl("show", case.id, any_order=True)
        house.play(a_request_that_reached_no_one, house, robin)
        house.play(an_expiry_is_told_before_and_after, house, robin)
        house.play(documents, house, robin)
        house.play(words_are_stored_sealed, house)


main()
