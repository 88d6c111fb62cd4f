"""What comes by mail: a stack of checks on one page, a paper renewal on one form, and what every page asks about a payment."""
import contextlib
import re

from cash_book import book
from owners import give_fee_notices
from portals import HttpPortal, cloud_event
from relay import Relay
from renewal_office import ASSOCIATION, HEADINGS, Office, email_of, sees, stranger
from system import System, wait_until

PREVIEW = "Preview and add lines"
HOW_TO_PAY = "Send a check to 1 Example Street."
DIVERSITY = "Training on diversity, equity, and inclusion"


def lines(*checks, first=1):
    """Each is a person and an amount, and perhaps a number and a date."""
    return {f"{name}-{line}": value for line, check in enumerate(checks, first)
            for name, value in zip(("person", "amount", "number", "date"), check)}


def does(page, line):
    return " ".join(re.sub("<[^>]*>", " ", re.search(f'id="number-{line}"[^>]*>(.*?)</tr>', page.html, re.S)[1]).split())


def choice(page, name, words):
    return {name: re.search(f'name="{name}" value="([^"]*)"[^>]*> [^<]*{words}', page.html)[1]}


def yes(page):
    """Checks the box of each question."""
    return {name: box.attributes["value"] for box in page.all("input") if re.match("sure-|another", name := box.attributes.get("name", ""))}


def hours(line, amount, day, topic=DIVERSITY, what=""):
    return {f"hours-{name}-{line}": value for name, value in (("topic", topic), ("amount", amount), ("from", day), ("what", what))}


def standing(office, name):
    return office.system.doors.ctl("show", f"{ASSOCIATION}~{office.id_of(name)}")["stories"][0]["state"]


def paid(office, name):
    return sorted(one["amountMinor"] for one in standing(office, name)["paid"])


def paper(office, name):
    return office.get(f"/people/{office.id_of(name)}/renewal")


def a_paper_renewal_is_one_form(office):
    year, name = office.year, "Pia Paper"
    form = paper(office, name)
    whole = hours(1, "9", f"March {year}", what="Sleep and play") | hours(2, "6", f"October {year}") \
        | hours(3, "12", f"May {year}", "Reflective supervision", "Ana Sample") \
        | {"ethics": "yes", "statement": "yes", "on": f"{year}-10-05", "until": f"{year + 1}-06-30", "amount": "25", "number": "7001"}
    sees(form.submit("Save", **whole | hours(2, "6", f"October 8, {year}")), "dated after the form", status=422)
    sees(form.submit("Save", **whole | {"amount": ""}), "enter an amount above 0", status=422)
    partly = sees(form.submit("Save", **whole | hours(2, "6", f"April {year}", "Reflective supervision", name)),
                  "saved only line 1 of the hours", status=422)
    sees(partly.submit("Save", **hours(1, "8", f"March {year}")), "already saved with other details", status=422)
    sees(partly.submit("Save", **hours(2, "6", f"October {year}")), "The renewal is saved", "Up to date", "Sleep and play", "7001")
    stale = sees(form.submit("Save", **whole), "made a change after you opened", status=422)
    sees(stale.submit("Save", endorsement="FA-IMH"), "already renewed", status=422)
    again = sees(paper(office, name).submit("Save", **whole), "on record already: Sleep and play", "$25, paid on", status=422)
    assert again.html.count('name="sure"') == 1
    assert standing(office, name)["hours"] == 3
    assert paid(office, name) == [2500]
    sees(paper(office, name).submit("Save", endorsement="FA-IMH", on=f"{year}-10-02"), "a form with another date", status=422)


def a_form_is_corrected_or_says_how(office):
    year, name = office.year, "Ana Sample"
    sees(paper(office, name).submit("Save", **hours(1, "15", f"March {year}"), on=f"{year}-10-06", ethics="yes", statement="yes",
                                    until=f"{year + 1}-06-30"), "The renewal is saved")
    later = sees(paper(office, name).submit("Save", amount="25"), "a form with another date", "remove that form", status=422)
    assert "is saved" not in later.text and paid(office, name) == []
    sees(paper(office, name).submit("Save", on=f"{year}-10-03"), "The renewal is saved", f"renewal form October 3, {year}")
    sees(paper(office, name).submit("Save", on=f"{year}-10-05"), "a form with another date", status=422)
    sees(paper(office, name).submit("Save", endorsement=[], until=f"{year}-12-31"), "A membership through June 30", status=422)

    name = "Ola Short"  # The hours complete the renewal before its form is sent again.
    paper(office, name).submit("Save", ethics="yes", statement="yes", until=f"{year + 1}-06-30", amount="25")
    sees(paper(office, name).submit("Save", **hours(1, "15", f"March {year}"), amount="5"), "The renewal is saved", "Up to date")
    assert paid(office, name) == [500, 2500]


