"""Joins the tables with the descriptions in this folder.  Whatever one has and the other lacks is a gap."""
import json
import re
from typing import Any

import yaml

from tables import PREFIX, SUFFIX, Field, Rule, Tables, camel, pascal

Json = dict[str, Any]

ID = "[A-Za-z0-9_~][A-Za-z0-9._~-]*"
TYPES: dict[str, Json] = {
    **{name: {"type": name} for name in ("string", "integer", "number", "boolean", "object")},
    "date": {"type": "string", "format": "date"},
    "binary": {"type": "string", "format": "binary"},
    "time": {"type": "string", "format": "date-time"},
}
# The rules of fields.def for texts: what the pages call them, and their pattern.
TEXTS = {
    "ID": ("ID", ID),
    "CODE": ("ID", "[A-Za-z][A-Za-z0-9-]*"),
    "SLUG": ("code", "[a-z0-9]+(-[a-z0-9]+)*"),
    "TEXT": ("one line", r"[^\r\n]+"),
    "PROSE": ("text", ""),
    "ANSWER": ("text", ""),
    "EMAIL": ("email address", ".+@.+"),
    "CURRENCY": ("ISO 4217", "[A-Z]{3}"),
    "COUNTRY": ("ISO 3166-1", "[A-Z]{2}"),
    "REGION": ("ISO 3166-2", "[A-Z]{2}-[A-Z0-9]{1,3}"),
}
EXAMPLE_IDS = {"application": "A-1", "person": "P-1"}


def ref(name: str) -> Json:
    return {"$ref": f"#/components/schemas/{name}"}


def record(members: Json) -> Json:
    """An object's schema.  A name that ends in ? is optional."""
    required = [name for name in members if not name.endswith("?")]
    return {"type": "object", "properties": {name.rstrip("?"): schema for name, schema in members.items()},
            **({"required": required} if required else {})}


