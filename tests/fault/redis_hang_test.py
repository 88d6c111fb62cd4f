#!/usr/bin/python3
"""deploy/redis/watched ends a Redis that hangs, and never one that is loading or saving.  Its rounds are shortened, so
that it would strike after about a second.  It notes a crash, and neither a hang nor a shutdown."""
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import tempfile

from system import ROOT, wait_until

KEYS, SLOW = "300", "10000"  # microseconds for each key: three seconds in all


def ask(folder, *words):
    return subprocess.run(["redis-cli", "-s", folder / "redis.sock", *words], capture_output=True, text=True, check=False).stdout.strip()


@contextlib.contextmanager
def redis(folder, *options):
    command = [f"{ROOT}/deploy/redis/watched", folder, f"{ROOT}/deploy/redis/server", "--port", "0", "--dir", folder, "--save", "",
               "--unixsocket", folder / "redis.sock", "--enable-debug-command", "yes", "--rdbcompression", "no", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=os.environ | {"ENDORSE_WATCH_SECONDS": "0.06"}) as server:
        try:
            wait_until("Redis", lambda: ask(folder, "PING") == "PONG" or server.poll())
            yield server
        finally:
            server.kill()
            server.communicate(timeout=60)  # ends only when the watcher and all children have


def children(server):
    return {int(pid) for pid in pathlib.Path(f"/proc/{server.pid}/task/{server.pid}/children").read_text().split()}


def main(folder):
    with redis(folder, "--rdb-key-save-delay", SLOW) as server:
        assert ask(folder, "DEBUG", "POPULATE", KEYS, "key", "5000") == "OK"
        assert ask(folder, "SAVE") == "OK", "it was ended while saving"
        (folder / "dump.rdb").unlink()
        ask(folder, "BGSAVE")
        server.send_signal(signal.SIGSTOP)
        assert wait_until("the end of the hang", server.poll) == -signal.SIGKILL
        assert (folder / "dump.rdb").exists(), "it was ended while its child was saving"
        (folder / "redis.hung").unlink()
    with redis(folder, "--key-load-delay", SLOW, "--rdb-key-save-delay", SLOW) as server:
        assert ask(folder, "DBSIZE") == KEYS and not (folder / "redis.hung").exists(), "it was ended while loading"
        watcher = children(server)
        ask(folder, "BGSAVE")
        for pid in (server.pid, *children(server) - watcher):
            os.kill(pid, signal.SIGSTOP)
        wait_until("the end of both hangs", server.poll)


def crashes_are_noted(folder):
    noted = folder / "redis.crashes"
    with redis(folder, "--dbfilename", "other.rdb") as server:
        server.terminate()
        server.wait()
    for crashes in range(3):
        with redis(folder, "--dbfilename", "other.rdb"):
            assert len(json.loads(noted.read_text()) if noted.exists() else []) == crashes
    assert noted.stat().st_mode & 0o044 == 0o044, "the programs run as other users"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as made:
        os.umask(0o077)  # as under systemd
        main(pathlib.Path(made))
        crashes_are_noted(pathlib.Path(made))
