"""Secrets, keys, settings, and lists: each is compared with what it was at the last check."""
import contextlib
import fnmatch
import os
import re
from pathlib import Path
from typing import Iterator, NamedTuple

from ..backup import erasures, list_format
from ..installation import REHEARSAL
from . import notes
from .damage import CHANGED, GIVEN_SECRET, MISSING, SUM_LINE, Damage, digest, is_whole_secrets, read, secrets_digest, with_checksum
from .notes import Site

ERASURES, MEMBERS = "audit/erasures", "machines/members.json"
MOST_BYTES = 16 << 20
MOST_BYTES_GUESSED = 8192


class Kind(NamedTuple):
    pattern: str
    rewritten: bytes | None  # what Endorse may put in its place; None: people edit it, so anything
    may_go: bool = False
    is_secret: bool = False  # it gets no spare copy
    stops_start: bool = False


NEVER = rb"(?!)"
BUNDLE = Kind("secrets/*.secrets", None, is_secret=True, stops_start=True)
KINDS = (Kind("installation.json", NEVER), BUNDLE,
         Kind("secrets/pending-keys", rb"(\S+ \S+ \S+\n)+", may_go=True, is_secret=True, stops_start=True),
         Kind("secrets/portal-*.key", rb"secret \S{40}\ntoken \S+\n", may_go=True, is_secret=True),
         Kind("secrets/operator-*.key", rb"\w+ \w+\n", may_go=True, is_secret=True),
         Kind("door.public", rb"[!-~]{40}\n", stops_start=True), Kind("restored-ms", rb"\d{13}\n", stops_start=True),
         Kind(REHEARSAL, NEVER, stops_start=True), Kind("imports/*.json", NEVER), Kind(ERASURES, NEVER),
         Kind("machines/*.pem", rb"(?s)-----BEGIN.*-----\n?", is_secret=True), Kind("machines/address", rb"\S+\n"),
         Kind(MEMBERS, rb"(?s)\{.*\}\n?", stops_start=True),
         Kind("own/backup.key", rb"(?s).*AGE-SECRET-KEY-\w{59}\n?", may_go=True, is_secret=True),
         Kind("own/backup.recipients", rb"((age1\w{58}|ssh-.*|#.*|)\n)+", may_go=True),
         Kind("endorse.conf", None, may_go=True), Kind("own/endorse.conf", None, may_go=True),
         Kind("own/*/*", None, may_go=True), Kind("own/*/*/*", None, may_go=True))


class Known(NamedTuple):
    digest: str
    size: int
    stamp: str  # time and inode, since some tools give every file that they deploy the same time
    mode: int


def kind_of(name: str) -> Kind | None:
    return next((kind for kind in KINDS if fnmatch.fnmatchcase(name, kind.pattern)), None)


def one_bit_off(content: bytes) -> Iterator[bytes]:
    for at in range(len(content) if len(content) <= MOST_BYTES_GUESSED else 0):
        for bit in range(8):
            yield content[:at] + bytes([content[at] ^ 1 << bit]) + content[at + 1:]


def is_damaged(kind: Kind, known: Known | None, content: bytes, stamp: str) -> bool:
    """Whether no program and no person can have meant this content."""
    if kind is BUNDLE:
        return not is_whole_secrets(content)
    if kind.pattern == ERASURES and list_format.parse(content).faults:
        return True
    if not known or digest(list_format.body_of(content)[:known.size] if kind.pattern == ERASURES else content) == known.digest:
        return False
    if stamp == known.stamp:
        return True
    if kind.rewritten is None or not re.fullmatch(kind.rewritten, content):
        return kind.rewritten is not None
    # The address of a machine may be one bit from that of the machine it replaces.
    return kind.pattern != MEMBERS and len(content) == known.size and known.digest in map(digest, one_bit_off(content))


def names_of(here: Site) -> Iterator[str]:
    for kind in KINDS:
        top, _, rest = kind.pattern.partition("/")
        for path in here.path(top).glob(rest) if rest else [here.path(top)]:
            if path.is_file() and not path.name.startswith(".") and path.stat().st_size < MOST_BYTES:
                yield f"{top}/{path.relative_to(here.path(top))}" if rest else top


