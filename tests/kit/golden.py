"""All that people are shown during a story, compared with a file in integration/golden.

    with System() as system, Golden(system, "renewal") as golden:
        golden.go_to("2035-03-05")
        golden.step("The coordinator records a payment")
        page = golden.page(page.submit("Record", amount="40"))
        golden.ctl("show", "P-1")

A step ends with the letters that left during it, and with what the portals in `golden.portals` were told.  What is like
something shown before stands as the lines that differ.  GOLDEN_WRITE=1 writes the file anew."""
import collections
import datetime
import difflib
import json
import os
import pathlib
import re
import shlex
import subprocess

import markup
import raw_codes
from portals import HttpPortal, fetch
from system import PATIENCE, ROOT, wait_until

import mailbox_reader

GOLDEN = pathlib.Path(ROOT, "tests", "integration", "golden")
# The programs draw IDs and tokens, and a sandbox's clock keeps running.
VARYING = [(r"https?://127\.0\.0\.1:\d+", ""),
           (r"(?=[\w-]*[A-Z])[\w-]{40,}(\.[\w-]+)*|\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16,}", "<id>"),
           (r"^Invoice number: .*", ""),  # a renewal's differs with the installation's keys; books_test.py reads these lines
           (r"(?<=\d:)\d\d(:\d\d(\.\d+)?)?", "xx")]


class Lines(markup.Parser):
    """One part of a page, with a line for each block or row.  Links and controls show their targets and values."""
    BLOCKS = set("p div li tr dt h1 h2 h3 h4 form fieldset legend summary caption section table ul ol dl pre nav".split())

    def __init__(self, text, part):
        self.part, self.is_inside, self.lines, self.target = part, False, [""], ""
        self.feed(text)
        self.lines = [" ".join(line.split()).strip("| ") for line in self.lines]

    def handle_starttag(self, tag, has):
        self.is_inside |= tag == self.part
        if tag in self.BLOCKS:
            self.lines.append("")
        if tag == "dd":  # A template may begin a line here.
            self.lines[-1] = self.lines[-1].rstrip()
        if tag == "a":
            self.target = has.get("href")
        if tag in ("input", "select", "textarea") and has.get("type") != "hidden":
            self.handle_data(f" {{{has.get('name')}{'=' + has['value'] if has.get('value') else ''}}}")
        self.handle_data({"a": " [", "button": " [", "td": " | ", "th": " | ", "dd": ": ", "option": " / "}.get(tag, " "))
        self.handle_data("".join(f"({flag.removeprefix('aria-')}) " for flag in has if flag in (
            "checked", "selected", "disabled", "open", "aria-current", "aria-invalid")))

    def handle_endtag(self, tag):
        self.handle_data({"a": f"]({self.target})", "button": "]"}.get(tag, ""))
        if tag in self.BLOCKS - {"dt"}:
            self.lines.append("")
        self.is_inside &= tag != self.part

    def handle_data(self, data):
        if self.is_inside:
            self.lines[-1] += data


def lines_of(value, name=""):
    """JSON, divided until each part has few members.  Their length may vary, so it must not decide."""
    text = json.dumps(value, ensure_ascii=False, sort_keys=True)
    if not isinstance(value, (dict, list)) or text.count('": ') <= 10:
        return [f"{name} {text}"]
    if isinstance(value, list):
        return [line for item in value for line in lines_of(item, name + "[]")]
    nested = sorted(key for key, item in value.items() if isinstance(item, (dict, list)))
    plain = json.dumps({key: value[key] for key in value.keys() - nested}, ensure_ascii=False, sort_keys=True)
    return [f"{name} {plain}", *(line for key in nested for line in lines_of(value[key], f"{name}.{key}"))]


def changes(old, new):
    return [line for line in list(difflib.unified_diff(old, new, n=0, lineterm=""))[2:] if not line.startswith("@@")]


