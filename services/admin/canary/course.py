"""An invented applicant whose every identity field is a token, on the way from a portal to blind readers.

The essay has the form canary-1 and the private-use language qaa, so no real reader who lists languages is asked. The
paper fails and the application is withdrawn, so no registry shows it. The canary's readers have a subdomain of their
own, because sharing the writer's email domain is a conflict."""
import datetime
import time
import urllib.error

import cast
import mailbox_reader
import rater
import reader

from . import scanner, watch

FORM, LANGUAGE = "canary-1", "qaa"  # deploy/exam/forms/canary-1.conf; "qaa" is a private-use code in ISO 639
FAILS = {f"trait{i}": 1 for i in range(1, 5)}  # the canary must never be endorsed
FAILS_LESS = dict.fromkeys(FAILS, 3)  # beside FAILS, it takes a third reader
READERS = 2
REDACTOR = "canary-redactor"


class Stopped(Exception):
    """The run did not finish, so it proves nothing about leaks."""


def wait_until(what, condition, seconds):
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        value = condition()
        if value:
            return value
        time.sleep(0.1)
    raise Stopped(f"{what} did not happen within {seconds} s")


class Canary(cast.Application):
    """fields: name of the field -> words that the scanner looks for.  mail_domain: the domain of all its addresses, so that
    emails arrive; with None, each address gets a random domain."""

    def __init__(self, association, region, association_words=(), mail_domain=None, has_profile=True):
        super().__init__(9000, (association, "canary-" + scanner.new_word().lower(), region), "mentor")
        self.fields, self.mail_domain, self.has_profile = {}, mail_domain, has_profile
        word = self._word
        self.id, self.person = f"canary-{word('application')}", f"canary-{word('person')}"
        self.exam = f"canary-{word('exam')}"
        self.fields["portal"] = [self.portal.removeprefix("canary-")]
        if association_words:
            self.fields["association"] = list(association_words)
        self.raters = self.make_raters()
        self.name = f"{word('name')} {word('name')}"
        self.email = self._address("address")
        for each in self.raters:
            each.name = f"{word('rater')} {word('rater')}"
            each.email = self._address("rater address")
        self.supporters = {role: (f"canary-{word('supporter')}", f"{word(role)} {word(role)}", self._address(role + " address"))
                           for role in ("advisor", "reviewer 1", "reviewer 2")}
        self.profile = {"formerNames": [word("former name")], "nicknames": [word("nickname")],
                        "employers": [f"{word('employer')} {word('employer')} {word('employer')}"],
                        "supervisors": [f"{word('supervisor')} {word('supervisor')}"], "places": [word("place")],
                        "programmes": [f"{word('programme')} {word('programme')} {word('programme')}"],
                        "phones": [self._phone("phone")], "addresses": [f"12 {word('postal address')} Lane"]}
        self.details = {  # of the entries, by their IDs
            "edu-1": {"school": f"{word('school')} {word('school')}", "title": word("entry title")},
            "work-1": {"employer": f"{word('entry employer')} {word('entry employer')}", "town": word("town"),
                       "supervisorName": f"{word('entry supervisor')} {word('entry supervisor')}",
                       "description": word("entry description")},
            "rsc-1": {"providerName": f"{word('provider')} {word('provider')}"}}
        number = scanner.new_word().lower()
        readers_domain = f"readers.{mail_domain}" if mail_domain else "scoring.example"  # the writer's would be a conflict
        self.readers = [(f"canary-reader-{number}-{i}", f"Reading {scanner.new_word()}",
                         f"canary-reader-{number}-{i}@{readers_domain}")
                        for i in range(1, READERS + 1)]

    def _word(self, field):
        word = scanner.new_word()
        self.fields.setdefault(field, []).append(word)
        return word

    def _address(self, field):
        return f"{self._word(field)}@{self.mail_domain or self._word(field) + '.example'}"

    def _phone(self, field):
        digits = scanner.new_phone()
        self.fields[field] = [digits]
        return f"+1 {digits[:3]} {digits[3:6]} {digits[6:]}"

    # Words that may appear in an essay: what the redactor learns.
    REDACTED = ("name", "former name", "nickname", "employer", "supervisor", "place", "programme", "phone", "rater", "advisor",
                "reviewer 1", "reviewer 2", "address", "school", "entry employer", "town", "entry supervisor", "provider")

    def submission(self):
        """The details follow the registration, so that they are sealed for the person in every run."""
        entries = [event for event in self.evidence()
                   if event["type"].endswith(".added.v1") and event["data"]["entryId"] in self.details]
        for event in entries:
            event["data"] |= self.details[event["data"]["entryId"]]
        return entries + super().submission()

    def person_events(self, key, name, email):
        return super().person_events(key, name, self.email if key == self.person else email)

    def reviewers(self):
        return [self.supporters[role][0] for role in ("reviewer 1", "reviewer 2")]

    def opening(self):
        lines = super().opening()
        for key, name, email in self.supporters.values():
            lines += self.person_events(key, name, email)
        if self.has_profile:
            lines.append(self.event("person.profile.changed", self.profile, f"person/{self.person}"))
        lines.append(self.event("application.advisor.assigned", {"advisorId": self.supporters["advisor"][0]}))
        return lines

    def reader_events(self):
        lines = []
        for key, name, email in self.readers:
            lines += self.person_events(key, name, email)
            lines.append(self.event("exam.reader.enrolled", {
                "qualifications": [{"category": "MHM_P", "form": FORM, "untilOn": cast.day(-2)}], "languages": [LANGUAGE],
                "capacity": 2, "windowDays": 1, "active": True}, f"person/{key}"))
        return lines

    def readers_leave(self):
        return [self.event("exam.reader.enrolled", {
            "qualifications": [{"category": "MHM_P", "form": FORM, "untilOn": cast.day(-2)}], "languages": [LANGUAGE],
            "capacity": 0, "windowDays": 1, "active": False}, f"person/{key}") for key, _, _ in self.readers]

    def essays(self):
        """Uses full names, which the redactor removes without asking a person."""
        p, job = self.profile, self.details["work-1"]
        return [f"This is what {self.name} thinks, whom they call {p['nicknames'][0]} and once {p['formerNames'][0]}. "
                f"Write to {self.email} or call {p['phones'][0]}. In {p['places'][0]} there was {p['employers'][0]}. "
                f"Then came {p['programmes'][0]}. And then it was late.",
                f"I was helped by {p['supervisors'][0]}. After {self.details['edu-1']['school']} came {job['employer']} in "
                f"{job['town']}, with {job['supervisorName']} and with {self.details['rsc-1']['providerName']}. " +
                " ".join(f"I also thank {name}." for name in [each.name for each in self.raters] +
                         [name for _, name, _ in self.supporters.values()])]

    def exam_events(self):
        return [self.event("exam.scheduled", {"examId": self.exam, "sittingOn": datetime.date.today().isoformat()}),
                self.event("exam.part.resulted", {"examId": self.exam, "part": 1, "correct": 53, "items": 60}),
                self.event("exam.essay.submitted", {"examId": self.exam, "form": FORM, "language": LANGUAGE,
                                                    "answers": self.essays()})]


