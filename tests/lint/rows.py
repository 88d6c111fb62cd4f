#!/usr/bin/python3
"""Finds the steps of the recipes in services/RECIPES.md that compile when forgotten: rows that lead nowhere.

It looks for names in the sources, so it proves that a step was taken, not that it is right."""
import functools
import pathlib
import re
import sys

import yaml

from forms import without_comments
from texts import STRING, arguments

FILES = {str(path): without_comments(path.read_text()) for top in ("common", "services", "proto", "tests")
         for path in sorted(pathlib.Path(top).rglob("*")) if path.suffix in (".c", ".h", ".def")}
PRODUCT = r"(common|services)/.*\.c"
APPLICATION = "services/intake/application/application"
ENTRIES = {"education_added", "work_added", "training_added", "rsc_added", "activity_added"}
# Fields of events that only the journal keeps.
JOURNAL_ONLY = {"application_amended.note", "application_withdrawn.reason", "erasure_requested.requested_on",
                "reviewer_withdrawn.reason", "appeal_requested.requested_on", "renewal_withdrawn.reason",
                "standing_change_withdrawn.reason", "person_joined.reason", "import_withdrawn.reason"}
# Reasons for acts on the installation itself, or on an association's fees.
ABOUT_NOBODY = {"dead_act", "dead_mend", "flow_set", "portal_revoke", "operator_revoke", "fees_set", "fees_withdrawn", "paying_set"}
# Names that the pages of applications read of a form, not of a view.
OF_FORMS = {"form", "personId", "is_amount", "is_date", "is_flag", "is_person", "is_reason", "is_text", "is_words"}
# Names that the pages of people read of a search, of a joined record's pointer, of import_ask_alike, and of their own list of acts.
NOT_OF_RECORDS = {"count", "rows", "hasNamesake", "isOnlyNamed", "linked", "person", "is_applicants", "joinedTo", "data", "message", "alike", "answer"}
# Names that a renewal's pages of hours read of the models that they share with an application's.
OF_HOURS_PAGES = {"doubt", "fromOn", "untilOn", "is_in_question", "is_partial", "is_unconfirmed", "seen_fields", "supervisors", "text", "value"}
# The name in a call that reads a member.
READING = r'\b(?:wf_\w+_in|json_object_get|staff_is|staff_find|staff_date_in|people_int)\((?:[^(),]|\((?:[^()]|\([^()]*\))*\))*,\s*"(\w+)"'
# Views whose members become sentences before they are in a person's copy.
PUT_INTO_WORDS = {"entry_view", "fee_view", "step_view"}


@functools.cache
def code(where):
    found = [text for path, text in FILES.items() if re.fullmatch(where, path)]
    assert found, f"no file matches {where}"
    return "\n".join(found)


@functools.cache
def words(text):
    return set(re.findall(r"\w+", text))


def rows(where, macro):
    """The cells of each row of a table, without their quotes."""
    found = [[cell.strip().strip('"') for cell in re.findall(rf'(?:{STRING}|[^",])+', arguments(code(where), row.end()))]
             for row in re.finditer(rf"^{macro}\(", code(where), re.M)]
    assert found, f"{where} has no row {macro}"
    return found


def blocks(text, head):
    """The functions or tables in which `head` stands, from there to their end."""
    return "\n".join(re.findall(rf"{head}.*?^}}", text, re.M | re.S))


def policy_keys():
    network = pathlib.Path("deploy/policy/network.conf").read_text()
    for key, *_ in rows(".*/policy_keys.def", "WF_(?:EDITION|CATEGORY)_KEY"):
        if not re.search(rf"^ *{key} *=", network, re.M):
            yield f"deploy/policy/network.conf does not set {key}"


