#!/usr/bin/python3
"""The documentation for portals describes all that the tables have, passes foreign linters, and has no dead link."""
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from system import BUILD, ROOT, need_node_package

sys.path.insert(0, os.path.join(ROOT, "proto", "docs"))
import corrections  # noqa: E402
from api import Api  # noqa: E402
from tables import Tables  # noqa: E402

MADE = Path(BUILD, "services", "gateway")
ADDITIONS = {
    "messages.def": 'WF_MESSAGE(X, "org.endorse.novel.v1", Retired, retired, WF_FROM_PORTAL, WF_INTAKE, "person", 1)',
    "events.proto": "message Retired {\n  bool novel = 1;\n}",
    "fields.def": "WF_FIELD(retired, novel, ANY, 0, 0, 1, OPTIONAL)",
    "outcomes.def": 'INTAKE_OUTCOME(X, "org.endorse.novel.v1", "")\nINTAKE_OUTCOME(Y, "org.endorse.person.erased.v1", "novel?")',
    "gateway_routes.def": 'GATEWAY_ROUTE(GATEWAY_PORTALS, false, "/v1/novel", serve_novel)',
    "person_reasons.def": 'PERSON_REASON(X, "novel", "")',
    "api_events.c": 'api_refuse(page, 400, TEXT_X, NULL, "novel-problem");',
    "api_docs.c": 'api_query_only(page, "after novel");',
}


class GrownTables(Tables):
    def text(self, path):
        return super().text(path) + ADDITIONS.get(os.path.basename(path), "")


def gaps_of(tables):
    api = Api(tables)
    corrections.read(api)
    return api.gaps


def check_gaps():
    gaps = gaps_of(Tables(Path(ROOT)))
    assert not gaps, "\n".join(["In proto/docs:", *gaps])
    assert set(gaps_of(GrownTables(Path(ROOT)))) == {f"the {what} is not described" for what in (
        "event novel", "field novel", "outcome novel", "person.erased member novel", "route GET /v1/novel", "reason novel",
        "reason novel-problem", "query after&novel", "correction of novel")}


def check_links():
    pages = {path.stem.removeprefix("docs_"): path.read_text() for path in MADE.glob("docs_*.html")}
    assert "start" in pages
    for name, html in pages.items():
        for page, anchor in re.findall(r'href="(?:/docs/(\w+))?#([^"]+)"', html):
            assert pages[page or name].count(f' id="{anchor}"') == 1, f"{name} links to {page}#{anchor}"


def check_states():
    """The guide's diagram and its list have the product's states, and the same ways between them."""
    rows = Path(ROOT, "services", "intake", "application", "application_states.def").read_text()
    states = set(re.findall(r'^APPLICATION_STATE\(\w+, "(.*?)"', rows, re.M)) - {"none"}
    section = (MADE / "docs_guide.html").read_text().split('id="states"')[1].split("<h2")[0]
    assert re.search(r'<svg aria-label="[^"]+"[^>]* role="img"', section)
    assert set(re.findall(r">([\w-]+)</text>", section.split('id="state-names"')[1].split("</g>")[0])) == states
    ways = {state: re.findall("<code>(.*?)</code>", rest) for state, rest in re.findall("<li><code>(.*?)</code>(.*)", section)}
    assert set(ways) == states, set(ways) ^ states
    assert set(re.findall(r'data-from="(.*?)" data-to="(.*?)"', section)) == {
        (state, to) for state, named in ways.items() for to in named}


def lint(folder):
    return subprocess.check_output(["node", Path(__file__).parent / "clients" / "lint_documents.mjs", folder], text=True,
                                   env=dict(os.environ, NODE_FOLDER=os.path.join(BUILD, "node")))


def check_linters():
    need_node_package("@redocly/openapi-core")
    errors = lint(MADE)
    assert not errors, errors
    with tempfile.TemporaryDirectory() as folder:
        for name in ("openapi.json", "asyncapi.json"):
            Path(folder, name).write_text((MADE / name).read_text().replace('"title"', '"name"', 1))
        errors = lint(folder)
    assert "openapi.json #/info" in errors and "asyncapi.json #/info" in errors, errors


if __name__ == "__main__":
    check_gaps()
    check_links()
    check_states()
    check_linters()
