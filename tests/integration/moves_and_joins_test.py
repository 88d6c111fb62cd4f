#!/usr/bin/python3
"""One person has two records, and a renewal, its bounced check, transfers, their Undo, and a join come in every possible
order.  Each order is another person's life, and a small model says what both associations must show at its end.
It plays every eleventh life, or all with ENDORSE_VARIANTS=all."""
import collections
import datetime
import itertools
import os
import re
from typing import NamedTuple

from portals import HttpPortal, cloud_event
from renewal_office import Office, sees
from system import System

HOME, OTHER = "MI-AIMH", "VAIMH"  # Both are due on December 31.
FEES, FA, WHY, KEYS = {HOME: 3000, OTHER: 4000}, {"category": "FA", "ageLine": "IMH"}, "As agreed.", itertools.count()
FAR = "AAIMH-WA"  # It is due on June 30, and its fee is 30 Australian dollars.
FIRST_ON, LISTS = "2019-05-20", ("unsettled", "money-left")
# How the second record differs from the first.
SECOND = {"alike": {}, "older": {"endorsedOn": "2017-03-01"},
          "lapsed": {"endorsedOn": "2015-03-01", "renewedUntilOn": "2017-12-31", "status": "IMPORTED_LAPSED"}}


class Life(NamedTuple):
    """The records are 0, which begins at HOME, and 1."""
    second_at: str
    second_is: str  # a key of SECOND
    acts: tuple = ()  # (verb, record, association)

    def did(self, verb):
        return [act[1:] for act in self.acts if act[0] == verb]

    def records(self):
        """For each record that continues, why it is active: at HOME, at OTHER by itself, or there by a transfer."""
        held = {0: {HOME}, 1: set() if self.second_is == "lapsed" else {self.second_at}}
        for verb, record, _ in self.acts:
            if verb == "move":
                held[record] = held[record] - {HOME} | {"moved"}
            elif verb == "undo":
                held[record] = held[record] - {"moved"} | {HOME}
            elif verb == "join":
                held[record] |= held.pop(1 - record)
        return held

    def active_at(self):
        return {HOME if why == HOME else OTHER for held in self.records().values() for why in held}

    def has_left_unpaid(self, at):
        """Whether a check bounced there when its renewal had gone elsewhere, and no endorsement is left that could reopen."""
        verbs = [verb for verb, _, _ in self.acts]
        if "bounce" not in verbs or self.did("bounce")[0][1] != at or at in self.active_at():
            return False
        if (at, self.second_at, self.second_is) == (OTHER, OTHER, "lapsed"):  # This limit is in renewal's SPEC 2.15.
            return False
        then = self._replace(acts=self.acts[:verbs.index("bounce")])
        record = then.did("join")[0][0] if then.did("join") else self.did("bounce")[0][0]
        return at not in {HOME if why == HOME else OTHER for why in then.records()[record]}

    def next_acts(self):
        for record, held in self.records().items():
            if HOME in held and "moved" not in held and not self.did("undo"):
                yield "move", record, HOME
            if "moved" in held and not self.did("undo"):
                yield "undo", record, OTHER
            if not self.did("join"):
                yield "join", record, HOME if HOME in held else OTHER
            if not self.did("renew"):
                yield from (("renew", record, at) for at in sorted({HOME if why == HOME else OTHER for why in held}))
        if self.did("renew") and not self.did("bounce"):
            yield "bounce", *self.did("renew")[0]


def lives_from(life):
    if life.did("join") and life.did("move"):
        yield life
    for act in life.next_acts():
        # Of two records that are alike, the first act need only be tried on one.
        if life != Life(HOME, "alike") or act[1] == 0:
            yield from lives_from(life._replace(acts=(*life.acts, act)))


