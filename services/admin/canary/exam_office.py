"""The exam office's pages, as each role sees them while the canary's paper waits for the committee.

The chief reader's and the committee's pages must show nothing of the writer, and the registrar's no reader, seat code,
or handle."""
import html
import re
from typing import Any

from form_filler import Visitor

from . import course, scanner

ROLES = ("registrar", "chief-reader", "committee")
BLIND, REGISTRAR = "pages of the chief reader and the committee", "pages of the registrar"


def tour(visitor: Visitor, base: str, starts: list[str]) -> dict[str, bytes]:
    """These pages, and one of each other kind that their links reach."""
    paths, kinds, pages = [base + start for start in starts], set(), {}
    for number, path in enumerate(paths):
        kind = re.sub(r"[^/=]*\d[^/&]*", "N", path.removeprefix(base))
        if number < len(starts) or kind not in kinds:
            kinds.add(kind)
            page = visitor.open(path)
            pages[path.removeprefix(base)] = page.encode()
            paths += map(html.unescape, re.findall(f'href="({re.escape(base)}/[^"#]*)', page))
    return pages


def search(run: Any, channel: str, pages: dict[str, bytes], secrets: dict[str, list[str]], known: list[str]) -> None:
    """Pages that lack what their role may know would be clean for the wrong reason."""
    if not all(any(word.encode() in page for page in pages.values()) for word in known):
        raise course.Stopped(f"the {channel} do not show the canary")
    report = scanner.Report(scanner.Scanner(secrets))
    report.finds, report.looked = run.report.finds, run.report.looked
    for path, page in pages.items():
        report.look(channel, path, page)


def look_as(run: Any, registrar: Visitor, chief: Visitor, member: Visitor) -> None:
    canary, base = run.canary, f"/staff/{run.canary.association}"
    handle, = run.handles
    paper, call = f"/papers/{handle}", f"{base}/papers/{handle}/committee"
    course.wait_until("the wait for a third reader", lambda: call in chief.open(base + paper), run.seconds)
    writer = {field: words for field, words in canary.fields.items() if field not in ("association", "portal")}
    readers = {"reader": [name.split()[-1] for _, name, _ in canary.readers], "paper": [handle],
               "seat": [code for codes in run.codes.values() for code in codes]}
    search(run, BLIND, tour(chief, base, [paper, "/today"]), writer, readers["reader"] + readers["seat"])
    chief.fill(base + paper, call)
    for visitor in chief, member:
        search(run, BLIND, tour(visitor, base, [f"/committee/{handle}", "/today"]), writer, ["I was helped by"])
    search(run, REGISTRAR, tour(registrar, base, [f"/examinees/{canary.id}", "/today"]), readers, [canary.name])


def look(run: Any) -> None:
    """The roles end with the run, because a registrar who never works would hide that there is none."""
    domain = run.canary.readers[0][2].partition("@")[2]
    try:
        look_as(run, *(Visitor(run.doors.ctl("staff", "add", f"canary-{role}@{domain}", "--name", f"Canary {role}", "--role", role,
                                             "--association", run.canary.association, "--no-email")["link"]) for role in ROLES))
    finally:
        for role in ROLES:
            run.doors.run("staff", "end", f"canary-{role}@{domain}", "--reason", "The canary has finished.")
