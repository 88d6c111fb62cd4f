"""One run of `endorsectl repair`.  Secrets come first and documents last, since each part needs those before it.

--give-up accepts as lost what no source has. It never gives up the programs' secrets, since the data is unreadable
without them. It gives up Redis's files only if there is no backup and no other machine, and then repeats the erasures and
revocations that they lack. If a lost folder's disk is not mounted, a repair changes nothing without --disk-gone.

The audit copy is proved by its hashes and signatures. Secrets and keys are proved by a checksum, and mended by trying
each single bit, or from a source. Settings, rules, imports, and the list of erasures are proved by the checksum of the
last check, and mended from a spare copy in damage/ or from a source. Redis's own programs check its files."""
import contextlib
import shutil
import time
from pathlib import Path
from typing import Any, Iterator

from ..backup import erasures, standing, trial
from ..command_line import note
from ..installation import Installation, Refused
from ..machines import fetch
from . import damage, documents, folders, notes, redis_files, small_files
from .damage import MISSING, Damage
from .notes import Site
from .sources import Sources

HERE = "what is on this machine"
ONLY_REDIS_KNOWS = "Only Redis knows which there are."  # of the documents


def paths_of(damages: list[Damage]) -> set[str]:
    return {each.path for each in damages if not each.is_given_up}