class Season:
    def __init__(self, office, lives):
        self.office, self.lives, self.day = office, lives, None
        self.go_to(datetime.date(office.year, 11, 10))
        office.system.add_portal("both", HOME, OTHER, FAR)
        self.portal = HttpPortal(office.system, "both")
        self.staff = {at: office.workspace.add("coordinator", at, name=f"Coordinator {at}") for at in FEES}
        self.ethics = self.portal.get(f"/v1/associations/{HOME}/requirements").json["ethics"]["version"]

    def events_of(self, name, verb, record, at):
        if verb == "resign":  # Only staff can record it.
            sees(self.staff[at].get(f"/staff/{at}/people/{name}-{record}/end").submit("End", cause="ENDING_RESIGNATION", reason=WHY))
            return []
        year, today, here = self.office.year, str(self.day), {"association": at}
        fee, currency, there = (3000, "AUD", FAR) if at == FAR else (FEES[at], "USD", OTHER)
        listed = {"endorsedOn": FIRST_ON, "renewedUntilOn": self.office.due} | SECOND[self.lives[name].second_is if record else "alike"]
        events = {
            "begin": [("standing.imported", here | FA | listed | {"importId": "old"}),
                      ("standing.import.released", here | {"importId": "old"})],
            "renew": [("membership.verified", here | {"untilOn": f"{year + 1}-12-31"}),
                      ("renewal.activity.added", {"activityId": "a", "topic": "TRAINING_DEI", "trainingHundredths": 1500,
                                                  "fromOn": f"{year}-05-01", "untilOn": f"{year}-05-05"}),
                      ("renewal.fee.paid", here | {"paymentId": "p", "kind": "FEE_RENEWAL", "amountMinor": fee, "currency": currency,
                                                   "paidOn": today}),
                      ("renewal.ethics.attested", here | {"signedOn": today, "version": self.ethics}),
                      ("renewal.no-sanction.attested", here | {"attestedOn": today}),
                      ("renewal.submitted", here | FA | {"submittedOn": today})],
            "extend": [("standing.extended", here | {"untilOn": f"{year + 1}-01-31", "decidedBy": "board", "reason": WHY})],
            "bounce": [("renewal.fee.withdrawn", here | {"paymentId": "p", "reason": WHY})],
            "refund": [("renewal.fee.refunded", here | {"paymentId": "p", "amountMinor": fee, "refundedOn": today, "reason": WHY})],
            "move": [("standing.transferred", {"fromAssociation": HOME, "toAssociation": there, "on": today})],
            "undo": [("standing.transferred", {"fromAssociation": there, "toAssociation": HOME, "on": today, "isMistake": True})],
            "join": [("person.joined", {"otherPersonId": f"{name}-{1 - record}", "reason": WHY})],
            "erase": [("person.erasure.requested", {"requestedOn": today})]}
        events["pay"] = [event for event in events["renew"] if event[0] == "renewal.fee.paid"]
        for again in "pay", "bounce":
            events["re" + again] = [(kind, data | {"paymentId": "q"}) for kind, data in events[again]]
        for name_of_fee, amount in ("double", 2 * fee), ("card", fee + 120), ("part", 1100):
            events[name_of_fee] = [(kind, data | {"amountMinor": amount}) for kind, data in events["pay"]]
        events["submit"] = [event for event in events["renew"] if event not in events["pay"]]
        return [cloud_event(f"e{next(KEYS)}", kind, f"person/{name}-{record}", **data) for kind, data in events[verb]]

    def play(self, acts):
        events = [event for act in acts for event in self.events_of(*act)]
        for first in range(0, len(events), 200):
            batch = events[first:first + 200]
            for _ in range(5):  # On a loaded machine, the door may answer "busy", and a portal then sends the batch again.
                answer = self.portal.post(batch, "application/cloudevents-batch+json", timeout=120)
                if answer.body.count(b'"receipt"') == len(batch):
                    break
                self.office.system.wait_quiet()
            assert answer.body.count(b'"receipt"') == len(batch), answer
        self.office.system.wait_quiet()

    def go_to(self, day):
        if self.day:
            self.office.advance(f"{(day - self.day).days}d")
        else:
            self.office.go_to(day.year, day.month, day.day)
        self.day = day

    def active(self):
        """For each person, where they are active, and since when."""
        found = collections.defaultdict(list)
        for row in self.portal.listed("people", "status=STANDING_ACTIVE"):
            found[row["id"].partition("-")[0]] += [(one["association"], one["since"]) for one in row["standings"]
                                                   if one["status"] == "STANDING_ACTIVE"]
        return found

    def counted(self, at):
        """For each person, the board's figures that count them, and the LISTS that they are on."""
        found = collections.defaultdict(list)
        for figure in "start", "endorsed", "reinstated", "moved-in", "lapsed", "left", "end", "renewed", "open", *LISTS:
            path = f"renewals?list={figure}" if figure in LISTS else f"figures/{figure}?year={self.office.year}"
            for number in itertools.count(1):
                page = self.staff[at].get(f"/staff/{at}/{path}&page={number}")
                for name in re.findall(r'/people/(life\d+)-\d"', page.html):
                    found[name].append(figure)
                if f"page={number + 1}" not in page.html:
                    break
        return found

    def totals(self):
        """The figures that an erasure must not change: all of last year's, and this year's start, arrivals, and renewals."""
        found = {}
        for at, year in itertools.product(FEES, (self.office.year - 1, self.office.year)):
            rows = re.findall(r"All endorsements</th>(.*?)</tr>", self.staff[at].get(f"/staff/{at}/figures?year={year}").html, re.S)
            counts = re.findall(r'data-label="([^"]+)">(?:<a[^>]*>)?(\d+)', "".join(rows))
            found[at, year] = counts if year < self.office.year else counts[:5], dict(counts)["Renewed"]
        return found


