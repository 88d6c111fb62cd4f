"""The command `loss`: what audit copies know and the store lacks, and going on without it.  SPEC 5."""
import collections
import filecmp
import functools
import json
import os
import shutil
from pathlib import Path
from typing import Any

from ..backup import erasures, restore, trial
from ..command_line import Result, moment, note
from ..disk import put
from ..installation import Refused, call
from . import chain, joining, rules, supervisor, terminal
from .audit_files import Line, drop_index, fields_of, lines_of, logs_in
from .channel import gather
from .members import Machine
from .store import Store

FIELDS = {"subject": 1, "type": 3, "actor": 8, "id": 9}  # of a JournalLine
TIME_FIELD = 12
# Other lines are only counted: a paper beside an application would tell who wrote it.
NAMED = ("application/", "person/", "ratings/", "standing/", "portal/", "account/")
SHOWN_MOST = 50


def ahead_of_store(here: Machine, store: Store) -> list[Line]:
    """Files come straight from the active machine, so they can be newer than the data that came along the chain."""
    last_entry = functools.cache(store.last_entry)
    return [line for file in logs_in(here.audit()) for line in lines_of(file) if line.entry > last_entry(line.stream)]


def only_in(folders: list[Path], here: Machine, store: Store) -> list[Line]:
    """Lines of other copies that neither this machine's copy nor its store has."""
    def is_ours(file: Path) -> bool:
        return (here.audit() / file.name).exists() and filecmp.cmp(file, here.audit() / file.name, shallow=False)

    found = {(line.stream, line.entry): line for folder in folders for file in logs_in(folder) if not is_ours(file) for line in lines_of(file)}
    for file in logs_in(here.audit()) if found else ():
        for line in lines_of(file):
            found.pop((line.stream, line.entry), None)
    return [line for line in found.values() if not store.has_entry(line.stream, line.entry)]


def other_copies(here: Machine, brought: list[Path]) -> list[Path]:
    for folder in brought:
        if not logs_in(folder) or not (folder / "key.public").exists():
            raise Refused(f"There is no audit copy in {folder}. Name a copy of the other machine's whole folder `audit`.")
        if (folder / "key.public").read_text() != (here.audit() / "key.public").read_text():
            raise Refused(f"The audit copy in {folder} belongs to another installation.")
    return [*here.state.glob("replaced/*/audit"), *brought]


def row_of(line: Line) -> dict[str, Any]:
    fields = fields_of(line.packed)
    texts = {name: value.decode() if isinstance(value := fields.get(number), bytes) else "" for name, number in FIELDS.items()}
    return {"time_ms": fields.get(TIME_FIELD, 0), **texts}


def describe(lines: list[Line]) -> tuple[list[str], dict[str, object]]:
    """Acts are what portals and people must repeat.  The rest follows from them."""
    acts, others = [], collections.Counter[str]()
    for line in sorted(lines, key=lambda line: line.entry):
        row = row_of(line)
        if row["actor"] and row["subject"].startswith(NAMED):
            acts.append(row | {"id": row["id"] if row["actor"].startswith("portal/") else ""})
        else:
            others[line.stream.partition(":")[0]] += 1
    text = [f"Journal lines that the audit copies know and the store lacks: {len(lines)}."]
    text += [f"  {moment(act['time_ms'])}  {act['actor']}  {act['subject']}  {act['type']}  {act['id']}".rstrip() for act in acts[:SHOWN_MOST]]
    if len(acts) > SHOWN_MOST:
        text.append(f"  ... and {len(acts) - SHOWN_MOST} more; --json lists them all.")
    if others:
        text.append("  Steps that followed, and exam work: " + ", ".join(f"{count} of {name}" for name, count in sorted(others.items())) + ".")
    text.append("What no audit copy received cannot be listed. Raters, exam readers, and staff must repeat what they did in that time.")
    return text, {"lines": len(lines), "acts": acts, "others": others}


