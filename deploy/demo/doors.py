"""Reaches an installation as its users do: endorsectl for portals, HTTP for everyone else."""
import datetime
import json
import os
import shlex
import shutil
import subprocess
import urllib.parse
import urllib.request

from form_filler import multipart


def find_endorsectl() -> str:
    """In the prefix where this file is installed, or in the build folder of its checkout."""
    share = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
    if share.endswith("/share/endorse"):
        return share.removesuffix("share/endorse") + "bin/endorsectl"
    return os.path.join(os.environ.get("ENDORSE_BUILD") or os.path.join(share, "..", "build"), "bin", "endorsectl")


class Doors:
    def __init__(self, state, port):
        self.state = state
        self.http = f"http://127.0.0.1:{port}"
        self.endorsectl = find_endorsectl()

    def ctl(self, *arguments, text=None, may_fail=False):
        done = subprocess.run([self.endorsectl, "--state", self.state, "--json", *arguments], input=text,
                              capture_output=True, text=True, check=False)
        if done.returncode and not may_fail:
            raise SystemExit(f"demo: endorsectl {' '.join(arguments)} ended with {done.returncode}:\n"
                             f"{done.stderr}{done.stdout[-2000:]}")
        return json.loads(done.stdout) if done.stdout.strip() else None

    def command_line(self) -> str:
        """How a person calls endorsectl for this installation."""
        program = min(self.endorsectl, os.path.relpath(self.endorsectl), key=len)
        return shlex.join(["endorsectl" if shutil.which("endorsectl") == self.endorsectl else program, "--state", self.state])

    def run(self, *arguments):
        """The exit code of a command whose output does not matter."""
        return subprocess.run([self.endorsectl, "--state", self.state, *arguments], capture_output=True,
                              check=False).returncode

    def today(self):
        """By the clock of the installation, which a sandbox may have advanced."""
        offset = self.ctl("clock", "show")["offset_ms"]
        return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(milliseconds=offset)).date()

    def has_portal(self, portal):
        return any(row["id"] == portal for row in self.ctl("portals", "list"))

    def add_portal(self, portal, association):
        if not self.has_portal(portal):
            self.ctl("portals", "add", portal, "--associations", association)

    def publish(self, portal, events):
        lines = "\n".join(json.dumps(event) for event in events) + "\n"
        receipts = self.ctl("publish", "--portal", portal, "-", text=lines, may_fail=True)
        wrong = [r for r in receipts if r["status"] not in ("accepted", "duplicate")]
        if wrong:
            raise SystemExit(f"demo: {portal}: not accepted: {wrong[:3]}")
        return receipts

    def upload(self, portal, path, file):
        with open(os.path.join(self.state, "secrets", f"portal-{portal}.key"), encoding="utf-8") as keys:
            token = next(line.split()[1] for line in keys if line.startswith("token "))
        body, headers = multipart({"file": file})
        urllib.request.urlopen(urllib.request.Request(self.http + path, body, headers | {"Authorization": f"Bearer {token}"}),
                               timeout=20).close()

    def operations(self, path):
        """Gets an operations page, with the token that a live installation requires."""
        with open(os.path.join(self.state, "secrets", "gateway.secrets"), encoding="utf-8") as file:
            token = dict(line.split(" ", 1) for line in file.read().splitlines())["ops-token"]
        request = urllib.request.Request(self.http + path, headers={"Authorization": f"Bearer {token}"})
        with urllib.request.urlopen(request, timeout=20) as answer:
            return answer.read()

    def catch_up(self) -> bool:
        """Waits until everything that is due has been done.  False if that takes too long, or cannot happen."""
        return self.run("queues", "wait") == 0

    def registry_names(self, association):
        names = set()
        url = f"{self.http}/v1/registry/{urllib.parse.quote(association)}?status=active"
        while url:
            with urllib.request.urlopen(url, timeout=10) as answer:
                page = json.load(answer)
            names |= {entry["name"] for entry in page["entries"]}
            following = page.get("next")
            url = urllib.parse.urljoin(url, following) if following else None
        return names
