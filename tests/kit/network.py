"""A small network that only one test sees: a switch, and hosts that are network namespaces plugged into it.

Every failure is silence, as on a real network: nobody gets a reset or an error for a packet that is lost."""
import contextlib
import os
import signal
import subprocess
import sys

from system import wait_until

PREFIX = "192.0.2."  # reserved for documentation (RFC 5737)
OWN_ADDRESS = PREFIX + "1"  # of the test itself
NOWHERE = 254  # a router that does not exist
NOWHERE_TABLE = 100
INSIDE = "ENDORSE_TEST_LEFT_NETWORK"


def enter():
    """Call this first.  Starts the script again in namespaces of its own: the real network is out of reach, and the
    kernel ends every process when the script ends."""
    here = namespace_of("self")
    if os.environ.get(INSIDE, here) == here:
        os.environ[INSIDE] = here
        # The shell stays as process 1, which has to collect the orphans.
        os.execvp("unshare", ["unshare", "--net", "--pid", "--mount-proc", "--kill-child",
                              "bash", "-c", '"$@"; exit', "init", sys.executable, *sys.argv])
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        del os.environ[name]
    ip("link set dev lo up", f"link add name switch address {hardware_address(1)} type bridge",
       f"address add {OWN_ADDRESS}/24 dev switch", "link set dev switch up")


def ip(*commands, prefix=()):
    assert INSIDE in os.environ, "call network.enter() first"
    subprocess.run([*prefix, "ip", "-batch", "-"], input="\n".join(commands) + "\n", text=True, check=True)


def hardware_address(number):
    return f"02:00:00:00:00:{number:02x}"


def namespace_of(pid):
    """None for a process that has ended."""
    try:
        return os.readlink(f"/proc/{pid}/ns/net")
    except OSError:
        return None


class Host:
    """Begins unplugged.  `prefix` + a command runs the command on it."""

    def __init__(self, number):
        self.address, self.cable = f"{PREFIX}{number}", f"cable{number}"
        self.holder = subprocess.Popen(["unshare", "--net", "sleep", "infinity"])
        wait_until("a new namespace", lambda: namespace_of(self.holder.pid) != namespace_of("self"))
        self.namespace = namespace_of(self.holder.pid)
        assert self.namespace, "unshare failed"
        self.prefix = ["nsenter", f"--net=/proc/{self.holder.pid}/ns/net"]
        self.rules = []
        ip(f"link add name {self.cable} type veth peer name eth0 address {hardware_address(number)} netns {self.holder.pid}",
           f"link set dev {self.cable} up")
        ip("link set dev lo up", f"address add {self.address}/24 dev eth0", "link set dev eth0 up",
           f"neighbor add {PREFIX}{NOWHERE} lladdr {hardware_address(NOWHERE)} dev eth0",
           f"route add default via {PREFIX}{NOWHERE} table {NOWHERE_TABLE}", prefix=self.prefix)

    def plug_in(self):
        ip(f"link set dev {self.cable} master switch")

    def unplug(self):
        ip(f"link set dev {self.cable} nomaster")

    def lose_packets_to(self, other, port=None):
        """All of them, or those from and to one TCP port."""
        matches = [f"ipproto tcp {end} {port}" for end in ("sport", "dport")] if port else [""]
        rules = [f"to {other.address} {match} table {NOWHERE_TABLE}" for match in matches]
        ip(*(f"rule add {rule}" for rule in rules), prefix=self.prefix)
        self.rules += rules

    def lose_no_packets(self):
        ip(*(f"rule delete {rule}" for rule in self.rules), prefix=self.prefix)
        self.rules = []

    def processes(self):
        return {int(pid) for pid in os.listdir("/proc") if pid.isdigit() and namespace_of(pid) == self.namespace}

    def signal_all(self, number):
        """Looks again until there is nobody new, because a process may fork meanwhile."""
        reached = set()
        while new := self.processes() - reached:
            for pid in new:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, number)
            reached |= new

    def destroy(self):
        """No process sees another one die, and no connection says goodbye."""
        self.unplug()
        self.signal_all(signal.SIGSTOP)
        ip(f"link delete dev {self.cable}")
        self.signal_all(signal.SIGKILL)
        self.holder.wait()
        wait_until(f"the end of all processes of {self.address}", lambda: not self.processes())