def a_stack_is_previewed_and_saved_once(office):
    stack = lines(("Ana Sample", "$25", "2210"), ("ben placeholder", "10", "318"), (email_of("Ben Placeholder"), "15", "319"),
                  ("Pia Paper", "40", "926"), ("Iris Standin", "70", "4402"), ("Gia Mockup", "25"), ("Ray Rater", "30"))
    page = sees(office.get("/renewals").follow("Enter checks").submit(PREVIEW, **stack), "Save 7 checks, $215")
    for line, words in enumerate(("Completes the renewal", "Leaves $15 owed", "For Ben Placeholder Pays the renewal fee The form",
                                  "a second time Today will list the extra $40", "Pays the application fee", "No receipt", "not endorsed"), 1):
        assert words in does(page, line), (line, does(page, line))
    assert paid(office, "Ana Sample") == []
    sees(page.submit("Save", **{"amount-2": "11"}), "changed since the preview", "Leaves $14 owed", status=422)
    assert paid(office, "Ana Sample") == []

    sees(page.submit("Save"), "We saved 7 checks, $215.")
    sees(page.submit("Save"), "We did nothing twice")
    back = page.submit(PREVIEW, **{"amount-1": "26"})
    assert all("Already saved" in does(back, line) for line in range(1, 8)) and "Save " not in back.text, back
    assert [paid(office, name) for name in ("Ana Sample", "Ben Placeholder", "Ray Rater")] == [[2500], [1000, 1500], [3000]]
    sees(office.person("Ana Sample"), "Up to date", "2210")
    sees(office.get("/applications/APP-1"), "$20", "$50")
    sees(office.get("/record"), "Entered checks", "7 of 7")
    office.advance("31m")
    wait_until("the receipts", lambda: [len(office.letters(name, "Your receipt")) for name in ("Ben Placeholder", "Ray")] == [2, 1])


def a_line_asks_or_is_kept(office):
    year = office.year
    stack = lines(("Sam Twin", "25"), ("Eli Exampel", "25", "55"), ("Nobody Atall", "25"), ("Ana Sample", "25"), ("Eli Example", "2500"),
                  ("Cy Coordinator", "25"), ("Gia Mockup", "5", "", f"{year + 1}-01-01"), ("Bo Both", "20"))
    page = sees(office.get("/renewals/checks").submit(PREVIEW, **stack), status=422)
    for line, words in enumerate(("Several people fit", "No one fits exactly", "No one on record", "$25, paid on", "far more",
                                  "your own", "in the future", "What is the check for"), 1):
        assert words in does(page, line), (line, does(page, line))
    assert "Save " not in page.text
    page = page.submit(PREVIEW, **choice(page, "who-1", "second@"), **choice(page, "who-2", "Eli Example"),
                       **choice(page, "for-8", "application"), **lines(("", ""), ("Eli Example", "30", "55"), first=4))
    assert "Line 2 may be the same check" in does(page, 5), page
    page = sees(page.submit(PREVIEW, **yes(page)), "Save 4 checks, $100", status=422)
    kept = sees(page.submit("Save"), "We could not save 3 checks", "We saved 4 checks, $100.", status=422)
    assert not yes(kept), "the box of a saved line has stayed"
    assert [name for name, values in kept.fields(PREVIEW).items() if name.startswith("person") and values[0]] == ["person-3", "person-6", "person-7"]
    sees(page.submit("Save"), "Already saved", status=422)
    assert paid(office, "Eli Example") == [2500, 3000] and paid(office, "Ana Sample") == [2500]
    sees(office.get("/renewals/checks").submit(PREVIEW, **lines(("Eli Example", "7", "55"))), "the same check number", status=422)


def a_check_that_another_payment_overtook_pays_twice(office):
    """The check has the earlier date, so it is the other payment that is left over."""
    name, early = "Tia Twice", f"{office.year}-10-01"
    sees(office.person(name).follow("Enter a payment").submit("Save", amount="25", method="METHOD_CARD"), "The payment is saved")
    sees(office.trial(["Name", "Amount", "Date"], [name, "45", early], kind="payments"), "is already paid")
    page = sees(office.get("/renewals/checks").submit(PREVIEW, **lines((name, "25", "61", early))), "Pays the fee a second time", status=422)
    page = page.submit(PREVIEW, **yes(page))
    assert "Pays the fee a second time Today will list the extra $25" in does(page, 1), page
    sees(page.submit("Save"), "We saved 1 check")
    office.system.wait_quiet()
    sees(office.get("/today").follow("money that no renewal uses"), name)
    sees(office.person(name), "They paid a fee twice. You hold $25").follow("Use it as a credit").submit("Use it")
    assert name not in office.get("/renewals?list=money-left").text


