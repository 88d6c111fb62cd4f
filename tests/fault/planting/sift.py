"""Finds out in few runs which of many faults one test notices."""
from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping
from typing import Literal, NamedTuple

LONGEST = 1500.0  # seconds for a test without a fault


class Run(NamedTuple):
    end: Literal["passed", "failed", "hung"]
    seconds: float
    reached: list[int]  # the faults that were on and whose code ran, the latest first


class Verdict(NamedTuple):
    noticed: list[int]
    missed: list[int]
    # "unproven": the test has yet to pass, so what it noticed does not count.
    stage: Literal["unproven", "begun", "done"] = "done"


def sift(run: Callable[[list[int], float], Run], faults: list[int], misses: Mapping[int, int], limit: float,
         withdrawn: Container[int] = ()) -> Iterator[Verdict | None]:
    """Turns all faults on at once, and looks for the cause only if the test fails.  `misses` says how many other tests
    have missed each one, `limit` is a guess in seconds, and `withdrawn` grows as other tests notice faults.

    A fault is noticed if the test fails twice with it, at least once with it alone, and passes without it.  Yields what
    is known before each run and at the end, which is None for a test that fails without a fault."""
    noticed: list[int] = []
    missed: list[int] = []
    suspects: list[int] = []
    failures: Counter[int] = Counter()
    width, has_passed = 1, False
    while (faults := [number for number in faults if number not in withdrawn and number not in noticed]) or not has_passed:
        yield Verdict(noticed[:], missed[:], "begun" if has_passed else "unproven")
        suspects = [number for number in suspects if number in faults]
        group = suspects[:width] if len(suspects) > width or len(suspects) == 1 else faults
        # A broken test would blame each fault in turn, so it must soon show that it can pass.
        if not has_passed and (len(noticed) > 3 or sum(misses.get(number, 0) > 5 for number in noticed) > 1):
            group = []
        result = run(group, limit if group else LONGEST)
        if result.end == "passed":
            limit, has_passed = max(limit if has_passed else 0, 10 + 3 * result.seconds), True
            missed += [number for number in result.reached if number not in withdrawn]
            faults, width = [number for number in faults if number not in group], 3 * width
            continue
        if any(number in withdrawn for number in result.reached):
            suspects = []
            continue
        if result.end == "hung" and group and not has_passed:
            control = run([], LONGEST)  # The limit was only a guess.
            limit, has_passed = 10 + 3 * control.seconds, control.end == "passed"
            if not has_passed:
                result = control
            elif result.seconds < 2 * control.seconds:
                continue
        if not result.reached:
            yield None
            return
        failures.update(result.reached)
        suspects, width = sorted(result.reached, key=lambda number: misses.get(number, 0)), 1
        if len(group) == 1 and failures[group[0]] > 1:
            noticed, suspects = noticed + group, []
    yield Verdict(noticed, missed)
