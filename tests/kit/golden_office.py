"""The office of renewal_office.py, with a golden file of each page that anyone opens, each answer to a portal, and each letter.

    with golden_office("joins") as office:
        office.play(a_join_keeps_a_lapse, a_join_shows_who_rated)

A scene still asserts what it is about.  These stories open hundreds of pages, so the golden file has each line only where
it first comes up, and of each page the number of its lines."""
import contextlib
import functools
import pathlib
import re
import shutil
import tempfile
from unittest import mock

import system as installation
from portals import HttpPortal
from relay import Relay
from renewal_office import Office
from golden import Golden
from workspace import Member, Workspace

YEAR = 2036  # The cycles of three years end in it.
MASKS = [(r"\b\d+:\d\d\s[ap]\.\s?m\.|(?:(?<=\dT)|\b)\d+:\d\d:\d\d(\.\d+)?", "<time>"),
         (r'(?<="draw": )\d+|\d+(?=/aside| of 2\])|(?<=release )\d[\w.]+', "<n>"),
         (r"(?<=[a-zA-Z]-)[0-9a-f]{8,}\b(?!-[0-9a-f]{4}-)|(?<=list-.{11})[0-9a-f]{12}", "<id>"),
         (r"(?:(?<=another=)|(?<=other_hours=))\w+|\b20\d\d-[0-9a-f]{8}\b|\b[0-9A-F]{4}(-[0-9A-F]{4}){2}\b(?!-)", "<id>"),
         (r"(?<=\{association\}).*", ""),  # The gateway asks only now and then which ones it serves.
         (r"(?<=\()/staff/[A-Z][\w-]+/(people/[\w-]+/)?", "")]
# The public registry follows a moment later, and other pages have stories of their own.
GOLDEN_PAGES = re.compile(r"/renew|/staff/[^/]+/(today|renewals|people|import|lists|figures|inactive-registry|progress)")
PAUSES = []


@contextlib.contextmanager
def untold():
    PAUSES.append(True)
    try:
        yield
    finally:
        PAUSES.pop()


def wait_until(*arguments):
    """The number of tries varies, so none is in the golden file."""
    with untold():
        return installation.wait_until(*arguments)


class ShortGolden(Golden):
    has_drawn_ids = True  # An import draws the IDs of its people, and rows that are otherwise alike follow their order.

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.known, self.masked = set(), functools.cache(self.masked)
        for mask in MASKS:
            self.mask(*mask)

    def new_letters(self):
        """Those to staff, and those about a change on the registry, follow timers of their own."""
        return (letter for letter in super().new_letters() if not re.search("/staff|you follow has changed", str(letter)))

    def show(self, title, lines, any_order=False):
        lines = [line for line in map(self.masked, lines) if line]
        if "History" in lines and any(line.startswith("Earlier record:") for line in lines):
            # Two programs hand the other record over, and the steps depend on which is first.
            del lines[lines.index("History"):]
        new = [line for line in dict.fromkeys(sorted(lines) if any_order else lines) if line not in self.known]
        heading = f"> {self.masked(title)} ({len(lines)} in all)" if lines else f"> {self.masked(title)}"
        if not new and heading in self.known and not title.startswith("letter"):
            return
        self.known.update(new, [heading])
        block = [heading, *("    " + line for line in new)]
        self.add(*self.in_recorded_order(block) if self.has_drawn_ids else block)

    def in_recorded_order(self, block):
        """An earlier difference may have moved the block, so its heading finds it."""
        recorded = (self.expected[index:index + len(block)] for index, line in enumerate(self.expected) if line == block[0])
        return next((lines for lines in recorded if sorted(lines) == sorted(block)), block)


class GoldenOffice(Office):
    def __init__(self, system, relay, golden):
        self.golden = golden
        super().__init__(system, relay, YEAR)

    def go_to(self, year, month, day):
        with untold():
            self.golden.go_to(f"{year}-{month:02}-{day:02}")

    def ctl(self, *words, **options):
        said = self.golden.ctl(*words, **options)
        self.golden.settle()
        return said

    def play(self, *scenes):
        for scene in scenes:
            self.golden.step(scene.__name__.removeprefix("check_").replace("_", " ").capitalize())
            scene(self)

    endorse = untold()(Office.endorse)
    import_form = untold()(Office.import_form)
    id_of = untold()(Office.id_of)

    def person(self, name):
        return self.get(f"/people/{self.id_of(name)}")


@contextlib.contextmanager
def watched(golden):
    """Each act has run its course before the next page is opened, so no page shows a race."""
    request, post, get, ctl = Member.request, HttpPortal.post, HttpPortal.get, golden.system.doors.ctl

    def ctl_and_settle(*words, **options):
        said = ctl(*words, **options)
        if words[0] in ("import", "publish"):
            golden.settle()
        return said

    def request_and_tell(member, method, url, body=None, headers=None, follow=True):
        page = request(member, method, url, body, headers, follow=False)
        if method == "POST" and not url.endswith("/people"):
            golden.settle()
        if page.status == 303:
            return member.get(page.headers["Location"]) if follow else page
        return page if PAUSES or not GOLDEN_PAGES.match(page.path) or page.body.startswith(b"PK") else golden.page(page)

    def post_and_tell(portal, event):
        answer = post(portal, event)
        golden.settle()
        if not PAUSES:
            said = (str(answer.json[name]) for name in ("result", "reason", "field", "text") if name in answer.json)
            golden.show(f"{event['subject']} {event['type'].removeprefix('org.endorse.')}: {answer.status} {' '.join(said)}", [])
        return answer

    def get_and_tell(portal, path):
        answer = get(portal, path)
        if not PAUSES and path.startswith("/v1/people"):
            golden.json(f"{answer.status} {path}", answer.json)
        return answer

    with mock.patch.object(Member, "request", request_and_tell), mock.patch.object(Workspace, "add", untold()(Workspace.add)), \
            mock.patch.multiple(HttpPortal, post=post_and_tell, get=get_and_tell), mock.patch.object(golden.system.doors, "ctl", ctl_and_settle):
        yield


@contextlib.contextmanager
def golden_office(name, rules=None):
    """`rules`: for some associations, the lines of a further edition.  Nebraska would draw audits at random."""
    with tempfile.TemporaryDirectory(prefix="endorse-rules-") as folder, contextlib.closing(Relay()) as relay:
        shutil.copytree(f"{installation.ROOT}/deploy/policy", folder, dirs_exist_ok=True)
        public = pathlib.Path(folder, "MassAIMH.conf")
        public.write_text(public.read_text().replace("shows_inactive =", "namesakes_by = place\nshows_inactive ="))
        for association, lines in ({"NAIMH": "audit_percent = 0"} | (rules or {})).items():
            with open(f"{folder}/{association}.conf", "a", encoding="utf-8") as file:
                file.write(f'edition "2030-01-01" {{;{lines};}};'.replace(";", "\n"))
        with installation.System(settings=relay.settings() + f'policy_dir = "{folder}"\n') as system, \
                ShortGolden(system, name, relay) as golden, watched(golden):
            yield GoldenOffice(system, relay, golden)
