#!/usr/bin/python3 -B
"""The commands of `endorsectl machines`, and two for the supervisors: agent and configure.  SPEC.md."""
import argparse
import ipaddress
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parent.parent / "backup"))
import chain  # noqa: E402
import command_line  # noqa: E402
import configure  # noqa: E402
import joining  # noqa: E402
import loss  # noqa: E402
from agent import Agent  # noqa: E402
from members import Machine  # noqa: E402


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
    parser = command_line.Parser("machines")
    commands = parser.add_commands({
        "invite": joining.invite, "join": joining.join, "status": chain.status, "chain": chain.put_in_order, "loss": loss.name_loss,
        "leave": joining.leave, "agent": lambda here: Agent(here).run(), "configure": configure.servers})
    for name in ("invite", "join", "chain", "loss", "leave"):
        commands[name].add_argument("--yes", action="store_true")
    for name in ("invite", "join"):
        commands[name].add_argument("address", type=address)
    commands["invite"].add_argument("--replace", type=address)
    commands["join"].add_argument("--port", type=port, default=joining.USUAL_PORT)
    commands["loss"].add_argument("--audit", type=Path, action="append", default=[])
    commands["configure"].add_argument("memory_mib", type=int)
    parser.run(Machine, "Interrupted. `endorsectl machines status` says how things stand.")


if __name__ == "__main__":
    main()
