"""The commands of `endorsectl backup`, and three steps for the package and the units: make-key, rehearse, keep-erasures."""
import os
import shutil
import tempfile
import time
from pathlib import Path

from ..command_line import Parser, Result, moment, note
from ..installation import SHARE, Installation, Refused, call
from . import archive, erasures, restore, trial

FOLDER_SETTINGS = ("policy_dir", "forms_dir", "ethics_dir", "mail_dir", "rules_dir", "exam_forms_dir")


def stamp() -> str:
    return time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())


def make_key(here: Installation) -> None:
    key, recipients = here.own / archive.KEY, here.own / archive.RECIPIENTS
    if not recipients.exists():
        here.own.mkdir(exist_ok=True)
        if not key.exists():
            call("age-keygen", "-o", key)
        recipients.write_text(call("age-keygen", "-y", key) + "\n")
    if key.exists():
        note(f"Keep {key} on another machine. Without it, no one can open a backup.")


def keep_erasures(here: Installation) -> None:
    here.backups().mkdir(mode=0o700, exist_ok=True)
    erasures.keep(here, here.backups())


def delete_old(here: Installation) -> None:
    oldest = time.time() - max(1, int(here.setting("backup_keep_days", "14"))) * 86400
    for file in here.backups().glob(f"endorse-{here.name()}-*Z.age"):
        if file.stat().st_mtime < oldest:
            file.unlink()


def note_left_out(here: Installation) -> None:
    for name in FOLDER_SETTINGS:
        folder = Path(here.setting(name, here.own)).resolve()
        if not any(folder.is_relative_to(known) for known in (here.own, here.state, SHARE)):
            note(f"The backup leaves out {folder} ({name}). Keep a copy of it yourself.")


def save(here: Installation, file: Path | None, to: list[str]) -> Result:
    here.refuse_if_absent()
    with here.work_folder() as work:
        if not file:
            here.backups().mkdir(mode=0o700, exist_ok=True)
        target = (file or here.backups()).absolute()
        if target.is_dir():
            target /= f"endorse-{here.name()}-{stamp()}.age"
        elif target.exists():
            raise Refused(f"{target} exists already. Choose another name.")
        if not to:
            make_key(here)
        recipients = [f"--recipient={key}" for key in to] or [f"--recipients-file={here.own / archive.RECIPIENTS}"]
        try:
            archive.pack(here, work, target, recipients)
        except archive.Trimmed:
            archive.pack(here, work, target, recipients)
    erasures.keep(here, target.parent)
    (here.state / "backup-saved").write_text(f"{target}\n")
    if not file:
        delete_old(here)
    note_left_out(here)
    size = target.stat().st_size
    return Result(f"Saved {target} ({max(size / 1e6, 0.1):.1f} MB).", {"file": str(target), "bytes": size})


def unpack(here: Installation, file: Path, key: Path | None, folder: Path) -> int:
    key = key or here.own / archive.KEY
    if not file.is_file():
        raise Refused(f"There is no file {file}.")
    if not key.exists():
        raise Refused(f"There is no key {key}. Name the key that you kept with --key.")
    return archive.unpack(file, key, folder)


def newest(folder: Path) -> Path:
    files = list(folder.glob("endorse-*.age"))
    if not files:
        raise Refused(f"No backup can be read in {folder}. Name the file, or run `endorsectl backup save`.")
    return max(files, key=os.path.getmtime)


def check(here: Installation, file: Path | None, key: Path | None) -> Result:
    file = file or newest(here.backups())
    with tempfile.TemporaryDirectory(prefix="endorse-check-", dir=os.environ.get("TMPDIR", "/var/tmp")) as work:
        saved_ms = unpack(here, file, key, Path(work))
        with trial.started(Path(work, "state"), here.endorsectl) as copy:
            lines = copy.prove()
            if here.is_same_as(copy):
                (here.state / "backup-checked").write_text(f"{file}\n")
    counted = f" (journal lines: {lines})" if lines else ""  # the audit lags a moment, so 0 does not mean an empty backup
    return Result(f"The backup of {moment(saved_ms)} is good: Redis starts on it and agrees with its audit copy{counted}.",
                  {"file": str(file), "good": True, "saved_ms": saved_ms, "lines": lines})


def rehearse(here: Installation) -> None:
    with here.work_folder() as work:
        archive.copy(here, work)
        with trial.started(work / "state", here.endorsectl) as copy:
            copy.prove()
    note("The data is good.")


def go_back(here: Installation, file: Path, key: Path | None, force: bool, keep_settings: bool) -> Result:
    here.state.mkdir(mode=0o711, parents=True, exist_ok=True)
    restore.refuse_other_folder(here)
    if here.is_member():
        raise Refused("This machine is one of several, and the others would undo the restore. First run: endorsectl machines leave")
    aside = here.state / "replaced" / stamp()
    with here.kept_stopped(), here.work_folder() as work:
        saved_ms = unpack(here, file, key, work)
        with trial.started(work / "state", here.endorsectl) as copy:
            if not force:
                copy.prove()
            lists = restore.erasure_lists(here, copy, file)
            if keep_settings:
                restore.copy_settings(here, work)
            with restore.restored_settings(here, work, aside):
                erased, dropped = restore.announce(here, copy, saved_ms, lists)
        (work / "state/backup-saved").touch()
        os.utime(work / "state/backup-saved", (saved_ms / 1000,) * 2)
        restore.exchange(here, work / "state", aside)
        call("sync", "--file-system", here.state)
    lines = [f"Restored the backup of {moment(saved_ms)}. Portals will be told to send their later events again.",
             f"Later erasures that were repeated: {erased}." if lists else
             "No list of erasures was beside the backup. Anyone erased since then is back until their portal asks again.",
             *restore.say_dropped(dropped), restore.STAFF_ARE_BACK]
    if any(path.is_file() for path in aside.rglob("*")):
        lines.append(f"What was here before is in {aside}. Delete it once all is well.")
    else:
        shutil.rmtree(aside)
    lines.append("Now run: systemctl start endorse" if here.is_service else "You can start Endorse now.")
    return Result("\n".join(lines), {"saved_ms": saved_ms, "erased": erased, "erasures_known": bool(lists), "dropped": dropped})


def main() -> None:
    parser = Parser("backup")
    commands = parser.add_commands({"save": save, "check": check, "restore": go_back, "make-key": make_key, "rehearse": rehearse,
                                    "keep-erasures": keep_erasures})
    commands["save"].add_argument("file", type=Path, nargs="?")
    commands["save"].add_argument("--to", action="append", default=[])
    commands["check"].add_argument("file", type=Path, nargs="?")
    commands["check"].add_argument("--key", type=Path)
    commands["restore"].add_argument("file", type=Path)
    commands["restore"].add_argument("--key", type=Path)
    commands["restore"].add_argument("--force", action="store_true")
    commands["restore"].add_argument("--keep-settings", action="store_true")
    parser.run()
