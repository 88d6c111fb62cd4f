"""Tells a snapshot that a newer Redis or Valkey wrote from a damaged one."""
import re
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

from ..installation import IS_CONTAINER, Refused, redis_program

# A snapshot begins with the number of its format, and then names its writer, each text after a byte with its length.
HEAD = re.compile(rb"(?s)(REDIS\d{4}|VALKEY\d{3})\xfa.(redis|valkey)-ver.(\d+\.\d+\.\d+)")
EMPTY_REST = b"\xff" + bytes(8)  # the mark of the end, and a checksum that is turned off
ADVICE = ("Run an image with the server that wrote it, or a later version." if IS_CONTAINER else
          "Install the server that wrote it, or a later version, in place of the one here.")


class NewerData(Refused):
    """Says nothing against the data."""


class Server(NamedTuple):
    maker: str
    version: tuple[int, ...]

    def __str__(self) -> str:
        return f"{self.maker.capitalize()} {'.'.join(map(str, self.version))}"


def server_of(maker: bytes, version: bytes) -> Server:
    return Server(maker.decode(), tuple(map(int, version.split(b"."))))


def installed() -> Server | None:
    said = subprocess.run([redis_program("cli"), "--version"], capture_output=True, check=False).stdout
    return server_of(found[1], found[2]) if (found := re.match(rb"(redis|valkey)-cli (\d+\.\d+\.\d+)", said)) else None


def is_refused(snapshot: Path) -> bool:
    """Valkey's check passes a foreign format that its server does not load, and only names the setting that would force it."""
    done = subprocess.run([redis_program("check-rdb"), snapshot], capture_output=True, check=False)
    return bool(re.search(rb"Can't handle RDB format|Wrong signature|rdb-version-check", done.stdout))


def is_unknown(form: bytes, snapshot: Path) -> bool:
    """An empty snapshot of the same format gets the same answer, without the wait for a large file."""
    try:
        with tempfile.NamedTemporaryFile(buffering=0) as empty:
            empty.write(form + EMPTY_REST)
            return is_refused(Path(empty.name))
    except OSError:  # such as a full disk
        return is_refused(snapshot)


def mismatch(snapshots: list[Path]) -> str:
    """Names both servers if the one here is too old for a snapshot, and is "" otherwise.  The writer's name and the format must
    both say so, since damage may change either."""
    for snapshot in snapshots:
        try:
            with open(snapshot, "rb") as file:
                head = HEAD.match(file.read(100))
        except OSError:  # the checks for damage judge such a file
            continue
        if head and (ours := installed()):
            writer = server_of(head[2], head[3])
            if (writer.maker != ours.maker or writer.version > ours.version) and is_unknown(head[1], snapshot):
                return f"{writer} wrote the data, and {ours} cannot read it"
    return ""


def snapshots_in(state: Path) -> list[Path]:
    return sorted(state.glob("redis/appendonlydir/*.base.rdb"))


def explain(found: str) -> str:
    """`found` is what `mismatch` returned."""
    return f"{found}. {ADVICE}"


def refuse(snapshots: list[Path]) -> None:
    if found := mismatch(snapshots):
        raise NewerData(explain(found))
