"""The commands of `endorsectl backup`, and the steps of the package and the units: make-key, rehearse, keep-erasures,
run-copy, and unit-ended."""
import contextlib
import dataclasses
import json
import os
import re
import shutil
import tempfile
import time
from pathlib import Path
from typing import Iterator

from ..command_line import Parser, Result, moment, note
from ..installation import SHARE, Installation, Refused, call
from ..repair import newer_server, notes, slow_pass
from . import archive, catalog, erasures, far_copy, marks, proof, rehearsal, retention, standing, trial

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
    if key.exists() and not set(re.findall(r"age1\w+", key.read_text(errors="replace"))) <= set(recipients.read_text().split()):
        note(f"{key} does not open new backups, because {recipients} does not name it.")
    elif key.exists():
        note(f"Keep {key} on another machine. Without it, no one can open a backup.")


def keep_erasures(here: Installation) -> None:
    here.refuse_rehearsal()
    here.backups().mkdir(mode=0o700, exist_ok=True)
    erasures.keep(here, here.backups())
    if catalog.files_in(here.backups(), here.name()):
        far_copy.follow(here)


def unit_ended(here: Installation, trouble: str) -> None:
    """A run that was killed, or could not begin, has not said so itself."""
    result = os.environ.get("SERVICE_RESULT", "success")
    if result != "success" and trouble not in marks.troubles(here.state):
        marks.put(here.state, trouble, f"its unit ended with {result} {os.environ.get('EXIT_STATUS', '')}")


def expiry_ms(here: Installation) -> tuple[float, list[str]]:
    """Also returns what to tell the operator.  Nothing expires while the settings cannot be understood."""
    try:
        return (time.time() - max(1, int(here.sure_setting("backup_keep_days", "14"))) * 86400) * 1000, []
    except Refused as mistake:
        return 0, [f"No old backup is deleted until the settings can be read: {mistake}"]


def delete_old(here: Installation) -> list[str]:
    """Returns what to tell the operator."""
    known = [catalog.read(file) for file in catalog.files_in(here.backups(), here.name())]
    expiry, doubts = expiry_ms(here)
    backups = [catalog.reread(each) for each in known]
    held, lines = retention.held(backups), [f"{each.file.name}: {each.failure}" for each in backups if catalog.is_newly_failed(each)]
    for each in backups:
        if each.failure:
            catalog.record(each)
        if each.written_ms < expiry and each.file in held:
            lines.append(f"Kept {each.file.name} beyond backup_keep_days: {held[each.file]}.")
        elif each.written_ms < expiry:
            far_copy.note_deleted(here, each.file)
            each.file.unlink()
    for file in here.backups().glob(f"endorse-{here.name()}-*Z.age-proof"):
        if not file.with_suffix(".age").exists():
            file.unlink()
    return lines + doubts


def note_left_out(here: Installation) -> None:
    for name in FOLDER_SETTINGS:
        folder = Path(here.setting(name, here.own)).resolve()
        if not any(folder.is_relative_to(known) for known in (here.own, here.state, SHARE)):
            note(f"The backup leaves out {folder} ({name}). Keep a copy of it yourself.")


def pack_and_prove(here: Installation, work: Path, target: Path, recipients: list[str]) -> proof.Proof:
    """The operator's key may be elsewhere, so one more key opens the file.  It goes with the work folder."""
    work.mkdir()
    key, opened = work / "throwaway.key", work / "opened"
    call("age-keygen", "-o", key)
    recipients = [*recipients, f"--recipient={call('age-keygen', '-y', key)}"]
    try:
        size = archive.pack(here, work, target, recipients)
    except archive.Disturbed:
        size = archive.pack(here, work, target, recipients)
    erasures.keep(here, target.parent)
    opened.mkdir()
    try:
        archive.refuse_without_room(here.state, size)
        proved = proof.prove(here, target, key, opened)
    except (Refused, OSError, ValueError) as error:
        catalog.record(dataclasses.replace(catalog.unchecked(target), failure=str(error)))
        raise Refused(f"The new backup failed its check. {error}\nIt is kept as {target}, and no older one was deleted.") from None
    catalog.record(proved.backup)
    return proved


def review(here: Installation) -> None:
    """After a failure, whose own words must not be lost to another."""
    with contextlib.suppress(Refused, OSError, ValueError):
        standing.review(here)


def megabytes(size: int) -> str:
    return f"{max(size / 1e6, 0.1):.1f} MB"


