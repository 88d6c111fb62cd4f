"""start.py refuse|note STATE RUN OWN AUDIT - two steps of every start (deploy/state.sh)."""
import contextlib
import os
import sys
from pathlib import Path

from . import folders, newer_server, notes, redis_files, small_files
from .damage import CHANGED, Damage
from .notes import Site


def stops_start(damage: Damage) -> bool:
    kind = small_files.kind_of(damage.path)
    return not kind or kind.stops_start


def refuse(here: Site) -> None:
    reads_store = not here.is_member() and not here.is_running()
    of_store = redis_files.check(here, False) if reads_store else redis_files.check_server(here)
    damages = folders.outside(folders.check(here) + small_files.check(here) + of_store)
    lost = [each.path for each in damages if each.path in notes.FOLDERS]
    with contextlib.suppress(OSError):  # such as a full disk
        notes.tell(here, lambda path: path in (*notes.FOLDERS, notes.NEWER) or small_files.kind_of(path) or reads_store and path.startswith("redis/"),
                   damages)
    if newer := [each.why for each in damages if each.path == notes.NEWER]:  # first, because a repair needs that server too
        print("endorse:", newer_server.explain(newer[0]), "Then start Endorse again.", file=sys.stderr)
        sys.exit(os.EX_CONFIG)
    if not (damages := list(filter(stops_start, damages))):
        return
    said = [f"{here.path(each.path)} is {each.why}." for each in damages]
    if any(small_files.kind_of(each.path) is small_files.BUNDLE and each.why == CHANGED for each in damages):
        said.append("If you changed a secret on purpose, delete the line #sha256 from its file.")
    if lost:
        said.append("If it is on a disk of its own, mount that and start again.")
    print("endorse:", *said, f"To mend it, run: {here.command('repair')}", file=sys.stderr)  # one line: systemctl shows only the last
    sys.exit(os.EX_CONFIG)


def note(here: Site) -> None:
    try:
        small_files.add_checksums(here)
        folders.note(here)
        notes.tell(here, small_files.kind_of, small_files.check_and_note(here, "installation.json"))
    except OSError as error:
        print(f"endorse: cannot keep the checksums of the files: {error}", file=sys.stderr)


def main() -> None:
    if len(sys.argv) != 6 or sys.argv[1] not in ("refuse", "note"):
        sys.exit(__doc__)
    here = Site(Path(sys.argv[2]))
    here.run, here.own, here.audit_folder = map(Path, sys.argv[3:])
    (refuse if sys.argv[1] == "refuse" else note)(here)
