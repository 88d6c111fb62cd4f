"""Turns an unpacked backup into the installation."""
import contextlib
import json
import os
import re
import shlex
import shutil
import time
from pathlib import Path
from typing import Iterator

from ..command_line import note
from ..installation import Installation, Refused
from ..repair import damage
from ..repair.notes import Site
from . import aftermath, archive, erasures, lost
from .trial import Trial

CLOCKS_DIFFER_MS = 5 * 60 * 1000  # a portal judges by its own clock which events to send again
UNSEEN_MS = 14 * 86400 * 1000  # how long a portal may have missed a restore
KNOWN_REPEAT_MS = 25 * 86400 * 1000  # after 30 days, an event that we still have would count as new
LAST_OUTCOMES = """
local last = {}
for partition = 0, 127 do
  local indexes = '{intake:' .. partition .. '}:x:'
  for _, portal in ipairs(redis.call('HKEYS', indexes .. 'h:portals')) do
    local newest = redis.call('XREVRANGE', indexes .. 'l:log:' .. portal, '+', '-', 'COUNT', 1)[1]
    last[portal] = newest and tonumber(string.match(newest[1], '^%d+')) or 0
  end
end
return cjson.encode(last)
"""


class Misconfigured(Refused):
    """The programs would not start with the settings and rules that the restore chose."""


def last_restore(state: Path) -> int:
    try:
        return int((state / "restored-ms").read_text())
    except (OSError, ValueError):
        return 0


def find_newer(target: Installation, copy: Trial, file: Path, brought: list[Path]) -> aftermath.Newer:
    """Each restore begins another history, whose predecessor is in `replaced`.  The backup's own went on only in a folder
    that has the same last restore.  What was done in a rehearsal is no history."""
    lost.refuse_foreign(brought, copy)
    states = {target.audit(): target.state} | {state / "audit": state for state in sorted(target.state.glob("replaced/*/state"))}
    begun = {folder: last_restore(state) for folder, state in states.items()
             if not Installation(state).is_rehearsal() and lost.is_copy_of(folder, copy)}
    restored = Installation(copy.state)
    restored.config = copy.state.parent / "endorse.conf"
    of_backup = Path(restored.setting("backup_dir", target.default_backups()))
    lists = [*(erasures.list_in(folder, copy) for folder in (file.parent, target.backups(), of_backup)),
             *(folder / "erasures" for folder in [*begun, *brought])]
    own = last_restore(copy.state)
    folders = [*(folder for folder in begun if begun[folder] >= own), *brought]
    is_all_here = brought or (own in begun.values() and target.audit() in begun)
    return aftermath.Newer([each for each in lists if os.path.exists(each)], folders, folders if is_all_here else [])


def keep_lists(target: Installation, marks: set[str]) -> None:
    """A second restore may need them when `replaced` and the folder that was brought are gone."""
    try:
        target.backups().mkdir(mode=0o700, exist_ok=True)
        erasures.keep(target, target.backups(), marks)
    except OSError as error:
        note(f"The list of erasures could not be written beside the backups: {error}")


def copy_settings(source: Installation, folder: Path) -> None:
    shutil.rmtree(folder / "own", ignore_errors=True)
    if source.own.exists():
        shutil.copytree(source.own, folder / "own", symlinks=True, ignore=shutil.ignore_patterns(archive.KEY))
    if source.usual_config.exists():
        shutil.copy(source.usual_config, folder)


def choose_settings(target: Installation, work: Path, keeps: bool, folder: Path | None) -> list[str]:
    """Puts this machine's, or those of the folder, in place of the backup's.  Returns what to tell the operator."""
    saved = sorted(work.glob("own/policy/*.conf"))
    if keeps or folder:
        copy_settings(Installation(folder) if folder else target, work)
    return aftermath.listed('The backup has rules that are not here. If you need them, see "A lost policy file" in the manual:',
                            [path.name for path in saved if not path.exists()])


def offer_settings(work: Path, folder: Path) -> str:
    folder.mkdir()
    copy_settings(Installation(work), folder)
    return (f"The backup's settings and rules are now in {folder}. Fix the mistake there, and add --settings {shlex.quote(str(folder))}\n"
            "To use this machine's settings and rules instead, add --keep-settings.")


def put_settings(target: Installation, source: Path) -> None:
    """The keys of backups stay, and every one of them opens the next backup."""
    target.own.mkdir(exist_ok=True)
    lists = [folder / archive.RECIPIENTS for folder in (target.own, source / "own")]
    recipients = dict.fromkeys(line for file in lists if file.exists() for line in file.read_text().splitlines())
    for path in list(target.own.rglob("*")):
        if path.name != archive.KEY and (path.is_symlink() or path.is_file()):
            path.unlink()
    if (source / "own").exists():
        shutil.copytree(source / "own", target.own, symlinks=True, dirs_exist_ok=True)
    if (source / "endorse.conf").exists():
        shutil.copy(source / "endorse.conf", target.usual_config)
    if recipients:
        lists[0].write_text("\n".join(recipients) + "\n")


