"""What a file should hold here when the active machine's differs.  Either may be the damaged one.  Pure."""
import hashlib
import re
from typing import NamedTuple

from ..backup import list_format
from ..repair.damage import GIVEN_SECRET, SUM_MARK, is_whole_document, is_whole_secrets
from .audit_files import HEAD, TAIL

MARK = re.compile(rb"<[^<>\s]+>\n|\[[^][\n]+\]\n")  # a line of audit/erasures


class Choice(NamedTuple):
    content: bytes
    spares: bool = False  # it has good bytes of ours that they lack
    forks: bool = False  # their audit copy went on otherwise, so ours ends here


# ---- audit files ----

class Stretch(NamedTuple):
    """A file's first block, or the blocks through the next checkpoint."""
    content: bytes
    chain: bytes  # after it


def stretch_at(data: bytes, start: int, chain: bytes | None) -> Stretch | None:
    """None unless each block is whole and they continue `chain`.  Without one, the first block must state its own."""
    at = start
    while data[at:at + 3] == b"EA\x01":
        end = at + HEAD + int.from_bytes(data[at + 4:at + HEAD], "big")
        digest = hashlib.sha256(data[at:end]).digest()
        if data[end:end + TAIL] != digest[:TAIL]:
            return None
        if data[at + 3] == ord("C" if at else "F") and (said := re.search(rb" chain=([0-9a-f]{64})", data[at:end])):
            stated = bytes.fromhex(said[1].decode())
            return Stretch(data[start:end + TAIL], hashlib.sha256(stated + digest).digest()) if chain in (None, stated) else None
        if chain is None:
            return None
        chain, at = hashlib.sha256(chain + digest).digest(), end + TAIL
    return None


def past_damage(data: bytes, start: int) -> Stretch | None:
    """Through the next whole checkpoint."""
    for found in re.compile(b"EA\x01C").finditer(data, start):
        if checkpoint := stretch_at(data, found.start(), None):
            return Stretch(data[start:found.start()] + checkpoint.content, checkpoint.chain)
    return None


def of_log(ours: bytes, theirs: bytes, their_next: bytes = b"") -> Choice:
    """Takes each stretch from a copy that has it whole.  `their_next` is the beginning of their next file."""
    content, chain, spares, is_in_step = bytearray(), None, False, True
    while True:
        at = len(content)
        mine, other = stretch_at(ours, at, chain), stretch_at(theirs, at, chain)
        if (mine and other and mine != other) or (chain and len(ours) > at == len(theirs) and stretch_at(their_next, 0, chain)):
            return Choice(bytes(content) + theirs[at:], spares, forks=True)
        loses_nothing = is_in_step and not (mine or other) and theirs.startswith(ours[at:], at)
        if not (best := other or mine or past_damage(ours, at) or (past_damage(theirs, at) if loses_nothing else None)):
            return Choice(bytes(content) + (theirs if is_in_step else ours)[at:], spares)  # not signed yet
        spares, is_in_step, chain = spares or bool(mine and not other), theirs.startswith(best.content, at), best.chain
        content += best.content


def goes_on(log: bytes, following: bytes) -> bool:
    """Whether the file that begins with `following` comes right after `log`."""
    last = stretch_at(log, max(0, log.rfind(b"EA\x01C")), None)
    return bool(last and stretch_at(following, 0, last.chain))


# ---- the others.  `is_proved`: ours is still what was copied here ----

def differ_by_one(one: bytes, other: bytes) -> bool:
    return len(one) == len(other) and sum(a != b for a, b in zip(one, other)) == 1


def of_marks(ours: bytes, theirs: bytes, is_proved: bool) -> Choice:
    """The list of erasures only grows.  A changed line is never added, because it may name someone else."""
    kept, sent = list_format.parse(ours), list_format.parse(theirs)
    if kept.size or sent.size or kept.proved or sent.proved:
        kept, sent = list_format.compared(kept, sent.proved), list_format.compared(sent, kept.proved)
        if not sent.faults and kept.marks() <= sent.marks():
            return Choice(theirs)
        if not kept.faults and sent.marks() <= kept.marks():
            return Choice(ours, spares=True)
        marks = kept.marks() | sent.marks()
        is_whole = sent.is_whole or kept.is_whole and len(list_format.render(marks, 0)) >= sent.size
        return Choice(list_format.render(marks, max(kept.written_ms, sent.written_ms), is_whole), spares=True)
    mine, others = MARK.findall(ours), MARK.findall(theirs)
    lacking, new = set(mine) - set(others), set(others) - set(mine)
    if not lacking or (not is_proved and len(theirs) >= len(ours)):
        return Choice(theirs)
    if len(theirs) >= len(ours):
        new -= {line for own, line in zip(mine, others) if own in lacking and differ_by_one(own, line)}
    return Choice(b"".join(mine + [line for line in others if line in new]), spares=True)


def of_key(name: str, ours: bytes, theirs: bytes, is_proved: bool) -> Choice:
    """A new key is never the beginning of the old one, nor the same but for one byte.  A relay's password may be."""
    is_bundle = name.endswith(".secrets")
    if is_bundle and not (is_whole_secrets(ours) and is_whole_secrets(theirs)):
        is_spoiled = is_whole_secrets(ours)
    elif is_bundle and theirs.startswith(SUM_MARK):  # the checksum leaves out the password
        is_spoiled = ours.startswith(theirs) and ours[len(theirs):].strip() != b"" and not theirs.endswith(b"\n")
    else:
        mine, other = (re.sub(rb"(?m)^(%b|#).*\n?" % GIVEN_SECRET, b"", each).strip() if is_bundle else each.strip() for each in (ours, theirs))
        is_spoiled = (mine != other and mine.startswith(other) and (is_proved or not other)) or (is_proved and differ_by_one(mine, other))
    return Choice(ours, spares=True) if is_spoiled else Choice(theirs)


def of_document(ours: bytes, others: list[bytes]) -> bytes:
    """A file of an earlier release has no checksum, so there the longer copy counts, or else two against one."""
    copies = [ours, *others]
    whole = [each for each in copies if each and is_whole_document(each)]
    uncut = [each for each in whole if not any(other != each and other.startswith(each) for other in whole)]
    return max(uncut, key=copies.count, default=ours)