def an_owner_refuses_one_line(office):
    """The preview does not try an application's payments, and an application holds only so many."""
    for number in range(100):
        if office.tell("application.fee.paid", "application/APP-2", paymentId=f"small-{number}", kind="FEE_PROCESSING", amountMinor=1,
                       currency="USD", paidOn=f"{office.year}-10-01").json["result"] == "refused":
            break
    page = office.get("/renewals/checks").submit(PREVIEW, **lines(("Bo Both", "33"), ("Ben Placeholder", "3")))
    page = page.submit(PREVIEW, **choice(page, "for-1", "application"))
    kept = sees(page.submit("Save 2 checks"), "We could not save 1 check", "We saved 1 check, $3.", status=422)
    assert kept.fields(PREVIEW)["person-1"] == ["Bo Both"] and "payments" in does(kept, 1), kept


def a_check_is_late_by_its_date(office):
    year, name = office.year, "Lee Late"
    office.go_to(year + 1, 1, 5)
    stack = office.get("/renewals/checks").submit(PREVIEW, **lines((name, "25", "1"), (name, "25", "2")))
    assert "dated after the due date, December 31" in does(stack, 1) and "Save 2 checks" in stack.text, stack
    for page in stack, paper(office, name), office.person(name).follow("Enter a payment"):
        sees(page, "Date on the check", "decides whether it was on time")
    late = paper(office, name).submit("Save", **hours(1, "15", f"March {year}"), ethics="yes", statement="yes", until=f"{year + 1}-06-30",
                                      amount="25", number="1")
    late = late.submit("Save", **yes(late))
    assert "so it is late" not in sees(late, "$25 to pay").text
    page = sees(paper(office, name).submit("Save", on=f"{year}-12-27"), f"payment is dated January 5, {year + 1}, so it is late")
    sees(office.get("/renewals/checks").submit(PREVIEW, **lines((name, "25", "2"))), "Completes the renewal")
    sees(page.follow("enter it again").submit("Save", reference="1"), status=422)
    page = sees(page.follow("enter it again").submit("Save", reference="2"), "Up to date")
    office.advance("31m")
    sees(page.follow("The check was returned").submit("Save", writer="Example Clinic"), "no longer counted")
    office.advance("31m")
    wait_until("the letter", lambda: office.letters(name, "A correction"))
    told, = [text for one in office.letters(name, "") if "The bank returned" in (text := " ".join(one.text.split()))]
    assert "It is check number 2. Example Clinic wrote it." in told and "your renewal is open again" in told, told
    dead = sees(office.person("Pia Paper").follow("Record a death").submit("Record", on=f"{year + 1}-01-04", reason="An obituary."), "keep it as a gift")
    assert "for their next renewal" not in dead.text, dead


def returned_after_approval(office, name, application):
    """An approved application whose check for the processing fee, dated ten days ago, has come back."""
    def tell(what, **data):
        answer = office.tell(f"application.{what}", f"application/{application}", **data)
        assert answer.status < 300 and answer.json.get("result") != "refused", answer
        office.system.wait_quiet()

    person, day, today = "debtor", f"{office.year}-12-26", f"{office.year + 1}-01-05"
    office.tell("person.name.changed", f"person/{person}", displayName=name)
    office.tell("person.address.changed", f"person/{person}", email=email_of(name))
    tell("registered", association=ASSOCIATION, personId=person, category="FA", ageLine="IMH", registeredOn=day)
    sees(office.get(f"/applications/{application}/do/payment").submit("Save", kind="FEE_PROCESSING", amountMinor="50", paidOn=day,
                                                                    method="METHOD_CHECK", reference=application[-3:]))
    for code in office.portal.get(f"/v1/applications/{application}").json["missing"]:
        tell("exception.granted", exceptionId=code, requirement=code, reason="The board agreed", decidedBy="board")
    office.tell("reviewer.enrolled", "person/ray", association=ASSOCIATION, category="MHM_C", ageLine="IMH", untilOn=f"{office.year + 3}-12-31")
    tell("submitted", submittedOn=today)
    tell("reviewer.assigned", reviewerId="ray")
    tell("decision.recorded", reviewerId="ray", decision="DECISION_APPROVE", decidedOn=today)
    sees(office.get("/payments").submit("Find the check", number=application[-3:]).follow("The check was returned").submit("Save"))
    office.system.wait_quiet()
    sees(office.person(name), "They still owe $50")


