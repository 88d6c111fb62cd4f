#!/usr/bin/python3
"""Every JSON member that the C code reads by name has a writer.

An absent member reads as "" or 0, so a misspelled name would go wrong in silence.  The check starts at jansson's own
functions, and follows their keys back to the names (c_strings.py), so a new wrapper needs no entry here.
If a reported name is right, as in foreign or old stored JSON, add a row to DECLARED.

The check does not know which object is read, so `ids` for `id` passes if another object has `ids`.  It also misses computed
keys, keys compared with strcmp, fields of forms, and what templates and Python read.  Of 1,000 misspellings, it reports
88% (tests/lint/members_trial.py 56 1000).  So read money, dates, and rights with wf_required_number and the functions
beside it, which fail when the member is absent."""
import ast
import collections
import difflib
import fnmatch
import functools
import pathlib
import re
import sys
from typing import Callable, Iterable, Iterator, NamedTuple

from c_strings import STRING, Sources, Span, Wanted, listed, literals, split


class Declared(NamedTuple):
    """Names that some files may read, although the check finds no writer."""
    readers: str  # file names, with wildcards
    names: str  # with a source, the pattern that finds the names there
    source: str = ""
    forms: str = "%s"  # what is made of each name


DECLARED = [
    # Foreign JSON
    Declared("wf_mail_token.c", "access_token expires_in error_codes"),  # RFC 6749, 5.1; Microsoft's token endpoint
    Declared("card_orders.c card_sweep.c", "amount_total card case_type created endorse livemode metadata payment_intent payment_method_details payment_status"),  # Stripe
    Declared("card_test.c stripe_client.c", "amount_total param"),  # Stripe
    Declared("wf_cloudevent.c", "traceparent"),  # the distributed tracing extension of CloudEvents
    Declared("api_webhook.c", r"(?m)^ +(\w+)\?? +(?:string|boolean|integer) ", "requests.yaml"),  # what portals send
    Declared("assignment_problem.c", "demand eligible excluded tokens"),  # the operator's file for `endorsectl exam assign`
    # Stored JSON that nothing writes any more
    Declared("import_old_files.c", "imported_ms undone_ms"),  # imports/ID.json in the state folder
    # Lists of intake, in one table with those that renewal counts
    Declared("people_lines.c", "died unreachable"),
    # Names that a writer takes from a table while it runs
    Declared("applications_*", r'SHOW_(?:DAY|TIME|PERSON)\("\w+", "(\w+)"', "application_members.def"),  # applications_dress
    Declared("applications_form.c", r'ASK\(\w+_day, "(\w+)"', "applications_forms.def"),  # a form's fields, in the act that it sends
    Declared("exam_report.c sittings_*", r'WF_LABEL\("examinee", "([\w-]+)"', "labels.def"),  # the counts of stages
    Declared("renew_* person_*", r'STANDING_NEED\(\w+, "([\w-]+)"', "standing_needs.def"),  # a standing's "needs"
    Declared("people_* renewals_*", r'\bX\(\w+, "([\w-]+)"\)', "standing_*.h"),  # the counts of stages, and the board's figures
    Declared("news_present.c", r'([\w-]+)\?', "templates_standing.def"),  # the arguments of a standing's letters
    Declared("person_story.c", "has_sanctions in_emeritus in_returning"),  # add_items and add_offers in person_page.c
    Declared("intake_paper_gather.c", r'APPLICATION_DETAIL\("(\w+)", true', "application_details.def"),  # an application's identifiers
    # Cells of tables that are looked up like the others, and are meant to be absent
    Declared("*_forms.def", r'(?:FORM\("[\w-]+"|GIVEN\(fixed, "\w+"), "([^"]*)"', "*_forms.def"),  # sources that are no facts
    Declared("apply_file.c", r'\{"(\w+)", TEXT_TASK_', "apply_file.c"),  # tasks without entries to count
    Declared("command_exam_page.c", r'"(icc_[23]_\w)"', "command_exam_page.c", "%s_least %s_most"),  # coefficients without an interval
    Declared("people_figures.c", r'= \{"([\w-]+)", TEXT_', "people_figures.c", "%sMinor"),  # figures that are no money
    Declared("wf_staff.h", "ops network"),  # what policy_watch.c removes from the associations of staff
]
# These objects hold what a browser sent: the fields of a form or a query, and headers.
OF_REQUESTS = r".*[>.](fields|headers)|query|post"
# JSON that travels in files and pipes, from writer to reader.  The table of messages has the other ways.
BESIDE_MESSAGES = {("admin", "endorsectl"), ("gateway", "draw")}
# What tells the kind of a value: a letter of a format, a function of jansson, or the first word of a row of wf_show.h.
KINDS = {"text": "s|json_(string|stringn|sprintf|string_value)|text|optional|date", "number": "[iI]|json_integer(_value)?|number|when",
         "flag": "b|json_(boolean|true|false|is_true|is_false)|flag|mark", "list": r"\[|json_array(_size|_get|_foreach)?|FOR_EACH_IN|FIRST_IN|ANY_IN",
         "object": r"\{|json_object(_get)?|wf_(text|number|flag)_in"}


