"""A whole installation for a test: its own state folder and ports, started and stopped as a user would."""
import contextlib
import json
import os
import pathlib
import random
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
BUILD = os.environ.get("ENDORSE_BUILD") or os.path.join(ROOT, "build")
RUN = os.path.join(os.environ.get("ENDORSE_CHECKOUT") or ROOT, "deploy", "run")  # deploy/bench --against names another
sys.path.insert(0, os.path.join(ROOT, "deploy", "demo"))
sys.path.append(os.path.join(ROOT, "services"))  # for the package admin
from doors import Doors  # noqa: E402

PATIENCE = 300  # seconds for a command that only a fault would keep from ending
REGISTRY_SLICE = "{renewal:0}:x:h:registry-ended"
SKIPPED = 77  # the exit code that CTest knows as SKIP_RETURN_CODE
CLAIMS = []  # of ports, held until the test ends


def skip(reason):
    """Ends the test as skipped."""
    print(f"SKIPPED: {os.path.basename(sys.argv[0])}: {reason}")
    raise SystemExit(SKIPPED)


def need_node_package(name):
    if not shutil.which("node") or not os.path.isdir(os.path.join(BUILD, "node", "node_modules", name)):
        skip("node and the packages of tests/package.json are needed; deploy/test --all fetches them with npm")


def free_ports():
    """A port N with N+1 to N+3 free too, which no other test gets until this one ends.  A port that looks free may be that
    of an installation that is starting or restarting, so each test also holds a name that the kernel gives to one only."""
    for _ in range(200):
        port = random.randrange(15000, 32000, 4)  # below those that the system gives to whoever connects
        with contextlib.suppress(OSError), contextlib.ExitStack() as unless_free:
            claim = unless_free.enter_context(socket.socket(socket.AF_UNIX))
            claim.bind(f"\0endorse-test-ports-{port}")
            for offset in range(4):
                with socket.socket() as probe:
                    probe.bind(("127.0.0.1", port + offset))
            CLAIMS.append(unless_free.pop_all())
            return port
    raise RuntimeError("no four free ports in a row")


def slowdown():
    """How many tasks compete for each processor, at least 1."""
    with open("/proc/loadavg", encoding="ascii") as file:
        last_minute, _, _, tasks, _ = file.read().split()
    return max(1.0, max(float(last_minute), int(tasks.split("/")[0])) / len(os.sched_getaffinity(0)))


def json_lines(path):
    """What another process has written to a file so far, without a line that it is still writing."""
    if not os.path.exists(path):
        return []
    with open(path, "rb") as file:
        return [json.loads(line) for line in file.read().split(b"\n")[:-1]]


def wait_until(what, condition, seconds=60, pause=0.03):
    """Returns the first true value of `condition`.  The seconds are those of an idle machine: on a busy one they pass
    more slowly.  The condition gets a last try after the time is up, and polling slows down as the wait grows."""
    waited, last = 0.0, time.monotonic()
    while not (value := condition()):
        if waited >= seconds:
            raise AssertionError(f"{what} did not happen within {seconds} s")
        # A costly condition would take the processor from what it waits for.
        time.sleep(max(pause, min(max(waited / 10, time.monotonic() - last), 0.5)))
        now = time.monotonic()
        waited, last = waited + (now - last) / slowdown(), now
    return value


def ask_redis(path, user, password, words):
    """What redis-cli would print.  Starting it costs fifty times as much, and tests ask thousands of times."""
    def reply(stream):
        line = stream.readline()
        if not line:
            raise ConnectionError("Redis closed the connection")
        kind, text = line[:1], line[1:-2]
        if kind == b"*":
            return b"\n".join(reply(stream) for _ in range(int(text)))
        if kind == b"$":
            return stream.read(int(text) + 2)[:-2] if int(text) >= 0 else b""
        return text

    with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as stream:
        connection.settimeout(PATIENCE)
        connection.connect(path)
        for command in (("AUTH", user, password), words):
            parts = [os.fsencode(word) for word in command]
            connection.sendall(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts))
            printed = reply(stream)
        return printed + b"\n"


