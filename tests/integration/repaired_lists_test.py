#!/usr/bin/python3
"""A record that was damaged when its owner read its lists is on them again once it is whole, without a restart.  A repair
need not change anything that a list shows, so no change mark tells of it."""
from bad_morning import ASSOCIATION, PORTAL, damage, register
from system import System, wait_until
from workspace import Workspace


def main():
    with System() as system:
        system.add_portal(PORTAL, ASSOCIATION)
        register(system, ["A-1"])
        robin = Workspace(system).add("coordinator", ASSOCIATION)
        kai = Workspace(system).add("reviewer", ASSOCIATION, name="Kai Template")

        def text_of(path):
            return wait_until(path, lambda: (page := robin.get(f"/staff/{ASSOCIATION}/{path}")).status == 200 and page.text)

        for record, path, words in (("application:A-1", "applications", "Avery Invented"), (f"account:{kai.account}", "staff", kai.name),
                                    ("person:P-A-1", "people", "Avery Invented")):
            assert words in text_of(path), text_of(path)
            system.wait_quiet()
            key = system.redis("KEYS", f"{{intake:*}}:a:{record}")
            head = system.redis("HGET", key, "head", raw=True)[:-1]
            damage(system, record)
            assert words not in text_of(path), f"{record} is not damaged"
            assert system.redis("HSET", key, "head", head) == "0"
            assert words in text_of(path), f"{record} is whole, and not on /{path}"


if __name__ == "__main__":
    main()
