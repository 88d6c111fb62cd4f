#!/usr/bin/python3
"""Every message and route, sent by strangers, by the person concerned, and by someone who may.  access.txt has the rows
and says how to write one.  With --rows, this only compares that table with the product's own, and needs no build."""
import collections
import contextlib
import datetime
import functools
import hashlib
import io
import itertools
import json
import pathlib
import re
import shlex
import shutil
import sys
import tempfile
import types
import urllib.parse
import uuid
import zipfile

import yaml

from applicant import Applicant
from owners import MESSAGES, Owners, packed, word_of
from key_watch import KeyWatch
from portals import HttpPortal, ZmqPortal, cloud_event
from system import ROOT, System, wait_until
from uploads import pdf
from workspace import Member, Workspace, as_multipart

import mailbox_reader

HOME, OTHER = "MassAIMH", "VAIMH"
TABLE_YEAR, YEAR = 2026, datetime.date.today().year + 1
RULES = {"2026-02-02": ["decided_by = coordinator", "reviewers = 1", "review_windows = rolling", "draft_expiry_days = 365",
                        "leave_months_max = 24", "emeritus = true", "audit_percent = 100", "redaction_check = always",
                        'category "FA" {\n    renewal_fee = 25 # assumed\n  }'],
         f"{YEAR}-11-03": ["decided_by = reviewers"]}
STAFF = {"coordinator": ("coordinator", HOME), "concerned": ("coordinator", HOME), "auditor": ("auditor", HOME),
         "reviewer": ("reviewer", HOME), "unassigned": ("reviewer", HOME), "advisor": ("advisor", HOME),
         "operations": ("operations", None), **{role: (role, HOME) for role in ("registrar", "chief-reader", "committee")},
         **{f"other-{role}": (role, OTHER) for role in ("registrar", "chief-reader")},
         "overseer": ("auditor", None), **{f"other-{role}": (role, OTHER) for role in ("coordinator", "reviewer", "auditor")}}
GROUPS = {"signed-in": STAFF, "auditors": ("auditor", "overseer"), "exam-office": ("registrar", "chief-reader", "committee")}
CARD_ACCOUNT, CARD_ORDER = "staff." + "0" * 20, "c" * 32
PORTS = {"gateway": 0, "desk": 1, "staff": 3}
PATIENCE = 10  # seconds for a link or a code to appear
FAULTS_MOST = 20
CASES = {"application", "person", "standing", "ratings", "account"}

NAME, ADDRESS, SECRET, IDS = "Zebrawood", "quillfeather", "marzipan", r"\b(?:APP|PER|IMP)-\d+|inkwell"
HIDDEN = {"concerned": [SECRET], "advisor": [SECRET], "registrar": [], "chief-reader": [], "committee": [NAME, ADDRESS],
          "anyone": [ADDRESS, SECRET], "operations": [NAME, ADDRESS, SECRET]} | dict.fromkeys(
    ["portal", "coordinator", "auditor", "overseer", "reviewer", "link", "token", "redactor", "reader", "applicant", "card"], [])
SERVED = {"200", "202", "303", "ok", "applied", "pending"}
REFUSED = {"401", "403", "404", "410", "422", "sent-away", "refused", "denied", "not_found", "closed"}

# What every record holds, and which emails exist.  A refusal does leave its journal line, which moves the fields that
# begin with "_", its entry in the Record, its outcome for the sender, and the note that the sender may mean someone else.
STORED = """
local all = {}
for _, key in ipairs(KEYS) do
  local kept = {}
  if key:find(':x:h:steps:') then -- Only this log keeps a note on a person.
    kept = redis.call('HVALS', key)
  elseif key:find('^{courier') and not key:find(':a:payer:') then
    kept = redis.call('EXISTS', key) == 1 and {''} or {}
  elseif not key:find(':a:deeds:') and not key:find(':a:portal:other$') then
    local fields = redis.call('HGETALL', key)
    for i = 1, #fields, 2 do
      local name = fields[i]
      if not (name:find('^_') or name:find('^claim:') or name:find('^hold:') or name == 'withheld') then
        table.insert(kept, redis.sha1hex(name .. fields[i + 1]))
      end
    end
  end
  table.sort(kept) -- Reading a hash can change the order of its fields.
  all[key:gsub(':x:h:', ':a:')] = kept[1] and redis.sha1hex(table.concat(kept)) or false
end
return cjson.encode(all)"""
STORED_KEYS = "{*}:a:*", "{intake:*}:x:h:steps:*"

