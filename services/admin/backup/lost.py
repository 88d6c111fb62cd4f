"""The journal lines that newer audit copies have and the data lacks, and the work of people among them.

Staff are shown at most 10,000 lost acts for each association, and are told if the list is incomplete."""
import collections
import contextlib
import filecmp
from pathlib import Path
from typing import Any, Iterable, Iterator, NamedTuple

from ..installation import Installation, Refused
from ..machines.audit_files import Line, fields_of, lines_of, logs_in
from ..machines.store import Store

FIELDS = {"subject": 1, "type": 3, "actor": 8, "id": 9}  # of a JournalLine
TIME_FIELD, STEP_FIELD, PAYLOAD_FIELD, APPLIED = 12, 14, 17, 1
DEED, REGISTERED, DOCUMENT = "endorse.staff.deed.entered.v1", "org.endorse.application.registered.v1", "endorse.document.acted.v1"
DEED_BEGUN, DEED_DONE = 1, 2
PORTAL_SET, RESTORED_FIELD = b"endorse.ops.portal.set.v1", 7
BLIND_ROLES = (256, 512)  # chief reader and committee
# What applicants, people who renew, and raters did, by a part of its type.  The first that fits counts.
OWN_WORK = {"application.registered": "Began an application", "application.submitted": "Submitted their application",
            "application.withdrawn": "Withdrew their application", ".rater.": "Named, replaced, or reminded a rater",
            ".application.": "Worked on their application", ".document.": "Added or removed a document",
            ".hours.": "Entered or removed hours", "renewal.submitted": "Sent their renewal", ".attested.": "Signed for their renewal",
            ".reinstatement.": "Asked to be reinstated", "": "Changed their own record"}
RATERS_WORK = {"endorse.rating.submitted.v1": "Sent a rating", "endorse.rating.declined.v1": "Declined to give a rating"}
# How the entries of the Record begin that no one has to repeat: those that changed nothing, and those that the restore repeats.
NO_WORK = ("Signed in ", "Printed a sign-in link", "Copied a rater's link", "Downloaded ", "Read the ratings")
ROLE_ENDED = "Ended the role of "

Act = dict[str, Any]  # a LostAct (proto/endorse/v1/staff.proto)


class Waiting(NamedTuple):
    """A kind of act that a restore drops while it waits for an Undo.  The braces name members of the dropped one."""
    name: str  # for the operator
    what: str  # on the list of lost work
    subjects: tuple[str, ...]
    undos: tuple[str, ...]  # its Undo in the Record


WAITING = {"person": Waiting("the erasure of person {id}", "Dropped a waiting erasure.", ("person/{id}",), ("Undid an erasure",)),
           "staff account": Waiting("the erasure of staff account {id}", "Dropped a waiting erasure.",
                                    ("account/{id}",), ("Undid the erasure of a staff account",)),
           "join": Waiting("the join of {id} into {into}", "Dropped a waiting join of two records.",
                           ("person/{id}", "person/{into}"), ("Undid a join of two records",)),
           "decision": Waiting("the decision on application {id}", "Dropped a waiting decision.",
                               ("application/{id}",), ("Undid a decision", "Undid the reviewers' decision"))}


def is_copy_of(folder: Path, here: Installation) -> bool:
    """Half of the key is enough, so that damage to its file does not hide the list of erasures."""
    try:
        theirs, ours = ((each / "key.public").read_bytes() for each in (folder, here.audit()))
    except OSError:
        return False
    return theirs[:32] == ours[:32] or theirs[32:] == ours[32:]


def refuse_foreign(folders: list[Path], here: Installation) -> None:
    for folder in folders:
        if not logs_in(folder) or not (folder / "key.public").exists():
            raise Refused(f"There is no audit copy in {folder}. Name a copy of the other machine's whole folder `audit`.")
        if not is_copy_of(folder, here):
            raise Refused(f"The audit copy in {folder} belongs to another installation.")


