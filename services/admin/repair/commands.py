"""The command `endorsectl repair`, and the step that the slow pass takes every ten minutes."""
import contextlib
import shlex
from pathlib import Path

from ..backup import standing
from ..command_line import Parser, Result
from ..installation import Refused
from . import folders, newer_server, notes, redis_files, slow_pass, small_files
from .mending import Mending, paths_of
from .notes import Site
from .sources import Sources

SHOWN = 20


def listing(heading: str, lines: list[str]) -> list[str]:
    more = [f"and {len(lines) - SHOWN} more; --json lists all"] * (len(lines) > SHOWN)
    return lines and [heading, *(f"  {line}" for line in lines[:SHOWN] + more)]


def give_up_command(sources: Sources) -> str:
    key = f" --key {shlex.quote(str(sources.key))}" if sources.key else ""
    return sources.here.command(f"repair{key} --give-up" + " --sources-gone" * bool(sources.unread()))


def way_back(sources: Sources) -> str:
    """A source that was named comes first, but may have nothing to restore."""
    return standing.way_back(sources.here, list(dict.fromkeys(sources.backups() + sources.usual_backups())), sources.key)


def advice_on_store(done: Mending, sources: Sources) -> str:
    here, backups = done.here, sources.backups()
    if here.is_member():
        return "The other machines have the data. To fetch it again, run this on the active one: endorsectl machines invite ADDRESS"
    if done.is_running:
        return (f"Redis still has all data in its memory, so do not stop it yet. Run `{here.command('backup save')}`. "
                "Then stop Endorse, and restore that backup.")
    return "\n".join(["Redis's files cannot be mended while it is stopped. Go back to a backup, and portals will send their later events again.",
                      way_back(sources),
                      "If no backup can be restored, move them out of their folder, and run this again with --give-up --sources-gone." if backups else
                      f"If you have none, this keeps what Redis can still read, which may be nothing: {give_up_command(sources)}"])


def advice(done: Mending) -> list[str]:
    here, left = done.here, paths_of(done.left)
    if not done.sources:
        return [f"To mend it, run: {here.command('repair')}"] * bool(left)
    lines = ["If a folder is on a disk of its own, mount that first."] * bool(left & set(notes.FOLDERS))
    if any(path.startswith("redis") for path in left):
        return [*lines, advice_on_store(done, done.sources)]
    if left and done.sources.unread():
        lines.append("A source that was not read may have a good copy. Fix what is listed under Problems and run this again, "
                     f"or name a backup, such as a copy from off this machine, and its key: {here.command('repair BACKUP --key FILE')}")
    elif left:
        lines.append(f"No good copy was found. If you have one elsewhere, such as a backup off this machine, run: {here.command('repair BACKUP --key FILE')}")
    if any(small_files.kind_of(path) is small_files.BUNDLE for path in left):
        return [*lines, "The data cannot be read without its secrets, and a copy from before the last change of keys will not do. "
                "The last resort is to go back to a backup.", way_back(done.sources),
                "If you changed a secret on purpose, delete the line #sha256 from its file."]
    if left:
        when = "Only if those sources are gone for good too" if done.sources.unread() else "If it is lost for good"
        return [*lines, f"{when}, run: {give_up_command(done.sources)}"]
    if done.left:
        lines.append(f"To look again for what was given up, name a source or a key: {here.command('repair BACKUP --key FILE')}")
    given_up = {each.path.partition("/")[0] for each in done.left if done.gives_up}
    lines += ["Coordinators see on Today which documents to ask for again."] * ("documents" in given_up)
    lines += ["A webhook that still needs a lost outcome waits. `endorsectl portals show ID` says how to skip the gap."] * ("audit" in given_up)
    lines += ["Redis may lack recent work, and portals have not been told. After the start, `endorsectl audit status` "
              "says which journals are short.",
              "What was erased, revoked, or ended stays so only if the list of erasures had it. Check `endorsectl portals list`, "
              "`endorsectl operators list`, and `endorsectl staff list`."] * ("redis" in given_up)
    lines += [f"{here.path(each.path)} was empty. If its disk is only not mounted, that disk has more: stop Endorse, mount it, "
              "and run this again." for each in done.lost_at_first]
    if done.is_running and done.lost_at_first:
        lines.append("A whole folder was replaced, so restart Endorse. The programs may know of more that it held, "
                     f"so then run: {here.command('repair --check')}")
    if done.mended or given_up:
        lines.append(f"{'Now' if done.is_running else 'Start Endorse, then'} run: {here.command('backup save')}")
    return lines