Row = collections.namedtuple("Row", "line what who how")
Answer = collections.namedtuple("Answer", "status text")
Attempt = collections.namedtuple("Attempt", "who way send is_own_place", defaults=[False])


# ---- the table, and the product's own ----

def read_table(path=pathlib.Path(__file__).with_name("access.txt")):
    lines = enumerate(path.read_text().splitlines(), 1)
    cells = [(number, [*line.split("|", 2), ""]) for number, line in lines if line.strip() and not line.startswith("#")]
    return [Row(number, row[0].strip(), [who for word in row[1].split() for who in GROUPS.get(word, [word])], row[2].strip())
            for number, row in cells]


def source(pattern):
    return "".join(path.read_text() for path in pathlib.Path(ROOT, "services").glob(pattern))


def routes():
    found = set()
    for door in "gateway", "desk":
        table = source(f"{door}/*_routes.def")
        rows = re.findall(r'_ROUTE\((?:\w+,\s*)?(true|false),\s*"(.*?)"', table)
        assert len(rows) == table.count('"/'), f"a route of {door} has a new shape"
        found |= {f"{door} {'POST' if is_post == 'true' else 'GET'} {path}" for is_post, path in rows}
    tables = "".join(re.findall(r"struct staff_route \w+\[\] = (.*?);", source("staff/**/*.c"), re.DOTALL))
    for method, path in re.findall(r'(\w+)\W*?"(/.*?)"', tables):
        assert method.startswith("STAFF_"), f"the route {path} has a new shape"
        found |= {f"staff {each} {path}" for each in {"STAFF_GET_AND_POST": ["GET", "POST"], "STAFF_GET": ["GET"]}.get(method, ["POST"])}
    forms = re.findall(r'^FORM\("(?!paper)(.*?)"', source("staff/applications/applications_forms.def"), re.MULTILINE)
    acts = re.findall(r'^(?:FORM|UNDO|REMOVE)\("(.*?)"', source("staff/people/people_forms.def"), re.MULTILINE)
    fees = re.findall(r'^FORM\("(.*?)"', source("staff/association/association_forms.def"), re.MULTILINE)
    for route, names in (("staff POST /A/applications/{}/do/{}", forms), ("staff POST /A/people/{}/{}", acts),
                         ("staff POST /A/more/fees/{}", fees)):
        assert names, f"the forms of {route} have moved"
        found = found - {route} | {route.removesuffix("{}") + name for name in names}
    return found


def table_faults(rows):
    rows = [row for row in rows if not row.what.startswith("+")]
    known = routes() | set(MESSAGES)
    yield from (f"{what} has no row in access.txt" for what in sorted(known - {row.what for row in rows}))
    for row in rows:
        if row.what not in known:
            yield f"access.txt:{row.line}: the product has no {row.what}"
        elif message := MESSAGES.get(row.what):
            doors = message.senders & {"portal", "staff", "gateway", "endorsectl"} or {"programs"}
            said = {"staff" if who in STAFF else who for who in row.who} - {"card"}
            if said != doors and said != doors | ({"staff"} if "portal" in doors else set()):
                yield f"access.txt:{row.line}: the senders of {row.what} are {' '.join(sorted(doors))}"
            elif not row.how and ("portal" in doors or "staff" in doors and message.kind in CASES):
                yield f"access.txt:{row.line}: {row.what} is about a case, so its row must say how to send it"


def dated(text):
    """The table and the examples are dated for a November 2, and the clock moves to next year's."""
    return re.sub(r"\b\d{4}(?=-\d\d-\d\d)", lambda year: str(int(year[0]) + YEAR - TABLE_YEAR), text)


@functools.cache
def examples():
    groups = yaml.safe_load(dated(pathlib.Path(ROOT, "proto", "docs", "events.yaml").read_text()))["groups"]
    return {f"org.endorse.{name}.v1": event["example"] for group in groups.values() for name, event in group.items()}


