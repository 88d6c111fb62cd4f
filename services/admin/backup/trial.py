"""Runs Redis and single programs on an unpacked backup, with no door and no courier."""
import contextlib
import functools
import json
import os
import signal
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any, Callable, Iterator

from ..command_line import progress
from ..installation import SHARE, Installation, Refused, call
from ..repair import damage, documents, newer_server


class Trial(Installation):
    def __init__(self, state: Path, endorsectl: Path, run: Path) -> None:
        super().__init__(state, endorsectl)
        self.run, self.config = run, Path(os.devnull)
        self.processes: dict[str, subprocess.Popen[bytes]] = {}
        self.found: tuple[damage.Damage, ...] | None = None

    def audit(self) -> Path:
        return self.state / "audit"

    def environment(self) -> dict[str, str]:
        """Of the caller's ENDORSE_ settings, only those that a restore's intake needs.  Others could lead a program to
        the real installation."""
        kept = {name: os.environ[name] for name in ("PATH", "ENDORSE_SANDBOX", "ENDORSE_PUBLIC_URL") if name in os.environ}
        return kept | {"ENDORSE_COPY": "yes"} | self.places(self.config)

    def step(self, name: str) -> None:
        call(SHARE / "service", name, env=self.environment())

    def start(self, name: str, *command: str | Path) -> None:
        with open(self.run / f"{name}.log", "wb") as log:
            self.processes[name] = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", *command], stdin=subprocess.DEVNULL,
                                                    stdout=log, stderr=log, env=self.environment())
        with contextlib.suppress(OSError):  # if memory runs out, the kernel must end the copy and not the service
            Path(f"/proc/{self.processes[name].pid}/oom_score_adj").write_text("1000")

    def log(self, name: str) -> str:
        return (self.run / f"{name}.log").read_text(errors="replace")

    def command_of(self, name: str) -> list[str | Path]:
        return ["sh", "-ac", '. "$ENDORSE_RUN_DIR/environment" && exec "$@"', name, self.endorsectl.with_name(f"endorse-{name}"),
                "--state-dir", self.state, "--redis-socket=", "--secrets-file=", "--instances="]

    def start_program(self, name: str, *flags: str) -> None:
        self.start(name, *self.command_of(name), "--log-level=info", *flags)
        self.wait_for(lambda: '"READY"' in self.log(name))

    def damaged_records(self) -> list[str]:
        """Those that an upgrade could give no checkpoint.  The programs only read the store for this."""
        return [record for name in ("intake", "reference", "exam", "desk", "renewal", "courier")
                for record in call(*self.command_of(name), "--log-level=error", "--check-records", env=self.environment()).split()]

    def wait_for(self, is_done: Callable[[], object]) -> None:
        """As long as it takes, since that depends on the size of the data."""
        while not is_done():
            for name, process in self.processes.items():
                if process.poll() == -signal.SIGKILL:
                    raise Refused(f"{name} was killed on the copy. The machine may lack the memory for a second Redis.")
                if process.returncode is not None:
                    raise Refused("\n".join([f"{name} does not start on the copy:", *self.log(name).splitlines()[-4:]]))
            time.sleep(0.1)

    def stop(self, name: str) -> None:
        process = self.processes.pop(name)
        process.terminate()
        process.wait()

    def has_audited(self) -> bool:
        status = self.ctl("audit", "status")
        if status["error"]:
            raise Refused(f"The audit cannot read the copy: {status['error']}")
        return bool(status["followed_ms"])

    def of_backup(self) -> dict[str, Any]:
        return dict(json.loads((self.state.parent / "backup.json").read_bytes()))

    def data_ms(self) -> int:
        """The time of the unpacked backup's data.  Ask before a program runs on it."""
        described = self.of_backup()
        beat = self.redis("HGET", "wf:machines", "ms")
        times = {"machines": int(beat or 0),
                 "programs": max((json.loads(row).get("at", 0) for row in self.redis("HVALS", "wf:workers").split("\n") if row), default=0)}
        dated_by = described.get("dated_by", "programs" if beat else "saving")  # earlier releases do not say
        return int(min(described["saved_ms"], times.get(dated_by) or described["saved_ms"]))

    @functools.cached_property
    def audit_report(self) -> dict[str, Any]:
        progress("Checking the audit copy ...")
        return damage.audit_report(self, self.audit())

    def lacks(self) -> tuple[damage.Damage, ...]:
        """The store judges the documents: it knows which are missing, and does not list an upload that was under way."""
        if self.found is None:
            found = [each for each in damage.find(self.state, self.audit_report) if not documents.shelf_of(each.path)]
            found += [damage.Damage(*each) for each in self.of_backup().get("damaged", {}).items()
                      if not each[0].endswith(".secrets")]  # proof.mend_secrets has seen to those
            self.found = tuple(dict.fromkeys(found + documents.check(self, self.state)))
        return self.found

    def prove(self) -> int:
        """Returns the number of journal lines that were proved.  Damage that `lacks` names does not fail the proof, and
        neither does a block that the audit was still writing."""
        is_damaged = any(Path(each.path).match("audit/*.log") for each in self.lacks())
        progress("Comparing the store with the audit copy ...")
        self.start_program("audit", "--audit-reread-lines=10000", "--journal-days=36500")
        self.wait_for(self.has_audited)
        alarms = self.ctl("audit", "status")["alarms"][self.audit_report["alarms"]:]
        alarms = [alarm for alarm in alarms if not (is_damaged and alarm["kind"] == "copy-altered")]
        self.stop("audit")
        if alarms:
            raise Refused(f"The store does not match the audit copy in {alarms[0]['stream']}. {alarms[0]['meaning']}")
        return int(self.audit_report["lines"])


@contextlib.contextmanager
def started(state: Path, endorsectl: Path) -> Iterator[Trial]:
    newer_server.refuse(newer_server.snapshots_in(state))
    with tempfile.TemporaryDirectory(prefix="endorse-") as run:  # a socket's path must be short
        trial = Trial(state, endorsectl, Path(run))
        try:
            trial.step("prepare")
            trial.start("redis", SHARE / "redis/server", trial.run / "redis.conf", "--maxmemory", "0")
            trial.wait_for(lambda: "ready to accept connections" in trial.log("redis").lower())
            trial.step("open-store")
            yield trial
        finally:
            for name in reversed(list(trial.processes)):
                trial.stop(name)
