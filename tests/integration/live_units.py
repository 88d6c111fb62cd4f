#!/usr/bin/python3
"""The package on an emulated Debian with its own systemd: install, the demo in the hardened units, crashes, a backup,
an upgrade and the way back, a purge and a restore, the first release's data, and a power cut.

Usage, as root: tests/integration/live_units.py PACKAGE.deb
It takes many minutes and the group "machine" of deploy/packages, so deploy/test does not run it.
"""
import json
import lzma
import pathlib
import re
import sys
import tempfile
import time

TESTS = pathlib.Path(__file__).resolve().parent.parent
sys.path.insert(0, str(TESTS / "kit"))
from machine import Machine, call, disk_for  # noqa: E402
from system import wait_until  # noqa: E402

CONFIG = "/etc/endorse/endorse.conf"


def make_later_release(package, folder):
    """The same code with a higher version and a higher number for the format of its data."""
    tree = folder / "later"
    call("dpkg-deb", "--raw-extract", package, tree)
    programs = tree / "usr/libexec/endorse"
    present = re.search(r'data_format = "(.*)"', call(programs / "endorse-intake", "--print-config"))[1].encode()
    for program in programs.iterdir():
        program.write_bytes(program.read_bytes().replace(present, re.sub(rb"\d", b"9", present)))
    call("sed", "-i", "s/^Version: .*/Version: 9.9.9/", tree / "DEBIAN/control")
    call("dpkg-deb", "-Znone", "--build", tree, folder / "later.deb")
    return folder / "later.deb"


def refused(machine, script):
    done = machine.attempt(script)
    assert done.returncode, done.stdout
    return done.stdout


def pid(machine, program):
    return int(machine.run(f"systemctl show --property MainPID --value endorse@{program}"))


def wait_well(machine):
    wait_until("all is well", lambda: machine.attempt("systemctl is-active endorse; endorsectl status").returncode == 0, 180, pause=5)


def snapshot(machine):
    wait_well(machine)
    return json.loads(machine.run("python3 snapshot.py /var/lib/endorse 8080"))


def check_holds(machine, before):
    now = snapshot(machine)
    for association, entries in before["registry"].items():
        assert [entry["name"] for entry in now["registry"][association]] == [entry["name"] for entry in entries]
    for portal, outcomes in before["outcomes"].items():
        assert outcomes and now["outcomes"][portal][:len(outcomes)] == outcomes, portal


def newest_backup(machine):
    return machine.run("ls -t /var/backups/endorse/*.age").split()[0]


def follow_manual(machine, page, heading):
    text = (TESTS.parent / f"deploy/manual/{page}.md").read_text()
    return machine.run(re.search(rf"# {heading}\n.*?```sh\n(.*?)```", text, re.S)[1])


def install(machine):
    assert "backup.key" in machine.run("dpkg -i present.deb")
    wait_well(machine)
    machine.run("systemctl is-active endorse-backup.timer; endorsectl policy new Trial; test -f /etc/endorse/policy/Trial.conf\n"
                "systemctl reload endorse; endorsectl portals add trial --associations Trial")
    assert "waits if it needs smtp_url" in machine.run("endorsectl status")
    machine.run("touch /etc/endorse/endorse.conf; if systemctl reload endorse; then exit 1; fi\n"
                "systemctl restart endorse; systemctl reload endorse")
    follow_manual(machine, "install", "A first event")
    follow_manual(machine, "backup", "Back up")


def judge_sandboxes(machine):
    exposures = dict(re.findall(r"^(endorse\S+) +([\d.]+)", machine.run("systemd-analyze security"), re.M))
    # That list leaves out units that run once.
    once = machine.run("systemd-analyze security endorse{,-prepare,-backup,-backup-copy,-check,-erasures}.service")
    exposures.update(re.findall(r"level for (\S+): ([\d.]+)", once))
    print(exposures)
    for unit in "endorse-machine.service", "endorse-backup-copy.service":  # they need both root and a network
        assert float(exposures.pop(unit, 0)) <= 2.2
    assert {"endorse@intake.service", "endorse-backup.service"} <= exposures.keys() and max(map(float, exposures.values())) <= 1.5


def sign_in(machine):
    link = re.findall(r"http://\S+", follow_manual(machine, "staff", "Staff"))[-1]
    assert "Pat Example" in machine.run(f"curl -fsSL --cookie-jar cookies --data '' '{link}'")
    assert "Health" in machine.run("curl -fsS --cookie cookies http://127.0.0.1:8083/staff/ops")


def change_settings(machine):
    refused(machine, f"echo 'sandbx = yes' >>{CONFIG}; systemctl restart endorse")
    assert "sandbx" in refused(machine, "systemctl status endorse")
    machine.run(f"sed -i s/sandbx/sandbox/ {CONFIG}; systemctl restart endorse")


