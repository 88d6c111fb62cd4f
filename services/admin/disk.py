"""Writes files so that a crash leaves the old content or the new.  One writer at a time for each file."""
import os
from pathlib import Path


def sync_folder(folder: Path) -> None:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def write_part(path: Path, content: bytes, mode: int) -> Path:
    """A hidden file beside `path`, on disk and ready to take its place.  No link is followed."""
    part = path.with_name(f".{path.name}.part")
    part.unlink(missing_ok=True)
    with open(os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        os.fchmod(file.fileno(), mode)
        if os.geteuid() == 0:  # such as the audit's folder, which belongs to its program
            os.fchown(file.fileno(), path.parent.stat().st_uid, -1)
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    return part


def put(path: Path, text: str, mode: int = 0o600) -> bool:
    """All or nothing.  Returns whether the file changed."""
    if path.is_file() and path.read_text() == text:
        return False
    write_part(path, text.encode(), mode).rename(path)
    sync_folder(path.parent)
    return True