def a_new_check_pays_an_approved_application(office):
    name, application = "Dee Debtor", "APP-801"
    sees(office.get("/more/fees/paying").submit("Save", text=HOW_TO_PAY, reason="A new bank."))
    returned_after_approval(office, name, application)
    form = sees(office.person(name).follow("Enter a payment"), "They owe $50 for their approved application")
    assert "owe nothing" not in form.text and f"/{application}/" in form.follow("enter it on that application").path
    for amount in "50", "40":
        sees(office.trial(["Name", "Amount", "Date"], [name, amount, f"{office.year + 1}-01-05"], kind="payments"), "1 with a question")
    sees(office.get("/payments").submit("Find the check", number="318").follow("The check was returned").submit("Save"))
    office.advance("31m")
    for who in name, "Ben Placeholder":
        assert HOW_TO_PAY in wait_until(f"the letter to {who}", lambda: office.letters(who, "was returned"))[0].text, who

    stack = office.get("/renewals/checks")
    sees(stack.submit(PREVIEW, **lines((name, "50", "801", f"{office.year}-12-26"))), "on record already", status=422)
    for typed in name, application:
        page = sees(stack.submit(PREVIEW, **lines((typed, "50", "802"))), "Pays the application fee")
    sees(page.submit("Save"), "We saved 1 check")
    office.system.wait_quiet()
    assert "still owe" not in office.person(name).text and paid(office, name) == []
    sees(office.person(name).follow("Enter a payment"), "owe nothing")


def an_application_number_says_what_a_check_is_for(office):
    stack = office.get("/renewals/checks")
    sees(stack.submit(PREVIEW, **lines(("Bo Both", "9"))), "What is the check for", status=422)
    assert "on their application" in does(sees(stack.submit(PREVIEW, **lines(("APP-2", "9")))), 1)


def every_page_asks_the_same(office):
    """Each page takes the same doubtful payment of someone who has $7 on record, with check 41."""
    day, old = f"{office.year}-10-02", f"{office.year}-04-05"
    give_fee_notices(office.system, ASSOCIATION, [office.id_of("Nan Notice")])
    key = "paid-" + office.id_of("Nan Notice")
    office.tell("application.registered", "application/APP-3", association=ASSOCIATION, personId=office.id_of("Fay File"),
                category="FS", ageLine="IMH", registeredOn=day)
    office.system.wait_quiet()
    for name, path, button, names, more in (
            ("Una Alone", f"/people/{office.id_of('Una Alone')}/payment", "Save", "amount on method reference aside", {}),
            ("Pat Posted", f"/people/{office.id_of('Pat Posted')}/renewal", "Save", "amount received method number aside", {"endorsement": []}),
            ("Fay File", "/applications/APP-3/do/payment", "Save", "amountMinor paidOn method reference aside", {"kind": "FEE_PROCESSING"}),
            ("Nan Notice", "/renewals/notices", "Save", f"amount-{key} date-{key} method-{key} number-{key} aside-{key}", {f"answer-{key}": "yes"}),
            ("Stu Stack", "/renewals/checks", PREVIEW, "amount-1 date-1 method-1 number-1 aside-1", {"person-1": "Stu Stack"})):
        def send(*values):
            return form.submit(button, **dict(zip(names.split(), values)), **more)

        sees(office.person(name).follow("Enter a payment").submit("Save", amount="7", on=day, reference="41"), "is saved")
        office.system.wait_quiet()
        form = sees(office.get(path), "Amount", "Date on the check", "Paid by", "Check number", "Of this, dues")
        sees(send("7", day), "$7, paid on October 2", status=422)
        sees(send("25", f"{office.year}-12-01"), "in the future", status=422)
        assert not yes(sees(send("25", "1962-03-04"), "2000 or later", status=422)), "a yes would lead nowhere"
        sees(send("25", day, "METHOD_CHECK", "4" * 25, "25"), "at most 24", "dues must be less", status=422)
        page = sees(send("2500", old, "METHOD_TRANSFER", "#41", "55"), "$2500 is far more", "the right year", "the same check number", status=422)
        assert len(yes(page)) == 3 and paid(office, name) == [700], page
        if button == PREVIEW:
            page = sees(page.submit(PREVIEW, **yes(page)))
        sees(page.submit("Save", **yes(page)))
        page.submit("Save", **yes(page))
        office.system.wait_quiet()
        assert [(one.on, one.method, one.reference, one.cents, one.aside) for one in book(office, old, day) if one.name == name] == [
            (old, "Bank transfer", "#41", 250000, 5500), (day, "Check", "41", 700, 0)], name


