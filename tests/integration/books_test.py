"""What a treasurer, an employer, and a funder get."""
import re

from card_office import card_office, cards_test, checkout_of
from cash_book import WHY, book, cents, erase, rows_of, save
from everything import balance_on, missing_on, recount, sheets_of
from portals import HttpPortal, cloud_event, registration
from renewal_office import ASSOCIATION, answer, email_of, sees, stranger

AVERY, BLAKE, CASEY, DEVON, EMERY, FINLEY, GRAY, HARPER = RENEWERS = [
    f"{name} Example" for name in ("Avery", "Blake", "Casey", "Devon", "Emery", "Finley", "Gray", "Harper")]
GRANTEES = [f"{name} Grantee" for name in ("Ida", "Jo", "Kit", "Lee", "Max")]


def lines_of(office, name):
    return [(one.on[5:], one.entry, one.method, one.reference, one.cents, one.aside) for one in book(office) if one.name == name]


def receipts(office, name):
    office.advance("3h")
    return [text for one in office.texts_to(email_of(name)) if "keep this email as" in (text := " ".join(one.split()))]


def returns(office, name):
    return [text for one in office.texts_to(email_of(name)) if "bank returned" in (text := " ".join(one.split()))]


def is_even(office, name):
    assert re.search(r"Not for endorsement.* Balance \$0 ", text := office.person(name).text), text


def today(office):
    office.system.wait_quiet()
    return office.get("/today")


def a_later_event_changes_no_earlier_line(office):
    year = office.year
    sees(office.get("/figures").follow("Cash book"), "No money came in")
    save(office.person(AVERY).follow("Enter a payment"), amount="80", aside="55", reference="1042", on=f"{year}-10-02")
    first = ("10-02", "Payment", "Check", "1042", 8000, 5500)
    assert lines_of(office, AVERY) == [first]
    is_even(office, AVERY)
    receipt, = receipts(office, AVERY)
    for words in "$80", f"October 2, {year}", "renewal of your endorsement", "Method of payment: check", "$55 is for something other":
        assert words in receipt, receipt
    for amount, day in ("10", "04"), ("30", "06"):
        save(office.person(AVERY).follow("Record a refund"), amount=amount, on=f"{year}-10-{day}", reason=WHY)
    refunds = [("10-04", "Refund", "Check", "1042", -1000, 0), ("10-06", "Refund", "Check", "1042", -3000, -1500)]
    assert lines_of(office, AVERY) == [first, *refunds]
    assert [one.cents for one in book(office, f"{year}-10-03", f"{year}-10-05")] == [-1000]
    sees(office.get(f"/payments?from={year}-10-05&until={year}-10-04"), "before the first day", status=422)

    save(office.person(GRAY).follow("Enter a payment"), amount="80", aside="55")
    save(office.person(GRAY).follow("Record a refund"), amount="55", ofSetAside="yes", reason=WHY)
    assert [one[4:] for one in lines_of(office, GRAY)] == [(8000, 5500), (-5500, -5500)]
    is_even(office, GRAY)

    save(office.person(BLAKE).follow("Enter a payment"), amount="52", method="METHOD_CASH")
    assert "The check was returned" not in office.person(BLAKE).text
    save(office.person(BLAKE).follow("Undo: Remove"), "Remove", reason=WHY)
    assert lines_of(office, BLAKE) == []

    erase(office, AVERY)
    assert lines_of(office, "Someone who was erased") == [(*one[:3], "", *one[4:]) for one in (first, *refunds)]


