#!/usr/bin/python3
"""A sandbox says that it is one, and portals cannot move its clock where real people would get the emails."""
import subprocess

from portals import HttpPortal, fetch
from remedy import remedy
from system import System, free_ports
from workspace import Workspace

NOTICE = "Its records are not official."
PUBLIC = 'public_url = "https://endorse.example"\n'
RELAY = f'smtp_url = "smtp://127.0.0.1:{free_ports()}/endorse.example"\nmail_from = "office@endorse.example"\n'


def pages(system):
    """One page of each program and of each frame, errors included."""
    paths = [(0, path) for path in ("/", "/registry/MassAIMH", "/registry/MassAIMH/embed", "/check", "/docs", "/renew",
                                    "/rate/00unknown", "/no-such-page", "/ops?plain")] + [(1, "/"), (1, "/seat/X"), (3, "/staff")]
    for offset, path in paths:
        yield path, fetch(f"http://127.0.0.1:{system.port + offset}{path}", headers={"Accept": "text/html"}).body.decode()
    yield "Today", Workspace(system).add("coordinator", "MassAIMH").get("/staff/MassAIMH").html


def check_says(system, is_sandbox):
    for path, page in pages(system):
        assert "</html>" in page and (NOTICE in " ".join(page.split())) == is_sandbox, (path, page[:900])
    assert system.doors.ctl("status", may_fail=True)["sandbox"] is is_sandbox
    said = subprocess.run([system.doors.endorsectl, "--state", system.state, "status"], capture_output=True, text=True, check=False)
    assert ("\n  sandbox " in said.stdout) == is_sandbox, said


def moves(system, portal="east"):
    system.add_portal(portal, "MassAIMH")
    answer = HttpPortal(system, portal).send("/v1/sandbox/clock", {"by": "1h"})
    assert answer.status in (200, 202, 403), answer
    return answer.json.get("reason", "moved")


def main():
    with System(settings='sandbox = "yes"\n' + PUBLIC + RELAY) as system:
        check_says(system, True)
        assert "no son oficiales" in fetch(system.http + "/registry/MassAIMH?lang=es").body.decode()
        assert moves(system) == "clock-locked"
        assert system.doors.ctl("clock", "show")["offset_ms"] == 0
        system.doors.ctl("clock", "advance", "1h")
        assert system.doors.ctl("clock", "show")["offset_ms"] > 0, "the operator still can"
    with System(settings='sandbox = "yes"\n' + PUBLIC) as system:
        assert moves(system) == "moved"
    with System(settings='sandbox = "yes"\n' + RELAY) as system:
        assert moves(system) == "moved"
        with remedy("public-url-missing", system):
            system.stop()
            system.settings += PUBLIC + 'portals_move_clock = "yes"\n'
            system.start()
        assert moves(system, "west") == "moved"
    with System(settings='sandbox = "no"\nportals_move_clock = "yes"\n') as system:
        check_says(system, False)
        assert "public-url-missing" not in system.conditions(), "without a relay, no link leaves this machine"
        assert moves(system) == "not-a-sandbox"


if __name__ == "__main__":
    main()