def every_page_asks_which_renewal_an_old_check_is_for(office):
    old = f"{office.year - 2}-12-19"
    give_fee_notices(office.system, ASSOCIATION, [office.id_of("Old Notice")])
    key = "paid-" + office.id_of("Old Notice")
    for name, path, button, meant, typed in (
            ("Old Alone", f"/people/{office.id_of('Old Alone')}/payment", "Save", "meant", {"amount": "25", "on": old}),
            ("Old Notice", "/renewals/notices", "Save", f"meant-{key}", {f"amount-{key}": "25", f"date-{key}": old, f"answer-{key}": "yes"}),
            ("Old Stack", "/renewals/checks", PREVIEW, "meant-1", lines(("Old Stack", "25", "", old)))):
        page = sees(office.get(path).submit(button, **typed), "Which renewal is it for?", status=422)
        answer = {meant: [f"earlier-{old}"]}
        if button == PREVIEW:
            page = sees(page.submit(PREVIEW, **answer), "Counts only in the figures")
        sees(page.submit("Save", **answer))
        office.system.wait_quiet()
        assert paid(office, name) == [2500]
        sees(office.person(name).follow("Enter a payment"), "They owe $25")


def slips_of_january_and_of_two_fees_are_asked_about(office):
    last_year = f"{office.year - 1}-10-01"
    sees(paper(office, "Old Alone").submit("Save", ethics="yes", on=last_year), "opened on", f"{office.year}, and an earlier form", status=422)
    office.tell("application.registered", "application/APP-4", association=ASSOCIATION, personId=office.id_of("Old Alone"),
                category="FS", ageLine="IMH", registeredOn=f"{office.year}-10-01")
    office.system.wait_quiet()
    owed = re.search(r"owed as paid: \$([\d.]+\d)", office.get("/applications/APP-4/do/confirm-fees").text)[1]
    page = sees(office.get("/applications/APP-4/do/payment").submit("Save", kind="FEE_REGISTRATION", amountMinor=owed), "only one", status=422)
    sees(page.submit("Save", **yes(page)))
    membership = f"/people/{office.id_of('Old Alone')}/membership"
    sees(office.get(membership).submit("Save", until=f"{office.year + 2}-12-31"))
    office.system.wait_quiet()
    for path, field in ((membership, "until"), ("/applications/APP-4/do/membership", "untilOn")):
        sees(office.get(path).submit("Save", **{field: f"{office.year + 1}-12-31"}), f"lasts through December 31, {office.year + 2}", status=422)


def two_lines_of_one_form_may_be_the_same(office):
    name, day = "Dot Double", f"March 4, {office.year}"
    form = paper(office, name)
    typed = hours(1, "8", day, what="Sleep and play") | hours(2, "2", day, what="Grief") | hours(4, "8", day, what="Sleep and Play")
    page = sees(form.submit("Save", **typed), "Line 4 may repeat line 1: Sleep and play", status=422)
    assert page.text.count("may repeat") == 1 and standing(office, name)["hours"] == 0, page
    sees(page.submit("Save", sure=re.search('name="sure" value="([^"]*)"', page.html)[1]), "The renewal is saved")
    assert standing(office, name)["hours"] == 3


def hours_that_count_for_nothing_are_asked_about(office):
    name, year = "Hal Hours", office.year
    asked = f"Is {year - 1} the right year? Hours from before January 1, {year} count for no"
    sees(paper(office, name).submit("Save", **hours(1, "3", f"March {year - 1}")), asked, status=422)
    form = office.person(name).follow("Enter hours")
    page = sees(form.submit("Save", topic="Training", amount="2", on=f"December {year - 1}", title="Sleep"), asked, status=422)
    sees(page.submit("Save", **yes(page)), "The hours are saved")
    sees(office.person(name).follow("Enter hours").submit("Save", topic="Training", amount="2", title="Grief", on=f"December 20, {year - 1}",
                                                          until=f"{year}-01-01"), "The hours are saved")