def requirements():
    keys = {row[0] for row in rows(".*/policy_keys.def", r"WF_\w+_KEY")}
    names = {row[1] for row in rows(".*/labels.def", "WF_LABEL") if row[0] == "requirement"}
    tests = code(r"tests/(unit|table)/application_.*\.c")
    lacked = " ".join(re.findall(r'\blacks\("(.*?)"', tests)).split()
    for symbol, name, *_, key in rows(".*/requirements.def", "REQUIREMENT"):
        if key and key not in keys:
            yield f"policy_keys.def lacks {key}, which requirements.def names"
        if f"REQUIREMENT_{symbol}" not in words(code(r".*/requirements\w*_core\.c")):
            yield f"requirements.def: nothing judges {symbol}"
        if name not in names:
            yield f"labels.def lacks the requirement {name}"
        if f"REQUIREMENT_{symbol}" not in words(tests) and name not in lacked:
            yield f"requirements.def: nothing tests {symbol}; add it to application_requirements_test.c"


def event_fields():
    events = {row[3]: row[2] for row in rows(r"proto/.*/messages\w*.def", "WF_MESSAGE") if "PORTAL" in row[4]}
    readers = {event: blocks(code(r"services/(intake|renewal)/.*\.c"), rf"{message}\b") for event, message in events.items()}
    facts = re.findall(r"^FACT\(\w+, \w+, (\w+),(.*?)\)$", code(".*/standing_facts.def").replace("KIND", "category age_line"), re.M | re.S)
    readers = {event: "\n".join([readers[event], *(how for its, how in facts if its == message)]) for event, message in events.items()}
    sent = [row[-2:] for row in rows(APPLICATION + "_fields.def", "FIELD_SENT")]
    passed_on = re.findall(r"WF_MESSAGE_(\w+)\] = \{decode_fact,", code(r".*/person_events\.c"))  # it reads the association by name
    sent += [["association", row[3]] for row in rows(r"proto/.*/messages\w*.def", "WF_MESSAGE") if row[0] in passed_on]
    details = {row[0] for row in rows(".*/application_details.def", "APPLICATION_DETAIL")}
    shown = {name for view, name, _ in members("application") if view == "entry_view"}
    yield from (f"application_members.def: nothing shows the detail {name}" for name in sorted(details - shown))
    described = yaml.safe_load(pathlib.Path("proto/docs/events.yaml").read_text())["fields"]
    for event, field, _, _, _, _, presence, *rest in rows("proto/.*/fields.def", "WF_(?:TEXT_)?FIELD"):
        if event not in events or presence == "ABSENT":
            continue
        name = re.sub(r"_(\w)", lambda letter: letter[1].upper(), field)
        if name not in described and f"{events[event]}.{name}" not in described:
            yield f"proto/docs/events.yaml does not describe the field {name}"
        if event in ENTRIES and name in details:
            continue
        if event in ENTRIES and rest == ["OWN_SEAL"]:
            yield f"application_details.def lacks {name}, which would be stored in the clear"
        if field not in words(readers[event]) and [field, event] not in sent and f"{event}.{field}" not in JOURNAL_ONLY:
            yield f"fields.def: nothing reads {event}.{field}"


def details_for_portals():
    """A portal reads every detail back, whatever the audiences of its row."""
    requests = pathlib.Path("proto/docs/requests.yaml").read_text()
    described = re.search(r"(?m)^  DetailedEntry: \|\n((?:    .*\n)+)", requests)
    names = re.findall(r"(?m)^ +(\w+)", described[1] if described else "")
    for name, _ in rows(".*/application_details.def", "APPLICATION_DETAIL"):
        if name not in names:
            yield f"proto/docs/requests.yaml: DetailedEntry lacks the detail {name}, which portals get"


def stored_fields():
    users = code(r"services/intake/(application|documents|read)/.*((?<!_events)\.c|_members\.def)")
    for content, _, _, _, field, *_ in rows(APPLICATION + "_fields.def", "FIELD(?:_TEXT|_SENT)?"):
        if not re.search(rf"(\.|->){field}\b", users):
            yield f"application_fields.def: nothing shows or judges {content}.{field}"


