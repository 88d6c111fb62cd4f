#!/usr/bin/python3
"""Rules are read anew while everything runs; a mistake in them stops nothing, and is shown until it is mended."""
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import threading

from portals import HttpPortal, fetch, registration
from remedy import remedy
from story import application, endorse, letters_to
from system import ROOT, System, wait_until

PORTAL = "ruled"
DECIDERS = ("intake.0", "reference.0", "renewal.0", "gateway.0")
READERS = {*DECIDERS, "courier.0", "staff.0"}
GOOD, REFUSED = 0, 1


def rules_of(system):
    return {row["name"]: row.get("rules") for row in system.doors.ctl("workers") if "rules" in row}


def reload(system):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, "policy", "reload"], capture_output=True,
                          text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def edit(folder, name, old, new):
    path = os.path.join(folder, name)
    with open(path, encoding="utf-8") as file:
        text = file.read()
    assert old in text, f"{name} has no {old}"
    with open(path, "w", encoding="utf-8") as file:
        file.write(text.replace(old, new, 1))


def check_registry_stands(system, rules):
    """A visitor who looks all the time sees everybody, through reloads that change something."""
    case = application(1, PORTAL)
    endorse(system, case)
    seen, over = [], threading.Event()

    def look():
        while not over.is_set():
            seen.append(case.name in system.doors.registry_names("MassAIMH"))

    visitor = threading.Thread(target=look)
    visitor.start()
    try:
        for old, new in (("false", "true"), ("true", "false")) * 2:
            edit(rules, "CoAIMH.conf", f"shows_inactive = {old}", f"shows_inactive = {new}")
            looks = len(seen)
            assert reload(system)[0] == GOOD
            wait_until("the visitor looks on", lambda start=looks: len(seen) > start + 20)
    finally:
        over.set()
        visitor.join()
    assert all(seen), f"{seen.count(False)} of {len(seen)} looks missed a name"


def check_newer_key(system, rules):
    """Programs that are older than a key reload and start, and say what they skip."""
    edit(rules, "CoAIMH.conf", "shows_inactive", "motto = later\n  shows_inactive")
    assert reload(system)[0] == REFUSED
    edit(rules, "network.conf", '\nedition "', '\nnew_keys = {motto}\nedition "')
    assert reload(system)[0] == GOOD
    for name in READERS:
        wait_until(f"{name} names the key", lambda name=name: any(
            "POLICY-KEY-SKIPPED" in line and "motto" in line for line in system.log(name).splitlines()))
    pid = system.pid("renewal.0")
    assert system.kill("renewal.0")
    wait_until("renewal has started again", lambda: system.pid("renewal.0") not in (pid, -1) and reload(system)[0] == GOOD)


def check_first_own_files(system):
    """Every kind of file is read anew, though the installation started without any of its own."""
    own = pathlib.Path(system.state, "own")
    for name, readers in (("forms/ours.conf", "intake reference gateway"), ("forms/ours.competencies", "intake"),
                          ("ethics/MassAIMH.txt", "intake renewal gateway courier"), ("mail/rating-request.txt", "courier"),
                          ("exam/forms/ours.conf", "intake exam desk"), ("exam/rules/ours.conf", "intake exam")):
        (own / name).write_text("a mistake\n")
        rows = system.doors.ctl("policy", "reload", may_fail=True)
        assert [row["name"].split(".")[0] for row in rows if row["result"] != "in force"] == readers.split(), (name, rows)
        assert (own / name).name in system.conditions()["rules-refused"]["detail"]
        (own / name).unlink()
    shutil.copy(os.path.join(ROOT, "deploy/mail/rating-request.txt"), own / "mail")
    edit(own, "mail/rating-request.txt", "Reference request", "Our own words")
    assert reload(system)[0] == GOOD and system.doors.ctl("status")["well"]
    case = application(2, PORTAL)
    system.doors.publish(PORTAL, case.opening())
    assert "Our own words" in wait_until("a request", lambda: letters_to(system, case.raters[0].email))[0].subject


def main():
    folder = tempfile.mkdtemp(prefix="endorse-test-policy-")
    rules = os.path.join(folder, "policy")
    shutil.copytree(os.path.join(ROOT, "deploy", "policy"), rules)
    os.chmod(folder, 0o755)
    settings = f'policy_dir = "{rules}"\nsandbox = "yes"\n'
    with System(settings=settings) as system:
        system.add_portal(PORTAL, "MassAIMH")
        portal = HttpPortal(system, PORTAL)
        before = rules_of(system)
        assert set(DECIDERS) <= set(before) <= READERS, before
        digests = {row["digest"] for row in before.values()}
        assert len(digests) == 1, before

        # A mistake: nothing stops, the old rules stay, and the place of the mistake is told wherever one looks.
        edit(rules, "CoAIMH.conf", "shows_inactive = false", "shows_inactive = perhaps")
        with open(os.path.join(rules, "CoAIMH.conf"), encoding="utf-8") as file:
            place = next(f"CoAIMH.conf:{number}" for number, line in enumerate(file, 1) if "perhaps" in line)
        os.kill(system.running_pid("intake.0"), signal.SIGHUP)
        wait_until("intake tells of it", lambda: rules_of(system)["intake.0"]["error"])
        told = rules_of(system)["intake.0"]
        assert told["error"].startswith(f"{place}: shows_inactive:"), told
        assert {told["digest"]} == digests
        assert '"id":"RELOAD-REFUSED"' in system.log("intake.0")
        code, said = reload(system)
        assert code == REFUSED and said.count("kept the old rules") == len(READERS) and place in said, said
        status = system.doors.ctl("status", may_fail=True)
        assert not status["well"] and place in status["rules"], status["rules"]
        wait_until("/ops shows it", lambda: place.encode() in fetch(system.http + "/ops").body)
        wait_until("it is counted", lambda: system.metric("endorse_reloads_refused_total", worker="intake.0") == 2)
        assert portal.post(registration("works-on", "A-1")).status == 202

        # Mended, and changed: in force at once, everywhere.
        with remedy("rules-refused", system):
            edit(rules, "CoAIMH.conf", "shows_inactive = perhaps", "shows_inactive = true")
            code, said = reload(system)
        assert code == GOOD and said.count("in force") == len(READERS), said
        after = rules_of(system)
        assert len({row["digest"] for row in after.values()}) == 1 and not digests & {row["digest"] for row in after.values()}
        assert not any(row["error"] for row in after.values()), after
        assert system.doors.ctl("status", may_fail=True)["well"]
        assert portal.post(registration("goes-on", "A-2")).status == 202
        system.wait_quiet()

        # Programs that read at different times differ, and that is told too.
        edit(rules, "CoAIMH.conf", "shows_inactive = true", "shows_inactive = false")
        os.kill(system.running_pid("renewal.0"), signal.SIGHUP)
        wait_until("renewal has others", lambda: rules_of(system)["renewal.0"]["digest"] in digests)
        assert "differ" in system.doors.ctl("status", may_fail=True)["rules"]
        wait_until("/ops shows that", lambda: b"decide by different rules" in fetch(system.http + "/ops").body)
        with remedy("rules-differ", system):
            assert reload(system)[0] == GOOD
        assert {row["digest"] for row in rules_of(system).values()} == digests
        check_registry_stands(system, rules)
        check_newer_key(system, rules)
        check_first_own_files(system)
    shutil.rmtree(folder, ignore_errors=True)


main()
