"""Reads the tables that the programs are compiled from: .proto files and the rows of .def files."""
import json
import re
from pathlib import Path
from typing import NamedTuple

PREFIX, SUFFIX = "org.endorse.", ".v1"
STRING = r'"(?:[^"\\\n]|\\.)*"'


class Field(NamedTuple):
    name: str
    type: str
    repeated: bool
    comment: str


class Rule(NamedTuple):
    kind: str
    least: str
    most: str
    items: str
    presence: str


class Event(NamedTuple):
    message: str
    subject: str


def short(event_type: str) -> str:
    return event_type.removeprefix(PREFIX).removesuffix(SUFFIX)


def pascal(name: str) -> str:
    return "".join(word.capitalize() for word in re.split(r"[._-]", name))


def camel(name: str) -> str:
    return name[0] + pascal(name)[1:]


def outermost(members: str) -> list[str]:
    """The names in a row of outcomes.def, without what stands in brackets."""
    while (shorter := re.sub(r"[\[{][^\[\]{}]*[\]}]", "", members)) != members:
        members = shorter
    return re.findall(r"\w+\??", members)


class Tables:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.messages: dict[str, list[Field]] = {}
        self.enums: dict[str, dict[str, str]] = {}
        for name in ("events", "door", "internal"):
            self.read_proto(self.text(f"proto/endorse/v1/{name}.proto"))
        self.rules = {(pascal(row[0]), row[1]): Rule(*row[2:7]) for row in self.rows("proto/endorse/v1/fields.def")}
        self.events = {short(row[1]): Event(row[2], row[6])
                       for row in self.rows("proto/endorse/v1/messages.def") if "WF_FROM_PORTAL" in row[4]}
        self.outcomes = {short(row[1]): outermost(row[2]) for row in self.rows("services/intake/portal/outcomes.def")}
        self.routes = [f"{'POST' if row[1] == 'true' else 'GET'} {row[2]}"
                       for row in self.rows("services/gateway/gateway_routes.def")]
        headers = self.text("common/base/wf_address.h") + self.text("common/wire/wf_fields.h")
        self.constants: dict[str, str] = dict(re.findall(r"(WF_\w+) = ([\w +-]+)", headers))

    def text(self, path: str) -> str:
        return (self.root / path).read_text(encoding="utf-8")

    def rows(self, path: str) -> list[list[str]]:
        """The arguments of each macro call, with adjacent strings joined.  The row NONE is left out."""
        text = re.sub(rf"({STRING})|/\*.*?\*/", lambda match: match[1] or "", self.text(path), flags=re.DOTALL)
        rows = []
        for call in re.findall(rf'^[A-Z_]+\(((?:{STRING}|[^")])*)\)', text, re.MULTILINE):
            cells = re.findall(rf'(?:{STRING}|[^",])+', call)
            rows.append(["".join(map(json.loads, re.findall(STRING, cell))) if '"' in cell else cell.strip()
                         for cell in cells])
        return [row for row in rows if row[0] != "NONE"]

    def read_proto(self, text: str) -> None:
        for kind, name, body in re.findall(r"^(message|enum) (\w+) \{(.*?)^\}", text, re.MULTILINE | re.DOTALL):
            lines = re.findall(r"^ *(?:(repeated) |optional )?(?:(\w+) )?(\w+) = (\d+); *(?:// (.*))?", body, re.MULTILINE)
            if kind == "enum":
                self.enums[name] = {value: comment for _, _, value, number, comment in lines if number != "0"}
            else:
                self.messages[name] = [Field(field, of, bool(repeated), comment) for repeated, of, field, _, comment in lines]

    def number(self, expression: str) -> int:
        """The value of a sum of numbers and C constants."""
        return sum((-1 if sign == "-" else 1) * (int(term) if term.isdigit() else self.number(self.constants[term]))
                   for sign, term in re.findall(r"([+-]?) *(\w+)", expression))

    def door_sources(self) -> str:
        patterns = ("services/gateway/**/*.c", "services/intake/portal/door*.c", "common/web/http/*.c")
        return "".join(self.text(str(path)) for pattern in patterns for path in self.root.glob(pattern))

    def door_reasons(self) -> set[str]:
        """The doors have no table of reasons.  These are the literals that they assign, or pass last to a refusal."""
        code = r'\s+"([a-z]+(?:-[a-z]+)*)"'
        pattern = rf"(?:(?<!has_)problem|refus)\w*\([^;{{]*,{code}\);|(?:DENIED|INVALID), {STRING},{code}|reason ={code}"
        return set(map("".join, re.findall(pattern, self.door_sources())))

    def queries(self) -> list[set[str]]:
        """The parameters that each of the gateway's handlers accepts."""
        pattern = rf'(?:api_(?:query_only|wrong_parameter)\([^")]*|\.parameters =\s*)((?:{STRING}\s*)+)'
        return [set(re.findall(r"\w+", names)) for names in re.findall(pattern, self.door_sources())]
