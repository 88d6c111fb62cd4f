"""What is left of Redis's files may be from before an erasure or a revocation.  As in a restore, intake repeats those on a copy."""
import contextlib
import functools
import shutil

from ..backup import access, aftermath, erasures, list_format, lost
from ..backup.trial import Trial
from ..machines.audit_files import lines_of, logs_in
from ..machines.store import Store
from . import redis_files, small_files
from .notes import Site

ASSOCIATION_FIELD = 1  # of a PersonKeyDestroyed


def marks_kept(here: Site, copy: Trial, marks: set[str]) -> set[str]:
    """The entries that the copy's journals reach.  An erasure whose line the audit has lost is repeated to be safe."""
    last_entry = functools.cache(Store(copy).last_entry)
    kept = {change.mark for change in access.changes_of(marks) if change.entry <= last_entry(change.stream)}
    for file in logs_in(here.audit()):
        with contextlib.suppress(OSError, IndexError, OverflowError):  # the audit may be damaged too
            for line in lines_of(file):
                if (erasures.COMPLETED.encode() in line.packed and (row := lost.row_of(line))["type"] == erasures.COMPLETED
                        and line.entry <= last_entry(line.stream)):
                    person, place = row["subject"].removeprefix("person/"), lost.text_in(lost.payload_of(line), ASSOCIATION_FIELD)
                    kept.add(f"<{person}/{place}>" if place else f"<{person}>")
    return kept


def repeat(here: Site, copy: Trial) -> aftermath.Done:
    """Afterward, nothing writes to the copy's files of Redis."""
    lists = [here.path(small_files.ERASURES)]
    with contextlib.suppress(FileNotFoundError):  # a lost audit folder has no key to name it by
        lists.append(erasures.list_in(here.backups(), here))
    (copy.audit() / "erasures").write_bytes(list_format.render(marks_kept(here, copy, erasures.marks(*lists)), erasures.now_ms()))
    repeats = aftermath.Repeats(copy, lists)
    if not repeats.people and not repeats.rights:
        return aftermath.Done(0, [], {})
    with contextlib.suppress(FileNotFoundError):
        shutil.copy(here.path("restored-ms"), copy.state)
    copy.config, copy.own = here.config if here.config.exists() else copy.config, here.own
    copy.step("prepare")
    copy.start_program("intake", "--door-endpoint=", "--hold-deadlines=yes")
    done = repeats.carry_out({})
    copy.stop("intake")
    redis_files.rewrite(copy)  # drops the destroyed keys, and no later cut of the log can undo the repeats
    return done
