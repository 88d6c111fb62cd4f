"""A sample of faults, and what is known about it so far."""
import json
import random
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path

from .faults import Fault
from .sift import Verdict


def draw(places: list[Fault], seed: int, compiles: Callable[[Fault], bool]) -> Iterator[Fault]:
    """Every place has the same chance."""
    drawn: list[Fault] = []
    for fault in random.Random(seed).sample(places, len(places)):
        if not any(map(fault.overlaps, drawn)) and compiles(fault):
            drawn.append(fault)
            yield fault


@dataclass
class Sample:
    options: str
    faults: list[Fault]
    verdicts: dict[str, Verdict | None] = field(default_factory=dict)  # by "layer/test"
    is_fresh: bool = True

    @staticmethod
    def load(path: Path) -> "Sample":
        kept = json.loads(path.read_text())
        return Sample(kept["options"], [Fault(*row) for row in kept["faults"]],
                      {test: row and Verdict(*row) for test, row in kept["verdicts"].items()}, kept["is_fresh"])

    def save(self, path: Path) -> None:
        path.with_suffix(".part").write_text(json.dumps(asdict(self)))
        path.with_suffix(".part").replace(path)

    def add(self, test: str, verdict: Verdict | None, before: Verdict | None) -> None:
        """A test that runs again is not shown what it has noticed `before`, so that is kept."""
        if before and before.stage != "unproven":
            is_proven = verdict and verdict.stage != "unproven"
            verdict = verdict._replace(noticed=before.noticed + verdict.noticed) if verdict and is_proven else before
        self.verdicts[test] = verdict

    def is_done(self, test: str) -> bool:
        verdict = self.verdicts.get(test)
        return verdict is not None and verdict.stage == "done"

    def survivors(self) -> list[int]:
        noticed = {number for verdict in self.verdicts.values() if verdict and verdict.stage != "unproven"
                   for number in verdict.noticed}
        return [number for number in range(len(self.faults)) if number not in noticed]

    def may_reach_survivor(self, name: str) -> bool:
        runs = [verdict for test, verdict in self.verdicts.items() if test.endswith("/" + name) and verdict and verdict.stage == "done"]
        return not runs or any(set(verdict.missed).intersection(self.survivors()) for verdict in runs)

    def misses(self) -> Counter[int]:
        return Counter(number for verdict in self.verdicts.values() if verdict for number in verdict.missed)

    def report(self, tests: list[str]) -> Iterator[str]:
        survivors, misses = self.survivors(), self.misses()
        for number in sorted(survivors, key=self.faults.__getitem__):
            fault = self.faults[number]
            yield f"{fault.file}:{fault.line}: fault {number} survived; tests that reached it: {misses[number]}"
            yield f"    - {fault.right}\n    + {fault.wrong}"
        for names in (["/".join(fault.file.split("/")[:2]) for fault in self.faults], [fault.kind for fault in self.faults]):
            left = Counter(names[number] for number in survivors)
            yield ""
            yield from (f"{name:22}{count - left[name]:4} of {count}" for name, count in sorted(Counter(names).items()))
        tried = Counter(test.split("/")[0] for test in self.verdicts if self.is_done(test))
        yield "\nTests tried: " + ", ".join(f"{layer} {tried[layer]} of {count}"
                                           for layer, count in Counter(test.split("/")[0] for test in tests).items())
        if broken := [test for test, verdict in self.verdicts.items() if verdict is None]:
            yield "Not counted, because they do not pass without a fault: " + ", ".join(broken)
        for test, verdict in self.verdicts.items():
            if verdict and verdict.noticed and verdict.stage == "unproven":
                yield f"Not counted until {test} has passed without them: faults {verdict.noticed}"
        plain = replace(self, verdicts={test: verdict for test, verdict in self.verdicts.items() if not test.startswith("asan/")})
        if sanitized := sorted(set(plain.survivors()).difference(survivors)):
            yield f"Noticed only under the sanitizers: faults {sanitized}"
        if not self.is_fresh:
            yield "This sample is not fresh: tests were brought in after it was drawn."
        yield f"{len(self.faults) - len(survivors)} of {len(self.faults)} planted faults noticed ({self.options})"
