"""Documents, as the store lists them.  endorse-shelves opens each file with its key."""
import json
from pathlib import Path
from typing import Iterable, NamedTuple

from ..installation import Installation, Refused, call
from . import notes
from .damage import CHANGED, DOCUMENT_MARK, HEAD, LOST_DOCUMENTS, MISSING, Damage, digest, is_whole_document, lost_documents, path_of_document, read
from .notes import Site

BAD_CHECKSUM = "damaged, but still opens"
AT_ONCE = 50  # shelves
NEEDED = ("secrets/admin.secrets", "secrets/intake.secrets")  # to ask the store


class Document(NamedTuple):
    name: str
    association: str
    person: str
    application: str
    size: int
    is_removed: bool
    is_whole: bool


def shelf_of(path: str) -> str:
    """Empty for what is no document."""
    return path[len("documents/a/"):][:32] if path.startswith("documents/") else ""


def shelves(store: Installation) -> list[str]:
    found, cursor = set[str](), ""
    while cursor != "0":
        cursor, *keys = store.redis("SCAN", cursor or "0", "MATCH", "{intake:*}:a:documents:*", "COUNT", "10000").split()
        found.update(key[-32:] for key in keys)
    return sorted(found)


def ask(store: Installation, verb: str, wanted: Iterable[str], state: Path) -> list[list[Document] | None]:
    """None stands for a shelf whose record is damaged.  Intake parks that, and `dead repair` mends it."""
    lines = "".join(f"{verb} {shelf}\n" for shelf in wanted)
    said = lines and call(store.endorsectl.with_name("endorse-shelves"), "--state-dir", state, "--redis-socket", store.run / "redis.sock",
                          "--secrets-file", store.state / "secrets/intake.secrets", input=lines, env={})
    return [rows and [Document(**row) for row in rows] for rows in map(json.loads, said.splitlines())]


def rows(store: Installation, verb: str, wanted: Iterable[str], state: Path) -> list[Document]:
    return [each for shelf in ask(store, verb, wanted, state) for each in shelf or ()]


def listed(store: Installation, wanted: Iterable[str]) -> set[str]:
    """The names of the files that these shelves must have."""
    answers = ask(store, "list", wanted, store.state)
    if None in answers:
        raise Refused("A list of documents in Redis cannot be read.")
    return {each.name for shelf in answers for each in shelf or ()}


def fault(document: Document, state: Path) -> str:
    content = read(state / path_of_document(document.name), follows=False)
    return MISSING if content is None else CHANGED if not document.is_whole else "" if is_whole_document(content) else BAD_CHECKSUM


def check(store: Installation, state: Path, wanted: Iterable[str] | None = None) -> list[Damage]:
    """A fault counts only if a second look finds the same, because a file may be deleted or uploaded again during one."""
    def faults(among: Iterable[str]) -> set[tuple[str, str]]:
        return {(each.name, why) for each in rows(store, "open", among, state) if (why := fault(each, state))}

    doubtful = faults(shelves(store) if wanted is None else wanted)
    lost = lost_documents(state) if doubtful else set()
    return [Damage(path_of_document(name), why, why == MISSING and name in lost)
            for name, why in sorted(doubtful & faults(sorted({name[:32] for name, _ in doubtful})))]


def make_folders(here: Site) -> None:
    for digit in "0123456789abcdef":
        here.make_folder(f"documents/{digit}")


def mend(here: Site, store: Installation, paths: set[str], source: Path) -> set[str]:
    """Returns the paths that it has mended."""
    wanted = {shelf_of(path) for path in paths if (source / path).exists()}
    mended = {path for each in rows(store, "open", wanted, source) if (path := path_of_document(each.name)) in paths and not fault(each, source)}
    for path in mended:
        here.replace(path, (source / path).read_bytes(), 0o640)
    for path in mended - {path_of_document(each.name) for each in rows(store, "list", wanted, source)}:  # erased meanwhile
        here.path(path).unlink(missing_ok=True)
    return mended


def mend_head(here: Site, path: str, folder: Path) -> None:
    """Offers the file with a new head in `folder`.  If it opens, only the head was hit."""
    stream = (here.read(path) or b"")[HEAD:]
    (folder / path).parent.mkdir(parents=True, exist_ok=True)
    (folder / path).write_bytes(DOCUMENT_MARK + bytes.fromhex(digest(stream)) + stream)


def keep_lost(here: Site, store: Installation, more: Iterable[str] = ()) -> None:
    """The list from which Today tells coordinators.  What was deleted, erased, or put back leaves it."""
    names = lost_documents(here.state) | {Path(path).name for path in more}
    if names and not here.stands_by():
        lost = [each._asdict() for each in rows(store, "list", sorted({name[:32] for name in names}), here.state)
                if each.name in names and not here.path(path_of_document(each.name)).exists()]
        notes.keep(here, LOST_DOCUMENTS, json.dumps(lost).encode(), 0o640)


def give_up(here: Site, store: Installation, paths: set[str]) -> None:
    for path in paths:
        here.set_aside(path)
        here.path(path).unlink(missing_ok=True)
    keep_lost(here, store, paths)
