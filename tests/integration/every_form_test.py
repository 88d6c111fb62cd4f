#!/usr/bin/python3
"""Every form and upload of the product gets the awkward values of its fields' kinds, and every public form a change of language.

The forms come from the story of access.txt, which has a row for each route.  If a form, a template's box, or a public
template "was never reached", add a scene to fields/scenes.txt."""
import itertools

import access_test
from fields import exceptions, story
from fields.sweep import Sweep


def main():
    access_test.report(access_test.table_faults(access_test.read_table()))
    count = 0
    with access_test.installation() as house:
        sweep = Sweep(house)
        for count, fault in enumerate(itertools.chain(story.faults(sweep), sweep.missed(), exceptions.unused()), 1):
            print(fault, flush=True)
    assert not count, "see the faults above"


if __name__ == "__main__":
    main()
