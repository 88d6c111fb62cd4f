#!/usr/bin/python3
"""A bad month for the backups.  Each failure is trouble until its remedy, and what a repair needs is never deleted."""
import ctypes
import errno
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import time

from portals import HttpPortal, registration
from remedy import remedy
from system import PATIENCE, ROOT, System, wait_until
from uploads import pdf, upload

DEPLOY = pathlib.Path(ROOT, "deploy")


def run(system, *words, code=0, **options):
    done = subprocess.run([system.doors.endorsectl, "--state", system.state, *words], capture_output=True, text=True,
                          timeout=3 * PATIENCE, check=False, **options)
    assert done.returncode == code and "Traceback" not in done.stderr, done
    return done.stdout or done.stderr


def save(system, **options):
    """The file looks 15 days old to the next save."""
    saved = json.loads(run(system, "backup", "save", "--json", **options))
    os.utime(saved["file"], (time.time() - 15 * 86400,) * 2)
    return saved


def states(system):
    return [each["state"] for each in system.doors.ctl("backup", "list")["backups"]]


def flip(path):
    """As a disk does it: the time of the file stays."""
    before = os.stat(path)
    with open(path, "r+b") as file:
        middle = os.path.getsize(path) // 2
        os.pwrite(file.fileno(), bytes([os.pread(file.fileno(), 1, middle)[0] ^ 1]), middle)
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))


def calls_of(name):
    if not name.startswith("@"):
        return {name}
    said = subprocess.check_output(["systemd-analyze", "syscall-filter", name], text=True)
    return set().union(*map(calls_of, re.findall(r"(?m)^ +([@\w-]+)$", said)))


def limits_of(unit):
    """Options of `run` for the unit's system calls, capabilities, and umask.  live_units.py tries the real unit."""
    text = (DEPLOY / "systemd" / unit).read_text().replace("@SANDBOX@", (DEPLOY / "systemd/sandbox.inc").read_text())
    allowed = set()
    for is_denied, names in re.findall(r"(?m)^SystemCallFilter=(~?)(.*)", text):
        (allowed.difference_update if is_denied else allowed.update)(*map(calls_of, names.split()))
    assert re.findall(r"CapabilityBoundingSet=(.+)", text) == ["CAP_DAC_OVERRIDE"]
    seccomp, libc = ctypes.CDLL("libseccomp.so.2"), ctypes.CDLL(None)
    answer_error, allow, drop_capability, dac_override = 0x50000, 0x7fff0000, 24, 1
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(seccomp.seccomp_init(answer_error | errno.EPERM))
    for name in allowed:
        seccomp.seccomp_rule_add(rules, allow, seccomp.seccomp_syscall_resolve_name(name.encode()), 0)

    def confine():
        for capability in set(range(64)) - {dac_override}:
            libc.prctl(drop_capability, capability, 0, 0, 0)
        assert seccomp.seccomp_load(rules) == 0
    return {"preexec_fn": confine, "umask": 0o077}


def check_failures(system, state, key):
    nightly = save(system, **limits_of("endorse-backup.service"))
    assert states(system) == ["proven"], "the proof needs no key"
    assert subprocess.run(["grep", "-rqs", "AGE-SECRET-KEY", state], check=False).returncode, "and leaves none"
    assert "--key" in run(system, "backup", "check", code=1) and not (state / "backup-check-failed").exists()

    recipients = state / "own/backup.recipients"
    listed = recipients.read_text()
    recipients.write_text("")
    assert "no recipients" in run(system, "backup", "save", code=1), "only the throwaway key would open it"
    recipients.write_text(listed)

    spoiler = key.with_name("gzip")
    spoiler.write_text(f"#!/bin/sh\n{shutil.which('gzip')} | head -c -100\n")
    spoiler.chmod(0o755)
    assert "failed its check" in run(system, "backup", "save", code=1, env=os.environ | {"PATH": f"{key.parent}:{os.environ['PATH']}"})
    assert states(system) == ["failed", "proven"]
    os.unlink(max(state.glob("backups/*.age")))

    flip(nightly["file"])
    assert "damaged after" in run(system, "backup", "check", "--key", key, code=1)
    system.stop()
    system.start()
    with remedy("backup-failed", system), remedy("backup-check-failed", system):
        run(system, "status", code=1)
        save(system)