class Api:
    def __init__(self, tables: Tables) -> None:
        self.tables = tables
        self.gaps: list[str] = []
        self.schemas: Json = {}
        events, outcomes, requests = (self.load(name) for name in ("events", "outcomes", "requests"))
        self.fields: dict[str, str] = events["fields"]
        self.used_fields: set[str] = set()
        self.shapes: dict[str, str] = outcomes["shapes"] | requests["shapes"]
        for name, lines in self.shapes.items():
            self.schemas[name] = record(self.members(lines))
        self.statuses: dict[str, str] = requests["statuses"]
        self.pages: list[str] = requests["pages"]
        self.senders: dict[str, str] = events["senders"]
        self.openings = {"events": events["opening"], "outcomes": outcomes["opening"], "requests": requests["opening"]}
        self.event_envelope = self.members(events["envelope"])
        self.outcome_envelope = self.members(outcomes["envelope"])
        self.events = self.read_events(events["groups"])
        self.outcomes = self.read_outcomes(outcomes["groups"], self.members(outcomes["members"]))
        self.requests = self.read_requests(requests["groups"])
        self.codes = self.read_codes(self.load("reasons"))

    def load(self, name: str) -> Any:
        """A YAML file of this folder, with its dates as strings."""
        return json.loads(json.dumps(yaml.safe_load(self.tables.text(f"proto/docs/{name}.yaml")), default=str))

    def compare(self, what: str, real: set[str], described: set[str]) -> None:
        self.gaps += [f"the {what} {name} is not described" for name in sorted(real - described)]
        self.gaps += [f"the {what} {name} is described but does not exist" for name in sorted(described - real)]

    def type(self, word: str) -> Json:
        if word.endswith("|null"):
            return {"anyOf": [self.type(word.removesuffix("|null")), {"type": "null"}]}
        if word.endswith("[]"):
            return {"type": "array", "items": self.type(word[:-2])}
        if "|" in word:
            return {"type": "string", "enum": word.strip("|").split("|")}
        if word in self.tables.enums and word not in self.shapes:
            self.schemas[word] = {"type": "string", "enum": list(self.tables.enums[word])}
        return TYPES.get(word) or ref(word)

    def members(self, lines: str) -> Json:
        """Reads lines of `name type description`; requests.yaml explains them."""
        members: Json = {}
        for line in lines.splitlines():
            if line.startswith("+"):
                members |= self.members(self.shapes[line[1:]])
            else:
                name, word, description = line.split(maxsplit=2)
                members[name] = self.type(word) | {"description": description}
        return members

    def field_type(self, field: Field, rule: Rule, subject: str) -> Json:
        least, most = self.tables.number(rule.least), self.tables.number(rule.most)
        if rule.kind in TEXTS:
            title, pattern = TEXTS[rule.kind]
            return {"type": "string", "x-kind": title, "minLength": least, "maxLength": most,
                    **({"pattern": f"^{pattern}$"} if pattern else {})}
        if rule.kind == "NUMBER":
            return {"type": "integer", "minimum": least, "maximum": most}
        if rule.kind == "DATE":
            return TYPES["date"] | {"x-kind": f"date, {least} to {most}"}
        if rule.kind == "MESSAGE":
            return self.message(field.type, subject)
        return self.type("boolean" if field.type == "bool" else field.type)

    def message(self, message: str, subject: str) -> Json:
        members = {}
        for field in self.tables.messages[message]:
            rule, name = self.tables.rules[message, field.name], camel(field.name)
            if rule.presence == "ABSENT" or (rule.presence == "ON_PERSON" and subject != "person"):
                continue
            schema = self.field_type(field, rule, subject)
            if field.repeated:
                schema = {"type": "array", "items": schema, "maxItems": int(rule.items)}
            key = f"{message}.{name}" if f"{message}.{name}" in self.fields else name
            self.used_fields.add(key)
            members[name + "?" * (rule.presence == "OPTIONAL")] = schema | {"description": self.fields.get(key, "")}
        return record(members) | {"additionalProperties": False}

    def add_union(self, union: str, rows: Json, envelope: Json) -> None:
        """Adds a schema for each type of CloudEvent, and one for any of them."""
        for name, row in rows.items():
            members = envelope | {"type": {"type": "string", "const": PREFIX + name + SUFFIX}, "data": row["data"]}
            notes = {"description": row["does"]}
            if union == "Event":
                members["subject"] = envelope["subject"] | {"pattern": f"^{row['subject']}/{ID}$"}
                notes |= {"examples": [row["example"]], "x-protobuf": f"endorse.v1.{row['message']}",
                          "x-outcomes": [PREFIX + outcome + SUFFIX for outcome in row["brings"]]}
            self.schemas[pascal(name) + union] = notes | record(members)
        self.schemas[union] = {"oneOf": [ref(pascal(name) + union) for name in rows]}

    def read_events(self, groups: Json) -> Json:
        rows = {name: {"group": group, "brings": []} | row for group in groups for name, row in groups[group].items()}
        self.compare("event", set(self.tables.events), set(rows))
        rows = {name: row for name, row in rows.items() if name in self.tables.events}
        for name, row in rows.items():
            message, subject = self.tables.events[name]
            example = {"specversion": "1.0", "id": name.replace(".", "-") + "-1", "source": "urn:portal:my-portal",
                       "type": PREFIX + name + SUFFIX, "subject": f"{subject}/{row.get('id', EXAMPLE_IDS[subject])}",
                       "data": row["example"]}
            row.update(message=message, subject=subject, example=example, data=self.message(message, subject))
            self.compare("outcome", set(row["brings"]) & set(self.tables.outcomes), set(row["brings"]))
        self.compare("field", self.used_fields, set(self.fields))
        self.add_union("Event", rows, self.event_envelope)
        return rows

    def read_outcomes(self, groups: Json, common: Json) -> Json:
        rows = {name: {"group": group} | row for group in groups for name, row in groups[group].items()}
        self.compare("outcome", set(self.tables.outcomes), set(rows))
        rows = {name: row for name, row in rows.items() if name in self.tables.outcomes}
        for name, row in rows.items():
            own = self.members(row.get("members", ""))
            real = {member.rstrip("?") for member in self.tables.outcomes[name]}
            self.compare(f"{name} member", real, set(own) | (real & set(common)))
            row["data"] = record({member: (common | own).get(member.rstrip("?"), {})
                                  for member in [*self.tables.outcomes[name], "causedBy?"]})
            if "shape" in row:
                self.schemas[row["shape"]] = row["data"]
        self.add_union("Outcome", rows, self.outcome_envelope)
        return rows

    def read_requests(self, groups: Json) -> Json:
        rows = {name: {"group": group} | row for group in groups for name, row in groups[group].items()}
        routes = {name: re.sub(r"\{\w+\}", "{}", name) for name in rows}
        real = {route for route in self.tables.routes if route.split("/")[1] not in self.pages}
        self.compare("route", real, set(routes.values()))
        for row in rows.values():
            row["parameters"] = {place: self.members(row.get(place, "")) for place in ("path", "query", "header")}
        queries = [{name.rstrip("?") for name in row["parameters"]["query"]} for row in rows.values()]
        self.compare("query", {"&".join(sorted(names)) for names in self.tables.queries() if names not in queries}, set())
        return {name: row for name, row in rows.items() if routes[name] in real}

    def read_codes(self, lists: Json) -> Json:
        """The lists of reasons.yaml, each with `codes`: the sentence of every code."""
        for row in lists.values():
            codes = row.setdefault("codes", {})
            if "table" in row:
                texts = {cells[0]: cells[1] for cells in self.tables.rows(row["texts"])} if "texts" in row else {}
                table = {cells[1]: texts[row["prefix"] + cells[0]] if texts else cells[-1]
                         for cells in self.tables.rows(row["table"])}
                advice = row.get("advice", {})
                self.compare("reason", set(table), {code for code in table if table[code]} | set(advice))
                codes |= {code: f"{text} {advice.get(code, '')}".strip() for code, text in table.items()}
        self.compare("reason", self.tables.door_reasons() - {code for row in lists.values() for code in row["codes"]}, set())
        return lists
