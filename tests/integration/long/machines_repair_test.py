#!/usr/bin/python3
"""Two faults at once, and what an operator does over the years.  No receipt is lost in any of them.
Arguments choose among the steps."""
import os
import re
import shutil
import signal
import subprocess
import sys

import network
from machine_office import check_audit, file_of, held, refusal, register, service, wait_told
from portals import HttpPortal, fetch
from remedy import remedy
from system import wait_until
from three_machines import REDIS, Machine, ThreeMachines, at_once
from uploads import pdf, stored, upload

receipts = set()


def work(machine):
    """One more receipt, and all earlier ones are still there."""
    register(machine, len(receipts))
    receipts.add(f"e-{len(receipts)}")
    assert held(machine) == receipts


def stale_second_returns(machines, first, second, third):
    """Its Sentinel knows no candidate but itself."""
    second.power_off()
    wait_told(first, "copies-unconfirmed")
    assert fetch(f"{first.http}/readyz").status == 503
    work(first)
    wait_until("Sentinel to know the third", lambda: f"known-replica endorse {third}" in file_of(third, "redis/sentinel.conf").read_text())
    first.power_off()
    # Only the second's Sentinel may lead a switch, until it has tried.
    sentinel = ("redis-cli", "-s", file_of(third, "run/sentinel.sock"), "SENTINEL", "SET", "endorse", "quorum")
    third.run(*sentinel, "3")
    before = len(second.log("sentinel"))
    second.power_on()
    wait_until("its try", lambda: any(word in second.log("sentinel")[before:] for word in ("no-good-slave", "+switch-master")), 90)
    third.run(*sentinel, "2")
    work(third)
    first.power_on()


def first_starts_on_an_old_disk(machines, first, second, third):
    data, snapshot = file_of(first, "redis/appendonlydir"), machines.folder / "snapshot"
    shutil.copytree(data, snapshot)
    beat = int(first.redis("HGET", "wf:machines", "beat"))
    wait_until("later beats", lambda: int(third.redis("HGET", "wf:machines", "beat")) > beat + 1)
    work(first)
    at_once(Machine.power_off, [first, second, third])
    shutil.rmtree(data)
    snapshot.rename(data)
    at_once(Machine.power_on, [first, second, third])
    wait_told(second, "copies-unconfirmed", "older data")
    first.stop()  # as it says; from here on, it is a power cut that the first did not survive
    work(third)
    first.start()


def second_restarts_and_its_copy_takes_long(machines, first, second, third):
    """The third needs no copy, so work does not wait for one."""
    first.redis("CONFIG", "SET", "rdb-key-save-delay", "100000000")  # microseconds for each key
    second.kill("redis")
    work(first)
    assert "master_link_status:down" in second.redis("INFO", "replication")
    first.redis("CONFIG", "SET", "rdb-key-save-delay", "0")
    os.kill(int(re.findall(r"transfer started by pid (\d+)", first.log("redis"))[-1]), signal.SIGKILL)


def first_restarts_and_its_loading_takes_long(machines, first, second, third):
    """It answers Sentinel all the time, and still has to be replaced.  An operator may be quicker than it is."""
    first.redis(stdin="".join(f"SET slow:{number} {os.urandom(600).hex()} EX 900\n" for number in range(3000)).encode())
    first.redis("BGREWRITEAOF")
    wait_until("the rewrite", lambda: any(base.stat().st_size > 3e6 for base in file_of(first, "redis/appendonlydir").glob("*.base.*"))
               and "aof_rewrite_in_progress:0" in first.redis("INFO", "persistence"))
    with file_of(first, "run/redis.conf").open("a") as settings:
        settings.write("key-load-delay 200000\nloading-process-events-interval-bytes 1024\n")
    first.kill("redis")
    work(third)
    assert "LOADING" in first.redis("PING")
    with subprocess.Popen([*third.host.prefix, third.doors.endorsectl, "--state", third.state, "machines", "chain", "--yes"],
                          stderr=subprocess.PIPE, text=True) as chain:
        assert any(f"Waiting: {first} is still taking in its data" in line for line in chain.stderr)
        first.redis("CONFIG", "SET", "key-load-delay", "0")
        said = chain.communicate()[1]
    assert not chain.returncode, said


def switch_with_a_full_store(machines, first, second, third):
    second.redis("CONFIG", "SET", "maxmemory", "1")
    first.power_off()
    work(third)
    first.power_on()


def rotate_a_key(machines, first, second, third):
    for words in (("rotate", "persons"), ("retire", "persons", "--yes")):
        first.doors.ctl("keys", *words)
        service(first, "-r", "machine")
        wait_until("the restart", lambda: not file_of(first, "secrets/pending-keys").exists())
        work(first)
    assert machines.chain() == [first, second, third]
    assert file_of(second, "secrets/intake.secrets").read_text() == file_of(first, "secrets/intake.secrets").read_text()


def look_after_a_standby(machines, first, second, third):
    """An edit there is set aside, its log is rewritten daily, its backups are good, and a stopped agent is told."""
    file_of(third, "endorse.conf").write_text("# on the wrong machine\n")
    wait_until("the edit set aside", lambda: any("wrong machine" in file.read_text() for file in file_of(third, "replaced").glob("*/endorse.conf")))
    base, = file_of(third, "redis/appendonlydir").glob("*.base.*")
    os.utime(base, (0, 0))
    wait_until("the rewrite", lambda: not base.exists() and not file_of(third, "redis/dump.rdb").exists())
    first.doors.ctl("backup", "save")
    wait_until("the backups' public key", file_of(third, "own/backup.recipients").exists)
    assert first.doors.ctl("backup", "check", third.doors.ctl("backup", "save")["file"])["good"]
    service(first, "-d", "gateway.0")
    machines.wait_status("that no machine serves", lambda status: not status["active"] and not status["protected"])
    service(first, "-d", "machine")
    with remedy("agent-stopped", first):
        service(first, "-u", "machine")


