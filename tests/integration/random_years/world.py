"""The installation, its people's browsers and mailboxes, and what the checks must remember."""
import collections
import contextlib
import csv
import datetime
import email.utils
import io
import json
import pathlib
import re
import shutil
import tempfile
import types

from association import subjects
from everything import sheets_of
from owners import Owners
from portals import HttpPortal, fetch
from relay import Relay
from system import PATIENCE, ROOT, System, wait_until
from workspace import Member, Workspace

from .plan import ASSOCIATIONS, FIRST_DAY

RULES = ("decided_by = coordinator", "reviewers = 1", "review_windows = rolling", "draft_expiry_days = 365", "leave_months_max = 24",
         "emeritus = true", "audit_percent = 100")
NETWORK = "Network"  # a portal of both associations, which a transfer needs
Letter = collections.namedtuple("Letter", "id to template on text missing")


def read_once(method):
    """Several checks of a month's end need the same pages, and nothing happens between them."""
    def read(world, *arguments):
        answers, key = {} if world.answers is None else world.answers, (method, *arguments)
        if key not in answers:
            answers[key] = method(world, *arguments)
        return answers[key]
    return read


class World:
    def __init__(self, system, relay, rules):
        self.system, self.relay, self.rules, self.ctl, self.owners = system, relay, rules, system.doors.ctl, Owners(system)
        for association in ASSOCIATIONS:
            system.add_portal(association.lower(), association)
        system.add_portal(NETWORK.lower(), *ASSOCIATIONS)
        self.portals = {name: HttpPortal(system, name.lower()) for name in (*ASSOCIATIONS, NETWORK)}
        self.on, self.subjects = None, subjects()
        self.members, self.signed_in_on = {}, {}
        self.mail, self.mail_bytes, self.mail_checked = [], 0, 0
        self.people, self.moved, self.killed = [], set(), set()
        self.erased = {name: set() for name in ASSOCIATIONS}
        self.namesakes = {name: set() for name in ASSOCIATIONS}  # IDs by which its portal means someone else
        self.ids = {}  # those that the product chose, by the names that the plan has for them
        self.receipts, self.desk_pages, self.credentials = [], [], {}
        self.touched, self.entries = set(), []  # of this month
        self.excused = collections.defaultdict(set)  # by association and person, what they left to the office
        self.letters_before, self.joined = {}, []  # by person, the count of all letters at their last act; those whom a join named
        self.paid = {}  # by person, what they paid as their page asked, and the due dates that it was for
        self.lapsed, self.acted_while_lapsed = {}, set()  # see owed.back_too_soon
        self.late_periods = set()  # the associations that have one off the registry
        self.answers = None  # of a month's end, while it is checked
        self.used = collections.Counter()

    def go_to(self, day):
        """To about noon at the associations, so that nothing depends on the hour at which the test runs."""
        self.move_clock(to=f"{day}T16:00:00Z")
        self.on = str(day)

    def move_clock(self, **how):
        portal = self.portals[ASSOCIATIONS[0]]
        answer = fetch(portal.http + "/v1/sandbox/clock", json.dumps(how).encode(), portal.headers("application/json"), timeout=PATIENCE)
        assert answer.status in (200, 202), answer
        wait_until("the clock", lambda: not portal.get("/v1/sandbox/clock").json["movingTo"], PATIENCE)

    def days_ago(self, days):
        return str(datetime.date.fromisoformat(self.on) - datetime.timedelta(days))

    def browser(self, port_offset=0):
        return Member(types.SimpleNamespace(port=self.system.port + port_offset))

    def staff(self, role, association):
        key = role, association
        if key not in self.members:
            self.members[key] = Workspace(self.system).add(role, association, f"{role.title()} {association}",
                                                           email=f"{role}@{association.lower()}.example")
            self.members[key].role, self.members[key].association = key
        elif self.signed_in_on[key] != self.on and "Sign out" not in self.members[key].get("/staff/account").text:
            self.members[key].request("POST", self.members[key].link(), follow=False)
        self.signed_in_on[key] = self.on
        return self.members[key]

    @read_once
    def listed(self, association, what):
        return list(self.portals[association].listed(what))

    @read_once
    def person(self, association, person):
        return self.portals[association].get(f"/v1/people/{person}").json

    def download(self, association, path, role):
        answer = fetch(f"{Workspace(self.system).url}/staff/{association}{path}", headers={"Cookie": self.staff(role, association).cookie()},
                       timeout=PATIENCE)
        assert answer.status < 500, f"{path} of {association}: {answer}"
        return answer.body

    @read_once
    def page(self, association, path, role="coordinator"):
        """Unparsed, because the checks read thousands."""
        return self.download(association, path, role).decode("utf-8-sig")

    @read_once
    def sheets(self, association, path):
        return sheets_of(self.download(association, path, "coordinator"))

    def rows(self, association, path):
        return list(csv.DictReader(io.StringIO(self.page(association, path))))

    def kin(self, people):
        """With the records that are joined to theirs."""
        pairs = [{row["id"], row["joinedTo"]} for name in ASSOCIATIONS for row in self.listed(name, "people") if "joinedTo" in row]
        found = set(people)
        for pair in pairs * len(pairs):  # Joins may form a chain.
            if pair & found:
                found |= pair
        return found

    def registry(self, association):
        def read():
            answer = fetch(f"{self.system.http}/v1/registry/{association}?limit=100")
            return answer.status != 503 and answer.json
        return wait_until("the registry", read)["entries"]

    def settle(self):
        """Waits until all is quiet, and takes in the new letters."""
        self.owners.wait_quiet()
        with contextlib.suppress(FileNotFoundError), open(pathlib.Path(self.relay.folder, "accepted.jsonl"), "rb") as file:
            file.seek(self.mail_bytes)
            for line in file.read().split(b"\n")[:-1]:
                self.mail_bytes += len(line) + 1
                self.mail.append(self.letter_of(json.loads(line)))

    def letter_of(self, accepted):
        message = email.message_from_string(accepted["data"])
        subject = " ".join(message["Subject"].split())
        text = next(part for part in message.walk() if part.get_content_type() == "text/plain").get_payload(decode=True).decode()
        template = next((name for pattern, name in self.subjects if pattern.fullmatch(subject)), subject)
        on = email.utils.parsedate_to_datetime(message["Date"]).date()
        listed = re.search(r"(?:Still missing|What you need|we need|not received):\n(- .*?)\n(?![- ])", text.replace("\r", ""), re.DOTALL)
        missing = [" ".join(item.split()) for item in listed[1][2:].split("\n- ")] if listed else []
        return Letter(message["Message-ID"], accepted["to"][0], template, str(on), " ".join(text.split()), missing)

    def link(self, path, words):
        """What follows the path in the newest letter that has these words in its address or text."""
        self.settle()
        return next((found[1] for letter in reversed(self.mail) if words.lower() in (letter.to + letter.text).lower()
                     and (found := re.search(rf"{re.escape(path)}([^\s/?]+)", letter.text))), "none")


def add_edition(rules, association, day, lines):
    with open(pathlib.Path(rules, f"{association}.conf"), "a", encoding="utf-8") as file:
        file.write(f'edition "{day}" {{\n' + "".join(f"  {line} # assumed\n" for line in lines) + "}\n")


@contextlib.contextmanager
def open_world(**system_options):
    with tempfile.TemporaryDirectory() as rules, contextlib.closing(Relay()) as relay:
        shutil.copytree(pathlib.Path(ROOT, "deploy", "policy"), rules, dirs_exist_ok=True)
        for association in ASSOCIATIONS:
            add_edition(rules, association, "2030-01-01", RULES + ("grace_until = 01-31",) * (association == ASSOCIATIONS[1]))
        with System(settings=f'policy_dir = "{rules}"\ncalibration_percent = 0\ncommittee_members = 2\n' + relay.settings(),
                    **system_options) as system:
            world = World(system, relay, rules)
            with contextlib.closing(world.owners):
                world.go_to(FIRST_DAY - datetime.timedelta(1))
                yield world