def watch_folder(here: Installation, is_new: bool) -> list[str]:
    """After a save.  What the folder had is remembered until some of it is back, so further saves do not hide the loss."""
    folder = here.backups()
    if not is_new and standing.are_gone(here, folder):
        marks.put(here.state, marks.GONE, str(folder))
        return [f"The earlier backups are gone from {folder}. Mount its disk, then save again. "
                "If you removed them on purpose, run `endorsectl backup save --new-folder`."]
    standing.mark_kept(here, folder)
    marks.clear(here.state, *[marks.COPIED] * is_new)
    return []


def save(here: Installation, file: Path | None, to: list[str], new_folder: bool) -> Result:
    here.refuse_if_absent()
    here.refuse_rehearsal()
    if file and file.exists() and not file.is_dir():
        raise Refused(f"{file.absolute()} exists already. Choose another name.")
    with marks.watched(here.state, marks.FAILED), contextlib.ExitStack() as stack:
        here.await_redis()  # first, because a start may need the lock of the work folder
        work = stack.enter_context(here.work_folder())
        archive.refuse_without_audit(here)
        if not file:
            here.backups().mkdir(mode=0o700, exist_ok=True)
        target = (file or here.backups()).absolute()
        if target.is_dir():
            target /= f"endorse-{here.name()}-{stamp()}.age"
        if not to:
            make_key(here)
        recipients = [f"--recipient={key}" for key in to] or [f"--recipients-file={here.own / archive.RECIPIENTS}"]
        backup, _, _, warnings = pack_and_prove(here, work / "first", target, recipients)
        if proof.was_overtaken(here, backup):
            shutil.rmtree(work / "first")
            backup, _, _, warnings = pack_and_prove(here, work / "second", target, recipients)
        standing.mark_newest(here, backup)
        marks.clear(here.state, marks.CHECK_FAILED)
        slow_pass.hear_backup(notes.Site(here.state, here.endorsectl), backup.damage())
        kept = [] if file else watch_folder(here, new_folder) + delete_old(here)
    note_left_out(here)
    lines = [f"Saved {target} ({megabytes(backup.size)}).", f"It was restored as a test, and has the data of {moment(backup.data_ms)}.",
             *catalog.say_lacks(backup.lacks), *warnings, *kept, "" if file else far_copy.follow(here)]
    return Result("\n".join(filter(None, lines)), catalog.values_of(backup))


def newest(here: Installation) -> Path:
    files = own_files(here) or sorted(here.backups().glob("endorse-*.age"), key=os.path.getmtime, reverse=True)
    if not files:
        if here.backups().is_dir():
            os.listdir(here.backups())  # unlike glob, this tells of a lack of rights
        raise Refused(f"No backup can be read in {here.backups()}. Name the file, or run `endorsectl backup save`.")
    return files[0]


def own_files(here: Installation) -> list[Path]:
    """None where there is no installation: a backup can be checked on any machine."""
    with contextlib.suppress(OSError):
        return catalog.files_in(here.backups().resolve(), here.name())
    return []


def is_own(here: Installation, file: Path, unpacked: Path) -> bool:
    with contextlib.suppress(OSError):
        return (file.match(f"endorse-{here.name()}-*") or (unpacked / "state/audit/key.public").exists()
                and (unpacked / "state/audit/key.public").read_text().startswith(here.name()))
    return False


def record_check(here: Installation, backup: catalog.Backup) -> None:
    if backup.file.resolve() in own_files(here) or catalog.proof_of(backup.file).exists():
        try:
            catalog.record(backup)
        except OSError as error:
            note(f"The result cannot be kept beside the backup: {error.strerror}.")


def check_list(here: Installation, file: Path, unpacked: Path) -> tuple[bool, list[str]]:
    """Whether the list beside a backup is free of open damage, and what to tell the operator."""
    copy = Installation(unpacked / "state")
    copy.config = Path(os.devnull)
    if not (copy.audit() / "key.public").exists() or not (listed := erasures.list_in(file.parent, copy)).exists():
        return True, ["No list of erasures is beside it. A restore on another machine needs that list."]
    if erasures.reading_of(listed).faults and file.resolve() in own_files(here):
        with contextlib.suppress(OSError):
            erasures.keep(here, file.parent)
    found = erasures.reading_of(listed)
    if not found.faults or not listed.stat().st_size and is_of_earlier_release(unpacked):
        return True, []
    return found.is_whole, [*erasures.say_faults({listed: found}),
                            "Where Endorse runs, run `endorsectl repair` and `endorsectl backup save`. Then copy the list again."]


