#!/usr/bin/python3
"""Each fault of signing in with OAuth is named, its remedy helps, and the letters wait."""
import contextlib
import itertools
import pathlib

import mail_provider
from relay import Relay, put_secret
from relay_login_test import PORTAL, check_settings, register
from remedy import remedy
from system import System, wait_until

NAMES = (f"person{number}" for number in itertools.count())


def restart(system, settings):
    system.stop()
    system.settings = settings
    system.start()


def write(system):
    """Causes one letter, and returns its address."""
    register(system, name := next(NAMES))
    return f"{name}@office.example"


def arrives(system, relay, address):
    def has_arrived():
        system.doors.ctl("clock", "advance", "10m", may_fail=True)
        return relay.accepted(address)
    wait_until(f"the letter to {address}", has_arrived, 120, pause=0.5)


def remove(relay, name):
    pathlib.Path(relay.folder, name).unlink()


def check_upgrade(system, relay, good):
    with contextlib.closing(Relay(has=("login",))) as bare:
        without_tls = good.replace(f"localhost:{relay.port}", f"localhost:{bare.port}")
        assert "note" not in check_settings(system, good, 0).replace("note: emails link to", "")
        assert "its token would be withheld" in check_settings(system, without_tls, 78)
        assert "relay takes no token" in check_settings(system, without_tls + 'smtp_tls = "never"\n', 0)
        relay.put("token-down", "")
        assert "its token would be withheld" in check_settings(system, without_tls, 78)
        said = check_settings(system, good + 'mail_provider = "microsoft"\nmail_bounce_domain = "bounces.test"\n', 0)
        assert "HTTP 503" in said and "remove mail_bounce_domain" in said, said
        remove(relay, "token-down")


def check_outages(system, relay):
    relay.put("token-down", "")
    address = write(system)
    with remedy("mail-no-token", system):
        remove(relay, "token-down")
        arrives(system, relay, address)
    relay.put("mailbox-closed", "")
    restart(system, system.settings)
    address = write(system)
    with remedy("mail-token-refused", system):
        remove(relay, "mailbox-closed")
        arrives(system, relay, address)


def check_wrong_settings(system, relay, good):
    put_secret(system, "smtp-password", "invented-password")
    restart(system, good.replace(mail_provider.CLIENT, ""))
    address = write(system)
    with remedy("mail-oauth-needed", system):
        restart(system, good)
        arrives(system, relay, address)
    restart(system, good + 'smtp_tls = "never"\n')
    address = write(system)
    with remedy("mail-login-not-offered", system):
        restart(system, good)
        arrives(system, relay, address)


def check_old_secrets(system, relay, good):
    restart(system, good + 'oauth_client_id = "mistyped"\n')
    address = write(system)
    with remedy("mail-client-refused", system):
        restart(system, good)
        arrives(system, relay, address)
    relay.put("client-secret", "invented~secret-2")
    restart(system, good)
    address = write(system)
    with remedy("mail-secret-refused", system) as shown:
        assert "AADSTS7000222" in shown["detail"] and "mail-refused" not in system.conditions(), shown
        with open(pathlib.Path(system.state, "secrets/courier.secrets"), "a", encoding="ascii") as secrets:
            secrets.write("smtp-client-secret invented~secret-2\n")  # The old line stays above it.
        restart(system, good)
        arrives(system, relay, address)
    assert not any("refresh_token" in form for form in relay.lines("token-requests.jsonl")), "Google's secret went to Microsoft"
    google = good.replace("invented-tenant", "")
    relay.put("refresh-token", "1//invented-refresh-2")
    restart(system, google)
    address = write(system)
    with remedy("mail-grant-revoked", system):
        put_secret(system, "smtp-refresh-token", "1//invented-refresh-2")
        restart(system, google)
        arrives(system, relay, address)


def check_nothing_leaks(system):
    marks = (b"invented~secret", b"invented-refresh", b"invented-token", b"invented-password", b"dXNlcj1uby1yZXBs")  # the last: XOAUTH2
    system.stop()
    holders = [path.name for path in pathlib.Path(system.state).rglob("*") if path.is_file() and any(mark in path.read_bytes() for mark in marks)]
    assert holders == ["courier.secrets"], holders
    system.start()


def check_secrets_last(system, relay):
    system.doors.ctl("keys", "rotate", "links")
    restart(system, system.settings)
    file = system.doors.ctl("backup", "save")["file"]
    system.stop()
    pathlib.Path(system.state, "secrets/courier.secrets").unlink()
    system.doors.ctl("backup", "restore", file)
    system.start()
    arrives(system, relay, write(system))


def main():
    with contextlib.closing(Relay(has=("oauth",))) as relay, System() as system:
        system.add_portal(PORTAL, "MassAIMH")
        relay.sign_in(system)
        good = system.settings
        check_upgrade(system, relay, good)
        check_outages(system, relay)
        check_wrong_settings(system, relay, good)
        check_old_secrets(system, relay, good)
        check_nothing_leaks(system)
        check_secrets_last(system, relay)
        assert set(relay.received().values()) == {1} and all(login["tls"] for login in relay.lines("logins.jsonl"))


main()
