"""Damages one file of a state folder at a time, by a seed.  Each time, the answers must be right or say what is missing,
`status` must name the file, and its remedy must bring every answer back."""
import contextlib
import fnmatch
import os
import pathlib
import random
import re
import shutil
import subprocess
import tempfile
from typing import NamedTuple

from portals import HttpPortal, cloud_event, registration
from remedy import remedy
from system import PATIENCE, ROOT, System, wait_until
from uploads import pdf, stored, upload
from workspace import Workspace

FLIP, CUT, LOSE = HARMS = ("flip", "cut", "lose")
FILES = "/v1/applications/A-1/documents"


class Kind(NamedTuple):
    pattern: str
    named: tuple = HARMS  # the harms that `status` names; the others must change no answer
    condition: str = "files-damaged"
    stops_start: bool = False


# A key or a rule that is gone may have been taken away on purpose.
KINDS = [Kind("documents/?/*"), Kind("audit/*.log", condition="audit-damaged"), Kind("audit/erasures"),
         Kind("secrets/*.secrets", stops_start=True), Kind("door.public", stops_start=True), Kind("restored-ms", stops_start=True),
         *(Kind(f"redis/appendonlydir/*.{ending}", stops_start=True) for ending in ("aof", "rdb", "manifest")),
         Kind("imports/*"), Kind("installation.json"),
         *(Kind(pattern, (FLIP, CUT)) for pattern in ("secrets/portal-*", "secrets/operator-*", "own/backup.key", "own/backup.recipients",
                                                      "own/ethics/*", "endorse.conf")),
         *(Kind(pattern, ()) for pattern in ("audit/index.sqlite", "audit/reached", "backup-*", "damage/files", "damage/[!f]*", "damage/fo*",
                                             "damage/spare/*", "audit/key.public"))]
# Backups prove themselves, and the rest is no data.
NOT_DATA = ("backups/*", "replaced/*", "run/*", "log/*", "mail/*", "*lock", "test.conf", "audit/index.sqlite-*", "audit/.*")