# ---- the installation ----

class House:
    def __init__(self, system):
        self.system, self.ctl, self.owners = system, system.doors.ctl, Owners(system)
        system.stop()
        with pathlib.Path(system.state, "secrets", "courier.secrets").open("a", encoding="utf-8") as secrets:
            secrets.write(f"stripe-key-{HOME.lower()} pretend\n")
        system.start()
        system.skip_syncing()
        self.watch, self.digests = KeyWatch(system, *STORED_KEYS), {}
        morning = datetime.datetime(YEAR, 11, 2, 15, tzinfo=datetime.UTC)
        self.step_clock(f"{(morning - datetime.datetime.now(datetime.UTC)) // datetime.timedelta(hours=1)}h")
        for portal, *associations in ("home", HOME, "CT-AIMH"), ("other", OTHER):
            system.add_portal(portal, *associations)
            self.ctl("portals", "set", portal, "--ratings", "yes")
        self.portals = {"portal": HttpPortal(system, "home"), "other-portal": HttpPortal(system, "other"),
                        "nobody": HttpPortal(system, "home", "home." + "x" * 43)}
        self.zmq = ZmqPortal(system, "other")
        self.staff, self.readers, self.applicants, self.tokens = {}, {}, {}, {}
        self.last_import = self.own_order = ""
        self.sent_by_other = ""  # its own log names these IDs
        for who, (role, association) in STAFF.items():
            domain = "inkwell" if association == HOME and who != "unassigned" else "office"
            self.staff[who] = Workspace(system).add(role, association, f"{who.title()} Mockup", email=f"{who}@{domain}.example")
            self.staff[who].role, self.staff[who].association = role, association or "ops"
            # The daily email goes by the clock, so it could fall into a refusal and look like its effect.
            account = self.staff[who].get("/staff/account")
            if 'name="waiting"' in account.html:
                assert account.submit("Save", waiting=[]).status == 200

    def close(self):
        self.owners.close()
        self.zmq.close()
        self.watch.close()

    def stored(self):
        self.owners.wait_quiet()
        if keys := self.watch.written():
            self.digests |= json.loads(self.watch.store.eval_ro(STORED, len(keys), *keys))
        return {key: digest for key, digest in self.digests.items() if digest}

    def browser(self, door):
        return Member(types.SimpleNamespace(port=self.system.port + PORTS[door]))

    def link(self, path, person):
        """The token of the newest such link that went to them."""
        links = wait_until(f"a link /{path}/ for {person}", lambda: [
            letter.find(path) for letter in mailbox_reader.letters(self.system.state)
            if letter.to.startswith(f"{person.lower()}@") and letter.find(path)], PATIENCE)
        return re.split("[/?]", links[-1].split(f"/{path}/")[1])[0]

    def letters(self, address, words):
        return [letter.text for letter in mailbox_reader.letters(self.system.state) if letter.to == address and words in letter.text]

    def value(self, name):
        """Of $name in the table."""
        if name.startswith("shelf/"):
            return hashlib.sha256(name.replace("shelf", "application").encode()).hexdigest()[:32]
        if "/" in name:
            return self.link(*name.split("/"))
        if name in self.staff:
            return self.staff[name].account
        if name == "own":
            return self.applicants["applicant"].get(f"/my/{HOME}").follow("Infant").path.split("/")[-1]
        if name == "own-link":
            return self.applicants["other-applicant"].links().pop().split("=")[1]
        if name == "own-document":
            return re.search(r"item=(\w+)", self.applicants["applicant"].get(f"/my/{HOME}/applications/{self.value('own')}/documents").html)[1]
        if name == "own-invoice":
            return re.search(r'/invoice/\w+/([^"]+)', self.applicants["applicant"].get(f"/my/{HOME}/applications/{self.value('own')}/fees").html)[1]
        if name == "own-order":
            return self.own_order
        if name in ("card", "payer"):
            return CARD_ORDER[:32 if name == "card" else 16]
        if name == "import":
            return self.last_import
        if name == "bulk":
            return self.staff["coordinator"].get(f"/staff/{HOME}/import").follow("See the result").path.split("/")[-1]
        if name == "ops":
            return self.ctl("ops", "link")["link"].split("/")[-1]
        visitor, path, pattern = {
            "entry": (self.browser("gateway"), f"/v1/registry/{HOME}?name=PER-3", r"credentials/(\w+)"),
            "key": (self.browser("gateway"), "/.well-known/jwks.json", r"keys/([\w-]+)"),
            "mail": (self.browser("gateway"), "/sandbox/mail", r'href="/sandbox/mail/(.*?)"'),
            "line": (self.staff["coordinator"], f"/staff/{HOME}/today", r"/today/(\w+)/(?:aside|back)"),
            "material": (self.staff["coordinator"], f"/staff/{HOME}/materials", r"/materials/(ethics-\w{14})"),
            "shared-material": (self.staff["operations"], "/staff/ops/materials", r"/materials/(ethics-\w{14})"),
            "invitee": (self.staff["chief-reader"], f"/staff/{HOME}/readers?find=Invitee", r"/readers/(\w{26})"),
            "paper": (self.readers.get("redactor"), "/", r"/check/(\w+)"),
            "handle": (self.staff["chief-reader"], f"/staff/{HOME}/papers", r"/papers/(\w+)"),
            "check": (self.staff["registrar"], f"/staff/{HOME}/redaction", r"/redaction/(\w{20})"),
            "seat": (self.readers.get("reader"), "/", r"/seat/(\w+)"),
            "other-seat": (self.readers.get("other-reader"), "/", r"/seat/(\w+)")}[name]
        return wait_until(f"${name}", lambda: re.search(pattern, visitor.get(path).html), PATIENCE)[1]

    # ---- steps of the story ----

    def tell(self, kind, subject, **data):
        answer = self.publish("portal", cloud_event("", kind, subject, **data))
        assert answer.status == "applied", answer

    def step_clock(self, span):
        self.ctl("clock", "advance", span)

    def step_ctl(self, *words):
        self.ctl(*words)

    def step_people(self, *people):
        for person in people:
            domain = person.lower() if person.startswith("READ") else ADDRESS  # one domain would be a conflict of interest
            self.tell("person.name.changed", f"person/{person}", displayName=f"{person} {NAME}")
            self.tell("person.address.changed", f"person/{person}", email=f"{person.lower()}@{domain}.example")
            if person.startswith("PER"):
                self.tell("membership.verified", f"person/{person}", association=HOME, untilOn=f"{YEAR + 1}-12-31")
                page = self.staff["concerned"].post(f"/staff/{HOME}/my-records", answer="mine", record=person)
                assert page.status == 200 and person in page.text, page

    def step_memberships(self, person):
        path = pathlib.Path(self.system.state, "members.csv")
        path.write_text(f"ID,Name,Member through\n{person},{person} {NAME},{YEAR + 9}-12-31\n")
        self.last_import = self.ctl("import", "memberships", str(path), "--association", HOME)["import"]

    def step_scores(self, day, application):
        page = self.staff["registrar"].get(f"/staff/{HOME}/sittings/{dated(day)}/import")
        page = page.submit("Start the trial run", **{"files[]": ("scores.csv", f"ID,Correct\n{application},52".encode())})
        self.last_import = page.submit("Import what is ready").path.split("/")[-1]

    def step_restore(self, at):
        part = {"restored_ms": int(at), "part": 1, "acts": [{"wall_ms": 2, "what": SECRET, "about": "application/APP-2"}]}
        order = {"restored_ms": int(at), "since_ms": 1, "notices": {HOME: {"parts": [part]}, "ops": {}}}
        self.system.doors.ctl("backup", "announce", text=json.dumps(order))

    def step_namesake(self, person):
        self.tell("person.name.changed", f"person/{person}", displayName=self.staff["auditor"].name)
        self.tell("membership.verified", f"person/{person}", association=HOME, untilOn=f"{YEAR + 1}-12-31")
        assert self.staff["auditor"].post(f"/staff/{HOME}/my-records", answer="other", record=person).status == 200

    def step_twin(self, twin, person):
        """A member with another's name, and no address."""
        self.tell("person.name.changed", f"person/{twin}", displayName=f"{person} {NAME}")
        self.tell("membership.verified", f"person/{twin}", association=HOME, untilOn=f"{YEAR + 1}-12-31")

    def step_claim(self, person):
        """They say that they have an earlier record."""
        claim = {"association": HOME, "earlierName": f"Earlier {NAME}"}
        assert self.owners.send_as_applicant(HOME, person, "HISTORY_CLAIMED", f"intake/person/{person}", claim).word == "ok"

    def step_complete(self, application):
        for code in set(self.portals["portal"].get(f"/v1/applications/{application}").json["missing"]):
            self.tell("application.exception.granted", f"application/{application}", exceptionId=code, requirement=code,
                      reason=SECRET, decidedBy="board")

    def step_desk(self, who, person):
        self.readers[who] = self.browser("desk")
        self.readers[who].sign_in("/enter/" + self.link("enter", person))

    def step_applicant(self, who, email):
        self.applicants[who] = Applicant(self, email).sign_in()

    def step_own_order(self):
        page = self.applicants["applicant"].get(f"/my/{HOME}/applications/{self.value('own')}/fees").submit("Pay by card")
        self.own_order = re.search(r"/sandbox/checkout/(\w+)", page.html)[1]

    def step_card(self, application, person):
        """Pays a fee on the pretend checkout, as the gateway would have it done, whether it is owed or not."""
        order = {"association": HOME, "personId": person, "applicationId": application, "currency": "USD",
                 "orderedOn": dated("2026-11-02"), "fees": [{"kind": "FEE_REGISTRATION", "amountMinor": 2500}]}
        for name, data in ("CARD_ORDERED", order), ("CARD_CHECK_WANTED", {"pretendsToPay": True}):
            reply = self.owners.send_as_program("gateway", "", name, f"courier/payer/{self.value('payer')}", data | {"orderId": CARD_ORDER})
            assert reply.word == "ok", reply
            self.system.wait_quiet()

    def step_notices(self, person):
        reply = self.owners.give_notice(HOME, person, aboutFee=True, aboutMembership=True)
        assert reply.word == "ok", reply

    def step_sign_in(self, who):
        self.staff[who].sign_in()

    # ---- the doors ----

    def publish(self, who, event, packed_data=None):
        """By HTTP, or with packed data by ZeroMQ.  Returns the final result."""
        event = event | {"id": uuid.uuid4().hex}
        if who == "other-portal":
            self.sent_by_other += f"{event['subject']} {event['data']} "
        if packed_data is None:
            answer = self.portals[who].post(event)
            status, field, text = str(answer.status), answer.json.get("field"), answer.body.decode()
        else:
            receipt = self.zmq.ask(publish={"data": packed_data} | {key: event[key] for key in ("id", "type", "subject")}).receipt
            status, field, text = word_of(receipt, "status"), receipt.field, str(receipt)
        if status not in ("202", "accepted"):
            return Answer("closed" if field == "type" else status, text)

        def final():
            state = self.portals[who].get(f"/v1/events/{event['id']}?subject={event['subject']}").json
            return state["result"] != "pending" and Answer(state["result"], f"{text} {state}")
        return wait_until("the event's result", final, pause=0.003)

    def token(self, door, visitor, must_be_new):
        """The hidden fields of a form.  One that is older than a colleague's act would be refused for that alone."""
        if must_be_new or visitor not in self.tokens:
            self.tokens[visitor] = visitor.get({"staff": "/staff/account", "desk": "/", "gateway": f"/my/{HOME}"}[door]).fields("Sign out")
        return self.tokens[visitor]

    def request(self, who, visitor, method, path, fields):
        headers, body = {"X-Forwarded-For": "192.0.2.1"}, None  # a sandbox trusts whoever seems to be local
        if who.endswith("portal"):
            headers |= self.portals[who].headers()
        elif who == "token":
            secrets = pathlib.Path(self.system.state, "secrets", "gateway.secrets").read_text()
            headers["Authorization"] = "Bearer " + re.search(r"ops-token (\S+)", secrets)[1]
        if method == "GET" or (path.startswith("/v1/") and "association" in fields and "pdf" not in fields):
            path += "?" * bool(fields) + urllib.parse.urlencode(fields)
        elif "json" in fields:
            body = json.dumps(yaml.safe_load(fields["json"]))
            headers["Content-Type"] = "application/cloudevents+json" if path == "/v1/events" else "application/json"
        elif "pdf" in fields:
            body, headers["Content-Type"] = as_multipart({name: fields[name] for name in fields if name != "pdf"} |
                                                         {"file": (fields["pdf"] + ".pdf", pdf(fields["pdf"]))})
        elif "csv" in fields:
            body, headers["Content-Type"] = as_multipart(fields | {"file": ("list.csv", fields["csv"].replace(";", "\n").encode())})
        else:
            body, headers["Content-Type"] = urllib.parse.urlencode(fields, doseq=True), "application/x-www-form-urlencoded"
        page = visitor.request(method, path, body, headers, follow=False)
        if path.endswith(("/people", "/applications")) and page.headers.get("Location", "").startswith(path + "/") and \
                (opened := visitor.get(page.headers["Location"])).status == 200:
            page = opened  # A search with one match shows what it found there.
        text = "\n".join([page.text, *map(": ".join, page.headers.items()), page.html])
        if page.body.startswith(b"PK"):
            with zipfile.ZipFile(io.BytesIO(page.body)) as sheet:
                text = b"".join(map(sheet.read, sheet.namelist())).decode()
        is_sent_away = who not in ("anyone", "link") and page.headers.get("Location") == "/staff" or \
            who == "nobody" and page.status == 303 or who == "other-applicant" and page.headers.get("Location") == f"/my/{HOME}"
        return Answer("sent-away" if is_sent_away else str(page.status), text)


