#!/usr/bin/python3
"""The only copy of old lines is damaged.  Each answer is as before or says what it lacks, and the remedy ends it."""
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.error
import urllib.request

from remedy import remedy
from story import application, endorse
from system import System, dump, wait_until
from workspace import Workspace

sys.path.insert(0, str(pathlib.Path(__file__).parents[1]))
from old_lines_test import PORTAL, all_outcomes, followed, settings, stricter_policy, tell_much
from webhooks_test import Receiver, row_of


def said(system, *words):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True, check=False)
    return " ".join((done.stdout + done.stderr).split())


def flip(file, aggregate, kind=b"", which=slice(0, 1)):
    """Damages some of an aggregate's lines."""
    data = bytearray(file.read_bytes())
    name = re.escape(bytes([10, len(aggregate)]) + aggregate.encode())
    places = [found.start() for found in re.finditer(name + b"\x10.{1,2}\x1a.[a-z.]*" + kind, data, re.S)][which]
    assert places, aggregate
    with file.open("r+b") as opened:
        for place in places:
            opened.seek(place)
            opened.write(b"\x0b")


def outcomes_after(system, after):
    request = urllib.request.Request(f"{system.http}/v1/outcomes?after={after}&limit=100",
                                     headers={"Authorization": f"Bearer {system.token(PORTAL)}"})
    try:
        return json.load(urllib.request.urlopen(request, timeout=30))["outcomes"]
    except urllib.error.HTTPError as error:
        return json.load(error)["detail"]


def wait_files(system, word):
    wait_until(f"the files are {word}", lambda: system.row("audit.0")["audit"]["files"] == word, 60)


def check_lacking(system, cases, stories, outcomes, policy):
    hit, emptied, spared = cases
    assert system.story(spared.id) == stories[2]
    assert system.doors.ctl("decision", "explain", spared.id)["agrees"]
    for case in (hit, emptied):
        assert "This history lacks" in said(system, "show", case.id), dump(system.story(case.id))
        words = said(system, "decision", "explain", case.id)
        assert "incomplete" in words and "All agree" not in words, words
    words = said(system, "policy", "dry-run", "--policy", policy)
    assert f"missing: application/{hit.id}" in words and "has gaps" in words, words
    assert f"missing: application/{spared.id}" not in words, words
    assert said(system, "ratings", "show", hit.id).count("missing from the audit copy") == 1
    first = outcomes_after(system, 0)
    first = first if isinstance(first, list) else []
    assert first == outcomes[:len(first)]
    assert "ask for those after 20." in outcomes_after(system, len(first)), outcomes_after(system, len(first))
    assert outcomes_after(system, 20) == outcomes[20:120]


def assert_no_trouble(system, files):
    followed(system)
    wait_files(system, files)
    wait_until("no condition of the audit", lambda: not [each for each in system.conditions() if each.startswith("audit")], 20)
    assert system.doors.ctl("audit", "verify")["whole"] == (files == "whole")


def webhook_skips_the_gap(system):
    receiver = Receiver()
    try:
        system.doors.ctl("portals", "set", PORTAL, "--webhook", receiver.url + "/ok")
        system.doors.ctl("portals", "push", PORTAL, "--from", "1")
        wait_until("the advice", lambda: "skip the gap" in said(system, "portals", "show", PORTAL))
        wait_until("five stalls", lambda: system.doors.run("clock", "advance", "4m") == 0 and "webhook-stalled" in system.conditions())
        assert not {"webhook-failing", "webhook-dead"} & set(system.conditions())
        with remedy("webhook-stalled", system):
            number = re.search(r"--from (\d+)$", said(system, "portals", "show", PORTAL))[1]
            system.doors.ctl("portals", "push", PORTAL, "--from", number)
        wait_until("the rest", lambda: row_of(system, PORTAL)["undelivered_from"] is None, 120)
        assert json.loads(receiver.received("/ok")[0]["body"])["sequence"] == int(number)
    finally:
        receiver.stop()


