#!/usr/bin/python3
"""Giving up Redis's files, without a backup, brings back no one who was erased and no access that was ended."""
import pathlib
import shutil
import subprocess

from portals import HttpPortal, cloud_event, day, registration
from system import PATIENCE, System, wait_until
from workspace import Workspace

HOME = "MassAIMH"


def repair(system, *words, code=0):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "repair", *words], capture_output=True, text=True,
                          timeout=PATIENCE, check=False)
    assert done.returncode == code and "Traceback" not in done.stderr, done
    return done.stdout


def publish(system, event):
    assert HttpPortal(system, "kept").post(event).status == 202
    system.wait_quiet()


def erase(system, person, **where):
    publish(system, cloud_event(f"erase-{person}", "person.erasure.requested", f"person/{person}", requestedOn=day(1), **where))
    await_listed(system, f"<{person}")


def await_listed(system, words, times=1):
    listed = pathlib.Path(system.state, "audit/erasures")
    wait_until("the list of erasures", lambda: listed.exists() and listed.read_text().count(words) >= times)


def files_in(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def end_access(system, leaver):
    system.doors.ctl("portals", "revoke", "leaked", "--reason", "Leaked.")
    for _ in range(2):  # one rotation leaves the old token valid
        system.doors.ctl("portals", "rotate", "rotated")
    system.doors.ctl("staff", "end", leaver.email, "--reason", "Left.")
    system.wait_quiet()
    for words in ("portal/leaked access ended", f"role:{HOME}:1 ended"):
        await_listed(system, words)
    await_listed(system, "portal/rotated token", times=3)


def check_access(system, tokens, leaver):
    system.start()
    system.wait_quiet()
    found = {"portals": {portal for portal, token in tokens.items() if HttpPortal(system, portal, token).get("/v1/outcomes").status == 200},
             "has_role": leaver.account in {row["account"] for row in system.doors.ctl("staff", "list")},
             "people": [HttpPortal(system, "kept").get(f"/v1/people/P-{number}").json["state"] for number in (1, 2)]}
    assert found == {"portals": {"kept", "again"}, "has_role": False, "people": ["known", "erased"]}, found


def main():
    with System(settings='sandbox = "yes"\naudit_cycle_seconds = 1\n') as system:
        state = pathlib.Path(system.state)
        folder = state / "redis/appendonlydir"
        system.add_portal("again", HOME)
        system.doors.ctl("portals", "revoke", "again", "--reason", "Leaked.")
        system.add_portal("kept", HOME, "VAIMH")
        for portal in ("again", "leaked", "rotated"):
            system.add_portal(portal, HOME)
        tokens = {portal: system.token(portal) for portal in ("again", "kept", "leaked", "rotated")}
        for number in (1, 2, 3):
            publish(system, registration(f"e-{number}", f"A-{number}", f"P-{number}"))
        publish(system, registration("e-4", "A-4", "P-3", "VAIMH"))
        leaver = Workspace(system).add("coordinator", HOME)
        erase(system, "P-3", association=HOME)  # The data keeps this erasure and the revocation of `again`, so neither may be repeated.

        # An erasure has Redis rewrite its files, and then no cut of the log undoes it.  So the test puts older files back.
        system.stop()
        before = files_in(folder)
        system.start()
        erase(system, "P-2")
        end_access(system, leaver)
        system.stop()
        shutil.rmtree(folder)
        folder.mkdir()
        log = max(name for name in before if name.endswith(".incr.aof"))
        for name, content in before.items():
            (folder / name).write_bytes(content + b"?\r\n*1\r\n$5\r\nMULTI\r\n*1\r\n$4\r\nEXEC\r\n" * (name == log))
        damaged = files_in(folder)
        assert repair(system, code=1).endswith("repair --give-up\n")

        print("the log is cut")
        said = repair(system, "--give-up")
        check_access(system, tokens, leaver)
        assert "erased again:\n  P-2\nThese were ended" in said, said
        assert all(words in said for words in ("the portal leaked", "token of the portal rotated", f"coordinator of {leaver.email}")), said
        assert "portal again" not in said, said
        assert files_in(*state.glob("replaced/*/redis/appendonlydir")) == damaged

        print("a revocation is in the damaged part of the log, and intake cannot repeat it at first")
        system.add_portal("late", HOME)
        tokens["late"] = system.token("late")
        system.doors.ctl("portals", "revoke", "late", "--reason", "Leaked.")
        await_listed(system, "portal/late access ended")
        system.stop()
        log, = (path for path in folder.glob("*.incr.aof") if b"portal.revoke" in path.read_bytes())
        content = log.read_bytes()
        at = content.rindex(b"*1\r\n$5\r\nMULTI", 0, content.rindex(b"portal.revoke"))
        log.write_bytes(content[:at] + b"?" + content[at + 1:])
        damaged, mistake = files_in(folder), state / "own/policy/Mistake.conf"
        mistake.write_text("no policy {\n")
        said = repair(system, "--give-up", code=1)
        assert "could not be repeated" in said and "Mistake.conf" in said and files_in(folder) == damaged, said
        mistake.unlink()
        said = repair(system, "--give-up")
        check_access(system, tokens, leaver)
        assert "stay ended:\n  the portal late\n" in said and "erased again" not in said, said

        print("nothing is left")
        system.stop()
        shutil.rmtree(state / "redis")
        assert f"erased again:\n  P-2\n  P-3/{HOME}\n" in repair(system, "--give-up")
        system.start()
        system.add_portal("kept", HOME)
        publish(system, registration("e-2", "A-2", "P-2"))
        assert [each["data"]["reason"] for each in HttpPortal(system, "kept").outcomes() if each["subject"] == "application/A-2"] == ["erased"]


if __name__ == "__main__":
    main()