# ---- one row ----

def path_of(door, pattern, places):
    path = pattern.format(*places)
    return "/staff" + re.sub("^/A", f"/{HOME}", path) if door == "staff" and not path.startswith("/staff") else path


class Trial:
    def __init__(self, house, row):
        self.house, self.row, self.message = house, row, MESSAGES.get(row.what)
        self.how = re.sub(r"\$([\w/-]+)", lambda name: house.value(name[1]), dated(row.how))
        words = shlex.split(self.how)
        self.flags = {word[1:] for word in words if word[0] == "!"}
        self.button = next((word[1:].split("]") for word in words if word[0] == "["), None)
        self.places = [word for word in words if "=" not in word and word[0] not in "!["]
        self.fields = dict(word.split("=", 1) for word in words if "=" in word)
        self.is_closed = bool(self.message) and not self.places
        self.is_act = bool(self.message.kind) and "question" not in self.flags if self.message else " POST " in row.what

    def attempts(self):
        """By everyone, whether they may or not."""
        if not self.message:
            return list(self.of_route(*self.row.what.split()))
        return list(self.of_closed_message() if self.is_closed else self.of_message())

    def as_sent_by(self, who, thing, is_away=False):
        """Those who may not send no marker, so that one in their answer is no echo."""
        text = json.dumps(thing, default=str)
        if who not in self.row.who:
            text = re.sub(f"{NAME}|{ADDRESS}|{SECRET}", "plain", text)
        return json.loads(text.replace(HOME, OTHER) if is_away else text)

    def of_message(self):
        house, message, to = self.house, self.message, self.places[0]
        data = examples().get(message.type, {}) | {key: yaml.safe_load(value) for key, value in self.fields.items()}
        data = {key: value for key, value in data.items() if value is not None}
        to = f"{message.receiver}/{message.kind}/{to}" if message.kind else to
        can_move = HOME in f"{to} {data}" and "own" not in self.flags
        senders = ["coordinator", "concerned", "operations", "other-coordinator"]
        senders += ["chief-reader", "other-chief-reader", "registrar"] if "chief-reader" in self.row.who else []
        senders += list(house.portals) if "portal" in message.senders else []
        for who, is_away in itertools.product(senders, (False, True)):
            if is_away and not (can_move and who.startswith("other-")):
                continue
            where, what = self.as_sent_by(who, [to, data], is_away)
            way = f" for {OTHER}" * is_away
            event = cloud_event("", "", where.removeprefix("intake/")) | {"type": message.type, "data": what}
            if who in house.staff:
                is_dry = self.is_act and who in self.row.who[1:]
                send = functools.partial(house.owners.send, house.staff[who], self.row.what, where, what, self.is_act, is_dry)
                yield Attempt(who, "at the owner" + way, send, not self.is_act and (is_away or "/" not in to))
            else:
                yield Attempt(who, "by HTTP" + way, functools.partial(house.publish, who, event))
            if who == "other-portal":
                yield Attempt(who, "by ZeroMQ" + way, functools.partial(house.publish, who, event, packed(message.payload, what)))
        if "portal" in message.senders:
            yield Attempt("other-applicant", "at the owner", functools.partial(
                house.owners.send_as_applicant, HOME, "STRANGER", self.row.what, *self.as_sent_by("other-applicant", [to, data])))
            for who, actor in (("card", f"{HOME}/{CARD_ACCOUNT}"), ("other-card", f"{OTHER}/{CARD_ACCOUNT}"),
                               ("courier", f"{HOME}/{house.staff['coordinator'].account}")):
                yield Attempt(who, "from the courier", functools.partial(
                    house.owners.send_as_program, "courier", f"staff/{actor}", self.row.what, *self.as_sent_by(who, [to, data]), who in self.row.who))

    def of_closed_message(self):
        house, message = self.house, self.message
        event = cloud_event("", "", "person/PER-1") | {"type": message.type}
        yield Attempt("portal", "by HTTP", functools.partial(house.publish, "portal", event))
        yield Attempt("other-portal", "by ZeroMQ", functools.partial(house.publish, "other-portal", event, b""))

        def by_workspace():
            owner = message.receiver.replace("any", "intake")
            reply = house.owners.ask(house.staff["coordinator"], self.row.what, owner, {}, "closed")
            return Answer("closed" if re.search("may not ask|the type is retired", reply.text) else "open", str(reply))
        if "staff" not in message.senders:
            yield Attempt("coordinator", "at the owner", by_workspace)

    def of_route(self, door, method, pattern):
        house, first = self.house, self.row.who[0]
        path = path_of(door, pattern, self.places)
        signed_in = {"staff": house.staff, "desk": house.readers}.get(door, {})
        if first == "applicant":
            signed_in = {first: house.applicants[first]} if "own" in self.flags else house.applicants
        if first in ("anyone", "link"):
            visitors = {who: house.browser(door) for who in [first] + ["forger"] * (first == "link")}
        else:
            visitors = signed_in or {who: house.browser(door) for who in ("portal", "other-portal", "token")}
            visitors = visitors | {"nobody": house.browser(door)}
        fields = self.drawn(visitors[first], path) | self.fields
        names_a_case = re.search(rf"{IDS}|staff\.", f"{path} {fields}")
        can_move = HOME in path and "own" not in self.flags and (names_a_case or not self.is_act)

        def send(who, where):
            sent = self.as_sent_by(who, fields)
            if self.is_act and who in signed_in:
                sent |= house.token(door, visitors[who], who in (first, "concerned"))
            return house.request(who, visitors[who], method, where, sent)

        for who in visitors:
            where = path
            if who == "forger":
                token, visitors[who].cookies = max(self.places, key=len), dict(visitors[first].cookies)
                where = path.replace(token, token[:-9] + ("1" if token[-9] == "0" else "0") + token[-8:])
            yield Attempt(who, where, functools.partial(send, who, where))
            if can_move and who.startswith("other-"):
                yield Attempt(who, path.replace(HOME, OTHER), functools.partial(send, who, path.replace(HOME, OTHER)), True)

    def drawn(self, visitor, path):
        """What the [button] would send, with the first of each choice that is still open."""
        if not self.button:
            return {}
        page = visitor.get(self.button[1] or path)
        fields = page.fields(self.button[0])
        for control in page.all("input"):
            if control.attributes.get("type") == "radio" and fields.get(control.attributes["name"]) == []:
                fields[control.attributes["name"]] = [control.attributes["value"]]
        return fields

    def faults_of(self, attempt):
        (who, way, _, is_own_place), (status, text) = attempt, attempt.send()
        if who in self.row.who and not is_own_place and status not in SERVED | self.flags:
            yield f"{who} may, but is not served ({way}): {status} {text[:700]!r}"
        if who not in self.row.who and status not in REFUSED and not (
                status in SERVED and (is_own_place or self.flags & {"silent", f"silent:{who}"})):
            yield f"{who} is not refused ({way}): {status} {text[:700]!r}"
        known = self.as_sent_by(who, self.how) + self.house.sent_by_other * (who == "other-portal")
        hidden = set(HIDDEN.get(who, [NAME, ADDRESS, SECRET, IDS])) - ({NAME} if "public" in self.flags else set())
        leaks = {word for pattern in hidden for word in re.findall(pattern, text, re.IGNORECASE) if word not in known}
        if leaks and not self.is_closed:
            yield f"{who} sees {', '.join(sorted(leaks))} ({way})"
        for flag, marker in ("name", NAME), ("address", ADDRESS), ("secret", SECRET):
            if flag in self.flags and who == self.row.who[0] and marker not in text:
                yield f"{who} does not see the {flag}, so its absence elsewhere proves nothing"