def one_check_for_three_is_returned_at_once(office):
    ada, day = office.applicant("Ada Sample"), f"{office.year}-10-05"
    stack = {f"{name}-{line}": value for line, check in enumerate(((BLAKE, "25"), (CASEY, "60"), ("Ada Sample", "95")), 1)
             for name, value in zip(("person", "amount", "number", "date"), (*check, "7710", day))}
    preview = sees(office.get("/renewals").follow("Enter checks").submit("Preview and add lines", **stack), "$35")
    sees(preview.submit("Preview and add lines", **{"aside-2": "35"}).submit("Save"))
    assert "Method of payment: check" in receipts(office, CASEY)[0]
    is_even(office, CASEY)
    assert len(receipts(office, "Ada Sample")) == 1
    found = sees(office.get("/payments").submit("Find the check", number="#07710"), "4 lines", "$180")
    form = sees(found.follow("The check was returned"), BLAKE, CASEY, "Ada Sample")
    assert len(office.person(BLAKE).follow("The check was returned").fields("Save")["part"]) == 4
    sees(form.submit("Save", on=f"{office.year}-10-09", writer="é" * 41), "too long", status=422)
    sees(found.follow("The check was returned").submit("Save", writer="A Slip"), "We recorded $180 as returned")
    sees(office.robin.get(ada.staff_url + "/exceptions").follow("Undo the return").submit("Undo"), "The $180 counts again")
    assert len(receipts(office, "Ada Sample")) == 1 and not any(returns(office, name) for name in (BLAKE, CASEY, "Ada Sample"))
    form = office.get("/payments").submit("Find the check", number="7710").follow("The check was returned")
    for answer_text in "We recorded $180 as returned", "We did nothing twice":
        sees(form.submit("Save", on=f"{office.year}-10-09", writer="Example Clinic, Inc."), answer_text)
    assert sum(one.cents for one in book(office) if one.entry == "Returned check" and one.on.endswith("10-09")) == -18000
    assert lines_of(office, CASEY)[0] == ("10-05", "Payment", "Check", "7710", 6000, 3500)
    sees(ada.fees(), "How to pay $95", "The bank returned it")
    office.advance("3h")
    for name, part in (BLAKE, "$25"), (CASEY, "$60"), ("Ada Sample", "$95"):
        told, = returns(office, name)
        assert (f"a check dated October 5, {office.year}, which had paid {part} for you. It is check number 7710. "
                "Example Clinic, Inc. wrote it.") in told and "your check" not in told.lower(), told
    sees(office.robin.get(ada.staff_url + "/exceptions").follow("Undo the return").submit("Undo"), "The $180 counts again")
    assert not [one for one in book(office) if one.entry == "Returned check"]
    sees(ada.fees(), "You owe nothing")
    assert len(receipts(office, "Ada Sample")) > 1


def invoice_of(payer):
    invoice = sees(payer.fees().submit("Show the invoice").submit("Put this on", payer="Example <County>\nAccounts", order="PO-7"),
                   "Example <County>", "PO-7")
    assert "/renew/" not in invoice.html and "/my/" not in invoice.html
    return invoice, invoice.named("a", "/invoice/").attributes["href"]


def its_number_finds(office, elsewhere, name, number):
    sees(office.person(name), f"Invoice number {number}")
    for typed in number, number.swapcase(), f"Invoice #{number}", f" inv. no. {number.replace('-', ' ')} ", number + "0":
        found = office.get("/today").submit("Find", find=typed)
        line = office.get("/renewals/checks").submit("Preview and add lines", **{"person-1": typed, "amount-1": "25", "number-1": "88"})
        assert [name in found.text, name in line.text] == [typed != number + "0"] * 2, (typed, found.text, line.text)
    sees(elsewhere.get("/staff/VAIMH/today").submit("Find", find=number), "No one matches")
    sees(elsewhere.get("/staff/VAIMH/renewals/checks").submit("Preview and add lines", **{"person-1": number, "amount-1": "25"}), "No one on record", status=422)


def an_invoice_lets_its_holder_pay_and_no_more(office):
    elsewhere = office.workspace.add("coordinator", "VAIMH")
    for name, payer, owed in ("Bo Sample", office.applicant("Bo Sample"), "$95"), (DEVON, office.renewer(DEVON), "$25"):
        invoice, link = invoice_of(payer)
        sees(invoice, name, f"Amount due {owed}")
        its_number_finds(office, elsewhere, name, re.search(r"Invoice (\S*-\w+)", invoice.text)[1])
        employer, token = stranger(office), link.rpartition("/")[2]
        for path in link[:-2] + "xy", link.replace(ASSOCIATION, "VAIMH"), f"/renew/{token}":
            assert employer.get(path).status == 404, path
        page = sees(employer.get(link), owed)
        ready = page.submit("Pay by card")
        payment = office.stripe.pay(checkout_of(ready))
        thanks = sees(office.back(ready), "Your payment has arrived")
        after = sees(thanks.follow("Back to the invoice"), "nothing to pay")
        assert not any(word in one.html for one in (page, ready, thanks, after) for word in (name, "home.example"))
        assert token not in str(office.stripe.calls)
        assert {one[2:4] for one in lines_of(office, name)} == {("Card, through Stripe", payment)}
        assert all("Method of payment: card" in text for text in receipts(office, name)) and receipts(office, name)
    return link


