#!/usr/bin/python3
"""tests/fault/plant puts faults only into code, and counts only what a test has really noticed."""
import itertools
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "fault"))
from planting import faults
from planting.sample import Sample, draw
from planting.sift import Run, Verdict, sift

SOURCE = """#define MORE(a) (a + 1)
static int table[2 + 2];
int f(int a, int *b)
{
    int c = -a; /* a < b */
    WF_ASSERT(b);
    if (g(a < 3, "a == b") &&
        *b)
        *b = c;
    g_free(b);
    wf_buffer_fini(b);
    return a ? c - 1 : 0;
}
"""
PLACES = list(faults.find("services/x/f.c", SOURCE))


def sifted(fails, seconds=lambda on: 1):
    """A test that reaches the faults 0 to 5 of 0 to 7."""
    def run(on, limit):
        end = "hung" if seconds(on) > limit else "failed" if fails(set(on)) else "passed"
        return Run(end, min(seconds(on), limit), [number for number in on if number < 6])
    *_, verdict = sift(run, list(range(8)), {}, 20)
    return verdict and tuple(map(set, verdict[:2]))


class Planting(unittest.TestCase):
    def test_places(self):
        self.assertEqual([(fault.line, fault.wrong) for fault in PLACES],
                         [(7, '!(g(a < 3, "a == b") && *b)'), (7, "a <= 3"), (7, 'g(a < 3, "a == b") || *b'),
                          (9, "(void)0"), (12, "c + 1")])

    def test_switches_keep_the_lines(self):
        lines = faults.with_switches(SOURCE, {0: PLACES[0], 1: PLACES[4]}, "h").split("#line 1\n")[1].splitlines()
        self.assertEqual(lines[11], '    return a ? (planted_is_on(1, "planted_fault_1_") ? (c + 1) : (c - 1)) : 0;')

    def test_drawn_faults_compile_and_lie_apart(self):
        for seed in range(10):
            first, second = (list(draw(PLACES, seed, lambda fault: fault.line != 9)) for _ in range(2))
            self.assertEqual(first, second)
            self.assertEqual(sorted(fault.line for fault in first), [7, 12])

    def test_every_set_of_culprits_is_found(self):
        for count in range(7):
            for bad in map(set, itertools.combinations(range(6), count)):
                self.assertEqual(sifted(bad.intersection), (bad, set(range(6)) - bad))

    def test_two_faults_together_do_not_count(self):
        self.assertEqual(sifted({1, 4}.issubset)[0], set())

    def test_a_broken_test_does_not_count(self):
        self.assertIsNone(sifted(lambda on: True))
        self.assertIsNone(sifted(lambda on: False, lambda on: 1e9))
        self.assertIsNone(list(sift(lambda on, limit: Run("failed", 1, on), [0], {}, 20))[-1])

    def test_one_failure_does_not_count(self):
        ends = iter(["failed", "passed"])
        self.assertEqual(list(sift(lambda on, limit: Run(next(ends), 1, on), [0], {}, 20))[-1], Verdict([], [0]))

    def test_a_find_is_told_at_once_and_counts_after_a_pass(self):
        *_, early, last = sift(lambda on, limit: Run("failed" if 0 in on else "passed", 1, on), [0, 1], {}, 20)
        self.assertEqual(early.noticed, [0])
        self.assertEqual([Sample("", PLACES[:2], {"unit/a": each}).survivors() for each in (early, last)], [[0, 1], [1]])

    def test_what_another_test_noticed_is_not_looked_for(self):
        withdrawn, runs = set(), []

        def run(on, limit):
            runs.append(on)
            withdrawn.add(2)
            return Run("failed" if 2 in on else "passed", 1, on)
        self.assertEqual(list(sift(run, [0, 1, 2], {}, 20, withdrawn))[-1], Verdict([], [0, 1]))
        self.assertEqual(runs, [[0, 1, 2], [0, 1]])

    def test_a_slow_test_is_told_from_a_hang(self):
        self.assertEqual(sifted(lambda on: False, lambda on: 1e9 if 2 in on else 100)[0], {2})

    def test_results_outlive_a_stop_and_a_second_try(self):
        sample = Sample("--seed 1", PLACES, {"unit/a": Verdict([0], [1, 2]), "unit/b": None})
        with tempfile.TemporaryDirectory() as folder:
            sample.save(pathlib.Path(folder, "kept"))
            sample = Sample.load(pathlib.Path(folder, "kept"))
        sample.add("unit/a", Verdict([1], [2]), sample.verdicts["unit/a"])
        report = "\n".join(sample.report(["unit/a", "unit/b", "fault/c"]))
        for said in ("f.c:7: fault 2 survived; tests that reached it: 1", "unit 1 of 2, fault 0 of 1",
                     "without a fault: unit/b", "2 of 5 planted"):
            self.assertIn(said, report)

    def test_sanitizers_get_only_what_is_left_and_are_named(self):
        sample = Sample("--seed 1", PLACES, {"unit/a": Verdict([0], [1, 2]), "unit/b": Verdict([], [0]), "asan/a": Verdict([1], [2])})
        self.assertEqual([name for name in "abc" if sample.may_reach_survivor(name)], ["a", "c"])
        self.assertIn("Noticed only under the sanitizers: faults [1]", list(sample.report([])))


if __name__ == "__main__":
    unittest.main()