class Golden:
    def __init__(self, system, name, relay=None):
        self.system, self.relay, self.path = system, relay, GOLDEN / f"{name}.txt"
        self.is_writing = bool(os.environ.get("GOLDEN_WRITE"))
        self.expected = [] if self.is_writing else self.path.read_text().splitlines()
        self.lines, self.views, self.portals = [], [], []
        self.letters_seen, self.outcomes_seen = set(), collections.Counter()
        self.masks = [(re.escape(system.state), "<state>"), *VARYING]
        self.clock = None

    def __enter__(self):
        return self

    def __exit__(self, kind, value, trace):
        if kind is None:
            self.end_step()
        if self.is_writing:
            self.path.write_text("\n".join(self.lines) + "\n")
        elif found := list(self.differences(is_complete=kind is None)):
            report = "\n".join([f"{self.path} differs; if that is right, run this with GOLDEN_WRITE=1", *found])
            if kind is None:
                raise AssertionError(report)
            value.add_note(report)

    def differences(self, is_complete):
        """Each under its line number and its page.  What a broken story never reached does not count."""
        for change, start, end, new_start, new_end in difflib.SequenceMatcher(None, self.expected, self.lines).get_opcodes():
            if not is_complete and end == len(self.expected):
                end = start + new_end - new_start
            old, new = self.expected[start:end], self.lines[new_start:new_end]
            if change != "equal" and old != new:
                title = next((line for line in reversed(self.lines[:new_start + bool(new)]) if line.startswith((">", "#"))), "")
                yield f"{self.path.name}:{start + 1}: {title}"
                yield from changes(old, new)

    def mask(self, pattern, name):
        """For what differs from run to run."""
        self.masks.insert(1, (pattern, name))

    def masked(self, text):
        for pattern, name in self.masks:
            text = re.sub(pattern, name, text)
        return " ".join(text.split())

    def add(self, *lines):
        self.lines += lines

    def show(self, title, lines, any_order=False):
        """`any_order` is for rows whose order follows from drawn IDs."""
        title, lines = self.masked(title), [line for line in map(self.masked, lines) if line]
        lines = sorted(lines) if any_order else lines
        like, old = min(reversed(self.views), key=lambda view: len(set(view[1]) ^ set(lines)), default=("", []))
        self.views.append((title, lines))
        differing = changes(old, lines)
        if len(differing) < len(lines):
            title += " (as before)" if like == title else f" (like {like})"
            lines = [line[:70].rstrip() if line[0] == "-" else line for line in differing]
        self.add("> " + title, *("    " + line for line in lines))

    def page(self, page, part="main", any_order=False):
        """A page or download of workspace.Member.  Returns it."""
        kind = page.headers.get("Content-Type", "")
        if "html" in kind:
            raw_codes.check(page.path, page.html)
        lines = Lines(page.html, part).lines if "html" in kind else \
            lines_of(json.loads(page.body)) if "json" in kind else page.html.splitlines()
        self.show(f"{page.status} {page.path}", lines, any_order)
        return page

    def json(self, title, value, any_order=False):
        self.show(title, lines_of(value), any_order)
        return value

    def ctl(self, *words, text="", any_order=False):
        done = subprocess.run([self.system.doors.endorsectl, "--state", self.system.state, *words], input=text, text=True,
                              capture_output=True, timeout=PATIENCE, check=False)
        lines = lines_of(json.loads(done.stdout)) if "--json" in words and done.stdout else done.stdout.splitlines()
        # For two seconds after a restart, `status` says that the program is starting.
        lines = [line for line in lines if not re.fullmatch(r"\s*starting +\w+\.\d", line)]
        ending = f" ends with {done.returncode}" if done.returncode else ""
        self.show(f"endorsectl {shlex.join(words)}{ending}", lines + done.stderr.splitlines(), any_order)
        return done.stdout

    def settle(self):
        self.system.wait_quiet()

    def new_letters(self):
        if self.relay:
            found = dict(enumerate(self.relay.messages()))
        else:
            found = {path: mailbox_reader.message_of(path.read_bytes())
                     for path in set(pathlib.Path(self.system.state).glob("mail/new/*")) - self.letters_seen}
        for key in found.keys() - self.letters_seen:
            self.letters_seen.add(key)
            # After a jump of the clock, chance decides which of two letters leaves first.  mail_outdated_test.py holds this note.
            text = re.sub(r"\AThis email was delayed,[^.]*\.[^.]*\.\s*", "", found[key].get_body(("plain",)).get_content())
            paragraphs = re.split(r"\n\s*\n", text)
            yield self.masked(f"letter to {found[key]['To']}"), list(map(self.masked, [found[key]["Subject"], *paragraphs]))

    def new_outcomes(self, portal):
        door = HttpPortal(self.system, portal)
        while found := door.get(f"/v1/outcomes?after={self.outcomes_seen[portal]}&limit=100").json["outcomes"]:
            self.outcomes_seen[portal] = found[-1]["sequence"]
            yield from found

    def end_step(self):
        self.settle()
        for title, lines in sorted(self.new_letters()):
            self.show(title, lines)
        for portal in self.portals:
            if new := list(self.new_outcomes(portal)):
                self.show(f"told to {portal}", [
                    f"{each['subject']} {each['type'].removeprefix('org.endorse.')} {json.dumps(each['data'], sort_keys=True)}"
                    for each in new], any_order=True)

    def step(self, title):
        self.end_step()
        self.add(*[""] * bool(self.lines), f"# {title}")

    def go_to(self, day):
        """To about noon in America.  A sandbox's clock only moves forward, so stories play in the future."""
        assert day > str(datetime.date.today()), f"{day} has passed: move this story to a later year"
        self.step(day)
        if not self.clock:
            self.system.add_portal("clock", "MassAIMH")
            self.clock = HttpPortal(self.system, "clock")
        answer = fetch(self.system.http + "/v1/sandbox/clock", json.dumps({"to": f"{day}T16:00:00Z"}).encode(),
                       self.clock.headers("application/json"), timeout=PATIENCE)
        assert answer.status in (200, 202), answer
        wait_until("the clock", lambda: not self.clock.get("/v1/sandbox/clock").json["movingTo"], PATIENCE)