def a_check_of_last_year_is_asked_about_its_year(office):
    form = office.person("Hal Hours").follow("Enter a payment")
    sees(form.submit("Save", amount="25", on=f"{office.year - 1}-10-01"), f"Is {office.year - 1} the right year? A payment dated", status=422)


def a_form_of_another_year_gets_one_message(office):
    ahead = sees(paper(office, "Hal Hours").submit("Save", on=f"{office.year + 1}-10-01", amount="25"), "the right year?", status=422)
    assert "dated ahead" not in ahead.text, ahead
    typed = hours(1, "3", f"March {office.year}") | {"ethics": "yes", "on": f"{office.year - 1}-10-01", "amount": "25"}
    page = sees(paper(office, "Hal Hours").submit("Save", **typed), "This renewal opened on", status=422)
    assert not yes(page) and not re.search("right year|dated after the form|earlier renewal", page.text), page
    sees(page.submit("Save", on=f"{office.year}-10-01"), "The renewal is saved")


def a_letter_does_not_ask_for_a_form_that_came_on_paper(office):
    name = "Lee Letter"
    paper(office, name).submit("Save", **hours(1, "15", f"March {office.year}"), ethics="yes", statement="yes", until=f"{office.year + 1}-06-30")
    office.advance("31m")
    letter = " ".join(wait_until("the letter", lambda: office.letters(name, "not finished"))[-1].text.split())
    assert "$25 renewal fee" in letter and "Send my renewal" not in letter, letter


def a_membership_that_is_too_short_says_so(office):
    sees(paper(office, "Meg Member").submit("Save", until=f"{office.year}-11-30"), f"Membership Missing Only through November 30, {office.year}")


def a_fee_that_is_not_due_yet_is_not_called_owed(office):
    form = paper(office, "Fin Finished")
    sees(form.submit("Save", amount="2500"), "far more than the $25 that they owe", status=422)
    sees(form.submit("Save", **hours(1, "15", f"March {office.year}"), ethics="yes", statement="yes", until=f"{office.year + 1}-06-30",
                     amount="25"), "Up to date")
    form = sees(office.person("Fin Finished").follow("Enter a payment"), "owe nothing")
    sees(form.submit("Save", amount="2500"), "far more than the usual $25", status=422)


def a_date_that_makes_a_form_late_is_asked_about(office):
    """The office is in January."""
    name, year = "Jan Mailed", office.year
    form, typed = paper(office, name), {"ethics": "yes", "statement": "yes", "amount": "25"}
    sees(form.submit("Save", **typed), "really the date on the form", f"due on December 31, {year}", status=422)
    page = sees(form.submit("Save", **typed, on=f"{year + 1}-01-02", received=f"{year}-12-20"), f"Is January 2, {year + 1} really", status=422)
    assert paid(office, name) == []
    assert "to pay" not in sees(page.submit("Save", on=f"{year}-12-20"), "The renewal is saved").text
    sees(paper(office, "Jo January").submit("Save", **typed, on=f"{year + 1}-01-02"), "The renewal is saved", "$25 to pay")
    trial = office.trial(HEADINGS, office.row("Rae Released"))
    answer = dict(re.findall(r'(?s)<select name="(answer-[^"]+)".*?<option value="([^"]+)">Import', trial.html))
    trial.submit("Import", **answer).follow("Release").submit("Release the import")  # The release gives her more time.
    assert "to pay" not in sees(paper(office, "Rae Released").submit("Save", **typed), "The renewal is saved").text


def letter_to(office, name, words):
    office.advance("31m")
    return wait_until(f"the letter to {name}", lambda: [text for one in office.letters(name, "") if words in (text := " ".join(one.text.split()))])[-1]


def own_page(office, name):
    return stranger(office).get([one for one in office.letters(name, "") if "/renew/" in one.text][-1].find("renew"))


