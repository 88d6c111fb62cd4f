#!/usr/bin/python3
"""A season in which people pay by card, against the stand-in for Stripe."""
import base64
import concurrent.futures
import copy
import json
import pathlib
import re
import time

from card_office import card_office, cards_test, checkout_of, recorded, set_key
from remedy import remedy
from renewal_office import ASSOCIATION, BASE, email_of, sees, stranger
from stripe_stand_in import KEY, LIVE_KEY, PERMISSIONS, StripeStandIn
from stripe_types import complaints, need_stripe_package
from system import System, wait_until
from workspace import Member

AVERY, BLAKE, CASEY, DEVON, EMERY, FINLEY = RENEWERS = [f"{name} Example" for name in ("Avery", "Blake", "Casey", "Devon", "Emery", "Finley")]
ARRIVED, WHY = "Your payment has arrived", "As agreed on the phone."


def lacks(page, *phrases):
    assert not any(phrase in page.text for phrase in phrases), page
    return page


def today(office):
    office.system.wait_quiet()
    return office.get("/today")


def task_of(office, ready):
    return office.get("/cards/" + ready.path.partition("?")[0].rpartition("/")[2])


def wait_for(payer, payment, cents):
    wait_until("the payment on record", lambda: recorded(payer).get(payment) == cents)


def enter_check(office, applicant, kind, amount):
    sees(office.robin.get(applicant.staff_url + "/do/payment").submit("Save", kind=kind, amountMinor=amount))


def act(office, name, link, **fields):
    sees(office.person(name).follow(link).submit("Save", **fields))
    office.system.wait_quiet()


def fails(report, step, words):
    assert report["result"] == "failed" and words in report["summary"], report
    assert [one["label"] for one in report["steps"] if one["state"] != "ok"] == [step], report


# ---- the key ----

def it_is_off_without_a_key(office, ada):
    lacks(sees(ada.fees(), "How to pay $95", "never asks for a card"), "Pay by card")
    lacks(sees(ada.post(ada.url + "/fees"), "How to pay $95"), "Pay by card")
    sees(office.get("/cards"), "Paying by card is off")
    fails(cards_test(office.system), "Key", "stripe-key-scimha")
    assert not office.stripe.calls


def a_sandbox_refuses_a_live_key(office, ada):
    fails(set_key(office.system, LIVE_KEY), "Key", "takes real money")
    lacks(ada.fees(), "Pay by card")
    with remedy("stripe-refuses", office.system):
        assert not office.stripe.calls
        assert set_key(office.system, KEY)["result"] == "accepted"


def the_command_names_the_step_that_fails(office, ada):
    stripe, system = office.stripe, office.system
    del stripe.keys[KEY]
    fails(cards_test(system), "Checkout", "does not know the key")
    for missing, step, words in (("checkouts", "Checkout", "write Checkout Sessions"), ("refunds", "Refunds", "Charges and Refunds"),
                                 ("payment_intents", "Refunds", "Payment Intents")):
        stripe.keys[KEY] = PERMISSIONS - {missing}
        fails(cards_test(system), step, words)
    stripe.keys[KEY] = PERMISSIONS
    for call, step in (("POST", "/expire"), "Closing it"), (("GET", "/sessions"), "Payments"):
        stripe.fault = lambda method, path, call=call: "500" * (method == call[0] and path.endswith(call[1]))
        fails(cards_test(system), step, "no usable answer")
    stripe.fault, stripe.keys[KEY] = "", PERMISSIONS - {"disputes"}
    fails(cards_test(system), "Disputes", "read Disputes")
    sees(office.back(ada.fees().submit("Pay by card")), "You have not paid yet")
    with remedy("stripe-refuses", system, 10) as shown:  # A payer's calls have not hidden it.
        assert shown["detail"].endswith(f"{ASSOCIATION}: 403"), shown
        stripe.keys[KEY] = PERMISSIONS
        assert cards_test(system)["result"] == "accepted"
    assert not stripe.payments and [one["status"] for one in stripe.checkouts.values()].count("open") <= 2


def a_real_installation_takes_only_a_live_key():
    with StripeStandIn() as stripe, System(settings=stripe.settings()) as system:
        for key, words in (KEY, "takes no real money"), ("pretend", "takes no real money"), ("sk_live_Invented", "not a restricted key"):
            fails(set_key(system, key), "Key", words)
        assert not stripe.calls
        visitor, path = Member(system), "/sandbox/checkout/" + "0" * 32
        for page in visitor.get(path), visitor.send(path, {}):
            lacks(sees(page, status=404), "Pay by card")
        assert set_key(system, LIVE_KEY)["result"] == "accepted"