def changed(before, after):
    return sorted({key.split(":a:")[1] for key, _ in before.items() ^ after.items()})


def move_on(house, row):
    """Runs the row's step, or lets only the first who may send it.  Returns the faults."""
    if not row.who:
        getattr(house, "step_" + row.what.replace("-", "_"))(*shlex.split(row.how))
        return []
    trial = Trial(house, row)
    return list(trial.faults_of(next(each for each in trial.attempts() if each.who == row.who[0])))


def play(house, row, before):
    """Returns the row's faults, and what is stored afterward if it has looked."""
    if row.what.startswith("+"):
        house.system.wait_quiet()
        return move_on(house, row._replace(what=row.what[2:])), None
    before = before or house.stored()
    trial = Trial(house, row)
    attempts = trial.attempts()
    faults = [fault for attempt in attempts if attempt.who not in row.who for fault in trial.faults_of(attempt)]
    if trial.is_closed:
        return faults, before
    if trial.is_act:
        between = house.stored()
        faults += [f"a refusal changed {key}" for key in changed(before, between)]
    # A form is sent once.  Of a message, all but the first who may make a dry run.
    for who in row.who[:1] if trial.is_act and not trial.message else reversed(row.who):
        faults += [fault for attempt in attempts if attempt.who == who for fault in trial.faults_of(attempt)]
    after = house.stored()
    if not trial.is_act:  # a visit, a reading of ratings, and a download are noted
        faults += [f"a read changed {key}" for key in changed(before, after) if not key.startswith(("account:", "ratings:", "documents:"))]
    elif after == between and "same" not in trial.flags:
        faults.append(f"the act of {row.who[0]} changed nothing")
    return faults, after


