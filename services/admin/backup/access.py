"""Which access was ended after a backup, and must be ended again.  Pure."""
import base64
import collections
import itertools
import re
from typing import Any, Iterable, NamedTuple

ROLES = {1: "coordinator", 2: "reviewer", 4: "operations", 8: "auditor", 16: "stand-in", 64: "advisor", 128: "registrar",
         256: "chief-reader", 512: "committee"}  # common/base/wf_staff.h
MARK = re.compile(r"\[(intake:\d+) (\d+)-(\d+) (account|portal|operator|reader)/([!-~]+) "
                  r"((?:access|enrollment|papers:[\w-]+|role:[\w-]+:\d+) (?:given|ended)|(?:key|token) (?:[0-9a-f]{2})+)\]", re.ASCII)
NOTHING_TO_END = ("role-unknown", "portal-unknown", "portal-revoked", "operator-unknown", "reader-gone")


class Change(NamedTuple):
    entry: tuple[int, int]  # of its journal line; the first number is the machine's time
    stream: str
    kind: str
    id: str
    right: str
    value: str
    mark: str

    def role(self) -> tuple[str, int]:
        _, place, number = self.right.split(":")
        return place, int(number)

    def words(self) -> str:
        if self.kind == "account":
            place, number = self.role()
            return f"the role {ROLES.get(number, number)} of {self.id} at {place}"
        if self.right.startswith("papers:"):
            return f"the agreement of {self.right.removeprefix('papers:')} to an exam reader"
        if self.kind == "reader":  # their ID is on the papers that they score
            return "an exam reader"
        return f"the {'exam ' * (self.kind == 'operator')}{self.kind} {self.id}"


class Ending(NamedTuple):
    """The first three are what `endorsectl backup announce` takes."""
    kind: str
    id: str
    data: dict[str, Any]
    words: str


def changes_of(marks: Iterable[str]) -> set[Change]:
    return {Change((int(found[2]), int(found[3])), found[1], found[4], found[5], found[6].split()[0], found[6].split()[1], found[0])
            for found in map(MARK.fullmatch, marks) if found and (found[4] == "account") == found[6].startswith("role:")}


def news(known: set[Change], others: set[Change]) -> list[list[Change]]:
    """For each right, its changes since the last one that the data knows, oldest first."""
    rights = collections.defaultdict[tuple[str, str, str], list[Change]](list)
    for change in sorted(known | others):
        later = rights[change.kind, change.id, change.right]
        later[:] = [] if change in known else [*later, change]
    return [later for later in rights.values() if later]


def replacing(later: list[Change]) -> Ending:
    last = later[-1]
    newest = [bytes.fromhex(value) for value, _ in itertools.groupby(change.value for change in later)][-2:]
    data = ({"curve_public_keys": [key.decode(errors="replace") for key in newest]} if last.right == "key" else
            {"token_sha256": [base64.b64encode(digest).decode() for digest in newest]})
    return Ending("keys", last.id, data, f"any key or token of {last.words()} that rotation had ended")


def ending_of(later: list[Change]) -> Ending | None:
    last = later[-1]
    if last.right in ("key", "token"):
        return replacing(later)
    if last.kind in ("portal", "operator"):  # one that was added again has new keys, and the backup has the revoked ones
        return Ending(last.kind, last.id, {}, last.words()) if any(change.value == "ended" for change in later) else None
    if last.value != "ended":
        return None
    if last.right.startswith("papers:"):
        return Ending("reader", last.id, {"association": last.right.removeprefix("papers:")}, last.words())
    if last.kind == "reader":
        return Ending("reader", last.id, {"is_enrollment": last.right == "enrollment"}, last.words())
    place, role = last.role()
    return Ending("account", last.id, {"kind": "ACCOUNT_ACT_END", "association": place, "role": role}, last.words())


def endings(rights: list[list[Change]]) -> list[Ending]:
    """A revoked portal has no keys left to end, so those come last."""
    return sorted(filter(None, map(ending_of, rights)), key=lambda ending: ending.kind == "keys")


def to_give_again(rights: list[list[Change]], held: set[tuple[str, str, str]], emails: dict[str, str] | None = None) -> list[str]:
    """`held` has the account, place, and role of all staff.  The list is not signed, so nothing is given on its word."""
    lasts = [later[-1] for later in rights]
    settled = {last.id for last in lasts if last.kind == "portal" and last.right == "access"}
    commands = {"account": "staff add", "portal": "portals add", "operator": "operators add"}
    words = set()
    for last in lasts:
        if last.kind == "account" and (last.id, last.role()[0], ROLES.get(last.role()[1], "")) in held:
            continue
        if last.right in ("key", "token") and last.id not in settled:
            words.add(f"the newest key and token of {last.words()} (`endorsectl portals rotate`)")
        elif last.value == "given" and last.right.startswith("papers:"):
            words.add(f"{last.words()} (the chief reader, or `endorsectl exam reader`)")
        elif last.value == "given" and last.kind == "reader":
            words.add("exam readers who were enrolled or resumed (their portal or the chief reader)")
        elif last.value == "given" and last.kind == "account":
            who = (emails or {}).get(last.id) or f"someone whose email address the backup lacks ({last.id})"
            words.add(f"{last.words().replace(last.id, who)} (`endorsectl {commands[last.kind]}`)")
        elif last.value == "given":
            words.add(f"{last.words()} (`endorsectl {commands[last.kind]}`)")
    return sorted(words)
