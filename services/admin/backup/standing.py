"""Makes the marks say what the folder of the backups holds, and names the backup to go back to."""
import contextlib
import json
import shlex
import shutil
from pathlib import Path
from typing import Callable

from ..command_line import moment
from ..installation import Installation, Refused
from ..repair.damage import Damage
from ..repair.notes import Site
from . import archive, catalog, marks

COPY_SETTING = "backup_copy_command"
NEVER_MS = 1  # `status` reads whole seconds, and takes 0 for no backup


def mark_lacks(here: Installation, backup: catalog.Backup) -> None:
    if paths := sorted({each.path for each in backup.damage()}):
        marks.put(here.state, marks.LACKS, paths[0] + f" and {len(paths) - 1} more" * (len(paths) > 1))
    else:
        marks.clear(here.state, marks.LACKS)


def mark_newest(here: Installation, backup: catalog.Backup) -> None:
    marks.put(here.state, marks.SAVED, str(backup.file), backup.data_ms)
    marks.put(here.state, marks.CHECKED, str(backup.file), backup.proved_ms or NEVER_MS)
    mark_lacks(here, backup)


def mark_failed(here: Installation, file: Path, failure: str) -> None:
    marks.put(here.state, marks.CHECK_FAILED, f"{file.name}: {failure.rstrip('.')}")


def is_marked_failed(here: Installation, file: Path) -> bool:
    return marks.text(here.state, marks.CHECK_FAILED).startswith(f"{file.name}:")


def kept_in(here: Installation, folder: Path) -> list[str]:
    with contextlib.suppress(ValueError, KeyError):
        return list(json.loads(marks.text(here.state, marks.KEPT))[str(folder)])
    return []


def are_gone(here: Installation, folder: Path) -> bool:
    earlier = kept_in(here, folder)
    return bool(earlier) and not any((folder / name).exists() for name in earlier)


def mark_kept(here: Installation, folder: Path) -> None:
    marks.put(here.state, marks.KEPT, json.dumps({str(folder): [file.name for file in catalog.files_in(folder, here.name())]}))
    marks.clear(here.state, marks.GONE)


def survey(files: list[Path]) -> tuple[list[catalog.Backup], list[catalog.Backup]]:
    """Reads every byte, back to the newest whole backup.  Returns those backups, and the ones that were found damaged only now."""
    backups, rotten = [], []
    for file in files:
        with contextlib.suppress(FileNotFoundError):  # a save deletes old ones meanwhile
            backups.append(found := catalog.reread(catalog.read(file)))
            if catalog.is_newly_failed(found):
                rotten.append(found)
                with contextlib.suppress(OSError):  # the unit of the slow pass may not write there; the next save does it
                    catalog.record(found)
            if found.verdict() == "proven":
                break
    return backups, rotten


def review(here: Installation, restored: catalog.Backup | None = None) -> None:
    """`restored` counts as a backup wherever it is."""
    folder, saved = here.backups(), marks.text(here.state, marks.SAVED)
    files = catalog.files_in(folder, here.name())
    backups, rotten = survey(files)
    if saved != marks.text(here.state, marks.SAVED):  # a save has ended meanwhile, and knows better
        return
    if are_gone(here, folder):
        marks.put(here.state, marks.GONE, str(folder))
    elif restored:
        mark_kept(here, folder)
    for each in rotten[:1]:
        mark_failed(here, each.file, each.failure)
    if not restored and stands_unseen(Path(saved), folder, files):
        return
    if backups and backups[0].failure and not {marks.FAILED, marks.CHECK_FAILED} & set(marks.troubles(here.state)):
        mark_failed(here, backups[0].file, backups[0].failure)
    good = [each for each in backups if each.is_proven()][:1] + ([restored] if restored else [])
    if good:
        mark_newest(here, max(good, key=lambda each: each.data_ms))
    else:
        marks.put(here.state, marks.SAVED, saved, NEVER_MS)  # the name keeps `repair` from giving up too soon
        marks.clear(here.state, marks.CHECKED, marks.LACKS)


