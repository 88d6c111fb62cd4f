"""Four years of one association, played by real events, for `deploy/bench width`.

A fifth of the endorsed people were imported, and the others applied. There are two applications for each endorsed
person. Nine in ten have ended, each with 20 entries, three ratings, and two fees, and the others wait in every stage.
Everyone renews each year, with hours and a payment. The last day is the eve of the story in access.txt."""
# The test kit has no annotations.
# mypy: allow-untyped-calls, allow-subclassing-any
import datetime
import json
import pathlib
import sys
import time
import uuid
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from staff import ROOT, name_of

from portals import HttpPortal, cloud_event
from story import application
from system import System

import cast

HOME, PORTAL, BATCH, PATIENCE = "MassAIMH", "home", 500, 3600
YEAR = datetime.date.today().year + 4
YEARS = range(YEAR - 3, YEAR + 1)
SETTINGS = 'sandbox = "yes"\ncalibration_percent = "0"\nportal_rate = "1000000"\nredis_memory_mib = "4096"\n'
RULES = {"2026-02-01": ["draft_expiry_days = 365", 'category "every" {\n    renewal_fee = 25 # assumed\n  }']}
TRAININGS = [{"entryId": f"train-{10 + number}", "topic": "TRAINING_IMH", "hoursHundredths": 150, **cast.TRAININGS[number % 4]}
             for number in range(12)]

Event = dict[str, Any]
Rules = dict[str, list[str]]


def say(text: str) -> None:
    print(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr, flush=True)


def go_to(system: Any, moment: datetime.datetime) -> None:
    offset = datetime.timedelta(milliseconds=system.doors.ctl("clock", "show")["offset_ms"])
    span = moment - datetime.datetime.now(datetime.UTC) - offset
    for step in [f"{span.days}d"] * bool(span.days) + [f"{span.seconds // 60 + 1}m"]:
        system.doors.ctl("clock", "advance", step, may_fail=True)  # It gives up waiting for thousands of deadlines.
    system.wait_quiet(PATIENCE)
    cast.TODAY = system.doors.today()
    assert cast.TODAY == moment.date(), f"the clock is at {cast.TODAY}, and not at {moment}"


def noon(year: int, month: int, day: int) -> datetime.datetime:
    return datetime.datetime(year, month, day, 16, tzinfo=datetime.UTC)


def publish(system: Any, events: Iterable[Event]) -> None:
    portal, waiting = HttpPortal(system, PORTAL), list(events)
    for at in range(0, len(waiting), BATCH):
        body = json.dumps(waiting[at:at + BATCH]).encode()
        while (answer := portal.post(body, "application/cloudevents-batch+json", PATIENCE)).status in (429, 503):
            time.sleep(1)
        at_fault = answer.body.find(b'"refused"')
        assert answer.status == 200 and at_fault < 0, answer.body[max(at_fault - 300, 0):][:900]
    system.wait_quiet(PATIENCE)


def about(person: str, what: str, /, **data: Any) -> Event:
    event: Event = cloud_event(uuid.uuid4().hex, what, f"person/{person}", **data)
    return event


def introduction(number: int) -> Iterator[Event]:
    yield about(f"p-{number}", "person.name.changed", displayName=name_of(number))
    yield about(f"p-{number}", "person.address.changed", email=f"person{number}@home.example")
    yield about(f"p-{number}", "membership.verified", association=HOME, untilOn=f"{YEAR + 1}-12-31")