def stored_numbers():
    """Of two members with one number, the first reads what the second wrote."""
    for path, text in FILES.items():
        for table, body in re.findall(r"struct record_member (\w+)\[\] = \{(.*?)\};", text, re.S):
            numbers = re.findall(r"\bRECORD(?:_ENUM)?\((\d+),", body)
            numbers += re.findall(r"\d+", " ".join(re.findall(r"\b(?:CYCLE|TERM|MOVE)\(\w+, [\w.]+, ([\d, ]+)\)", body)))
            yield from (f"{path}: {table} has the number {n} twice" for n in sorted(set(numbers)) if numbers.count(n) > 1)


@functools.cache
def members(record):
    """(view, name, audiences) for each member of a record's table, and for the words that the workspace adds."""
    groups = {name: words(parts) for name, parts in re.findall(r"(TO_\w+) = (TO_[\w |]+)", code(".*/wf_show.h"))}
    table, found = code(rf".*/{record}_members\.def"), []
    for row in re.finditer(r"^(VIEW|SHOW\w*)\(", table, re.M):
        cells = arguments(table, row.end())
        if row[1] == "VIEW":
            view = re.match(r"\w+", cells)[0]
            continue
        names, named = re.match(r"(.*?), (TO_[\w |]+)", cells).groups()
        audiences = set().union(*(groups.get(name, {name}) for name in words(named)))
        found += [(view, name, audiences) for name in re.findall(r'"(\w+)"', names)[:1 if row[1] == "SHOW_FACT" else 2]]
    return found


def shown_to(audience, *records):
    """The names that an audience gets, in its lists too."""
    return {name for record in records for _, name, audiences in members(record) if audience in " ".join(audiences)}


def views():
    labels = {row[0] for row in rows(".*/own_data_labels.def", r"HELD_\w+")}
    for record in "application", "person", "standing":
        for place, (view, name, audiences) in enumerate(members(record)):
            if any(earlier[:2] == (view, name) and earlier[2] & audiences for earlier in members(record)[:place]):
                yield f"{record}_members.def: {view} has two rows {name} for one audience"
            if "TO_APPLICANT" in audiences and view not in PUT_INTO_WORDS and name not in labels:
                yield f"own_data_labels.def lacks {name}"


def asked_views():
    answering = " ".join(text for path, text in FILES.items() if re.fullmatch(PRODUCT, path))
    for symbol in re.findall(r"(?m)^WF_VIEW\((\w+),", FILES["proto/endorse/v1/views.def"]):
        if not re.search(rf"\bWF_VIEW_{symbol}\b", answering):
            yield f"views.def has {symbol}, which no owner answers"


def facts():
    """Pages, and the sentences of a copy, list only what is in "facts"."""
    for record in "application", "person":
        table = code(rf".*/{record}_members\.def")
        for place, (view, name, audiences) in enumerate(members(record)):
            listed = set().union(*(earlier[2] for earlier in members(record)[:place] if earlier[:2] == (view, "facts")))
            needed = audiences & {"TO_COORDINATOR", "TO_REVIEWER", *["TO_APPLICANT"] * (view in PUT_INTO_WORDS)}
            if f'SHOW_FACT("{name}",' in table and needed - listed:
                yield f'{record}_members.def: {name} reaches no page, since {view} has no row "facts" above it for its audiences'


