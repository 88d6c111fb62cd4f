"""What follows when data has gone back: what is repeated, what staff are told, and the words for the operator."""
import json
from pathlib import Path
from typing import Any, NamedTuple

from ..command_line import moment, note
from ..installation import Installation
from ..machines.audit_files import lines_of, logs_in
from ..machines.store import Store
from . import access, erasures, lost

PART, LISTED_MOST = 50, 10000  # acts in one message, and of one association
EMAILED = ("coordinator", "stand-in", "registrar", "chief-reader", "committee")


class Newer(NamedTuple):
    """What survives of the time after the data."""
    lists: list[Path]  # of erasures
    folders: list[Path]  # audit copies
    needed: list[Path]  # those that must be whole for the list of lost work to be; none: one is missing


class Done(NamedTuple):
    erased: int
    lines: list[str]
    values: dict[str, Any]  # for --json


def listed(heading: str, items: list[str]) -> list[str]:
    return items and [heading, *(f"  {item}" for item in items)]


def say_dropped(dropped: list[dict[str, str]]) -> list[str]:
    return listed("These were still waiting and may have been undone, so they were dropped. "
                  "Ask each association to repeat them if they are still wanted:",
                  [f"{lost.WAITING[one['kind']].name.format_map(one)} at {one['association']}" for one in dropped])


class Repeats:
    """The erasures and revocations that newer lists have and the data lacks."""

    def __init__(self, data: Installation, lists: list[Path]) -> None:
        self.data, self.file = data, data.audit() / "erasures"
        for line in erasures.say_faults(erasures.readings(*lists)):
            note(line)
        self.people = sorted(erasures.read(*lists) - erasures.read(self.file))
        known, store = access.changes_of(erasures.marks(self.file)), Store(data)
        others = access.changes_of(erasures.marks(*lists)) - known
        known |= {change for change in others if store.has_entry(change.stream, change.entry)}  # the audit lags behind the store
        self.rights = access.news(known, others)
        self.endings = access.endings(self.rights)
        self.staff = data.ctl("staff", "list")  # before any role is ended again

    def remember(self, failed: set[str]) -> None:
        """Later backups then know that these were dealt with."""
        if marks := [change.mark for later in self.rights for change in later if change.id not in failed]:
            erasures.append(self.file, marks)

    def carry_out(self, order: dict[str, Any]) -> Done:
        done = self.data.ctl("backup", "announce", text=json.dumps(
            order | {"erasures": self.people, "endings": [ending._asdict() for ending in self.endings]}))
        answers = list(zip(self.endings, done["endings"]))
        failed = [(ending, answer["text"]) for ending, answer in answers if not answer["ok"] and answer["reason"] not in access.NOTHING_TO_END]
        self.remember({ending.id for ending, _ in failed})
        emails = {row["account"]: row["email"] for row in self.staff}
        names = {ending.words: ending.words.replace(ending.id, emails.get(ending.id) or ending.id) for ending in self.endings}
        ended = [names[words] for _, words in dict.fromkeys((ending.id, ending.words) for ending, answer in answers if answer["ok"])]
        not_ended = [f"{names[ending.words]} ({text})" for ending, text in failed]
        to_give = access.to_give_again(self.rights, {(row["account"], row["association"], row["role"]) for row in self.staff}, emails)
        return Done(done["erased"], [*listed("These were erased again:", done["erased_ids"]), *say_dropped(done["dropped"]),
                                     *listed("These were ended later, and stay ended:", ended),
                                     *listed("These were ended later, but COULD NOT be ended again. End them yourself:", not_ended),
                                     *listed("These were given later, and are lost. Give them again if they are still wanted:", to_give)],
                    {"erased_ids": done["erased_ids"], "dropped": done["dropped"], "ended": ended, "not_ended": not_ended,
                     "to_give_again": to_give})


def lost_work(data: Installation, newer: Newer, from_ms: int) -> tuple[dict[str, list[lost.Act]], bool]:
    """By place, and whether that is all.  A folder that cannot be read may be why the operator restores."""
    try:
        lines = [line for line in lost.only_in(newer.folders, data, Store(data)) if line.entry[0] >= from_ms]
        ended = {f"{change.kind}/{change.id}" for change in access.changes_of(erasures.marks(*newer.lists)) if change.value == "ended"}
        work = lost.work_by_place(lines, (line for file in logs_in(data.audit()) for line in lines_of(file)), ended)
    except (OSError, IndexError, OverflowError) as error:  # the last two: what the audit kept as evidence may be no line
        note(f"The lost work cannot be listed: {error}")
        return {}, False
    return work, bool(newer.needed) and all(lost.is_whole(folder, data) for folder in newer.needed)


def notices(repeats: Repeats, work: dict[str, list[lost.Act]], dropped: dict[str, list[lost.Act]], is_listed: bool, restored_ms: int) -> dict[str, Any]:
    """For each place that has staff or lost work, also if its first coordinator came after the backup."""
    places = {"ops", *work, *(row["association"] for row in repeats.staff),
              *(later[-1].role()[0] for later in repeats.rights if later[-1].kind == "account")}
    return {place: {"is_listed": is_listed and len(acts) <= LISTED_MOST,
                    "parts": [{"restored_ms": restored_ms, "part": at // PART + 1, "acts": acts[at:at + PART]}
                              for at in range(0, min(len(acts), LISTED_MOST), PART)]}
            for place in sorted(places) for acts in [work.get(place, []) + dropped.get(place, [])]}


def say_told(data: Installation, since_ms: int, work: dict[str, list[lost.Act]], is_listed: bool) -> list[str]:
    told = sorted({row["association"] for row in data.ctl("staff", "list") if row["role"] in EMAILED})
    untold = sorted(set(work) - {"ops", *told})
    counts = ", ".join(f"{len(acts)} at {place}" for place, acts in sorted(work.items())) or "none"
    return [f"The work of staff, applicants, raters, and exam readers since {moment(since_ms)} is lost.",
            f"Once Endorse runs, coordinators and exam staff get an email and a line on Today, at: {', '.join(told)}. "
            "No other association is emailed." if told else
            "No coordinators or exam staff are on record, so no one is emailed.",
            *(["Emails that were waiting for an Undo, such as those about a sanction, stay until a coordinator has opened that line."] if told else []),
            *([f"No coordinator is on record at {', '.join(untold)}. Tell them yourself."] if untold else []),
            "The history of that time shows no work to enter again. It does not list exam work." if is_listed and not work else
            f"The Record links to a list of the lost acts: {counts}. Staff do not see those on their own case or on erased people." if is_listed else
            f"The newer audit folder is missing or not whole, so staff are told that their list is not complete. Lost acts found: {counts}.",
            "Everyone is signed out, and earlier sign-in links no longer work: staff, exam readers, redactors, and applicants.",
            "What was revoked or ended stays so only if the list of erasures had it. Check `endorsectl portals list`, "
            "`endorsectl operators list`, and `endorsectl staff list`; `endorsectl staff end` ends a role.",
            "Repeat later changes of a portal's settings, and of Endorse's own keys (`endorsectl keys`)."]
