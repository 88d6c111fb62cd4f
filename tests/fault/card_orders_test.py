#!/usr/bin/python3
"""200 people pay by card in two tabs, while the courier and intake are killed and Stripe loses answers or says 429 and 500.
The applications and accounts must then hold exactly the payments that the stand-in took, and no one has paid twice."""
import collections
import concurrent.futures
import itertools
import os
import random
import threading

from card_office import card_office, checkout_of, recorded
from renewal_office import email_of
from system import wait_until

APPLICANTS, RENEWERS, AT_ONCE, KILLS = 40, 160, 20, 10
SEED = int(os.environ.get("ENDORSE_SEED", "0"))
FAULTS = ["drop"] * 2 + ["429", "500"] + [""] * 12
NAMES = [f"{first}{middle} {last}" for first, middle, last in itertools.product(
    ("Ari", "Bel", "Cor", "Dov", "Eli", "Fen", "Gal", "Hol"), ("ba", "dun", "kesh", "mip", "zor"),
    ("Example", "Sample", "Specimen", "Mockup", "Fixture"))]


def pay(office, payer, chance):
    """Pays on every checkout that she is shown, so only Endorse keeps her from paying twice.  Returns Stripe's IDs."""
    def click(page):
        ready = page.submit("Pay by card")
        return ready if "Continue to pay" in ready.text else None

    def offer():
        page = payer.fees()
        return any(button.text == "Pay by card" for button in page.all("button")) and page

    def try_in_two_tabs():
        with concurrent.futures.ThreadPoolExecutor(2) as tabs:
            return [ready for ready in tabs.map(click, [page, page]) if ready]

    page = wait_until("the button", offer, pause=0.2)
    shown = wait_until("a checkout", try_in_two_tabs, pause=0.2)
    way = chance.choice(["returns", "closes the tab", "clicks again"] * 6 + ["gives up"])
    paid = [office.stripe.pay(checkout_of(ready)) for ready in shown if way != "gives up"]
    if way == "returns":
        office.back(shown[0])
    elif way == "clicks again" and (again := click(page)):
        paid.append(office.stripe.pay(checkout_of(again)))
    return way, [payment for payment in paid if payment]


def main():
    chance, kills, done = random.Random(SEED), collections.Counter(), threading.Semaphore(0)
    with card_office() as office, concurrent.futures.ThreadPoolExecutor(AT_ONCE) as crowd:
        stripe, system = office.stripe, office.system
        office.endorse(*([name, email_of(name), "IFA", f"2019-{1 + place // 28:02}-{1 + place % 28:02}", office.due]
                         for place, name in enumerate(NAMES[:RENEWERS])))
        office.advance("2d")
        office.robin.sign_in()
        links = wait_until("the renewal links", lambda: len(found := {
            letter.to: link for letter in office.relay.letters() if (link := letter.find("renew"))}) == RENEWERS and found)
        payers = [office.renewer(name, links[email_of(name)]) for name in NAMES[:RENEWERS]]
        payers += map(office.applicant, NAMES[RENEWERS:][:APPLICANTS])
        chance.shuffle(payers)

        stripe.fault = lambda *_: chance.choice(FAULTS)
        visits = [crowd.submit(pay, office, payer, random.Random(chance.random())) for payer in payers]
        for visit in visits:
            visit.add_done_callback(lambda _: done.release())
        for victim in ["courier.0", "intake.0"] * (KILLS // 2):
            for _ in range(len(payers) // (KILLS + 1)):
                done.acquire()
            kills[victim] += system.kill(victim)
        ways, paid = zip(*(visit.result() for visit in visits))

        stripe.fault = ""
        wait_until("every program", lambda: not {"stopped", "program-silent"} & set(system.conditions()))
        office.advance("11m")  # Every call is repeated by then.  The hourly sweep must not be needed.
        taken = [{payment: stripe.payments[payment]["amount"] for payment in payments} for payments in paid]
        wait_until("the last payment", lambda: (month := office.get("/cards").text).count(" pi_") >= len(stripe.payments)
                   and "Not recorded yet" not in month)
        assert list(crowd.map(recorded, payers)) == taken
        assert [len(payments) for payments in paid] == [way != "gives up" for way in ways], "no one has paid twice"
        assert sum(map(len, taken)) == len(stripe.payments)
        office.sweep()
        assert list(crowd.map(recorded, payers)) == taken, "a sweep doubles nothing"
        assert "Open the payment" not in office.get("/today").text and min(kills.values()) >= 3
        print(f"{len(payers)} payers: {dict(collections.Counter(ways))}\nkills: {dict(kills)}\n"
              f"calls to Stripe by fault: {dict(collections.Counter(call['fault'] or 'none' for call in stripe.calls))}\n"
              f"{len(stripe.checkouts)} checkouts, {len(stripe.payments)} payments taken and {sum(map(len, taken))} on record, "
              f"${sum(sum(one.values()) for one in taken) // 100} in all")


if __name__ == "__main__":
    main()
