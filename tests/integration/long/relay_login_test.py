#!/usr/bin/python3
"""A relay's password leaves only over TLS, and the check before an upgrade knows."""
import contextlib
import pathlib
import subprocess

from relay import Relay
from remedy import remedy
from system import ROOT, System, free_ports, wait_until

PORTAL = "login-portal"
PEOPLE = ("ann", "bea", "cyd")


def settings(port: int, tls: str) -> str:
    """libcurl takes relay.localhost for loopback, and the courier takes it for another machine."""
    return (f'smtp_url = "smtp://ann:invented@relay.localhost:{port}"\nsmtp_tls = "{tls}"\n'
            'mail_from = "office@endorse.test"\nsmtp_connections = 1\nsandbox = true\n')


def check(system: System, port: int, tls: str, code: int, step: str = "check") -> str:
    return check_settings(system, settings(port, tls), code, step)


def check_settings(system: System, text: str, code: int, step: str = "check") -> str:
    config = pathlib.Path(system.state, "checked.conf")
    config.write_text(text, encoding="utf-8")
    environment = dict(system.environment, ENDORSE_STATE=system.state, ENDORSE_RUN_DIR=f"{system.state}/run",
                       ENDORSE_CONFIG=str(config), ENDORSE_COPY="yes")
    done = subprocess.run([f"{ROOT}/deploy/service", step], env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    return done.stdout + done.stderr


def register(system: System, name: str) -> None:
    application = {"association": "MassAIMH", "personId": name, "category": "FA", "ageLine": "IMH",
                   "registeredOn": system.doors.today().isoformat()}
    system.doors.publish(PORTAL, [
        {"specversion": "1.0", "id": f"{name}-{kind}", "source": f"urn:portal:{PORTAL}", "type": f"org.endorse.{kind}.v1",
         "subject": f"{kind.split('.')[0]}/{name}", "data": data}
        for kind, data in (("person.name.changed", {"displayName": "Invented Name"}),
                           ("person.address.changed", {"email": f"{name}@office.example"}),
                           ("application.registered", application))])


def have_arrived(system: System, relay: Relay) -> bool:
    system.doors.ctl("clock", "advance", "10m", may_fail=True)
    return all(relay.accepted(f"{name}@office.example") for name in PEOPLE)


def main() -> None:
    with (contextlib.closing(Relay(has=("login",))) as bare, contextlib.closing(Relay(has=("login", "tls"))) as safe,
          System(settings=settings(bare.port, "unchecked")) as system):
        system.add_portal(PORTAL, "MassAIMH")
        for name in PEOPLE:
            register(system, name)
        assert "set smtp_tls to never" in check(system, bare.port, "auto", 78)
        assert "relay" not in check(system, bare.port, "auto", 0, "check-shared")
        assert "relay" not in check(system, safe.port, "unchecked", 0)
        assert "could not be reached" in check(system, free_ports(), "auto", 0)
        assert [login["tls"] for login in safe.lines("logins.jsonl")] == [True]
        with remedy("mail-login-withheld", system) as shown:
            assert "password withheld" in shown["detail"], shown
            assert not bare.lines("logins.jsonl") and not bare.messages()
            system.stop()
            system.settings = settings(bare.port, "never")
            system.start()
            wait_until("the letters that waited", lambda: have_arrived(system, bare), pause=0.2)
        login = bare.lines("logins.jsonl")[0]
        assert login["password"] == "invented" and "." in login["ehlo"], login


if __name__ == "__main__":
    main()
