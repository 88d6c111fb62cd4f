#!/usr/bin/python3
"""Sentinel moves the data's primary with the shipped settings and rights, on whichever Redis or Valkey is on the PATH.  The three
machines are three loopback addresses, and run nothing else."""
import contextlib
import pathlib
import subprocess
import tempfile

from admin.installation import SHARE, Refused, call
from admin.machines import configure, joining
from admin.machines.members import Machine, Members, Port
from admin.machines.store import Sentinel, Store
from system import free_ports, wait_until

ADDRESSES = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
# How the Sentinel of Valkey 9.0.0 changes a role.  Later ones leave out the second, so no newer server would miss its right.
CHANGE_OF_ROLE = ("MULTI", "FAILOVER ABORT", "SLAVEOF NO ONE", "CONFIG REWRITE", "CLIENT KILL TYPE normal", "EXEC")


def prepare(folder, address, follows, port, certificates):
    """As configure_store in deploy/state.sh does."""
    here = Machine(folder / address)
    for name in ("run", "secrets"):
        (here.state / name).mkdir(parents=True)
    for user in ("admin", "replica", "sentinel"):
        (here.state / f"secrets/{user}.secrets").write_text(f"redis-password pw-{user}\n")
    settings = (SHARE / "redis/redis.conf").read_text()
    (here.run / "redis.conf").write_text(settings.replace("@RUN_DIR@", str(here.run)).replace("@DATA_DIR@", str(here.state / "redis")))
    (here.run / "redis.acl").write_text(call(SHARE / "redis/make-acl", here.state / "secrets") + "\n")
    joining.keep_identity(here, address, certificates)
    here.keep_members(Members(port, ADDRESSES))
    configure.first_roles(here, port, ADDRESSES[0], follows)
    configure.servers(here, 64)
    return here


def start(running, here, name, *options):
    process = running.enter_context(subprocess.Popen(["setpriv", "--pdeathsig", "KILL", SHARE / "machines/resume", here.run / f"{name}.conf",
                                                      here.state / f"redis/{name}.conf", *options]))
    running.callback(process.kill)
    return process


def wait(what, is_so):
    def answers_so():
        with contextlib.suppress(Refused):  # a server that starts, or that drops its clients as it changes its role
            return is_so()
    wait_until(what, answers_so, 40)


def main(folder, running):
    port, certificates = free_ports() - Port.STORE, dict.fromkeys(configure.CERTIFICATES, configure.make_certificate("store"))
    machines = [prepare(folder, *pair, port, certificates) for pair in zip(ADDRESSES, ["", *ADDRESSES])]
    servers = [start(running, here, "redis") for here in machines]
    stores, sentinels = [Store(here) for here in machines], [Sentinel(here, here.address()) for here in machines]
    for store in stores:
        wait("Redis", store.state)
        store.let_replicas_in()
        store.set_electable(True)
    for command in CHANGE_OF_ROLE:
        assert (answer := stores[0].ask("ACL", "DRYRUN", "sentinel", *command.split())) == "OK", answer
    stores[0].ask("SET", "accepted", "work")
    wait("the chain", lambda: stores[2].ask("GET", "accepted"))
    for here, sentinel in zip(machines, sentinels):
        start(running, here, "sentinel", "--sentinel")
        wait("Sentinel", lambda: sentinel.ask("SENTINEL DEBUG", "INFO-PERIOD", 500))  # or each step would take ten seconds
    wait("the Sentinels", lambda: all(each.state().others_heard == 2 and each.would_promote() == ADDRESSES[1:2] for each in sentinels))

    servers[0].kill()
    wait("the second's promotion", lambda: not stores[1].state().follows and all(each.state().primary == ADDRESSES[1] for each in sentinels[1:]))
    wait("a successor", lambda: sentinels[1].switch() is None)  # it refuses until it has heard from the third
    wait("the planned switch", lambda: not stores[2].state().follows and stores[1].state().follows == ADDRESSES[2])

    assert configure.was_primary(machines[2]) and not configure.was_primary(machines[1]), "a restart would undo the switch"
    assert stores[2].ask("GET", "accepted") == "work"
    for store in stores[1:]:
        refused = [entry for entry in store.ask("ACL", "LOG") if "sentinel" in entry]
        assert not refused, refused


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="endorse-test-") as work, contextlib.ExitStack() as processes:
        main(pathlib.Path(work), processes)
