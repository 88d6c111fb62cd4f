#!/usr/bin/python3
"""A sandbox that listens beyond loopback asks everyone for the token, because a port forwarder makes visitors look local."""
import network
from operations_token_test import PATHS, ask, check_closed
from portals import fetch
from system import System


def main():
    network.enter()
    with System(environment={"ENDORSE_HTTP_ADDRESS": "0.0.0.0"}) as system:
        assert system.doors.ctl("status", may_fail=True)["sandbox"]
        check_closed(system)
        for path in PATHS:
            assert ask(system, path, Host="localhost")[0] == 401, path
            assert fetch(f"http://{network.OWN_ADDRESS}:{system.port}{path}").status == 401, path
    print("beyond loopback, even a sandbox asks for the token")


if __name__ == "__main__":
    main()
