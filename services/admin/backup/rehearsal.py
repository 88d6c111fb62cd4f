"""A restore for practice, while the real installation goes on (services/admin/README.md)."""
import shlex
import sys

from ..command_line import moment, note, read_line
from ..installation import IS_CONTAINER, IS_INSTALLED, REHEARSAL, Installation, Refused
from . import archive, marks

WARNING = ("If the real installation still runs, do not start this copy, because it would speak for it. "
           "To practice, restore into an empty folder with --rehearsal.")


def ask() -> bool:
    """Only where a person can see the question and answer it."""
    if not (sys.stdin.isatty() and sys.stderr.isatty()):
        return False
    note("A real restore takes the place of your installation, and tells portals and coordinators that later work is lost.\n"
         "A rehearsal is a copy for practice, which sends nothing. The real installation can go on.")
    answer = read_line("Is this a rehearsal? [yes/no] ").lower()
    if answer not in ("yes", "y", "no", "n"):
        raise Refused("Nothing was restored. Run this again, and answer yes or no.")
    return answer in ("yes", "y")


def refuse_used_folder(here: Installation) -> None:
    """The service's folder is never free: its settings, its timers, and the ports behind the proxy belong to the machine."""
    names = {path.name for path in here.state.iterdir()} if here.state.exists() else set()
    if here.is_service or names - set(archive.STAYING) or "replaced" in names:
        why = "belongs to the service" if here.is_service else "has data"
        raise Refused(f"{here.state} {why}, so nothing was restored. For a rehearsal, name an empty folder with --state.")


def mark(copy: Installation) -> None:
    """Before the copy takes its place, so that it is never there without the mark.  The backups are not its own."""
    (copy.state / REHEARSAL).write_text("This folder is a rehearsal of a restore. To end it, stop it and delete the whole folder.\n")
    marks.clear(copy.state, marks.SAVED, marks.CHECKED, marks.COPIED, marks.KEPT, *marks.TROUBLES)


def report(here: Installation, data_ms: int, if_real: list[str]) -> list[str]:
    run = "endorse-run" if IS_INSTALLED else "deploy/run"
    return [f"Restored the backup of {moment(data_ms)}, as a REHEARSAL. A real restore would have said:",
            *(f"  {line}" for line in if_real),
            "This copy tells no one. It listens only on loopback, and sends, charges, and backs up nothing, also after a restart.",
            "You can start it now." if IS_CONTAINER else f"Start it with: {run} --state {shlex.quote(str(here.state))}",
            "Its data and keys are real, so when you are done, stop it and delete that folder."]