def is_of_earlier_release(unpacked: Path) -> bool:
    """Of one whose lists had no checksums."""
    return "dated_by" not in json.loads((unpacked / "backup.json").read_bytes())


def check(here: Installation, file: Path | None, key: Path | None) -> Result:
    file = file or newest(here)
    if not file.is_file():
        raise Refused(f"There is no file {file}.")
    with tempfile.TemporaryDirectory(prefix="endorse-check-", dir=os.environ.get("TMPDIR", "/var/tmp")) as work:
        try:
            backup, saved_ms, lines, warnings = proof.prove(here, file, archive.key_of(here, key), Path(work))
        except (Refused, OSError, ValueError) as error:
            known = catalog.reread(catalog.read(file))
            is_changed = bool(known.proved_ms and known.failure)
            if isinstance(error, (PermissionError, newer_server.NewerData)) or isinstance(error, archive.WrongKey) and not is_changed:
                raise
            failure = known.failure if is_changed else str(error)
            if not known.is_proven():  # the same bytes passed before, so a lack of room or memory must not cost them their place
                record_check(here, dataclasses.replace(known, failure=failure))
            if is_own(here, file, Path(work)):
                standing.mark_failed(here, file, failure)
                review(here)
            raise Refused(f"{file}: {failure}\nUse another copy of it, or run `endorsectl backup save` for a new one. "
                          "`endorsectl backup list` shows which are proven.") from None
        is_list_good, of_list = check_list(here, file, Path(work))
        record_check(here, backup)
        if is_own(here, file, Path(work)):
            marks.put(here.state, marks.CHECKED, str(file))
            # That an older backup is good says nothing for the one that failed.
            if file.resolve() in own_files(here)[:1] or standing.is_marked_failed(here, file):
                marks.clear(here.state, marks.CHECK_FAILED)
            if file.resolve() in own_files(here)[:1] and backup.damage():
                standing.mark_lacks(here, backup)
            if file.resolve() in own_files(here)[:1]:
                review(here)
    is_good = is_list_good and not backup.damage()
    counted = f" (journal lines: {lines})" if lines else ""  # the audit lags a moment, so 0 does not mean an empty backup
    verdict = f"is good: Redis starts on it and agrees with its audit copy{counted}" if is_good else "can be restored, but is incomplete"
    if not is_list_good:
        verdict = "opens, but the list of erasures beside it is damaged"
    return Result("\n".join([f"The backup of {moment(backup.data_ms)} {verdict}.", *catalog.say_lacks(backup.lacks), *warnings, *of_list]),
                  catalog.values_of(backup) | {"good": is_good, "saved_ms": saved_ms, "lines": lines}, is_good)


def show_list(here: Installation, folder: Path | None) -> Result:
    shown = (folder or here.backups()).resolve()
    if shown.exists():
        os.listdir(shown)  # a folder that may not be read must not look empty
    standing.notice_damage(here)
    backups = [catalog.read(file) for file in catalog.files_in(shown)]
    # The slow pass may have been unable to write down beside the file what it found.
    backups = [catalog.reread(each) if standing.is_marked_failed(here, each.file) else each for each in backups]
    own, (expiry, _) = own_files(here), expiry_ms(here)
    held = retention.held([each for each in backups if each.file in own])
    lines = [f"Backups in {shown}, newest first:" if backups else f"There is no backup in {shown}. Run `endorsectl backup save`."]
    for each in backups:
        lines.append(f"{each.file.name}  {each.verdict():10} {megabytes(each.size):>10}" + f"  data of {moment(each.data_ms)}" * bool(each.data_ms))
        remarks = each.failure.splitlines()[:1] or catalog.say_lacks(tuple(sorted(each.damage())))
        if each.file in held and each.written_ms < expiry:
            remarks.append(f"Kept beyond backup_keep_days: {held[each.file]}.")
        lines += [f"  {remark}" for remark in remarks]
    if any(each.failure for each in backups):
        lines.append("If you put a good copy in the place of a failed one, run `endorsectl backup check FILE`.")
    copied = here.state / marks.COPIED
    copied_ms = int(copied.stat().st_mtime * 1000) if not folder and copied.exists() else 0
    if backups and not folder:
        lines.append(f"Last copied off this machine: {moment(copied_ms)}." if copied_ms else
                     f"Endorse has not copied them off this machine ({far_copy.SETTING}).")
    return Result("\n".join(lines), {"backups": [catalog.values_of(each) | {"held": held.get(each.file, "")} for each in backups],
                                     "copied_ms": copied_ms})


