#!/usr/bin/python3
"""Each released state gets its checkpoints, and then every record can be damaged and repaired."""
import contextlib
import os
import pathlib
import subprocess

import records
import redis
import released
from system import ROOT, dump, wait_until

OWNERS = "intake.0", "reference.0", "renewal.0", "courier.0", "exam.0", "desk.0"
HELD = {"ENDORSE_HOLD_DEADLINES": "yes"}  # so that nothing but the sweep writes


def answers(command):
    with contextlib.suppress(redis.RedisError):
        return command()


@contextlib.contextmanager
def redis_alone(system):
    """The data of an installation that has not started, as its own release left it."""
    socket = os.path.join(system.state, "alone.sock")
    with subprocess.Popen(["redis-server", "--port", "0", "--unixsocket", socket, "--dir", os.path.join(system.state, "redis"),
                           "--appendonly", "yes", "--save", ""], stdout=subprocess.DEVNULL) as server:
        store = redis.Redis(unix_socket_path=socket)
        try:
            wait_until("Redis", lambda: answers(store.dbsize))
            yield store
        finally:
            server.terminate()


def check_each_has_a_checkpoint(system):
    build = records.build_id(system)
    lacking = [key for key, fields in records.read_all(system).items() if fields.get(b"_b") != build]
    assert not lacking, lacking
    assert not records.dead_letters(system), dump(system.doors.ctl("dead", "list"))


def check_kills_lose_nothing():
    """The sweep is over within a second, so it is begun again and again, as if another build had run last."""
    with released.opened("2b462e5a", environment=HELD) as system:
        records.wait_for_checkpoints(system)
        before, interrupted = records.read_all(system), 0
        script = pathlib.Path(ROOT, "deploy", "redis", "list-upgrade.lua").read_text()
        for victims in OWNERS, ("redis",), OWNERS:
            with records.connect(system) as store:
                with records.programs_down(system, wait=False):
                    for key in before:
                        store.hset(key, "_b", "another")
                    store.eval(script, 0, records.build_id(system))
                    lists = store.keys("{intake:*}:x:z:awaits-checkpoint")
                wait_until("the sweep's start", lambda: store.exists(*lists) < len(lists), pause=0.001)
                store.client_pause(60000, all=False)  # The next commits are sent, but get no answer.
                interrupted += records.awaiting_checkpoint(system) > 0
                for victim in victims:
                    system.kill(victim)
                wait_until("Redis", lambda: answers(store.client_unpause) and answers(store.dbsize))
            system.wait_quiet()
            records.wait_for_checkpoints(system)
            check_each_has_a_checkpoint(system)
        after = records.read_all(system)
        assert interrupted, "no kill came during a sweep"
        assert {key: records.own(fields) for key, fields in after.items()} == {key: records.own(fields) for key, fields in before.items()}
        assert {records.version(after[key]) - records.version(before[key]) for key in before} == {3}, "one checkpoint in each round"
        wait_until("the audit", lambda: system.doors.ctl("audit", "status")["followed_ms"])
        assert not system.doors.ctl("audit", "status")["alarms"]


def check_old_decisions_are_told(system):
    """Release 0.3 spared CoAIMH-0505 a rule that a replay of its registration would not."""
    told = system.doors.ctl("policy", "dry-run", "--policy", os.path.join(system.state, "own", "policy"))
    assert not told["cases"] and "application/CoAIMH-0505" in told["notReproduced"], dump(told)
    assert "application/MassAIMH-0100" not in told["notReproduced"], dump(told)
    told = system.doors.ctl("decision", "explain", "CoAIMH-0501")
    assert told["agrees"] and any(row["recordedOnly"] and row.get("earlier") for row in told["decisions"]), dump(told)
    assert "checkpoint" not in dump(system.story("CoAIMH-0501"))


