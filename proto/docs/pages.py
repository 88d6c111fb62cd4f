"""The pages under /docs, as templates for the gateway, which adds the layout and fills in {{address}}."""
import itertools
import json
import re
from collections.abc import Callable, Iterable
from html import escape

import markdown

import corrections
from api import Api, Json, record
from documents import answers

TABS = {"start": "Start", "exam": "Exam and renewal", "guide": "Guide", "requests": "Requests", "events": "Events",
        "outcomes": "Outcomes", "objects": "Objects", "reasons": "Reasons"}
MARKDOWN = markdown.Markdown(extensions=["fenced_code", "tables"])


def prose(text: str) -> str:
    return MARKDOWN.reset().convert(text)


def inline(text: str) -> str:
    return prose(text).removeprefix("<p>").removesuffix("</p>")


def with_drawings(api: Api, html: str) -> str:
    """Puts each drawing into the page itself, where it takes the color of the text in light and dark mode."""
    def drawing(image: re.Match[str]) -> str:
        return api.tables.text(f"proto/docs/{image[2]}").replace("<svg ", f'<svg aria-label="{image[1]}" ', 1)
    return re.sub(r'<img alt="([^"]+)" src="(\w+\.svg)" />', drawing, html)


def anchor(title: str) -> str:
    return "-".join(re.findall("[a-z]+", title.lower()))


def links(page: str, names: Iterable[str]) -> str:
    return ", ".join(f'<a href="/docs/{page}#{name}">{name}</a>' for name in names)


def definitions(rows: Iterable[tuple[str, str]]) -> str:
    items = "".join(f"<div><dt>{term}</dt><dd>{meaning}</dd></div>\n" for term, meaning in rows)
    return f'<dl class="members">{items}</dl>' if items else ""


def example(value: Json) -> str:
    return f"<pre><code>{escape(json.dumps(value, indent=2), quote=False)}</code></pre>"


def kind(schema: Json) -> str:
    """A schema's type in a few words."""
    if "$ref" in schema:
        name = schema["$ref"].split("/")[-1]
        return f'<a href="/docs/{name.lower()}s">{name}</a>' if name in ("Event", "Outcome") else links("objects", [name])
    if "anyOf" in schema:
        return " or ".join(map(kind, schema["anyOf"]))
    if "items" in schema:
        return (f"list of up to {schema['maxItems']}: " if "maxItems" in schema else "list of ") + kind(schema["items"])
    words = str(schema.get("x-kind") or schema.get("format") or schema.get("type", ""))
    if "maximum" in schema:
        return f"{words}, {schema['minimum']:,} to {schema['maximum']:,}"
    return f"{words}, up to {schema['maxLength']:,} bytes" if "maxLength" in schema and "ISO" not in words else words


def members(api: Api, schema: Json) -> str:
    rows = []
    for name, member in schema.get("properties", {}).items():
        item = member.get("items", member)
        values = api.schemas.get(item.get("$ref", "").split("/")[-1], item).get("enum", [])
        optional = "" if name in schema.get("required", []) else ", optional"
        rows.append((f'<code>{name}</code> <span class="kind">{kind(member)}{optional}</span>',
                     inline(member.get("description", "")) + "".join(f" <code>{value}</code>" for value in values) +
                     members(api, item)))
    return definitions(rows)


def request(api: Api, name: str, row: Json) -> str:
    parts = {"Path": row["parameters"]["path"], "Query": row["parameters"]["query"], "Headers": row["parameters"]["header"],
             "Body": api.members(row["body"]) if "example" in row else {}}
    html = f'<p class="route"><code>{name}</code></p>{prose(row["does"])}'
    html += "".join(f"<h4>{title}</h4>{members(api, record(part))}" for title, part in parts.items() if part)
    html += example(row["example"]) if "example" in row else ""
    statuses = []
    for status, (word, text) in answers(api, row).items():
        if status in row["answers"]:
            types = " or ".join(kind(api.type(each)) for each in word.split(",") if each != "-")
            statuses.append((f'<code>{status}</code> <span class="kind">{types}</span>', inline(text)))
    html += "<h4>Answers</h4>" + definitions(statuses)
    return html + ("<h4>Headers of the answer</h4>" + members(api, record(api.members(row["gives"]))) if "gives" in row else "")


def event(api: Api, _name: str, row: Json) -> str:
    sender = api.senders[row.get("sender", "association" if "association" in row["data"]["properties"] else row["subject"])]
    facts = [("Subject", f"<code>{row['subject']}/{{id}}</code>"), ("Sent by", sender),
             ("Can bring", links("outcomes", row["brings"]) or "No outcome of its own"),
             ("Protobuf", f"<code>{row['message']}</code>")]
    return prose(row["does"]) + example(row["example"]) + members(api, row["data"]) + definitions(facts)