class History:
    """People have numbers. The imported ones come first, and are everyone's raters, supervisors, and reviewers."""

    def __init__(self, system: Any, people: int) -> None:
        self.system, self.people = system, people
        self.mentors = self.count = people // 5
        self.endorsed = dict.fromkeys(range(self.mentors), "MHS")

    def mentor(self, number: int) -> str:
        return f"p-{number % self.mentors}"

    def import_mentors(self) -> None:
        publish(self.system, (event for number in self.endorsed for event in [
            *introduction(number),
            about(f"p-{number}", "standing.imported", association=HOME, category="MHS", ageLine="IMH", importId="first",
                  endorsedOn=cast.day(2000 + number % 2000), renewedUntilOn=f"{cast.TODAY.year}-12-31")]))
        publish(self.system, (about(f"p-{number}", "standing.import.released", association=HOME, importId="first")
                              for number in self.endorsed))
        publish(self.system, (about(self.mentor(number), "reviewer.enrolled", association=HOME, category="MHM_C", ageLine="IMH")
                              for number in range(self.mentors // 5)))

    def new_files(self, count: int, story: str = "plain") -> list[Any]:
        files = [application(number, PORTAL, story) for number in range(self.count, self.count + count)]
        self.count += count
        for file in files:
            file.person, file.age_line, file.fees = f"p-{file.number}", "IMH", (25, 400) if file.is_mentor else (15, 25 + 75 * (file.number % 2))
            file.more_trainings = [training | {"completedOn": cast.day(130 + 20 * place)} for place, training in enumerate(TRAININGS)]
            for place, rater in enumerate(file.raters, 1):
                rater.id = self.mentor(file.number + place)
        return files

    def opening(self, file: Any, is_rated: bool = True) -> Iterator[Event]:
        """The ratings came on paper, which spares their emails and forms."""
        yield from introduction(file.number)
        for event in file.opening():
            kind = event["type"].removeprefix("org.endorse.application.")
            if kind == "rsc.added.v1":
                event["data"] |= {"providerId": file.raters[1].id, "providerCategory": "MHS"}
            if kind != event["type"] and not (is_rated and kind.startswith(("rater.", "waiver."))):
                yield event
        for rater in file.raters if is_rated else ():
            yield file.event("application.rating.received", file.named(rater) | {
                "receivedOn": cast.day(5), "recommended": True, "keptBy": "office"})

    def reviewer(self, file: Any) -> str:
        """Someone who is not one of its raters."""
        return next(one for number in range(file.number, file.number + 5)
                    if (one := self.mentor(number % (self.mentors // 5))) not in [rater.id for rater in file.raters])

    def bring(self, files: list[Any], stages: int) -> None:
        """Through so many of: opened, submitted, assigned, and approved."""
        steps: list[Callable[[Any], Iterable[Event]]] = [
            self.opening, lambda file: list(file.submission()),
            lambda file: [file.event("application.reviewer.assigned", {"reviewerId": self.reviewer(file)})],
            lambda file: [file.decision(self.reviewer(file), "DECISION_APPROVE")]]
        for step in steps[:stages]:
            publish(self.system, (event for file in files for event in step(file)))

    def end_applications(self) -> None:
        approved, given_up = self.new_files(self.people // 5), self.new_files(self.people // 4)
        self.bring(approved, 4)
        self.endorsed |= {file.number: file.category for file in approved}
        self.bring(given_up, 3)
        publish(self.system, (file.decision(self.reviewer(file), "DECISION_DEFER", "training-dates") for file in given_up[::2]))
        publish(self.system, (file.event("application.withdrawn", {"reason": "moved-away"}) for file in given_up))

    def schedule_exams(self) -> None:
        files = self.new_files(self.people // 50, "mentor")
        self.bring(files, 4)
        publish(self.system, (file.event("exam.scheduled", {"examId": "exam-1", "sittingOn": f"{YEAR}-12-0{1 + file.number % 2}"})
                              for file in files))

    def leave_open(self) -> None:
        share = self.people * 9 // 250
        publish(self.system, (event for file in self.new_files(share) for event in self.opening(file, is_rated=False)))
        for stages in range(1, 5):
            self.bring(self.new_files(share), stages)

    def renewal(self, number: int) -> Iterator[Event]:
        person, year, today = f"p-{number}", cast.TODAY.year, cast.day(0)
        for month, topic in (2, "TRAINING_IMH"), (4, "TRAINING_DEI"), (6, "TRAINING_IMH"):
            yield about(person, "renewal.activity.added", activityId=f"training-{year}-{month}", topic=topic, trainingHundredths=500,
                        fromOn=f"{year}-0{month}-10", untilOn=f"{year}-0{month}-10", title=cast.TRAININGS[month // 2]["title"])
        if self.endorsed[number] != "FA":
            yield about(person, "renewal.activity.added", activityId=f"rsc-{year}", rscHundredths=1200, providerId=self.mentor(number + 1),
                        fromOn=f"{year}-01-10", untilOn=f"{year}-09-10")
        yield about(person, "renewal.fee.paid", association=HOME, paymentId=f"pay-{number}-{year}", kind="FEE_RENEWAL", amountMinor=2500,
                    currency="USD", paidOn=today)
        yield about(person, "renewal.ethics.attested", association=HOME, version="2024", signedOn=today)
        yield about(person, "renewal.no-sanction.attested", association=HOME, attestedOn=today)
        yield about(person, "renewal.submitted", association=HOME, category=self.endorsed[number], ageLine="IMH", submittedOn=today)

    def play(self) -> None:
        for year in YEARS:
            say(f"Seeding {self.people} people: year {year - YEARS[0] + 1} of {len(YEARS)}")
            go_to(self.system, noon(year, 6, 1))
            if year == YEARS[0]:
                self.import_mentors()
            owing = list(self.endorsed)  # The year of an endorsement needs no renewal.
            self.end_applications()
            go_to(self.system, noon(year, 10, 2))
            publish(self.system, (event for number in owing[::10 if year == YEAR else 1] for event in self.renewal(number)))
        self.schedule_exams()
        go_to(self.system, noon(YEAR, 10, 20))
        self.leave_open()
        go_to(self.system, noon(YEAR, 11, 1))


def write_rules(system: Any, rules: Rules) -> None:
    shipped, policy = ROOT / "deploy" / "policy" / f"{HOME}.conf", pathlib.Path(system.state, "own", "policy", f"{HOME}.conf")
    editions = "".join(f'edition "{day}" {{\n' + "".join(f"  {rule} # assumed\n" for rule in lines) + "}\n" for day, lines in rules.items())
    policy.write_text(shipped.read_text().replace("  regions =", "  namesakes_by = place # assumed\n  regions =") + editions)
    system.doors.ctl("policy", "reload")


def seed(state: pathlib.Path, people: int, story_rules: Rules) -> None:
    """The story's two editions of the rules begin after the last decision here, and on the story's second day."""
    state.mkdir(parents=True)
    with System(settings=SETTINGS, state=str(state)) as system:
        write_rules(system, RULES | dict(zip((f"{YEAR}-10-15", f"{YEAR}-11-03"), story_rules.values(), strict=True)))
        system.skip_syncing()
        system.add_portal(PORTAL, HOME, "CT-AIMH")
        History(system, people).play()
        listed = HttpPortal(system, PORTAL).get(f"/v1/registry/{HOME}?status=active&limit=1").json["total"]
        assert listed == people, f"{listed} people are endorsed, and not {people}"
        system.redis("BGREWRITEAOF")  # A copy then starts sooner.
        while "aof_rewrite_in_progress:1" in system.redis("INFO", "persistence"):
            time.sleep(0.1)
    for letter in state.glob("mail/*/*"):  # The story looks for its links in every letter.
        letter.unlink()
