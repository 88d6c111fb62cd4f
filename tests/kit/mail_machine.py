"""A pretended machine on which Debian's Postfix and Dovecot are installed.  It needs root.

deploy/test --all only unpacks their packages.  Here they are laid over /usr and /etc, in namespaces that only this test sees,
so commands and paths are the real ones, no network is in reach, and nothing is left when the test ends."""
import os
import subprocess

import network
from system import BUILD, skip

PACKAGES = os.path.join(BUILD, "tools", "mail")


def shell(script, *arguments):
    subprocess.run(["bash", "-euc", script, "shell", *arguments], check=True)


def enter():
    """Call this first: it starts the script again."""
    if os.geteuid() != 0 or not os.path.isdir(PACKAGES):
        skip("it needs root, and deploy/test --all fetches Postfix and Dovecot")
    network.enter()
    os.umask(0o022)
    os.environ["PATH"] += ":/usr/sbin"
    shell("""
        mount -t tmpfs -o mode=755 tmpfs /var/spool
        for name in usr etc; do
            mkdir /var/spool/$name.{upper,work}
            mount -t overlay -o "lowerdir=$1/$name:/$name,upperdir=/var/spool/$name.upper,workdir=/var/spool/$name.work" overlay /$name
        done
        rm -f /etc/hosts /etc/postfix/*.cf  # a symbolic link could lead out of the overlay
        echo "127.0.0.1 localhost $HOSTNAME" >/etc/hosts
        for name in postdrop endorse; do groupadd --force --system $name; done
        for name in postfix dovecot dovenull mailbox-owner; do
            getent passwd $name >/dev/null || useradd --system --no-log-init --user-group $name
        done
    """, PACKAGES)
