#!/usr/bin/python3
"""People apply by themselves, and the coordinator only confirms."""
import pathlib
import re

import apply_hours
import apply_trainings
import older_tabs
from applicant import ENTRIES, Applicant
from applications_house import MASS, VIRGINIA
from own_pages import switch_on_own_pages
from owners import Owners
from renewal_office import sees
from story import answer_form, application
from golden_house import golden_house
from uploads import MOST, pdf

RATERS = (("Sage Sample", "sage@work.example", "RATER_RSC_PROVIDER"), ("Pat Placeholder", "pat@work.example", "RATER_SUPERVISOR"),
          ("Cam Madeup", "cam@work.example", "RATER_COLLEAGUE"))


def refused(page, *phrases):
    return sees(page, *phrases, status=422)


def a_link_works_once(house):
    ada = Applicant(house, "Ada+mine@home.example")
    refused(ada.send(ada.home + "/sign-in", {"email": "ada@"}), "Please enter an email address")
    link = ada.link()
    assert "ada" not in link.lower().split("key=")[0] and "home.example" not in link
    sees(ada.get(link[:-3]), "not complete", status=404)
    sees(ada.get(link.replace(MASS, VIRGINIA)), status=404)
    sees(ada.get(link), "You are signing in as")
    assert ada.get(ada.home + "/start").path.endswith("/sign-in"), "opening the link signs no one in"
    sees(ada.enter(link), "Start an application", "Your full name")
    refused(Applicant(house, ada.email).enter(link), "has been used")
    stolen = Applicant(house, ada.email)
    stolen.cookies = dict(ada.cookies)
    sees(stolen.get(ada.home), "Welcome")
    typed = ada.get(ada.home + "/start")
    sees(typed.submit("Sign out"), "You are signed out")
    sees(typed.submit("Start my"), "You signed out after", status=401)
    assert stolen.get(ada.home).path.endswith("/sign-in"), "a copy of the cookie ends too"
    kept = sees(stolen.send(typed.path, typed.fields("Start my") | {"name": "Ada Kept"}), "sign in again", status=401)
    late = ada.link()
    house.pass_time("61m")
    refused(ada.enter(late), "more than an hour old")
    stolen.sign_in()
    assert 'value="Ada Kept"' in refused(kept.submit("Send it again"), "choose a category").html


def no_one_can_be_flooded(house):
    victim = Applicant(house, "victim@home.example")
    answers = [victim.send(victim.home + "/sign-in", {"email": victim.email}).status for _ in range(7)]
    assert answers == [200] * 5 + [422] * 2, answers
    tagged = [victim.send(victim.home + "/sign-in", {"email": f"victim+{number}@home.example"}).status for number in range(30)]
    assert tagged.count(200) == 23, tagged


def entries_are_kept_as_typed(ada, robin):
    form = ada.get(ada.url + "/entry?of=training")
    wrong = refused(form.submit("Save", **ENTRIES["training"] | {"hoursHundredths": "three", "completedOn": "2199-01-01",
                                                                 "description": "Línea <1>", "competencies": ["safe-visits"]}),
                    "Please enter a number of hours", "cannot be in the future")
    assert wrong.fields("Save")["competencies"] == ["safe-visits"] and wrong.fields("Save")["description"] == ["Línea <1>"]
    sent = wrong.fields("Save") | {"hoursHundredths": "1,5", "completedOn": "2025-02-02"}
    for _ in range(2):
        page = sees(ada.send(wrong.path, sent), "Your entry is saved", "1.5 hours", "28.5 more hours", "Counts")
    assert page.text.count("Línea <1>") == 1, "a form that is sent twice is saved once"
    edit = page.follow("Change")
    assert edit.fields("Save")["hoursHundredths"] == ["1.5"]
    page = sees(edit.submit("Save", hoursHundredths="30"), "30 hours", "Línea <1>")
    page = sees(page.submit("Remove"), "30 more hours", "Removed entries")
    sees(page.follow("Put it back").submit("Save"), "30 hours", "Línea <1>", "Counts")
    sees(ada.get(ada.url + "/competencies"), "Listening to babies", "Gap")
    refused(ada.add("work", untilOn="2010-01-01"), "before the first day")
    sees(ada.add("work", paid="no", title="Helper"), "Does not count", "Only paid work counts")
    sees(ada.add("education"), "Saved for the reviewers")
    sees(ada.add("work"), "Counts")
    sees(ada.add("training", topic="TRAINING_DEI", title="Whose normal?"), "all that the rules ask")
    twice = sees(ada.add("training", topic="TRAINING_DEI", title="Whose normal?"), "Entered twice?")
    sees(robin.get(ada.staff_url), "Something may be entered twice", "and both count")
    twice.submit("Remove: Whose normal?")
    sees(ada.add("rsc"), "Sage Sample", "Only the application says that the provider is endorsed", "With the coordinator")