def a_fund_pays_for_many(office):
    people = [office.applicant(f"{name} Scholar") for name in ("Cy", "Di", "Ed")]
    form = office.get("/applications").submit("Give a scholarship", file=[one.id for one in people])
    sees(form.submit("Continue", amountMinor="0", fund="Example Fund", reason=WHY), status=422)
    sees(form.submit("Continue", amountMinor="60", untilOn=f"{office.year - 1}-01-01", fund="Example Fund", reason=WHY), "the right year", status=422)
    check = sees(form.submit("Continue", amountMinor="60", fund="Example Fund", reason=WHY), "3 of 3 can go ahead", "up to $60")
    for _ in range(2):
        sees(check.submit("Give the scholarship"), "3 of 3 went through")
    sees(people[0].fees(), "How to pay $35", "A scholarship covers $40")
    save(office.robin.get(people[0].staff_url + "/do/waive"), "Waive it", requirement="processing-fee", fund="example  fund.", reason=WHY)
    sees(people[0].fees(), "You owe nothing")
    sees(people[1].get(people[1].url + "/withdraw").submit("Withdraw"))
    report = sees(office.get("/scholarships").follow("Example Fund"), "$215")
    assert sorted((row[1], row[3], row[5]) for row in rows_of(report.follow("As CSV"))) == [
        ("Cy Scholar", "In progress", "35"), ("Cy Scholar", "In progress", "60"), ("Di Scholar", "Closed", "60"),
        ("Ed Scholar", "In progress", "60")]
    sees(report, "Of this, withdrawn or expired")
    assert [row[1] for row in rows_of(report.follow("As CSV")) if row[6:8] != ["0", "Application"]] == ["Di Scholar"]
    sees(office.get(f"/people/{office.id_of('Ed Scholar')}/unlist").submit("Do not list", reason=WHY))
    office.system.wait_quiet()
    assert [row[1] for row in rows_of(report.follow("As CSV")) if row[8] == "Yes"] == ["Ed Scholar"]
    assert re.search(r"Example Fund 2 0 0 1 \$215 \$60 ", report.text), report.text
    sees(office.get(f"/scholarships?from={office.year}-01-01&until={office.year}-10-09"), "No scholarship was awarded")
    assert not [one for one in book(office) if "Scholar" in one.name]
    chosen = re.search(f'value="({people[2].id}/[^"]+)"', report.html)[1]
    sees(report.submit("Take them back", file=chosen).submit("Take the scholarships back"), "1 of 1 went through")
    sees(people[2].fees(), "How to pay $95")
    chosen = re.search(f'value="({people[1].id}/[^"]+)"', report.html)[1]
    sees(report.submit("Take them back", file=chosen).submit("Take the scholarships back"), "1 of 1 went through")
    save(office.robin.get(people[0].staff_url + "/do/category"), category="FA-IMH", reason="She chose the wrong one")
    office.system.wait_quiet()
    assert sum(float(row[5]) for row in rows_of(office.get("/scholarships?format=csv"))) < 95, "the fee has fallen"


def a_fund_pays_for_renewals_too(office):
    def granted():
        office.system.wait_quiet()
        return sorted((row[1], row[3], *row[5:7]) for row in rows_of(office.get("/scholarships?format=csv")) if row[0] == "Sample Grant")

    def waive(*names, **fields):
        people = "&".join(f"person={office.id_of(name)}" for name in names)
        sees(office.get(f"/renewals/waive?{people}").submit("Waive it", reason=WHY, **fields), "It is waived")

    ida, jo, kit, lee, twin = GRANTEES
    save(office.person(ida).follow("Enter a payment"), amount="10")
    assert "fund" not in office.get(f"/renewals/waive?person={office.id_of(ida)}&requirement=training").fields("Waive it")
    waive(ida, fund="Sample Grant")
    waive(jo, kit, twin, fund="Sample Grant")
    waive(lee)
    sees(office.person(ida), "Fee waived, paid by Sample Grant")
    assert granted() == [(ida, "In progress", "15", "0"), *((name, "In progress", "25", "0") for name in (jo, kit, twin))]
    assert lee not in office.get("/scholarships").text
    report = sees(office.get("/scholarships").follow("Sample Grant"), "$90", f"Renewal due December 31, {office.year}")
    save(report.follow(f"Undo the waiver for {kit}"), "Undo the waiver", reason=WHY)
    stays, ends = office.id_of(kit), office.id_of(twin)
    office.join(office.get(f"/people/{stays}/join?other={ends}"), stays=stays, reason=WHY)
    erase(office, jo)
    assert granted() == [(ida, "In progress", "15", "0"), (kit, "In progress", "25", "0"), ("Someone who was erased", "Closed", "25", "25")]
    assert (hint := "erased before they finished") not in report.text and hint in office.get("/scholarships").text


