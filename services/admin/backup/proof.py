"""Proves a backup's file by opening it as a restore would."""
import dataclasses
import json
import time
from pathlib import Path
from typing import NamedTuple

from ..installation import Installation, Refused
from ..repair import damage, documents, small_files
from . import archive, catalog, trial


class Proof(NamedTuple):
    backup: catalog.Backup
    saved_ms: int
    lines: int
    warnings: list[str]


def mend_secrets(unpacked: Path, source: Path | None) -> None:
    """No program starts without its secrets, so this is the one kind of damage that a backup cannot merely lack.
    `source` is a state folder that may have the same secrets."""
    listed = json.loads((unpacked / "backup.json").read_bytes()).get("damaged", {})
    for path in sorted((unpacked / "state").glob(small_files.BUNDLE.pattern)):
        name, content = f"secrets/{path.name}", path.read_bytes()
        if damage.is_whole_secrets(content) and name not in listed:
            continue
        good = small_files.proved_secrets(name, None, content, None) or source and small_files.proved_secrets(name, None, content, source)
        if not good:
            raise Refused(f"Its {name} is damaged. If this machine's is too, run `endorsectl repair` first.")
        path.write_bytes(good)


def check_settings(copy: trial.Trial, unpacked: Path) -> list[str]:
    copy.config, copy.own = unpacked / "endorse.conf", unpacked / "own"
    try:
        copy.step("check")
    except Refused as error:
        return [f"Its settings or rules have a mistake, which a restore will ask you to fix: {str(error).replace(f'{unpacked}/', '')}"]
    return []


def prove(here: Installation, file: Path, key: Path, folder: Path) -> Proof:
    """Raises Refused unless the file can be restored."""
    found, digest = catalog.unchecked(file), catalog.digest_of(file)
    saved_ms = archive.unpack(file, key, folder)
    mend_secrets(folder, None)
    with trial.started(folder / "state", here.endorsectl) as copy:
        data_ms, lines = copy.data_ms(), copy.prove()
        backup = dataclasses.replace(found, sha256=digest, data_ms=data_ms, lacks=copy.lacks(), proved_ms=int(time.time() * 1000))
        return Proof(catalog.with_known_lacks(backup), saved_ms, lines, check_settings(copy, folder))


def was_overtaken(here: Installation, backup: catalog.Backup) -> bool:
    """Whether it lacks a document only because that was deleted during the save, or had yet to reach this machine."""
    missing = {each for each in backup.damage() if each.why == damage.MISSING and documents.shelf_of(each.path)}
    shelves = {documents.shelf_of(each.path) for each in missing}
    return bool(missing) and here.is_running() and not missing <= set(documents.check(here, here.state, shelves))