class Mending:
    def __init__(self, here: Site, work: Path, sources: Sources | None, gives_up: bool, is_running: bool) -> None:
        """Without sources, it only checks."""
        self.here, self.work, self.sources, self.may_give_up = here, work, sources, gives_up
        self.is_running, self.lost_at_first = is_running, folders.check(here)
        self.left: list[Damage] = []
        self.mended: dict[str, str] = {}  # path: source
        self.unchecked: dict[str, str] = {}  # folder: why
        self.problems: list[str] = []
        self.given_up_now: set[str] = set()  # paths; `left` also has what an earlier repair gave up
        self.repeated: list[str] = []  # for the operator, once Redis's files are given up
        self.repeated_values: dict[str, Any] = {}  # the same for --json

    @property
    def gives_up(self) -> bool:
        """Ask after the sources were tried."""
        return self.may_give_up and self.sources is not None and self.sources.are_exhausted()

    def is_lost(self, folder: str) -> bool:
        return folder in paths_of(folders.check(self.here))

    def wanted(self, damages: list[Damage]) -> set[str]:
        """What was given up is looked for again only if the operator names a source or a key."""
        return {each.path for each in damages} if self.sources and (self.sources.named or self.sources.key) else paths_of(damages)

    def small(self, of_audit: bool) -> None:
        """Those in the audit folder wait for it, because they would make an empty folder look like a new one."""
        def find() -> list[Damage]:
            return [each for each in small_files.check_and_note(self.here) if each.path.startswith("audit/") == of_audit]

        def mend(source: str, folder: Path | None) -> None:
            self.mended |= {name: source for name in paths_of(find()) if small_files.mend(self.here, name, folder)}

        if self.sources and find():
            mend(HERE, None)
            for source, folder in self.sources.copies(self.work, lambda: (names := paths_of(find())) and names | {"secrets/pending-keys"}):
                mend(source, folder)
        left = [each._replace(is_given_up=self.gives_up and small_files.give_up(self.here, each.path)) for each in find()]
        self.given_up_now |= {each.path for each in left if each.is_given_up}
        self.left += left

    def list_beside_backups(self) -> None:
        """It is no part of the data, so it raises no condition: each save and each copy also writes it anew."""
        with contextlib.suppress(FileNotFoundError):
            file = erasures.list_in(self.here.backups(), self.here)
            if not file.exists() or not erasures.readings(file, self.here.path(small_files.ERASURES))[file].faults:
                return
            if self.sources and erasures.keep(self.here, file.parent):
                self.mended[str(file)] = small_files.ERASURES
            else:
                self.left.append(Damage(str(file), damage.CHANGED))

    def is_back(self, lack: Damage) -> bool:
        if lack.path.partition("/")[0] in self.unchecked or {lack.path, lack.path.partition("/")[0]} & paths_of(self.left):
            return False
        return lack.path in self.mended or lack.path.startswith("audit/") and lack not in self.left

    def tell_backups(self) -> None:
        unread = self.sources.problems if self.sources else {}
        self.problems += [f"The backup {each.file.name} has failed. {each.failure.splitlines()[0]} For a new one, run: {self.here.command('backup save')}"
                          for each in standing.notice_damage(self.here, *map(Path, unread)) if standing.is_marked_failed(self.here, each.file)]
        for source in set(unread) & set(self.mended.values()):
            unread[source] = f"Only a part of {source} could be read. What was taken from it was proved good."
        if self.mended:
            with contextlib.suppress(Refused, OSError, ValueError):  # the repair stands, and its advice is to save
                standing.notice_found(self.here, self.is_back)

    def take_spared(self) -> None:
        """The other machines know a key from the moment it was made, and so can tell damage from before our first check."""
        for name, address in fetch.spared(self.here).items():
            if self.sources and fetch.fetch(self.here, address, [name], self.work / "spared"):
                content = (self.work / "spared" / name).read_bytes()
                if name not in self.mended and content != self.here.read(name):
                    self.here.replace(name, content, 0o644 if name == "door.public" else 0o600)
                    small_files.check_and_note(self.here, name)
                    self.mended[name] = address
                self.left = [each for each in self.left if each.path != name]
            elif name not in paths_of(self.left):
                self.left.append(Damage(name, f"damaged, as {address} can tell"))

    def ask_audit(self, *words: str) -> Any:
        self.here.make_folder("audit")
        return self.here.ctl("audit", *words, "--folder", str(self.here.audit()))

    def audit(self) -> None:
        note("Checking the audit folder.")
        was_lost = self.is_lost("audit")
        if not was_lost:
            self.small(of_audit=True)
        found = [Damage("audit", MISSING)] if was_lost else damage.of_audit_report(damage.audit_report(self.here, self.here.audit()))

        def names() -> set[str]:
            paths = self.wanted(found)
            return paths if all(self.here.path(path).is_file() for path in paths) else {"audit/*"}

        try:
            for source, folder in self.sources.copies(self.work, names) if self.sources else ():
                if any(folder.glob("audit/*.log")):
                    report = self.ask_audit("mend", str(folder / "audit"), "--replaced", str(self.here.place_aside("audit")))
                    before, found = found, found if self.is_lost("audit") else damage.of_audit_report(report)
                    tried = {each.path for each in before} | {f"audit/{name}" for name in report["mended"] if not was_lost}
                    self.mended |= dict.fromkeys(tried - {each.path for each in found}, source)
            if self.gives_up and paths_of(found):
                found = damage.of_audit_report(self.ask_audit("give-up"))
                self.given_up_now.add("audit")
        finally:
            self.left += [each for each in found if each.path != "audit"]
        if was_lost and not self.is_lost("audit"):
            self.small(of_audit=True)

    def redis(self) -> None:
        def find() -> list[Damage]:
            return [Damage("redis", MISSING)] if self.is_lost("redis") else redis_files.check(self.here)

        note("Checking Redis's files.")
        found = find()
        if found and self.sources:
            try:
                if self.is_running:
                    redis_files.rewrite(self.here)
                elif redis_files.MANIFEST in paths_of(found):
                    redis_files.mend_manifest(self.here)
            except Refused as error:
                self.problems.append(str(error))
            before, found = found, find()
            self.mended |= dict.fromkeys(paths_of(before) - paths_of(found), "Redis's memory" if self.is_running else HERE)
        self.left += found

    @contextlib.contextmanager
    def private_store(self, keeps: tuple[bool, bool] | None) -> Iterator[trial.Trial]:
        """`keeps` says whether the snapshot and the log stay in a copy that is cut.  None: it is not cut."""
        copy = self.work / "state"
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(self.here.path("secrets"), copy / "secrets")
        if not keeps or self.here.path(redis_files.FOLDER).exists():
            shutil.copytree(self.here.path(redis_files.FOLDER), copy / redis_files.FOLDER)
        if keeps:
            redis_files.cut(Site(copy), *keeps)
        with trial.started(copy, self.here.endorsectl) as store:
            yield store

    def try_store(self, stack: contextlib.ExitStack, keeps: tuple[bool, bool] | None = None) -> trial.Trial | None:
        try:
            return stack.enter_context(self.private_store(keeps))
        except Refused as error:
            if not redis_files.COMPLAINT.search(str(error)):
                raise
            return None

    def give_up_store(self, copy: trial.Trial) -> None:
        """The damaged files stay until the copy is ready, so Endorse cannot start on data that lacks an erasure."""
        from . import repeating  # It loads the client of Redis, which would slow the start of every check.

        note("Repeating erasures and revocations.")
        try:
            done = repeating.repeat(self.here, copy)
        except Refused as error:
            self.problems.append(f"Redis's files were not given up, because erasures and revocations could not be repeated: {error}")
            raise Refused(ONLY_REDIS_KNOWS) from None
        redis_files.replace(self.here, copy.state)
        self.repeated, self.repeated_values = [f"Erasures that were repeated: {done.erased}.", *done.lines], done.values
        self.given_up_now.add("redis")
        self.left = [each._replace(is_given_up=True) if each.path.startswith("redis") else each for each in self.left]

    def open_store(self, stack: contextlib.ExitStack) -> Installation:
        """While Endorse is stopped, a private Redis runs on a copy.  That also proves that Redis takes its files."""
        if self.is_running:
            return self.here
        if not any(path.startswith("redis") for path in paths_of(self.left)):
            if store := self.try_store(stack):
                return store
            self.left.append(Damage(redis_files.FOLDER, "damaged: Redis does not start on it"))
        # A backup loses less, and its restore tells the portals.  A member has the others.
        if self.gives_up and self.sources and not self.sources.backups() and not self.here.is_member():
            for keeps in ((True, True), (True, False), (False, False)):
                if store := self.try_store(stack, keeps):
                    self.give_up_store(store)
                    return store
        raise Refused(ONLY_REDIS_KNOWS)

    def check_documents(self, store: Installation) -> list[Damage]:
        shelves, found, told = documents.shelves(store), [], time.monotonic()
        for first in range(0, len(shelves), documents.AT_ONCE):
            if time.monotonic() - told > 5:
                told = time.monotonic()
                note(f"  {100 * first // len(shelves)} %")
            found += documents.check(store, self.here.state, shelves[first:first + documents.AT_ONCE])
        return found

    def mend_documents(self, store: Installation, sources: Sources, found: list[Damage]) -> list[Damage]:
        def names() -> set[str]:
            return self.wanted(found) - set(self.mended)

        def mend(source: str, folder: Path) -> None:
            self.mended |= dict.fromkeys(documents.mend(self.here, store, names(), folder), source)

        for each in found:
            if each.why != MISSING:
                documents.mend_head(self.here, each.path, self.work / "heads")
        mend(HERE, self.work / "heads")
        for source, folder in sources.copies(self.work, names):
            mend(source, folder)
        left = [each for each in found if each.path not in self.mended]
        if self.gives_up or not paths_of(left) or not self.is_lost("documents"):
            self.mended |= {"documents": HERE} if not found and self.is_lost("documents") else {}
            documents.make_folders(self.here)
            documents.give_up(self.here, store, paths_of(left) if self.gives_up else set())
            self.given_up_now |= paths_of(left) if self.gives_up else set()
        return [each._replace(is_given_up=True) for each in left] if self.gives_up else left

    def documents(self) -> None:
        note("Checking the documents.")
        with contextlib.ExitStack() as stack:
            store = self.open_store(stack)
            found = self.check_documents(store)
            self.left += self.mend_documents(store, self.sources, found) if self.sources else found

    def run(self) -> None:
        note("Checking secrets, keys, and settings.")
        self.small(of_audit=False)
        try:
            self.take_spared()
        except (Refused, OSError, ValueError) as error:
            self.problems.append(f"The other machines could not be asked: {error}")
        lacks_secrets = any(small_files.kind_of(path) is small_files.BUNDLE for path in paths_of(self.left))
        for folder, part in (("audit", self.audit), ("redis", self.redis), ("documents", self.documents)):
            try:
                if lacks_secrets:
                    raise Refused("The secrets must be whole first.")
                part()
            except Refused as error:
                self.unchecked[folder] = str(error)
        if self.given_up_now:  # only the folders, since a file's name may be a record's
            notes.tell_history(self.here, "gave-up", ", ".join(sorted({path.partition("/")[0] for path in self.given_up_now})))
        lost = folders.check(self.here)
        given_up = [each for each in self.left if each.is_given_up]
        self.left = folders.outside(lost + [each for each in self.left if not each.is_given_up and each.path not in notes.FOLDERS]) + given_up
        folders.note(self.here)
        skipped = tuple(f"{folder}/" for folder in self.unchecked)
        notes.tell(self.here, lambda path: not path.startswith(skipped) if path else not skipped, self.left)
