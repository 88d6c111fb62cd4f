"""Times what the workspace's links lead to, for `deploy/bench width`.

One route can serve many lists and downloads, and its row in access.txt asks for one. The links find the others."""
# The test kit has no annotations.
# mypy: allow-untyped-calls
import html
import re
import urllib.parse
from typing import Any

from width_meter import Meter
from width_seed import HOME, YEARS

from workspace import Workspace

BASE = f"/staff/{HOME}"
# A form leads to these, or they are the fullest of their kind.
STARTS: dict[str, list[str]] = {
    "coordinator": ["/applications?stage=any", "/applications?stage=any&format=xlsx", f"/payments?from={YEARS[0]}-01-01",
                    f"/figures?year={YEARS[-2]}", "/people/p-0", "/record?word=nowhere"],
    "registrar": [], "chief-reader": [], "operations": []}
# Fixed texts, filters that only narrow another list, and a download that is one of the jobs.
SKIPPED = re.compile(r"/help|/more/emails/|endorsement=\w|stage=.*event=|/everything")


def name_of_link(role: str, path: str) -> str:
    """The same at every size."""
    return f"link {role} " + re.sub(r"[^/?=&]*\d[^/?=&]*", "N", path.replace(BASE, "/A"))


def follow(meter: Meter, role: str, member: Any, paths: list[str]) -> None:
    seen = set()
    for path in paths:
        name = name_of_link(role, path)
        if path.startswith((BASE, "/staff/ops")) and not SKIPPED.search(path) and name not in seen:
            seen.add(name)
            response, content = meter.request(name, member, "GET", path)
            if response.status not in (200, 303):
                meter.failures[name] = f"{path} answers {response.status}"
            links = re.findall(r'<a [^>]*?href="([^"#]+)', content.decode(errors="replace")) + response.headers.get_all("Location", [])
            paths += [urllib.parse.urljoin(path, html.unescape(link)) for link in {name_of_link(role, each): each for each in links}.values()]


def time_links(meter: Meter) -> None:
    for role, starts in STARTS.items():
        if meter.wants_some(f"link {role} "):
            member = Workspace(meter.system).add(role, None if role == "operations" else HOME)
            follow(meter, role, member, ["/staff/ops" if role == "operations" else BASE, *(BASE + start for start in starts)])