def documents_are_their_own(ada, robin):
    page = ada.get(ada.url + "/documents")
    what = re.search(r'value="(of:\w+)"', page.html)[1]
    refused(page.submit("Save the document", what=what, file=("a.pdf", b"<html>")), "PDF, JPEG, or PNG")
    refused(page.submit("Save the document", what=what, file=("a.pdf", pdf(size=2 * MOST))), "take a screenshot")
    for _ in range(2):
        saved = sees(page.submit("Save the document", what=what, file=("mine.pdf", pdf("Mine"))), "Unofficial copy")
    assert saved.html.count("/document?item=") == 1 and saved.follow("mine.pdf").body == pdf("Mine")
    refused(saved.submit("Remove"), "only transcript")
    sees(robin.get(ada.staff_url), "check their transcripts")
    robin.get(ada.staff_url + "/do/answer?item=NOTICE_TRANSCRIPTS").submit("Send the answer", note="I will ask the school.")
    theirs = sees(robin.post(ada.staff_url + "/documents", file=("rating.pdf", pdf("Secret")), kind="DOCUMENT_OTHER"), "by the applicant")
    secret = theirs.named("a", "rating.pdf").attributes["href"].split("/")[-1]
    assert "rating.pdf" not in ada.get(ada.url + "/documents").text
    sees(ada.get(f"{ada.url}/document?item={secret}"), status=404)
    refused(ada.post(ada.url + "/documents", remove=secret), "cannot find that document")


def raters_stay_unseen(house, ada, robin):
    known = house.draft("Patricia Quince Placeholder")
    refused(ada.name_rater("Someone Else", "ADA+other@home.example"), "your own address")
    refused(ada.name_rater("Ada Example", "second@home.example"), "your own name")
    page = sees(ada.name_rater(*RATERS[0][:1], "gone@work.example", RATERS[0][2]), "did not arrive")
    sees(page.follow("Correct the address").submit("Save the correction", email=RATERS[0][1]), RATERS[0][1])
    page = sees(ada.name_rater("Patricia Placeholder", known.email, RATERS[1][2]), "Patricia Placeholder")
    assert "Quince" not in page.text and known.person not in page.html, "the record stays unseen"
    sees(robin.get(ada.staff_url), "Patricia Quince Placeholder, rater")
    sees(ada.name_rater("Patricia Placeholder", known.email, RATERS[1][2]), "already named")
    refused(ada.name_rater("Another Name", known.email.upper()), "already named")
    refused(ada.name_rater("patricia placeholder", "her.other@work.example"), "can rate only once")
    sees(ada.name_rater(*RATERS[2]), "Cam Madeup")
    sees(ada.get(house.link_of(RATERS[2][1])), "waived")
    refused(ada.post(ada.url + "/raters", item="4", waived="no"), "cannot take that back")
    refused(ada.post(ada.url + "/raters", item="4", remind="yes"), "three days")
    house.pass_time("3d")
    sees(ada.post(ada.url + "/raters", item="4", remind="yes"), "link again")
    house.until("the reminder", lambda: len(house.letters(RATERS[2][1], "/rate/")) > 1)
    page = sees(ada.get(ada.url), "one rater who is: Teacher, trainer, or consultant / Parent or client")
    sees(ada.get(ada.url + "/raters"), "Raters in all: 3 With your raters", "One of these: Teacher, trainer, or consultant Parent or client To do")
    assert "Program supervisor" not in page.text, "only what the named raters cannot bring is asked for"
    return [RATERS[0][1], known.email, RATERS[2][1]]


def their_word_sets_nothing(house, ada, robin):
    sees(ada.get(ada.url + "/fees"), "How to pay").submit("I have paid", note="By check\nnumber 7")
    sees(ada.get(ada.url).follow("Membership").submit("I am a member"), "Membership With the coordinator", "Fees With the coordinator")
    refused(ada.post(ada.url + "/check"), "still missing", "With the coordinator: a current membership", "With the coordinator: $15")
    for path, words in ("/fees", "To pay"), ("/message?topic=NOTICE_MEMBERSHIP", "Still needed"):
        assert words not in sees(ada.get(ada.url + path), "With the coordinator").text
    sees(robin.get(f"/staff/{MASS}"), "Ada Example is waiting for your confirmation")
    sees(robin.get(ada.staff_url), "says that they have paid", "number 7", "says that they are a member")
    sees(robin.get(ada.staff_url + "/do/answer?item=NOTICE_FEES").submit("Send the answer", note="No check has come."), "No check has come")
    house.pass_time("31m")
    assert ada.url in house.letter(ada.email, "our answer is in your application")
    sees(ada.get(ada.url + "/fees"), "The coordinator answered", "No check has come").submit("I have paid")
    form = robin.get(ada.staff_url + "/do/confirm-fees")
    for _ in range(2):
        form.submit("Yes, it has arrived")
    assert ada.get(ada.url + "/fees").text.count("Payment:") == 2, "one payment for each fee"
    house.pass_time("31m")
    for fee in "registration", "processing":
        assert f"for the {fee} fee. Paid" in " ".join(house.letter(ada.email, "as the receipt").split())
    robin.get(ada.staff_url + "/do/confirm-membership").submit("Yes, they are a member")
    house.until("the membership", lambda: "says that they" not in robin.get(ada.staff_url).text)
    assert ada.get(ada.url).text.count("With the coordinator") == 1, "only the provider is left"
    robin.get(ada.staff_url + "/do/confirm-membership").submit("Yes, they are a member", boughtOn="2035-03-01", untilOn="2036-12-31")
    house.until("the year that she paid ahead", lambda: "Through December 31, 2036" in robin.get(ada.staff_url).text)


