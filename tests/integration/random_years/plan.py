"""From a seed to a list of acts.  It asks no program, so a seed means the same acts on every day and machine."""
import collections
import dataclasses
import datetime
import itertools
import json
import random
import re
import shlex

import yaml

from owners import MESSAGES

from . import tables

ASSOCIATIONS = ("MassAIMH", "VAIMH")
TABLE_DAY = datetime.date(2026, 11, 2)
FIRST_DAY = datetime.date(2054, 10, 1)  # A sandbox's clock only moves forward.  This year has the weekdays of the tables' year.
SCENES_A_MONTH = 4
TURNS = 10  # seeds, which between them open with every scene
JANUARY = 6  # the number of its first day in a plan
LATE_SCENES = ("has-the-hours", "sends-in-time", "sends-late", "bounces-and-hears-no")
JANUARY_SCENES = ("pays-as-asked", "pays-as-asked", "renews-by-link", "renews", "impatient", "other-lists", "gets-more-time")
PROGRAMS = ("intake", "renewal", "reference", "exam", "courier", "gateway", "staff", "desk", "redis")
SHARED = re.compile("/renew/../paste|ACTIVITY_ADDED|/(edit-)?hours$")  # All of a person's associations see the titles of their hours.
RULES = ("decided_by = reviewers", "decided_by = coordinator", "audit_percent = 0", "audit_percent = 100", "draft_expiry_days = 120",
         "leave_months_max = 6", "exam_eligibility_days = 200", "reviewers = 2", "reviewers = 1")


@dataclasses.dataclass
class Act:
    on: str
    what: str
    who: str = ""
    person: str = ""  # whose story it belongs to
    places: list = dataclasses.field(default_factory=list)
    fields: dict = dataclasses.field(default_factory=dict)
    flags: list = dataclasses.field(default_factory=list)


def home_of(person):
    return next(name for name in ASSOCIATIONS if name[0] == person[0])


def other_than(association):
    return ASSOCIATIONS[association == ASSOCIATIONS[0]]


def word_of(person):
    """M12 is Qzmbcvex: letters alone, so that nothing escapes it.  Number 0 stands for an association's minor characters."""
    return "Qz" + person.lower().translate(str.maketrans("0123456789", "abcdefghij")) + "vex"


def people_in(text, ending=""):
    """Those whose made-up word is there.  With the ending "note", it is from a text that only their first association has."""
    return {home.upper() + number.translate(str.maketrans("abcdefghij", "0123456789"))
            for home, number in re.findall("qz([mv])([a-j]+)vex" + ending, text.lower())}


def owner_of(letter):
    return next(iter(people_in(letter.to) - {"M0", "V0"}), None)


def moved(text, today):
    """Recent dates keep their distance from today, a year's end stays one, and the distant past does not drift."""
    def move(found):
        day = datetime.date.fromisoformat(found[0])
        if day.year < 2021 or found[0].endswith("12-31"):
            return str(day.replace(year=day.year + (FIRST_DAY if day.year < 2021 else today).year - TABLE_DAY.year))
        return str(day + (today - TABLE_DAY))
    return re.sub(r"\d{4}-\d\d-\d\d", move, text)


