#!/usr/bin/python3
"""Endorse runs where there are only Valkey's names, and data of a newer server is never taken for damage.  The real Valkey 9 and
Redis 8 take part where deploy/test --all has fetched them.  Stand-ins take part always."""
import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile

from portals import cloud_event
from remedy import remedy
from system import BUILD, PATIENCE, ROOT, RUN, System

NAMES = ("server", "cli", "check-rdb", "check-aof")
TOOLS = pathlib.Path(BUILD, "tools")
ASSOCIATION = "MassAIMH"


def path_without_redis(folder):
    """Returns a new folder that has every other program of the PATH."""
    folder.mkdir(mode=0o755)
    for place in map(pathlib.Path, os.get_exec_path()):
        for program in place.glob("*"):
            if not program.name.startswith(("redis-", "valkey-")) and not (folder / program.name).is_symlink():
                (folder / program.name).symlink_to(program)
    return folder


def only_valkey(folder):
    """The PATH of a system with Valkey.  Without the real one, this system's server answers to its names."""
    path_without_redis(folder)
    for name in NAMES:
        program, real = folder / f"valkey-{name}", TOOLS / f"valkey-9/bin/valkey-{name}"
        if real.exists():
            program.symlink_to(real)
        else:
            program.write_text(f'#!/bin/bash\nexec {shutil.which(f"redis-{name}") or shutil.which(program.name)} "$@"\n')
            program.chmod(0o755)
    return str(folder)


def redis_is_not_installed_over_valkey(folder, path):
    def missing(path):
        return subprocess.check_output(["bash", "-c", ". deploy/common.sh; dpkg-query() { :; }; missing_packages run test"],
                                       cwd=ROOT, env={"PATH": path}, text=True).split()

    assert set(missing(str(path_without_redis(folder)))) - set(missing(path)) == {"redis-tools", "redis-server"}


def run(system, path, *command):
    done = subprocess.run(command, env=system.environment | {"PATH": path}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=PATIENCE, check=False)
    return done.returncode, " ".join(done.stdout.split())


def ctl(system, path, *words):
    return run(system, path, system.doors.endorsectl, "--state", system.state, *words)


def start(system):
    """With this system's own server, which must refuse."""
    return run(system, os.environ["PATH"], RUN, "--state", system.state, "--port", str(system.port))


def succeeds(system, path, *words):
    code, said = ctl(system, path, *words)
    assert code == 0, (words, said)


@contextlib.contextmanager
def written_under(path):
    """A stopped installation with one application and one backup."""
    with System(environment={"PATH": path}) as system:
        system.add_portal("MA", ASSOCIATION)
        system.doors.publish("MA", [cloud_event("e-1", "application.registered", "application/A-1", association=ASSOCIATION, personId="P-1",
                                                category="FS", ageLine="IMH", registeredOn="2026-11-01")])
        system.wait_quiet()
        succeeds(system, path, "backup", "save")
        succeeds(system, path, "repair", "--check")
        system.stop()
        succeeds(system, path, "repair", "--check")
        yield system


def snapshot_in(state):
    [snapshot] = pathlib.Path(state).glob("redis/appendonlydir/*.base.rdb")
    return snapshot


def backup_of(system):
    [backup] = pathlib.Path(system.state).glob("backups/*.age")
    return backup


def is_called_newer(system, backup, writer, install):
    """`install` puts the writer in place."""
    state, path = pathlib.Path(system.state), os.environ["PATH"]

    def kept():
        return {file: file.read_bytes() for file in [*state.glob("redis/appendonlydir/*"), *backup.parent.glob("*.age*")]}

    def tells(code, said):
        said = said.replace(str(state), "")
        assert code != 0 and re.search(f"{writer}[.0-9]* wrote the data", said) and "Install th" in said, said
        assert not re.search("damage|repair|--give-up", said), said

    before = kept()
    tells(*start(system))
    for words in (["status"], ["repair", "--check"], ["repair"], ["backup", "check", backup], ["backup", "restore", backup],
                  ["backup", "restore", backup, "--force"]):
        tells(*ctl(system, path, *words))
    (state / "backups").rename(state / "log/backups")  # beside a backup, Redis's files are never given up
    tells(*ctl(system, path, "repair", "--give-up", "--sources-gone"))
    (state / "log/backups").rename(state / "backups")
    tells(*ctl(system, path, "backup", "save"))
    assert kept() == before
    with remedy("files-newer", system):
        install()
        system.start()
    assert system.story("A-1")["lines"]


def with_head(content, form, writer):
    """The snapshot as if another server had begun it.  None keeps that part."""
    head = re.match(rb"(?s)(.{9})(\xfa.(?:redis|valkey)-ver.[\d.]+)+", content)
    named = b"\xfa%c%b-ver%c%b" % (len(writer[0]) + 4, writer[0], len(writer[1]), writer[1]) if writer else head[0][9:]
    return (form or head[1]) + named + content[head.end():]


def pretended_writers(system, folder):
    snapshot, key = snapshot_in(system.state), pathlib.Path(system.state, "own/backup.key")
    whole = snapshot.read_bytes()
    for form, writer in ((b"REDIS0099", None), (None, (b"redis", b"99.0.0"))):
        snapshot.write_bytes(with_head(whole, form, writer))
        code, said = start(system)
        assert code != 0 and "is damaged" in said and "wrote" not in said, f"one sign alone is damage: {said}"
    snapshot.write_bytes(with_head(whole, b"VALKEY999", (b"valkey", b"99.0.0")))
    assert "Valkey 99.0.0 wrote the data" in start(system)[1]

    (folder / "unpacked").mkdir()
    subprocess.run(["bash", "-c", 'age -d -i "$1" "$2" | tar -xz -C unpacked', "-", key, backup_of(system)], cwd=folder, check=True)
    for file in (snapshot, snapshot_in(folder / "unpacked/state")):
        file.write_bytes(with_head(file.read_bytes(), b"REDIS0099", (b"redis", b"99.0.0")))
    subprocess.run(["bash", "-c", 'tar -cz -C unpacked . | age -e -i "$1" -o newer.age', "-", key], cwd=folder, check=True)
    is_called_newer(system, folder / "newer.age", "Redis 99", lambda: snapshot.write_bytes(whole))


def main():
    has_redis_7 = "Redis server v=7.0" in subprocess.check_output([f"{ROOT}/deploy/redis/server", "--version"], text=True)
    with tempfile.TemporaryDirectory() as work:
        folder = pathlib.Path(work)
        folder.chmod(0o755)
        valkey = only_valkey(folder / "valkey")
        redis_is_not_installed_over_valkey(folder / "bare", valkey)
        with written_under(valkey) as system:
            if has_redis_7 and (TOOLS / "valkey-9").exists():
                is_called_newer(system, backup_of(system), "Valkey 9", lambda: None)  # a start has its own PATH again
        if has_redis_7 and (TOOLS / "redis-8").exists():
            with written_under(f"{TOOLS}/redis-8/bin:{os.environ['PATH']}") as system:
                assert not (TOOLS / "valkey-9").exists() or re.search(r"Redis 8\S* wrote the data, and Valkey 9", ctl(system, valkey, "repair")[1])
                is_called_newer(system, backup_of(system), "Redis 8", lambda: None)
        with written_under(os.environ["PATH"]) as system:
            pretended_writers(system, folder)


if __name__ == "__main__":
    main()