def the_owner_takes_no_more_than_the_pages_send(house, ada, robin):
    person = robin.get(ada.staff_url).named("a", "Ada Example").attributes["href"].split("/")[-1]
    file, owners = f"intake/application/{ada.id}", Owners(house.system)
    for name, to, data, word in (
            ("FEE_PAID", file, {"paymentId": "p", "kind": "FEE_PROCESSING", "amountMinor": 1, "currency": "USD", "paidOn": "2026-01-01"}, "denied"),
            ("MEMBERSHIP_VERIFIED", f"intake/person/{person}", {"association": MASS, "untilOn": "2099-01-01"}, "denied"),
            ("TRANSCRIPT_RECEIVED", file, {"entryId": "e", "official": True}, "refused"),
            ("RATER_NAMED", file, {"raterId": "r", "role": "RATER_OTHER", "endorsed": True}, "refused"),
            ("APPLICATION_REGISTERED", file + "b", {"association": MASS, "personId": person, "category": "FA", "ageLine": "IMH",
                                                    "registeredOn": "2026-01-01"}, "refused"),
            ("RATER_REMINDED", file, {"raterId": "r"}, "refused"), ("NOTICE_GIVEN", file, {"topic": "NOTICE_FEES", "ends": True}, "ok")):
        reply = owners.send_as_applicant(MASS, person, name, to, data)
        assert reply.word == word, (name, reply)
    assert owners.send_as_applicant(MASS, "P-other", "APPLICATION_WITHDRAWN", file, {}).word == "refused"
    assert owners.send_as_applicant(VIRGINIA, person, "APPLICATION_WITHDRAWN", file, {}).word == "refused"
    assert owners.send_as_applicant(MASS, "P-other", "PERSON_ADDRESS_CHANGED", f"intake/person/{person}", {"email": "x@y.example"}).word == "refused"
    owners.close()


def others_see_nothing(house, ada):
    eve = Applicant(house, "eve@home.example").sign_in()
    eve.start("Eve Example", "FA-IMH")
    before = house.system.story(ada.id)
    sees(eve.get(ada.url), "not under this email address")
    sees(ada.send(ada.url + "/withdraw", eve.get(eve.url + "/withdraw").fields("Withdraw my")), status=403)
    sees(ada.send(ada.url + "/withdraw", ada.get(ada.url + "/withdraw").fields("Withdraw my"), headers={"Sec-Fetch-Site": "cross-site"}), status=403)
    assert house.system.story(ada.id) == before
    return eve


def a_portals_application_is_only_shown(house):
    case = house.draft("Noor Example")
    noor = Applicant(house, case.email).sign_in()
    noor.url = f"{noor.home}/applications/{case.id}"
    sees(noor.get(noor.url), "kept in the association's portal")
    sees(noor.add("training"), "nothing was saved")
    noor.post(noor.url + "/withdraw")
    assert house.read(case)["state"] == "registered"
    assert not noor.get(noor.home + "/details").html.count('name="name"')
    return noor


def two_people_share_an_address(house):
    for person in "Sam", "Sid":
        case = application(ord(person[1]), "portal")
        house.office.tell(*case.person_events(person, f"{person} Shared", "shared@home.example"),
                          case.event("membership.verified", {"association": MASS, "untilOn": "2036-12-31"}, f"person/{person}"))
    both = Applicant(house, "shared@home.example").sign_in()
    both.get(both.home + "/details")
    sees(both.post(both.home, person="Sid").follow("My details"), "Sid Shared")


def a_mistyped_address_has_a_way_back(house, twin, robin):
    stranger = Applicant(house, "twin@typo.example")
    twin.get(twin.home + "/details").submit("Email a link", email=stranger.email)
    sees(stranger.enter(house.until("the link", stranger.links).pop()), "Infant Family Associate")
    assert "if the new address has a mistake, please contact" in house.letter(twin.email, "Your email address was changed")
    robin.get(twin.staff_url).follow("Eve Example").follow("Correct name or email").submit("Correct", email=twin.email, reason="She mistyped it")
    sees(stranger.get(stranger.home), "You have no application")
    sees(twin.sign_in().page, "Infant Family Associate")