def the_workbook_adds_up_to_what_each_page_shows(office):
    def pay(one, amount, **fields):
        save(office.robin.get(one.staff_url + "/do/payment"), kind="FEE_PROCESSING", amountMinor=amount, **fields)

    fees, paid = [("Registration fee", 20, 0), ("Processing fee", 75, 0)], ("Payment", 0, 75)
    expected = {"Unpaid": (95, fees),
                "Helped": (65, [*fees, ("Scholarship (Processing fee)", -30, 0)]),
                "Waived": (20, [*fees, ("Fee waived", -75, 0)]),
                "Refunded": (45, [*fees, paid, ("Refund", 0, -25)]),
                "Overdrawn": (95, [*fees, paid, ("Returned check", 0, -75)]),
                "Leaving": (0, [*fees, paid, ("No longer owed", -20, 0)]),
                "Generous": (20, [*fees, ("Payment", 0, 130), ("Not for endorsement", 30, 0), ("Held, and pays no fee", 25, 0)])}
    office.endorse(office.row("Renewing Recount"))
    people = {name: office.applicant(f"{name} Recount") for name in expected}
    for name, fields in ("Helped", {"amountMinor": "30", "fund": "Recount Fund"}), ("Waived", {}):
        save(office.robin.get(people[name].staff_url + "/do/waive"), "Waive it", requirement="processing-fee", reason=WHY, **fields)
    for number, name in enumerate(("Refunded", "Overdrawn", "Leaving"), 8801):
        pay(people[name], "75", method="METHOD_CHECK", reference=str(number))
    pay(people["Generous"], "130", aside="30")
    save(office.robin.get(people["Refunded"].staff_url + "/exceptions").follow("Record a refund"), "Save the refund", amountMinor="25", reason=WHY)
    save(office.get("/payments").submit("Find the check", number="8802").follow("The check was returned"))
    sees(people["Leaving"].get(people["Leaving"].url + "/withdraw").submit("Withdraw"))
    office.system.wait_quiet()

    sheets = sheets_of(office.get("/everything").body)
    for name, (owed, lines) in expected.items():
        one = people[name]
        assert sorted((line["Item"], line["Charged"], line["Paid"]) for line in sheets["Accounts"]
                      if line["Application"] == one.id) == sorted(lines), (name, sheets["Accounts"])
        assert [row["Still owed"] for row in sheets["Applications"] if row["Application"] == one.id] == [owed], name
        if owed:
            assert missing_on(office.robin.get(one.staff_url).html) == 100 * owed, name
            sees(one.fees(), f"How to pay ${owed}")
            sees(invoice_of(one)[0], f"Amount due ${owed}")
    sees(office.person("Helped Recount"), "Scholarship (Processing fee), paid by Recount Fund")
    assert [line["Name"] for line in sheets["Accounts"] if line["Fund"] == "Recount Fund"] == ["Helped Recount"]
    assert [line["Check number"] for line in sheets["Accounts"] if line["Name"] == "Overdrawn Recount" and line["Paid"]] == ["8802"] * 2
    assert (GRANTEES[0], "Sample Grant", -15) in [(line["Name"], line["Fund"], line["Charged"]) for line in sheets["Accounts"]]
    by_file, by_person = recount(sheets, "Application"), recount(sheets, "Person ID")
    for row in sheets["Applications"]:
        assert by_file[row["Application"]] == 100 * row["Still owed"], row
    for row in sheets["People"] + sheets["Applications"]:
        assert by_person[row["Person ID"]] == balance_on(office.get(f"/people/{row['Person ID']}").html), row
    assert by_person[office.id_of("Renewing Recount")] == 2500


def an_import_sets_dues_aside_and_sends_nothing(office):
    trial = office.trial(["Name", "Email", "Amount", "Dues", "Paid on", "Payment method"],
                         [EMERY, email_of(EMERY), "70", "45", f"{office.year}-10-03", "ACH"], kind="payments")
    assert "We do not use" not in trial.text
    answer(sees(trial, 'under "Dues" part of those under "Amount"'), "Import", {2: "included"})
    assert lines_of(office, EMERY) == [("10-03", "Payment", "Bank transfer", "", 7000, 4500)]
    is_even(office, EMERY)
    assert not receipts(office, EMERY)
    trial = office.trial(["Name", "Email", "Date", "Renewal fee", "Dues", "Method", "Ref"],
                         [HARPER, email_of(HARPER), f"{office.year}-10-03", "25", "55", "Check", "618"], kind="payments")
    answer(trial, "Import", {2: "added"})
    assert lines_of(office, HARPER) == [("10-03", "Payment", "Check", "618", 8000, 5500)]


