#!/usr/bin/python3
"""What the first release stored (tests/released) opens whole with these programs: all that was told is told, and the
work that was under way then goes on.  Data that is newer than the programs is refused, with the release that reads it."""
import json
import os
import re
import subprocess
import sys
import urllib.error

import released
from portals import HttpPortal, cloud_event
from released_checks import check_no_letter, letter_files
from story import letters_to, play
from system import ROOT, dump, wait_until
from workspace import Workspace

import rater
import reader

COMMIT = "1f67f0d"
PORTAL = "demo-massaimh"
MISCONFIGURED = 78

# Dates of the registry that a corrected rule moves: (association, name) -> member and what it is now.
MOVED = {}


def settings(state):
    with open(os.path.join(state, "endorse.conf"), encoding="utf-8") as file:
        return file.read()


# ---- all that was told ----

def check_snapshot(system):
    """More may have come; what was there is as it was."""
    expected = released.expected(COMMIT)
    done = subprocess.run([sys.executable, released.KEPT / "snapshot.py", system.state, str(system.port)],
                          capture_output=True, check=True)
    now = json.loads(done.stdout)
    for association, entries in expected["registry"].items():
        listed = {(entry["name"], entry["category"]): entry for entry in now["registry"][association]}
        for entry in entries:
            entry.update(MOVED.get((association, entry["name"]), {}))
            found = listed.get((entry["name"], entry["category"]))
            assert found and entry.items() <= found.items(), f"{association}: {dump([entry, found])}"
    for portal, outcomes in expected["outcomes"].items():
        told = now["outcomes"][portal][:len(outcomes)]
        wrong = next((pair for pair in zip(outcomes, told) if pair[0] != pair[1]), None)
        assert len(told) == len(outcomes) and not wrong, f"{portal}: {dump(wrong)}"
    held = expected["first page of held events"]
    assert now["first page of held events"] == held and all(held.values()), now["first page of held events"]


def check_list(system):
    """That release kept no list of applications; every one that a portal was told of is on it now."""
    registered = {o["subject"] for outcomes in released.expected(COMMIT)["outcomes"].values() for o in outcomes
                  if o["type"] == "org.endorse.application.accepted.v1"}
    listed = {"application/" + row["id"] for row in system.doors.ctl("applications", "list", "--sector", "none")}
    assert registered and listed == registered, listed ^ registered


def check_reads(system):
    """Each portal reads the applications and standings that it was told of, and no other portal's applications."""
    for name, log in released.expected(COMMIT)["outcomes"].items():
        portal = HttpPortal(system, name)
        for path, kind in (("applications", "application.accepted"), ("people", "standing.changed")):
            told = {o["subject"].split("/")[1] for o in log if o["type"] == f"org.endorse.{kind}.v1"}
            listed = {row["id"] for row in portal.listed(path) if path == "applications" or row["standings"]}
            assert listed == told, (name, listed ^ told)
            for key in told:
                case = portal.get(f"/v1/{path}/{key}").json
                assert case["requirements" if path == "applications" else "renewals"], dump(case)
                assert "exam" not in case or ("result" in case["exam"]) == case["exam"]["status"].endswith("passed")


def check_explanations(system):
    """Other rules of deciding would come to other ends today: what was recorded is the explanation."""
    for case in ("Alliance-0200", "SCIMHA~p-0300"):
        done = subprocess.run([system.doors.endorsectl, "--state", system.state, "decision", "explain", case],
                              capture_output=True, text=True, check=False)
        assert done.returncode == 0 and "release 0.1.0" in done.stdout and "DOES NOT AGREE" not in done.stdout, done
        told = system.doors.ctl("decision", "explain", case)
        judged = [row["judgementWas"] for row in told["decisions"] if row["judgementWas"]]
        assert told["agrees"] and judged and all(row["edition"] for row in judged), dump(told)
        assert "~" in case or any(row["rules"] for row in judged), dump(told)


# ---- the work goes on ----

def here(link, port):
    """The letters name the ports of that installation."""
    return re.sub(r"//[^/]+/", f"//127.0.0.1:{port}/", link)


def publish(system, key, kind, subject, **data):
    answer = HttpPortal(system, PORTAL).post(cloud_event(key, kind, subject, **data))
    assert answer.status == 202, answer
    system.wait_quiet()


def outcomes(system, subject, kind):
    return [o["data"] for o in HttpPortal(system, PORTAL).outcomes()
            if o["subject"] == subject and o["type"] == f"org.endorse.{kind}.v1"]