def check_paths(machine):
    machine.run("cp /etc/ssl/certs/ca-certificates.crt /root/ca.pem; install -m 0600 /root/ca.pem /srv/ca.pem")
    check = "/usr/share/endorse/service check"
    for setting, complaint in (("MAIL_CA_FILE=/root/ca.pem", "cannot see"), ("MAIL_CA_FILE=/srv/ca.pem", "cannot read"),
                               ("BACKUP_DIR=/tmp/far", "cannot see"), ("BACKUP_DIR=/mnt/far", "ReadWritePaths=-/mnt/far"),
                               ("BACKUP_DIR=far", "full path"), ("BOUNCE_MAILDIR=/var/spool/endorse-bounces", "cannot write"),
                               ("HTTP_PORT=80", "may not listen"), ("STAFF_PORT=8080", "used twice")):
        assert complaint in refused(machine, f"ENDORSE_{setting} {check}"), setting
    machine.run(f"chmod a+r /srv/ca.pem; ENDORSE_MAIL_CA_FILE=/srv/ca.pem ENDORSE_BACKUP_DIR=/var/backups/endorse/near {check}")


def stop_and_start(machine):
    """The second time, endorse.service has failed while most programs run."""
    for before in "true", "systemctl mask --runtime --now endorse@renewal; ! systemctl restart endorse; systemctl unmask --runtime endorse@renewal":
        machine.run(before)
        courier = pid(machine, "courier")
        machine.run("systemctl start --no-block endorse-check; systemctl stop endorse\n"
                    "test $(systemctl is-active endorse-redis) = inactive; systemctl start endorse")
        assert pid(machine, "courier") not in (0, courier)
        refused(machine, "systemctl is-failed endorse-check")


def play_demo(machine):
    machine.run("/usr/share/endorse/demo/play --state /var/lib/endorse --port 8080")


def draw(machine):
    """The gateway starts endorse-draw inside its own sandbox."""
    entry = re.search(r"/registry/MassAIMH/entry/[\w-]+", machine.run("curl -fsS 'http://127.0.0.1:8080/registry/MassAIMH?status=active'"))[0]
    for file, mark in (("certificate.pdf", "%PDF"), ("badge.png", "PNG")):
        machine.run(f"curl -fsSO http://127.0.0.1:8080{entry}/{file}; head -c 4 {file} | grep -q {mark}")


def crash(machine):
    intake, gateway = pid(machine, "intake"), pid(machine, "gateway")
    machine.run("systemctl kill --signal KILL endorse-redis endorse@gateway")
    wait_until("another gateway", lambda: pid(machine, "gateway") not in (0, gateway), pause=3)
    wait_well(machine)
    assert pid(machine, "intake") == intake
    assert "redis, gateway.0" in machine.run("endorsectl status"), "both crashes are told"


def hang(machine):
    """Redis's watcher works inside the unit's sandbox, and systemd's watchdog leaves word for the status."""
    intake = pid(machine, "intake")
    machine.run("systemctl kill --kill-whom main --signal STOP endorse-redis endorse@renewal")

    def restarted():
        conditions = json.loads(machine.run("endorsectl status --json 2>/dev/null || true"))["conditions"]
        return [row["detail"] for row in conditions if row["id"] == "program-restarted"]

    wait_until("both restarts", lambda: restarted() == ["redis, renewal.0"], 300, pause=10)
    wait_well(machine)
    assert pid(machine, "intake") == intake
    machine.run("rm /run/endorse/*.hung")


def copy_backups(machine):
    """The nightly unit proves its backup, and the command gets root's SSH files and a network."""
    command = "test -r ~/.ssh/authorized_keys && curl -fsS -o /dev/null http://127.0.0.1:8080/livez && cp endorse-* /var/lib/endorse/replaced/"
    machine.run(f"""echo "backup_copy_command = '{command}'" >>{CONFIG}; mkdir -p /var/lib/endorse/replaced; systemctl start endorse-backup""")
    assert json.loads(machine.run(f"cat {newest_backup(machine)}-proof"))["state"] == "proven"
    wait_until("the copy", lambda: machine.attempt("test -e /var/lib/endorse/backup-copied").returncode == 0, pause=5)
    machine.run(f"endorsectl backup copy; sed -i /^backup_copy_command/d {CONFIG}")


def repair(machine):
    before = snapshot(machine)
    machine.run("systemctl start endorse-check; cd /var/lib/endorse; printf damage | dd of=audit/0001-000001.log bs=1 seek=2000 conv=notrunc")
    assert "0001-000001.log" in refused(machine, "endorsectl repair --check")
    machine.run("sed -i '$ s/.$/z/' /var/lib/endorse/secrets/renewal.secrets; systemctl start endorse-check")
    assert "renewal.secrets" in refused(machine, "endorsectl status")
    machine.run("endorsectl repair")
    check_holds(machine, before)
    refused(machine, "systemctl stop 'endorse*'; mv /var/lib/endorse/audit unmounted; systemctl start endorse")
    assert "endorsectl repair" in refused(machine, "endorsectl status")
    machine.run("endorsectl repair; systemctl start endorse")
    check_holds(machine, before)


