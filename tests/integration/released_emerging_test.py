#!/usr/bin/python3
"""Release 0.8 did not store emerging status with the endorsement.  After the upgrade it is marked, and nothing else happens.  Only
the state "careers" of the data sets (ENDORSE_SHARED_DATA) has such people."""
import json
import lzma
import pathlib
import subprocess

import released
from portals import HttpPortal, cloud_event, fetch
from released_checks import letter_files
from system import wait_until

CAREERS = released.SHARED / "released" / "format-8" / "careers"


def emerging(system):
    """None while the registry is loading, as it is for a moment after each start."""
    answer = fetch(f"{system.http}/v1/registry/Upland")
    if answer.status == 503:
        return None
    return sorted(row["name"] for row in answer.json["entries"] if row.get("emerging"))


def main():
    recorded = json.loads(lzma.decompress((CAREERS / "expected-2599b84ca.json.xz").read_bytes()))
    system = released.empty_system(recorded, ())
    state = pathlib.Path(system.state)
    state.mkdir(mode=0o711, parents=True, exist_ok=True)
    subprocess.run(["tar", "xJf", CAREERS / "state-2599b84ca.tar.xz", "--no-same-owner", "--touch", "--strip-components=1", "-C", state], check=True)
    released.set_clock(state, recorded["stored_ms"])
    letters = letter_files(system)
    with system:
        wait_until("the mark", lambda: emerging(system) == ["Esme Endive"])
        system.wait_quiet()
        assert letter_files(system) == letters
        # Her second review was before the upgrade.
        undo = cloud_event("undo", "application.decision.withdrawn", "application/" + recorded["names"]["applications"]["emerging-full"],
                           reviewerId="upland-reviewer", reason="Invented")
        assert HttpPortal(system, "season").post(undo).status == 202
        wait_until("her emerging status", lambda: emerging(system) == ["Emi Erne", "Esme Endive"])


if __name__ == "__main__":
    main()
