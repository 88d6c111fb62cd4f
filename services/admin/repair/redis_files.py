"""Redis's files: a snapshot with its own checksum, a log without one, and the manifest that lists them."""
import concurrent.futures
import hashlib
import mmap
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from pathlib import Path

from ..disk import sync_folder
from ..installation import Installation, Refused, call, redis_program
from . import newer_server, notes
from .damage import CHANGED, MISSING, Damage
from .notes import Site

FOLDER = "redis/appendonlydir"
MANIFEST = f"{FOLDER}/appendonly.aof.manifest"
COMPLAINT = re.compile("append only file|append log file|RDB|AOF (file|manifest)")  # in the log of a Redis that does not start
COMMIT_END = re.compile(rb"\$4\r\n(EXEC|exec)\r\n")
COMMAND = re.compile(rb"\*\d+\r\n\$\d+\r\n[A-Za-z]+\r\n")
LINE = re.compile(r"file (appendonly\.aof\.(\d+)\.(?:base\.(?:rdb|aof)(?= seq \d+ type [bh])|incr\.aof(?= seq \d+ type [ih])))"
                  r" seq \2 type (.)(?: \w+ \d+)*\n")


def files(here: Site, part: str = "*") -> list[Path]:
    return sorted(here.path(FOLDER).glob(f"appendonly.aof.[0-9]*.{part}.???"), key=number_of)


def number_of(path: Path) -> int:
    return int(path.name.split(".")[2])


def listed(here: Site, manifest: str) -> list[Path] | None:
    """None if Redis would refuse the manifest, or would start without a part of the data and say nothing."""
    paths = [here.path(FOLDER) / line[1] for line in LINE.finditer(manifest) if line[3] != "h"]
    logs = [number_of(path) for path in paths if ".incr." in path.name]
    lacks_log = any(path.stat().st_size for path in files(here, "incr") if not logs or number_of(path) == logs[-1] + 1)
    return None if LINE.sub("", manifest) or not paths or lacks_log or len(paths) == len(logs) and files(here, "base") else paths