def a_replaced_rater_reads_that_no_answer_is_needed(house, twin, robin):
    twin.name_rater("Rex Madeup", "rex@old.example", waived="no")
    older = house.link_of("rex@old.example")
    robin.get(twin.staff_url + "/do/address?item=1").submit("Save", email="rex@work.example")
    newer = house.link_of("rex@work.example")
    sees(twin.get(older), "This link was replaced", status=404)
    twin.get(twin.url + "/raters").follow("Replace").submit("Ask this rater", name="Rue Madeup", email="rue@work.example", role="RATER_TEACHER", waived="no")
    house.system.wait_quiet()
    for link in older, newer:
        sees(twin.get(link), "This rating is no longer needed", "you do not need to do anything", status=404)


def a_draft_can_change(house, eve, robin):
    sees(eve.get(eve.url).follow("Change the category").submit("Save", category="FS-IMH"), "Infant Family Specialist")
    assert eve.post(eve.home + "/start", name="Eve Example", category="FS-IMH", region="MA").path == eve.url
    for address in "eve@typo.example", "eve@new.example":
        sees(eve.get(eve.home + "/details").submit("Email a link", email=address), "We are emailing a link")
    mistyped, link = (house.until("the link", lambda: eve.links(address)).pop() for address in ("eve@typo.example", "eve@new.example"))
    assert house.letters("eve@new.example", "You asked to change your email address")
    scanner, phone = Applicant(house, "scanner"), Applicant(house, "eve@new.example")
    sees(scanner.get(link), "Use your new address"), sees(eve.get(eve.home + "/details"), "We write to eve@home.example")
    click = phone.get(link).fields("Continue")
    for browser in phone, Applicant(house, phone.email):  # A second click leaves before the first one's cookie has come.
        sees(browser.send(eve.home + "/enter", click), "Infant Family Specialist")
    refused(scanner.get(mistyped), "This link no longer works")
    refused(scanner.enter(link), "This link has been used")
    eve.sign_in(phone.link())
    sees(robin.get(eve.staff_url), "eve@new.example")
    sees(Applicant(house, "eve@home.example").sign_in().page, "You have no application")
    twin = Applicant(house, "twin@home.example").sign_in()
    twin.start("Eve Example", "FA-IMH")
    sees(robin.get(twin.staff_url), "someone else on your list")
    with house.golden.looking_away():
        a_mistyped_address_has_a_way_back(house, twin, robin)
        a_replaced_rater_reads_that_no_answer_is_needed(house, twin, robin)
    sees(eve.get(eve.url + "?lang=es"), "Lo que necesita su solicitud", "horas")
    sees(eve.get(eve.url + "/withdraw?lang=en").submit("Withdraw my"), "Withdrawn")


def every_page(ada):
    for path in ("/entries?of=education /entries?of=work /entries?of=training /entries?of=rsc /competencies /documents /raters /sign /fees "
                 "/category /check /exam /competencies?item=safe-visits /message?topic=NOTICE_RATERS").split():
        ada.get(ada.url + path)
    ada.get(ada.url), ada.get(ada.home)


def mistakes_are_explained(house, robin):
    lou = Applicant(house, "lou@home.example").sign_in()
    lou.get(lou.home + "/details"), lou.post(lou.home + "/start", category="FS-X", region="Boston")
    lou.start("Lou Example", "MHS-IMH", region="")
    every_page(lou)
    for of in ENTRIES:
        lou.get(f"{lou.url}/entry?of={of}").submit("Save")
    for path in "/entry?of=poem", "/entry?of=work&item=none", "/entries", "/message?topic=NOTICE_ANSWER", "/rater?item=9":
        lou.get(lou.url + path)
    lou.add("work", hoursPerWeek="101", families="many", title="x" * 161, town="a\nb")
    lou.add("work", hoursPerWeek="100", kind="WORK_INTERNSHIP", supervisorName="Ada Example", untilOn="2016-01-04").follow("Change").submit("Save")
    lou.add("rsc", providerEmail="sage", providerCategory="X"), lou.add("rsc", providerName="Lou Example"), lou.add("rsc", providerEmail=lou.email)
    lou.add("rsc", providerName="Ada Example", providerEmail="ada@home.example", group="yes", aboutGivenRsc="yes").follow("Change").submit("Save", peer="yes")
    lou.add("training", completedOn="soon")
    apply_trainings.paste(lou, f"Title\tDate\tHours\n\t2025-01-09\t1\n{'x' * 161}\t2025-01-08\t1")
    lou.add("education", level="EDUCATION_LICENCE", licenseState="MA", licenseNumber="X-1")
    for fields in {}, {"ethics": "1999", "agreement": "own-pages-1"}:
        lou.post(lou.url + "/sign", **fields)
    for fields in {}, {"note": "Does Ada qualify?"}, {"ends": "yes"}:
        lou.post(lou.url + "/message", topic="NOTICE_SUPERVISION", **fields), lou.get(lou.url + "/message?topic=NOTICE_SUPERVISION")
    lou.post(lou.url + "/rater"), lou.post(lou.url + "/documents"), lou.post(lou.url)
    lou.name_rater("Ray Madeup", "ray@work.example", waived="no").follow("Replace").submit(
        "Ask this rater", name="Roy Madeup", email="roy@work.example", role="RATER_TEACHER", waived="no")
    lou.post(lou.url + "/raters", item="2", waived="yes")
    lou.post(lou.url + "/documents", what="DOCUMENT_OTHER", file=("Note.png", b"\x89PNG\r\n\x1a\n.")).submit("Remove")
    robin.post(lou.staff_url + "/do/payment", kind="FEE_PROCESSING", amountMinor="100", paidOn=house.office.day())
    advisor = house.workspace.add("advisor", MASS, name="Bo Adviceworth")
    robin.post(lou.staff_url + "/do/advisor", advisor=advisor.account)
    advisor.get(f"/staff/{MASS}/advising/{lou.id}").submit("Save my comments", on_work="Name the ages.", on_overall="A good start.")
    lou.post(lou.post(lou.home + "/start", name="Lou Example", category="FA-IMH").path + "/category", category="MHS-IMH")
    for fields in {"move": "yes", "email": "lou"}, {"move": "yes", "email": lou.email}, {"name": ""}, {"name": "Lou Renamed", "region": "ca-on"}:
        lou.post(lou.home + "/details", **fields)
    lou.get(lou.home + "/details?lang=es")
    every_page(lou)
    lou.get(lou.url + "/withdraw?lang=en").submit("Withdraw my")
    house.letter("roy@work.example", "application was withdrawn")
    assert not house.letters("ray@work.example", "application was withdrawn"), "he had been replaced"
    house.golden.ctl("show", lou.id, any_order=True)