def check_erasure_reaches_checkpoints(system):
    """Each record that is about the person gets a new checkpoint, and the key of the one that had them is gone."""
    before = records.read_all(system)
    theirs = {key for key in before if records.kind_of(key) == "intake/documents"}  # their IDs do not say whose they are
    for application in "MassAIMH-0100", "Example-0904":
        state = system.story(application)["stories"][0]["state"]
        portal, person = state["owner"].removeprefix("portal/"), state["personId"]
        system.doors.publish(portal, [{"specversion": "1.0", "id": "erase-" + person, "source": "urn:portal:" + portal,
                                       "subject": "person/" + person, "type": "org.endorse.person.erasure.requested.v1",
                                       "data": {"requestedOn": str(system.doors.today())}}])
        theirs |= {key for key in before if key.endswith((application.encode(), person.encode()))}
    system.wait_quiet()
    after = records.read_all(system)
    changed = {key for key in theirs & after.keys() if records.own(after[key]) != records.own(before[key])}
    assert set(map(records.kind_of, changed)) >= {"intake/person", "intake/application", "intake/documents", "reference/ratings",
                                                  "renewal/standing"}, changed
    kept = [key for key in changed if after[key][b"_k"] == before[key][b"_k"]]
    assert not kept, kept


def check_erased_account_loses_its_checkpoint(system):
    """An account is erased only when the time for an Undo is over."""
    before = records.read_all(system)
    system.doors.ctl("staff", "end", "remy@staff.example", "--reason", "Left")
    system.doors.ctl("staff", "erase", "remy@staff.example", "--reason", "They asked")
    system.doors.ctl("clock", "advance", "2d")
    after = records.read_all(system)
    assert len([key for key in before if records.kind_of(key) == "intake/account" and after[key][b"_k"] != before[key][b"_k"]]) == 1


def check_earlier_damage_is_named():
    system = released.opened("8aa86a1")
    with redis_alone(system) as store:
        [key] = store.keys("{intake:*}:a:application:CoAIMH-0505")
        store.hset(key, "head", b"\xff\xfe")
    rehearsal = subprocess.run([os.path.join(ROOT, "deploy", "backup", "main.py"), "--state", system.state, "--endorsectl",
                                system.doors.endorsectl, "rehearse"], capture_output=True, text=True, check=False, env=system.environment)
    assert rehearsal.returncode and ": application/CoAIMH-0505.\n" in rehearsal.stderr, rehearsal
    advice = [line.split()[1:] for line in rehearsal.stderr.splitlines() if line.startswith("  endorsectl ")]
    with system:
        records.wait_for_checkpoints(system)
        assert advice[1:] == [["dead", "repair", "--all"]] and "damaged" in dump(system.doors.ctl(*advice[0], may_fail=True)), advice
        assert ["intake/application/CoAIMH-0505"] == [row["aggregate"] for row in system.doors.ctl("dead", "list")]
        told = dump(system.doors.ctl("dead", "repair", "--all", may_fail=True))
        assert "earlier-release" in told and "backup from before the upgrade" in told, told
        assert b"_k" not in records.read_all(system)[key]


def main():
    kinds = set()
    for commit in released.STATES:
        system = released.opened(commit)
        with redis_alone(system) as store:
            assert not store.info("keyspace")["db0"]["expires"], f"keys of {commit} would expire by the machine's clock"
        with system:
            system.skip_syncing()
            records.wait_for_checkpoints(system)
            check_each_has_a_checkpoint(system)
            assert system.doors.run("exam", "replay") == 0
            if commit == "8aa86a1":
                check_old_decisions_are_told(system)
            system.doors.ctl("clock", "advance", "2d")  # so that lines follow the checkpoints
            if commit == "2b462e5a":
                check_erasure_reaches_checkpoints(system)
                check_erased_account_loses_its_checkpoint(system)
            kinds |= records.damage_and_repair(system)
    assert kinds >= {"exam/paper", "exam/pool", "desk/seat", "courier/effect", "intake/account", "intake/reader"}, kinds
    check_kills_lose_nothing()
    check_earlier_damage_is_named()


if __name__ == "__main__":
    main()
