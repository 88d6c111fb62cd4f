"""What a backup holds, in which order, and how it is packed and opened.  SPEC 1."""
import contextlib
import io
import json
import os
import subprocess
import tarfile
import time
from pathlib import Path
from typing import IO, Iterator

from ..installation import Installation, Refused, call

LAYOUT = 1
KEY, RECIPIENTS = "backup.key", "backup.recipients"
# Of the state folder: these are neither copied nor replaced.
STAYING = ("backups", "backup-work", "replaced", "log", "lock", "lost+found", "own")
NOT_COPIED_PLAINLY = (*STAYING, "run", "installation.json", "audit", "redis", "machines")


class Trimmed(Refused):
    """The store lost old lines that the copied audit still expects there.  Another try will do."""


def add_text(tar: tarfile.TarFile, name: str, text: str) -> None:
    member = tarfile.TarInfo(name)
    member.size, member.mode = len(text.encode()), 0o600
    tar.addfile(member, io.BytesIO(text.encode()))


def add_tree(tar: tarfile.TarFile, path: Path, name: str) -> None:
    with contextlib.suppress(FileNotFoundError):  # such as an email that moves from tmp/ to new/
        if path.name != KEY:
            tar.add(path, name, recursive=False)
        for child in sorted(path.iterdir()) if path.is_dir() else ():
            add_tree(tar, child, f"{name}/{child.name}")


def add_audit(tar: tarfile.TarFile, folder: Path) -> dict[Path, int]:
    """Returns how much of each file was copied.  A file begun after the listing would stand behind an unfinished one."""
    copied = {}
    for path in [*folder.glob("erasures"), folder / "key.public", *sorted(folder.glob("*.log"))]:
        tar.add(path, f"state/audit/{path.name}")
        copied[path] = tar.getmembers()[-1].size
    return copied


def refuse_if_trimmed(folder: Path, copied: dict[Path, int]) -> None:
    mark = b"EA\x01T"  # services/audit/SPEC.md 2.2
    for path in folder.glob("*.log"):
        with open(path, "rb") as file:
            file.seek(copied.get(path, 0))
            if mark in file.read():
                raise Trimmed("Old journal lines left Redis during the backup. Try again.")


def add_store(tar: tarfile.TarFile, source: Installation, work: Path) -> None:
    folder = "state/redis/appendonlydir"
    if not source.is_running():
        with source.kept_stopped():
            tar.add(source.state / "redis/appendonlydir", folder)
        return
    source.redis("--rdb", work / "snapshot")
    call("redis-check-rdb", work / "snapshot")
    # With an append-only file, Redis ignores a dump.rdb and would start empty.
    tar.add(work / "snapshot", f"{folder}/appendonly.aof.1.base.rdb")
    add_text(tar, f"{folder}/appendonly.aof.manifest", "file appendonly.aof.1.base.rdb seq 1 type b\n")


def write(source: Installation, work: Path, out: IO[bytes]) -> None:
    with tarfile.open(fileobj=out, mode="w|", dereference=True) as tar:
        add_text(tar, "backup.json", json.dumps({"layout": LAYOUT, "saved_ms": int(time.time() * 1000)}))
        copied = add_audit(tar, source.audit())
        add_store(tar, source, work)
        refuse_if_trimmed(source.audit(), copied)
        elsewhere = (source.audit().resolve(), source.backups().resolve())
        for path in sorted(source.state.iterdir()):
            if path.name not in NOT_COPIED_PLAINLY and path not in elsewhere and not path.suffix.startswith(".age"):
                add_tree(tar, path, f"state/{path.name}")
        add_tree(tar, source.own, "own")
        tar.add(source.config, "endorse.conf")


@contextlib.contextmanager
def pipe_to(script: str, *arguments: str | Path) -> Iterator[IO[bytes]]:
    with subprocess.Popen(["bash", "-o", "pipefail", "-c", script, "backup", *arguments], bufsize=0, stdin=subprocess.PIPE) as process:
        assert process.stdin
        with contextlib.suppress(BrokenPipeError):  # the exit code tells
            yield process.stdin
    if process.returncode:
        raise Refused("The backup could not be written. The lines above say why.")


def pack(source: Installation, work: Path, file: Path, recipients: list[str]) -> None:
    """The file appears only when it is whole and on disk."""
    partial = file.with_name(f".{source.name()}.age-partial")
    partial.unlink(missing_ok=True)
    partial.touch(mode=0o600, exist_ok=False)
    try:
        with pipe_to('gzip --fast | age "${@:2}" >"$1"', partial, *recipients) as out:
            write(source, work, out)
        call("sync", partial)
        os.rename(partial, file)
        call("sync", file.parent)
    finally:
        partial.unlink(missing_ok=True)


def copy(source: Installation, work: Path) -> None:
    """Leaves in `work` what packing and unpacking would."""
    with pipe_to('tar -x --no-same-owner -C "$1"', work) as out:
        write(source, work, out)


def unpack(file: Path, key: Path, folder: Path) -> int:
    """Returns when the backup was begun, in milliseconds."""
    try:
        call("bash", "-o", "pipefail", "-c", 'age --decrypt --identity "$2" <"$1" | tar -xpz --no-same-owner -C "$3"',
             "backup", file, key, folder)
    except Refused as error:
        cause = str(error).splitlines()[0]
        if "no identity matched" in cause:
            raise Refused(f"The key {key} does not open this backup. Name the key that you kept with --key.") from None
        raise Refused(f"Cannot unpack {file}. It is damaged or no backup, or the disk is full. ({cause})") from None
    described = json.loads((folder / "backup.json").read_bytes())
    if described["layout"] > LAYOUT:
        raise Refused("A later release of Endorse made this backup. Install that release first.")
    return int(described["saved_ms"])