def decide(house, robin, ada, **fields):
    sees(robin.get(ada.staff_url + "/decision").submit("Continue", **fields), ada.url).submit("Record it")
    house.pass_time()


def from_the_last_rating_to_the_registry(house, ada, robin, raters):
    page = ada.get(ada.url + "/sign")
    sees(page.submit("Sign", **dict(re.findall(r'name="(ethics|agreement)" value="([^"]+)', page.html))), "signature is saved")
    file = robin.get(ada.staff_url)
    file.follow("Confirm the provider").submit("Confirm", reason="On their registry")
    robin.get(ada.staff_url + "/documents").submit("Mark as official")
    degree = sees(ada.get(ada.url + "/entries?of=education").follow("Change"), "check the transcript again")
    degree.submit("Save", school="Other College")
    sees(robin.get(ada.staff_url), "check their transcripts", "needs a new look").follow("Add or remove a document").submit("Mark as official")
    robin.post(ada.staff_url + "/do/vet", item="2", vetted="yes")
    for address, rater in zip(raters, application(1, "portal").raters):
        answer_form(house.link_of(address), rater)
    assert "last rating" not in house.letter(ada.email, "a teacher"), "all have answered, and one role is still open"
    ada.name_rater("Tam Testname", "tam@work.example", "RATER_TEACHER")
    sees(ada.get(ada.url), "With your raters")
    answer_form(house.link_of("tam@work.example"), application(1, "portal").raters[0])
    assert ada.url in house.letter(ada.email, "to submit it")
    every_page(ada)
    sees(ada.get(ada.url + "/check").submit("Submit my application"), "Your application is submitted")
    sees(ada.add("training", title="Late"), "nothing was saved")
    assert "nothing was saved" not in ada.get(ada.url + "/fees").text
    ada.get(ada.url + "/check")
    decide(house, robin, ada, decision="more", about="training-question", words="Which year was it?", reason="Unclear")
    assert ada.url in house.letter(ada.email, "Which year was it?")
    page = sees(ada.get(ada.url), "More information needed", "Which year was it?")
    assert "Unclear" not in page.text
    sees(page.follow("Check and submit").submit("Submit my application", note="It was 2025."), "submitted")
    sees(robin.get(ada.staff_url), "answer to the request", "It was 2025.")
    decide(house, robin, ada, decision="approve", reason="Complete")
    sees(ada.get(ada.home), "My endorsements", "Active").follow("Renewal and hours")
    refused(ada.post(ada.home + "/start", category="FS-IMH", region="MA"), "hold this endorsement already")


def waive_all_and_approve(house, robin, ada):
    while missing := re.search(r'name="requirement"[^>]*value="([\w-]+)"|<option value="([\w-]+)"', robin.get(ada.staff_url + "/do/waive").html):
        sees(robin.post(ada.staff_url + "/do/waive", requirement=missing[1] or missing[2], reason="Invented"))
    sees(ada.post(ada.url + "/check"), "is submitted")
    decide(house, robin, ada, decision="approve", reason="Complete")