class Use(NamedTuple):
    name: str
    kind: str  # "" if it is unknown
    program: str  # "" for all


def kind_of(word: str) -> str:
    return next((kind for kind, pattern in KINDS.items() if re.fullmatch(pattern, word)), "")


def kind_made(code: Sources, value: Span, depth: int = 5) -> str:
    """The one kind of value that the expression gives, or "" if that is not plain to see."""
    call = re.match(r'(json_\w+)\((?:"(.))?', value.text) if len(split(value, "?")) == 1 else None
    if call and call[1] != "json_object_get" and (kind := kind_of(call[2] if call[1] == "json_pack" and call[2] else call[1])):
        return kind
    if not depth or not re.match(r"\w+($|\()|.*\?", value.text) or code.passed(value):
        return ""
    origins = [value.part(len("json_incref("), -1)] if call and call[1] == "json_incref" else [one.span for one in code.origins(Wanted(value))]
    kinds = {kind_made(code, origin, depth - 1) for origin in origins if origin.text != "NULL"}
    return kinds.pop() if len(kinds) == 1 else ""


def kind_read(parent: Span) -> str:
    """By the function that gets the result of json_object_get, at once or from a variable."""
    function = parent.file.around(parent.start)
    if function and (variable := parent.follows(r"\*(\w+) =\s+json_object_get\(")):
        kinds = {kind_of(user[1]) for user in function.body.find(rf"(\w+)\({variable[1]}[,)]")} - {""}
        return kinds.pop() if len(kinds) == 1 else ""
    user = parent.follows(r"\b(\w+)\(\s*json_object_get\(")
    return kind_of(user[1]) if user else ""


def packed(code: Sources, arguments: list[Span]) -> Iterator[tuple[Span, str]]:
    """The keys among the arguments of json_pack or json_unpack, from the format on."""
    rest, opened, key = iter(arguments[1:]), "", None
    for letter, lengths in re.findall(r"([][{}nsbiIfFoO])([#%+]*)", "".join(re.findall(STRING, arguments[0].text))):
        taken = [next(rest, arguments[0]) for _ in range((letter not in "[]{}n") + len(lengths))]
        if key:
            yield key, kind_made(code, taken[0]) if letter in "oO" else kind_of(letter)
        key = taken[0] if not key and letter == "s" and opened.endswith("{") else None
        opened = opened[:-1] if letter in "]}" else opened + letter * (letter in "[{")


def keys_read(code: Sources) -> Iterator[tuple[Span, str]]:
    for parent, key, *_ in code.calls("json_object_get") + code.calls("json_object_del"):
        if not re.fullmatch(OF_REQUESTS, parent.text):
            yield key, kind_read(parent)
    for arguments in code.calls("json_unpack"):
        yield from packed(code, arguments[1:])


