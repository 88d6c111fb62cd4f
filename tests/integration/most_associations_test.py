#!/usr/bin/python3
"""An installation has as many associations as it can, most with the longest IDs, and one portal serves them all."""
import pathlib
import subprocess

from portals import HttpPortal, cloud_event, day, registration
from system import ROOT, System, wait_until

MOST = 64


def main():
    with System(settings='sandbox = "yes"\n') as system:
        ctl = system.doors.ctl
        names = [file.stem for file in pathlib.Path(ROOT, "deploy/policy").glob("*.conf") if file.stem != "network"]
        while len(names) < MOST:
            names.append(f"Zz-Invented-{len(names):04}")
            assert system.doors.run("policy", "new", names[-1], "--like", "MassAIMH") == 0, names[-1]
        refused = subprocess.run([system.doors.endorsectl, "--state", system.state, "policy", "new", "OneMore"],
                                 capture_output=True, text=True, check=False)
        assert refused.returncode and f"at most {MOST} associations" in refused.stderr, refused
        ctl("policy", "reload")
        system.add_portal("vendor", *names)
        portal, last = HttpPortal(system, "vendor"), names[-1]
        for event in (cloud_event("n-1", "person.name.changed", "person/P-1", displayName="Pat Example"),
                      registration("r-1", "A-1", association=last)):
            assert portal.post(event).status == 202
        system.wait_quiet()
        assert portal.get("/v1/applications/A-1").json["association"] == last
        assert [row["association"] for row in portal.get("/v1/applications").json["applications"]] == [last]
        assert portal.get("/v1/people/P-1").json["hasName"]
        assert portal.get(f"/v1/registry/{last}").status == portal.get("/registry?q=Example").status == 200
        assert portal.post(cloud_event("e-1", "person.erasure.requested", "person/P-1", requestedOn=day(1))).status == 202
        assert system.doors.run("clock", "advance", "1h") == 0
        wait_until("the erasure", lambda: any("person.erased" in str(row) for row in system.outcomes("vendor")))


if __name__ == "__main__":
    main()