def spare_of(name: str) -> str:
    return f"damage/spare/{digest(name.encode())[:32]}"


def look(here: Site, before: dict[str, list[object]]) -> Iterator[Damage | tuple[str, bytes, Known]]:
    """Each file's damage, or else what it is now."""
    for name in sorted({*names_of(here), *before}):
        kind = kind_of(name)
        if not kind or name == ERASURES and here.stands_by():  # there, the active machine's list replaces it
            continue
        try:  # the time comes last, so that an edit in between is not taken for damage
            content, status = here.read(name) or b"", here.path(name).stat()
        except FileNotFoundError:
            yield from () if kind.may_go else [Damage(name, MISSING)]
            continue
        stamp = f"{status.st_mtime_ns} {status.st_ino}"
        if is_damaged(kind, Known._make(before[name]) if name in before else None, content, stamp):
            yield Damage(name, CHANGED)
        elif content == here.read(name):
            body = list_format.body_of(content) if name == ERASURES else content
            yield name, content, Known((secrets_digest if kind is BUNDLE else digest)(body), len(body), stamp, status.st_mode & 0o777)


def check(here: Site) -> list[Damage]:
    return [each for each in look(here, notes.recall(here, "files")) if isinstance(each, Damage)]


def check_and_note(here: Site, *accepted: str) -> list[Damage]:
    """The accepted files count as right, whatever they were before."""
    with notes.changing(here, "files") as known:
        before = {name: row for name, row in known.items() if name not in accepted}
        seen = list(look(here, before))
        damages = [each for each in seen if isinstance(each, Damage)]
        known.clear()
        known.update({each.path: before[each.path] for each in damages if each.path in before})
        for name, content, now in (each for each in seen if not isinstance(each, Damage)):
            known[name] = now
            if not (kind_of(name) or BUNDLE).is_secret:
                notes.keep(here, spare_of(name), content)
        for path in set(here.state.glob("damage/spare/*")) - {here.path(spare_of(name)) for name in known}:
            path.unlink()
    return damages


def add_checksums(here: Site) -> None:
    for path in here.state.glob(BUNDLE.pattern):
        if not SUM_LINE.search(content := path.read_bytes()):
            here.write(f"secrets/{path.name}", with_checksum(content.rstrip(b"\n") + b"\n"), 0o600)
    listed = list_format.parse(here.read(ERASURES) or b"")
    if listed.plain and not listed.faults and Damage(ERASURES, CHANGED) not in check(here):
        with contextlib.suppress(OSError):  # a start may not be allowed to write in audit_dir, and a plain list still works
            write_list(here, listed.marks())


def write_list(here: Site, marks: set[str], copy: bytes = b"") -> None:
    """A good copy that has just these entries is taken as it is."""
    is_same = not (found := list_format.parse(copy)).faults and found.marks() == marks
    here.write(ERASURES, copy if is_same else list_format.render(marks, erasures.now_ms()), 0o600)
    check_and_note(here, ERASURES)


# ---- mending ----

def with_pending_keys(program: str, content: bytes, pending: bytes) -> bytes:
    """As the next start would have made it: operators save a backup between a rotation and the restart."""
    new = dict(re.findall(rb"(?m)^%b (\S+) (\S+)$" % program.encode(), pending))
    kept = [line for line in content.splitlines(keepends=True) if line.partition(b" ")[0] not in new]
    return b"".join(kept + [b"%b %b\n" % pair for pair in new.items()])


def with_given_secrets(content: bytes, damaged: bytes) -> bytes:
    """The operator's own secrets may have changed since the backup."""
    newer = re.findall(rb"(?m)^%b.*\n" % GIVEN_SECRET, damaged)
    names = {line.partition(b" ")[0] for line in newer}
    return b"".join([line + b"\n" for line in content.splitlines() if line.partition(b" ")[0] not in names] + newer)