# ---- applications ----

def two_tabs_share_a_checkout_for_what_is_owed(office, ada):
    stripe, page = office.stripe, sees(ada.fees(), "How to pay $95", "Other ways to pay")
    first, second = page.submit("Pay by card", amountMinor="50", amount="1"), ada.fees().submit("Pay by card")
    assert checkout_of(first) == checkout_of(second) and first.headers["Refresh"] == "0; url=" + checkout_of(first)
    assert re.findall("<li>(.*?)</li>", stripe.checkout_page(checkout_of(first).rpartition("/")[2])) == \
        ["Registration fee: 20.00", "Processing fee: 75.00"]
    sees(office.back(first), "You have not paid yet")
    assert not recorded(ada), "the return address proves nothing"
    payment = stripe.pay(checkout_of(first))
    sees(page.submit("Pay by card"), ARRIVED)  # in a third tab, before she has returned
    sees(office.back(second), ARRIVED, "$95").follow("Back to my application")
    assert recorded(ada) == {payment: 9500} and len(stripe.payments) == 1
    sees(page.submit("Pay by card"), "You owe nothing")
    sees(stranger(office).get("/pay/" + "0" * 32), "no payment at this address", status=404)
    return payment, first


def a_changed_amount_closes_the_old_checkout(office):
    bo = office.applicant("Bo Sample")
    old = bo.fees().submit("Pay by card")
    enter_check(office, bo, "FEE_PROCESSING", "30")
    new = sees(bo.fees().submit("Pay by card"), "Pay $65 by card")
    assert not office.stripe.pay(checkout_of(old))
    assert checkout_of(office.back(old)) == checkout_of(new)
    payment = office.stripe.pay(checkout_of(new))
    office.advance("3m")  # He has closed the tab.
    wait_for(bo, payment, 6500)


def money_that_is_not_owed_goes_to_today(office):
    def pay_twice(name):
        one = office.applicant(name)
        ready = one.fees().submit("Pay by card")
        enter_check(office, one, "FEE_PROCESSING", "75")
        payment = office.stripe.pay(checkout_of(ready))
        sees(office.back(ready), ARRIVED, "could not apply all")
        sees(today(office), f"{name} paid $75 by card that we could not apply")
        assert recorded(one) == {payment: 2000}
        return one, ready, payment

    cy, ready, payment = pay_twice("Cy Sample")
    page = sees(task_of(office, ready), "had been paid in another way")
    sees(page.submit("Record the payment"), "It is recorded")
    page.submit("Record the payment")
    assert recorded(cy) == {payment: 9500}
    di, ready, payment = pay_twice("Di Sample")
    office.stripe.refund(payment, 7500)
    office.sweep()
    lacks(today(office), "Cy Sample paid", "Di Sample paid", "Di Sample was")
    assert recorded(di) == {payment: 2000}
    lacks(sees(office.back(ready), "You paid $95"), "recorded")


def refunds_are_recorded_with_a_click(office, ada, payment, ready):
    office.stripe.page_most = 2
    office.stripe.refund(office.stripe.sell())
    office.stripe.dispute(office.stripe.sell(metadata={"endorse": "bm90IG91cnM="}))
    office.stripe.refund(payment, 1000)
    office.sweep()
    assert sees(today(office), "Ada Sample was refunded $10").text.count("Open the payment") == 1, "other sales are ignored"
    page = sees(task_of(office, ready).submit("Leave the record as it is"), "nothing was recorded", "Stripe has $85 of it, and their record has $95")
    lacks(today(office), "was refunded")
    sees(page.submit("Record the refund"), "It is recorded")
    sees(ada.fees(), "How to pay $10")
    office.stripe.refund(payment)
    office.sweep()
    sees(task_of(office, ready), "refunded $85", "record $85 as refunded").submit("Record the refund")
    sees(ada.fees(), "How to pay $95")
    ada.record().submit("Send a reminder").submit("Send in 30 minutes")
    office.sweep()
    letter = wait_until("her reminder", lambda: office.texts_to(ada.email, "You can pay by card on this page:"))[-1]
    assert ada.home in letter.partition("You can pay by card on this page:")[2].split()[0], letter
    lacks(today(office), "Open the payment")
    office.stripe.page_most = 100


# ---- accounts ----

