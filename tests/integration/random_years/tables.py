"""What there is to do, by the product's own tables, access.txt, and scenes.txt."""
import collections
import pathlib
import re

import yaml

from access_test import Row, read_table
from owners import MESSAGES
from system import ROOT

Scene = collections.namedtuple("Scene", "cast weight rows")

EVENTS = {name for name, message in MESSAGES.items() if "portal" in message.senders}
FORM_ROUTES = {"association": "/A/more/fees/%s", "applications": "/A/applications/{}/do/%s", "applications_bulk": "/A/applications-chosen %s",
               "people": "/A/people/{}/%s", "people_bulk": "/A/renewals/%s", "sittings": "/A/examinees/{}/do/%s",
               "sittings_bulk": "/A/sittings/{}/do/%s"}
OWN_ROUTES = {("applications", "paper"): "/A/paper", ("applications", "paper-known"): "/A/paper known", ("applications", "paper-supervisor"): "/A/supervisor",
              ("sittings_bulk", "schedule"): "/A/sittings-schedule"}
TAKES_BACK = {"reopen": "withdraw", "put-back": "give-up", "undo-audit": "start-audit", "undo-result": "audit"}
# What a renewal can wait for at the office, with the requirement that a yes meets.
OFFICE_TOPICS = {"paid": "renewal-fee", "member": "membership", "signature": "code-of-ethics", "provider": "rsc"}
OFFICE_USES = [f"{what}: {topic}" for what in ("a deadline that waits", "a yes after the deadline") for topic in OFFICE_TOPICS]
# The states in which all places were compared, the places that named an amount, and the payments that followed a page.
OWED_USES = [*(f"someone who {state}" for where in ("on", "off") for state in (
                 f"waits {where} the registry", f"waits {where} the registry past the last late day", f"owes {where} the registry after a no")),
             *(f"someone who {state}" for state in ("owes after a returned check", "has a credit", "has lapsed, and cannot renew")),
             *(f"an amount in {place}" for place in ("their own page", "their copy", "the newest letter", "the portal", "the coordinator's page",
                                                     "the list owing", "the list lapsed", "owing.csv", "owing.xlsx", "lapsed.csv")),
             "a line of Today", "a lapse that a renewal ended", "a payment as the page asked",
             "a payment as the page asked, during a wait past the last late day"]
OTHER_USES = (*OFFICE_USES, *OWED_USES, "gateway POST /rate/{}", "gateway POST /renew/{}", "a reader's scores", "a killed intake", "a killed redis",
              "a portal's newcomer", "work accepted without a policy", "committee: propose", "committee: confirm",
              *(f"chief reader: {answer}" for answer in ("remind", "take-back", "allow", "decline", "rescore")))
PLAYED = {"portal", "coordinator", "reviewer", "advisor", "registrar"}


def examples():
    groups = yaml.load(pathlib.Path(ROOT, "proto", "docs", "events.yaml").read_text(), yaml.CSafeLoader)["groups"]
    return {f"org.endorse.{name}.v1": event["example"] for group in groups.values() for name, event in group.items()}


def forms():
    """Each as `use_of` names it."""
    for path in pathlib.Path(ROOT, "services").glob("**/*_forms.def"):
        table = path.name.removesuffix("_forms.def")
        assert table in FORM_ROUTES, f"Add the route of {path.name} to FORM_ROUTES."
        for name in re.findall(r'^(?:FORM|UNDO|REMOVE)\("(.*?)"', path.read_text(), re.MULTILINE):
            yield "staff POST " + OWN_ROUTES.get((table, name), FORM_ROUTES[table] % name)


def use_of(act):
    """Where forms share a route, a field tells them apart."""
    if act.what.endswith("/applications-chosen"):
        return f"{act.what} {act.fields['act']}"
    return act.what + " known" * (act.what.endswith("/paper") and "person" in act.fields)


def unused(used):
    return sorted({*EVENTS, *forms(), *OTHER_USES} - set(used))


def is_played(row):
    if row.what in MESSAGES:
        return row.what in EVENTS or row.what == "FILE_ACT"
    return " POST " in row.what and not re.search(r"!same|\$(?!reviewer|advisor)|json=", row.how)


def stories():
    """The acts of access.txt about each of its cases.  In this order, they take effect."""
    found, case = collections.defaultdict(list), None
    for row in read_table():
        row = row._replace(what=row.what.removeprefix("+ ")) if row.who else row
        named = re.search(r"(APP|PER)-\d+", row.how)
        case = named[0] if named else case
        if "POST /rate/" in row.what:
            found[case].append(row._replace(how=re.sub(r"\$rate/\w+", "$rate", row.how)))
        elif row.what == "+ complete" or row.how == "31m" or (
                row.who and row.who[0] in PLAYED and (named or "IMP-" in row.how) and is_played(row)):
            how = re.sub(rf"\b{case}\b", case[:4] + "0", row.how)
            found[case].append(row._replace(how=re.sub(r"personId=\S+", "personId=PER-0", how)))
    return found


def mistakes(rows):
    """Each form with the one that takes it back, unless that needs the ID of an entry.  Reopening asks to confirm a second application."""
    first = {row.what: row for row in reversed(rows)}
    for what, undo in first.items():
        route, slash, name = what.rpartition("/")
        done = route + slash + TAKES_BACK.get(name, re.sub("^un(do-)?", "", name))
        if done != what and done in first and not re.search("entry=|item=", undo.how) and "transfer" not in what:
            yield [first[done], undo._replace(how=undo.how + " !undo" + " second=yes" * (name == "reopen"))]


def scenes():
    found = {}
    for number, line in enumerate(pathlib.Path(__file__).with_name("scenes.txt").read_text().splitlines(), 1):
        what, who, how = (cell.strip() for cell in (line + "||").split("|")[:3])
        if what.startswith("="):
            scene = found[what[2:]] = Scene(who, int(how), [])
        elif what and not what.startswith("#"):
            scene.rows.append(Row(number, what, who.split(), how))
    for case, rows in stories().items():
        earlier = "applicant" if case.startswith("APP") else "holder"
        found[case] = Scene("holder" if "returning" in rows[0].how or len(rows) < 3 else "new", 0.5 if len(rows) < 30 else 0.1, rows)
        found |= {f"mistake-{pair[1].line}": Scene(earlier, 3, pair) for pair in mistakes(rows)}
        found |= {f"row-{row.line}": Scene(earlier, 0.4, rows[at:at + 2]) for at, row in enumerate(rows)}
    return found
