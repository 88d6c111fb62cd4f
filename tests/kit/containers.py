"""Builds and runs the container image with Buildah, without an engine or a registry.  Needs root."""
import json
import os
import pathlib
import secrets
import shutil
import signal
import subprocess
import tempfile

from system import PATIENCE, wait_until


class Store:
    """Buildah's images and containers, in a folder of their own."""

    def __init__(self, folder):
        self.command = ["buildah", "--root", f"{folder}/root", "--runroot", f"{folder}/run", "--storage-driver", "vfs"]

    def __call__(self, *words):
        return subprocess.check_output([*self.command, *words], text=True).strip()

    def build(self, checkout, base_archive, name):
        base = self("from", "scratch")
        self("add", base, base_archive, "/")
        self("commit", base, "localhost/base")
        self("copy", base, shutil.which("micromamba"), "/bin/")
        self("copy", base, "/etc/ssl/certs/ca-certificates.crt", "/etc/ssl/certs/")
        self("commit", "--rm", base, "localhost/micromamba")
        subprocess.run([*self.command, "build", "--isolation=chroot", "--format=docker", "--pull-never", "--build-arg=BASE=localhost/base",
                        "--build-arg=MICROMAMBA=localhost/micromamba",
                        "--build-arg=OPTIMIZE=-O0",  # saves minutes; other tests run optimized programs
                        "--file", f"{checkout}/deploy/container/Containerfile", "--tag", name, checkout], check=True)


class Image:
    """The files of an image, unpacked once for any number of containers."""

    def __init__(self, store, name):
        self.store = store
        self.config = json.loads(store("inspect", "--type=image", name))["Docker"]["config"]
        self.user, self.group = self.config["User"].split(":")
        self.unpacked = store("from", "--pull-never", name)
        store("config", "--volume=/data-", self.unpacked)  # Buildah 1.28 would mount a volume of its own instead of ours
        self.files = pathlib.Path(store("mount", self.unpacked))

    def close(self):
        self.store("rm", self.unpacked)

    def new_volume(self, path):
        """An engine fills an empty volume from the image."""
        subprocess.run(["cp", "-a", self.files / "data", path], check=True)
        return path

    def command(self, volume, settings, words):
        """Chroot isolation shares our process IDs, so unshare makes the command process 1, as an engine would."""
        return [*self.store.command, "run", "--isolation=chroot", f"--hostname={secrets.token_hex(6)}", f"--volume={volume}:/data",
                "--user=0", "--cap-add=CAP_SYS_ADMIN", *(f"--env={name}={value}" for name, value in settings.items()), self.unpacked, "--",
                "unshare", "--pid", "--kill-child", "--mount-proc", *self.as_user(), *(words or self.config["Cmd"])]

    def as_user(self):
        return ["setpriv", f"--reuid={self.user}", f"--regid={self.group}", "--clear-groups", "--no-new-privs", "--inh-caps=-all",
                "--bounding-set=-all", "env", "HOME=/tmp"]

    def run(self, volume, *words, settings=None, code=0, given=b""):
        """As `docker run --rm`."""
        return finish(self.command(volume, settings or {}, words), code, given).decode()


def finish(command, code, given=b""):
    done = subprocess.run(command, input=given, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=PATIENCE, check=False)
    assert code in (None, done.returncode), f"{command} ended with {done.returncode}:\n{done.stdout.decode(errors='replace')}"
    return done.stdout if code is not None else done.returncode


def first_process_below(pid):
    """The descendant that is process 1 of its namespace."""
    for children in pathlib.Path(f"/proc/{pid}/task").glob("*/children"):
        for child in children.read_text().split():
            if "\t1\nNSpgid" in pathlib.Path(f"/proc/{child}/status").read_text():
                return int(child)
            if found := first_process_below(child):
                return found
    return None


class Container:
    """As `docker run -d`, until Endorse says that it runs."""

    def __init__(self, image, volume, settings):
        self.image, self.settings = image, settings
        self.output = tempfile.NamedTemporaryFile("a")
        self.process = subprocess.Popen(image.command(volume, settings, ()), stdin=subprocess.DEVNULL, stdout=self.output)
        self.wait_for("endorsectl ops link")
        self.pid = first_process_below(self.process.pid)

    def log(self):
        return pathlib.Path(self.output.name).read_text(encoding="utf-8")

    def wait_for(self, text):
        wait_until(f"'{text}' in the log", lambda: text in self.log() or self.process.poll() is not None, PATIENCE)
        assert text in self.log(), self.log()

    def exec(self, *words, code=0):
        """As `docker exec`.  Returns the output, or with code=None the exit code."""
        environment = [*self.image.config["Env"], *(f"{name}={value}" for name, value in self.settings.items())]
        return finish(["nsenter", f"--target={self.pid}", "--pid", "--mount", "--uts", "--root", "--wd",
                       "env", "-i", *environment, *self.image.as_user(), *words], code)

    def ctl(self, *words, code=0):
        return self.exec("endorsectl", *words, code=code).decode()

    def is_healthy(self):
        return self.exec(*self.image.config["Healthcheck"]["Test"][1:], code=None) == 0

    def stop(self, how=signal.SIGTERM):
        os.kill(self.pid, how)
        return self.process.wait(PATIENCE)