def a_renewal_is_paid_and_disputed(office):
    avery = office.renewer(AVERY)
    letter = office.letters(AVERY, "renew")[0]
    assert f"You can pay by card on this page: {letter.find('renew')}" in " ".join(letter.text.split()), letter.text
    form = sees(avery.fees(), "$25")
    sent = avery.request("POST", form.path, "pay=card", {"Content-Type": "application/x-www-form-urlencoded"}, follow=False)
    assert re.fullmatch("__Host-endorse-paying=.*; HttpOnly; .*Path=/; Secure", sent.headers["Set-Cookie"]), sent.headers
    ready = avery.get(sent.headers["Location"])
    payment = office.stripe.pay(checkout_of(ready))
    lacks(sees(sees(office.back(ready), ARRIVED).follow("Back to my renewal"), "Your payment Confirmed"), "Pay by card")
    assert recorded(avery) == {payment: 2500}
    assert email_of(AVERY) not in stranger(office).get(ready.path).html and "/renew/" not in stranger(office).get(ready.path).html
    office.stripe.dispute(payment, "warning_needs_response")
    dispute = office.stripe.dispute(payment)
    office.sweep()
    assert today(office).text.count(f"{AVERY} disputed $25") == 1, "an inquiry has taken no money"
    task_of(office, ready).submit("Record the refund")
    office.system.wait_quiet()
    sees(avery.fees(), "Pay by card")
    office.stripe.conclude(dispute, "won")
    office.sweep()
    sees(today(office), f"You won the dispute with {AVERY}")
    sees(task_of(office, ready).submit("Record the payment"), "both have $25")
    sees(avery.record(), "Balance $0")
    office.stripe.prevent_dispute(payment, "block")
    office.sweep()
    lacks(today(office), "Open the payment")
    office.stripe.prevent_dispute(payment, "resolution")
    office.sweep()
    sees(today(office), f"{AVERY} disputed $25")
    task_of(office, ready).submit("Record the refund")
    office.system.wait_quiet()
    sees(avery.fees(), "Pay by card")


def corrections_by_hand_are_seen(office, one, ready, payment):
    """Whatever a coordinator enters or takes back, the payment's page shows the difference from Stripe, and one click ends it."""
    def by_hand(link, button, **fields):
        path = f"{one.record().path}/{link}?entry={payment}-3"
        sees(office.robin.get(path).submit(button, reason=WHY, **fields))
        office.system.wait_quiet()

    def mends(difference, button, agreed):
        sees(office.get("/cards"), difference.replace(" of it", ""))
        sees(sees(task_of(office, ready), difference).submit(button), f"both have {agreed}")
        lacks(office.get("/cards"), "their record has")

    by_hand("undo-payment", "Remove")
    mends("Stripe has $25 of it, and their record has $0", "Record the payment", "$25")
    office.stripe.refund(payment, 1000)
    by_hand("refund", "Save", amount="4")
    office.sweep()
    mends("Stripe has $15 of it, and their record has $21", "Record the refund", "$15")
    by_hand("refund", "Save", amount="10")
    mends("Stripe has $15 of it, and their record has $5", "Record the payment", "$15")
    by_hand("undo-refund", "Undo")
    mends("Stripe has $15 of it, and their record has $25", "Record the refund", "$15")
    lacks(today(office), "Open the payment")


def a_check_meanwhile_leaves_a_credit(office):
    blake = office.renewer(BLAKE)
    ready = blake.fees().submit("Pay by card")
    act(office, BLAKE, "Enter a payment", reference="1042")
    payment = office.stripe.pay(checkout_of(ready))
    lacks(sees(sees(office.back(ready), ARRIVED).follow("Back to my renewal"), "You have a credit of $25"), "cannot pay")
    assert blake.record().text.count("The check was returned") == 1
    sees(blake.record(), "Card payment")
    sees(office.get("/cards"), "Perhaps also entered by hand")
    corrections_by_hand_are_seen(office, blake, ready, payment)
    check = re.search(r"/refund\?entry=(?!pi_)[^\"]+", blake.record().html)[0]
    sees(office.robin.get(blake.record().path + check).submit("Save", reason=WHY, amount="5"))
    refund = office.stripe.refund(payment, 500)
    office.sweep()
    sees(task_of(office, ready), "Another of their payments has a refund")
    office.stripe.conclude(refund, "failed")
    office.sweep()
    sees(today(office), f"{BLAKE} did not get a refund of $5")
    task_of(office, ready).submit("Mark as done")


