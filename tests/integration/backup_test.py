#!/usr/bin/python3
"""An operator saves a backup, loses everything, and restores it.  Portals find out what to do, and no one erased returns."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import time

from portals import HttpPortal, ZmqPortal, cloud_event, day, registration
from remedy import remedy
from system import PATIENCE, System, wait_until
from uploads import pdf, stored, upload
from workspace import Workspace

SETTINGS = 'sandbox = "yes"\naudit_cycle_seconds = 1\n'


def backup(system, *words, code=0):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "backup", *words], capture_output=True, text=True,
                          timeout=PATIENCE, check=False)
    assert done.returncode == code and "Traceback" not in done.stderr, done
    return (done.stderr or done.stdout) if code else done.stdout


def publish(system, *events):
    for event in events:
        answer = HttpPortal(system, "MA").post(event)
        assert answer.status == 202, answer
    system.wait_quiet()


def erasure(person):
    return cloud_event(f"erase-{person}", "person.erasure.requested", f"person/{person}", requestedOn=day(1))


def withdrawal(key):
    return cloud_event(key, "application.withdrawn", "application/A-1")


def age(path, hours):
    path.touch()
    os.utime(path, (time.time() - hours * 3600,) * 2)


def check_saving(system, state):
    """Returns the backup.  Its age is watched, and only this installation's old ones are deleted."""
    assert "40 hours" in wait_until("the warning", lambda: system.conditions().get("backup-old"))["detail"]
    (state / "backups").mkdir()
    own, other = (state / f"backups/endorse-{name}-20200101T000000Z.age" for name in ((state / "audit/key.public").read_text()[:8], "other"))
    for path in (own, other):
        age(path, 15 * 24)
    backup(system, "save", "--to", "no-key", code=1)
    assert set((state / "backups").iterdir()) == {own, other}, "a failed backup leaves nothing and deletes nothing"
    with remedy("backup-old", system), remedy("backup-failed", system) as shown:
        assert "no-key" in shown["detail"], shown
        file = pathlib.Path(json.loads(backup(system, "save", "--json"))["file"])
    assert f"{file.name}  proven" in backup(system, "list")
    assert other.exists() and not own.exists()
    assert "is good" in backup(system, "check")
    (state / "backups").rename(state / "log/unmounted")
    assert "earlier backups are gone" in backup(system, "save")
    with remedy("backups-gone", system):
        shutil.rmtree(state / "backups")
        (state / "log/unmounted").rename(state / "backups")
        assert "are gone" not in backup(system, "save")
    assert "Stop it first" in backup(system, "restore", file, code=1)
    check_steps(system, state / "log/steps.age")
    return file


def check_steps(system, file):
    """A terminal is told of each long step, and none is done twice."""
    screen, terminal = os.openpty()
    subprocess.run([system.doors.endorsectl, "--state", system.state, "backup", "save", file], stderr=terminal, check=True)
    os.close(terminal)
    with open(screen, "rb", buffering=0) as shown:
        steps = [line.split()[0] for line in shown.read(4096).decode().splitlines() if line.endswith(" ...")]
    assert steps == ["Copying", "Unpacking", "Checking", "Comparing"], steps


def check_bad_backups(system, safe, older, newer):
    subprocess.run(["bash", "-ec", """
        age-keygen -o other.key 2>/dev/null
        head -c -10 "$1" >short.age
        mkdir mixed
        age -d -i backup.key "$2" | tar -xz -C mixed
        age -d -i backup.key "$1" | tar -xz -C mixed state/redis
        tar -cz -C mixed . | age -e -i backup.key >mixed.age""", "-", older, newer], cwd=safe, check=True)
    assert not list((safe / "mixed").rglob("backup.key"))
    assert "does not open" in backup(system, "check", older, "--key", safe / "other.key", code=1)
    said = backup(system, "check", safe / "short.age", code=1)
    assert all(words in said for words in ("damaged", "short.age", "backup save")), said
    assert "does not match the audit copy" in backup(system, "restore", safe / "mixed.age", code=1)
    assert not os.path.exists(os.path.join(system.state, "replaced"))