def a_check_comes_back_after_a_refund(office):
    name, file = "Viv Refund", "/applications/APP-801"
    sees(office.get("/renewals/checks").submit(PREVIEW, **lines((name, "85", "901"))).submit("Save"), "We saved 1 check")
    sees(office.person(name).follow("Record a refund").submit("Save the refund", amount="35", reason="Too much."))
    sees(sees(office.person(name).follow("The check was returned"), "they owe that $35 too").submit("Save"), "They still owe $35")
    assert "you owe $35 for the refund" in letter_to(office, name, "The bank returned")
    assert [one.cents for one in book(office) if one.name == name] == [8500, -3500, -8500]
    assert "They still owe" not in sees(office.person(name).follow("Undo the return").submit("Undo", reason="Another check.")).text

    name = "Dee Debtor"
    owed = lambda: int(re.search(r"Balance \$(\d+)", office.person(name).text.rpartition("Application:")[2])[1])
    before = owed()
    sees(office.get(f"{file}/do/payment").submit("Save", kind="FEE_PROCESSING", amountMinor="20", paidOn=f"{office.year + 1}-01-05",
                                                 method="METHOD_CHECK", reference="902"))
    refund = re.findall(r'/do/refund\?item=[^"]*', office.get(f"{file}/exceptions").html)[-1]
    sees(office.get(file + refund).submit("Save the refund", amountMinor="15", reason="Too much."))
    sees(office.get("/payments").submit("Find the check", number="902").follow("The check was returned").submit("Save"))
    assert "you owe $15 for the refund" in letter_to(office, name, "It is check number 902")
    assert [one.cents for one in book(office) if one.reference == "902"] == [2000, -1500, -2000]
    assert owed() == before + 15


def a_portal_reports_a_returned_check(office):
    day = f"{office.year + 1}-01-05"
    form = hours(1, "15", f"March {office.year}") | {"ethics": "yes", "statement": "yes", "on": f"{office.year}-12-20",
                                                     "until": f"{office.year + 1}-06-30"}

    def tell(what, subject, **data):
        answer = office.tell(what, subject, **data | ({"association": ASSOCIATION} if what.startswith("renewal") else {}))
        office.system.wait_quiet()
        return answer.json

    def pay_and_refund(name):
        subject = f"person/{office.id_of(name)}"
        tell("renewal.fee.paid", subject, paymentId="p", kind="FEE_RENEWAL", amountMinor=8500, currency="USD", paidOn=day)
        sees(office.person(name).follow("Record a refund").submit("Save the refund", amount="35", reason="Too much."))
        return subject

    name = "Olga Overpaid"
    tell("renewal.fee.withdrawn", pay_and_refund(name), paymentId="p", reason="It bounced", returnedOn=day)
    assert [one.cents for one in book(office) if one.name == name] == [8500, -3500, -8500]
    assert "you owe $35 for the refund" in letter_to(office, name, "The bank returned")
    sees(paper(office, name).submit("Save", **form), "The renewal is saved")
    assert "Please pay the" not in sees(own_page(office, name), "Next: pay $85", "the fee of $50, and $35 that you still owe").text
    sees(office.get("/renewals/checks").submit(PREVIEW, **lines((name, "50", "904"))).submit("Save"), "We saved 1 check")
    assert "you still owe $35" in letter_to(office, name, "is renewed through")

    name = "Will Withdrawn"
    subject = pay_and_refund(name)
    tell("renewal.fee.withdrawn", subject, paymentId="p", reason="The amount was wrong")
    assert paid(office, name) == []
    tell("renewal.fee.paid", subject, paymentId="p", kind="FEE_RENEWAL", amountMinor=5000, currency="USD", paidOn=day)
    sees(office.person(name), "its refund of $35 left the cash book")
    sees(office.get("/renewals?list=fee-noted"), name)
    tell("renewal.fee.withdrawn", subject, paymentId="p", reason="It bounced", returnedOn=day)
    sees(paper(office, name).submit("Save", **form), "The renewal is saved")
    tell("renewal.fee.paid", subject, paymentId="q", kind="FEE_RENEWAL", amountMinor=5000, currency="USD", paidOn=day)

    file = "application/APP-3"
    tell("application.fee.paid", file, paymentId="p", kind="FEE_REGISTRATION", amountMinor=3100, currency="USD", paidOn=day)
    sees(office.get("/applications/APP-3/do/refund?item=p").submit("Save the refund", amountMinor="6", reason="Too much."))
    assert tell("application.fee.withdrawn", file, paymentId="p", reason="It bounced")["reason"] == "fee-has-refund"
    tell("application.fee.withdrawn", file, paymentId="p", reason="It bounced", returnedOn=day)
    assert [one.cents for one in book(office) if one.name == "Fay File" and one.on == day] == [3100, -600, -3100]
    letter_to(office, "Fay File", "The bank returned")


