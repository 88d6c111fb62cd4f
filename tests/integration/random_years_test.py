#!/usr/bin/python3
"""Two associations live through one renewal season, with acts and mishaps from a seed.  With options, it plays any seed or
a saved run."""
import argparse
import pathlib

from random_years.plan import plan
from random_years.run import load, play
from random_years.tables import OWED_USES

SHORT_SEED, SHORT_MONTHS = 2, 4


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    source = parser.add_mutually_exclusive_group()
    source.add_argument("--seed", type=int, help="play this seed as the long run does")
    source.add_argument("--replay", metavar="FILE", help="play the acts that a failure saved")
    parser.add_argument("--verbose", action="store_true", help="print each act, its result, and its letters")
    options = parser.parse_args()
    if options.replay is not None:
        try:
            acts = load(options.replay)
        except (OSError, ValueError) as error:
            parser.error(f"cannot read {options.replay}: {error}. Only a run that fails saves its acts, one on each line.")
        if not acts:
            parser.error(f"{options.replay} has no acts.")
        # A failure saves its acts under this name, which must not be that of the input.
        play(acts, pathlib.Path(options.replay).stem.removeprefix("random-years-") + "-again", options.verbose)
    elif options.seed is not None:
        play(plan(options.seed), f"seed-{options.seed}", options.verbose)
    else:
        opening = ("examined", "applies-alone", "raters-from-elsewhere", "same-id", "sanctioned", "joined-while-applying", "erased-after-undo")
        used = play(plan(SHORT_SEED, SHORT_MONTHS, opening), "short", options.verbose)
        assert all(used[f"a deadline that waits: {topic}"] for topic in ("paid", "member", "signature", "provider")), used
        assert all(used[seen] for seen in ("an application that owes", "a person who owes", "a decision in the workbook")), used
        assert not (unreached := [use for use in OWED_USES if not used[use]]), f"The scenes no longer reach these: {unreached}"
        assert used["work accepted without a policy"], used


if __name__ == "__main__":
    main()