def upgrade_and_go_back(machine):
    before, intake = snapshot(machine), pid(machine, "intake")
    said = refused(machine, f"echo 'dropped = 1' >>{CONFIG}; dpkg -i later.deb")
    assert "Saved" in said and "dropped" in said and pid(machine, "intake") == intake, said
    machine.run(f"sed -i /^dropped/d {CONFIG}; dpkg --configure endorse")
    backup = newest_backup(machine)
    check_holds(machine, before)
    assert pid(machine, "intake") != intake
    assert "newer than this release" in machine.run("systemctl stop endorse; dpkg -i present.deb")
    # That backup holds the mistake in the settings.
    said = refused(machine, f"endorsectl backup restore {backup}")
    assert "--keep-settings" in said, said
    machine.run(f"endorsectl backup restore {backup} --keep-settings; systemctl start endorse")
    check_holds(machine, before)


def restore_while_stopping(machine):
    """Also, the nightly backup makes its folder anew."""
    machine.run("rm -rf /var/backups/endorse; systemctl start endorse-backup")
    before = snapshot(machine)
    # The audit is held up for a moment, as a program with work to finish would be.
    hold = "/run/systemd/system/endorse@audit.service.d"
    machine.run(f"mkdir -p {hold}; printf '[Service]\\nExecStop=sleep 3\\n' >{hold}/hold.conf; systemctl daemon-reload")
    machine.run(f"systemctl stop --no-block endorse; endorsectl backup restore {newest_backup(machine)}")
    machine.run(f"rm -r {hold}; systemctl daemon-reload; systemctl start endorse")
    check_holds(machine, before)


def lose_everything(machine):
    before = snapshot(machine)
    machine.run("systemctl start endorse-backup")
    backup = pathlib.Path(newest_backup(machine)).name
    erasure = {"specversion": "1.0", "id": "erase", "source": "urn:trial", "type": "org.endorse.person.erasure.requested.v1",
               "subject": "person/p-0100", "data": {"requestedOn": "2026-01-01"}}
    machine.run(f"echo '{json.dumps(erasure)}' | endorsectl publish --portal demo-massaimh -")
    wait_until("the list of erasures", lambda: machine.attempt("grep p-0100 /var/backups/endorse/*.txt").returncode == 0, pause=5)
    before["registry"] = snapshot(machine)["registry"]
    machine.run("cp -r /var/backups/endorse safe; cp /etc/endorse/backup.key safe; dpkg --purge endorse\n"
                "test -d /var/lib/endorse/redis; rm -r /var/lib/endorse /var/backups/endorse /etc/endorse; dpkg -i present.deb")
    said = machine.run(f"systemctl stop endorse; endorsectl backup restore safe/{backup} --key safe/backup.key; systemctl start endorse")
    assert "repeated: 1." in said, said
    check_holds(machine, before)
    machine.run("test -f /etc/endorse/policy/Trial.conf")


def move_in_first_release(machine):
    machine.put(TESTS / "released/state-1f67f0d.tar.xz", "released.tar.xz")
    machine.run("dpkg --purge endorse; rm -r /var/lib/endorse; python3 -m tarfile -e released.tar.xz .; mv state /var/lib/endorse")
    assert "Saved" in machine.run("dpkg -i present.deb")
    with lzma.open(TESTS / "released/expected-1f67f0d.json.xz") as file:
        check_holds(machine, json.load(file) | {"registry": {}})  # who is listed depends on today's date


def cut_power(machine):
    before = snapshot(machine)
    machine.run("sync")  # for what dpkg and this test wrote
    machine.stop()
    machine.start(None)
    check_holds(machine, before)


def main(package):
    with tempfile.TemporaryDirectory() as folder, Machine(folder).start(disk_for(package, is_prepared=True)) as machine:
        machine.put(package, "present.deb")
        machine.put(make_later_release(package, machine.folder))
        machine.put(TESTS / "released/snapshot.py")
        for step in (install, judge_sandboxes, sign_in, change_settings, check_paths, stop_and_start, play_demo, draw, crash, hang,
                     copy_backups, repair, upgrade_and_go_back, restore_while_stopping, lose_everything, move_in_first_release, cut_power):
            began = time.monotonic()
            try:
                step(machine)
            except AssertionError:
                print(machine.attempt("journalctl --unit 'endorse*' --lines 60; endorsectl status").stdout)
                raise
            print(f"{step.__name__}: good, {time.monotonic() - began:.0f} s", flush=True)


if __name__ == "__main__":
    main(sys.argv[1] if len(sys.argv) == 2 else sys.exit(__doc__))