def name_each_release(machines, first, second, third):
    release = first.run(first.doors.endorsectl, "--version").stdout.split()
    for told in (third.doors.ctl("status", may_fail=True), third.machines("status")):
        assert [row["address"] for row in told["machines"] if row["release"] in release] == [first.address, second.address, third.address], told


def switch_away_from_a_program_that_cannot_start(machines, first, second, third):
    script = file_of(first, "run/service/exam.0/run")
    good = script.read_text()
    script.write_text("#!/bin/sh\nexit 1\n")
    first.kill("exam.0")
    assert "add --yes" in refusal(third, "machines", "switch")
    machines.cut_between(second, third, REDIS)
    with remedy("copy-lags", third):
        assert "not safe now" in refusal(third, "machines", "switch", "--yes")
        machines.mend_between()
    work(first)
    before = set(file_of(first, "replaced").glob("*/audit/*"))
    with remedy("program-cannot-start", third) as shown:
        assert "exam" in shown["detail"]
        wait_until("the same on all", lambda: all(set(each.conditions()) & {"program-cannot-start", "two-machines"} == {"program-cannot-start"}
                                                  for each in (first, second, third)), 60, 1)
        assert third.machines("switch", "--yes")["chain"] == [second.address, third.address, first.address]
    script.write_text(good)
    assert set(file_of(first, "replaced").glob("*/audit/*")) == before, "the second had the audit copy to its last byte"


def star_stays_while_a_chain_would_not_work(machines, first, second, third):
    machines.cut_between(second, third, REDIS)
    third.redis("REPLICAOF", first.address, str(REDIS))
    with remedy("chain-disordered", first):
        wait_told(first, "copy-lags", "cannot reach")
        copies = re.findall(r"sync_full:\d+", second.redis("INFO", "stats"))
        machines.mend_between()
        first.machines("chain")
    assert re.findall(r"sync_full:\d+", second.redis("INFO", "stats")) == copies, "the third went on where it was"


def damage_on_the_active_machine(machines, first, second, third):
    work(first)
    portal = HttpPortal(first, "MA")
    assert upload(portal, "applications/A-0", "d-1").status == 200
    shutil.rmtree(file_of(third, "documents"))
    wait_until("the third to mend itself", lambda: stored(third.state))
    assert file_of(third, "documents/a").stat().st_gid == file_of(second, "documents/a").stat().st_gid
    document, = stored(first.state)
    good = {file: file.read_bytes() for file in (document, max(file_of(first, "audit").glob("*.log")), file_of(first, "secrets/exam.secrets"),
                                                 file_of(first, "secrets/portal-MA.key"))}

    def others_have_all():
        copies = [(file_of(machine, file.relative_to(first.state)), good[file]) for file in good for machine in (second, third)]
        return all(copy.exists() and copy.read_bytes().startswith(content) for copy, content in copies)
    wait_until("the newest lines on the others", others_have_all)
    for file, content in good.items():
        with file.open("r+b") as opened:
            os.pwrite(opened.fileno(), bytes([content[-9] ^ 1]), len(content) - 9)
    document.unlink()
    with remedy("active-damaged", third):
        assert upload(portal, "applications/A-0", "d-2").status == 200
        wait_told(third, "active-damaged", document.name)
        wait_until("the generation that the audit begins after damage", file_of(third, "audit/0002-000001.log").exists)
        assert others_have_all()
        done = first.run(first.doors.endorsectl, "--state", first.state, "repair")
        assert not done.returncode, done
    assert portal.get("/v1/applications/A-0/documents/d-1").body == pdf()


def replace_a_machine(machines, first, second, third):
    first.power_off()
    work(third)
    machines.admit(machines.new_machine(), replace=first)
    first.power_on()
    wait_until("the old one to give up", lambda: first.pid("redis") == first.pid("sentinel") == -1)
    assert "has replaced this one" in refusal(first, "machines", "status")
    first.power_off()


def set_a_machine_up_again(machines, first, second, third):
    second.power_off()
    shutil.rmtree(second.state)
    work(first)
    second.mend_line()
    machines.admit(second)


def leave_and_begin_again(machines, first, second, third):
    assert "First stop" in refusal(first, "machines", "leave", "--yes")
    assert "Only the active" in refusal(second, "machines", "leave", "--yes")
    at_once(Machine.stop, [second, third])
    first.machines("leave", "--yes")
    first.stop()
    first.start()
    work(first)
    machines.all.sort(key=lambda machine: (machine is not first, machine not in (second, third)))
    machines.set_up()


STEPS = (stale_second_returns, first_starts_on_an_old_disk, second_restarts_and_its_copy_takes_long,
         first_restarts_and_its_loading_takes_long, switch_with_a_full_store, rotate_a_key, look_after_a_standby,
         name_each_release, switch_away_from_a_program_that_cannot_start, star_stays_while_a_chain_would_not_work,
         replace_a_machine, set_a_machine_up_again, leave_and_begin_again, damage_on_the_active_machine)


def main():
    with ThreeMachines("audit_cycle_seconds = 1\n") as machines:
        machines.all[0].add_portal("MA", "MassAIMH")
        machines.set_up()
        for step in STEPS:
            if step.__name__ in sys.argv or not sys.argv[1:]:
                step(machines, *machines.chain())
                machines.put_in_order()
                work(machines.chain()[-1])
                check_audit(machines.active(), 2 if step is damage_on_the_active_machine else 1)
                print(step.__name__, "good", flush=True)


if __name__ == "__main__":
    network.enter()
    main()
