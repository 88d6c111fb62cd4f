#!/usr/bin/python3
"""deploy/bench registry: how long people wait for a search when several search at once, without a pause.

/livez under the same load shows what the client and the loop cost.  With --within MS, it fails if a p99 is longer.

The benchmark has ten people search 20,000 names at once."""
import argparse
import csv
import json
import os
import random
import re
import selectors
import socket
import sys
import time
import urllib.parse
import urllib.request

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "kit"))
from arguments import positive  # noqa: E402
from system import System, wait_until  # noqa: E402

ASSOCIATION, A_FILE = "MassAIMH", 5000
SYLLABLES = [start + vowel for start in "b ch d f g h j k l m n p r s t v w z".split() for vowel in "a e i o u án er".split()]


def invented_names(count, chance):
    """As among real people, a few names are frequent: the most common one has about 2 in 100."""
    def draw(kinds, syllables):
        words = ["".join(chance.choices(SYLLABLES, k=syllables)).title() for _ in range(kinds)]
        return chance.choices(words, [1 / (rank + 10) for rank in range(kinds)], k=2 * count)
    return list(dict.fromkeys(zip(draw(1500, 2), draw(8000, 3))))[:count]  # an import would ask about namesakes


def typed(name, chance):
    first, last = name
    return chance.choice([f"{first} {last} ", f"{last}, {first}", last.lower(), last[:4], f"{first} {last[:2]}x{last[3:]}"])


def listed(system):
    with urllib.request.urlopen(f"{system.http}/v1/registry/{ASSOCIATION}?limit=1") as answer:
        return json.load(answer)["total"]


def fill(system, names):
    path, until = os.path.join(system.state, "names.csv"), f"{system.doors.today().year + 1}-12-31"
    for begin in range(0, len(names), A_FILE):
        with open(path, "w", encoding="utf-8", newline="") as file:
            table = csv.writer(file)
            table.writerow(["Name", "Email", "Endorsement", "Endorsed on", "Renewed until"])
            for number, name in enumerate(names[begin:begin + A_FILE], begin):
                table.writerow([" ".join(name), f"p{number}@bench.example", "IFS", "2020-03-01", until])
        system.doors.ctl("import", "endorsed", path, "--association", ASSOCIATION, "--person", "similar=new")
    wait_until("the registry", lambda: listed(system) == len(names), 600)
    system.wait_quiet(600)


class Visitor:
    def __init__(self, port):
        self.socket = socket.create_connection(("127.0.0.1", port))

    def ask(self, path):
        self.received, self.began = b"", time.perf_counter()
        self.socket.sendall(f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode())

    def has_answer(self):
        more = self.socket.recv(1 << 17)
        assert more, "the connection was closed"
        self.received += more
        head, _, body = self.received.partition(b"\r\n\r\n")
        assert not body or head.startswith(b"HTTP/1.1 200"), head
        return body and len(body) == int(re.search(rb"Content-Length: (\d+)", head)[1])


def gateway_ms(system):
    with open(f"/proc/{system.pid('gateway.0')}/stat", encoding="ascii") as file:
        user, kernel = file.read().split()[13:15]
    return 1000 * (int(user) + int(kernel)) / os.sysconf("SC_CLK_TCK")


def measure(system, paths, people):
    """cpu_ms, the gateway's work for one request, holds on a busy machine too."""
    waits, before = [], gateway_ms(system)
    with selectors.DefaultSelector() as selector:
        for visitor in [Visitor(system.port) for _ in range(min(people, len(paths)))]:
            selector.register(visitor.socket, selectors.EVENT_READ, visitor)
            visitor.ask(paths.pop())
        while selector.get_map():
            for visitor in (key.data for key, _ in selector.select() if key.data.has_answer()):
                waits.append(1000 * (time.perf_counter() - visitor.began))
                if paths:
                    visitor.ask(paths.pop())
                else:
                    selector.unregister(visitor.socket).fileobj.close()
    waits.sort()
    work = {"cpu_ms": round((gateway_ms(system) - before) / len(waits), 2)}
    return work | {f"p{rank}_ms": round(waits[len(waits) * rank // 100], 2) for rank in (50, 99)}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for option, default in (("--names", 20000), ("--people", 10), ("--searches", 5000), ("--within", None)):
        parser.add_argument(option, type=positive, default=default)
    options, chance = parser.parse_args(), random.Random(1)
    names = invented_names(options.names, chance)
    queries = ["?name=" + urllib.parse.quote(typed(chance.choice(names), chance)) for _ in range(options.searches)]
    routes = {"livez": "/livez", "page": f"/registry/{ASSOCIATION}", "all": "/registry", "json": f"/v1/registry/{ASSOCIATION}"}
    with System() as system:
        fill(system, names)
        waits = {name: measure(system, [route + query for query in queries], options.people) for name, route in routes.items()}
    is_met = not options.within or all(wait["p99_ms"] <= options.within for wait in waits.values())
    print(json.dumps({"bench": "registry", **vars(options), **waits, "met": is_met}))
    return 0 if is_met else 1


if __name__ == "__main__":
    sys.exit(main())
