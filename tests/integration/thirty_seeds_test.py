#!/usr/bin/python3
"""The long run of the random years.  Every event and every form must take effect in at least one of its seeds."""
import collections
import concurrent.futures
import os

from random_years import tables
from random_years.plan import plan
from random_years.run import play

SEEDS = range(1, 31)


def live(seed):
    return play(plan(seed), f"seed-{seed}")


def main():
    # A seed spends about half of its time waiting for the clock and the registry.
    with concurrent.futures.ProcessPoolExecutor(min(2 * len(os.sched_getaffinity(0)), 8)) as pool:
        runs = [pool.submit(live, seed) for seed in SEEDS]
    faults = [str(run.exception()) for run in runs if run.exception()]
    assert not faults, "\n\n".join(faults)
    unused = tables.unused(sum((run.result() for run in runs), collections.Counter()))
    assert not unused, f"These never took effect. Give each a scene in random_years/scenes.txt: {unused}"


if __name__ == "__main__":
    main()