def proved_secrets(name: str, known: Known | None, damaged: bytes, source: Path | None) -> bytes | None:
    """A whole file is not enough, since it may be from before a rotation."""
    line = SUM_LINE.search(damaged)
    wanted = {line[0][8:72].decode("latin-1")} if line and len(line[0]) > 72 else {known.digest} if known else set()
    if known and secrets_digest(damaged) == known.digest:  # only the checksum was hit
        return with_checksum(damaged)
    if not source:
        return next((each for each in one_bit_off(damaged) if each == with_checksum(each) and is_whole_secrets(each)), None)
    content = read(source / name) or b""
    for each in (content, with_pending_keys(Path(name).stem, content, read(source / "secrets/pending-keys") or b"")):
        if secrets_digest(each) in wanted:
            return with_checksum(with_given_secrets(each, damaged))
    return None


def later_entries(good: bytes, damaged: bytes) -> bytes:
    """What was added to the list of erasures since the last check.  A garbled entry would name the wrong person."""
    if len(damaged) >= len(good) and sum(one != other for one, other in zip(good, damaged)) <= 1 + len(good) // 100:
        damaged = damaged[len(good) - 1:]  # the last line end may be what was cut
    return b"".join(entry + b"\n" for entry in re.findall(rb"<[\w./~:@-]+>|\[[\w ./~:@-]+\]", damaged) if entry not in good)


def mend_list(here: Site, known: Known | None, damaged: bytes, source: Path | None) -> bool:
    """It must come out with what it had at the last check, and be as long as its first line says."""
    copy = (read(source / ERASURES) if source else here.read(spare_of(ERASURES))) or b""
    found, good = list_format.parse(damaged), list_format.body_of(copy)[:known.size if known else 0]
    is_proved = bool(known and digest(good) == known.digest)
    if not is_proved:
        good = b""
    before = list_format.parse(good)
    if before.plain and not (found.size or found.proved or before.proved):
        marks, is_whole = list_format.parse(good + later_entries(good, damaged)).marks(), is_proved
    else:
        marks = before.marks() | found.proved | (found.plain if found.size else set())
        size = list_format.HEAD_BYTES + len(good + list_format.lines_of(marks - before.marks()))
        is_whole = found.is_whole and bool(found.faults) or is_proved and size >= found.size
        if (not is_whole or not found.size) and here.path("audit/key.public").exists():
            beside = erasures.reading_of(erasures.list_in(here.backups(), here))
            marks |= beside.proved
            is_whole = is_whole or beside.is_whole and beside.written_ms > found.written_ms
    if is_whole:
        here.set_aside(ERASURES)
        write_list(here, marks, copy)
    return is_whole


def mend(here: Site, name: str, source: Path | None) -> bool:
    """From a copy of the state folder.  Without one, from the spare copy, or by trying each bit against the checksum."""
    row, damaged = notes.recall(here, "files").get(name), here.read(name) or b""
    known = Known._make(row) if row else None
    if name == ERASURES:
        return mend_list(here, known, damaged, source)
    good = None
    if kind_of(name) is BUNDLE:
        good = proved_secrets(name, known, damaged, source)
    elif known:
        copy = ((read(source / name) if source else here.read(spare_of(name))) or b"")[:known.size]
        with contextlib.suppress(StopIteration):
            good = copy if digest(copy) == known.digest else next(each for each in one_bit_off(damaged) if digest(each) == known.digest)
    if good is not None:
        here.replace(name, good, known.mode if known else 0o600)
    return good is not None


def give_up(here: Site, name: str) -> bool:
    """Takes the file as it is.  Without its secrets, the data cannot be read, so those cannot be given up."""
    if kind_of(name) is BUNDLE:
        return False
    if name in ("secrets/pending-keys", "restored-ms") and here.path(name).exists():
        here.set_aside(name)
        os.unlink(here.path(name))
    if name == ERASURES and (content := here.read(name)) is not None:
        here.set_aside(name)
        write_list(here, list_format.parse(content).marks())
    check_and_note(here, name)
    return True
