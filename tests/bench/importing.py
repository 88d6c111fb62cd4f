#!/usr/bin/python3
"""deploy/bench importing: how long a coordinator waits for an import and for its Undo.

The benchmark times a list of new people from the button until all are on the registry, and its Undo until the registry
is empty."""
import argparse
import json
import time
import urllib.request

from staff import ASSOCIATIONS, DUE, import_list, installation, undo_list

from arguments import positive
from system import wait_until
from workspace import Workspace


def until_listed(system, count):
    """Returns the seconds until the registry has that many entries."""
    def listed():
        with urllib.request.urlopen(f"{system.http}/v1/registry/{ASSOCIATIONS[-1]}?limit=1") as answer:
            return json.load(answer)["total"]
    start = time.monotonic()
    wait_until("the registry", lambda: listed() == count, 600)
    return time.monotonic() - start


def main():
    parser = argparse.ArgumentParser(prog="deploy/bench importing", description=__doc__)
    parser.add_argument("rows", nargs="?", type=positive, default=20000)
    rows = parser.parse_args().rows
    with installation() as system:
        member = Workspace(system).add("coordinator", ASSOCIATIONS[-1])
        line = import_list(member, rows, DUE)
        line["list_s"] = round(line["list_s"] + until_listed(system, rows), 1)
        system.wait_quiet(600)
        line |= undo_list(member)
        line["undo_s"] = round(line["undo_s"] + until_listed(system, 0), 1)
    print(json.dumps({"bench": "importing", **line}))


if __name__ == "__main__":
    main()
