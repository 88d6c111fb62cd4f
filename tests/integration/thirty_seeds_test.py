#!/usr/bin/python3
"""The long run of the random years.  Every event and every form must take effect in at least one of its seeds."""
import argparse
import collections
import concurrent.futures
import os

from arguments import positive
from random_years import tables
from random_years.plan import plan, rehearsal
from random_years.run import play

SEEDS = range(1, 31)
IN_NO_SEED = ["scholarship-undone", "returns-after-a-sanction"]


def live(seed):
    return play(plan(seed), f"seed-{seed}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    # A seed spends about half of its time waiting for the clock and the registry.
    parser.add_argument("--jobs", type=positive, default=min(2 * len(os.sched_getaffinity(0)), 8), help="how many seeds to play at a time")
    with concurrent.futures.ProcessPoolExecutor(parser.parse_args().jobs) as pool:
        runs = {pool.submit(live, seed): seed for seed in SEEDS}
        for run in concurrent.futures.as_completed(runs):
            print(f"Seed {runs[run]}", f"failed: {run.exception()}" if run.exception() else "passed.", flush=True)
    rehearsed = collections.Counter(play(rehearsal(IN_NO_SEED, 1), "rehearsal"))
    failed = [seed for run, seed in runs.items() if run.exception()]
    unused = tables.unused(sum((run.result() for run in runs if not run.exception()), rehearsed))
    assert not failed, f"These seeds failed: {failed}. In the others, these never took effect: {unused}"
    assert not unused, f"These never took effect. Give each a scene in random_years/scenes.txt: {unused}"


if __name__ == "__main__":
    main()