def rehearse(here: Installation) -> None:
    with here.work_folder() as work:
        archive.copy(here, work)
        with trial.started(work / "state", here.endorsectl) as copy:
            copy.prove()
            damaged = sorted({each.path for each in copy.lacks() if not each.is_given_up})
            records = copy.damaged_records()
    if records:
        looks = [f"  endorsectl {'exam ' * (kind == 'paper')}show {name}" for kind, name in (each.split("/", 1) for each in records)]
        raise Refused("\n".join([f"These records are damaged, and only the release that wrote them can repair them: {', '.join(records)}.",
                                 "Start that release again. Have it look at each, whatever that prints, and then repair them:",
                                 *looks, "  endorsectl dead repair --all", 'If one is left, see "Upgrade" in the manual.']))
    note(f"The data can be used, but {damaged[0]} is damaged. Run `endorsectl repair`." if damaged else "The data is good.")


@contextlib.contextmanager
def with_next_step(here: Installation, file: Path, key: Path | None) -> Iterator[None]:
    """Around the steps of a restore that fail if the backup is bad."""
    try:
        yield
    except newer_server.NewerData as error:
        raise Refused(f"{error}\nNothing was restored. With that server, run this again.") from None
    except Refused as error:
        if not file.is_file():
            raise Refused(f"{error} `endorsectl backup list` shows the backups.") from None
        known = catalog.reread(catalog.read(file))
        if isinstance(error, archive.WrongKey) and not (known.proved_ms and known.failure):
            raise
        if known.is_proven():
            raise Refused(f"{error}\nNothing was restored. The file is as it was when it passed its check, so see whether this "
                          "machine has enough room and memory, and try again.") from None
        standing.notice_damage(here, file)
        review(here)
        others = catalog.files_in(file.parent, file.name.split("-")[1]) if file.match("endorse-*-*Z.age") else []
        # A newer one without a proof may be what led the operator to this one.
        others = [each for each in {other.resolve() for other in others + own_files(here)} - {file.resolve()}
                  if each.name < file.name or catalog.read(each).proved_ms]
        advice = standing.way_back(notes.Site(here.state), sorted(others, key=lambda each: each.name, reverse=True), key)
        raise Refused(f"{error}\nNothing was restored.\n{advice}") from None


def settle_backups(here: Installation, backup: catalog.Backup) -> list[str]:
    """After a restore, which has succeeded whatever happens here.  Returns what to tell the operator."""
    lines = []
    try:
        standing.mark_newest(here, backup)
        if backup.proved_ms and backup.file in own_files(here):
            record_check(here, backup)
            marks.clear(here.state, *[marks.CHECK_FAILED] * standing.is_marked_failed(here, backup.file))
        standing.review(here, backup)
        if marks.GONE in marks.troubles(here.state) or far_copy.is_set_up(here) and far_copy.is_other_folder(here):
            lines.append(f"{here.backups()} is not the folder that had the earlier backups. Mount its disk, or after the start run "
                         "`endorsectl backup save --new-folder`.")
        elif marks.troubles(here.state):
            lines.append("The backups still need attention. After the start, `endorsectl status` says what to do.")
        elif not own_files(here):
            lines.append(f"{here.backups()} has no backup of this data. After the start, run `endorsectl backup save`.")
    except (Refused, OSError, ValueError) as error:
        lines.append(f"The folder of the backups could not be checked: {error}")
    return lines