class Course:
    def __init__(self, doors, canary, report, seconds=60, maildir=None):
        self.doors, self.canary, self.report, self.seconds = doors, canary, report, seconds
        self.maildir = maildir or mailbox_reader.sandbox(doors.state)
        self.desks, self.codes, self.handles = {}, {}, []

    def told(self, kind):
        return [row for row in self.doors.ctl("outcomes", "--portal", self.canary.portal)
                if row["type"] == f"org.endorse.{kind}.v1"]

    def wait(self, kind):
        return wait_until(kind, lambda: self.told(kind), self.seconds)

    def publish(self, lines):
        self.doors.publish(self.canary.portal, lines)

    def check_rating_form(self) -> None:
        """The canary's raters get the association's form, like any others."""
        canary = self.canary
        for row in (self.doors.ctl("status", may_fail=True).get("materials") or {}).get("samples", []):
            if row["association"] == canary.association and row["waits"] and "rating" in row["kinds"]:
                raise Stopped(f"{canary.association} has not chosen a rating form for every category, so raters may not be asked; "
                              "see Materials in its workspace, or `endorsectl materials adopt`")

    def to_the_exam(self):
        canary = self.canary
        self.doors.add_portal(canary.portal, canary.association)
        self.check_rating_form()
        self.publish(canary.opening())
        waiting = {each.email: each for each in canary.raters}

        def answer():
            for letter in mailbox_reader.letters_in(self.maildir):
                if letter.link and letter.to in waiting:
                    try:
                        rater.answer(letter.link, waiting[letter.to])
                    except urllib.error.HTTPError as error:
                        if error.code != 404:
                            raise
                        continue  # a newer letter replaced it
                    del waiting[letter.to]
            return not waiting
        wait_until("the answer of every rater", answer, self.seconds)
        wait_until("the ratings", lambda: sum(
            row["data"].get("countable", False) for row in self.told("application.rating.changed")) >= 3, self.seconds)
        self.publish(canary.submission())
        self.wait("application.submission.accepted")
        self.decide(canary.review())
        self.wait("application.exam.eligible")

    def decide(self, lines):
        """One decision after the other, as many as the association wants: one more would be refused, with the application's
        name in the log."""
        decisions = [line for line in lines if line["type"].endswith(".decision.recorded.v1")]
        self.publish([line for line in lines if line not in decisions])
        for decision in decisions:
            wait_until("the reviewers' facts", lambda: self.told("application.exam.eligible") or self.doors.catch_up(), self.seconds)
            if not self.told("application.exam.eligible"):
                self.publish([decision])

    def bring_redactor(self) -> None:
        if not any(row["id"] == REDACTOR for row in self.doors.ctl("operators", "list")):
            self.doors.ctl("operators", "add", REDACTOR, "--role", "redactor", "--first")

    def check_paper(self, others: set[str]) -> None:
        """Without a profile, the canary's redactor takes every proposal and adds nothing.  With one it takes none, which
        would hide a fault of the dictionary.  `others`: waiting papers that are not ours."""
        for handle in self.waiting() - others:
            show = ("exam", "redact", "show", handle, "--as", REDACTOR)
            if self.doors.run(*show) != 0:
                continue
            spans = self.doors.ctl(*show)["spans"]
            numbers = ",".join(str(span["number"]) for span in spans if not span["certain"] and not self.canary.has_profile)
            self.doors.run("exam", "redact", "check", handle, *(["--accept", numbers] if numbers else []), "--as", REDACTOR)

    def waiting(self) -> set[str]:
        return {row["handle"] for row in self.doors.ctl("exam", "redact", "list")}

    def to_the_readers(self):
        before = {row["handle"] for row in self.doors.ctl("exam", "list")}
        others = self.waiting()
        self.bring_redactor()
        self.publish(self.canary.reader_events())
        self.publish(self.canary.exam_events())
        self.wait("exam.review.started")
        addresses = {email for _, _, email in self.canary.readers}

        def entered():
            self.check_paper(others)
            for letter in mailbox_reader.letters_in(self.maildir):
                if letter.to in addresses and letter.entry and letter.to not in self.desks:
                    self.desks[letter.to] = reader.sign_in(letter.entry, watch.Recorder(self.report))
            return len(self.desks) == READERS
        wait_until("the links of both readers", entered, self.seconds)
        self.handles = sorted({row["handle"] for row in self.doors.ctl("exam", "list") if row["form"] == FORM} - before)

    def read(self, look=None, disagree=False):
        """Each reader reads, and locks; `look` sees a desk at the moment when the text is on it."""
        for desk, sheet in zip(self.desks.values(), (FAILS, FAILS_LESS if disagree else FAILS)):
            codes = wait_until("a seat", lambda desk=desk: desk.codes(waiting=True), self.seconds)
            self.codes[desk] = codes
            for code in codes:
                page = desk.get(f"{desk.base}/seat/{code}")
                for do in ("accept", "open"):
                    if f'value="{do}"' in page:
                        page = desk.press(code, do)
                if "This is what" not in page and "I was helped by" not in page:
                    raise Stopped("the page of a reader does not show the text")
                watch.look_at_desk(desk, codes)
                if look:
                    look(desk, code)
                desk.score(code, sheet)
            watch.look_at_desk(desk, codes)

    def leave(self):
        self.publish(self.canary.readers_leave() + [self.canary.event("application.withdrawn", {"reason": "canary"})])

    def scan(self):
        if not watch.look_at_mails(self.report, self.maildir, [email for _, _, email in self.canary.readers]):
            raise Stopped("no mail to a reader was found")
        watch.look_at_exports(self.report, self.doors, self.handles)
        watch.look_at_logs(self.report, self.doors.state)
        watch.look_at_metrics(self.report, self.doors)
        watch.look_at_redis(self.report, watch.Redis(self.doors.state))


def session(desk):
    """The cookies of a desk, for a browser that is to see the same."""
    jar = next(handler for handler in desk.opener.handlers if hasattr(handler, "cookiejar")).cookiejar
    return {cookie.name: cookie.value for cookie in jar}
