"""Where the parts of an installation are, and the tools that reach them."""
import contextlib
import fcntl
import functools
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Iterator

ABOVE = Path(__file__).resolve().parents[1]
IS_INSTALLED = ABOVE.match("share/endorse")
SHARE = ABOVE if IS_INSTALLED else ABOVE.parent / "deploy"
ENDORSECTL = (SHARE.parents[1] / "libexec/endorse" if IS_INSTALLED
              else Path(os.environ.get("ENDORSE_BUILD") or SHARE.parent / "build", "bin")) / "endorsectl"
IS_CONTAINER = bool(os.environ.get("ENDORSE_CONTAINER"))
SERVICE_STATE = Path("/var/lib/endorse")
REHEARSAL = "is-rehearsal"  # the mark in the state folder
REDIS_SECONDS = 180  # one that hangs is restarted after a minute
RESTART_SECONDS = 10  # under systemd, no lock is held between two runs of Redis


class Refused(Exception):
    """Says what is wrong and what to do."""


def call(*command: str | Path, **options: Any) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    if done.returncode:
        raise Refused((done.stderr or done.stdout).strip().removeprefix("endorse: ") or f"{command[0]} ended with {done.returncode}.")
    return str(done.stdout).strip()


def redis_program(name: str) -> str:
    """Redis's "cli", "check-rdb", or "check-aof", or Valkey's where there is no Redis.  For the shell, deploy/redis/programs.sh
    does the same."""
    return next(filter(shutil.which, (f"redis-{name}", f"valkey-{name}")), f"redis-{name}")


@functools.lru_cache(maxsize=64)
def setting_in(state: Path, config: Path, build: Path, name: str, default: str, _sources: object) -> str:
    """Each question starts a shell, and one backup asks twenty times.  An answer is kept while its sources are the same."""
    return call(SHARE / "service", "setting", name, default,
                env=os.environ | {"ENDORSE_STATE": str(state), "ENDORSE_CONFIG": str(config), "ENDORSE_BUILD": str(build)})


def release() -> str:
    if IS_INSTALLED:
        return (SHARE / "release").read_text().strip()
    return str(re.findall(r"project\(endorse VERSION (\S+)", (SHARE.parent / "CMakeLists.txt").read_text())[0])


def rows_of(path: Path) -> list[list[str]]:
    return [line.split() for line in path.read_text().splitlines() if line.strip() and not line.startswith("#")]


@contextlib.contextmanager
def locked(path: Path, refusal: str) -> Iterator[None]:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Refused(refusal) from None
        yield
    finally:
        os.close(descriptor)