@contextlib.contextmanager
def restored_settings(target: Installation, work: Path, aside: Path, are_of_backup: bool) -> Iterator[None]:
    """The present ones go to `aside`, and come back if the restore fails."""
    aside.parent.mkdir(mode=0o700, exist_ok=True)
    aside.mkdir()
    copy_settings(target, aside)
    config = work / "endorse.conf"
    config.write_bytes(re.sub(rb"(?m)^(\xef\xbb\xbf)?[ \t]*audit_dir\b", b"# The restored copy is in the state folder.\n# audit_dir", config.read_bytes()))
    if not target.is_service:  # there, the settings also hold the mark of the data's format, which the next start writes
        config.write_bytes(re.sub(rb"(?m)^(data_format\b|# Releases before ).*\n", b"", config.read_bytes()))
        shutil.copy(config, work / "state")
    try:
        put_settings(target, work)
        yield
    except BaseException as error:
        put_settings(target, aside)
        shutil.rmtree(aside)
        if isinstance(error, Misconfigured):
            advice = offer_settings(work, aside) if are_of_backup else "Fix the mistake in the files that you chose, and try again."
            raise Refused(f"{error}\nNothing was restored. {advice}") from None
        raise


def announce(target: Installation, copy: Trial, saved_ms: int, newer: aftermath.Newer) -> aftermath.Done:
    """Has intake tell portals and staff, and repeat erasures and revocations."""
    now, before = int(time.time() * 1000), last_restore(copy.state)
    replaces = target.is_same_as(copy) and not target.is_rehearsal() and last_restore(target.state) > before
    work, is_listed = aftermath.lost_work(copy, newer, max(before, saved_ms - CLOCKS_DIFFER_MS))  # `before` has its own notice
    (copy.state / "restored-ms").write_text(f"{now}\n")
    (copy.state / "restored-ms").chmod(0o644)
    last = json.loads(copy.redis("EVAL", LAST_OUTCOMES, "0"))  # before intake logs more
    # A portal sees only the latest note, so that covers the restores that it may have missed, and those that this one undoes.
    earlier = [told for told in lost.told_in([copy.audit(), *newer.folders]) if told.restored_ms > min(before, now - UNSEEN_MS)]
    for told in earlier:
        last[told.portal] = min(last.get(told.portal, 0), told.last_kept)
    copy.config, copy.own = target.usual_config, target.own
    try:
        copy.step("prepare")
    except Refused as error:
        raise Misconfigured(str(error)) from None
    copy.start_program("intake", "--door-endpoint=", "--hold-deadlines=yes")
    repeats = aftermath.Repeats(copy, newer.lists)
    order = {"restored_ms": now,
             "resend_since_ms": min([saved_ms - CLOCKS_DIFFER_MS, *(max(told.resend_since_ms, now - KNOWN_REPEAT_MS) for told in earlier)]),
             "last_kept": {row["id"]: last[row["id"]] for row in copy.ctl("portals", "list") if not row["revoked"]},
             "drops": True}
    done = repeats.carry_out(order)
    work, dropped = lost.list_dropped(work, done.values["dropped"], now)
    copy.ctl("backup", "announce", text=json.dumps({"restored_ms": now, "since_ms": saved_ms, "replaces": replaces,
                                                    "notices": aftermath.notices(repeats, work, dropped, is_listed, now)}))
    return aftermath.Done(done.erased, done.lines + aftermath.say_told(copy, saved_ms, work, is_listed),
                          done.values | {"lost": {place: len(acts) for place, acts in work.items()}, "lost_known": is_listed})


def say_replaced(here: Site, aside: Path, has_lacks: bool) -> list[str]:
    own = [str(path.relative_to(aside)) for path in sorted(aside.glob("own/**/*")) if path.is_file() and path.name != archive.RECIPIENTS]
    changed = [f"{name} ({'removed' if here.read(name) is None else 'replaced'})" for name in own if here.read(name) != damage.read(aside / name)]
    advice = ("It may have the only good copies of what the backup lacks. Keep it until you have run this and saved a new backup: "
              + here.command(f"repair {shlex.quote(str(aside))}") if has_lacks else "Delete it once all is well.")
    return [f"What was here before is in {aside}. {advice}",
            *aftermath.listed("Your own files went back too. If you still want these, copy them from there:", changed)]


def refuse_other_folder(target: Installation) -> None:
    names = {path.name for path in target.state.iterdir()} - set(archive.STAYING)
    if not target.is_service and names and not names & {"endorse.conf", "installation.json", "door.public", "machines"}:
        raise Refused(f"{target.state} is neither empty nor an installation. Choose another folder with --state.")


def move_state(source: Installation, folder: Path) -> None:
    backups = source.backups().resolve()
    for path in sorted(source.state.iterdir(), key=lambda path: path.name != "secrets"):
        if path.name not in archive.STAYING and path != backups:
            path.rename(folder / path.name)


def exchange(target: Installation, restored: Path, aside: Path) -> None:
    """Secrets leave first and arrive last, so a start refuses a folder that is half exchanged."""
    (aside / "state").mkdir()
    (restored / "installation.json").unlink()
    move_state(target, aside / "state")
    for path in sorted(restored.iterdir(), key=lambda path: (path.name == "secrets", path.name != "redis")):
        path.rename(target.state / path.name)
