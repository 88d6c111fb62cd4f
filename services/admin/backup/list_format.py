"""The bytes of a list of erasures, and what they prove.  Pure.  services/audit/SPEC.md, "The list of erasures"."""
import hashlib
import re
from typing import Iterable, NamedTuple

MARK = rb"<[!-;=?-~]+>|\[[ -;=?-Z^-~]+\]"
LINE = re.compile(rb"[0-9a-f]{16} (#list (\d{12}) (\d{13})|%b)\n" % MARK)
HEAD_BYTES = 50
MOST_BYTES_GUESSED = 400


class Reading(NamedTuple):
    proved: set[str]
    plain: set[str]  # of a release that wrote no checksums
    faults: list[str]
    is_whole: bool  # no entry is lacking, though a fault may have been mended
    size: int  # these two are what the first line says, or 0
    written_ms: int

    def marks(self) -> set[str]:
        return self.proved | self.plain


def line_of(text: bytes) -> bytes:
    return b"%b %b\n" % (hashlib.sha256(text).hexdigest()[:16].encode(), text)


def lines_of(marks: Iterable[str]) -> bytes:
    return b"".join(line_of(mark.encode()) for mark in marks)


def head_of(size: int, written_ms: int) -> bytes:
    return line_of(b"#list %012d %013d" % (size, written_ms))


def body_of(content: bytes) -> bytes:
    """The part that only grows."""
    return content[HEAD_BYTES:] if content[16:23] == b" #list " else content


def render(marks: Iterable[str], written_ms: int, is_whole: bool = True) -> bytes:
    body = lines_of(sorted(marks))
    return head_of(HEAD_BYTES + len(body) + (not is_whole), written_ms) + body


def mended(gap: bytes) -> re.Match[bytes] | None:
    """The line that is one bit away and agrees with its checksum."""
    for bit in range(8 * len(gap) if len(gap) <= MOST_BYTES_GUESSED else 0):
        line = LINE.fullmatch((int.from_bytes(gap) ^ 1 << bit).to_bytes(len(gap)))
        if line and line[0] == line_of(line[1]):
            return line
    return None


def parse(content: bytes) -> Reading:
    lines = [line for line in LINE.finditer(content) if line[0] == line_of(line[1])]
    if not re.search(rb"#list|[0-9a-f]{16} [#<\[]", content):
        rest = re.sub(MARK, b"", content).strip()
        faults = [f"{rest[:80].decode('latin-1')!a} is no entry"] if rest else [] if content.strip() else ["it is empty"]
        return Reading(set(), {mark.decode() for mark in re.findall(MARK, content)}, faults, not faults, 0, 0)
    plain, faults, good_bytes = set[str](), [], len(content)
    for start, end in zip([0, *(line.end() for line in lines)], [*(line.start() for line in lines), len(content)]):
        if re.fullmatch(rb"(?:(?:%b)\n)*" % MARK, gap := content[start:end]):
            plain.update(gap.decode().splitlines())
            continue
        number = content.count(b"\n", 0, start) + 1
        if line := mended(gap):
            lines.append(line)
            faults.append(f"line {number} has a flipped bit, and its checksum proves that it was {line[1].decode()}")
        else:
            good_bytes -= len(gap)
            faults.append(f"line {number} is not used: {gap[:120].decode('latin-1').strip()!a}")
    size, written_ms = next(((int(line[2]), int(line[3])) for line in lines if line[2]), (0, 0))
    if not 0 < size <= len(content):
        faults.append("entries are missing" if size else "its first line is missing")
    return Reading({line[1].decode() for line in lines if not line[2]}, plain, faults, 0 < size <= good_bytes, size, written_ms)


def compared(reading: Reading, proved: set[str]) -> Reading:
    """An entry without a checksum is damaged if it stands in the place of a proved one that differs by one bit."""
    lacking = [int.from_bytes(mark.encode()) for mark in proved - reading.marks()]
    false = {mark for mark in reading.plain - proved if any((int.from_bytes(mark.encode()) ^ other).bit_count() == 1 for other in lacking)}
    return reading._replace(plain=reading.plain - false, is_whole=reading.is_whole and not false, faults=reading.faults + [
        f"{mark} is not used, because it is one bit from a proved entry that this list lacks" for mark in sorted(false)])