def check_late_document(system, state, key):
    """It arrives between the saving and the proof, as it may on a standby.  A damaged small file is named."""
    document, tools = min(state.glob("documents/?/*")), key.with_name("tools")
    tools.mkdir()
    shutil.move(document, tools / "late")
    (tools / "tar").write_text(f'#!/bin/sh\nmv {tools}/late {document} 2>/dev/null\nexec {shutil.which("tar")} "$@"\n')
    (tools / "tar").chmod(0o755)
    flip(state / "door.public")
    saved = save(system, env=os.environ | {"PATH": f"{tools}:{os.environ['PATH']}"})
    flip(state / "door.public")
    assert [each["path"] for each in saved["lacks"]] == ["door.public"], saved


def check_copy(system, state, far):
    line, = re.findall(r"(?m)^backup_copy_command = 'rsync .*\n", (DEPLOY / "manual/backup.md").read_text())
    line, replaced = re.subn(r'"[^" ]+:endorse/', f'"{far}/', line)
    assert replaced == 1
    system.settings += line  # the next start shows that the programs take it too
    (state / "test.conf").write_text(system.settings)
    far.touch()
    saved = save(system)
    with remedy("backup-copy-failed", system) as shown:
        assert "rsync" in shown["detail"], shown
        far.unlink()
        run(system, "backup", "copy", **limits_of("endorse-backup-copy.service"))
    assert list(far.glob("*/" + os.path.basename(saved["file"]))) and list(far.glob("*/*-erasures.txt"))


def check_time(system, state, key):
    """The store of a machine that was cut off two days ago."""
    cut_off_ms = int(time.time() - 2 * 86400) * 1000
    system.redis("HSET", "wf:machines", "ms", str(cut_off_ms))
    (state / "machines").mkdir()
    system.stop()
    (state / "machines/members.json").write_text('{"must_confirm": true}')
    saved = save(system)
    shutil.rmtree(state / "machines")
    assert saved["data_ms"] == cut_off_ms, saved
    run(system, "backup", "restore", saved["file"], "--key", key)
    system.start()
    notice = HttpPortal(system, "MA").get("/v1/outcomes?after=0").json["restored"]
    assert time.strftime("%Y-%m-%dT%H:%M", time.gmtime(cut_off_ms / 1000 - 300)) in str(notice), notice
    with remedy("backup-old", system) as shown:
        assert "48 hours" in shown["detail"]
        save(system)  # the old beat is still in the store, and no longer counts


def check_damage(system, state, key):
    system.stop()
    log, (flipped, gone) = min(state.glob("audit/*.log")), state.glob("documents/?/*")
    with open(max(state.glob("audit/*.log")), "ab") as file:
        file.write(b"EA\x01L\0\0")
    assert save(system)["state"] == "proven", "a block that was being written is no damage"
    flip(log)
    flip(flipped)
    gone.unlink()
    system.start()
    damaged = {str(path.relative_to(state)) for path in (log, flipped, gone)}
    for _ in range(2):
        saved = save(system, **limits_of("endorse-backup.service"))
        assert {each["path"] for each in saved["lacks"]} == damaged, saved
    assert states(system) == ["incomplete", "proven"] and "Kept beyond" in run(system, "backup", "list")
    assert "incomplete" in run(system, "backup", "check", "--key", key, code=1)
    with remedy("backup-lacks", system):
        run(system, "repair", "--key", key)
        spare = shutil.copy(saved["file"], key.parent)
        save(system)
    assert states(system) == ["proven"] and len(list(state.glob("backups/*-proof"))) == 1

    system.stop()
    said = run(system, "backup", "restore", spare, "--key", key)
    assert all(path in said for path in damaged), said
    assert "Delete it once" not in said and re.search("repair .*replaced/", said), said
    system.start()
    run(system, "repair", "--key", key)
    assert all(HttpPortal(system, "MA").get(f"/v1/applications/A-1/documents/{name}").body == pdf() for name in ("d-1", "d-2"))