class Planner:
    def __init__(self, seed, months):
        self.random, self.scenes, self.examples = random.Random(seed), tables.scenes(), tables.examples()
        self.numbers, self.days = itertools.count(1), []
        self.acts, self.cast = collections.defaultdict(list), {"applicant": [], "holder": []}
        for month in range(FIRST_DAY.month, FIRST_DAY.month + months):
            last = datetime.date(FIRST_DAY.year + month // 12, month % 12 + 1, 1) - datetime.timedelta(1)
            self.days += [last.replace(day=self.random.choice((1, 2, 10, 15, 16, 20))), last]

    def choose(self, text):
        return re.sub("<(.*?)>", lambda choices: self.random.choice(choices[1].split(",")), text)

    def rows_of(self, name):
        for row in self.scenes[name].rows:
            yield from self.rows_of(row.what[2:]) if row.what.startswith(">") else [row]

    def act_of(self, row, person, unique, day):
        words = shlex.split(self.choose(row.how))
        fields = dict(word.split("=", 1) for word in words if "=" in word)
        if row.what in MESSAGES:
            fields = self.examples.get(MESSAGES[row.what].type, {}) | {name: yaml.safe_load(value) for name, value in fields.items()}
        places = [word for word in words if "=" not in word and word[0] not in "!["]
        text = json.dumps([places, {name: value for name, value in fields.items() if value is not None}], default=str)
        home, own = home_of(person), word_of(person)
        named = word_of(home[0] + "0") if "APP-0" in text else own
        others = [other for other in self.cast["holder"] if other[0] == person[0] and other != person] or [person]
        meanings = {"PER-0": person, "APP-0": f"A-{person}", r"PER-\d+": self.random.choice(others), "IMP-": f"I-{person}-",
                    "RAT-": f"{home}-rater", "REV-": f"{home}-reviewer", "UNIQUE": unique, "MassAIMH": home, "VAIMH|CT-AIMH": other_than(home),
                    "[Zz]ebrawood": named, "quillfeather": named.lower(), "Writer": own, "marzipan": own + ("shared" if SHARED.search(row.what) else "note"),
                    "Stranger": word_of(other_than(home)[0] + "0")}
        text = re.sub("|".join(f"({each})" for each in meanings), lambda found: list(meanings.values())[found.lastindex - 1], text)
        flags = [word for word in words if re.match(r"!undo|!twice|!kill:|\[", word)]
        return Act(str(day), row.what, "".join(row.who[:1]), person, *json.loads(moved(text, day)), flags)

    def add_scene(self, name, at, person=None, home=None):
        rows, number = list(self.rows_of(name)), next(self.numbers)
        if self.scenes[name].cast == "new":
            person = f"{(home or self.random.choice(ASSOCIATIONS))[0]}{number}"
            self.add_step(at, "person", person=person)
            self.cast["holder"] += [person] * any(re.search("IMPORTED|/import$|/decision$", row.what) for row in rows)
            self.cast["applicant"] += [person] * any("APP-0" in row.how for row in rows)
        person = person or self.random.choice(self.cast[self.scenes[name].cast])
        is_careless = at > 0 and self.random.random() < 0.4
        for row, following in zip(rows, rows[1:] + rows[:1]):
            may_slip = is_careless and "!undo" not in row.how + following.how
            at += row.what == "~" or (may_slip and self.random.random() < 0.1)
            if row.what != "~" and at < len(self.days):
                act = self.act_of(row, person, f"U{number}", self.days[at])
                act.flags += ["!mistake"] * ("!undo" in following.how)
                self.deliver(act, at, may_slip)

    def deliver(self, act, at, may_slip):
        """A fact may come twice, meet a crash, come weeks late and so behind later ones, or never come."""
        luck = self.random.random()
        if act.who and luck < 0.1:
            act.flags.append("!twice")
        elif act.what in tables.EVENTS and luck < 0.125:
            act.flags.append("!kill:" + self.random.choice(PROGRAMS))
        elif may_slip and luck > 0.85:
            at += self.random.choice((1, 1, 2, 5, len(self.days)))
        if at < len(self.days):
            self.acts[at].append(dataclasses.replace(act, on=str(self.days[at])))

    def add_step(self, at, name, *places, person=""):
        self.acts[at].append(Act(str(self.days[at]), "+ " + name, person=person, places=list(places)))

    def add_day(self, at):
        day, has_outage = self.days[at], self.random.random() < 0.1
        if has_outage:
            self.add_step(at, "relay-fails")
        if self.random.random() < 0.12:
            self.add_step(at, "rule", self.random.choice(ASSOCIATIONS), self.random.choice(RULES))
        for person in self.cast["holder"] if day.month in (10, 11, 12, 1) else []:
            if self.random.random() < 0.12:
                self.add_scene(self.random.choice(("renews", "renews", "renews-by-link")), at, person)
        weights = [scene.weight for scene in self.scenes.values()]
        for name in self.random.choices(list(self.scenes), weights, k=self.random.randint(0, SCENES_A_MONTH)):
            self.add_scene(name, at)
        if has_outage:
            self.add_step(at, "relay-works")
        if at % 2:
            self.add_step(at, "month-ends")

    def add_lost_policies(self):
        """Once in the first months, and then now and then.  Each time has its own person, numbered apart from the scenes'."""
        first = self.random.randrange(4)
        for at in range(len(self.days)):
            if at == first or self.random.random() < 0.06:
                person = f"{self.random.choice(ASSOCIATIONS)[0]}{9000 + at}"
                killed = self.random.choice(("nothing", "intake", "reference", "renewal"))
                day = str(self.days[at])
                self.acts[at][:0] = [Act(day, "+ person", person=person), Act(day, "+ policy-is-away", person=person, places=[killed])]

    def add_late_renewers(self, home, others):
        """The hardest states of a renewal, at one association.  In January, `others` scenes more happen to its people."""
        planned, self.acts = self.acts, collections.defaultdict(list)
        for name in LATE_SCENES:
            self.add_scene(name, 0, home=home)
        for _ in range(others):
            person = self.random.choice([person for person in self.cast["holder"] if home_of(person) == home])
            self.add_scene(self.random.choice(JANUARY_SCENES), JANUARY + self.random.randrange(2), person)
        for at, acts in planned.items():
            self.acts[at] += acts

    def in_order(self):
        return [act for at in range(len(self.days)) for act in self.acts[at]]


def plan(seed, months=17, opening=()):
    """Many acts take effect only in their whole scene and in the renewal season, so the seeds take turns to open with each scene."""
    planner = Planner(seed, months)
    whole = [name for name, scene in planner.scenes.items() if scene.weight and not name.startswith(("row-", "mistake-"))]
    for name in "imported", "imported", "imported", "listed", "draft", *(opening or whole[seed % TURNS::TURNS]):
        planner.add_scene(name, 0)
    # Other scenes often end a wait for the office before its deadline, so one who waits takes part in none.
    planner.add_scene("waits-for-everything", 0)
    planner.cast["holder"].pop()
    for at in range(len(planner.days)):
        planner.add_day(at)
    planner.add_lost_policies()
    if seed % 3:  # The other seeds keep an association that has no late period and no fee.
        planner.add_late_renewers(ASSOCIATIONS[seed % 3 == 1], 0 if opening else 6)
    return planner.in_order()


def rehearsal(scenes, months):
    """Only these scenes, after an import at each association."""
    planner = Planner(0, months)
    while len({home_of(person) for person in planner.cast["holder"]}) < len(ASSOCIATIONS):
        planner.add_scene("imported", 0)
    for name in scenes:
        planner.add_scene(name, 0)
    for at in range(1, len(planner.days), 2):
        planner.add_step(at, "month-ends")
    return planner.in_order()
