#!/usr/bin/python3
"""Who sees operations' pages.  A sandbox of this machine alone asks nobody here; an installation that the world reaches
asks everybody for the token, also behind a plain proxy that says nothing of whom it speaks for."""
import base64
import http.client
import os
import re
import signal

from portals import fetch
from system import System

PATHS = ("/ops", "/metrics", "/sandbox/mail", "/ops/dead/intake")


def token_of(system):
    with open(os.path.join(system.state, "secrets", "gateway.secrets"), encoding="utf-8") as file:
        return dict(line.split() for line in file)["ops-token"]


def ask(system, path, **headers):
    """Without following where it leads."""
    connection = http.client.HTTPConnection("127.0.0.1", system.port, timeout=20)
    connection.request("GET", path, headers={name.replace("_", "-"): value for name, value in headers.items()})
    answer = connection.getresponse()
    body = answer.read().decode()
    connection.close()
    return answer.status, answer.headers, body


def check_open(system):
    for path in PATHS:
        assert ask(system, path)[0] == 200, path
        assert ask(system, path, X_Forwarded_For="192.0.2.1")[0] == 401, path


def check_stopping(system):
    """A browser that waits while the gateway stops gets a page, and no JSON."""
    intake = system.running_pid("intake.0")
    os.kill(intake, signal.SIGSTOP)
    try:
        waiting = http.client.HTTPConnection("127.0.0.1", system.port, timeout=60)
        waiting.request("GET", "/ops/dead/intake", headers={"Accept": "text/html"})
        for _ in range(2):  # by the second answer, the gateway has read the waiting request
            assert ask(system, "/livez")[0] == 200
        os.kill(system.running_pid("gateway.0"), signal.SIGTERM)
        answer = waiting.getresponse()
        assert answer.status == 503 and "<h1>" in answer.read().decode(), (answer.status, answer.headers["Content-Type"])
    finally:
        os.kill(intake, signal.SIGCONT)


def check_closed(system):
    token = token_of(system)
    basic = base64.b64encode(f"anyone:{token}".encode()).decode()
    for path in PATHS:
        status, headers, body = ask(system, path)
        assert status == 401 and "secrets/gateway.secrets" in body and token not in body, (path, status, body)
        assert headers["WWW-Authenticate"] == 'Basic realm="operations"', headers
        assert "<h1>" in ask(system, path + "?plain=yes", Accept="text/html")[2], path
        for wrong in ("Bearer " + token[:-1], "Bearer ", "Basic " + basic[:8], "Bearer " + "a" * len(token)):
            assert ask(system, path, Authorization=wrong)[0] == 401, (path, wrong)
        for right in ("Bearer " + token, "Basic " + basic):
            assert ask(system, path, Authorization=right)[0] == 200, path
    assert '"/ops"' not in ask(system, "/")[2], "the way there is shown to the public"
    for path in ("/livez", "/readyz", "/", "/registry/MassAIMH"):
        assert ask(system, path)[0] == 200, path


def check_link(system):
    link = system.doors.ctl("ops", "link")["link"]
    assert link.startswith("https://endorse.example/ops/enter/") and token_of(system) not in link, link
    path = link.removeprefix("https://endorse.example")
    assert ask(system, path[:-1] + ("0" if path[-1] != "0" else "1"))[0] == 403, "a forged link"
    older = system.doors.ctl("ops", "link")["link"].removeprefix("https://endorse.example")
    status, headers, _ = ask(system, older)
    assert status == 303 and headers["Location"] == "/ops", status
    cookie = headers["Set-Cookie"]
    assert re.search("__Host-endorse-ops=.*HttpOnly; SameSite=Lax; Secure$", cookie), cookie
    for path_again in (older, path):
        assert ask(system, path_again)[0] == 403, "a link is good once, and ends those before it"
    cookie = cookie.split(";")[0]
    for page in PATHS:
        assert ask(system, page, Cookie="a=b; " + cookie)[0] == 200, page
        assert ask(system, page, Cookie=cookie[:-1] + ("0" if cookie[-1] != "0" else "1"))[0] == 401, page
    assert '"/ops"' in ask(system, "/", Cookie=cookie)[2]


def main():
    with System() as system:
        check_open(system)
        check_stopping(system)
    with System(settings='sandbox = "yes"\npublic_url = "https://endorse.example"\n') as system:
        check_closed(system)
        check_link(system)
        assert "Sign in" not in ask(system, "/")[2], "the public is sent to a workspace on loopback"
        assert system.metric("endorse_registry_entries") == 0, "the tests' kit shows the token"
    with System(settings='sandbox = "yes"\npublic_url = "https://localhost.endorse.example"\n') as system:
        check_closed(system)
    with System(settings='sandbox = "no"\n') as system:
        check_closed(system)
        assert fetch(system.doors.ctl("ops", "link")["link"]).status == 401, "whoever keeps no cookie comes to /ops without one"
    print("operations' pages: open in a sandbox, for the token elsewhere; a link opens them once")


if __name__ == "__main__":
    main()
