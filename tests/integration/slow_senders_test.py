#!/usr/bin/python3
"""Clients that begin to send and never end, many more than there are places, from one address and from many: a portal,
a rater and a visitor with addresses of their own are served as quickly as ever."""
import http.client
import json
import socket
import time

from portals import training
from system import System

PORTAL = "unhurried"
SLOW = 700
PATIENCE = 5  # seconds; they would be kept out for half a minute


def begin(port, source, path):
    """A request whose body never comes."""
    connection = socket.create_connection(("127.0.0.1", port), timeout=20, source_address=(source, 0))
    connection.sendall(f"POST {path} HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\na".encode())
    return connection


def ask(system, source, method, path, body=None, headers=None):
    began = time.monotonic()
    connection = http.client.HTTPConnection("127.0.0.1", system.port, timeout=20, source_address=(source, 0))
    connection.request(method, path, body, headers or {})
    answer = connection.getresponse()
    answer.read()
    connection.close()
    return answer.status, time.monotonic() - began


def check_everybody(system, token, what):
    event = json.dumps(training(f"slow-{what}", "A-1")).encode()
    people = (("a portal", 202, ("127.0.1.1", "POST", "/v1/events", event,
                                 {"Authorization": f"Bearer {token}", "Content-Type": "application/cloudevents+json"})),
              ("a rater", 404, ("127.0.1.2", "POST", "/rate/00" + "A" * 60, b"do=save",
                                {"Content-Type": "application/x-www-form-urlencoded"})),
              ("a visitor", 200, ("127.0.1.3", "GET", "/registry/MassAIMH")),
              ("operations", 200, ("127.0.1.4", "GET", "/livez")))
    for who, wanted, request in people:
        status, seconds = ask(system, *request)
        assert status == wanted and seconds < PATIENCE, f"{what}: {who} got {status} after {seconds:.1f} s"


def main():
    with System() as system:
        system.add_portal(PORTAL, "MassAIMH")
        token = system.token(PORTAL)
        check_everybody(system, token, "nobody")
        for what, sources in (("one", ["127.0.0.2"]), ("many", [f"127.0.{2 + i // 250}.{1 + i % 250}" for i in range(SLOW)])):
            for path in ("/v1/events", "/rate/x", "/registry/MassAIMH"):
                slow = [begin(system.port, sources[i % len(sources)], path) for i in range(SLOW)]
                check_everybody(system, token, f"{what}-{path.strip('/').replace('/', '-')}")
                for each in slow:
                    each.close()
    print(f"{SLOW} slow senders of one address, and of as many: nobody else waited")


if __name__ == "__main__":
    main()
