"""The commands `status`, `chain`, and `switch`."""
import contextlib

from ..command_line import Result, note
from ..installation import Refused
from . import conditions, rules, terminal
from .channel import Declined, Peer, gather
from .members import WHOLE, Machine, Members
from .reports import Reports


def starting(reports: Reports) -> list[str]:
    return [f"the programs on {address} do not all answer yet" for address, report in reports.items() if report.is_active and not report.is_serving]


def blocked_ports(here: Machine, reports: Reports) -> list[str]:
    """Some ways are used only after a switch, which is too late to learn of a firewall.  Redis and Sentinel log each try as
    a failed TLS connection."""
    blocked = []
    for address in reports:
        with contextlib.suppress(Refused):
            if closed := Peer.of(here, address, 20).ask("closed-ports"):
                blocked.append(f"{address} cannot reach {', '.join(closed)}")
    return blocked


def advice(members: Members, reports: Reports, found: dict[str, list[str]]) -> str:
    silent = [address for address in members.addresses if address not in reports]
    if "active-damaged" in found:
        return f"On {rules.chain_of(reports)[0]}, run: endorsectl repair"
    if "program-cannot-start" in found:
        return ("The log there says why: journalctl -u 'endorse*'. Fix that, then run there: systemctl restart endorse-machine\n"
                "If the cause is that machine itself, run: endorsectl machines switch")
    if waiting := starting(reports):
        return f"{waiting[0].capitalize()}. If this lasts, run `endorsectl status` there."
    if not found:
        return "All is well: any one machine can be lost."
    if len(members.addresses) < WHOLE:
        return "A loss is not survived yet. On the active machine, run: endorsectl machines invite ADDRESS"
    if len(silent) > 1:
        return "Start another machine, and work resumes by itself. If both are gone for good, run: endorsectl machines loss"
    if silent:
        return (f"Start {silent[0]} if it is off. It takes its place in the chain by itself.\n"
                f"If it is gone for good, run on the active machine: endorsectl machines invite NEW-ADDRESS --replace {silent[0]}")
    if "chain-disordered" in found:
        return "The chain puts itself in order once that is safe. If this lasts, run: endorsectl machines chain"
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
    roster = conditions.roster(members, reports)
    active = next((row["address"] for row in roster if row["role"] == "active"), None)
    lines = [f"{row['address']:17}{row['role']:25}release {row['release']:10}{'(this machine)' if row['address'] == here.address() else ''}".rstrip()
             for row in roster]
    lines += ["", *(f"{detail[0].upper()}{detail[1:].rstrip('.')}." for details in found.values() for detail in details),
              advice(members, reports, found)]
    return Result("\n".join(lines), {
        "active": active, "chain": chain, "protected": bool(active) and not found, "machines": roster,
        "conditions": [{"id": name, "detail": "; ".join(details)} for name, details in found.items()]}, is_good=bool(active))


def wait_until_over(here: Machine, *names: str) -> None:
    def missing() -> list[str]:
        reports = gather(here)
        found = conditions.find(here.members(), reports)
        return [detail for name in names for detail in found.get(name, [])] + starting(reports)
    terminal.wait(missing)


def wait_for_order(here: Machine) -> None:
    """The active machine's agent brings it about."""
    terminal.wait(lambda: conditions.against_order(here.members(), gather(here)))
    wait_until_over(here, "copies-unconfirmed", "two-machines", "chain-disordered", "copy-lags")


def put_in_order(here: Machine, yes: bool) -> Result:
    """It asks nothing, and takes `yes` because its help offers that."""
    members = here.members()
    refuse_outsider(here)
    if len(members.addresses) < WHOLE:
        raise Refused("A chain takes three machines. On the active one, run: endorsectl machines invite ADDRESS")
    terminal.wait(lambda: conditions.unmovable(members, gather(here)), 30)
    if any(conditions.disorder(members, reports := gather(here))) or any(conditions.unconfirmed(members, reports)):
        wait_for_order(here)
    return status(here)


def switch(here: Machine, yes: bool) -> Result:
    members, reports = here.members(), gather(here)
    refuse_outsider(here)
    if reasons := conditions.against_switch(members, reports) or blocked_ports(here, reports):
        raise Refused(f"A switch is not safe now: {'; '.join(reasons)}. Nothing was changed. See `endorsectl machines status`.")
    first, second, third = rules.chain_of(reports)
    terminal.agree([f"Stop the programs on {first}, and wait until {second} has all data and files.",
                    f"Make {second} active. Work pauses for up to 20 seconds, and nothing is lost.", f"Put {first} behind {third}."], yes)
    try:
        Peer.of(here, first, 200).ask("switch", successor=second)
    except Declined as error:
        raise Refused(f"The switch was called off: {str(error).rstrip('.')}. See `endorsectl machines status`.") from None
    note(f"{second} takes over. The rest goes on by itself, even if you stop waiting.")
    wait_for_order(here)
    return status(here)