def people_read():
    """The same as below for those who read people and standings.  Other members come from renewal's lists and the shared domain code."""
    makers = code(r"services/staff/(people/(account/|join/|notices/|payment/|workbook/)?)?\w+\.(c|def)|common/(web/page|domain|import|wire)/.*\.(c|def)|services/renewal/\w+/standing_(board_figures|staff_lists|join_trial|log|roster)\.c"
                  r"|services/intake/(bulk/bulk_views|.*/person_(log|import_ids|visible_names)|.*/application_briefs|read/read_(files|held_person|people_\w+)|(.*/)?(account|own_case)/\w+)\.c")
    known = set(re.findall(r'"(\w+)"', re.sub(READING, "", makers)))
    known |= {name for record in ("application", "person", "standing") for _, name, audiences in members(record) if "COORDINATOR" in " ".join(audiences)}
    for path in sorted(pathlib.Path("services/staff/people").rglob("*.c")):
        own = shown_to("TO_WORKBOOK", "person", "standing") if path.parent.name == "workbook" else set()
        for name in sorted(set(re.findall(READING, path.read_text())) - known - own):
            yield f"{path} reads {name}, which neither person_members.def nor standing_members.def declares for coordinators"
        for name in sorted(set(re.findall(r'[( ]person, "(\w+)"\)', path.read_text())) - shown_to("TO_COORDINATOR", "person", "standing") - NOT_OF_RECORDS - own):
            yield f"{path} reads {name} of a person, which no table declares for coordinators"
    for path in sorted(pathlib.Path("services/gateway/renew").glob("*.c")):
        read = set(re.findall(READING, path.read_text())) - shown_to("TO_COORDINATOR", "person") - NOT_OF_RECORDS - OF_HOURS_PAGES
        for name in sorted((read | set(re.findall(r'->standing, "(\w+)"', path.read_text()))) - shown_to("TO_RENEWING", "standing")):
            yield f"{path} reads {name}, which standing_members.def does not declare for the renewal page"
    for name in sorted(set(re.findall(READING, blocks(code(".*/import_ask.c"), "void judge_endorsement"))) - shown_to("TO_OPERATOR_LIST", "standing")):
        yield f"import_ask.c reads {name}, which standing_members.def does not declare for the terminal's import"


def members_read():
    """An absent member reads as empty, so each name that the applications' pages read must be declared, or made by the workspace."""
    makers = code(r"services/staff/(applications/|documents/)?\w+\.(c|def)|common/web/page/.*|.*/(ratings_answers|undelivered_of_person|read_files?|read_known|read_endorsed|application_(briefs|log)|(account|own_case)/\w+)\.c")
    made = set(re.findall(r'"(\w+)"', re.sub(READING, "", makers))) - {name for _, name, _ in members("application")}
    # For one of the table's names, a mention is not enough.
    own = code(r"services/staff/applications/.*|.*/(ratings_answers|read_files?)\.c")
    made |= set(re.findall(r'\b(?:wf_put\w*|staff_put_list)\([^;"]*?"(\w+)"', own))
    made |= {name for call in re.finditer(r"\bjson_pack\(", own) for name in re.findall(r'"(\w+)"', arguments(own, call.end()))}
    for path in sorted(pathlib.Path("services/staff/applications").rglob("*.[ch]*")):
        who = "TO_REVIEWER" if re.fullmatch(r"applications_reviews?", path.stem) else "TO_(REVIEWER|COORDINATOR)"
        who = "TO_ADVISOR" if re.fullmatch(r"applications_advis?\w+\.html", path.name) else who
        declared = {name for _, name, audiences in members("application") if re.search(who, " ".join(audiences))}
        read = re.findall(r"{{[#?^&]?(?!typed_|error_|invalid_)(\w+)}}" if path.suffix == ".html" else READING, path.read_text())
        for name in sorted(set(read) - declared - made - OF_FORMS):
            yield f"{path} reads {name}, which application_members.def does not declare for its reader"


def values():
    """The reverse of texts.py: a value that is given must be named by a text."""
    for path, text in FILES.items():
        if not re.fullmatch(PRODUCT, path) or not (tables := re.findall(r'#include "(\w+_texts\.def)"', text)):
            continue
        texts = {name: re.sub(r'"\s+"', "", said) for name, said in rows(f".*/({'|'.join(tables)})", "WF_(?:TEXT|PHRASE)")}
        for call in re.finditer(r"\bwf_format_text\(\w+,\s*TEXT_(\w+),", text):
            for name in re.findall(r'{"([\w-]+)",', arguments(text, call.end())):
                if call[1] in texts and "{{" + name + "}}" not in texts[call[1]]:
                    yield f"{path}: {call[1]} has no place for the value {name}"


def metrics():
    for symbol, *_ in rows(".*/wf_metrics.def", "WF_METRIC"):
        if f"WF_METRIC_{symbol}" not in words(code(PRODUCT)):
            yield f"wf_metrics.def: nothing counts {symbol}"