def an_exam_needs_no_portal(house, robin):
    mia = Applicant(house, "mia@home.example").sign_in()
    sees(mia.start("Mia Example", "MHM_P-IMH"), "Your category has an exam")
    assert "Your category has an exam" in house.letter(mia.email, "Thank you for registering")
    waive_all_and_approve(house, robin, mia)
    sees(robin.get(f"/staff/{MASS}"), "Mia Example needs a day for the exam, and you have no registrar")

    def enter(day, parts):
        return robin.get(mia.staff_url).follow("Enter the exam result").submit("Save", untilOn=day, requirement=parts, reason="Their letter")

    mia.get(mia.url), mia.get(mia.url + "/exam")
    refused(enter("2199-01-01", "both"))
    sees(enter("2035-01-05", "part-one"), "part one is passed, and part two is not passed")
    assert "did not receive" not in house.letter(mia.email, "not passed the exam")
    page = sees(mia.get(mia.url + "/exam"), "did not pass this time").submit("Send", note="I need a lift.", sitting="2035-01-06")
    assert page.fields("Send")["sitting"] == ["2035-01-06"], "her message has not emptied the other box"
    for sitting in "soon", "2035-01-06":
        refused(page.submit("Ask for a retake", sitting=sitting))
    page.submit("Ask for a retake", sitting=house.office.day(400), note="I need a ramp.")
    sees(robin.get(mia.staff_url), "writes about the exam", "I need a ramp. I would like to retake")
    refused(enter("2035-01-05", "both"), "take it back first")
    file = enter("2035-02-05", "part-two")
    house.until("the endorsement", lambda: "Active" in mia.get(mia.home).text)
    second = mia.post(mia.home + "/start", category="FA-IMH", region="MA").path
    refused(mia.post(second + "/category", category="MHM_P-IMH"), "hold this endorsement already")
    sees(file.follow("Take back the exam results").submit("Take them back", reason="Another Mia"), "Enter the exam result")
    assert "come off the registry" in house.letter(mia.email, "disregard your last exam result")
    house.until("its end", lambda: "Active" not in mia.get(mia.home).text)
    sees(enter("2035-01-05", "neither"), "part one is not passed")
    enter("2035-02-05", "both")
    house.until("the endorsement", lambda: "Active" in mia.get(mia.home).text)
    house.golden.ctl("show", mia.id, any_order=True)
    return mia


def people_in(house, applicant):
    return set(re.findall(r"\bP-\w+", str(house.system.doors.ctl("show", "intake/application/" + applicant.id))))


def the_erased_are_not_named(house):
    una = Applicant(house, "una@home.example").sign_in()
    una.start("Una Example", "FS-IMH")
    herself = people_in(house, una)
    una.name_rater("Rufus Kellow", "rufus.kellow@work.example")
    una.name_rater("Rhea Kellow", "rhea.kellow@work.example")
    una.add("rsc", providerName="Sol Kellow", providerEmail="sol.kellow@work.example")
    answer_form(house.link_of("rufus.kellow@work.example"), application(1, "portal").raters[0])
    for person in people_in(house, una) - herself:
        house.system.doors.ctl("people", "erase", person, "--association", MASS, "--reason", "Asked", "--yes")
    house.pass_time("31m")
    pages = [una.get(una.url + path) for path in ("/raters", "/check", "/rater?item=2&correct=yes", "/entries?of=rsc")]
    form = pages[-1].follow("Change")
    for page in (*pages, form, una.get(una.home + "/data").submit("Download to read")):
        assert page.status == 200 and "kellow" not in page.html.lower(), page
    assert "Correct the address" not in sees(pages[0], "Name erased", "Received", "Replace").text
    sees(form.submit("Save", hoursHundredths="31"), "Your entry is saved")
    refused(una.name_rater("Rhea Kellow", "rhea.kellow@work.example", item="2"), "cannot be named here")
    sees(una.name_rater("Nia Madeup", "nia@work.example", item="2"), "Nia Madeup")


def address_of(length):
    return f"{'a' * 64}@{'b' * 60}.{'c' * 60}.{'d' * (length - 195)}.example"


def entries_end_at_their_limits(house, kit):
    today, tomorrow = house.office.day(0), house.office.day(1)
    refused(kit.add("work", fromOn="1949-12-31", untilOn=tomorrow, hoursPerWeek="0", families="10001"))
    sees(kit.add("work", fromOn="1950-01-01", untilOn=today, families="0", title="x" * 160, description="Visits", agesServed="0 to 3",
                 **{"sure-fromOn": "1950-01-01"}))
    refused(kit.add("rsc", untilOn="2024-06-03", hoursHundredths="24.01"), "more hours than fit")
    refused(kit.add("rsc", providerEmail=address_of(255), hoursHundredths="0"))
    sees(kit.add("rsc", providerEmail=address_of(254), untilOn="2024-06-03", hoursHundredths=".29", frequency="Once"), "0.29 hours")
    sees(kit.add("training", competencies=["safe-visits"])).submit("Remove")
    form = kit.get(kit.url + "/paste")
    back = refused(form.submit("Continue", text="Listening to babies\t2025-03-03\t3"), "Do you want it back?")
    sees(back.submit("Check again", sure1="yes", topic="TRAINING_IMH").submit("Add these"), "Competencies named: 1")
    for rows in (["Title\tDate\tHours\tType\tPresenter\tDescription", "Early\t1949-12-31\t0\tDEI", "First\t1950-01-01\t60\tDEI",
                  f"Today\t{today}\t60.01\tDEI", f"Ahead\t{tomorrow}\t2080\tDEI", "Year\t2025-01-02\t2080.01\tDEI", "Title\tDate\tHours",
                  "Only a heading", f"{'x' * 160}\t2025-01-03\t1\tDEI\t{'y' * 160}\t{'*' * 2000}",
                  f"Wordy\t2025-01-04\t1\tDEI\t{'y' * 161}\t{'*' * 2001}", "Giving\t2025-01-05\t1\tProviding reflective supervision"],
                 ["One\t13/2/25\t1", "Two\t2/13/25\t1", "Three\t3/2/25\t1"],
                 ["One,2025-01-06,1,5", "Two,2025-01-07,2"], ["One\t2025-01-06"], ["x" * 41 + ",b,c", *["a,,c"] * 299], ["a" * 90000],
                 ["Title\tDate\tOther", "One\t2025-01-06\t2"]):
        refused(form.submit("Continue", text="\n".join(rows)))
    sees(form.submit("Continue", text="Title\tDate\tMinutes\nOne\t2/13/25\t45\nTwo\t3/2/25\t1:30"), "That is 2.25 hours")
    guessed = form.submit("Continue", text="Title\tDate\tHours\tPresenter / Agency\nSleep\t2025-01-06\t2\tQuill Institute")
    assert re.search(r'name="presenter\d+"[^>]* value="Quill Institute"', guessed.html), guessed


