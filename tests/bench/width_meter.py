"""Times requests and commands for `deploy/bench width`."""
# The test kit has no annotations.
# mypy: allow-untyped-calls
import contextlib
import http.client
import resource
import time
import urllib.parse
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from system import PATIENCE, wait_until

REPEATS, REPEATED_UNDER_MS = 3, 1000
IDLE_MS_PER_S = 100

Answer = tuple[http.client.HTTPResponse, bytes]


class Time(NamedTuple):
    kind: str  # page, whole_list (a page with "Show all"), download, command, or job
    ms: float
    cpu_ms: float


class Meter:
    """Keeps the times of one installation by name. `only` has the beginnings of the names that are wanted."""

    def __init__(self, system: Any, only: list[str]) -> None:
        self.system, self.only = system, only
        self.times: dict[str, Time] = {}
        self.failures: dict[str, str] = {}
        self.find_programs()

    def find_programs(self) -> None:
        # Linux makes the ID of a process's CPU clock like this. It counts nanoseconds, and /proc only hundredths.
        self.clocks = [~pid << 3 | 2 for pid in self.system.pids().values() if pid > 0]

    def wants(self, name: str) -> bool:
        return not self.only or name.startswith(tuple(self.only))

    def wants_some(self, beginning: str) -> bool:
        return self.wants(beginning) or any(wanted.startswith(beginning) for wanted in self.only)

    def cpu_ms(self) -> float:
        """Of all programs, Redis, and the commands that have ended."""
        ended = resource.getrusage(resource.RUSAGE_CHILDREN)
        return 1000 * (sum(map(time.clock_gettime, self.clocks)) + ended.ru_utime + ended.ru_stime)

    def is_idle(self) -> bool:
        before = self.cpu_ms()
        time.sleep(1)
        return self.cpu_ms() - before < IDLE_MS_PER_S

    @contextlib.contextmanager
    def timing(self, kind: str, into: list[Time]) -> Iterator[None]:
        cpu_ms, start = self.cpu_ms(), time.monotonic()
        yield
        into.append(Time(kind, 1000 * (time.monotonic() - start), self.cpu_ms() - cpu_ms))

    def measure(self, name: str, kind: str, work: Callable[[], Any], is_read: bool = False) -> Any:
        """Returns the first result. A quick read is repeated, and its best time counts. A name keeps its worst."""
        times: list[Time] = []
        with self.timing(kind, times):
            result = work()
        while is_read and len(times) < REPEATS and times[-1].ms < REPEATED_UNDER_MS:
            with self.timing(kind, times):
                work()
        if self.wants(name):
            best = Time(kind, min(each.ms for each in times), min(each.cpu_ms for each in times))
            self.times[name] = max(best, self.times.get(name, best), key=lambda each: each.cpu_ms)
        return result

    def request(self, name: str, visitor: Any, method: str, path: str, body: Any = None, headers: dict[str, str] | None = None) -> Answer:
        """Member.request would also parse the page, which takes longer than making it."""
        def send(method: str, path: str, body: Any = None) -> Answer:
            with contextlib.closing(http.client.HTTPConnection("127.0.0.1", visitor.workspace.port, timeout=4 * PATIENCE)) as connection:
                connection.request(method, urllib.parse.urldefrag(path).url, body, {"Cookie": visitor.cookie()} | (headers or {}))
                response = connection.getresponse()
                return response, response.read()

        def exchange() -> Answer:
            """Long work leads to a page that shows its progress. The time counts until the result has come."""
            answer = send(method, path, body)
            if "waiting=" not in (waiting := answer[0].headers.get("Location", "")):
                return answer
            return send("GET", wait_until("the result", lambda: send("GET", waiting)[0].headers["Refresh"].partition("url=")[2], 10 * PATIENCE))

        response, content = self.measure(name, "whole_list" if "page=all" in path else "page", exchange, method == "GET")
        visitor.cookies.update(line.split(";")[0].split("=", 1) for line in response.headers.get_all("Set-Cookie", []))
        if name in self.times and "attachment" in response.headers.get("Content-Disposition", ""):
            self.times[name] = self.times[name]._replace(kind="download")
        return response, content
