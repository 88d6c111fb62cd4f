"""Finds out in few runs which of many faults one test notices."""
from collections import Counter
from collections.abc import Callable, Mapping
from typing import Literal, NamedTuple

LONGEST = 1500.0  # seconds for a test without a fault


class Run(NamedTuple):
    end: Literal["passed", "failed", "hung"]
    seconds: float
    reached: list[int]  # the faults that were on and whose code ran, the latest first


class Verdict(NamedTuple):
    noticed: list[int]
    missed: list[int]


def sift(run: Callable[[list[int], float], Run], faults: list[int], misses: Mapping[int, int],
         limit: float) -> Verdict | None:
    """Turns all faults on at once, and splits them only if the test fails.  `misses` says how many other tests have
    missed each one, and `limit` is a guess in seconds.

    A fault is noticed if the test fails twice with it, at least once with it alone, and passes without it.  Returns
    None for a test that fails without a fault."""
    verdict = Verdict([], [])
    failures: Counter[int] = Counter()
    groups, has_passed = [faults], False
    while groups:
        group = groups.pop()
        if not group and has_passed:
            continue
        result = run(group, limit if group else LONGEST)
        if result.end == "passed":
            limit = max(limit if has_passed else 0, 10 + 3 * result.seconds)
            has_passed = True
            verdict.missed.extend(result.reached)
            continue
        if result.end == "hung" and group and not has_passed:
            control = run([], LONGEST)  # The limit was only a guess.
            if control.end != "passed":
                return None
            limit, has_passed = 10 + 3 * control.seconds, True
            if result.seconds < 2 * control.seconds:
                groups.append(group)
                continue
        if not result.reached:
            return None
        failures.update(result.reached)
        suspects = sorted(result.reached, key=lambda number: misses.get(number, 0))
        if len(group) > 1:
            first = suspects[:max(1, len(suspects) // 2) if verdict.missed else 1]
            groups += [[number for number in group if number not in first], first]
        elif failures[group[0]] < 2:
            groups.append(group)
        else:
            verdict.noticed.append(group[0])
            # A broken test would blame each fault in turn, so it must soon show that it can pass.
            if not groups or len(verdict.noticed) > 2 or misses.get(group[0], 0) > 5:
                groups.append([])
    return verdict