def requests_to_raters_run_out(house, kit):
    with house.golden.looking_away():
        for name in "Abe Bea Cal Dot Eli Fay Gus Hal Ivy Jon Kay".split():
            page = sees(kit.name_rater(f"{name} Madeup", f"{name.lower()}@raters.example"))
    assert "12 requests" not in page.text
    sees(kit.name_rater("Lee Madeup", "lee@raters.example"), "12 requests")
    refused(kit.name_rater("Max Madeup", "max@raters.example"), "12 requests")
    refused(kit.post(kit.url + "/category", category="FA-IMH"), "only the coordinator can change it")
    decline = house.link_of("abe@raters.example") + "/decline"
    abe = Applicant(house, "abe@raters.example")
    refused(abe.send(decline, {"do": "decline", "reason": "x" * 1001}))
    sees(abe.send(decline, {"do": "decline", "reason": "x" * 1000}))
    abe.get(decline), kit.get(kit.url + "/raters")


def hours_for_a_renewal_are_checked(house, mia):
    def shown(page):
        return house.golden.answer(page.path, page)

    form = shown(shown(mia.get(mia.home).follow("Renewal and hours")).follow("Add hours"))
    training, supervision = "Training", "Reflective supervision"
    right = {"topic": training, "amount": "24", "from": house.office.day(0)}
    longest = {"title": "x" * 160, "presenter": "y" * 160, "frequency": "w" * 100, "description": "*" * 2000}
    for wrong in ({"topic": "", "amount": "", "from": "", "until": "soon"}, {"from": "2020-01-06", "until": "2020-01-05"},
                  {"from": house.office.day(1), "until": house.office.day(1), "format": "TRAINING_SINGLE"},
                  {"amount": "24.01", "format": "TRAINING_SERIES"}, {name: text + "!" for name, text in longest.items()},
                  *({"topic": supervision, "amount": "1", "supervisor": name} for name in ("no.one@work.example", "Mia Example", "x" * 255))):
        refused(shown(form.submit("Save", **right | wrong)))
    saved = sees(shown(form.submit("Save", **right | longest, format="TRAINING_CONFERENCE")))
    shown(saved.follow("Change")), shown(saved.follow("Add hours").submit("Save", **right)), shown(mia.get(form.path + "?entry=none"))
    shown(saved.submit("Remove"))
    mia.start("Mia Example", "MHS-IMH")
    for hours in "24", "24.01", "2080", "2080.01":
        mia.add("training", title=f"Course of {hours}", completedOn=right["from"], hoursHundredths=hours, **{"sure-hoursHundredths": hours})
    sees(mia.get(mia.home + "/hours"), "Course of 2080")


