"""Finds places in an audit copy (services/audit/SPEC.md, "The files").  Proving it is the work of `endorsectl audit verify`."""
import hashlib
import io
import re
import struct
from pathlib import Path
from typing import Iterator, NamedTuple

HEAD, TAIL = 8, 16  # bytes around the body of a record
CHECKPOINT_MOST = 1024 + HEAD + TAIL


class Line(NamedTuple):
    stream: str
    entry: tuple[int, int]
    packed: bytes
    file: Path
    signed_before: int  # where the file's last checkpoint before this line ends


def logs_in(folder: Path) -> list[Path]:
    return sorted(folder.glob("*.log"))


def lines_of(file: Path) -> Iterator[Line]:
    """Up to the first record that is not whole."""
    data, start, signed = file.read_bytes(), 0, 0
    while data[start:start + 3] == b"EA\x01":
        end = start + HEAD + int.from_bytes(data[start + 4:start + HEAD], "big")
        if data[end:end + TAIL] != hashlib.sha256(data[start:end]).digest()[:TAIL]:
            return
        kind, body, start = chr(data[start + 3]), data[start + HEAD:end], end + TAIL
        if kind == "C":
            signed = start
        elif kind == "L":
            _, stream, ms, number = struct.unpack_from(f">B{body[0]}sQQ", body)
            yield Line(stream.decode(), (ms, number), body[1 + len(stream) + 16:], file, signed)


def last_checkpoint(ending: bytes) -> str:
    """The chain hash of the checkpoint that a file ends with, or ""."""
    found = re.search(rb" chain=([0-9a-f]{64}) [ -~]* signature=[0-9a-f]+\Z", ending[:-TAIL])
    return found[1].decode() if found else ""


def drop_index(folder: Path) -> None:
    """It and `reached` point into the files.  The audit makes both again."""
    (folder / "reached").unlink(missing_ok=True)
    for path in folder.glob("index.sqlite*"):
        path.unlink()


def fields_of(packed: bytes) -> dict[int, bytes | int]:
    """Of a JournalLine, by number.  It has only whole numbers and strings."""
    stream = io.BytesIO(packed)

    def number() -> int:
        byte = stream.read(1)[0]
        return byte if byte < 0x80 else byte & 0x7f | number() << 7

    fields: dict[int, bytes | int] = {}
    while stream.tell() < len(packed):
        tag, value = number(), number()
        fields[tag >> 3] = stream.read(value) if tag & 7 else value
    return fields
