"""What is known of each backup in a folder, without its key.

The verdict of the proof and the backup's SHA-256 are in a JSON file beside the backup. A backup can decay later, so the
hash is compared again daily, and before a save deletes older backups."""
import contextlib
import dataclasses
import hashlib
import json
import os
from pathlib import Path

from ..repair.damage import Damage

LACKS_SHOWN = 20


@dataclasses.dataclass(frozen=True)
class Backup:
    file: Path
    written_ms: int
    size: int
    sha256: str = ""  # of the bytes that were proved
    data_ms: int = 0
    proved_ms: int = 0
    lacks: tuple[Damage, ...] = ()
    failure: str = ""

    def is_proven(self) -> bool:
        return bool(self.proved_ms) and not self.failure

    def damage(self) -> set[Damage]:
        """What a repair may still bring back."""
        return {each for each in self.lacks if not each.is_given_up}

    def verdict(self) -> str:
        return "failed" if self.failure else "unchecked" if not self.proved_ms else "incomplete" if self.damage() else "proven"


def files_in(folder: Path, name: str = "*") -> list[Path]:
    """Newest first, by the time in the name, which a copy cannot lose."""
    return sorted(folder.glob(f"endorse-{name}-*Z.age"), key=lambda file: file.name.rpartition("-")[2], reverse=True)


def proof_of(file: Path) -> Path:
    return file.with_name(f"{file.name}-proof")


def digest_of(file: Path) -> str:
    with open(file, "rb") as opened:
        with contextlib.suppress(OSError):  # so that the disk is read, not the memory
            os.posix_fadvise(opened.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
        return hashlib.file_digest(opened, "sha256").hexdigest()


def unchecked(file: Path) -> Backup:
    status = file.stat()
    return Backup(file, int(status.st_mtime * 1000), status.st_size)


def reread(backup: Backup) -> Backup:
    """Fails a proven backup whose bytes have changed."""
    try:
        if not backup.is_proven() or digest_of(backup.file) == backup.sha256:
            return backup
        return dataclasses.replace(backup, failure="The file was damaged after it was proved.")
    except OSError as error:
        return dataclasses.replace(backup, failure=f"The file cannot be read: {error.strerror}.")


def read(file: Path) -> Backup:
    """A proof that is lost or unreadable proves nothing."""
    found = unchecked(file)
    try:
        told = json.loads(proof_of(file).read_bytes())
        backup = Backup(file, found.written_ms, found.size, told["sha256"], int(told["data_ms"]), int(told["proved_ms"]),
                        tuple(Damage(each["path"], each["why"], each["is_given_up"]) for each in told["lacks"]), told["failure"])
        return backup if (told["written_ms"], told["bytes"]) == (found.written_ms, found.size) else reread(backup)
    except (OSError, ValueError, KeyError, TypeError):
        return found


def is_newly_failed(backup: Backup) -> bool:
    """Whether its proof does not say so yet."""
    with contextlib.suppress(OSError, ValueError, KeyError, TypeError):
        return bool(backup.failure) and backup.file.exists() and not json.loads(proof_of(backup.file).read_bytes())["failure"]
    return False


def reopened(backup: Backup, paths: set[str]) -> Backup:
    """These were given up when it was saved, but have been found since."""
    return dataclasses.replace(backup, lacks=tuple(each._replace(is_given_up=False) if each.path in paths else each for each in backup.lacks))


def with_known_lacks(backup: Backup) -> Backup:
    """For a new proof, since the file itself cannot know what was found after it."""
    known = read(backup.file)
    return reopened(backup, {each.path for each in known.damage() - backup.damage()}) if known.sha256 == backup.sha256 else backup


def values_of(backup: Backup) -> dict[str, object]:
    return {"file": str(backup.file), "bytes": backup.size, "state": backup.verdict(), "written_ms": backup.written_ms,
            "data_ms": backup.data_ms, "proved_ms": backup.proved_ms, "sha256": backup.sha256,
            "lacks": [each._asdict() for each in backup.lacks], "failure": backup.failure}


def record(backup: Backup) -> None:
    with open(proof_of(backup.file), "w", encoding="utf-8") as file:
        file.write(json.dumps(values_of(backup)) + "\n")
        file.flush()
        os.fsync(file.fileno())


def say_lacks(lacks: tuple[Damage, ...]) -> list[str]:
    if not lacks:
        return []
    first_of_file = {(each.is_given_up, each.path): each for each in reversed(lacks)}
    ordered = [first_of_file[key] for key in sorted(first_of_file)][:LACKS_SHOWN]
    lines = ["The backup lacks what was already damaged or missing when it was saved:",
             *(f"  {each.path}: {each.why}{' (given up)' * each.is_given_up}" for each in ordered)]
    if len(lacks) > len(ordered):
        lines.append(f"  and {len(lacks) - len(ordered)} more, which --json lists")
    if not ordered[0].is_given_up:
        lines.append("`endorsectl repair` takes these from another machine or an older backup.")
    return lines