def check_portal(system, kept, lost):
    portal = HttpPortal(system, "MA")
    page = portal.get(f"/v1/outcomes?after={lost[-1]['sequence']}").json
    assert page["restored"]["lastKept"] == len(kept), page
    assert ZmqPortal(system, "MA").ask(outcomes={"after": 0}).outcomes.restored.last_kept == len(kept)
    assert {event["id"] for event in portal.held()} == {"e-1", "e-2"}
    publish(system, withdrawal("another"), registration("e-3", "A-3", "P-3"))
    now = portal.outcomes()
    assert now[:len(kept)] == kept
    notice = now[len(kept)]
    assert notice["type"] == "org.endorse.service.restored.v1" and page["restored"].items() <= notice["data"].items(), notice
    assert not {each["id"] for each in now} & {each["id"] for each in lost}, "a receiver would drop these as repeats"
    assert [portal.get(f"/v1/people/{person}").json["state"] for person in ("P-1", "P-2")] == ["known", "erased"]
    assert [each["data"]["reason"] for each in now if each["subject"] == "application/A-3"] == ["erased"], "P-3 came after the backup"


def main(safe):
    system = System(settings=SETTINGS)
    state = pathlib.Path(system.state)
    age(state / "backup-saved", 40)
    with system:
        for portal in ("MA", "gone", "leaked"):
            system.add_portal(portal, "MassAIMH")
        system.doors.ctl("portals", "revoke", "gone", "--reason", "ended")
        publish(system, registration("e-1", "A-1"), registration("e-2", "A-2", "P-2"))
        for owner, where in ("applications/A-1", ""), ("applications/A-2", ""), ("people/P-2", "&association=MassAIMH"):
            assert upload(HttpPortal(system, "MA"), owner, "d-1", query="kind=DOCUMENT_OTHER" + where).status == 200
        kept = HttpPortal(system, "MA").outcomes()
        robin = Workspace(system).add("coordinator", "MassAIMH")
        older = shutil.copy(check_saving(system, state), safe)
        key = shutil.copy(state / "own/backup.key", safe)

        system.doors.ctl("portals", "revoke", "leaked", "--reason", "leaked")
        publish(system, withdrawal("lost"), registration("e-3", "A-3", "P-3"))
        publish(system, erasure("P-2"), erasure("P-3"))
        lost = HttpPortal(system, "MA").outcomes()[len(kept):]
        listed = state / "audit/erasures"
        wait_until("the list of erasures", lambda: listed.exists() and listed.read_text().count("<") == 2)
        near, = state.glob("backups/*-erasures.txt")
        wait_until("the list beside the backups", lambda: near.read_text().count("<") == 2)
        file, = stored(state)
        backup(system, "save", safe / "newer.age")
        system.stop()
        stopped_ms = time.time() * 1000
        check_bad_backups(system, safe, older, safe / "newer.age")
        saved = json.loads(backup(system, "save", "--json"))
        assert saved["state"] == "proven" and saved["data_ms"] <= stopped_ms, "a stopped installation has the data of its stop"

        shutil.rmtree(state)
        assert "--key" in backup(system, "restore", older, code=1)
        far = safe / near.name
        whole = far.read_text()
        far.write_text("")
        assert "it is empty" in backup(system, "check", older, "--key", key, code=1)
        assert "--incomplete-list" in backup(system, "restore", older, "--key", key, code=1)
        far.write_text(whole.replace("<P-3>", "<P-1>"))  # one bit
        said = backup(system, "restore", older, "--key", key)
        assert "erased again:\n  P-2\n  P-3\n" in said and "last written on" in said and "What was here" not in said, said
        assert "<P-1>" not in near.read_text()
        assert "repeated: 2." in said
        assert stored(state) == {file}, "the documents of P-2 are gone again"
        assert "`endorsectl staff list`" in said and "`endorsectl staff end`" in said, "the list may lack the last changes"
        assert SETTINGS in (state / "endorse.conf").read_text()
        system.start()
        system.wait_quiet()
        check_portal(system, kept, lost)
        assert HttpPortal(system, "leaked").get("/v1/outcomes").status == 401
        assert "everyone must sign in again" in robin.get("/staff/MassAIMH/today").text, "every session has ended"
        assert "We cannot list it" in robin.sign_in().follow("were restored").text
        assert HttpPortal(system, "MA").get("/v1/applications/A-1/documents/d-1").body == pdf()
        assert system.doors.ctl("audit", "status")["alarms"] == []


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="endorse safe ") as folder:
        main(pathlib.Path(folder))
