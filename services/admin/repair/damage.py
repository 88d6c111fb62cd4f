"""What can be told from the files alone, without Redis.  Backups and machines use this too."""
import hashlib
import json
import os
import re
from pathlib import Path
from typing import Any, NamedTuple

from ..installation import Installation

MISSING, CHANGED = "missing", "damaged"
DOCUMENT = re.compile("[0-9a-f]{32}-[0-9a-f]{32}")
DOCUMENT_MARK = b"EndDoc2\n"  # common/domain/documents/wf_documents.c
HEAD, SHORTEST_STREAM = 40, 42  # bytes
LOST_DOCUMENTS = "documents/lost.json"
GIVEN_SECRET = rb"(?:smtp-password|smtp-client-secret|smtp-refresh-token|imap-password|stripe-key-[\w-]+) "  # operators edit these lines
SUM_MARK = b"#sha256 "
SUM_LINE = re.compile(rb"(?ms)^(#sha256 [^\n]*|.{8}[0-9a-f]{64})$\n?")  # also with a damaged mark: no secret's name is so short


class Damage(NamedTuple):
    path: str  # within the state folder
    why: str
    is_given_up: bool = False


def read(path: Path, follows: bool = True) -> bytes | None:
    """None if it is missing.  What a failing disk will not give counts as empty, and so as damaged."""
    try:
        with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK | (0 if follows else os.O_NOFOLLOW)), "rb") as file:
            return file.read() or b""
    except (FileNotFoundError, NotADirectoryError):
        return None
    except PermissionError:
        raise
    except OSError:
        return b""


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def is_whole_document(content: bytes) -> bool:
    """An older file has neither the mark nor the checksum.  Only its key can tell more."""
    has_mark, stream = content.startswith(DOCUMENT_MARK), content[HEAD:]
    return len(content) >= SHORTEST_STREAM and any(content[:24]) and has_mark == (digest(stream) == content[len(DOCUMENT_MARK):HEAD].hex())


def secrets_digest(content: bytes) -> str:
    """Leaves out what operators add: comments, and the secrets for email and Stripe."""
    lines = SUM_LINE.sub(b"", content).splitlines(keepends=True)
    return digest(b"".join(sorted(line for line in lines if line.strip() and not line.startswith((b"#", b"smtp-", b"imap-", b"stripe-")))))


def with_checksum(content: bytes) -> bytes:
    """It comes first, so that a file that was cut short still has it."""
    return SUM_MARK + secrets_digest(content).encode() + b"\n" + SUM_LINE.sub(b"", content)


def is_whole_secrets(content: bytes) -> bool:
    """A file has no checksum until the first start after it was written."""
    line = SUM_LINE.search(content)
    return bool(re.search(rb"(?m)^redis-password ", content)) and (not line or line[0] == SUM_MARK + secrets_digest(content).encode() + b"\n")


def path_of_document(name: str) -> str:
    return f"documents/{name[0]}/{name}"


def lost_documents(state: Path) -> set[str]:
    """If the list itself is damaged, the documents that it no longer names are reported again."""
    try:
        return {row["name"] for row in json.loads(read(state / LOST_DOCUMENTS) or b"[]") if DOCUMENT.fullmatch(row["name"])}
    except (ValueError, KeyError, TypeError):
        return set()


def in_documents(state: Path) -> list[Damage]:
    return [Damage(path_of_document(path.name), CHANGED) for path in sorted(state.glob("documents/?/*"))
            if DOCUMENT.fullmatch(path.name) and (content := read(path, follows=False)) is not None and not is_whole_document(content)]


def of_audit_report(report: dict[str, Any]) -> list[Damage]:
    return [Damage(f"audit/{row['file']}", f"damaged at byte {row['at']}: {row['why']}" if row["at"] or row["bytes"] else f"damaged: {row['why']}",
                   row["givenUp"]) for row in report["damage"]]


def audit_report(here: Installation, folder: Path) -> dict[str, Any]:
    if not any(folder.glob("*.log")) and not (folder / "reached").exists():  # a new installation
        return {"lines": 0, "alarms": 0, "damage": []}
    return dict(here.ctl("audit", "verify", "--folder", str(folder)))


def find(state: Path, report: dict[str, Any]) -> list[Damage]:
    """With its audit_report, this reads every byte of a state folder or an unpacked backup.  Missing documents take a
    Redis: documents.check."""
    secrets = [Damage(f"secrets/{path.name}", CHANGED) for path in sorted(state.glob("secrets/*.secrets"))
               if not is_whole_secrets(read(path) or b"")]
    lost = [Damage(path, MISSING, True) for path in map(path_of_document, sorted(lost_documents(state))) if not (state / path).exists()]
    return secrets + of_audit_report(report) + in_documents(state) + lost
