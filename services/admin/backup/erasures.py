"""The list of erasures: a person's "ID", "ID/association" for an erasure at one, or a staff account's "ID/time".  It is kept
beside the backups, because it must be newer than they are.  Its entries in square brackets are those of access.py."""
import fcntl
import os
import tempfile
import time
from pathlib import Path
from typing import Iterable

from ..command_line import moment, note
from ..installation import Installation, Refused
from . import list_format
from .list_format import Reading

COMPLETED = "endorse.person.key.destroyed.v1"  # the type of the journal line that puts someone on the list
OF_ACCOUNT = "endorse.staff.account.acted.v1"  # one of these puts a staff account on it; a needless repeat changes nothing


def now_ms() -> int:
    return int(time.time() * 1000)


def reading_of(file: Path) -> Reading:
    try:
        return list_format.parse(file.read_bytes())
    except PermissionError:
        raise
    except OSError as error:
        return Reading(set(), set(), [f"it cannot be read ({error.strerror})"], False, 0, 0)


def readings(*files: Path) -> dict[Path, Reading]:
    """Of those that exist."""
    found = {file: reading_of(file) for file in files if file.exists()}
    proved = {mark for each in found.values() for mark in each.proved}
    return {file: list_format.compared(each, proved) for file, each in found.items()}


def marks(*files: Path) -> set[str]:
    """Every entry that is not damaged, with its brackets."""
    return {mark for each in readings(*files).values() for mark in each.marks()}


def say_faults(found: dict[Path, Reading]) -> list[str]:
    return [f"The list of erasures {file}: {fault}." for file, each in found.items() for fault in each.faults]


def read(*files: Path) -> set[str]:
    return {mark[1:-1] for mark in marks(*files) if mark.startswith("<")}


def list_in(folder: Path, installation: Installation) -> Path:
    return folder / f"endorse-{installation.name()}-erasures.txt"


def append(file: Path, entries: list[str]) -> None:
    """As the audit does, which may be appending too."""
    is_new = not file.exists()
    with open(os.open(file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600), "r+b", buffering=0) as out:
        fcntl.flock(out, fcntl.LOCK_EX)
        os.fchown(out.fileno(), file.parent.stat().st_uid, -1)
        if not (content := out.read()) and is_new:
            out.write(content := list_format.render([], now_ms()))
        size = list_format.parse(content).size
        added = out.write(list_format.lines_of(entries) if size else "".join(f"{mark}\n" for mark in entries).encode())
        os.fsync(out.fileno())
        if size:
            os.pwrite(out.fileno(), list_format.head_of(max(size, len(content)) + added, now_ms()), 0)


def keep(source: Installation, folder: Path, more: Iterable[str] = ()) -> bool:
    """Writes the folder's list anew, and returns whether it is whole.  A backup and the unit may do this at once, which
    disk.put does not allow."""
    file, known = list_in(folder, source), source.audit() / "erasures"
    while True:
        written_ms, found, is_whole = now_ms(), readings(file, known), True
        entries = set(more).union(*(each.marks() for each in found.values()))
        if known in found and not found[known].is_whole:  # the copy is then only as new as it was
            written_ms, is_whole = (found[file].written_ms, found[file].is_whole) if file in found else (0, False)
        with tempfile.NamedTemporaryFile(dir=folder, delete=False) as new:
            new.write(list_format.render(entries, written_ms, is_whole))
            new.flush()
            os.fsync(new.fileno())
        os.rename(new.name, file)
        for path in found if entries else ():  # earlier releases left the list empty if there was no entry
            for line in say_faults({path: found[path]}):
                note(f"{line} {'It was written anew.' if path == file and is_whole else 'Run `endorsectl repair`.'}")
        if known not in (after := readings(file, known)) or after[known].marks() <= marks(file):  # someone may be erased meanwhile
            return is_whole


def newest_whole(found: dict[Path, Reading], saved: set[str]) -> Path | None:
    """It must have the erasures that the backup has, and be as new as each audit folder's list that is not whole."""
    people = {mark for mark in saved if mark.startswith("<")}
    needed_ms = max((each.written_ms for file, each in found.items() if not each.is_whole and file.name == "erasures"), default=0)
    whole = [file for file, each in found.items() if each.is_whole and people <= each.marks() and each.written_ms >= needed_ms]
    return max(whole, key=lambda file: found[file].written_ms) if whole else None


def vouch(lists: list[Path], saved: set[str], is_earlier_release: bool, goes_on: bool) -> tuple[bool, str]:
    """Whether a restore has a whole list, and what to tell the operator."""
    found = readings(*lists)
    if file := newest_whole(found, saved):
        written_ms = found[file].written_ms or int(file.stat().st_mtime * 1000)
        return True, (f"The newest whole list of erasures is {file}, last written on {moment(written_ms)}."
                      + " It has no checksums, so check whom it erased." * bool(found[file].plain))
    # Earlier releases left the list empty if no one was erased.
    if is_earlier_release and found and not saved and not any(file.stat().st_size for file in found):
        return True, "The list of erasures is empty, and has no checksums to prove that no one was erased."
    lack = "No list of erasures is whole and new enough." if found else "No list of erasures was beside the backup."
    if found and not goes_on:
        raise Refused("\n".join([*say_faults(found), f"{lack} Nothing was restored, because erased people and revoked access could come back.",
                                 "Put a good copy of endorse-*-erasures.txt beside the backup, or name a newer audit folder with --audit.",
                                 "If you have neither, add --incomplete-list: the entries that are not damaged are then repeated."]))
    return False, f"{lack} Anyone erased since then may be back until their portal asks again, and so may revoked tokens and ended roles."
