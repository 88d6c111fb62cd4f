"""Small files in the state folder, from which `endorsectl status` learns how the backups stand."""
import contextlib
import errno
import os
from pathlib import Path
from typing import Iterator

from ..installation import Refused

SAVED, CHECKED, COPIED = "backup-saved", "backup-checked", "backup-copied"
KEPT = "backup-kept"  # the folder of the backups, and what the last save left there
# Each is the ID of a condition, which holds while the file exists.
TROUBLES = FAILED, CHECK_FAILED, LACKS, COPY_FAILED, GONE = (
    "backup-failed", "backup-check-failed", "backup-lacks", "backup-copy-failed", "backups-gone")


def put(state: Path, name: str, text: str, at_ms: int = 0) -> None:
    """In place, because a full disk still takes an empty file, and that is enough to raise a condition."""
    with contextlib.suppress(OSError):  # a review that finds nothing new must not disturb those who read the mark
        if at_ms and round((state / name).stat().st_mtime * 1000) == at_ms and (state / name).read_text(errors="replace") == f"{text}\n":
            return
    with contextlib.suppress(OSError), open(state / name, "w", encoding="utf-8", errors="replace") as file:
        os.fchmod(file.fileno(), 0o644)
        file.write(" ".join(text.splitlines()) + "\n")
    if at_ms:
        os.utime(state / name, (at_ms / 1000,) * 2)


def text(state: Path, name: str) -> str:
    with contextlib.suppress(OSError):
        return (state / name).read_text(errors="replace").strip()
    return ""


def clear(state: Path, *names: str) -> None:
    for name in names:
        (state / name).unlink(missing_ok=True)


def troubles(state: Path) -> dict[str, str]:
    """The detail of each condition that holds."""
    found = {}
    for name in TROUBLES:
        with contextlib.suppress(FileNotFoundError):
            found[name] = (state / name).read_text(errors="replace").strip()
    return found


@contextlib.contextmanager
def watched(state: Path, trouble: str) -> Iterator[None]:
    """A failure raises the condition, and a success ends it."""
    try:
        yield
    except Exception as error:
        cause = str(error).rstrip(".") if isinstance(error, (Refused, OSError)) else repr(error)
        # Root can write there by hand, so without this hint the cause would seem to be gone.
        if isinstance(error, OSError) and error.errno == errno.EROFS and "INVOCATION_ID" in os.environ:
            cause = f"read-only, or not in the unit's ReadWritePaths: {error.filename}"
        put(state, trouble, cause)
        raise
    clear(state, trouble)