def keys_written(code: Sources) -> Iterator[tuple[Span, str]]:
    for name in ["wf_put"] + [name for name in code.called if name.startswith("json_object_set")]:
        for arguments in code.calls(name):
            if function_of(arguments[0]) != "wf_put":  # Its callers know the kind.
                yield arguments[1], kind_made(code, arguments[-1])
    for arguments in code.calls("json_pack"):
        yield from packed(code, arguments)
    for _, form, *values in code.calls("wf_buffer_format"):
        before, is_key, _ = form.text.partition(r'\"%s\":')
        if is_key:
            yield values[before.count("%")], ""


def program_of(path: str) -> str:
    top, folder, *_ = path.split("/")
    return {"services": folder, "deploy": "admin"}.get(top, "")


def function_of(span: Span) -> str:
    function = span.file.around(span.start)
    return function.name if function else ""


def uses(code: Sources, keys: list[tuple[Span, str]], is_avoided: Callable[[Span], bool]) -> Iterator[tuple[Use, Span]]:
    for kind in "", *KINDS:
        for name, span in literals(code.walk((key for key, its in keys if its == kind), is_avoided)):
            # These rows paste their first word to wf_put_, so the walk comes here from every kind.
            row = span.follows(r"SHOW(?:_IF)?\((\w+),")
            yield Use(name, kind_of(row[1]) or kind_made(code, listed(span.file, span.start)[-1]) if row else kind, program_of(span.file.path)), span


def objects_by_key(walked: Iterable[Wanted]) -> dict[tuple[object, str], dict[Span, str]]:
    """For each function and each of its keys that is no literal, the objects that stand before that key in calls."""
    found: dict[tuple[object, str], dict[Span, str]] = collections.defaultdict(dict)
    for span, _, form in walked:
        if span.text[0] != '"' and form == "%s" and (before := span.follows(r"[\s(]([^\s(]*),")):
            found[span.file.around(span.start), span.text][span] = before[1]
    return found


def is_result(span: Span) -> bool:
    """A key that a function returns is one of the product's codes, which the reader cannot misspell."""
    return span.file.code.endswith("return ", 0, span.start)


def reads_and_writes(code: Sources) -> tuple[list[tuple[Use, Span]], list[tuple[Use, Span]]]:
    """A function that adds to a member is not its reader, and one that copies a member is not its writer."""
    read, written = list(keys_read(code)), list(keys_written(code))
    reading = objects_by_key(code.walk((key for key, _ in read), is_result))
    writing = objects_by_key(code.walk((key for key, _ in written), lambda _: False))
    updates: set[Span] = set()
    copies: set[Span] = set()
    for key in reading.keys() & writing.keys():
        if set(reading[key].values()) <= set(writing[key].values()):
            updates |= reading[key].keys() - writing[key].keys()
        else:
            copies |= writing[key].keys() - reading[key].keys()
    reads = list(uses(code, read, lambda span: span in updates or is_result(span)))
    # A name that one call gives to both a reader and a writer is copied too.
    given = {argument for keys in reading.values() for key in keys for argument in code.passed(key) if function_of(argument)}
    copies |= given & {span for _, span in reads}
    return reads, list(uses(code, written, copies.__contains__))


def written_as_text(path: str, text: str) -> Iterator[str]:
    """What Python and the scripts write."""
    if path.endswith(".py"):
        for node in ast.walk(ast.parse(text)):
            if isinstance(node, ast.Dict):
                yield from (str(key.value) for key in node.keys if isinstance(key, ast.Constant))
            elif isinstance(node, ast.Subscript) and isinstance(node.ctx, ast.Store) and isinstance(node.slice, ast.Constant):
                yield str(node.slice.value)
            elif isinstance(node, ast.ClassDef):  # for asdict
                yield from (ast.unparse(field.target) for field in node.body if isinstance(field, ast.AnnAssign))
    elif path.endswith((".sh", ".lua")):
        yield from re.findall(r'[{,]\s*\\?"(\w+)\\?":', text)


def written_from_messages(code: Sources, schema: str) -> Iterator[Use]:
    """The fields of the protobuf messages that a function names if it calls wf_json_write."""
    for message, *_ in code.calls("wf_json_write"):
        function = message.file.around(message.start)
        for name in function.whole.find(r"Endorse__V1__(\w+)") if function else ():
            fields = "".join(re.findall(rf"(?s)message {name[1]} \{{(.*?)\n\}}", schema))
            for field in re.findall(r"(\w+) = \d+;", fields):
                yield Use(re.sub(r"_(.)", lambda part: str(part[1]).upper(), field), "", program_of(message.file.path))


