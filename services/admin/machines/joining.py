"""The commands `invite`, `join`, and `leave`."""
import secrets
import shutil
import socket
import urllib.parse
from pathlib import Path

from ..backup import archive, restore
from ..command_line import Result, note, read_line
from ..disk import put
from ..installation import Refused
from . import chain, conditions, configure, invitation, rules, supervisor, terminal
from .channel import Peer, closed_ports, gather
from .duty import Copier
from .files import Files
from .members import WHOLE, Machine, Members, Port
from .store import Store

USUAL_PORT = 8080
START_BY_HAND = "Now start Endorse on this machine, as you did before."


def address_towards(other: str) -> str:
    """Sends nothing: it only asks for the route."""
    with socket.socket(type=socket.SOCK_DGRAM) as probe:
        try:
            probe.connect((other, USUAL_PORT))
        except OSError:
            raise Refused(f"This machine has no route to {other}. Check the address.") from None
        own: str = probe.getsockname()[0]
    if own == other or own.startswith("127."):
        raise Refused(f"{other} is this machine. Name the other one.")
    return own


def ports_of(port: int) -> str:
    return f"ports {port + min(Port)} to {port + max(Port)}"


def refuse_taken_ports(address: str, port: int) -> None:
    inner = configure.inner_ports(Members(port, [])).values()
    for place in [(address, port + each) for each in Port] + [("127.0.0.1", each) for each in inner]:
        try:
            socket.create_server(place).close()
        except OSError:
            raise Refused(f"Another program uses port {place[1]}. Endorse needs {ports_of(port)} and {min(inner)} to {max(inner)}.") from None


def keep_identity(here: Machine, address: str, certificates: dict[str, str]) -> None:
    here.folder.mkdir(mode=0o711, exist_ok=True)
    put(here.folder / "address", f"{address}\n", 0o644)
    for name in configure.CERTIFICATES:
        put(here.folder / f"{name}.pem", certificates[name])


def begins_confirming(members: Members) -> bool:
    return len(members.addresses) == WHOLE and not members.must_confirm


# ---- invite ----

def first_port(here: Machine) -> int:
    if not here.exists() or not here.is_running():
        raise Refused(f"Endorse is not running in {here.state}. Start it first, or name its folder with --state.")
    return urllib.parse.urlsplit(here.described()["http"]).port or USUAL_PORT


def found_group(here: Machine, address: str, port: int) -> None:
    """The list of members comes last, since it is what makes a machine one of a group."""
    Store(here).forget_group()
    keep_identity(here, address, {name: configure.make_certificate(name) for name in configure.CERTIFICATES})
    for user in ("replica", "sentinel"):
        put(here.state / f"secrets/{user}.secrets", f"redis-password {secrets.token_hex(32)}\n")
    configure.first_roles(here, port, address, "")
    supervisor.stop_all(here)
    here.keep_members(Members(port, [address]))
    if supervisor.start_all(here):
        chain.wait_until_over(here, "copies-unconfirmed")
    else:
        note(START_BY_HAND)


def invite(here: Machine, address: str, replace: str | None, yes: bool) -> Result:
    here.refuse_rehearsal()
    own = address_towards(address)
    plan = [f"Let {address} fetch all data, secrets, and settings, if it shows a code within {invitation.MINUTES} minutes."]
    if here.is_member():
        members, reports, own = here.members(), gather(here), here.address()
        if (active := rules.chain_of(reports)[:1]) != [own]:
            raise Refused(f"Run this on the active machine, {active[0]}." if active else "No machine is active. See `endorsectl machines status`.")
    else:
        members, reports = Members(first_port(here), [own]), {}
        if here.config != here.usual_config:
            raise Refused(f"Other machines get only {here.usual_config}. Put your settings there, and start without --config.")
        refuse_taken_ports(own, members.port)
        plan.append(f"Restart Endorse here, and listen for other machines on {own}, {ports_of(members.port)}.")
    if begins_confirming(invitation.with_newcomer(members, reports, address, replace)):
        plan.append(f"Restart the programs here once, when {address} has the data. From then on, each receipt waits for a second machine.")
    supervisor.step(here, "check-shared")
    terminal.agree(plan + ([f"Give up {replace} when {address} joins."] if replace else []), yes)
    if not here.is_member():
        found_group(here, own, members.port)
    code = invitation.make(here, address, replace)
    port = "" if members.port == USUAL_PORT else f" --port {members.port}"
    return Result(f"On {address}, run:\n  endorsectl machines join {own}{port}\nIt asks for this code, which works once:\n  {code}",
                  {"code": code, "address": own, "port": members.port})


# ---- join ----

class ShownCopier(Copier):
    copied = shown = 0

    def fetch(self, name: str, start: int, end: int) -> bytes:
        self.copied += end - start
        if self.copied - self.shown > 200e6:
            self.shown = self.copied
            note(f"  {self.copied / 1e6:.0f} MB")
        return super().fetch(name, start, end)