def rewind_audit(here: Machine, ahead: list[Line]) -> None:
    """Goes back to the last checkpoint that the store agrees with, or stories would tell of what is gone."""
    aside, first = here.aside() / "audit", ahead[0]
    later = [file for file in logs_in(here.audit()) if file >= first.file]
    aside.mkdir(parents=True)
    for file in [*later, *here.audit().glob("erasures")]:
        shutil.copy(file, aside)
    call("sync", "--file-system", aside)
    subjects = {row["subject"] for row in map(row_of, ahead) if row["type"] == erasures.COMPLETED}
    subjects |= {row["subject"] for row in map(row_of, ahead) if row["type"] == erasures.OF_ACCOUNT}
    put(here.audit() / "erasures", "".join(f"<{entry}>\n" for entry in erasures.read(aside / "erasures")
                                           if not {f"{kind}/{entry.partition('/')[0]}" for kind in ("person", "account")} & subjects))
    drop_index(here.audit())
    for file in reversed(later):
        if file == first.file and first.signed_before:
            os.truncate(file, first.signed_before)
        else:
            file.unlink()


def is_stranded(here: Machine) -> bool:
    """Whether the group cannot go on, and this machine has the newest data that is left."""
    if not here.is_member():
        return False
    chain.refuse_outsider(here)
    reports = gather(here)
    me = reports.get(here.address())
    if not me or not me.store or me.store.is_loading:
        raise Refused("Start Endorse on this machine first, and let it load its data.")
    if any(report.leads() for report in reports.values()):
        return False
    if newer := rules.newer_than(me, reports):
        raise Refused(f"{newer[0]} has newer data than this machine. Run this there.")
    if others := sorted(set(reports) - {me.address}):
        raise Refused(f"{others[0]} runs too, and two machines usually go on by themselves within two minutes. "
                      "If they do not, stop Endorse there and run this again.")
    if not me.store.beat:
        raise Refused("This machine never received the data. Restore a backup on a new machine instead.")
    return True


def resend_advice(since_ms: int) -> str:
    return f"to compare its own list with GET /v1/events from {moment(since_ms)} on, and to send again what is missing"


def start_alone(here: Machine, brought: list[Path]) -> str:
    """Portals are told before any door opens, because their outcome numbers are used again."""
    supervisor.stop_all(here)
    with here.kept_stopped(), trial.started(here.state, here.endorsectl) as private:
        store = Store(private)
        newest_ms = store.state().beat_ms
        if ahead := ahead_of_store(here, store):
            rewind_audit(here, ahead)
        erased, dropped = restore.announce(here, private, newest_ms, [folder / "erasures" for folder in other_copies(here, brought)])
        portals = [row["id"] for row in private.ctl("portals", "list") if not row["revoked"]]
    told = resend_advice(newest_ms - restore.CLOCKS_DIFFER_MS)
    return "\n".join([*(f"Told {portal} {told}." for portal in portals), f"Erasures that were repeated: {erased}.",
                      *restore.say_dropped(dropped), restore.STAFF_ARE_BACK, joining.go_on_alone(here)])


def repeat_erasures(here: Machine, folders: list[Path], yes: bool) -> list[str]:
    """Of a copy that was found after this machine went on."""
    people = sorted(erasures.read(*(folder / "erasures" for folder in folders)) - erasures.read(here.audit() / "erasures"))
    if not people:
        return []
    terminal.agree([f"Erase again those whose erasure was lost: {', '.join(people)}."], yes)
    return [f"Erasures that were repeated: {here.ctl('backup', 'announce', text=json.dumps({'erasures': people}))['erased']}."]


def name_loss(here: Machine, audit: list[Path], yes: bool) -> Result:
    store, is_last = Store(here), is_stranded(here)
    if not is_last:
        here.refuse_standby()
    note("Reading the audit copies.")
    lines = only_in(other_copies(here, audit), here, store) + (ahead_of_store(here, store) if is_last else [])
    text, values = describe(lines)
    if not is_last:
        return Result("\n".join((text if lines else text[:1]) + repeat_erasures(here, audit, yes)), values)
    newest_ms = store.state().beat_ms
    since_ms = newest_ms - restore.CLOCKS_DIFFER_MS
    note("\n".join([f"This machine's data ends on {moment(newest_ms)}.", *text, "If you can start either of the other machines, do that instead."]))
    terminal.agree([*joining.alone_plan(here), f"Tell each portal {resend_advice(since_ms)}.", "Repeat the erasures that were lost."], yes)
    return Result(start_alone(here, audit), values | {"resend_since_ms": since_ms})
