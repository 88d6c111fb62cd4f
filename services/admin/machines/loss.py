"""The command `loss`: what audit copies know and the store lacks, and going on without it.

To let the last machine go on alone, it cuts the audit copy back to what that machine's Redis has, and then acts like a
restore."""
import collections
import functools
import os
import shutil
from pathlib import Path

from ..backup import access, aftermath, erasures, list_format, restore, trial
from ..backup.lost import only_in, refuse_foreign, row_of
from ..command_line import Result, moment, note
from ..disk import put
from ..installation import Refused, call
from ..repair import notes
from . import chain, joining, rules, supervisor, terminal
from .audit_files import Line, drop_index, lines_of, logs_in
from .channel import gather
from .members import Machine
from .store import Store

# Other lines are only counted: a paper beside an application would tell who wrote it.
NAMED = ("application/", "person/", "ratings/", "standing/", "portal/", "account/")
SHOWN_MOST = 50


def ahead_of_store(here: Machine, store: Store) -> list[Line]:
    """Files come straight from the active machine, so they can be newer than the data that came along the chain."""
    last_entry = functools.cache(store.last_entry)
    return [line for file in logs_in(here.audit()) for line in lines_of(file) if line.entry > last_entry(line.stream)]


def other_copies(here: Machine, brought: list[Path]) -> list[Path]:
    refuse_foreign(brought, here)
    return [*here.state.glob("replaced/*/audit"), *brought]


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
    entries, marks = {(line.stream, line.entry) for line in ahead}, erasures.marks(aside / "erasures")
    marks -= {change.mark for change in access.changes_of(marks) if (change.stream, change.entry) in entries}
    marks -= {f"<{entry}>" for entry in erasures.read(aside / "erasures")
              if {f"{kind}/{entry.partition('/')[0]}" for kind in ("person", "account")} & subjects}
    is_whole = all(each.is_whole for each in erasures.readings(aside / "erasures").values())
    put(here.audit() / "erasures", list_format.render(marks, erasures.now_ms(), is_whole).decode())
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
        folders = other_copies(here, brought)
        done = restore.announce(here, private, newest_ms, aftermath.Newer([folder / "erasures" for folder in folders], folders, brought))
        portals = [row["id"] for row in private.ctl("portals", "list") if not row["revoked"]]
    notes.tell_history(notes.Site(here.state), "went-alone", since_ms=newest_ms)
    told = resend_advice(newest_ms - restore.CLOCKS_DIFFER_MS)
    return "\n".join([*(f"Told {portal} {told}." for portal in portals), f"Erasures that were repeated: {done.erased}.",
                      *done.lines, joining.go_on_alone(here)])


def repeat_erasures(here: Machine, folders: list[Path], yes: bool) -> list[str]:
    """Of a copy that was found after this machine went on."""
    repeats = aftermath.Repeats(here, [folder / "erasures" for folder in folders])
    if not repeats.people and not repeats.endings:
        return []
    terminal.agree([*([f"Erase again those whose erasure was lost: {', '.join(repeats.people)}."] if repeats.people else []),
                    *dict.fromkeys(f"End {ending.words} again." for ending in repeats.endings)], yes)
    done = repeats.carry_out({})
    return [f"Erasures that were repeated: {done.erased}.", *done.lines]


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
    terminal.agree([*joining.alone_plan(here), f"Tell each portal {resend_advice(since_ms)}.",
                    "Repeat the erasures and revocations that were lost.", "Sign everyone out, and tell coordinators and the exam office."], yes)
    return Result(start_alone(here, audit), values | {"resend_since_ms": since_ms})