def set_aside(here: Machine, aside: Path) -> None:
    """This machine's own backup key goes too: the backups of the group do not open with it."""
    (aside / "state").mkdir(parents=True)
    restore.copy_settings(here, aside)
    if (here.own / archive.KEY).exists():
        shutil.move(here.own / archive.KEY, aside / "own")
    restore.move_state(here, aside / "state")


def copy_files(here: Machine, peer: Peer) -> None:
    copier = ShownCopier(Files(here), peer)
    copier.mirror.before = copier.files.listing()  # these are set aside already

    def attempt() -> list[str]:
        try:
            copier.copy(lambda names: names)  # no store runs yet
        except Refused as error:
            return [str(error).rstrip(".")]
        return []
    terminal.wait(attempt, 600)


def settle_in(here: Machine, own: str) -> None:
    terminal.wait(lambda: list(filter(None, [conditions.why_not_ready(own, gather(here))])))
    chain.wait_until_over(here, "copies-unconfirmed", "copy-lags")
    if len(gather(here)) == WHOLE:
        chain.wait_for_order(here)  # the Sentinels may remember a machine that was replaced


def join(here: Machine, address: str, port: int, yes: bool) -> Result:
    here.refuse_rehearsal()
    own = address_towards(address)
    here.state.mkdir(mode=0o711, parents=True, exist_ok=True)
    restore.refuse_other_folder(here)
    if here.is_member() and here.is_running():
        raise Refused("This machine is one of a group already. To set it up anew, stop Endorse here first.")
    if here.is_running() and any(here.state.glob("secrets/portal-*.key")):
        raise Refused("This machine has portals of its own. If it is the one with your data, run `endorsectl machines invite` here instead. "
                      "To give up its data, stop Endorse here first.")
    refuse_taken_ports(own, port)
    terminal.wait(lambda: [f"cannot reach {place}" for place in closed_ports([address], port)], 8,
                  f"Run `endorsectl machines invite {own}` there first, and open TCP {ports_of(port)} between the machines.")
    aside = here.aside()
    terminal.agree([f"Stop Endorse here, and move its present data and settings to {aside}.",
                    f"Take data, secrets, and settings from {address}, and stand by for it.",
                    f"Listen for the other machines on {own}, {ports_of(port)}."], yes)
    pin, secret = invitation.split(read_line(f"The code that {address} printed: "))
    welcome = Peer.pinned(address, port, own, pin).ask("join", secret=secret, data_format=here.data_format())
    note("Both machines have proved the code. Copying secrets, settings, and the audit copy.")
    members = Members(**welcome["members"])
    if begins_confirming(members):
        note(f"When this machine has the data, the programs on {address} restart once.")
    supervisor.stop_all(here)
    with here.kept_stopped():
        set_aside(here, aside)
        keep_identity(here, own, welcome["certificates"])
        # Before the secrets: a machine that has them must never start alone.  Without its roles, it does not start at all.
        here.keep_members(members)
        copy_files(here, Peer.of(here, address, 60))
        configure.first_roles(here, port, address, welcome["follows"])
    if not supervisor.start_all(here):
        return Result(START_BY_HAND, {"address": own})
    note("Starting Endorse here, and copying the data.")
    try:
        settle_in(here, own)
    except Refused as error:
        raise Refused(f"{error}\nThis machine has joined and goes on by itself, so do not join again.") from None
    return chain.status(here)


# ---- leave ----

def go_on_alone(here: Machine) -> str:
    """Of a stopped machine.  Without the certificates, the others can never reach it again."""
    (here.folder / "members.json").unlink()
    shutil.rmtree(here.folder)
    for name in ("redis.conf", "sentinel.conf", "dump.rdb"):
        (here.state / "redis" / name).unlink(missing_ok=True)
    if not supervisor.start_all(here):
        return START_BY_HAND
    return "This machine now runs alone. To add others, run: endorsectl machines invite ADDRESS"


def alone_plan(here: Machine) -> list[str]:
    others = " and ".join(address for address in here.members().addresses if address != here.address())
    return ["Restart Endorse here as a single machine. Receipts are then on one disk only.",
            *([f"Give up {others}. Never let both run again as they are: they would work as a second Endorse."] if others else [])]


def leave(here: Machine, yes: bool) -> Result:
    chain.refuse_outsider(here)
    reports = gather(here)
    if not configure.was_primary(here):
        raise Refused("Only the active machine can go on alone without a loss. If it is gone, run: endorsectl machines loss")
    if running := sorted(set(reports) - {here.address()}):
        raise Refused(f"First stop Endorse for good on {' and '.join(running)}: systemctl disable --now endorse")
    if here.members().must_confirm:
        note("If the others worked on while this machine was away, use `endorsectl machines loss` instead.")
    terminal.agree(alone_plan(here), yes)
    supervisor.stop_all(here)
    return Result(go_on_alone(here), {"alone": True})