def requests_end_at_their_limits(house):
    visitor, door = Applicant(house, ""), house.office.door
    for over in 0, 1:
        name = "x" * (120 + over)
        for path in f"/registry?name={name}", f"/registry/{MASS}?name={name}", f"/registry?name=xxx&page={20 + over}":
            assert visitor.get(path).status == (200, 400)[over], path
        with house.golden.looking_away():
            for query in f"cause={'x' * (64 + over)}", f"subject={'x' * (16 + over)}/one":
                assert door.get("/v1/outcomes?" + query).status == (200, 400)[over], query
        assert visitor.send("/renew", {"association": MASS, "email": address_of(254 + over)}).status == (200, 422)[over]
        door.send("/v1/events", [], **{"Content-Type": "application/cloudevents-batch+json", "Idempotency-Key": "x" * (255 + over)})
    for path in ("outcomes?subject=/one outcomes?subject=one outcomes?subject=person/.one outcomes?cause=a%20b outcomes?type=poem outcomes?after=-1 "
                 "outcomes?after=%00 applications?after=.one applications/.one/documents applications/one/documents/.one people/one/documents "
                 "people/one/documents?association=CoAIMH applications/one/ratings registry/Nowhere events?cursor=none sandbox/mail "
                 f"associations/CoAIMH/fit registry/{MASS}?category=X registry/{MASS}?line=X registry/{MASS}?status=X").split():
        assert door.get("/v1/" + path).status >= 400, path
    for path, body in (("events?dryRun=maybe", {}), ("sandbox/clock", {}), ("sandbox/clock", {"by": "1d", "to": "2040-01-01T00:00:00Z"}),
                       ("sandbox/clock", {"to": "2199-01-01T00:00:00Z"}), ("sandbox/applications/one/score", {}),
                       ("sandbox/applications/.one/score", {"passed": True})):
        assert door.send("/v1/" + path, body).status >= 400, path
    door.send("/v1/sandbox/clock", {"by": "1d"}, **{"Idempotency-Key": "once"})
    door.post(b""), door.post(b'[{}, {"id": ]', "application/cloudevents-batch+json")
    for path in "", "?credential=OIL0-oil0-0000", "?credential=0000-0000-000", "?credential=0000-0000-0000-0", "?credential=0000-0000-0000-x":
        visitor.get("/check" + path)
    visitor.get("/listing/none"), visitor.get("/watcher/none"), visitor.send("/check", {"file": "only-its-name.png"})


def the_pages_follow_the_rules(house, noor):
    rules = pathlib.Path(house.rules, f"{MASS}.conf")
    rules.write_text(rules.read_text().replace("  regions =", '  new_application_url = "https://portal.example/new" # assumed\n  regions =') +
                     f'edition "{house.office.day(2)}" {{\n' +
                     "".join(f"  {rule} # assumed\n" for rule in ("cohorts = true", "residents_only = true", "register_lead_days = 30")) + "}\n")
    house.system.doors.ctl("policy", "reload")
    house.pass_time("3d")
    joy = Applicant(house, "joy@home.example").sign_in()
    house.until("the rules", lambda: "in cohorts" in joy.get(joy.home + "/start").text)
    with house.golden.looking_away():  # The first page leaves out fees that come late.
        sees(joy.get(f"/association/{MASS}"), "live in the area", "place in a cohort")
        sees(joy.get(f"/association/{MASS}/find?ages=IMH&education="), "An address in the area", "A place in a cohort")
    joy.start("Joy Example", "FA-IMH")
    house.pass_time("1d")
    sees(joy.get(joy.url), "You can submit it from")
    noor.sign_in()
    house.until("the portal's address", lambda: 'href="https://portal.example/new"' in noor.get(noor.url).html)


def main():
    with golden_house("apply") as house:
        ada = Applicant(house, "ada@home.example")
        sees(ada.get(ada.home), "not taken here", status=404)
        robin = switch_on_own_pages(house.workspace, MASS)
        house.until("the pages", lambda: ada.get(ada.home).status == 200)
        ada.sign_in()
        house.play(a_link_works_once, house)
        house.play(no_one_can_be_flooded, house)
        sees(ada.start("Ada Example", "FS-IMH"), "Not submitted yet", "30 more hours of training")
        house.play(entries_are_kept_as_typed, ada, robin)
        house.play(documents_are_their_own, ada, robin)
        raters = house.play(raters_stay_unseen, house, ada, robin)
        house.play(their_word_sets_nothing, house, ada, robin)
        house.play(the_owner_takes_no_more_than_the_pages_send, house, ada, robin)
        house.play(a_draft_can_change, house, house.play(others_see_nothing, house, ada), robin)
        noor = house.play(a_portals_application_is_only_shown, house)
        house.play(from_the_last_rating_to_the_registry, house, ada, robin, raters)
        house.play(two_people_share_an_address, house)
        house.play(mistakes_are_explained, house, robin)
        apply_trainings.run(house, ada, robin)
        mia = house.play(an_exam_needs_no_portal, house, robin)
        apply_trainings.a_late_renewal_comes_before_a_reinstatement(house, robin, mia, waive_all_and_approve)
        house.play(the_erased_are_not_named, house)
        kit = Applicant(house, "kit@home.example").sign_in()
        kit.start("Kit Example", "FS-IMH")
        house.play(entries_end_at_their_limits, house, kit)
        house.play(requests_to_raters_run_out, house, kit)
        house.play(hours_for_a_renewal_are_checked, house, mia)
        older_tabs.run(house, robin, mia)
        house.play(requests_end_at_their_limits, house)
        apply_hours.run(house, robin)
        with house.golden.looking_away():
            wes = Applicant(house, "wes@home.example").sign_in()
            wes.start("Wes Example", "MHM_P-IMH")
            waive_all_and_approve(house, robin, wes)
        house.play(the_pages_follow_the_rules, house, noor)
        house.letter(robin.email, "you have no registrar")  # Those days brought a daily email.


if __name__ == "__main__":
    main()
