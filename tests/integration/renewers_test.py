#!/usr/bin/python3
"""Renewers do only what their newest page or letter says, while the office is away from October until February.

The seed decides who does what, in which order, and on which days.  ENDORSE_SEED=N plays another one, and
ENDORSE_VARIANTS=all plays several.
"""
import datetime
import html
import os
import random
import re

from renewal_office import HEADINGS, as_csv, email_of, id_found, open_office, sees, stranger
from system import wait_until

# The fee, and what a late renewal costs where there is a late period.
FEES = {"MassAIMH": (0, None), "VAIMH": (40, None), "SCIMHA": (25, 50), "MI-AIMH": (30, 55)}
SEND = "Send my renewal"
DIVERSITY = "Training on diversity, equity, and inclusion"
STAYING = ("usual", "usual", "usual", "signs first", "last day", "supervised", "first", "first", "paper", "paper")
LAPSING = ("never sends", "stays short", "never pays")


def kinds_at(association):
    fee, late_fee = FEES[association]
    return [*STAYING, "never sends", "stays short", *["never pays", "pays after no"] * bool(fee), *["late"] * bool(late_fee)]


def name_at(association, last_name):
    return f"{association.replace('-', '').capitalize()} {last_name}"


def words(markup):
    return " ".join(html.unescape(re.sub("<[^>]*>", " ", markup)).split())


def top_of(page):
    """What someone reads who reads little: the heading, the lead, and the next step."""
    return words(" ".join(re.findall(r'<h1>.*?</h1>|<p class="lead">.*?</p>|<div class="next".*?</div>', page.html, re.S)))


