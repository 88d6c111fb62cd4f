"""Checks corrections.yaml against the messages and the workspace's forms, and makes the guide's table of it."""
import re

from api import Api, Json
from tables import STRING, short

SUBJECTS = ("application", "person", "standing", "token")
RESENT = {"again": "Send the right value", "replaces": "Send the right entry, with `replaces`"}


def form_titles(api: Api) -> dict[str, str]:
    titles: dict[str, str] = {}
    for area in ("applications", "people", "sittings"):
        text = api.tables.text(f"services/staff/{area}/{area}_forms.def")
        forms = re.findall(rf'^FORM\("([\w-]+)", {STRING}, "(.*?)"', text, re.MULTILINE)
        undos = re.findall(r'^(?:UNDO|REMOVE)\("([\w-]+)", "(.*?)"', text, re.MULTILINE)
        titles |= {f"{area}/{name}": title for name, title in forms + undos}
    return titles


def read(api: Api) -> Json:
    """The rows of facts.  Whatever the table lacks, or names in vain, becomes a gap."""
    table = api.load("corrections")
    facts: Json = table["facts"]
    ways = {row["portal"] for row in facts.values() if "portal" in row} - set(RESENT)
    messages = {short(row[1]) for row in api.tables.rows("proto/endorse/v1/messages.def")
                if row[6] in SUBJECTS and re.search("PORTAL|STAFF|GATEWAY", row[4])}
    complete = {name for name, row in facts.items()
                if "note" in row or ("staff" in row and ("portal" in row or name not in api.tables.events))}
    api.compare("correction of", messages, complete | (ways - set(facts)) | set(" ".join(table["others"].values()).split()))
    forms = {row["staff"] for row in facts.values() if "/" in row.get("staff", "")}
    api.compare("form", forms & set(form_titles(api)), forms)
    return facts


def as_markdown(api: Api) -> str:
    def link(event: str) -> str:
        return f"[{event}](/docs/events#{event})"

    titles, lines = form_titles(api), ["| Sent by mistake | Your way back | In the workspace |", "|---|---|---|"]
    for name, row in read(api).items():
        if name in api.events:
            way = f"{RESENT.get(row['portal']) or link(row['portal'])}." if "portal" in row else "None."
            staff = row.get("staff", "None")
            lines.append(f"| {link(name)} | {way} {row.get('note', '')} | {titles.get(staff, staff)} |")
    return "\n".join(lines)