def notice_damage(here: Installation, *suspects: Path) -> list[catalog.Backup]:
    """Returns this installation's failed backups, and raises the condition for a new one.  Every byte of the suspects is
    read; the others go by size and time."""
    failed, doubted = [], {file.resolve() for file in suspects}
    with contextlib.suppress(Refused, OSError, ValueError):  # the command's own words must not be lost
        for file in catalog.files_in(here.backups(), here.name()):
            with contextlib.suppress(FileNotFoundError):  # a save deletes old ones meanwhile
                found = catalog.reread(catalog.read(file)) if file.resolve() in doubted else catalog.read(file)
                failed += [found] * bool(found.failure)
        for each in filter(catalog.is_newly_failed, reversed(failed)):
            mark_failed(here, each.file, each.failure)
            with contextlib.suppress(OSError):
                catalog.record(each)
        saved = marks.text(here.state, marks.SAVED)
        if saved and (not Path(saved).exists() or Path(saved).name in {each.file.name for each in failed}):
            review(here)
    return failed


def notice_found(here: Installation, is_back: Callable[[Damage], bool]) -> None:
    """After a repair.  A backup is incomplete once something that it has as given up is back."""
    last = Path(marks.text(here.state, marks.SAVED))
    for file in filter(Path.is_file, dict.fromkeys([last, *catalog.files_in(here.backups(), here.name())])):
        known = catalog.read(file)
        if paths := {each.path for each in known.lacks if each.is_given_up and is_back(each)}:
            if file == last:
                mark_lacks(here, catalog.reopened(known, paths))
            catalog.record(catalog.reopened(known, paths))


def stands_unseen(last: Path, folder: Path, files: list[Path]) -> bool:
    """Whether the folder cannot speak for the last backup: it has no proof, or the operator chose its place, and may carry it off."""
    if not last.is_file():
        return last.parent.resolve() != folder.resolve() or not last.match("endorse-*Z.age")
    known = catalog.read(last)
    return not known.failure and (not known.proved_ms or last.resolve() not in {file.resolve() for file in files})


def carry_over(here: Installation, restored: Path) -> None:
    """A restore changes nothing about this machine's backups, so what is known of them does not go back with the data."""
    for name in (marks.KEPT, marks.COPIED, *marks.TROUBLES):
        with contextlib.suppress(FileNotFoundError):
            shutil.copy2(here.state / name, restored)


def way_back(here: Site, files: list[Path], key: Path | None) -> str:
    """Which of these backups to restore, and where else to look.  `files` has the newest first."""
    backups, lines = [], []
    for file in files:
        backups.append(catalog.reread(catalog.read(file)))
        if not backups[-1].failure:
            break
        lines.append(f"{file.name} has failed: {backups[-1].failure.splitlines()[0]}")
    notice_damage(here, *(each.file for each in backups if each.failure))
    with_key = f" --key {shlex.quote(str(key))}" if key else "" if (here.own / archive.KEY).exists() else " --key KEPT-KEY"
    elsewhere = f"Look where {COPY_SETTING} puts them. " * (here.state / marks.COPIED).exists()
    fetch = f"{elsewhere}Bring it with its list of erasures"
    if not backups or (best := backups[-1]).failure:
        return "\n".join([*lines, f"No good backup was found here, so you need a copy from off this machine. {fetch}, "
                          f"and run: {here.command(f'backup restore FILE{with_key}')}"])
    which = f"can be restored has the data of {moment(best.data_ms)}" if best.proved_ms else "has not failed is unchecked"
    return "\n".join([*lines, *[f"A copy off this machine may still be good, and would lose less. {fetch}, and restore that."] * bool(lines),
                      f"The newest backup here that {which}: {here.command(f'backup restore {shlex.quote(str(best.file))}{with_key}')}",
                      *["If you have a newer one off this machine, restore that instead."] * (not lines)])