def a_portal_cannot_make_a_card_payment(office):
    office.system.add_portal("books", ASSOCIATION)
    portal = HttpPortal(office.system, "books")
    for event in (cloud_event("0", "person.name.changed", "person/PER-9", displayName="Pia Portal"),
                  cloud_event("1", "person.address.changed", "person/PER-9", email=email_of("Pia Portal")),
                  cloud_event("2", "application.registered", "application/APP-9", personId="PER-9", association=ASSOCIATION,
                              category="FS", ageLine="IMH", registeredOn=f"{office.year}-10-01"),
                  cloud_event("3", "application.fee.paid", "application/APP-9", paymentId="pi_1", kind="FEE_REGISTRATION",
                              amountMinor=2000, currency="USD", paidOn=f"{office.year}-10-01")):
        assert portal.post(event).json["result"] == "applied", event
    assert lines_of(office, "Pia Portal") == [("10-01", "Payment", "Not recorded", "", 2000, 0)] and not receipts(office, "Pia Portal")
    grant = cloud_event("4", "application.exception.granted", "application/APP-9", exceptionId="grant-1", requirement="processing-fee",
                        fund="Portal Fund", reason=WHY, decidedBy="coordinator-1")
    assert portal.post(grant).json["result"] == "applied"
    sees(office.get("/scholarships").follow("Portal Fund"), "Pia Portal", "$75")
    assert portal.post(cloud_event("5", "application.exception.withdrawn", "application/APP-9", exceptionId="grant-1",
                                   reason=WHY)).json["result"] == "applied"
    save(office.get("/applications/APP-9/do/payment"), kind="FEE_PROCESSING", amountMinor="105", aside="30", method="METHOD_TRANSFER")
    receipt, = receipts(office, "Pia Portal")
    assert "$75 for the processing fee" in receipt and "bank transfer" in receipt and "another $30" in receipt, receipt
    entry = re.search(r'do/refund\?item=(?!pi_1)([^"]+)', office.get("/applications/APP-9/exceptions").html)[1]
    save(office.get(f"/applications/APP-9/do/refund?item={entry}"), "Save the refund", amountMinor="30", ofSetAside="yes", reason=WHY)
    assert lines_of(office, "Pia Portal")[-1][4:] == (-3000, -3000)
    assert "processing-fee" not in portal.get("/v1/applications/APP-9").json["missing"]


def stripe_has_not_always_moved_the_money(office):
    stripe = office.stripe
    form = list(stripe.forms.values())[-1]
    assert form["managed_payments"] == form["automatic_tax"] == {"enabled": "false"}, form
    payment, _ = office.pay(office.renewer(FINLEY).fees())
    refund, inquiry = stripe.refund(payment, 1000, "pending"), stripe.dispute(payment, "warning_needs_response")
    office.sweep()
    page = sees(today(office), f"A refund of $10 to {FINLEY} waits at Stripe", "asks about $25").follow("Open the payment")
    assert "Record the refund" not in page.text
    stripe.conclude(inquiry, "warning_closed")
    stripe.conclude(refund, "succeeded")
    office.sweep()
    assert "asks about" not in today(office).text
    office.robin.get(page.path).submit("Record the refund")
    # The courier may sweep while the clock moves, so the refund must not fail before the later day has come.
    office.advance("2d")
    stripe.conclude(refund, "failed")
    office.sweep()
    office.robin.sign_in()
    sees(today(office), f"{FINLEY} did not get a refund of $10")
    office.robin.get(page.path).submit("Record the payment")
    lines = lines_of(office, FINLEY)
    assert [(one[1], one[4]) for one in lines] == [("Payment", 2500), ("Refund", -1000), ("Refund came back", 1000)]
    assert lines[2][0] > lines[1][0]


def the_test_of_cards_says_what_stripe_did(office):
    office.stripe.tax = 8
    assert "the checkout's total was 108" in cards_test(office.system)["summary"]
    office.stripe.tax, office.stripe.unknown = 0, "automatic_tax[enabled]"
    assert "code parameter_unknown, parameter automatic_tax[enabled]" in str(cards_test(office.system)["steps"])


