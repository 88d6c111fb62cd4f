#!/usr/bin/python3
"""Operations sees what a restore left to do."""
import json
import re
import subprocess

from backup_test import SETTINGS, backup, erasure, publish
from portals import registration
from system import System, wait_until
from webhooks_test import Receiver
from workspace import Workspace


def check_operations(system, receiver, robin):
    """Someone who was not there learns from the browser who must still repeat what."""
    def restore_page():
        return sam.get("/staff/ops").follow("See who must repeat what")

    sam = Workspace(system).add("operations", name="Sam Example")
    text = restore_page().text
    assert re.search("0 Open No coordinator has marked", text), text
    assert "MA Unknown It has no webhook" in text and "must send again all that it sent since" in text, text
    assert "deaf Not delivered" in text, text
    receiver.answer_with(200)
    sam.get("/staff/ops/portals/deaf").submit("Send the waiting outcomes again")
    wait_until("the notice", lambda: "deaf No longer waiting" in restore_page().text)
    robin.get("/staff/MassAIMH/today").follow("were restored").submit("Mark as done")
    assert "Marked as done" in restore_page().text

    at = int(restore_page().path.rpartition("/")[2]) + 1
    acts = [{"wall_ms": at, "actor": "self", "what": "Signed", "about": f"person/{person}"} for person in ("P-1", "P-1", "P-2")]
    notices = {"MassAIMH": {"parts": [{"restored_ms": at, "part": 1, "acts": acts}], "is_listed": True}, "ops": {"is_listed": True}}
    subprocess.run([system.doors.endorsectl, "--state", system.state, "backup", "announce"], text=True, check=True, capture_output=True,
                   input=json.dumps({"restored_ms": at, "since_ms": at - 1, "notices": notices}))
    text = sam.get(f"/staff/ops/restores/{at}").text
    assert " 2 Open" in text and "Signed" not in text and "P-1" not in text, ("the erased are not counted", text)

    publish(system, registration("e-4", "A-4", "P-4"))
    for file in "A-1", "A-3", "A-4":
        page = sam.get(f"/staff/ops/find?find={file}")
        assert "A restore undid the time from" in page.text, page.text


def main(receiver):
    with System(settings=SETTINGS) as system:
        for portal in ("MA", "deaf"):
            system.add_portal(portal, "MassAIMH")
        receiver.answer_with(502)
        system.doors.ctl("portals", "set", "deaf", "--webhook", receiver.url + "/switch")
        publish(system, registration("e-1", "A-1"), registration("e-2", "A-2", "P-2"))
        publish(system, erasure("P-2"))
        robin = Workspace(system).add("coordinator", "MassAIMH")
        file = json.loads(backup(system, "save", "--json"))["file"]
        publish(system, registration("e-3", "A-3", "P-3"))
        system.stop()
        backup(system, "restore", file)
        system.start()
        system.wait_quiet()
        robin.sign_in()
        check_operations(system, receiver, robin)


if __name__ == "__main__":
    hooks = Receiver()
    try:
        main(hooks)
    finally:
        hooks.stop()
