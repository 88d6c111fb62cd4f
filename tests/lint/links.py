#!/usr/bin/python3
"""Finds links and comments' citations that lead nowhere, and topics of the manual that a program names but its first page lacks.

Usage: links.py [FOLDER]   With a folder, it checks the installed pages there."""
import pathlib
import re
import subprocess
import sys
from typing import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
LINK = re.compile(r'(?:\]\(|src=")(?!https?:)([^)"]+)')
TOPIC = re.compile(r'\\?"([A-Z][^"\\]+)\\?" in the manual|manual [^"\n]*under \\"([^"\\]+)')
CITATION = re.compile(r'([\w/-]+\.md), ((?:"[^"]+"(?:, | and |, and )?)+)')
NUMBERED = re.compile(r"(?:\b(?:SPEC|AUDIT|GATEWAY|DESK|STAFF)|\.md,?) \(?(?:section )?\d")


def git(*words: str) -> list[str]:
    return subprocess.run(["git", "-C", ROOT, *words], stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()


def prose(page: pathlib.Path) -> str:
    return re.sub(r"(?ms)^ *```.*?^ *```", "", page.read_text(encoding="utf-8"))


def anchors(page: pathlib.Path) -> set[str]:
    """Those that GitHub makes from the headings, and those that are written out."""
    text = prose(page)
    headings = {re.sub(r"[^\w -]", "", heading).lower().replace(" ", "-") for heading in re.findall(r"(?m)^#+ (.*)", text)}
    return headings | set(re.findall(r'<a id="([^"]+)"', text))


def broken_links(page: pathlib.Path) -> Iterator[str]:
    """A path that begins with a slash is a route of the gateway, which serves some of these pages."""
    for link in LINK.findall(prose(page)):
        path, _, anchor = link.partition("#")
        target = page.parent / path if path else page
        if not path.startswith("/") and not (target.exists() and (not anchor or anchor in anchors(target))):
            yield f"{page}: {link} leads nowhere"


def broken_citations(name: str) -> Iterator[str]:
    """A comment cites like this: SPEC.md, "Checkpoints". The page is looked for beside the file, and then in each folder above."""
    source = ROOT / name
    text = re.sub(r"\s*\n\s*(?:\*|//)?\s*", " ", source.read_text(encoding="utf-8"))
    for found in NUMBERED.findall(text):
        yield f"{name}: cite a page and its heading, and no number: {found}"
    for path, cited in CITATION.findall(text):
        page = next((folder / path for folder in source.parents if (folder / path).exists()), None)
        headings = re.findall(r"(?m)^#+ (?:[\d.]+ )?(.*)", prose(page)) if page else []
        for heading in re.findall(r'"([^"]+)"', cited):
            if heading not in headings:
                yield f'{name}: {path} has no heading "{heading}"'


def lost_topics(manual: pathlib.Path) -> Iterator[str]:
    sources = "\n".join(git("grep", "-hI", "manual", "--", "common", "services", "deploy", ":!*.md"))
    for topic in sorted({"".join(found).rstrip(".") for found in TOPIC.findall(sources)}):
        if f"[{topic}](" not in prose(manual):
            yield f'{manual}: a program sends people to "{topic}", but no link has that name'


def main() -> None:
    if len(sys.argv) > 1:
        pages, faults = list(pathlib.Path(sys.argv[1]).glob("**/*.md")), []
    else:
        pages = [ROOT / name for name in git("ls-files", "--cached", "--others", "--exclude-standard", "*.md")]
        faults = list(lost_topics(ROOT / "deploy/README.md"))
        sources = [name for name in git("ls-files", "common", "services", "proto") if name.endswith((".c", ".h", ".def", ".proto"))]
        faults += [fault for name in sources if (ROOT / name).exists() for fault in broken_citations(name)]
    faults += [fault for page in pages if page.exists() for fault in broken_links(page)]
    sys.exit("\n".join(faults) or None)


if __name__ == "__main__":
    main()