def check_restore(system, state, key):
    """What was wrong with the backups before a restore is still wrong after it."""
    good, bad = (json.loads(run(system, "backup", "save", "--json")) for _ in range(2))
    run(system, "backup", "save", "--to", "no-key", code=1)
    system.stop()
    flip(bad["file"])
    refusal = run(system, "backup", "restore", bad["file"], "--key", key, code=1)
    run(system, "backup", "restore", good["file"], "--key", key)
    assert (state / "backup-failed").exists() and os.path.basename(bad["file"]) in (state / "backup-check-failed").read_text()
    assert (state / "backup-saved").read_text().strip() == good["file"]
    assert f"backup restore {good['file']} --key {key}" in refusal and "off this machine" in refusal, refusal

    moved = pathlib.Path(shutil.move(state / "backups", key.parent))
    said = run(system, "backup", "restore", moved / os.path.basename(good["file"]), "--key", key)
    assert "backup save --new-folder" in said and "--key" in said and "acts: none" not in said, said
    system.start()
    with remedy("backups-gone", system), remedy("backup-failed", system), remedy("backup-check-failed", system):
        run(system, "backup", "save", "--new-folder")
    assert not (state / "backup-copy-failed").exists()


def check_what_stops_a_start(system, state, key):
    """The proof names whatever would stop the restore, and the restore has a way past it."""
    run(system, "policy", "new", "Mistyped")
    rules, secrets = state / "own/policy/Mistyped.conf", state / "secrets/intake.secrets"
    good_rules, good_secrets = rules.read_text(), secrets.read_bytes()
    assert "mistake" not in run(system, "backup", "save")
    rules.write_text(good_rules + "decidedby = coordinator\n")
    assert re.search(r"mistake.*Mistyped.conf:\d+", run(system, "backup", "save"))
    secrets.write_bytes(re.sub(rb"(?<=essay-key )\w{30}", bytes(30), good_secrets))
    assert "intake.secrets is damaged" in run(system, "backup", "save", code=1) and states(system)[0] == "failed"
    restore = "backup", "restore", max(state.glob("backups/*.age")), "--key", key
    system.stop()
    rules.unlink()
    assert "The newest backup here that can be restored" in run(system, *restore, code=1)
    run(system, "repair", "--key", key)
    folder = pathlib.Path(re.search(r"--settings (\S+)", run(system, *restore, code=1))[1])
    assert "Mistyped.conf" in run(system, *restore, "--keep-settings")
    (folder / "own/policy/Mistyped.conf").write_text(good_rules)
    run(system, *restore, "--settings", folder)
    system.start()
    assert (rules.read_text(), secrets.read_bytes()) == (good_rules, good_secrets)


def main(safe):
    with System(settings='sandbox = "yes"\naudit_cycle_seconds = 1\n') as system:
        state = pathlib.Path(system.state)
        system.add_portal("MA", "MassAIMH")
        assert HttpPortal(system, "MA").post(registration("e-1", "A-1")).status == 202
        system.wait_quiet()
        for name in ("d-1", "d-2"):
            assert upload(HttpPortal(system, "MA"), "applications/A-1", name, query="kind=DOCUMENT_OTHER").status == 200
        wait_until("the audit copy", lambda: any(b"A-1" in log.read_bytes() for log in state.glob("audit/*.log")))
        save(system)
        key = pathlib.Path(shutil.move(state / "own/backup.key", safe))
        check_failures(system, state, key)
        check_late_document(system, state, key)
        check_copy(system, state, safe / "far")
        check_time(system, state, key)
        check_damage(system, state, key)
        check_restore(system, state, key)
        check_what_stops_a_start(system, state, key)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="endorse-safe-") as folder:
        main(pathlib.Path(folder))