@functools.cache
def traffic(program):
    """The messages that a program sends, and those that it handles."""
    text = code(rf"(common|services/{program.lower()})/.*\.c")
    tables = r"struct wf_(?:handler|question) \w+\[\] ="
    decoding = r"(?:case |[=!]= |\[)WF_MESSAGE_\w+"
    sent = re.sub(rf"{tables}.*?^}}|{decoding}", "", text, flags=re.M | re.S)
    if program == "STAFF":  # the rows of staff_form.h
        sent += code(r"services/staff/.*_forms\.def").replace("ACT(", " WF_MESSAGE_")
    handled = blocks(text, tables) + code(".*/wf_questions.c")
    if program == "INTAKE":  # it makes its handler rows from messages.def
        handled += code(r"services/intake/.*(_codec|_events|_seal|links_plan|/erasure|/staff_log)\.c")
    if program == "RENEWAL":  # these arrive inside a StandingFact
        handled += " " + " ".join(row[0] for row in rows(r".*/standing_facts\.def", "FACT"))
    return words(sent), {word.removeprefix("WF_MESSAGE_") for word in words(handled)}


def messages():
    table = rows(r"proto/.*/messages\w*.def", "WF_MESSAGE")
    for symbol, _, _, _, senders, receiver, kind, _ in table:
        programs = re.findall(r"WF_FROM_(\w+)", senders)
        is_sent = any(f"WF_MESSAGE_{symbol}" in traffic(program)[0] for program in programs if program != "PORTAL")
        if "WF_RETIRED" in senders:
            if is_sent:
                yield f"messages.def: {symbol} is retired, but still sent"
            if not kind:
                continue  # no machine replays a question
        elif not is_sent and programs != ["PORTAL"]:
            yield f"messages.def: nothing sends {symbol}"
        is_alone = [row[5:7] for row in table].count([receiver, kind]) == 1
        if receiver == "WF_INTAKE" and is_alone and f'.kind = "{kind}"' in code(r"services/intake/.*\.c"):
            continue  # a machine with one message has no reason to name it
        if symbol not in traffic(receiver.removeprefix("WF_"))[1]:
            yield f"messages.def: its receiver does not handle {symbol}"


def personal_texts():
    """A personal field must have a way not to be stored in the clear.  erasure_words_test.py proves that it works."""
    table = rows(r"proto/.*/messages\w*.def", "WF_MESSAGE")
    for message, field, _, _, _, items, _, privacy in rows("proto/.*/fields.def", "WF_TEXT_FIELD"):
        carriers = [(row[0], row[5].removeprefix("WF_").lower()) for row in table if row[3] == message]
        if privacy == "SEALED" and (items != "1" or not carriers):
            yield f"fields.def: the runtime cannot seal {message}.{field}, which is repeated or inside another message"
        if privacy == "IMPERSONAL" and field in ("reason", "note", "remark", "remarks", "why") and message not in ABOUT_NOBODY:
            yield f"fields.def: {message}.{field} can be about a person; call it SEALED"
        for symbol, program in carriers:
            text = code(r"common/runtime/.*\.c" if program == "any" else rf"services/{program}/.*\.c")
            if privacy == "SEALED" and ".seal_text =" not in text:
                yield f"fields.def: {program} has no seal_text for {message}.{field}"
            if privacy == "UNSTORED" and program != "any" and f"WF_MESSAGE_{symbol}" not in words(blocks(text, r"struct wf_question \w+\[\] =")):
                yield f"fields.def: {message}.{field} is UNSTORED, but {symbol} is not a question"


def machines():
    for path, text in FILES.items():
        folder = path.rpartition("/")[0]
        if re.fullmatch(r"services/.*_transitions\.def", path):
            prefix = re.search(r"define WF_TRANSITIONS.* (\w+)##", code(path.replace("_transitions.def", "_core.h")))[1]
            facts = re.findall(r"^FACT\(\w+, (\w+),", FILES.get(path.replace("_transitions.", "_facts."), ""), re.M)
            for event, *_ in rows(path, "WF_TRANSITIONS")[1:]:  # the first is the tick
                if event not in facts and prefix + event not in words(code(rf"{folder}/.*(?<!_core)(?<!_words)\.c")):
                    yield f"{path}: no message is decoded to {event}"
        for effects in re.findall(r"enum \w+_effect_id {(.*?)}", text, re.S):
            for effect in sorted(words(effects) - words(code(rf"{folder}/.*_core\.c"))):
                if not effect.endswith("_NONE"):
                    yield f"{path}: no rule has the effect {effect}"


