"""The private copy of the source: compiling in it, and running its tests."""
import array
import contextlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import NamedTuple

from .sift import Run

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
USUAL_BUILD = Path(os.environ.get("ENDORSE_BUILD") or ROOT / "build")
# What a test of each layer is taken to cost in seconds, unless the usual build has timed it.
LAYERS = {"unit": 1, "codec": 1, "table": 2, "regress": 1, "property": 5, "conformance": 5, "sim": 8, "integration": 25,
          "browser": 30, "fault": 50, "asan": 5, "long": 300}
SANITIZED = ("unit", "table", "property", "codec", "conformance", "sim", "regress")  # as in deploy/test
SCRIPTS_NEED = ["programs", "sample_pages", "sync_recorder", "intake-without-redactor", "exam-with-wrong-recheck",
                "endorse-bench"]


class Test(NamedTuple):
    name: str
    layer: str
    command: list[str]
    folder: str
    environment: dict[str, str]
    seconds: float


def output(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"plant: {shlex.join(map(str, command))} failed:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


class Workshop:
    def __init__(self, folder: Path, jobs: int) -> None:
        self.folder, self.jobs = folder, jobs
        self.source = folder / "source"
        self.build, self.sanitized = self.source / "build", self.source / "build-asan"
        self.header = str(self.source / HERE.relative_to(ROOT) / "switch.h")
        self.isolated = ["bash", str(HERE / "isolate.sh"), str(folder)]
        self.compilations: dict[str, str] = {}
        self.building = threading.Lock()
        self.made: dict[Path, set[str]] = {self.build: set(), self.sanitized: set()}
        self.withdrawn: set[int] = set()

    def copy(self, part: str) -> None:
        """Brings this part of the working tree over.  Unchanged files keep their time, and so their objects."""
        for name in output("git", "-C", ROOT, "ls-files", "-z", "--cached", "--others", "--exclude-standard", part).split("\0"):
            old, new = ROOT / name, self.source / name
            if old.is_file() and not (new.exists() and new.read_bytes() == old.read_bytes()):
                new.parent.mkdir(parents=True, exist_ok=True)
                shutil.copy(old, new)
        for folder in ("common", "services", "tests") if part == "." else (part,):
            for path in (self.source / folder).rglob("*"):
                if path.is_file() and path.suffix != ".pyc" and not (ROOT / path.relative_to(self.source)).exists():
                    path.unlink()
        if not (USUAL_BUILD / "node/installed").exists():
            print(f"plant: {USUAL_BUILD} lacks tools that some tests need; run deploy/test --all first", file=sys.stderr)
        for name in ("node", "tools"):
            if (USUAL_BUILD / name).exists():
                (self.build / name).mkdir(parents=True, exist_ok=True)
                output("cp", "-auT", (USUAL_BUILD / name).resolve(), self.build / name)
        for build, options in ((self.build, ["-DWF_SANITIZE="]), (self.sanitized, ["-DWF_SANITIZE=address,undefined", "-DWF_WERROR=OFF"])):
            output("cmake", "-S", self.source, "-B", build, "-G", "Ninja", "-DCMAKE_SUPPRESS_REGENERATION=ON", *options,
                   "-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_C_FLAGS_RELEASE=-O0 -DNDEBUG -Wno-format-truncation",
                   "-DCMAKE_EXE_LINKER_FLAGS=" + ("-fuse-ld=mold" if shutil.which("mold") else ""))
        output("/usr/bin/python3", "-m", "compileall", "-q",
               *(self.source / name for name in ("tests/kit", "services/admin", "deploy/demo")))
        self.compilations = {os.path.relpath(row["file"], self.source): row["command"]
                             for row in json.loads((self.build / "compile_commands.json").read_text())}

    def make(self, *targets: str, is_sanitized: bool = False) -> None:
        build = self.sanitized if is_sanitized else self.build
        if not self.made[build].issuperset(targets):
            with self.building:
                output("ninja", "-C", build, f"-j{self.jobs}", *targets)
                self.made[build].update(targets)

    def compiles(self, file: str, text: str) -> bool:
        """Whether `text` would compile as this file, with the project's warnings as errors."""
        command = shlex.split(self.compilations[file])
        command[command.index("-o"):] = ["-iquote", str((self.source / file).parent), "-fsyntax-only", "-xc", "-"]
        return subprocess.run(command, input=text.encode(), cwd=self.build, capture_output=True, check=False).returncode == 0

    def tests(self) -> list[Test]:
        costs = USUAL_BUILD / "Testing/Temporary/CTestCostData.txt"
        timed = dict(re.findall(r"^(\S+) [1-9]\d* (\S+)$", costs.read_text() if costs.exists() else "", re.M))
        tests = []
        for row in json.loads(output("ctest", "--test-dir", self.build, "-R", ".", "--show-only=json-v1"))["tests"]:
            said = {item["name"]: item["value"] for item in row["properties"]}
            layer = said["LABELS"][-1]
            # CTest names no command for a program that has not been built.
            command = row.get("command") or self.command_of(row["name"])
            tests.append(Test(row["name"], layer, command, said["WORKING_DIRECTORY"],
                              dict(item.split("=", 1) for item in said.get("ENVIRONMENT", [])),
                              float(timed.get(row["name"], LAYERS[layer]))))
        return tests + [self.sanitize(test) for test in tests
                        if test.layer in SANITIZED and Path(test.command[0]).is_relative_to(self.build)]

    def sanitize(self, test: Test) -> Test:
        program = self.sanitized / Path(test.command[0]).relative_to(self.build)
        return test._replace(layer="asan", command=[str(program), *test.command[1:]],
                             environment=test.environment | {"CK_FORK": "no", "ASAN_OPTIONS": "hard_rss_limit_mb=4096"})

    def command_of(self, name: str) -> list[str]:
        lists = [self.build / "tests/CTestTestfile.cmake", *self.build.glob("tests/*/CTestTestfile.cmake")]
        return next(shlex.split(found[1]) for path in lists
                    if (found := re.search(rf"add_test\((?:\[=\[)?{name}(?:\]=\])? (.*)\)", path.read_text())))

    def prepare(self, test: Test) -> bytes | None:
        """Builds what the test needs.  Returns its program, or None if it may start any of ours."""
        program = Path(test.command[0])
        is_ours = any(map(program.is_relative_to, self.made))
        if is_ours:
            self.make(program.name, is_sanitized=test.layer == "asan")
        if is_ours and test.layer not in ("integration", "fault", "long"):
            return program.read_bytes()
        self.make(*SCRIPTS_NEED)
        return None

    def withdraw(self, numbers: set[int]) -> None:
        """Turns these faults off, also in the tests that are running.  All others may be tried again."""
        self.withdrawn &= numbers
        for number in numbers - self.withdrawn:
            self.withdrawn.add(number)
            for path in self.folder.glob("logs/*.board"):
                with contextlib.suppress(FileNotFoundError), open(path, "r+b") as board:
                    os.pwrite(board.fileno(), bytes(4), 4 * (1 + 2 * number))

    def run(self, test: Test, count: int, on: list[int], limit: float) -> Run:
        """Runs the test with these of the `count` faults on.  switch.h describes the board."""
        logs = self.folder / "logs"
        logs.mkdir(exist_ok=True)
        name = test.name
        board = logs / f"{name}.board"
        board.write_bytes(array.array("I", [0, *(word for number in range(count) for word in (number in on, 0))]).tobytes())
        board.chmod(0o666)  # Some tests give each program its own user.
        environment = {**os.environ, **test.environment, "PLANTED_BOARD": str(board), "ENDORSE_BUILD": str(self.build),
                       "ENDORSE_BUILT": str(self.build / "bin")}
        environment.pop("GOLDEN_WRITE", None)
        start = time.monotonic()
        with open(logs / f"{name}.{'several' if len(on) > 1 else on[0] if on else 'none'}.log", "wb") as log:
            try:
                code = subprocess.run([*self.isolated, *test.command], cwd=test.folder, env=environment, timeout=limit,
                                      stdin=subprocess.DEVNULL, stdout=log, stderr=log, process_group=0, check=False).returncode
            except subprocess.TimeoutExpired:
                code = None
        order = array.array("I", board.read_bytes())[2::2]
        board.unlink()
        return Run("hung" if code is None else "failed" if code else "passed", time.monotonic() - start,
                   sorted((number for number in on if order[number]), key=lambda number: -order[number]))
