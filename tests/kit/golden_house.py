"""A applications_house whose golden file has every page that anyone opens, and every answer that the portal gets.

    with golden_house("files") as house:
        house.play(a_decision_is_held, house, robin)

These pages are long and much alike.  So the golden file has a checksum of each, and only those of its lines that it has not
had before, dates and links aside.  GOLDEN_WHOLE=FILE writes them whole, to compare before and after a change.

The programs come to rest after each act, also before its redirect is followed."""
import contextlib
import functools
import itertools
import json
import os
import re
import zlib

import raw_codes
import today_buttons
from applications_house import applications_house
from portals import HttpPortal
from system import wait_until
from golden import Lines, Golden, lines_of
from workspace import Member

VARYING = [(r"\b\d\d?:\d\d(:\d\d(\.\d+)?)?(\s([ap]\.\s?m|[AP]M)\b)?|(?<=\dT)[\d:.]+|\b2\d{12}\b", "<time>"),
           (r"(?<=-)[0-9a-fA-F]{8}\b|\b[0-9a-f]{12}\b|(?<=/today/)\d+|(?<=\"receipt\": \")[^\"]+", "<id>"),
           (r"(?<=operator/)[\w.-]+|[\w.-]+(?= In the terminal|\",\"In the terminal)", "<user>"), (r"release \d[\d.]+", "<release>"),
           (r"(?<=Who can: )[^,]+, .*(?=\. The question)", "<colleagues>"),
           (r"\[(Registry entry|My certificate)[^]]*\]\(\S*\)", "")]  # the registry lags
ASIDE = re.compile(r"\]\(\S*\)|[A-Z][a-z]+ \d+, \d{4}|[\w.-]*\d[-@][\w-]+|[\w-]+-\d+")
OTHER_AREAS = re.compile(r"/(registry|renew)/|/staff/[\w-]+/(import|lists|portals|progress|renewals)")
# A person's applications stand in the order of their IDs, and two steps may or may not fall in one millisecond.
BY_DRAWN_IDS = re.compile(r"/my/[\w-]+(/data)?|/staff/[\w-]+/people/.*")
IN_ONE_MOMENT = re.compile("withdrew the application|stopped counting|Expired")
DIGEST = "Something new waits for you"  # the workspace sends it in its own time
# The events before one of these can go in one batch, because no other record answers them.
ANSWERED = re.compile(r"registered|rater|rating|rsc|reviewer|decision|submitted|verified")


class Witness(Golden):
    def __init__(self, system, name, relay, whole):
        super().__init__(system, name, relay)
        self.masks[-1:-1] = VARYING
        self.masked = functools.cache(self.masked)
        self.whole, self.known, self.last, self.is_looking = whole, set(), {}, True

    def show(self, title, lines, any_order=False):
        if not self.is_looking or DIGEST in lines:
            return
        title, lines = self.masked(title), [line for line in map(self.masked, lines) if line]
        lines = sorted(lines) if any_order else lines
        if self.last.get(title) == lines and not title.startswith(("letter", "told")):
            return
        self.last[title], text = lines, "\n    ".join(["> " + title, *lines])
        print(text, file=self.whole)
        new = {key: line for line in lines if (key := ASIDE.sub("", line)) not in self.known}
        self.known |= new.keys()
        try:
            self.add(f"> {title} #{zlib.crc32(text.encode()):08x}", *("    " + re.sub(r"(?<=])\(\S*\)", "", line)[:200].rstrip() for line in new.values()))
        except AssertionError:
            print(text)
            raise

    def saw(self, method, page):
        today_buttons.check(page)
        if method != "GET":
            self.settle()
        if page.status != 303 and self.is_looking and not OTHER_AREAS.match(page.path):
            self.answer(page.path, page)

    def answer(self, title, answer):
        media, text = answer.headers.get("Content-Type", ""), answer.body.decode("utf-8-sig", "replace")
        if "html" in media:
            raw_codes.check(title, text)
        lines = Lines(text[text.find("<main"):], "main").lines if "html" in media else \
            lines_of(json.loads(text)) if "json" in media else text.splitlines() if "text/" in media else [media]
        self.show(f"{answer.status} {self.masked(title)[:150]}", [answer.headers.get("Content-Disposition", ""), *lines],
                  any_order=bool(BY_DRAWN_IDS.fullmatch(title) or IN_ONE_MOMENT.search(text)))
        return answer

    @contextlib.contextmanager
    def looking_away(self):
        """For what is too long for a golden file, or differs from run to run."""
        was_looking, self.is_looking = self.is_looking, False
        yield
        self.is_looking = was_looking

    def until(self, what, condition):
        with self.looking_away():
            wait_until(what, condition)
        return condition()

    def play(self, scene, *arguments):
        self.step(scene.__name__.replace("_", " "))
        return scene(*arguments)


class GoldenPortal(HttpPortal):
    def __init__(self, golden, portal):
        super().__init__(golden.system, portal)
        self.golden = golden

    def get(self, path):
        answer = super().get(path)
        return answer if re.match(r"/v1/outcomes\?after=\d+&limit=50", path) else self.golden.answer(path, answer)

    def post(self, event, *arguments):
        answer = super().post(event, *arguments)
        self.golden.settle()
        return self.golden.answer(event.get("type", "") if isinstance(event, dict) else "/v1/events", answer)

    def send(self, path, body, **headers):
        answer = super().send(path, body, **headers)
        self.golden.settle()
        return self.golden.answer(f"{path} {json.dumps(body)}", answer)

    def tell(self, *events):
        ends = [at for at, event in enumerate(events, 1) if ANSWERED.search(event["type"]) or at % 50 == 0 or at == len(events)]
        for first, end in itertools.pairwise([0, *ends]):
            answer = super().post(list(events[first:end]), "application/cloudevents-batch+json")
            assert answer.status == 200, answer
            self.golden.settle()


@contextlib.contextmanager
def golden_house(name, **options):
    with open(os.environ.get("GOLDEN_WHOLE", os.devnull), "w", encoding="utf-8") as whole, applications_house(**options) as house, \
            Witness(house.system, name, house.relay, whole) as golden:
        house.golden, house.play, house.until = golden, golden.play, golden.until
        house.office.door, Member.witness = GoldenPortal(golden, "portal"), golden
        house.office.tell = house.office.door.tell
        golden.go_to("2035-03-05")
        golden.portals.append("portal")
        yield house
        Member.witness = None
        assert not house.system.doors.ctl("dead", "list")
