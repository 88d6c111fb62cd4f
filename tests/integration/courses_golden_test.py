#!/usr/bin/python3
"""The courses that applications take, as their portal, their coordinator, their applicants, and an operator see them."""
import datetime
import itertools
import json
import pathlib
import re
import shlex

from applicant import Applicant
from applications_house import MASS
from own_pages import switch_on_own_pages
from story import application
from system import wait_until
from golden_house import golden_house

import cast

RULES = {MASS: ["draft_expiry_days = 300", "rating_valid_days = 100", "exam_eligibility_days = 200", "residents_only = true",
                "reinstate_training_hours = 15", "reinstate_provider = true", "reinstate_fee = 10",
                "rsc_claims_confirmed = true", "rating_link_days = 20", "rating_reminder_days = {7}"]}
WASHINGTON = "WA-AIMH"  # two reviewers take turns, from the first Friday of a month


class Player:
    """Its methods are the verbs of courses.txt."""

    def __init__(self, house):
        self.house, self.golden, self.door = house, house.golden, house.office.door
        self.cases, self.case, self.numbers, self.applicants = {}, None, itertools.count(1), {}
        self.robin = house.workspace.add("coordinator", MASS, email="robin@example.org")
        switch_on_own_pages(self.robin, MASS)
        house.workspace.add("coordinator", WASHINGTON, email=self.robin.email)
        self.robin.sign_in()
        cast.TODAY = house.office.today()

    def play(self, line):
        verb, *words = shlex.split(re.sub(r"(?<==)today([+-]\d+)?", lambda found: cast.day(-int(found[1] or 0)), line))
        fields = {name: json.loads(value) if re.fullmatch(r"\d+|true|false", value) else
                  value[1:-1].split(",") if value.startswith("[") else value
                  for name, _, value in (word.partition("=") for word in words if re.match(r"[\w-]+=", word))}
        getattr(self, verb)(*(word for word in words if not re.match(r"[\w-]+=", word)), **fields)

    def new(self, name, category, has="nothing", association=MASS, person=None, **registration):
        case = self.case = self.cases[name] = application(next(self.numbers), "portal", association=association)
        case.id, case.person, case.category, case.age_line = name, person or name.lower(), category, "IMH"
        case.name, case.email = f"{case.person.title()} Example", f"{case.person}@home.example"
        case.url, events = f"/staff/{association}/applications/{name}", []
        for event in case.opening():
            kind, data = event["type"], event["data"]
            if "address" in kind:
                data["email"] = case.email
            if "registered" in kind:
                data |= registration
            if "rater.named" in kind and has == "all":
                events.append(case.event("application.rating.received", data | {
                    "receivedOn": cast.day(1), "recommended": True, "keptBy": "office"}))
            elif event["subject"] == f"person/{case.person}" and not person or "registered" in kind or \
                    has != "nothing" and re.search(r"application\.(?!rater|waiver)", kind):
                events.append(event)
        self.door.tell(*events)

    def on(self, name):
        self.case = self.cases[name]

    def send(self, kind, person=None, /, **data):
        kind = kind if person or kind.startswith("exam.") else f"application.{kind}"
        # The answer does not wait for a result that another record gives.
        (self.door.tell if person else self.door.post)(self.case.event(kind, data, person and f"person/{person}"))
        if kind.startswith("exam."):
            self.golden.settle()
        self.house.read(self.case)

    def person(self, *names):
        for name in names:
            self.door.tell(*self.case.person_events(name, f"{name.title()} Sample", f"{name}@office.example"))

    def waive(self, *but):
        for code in self.house.read(self.case)["missing"]:
            if code not in but:
                self.door.tell(self.case.event("application.exception.granted", {
                    "exceptionId": code, "requirement": code, "reason": "The board agreed", "decidedBy": "board"}))

    def approve(self):
        self.door.tell(*self.case.submission(), *self.case.review()[:2], self.case.decision(self.case.reviewers()[0], "DECISION_APPROVE"))

    def score(self, **result):
        self.door.send(f"/v1/sandbox/applications/{self.case.id}/score", result)
        self.golden.settle()

    def staff(self, path, *buttons, **fields):
        path = f"/staff/{self.case.association}{path}" if path.startswith("/") else f"{self.case.url}/{path}".rstrip("/")
        if path.endswith("/today"):  # It learns of failed emails from the courier's heartbeat.
            with self.golden.looking_away():
                has_failed = "Last tried" in self.robin.get(path.replace("/today", "/undelivered")).text
                wait_until("the failed emails", lambda: not has_failed or "did not arrive" in self.robin.get(path).text)
        page = self.robin.get(path)
        if fields and not buttons:
            self.robin.post(path, **fields)
        for button in buttons:
            page, fields = page.submit(button, **fields), {}

    def own(self):
        if self.case.email not in self.applicants:
            with self.golden.looking_away():
                self.applicants[self.case.email] = Applicant(self.house, self.case.email).sign_in()
        applicant = self.applicants[self.case.email]
        applicant.get(applicant.home), applicant.get(f"{applicant.home}/applications/{self.case.id}/check")

    def look(self, *names):
        for name in names or [self.case.id]:
            self.on(name)
            self.robin.get(self.case.url)
            self.house.read(self.case)
            for story in self.house.system.story(self.case.id)["stories"]:
                self.golden.json(story["aggregate"], story)
        self.staff("/today")

    def read(self, *paths):
        for path in paths:
            self.door.get("/v1/" + path)

    def ctl(self, *words):
        self.golden.ctl(*words, any_order=words[0] == "show")
        self.golden.settle()

    def hold(self):
        self.house.pass_time()

    def day(self, day):
        self.golden.end_step()
        self.house.pass_time(f"{(datetime.date.fromisoformat(day) - cast.TODAY).days}d")
        cast.TODAY, self.applicants = datetime.date.fromisoformat(day), {}
        self.golden.step(day)
        self.robin.sign_in()
        self.staff("/today")
        self.staff("/applications?stage=any")


def main():
    with golden_house("courses", others=(WASHINGTON,), editions=RULES) as house:
        player = Player(house)
        for scene in pathlib.Path(__file__).with_name("courses.txt").read_text().split("\n\n")[1:]:
            title, *lines = scene.splitlines()
            house.golden.step(title.removeprefix("# "))
            for line in lines:
                player.play(line)


main()