def ways(table: str) -> set[tuple[str, str]]:
    """From writer to reader: the programs that send each other messages or answers."""
    rows = [(sender.lower(), receiver.lower()) for senders, receiver in re.findall(r"((?:WF_FROM_\w+[\s|]*)+),\s+WF_(\w+)", table)
            for sender in re.findall(r"WF_FROM_(\w+)", senders)]
    pairs = {(sender, one) for sender, receiver in rows for _, one in rows if receiver in (one, "any")}
    return pairs | {(receiver, sender) for sender, receiver in pairs} | BESIDE_MESSAGES


def product() -> dict[str, str]:
    endings = {"common": "c h def", "services": "c h def py", "proto": "def proto yaml", "deploy": "sh lua"}
    return {str(path): path.read_text() for top in endings for path in sorted(pathlib.Path(top).rglob("*.*")) if path.suffix[1:] in endings[top].split()}


def is_one_of(path: str, patterns: str) -> bool:
    return any(fnmatch.fnmatch(path.rpartition("/")[2], pattern) for pattern in patterns.split())


def names_of(declared: Declared, texts: dict[str, str]) -> set[str]:
    if not declared.source:
        return set(declared.names.split())
    return {form % name for path, text in texts.items() if is_one_of(path, declared.source)
            for name in re.findall(declared.names, text) for form in declared.forms.split()}


def c_of(texts: dict[str, str]) -> Sources:
    return Sources({path: text for path, text in texts.items() if path.endswith((".c", ".h", ".def"))})


def findings(texts: dict[str, str], declarations: list[Declared]) -> Iterator[str]:
    code = c_of(texts)
    reads, writes = reads_and_writes(code)
    written = {use for use, _ in writes}
    written |= {Use(name, "", program_of(path)) for path, text in texts.items() for name in written_as_text(path, text)}
    written |= {Use(name, "", program_of(file.path)) for file in code.files for name in re.findall(r'\\"(\w+)\\":', file.code)}
    written |= set(written_from_messages(code, "".join(text for path, text in texts.items() if path.endswith(".proto"))))
    routes = ways("".join(file.code for file in code.files if file.name.startswith("messages")))

    @functools.cache
    def kinds_for(reader: str) -> dict[str, set[str]]:
        kinds = collections.defaultdict(set)
        for name, kind, writer in written:
            if not reader or writer in ("", reader) or (writer, reader) in routes:
                kinds[name].add(kind)
        return dict(kinds)

    declared = {one: names_of(one, texts) for one in declarations}
    needed: dict[Declared, set[str]] = collections.defaultdict(set)
    for (name, kind, program), span in sorted(reads, key=lambda read: (read[1].file.path, read[1].start)):
        kinds = kinds_for(program).get(name, set())
        if kinds and (not kind or kinds & {"", kind}):
            continue
        own = {one: names for one, names in declared.items() if is_one_of(span.file.path, one.readers)}
        if excuse := next((one for one in own if name in own[one]), None):
            needed[excuse].add(name)
        elif kinds:
            yield f'{span.where}: "{name}" is read as {kind}, but written only as {" or ".join(sorted(kinds))}'
        elif others := sorted({use.program for use in written if use.name == name}):
            yield f'{span.where}: "{name}" is written only by {", ".join(others)}, whose JSON does not reach {program}'
        else:
            nearest = difflib.get_close_matches(name, set(kinds_for(program)).union(*own.values()), 1)
            yield f'{span.where}: nothing writes "{name}"' + "".join(f'; did you mean "{one}"?' for one in nearest)
    for one, names in declared.items():
        if not needed[one] or (not one.source and names - needed[one]):
            yield f"members.py: {one.readers} needs no declaration of {one.names if one.source else ' '.join(sorted(names - needed[one]))}"


if __name__ == "__main__":
    sys.exit("\n".join(dict.fromkeys(findings(product(), DECLARED))) or 0)
