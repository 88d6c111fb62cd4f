"""Everything that an exam's reader and operations can see of an installation, as bytes for the scanner."""
import email
import email.policy
import io
import json
import os
import subprocess
import tempfile
import urllib.error
import urllib.request
from pathlib import Path

import mailbox_reader
from redis import UnixDomainSocketConnection

from ..installation import Installation


class Redis:
    """As the administrator, over the socket of the installation; answers as bytes.  Nothing is written."""

    def __init__(self, state):
        here = Installation(Path(state))
        self.connection = UnixDomainSocketConnection(path=f"{here.described()['run_dir']}/redis.sock", username="admin",
                                                     password=here.redis_password("admin"))

    def ask(self, *words):
        self.connection.send_command(*words)
        return self.connection.read_response()

    def keys(self):
        cursor, found = b"0", set()
        while True:
            cursor, some = self.ask("SCAN", cursor, "COUNT", 1000)
            found.update(some)
            if cursor == b"0":
                return sorted(found)

    READ = {b"string": ("GET",), b"hash": ("HGETALL",), b"list": ("LRANGE", "0", "-1"), b"set": ("SMEMBERS",),
            b"zset": ("ZRANGE", "0", "-1", "WITHSCORES"), b"stream": ("XRANGE", "-", "+")}

    def value(self, key):
        """As it was stored: a DUMP could be compressed, and hide what it holds."""
        kind = self.ask("TYPE", key)
        if kind == b"none":
            return b""  # deleted in the meantime
        command, *more = self.READ[kind]
        return _flat(self.ask(command, key, *more))


def _flat(answer):
    return b"\n".join(map(_flat, answer)) if isinstance(answer, list) else answer or b""


class Recorder(urllib.request.BaseHandler):
    """Records every response to a reader, whatever its status."""
    handler_order = 100  # before the one that turns a status into an error

    def __init__(self, report):
        self.report = report

    def http_response(self, request, response):
        body = response.read()
        head = f"{response.code} {response.reason}\n{response.headers}".encode()
        path = urllib.request.urlparse(request.full_url).path.split("/")[1]
        self.report.look("desk HTTP", f"{request.get_method()} /{path} {response.code}", head + body)
        copy = urllib.request.addinfourl(io.BytesIO(body), response.headers, response.url, response.code)
        copy.msg = response.reason
        return copy

    https_response = http_response


ERRORS = ["/seat/0000000000000", "/seat/x", "/enter/none", "/nothing", "/robots.txt", "/livez", "/readyz", "/metrics",
          "/assets/desk.js", "/assets/desk.css", "/assets/style.css"]


def look_at_desk(desk, codes):
    """Every page of a reader, the errors and refusals too."""
    for path in ["/", *ERRORS, *(f"/seat/{code}{view}" for code in codes for view in ("", "/print"))]:
        for data in (None, b"do=nonsense&csrf=x"):
            try:
                desk.opener.open(desk.base + path, data, timeout=10).close()
            except urllib.error.HTTPError as error:
                error.close()


def look_at_mails(report, maildir, addresses):
    """Scans emails to readers, raw and decoded, and returns their number."""
    count = 0
    for path in mailbox_reader.files(maildir):
        name = os.path.basename(path)
        with open(path, "rb") as file:
            raw = file.read()
        message = email.message_from_bytes(raw, policy=email.policy.default)
        if not any(address in str(message["To"]) for address in addresses):
            continue
        count += 1
        report.look("mails to readers", f"mail {name}", raw)
        report.look("mails to readers", f"headers of mail {name}", str(message.items()).encode())
        for part in message.walk():
            if not part.is_multipart():
                report.look("mails to readers", f"body of mail {name}", part.get_payload(decode=True) or b"")
    return count


def look_at_exports(report, doors, handles):
    for words in (["list"], ["workload"], ["seed"], ["stats"], *(["show", handle] for handle in handles)):
        report.look("exports", f"endorsectl exam {words[0]}", json.dumps(doors.ctl("exam", *words)).encode())
    with tempfile.TemporaryDirectory(prefix="endorse-canary-") as folder:
        page = os.path.join(folder, "stats.html")
        done = subprocess.run([doors.endorsectl, "--state", doors.state, "exam", "stats", "--page", page],
                              capture_output=True, check=False)
        report.look("exports", "endorsectl exam stats --page, what it says", done.stdout + done.stderr)
        with open(page, "rb") as file:  # a missing page must not count as clean
            report.look("exports", "endorsectl exam stats --page", file.read())


def look_at_logs(report, state):
    if Installation(Path(state)).described().get("supervisor") == "systemd":
        lines = subprocess.run(["journalctl", "--quiet", "--all", "--output=cat", "--unit=endorse*", "--since=-1d"],
                               capture_output=True, check=False).stdout
        if not lines:  # logs that were not seen must not count as clean
            raise OSError("the system's journal shows no lines of Endorse")
        report.look("logs", "the system's journal", lines)
    for place, _, names in os.walk(os.path.join(state, "log")):
        for name in names:
            if name == "lock":
                continue
            path = os.path.join(place, name)
            with open(path, "rb") as file:
                report.look("logs", "log " + os.path.relpath(path, os.path.join(state, "log")), file.read())


def look_at_metrics(report, doors):
    report.look("metrics", "/metrics", doors.operations("/metrics"))


def look_at_redis(report, redis):
    report.look("heartbeats", "wf:workers", redis.value(b"wf:workers"))
    for key in redis.keys():
        name = key.decode("utf-8", "backslashreplace")
        report.look("key names", "redis key " + name, key)
        if key.startswith((b"{exam:", b"{desk:")):
            report.look("exam's and desk's keys", "value of " + name, redis.value(key))
