#!/usr/bin/python3
"""Every application, person, rating, standing, and portal of the demo is damaged, and is repaired to the same bytes."""
from system import System, dump, wait_until

KINDS = {"intake": ("application", "person", "portal"), "reference": ("ratings",), "renewal": ("standing",)}


def stored(system, key):
    """The machine's own fields, as redis-cli quotes them."""
    lines = [line.split(") ", 1)[1] for line in system.redis("--no-raw", "HGETALL", key).splitlines()]
    return {name: value for name, value in zip(lines[::2], lines[1::2]) if not name.startswith('"_')}


def damage(system, key, fields):
    """Spoils every field, and sets a deadline that meets the damage."""
    partition, record = key.split(":a:")
    commands = [f'HSET {key} {name} "\\xff\\xfe"' for name in fields] + [f"ZADD {partition}:t 1 {record}"]
    system.redis(stdin="\n".join(commands).encode())


def main():
    with System("--demo") as system:
        system.wait_quiet()
        keys = [key for service, kinds in KINDS.items() for kind in kinds
                for key in system.redis("--scan", "--pattern", f"{{{service}:*}}:a:{kind}:*").split()]
        whole = {key: fields for key in keys if (fields := stored(system, key))}
        assert {key.split(":")[3] for key in whole} == {kind for kinds in KINDS.values() for kind in kinds}
        for key, fields in whole.items():
            damage(system, key, fields)
        system.stop()
        system.options = ()
        system.start()
        wait_until("a dead letter for each", lambda: len(system.doors.ctl("dead", "list")) == len(whole))
        system.doors.ctl("dead", "repair", "--all", may_fail=True)
        left = system.doors.ctl("dead", "list")
        assert not left, dump(left)
        changed = [key for key, fields in whole.items() if stored(system, key) != fields]
        assert not changed, changed
        print(f"{len(whole)} records were repaired")


if __name__ == "__main__":
    main()
