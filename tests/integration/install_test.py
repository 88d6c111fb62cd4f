#!/usr/bin/python3
"""Endorse installed into a prefix, used by an ordinary user in folders with spaces: the demo with an association's own
files, then the same data under the units' own command lines, behind nginx and Caddy.  live_units.py has a real systemd."""
import contextlib
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tempfile
import urllib.parse

from portals import registration
from proxies import NAMES, Proxy
from system import BUILD, PATIENCE, ROOT, free_ports, wait_until

import rater

PAGES, DESK, STAFF = (f"https://{name}" for name in NAMES)
NOBODY = {"user": 65534, "group": 65534, "extra_groups": []} if os.geteuid() == 0 else {}


class Installed:
    def __init__(self, folder):
        self.prefix, self.home, self.port = folder / "my prefix", folder / "my home", free_ports()
        self.share, self.units, self.state = self.prefix / "share/endorse", self.prefix / "lib/systemd/system", self.home / "var"
        folder.chmod(0o755)
        subprocess.run(["cmake", "--install", BUILD, "--prefix", self.prefix], stdout=subprocess.DEVNULL, check=True)
        self.home.mkdir()
        shutil.chown(self.home, NOBODY.get("user", os.geteuid()))
        self.environment = {"PATH": f"{self.prefix}/bin:/usr/bin:/bin", "SYSTEMD_UNIT_PATH": f"{self.units}:"}
        self.programs = re.findall(r"^[a-z]+", (self.share / "programs").read_text(), re.M)

    def start(self, script, **options):
        return subprocess.Popen(["bash", "-ec", script], cwd=self.home, env=self.environment, text=True, stdin=subprocess.DEVNULL,
                                stderr=subprocess.STDOUT, **NOBODY, **options)

    def run(self, script, code=0):
        process = self.start(script, stdout=subprocess.PIPE)
        said = process.communicate(timeout=3 * PATIENCE)[0]
        assert process.returncode == code, f"{script}: {process.returncode}\n{said}"
        return said

    def unit_line(self, unit, key="ExecStart", program=""):
        """With the system's folders replaced by ours."""
        line = re.search(rf"^{key}=\+?(.*)", (self.units / f"{unit}.service").read_text(), re.M)[1]
        for theirs, ours in (("%d/secrets", f"secrets/{program}.secrets"), ("/var/lib/endorse", ""), ("/run/endorse", "sockets"),
                             ("/etc/endorse", "own")):
            line = line.replace(theirs, shlex.quote(str(self.state / ours)))
        return line.replace("%i", program)


def check_units(installed):
    units = [path.name.removesuffix(".d") for path in installed.units.iterdir() if path.name != "endorse@.service"]
    assert "endorse" not in (said := installed.run(f"systemd-analyze verify --man=no {' '.join(units)}")), said
    exposed = ["endorse-machine.service", "endorse-backup-copy.service"]  # these need both root and a network
    for most, names in ((15, [unit for unit in units if unit.endswith(".service") and unit not in exposed]), (22, exposed)):
        installed.run(f"systemd-analyze security --offline=true --threshold={most} {' '.join(names)}")


def check_links(installed):
    subprocess.run([f"{ROOT}/tests/lint/links.py", installed.prefix / "share/doc/endorse"], check=True)


def check_documents(installed):
    for path, words in (("man/man1/endorsectl.1", "backup restore FILE"), ("man/man1/endorse-run.1", "state DIR"),
                        ("man/man5/endorse.conf.5", "smtp_tls ="), ("endorse/prometheus/alerts.yml", "backup-old")):
        assert words in (installed.prefix / "share" / path).read_text(), path
    assert installed.run(f""". '{installed.prefix}/share/bash-completion/completions/endorsectl'
        COMP_WORDS=(endorsectl --json backup re) COMP_CWORD=3; _endorsectl endorsectl re backup; echo $COMPREPLY""") == "restore\n"


def check_scripts(installed):
    """Units, manuals, and operators' own scripts name these paths."""
    for script in ("backup/main.py", "repair/main.py", "keys/rotation.py", "machines/commands.py", "canary/run"):
        assert re.fullmatch(r"Endorse [\d.]+\n", installed.run(f"'{installed.share / script}' --version")), script
    for path in ("endorse/machines/resume", "endorse/machines/haproxy.cfg", "endorse/machines/redis-unit.conf", "doc/endorse/keys/README.md",
                 "doc/endorse/manual/restore.md"):
        assert (installed.prefix / "share" / path).is_file(), path
    assert not (installed.share / "pictures").exists() and not (installed.share / "manual").exists()


def check_folder_settings(installed):
    """Each takes effect: the mistake in the folder that it names is found."""
    installed.run("mkdir wrong; printf '\\377{' | tee wrong/mistake.conf wrong/mistake.txt >wrong/rating-thanks.txt")
    start = f"endorse-run --port {installed.port} --exit-after-demo"
    for name in ("mail_dir", "forms_dir", "ethics_dir", "rules_dir", "exam_forms_dir"):
        said = installed.run(f"echo '{name} = wrong' >wrong.conf; {start} --config wrong.conf", code=os.EX_CONFIG)
        assert "mistake." in said or "rating-thanks" in said, said
    assert "mistake.conf" in installed.run(f"ENDORSE_POLICY_DIR=wrong {start}", code=os.EX_CONFIG)


