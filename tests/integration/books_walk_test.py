"""Random months of money, by a seed (the first argument)."""
import collections
import datetime
import random
import re
import sys

from card_office import card_office
from cash_book import WHY, book, cents, dollars, erase, save
from renewal_office import answer, email_of, sees

RENEWERS = [f"{name} Example" for name in ("Avery", "Blake", "Casey", "Devon", "Emery")]
APPLICANTS = ["Ada Sample", "Bo Sample", "Cy Sample"]
EARLY, ERASED, STEPS = "Earl Early", "Someone who was erased", 70
METHODS = ["METHOD_CHECK"] * 4 + ["METHOD_CASH", "METHOD_TRANSFER"]


def money_of(lines):
    """What no later event may change."""
    return collections.Counter((one.on, one.entry, one.purpose, one.method, one.cents, one.aside) for one in lines)


class Walk:
    def __init__(self, office, seed):
        self.office, self.random = office, random.Random(seed)
        self.today, self.erased, self.done = datetime.date(office.year, 10, 10), 0, collections.Counter()
        office.endorse(*map(office.row, RENEWERS), [*office.row(EARLY)[:4], f"{office.year + 1}-12-31"])
        trial = office.trial(["Name", "Email", "Amount", "Paid on"], [EARLY, email_of(EARLY), "45", f"{office.year}-10-03"], kind="payments")
        answer(sees(trial, "Which renewal is it for?"), "Import", {2: "earlier"})
        self.files = {name: office.applicant(name).staff_url for name in APPLICANTS}
        self.people = RENEWERS + APPLICANTS

    def page(self, name):
        return self.office.robin.get(self.files[name] + "/exceptions") if name in self.files else self.office.person(name)

    def form(self, name, words):
        """One of the forms that their page offers under these words, or None."""
        links = [link for link in self.page(name).all("a") if link.text.startswith(words)]
        return self.office.robin.get(self.random.choice(links).attributes["href"]) if links else None

    def pay(self, name):
        amount = self.random.choice((2500, 2500, 7500, self.random.randrange(1000, 9000)))
        fields = {"aside": dollars(self.random.choice((0, 0, self.random.randrange(amount)))), "method": self.random.choice(METHODS),
                  "reference": str(self.random.randrange(1000, 9999))}
        if name in self.files:
            kind = self.random.choice(("FEE_REGISTRATION", "FEE_PROCESSING"))
            return save(self.office.robin.get(self.files[name] + "/do/payment"), kind=kind, amountMinor=dollars(amount), **fields)
        return save(self.form(name, "Enter a payment"), amount=dollars(amount), fee="FEE_RENEWAL", **fields)

    def refund(self, name):
        amount, form = dollars(self.random.randrange(100, 3000)), self.form(name, "Record a refund")
        dues = {"ofSetAside": "yes"} if form and "ofSetAside" in form.html and self.random.random() < 0.5 else {}
        return form and form.submit("Save", amount=amount, amountMinor=amount, reason=WHY, **dues).status == 200

    def bounce(self, name):
        form = self.form(name, "The check was returned")
        return form and form.submit("Save").status == 200

    def wait(self, _):
        days = self.random.randrange(1, 12)
        self.today += datetime.timedelta(days=days)
        self.office.advance(f"{days}d")
        return self.office.robin.sign_in()

    def held(self, name):
        """By the column "Paid" of their account, less what it shows as set aside."""
        rows = re.findall(r'<th scope="row">((?:(?!</th>)[\s\S])*)</th>\s*<td[^>]*"Charged">(.*?)</td>\s*<td[^>]*"Paid">(.*?)</td>',
                          self.office.person(name).html)
        return sum(cents(paid) - cents(charged) * ("Not for endorsement" in item) for item, charged, paid in rows)

    def erase(self, name):
        self.erased += self.held(name)
        self.people.remove(name)
        erase(self.office, name)

    def check(self):
        whole, first = book(self.office), datetime.date(self.office.year, 9, 25)
        start, cut, end = sorted(first + datetime.timedelta(days=days) for days in self.random.sample(range((self.today - first).days + 5), 3))
        assert book(self.office, start, cut) + book(self.office, cut + datetime.timedelta(days=1), end) == book(self.office, start, end)
        assert book(self.office, start, end) == [one for one in whole if str(start) <= one.on <= str(end)]
        accounts, aside = sum(map(self.held, self.people)), sum(one.aside for one in whole)
        assert sum(one.cents for one in whole) == accounts + aside + self.erased + 4500, (accounts, aside, self.erased, whole)

    def run(self):
        before = money_of(book(self.office))
        for step in range(1, STEPS + 1):
            act = self.random.choice([self.pay] * 4 + [self.refund] * 3 + [self.bounce, self.wait] * 2)
            self.done[act.__name__] += bool(act(self.random.choice(self.people)))
            if step == STEPS * 2 // 3:
                self.erase(max(RENEWERS, key=[one.name for one in book(self.office)].count))
            after = money_of(book(self.office))
            assert not before - after, (step, act.__name__, before - after)
            before = after
            if step % 10 == 0:
                self.check()
        assert min(self.done.values()) >= 2 and ERASED in [one.name for one in book(self.office)], self.done


def main():
    with card_office(key=None) as office:
        Walk(office, int(sys.argv[1]) if sys.argv[1:] else 1).run()


if __name__ == "__main__":
    main()