class Trial:
    def __init__(self, system, seed):
        print(f"seed {seed}; repeat it with DAMAGE_SEED={seed}")
        self.system, self.state, self.chance, self.ctl = system, pathlib.Path(system.state), random.Random(seed), system.doors.ctl
        system.add_portal("portal", "MassAIMH")
        self.portal = HttpPortal(system, "portal")
        self.ctl("operators", "add", "op", "--role", "coordinator", "--first")
        # A letter without an address is tried again later, which would add lines to the audit that no backup has.
        registered = registration("r-1", "A-1")
        person = f"person/{registered['data']['personId']}"
        for event in (cloud_event("n-1", "person.name.changed", person, displayName="Pat Example"),
                      cloud_event("a-1", "person.address.changed", person, email="pat@home.example"), registered):
            assert self.portal.post(event).status == 202
        self.coordinator = Workspace(system).add("coordinator", "MassAIMH")
        self.contents = {}
        self.add("new")
        older = self.add("older")
        older.write_bytes(older.read_bytes()[40:])  # as written before files had a checksum
        self.save()
        self.story = self.told()

    def add(self, document):
        before, self.contents[document] = stored(self.state), pdf(document, 70000)
        assert upload(self.portal, "applications/A-1", document, self.contents[document]).status == 200
        [file] = stored(self.state) - before
        return file

    def save(self):
        self.system.wait_quiet()
        for _ in range(2):
            since = self.ctl("audit", "status")["followed_ms"]
            wait_until("a cycle of the audit", lambda: self.ctl("audit", "status")["followed_ms"] > since)
        self.backup = self.ctl("backup", "save")["file"]
        self.step()

    def step(self):
        """What the timer does."""
        subprocess.run([f"{ROOT}/deploy/repair/main.py", "--state", self.state, "step"], env=self.system.environment, check=False)

    def told(self):
        return self.portal.get("/v1/applications/A-1").json["state"], self.system.story("A-1")["lines"][0]

    def answers_are_right(self):
        assert self.told() == self.story
        assert not self.lost_documents()

    def lost_documents(self):
        lost = {row["documentId"] for row in self.portal.get(FILES).json["documents"] if row.get("fileLost") and not row["removed"]}
        for document, content in self.contents.items():
            got = self.portal.get(f"{FILES}/{document}")
            assert got.json["reason"] == "file-lost" if document in lost else got.body == content, (document, got.status)
        return lost

    def names(self):
        return sorted(str(path.relative_to(self.state)) for path in self.state.rglob("*") if path.is_file())

    def every_file_has_a_kind(self):
        patterns = [*NOT_DATA, *(kind.pattern for kind in KINDS)]
        unknown = [name for name in self.names() if not any(fnmatch.fnmatch(name, pattern) for pattern in patterns)]
        assert not unknown, f"add these to KINDS: {unknown}"

    def harm(self, path, how, within=None):
        """As a disk does it: in place, and without a new time."""
        status = path.stat()
        at = self.chance.randrange(within or status.st_size)
        print(f"{how} {path.relative_to(self.state)} at {at}, {'running' if self.system.process else 'stopped'}", flush=True)
        if how == LOSE:
            path.unlink()
            return
        with open(path, "r+b", buffering=0) as file:
            if how == CUT:
                file.truncate(at)
            else:
                os.pwrite(file.fileno(), bytes([os.pread(file.fileno(), 1, at)[0] ^ 1 << self.chance.randrange(8)]), at)
        os.utime(path, ns=(status.st_atime_ns, status.st_mtime_ns))

    def choose(self, kind):
        return self.chance.choice([path for path in sorted(self.state.glob(kind.pattern)) if path.is_file() and path.stat().st_size])

    def status(self):
        done = subprocess.run([self.system.doors.endorsectl, "--state", self.state, "status"], capture_output=True, check=False)
        return " ".join((done.stdout + done.stderr).decode(errors="replace").split())

    def is_named(self, path):
        said = self.status()
        return path.name in said and "endorsectl repair" in said

    def all_is_well(self):
        wait_until("the end of all trouble", lambda: self.system.doors.run("status") == 0)
        self.answers_are_right()

    def while_running(self, kind, how):
        self.save() if kind.condition == "audit-damaged" else self.step()
        path = self.choose(kind)
        whole = path.read_bytes()
        if path.suffix == ".aof":  # What Redis has added since the last step has no checksum yet.
            self.step()
        self.harm(path, how, len(whole))
        self.step()
        if how in kind.named:
            wait_until(f"status naming {path.name}", lambda: self.is_named(path))
            if kind.condition != "audit-damaged":  # a download adds a line, which no backup has
                assert len(self.lost_documents()) <= kind.pattern.startswith("documents")
            if (kind.pattern, how) == ("own/backup.key", CUT):  # from the copy that the operator keeps
                path.write_bytes(whole)
            self.ctl("repair")
            assert kind.pattern.startswith("redis") or path.read_bytes().startswith(whole)
        if path.name == "key.public":
            wait_until("the audit's own repair", lambda: path.exists() and path.read_bytes() == whole)
        self.all_is_well()
        if kind.named and how not in kind.named:
            path.write_bytes(whole)

    def start_is_refused(self, path):
        done = subprocess.run([f"{ROOT}/deploy/run", "--state", self.state, "--port", str(self.system.port)], env=self.system.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=PATIENCE, check=False)
        assert done.returncode == os.EX_CONFIG and re.search(f"{path} is .* repair$", done.stderr), done
        assert self.is_named(path), self.status()

    def follow_advice(self):
        report = self.ctl("repair", may_fail=True)
        if not report["good"]:
            assert all(row["file"].startswith("redis") for row in report["damage"] if not row["givenUp"]), report
            assert not self.ctl("repair", "--give-up", may_fail=True)["good"], "Redis was given up beside a backup"
            self.ctl("backup", "restore", re.search(r"backup restore (\S+)", "\n".join(report["advice"]))[1])
        self.system.start()

    def stop(self):
        """With a backup that has everything."""
        self.system.stop()
        self.ctl("backup", "save")
        self.step()

    def while_stopped(self, kind, how):
        self.stop()
        path = self.choose(kind)
        self.harm(path, how)
        if kind.stops_start:
            self.start_is_refused(path)
        elif kind.named:
            found = self.ctl("repair", "--check", may_fail=True)["damage"]
            assert str(path.relative_to(self.state)) in [row["file"] for row in found], found
        self.follow_advice()
        self.all_is_well()

    def folder_is_lost(self, name, is_emptied):
        self.stop()
        shutil.rmtree(self.state / name)
        if is_emptied:
            (self.state / name / "lost+found").mkdir(parents=True)
        self.start_is_refused(self.state / name)
        with remedy("folder-lost", self.system):
            self.follow_advice()
        self.all_is_well()


@contextlib.contextmanager
def damage_trial(seed):
    state = pathlib.Path(tempfile.mkdtemp(prefix="endorse-test-"))
    for name, text in {"restored-ms": "1767225600000\n", "imports/Example-1.json": '{"association": "Example"}\n',
                       "audit/erasures": "<P-8>\n<P-9/MassAIMH>\n",
                       "own/ethics/network.txt": pathlib.Path(ROOT, "deploy/ethics/network.txt").read_text()}.items():
        (state / name).parent.mkdir(parents=True, exist_ok=True)
        (state / name).write_text(text)
    with System(state=str(state), settings='sandbox = "yes"\naudit_cycle_seconds = "1"\n') as system:
        yield Trial(system, int(os.environ.get("DAMAGE_SEED", seed)))
    shutil.rmtree(state)