def is_whole(folder: Path, here: Installation) -> bool:
    """Only the files that differ from the data's own count."""
    try:
        report = here.ctl("audit", "verify", "--folder", str(folder))
    except Refused:
        return False
    newest = max((file.name for file in logs_in(here.audit())), default="")
    return not any(each["file"] >= newest for each in report["damage"])


def only_in(folders: list[Path], here: Installation, store: Store) -> list[Line]:
    """Lines of other copies that neither this machine's copy nor its store has."""
    def is_ours(file: Path) -> bool:
        return (here.audit() / file.name).exists() and filecmp.cmp(file, here.audit() / file.name, shallow=False)

    found = {(line.stream, line.entry): line for folder in folders for file in logs_in(folder) if not is_ours(file) for line in lines_of(file)}
    for file in logs_in(here.audit()) if found else ():
        for line in lines_of(file):
            found.pop((line.stream, line.entry), None)
    return [line for line in found.values() if not store.has_entry(line.stream, line.entry)]


def text_in(fields: dict[int, bytes | int], number: int) -> str:
    return value.decode(errors="replace") if isinstance(value := fields.get(number), bytes) else ""


def row_of(line: Line) -> dict[str, Any]:
    fields = fields_of(line.packed)
    return {"time_ms": fields.get(TIME_FIELD, 0), **{name: text_in(fields, number) for name, number in FIELDS.items()}}


def payload_of(line: Line) -> dict[int, bytes | int]:
    return fields_of(packed) if isinstance(packed := fields_of(line.packed).get(PAYLOAD_FIELD), bytes) else {}


def is_applied(line: Line) -> bool:
    return fields_of(line.packed).get(STEP_FIELD) == APPLIED


class Told(NamedTuple):
    """What a restore told a portal."""
    portal: str
    restored_ms: int
    resend_since_ms: int
    last_kept: int


def told_in(folders: list[Path]) -> Iterator[Told]:
    for file in (file for folder in folders for file in logs_in(folder)):
        with contextlib.suppress(OSError, IndexError, OverflowError):  # a damaged folder must not stop the restore
            for line in lines_of(file):
                if (PORTAL_SET in line.packed and row_of(line)["type"] == PORTAL_SET.decode()
                        and isinstance(note := payload_of(line).get(RESTORED_FIELD), bytes)):
                    yield Told(row_of(line)["subject"].removeprefix("portal/"), *(int(fields_of(note).get(number, 0)) for number in (1, 2, 3)))


class Owners:
    """Whose each application is, and where each person is endorsed.  The restored data may know neither."""

    def __init__(self, history: Iterable[Line]) -> None:
        self.applications: dict[str, tuple[str, str]] = {}
        self.standings = collections.defaultdict[str, set[str]](set)
        for line in history:
            if line.stream.startswith("renewal:"):
                association, _, person = row_of(line)["subject"].removeprefix("standing/").partition("~")
                self.standings[person].add(association)
            elif REGISTERED.encode() in line.packed and row_of(line)["type"] == REGISTERED and is_applied(line):
                self.applications[row_of(line)["subject"]] = (text_in(payload_of(line), 1), text_in(payload_of(line), 2))

    def person(self, about: str) -> str:
        return about.removeprefix("person/") if about.startswith("person/") else self.applications.get(about, ("", ""))[1]


def staff_work(lines: list[Line], ended: set[str]) -> Iterator[tuple[str, Act]]:
    """The lost entries of the Record, without their reasons.  An entry's last line says how it ended."""
    entries = {(row["subject"], payload_of(line).get(1)): line for line in lines if (row := row_of(line))["type"] == DEED}
    for (subject, _), line in entries.items():
        deed = payload_of(line)
        state, role, what, about = deed.get(2), deed.get(3, 0), text_in(deed, 4), text_in(deed, 5)
        if what.startswith(NO_WORK) or what.startswith(ROLE_ENDED) and about in ended:
            continue
        if state in (DEED_BEGUN, DEED_DONE) and role not in BLIND_ROLES and not about.startswith("restore/"):
            yield subject.removeprefix("deeds/"), {"wall_ms": line.entry[0], "actor": row_of(line)["actor"], "role": role,
                                                   "what": what, "about": about}