class Installation:
    def __init__(self, state: Path, endorsectl: Path = ENDORSECTL) -> None:
        """The folder need not exist."""
        self.state, self.endorsectl = state.resolve(), endorsectl
        self.is_service = self.state == SERVICE_STATE.resolve()
        self.own = Path("/etc/endorse") if self.is_service else self.state / "own"
        self.usual_config = (self.own if self.is_service else self.state) / "endorse.conf"
        self.config = self.usual_config
        self.run = Path("/run/endorse") if self.is_service else self.state / "run"
        if not self.is_service:
            with contextlib.suppress(FileNotFoundError, KeyError, ValueError):
                self.config = Path(self.described()["config"])

    def described(self) -> dict[str, Any]:
        """What the last start wrote down (deploy/state.sh)."""
        return dict(json.loads((self.state / "installation.json").read_bytes()))

    def exists(self) -> bool:
        return (self.state / "secrets/admin.secrets").exists()

    def refuse_if_absent(self) -> None:
        if not self.exists():
            raise Refused(f"There is no installation in {self.state}. Name its folder with --state.")

    def places(self, config: Path) -> dict[str, str]:
        """The environment that leads deploy/service here."""
        return {"ENDORSE_STATE": str(self.state), "ENDORSE_RUN_DIR": str(self.run), "ENDORSE_CONFIG": str(config),
                "ENDORSE_OWN_DIR": str(self.own), "ENDORSE_BUILD": str(self.endorsectl.parent.parent)}

    def sure_setting(self, name: str, default: str | Path = "") -> str:
        """Refuses if the file cannot be understood."""
        config, content = self.config if self.config.exists() else Path(os.devnull), None
        with contextlib.suppress(OSError):
            content = config.read_bytes()
        variable = os.environ.get(f"ENDORSE_{name.upper()}")
        return setting_in(self.state, config, self.endorsectl.parent.parent, name, str(default), (content, variable, self.is_rehearsal()))

    def setting(self, name: str, default: str | Path = "") -> str:
        """If the file cannot be understood, the settings of the last start count, so that backups and repairs go on.
        That is a guess, so whatever deletes asks sure_setting()."""
        with contextlib.suppress(Refused):
            return self.sure_setting(name, default)
        variable = os.environ.get(f"ENDORSE_{name.upper()}")
        with contextlib.suppress(OSError, KeyError, ValueError):
            return str(variable or self.described()["settings"][name] or default)
        return str(variable or default)

    def default_backups(self) -> Path:
        return Path("/var/backups/endorse") if self.is_service else self.state / "backups"

    def backups(self) -> Path:
        return Path(self.setting("backup_dir", self.default_backups()))

    def audit(self) -> Path:
        return Path(self.setting("audit_dir", self.state / "audit"))

    def name(self) -> str:
        """Tells installations apart that keep their backups in one folder."""
        return (self.audit() / "key.public").read_text()[:8]

    def is_same_as(self, copy: "Installation") -> bool:
        return os.access(self.audit() / "key.public", os.R_OK) and self.name() == copy.name()

    def is_stopping(self) -> bool:
        """Whether systemd was told to stop Endorse, and the programs or Redis still finish."""
        return (self.is_service and Path("/run/systemd/system").exists()
                and "stop" in call("systemctl", "list-jobs", "--no-legend", "endorse-redis.service").split())

    def is_running(self, seconds: float | None = None) -> bool:
        """Waits for the end of a stop that is under way."""
        while self.is_stopping():
            time.sleep(0.2)
        return subprocess.run([redis_program("cli"), "-s", self.run / "redis.sock", "PING"], capture_output=True, check=False,
                              timeout=seconds).returncode == 0

    def is_loading(self) -> bool:
        try:
            return "loading:1" in self.redis("INFO", "persistence").split()
        except (Refused, OSError, ValueError, KeyError):  # the secrets may be what needs repair
            return False

    def await_redis(self) -> bool:
        """Whether Endorse runs.  Waits while it starts, or while Redis hangs or is restarted."""
        began, busy_at = time.monotonic(), 0.0
        while True:
            with contextlib.suppress(subprocess.TimeoutExpired):
                if self.is_running(5):
                    if not self.is_loading():
                        return True
                elif not self.is_locked():
                    if not busy_at or time.monotonic() - busy_at > RESTART_SECONDS:
                        return False
                    time.sleep(0.5)
                    continue
            if time.monotonic() - began >= REDIS_SECONDS:
                raise Refused(f"Redis did not answer for {REDIS_SECONDS // 60} minutes. Try again when it is back. "
                              "If it cannot start, stop Endorse and run `endorsectl repair`.")
            if not busy_at:
                print(f"Redis does not answer yet. Waiting up to {REDIS_SECONDS // 60} minutes.", file=sys.stderr)
            busy_at = time.monotonic()
            time.sleep(0.5)

    def locks(self) -> list[Path]:
        return [lock for lock in (self.state / "lock", self.state / "redis/lock") if lock.exists()]

    def is_locked(self) -> bool:
        with contextlib.suppress(Refused), contextlib.ExitStack() as locks:
            for lock in self.locks():
                locks.enter_context(locked(lock, ""))
            return False
        return True

    def is_member(self) -> bool:
        """Of a group of machines."""
        return (self.state / "machines/members.json").exists()

    def is_rehearsal(self) -> bool:
        return os.path.exists(self.state / REHEARSAL)

    def refuse_rehearsal(self) -> None:
        if self.is_rehearsal():
            raise Refused(f"{self.state} is a rehearsal, which sends and backs up nothing. Run this on the real installation.")

    def refuse_standby(self) -> None:
        if self.is_member() and not (self.run / "active").exists():
            raise Refused("This machine stands by. Run this on the active one, which `endorsectl machines status` names.")

    def redis_password(self, user: str) -> str:
        return {name: value for name, value, *_ in rows_of(self.state / f"secrets/{user}.secrets")}["redis-password"]

    def redis(self, *words: str | Path, script: str = "") -> str:
        return call(redis_program("cli"), "-e", "-s", self.run / "redis.sock", "--user", "admin", *words, input=script,
                    env=os.environ | {"REDISCLI_AUTH": self.redis_password("admin")})

    def ctl(self, *words: str, text: str = "") -> Any:
        """What endorsectl prints with --json, even if that is bad news."""
        done = subprocess.run([self.endorsectl, "--state", self.state, "--json", *words], input=text, capture_output=True,
                              text=True, check=False)
        if not done.stdout:
            raise Refused(done.stderr.strip())
        return json.loads(done.stdout)

    @contextlib.contextmanager
    def work_folder(self) -> Iterator[Path]:
        """For what is not encrypted.  What a killed run left there goes with the next run."""
        folder = self.state / "backup-work"
        with locked(self.state, "Another backup or restore is running. Try again when it has ended."):
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir(mode=0o700)
            try:
                yield folder
            finally:
                shutil.rmtree(folder)

    @contextlib.contextmanager
    def kept_stopped(self) -> Iterator[None]:
        how = "systemctl stop endorse" if self.is_service else "docker compose stop" if IS_CONTAINER else "Ctrl-C where it runs"
        refusal = f"Endorse is running or starting. Stop it first: {how}"
        if self.is_running():
            raise Refused(refusal)
        with contextlib.ExitStack() as locks:
            for lock in self.locks():
                locks.enter_context(locked(lock, refusal))
            yield
