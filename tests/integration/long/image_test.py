#!/usr/bin/python3
"""Builds the container image on a bare Debian 13, and follows deploy/container/README.md with it.

image_test.py STORE tries the image localhost/endorse of that Buildah store, and builds nothing."""
import contextlib
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile

import network
import roots
from containers import Container, Image, Store
from portals import fetch
from relay import Relay
from system import ROOT, wait_until

NAME = "localhost/endorse"
PASSWORD = "an invented $ecret & more"
PROGRAMS = re.findall(r"^[a-z]+", pathlib.Path(ROOT, "deploy/programs").read_text(encoding="utf-8"), re.M)


def invite(running, relay, name):
    running.ctl("staff", "add", f"{name}@example.org", "--name", f"{name} Example", "--role", "operations")
    wait_until("the invitation", lambda: relay.accepted(f"{name}@example.org"))
    return relay.lines("logins.jsonl")[-1]["password"]


def check_first_day(image, volume, settings, relay):
    running = Container(image, volume, settings)
    wait_until("health", running.is_healthy)
    assert "sandbox" not in running.ctl("status") and image.user != "0"
    assert invite(running, relay, "pat") == PASSWORD
    running.ctl("mails", "test", "you@example.org")
    assert relay.accepted("you@example.org")
    for port in (8080, 8081, 8083):
        assert fetch(f"http://{network.OWN_ADDRESS}:{port}/livez").status == 200
    socket.create_connection((network.OWN_ADDRESS, 8082)).close()
    assert fetch("http://127.0.0.1:8080/metrics").status == 401
    gateway = running.exec("sh", "-c", "cat /proc/$(s6-svstat -o pid run/service/gateway.0)/environ")
    assert b"ENDORSE_TRUSTED_PROXIES=\0" in gateway and PASSWORD.encode() not in gateway
    assert "another container uses" in image.run(volume, code=75)

    running.exec("s6-svc", "-wD", "-d", "run/service/renewal.0")
    wait_until("a failed health check", lambda: not running.is_healthy())
    running.exec("s6-svc", "-u", "run/service/renewal.0")
    running.ctl("backup", "save", "/nowhere/file.age", code=1)
    wait_until("trouble", lambda: running.exec("sh", "-c", "endorsectl status | grep 'nightly.*docker'", code=None) == 0)
    wait_until("health despite a failed backup", running.is_healthy)

    assert running.stop() == 0
    log = running.log()
    drain = log.split("Finishing current work.")[1]
    assert all(f"endorse-{name}" in drain for name in PROGRAMS) and "bye bye" in drain and "KILLED" not in log, log
    kept = [line.split(" ", 1)[1] for file in volume.glob("secrets/*.secrets") for line in file.read_text().splitlines()]
    assert not [secret for secret in (*kept, "/enter/", "AGE-SECRET", "pat@") if secret in log], log
    assert "docker compose up" in image.run(volume, "endorsectl", "status", code=1)


def check_kill_and_night(image, volume, settings):
    """Returns the backups as an archive, and their key."""
    Container(image, volume, settings).stop(signal.SIGKILL)
    assert not list(volume.glob("backups/*.age")), "a restart was taken for an upgrade"
    (volume / "log/backup-night").write_text("2020-01-01\n")
    running = Container(image, volume, settings | {"ENDORSE_BACKUP_COPY_COMMAND": "rclone sync --include-from=$BACKUP_FILES . /tmp/far"})
    running.wait_for("copied off this machine")
    wait_until("the night is noted", lambda: "2020" not in (volume / "log/backup-night").read_text())
    assert "proven" in running.ctl("backup", "list", "/tmp/far") and running.is_healthy()
    taken = running.exec("tar", "-c", "backups"), running.exec("cat", "own/backup.key")
    assert running.stop() == 0 and running.log().count("nightly backup") == 1

    (volume / "log/backup-night").write_text("2020-01-01\n")
    running = Container(image, volume, settings | {"ENDORSE_BACKUP_COPY_COMMAND": "touch /tmp/copying; sleep infinity"})
    wait_until("a backup that hangs", (image.files / "tmp/copying").exists)
    assert running.stop() == 0 and "Interrupted" in running.log()
    assert "2020" in (volume / "log/backup-night").read_text(), "the next start would not repeat it"
    (volume / "log/backup-night").unlink()
    return taken


