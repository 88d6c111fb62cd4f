"""What a backup holds, in which order, and how it is packed and opened."""
import contextlib
import errno
import io
import json
import os
import shutil
import subprocess
import tarfile
import tempfile
import time
from pathlib import Path
from typing import IO, Iterator

from ..command_line import progress
from ..installation import Installation, Refused, call, redis_program
from ..repair import newer_server, small_files
from ..repair.notes import Site
from . import marks

LAYOUT = 1
KEY, RECIPIENTS = "backup.key", "backup.recipients"
# Of the state folder: these are neither copied nor replaced.
STAYING = ("backups", "backup-work", "replaced", "log", "lock", "lost+found", "own")
NOT_COPIED_PLAINLY = (*STAYING, "run", "installation.json", "audit", "redis", "machines", "damage", marks.KEPT, *marks.TROUBLES)
SECTOR = 4096
SPARE_BYTES = 64 << 20  # of the disk, which a backup leaves to the running service


class Disturbed(Refused):
    """The store went away, or lost old lines that the copied audit still expects there.  Another try will do."""


class WrongKey(Refused):
    """Says nothing about the backup."""


class PastBadSectors(io.FileIO):
    """Gives zeros for what the disk cannot read.  Only for files in which the proof finds that, and names it."""

    def read(self, size: int | None = -1) -> bytes:
        assert size is not None and size >= 0
        end = self.seek(size, os.SEEK_CUR)
        return b"".join(self.sector(at, min(SECTOR, end - at)) for at in range(end - size, end, SECTOR))

    def sector(self, at: int, size: int) -> bytes:
        try:
            return os.pread(self.fileno(), size, at)
        except OSError as error:
            if error.errno != errno.EIO:
                raise
            return bytes(size)


def add_one(tar: tarfile.TarFile, path: Path, name: str) -> None:
    if path.is_file() and (name.startswith("state/documents/") or Path(name).match("state/audit/*.log")):
        with PastBadSectors(path) as file:
            tar.addfile(tar.gettarinfo(arcname=name, fileobj=file), file)
    else:
        tar.add(path, name, recursive=False)


def add_text(tar: tarfile.TarFile, name: str, text: str) -> None:
    member = tarfile.TarInfo(name)
    member.size, member.mode = len(text.encode()), 0o600
    tar.addfile(member, io.BytesIO(text.encode()))


def add_tree(tar: tarfile.TarFile, path: Path, name: str) -> None:
    with contextlib.suppress(FileNotFoundError):  # such as an email that moves from tmp/ to new/
        if path.name != KEY:
            add_one(tar, path, name)
        for child in sorted(path.iterdir()) if path.is_dir() else ():
            add_tree(tar, child, f"{name}/{child.name}")


def add_audit(tar: tarfile.TarFile, folder: Path) -> dict[Path, int]:
    """Returns how much of each file was copied.  A file begun after the listing would stand behind an unfinished one."""
    copied = {}
    lists = [path for path in folder.glob("[!.]*") if path.suffix != ".log" and not path.name.startswith(("index.sqlite", "lock", "lost+found"))]
    for path in sorted(lists):  # first, because `reached` must not be ahead of the files
        add_tree(tar, path, f"state/audit/{path.name}")
    for path in sorted(folder.glob("*.log")):
        add_one(tar, path, f"state/audit/{path.name}")
        copied[path] = tar.getmembers()[-1].size
    return copied


def refuse_if_trimmed(folder: Path, copied: dict[Path, int]) -> None:
    mark = b"EA\x01T"  # begins a block that records a trim: services/audit/SPEC.md, "The files"
    for path in folder.glob("*.log"):
        with open(path, "rb") as file:
            file.seek(copied.get(path, 0))
            if mark in file.read():
                raise Disturbed("Old journal lines left Redis during the backup. Try again.")


def add_store(tar: tarfile.TarFile, source: Installation, work: Path) -> None:
    folder = "state/redis/appendonlydir"
    if not source.await_redis():
        newer_server.refuse(newer_server.snapshots_in(source.state))
        with source.kept_stopped():
            tar.add(source.state / "redis/appendonlydir", folder)
        return
    try:
        source.redis("--rdb", work / "snapshot")
    except Refused as error:
        raise Disturbed(f"Redis did not hand over its data: {str(error).splitlines()[-1]}") from None
    newer_server.refuse([work / "snapshot"])  # the server may have been replaced while it runs
    call(redis_program("check-rdb"), work / "snapshot")
    # With an append-only file, Redis ignores a dump.rdb and would start empty.
    tar.add(work / "snapshot", f"{folder}/appendonly.aof.1.base.rdb")
    (work / "snapshot").unlink()
    add_text(tar, f"{folder}/appendonly.aof.manifest", "file appendonly.aof.1.base.rdb seq 1 type b\n")


def dated_by(source: Installation) -> str:
    """What tells the time of the data: the saving itself, the programs' newest heartbeat, or the machines' last beat.
    A machine that is stopped or cut off saves data that is older than the file."""
    if source.is_member():
        return "machines" if json.loads((source.state / "machines/members.json").read_bytes()).get("must_confirm") else "programs"
    return "saving" if source.await_redis() else "programs"