def one_persons_entries_of_a_check_start_checked(office):
    hers, other = "Nia Twice", "Oz Other"
    office.endorse(office.row(hers), office.row(other))
    office.system.add_portal("bank", ASSOCIATION)
    people = {name: office.person(name).path.rsplit("/", 1)[1] for name in (hers, other)}
    for payment, name, day, number in ("early", hers, 2, "9002"), ("late", hers, 6, "#9002"), ("own", other, 2, "No. 9002"):
        event = cloud_event(payment, "renewal.fee.paid", f"person/{people[name]}", association=ASSOCIATION, paymentId=payment, kind="FEE_RENEWAL",
                            amountMinor=4000, currency="USD", paidOn=f"{office.year}-10-0{day}", method="METHOD_CHECK", reference=number)
        assert (sent := HttpPortal(office.system, "bank").post(event)).status == 202, sent
    office.system.wait_quiet()
    form = sees(office.get(f"/payments/returned?of={people[hers]}&entry=late&paid={office.year}-10-06"), hers, other)
    assert sorted(checked := form.fields("Save")["part"]) == [f"{people[hers]}/early", f"{people[hers]}/late"], checked
    sees(form, "may have paid", "uncheck the rest")
    sees(form.submit("Save"), "We recorded $80 as returned")


def the_pages_of_a_long_book_are_its_download(office):
    """Both owners have lines on each day, so every page begins in the middle of their lists."""
    def pay(what, subject, number, **data):
        return cloud_event(f"long-{number}", what, subject, paymentId=f"long-{number}", amountMinor=100 + number, currency="USD",
                           paidOn=f"{office.year}-09-{1 + number * 5 % 7:02}", **data)

    def questions_for(path):
        office.system.wait_quiet()
        before = office.system.row("staff.0")["metrics"]["asked_total"]
        sees(office.get(path))
        office.system.wait_quiet()
        return office.system.row("staff.0")["metrics"]["asked_total"] - before

    names = [f"Payer {letter}{letter.lower()}son" for letter in "ABCDEFGHIJKL"]
    office.endorse(*map(office.row, names))
    people, events = list(map(office.id_of, names)), []
    for place, person in enumerate(people):
        events.append(registration(f"long-file-{place}", f"LONG-{place}", f"long-{place}", ASSOCIATION))
        for number in range(40 * place, 40 * place + 20):
            events += [pay("renewal.fee.paid", f"person/{person}", number, association=ASSOCIATION, kind="FEE_RENEWAL"),
                       pay("application.fee.paid", f"application/LONG-{place}", number + 20, kind="FEE_PROCESSING")]
    office.system.doors.publish("bank", events)
    lines = book(office, f"{office.year}-09-01", f"{office.year}-09-07")
    assert len(lines) == 480 and [line.on for line in lines] == sorted(line.on for line in lines), lines
    path, shown = f"/payments?from={office.year}-09-01&until={office.year}-09-07", []
    for number in range(1, 11):
        page = sees(office.get(f"{path}&page={number}"), "480 lines", f"${sum(line.cents for line in lines) / 100:.2f}")
        shown += map(cents, re.findall(r'<td class="num">(\$[\d.]+)</td>', page.html.partition("oldest first")[2]))
    assert shown == [line.cents for line in lines]
    assert questions_for(f"{path}&page=2") < questions_for(f"{path}&page=all") - 3, "a page asks for the whole book"
    returned = f"/payments/returned?of=LONG-0&entry=long-20&paid={office.year}-09-03"
    assert questions_for(returned) < questions_for(f"{path}&page=2"), "one payment's page asks for all that have no number"


def main():
    with card_office() as office:
        office.endorse(*map(office.row, RENEWERS + GRANTEES))
        a_later_event_changes_no_earlier_line(office)
        office.advance("2d")
        office.robin.sign_in()
        one_check_for_three_is_returned_at_once(office)
        link = an_invoice_lets_its_holder_pay_and_no_more(office)
        for check in (a_fund_pays_for_many, a_fund_pays_for_renewals_too, an_import_sets_dues_aside_and_sends_nothing,
                      a_portal_cannot_make_a_card_payment, stripe_has_not_always_moved_the_money, the_workbook_adds_up_to_what_each_page_shows,
                      the_test_of_cards_says_what_stripe_did, one_persons_entries_of_a_check_start_checked,
                      the_pages_of_a_long_book_are_its_download):
            office.robin.sign_in()
            check(office)
        office.advance("121d")
        sees(stranger(office).get(link), "has expired", status=404)


if __name__ == "__main__":
    main()
