#!/usr/bin/python3
"""Journal lines leave Redis, and nobody sees a difference: story, decision, dry run and outcomes are the same before and
after, no alarm is told, and what nobody may be given back stays."""
import json
import os
import shutil
import subprocess
import tempfile
import urllib.request
import uuid

from story import application, endorse
from system import ROOT, System, dump, wait_until

PORTAL = "keeper"


def settings(days):
    return f'sandbox = "yes"\naudit_cycle_seconds = "1"\njournal_days = "{days}"\n'


def followed(system):
    """Everything written so far is in the copy, and can be asked for."""
    for _ in range(3):
        since = (system.doors.ctl("audit", "status", may_fail=True) or {}).get("followed_ms") or 0
        wait_until("a cycle of the audit", lambda: (system.doors.ctl("audit", "status", may_fail=True) or {}).get(
            "followed_ms", 0) > since, 60)


def told(system, cases, policy):
    """All that reads old lines."""
    answers = {}
    for case in cases:
        answers[f"show {case.id}"] = system.story(case.id)
        answers[f"show {case.person}"] = system.story(case.person)
        answers[f"explain {case.id}"] = system.doors.ctl("decision", "explain", case.id, may_fail=True)
    answers["outcomes"] = system.outcomes(PORTAL)
    answers["portal"] = system.story(PORTAL)
    answers["dry run"] = system.doors.ctl("policy", "dry-run", "--policy", policy, may_fail=True)
    return answers


def stricter_policy(folder):
    """Other rules, under which these cases are decided otherwise."""
    shutil.copytree(os.path.join(ROOT, "deploy", "policy"), folder, dirs_exist_ok=True)
    with open(os.path.join(folder, "MassAIMH.conf"), "a", encoding="utf-8") as file:
        file.write('edition "2021-01-01" {\n category "FA" {\n training_hours = 900 # assumed\n }\n}\n')
    return folder


def all_outcomes(system, limit):
    """Over HTTP, as a portal of the released kind reads them: from 0, page by page."""
    token, after, found = system.token(PORTAL), 0, []
    while True:
        request = urllib.request.Request(f"{system.http}/v1/outcomes?after={after}&limit={limit}",
                                         headers={"Authorization": f"Bearer {token}"})
        with urllib.request.urlopen(request, timeout=30) as answer:
            page = json.load(answer)
        found += page["outcomes"]
        if not page["outcomes"] or found[-1]["sequence"] == page["last"]:
            return found
        after = found[-1]["sequence"]


def tell_much(system):
    """More outcomes than a portal's log keeps."""
    doors = system.doors
    for _ in range(3):
        doors.publish(PORTAL, [
            {"specversion": "1.0", "id": str(uuid.uuid4()), "source": f"urn:portal:{PORTAL}", "subject": "person/much",
             "type": "org.endorse.person.name.changed.v1", "data": {"displayName": "Always The Same"}} for _ in range(500)])
    system.wait_quiet()


def check_outcomes(system, before):
    """None is missing, and they are the same by either door."""
    key = system.redis("--scan", "--pattern", f"*:x:l:log:{PORTAL}")
    kept = int(system.redis("XLEN", key))
    for limit in (500, 7 if len(before) < 100 else 333):
        found = all_outcomes(system, limit)
        assert [row["sequence"] for row in found] == list(range(1, len(before) + 1)), f"{len(found)} of {len(before)}"
        assert found == before
    assert len(before) > 1500 and kept < 1250, f"{len(before)} outcomes, {kept} in Redis"
    assert [row["sequence"] for row in system.outcomes(PORTAL)] == [row["sequence"] for row in before]


def check_audit_away(system, case, rated, before):
    """The audit is stopped, then starts without its index.  Nothing passes for complete until the index is rebuilt."""
    folder = os.path.join(system.state, "run", "service", "audit.0")
    subprocess.run(["s6-svc", "-wD", "-T", "120000", "-d", folder], check=True)
    check_incomplete(system, case, rated, before)
    os.remove(os.path.join(system.state, "audit", "index.sqlite"))
    system.redis("ACL", "SETUSER", "audit", "-xlen")  # the index is built after the first cycle, which this holds up
    subprocess.run(["s6-svc", "-wU", "-T", "120000", "-u", folder], check=True)
    wait_until("the cycle fails", lambda: "audit-stopped" in system.conditions())
    check_incomplete(system, case, rated, before)
    system.redis("ACL", "SETUSER", "audit", "+xlen")
    wait_until("all lines are back", lambda: system.story(case.id) == before[f"show {case.id}"], 30)


def check_incomplete(system, case, rated, before):
    lines = system.story(case.id)["lines"]
    assert len(lines) < len(before[f"show {case.id}"]["lines"]) / 2, dump(lines)
    code = subprocess.run([system.doors.endorsectl, "--state", system.state, "decision", "explain", case.id],
                          capture_output=True, text=True, check=False)
    assert code.returncode == 1 and "endorse-audit" in code.stderr, code
    code = subprocess.run([system.doors.endorsectl, "--state", system.state, "ratings", "show", rated.id],
                          capture_output=True, text=True, check=False)
    assert code.returncode and "endorse-audit" in code.stderr, code


def ratings(system, case):
    """What the raters wrote.  Reading it adds a line to the story."""
    found = system.doors.ctl("ratings", "show", case.id)
    assert json.dumps(found).count('"readable": true') == len(case.raters), dump(found)
    return found


def main():
    state, policy = tempfile.mkdtemp(prefix="endorse-old-"), tempfile.mkdtemp()
    os.chmod(state, 0o711)
    os.chmod(policy, 0o755)
    cases = [application(8500 + number, PORTAL) for number in range(3)]
    with System(settings=settings(36500), state=state) as system:
        system.add_portal(PORTAL, "MassAIMH")
        endorse(system, *cases)
        assert not system.redis("--scan", "--pattern", "*:papers:*"), "final answers would stay in Redis for good"
        written = ratings(system, cases[1])
        early = all_outcomes(system, 500)
        tell_much(system)
        system.doors.ctl("clock", "advance", "3d")
        followed(system)
        outcomes = all_outcomes(system, 500)
        assert outcomes[:len(early)] == early, "the first ones are as the log had them"
        check_outcomes(system, outcomes)
        before = told(system, cases, stricter_policy(policy))
        lengths = {service: system.journal_lines(service) for service in ("intake", "reference", "renewal", "courier")}
    with System(settings=settings(1), state=state) as system:
        wait_until("old lines have left", lambda: system.journal_lines("intake") < lengths["intake"] / 10, 60)
        followed(system)
        for service, lines in lengths.items():
            assert system.journal_lines(service) < max(lines / 5, 10), f"{service}: {system.journal_lines(service)} of {lines}"
        after = told(system, cases, policy)
        for name, answer in before.items():
            assert after[name] == answer, f"{name}:\n{dump(answer)}\n--- became\n{dump(after[name])}"
        check_outcomes(system, outcomes)
        status = system.doors.ctl("status", may_fail=True)
        assert "no alarm" in status["audit"], dump(status)
        assert system.doors.ctl("audit", "verify")["whole"]
        assert ratings(system, cases[1]) == written
        check_audit_away(system, cases[0], cases[1], before)
    shutil.rmtree(state)
    shutil.rmtree(policy)
    print(f"ok: {sum(lengths.values())} lines left Redis, and {len(before)} answers are as they were")


if __name__ == "__main__":
    main()