def go_back(here: Installation, file: Path, key: Path | None, force: bool, keep_settings: bool, audit: list[Path],
            incomplete_list: bool, settings: Path | None, is_rehearsal: bool) -> Result:
    if settings and (keep_settings or not (settings / "endorse.conf").is_file()):
        raise Refused("--settings takes a folder with endorse.conf and own/, and cannot be combined with --keep-settings.")
    if is_rehearsal := is_rehearsal or rehearsal.ask():
        rehearsal.refuse_used_folder(here)
    here.state.mkdir(mode=0o711, parents=True, exist_ok=True)
    from . import lost, restore  # They load the client of Redis, which would double the start of every other command.

    restore.refuse_other_folder(here)
    if here.is_member():
        raise Refused("This machine is one of several, and the others would undo the restore. First run: endorsectl machines leave")
    aside = here.state / "replaced" / stamp()
    was_empty = not here.is_service and {path.name for path in here.state.iterdir()} <= set(archive.STAYING) - {"own"}
    with here.kept_stopped(), here.work_folder() as work:
        with contextlib.ExitStack() as running:
            with with_next_step(here, file, key):
                saved_ms = archive.unpack(file, archive.key_of(here, key), work)
                proof.mend_secrets(work, here.state)
                copy = running.enter_context(trial.started(work / "state", here.endorsectl))
                data_ms, lacks = copy.data_ms(), copy.lacks()
                if not force:
                    copy.prove()
            backup = dataclasses.replace(catalog.unchecked(file.resolve()), sha256=catalog.digest_of(file), data_ms=data_ms, lacks=lacks,
                                         proved_ms=0 if force else int(time.time() * 1000))
            backup = catalog.with_known_lacks(backup)
            if lost.is_copy_of(here.audit(), copy) or not (here.audit() / "key.public").exists():
                standing.carry_over(here, copy.state)
            newer = restore.find_newer(here, copy, file, audit)
            is_known, of_list = erasures.vouch(newer.lists, erasures.marks(copy.audit() / "erasures"), is_of_earlier_release(work), incomplete_list)
            entries = erasures.marks(*newer.lists)
            of_settings = restore.choose_settings(here, work, keep_settings, settings)
            if is_rehearsal:
                rehearsal.mark(copy)
            with restore.restored_settings(here, work, aside, not (keep_settings or settings)):
                done = restore.announce(here, copy, data_ms, newer)
        restore.exchange(here, work / "state", aside)
        before = notes.Site(aside / "state")
        notes.tell_history(notes.Site(here.state), "restore", since_ms=data_ms, earlier=[] if before.is_rehearsal() else notes.losses(before))
        of_backups = []
        if not is_rehearsal:
            restore.keep_lists(here, entries)
            of_backups = settle_backups(here, backup)
        call("sync", "--file-system", here.state)
    lines = [f"Restored the backup of {moment(data_ms)}. Portals will be told to send their later events again.",
             of_list, f"Later erasures that were repeated: {done.erased}.",
             *done.lines, *catalog.say_lacks(lacks), *of_settings, *of_backups]
    if key and key.resolve() != (here.own / archive.KEY).resolve():
        lines.append("Your key was not copied here. Keep it, and name it with --key for `backup check`, `backup restore`, and `repair`.")
    if not was_empty and any(path.is_file() for path in aside.rglob("*")):
        lines += restore.say_replaced(notes.Site(here.state), aside, bool(lacks))
    else:
        shutil.rmtree(aside)
    if is_rehearsal:
        lines = rehearsal.report(here, data_ms, lines)
    else:
        lines += [rehearsal.WARNING, "Now run: systemctl start endorse" if here.is_service else "You can start Endorse now."]
    return Result("\n".join(lines), {"saved_ms": saved_ms, "erased": done.erased, "erasures_known": is_known, **done.values,
                                     "data_ms": data_ms, "lacks": [each._asdict() for each in lacks], "rehearsal": is_rehearsal})


def main() -> None:
    parser = Parser("backup")
    commands = parser.add_commands({"save": save, "check": check, "restore": go_back, "make-key": make_key, "rehearse": rehearse,
                                    "keep-erasures": keep_erasures, "list": show_list, "copy": far_copy.copy, "run-copy": far_copy.run,
                                    "unit-ended": unit_ended})
    commands["list"].add_argument("folder", type=Path, nargs="?")
    commands["copy"].add_argument("--new-folder", action="store_true")
    commands["unit-ended"].add_argument("trouble", choices=marks.TROUBLES)
    commands["save"].add_argument("file", type=Path, nargs="?")
    commands["save"].add_argument("--to", action="append", default=[])
    commands["save"].add_argument("--new-folder", action="store_true")
    commands["check"].add_argument("file", type=Path, nargs="?")
    commands["check"].add_argument("--key", type=Path)
    commands["restore"].add_argument("file", type=Path)
    commands["restore"].add_argument("--key", type=Path)
    commands["restore"].add_argument("--rehearsal", dest="is_rehearsal", action="store_true")
    commands["restore"].add_argument("--force", action="store_true")
    commands["restore"].add_argument("--keep-settings", action="store_true")
    commands["restore"].add_argument("--settings", type=Path)
    commands["restore"].add_argument("--audit", type=Path, action="append", default=[])
    commands["restore"].add_argument("--incomplete-list", action="store_true")
    parser.run()
