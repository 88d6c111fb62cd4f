"""nginx and Caddy with the shipped configurations, changed only in ports, certificate, and folders."""
import contextlib
import pathlib
import re
import subprocess

from system import wait_until

NAMES = ("endorse.example.org", "desk.example.org", "staff.example.org")


class Proxy:
    def __init__(self, shipped, folder, port, endorse_port):
        self.shipped, self.folder, self.port, self.endorse_port = shipped, pathlib.Path(folder), port, endorse_port
        self.log = self.folder / "log"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=trial",
                        "-addext", "subjectAltName=" + ",".join(f"DNS:{name}" for name in NAMES), "-keyout", "privkey.pem",
                        "-out", "fullchain.pem"], cwd=folder, check=True, capture_output=True)

    def read(self, name):
        return re.sub(r":808(\d)", lambda found: f":{self.endorse_port + int(found[1])}", (self.shipped / name).read_text())

    def nginx(self):
        site = re.sub(r"listen \[::\].*", "", self.read("nginx.conf")).replace("/etc/ssl/endorse", str(self.folder))
        site = site.replace("listen 443", f"listen 127.0.0.1:{self.port}").replace("listen 80", f"listen 127.0.0.1:{self.port + 1}")
        folders = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (self.folder / "nginx.conf").write_text(f"daemon off; master_process off; pid pid; events {{}} http {{ access_log log; {folders}\n{site} }}")
        return self.running("/usr/sbin/nginx", "-p", self.folder, "-e", "stderr", "-c", "nginx.conf")

    def caddy(self):
        text = self.read("Caddyfile").replace("\n{\n", f"\n{{\nadmin off\nauto_https off\nhttps_port {self.port}\n", 1)
        text = text.replace(".example.org {", f".example.org:{self.port} {{")
        (self.folder / "Caddyfile").write_text(text.replace("(endorse) {", "(endorse) {\nbind 127.0.0.1\ntls fullchain.pem privkey.pem"))
        return self.running("/usr/bin/caddy", "run")

    @contextlib.contextmanager
    def running(self, *command):
        with open(self.log, "wb") as log, subprocess.Popen(command, cwd=self.folder, env={"HOME": self.folder}, stderr=log) as process:
            try:
                wait_until("the proxy", lambda: process.poll() is not None or self.ask(f"https://{NAMES[0]}/livez")[0])
                assert process.poll() is None, self.log.read_text()
                yield
            finally:
                process.terminate()

    def ask(self, url, *options):
        """The status, and the whole answer.  Every name leads to the proxy, and cookies are kept as a browser keeps them."""
        done = subprocess.run(["curl", "--silent", "--include", "--noproxy", "*", "--connect-to", f"::127.0.0.1:{self.port}",
                               "--cacert", "fullchain.pem", "--cookie", "cookies", "--cookie-jar", "cookies",
                               "--write-out", "%{http_code}", *options, url], cwd=self.folder, capture_output=True, text=True, check=False)
        return int(done.stdout[-3:]), done.stdout[:-3]