def damaged_small_files(source: Installation) -> dict[str, str]:
    """Only the installation has their checksums, so the backup takes the finding along."""
    return {each.path: each.why for each in small_files.check(Site(source.state, source.endorsectl))
            if not each.path.startswith(("machines/", "installation.json", f"own/{KEY}"))}


def write(source: Installation, work: Path, out: IO[bytes]) -> int:
    """Returns the size before compression."""
    progress("Copying the data ...")
    with tarfile.open(fileobj=out, mode="w|", dereference=True) as tar:
        add_text(tar, "backup.json", json.dumps({"layout": LAYOUT, "saved_ms": int(time.time() * 1000), "dated_by": dated_by(source),
                                                 "damaged": damaged_small_files(source)}))
        copied = add_audit(tar, source.audit())  # first, because a store that is older than its audit copy raises alarms
        add_store(tar, source, work)
        refuse_if_trimmed(source.audit(), copied)
        elsewhere = (source.audit().resolve(), source.backups().resolve())
        for path in sorted(source.state.iterdir()):
            if path.name not in NOT_COPIED_PLAINLY and path not in elsewhere and not path.suffix.startswith(".age"):
                add_tree(tar, path, f"state/{path.name}")
        add_tree(tar, source.own, "own")
        tar.add(source.config, "endorse.conf")
        return sum(member.size + SECTOR for member in tar.getmembers())


@contextlib.contextmanager
def pipe_to(script: str, *arguments: str | Path) -> Iterator[IO[bytes]]:
    with subprocess.Popen(["bash", "-o", "pipefail", "-c", script, "backup", *arguments], bufsize=0, stdin=subprocess.PIPE,
                          stderr=(errors := tempfile.TemporaryFile())) as process:
        assert process.stdin
        with contextlib.suppress(BrokenPipeError):  # the exit code tells
            yield process.stdin
    with errors:
        errors.seek(0)
        if process.returncode:
            raise Refused(" ".join(["The backup could not be written.", *errors.read().decode(errors="replace").splitlines()[:1]]))


def pack(source: Installation, work: Path, file: Path, recipients: list[str]) -> int:
    """The file appears only when it is whole and on disk.  Returns the room that it takes to unpack."""
    partial = file.with_name(f".{source.name()}.age-partial")
    partial.unlink(missing_ok=True)
    partial.touch(mode=0o600, exist_ok=False)
    try:
        with pipe_to('gzip --fast | age "${@:2}" >"$1"', partial, *recipients) as out:
            size = write(source, work, out)
        call("sync", partial)
        os.rename(partial, file)
        call("sync", file.parent)
        return size
    finally:
        partial.unlink(missing_ok=True)


def copy(source: Installation, work: Path) -> None:
    """Leaves in `work` what packing and unpacking would."""
    with pipe_to('tar -x --no-same-owner -C "$1"', work) as out:
        write(source, work, out)


def refuse_without_room(folder: Path, size: int) -> None:
    if shutil.disk_usage(folder).free < size + SPARE_BYTES:
        raise Refused(f"The check needs {(size + SPARE_BYTES) / 1e6:.0f} MB free in {folder}.")


def refuse_without_audit(here: Installation) -> None:
    """Its key gives the backups their name."""
    if not (key := here.audit() / "key.public").exists():
        raise Refused(f"{key if key.parent.exists() else key.parent} is missing. Mount its disk, or run `endorsectl repair`. Then try again.")


def key_of(here: Installation, key: Path | None) -> Path:
    key = key or here.own / KEY
    if not key.exists():
        raise WrongKey(f"There is no key {key}. Name the key that you kept with --key.")
    return key


def extract(file: Path, key: Path, folder: Path, *options: str) -> None:
    if not file.is_file():
        raise Refused(f"There is no file {file}.")
    try:
        call("bash", "-o", "pipefail", "-c", 'age --decrypt --identity "$2" <"$1" | LC_ALL=C tar -xpz --no-same-owner -C "$3" "${@:4}"',
             "backup", file, key, folder, *options)
    except Refused as error:
        causes = [line for line in str(error).splitlines() if line and not line.endswith(("Not found in archive", "previous errors"))]
        if any("no identity matched" in cause or "age: error: reading" in cause for cause in causes):
            raise WrongKey(f"The key {key} does not open this backup. Name the key that you kept with --key.") from None
        if causes:
            raise Refused(f"Cannot unpack {file}. It is damaged or no backup, or the disk is full. ({causes[0]})") from None


def unpack_files(file: Path, key: Path, folder: Path, names: list[str]) -> None:
    """Puts these files, folders, or patterns of the state folder into `folder`, as far as the backup has them.  Of a
    damaged backup, what comes before the damage stays there."""
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    with tempfile.NamedTemporaryFile("w") as listed:
        listed.writelines(f"state/{name}\n" for name in names)
        listed.flush()
        if names:
            extract(file, key, folder, "--strip-components=1", "--wildcards", f"--files-from={listed.name}")


def unpack(file: Path, key: Path, folder: Path) -> int:
    """Returns when the backup was begun, in milliseconds."""
    progress("Unpacking the backup ...")
    extract(file, key, folder)
    described = json.loads((folder / "backup.json").read_bytes())
    if described["layout"] > LAYOUT:
        raise Refused("A later release of Endorse made this backup. Install that release first.")
    return int(described["saved_ms"])
