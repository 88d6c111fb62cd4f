#!/usr/bin/python3
"""Slow uploads hold up no one, and take little memory."""
import concurrent.futures
import http.client
import pathlib
import re

from applications_house import applications_house
from uploads import MOST, pdf
from workspace import as_multipart


def a_slow_upload_holds_up_no_one(house, cases):
    """Ten of the largest wait with all but their last byte, and then end together."""
    def peak():
        return int(re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())[1]) * 1024

    def begin(number):
        connection = http.client.HTTPConnection("127.0.0.1", house.system.port, timeout=60)
        connection.request("POST", f"/v1/applications/{cases[number % len(cases)].id}/documents/big-{number}?kind=DOCUMENT_OTHER",
                           body[:-1], house.office.door.headers(kind) | {"Content-Length": len(body)})
        return connection

    pid, (body, kind) = house.system.running_pid("gateway.0"), as_multipart({"file": ("scan.pdf", pdf(size=MOST))})
    pathlib.Path(f"/proc/{pid}/clear_refs").write_text("5")
    before = peak()
    with concurrent.futures.ThreadPoolExecutor(10) as pool:
        connections = list(pool.map(begin, range(10)))
    assert house.read(cases[0])
    for connection in connections:
        connection.send(body[-1:])
    assert [connection.getresponse().status for connection in connections] == [200] * 10
    is_sanitized = "asan" in pathlib.Path(f"/proc/{pid}/maps").read_text()
    assert is_sanitized or peak() - before < 100e6, peak() - before


with applications_house() as running:
    a_slow_upload_holds_up_no_one(running, [running.draft(f"{name} Mockup") for name in ("Dara", "Emery", "Finley")])
