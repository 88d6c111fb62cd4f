"""The commands `status` and `chain`."""
import contextlib

from ..command_line import Result
from ..installation import Refused
from . import conditions, rules, terminal
from .channel import Peer, gather
from .members import WHOLE, Machine, Members
from .reports import Report, Reports


def role_of(report: Report | None) -> str:
    if not report or not report.store:
        return "no answer"
    if report.store.follows:
        return f"follows {report.store.follows}"
    if not report.leads():
        return "waits for a second"
    return "active" if report.is_serving else "starts its programs"


def starting(reports: Reports) -> list[str]:
    return [f"the programs on {address} do not all answer yet" for address, report in reports.items() if report.is_active and not report.is_serving]


def blocked_ports(here: Machine, reports: Reports) -> list[str]:
    """Some ways are used only after a switch, which is too late to learn of a firewall."""
    blocked = []
    for address in reports:
        with contextlib.suppress(Refused):
            if closed := Peer.of(here, address, 20).ask("closed-ports"):
                blocked.append(f"{address} cannot reach {', '.join(closed)}")
    return blocked


def advice(members: Members, reports: Reports, found: dict[str, list[str]]) -> str:
    silent = [address for address in members.addresses if address not in reports]
    if waiting := starting(reports):
        return f"{waiting[0].capitalize()}. If this lasts, run `endorsectl status` there."
    if not found:
        return "All is well: any one machine can be lost."
    if len(members.addresses) < WHOLE:
        return "A loss is not survived yet. On the active machine, run: endorsectl machines invite ADDRESS"
    if len(silent) > 1:
        return "Start another machine, and work resumes by itself. If both are gone for good, run: endorsectl machines loss"
    if silent:
        return (f"Start {silent[0]} if it is off. Once it is up, run: endorsectl machines chain\n"
                f"If it is gone for good, run on the active machine: endorsectl machines invite NEW-ADDRESS --replace {silent[0]}")
    if "chain-disordered" in found:
        return "To put the chain in order, run: endorsectl machines chain"
    return "If this lasts, check the firewall, and the log on that machine: journalctl -u 'endorse*'"


def refuse_outsider(here: Machine) -> None:
    if here.address() not in here.members().addresses:
        raise Refused("Another machine has replaced this one. It still holds data and secrets, so wipe it, or have it invited again.")


def status(here: Machine) -> Result:
    if not here.is_member():
        return Result("This machine runs alone. To add another, run: endorsectl machines invite ADDRESS",
                      {"active": None, "chain": [], "protected": False, "conditions": [], "machines": []})
    refuse_outsider(here)
    members, reports = here.members(), gather(here)
    found, chain = conditions.find(members, reports), rules.chain_of(reports)
    if blocked := blocked_ports(here, reports):
        found.setdefault("two-machines", []).extend(blocked)
    roles = {address: role_of(reports.get(address)) for address in chain + members.addresses}
    active = next((address for address, role in roles.items() if role == "active"), None)
    lines = [f"{address:17}{role:25}{'(this machine)' if address == here.address() else ''}".rstrip() for address, role in roles.items()]
    lines += ["", *(f"{detail[0].upper()}{detail[1:].rstrip('.')}." for details in found.values() for detail in details),
              advice(members, reports, found)]
    return Result("\n".join(lines), {
        "active": active, "chain": chain, "protected": bool(active) and not found,
        "machines": [{"address": each, "role": roles[each]} for each in roles],
        "conditions": [{"id": name, "detail": "; ".join(details)} for name, details in found.items()]}, is_good=bool(active))


def wait_until_over(here: Machine, *names: str) -> None:
    def missing() -> list[str]:
        reports = gather(here)
        found = conditions.find(here.members(), reports)
        return [detail for name in names for detail in found.get(name, [])] + starting(reports)
    terminal.wait(missing)


def arrange(here: Machine, order: list[str]) -> None:
    """The second confirms throughout, so receipts go on."""
    def out_of_place() -> list[str]:
        return [] if rules.chain_of(gather(here)) == order else [f"{order[2]} does not follow {order[1]} yet"]

    Peer.of(here, order[2], 20).ask("follow", address=order[1])
    # A Sentinel that knows the third as a replica would put it back behind the primary.  It learns that from the primary,
    # which lists the connection of a machine that lost power for another minute.
    Peer.of(here, order[0], 20).ask("drop-replica", address=order[2])
    for address in order:
        Peer.of(here, address, 20).ask("forget-order")
    terminal.wait(out_of_place)
    wait_until_over(here, *conditions.FINDERS)


def wanted_order(here: Machine) -> list[str]:
    """The second is one that confirms now, and of two such the one that has run longer."""
    wait_until_over(here, "copies-unconfirmed")
    reports = gather(here)
    first, stores = rules.chain_of(reports)[:1], rules.stores_of(reports)
    second = [address for primary in first for address in rules.followers_of(primary, reports) if stores[address].is_receiving][:1]
    if not second:
        raise Refused("No machine follows the active one yet. See `endorsectl machines status`.")
    return list(dict.fromkeys(first + second + here.members().addresses))


def put_in_order(here: Machine, yes: bool) -> Result:
    members = here.members()
    refuse_outsider(here)
    if len(members.addresses) < WHOLE:
        raise Refused("A chain takes three machines. On the active one, run: endorsectl machines invite ADDRESS")
    terminal.wait(lambda: conditions.unmovable(members, gather(here)), 30)
    order = wanted_order(here)
    if "chain-disordered" in conditions.find(members, gather(here)):
        terminal.agree([f"Keep {order[0]} active and {order[1]} behind it. Work goes on.", f"Put {order[2]} behind {order[1]}.",
                        "Have each machine learn this order. For a few seconds, no machine can take over."], yes)
        terminal.wait(lambda: [f"Sentinel on {address} does not know the active machine yet" for address, report in gather(here).items()
                               if not report.sentinel or report.sentinel.primary != order[0]])
        terminal.wait(lambda: conditions.unmovable(members, gather(here)), 30)  # the question may have taken long
        arrange(here, order)
    return status(here)