def check_raters(system):
    """The letters lie in the box; the links in them still open the form, and the answers count."""
    for number in (1, 2, 3):
        address = f"kept-r{number}@kept.example"
        person = play.cast.Rater(f"kept-r{number}", "", address, "", False)
        rater.answer(here(letters_to(system, address)[-1].link, system.port), person)
    system.wait_quiet()
    states = {(o["raterId"], o["state"]) for o in outcomes(system, "application/KEPT-1", "application.rating.changed")}
    assert {(f"kept-r{n}", "RATING_COMPLETED") for n in (1, 2, 3)} <= states, states


def check_held_event(system):
    """A fee that came before its application counts once that is registered."""
    publish(system, "go-on-1", "application.registered", "application/KEPT-2", association="MassAIMH", personId="kept-a",
            category="FA", ageLine="IMH", registeredOn="2026-12-03")
    assert outcomes(system, "application/KEPT-2", "application.accepted")
    assert "kept-p2" in json.dumps(system.story("KEPT-2")["stories"]), "the fee is among what counts"


def check_standings(system):
    """The renewal that was half done knows its hours; the sanction can be lifted, once."""
    assert "kept-h1" in json.dumps(system.story("MassAIMH~p-0101")["stories"])
    for key in ("go-on-2", "go-on-3"):
        publish(system, key, "standing.sanction.lifted", "person/p-0102", association="MassAIMH", liftedOn="2026-12-18")
    refused = [o["event"] for o in outcomes(system, "person/p-0102", "event.refused")]
    assert "go-on-2" not in refused, refused
    assert "sanctioned since" not in json.dumps(system.story("MassAIMH~p-0102")["stories"])


def check_undo(system):
    """The hours and the fee that that release stored can be taken back."""
    for aggregate, kept, kind, subject, data in (
            ("MassAIMH~p-0101", "kept-h1", "renewal.activity.withdrawn", "person/p-0101", {"activityId": "kept-h1"}),
            ("KEPT-1", "kept-p1", "application.fee.withdrawn", "application/KEPT-1", {"paymentId": "kept-p1"})):
        def is_weighed():
            return kept in json.dumps([[story.get("requirements"), story.get("notCounted")] for story in system.story(aggregate)["stories"]])

        assert is_weighed(), kept
        publish(system, "undo-" + kept, kind, subject, reason="Entered by mistake", **data)
        assert not is_weighed(), kept


def sign_in(system, address):
    """By the newest letter; where its link was used, the page sends another one."""
    def newest():
        return [letter.entry for letter in letters_to(system, address) if letter.entry][-1]
    link = newest()
    try:
        return reader.sign_in(here(link, system.port + 1))
    except (urllib.error.HTTPError, StopIteration):
        reader.ask_again(here(link, system.port + 1))
        return reader.sign_in(here(wait_until("a new link", lambda: newest() != link and newest()), system.port + 1))


def check_exam(system):
    """The paper that two readers had not opened is read, and its writer hears of it."""
    scored = 0
    for _, _, address in play.examinees.READERS:
        desk = sign_in(system, address)
        for code in desk.codes(waiting=True):
            desk.score(code, {f"trait{i}": 4 for i in (1, 2, 3, 4)})
            scored += 1
    assert scored == 2, scored
    wait_until("every result", lambda: all(paper["state"] == "released" for paper in system.doors.ctl("exam", "list")))
    system.wait_quiet()
    report = Workspace(system).add("registrar", "network", "Reg Later").get("/staff/network/exam-report?year=2026")
    assert "Earlier results whose day is not known: 3." in report.text, report.text


# ---- the number of the format ----

def check_newer_is_refused(system):
    """By the file before anything starts, and by Redis where the file was put back."""
    assert re.search(r'^data_format = "9 0\.9\.0"$', settings(system.state), re.M), settings(system.state)[-300:]
    assert system.redis("GET", "wf:format") == "9 0.9.0"
    system.redis("SET", "wf:format", "10 7.8.9")
    system.stop()
    for _ in range(2):
        done = subprocess.run([os.path.join(ROOT, "deploy", "run"), "--state", system.state, "--port", str(system.port)],
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=60,
                              env=system.environment, check=False)
        assert done.returncode == MISCONFIGURED and "start Endorse 7.8.9 or a later one" in done.stderr, done
        file = os.path.join(system.state, "endorse.conf")
        text = settings(system.state).replace("9 0.9.0", "10 7.8.9")
        with open(file, "w", encoding="utf-8") as out:
            out.write(text)


def main():
    system = released.opened(COMMIT)
    assert "data_format" not in settings(system.state), "the first release knows no such name"
    letters = letter_files(system)
    with system:
        check_snapshot(system)
        check_no_letter(system, letters)
        check_list(system)
        check_reads(system)
        check_explanations(system)
        check_raters(system)
        check_held_event(system)
        check_standings(system)
        check_undo(system)
        check_exam(system)
        check_newer_is_refused(system)


if __name__ == "__main__":
    main()