def run_check(path: Path, *options: str) -> subprocess.CompletedProcess[bytes]:
    """A log gets a manifest of its own, because the tool takes a log for one if any of its lines begins with "file"."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "log").symlink_to(path)
        Path(folder, "manifest").write_text("file log seq 1 type i\n")
        return subprocess.run([redis_program(f"check-{path.suffix[1:]}"), *options,
                               Path(folder, "manifest") if path.suffix == ".aof" else path], input=b"y\n", capture_output=True, check=False)


def is_sound(path: Path) -> bool:
    """A log may end within a commit, after a power cut or while Redis writes.  A command behind the fault is damage."""
    size = path.stat().st_size
    try:
        done = run_check(path)
    except OSError:  # a full disk must not pass for damage; the checksum and Redis's own loading still judge the file
        return True
    if not done.returncode or not (good := re.search(rb"ok_up_to=(\d+)", done.stdout)):
        return done.returncode in (0, -signal.SIGKILL) or path.suffix == ".aof"  # no verdict
    fault = int(place[1], 16) if (place := re.search(rb"0x *([0-9a-f]+): ", done.stdout)) else int(good[1])
    with open(path, "rb") as file, mmap.mmap(file.fileno(), size, prot=mmap.PROT_READ) as log:
        return not COMMIT_END.search(log, int(good[1])) and not COMMAND.search(log, fault + 1)


def grown(path: Path, known: list[object] | None) -> list[object] | None:
    """Its length and checksum, or None unless it begins as it did.  The inode tells a new file of the same name."""
    with open(path, "rb") as file:
        status, running = os.fstat(file.fileno()), hashlib.sha256()
        os.fsync(file.fileno())  # so that no power cut takes back what is counted here
        _, size, checksum = known if known and known[0] == status.st_ino else (0, 0, running.hexdigest())
        assert isinstance(size, int)
        for end in (size, status.st_size):
            while piece := file.read(max(0, min(1 << 20, end - file.tell()))):
                running.update(piece)
            if end == size and running.hexdigest() != checksum:
                return None
        return [status.st_ino, file.tell(), running.hexdigest()]


def judge(path: Path, known: list[object] | None, takes_notes: bool) -> tuple[list[object] | None, str]:
    """Returns what to remember of a file, and its damage or ""."""
    try:
        if not known and not takes_notes:  # there is nothing to compare a checksum with, now or later
            return None, "" if is_sound(path) else CHANGED
        now = grown(path, known)
        return now, "" if now and (now == known or is_sound(path)) else CHANGED
    except PermissionError:
        raise
    except OSError:
        return None, CHANGED if path.exists() else MISSING


def check_server(here: Site) -> list[Damage]:
    found = newer_server.mismatch(newer_server.snapshots_in(here.state))
    return [Damage(notes.NEWER, found)] if found else []


def check(here: Site, takes_notes: bool = True) -> list[Damage]:
    if newer := check_server(here):  # the tools of an older server cannot judge these files
        return newer
    manifest, before = here.read(MANIFEST), notes.recall(here, "redis")
    paths = listed(here, (manifest or b"").decode("latin-1"))
    damages = [Damage(MANIFEST, MISSING if manifest is None else CHANGED)] if not paths and (manifest or files(here)) else []
    known = {}
    with concurrent.futures.ThreadPoolExecutor() as pool:  # a start waits for this
        verdicts = list(pool.map(lambda path: judge(path, before.get(path.name), takes_notes), paths or ()))
    for path, (now, why) in zip(paths or (), verdicts):
        known[path.name] = before.get(path.name) if why else now
        damages += [Damage(f"{FOLDER}/{path.name}", why)] if why else []
    if here.read(MANIFEST) != manifest:  # a rewrite came in between
        return check(here, takes_notes)
    if takes_notes and paths:
        with notes.changing(here, "redis") as note:
            note.clear()
            note.update(known)
    return damages


def await_rewrite(here: Installation) -> bool:
    while re.search("aof_rewrite_(in_progress|scheduled):1", info := here.redis("INFO", "persistence")):
        time.sleep(0.1)
    return "aof_last_bgrewrite_status:ok" in info


def rewrite(here: Installation) -> None:
    """A running Redis has all of the data in memory.  Its old files are not set aside: they hold keys that an erasure destroys."""
    await_rewrite(here)
    here.redis("BGREWRITEAOF")
    if not await_rewrite(here):
        raise Refused("Redis could not write its files. Its log says why.")


def write_manifest(here: Site) -> None:
    lines = [f"file {path.name} seq {number_of(path)} type {part[0]}\n" for part in ("base", "incr") for path in files(here, part)]
    here.replace(MANIFEST, "".join(lines).encode(), 0o600)


def mend_manifest(here: Site) -> None:
    """Only where the files leave no doubt."""
    if len(files(here, "base")) == len(files(here, "incr")) == 1:
        write_manifest(here)


def cut(here: Site, keeps_snapshot: bool, keeps_log: bool) -> None:
    """Leaves what Redis can still read, which may be nothing.  The audit then raises an alarm for each journal that is short."""
    here.make_folder(FOLDER)
    kept = files(here, "base")[-1:] * keeps_snapshot
    for path in files(here, "incr") * (keeps_log and len(kept)):
        kept.append(path)
        if not is_sound(path):
            run_check(path, "--fix")
            break
    for path in set(files(here)) - set(kept):
        path.unlink()
    if not files(here, "incr"):
        here.write(f"{FOLDER}/appendonly.aof.1.incr.aof", b"", 0o600)
    write_manifest(here)


def replace(here: Site, source: Path) -> None:
    """With those of another state folder.  They arrive all at once, so that no start finds a part of them."""
    new = here.path(f"{FOLDER}.new")
    shutil.rmtree(new, ignore_errors=True)
    here.make_folder(f"{FOLDER}.new")
    for path in (source / FOLDER).iterdir():
        shutil.copy(path, new)
    call("sync", "--file-system", new)
    if here.path(FOLDER).exists():
        here.path(FOLDER).rename(here.place_aside(FOLDER))
    new.rename(here.path(FOLDER))
    sync_folder(new.parent)
    with notes.changing(here, "redis") as note:
        note.clear()