def a_timely_check_pays_a_missed_renewal(office):
    name = "Tim Timely"
    office.go_to(office.year + 1, 2, 4)
    stack = office.get("/renewals/checks").submit(PREVIEW, **lines((name, "50", "903", f"{office.year + 1}-01-29")))
    assert re.search("Pays the renewal fee.*has lapsed.*Still missing.*form", does(stack, 1)), does(stack, 1)
    sees(stack.submit("Save"), "We saved 1 check")
    receipt = letter_to(office, name, "keep this email as your receipt")
    assert "that is due December 31" in receipt and "the renewal form" in receipt and "We hold" not in receipt, receipt
    assert "as a gift" not in sees(office.person(name), "Still missing", "Balance $0").text
    sees(office.get("/renewals?list=paid-unsent"), name, "Paid in time, but lapsed without a renewal form")
    assert name not in office.get("/renewals?list=to-confirm").text
    own = sees(own_page(office, name), "Your renewal is not complete", "We have your $50", "the renewal form", "If you cannot complete")
    assert own.html.count("<h1") == 1, own
    own = sees(own_page(office, "Lee Letter"), "Your renewal is not complete", "the $50 fee")
    assert "We have your $" not in own.text and "is not complete" not in own_page(office, "Cy Coordinator").text, own


def an_old_return_is_not_blamed_for_the_next_fee(office):
    office.go_to(office.year + 1, 10, 2)
    for name, owes in ("Olga Overpaid", True), ("Will Withdrawn", False):
        letter = letter_to(office, name, f"Please finish by December 31, {office.year + 1}")
        assert ("you still owe $35" in letter) == owes and "the bank returned" not in letter, letter


def fill(office):
    names = "Ana Sample", "Ben Placeholder", "Pia Paper", "Ola Short", "Eli Example", "Cy Coordinator", "Bo Both", "Sam Twin", "Lee Late", "Tia Twice"
    names += "Una Alone", "Pat Posted", "Fay File", "Nan Notice", "Stu Stack", "Old Alone", "Old Notice", "Old Stack"
    names += "Dot Double", "Hal Hours", "Meg Member", "Fin Finished", "Lee Letter", "Jan Mailed", "Jo January", "Viv Refund", "Tim Timely"
    names += "Olga Overpaid", "Will Withdrawn"
    office.endorse(*map(office.row, names), office.row("Gia Mockup", email=""))
    office.get("/my-records").submit("This record is mine", record=email_of("Cy Coordinator"))
    office.system.add_portal("office", ASSOCIATION)
    portal, keys = HttpPortal(office.system, "office"), iter(range(1000))
    office.portal = portal
    office.tell = lambda what, subject, **data: portal.post(cloud_event(f"event-{next(keys)}", what, subject, **data))
    for person, name, email in ("iris", "Iris Standin", "iris"), ("twin", "Sam Twin", "second"), ("ray", "Ray Rater", "ray"):
        office.tell("person.name.changed", f"person/{person}", displayName=name)
        office.tell("person.address.changed", f"person/{person}", email=f"{email}@home.example")
    office.tell("person.name.changed", "person/third", displayName="Sam Twin")  # This one has no address.
    for application, person, category in ("APP-1", "iris", "FA"), ("APP-2", office.id_of("Bo Both"), "FS"):
        answer = office.tell("application.registered", f"application/{application}", association=ASSOCIATION, personId=person,
                             category=category, ageLine="IMH", registeredOn=f"{office.year}-10-01")
        assert answer.status < 300, answer
    office.system.wait_quiet()


@contextlib.contextmanager
def filled_office():
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings()) as system:
        office = Office(system, relay)
        fill(office)
        yield office


SCENES = (a_paper_renewal_is_one_form, a_form_is_corrected_or_says_how, a_stack_is_previewed_and_saved_once, a_line_asks_or_is_kept,
          a_check_that_another_payment_overtook_pays_twice, an_owner_refuses_one_line, every_page_asks_the_same,
          every_page_asks_which_renewal_an_old_check_is_for, slips_of_january_and_of_two_fees_are_asked_about,
          two_lines_of_one_form_may_be_the_same, hours_that_count_for_nothing_are_asked_about, a_check_of_last_year_is_asked_about_its_year,
          a_form_of_another_year_gets_one_message, a_letter_does_not_ask_for_a_form_that_came_on_paper,
          a_membership_that_is_too_short_says_so, a_fee_that_is_not_due_yet_is_not_called_owed,
          a_check_is_late_by_its_date, a_date_that_makes_a_form_late_is_asked_about,
          a_new_check_pays_an_approved_application, an_application_number_says_what_a_check_is_for,
          a_check_comes_back_after_a_refund, a_portal_reports_a_returned_check, a_timely_check_pays_a_missed_renewal,
          an_old_return_is_not_blamed_for_the_next_fee)

if __name__ == "__main__":
    with filled_office() as opened:
        for scene in SCENES:
            scene(opened)
