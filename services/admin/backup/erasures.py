"""The list of erasures: a person's "ID", "ID/association" for an erasure at one, or a staff account's "ID/time".  It is kept
beside the backups, because it must be newer than they are.  SPEC 3."""
import os
import re
import tempfile
from pathlib import Path

from ..installation import Installation

COMPLETED = "endorse.person.key.destroyed.v1"  # the type of the journal line that puts someone on the list
OF_ACCOUNT = "endorse.staff.account.acted.v1"  # one of these puts a staff account on it; a needless repeat changes nothing


def read(*files: Path) -> set[str]:
    return {person for file in files if file.exists() for person in re.findall(r"<([^<>\s]+)>", file.read_text())}


def list_in(folder: Path, installation: Installation) -> Path:
    return folder / f"endorse-{installation.name()}-erasures.txt"


def keep(source: Installation, folder: Path) -> None:
    """A backup and the unit may do this at once, which disk.put does not allow."""
    file, known = list_in(folder, source), source.audit() / "erasures"
    while not file.exists() or not read(known) <= read(file):  # someone may be erased meanwhile
        with tempfile.NamedTemporaryFile("w", dir=folder, delete=False) as new:
            new.writelines(f"<{person}>\n" for person in sorted(read(file, known)))
            new.flush()
            os.fsync(new.fileno())
        os.rename(new.name, file)