def report(done: Mending) -> Result:
    is_unread = done.sources and (done.sources.problems or paths_of(done.left))
    problems = done.problems + (done.sources.unread() if done.sources and is_unread else [])
    has_failed_to_look = bool(done.sources and done.sources.problems and done.wanted(done.left) and not done.gives_up)
    aside = str(done.here.aside) if any(path.is_file() for path in done.here.aside.rglob("*")) else None
    is_good = not paths_of(done.left) and not done.unchecked and not has_failed_to_look
    lines = [*listing("Repaired:", [f"{path}, from {source}" for path, source in sorted(done.mended.items())]),
             *listing("Given up:", [f"{each.path} is {each.why}" for each in done.left if each.is_given_up]),
             *listing("Not repaired:" if done.sources else "Found:", [f"{each.path} is {each.why}" for each in done.left if not each.is_given_up]),
             *listing("Not checked:", [f"{folder}. {why}" for folder, why in done.unchecked.items()]), *listing("Problems:", problems)]
    lines += ["No other damage was found." if lines else "No damage was found."] * is_good
    lines += done.repeated
    lines += [f"The damaged files are in {aside}. Delete that folder once all is well."] * bool(aside)
    return Result("\n".join(lines + advice(done)),
                  {"good": is_good, "repaired": [{"file": path, "source": source} for path, source in sorted(done.mended.items())],
                   "damage": [{"file": each.path, "why": each.why, "givenUp": each.is_given_up} for each in done.left],
                   "unchecked": done.unchecked, "problems": problems, "replaced": aside, "advice": advice(done),
                   **done.repeated_values}, is_good)


def refuse_newer_data(here: Site) -> None:
    """Before anything is mended or given up."""
    newer = redis_files.check_server(here)
    with contextlib.suppress(OSError):  # such as a full disk
        notes.tell(here, lambda path: path == notes.NEWER, newer)
    if newer:
        raise newer_server.NewerData(f"{newer_server.explain(newer[0].why)} Nothing was checked or changed.")


def repair(here: Site, source: Path | None, key: Path | None, check: bool, give_up: bool, sources_gone: bool, disk_gone: bool) -> Result:
    if check and (source or key or give_up):
        raise Refused("--check only looks at this installation, so it takes no source, --key, or --give-up.")
    here.refuse_if_absent()
    if sources_gone and not give_up:
        raise Refused("--sources-gone goes with --give-up.")
    if not check and not disk_gone and (mounts := folders.unmounted(here)):
        raise Refused(f"The disk that was mounted at {mounts[0]} is not there, so nothing was changed. Mount it, or a new one, and run "
                      "this again. To go on without that disk, add --disk-gone.")
    refuse_newer_data(here)
    is_running = here.await_redis()
    if give_up and is_running:
        here.refuse_standby()
    sources = None if check else Sources(here, source, key, sources_gone)
    with here.work_folder() as work, notes.long_turn(here), contextlib.ExitStack() as stack:
        if not (is_running := here.await_redis()):  # its turn may have been long in coming
            stack.enter_context(here.kept_stopped())
        done = Mending(here, work, sources, give_up, is_running)
        done.run()
        done.list_beside_backups()
        done.tell_backups()
    return report(done)


def main() -> None:
    parser = Parser("repair")
    command = parser.add_commands({"repair": repair, "step": slow_pass.step})["repair"]
    command.add_argument("source", type=Path, nargs="?")
    command.add_argument("--key", type=Path)
    for flag in ("--check", "--give-up", "--sources-gone", "--disk-gone"):
        command.add_argument(flag, action="store_true")
    parser.run(Site, interrupted="Interrupted. What was repaired stays so. Run it again for the rest.")