def faults_of(life, counted, listed):
    active = life.active_at()
    if sorted(active) != sorted(at for at, _ in listed):
        yield "active elsewhere"
    for at, since in listed if not any("moved" in held for held in life.records().values()) else ():
        if since != (SECOND["older"]["endorsedOn"] if (at, "older") == life[:2] else FIRST_ON):
            yield f"an undone transfer has changed the start at {at}"
    for at in FEES:
        was, now = at == HOME or (at == life.second_at and life.second_is != "lapsed"), at in active
        right = ["start"] * was + ["moved-in"] * (now and not was) + ["left"] * (was and not now) + ["end"] * now
        if [figure for figure in counted[at] if figure not in ("renewed", "open", "unsettled")] != right:
            yield f"{at} should count {right}"
        if ("unsettled" in counted[at]) != life.has_left_unpaid(at):
            yield f"wrong on the list of the unsettled at {at}"
        if {"renewed", "open"} <= set(counted[at]):
            yield f"both renewed and open at {at}"
    renewals = sum(figures.count("renewed") for figures in counted.values())
    owing = {at for at in FEES if "open" in counted[at]}
    if not life.did("renew"):
        if renewals or owing != active:
            yield "a renewal was skipped"
        return
    paid_at = life.did("renew")[0][1]
    if not life.did("bounce"):
        # An Undo can take a renewal home, and a later join can give it to OTHER's own endorsement too.
        if renewals != 1 and not (renewals == 2 and active == set(FEES) and paid_at == OTHER and life.did("undo")):
            yield f"the renewal counts {renewals} times"
        if paid_at in owing or owing == active:
            yield "the renewal is lost"
    elif "renewed" in counted[paid_at] or paid_at in active - owing:
        yield "the bounced check still counts"


def a_renewal_that_an_undo_completes_can_reopen(season):
    for verbs, figure in (("begin", "submit", "move", "pay", "undo"), "renewed"), (("bounce",), "open"):
        for verb in verbs:
            season.play([("life80000", verb, 0, HOME)])
        assert (counted := season.counted(HOME)["life80000"]) == ["start", "end", figure], counted


def money_that_no_renewal_uses_is_told(season):
    staff = season.staff[HOME]
    # A verb with a + is done to the second record.
    told = ["pay repay", "pay move", "move pay", "repay renew", "renew repay", "repay renew move", "renew begin+ repay+ join",
            "renew begin+ repay+ move move+ join", "repay begin+ renew+ move move+ join", "double submit", "double repay submit refund", "pay resign"]
    untold = ["renew move bounce", "pay move refund", "pay move undo", "renew move", "repay renew refund", "repay renew bounce",
              "card submit", "renew resign", "repay renew refund move rebounce"]
    lives = {f"life{number}": verbs for number, verbs in enumerate(untold + told, 70000)}
    season.lives |= dict.fromkeys(lives, Life(HOME, "alike"))
    for verbs in itertools.zip_longest(*(["begin", *life.split()] for life in lives.values())):
        season.play((name, verb.rstrip("+"), verb.count("+"), HOME) for name, verb in zip(lives, verbs) if verb)
    listed = [lives[name] for name in sorted(re.findall(r'/people/(life\d+)-0"', staff.get(f"/staff/{HOME}/renewals?list=money-left").html))]
    noted = [verbs for name, verbs in lives.items() if "You hold $30 of theirs" in staff.get(f"/staff/{HOME}/people/{name}-0").text]
    assert listed == noted == told, (listed, noted)
    # The first has yet to renew and has no email address, so Today counts them under that.
    sees(staff.get(f"/staff/{HOME}/today"), f"{len(told) - 1} people have paid money that no renewal uses", "2 people have moved away")
    sees(staff.get(f"/staff/{HOME}/people/{max(lives)}-0/erase"), "You hold $30 of theirs")
    assert "owe nothing" not in sees(staff.get(f"/staff/{HOME}/people/life70000-0/payment"), "$30").text
    for verb, owed in ("part", "$19"), ("bounce", "$30"):
        season.play([("life70000", verb, 0, HOME)])
        sees(sees(staff.get(f"/staff/{HOME}/people/life70000-0"), f"lacks {owed}").follow("Enter a payment"), f"They owe {owed}")
    season.go_to(season.day + datetime.timedelta(1))
    assert "lacks $30" not in sees(staff.get(f"/staff/{HOME}/people/life70000-0/payment").submit("Save"), "The payment is saved").text


