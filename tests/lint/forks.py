#!/usr/bin/python3
"""Cores know only today's rules: nothing chooses between an old and a new rule by where an event came from.

A repair starts from a checkpoint (proto/SPEC.md), so a corrected rule simply replaces the old one.  To spare open
cases a new rule, keep a mark in the state, and name it for what it grants.  Run it from the top folder."""
import re
import sys
from pathlib import Path
from typing import Iterator, Mapping

Sources = Mapping[str, str]

# Names that ask how old an event is.
AGE = re.compile(r"\w*(predates|is_of_old|gives_back|minds_held|hands_all|revisions?_behind|WF_REVISION|(old|older|earlier|legacy)_(rule|release))\w*")
# Only the runtime compares builds.  These files print a version.
RELEASE = re.compile(r"\b(WF_VERSION|WF_DATA_FORMAT|wf_build_id|line->(build|release|revision))\b")
PRINTS_VERSION = "services/draw/main.c", "services/endorsectl/ctl_commands.c", "services/gateway/ops/ops_routes.c"
# A question is never journaled.  This flag asks for a fuller answer than other callers get.
OF_QUESTIONS = {("Endorse__V1__RatingView", "explains")}
OLD_RELEASE = re.compile(r"\b(old|older|earlier|previous) (release|core)s?\b|\brelease \d", re.I)
REPLAY = re.compile(r"\b(replay|journal)", re.I)
COMMENT = re.compile(r"/\*.*?\*/|//[^\n]*", re.S)


def place(path: str, text: str, at: int) -> str:
    return f"{path}:{text.count(chr(10), 0, at) + 1}"


def words(sources: Sources) -> Iterator[str]:
    for path, text in sources.items():
        for found in AGE.finditer(text) if not path.endswith(".proto") else ():
            yield f"{place(path, text, found.start())}: {found[0]} asks how old an event is"
        for found in RELEASE.finditer(text) if path.startswith("services/") and path not in PRINTS_VERSION else ():
            yield f"{place(path, text, found.start())}: only the runtime may tell releases apart"
        for found in COMMENT.finditer(text) if path.endswith(("_core.c", "_core.h", "_rules.h", ".proto")) else ():
            if OLD_RELEASE.search(found[0]) and REPLAY.search(found[0]):
                yield f"{place(path, text, found.start())}: no core replays the journal of another release"


def fields(sources: Sources) -> Iterator[tuple[str, str, bool]]:
    """Each field of a message that is a flag or retired: its C type, its name, and whether it is retired."""
    for text in (text for path, text in sources.items() if path.endswith(".proto")):
        for message, body in re.findall(r"^message (\w+) \{(.*?)^\}", text, re.M | re.S):
            for kind, name, rest in re.findall(r"^ +(\w+) (\w+) = \d+;(.*)", body, re.M):
                if kind == "bool" or "// retired" in rest:
                    yield f"Endorse__V1__{message}", name, "// retired" in rest


def flags(sources: Sources) -> Iterator[str]:
    """A flag that every sender sets can only mean "not from an old release"."""
    functions = [(path, body) for path, text in sources.items() if path.endswith(".c")
                 for body in re.split(r"^\}\n", text, flags=re.M) if "Endorse__V1__" in body]
    for kind, name, is_retired in fields(sources):
        holders = [(path, body, variable) for path, body in functions if kind in body
                   for variable in re.findall(kind + r" \*?(\w+)", body)]
        used = [path for path, body, variable in holders if re.search(rf"\b{variable}(\.|->){name}\b", body)]
        senders = [(path, re.search(rf"^    {variable}\.{name} = true;", body, re.M)) for path, body, variable in holders
                   if re.search(rf"{kind} {variable} =\s+ENDORSE__V1__", body)]
        if is_retired and used:
            yield f"{used[0]}: {name} of {kind} is retired"
        elif senders and (kind, name) not in OF_QUESTIONS and all(always for _, always in senders):
            yield f"{senders[0][0]}: every sender sets {name} of {kind}, so it only tells new messages from old ones"


def findings(sources: Sources) -> list[str]:
    return [*words(sources), *flags(sources)]


def main() -> int:
    found = findings({str(path): path.read_text() for top in ("services", "common", "proto") for path in sorted(Path(top).rglob("*"))
                      if path.suffix in (".c", ".h", ".proto") or path.suffix == ".def" and top != "proto"})
    if found:
        print(*found, "Replace the old rule: a repair starts from a checkpoint (proto/SPEC.md).", sep="\n")
    return bool(found)


if __name__ == "__main__":
    sys.exit(main())