def a_join_keeps_the_payment_in_view(office):
    """Devon has paid, and their record ends in that of Emery, who has paid too."""
    stays, ended = office.id_of(EMERY), office.id_of(DEVON)
    payment, = recorded(office.renewer(DEVON))
    office.join(sees(office.get(f"/people/{stays}/join?other={ended}"), "After the join"), stays=stays, reason=WHY)
    office.stripe.refund(payment, 1500)
    office.sweep()
    page = next(page for link in today(office).all("a") if "/cards/" in link.attributes.get("href", "")
                and payment in (page := office.robin.get(link.attributes["href"])).text)
    sees(page.submit("Record the refund"), "both have $35")


def the_export_asks_nothing_and_doubles_nothing(office):
    ours = sum(one["description"].startswith("Endorse order") for one in office.stripe.payments.values())
    export = office.stripe.export().replace(b"cardholder@bank.example", email_of(AVERY).encode())
    trial = sees(office.import_form().submit("Start the trial run", kind="payments", file=("payments.csv", export)),
                 "0 ready", "0 with a question", "nothing to import")
    assert trial.text.count("Paid by card in Endorse") == ours == 6, trial
    sees(office.get("/cards"), "6 payments, $400 in all")


def an_outage_slows_nothing_else(office):
    stripe, eve = office.stripe, office.applicant("Eve Sample")
    stripe.fault = "down"
    sees(eve.fees().submit("Pay by card"), "does not work right now", "ask the coordinator how to pay").follow("Back to my application")
    with remedy("stripe-unreachable", office.system):
        fails(cards_test(office.system), "Checkout", "no usable answer")
        stripe.fault = ""
        assert cards_test(office.system)["result"] == "accepted"
    ready = eve.fees().submit("Pay by card")
    payment, stripe.fault = stripe.pay(checkout_of(ready)), "hang"
    with concurrent.futures.ThreadPoolExecutor() as tabs:
        waiting = tabs.submit(office.back, ready)
        sees(office.visitor("Fay Sample").sign_in().page, "Sign out")
        sees(eve.fees(), "How to pay")
        assert not waiting.done(), "other pages and a letter came first"
        sees(waiting.result(), "cannot reach Stripe", "do not pay again")
    stripe.fault = ""
    sees(waiting.result().follow("Check again"), ARRIVED)
    assert recorded(eve) == {payment: 9500}


def a_restore_finds_payments_again(office):
    system, gil = office.system, office.applicant("Gil Sample")
    backup = system.doors.ctl("backup", "save")["file"]
    kept, _ = office.pay(gil.fees())
    office.stripe.refund(kept, 2000)
    lost, _ = office.pay(office.applicant("Hal Sample").fees())
    system.stop()
    assert system.doors.run("backup", "restore", backup, "--keep-settings") == 0
    system.start()
    office.robin.sign_in()
    wait_for(gil, kept, 9500)
    wait_until("the lost application's payment", lambda: "paid $95 by card that we could not apply" in today(office).text)
    sees(office.get("/cards"), lost, "9 payments")
    task = today(office).follow("Open the payment")
    sees(sees(task, "Look up the payer at Stripe").submit("Mark as done"), "It is off Today")
    office.sweep()
    sees(today(office), "Gil Sample was refunded $20")
    assert len(recorded(office.renewer(AVERY))) == 1


def the_last_day_counts_however_late_we_learn_of_it(office):
    casey, year = office.renewer(CASEY), office.year
    act(office, CASEY, "Enter a membership", until=office.due)
    act(office, CASEY, "Enter hours", topic="diversity", amount="15", on=f"{year}-03-02")
    act(office, CASEY, "Enter a renewal", ethics="yes", statement="yes")
    office.go_to(year + 1, 1, 1, hour=4, minute=45)  # 11:45 p.m. at the association
    ready = casey.fees().submit("Pay by card")
    office.stripe.fault = "down"
    payment = office.stripe.pay(checkout_of(ready))
    office.advance("3d")
    lacks(sees(office.back(ready), "do not pay again"), "We have no payment")
    office.stripe.fault = ""
    office.advance("11m")
    office.robin.sign_in()
    wait_for(casey, payment, 2500)
    lacks(sees(casey.record(), f"through December 31, {year + 1}", "Balance $0"), "Late fee")


def pay_on_account(office, name, cents, called):
    one = office.renewer(name)
    payment, page = office.pay(sees(one.fees(), f"${cents // 100}"))
    assert list(office.stripe.forms.values())[-1]["line_items"][0]["price_data"]["product_data"]["name"] == called
    lacks(sees(page, ARRIVED).follow("Back to my renewal"), "Pay by card", "You still owe")
    assert recorded(one) == {payment: cents}