def outcome(api: Api, name: str, row: Json) -> str:
    causes = links("events", (cause for cause, sent in api.events.items() if name in sent["brings"]))
    return prose(row["does"]) + members(api, row["data"]) + (f'<p class="hint">Can follow {causes}.</p>' if causes else "")


def reference(api: Api, rows: Json, describe: Callable[[Api, str, Json], str]) -> str:
    """A section for each group, which starts with links to its entries."""
    html = ""
    for group, names in itertools.groupby(rows, lambda name: str(rows[name]["group"])):
        heads = {name: (rows[name]["id"], rows[name]["title"]) if "title" in rows[name] else (name, name) for name in names}
        html += f'<h2>{group}</h2><ul class="index">'
        html += "".join(f'<li><a href="#{key}">{title}</a></li>' for key, title in heads.values()) + "</ul>\n"
        html += "".join(f'<section class="entry"><h3 id="{key}">{title}</h3>{describe(api, name, rows[name])}</section>\n'
                        for name, (key, title) in heads.items())
    return html


def objects(api: Api) -> str:
    html = "<h2>Objects</h2>"
    for name in sorted([*api.shapes, *(row["shape"] for row in api.outcomes.values() if "shape" in row)]):
        html += f'<section class="entry"><h3 id="{name}">{name}</h3>{members(api, api.schemas[name])}</section>\n'
    html += "<h2>Choices</h2>"
    for name in sorted(name for name, schema in api.schemas.items() if "enum" in schema):
        values = "".join(f"<li><code>{value}</code> {escape(comment)}</li>" for value, comment in api.tables.enums[name].items())
        html += f'<section class="entry"><h3 id="{name}">{name}</h3><ul>{values}</ul></section>\n'
    return html


def reasons(api: Api) -> str:
    return "".join(f"<h2>{title}</h2>{prose(row['where'])}" +
                   definitions((f"<code>{code}</code>", inline(text)) for code, text in sorted(row["codes"].items()))
                   for title, row in api.codes.items())


def sections(html: str) -> str:
    """Adds the table of contents before the first section."""
    contents = "".join(f'<li><a href="#{anchor(title)}">{title}</a></li>' for title in re.findall("<h2>(.*?)</h2>", html))
    html = re.sub("<h2>(.*?)</h2>", lambda match: f'<h2 id="{anchor(match[1])}">{match[1]}</h2>', html)
    head, mark, rest = html.partition("<h2")
    return f'<div>{head}</div>\n<nav aria-label="On this page"><ul>{contents}</ul></nav>\n<div>{mark}{rest}</div>'


def page(name: str, html: str) -> str:
    tabs = "".join('<li><a href="{}"{}>{}</a></li>'.format("/docs" if tab == "start" else f"/docs/{tab}",
                                                           ' aria-current="page"' * (tab == name), title)
                   for tab, title in TABS.items())
    return f'<nav class="tabs docs-tabs" aria-label="Documentation"><ul>{tabs}</ul></nav>\n<div class="docs">{sections(html)}</div>\n'


def pages(api: Api) -> dict[str, str]:
    usual = definitions((f"<code>{status}</code>", inline(text)) for status, text in api.statuses.items())
    guide = api.tables.text("proto/docs/guide.md").replace("<!-- corrections.yaml -->", corrections.as_markdown(api))
    bodies = {
        "start": prose(api.tables.text("proto/docs/start.md")),
        "exam": prose(api.tables.text("proto/docs/exam.md")),
        "guide": with_drawings(api, prose(guide)),
        "requests": prose(api.openings["requests"]) + usual + reference(api, api.requests, request),
        "events": prose(api.openings["events"]) + "<h2>Every event</h2>" + members(api, record(api.event_envelope)) +
        reference(api, api.events, event),
        "outcomes": prose(api.openings["outcomes"]) + "<h2>Every outcome</h2>" + members(api, record(api.outcome_envelope)) +
        reference(api, api.outcomes, outcome),
        "objects": prose("# Objects and choices\nWhat answers and outcomes are made of. Ignore members that you do not know.") +
        objects(api),
        "reasons": prose("# Reasons and codes\nCodes never change, so branch on them. Sentences are for people.") + reasons(api),
    }
    return {f"docs_{name}.html": page(name, html) for name, html in bodies.items()}
