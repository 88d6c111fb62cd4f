#!/usr/bin/python3
"""Mistakes in a container's environment stop its start, and name their fix.  image_test.py tries the real image."""
import os
import subprocess
import tempfile

from system import PATIENCE, ROOT, free_ports

CASES = [({"SMTP_ULR": "hidden"}, "no setting ENDORSE_SMTP_ULR"),
         ({"smtp_url": "hidden"}, "no setting ENDORSE_smtp_url"),
         ({"SMTP_PASS": "hidden"}, "secrets are ENDORSE_SMTP_PASSWORD, ENDORSE_SMTP_CLIENT_SECRET"),
         ({"BACKUP_DIR": "copied"}, "no data, but there are backups"),
         ({"BACKUP_DIR": "/nowhere/backups"}, "lost with the container"),
         ({"BACKUP_DIR": "/dev/shm/backups"}, "lost with the container"),
         ({"PORT": "80"}, "use ENDORSE_HTTP_PORT"),
         ({"STATE_DIR": "/hidden"}, "remove ENDORSE_STATE_DIR"),
         ({"SMTP_PASSWORD": "hidden", "SMTP_PASSWORD_FILE": "/dev/null"}, "not both"),
         ({"SMTP_URL": "smtp://127.0.0.1:9", "MAIL_FROM": "a@example.org", "SMTP_USER": "a"}, "is ENDORSE_SMTP_PASSWORD"),
         ({"SMTP_PASSWORD_FILE": "/nowhere"}, "mount that file"),
         ({"SMTP_PASSWORD": "hidden\nhidden", "SERVICE_HOST": "192.0.2.1"}, "must be one line")]


def main():
    usual = {name: value for name, value in os.environ.items() if not name.startswith("ENDORSE_") or name.startswith("ENDORSE_BUIL")}
    for given, expected in CASES:
        with tempfile.TemporaryDirectory() as state:
            os.mkdir(f"{state}/copied")
            os.mknod(f"{state}/copied/backup.age")
            # If the mistake is overlooked, the wrong rate still ends the start.
            settings = given | {"CONTAINER": "yes", "STATE": state, "HTTP_PORT": str(free_ports()), "PORTAL_RATE": "0"}
            done = subprocess.run([f"{ROOT}/deploy/run"], env=usual | {f"ENDORSE_{name}": value for name, value in settings.items()},
                                  cwd=state, capture_output=True, text=True, timeout=PATIENCE, check=False)
            assert done.returncode == 78 and expected in done.stdout and "hidden" not in done.stdout, (given, done)
    print("a container refuses mistyped settings and unusable secrets")


if __name__ == "__main__":
    main()