def commands():
    """Follows each command through the functions that it names, and compares the options there with its row."""
    table = code("services/endorsectl/ctl_commands.def")
    for name, text in re.findall(r'^#define (\w+) (".*")$', table, re.M):
        table = table.replace(name, text)
    option = r"--[a-z][a-z0-9-]*"
    bodies = {(path if is_static else "", name): (path, body) for path, text in FILES.items()
              if re.fullmatch(r"services/endorsectl/(?!ctl_commands).*\.c", path)
              for is_static, name, body in re.findall(r"^(static )?\w[\w *]*?(\w+)\([^;{]*\n{\n(.*?)^}", text, re.M | re.S)}
    for command, function, usage in re.findall(r'^CTL_COMMAND\("([^"]+)", (\w+),(.*)', table, re.M):
        declared = set(re.findall(option, " ".join([usage, *re.findall(rf'^CTL_NOTE\("{command}",(.*)', table, re.M)])))
        reached, asked = [("", function)], set()
        for path, body in (bodies[key] for key in reached):
            asked |= set(re.findall(rf'"({option})"', body))
            names = words(re.sub(rf"{STRING}|(\.|->)\w+", "", body))
            names = names - set(re.findall(r"\b(?!return)\w+ \*?(\w+)(?: =|;)", body))  # local variables
            reached += {key for name in names for key in ((path, name), ("", name)) if key in bodies} - set(reached)
        if ("", "ctl_run_shipped") not in reached:  # a script refuses what it does not know
            yield from (f"ctl_commands.def: {command} asks for {name}, but does not declare it" for name in sorted(asked - declared))
            yield from (f"ctl_commands.def: {command} declares {name}, but never asks for it" for name in sorted(declared - asked))
    uses = re.findall(rf"({option})( \w)?", table)
    for name in sorted({name for name, value in uses if value} & {name for name, value in uses if not value}):
        yield f"ctl_commands.def: {name} is a flag in one command, and takes a value in another"


def harmless_refusals():
    receivers = {row[0]: row[5].removeprefix("WF_").lower() for row in rows(r"proto/.*/messages\w*\.def", "WF_MESSAGE")}
    for message, reason in rows(".*/harmless_refusals.def", "WF_HARMLESS"):
        if f'"{reason}"' not in code(f"services/{receivers[message]}/.*_reasons.def"):
            yield f"harmless_refusals.def: {receivers[message]} has no reason {reason} for {message}"


def remedies():
    tests = "".join(path.read_text() for pattern in ("*_test.py", "*_test.c", "*_trial.py") for path in pathlib.Path("tests").rglob(pattern))
    followed = set(re.findall(r'\bremedy\("([a-z-]+)"', tests))
    for name in re.findall(r'^WF_CONDITION\(\w+, \w+, "([^"]+)"', code("common/base/wf_conditions.def"), re.M):
        if name not in followed:
            yield f"wf_conditions.def: no test follows the remedy of {name} (tests/kit/remedy.py)"
        questions = code("services/staff/ops/ops_health.c").partition("questions[] =")[2].partition("};")[0]
        if not name.startswith(tuple(re.findall(r'"([a-z-]+)"', questions))):
            yield f"ops_health.c: no question of Health names the condition {name}"


if __name__ == "__main__":
    checks = (policy_keys, requirements, event_fields, details_for_portals, stored_fields, stored_numbers, views, asked_views,
              facts, members_read, people_read, values, metrics, messages, personal_texts, machines, commands, harmless_refusals, remedies)
    sys.exit("\n".join(finding for check in checks for finding in check()) or 0)