def given_up_twice_and_found(system, folder, older, case, story):
    """`older` lacks lines that have left Redis.  The two lost disks have them all."""
    with tempfile.TemporaryDirectory() as disks:
        system.add_portal("later", "MassAIMH")  # a line that Redis still has
        for disk in ("first", "second"):
            followed(system)
            system.stop()
            shutil.move(folder, f"{disks}/{disk}")
            system.doors.ctl("repair", "--give-up", "--sources-gone")
            system.start()
        system.doors.ctl("repair", older)
        assert_no_trouble(system, "gaps")
        for disk in ("second", "first"):
            system.doors.ctl("repair", f"{disks}/{disk}")
        for file in pathlib.Path(disks).glob("*/*.log"):
            assert (folder / file.name).read_bytes() == file.read_bytes(), file
        assert_no_trouble(system, "whole")
        assert system.story(case.id) == story


def main():
    cases = [application(8600 + number, PORTAL) for number in range(3)]
    with System(settings=settings(1)) as system, tempfile.TemporaryDirectory() as policy, tempfile.TemporaryDirectory() as saved:
        pathlib.Path(stricter_policy(policy)).chmod(0o755)
        folder = pathlib.Path(system.state, "audit")
        file = folder / "0001-000001.log"
        system.add_portal(PORTAL, "MassAIMH")
        endorse(system, *cases)
        tell_much(system)
        followed(system)
        shutil.copy(file, saved)
        system.doors.ctl("clock", "advance", "3d")
        followed(system)
        stories, outcomes = [system.story(case.id) for case in cases], all_outcomes(system, 500)

        # The folder is lost, and the saved one knows nothing of the lines that have left Redis since.
        system.stop()
        shutil.rmtree(folder)
        folder.mkdir()
        system.doors.ctl("repair", saved)
        system.start()
        assert_no_trouble(system, "whole")

        flip(file, f"application/{cases[0].id}", which=slice(3, 4))
        flip(file, f"application/{cases[1].id}", which=slice(None))
        flip(file, f"ratings/{cases[0].id}", b"rating.submitted")
        flip(file, f"portal/{PORTAL}", b"outcome.recorded", slice(19, 20))
        (folder / "key.public").write_text("damaged")
        with remedy("audit-damaged", system) as shown:
            assert file.name in shown["detail"], shown
            followed(system)
            check_lacking(system, cases, stories, outcomes, policy)
            system.doors.ctl("audit", "acknowledge", "1")
            system.stop()
            (folder / "index.sqlite").unlink()
            system.start()
            wait_files(system, "damaged")
            assert "audit-damaged" in system.conditions()
            check_lacking(system, cases, stories, outcomes, policy)
            system.doors.ctl("repair", saved)
        assert_no_trouble(system, "whole")
        assert system.story(cases[1].id) == stories[1] and all_outcomes(system, 500) == outcomes
        assert system.doors.ctl("audit", "verify", "--key", str(folder / "key.public"))["whole"]

        shutil.copy(folder / "0002-000001.log", saved)
        (folder / "0002-000001.log").unlink()
        with remedy("audit-damaged", system):
            system.doors.ctl("repair", saved)
        assert_no_trouble(system, "whole")

        pathlib.Path(saved, "0002-000001.log").unlink()
        given_up_twice_and_found(system, folder, saved, cases[2], stories[2])

        for each in folder.iterdir():
            each.unlink()
        with remedy("audit-damaged", system):
            system.doors.ctl("repair", "--give-up")
        assert_no_trouble(system, "gaps")
        assert "This history lacks" in said(system, "show", cases[2].id)
        assert "Our archive lacks" in outcomes_after(system, 0)
        assert "lost and given up" in Workspace(system).add("operations").get("/staff/ops").text
        webhook_skips_the_gap(system)
    print("ok: damaged old lines")


if __name__ == "__main__":
    main()
