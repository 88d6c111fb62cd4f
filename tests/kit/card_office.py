"""The association of renewal_office.py, with its applicants' pages on, and the stand-in for Stripe."""
import contextlib
import pathlib
import re
import shutil
import tempfile
import types

from applicant import Applicant
from own_pages import switch_on_own_pages
from relay import Relay, put_secret
from renewal_office import ASSOCIATION, Office, email_of, sees, stranger
from stripe_stand_in import KEY, StripeStandIn
from system import ROOT, System, wait_until

SECRET = f"stripe-key-{ASSOCIATION.lower()}"
RETURN_BY_REQUEST = 'edition "2026-02-02" {\n  reinstate_ratings = 0 # assumed\n  reinstate_fee = 30 # assumed\n}\n'


def cards_test(system, association=ASSOCIATION):
    return system.doors.ctl("cards", "test", association, may_fail=True)


def set_key(system, key):
    """Only the courier reads it, so only the courier starts again."""
    before = system.running_pid("courier.0")
    put_secret(system, SECRET, key)
    system.kill("courier.0")
    wait_until("the new courier", lambda: system.pid("courier.0") not in (before, -1))
    return wait_until("its answer", lambda: (report := cards_test(system)) and "steps" in report and report)


def checkout_of(page):
    """The address that "Pay by card" has led to."""
    return sees(page, "You enter your card on a page of Stripe").named("a", "Continue to pay").attributes["href"]


class CardOffice(Office):
    """An application for IFS costs $20 and $75."""

    def __init__(self, system, relay, stripe):
        super().__init__(system, relay)
        self.stripe = stripe
        switch_on_own_pages(self.robin, ASSOCIATION)

    def texts_to(self, address, words=""):
        return [letter.text for letter in self.relay.letters() if letter.to == address and words in letter.text]

    def visitor(self, name):
        return Applicant(types.SimpleNamespace(system=self.system, letters=self.texts_to), email_of(name), ASSOCIATION)

    def applicant(self, name):
        one = self.visitor(name).sign_in()
        one.start(name, "FS-IMH", "SC")
        one.fees, one.record = lambda: one.get(one.url + "/fees"), lambda: self.robin.get(one.staff_url)
        return one

    def renewal_letters(self, name):
        return [letter for letter in self.letters(name, "") if letter.find("renew")]

    def renewer(self, name, link=None):
        """They use the link in their newest letter."""
        one, link = stranger(self), link or wait_until("a link", lambda: self.renewal_letters(name))[-1].find("renew")
        one.fees, one.record = lambda: one.get(link), lambda: self.person(name)
        return one

    def pay(self, page):
        """From a page with "Pay by card" to Stripe and back.  Returns the payment's ID, and the page after it."""
        ready = page.submit("Pay by card")
        return self.stripe.pay(checkout_of(ready)), self.back(ready)

    def back(self, ready):
        return ready.member.get(self.stripe.forms[checkout_of(ready).rpartition("/")[2]]["success_url"])

    def sweep(self):
        """Lets an hour pass, and waits until the courier has read the last of Stripe's lists."""
        before = len(self.stripe.calls)
        self.advance("61m")
        wait_until("the sweep", lambda: any(call["path"] == "/v1/disputes" and '"has_more": false' in call["answer"]
                                            for call in self.stripe.calls[before:]))
        self.system.wait_quiet()


def recorded(payer):
    """The card payments on the application or the account itself, as the coordinator sees them: cents by Stripe's ID."""
    page, found = sees(payer.record()), {}
    fees = {link.attributes["href"].rpartition("=")[2]: link.text for link in page.all("a")
            if re.search(r"(/do/refund\?item|/undo-payment\?entry)=pi_", link.attributes["href"]) and "$" in link.text}
    for name, words in fees.items():
        payment = name.rpartition("-")[0]
        found[payment] = found.get(payment, 0) + round(float(re.search(r"\$(\d+(\.\d\d)?)", words)[1]) * 100)
    return found


@contextlib.contextmanager
def card_office(key=KEY, settings=""):
    with tempfile.TemporaryDirectory() as rules, StripeStandIn() as stripe, contextlib.closing(Relay()) as relay:
        shutil.copytree(pathlib.Path(ROOT, "deploy", "policy"), rules, dirs_exist_ok=True)
        with open(pathlib.Path(rules, f"{ASSOCIATION}.conf"), "a", encoding="utf-8") as file:
            file.write(RETURN_BY_REQUEST)
        with System(settings=f'policy_dir = "{rules}"\n' + relay.settings() + stripe.settings() + settings) as system:
            office = CardOffice(system, relay, stripe)
            assert not key or set_key(system, key)["result"] == "accepted"
            yield office