def own_work(line: Line, owners: Owners) -> tuple[set[str], str, str]:
    """The associations that hear of what someone did on their own pages, its words, and its subject."""
    row = row_of(line)
    who, about = row["actor"].split("/"), row["subject"].replace("ratings/", "application/")
    if row["type"] in RATERS_WORK and about in owners.applications:
        return {owners.applications[about][0]}, RATERS_WORK[row["type"]], about
    if who[0] != "self":
        return set(), "", ""
    what, payload = next(words for part, words in OWN_WORK.items() if part in row["type"]), payload_of(line)
    if row["type"] == DOCUMENT:
        about = f"application/{text_in(payload, 2)}" if text_in(payload, 2) else f"person/{text_in(payload, 3)}"
    if not about.startswith(("application/", "person/")):
        return set(), "", ""
    if len(who) > 1:
        return {who[1]}, what, about
    endorsed = owners.standings[owners.person(about)]  # hours name no association, and count at each
    return endorsed & {text_in(payload, 4 if row["type"] == DOCUMENT else 1)} or endorsed, what, about


def work_by_place(lines: list[Line], earlier: Iterable[Line], ended: set[str]) -> dict[str, list[Act]]:
    """Oldest first.  Portals send their events again, and nothing of exam or desk is looked at."""
    lines = sorted((line for line in lines if not line.stream.startswith(("exam:", "desk:")) and is_applied(line)), key=lambda line: line.entry)
    if not lines:
        return {}
    owners, acts, seen = Owners(line for part in (earlier, lines) for line in part), list(staff_work(lines, ended)), set()
    for line in lines:
        places, what, about = own_work(line, owners)
        actor = "rater" if what in RATERS_WORK.values() else "self"
        for place in places:
            if actor == "rater" or (place, what, about) not in seen:
                acts.append((place, {"wall_ms": line.entry[0], "actor": actor, "what": what, "about": about}))
            seen.add((place, what, about))
    found = collections.defaultdict(list)
    for place, act in sorted(acts, key=lambda each: int(each[1]["wall_ms"])):
        found[place].append(act | {"person": owners.person(act["about"])})
    return dict(found)


def subjects_of(dropped: dict[str, str]) -> list[str]:
    return [subject.format_map(dropped) for subject in WAITING[dropped["kind"]].subjects]


def undo_of(dropped: dict[str, str], work: dict[str, list[Act]]) -> Act | None:
    return next((act for act in work.get(dropped["association"], [])
                 if act["what"] in WAITING[dropped["kind"]].undos and act["about"] in subjects_of(dropped)), None)


def list_dropped(work: dict[str, list[Act]], dropped: list[dict[str, str]], restored_ms: int) -> tuple[dict[str, list[Act]], dict[str, list[Act]]]:
    """By place: the work that is left to repeat, and the rows about what was dropped.  The restore has done what the first
    Undo of a dropped act did, so the act's row tells of that Undo."""
    left = {place: list(acts) for place, acts in work.items()}
    rows: dict[str, list[Act]] = {}
    for one in dropped:
        if undo := undo_of(one, left):
            left[one["association"]].remove(undo)
        what = WAITING[one["kind"]].what + (" Staff had undone it after the backup, so leave it." if undo else " Enter it again if it is still wanted.")
        rows.setdefault(one["association"], []).extend(
            {"wall_ms": restored_ms, "actor": "restore", "what": what, "about": subject} for subject in subjects_of(one))
    return {place: acts for place, acts in left.items() if acts}, rows