def late_fees_reinstatements_and_debts_are_paid(office):
    pay_on_account(office, DEVON, 5000, "Renewal fee, with any late fee")
    office.go_to(office.year + 1, 3, 15)
    office.robin.sign_in()
    for name in EMERY, FINLEY:  # Their first links have ended.
        wait_until("the letter about the lapse", lambda name=name: "lapsed" in office.renewal_letters(name)[-1].text)
    assert "You can pay by card" in office.renewal_letters(EMERY)[-1].text
    pay_on_account(office, EMERY, 8000, "Reinstatement fee")  # with the missed renewal and its late fee
    act(office, FINLEY, "Enter a membership", until=f"{office.year + 1}-12-31", in_time="no")
    act(office, FINLEY, "Enter a reinstatement", ethics="yes")
    act(office, FINLEY, "Enter a payment", reference="1051")
    act(office, FINLEY, "The check was returned")
    sees(office.renewer(FINLEY).fees(), "You still owe $80")
    pay_on_account(office, FINLEY, 8000, "Endorsement fees that are still owed")


# ---- what left, and what stayed ----

def nothing_leaks(office, pages, ada):
    state = pathlib.Path(office.system.state)
    holders = {path for path in state.rglob("*") if path.is_file() and KEY.encode() in path.read_bytes()}
    assert {path.name for path in holders} == {"courier.secrets"}, holders
    assert not any(KEY in text for text in [*pages, *(letter.text for letter in office.relay.letters())])
    sent = json.dumps([call["fields"] for call in office.stripe.calls]).encode()
    sent += b"".join(base64.b64decode(call["fields"].get("metadata[endorse]", "")) for call in office.stripe.calls)
    for word in "Sample", "Example", "home.example", "/renew", "/my/", ada.id, office.id_of("Ada Sample"), office.id_of(AVERY):
        assert word.encode() not in sent, word


def the_calls_fit_the_types_of_stripe(calls):
    """One run of tsc also shows that it notices mistakes."""
    made = next(call for call in calls if "mode" in call["fields"] and call["status"] == 200)
    wrong = [copy.deepcopy(made) for _ in range(4)]
    wrong[0]["fields"]["sucess_url"] = wrong[0]["fields"].pop("success_url")
    wrong[1]["fields"]["mode"] = "paymnet"
    wrong[2]["answer"] = made["answer"].replace("amount_total", "amount_totla")
    wrong[3]["headers"]["Stripe-Version"] = "2020-08-27"
    said = complaints(calls + wrong)
    assert len(said) == 4 and all(word in "".join(said) for word in ("sucess_url", "paymnet", "amount_totla", "2020-08-27")), said


class Pages(list):
    def saw(self, _, page):
        self.append(page.html)


def step(check, *arguments):
    began = time.monotonic()
    result = check(*arguments)
    print(f"{time.monotonic() - began:5.1f} s  {check.__name__.replace('_', ' ')}", flush=True)
    return result


def main():
    need_stripe_package()
    Member.witness = pages = Pages()
    with card_office(key=None, settings='public_url = "https://endorse.example"\n') as office, concurrent.futures.ThreadPoolExecutor() as meanwhile:
        real = meanwhile.submit(step, a_real_installation_takes_only_a_live_key)
        office.endorse(*map(office.row, RENEWERS))
        ada = office.applicant("Ada Sample")
        for check in it_is_off_without_a_key, a_sandbox_refuses_a_live_key, the_command_names_the_step_that_fails:
            step(check, office, ada)
        paid = step(two_tabs_share_a_checkout_for_what_is_owed, office, ada)
        step(a_changed_amount_closes_the_old_checkout, office)
        step(money_that_is_not_owed_goes_to_today, office)
        step(refunds_are_recorded_with_a_click, office, ada, *paid)
        types = meanwhile.submit(step, the_calls_fit_the_types_of_stripe, list(office.stripe.calls))
        office.advance("2d")
        office.robin.sign_in()
        for check in (a_renewal_is_paid_and_disputed, a_check_meanwhile_leaves_a_credit, the_export_asks_nothing_and_doubles_nothing,
                      an_outage_slows_nothing_else, a_restore_finds_payments_again, the_last_day_counts_however_late_we_learn_of_it,
                      late_fees_reinstatements_and_debts_are_paid, a_join_keeps_the_payment_in_view):
            step(check, office)
        pages += [page.html for page in map(office.robin.get, (BASE + "/more", BASE + "/cards"))] + [json.dumps(office.system.conditions())]
        step(nothing_leaks, office, pages, ada)
        real.result()
        types.result()


if __name__ == "__main__":
    main()
