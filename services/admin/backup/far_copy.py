"""Runs the operator's command that copies the backups off the machine.  Under systemd it has a unit of its own, so that the
unit that handles unencrypted data needs no network."""
import contextlib
import fcntl
import os
import signal
import subprocess
import tempfile
from pathlib import Path

from ..command_line import Result, note
from ..installation import Installation, Refused, call
from . import archive, catalog, erasures, marks, standing

SETTING, UNIT = standing.COPY_SETTING, "endorse-backup-copy.service"
FILES = "BACKUP_FILES"


def deleted_list(here: Installation) -> Path:
    """It also shows that this is the folder that was copied before."""
    return here.backups() / f".endorse-{here.name()}-deleted"


def note_deleted(here: Installation, file: Path) -> None:
    if (listed := deleted_list(here)).exists():
        with open(listed, "a", encoding="utf-8") as out:
            out.write(f"\n{file.name}")


def names_to_mirror(here: Installation) -> dict[str, int]:
    """With the time of each, or 0 if it has expired.  A backup that is merely gone or damaged is not named, so its far
    copy stays."""
    folder, name = here.backups(), here.name()
    backups = [file for file in catalog.files_in(folder, name) if not catalog.read(file).failure]
    present = [*folder.glob(f"endorse-{name}-*.txt"), *backups, *filter(Path.exists, map(catalog.proof_of, backups))]
    expired = [folder / line for line in deleted_list(here).read_text(errors="replace").split()
               if line.replace("-", "").removesuffix(".age").isalnum()]  # a damaged line must not become a pattern
    return ({each.name: 0 for file in expired for each in (file, catalog.proof_of(file))}
            | {file.name: file.stat().st_mtime_ns for file in present})


def run_command(command: str, folder: Path, names: list[str], seconds: float) -> None:
    with tempfile.NamedTemporaryFile("w") as listed, tempfile.TemporaryFile("w+", errors="replace") as output:
        listed.writelines(f"/{name}\n" for name in names)
        listed.flush()
        # Without a terminal, ssh fails instead of waiting for an answer.
        with subprocess.Popen(["bash", "-e", "-o", "pipefail", "-c", command], cwd=folder, env=os.environ | {FILES: listed.name},
                              stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True) as process:
            try:
                process.wait(seconds)
            except subprocess.TimeoutExpired:
                raise Refused("The copy took longer than backup_copy_minutes allows.") from None
            finally:
                if process.returncode is None:
                    os.killpg(process.pid, signal.SIGKILL)
                    process.wait()
                output.seek(0)
                if said := output.read().strip():
                    note(said)
    if process.returncode:
        raise Refused(" ".join([f"The command ended with {process.returncode}.", *said.splitlines()[:2]]))


def is_other_folder(here: Installation) -> bool:
    return (here.state / marks.COPIED).exists() and not deleted_list(here).exists()


def refuse_other_folder(here: Installation) -> None:
    """Also protects the far copy from a command that mirrors everything."""
    archive.refuse_without_audit(here)
    if is_other_folder(here):
        raise Refused(f"{here.backups()} is not the folder last copied. Mount its disk, or run `endorsectl backup copy --new-folder`.")
    standing.notice_damage(here, *catalog.files_in(here.backups(), here.name())[:1])
    if all(catalog.read(file).failure for file in catalog.files_in(here.backups(), here.name())):
        raise Refused(f"{here.backups()} has no good backup. Mount its disk, or run `endorsectl backup save`.")


def is_set_up(here: Installation) -> bool:
    """The command may hold a secret, so the last start wrote down only whether there was one."""
    with contextlib.suppress(Refused):
        return bool(here.sure_setting(SETTING))
    with contextlib.suppress(OSError, KeyError, ValueError):
        return bool(here.described()["copies_backups"])
    return (here.state / marks.COPIED).exists()


def run(here: Installation) -> None:
    with marks.watched(here.state, marks.COPY_FAILED):
        if not is_set_up(here):
            return
        command = here.sure_setting(SETTING)
        refuse_other_folder(here)
        with open(deleted_list(here), "ab") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not erasures.keep(here, here.backups()):
                raise Refused("The list of erasures is damaged, and must not replace the far one. Run `endorsectl repair`.")
            copied: dict[str, int] = {}
            while (names := names_to_mirror(here)) != copied:  # systemd does not start the unit again for what came meanwhile
                run_command(command, here.backups(), list(names), int(here.setting("backup_copy_minutes", "360")) * 60)
                copied = names
        marks.put(here.state, marks.COPIED, str(here.backups()))


def has_unit(here: Installation) -> bool:
    return here.is_service and Path("/run/systemd/system").exists()


def follow(here: Installation) -> str:
    """After a change in the folder.  Returns what to tell the operator."""
    if not is_set_up(here):
        with contextlib.suppress(OSError):  # the unit of the erasures may not write there
            marks.clear(here.state, marks.COPY_FAILED)
        return ""
    try:
        if has_unit(here):
            call("systemctl", "start", "--no-block", UNIT)
            return "The copy off this machine has begun. If it fails, `endorsectl status` says so."
        return copy(here, False).text
    except (Refused, OSError, ValueError) as error:
        marks.put(here.state, marks.COPY_FAILED, str(error).rstrip("."))
        return f"The copy off this machine failed: {error}"


def copy(here: Installation, new_folder: bool) -> Result:
    """The service copies in its unit, so that what works by hand also works at night."""
    here.refuse_if_absent()
    here.refuse_rehearsal()
    if not is_set_up(here):
        marks.clear(here.state, marks.COPY_FAILED)
        raise Refused(f"Nothing was copied, because {SETTING} is not set. The manual has examples under \"Back up\".")
    if new_folder:
        marks.clear(here.state, marks.COPIED, marks.KEPT, marks.GONE)
    if not has_unit(here):
        run(here)
    elif subprocess.run(["systemctl", "start", UNIT], capture_output=True, check=False).returncode:
        raise Refused(f"{marks.troubles(here.state).get(marks.COPY_FAILED, 'The copy failed')}. See `journalctl -u {UNIT}`.")
    failed = standing.notice_damage(here)
    lacks_newest = any(each.file in catalog.files_in(here.backups(), here.name())[:1] for each in failed)
    lines = [*(f"{each.file.name} was not copied. {each.failure.splitlines()[0]}" for each in failed),
             f"The {'other ' * bool(failed)}backups were copied off this machine.",
             *["The newest backup has failed, so run `endorsectl backup save` now."] * lacks_newest]
    return Result("\n".join(lines), {"copied": True, "left_out": [str(each.file) for each in failed]}, not lacks_newest)