def check_demo(installed):
    installed.run(f"""sed '0,/^ *name = "[^"]*"/s//name = "Our Own Name"/' '{installed.share}/policy/CoAIMH.conf' >var/own/policy/CoAIMH.conf""")
    said = installed.run(f"endorse-run --port {installed.port} --exit-after-demo")
    assert "were endorsed" in said and "build/bin" not in said, said
    installed.run("endorsectl policy new Trial; endorsectl policy check var/own/policy/Trial.conf")
    assert "is good" in installed.run("endorsectl backup save && endorsectl backup check")


@contextlib.contextmanager
def run_as_units(installed):
    config, sockets, log = installed.state / "own/endorse.conf", installed.state / "sockets", installed.home / "log"
    config.write_text(f'{(installed.share / "endorse.conf").read_text()}sandbox = yes\nhttp_port = {installed.port}\n'
                      f'public_url = "{PAGES}"\ndesk_url = "{DESK}"\nstaff_url = "{STAFF}"\n')
    folders = shlex.join(["env", f"ENDORSE_STATE={installed.state}", f"ENDORSE_RUN_DIR={sockets}", f"ENDORSE_CONFIG={config}"])
    with open(log, "ab") as out, contextlib.ExitStack() as running:
        def start(line):
            process = running.enter_context(installed.start(f"set -a; . '{sockets}/environment'; exec {line}", stdout=out))
            running.callback(process.terminate)
        try:
            installed.run(f"{folders} {installed.unit_line('endorse-prepare')}")
            start(installed.unit_line("endorse-redis"))
            wait_until("Redis", lambda: "ready to accept" in log.read_text().lower())
            installed.run(f"{folders} {installed.unit_line('endorse-redis', 'ExecStartPost')}")
            for program in installed.programs:
                start(installed.unit_line("endorse@", program=program))
            wait_until("every program", lambda: log.read_text().count('"READY"') == len(installed.programs))
            yield
        except AssertionError:
            print(log.read_text()[-3000:])
            raise


def check_without_rights(installed):
    for folder in installed.state / "sockets", installed.state:
        mode = folder.stat().st_mode
        folder.chmod(0)
        for command in "status", "mails list":
            assert "with sudo" in installed.run(f"endorsectl --state var {command}", code=os.EX_CONFIG)
        folder.chmod(mode)


def check_mail_notes(installed):
    check = f"ENDORSE_STATE=$PWD/var ENDORSE_CONFIG=$PWD/notes.conf ENDORSE_OWN_DIR=$PWD/var/own '{installed.share}/service' check"
    settings = f'smtp_url = "smtp://127.0.0.1:{installed.port}"\nmail_from = "a@office.example"\nmail_bounce_domain = "b.example"\n'
    for more in "", f'bounce_maildir = "bounces"\npublic_url = "{PAGES}"\n':
        (installed.home / "notes.conf").write_text(settings + more)
        said = installed.run(check)
        assert "staff_url" in said and ("public_url" in said) == ("nothing reads bounces" in said) == (not more), said


def check_pages(installed, proxy):
    status, page = proxy.ask(f"{PAGES}/registry/CoAIMH")
    assert status == 200 and "Our Own Name" in page and "strict-transport-security" in page.lower(), page
    for url, is_packed in (f"{PAGES}/v1/openapi.json", True), (DESK, False):
        status, page = proxy.ask(url, "--compressed")
        assert status == 200 and ("content-encoding: gzip" in page.split("\n\n")[0].lower()) == is_packed, page[:900]
    for path in ("/metrics", "/sandbox/mail"):
        assert proxy.ask(PAGES + path)[0] in (401, 403), f"{path} is open"
    token = re.search(r"^token (.*)", (installed.state / "secrets/portal-demo-massaimh.key").read_text(), re.M)[1]
    answer = proxy.ask(f"{PAGES}/v1/events", "--oauth2-bearer", token, "--header", "Content-Type: application/cloudevents+json",
                       "--data", json.dumps(registration("by-proxy", "by-proxy")))
    assert answer[0] in (200, 202), answer
    assert "Exam readers" in proxy.ask(DESK)[1] and proxy.ask(f"{DESK}/registry/CoAIMH")[0] == 404


def check_sign_in(installed, proxy, name):
    added = installed.run(f"endorsectl staff add {name}@office.example --name 'Pat Example' --role coordinator --association MassAIMH --no-email")
    link = re.search(rf"{STAFF}/\S+", added)[0]
    form = rater.read(proxy.ask(link)[1]).forms[0]
    status, page = proxy.ask(link, "--location", "--header", "Sec-Fetch-Site: same-origin", "--data", urllib.parse.urlencode(form["hidden"]))
    assert status == 200 and "Pat Example" in page and "; Secure" in page, page


def main(folder):
    installed = Installed(folder)
    check_units(installed)
    check_documents(installed)
    check_links(installed)
    check_scripts(installed)
    check_folder_settings(installed)
    check_demo(installed)
    with run_as_units(installed):
        proxy = Proxy(installed.share / "proxy", folder, free_ports(), installed.port)
        for server in (proxy.nginx, proxy.caddy):
            with server():
                check_pages(installed, proxy)
                check_sign_in(installed, proxy, server.__name__)
    for server in (proxy.nginx, proxy.caddy):
        with server():
            assert proxy.ask(f"{PAGES}/rate/secret-link")[0] == 502
        assert "secret-link" not in proxy.log.read_text(), server.__name__
    check_without_rights(installed)
    check_mail_notes(installed)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="endorse-") as temporary:
        main(pathlib.Path(temporary))
