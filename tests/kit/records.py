"""Reads, damages, and repairs the aggregates of a running installation, straight in its Redis."""
import contextlib
import os
import subprocess

import redis

from system import dump, wait_until


def connect(system):
    with open(os.path.join(system.state, "secrets", "admin.secrets"), encoding="utf-8") as file:
        password = dict(line.split() for line in file)["redis-password"]
    return contextlib.closing(redis.Redis(unix_socket_path=os.path.join(system.state, "run", "redis.sock"), username="admin", password=password))


def kind_of(key):
    """Such as "intake/person"."""
    service, _, _, kind = key.decode().split(":")[:4]
    return f"{service[1:]}/{kind}"


def read_all(system):
    """The fields of each aggregate that has a machine, at one moment."""
    with connect(system) as store:
        keys = [key for key in store.keys("{*}:a:*") if key.split(b":")[2] == b"a" and not kind_of(key).endswith("/queue")]
        together = store.pipeline()
        for key in keys:
            together.hgetall(key)
        return {key: fields for key, fields in zip(keys, together.execute()) if fields}


def own(fields):
    """Those of the machine, without the runtime's."""
    return {name: value for name, value in fields.items() if not name.startswith(b"_")}


def version(fields):
    return int(fields[b"_v"]) >> 20


def awaiting_checkpoint(system):
    with connect(system) as store:
        return sum(map(store.zcard, store.keys("{*}:x:z:awaits-checkpoint")))


def wait_for_checkpoints(system):
    wait_until("the end of the sweep", lambda: not awaiting_checkpoint(system))
    system.wait_quiet()


def build_id(system):
    program = os.path.join(os.path.dirname(system.doors.endorsectl), "endorse-intake")
    return subprocess.check_output([program, "--build-id"]).strip()


@contextlib.contextmanager
def programs_down(system, wait=True):
    """Redis alone runs meanwhile, so no program keeps a record in its memory."""
    folders = [os.path.join(system.state, "run", "service", name) for name in system.services() if not name.startswith("redis")]
    for flags in ("-d",), ("-wd",):
        for folder in folders:
            subprocess.run(["s6-svc", *flags, folder], check=True)
    yield
    for flags in [("-u",)] + [("-wU",)] * wait:
        for folder in folders:
            subprocess.run(["s6-svc", *flags, folder], check=True)


def dead_letters(system):
    with connect(system) as store:
        return sum(map(store.hlen, store.keys("{*}:d")))


def damage_and_repair(system, kinds=None):
    """Spoils every field of every record, or of those kinds, and sees each come back as it was.  Returns the kinds."""
    system.wait_quiet()  # A message on its way would move its record after the repair.
    with programs_down(system), connect(system) as store:
        whole = {key: fields for key, fields in read_all(system).items() if own(fields) and (not kinds or kind_of(key) in kinds)}
        together = store.pipeline()
        for key, fields in whole.items():
            together.hset(key, mapping=dict.fromkeys(own(fields), b"\xff\xfe"))
            partition, _, name = key.partition(b":a:")
            together.zadd(partition + b":t", {name: 1})  # a deadline meets the damage
        together.execute()
    wait_until("a dead letter for each", lambda: dead_letters(system) >= len(whole))
    told = system.doors.ctl("dead", "repair", "--all", may_fail=True)
    assert not dead_letters(system), dump(told) + dump(system.doors.ctl("dead", "list"))
    # The repair is one line.  A record with more has since met a real deadline, such as that of an email to be retried.
    repaired = {key: fields for key, fields in read_all(system).items() if key in whole and version(fields) == version(whole[key]) + 1}
    changed = [key for key, fields in repaired.items() if own(fields) != own(whole[key])]
    assert not changed, changed
    moved_on = whole.keys() - repaired.keys()
    assert len(moved_on) <= len(whole) // 100, moved_on
    print(f"{len(repaired)} of {len(whole)} records came back with the same fields; {sorted(moved_on)} took a step since")
    return {kind_of(key) for key in repaired}