def check_restore(image, volume, settings, relay, backups, key):
    file, = re.findall(r"\S+\.age$", image.run(volume, "tar", "-xv", given=backups), re.M)
    image.run(volume, "sh", "-c", f"cat >/tmp/key && endorsectl backup restore {file} --key /tmp/key", settings=settings, given=key)
    (image.files / "tmp/password").write_text("from a file\n")
    running = Container(image, volume, settings | {"ENDORSE_SMTP_PASSWORD": "", "ENDORSE_SMTP_PASSWORD_FILE": "/tmp/password"})
    assert "pat@example.org" in running.ctl("staff", "list")
    assert invite(running, relay, "kim") == "from a file"
    assert running.stop() == 0


def check_upgrade(image, volume, settings, relay):
    """Another library of Redis functions makes it another image."""
    def data():
        return {path: path.read_bytes() for pattern in ("redis/*/*", "secrets/*", "backups/*.age") for path in volume.glob(pattern)}

    library = image.files / "usr/share/endorse/redis/endorse.lua"
    old, before = library.read_text(), data()
    library.write_text(old + "this is not Lua\n")
    assert "data is unchanged" in image.run(volume, settings=settings, code=78) and data() == before
    library.write_text(old + "-- newer\n")
    said = image.run(volume, settings=settings | {"ENDORSE_PORTAL_RATE": "many"}, code=78)
    assert "portal_rate" in said and data() == before, said
    running = Container(image, volume, settings)
    file, = re.findall(r"Saved (\S+\.age)", running.log().split("Redis is starting")[0])
    invite(running, relay, "sam")
    assert "docker compose stop" in running.ctl("backup", "restore", file, code=1)
    running.exec("sed", "-i", 's/^data_format = .*/data_format = "99 9.0.0"/', "endorse.conf")
    assert running.stop() == 0

    library.write_text(old)
    assert "newer than this release" in image.run(volume, settings=settings, code=78)
    image.run(volume, "endorsectl", "backup", "restore", file, settings=settings)
    running = Container(image, volume, settings)
    staff = running.ctl("staff", "list")
    assert "pat@" in staff and "sam@" not in staff and "Another image" not in running.log()
    assert running.stop() == 0

    # Someone who has lost a machine may well build a newer image than the one that saved the backup.
    library.write_text(old + "-- newer\n")
    image.run(volume, "endorsectl", "backup", "restore", file, settings=settings)
    assert Container(image, volume, settings).stop() == 0


def try_image(store):
    network.enter()
    with contextlib.closing(Image(store, NAME)) as image, contextlib.closing(Relay(has=("tls", "login"))) as relay, \
            tempfile.TemporaryDirectory() as work:
        assert not list(image.files.glob("usr/share/endorse/**/private")), "the ignore file let something in"
        assert "chown -R 10001:10001 /data" in image.run(work, code=78)
        settings = {"ENDORSE_SMTP_URL": f"smtp://127.0.0.1:{relay.port}", "ENDORSE_MAIL_FROM": "endorse@example.org",
                    "ENDORSE_SMTP_USER": "endorse", "ENDORSE_SMTP_PASSWORD": PASSWORD,
                    "ENDORSE_PUBLIC_URL": "http://127.0.0.1:8080", "ENDORSE_STAFF_URL": "http://127.0.0.1:8083"}
        volume, empty = (image.new_volume(pathlib.Path(work, name)) for name in ("first", "second"))
        check_first_day(image, volume, settings, relay)
        check_restore(image, empty, settings, relay, *check_kill_and_night(image, volume, settings))
        check_upgrade(image, volume, settings, relay)
    print("the image: a first email, health, TERM, KILL, the nightly backup, a restore, an upgrade, and the way back")


def not_copied(folder, names):
    return shutil.ignore_patterns("node_modules", *((".git", "build*", "var") if folder == ROOT else ()))(folder, names)


def build_and_try():
    """The build needs Debian's mirror, so only a second process leaves the network."""
    roots.need_roots()
    base = roots.bare_archive("trixie")
    with tempfile.TemporaryDirectory(dir=roots.KEPT) as work:
        checkout = shutil.copytree(ROOT, pathlib.Path(work, "checkout"), symlinks=True, ignore=not_copied)
        (checkout / "deploy/var/private").mkdir(parents=True)
        Store(work).build(checkout, base, NAME)
        subprocess.run([sys.executable, __file__, work], check=True)


if __name__ == "__main__":
    if sys.argv[1:]:
        try_image(Store(sys.argv[1]))
    else:
        build_and_try()
