"""One step of the check that runs in the background.  The audit program checks its own files.

A step checks the small files, Redis's files, and enough documents to finish a round in five days. The findings and
checksums are kept in the folder damage/, which is in no backup."""
import contextlib
import re
import time

from ..backup import catalog, standing
from ..installation import Refused
from . import documents, folders, notes, redis_files, small_files
from .damage import MISSING, Damage
from .notes import Site

ROUND_SECONDS = 5 * 86400  # within a week, also after two days without power
LITTLE = 64 << 20  # bytes that are read at each step
LARGE_STORE_SECONDS = 3600
HIDDEN = ("/home", "/root", "/run/user", "/tmp", "/var/tmp")  # from the unit, by deploy/systemd/sandbox.inc


def next_shelves(shelves: list[str], last: str, seconds: float) -> list[str]:
    """Their share of a round.  A clock that was set back stops nothing."""
    ring = [shelf for shelf in shelves if shelf > last] + [shelf for shelf in shelves if shelf <= last]
    return ring[:max(10, 1 + int(len(ring) * seconds / ROUND_SECONDS))]


def take_requests(here: Site) -> set[str]:
    """Pages leave one for a shelf on which a file did not open, or was uploaded again."""
    paths = list(here.run.glob("check-*"))
    for path in paths:
        path.unlink()
    return {path.name[-32:] for path in paths if re.fullmatch("check-[0-9a-f]{32}", path.name)}


def check_shelves(here: Site, shelves: set[str]) -> None:
    """What a machine that stands by lacks is on its way there."""
    damages = [each for each in documents.check(here, here.state, shelves) if each.why != MISSING or not here.stands_by()]
    notes.tell(here, lambda path: documents.shelf_of(path) in shelves, damages)


def check_documents(here: Site, asked: set[str]) -> None:
    check_shelves(here, (asked | set(map(documents.shelf_of, notes.recall(here, "found")))) - {""})
    documents.keep_lost(here, here)
    now, place = time.time(), notes.recall(here, "pass")
    due = next_shelves(documents.shelves(here), place.get("shelf", ""), now - place.get("at", now))
    for first in range(0, len(due), documents.AT_ONCE):
        some = due[first:first + documents.AT_ONCE]
        check_shelves(here, set(some))
        with notes.changing(here, "pass") as place:
            place["shelf"] = some[-1]
    with notes.changing(here, "pass") as place:
        place["at"] = now


def check_store(here: Site) -> None:
    hour = int(time.time() // LARGE_STORE_SECONDS)
    if notes.recall(here, "pass").get("store") != hour or sum(path.stat().st_size for path in redis_files.files(here)) < LITTLE:
        notes.tell(here, lambda path: path.startswith("redis/"), redis_files.check(here))
        with notes.changing(here, "pass") as place:
            place["store"] = hour


def check_backups(here: Site) -> None:
    """Large backups are read once a day, and as soon as one is lost or cut short."""
    folder, day = here.backups(), int(time.time() // 86400)
    if here.is_service and any(map(folder.resolve().is_relative_to, HIDDEN)):
        return
    with contextlib.suppress(FileNotFoundError):  # the audit has yet to write its key, or a save deletes old backups
        sizes = {file.name: file.stat().st_size for file in catalog.files_in(folder)}
        if notes.recall(here, "pass").get("backups") != [day, sizes] or sum(sizes.values()) < LITTLE:
            standing.review(here)
            with notes.changing(here, "pass") as place:
                place["backups"] = [day, sizes]


def hear_backup(here: Site, damages: set[Damage]) -> None:
    """A new backup has read every document and audit file, so its word on them is the latest."""
    def was_read(path: str) -> bool:
        return notes.is_audit_file(path) or bool(documents.shelf_of(path))

    found = [each for each in damages if was_read(each.path) and (each.why != MISSING or not here.stands_by())]
    with contextlib.suppress(OSError):  # the backup is good all the same, and has its own condition
        notes.tell(here, lambda path: was_read(path) or small_files.kind_of(path), found + small_files.check(here))


def step(here: Site) -> None:
    asked = take_requests(here)
    here.refuse_if_absent()
    with notes.long_turn(here):
        try:
            damages = folders.outside(folders.check(here) + small_files.check_and_note(here))
            notes.tell(here, lambda path: path in notes.FOLDERS or small_files.kind_of(path), damages)
            folders.note(here)
            check_store(here)
            if not {"documents", *documents.NEEDED} & {each.path for each in damages} and here.is_running():
                check_documents(here, asked)
            if not {"audit", "audit/key.public"} & {each.path for each in damages}:  # the key names the backups
                check_backups(here)
        except (Refused, OSError) as error:
            if here.is_running() and "LOADING" not in str(error):  # a Redis that is away has a condition of its own
                notes.tell(here, lambda _: False, [Damage("", str(error))])
            raise
        notes.tell(here, lambda path: not path, [])
