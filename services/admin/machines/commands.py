"""The commands of `endorsectl machines`, and two for the supervisors: agent and configure."""
import argparse
import ipaddress
from pathlib import Path

from ..command_line import Parser
from ..installation import IS_CONTAINER
from . import chain, configure, joining, loss
from .agent import Agent
from .members import Machine


def address(text: str) -> str:
    try:
        return str(ipaddress.IPv4Address(text))
    except ValueError:
        raise argparse.ArgumentTypeError(f"name a machine by its fixed IPv4 address, such as 192.0.2.2, not '{text}'") from None


def port(text: str) -> int:
    if not 0 < int(text) < 65000:
        raise ValueError(text)
    return int(text)


def main() -> None:
    parser = Parser("machines")
    if IS_CONTAINER:
        parser.exit(1, "endorsectl: A container cannot be one of three machines. Use the Debian package for that.\n")
    commands = parser.add_commands({
        "invite": joining.invite, "join": joining.join, "status": chain.status, "chain": chain.put_in_order, "loss": loss.name_loss,
        "switch": chain.switch, "leave": joining.leave, "agent": lambda here: Agent(here).run(), "configure": configure.servers})
    for name in ("invite", "join", "chain", "switch", "loss", "leave"):
        commands[name].add_argument("--yes", action="store_true")
    for name in ("invite", "join"):
        commands[name].add_argument("address", type=address)
    commands["invite"].add_argument("--replace", type=address)
    commands["join"].add_argument("--port", type=port, default=joining.USUAL_PORT)
    commands["loss"].add_argument("--audit", type=Path, action="append", default=[])
    commands["configure"].add_argument("memory_mib", type=int)
    parser.run(Machine, "Interrupted. `endorsectl machines status` says how things stand.")
