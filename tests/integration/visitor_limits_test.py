#!/usr/bin/python3
"""No visitor uses up a free Gmail account's emails or the disk, and a full room gets through."""
import contextlib
import urllib.parse

from applicant import Applicant
from own_pages import switch_on_own_pages
from relay import Relay
from remedy import remedy
from renewal_office import ASSOCIATION, Office, email_of, sees
from system import System, wait_until
from uploads import MOST, pdf, stored

LIMITED = "only to people who already have"


class Visitor(Applicant):
    """Comes through the proxy, from a network address of its own."""

    def __init__(self, house, email, network):
        super().__init__(house, email, ASSOCIATION)
        self.network = f"192.0.2.{network}"

    def request(self, method, url, body=None, headers=None, follow=True):
        return super().request(method, url, body, {"X-Forwarded-For": self.network} | (headers or {}), follow)

    def ask(self):
        return self.send(self.home + "/sign-in", {"email": self.email})

    def renew(self):
        return self.send("/renew", {"association": ASSOCIATION, "email": self.email})

    def begin(self):
        return self.post(self.home + "/start", name="Some Visitor", category="FA-IMH", region="SC")


class House:
    def __init__(self, office):
        self.office, self.system = office, office.system

    def letters(self, address, words):
        return [letter.text for letter in self.office.relay.letters() if letter.to == address and words in letter.text]

    def limits_hit(self):
        return self.system.conditions().get("limit-reached", {}).get("detail", "").split(", ")


def withdrawing_brings_no_new_room(house):
    visitor, files = Visitor(house, "visitor@else.example", 1).sign_in(), 0
    for _ in range(10):
        visitor.start("Some Visitor", "FA-IMH", "SC")
        sees(visitor.post(visitor.url + "/documents", what="DOCUMENT_OTHER", file=("a.pdf", b"<html>")), "PDF, JPEG", status=422)
        for _ in range(2 if files < 12 else 0):
            page = visitor.post(visitor.url + "/documents", what="DOCUMENT_OTHER", file=("a.pdf", pdf(f"Scan {files}", MOST)))
            files += 1
            assert (page.status, "uploaded too much" in page.text) == ((200, False) if files < 12 else (422, True)), page
        sees(visitor.post(visitor.url + "/withdraw"), "Withdrawn")
    assert len(stored(house.system.state)) == 11
    sees(visitor.begin(), "started too many applications", status=422)
    sees(Visitor(house, "Visitor+other@else.example", 2).sign_in().begin(), "started too many applications", status=422)
    wait_until("the status", lambda: house.limits_hit() == ["uploads", "new applications"])


def made_up_addresses_lock_out_no_one(house, dee):
    ada = Visitor(house, email_of("Ada Sample"), 3)
    dee.name_rater("Only Named", "named@work.example")
    dee.network = ada.network
    answers = [Visitor(house, f"made{number}@up.example", 3 + number // 110).ask().status for number in range(220)]
    assert answers[:110] == [200] * 100 + [429] * 10 and 140 < answers.count(200) <= 150, answers
    strangers = [Visitor(house, email, 3) for email in ("new@home.example", "named@work.example")]
    before = dee.links()
    pages = [sees(one.ask(), LIMITED, status=429).html for one in [*strangers, dee] + [ada] * 7]
    assert len(set(pages)) == 1, "the answer tells no one who is known, also after five unused links"
    sees(dee.sign_in(wait_until("the applicant's link", lambda: dee.links() - before).pop()).page, "Sign out")
    assert sees(ada.renew(), LIMITED, status=429).html == strangers[0].renew().html
    wait_until("the renewal link", lambda: house.letters(ada.email, "/renew/"))
    house.system.wait_quiet()
    assert len(ada.links()) == 5 and not any(one.links() for one in strangers)
    sees(dee.name_rater("Noor Later", "noor@work.example"), "Request created")
    wait_until("the request", lambda: house.letters("noor@work.example", "/rate/"))


def name_raters(one, name, count):
    return [one.name_rater(f"{name} Sample{letter}", f"{name.lower()}.{letter}.{one.email}") for letter in "abcdefg"[:count]]


def a_full_room_gets_through(house):
    room = [Visitor(house, f"student{number}@home.example", 5) for number in range(40)]
    assert all(one.ask().status == 200 for one in room)
    for one in room:
        one.sign_in(wait_until("the link", one.links).pop()).start("Some Student", "FA-IMH", "SC")
        for page in *name_raters(one, "Rater", 4), one.name_rater("Tess Trainer", "trainer@work.example", "RATER_TEACHER"):
            sees(page, "Request created")
    wait_until("every request", lambda: len(house.letters("trainer@work.example", "/rate/")) == 40)
    assert house.limits_hit() == [""]
    return room


def many_mailboxes_bring_no_more_than_a_room(house, room, dee):
    pages = [page for one in room[:8] for page in name_raters(one, "More", 7)]
    assert [page.status for page in pages] == [200] * 55 + [422]
    assert 'value="more.g.student7@home.example"' in sees(pages[-1], "asked for too many", status=422).html
    for path in "", "/withdraw":
        sees(room[-1].post(room[-1].url + path), "asked for too many", status=422)
    sees(dee.sign_in().name_rater("Gray Elsewhere", "gray@work.example"), "Request created")
    wait_until("another applicant's request", lambda: house.letters("gray@work.example", "/rate/"))
    with remedy("limit-reached", house.system):
        house.system.stop()
        house.system.start()
    sees(room[-1].post(room[-1].url + "/withdraw"), "Withdrawn")


def forms_have_an_end(dee):
    form = dee.get(dee.url + "/entry?of=training").fields("Save")
    body = urllib.parse.urlencode({"form-token": form["form-token"], "person": "none"}, doseq=True)
    for _ in range(999):
        dee.request("POST", dee.home, body, {"Content-Type": "application/x-www-form-urlencoded"}, follow=False)
    sees(dee.add("training", title="The last one"), "Your entry is saved")
    assert 'value="One too many"' in sees(dee.add("training", title="One too many"), "too many forms", status=422).html
    assert "One too many" not in dee.get(dee.url + "/entries?of=training").text


def main():
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings() + "mails_per_day = 500\n") as system:
        office = Office(system, relay)
        house = House(office)
        switch_on_own_pages(office.robin, ASSOCIATION)
        office.endorse(office.row("Ada Sample"))
        dee = Visitor(house, "dee@home.example", 9).sign_in()
        dee.start("Dee Invented", "FA-IMH", "SC")
        withdrawing_brings_no_new_room(house)
        made_up_addresses_lock_out_no_one(house, dee)
        office.advance("25h")
        wait_until("the end of the condition", lambda: house.limits_hit() == [""])
        many_mailboxes_bring_no_more_than_a_room(house, a_full_room_gets_through(house), dee)
        forms_have_an_end(dee)


if __name__ == "__main__":
    main()