def money_for_a_renewal_that_was_made_elsewhere_is_told(season):
    for name, stays in ("life60000", 0), ("life60001", 1):
        season.lives[name] = Life(OTHER, "alike")
        for act in ("begin", 0, HOME), ("begin", 1, OTHER), ("renew", 0, HOME), ("pay", 1, OTHER), ("move", 0, HOME), ("join", stays, OTHER):
            season.play([(name, *act)])
        sees(season.staff[OTHER].get(f"/staff/{OTHER}/people/{name}-{stays}"), "You hold $40 of theirs")


def a_renewal_that_a_join_completes_is_news_of_that_day(season):
    name = "life50000"
    season.lives[name] = Life(HOME, "alike")
    season.play((name, verb, record, HOME) for verb, record in (("begin", 0), ("begin", 1), ("submit", 0), ("pay", 1)))
    season.go_to(season.day + datetime.timedelta(2))
    season.play([(name, "join", 0, HOME)])
    today = (season.day - datetime.date(1970, 1, 1)).days
    page = season.staff[HOME].get(f"/staff/{HOME}/renewals?list=completed&from={today}")
    assert re.findall(r'/people/(life\d+)-0"', page.html) == [name], page


def a_lapse_after_the_join_counts_on_its_due_date(season):
    year, stays = season.office.year, {"life90000": 0, "life90001": 1}
    season.lives |= dict.fromkeys(stays, Life(HOME, "older"))
    season.play((name, verb, record, HOME) for name in stays for verb, record in (("begin", 0), ("begin", 1), ("renew", 0), ("extend", 1)))
    season.go_to(datetime.date(year + 1, 1, 3))
    for verb in "move", "join", "bounce":
        season.play((name, verb, record if verb == "join" else 0, HOME) for name, record in stays.items())
    season.go_to(datetime.date(year + 1, 3, 1))
    counted = season.counted(HOME)
    assert [counted[name] for name in stays] == [["start", "lapsed"]] * 2, [counted[name] for name in stays]


def move_to_other_dates(season):
    """Plays each order of a renewal, a move to FAR, and its Undo.  Returns where each person must be active in March."""
    orders = [order for count in (1, 2, 3) for order in itertools.permutations(("move", "undo", "renew"), count)
              if [verb for verb in order if verb != "renew"] in (["move"], ["move", "undo"])]
    right = {}
    for number, order in enumerate(orders, 40000):
        name, at = f"life{number}", HOME
        season.lives[name] = Life(HOME, "alike")
        season.play([(name, "begin", 0, HOME)])
        for verb in order:
            season.play([(name, verb, 0, at if verb == "renew" else FAR)])
            at = {"move": FAR, "undo": HOME}.get(verb, at)
        right[name] = [at] * ("renew" in order)
    return right


def main(office):
    lives = [life for second in itertools.product(FEES, SECOND) for life in lives_from(Life(*second))]
    stride = 1 if os.environ.get("ENDORSE_VARIANTS") == "all" else 11
    lives = {f"life{number}": lives[number] for number in range(0, len(lives), stride)}
    season = Season(office, lives)
    season.play((name, "begin", record, at) for name, life in lives.items() for record, at in enumerate((HOME, life.second_at)))
    for step in range(max(len(life.acts) for life in lives.values())):
        season.play((name, *life.acts[step]) for name, life in lives.items() if step < len(life.acts))
        if step % 2:  # Some acts share a day, and some do not.
            season.go_to(season.day + datetime.timedelta(1))
    faults, counted, active = [], {at: season.counted(at) for at in FEES}, season.active()
    for name, life in lives.items():
        theirs = {at: counted[at][name] for at in FEES}
        faults += [f"{fault}: {name} {tuple(life)}: {theirs}" for fault in faults_of(life, theirs, active[name])]
    assert not faults, f"{len(faults)} faults in {len(lives)} lives:\n" + "\n".join(faults)
    sees(season.staff[HOME].get(f"/staff/{HOME}/today"), "moved away with a renewal that now lacks something")
    before = season.totals()
    season.play((name, "erase", min(life.records()), HOME) for name, life in lives.items())
    assert not season.active() and season.totals() == before, (before, season.totals())
    print(f"{len(lives)} lives")
    a_renewal_that_an_undo_completes_can_reopen(season)
    money_that_no_renewal_uses_is_told(season)
    money_for_a_renewal_that_was_made_elsewhere_is_told(season)
    a_renewal_that_a_join_completes_is_news_of_that_day(season)
    right = move_to_other_dates(season)
    a_lapse_after_the_join_counts_on_its_due_date(season)
    active = season.active()
    assert {name: [at for at, _ in active[name]] for name in right} == right, ("a renewal was skipped or lost", active, right)
    assert "moved away" not in sees(season.staff[HOME].get(f"/staff/{HOME}/today"), "no renewal uses").text, "that task ends after 90 days"


if __name__ == "__main__":
    with System(settings='sandbox = "yes"\nportal_rate = "1000000"\n') as system:
        main(Office(system, None))