class Renewer:
    def __init__(self, season, association, kind, number):
        self.season, self.association, self.kind = season, association, kind
        self.name = name_at(association, "Sample" + chr(ord("a") + number))
        self.browser, self.diary, self.letters, self.busy_days = stranger(season.office), [], [], set()
        self.link, self.linked_on, self.unread, self.id = None, None, "", None
        self.check, self.has_joined, self.has_signed = None, False, False
        self.is_first = kind == "first"
        self.fee = 0 if self.is_first and association != "SCIMHA" else FEES[association][0]
        self.owes = self.fee > 0
        self.plan = self.draw_plan(season.random)

    def draw_plan(self, draw):
        """Each act with the first day on which they are ready for it."""
        acts = ["send", "pay", "join", "train", "train again", *["be supervised"] * (self.kind == "supervised")]
        draw.shuffle(acts)
        if self.kind == "signs first":
            acts.sort(key=lambda act: act != "send")
        days = self.season.late_days if self.kind == "late" else self.season.days
        days = days[-1:] * len(acts) if self.kind == "last day" else sorted(draw.choices(days, k=len(acts)))
        never = {"never sends": "send", "stays short": "train again", "never pays": "pay", "pays after no": "pay"}.get(self.kind)
        return [(day, act) for day, act in zip(days, acts) if act != never]

    def note(self, what):
        self.diary.append(f"{self.season.today}: {what}")

    def expect(self, is_so, fault):
        if not is_so:
            self.season.faults.setdefault(self, {})[fault] = None

    def read(self, text, where):
        self.expect(not (self.owes and "nothing more" in text.lower()), f"{where} says “nothing more” while money is owed")

    def receive(self, letter):
        text = " ".join(letter.text.split())
        self.letters.append(letter)
        self.note(f"  gets “{letter.subject}” {re.findall(r'^- (.*)', letter.text.replace(chr(13), ''), re.M) or ''}")
        self.read(text, f"“{letter.subject}”")
        if re.search(r"\d (more )?hours? of", text):
            year = self.season.year + ("next renewal needs" in text)
            self.expect(re.search(f"(from|since) January 1, {year}", text), f"“{letter.subject}” does not say from when hours count")
        self.unread = text
        if letter.find("renew"):
            self.link, self.linked_on = letter.find("renew"), self.season.today

    def see(self, page):
        self.read(sees(page).text, "the page")
        return page

    def do_one_thing(self):
        """The first act that they are ready for, and that they are asked for.  A letter counts until they act on a page."""
        ready = [step for step in self.plan if step[0] <= self.season.today]
        if not ready or not self.link:
            return False
        page = self.see(self.browser.get(self.link))
        for step in ready:
            if getattr(self, step[1].replace(" ", "_"))(page):
                self.plan.remove(step)
                return True
        return False

    def submit(self, page, button, **fields):
        self.unread = ""
        self.note(f"  sees “{top_of(self.see(page.submit(button, **fields)))}”")
        return True

    def send(self, page):
        is_asked = SEND in top_of(page) + self.unread or "Sign and send" in top_of(page) or "- the renewal form" in self.unread
        if not is_asked or not any(button.text == SEND for button in page.all("button")):
            return False
        boxes = {box.attributes["name"]: box.attributes["value"] for box in page.all("input")
                 if box.attributes.get("type") == "checkbox" and box.attributes["name"] != "supervises"}
        self.expect(not (boxes and self.has_signed), "is asked to sign twice")
        self.has_signed = True
        self.note(f"sends the page, and checks {list(boxes)}")
        return self.submit(page, SEND, **boxes)

    def add_hours(self, page, link, label, amount, **fields):
        counts = re.findall(rf"{label}[^.\d]* (\d+) of (\d+)", page.text, re.I)
        if not any(int(have) < int(needed) for have, needed in counts):
            return False
        day = min(self.season.today, self.season.due)
        while day in self.busy_days:  # The page would ask whether these are the same hours.
            day -= datetime.timedelta(1)
        self.busy_days.add(day)
        self.note(f"enters {amount} hours of {label}, dated {day}")
        return self.submit(self.see(page.follow(link)), "Save these", amount=amount, **{"from": str(day)}, **fields)

    def train(self, page):
        return self.add_hours(page, "Add hours of training", "training", "9", topic=DIVERSITY, title="Sleep and play")

    def train_again(self, page):
        return self.add_hours(page, "Add hours of training", "training", "6", topic=DIVERSITY, title="Feeding")

    def be_supervised(self, page):
        name = name_at(self.association, "Supervisor")
        return self.add_hours(page, "Add reflective supervision", "reflective supervision", "12", supervisor=name,
                              supervisor_email=email_of(name))

    def pay(self, page):
        asked = re.search(r"\$(\d+) (to pay|renewal fee|fee for a late)", page.text + self.unread)
        if asked:
            self.check = (asked[1], self.season.today)
            self.note(f"mails a check for ${asked[1]}")
        return bool(asked)

    def join(self, page):
        if re.search(r"membership through (?![^.]{0,20} Confirmed)", page.text + self.unread):
            self.has_joined = True
            self.note("buys a membership elsewhere")
        return self.has_joined

    def member_through(self):
        year = self.season.year
        return f"{year + 1}-06-30" if self.association == "SCIMHA" else f"{year + (self.kind == 'late')}-12-31"


