#!/usr/bin/python3
"""An own policy file that is gone never turns into the shipped one: the association's work waits, and then goes on."""
import pathlib
import subprocess

from portals import HttpPortal, cloud_event, fetch, registration, training
from remedy import remedy
from story import application, letters_to
from system import ROOT, System, wait_until

OURS, OTHER, UNSHIPPED = "MassAIMH", "RIAIMH", "Invented"
SHIPPED = pathlib.Path(ROOT, "deploy/policy")


def run(system, *words):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *map(str, words)], capture_output=True, text=True, check=False)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def reload(system):
    return run(system, "policy", "reload")[0]


def registry(system, association):
    return fetch(f"{system.http}/registry/{association}")


def check_waits(system, portal, case, association):
    """Neither an open application nor a new one is decided, and the rest of a batch goes on."""
    assert not system.doors.ctl("status", may_fail=True)["well"]
    assert registry(system, association).status == 503
    for event in training("waits", case.id), registration("waits", "New-1", association=association):
        answer = portal.post(event)
        assert answer.status == 503 and "rules of this association are missing" in answer.json["detail"], answer
    batch = [training("first", case.id), registration("second", f"Other-{association}", "P-2", OTHER)]
    answer = portal.post(batch, "application/cloudevents-batch+json")
    assert b"rules-missing" in answer.body and portal.get(f"/v1/applications/Other-{association}").status == 200, answer


def check_file_comes_back(system, portal, file, case, association):
    rater, text = case.raters[0], file.read_text()
    system.doors.publish("both", case.opening())
    system.wait_quiet()
    asked = len(letters_to(system, rater.email))
    file.unlink()
    code, said = run(system, "policy", "reload")
    assert code == 1 and file.name in said and "use-shipped" in said, said
    check_waits(system, portal, case, association)
    code, said = run(system, "clock", "advance", "8d")
    assert code == 75 and "The clock stopped at" in said and "Ratings: work waits because an association's policy file" in said, said
    system.stop()
    system.start()
    with remedy("rules-gone", system) as shown:
        assert shown["detail"] == file.name, shown
        check_waits(system, portal, case, association)
        moved, address = case.raters[1], f"moved-{association.lower()}@work.example"
        assert portal.post(cloud_event("moved", "person.address.changed", f"person/{moved.id}", email=address)).status == 202
        assert len(letters_to(system, rater.email)) == asked and not letters_to(system, address)
        file.write_text(text)
        assert reload(system) == 0
    system.wait_quiet()
    assert len(letters_to(system, rater.email)) == asked + 1, "the reminder that was due"
    assert [each for each in letters_to(system, address) if each.link], "a link for the new address"
    assert portal.post(training("waits", case.id)).status == 202
    assert not system.doors.ctl("dead", "list")


def check_restore(system, portal, file, case):
    """The store knows of the file, so a backup does too.  The restore still repeats an erasure at that association."""
    system.doors.ctl("backup", "save")
    saved = max(pathlib.Path(system.state, "backups").glob("*.age"))
    system.doors.ctl("people", "erase", case.raters[2].id, "--association", OURS, "--reason", "They asked.", "--yes")
    system.doors.ctl("clock", "advance", "1h")
    wait_until("the list of erasures", lambda: case.raters[2].id in pathlib.Path(system.state, "audit/erasures").read_text())
    system.stop()
    file.unlink()
    code, said = run(system, "backup", "restore", saved, "--keep-settings", "--force")
    assert code == 0 and "These were erased again" in said, said
    system.start()
    wait_until("the condition", lambda: "rules-gone" in system.conditions())
    assert portal.post(training("restored", case.id, "T-2")).status == 503


def check_shipped_by_choice(system, file):
    assert run(system, "policy", "use-shipped", OTHER)[0] == 1
    with remedy("rules-gone", system):
        assert run(system, "policy", "use-shipped", OURS)[0] == 0
    page = registry(system, OURS)
    assert page.status == 200 and b"Our Own Name" not in page.body
    network = file.with_name("network.conf")
    network.write_text((SHIPPED / network.name).read_text())
    assert reload(system) == 0
    assert "Move it away first" in run(system, "policy", "use-shipped", "network")[1]
    network.unlink()
    assert reload(system) == 1 and registry(system, OTHER).status == 503
    assert run(system, "policy", "use-shipped", network.name)[0] == 0
    assert registry(system, OTHER).status == 200


def main():
    with System(settings="sandbox = true\naudit_cycle_seconds = 1\n") as system:
        own = pathlib.Path(system.state, "own/policy")
        ours, unshipped = own / f"{OURS}.conf", own / f"{UNSHIPPED}.conf"
        text = (SHIPPED / ours.name).read_text()
        ours.write_text(text.replace("Massachusetts Association for Infant Mental Health", "Our Own Name"))
        system.doors.ctl("policy", "new", UNSHIPPED, "--like", OURS)
        assert reload(system) == 0 and b"Our Own Name" in registry(system, OURS).body
        system.add_portal("both", OURS, OTHER, UNSHIPPED)
        portal, case = HttpPortal(system, "both"), application(1, "both")
        check_file_comes_back(system, portal, ours, case, OURS)
        check_file_comes_back(system, portal, unshipped, application(2, "both", association=UNSHIPPED), UNSHIPPED)
        check_restore(system, portal, ours, case)
        check_shipped_by_choice(system, ours)


main()