class System:
    """with System() as system: ...   keeps the logs and says where when the test fails."""

    def __init__(self, *options, settings="", path_first=None, environment=None, state=None):
        self.state = state or tempfile.mkdtemp(prefix="endorse-test-")
        os.chmod(self.state, 0o711)
        self.keep = state is not None
        self.port = free_ports()
        self.options = options
        self.environment = dict(os.environ, ENDORSE_BUILD=BUILD) | (environment or {})
        if path_first:
            self.environment["PATH"] = path_first + ":" + self.environment["PATH"]
        self.settings = settings
        self.process = None
        self.doors = Doors(self.state, self.port)
        self.http = self.doors.http

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, kind, value, trace):
        self.stop()
        has_failed = kind is not None and not (kind is SystemExit and value.code == SKIPPED)
        if not has_failed and not self.keep:
            shutil.rmtree(self.state, ignore_errors=True)
        elif has_failed:
            print(f"the state folder is kept: {self.state}")
            self.print_logs()

    def start(self):
        command = [RUN, "--state", self.state, "--port", str(self.port), *self.options]
        if self.settings:
            config = os.path.join(self.state, "test.conf")
            with open(config, "w", encoding="utf-8") as file:
                file.write(self.settings)
            os.chmod(config, 0o644)
            command += ["--config", config]
        self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                        stderr=subprocess.STDOUT, text=True, env=self.environment)
        said = []
        for line in self.process.stdout:
            said.append(line)
            if "Ctrl-C" in line:
                return
        self.process.wait()
        self.print_logs()
        raise AssertionError("deploy/run did not come up:\n" + "".join(said))

    def stop(self):
        if self.process and self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
            self.process.communicate(timeout=PATIENCE)
        self.process = None

    def print_logs(self):
        folder = os.path.join(self.state, "log")
        for name in sorted(os.listdir(folder)) if os.path.isdir(folder) else []:
            current = os.path.join(folder, name, "current") if os.path.isdir(os.path.join(folder, name)) else \
                os.path.join(folder, name)
            try:
                with open(current, encoding="utf-8", errors="replace") as file:
                    tail = file.readlines()[-8:]
            except OSError:
                continue
            if tail:
                print(f"--- {name}")
                print("".join(tail), end="")

    # ---- the programs ----

    def services(self):
        folder = os.path.join(self.state, "run", "service")
        return sorted(name for name in os.listdir(folder) if not name.startswith("."))

    def pid(self, service):
        done = subprocess.run(["s6-svstat", "-o", "pid", os.path.join(self.state, "run", "service", service)],
                              capture_output=True, text=True, check=False)
        return int(done.stdout.strip() or "-1")

    def running_pid(self, service):
        """For a signal: `pid` gives -1 for a program that is down, and a signal to -1 reaches every process."""
        pid = self.pid(service)
        assert pid > 0, f"{service} is not running"
        return pid

    def kill(self, service):
        """kill -9 of one program; False if it was not running at that moment."""
        pid = self.pid(service)
        if pid <= 0:
            return False
        self.forget_deaths(service)
        os.kill(pid, signal.SIGKILL)
        return True

    def forget_deaths(self, service):
        """The supervisor then waits one second before the next start, where it would double that with each early death."""
        with open(os.path.join(self.state, "run", "service", service, "backoff"), "r+", encoding="ascii") as file:
            file.write("1\n")  # in place, which also works on a full disk

    def row(self, service):
        return next(row for row in self.doors.ctl("workers", may_fail=True) if row["name"] == service)

    def conditions(self):
        """What endorsectl status names, by id."""
        return {row["id"]: row for row in self.doors.ctl("status", may_fail=True)["conditions"]}

    def pids(self):
        return {service: self.pid(service) for service in self.services()}

    def metric(self, name, **labels):
        """Sum of a metric of /metrics over the series that have these labels; the rows behind it are seconds old."""
        total = 0.0
        for line in self.doors.operations("/metrics").decode().splitlines():
            series, _, value = line.rpartition(" ")
            if series.split("{")[0] == name and all(f'{key}="{text}"' in series for key, text in labels.items()):
                total += float(value)
        return total

    def log(self, service):
        """All that a program has said so far."""
        with open(os.path.join(self.state, "log", service, "current"), encoding="utf-8", errors="replace") as file:
            return file.read()

    def redis(self, *arguments, raw=False, stdin=None):
        """One command as the administrator; with -x its last word is `stdin`."""
        with open(os.path.join(self.state, "secrets", "admin.secrets"), encoding="utf-8") as file:
            password = dict(line.split() for line in file)["redis-password"]
        words = arguments[1:] if arguments[:1] == ("--raw",) else arguments
        if words and not words[0].startswith("-"):
            reply = ask_redis(os.path.join(self.state, "run", "redis.sock"), "admin", password, words)
            return reply if raw else reply.decode().strip()
        done = subprocess.run(["redis-cli", "--no-auth-warning", "-s", os.path.join(self.state, "run", "redis.sock"),
                               "--user", "admin", *arguments], env=dict(os.environ, REDISCLI_AUTH=password),
                              input=stdin, capture_output=True, check=True, timeout=PATIENCE)
        return done.stdout if raw else done.stdout.decode().strip()

    def skip_syncing(self):
        """Until Redis starts again, its commits do not wait for the disk.  For a long story without a power cut."""
        assert self.redis("CONFIG", "SET", "appendfsync", "no") == "OK"

    def journal_lines(self, service):
        """How many lines of a program's journals are in Redis."""
        commands = "".join(f"XLEN {{{service}:{partition}}}:j\n" for partition in range(128))
        return sum(map(int, self.redis(stdin=commands.encode()).split()))

    def block_registry(self):
        """A gateway that starts from now on never gets to the end of the registry, as if it were very long."""
        assert self.redis("SET", REGISTRY_SLICE, "no hash", "NX") == "OK"

    def unblock_registry(self):
        assert self.redis("DEL", REGISTRY_SLICE) == "1"

    # ---- portals ----

    def add_portal(self, portal, *associations):
        return self.doors.ctl("portals", "add", portal, "--associations", ",".join(associations))

    def token(self, portal):
        with open(os.path.join(self.state, "secrets", f"portal-{portal}.key"), encoding="utf-8") as file:
            return dict(line.split(" ", 1) for line in file.read().splitlines())["token"]

    def outcomes(self, portal):
        return self.doors.ctl("outcomes", "--portal", portal)

    def story(self, aggregate):
        return self.doors.ctl("show", aggregate)

    def is_stopped(self, program):
        """Whether the test has taken down or frozen an instance of it."""
        for service in (name for name in self.services() if name.startswith(program + ".")):
            is_wanted, pid = subprocess.run(["s6-svstat", "-o", "wantedup,pid", os.path.join(self.state, "run", "service", service)],
                                            capture_output=True, text=True, check=True).stdout.split()
            with contextlib.suppress(OSError):
                if is_wanted == "false" or ") T " in pathlib.Path("/proc", pid, "stat").read_text():
                    return True
        return False

    def wait_quiet(self, seconds=60):
        """Until the installation has caught up, by `endorsectl queues wait`, apart from programs that the test has stopped."""
        def has_caught_up():
            if os.environ.get("ENDORSE_CHECKOUT"):  # A benchmark measures another commit, which may lack that command.
                return all(self.doors.ctl("status", may_fail=True)["waiting"] == 0 for _ in range(2))
            said = self.doors.ctl("queues", "wait", may_fail=True)
            assert not (said and said["blocked"]), f"work is blocked: {said}"
            return said and not said["busy"] and all(map(self.is_stopped, said["silent"]))

        wait_until("catching up", has_caught_up, seconds)


def dump(value):
    return json.dumps(value, indent=1)[:4000]