class Season:
    def __init__(self, office, seed):
        self.office, self.year, self.random = office, office.year, random.Random(seed)
        self.today, self.due = datetime.date(self.year, 10, 11), datetime.date(self.year, 12, 31)
        self.days = [*self.some_days(self.today, 80, 6), self.due]
        self.late_days = [*self.some_days(self.due, 30, 1), datetime.date(self.year + 1, 1, 31)]
        self.people = [Renewer(self, association, kind, number) for association in FEES
                       for number, kind in enumerate(kinds_at(association))]
        self.faults, self.delivered, self.coordinators = {}, 0, {}

    def some_days(self, after, span, count):
        return [after + datetime.timedelta(days) for days in sorted(self.random.sample(range(1, span + 1), count))]

    def at(self, association):
        return [person for person in self.people if person.association == association]

    def staff_page(self, association, path):
        if association not in self.coordinators:
            self.coordinators[association] = self.office.workspace.add("coordinator", association)
        return sees(self.coordinators[association].get(f"/staff/{association}{path}"))

    def registry(self, association):
        return sees(stranger(self.office).get(f"/registry/{association}")).text

    def deliver(self):
        """Hands out the new letters, and says how many each person got."""
        letters = self.office.relay.letters()[self.delivered:]
        self.delivered += len(letters)
        counts = {}
        for person in self.people:
            own = [letter for letter in letters if letter.to == email_of(person.name)]
            counts[person] = len(own)
            for letter in own:
                person.receive(letter)
        return counts

    def after_one_act_each(self):
        self.office.system.wait_quiet()
        self.office.advance("35m")  # Some letters wait half an hour for an Undo.
        for person, count in self.deliver().items():
            person.expect(count <= 1, f"one act on {self.today} brought {count} letters")

    def live(self, day):
        self.office.go_to(day.year, day.month, day.day)
        self.today, self.coordinators = day, {}
        self.deliver()
        busy = self.people
        while busy := [person for person in busy if person.do_one_thing()]:
            self.after_one_act_each()

    def import_everyone(self):
        for association in FEES:
            rows = [[person.name, email_of(person.name), "IFS" if person.kind == "supervised" else "IFA",
                     f"{self.year}-03-02" if person.is_first else "2019-05-20", str(self.due)] for person in self.at(association)]
            name = name_at(association, "Supervisor")
            rows.append([name, email_of(name), "IMHS", "2015-05-20", f"{self.year + 1}-12-31"])
            trial = self.staff_page(association, "/import").submit("Start the trial run", kind="endorsed",
                                                                   file=("list.csv", as_csv(HEADINGS, *rows)))
            sees(trial.submit("Import").follow("Release").submit("Release the import"), "The import is released for")
            wait_until("the supervisor on the registry", lambda: name in self.registry(association))
        self.office.advance("1d")
        self.deliver()
        for person in self.people:
            found = self.coordinators[person.association].send(f"/staff/{person.association}/people", {"find": person.name})
            person.id = id_found(found, person.name)

    def enter_what_came_early(self):
        """Paper forms, with or without all hours and the check; and the memberships of a few others."""
        for person in self.people:
            if person.kind == "paper":
                fields = {"ethics": "yes", "statement": "yes", "hours-topic-1": DIVERSITY, "hours-from-1": f"March {self.year}",
                          "hours-amount-1": self.random.choice(("9", "15"))}
                if person.fee and self.random.random() < 0.3:
                    fields["amount"], person.owes = str(person.fee), False
                person.has_signed = True
                person.note(f"the office enters a paper form: {fields}")
                sees(self.staff_page(person.association, f"/people/{person.id}/renewal").submit("Save", **fields), "is saved")
            elif person.kind == "usual" and self.random.random() < 0.3:
                person.note("the office enters a membership")
                sees(self.staff_page(person.association, f"/people/{person.id}/membership").submit("Save", until=person.member_through()))
        self.after_one_act_each()

    def answer_the_notices(self):
        """The office says yes to what it finds in its mail and in its list of members, and no to the rest."""
        for association in FEES:
            page, answers = self.staff_page(association, "/renewals/notices"), {}
            for person in self.at(association):
                paid, member = f"paid-{person.id}", f"member-{person.id}"
                if f'name="answer-{paid}"' in page.html:
                    person.expect(page.fields("Save the answers")[f"date-{paid}"] == [""], "a date is proposed for the payment")
                    answers[f"answer-{paid}"] = "yes" if person.check else "no"
                    if person.check:
                        answers[f"amount-{paid}"], answers[f"date-{paid}"] = map(str, person.check)
                        person.owes = False
                    person.note(f"the office says {answers[f'answer-{paid}']} to the payment")
                if f'name="answer-{member}"' in page.html:
                    answers |= {f"answer-{member}": "yes" if person.has_joined else "no", f"date-{member}": person.member_through()}
                    person.note(f"the office says {answers[f'answer-{member}']} to the membership")
            if answers:
                sees(page.submit("Save the answers", **answers), "saved")
        self.after_one_act_each()

    def enter_the_last_checks(self):
        """A check alone renews no one who lacks the form or the hours."""
        for person in self.people:
            if person.kind in ("pays after no", *LAPSING) and person.check and person.owes:
                amount, day = person.check
                person.owes = False
                person.note("the office enters the check")
                sees(self.staff_page(person.association, f"/people/{person.id}/payment").submit("Save", amount=amount, on=str(day)))
        self.after_one_act_each()

    def check_the_registry(self, lapsed, either=()):
        self.office.advance("1m")  # The registry is read afresh when the clock has moved.
        for association in FEES:
            listed = self.registry(association)
            for person in self.at(association):
                if person.kind in lapsed:
                    person.expect(person.name not in listed, f"has not lapsed by {self.today}")
                elif person.kind not in either:
                    person.expect(person.name in listed, "lapses")

    def own_page(self, person):
        """A link ends after 120 days, so someone who finished early asks for a new one."""
        page = person.browser.get(person.link)
        if page.status != 410:
            return page
        person.expect(self.today - person.linked_on >= datetime.timedelta(119), f"has a link of {person.linked_on} that has ended")
        page.submit("Email me a link")
        self.after_one_act_each()
        return person.browser.get(person.link)

    def check_the_end(self):
        for person in self.people:
            subjects = [letter.subject for letter in person.letters]
            if person.kind in LAPSING:
                person.expect(any("lapsed" in subject for subject in subjects), "is not told of the lapse")
                continue
            person.expect(person.kind == "late" or not any("lapsed" in subject for subject in subjects), "is told of a lapse")
            page = person.see(self.own_page(person))
            person.note(f"  sees “{top_of(page)}”")
            person.expect(f"Your next renewal is due by December 31, {self.year + 1}" in page.text, "is not renewed in the end")
            person.expect("credit" not in page.text and "still owe" not in page.text, "ends with a credit or a debt")
            fee = FEES[person.association][1] or person.fee if person.kind in ("late", "pays after no") else person.fee
            mail = " ".join(word for letter in person.letters for word in letter.text.split())
            receipts = re.findall(r"We received (?:your payment of )?\$(\d+)", mail)
            person.expect(sum(map(int, receipts)) == fee, f"has receipts for {receipts}, and the fee is ${fee}")

    def play(self):
        self.import_everyone()
        self.enter_what_came_early()
        for day in self.days:
            self.live(day)
        for day in sorted({self.due + datetime.timedelta(1), *self.late_days}):
            self.live(day)
            self.check_the_registry((), either=("never sends", "stays short", "late"))
        self.live(datetime.date(self.year + 1, 2, self.random.randint(2, 28)))
        self.check_the_registry(("never sends", "stays short"), either=("late",))
        self.answer_the_notices()

        # A "no" gives 30 days, and sending the page again gives no more.
        last_day = self.today + datetime.timedelta(30)
        for person in self.people:
            act = {"never pays": "send", "pays after no": "pay"}.get(person.kind)
            person.plan = [(last_day, act)] if act else []
        self.live(last_day)
        self.check_the_registry(("never sends", "stays short"))
        self.enter_the_last_checks()
        self.live(last_day + datetime.timedelta(2))
        self.check_the_registry(LAPSING)
        self.check_the_end()


def main():
    first = int(os.environ.get("ENDORSE_SEED", "1"))
    for seed in range(first, first + (8 if os.environ.get("ENDORSE_VARIANTS") == "all" else 1)):
        with open_office() as office:
            season = Season(office, seed)
            try:
                season.play()
            finally:
                for person, faults in season.faults.items():
                    print(f"\nSeed {seed}, {person.name} ({person.kind}): {'; '.join(faults)}", *person.diary, sep="\n    ")
                print(f"Seed {seed}: {len(season.people)} renewers, {season.delivered} letters", flush=True)
        assert not season.faults, f"ENDORSE_SEED={seed}: {len(season.faults)} renewers met a fault; their acts are above"


if __name__ == "__main__":
    main()