def story_faults(house, rows):
    stored = None
    for row in rows:
        try:
            faults, stored = play(house, row, stored)
        except (AssertionError, SystemExit) as error:
            faults, stored = [str(error)[:900]], None
        yield from (f"access.txt:{row.line}: {row.what}: {fault}" for fault in faults)


@contextlib.contextmanager
def installation():
    with tempfile.TemporaryDirectory() as rules:
        shutil.copytree(pathlib.Path(ROOT, "deploy", "policy"), rules, dirs_exist_ok=True)
        policy = pathlib.Path(rules, f"{HOME}.conf")
        editions = "".join(f'edition "{day}" {{\n' + "".join(f"  {rule} # assumed\n" for rule in lines) + "}\n"
                           for day, lines in RULES.items())
        policy.write_text(policy.read_text().replace("  regions =", "  namesakes_by = place # assumed\n  regions =") + editions)
        with System(settings=f'policy_dir = "{rules}"\nsandbox = true\ncalibration_percent = 0\n') as system, \
                contextlib.closing(House(system)) as house:
            yield house


def report(faults):
    """A hole spoils the rest of the story, so the first faults tell the most."""
    count = 0
    for count, fault in enumerate(itertools.islice(faults, FAULTS_MOST), 1):
        print(fault, flush=True)
    assert not count, "see the faults above"


def main():
    rows = read_table()
    report(table_faults(rows))
    if "--rows" not in sys.argv:
        with installation() as house:
            report(story_faults(house, rows))


if __name__ == "__main__":
    main()
