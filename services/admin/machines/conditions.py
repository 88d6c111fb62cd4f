"""What is wrong with the group, by the IDs of common/base/wf_conditions.def.  Pure."""
from typing import Iterator

from . import rules
from .members import WHOLE, Members
from .reports import Report, Reports

LAG_TOLD = 15  # beats, which are about seconds
UNDER_WAY = "is still taking in its data"
OLDER = "runs an older release"
NAMED_MOST = 3  # files


def unconfirmed(members: Members, reports: Reports) -> Iterator[str]:
    primary = rules.primary_of(reports)
    if not primary:
        yield "no machine is active"
    elif not primary.leads() and (newer := rules.newer_than(primary, reports)):
        yield f"{primary.address} has older data than {newer[0]}, so stop Endorse on {primary.address} until another is active"
    elif not primary.leads():
        yield f"no machine confirms for {primary.address}"
    elif not primary.is_active:
        yield f"the programs on {primary.address} have not started yet"


def why_not_ready(address: str, reports: Reports) -> str:
    report = reports.get(address)
    if not report:
        return f"{address} does not answer"
    for part, name in ((report.store, "Redis"), (report.sentinel, "Sentinel"), (report.is_proxy_up, "HAProxy")):
        if not part:
            return f"{name} on {address} does not answer"
    assert report.sentinel
    if unheard := sorted(set(reports) - set(report.hears)):
        return f"{address} does not hear {unheard[0]}"
    if report.sentinel.is_resting:
        return f"Sentinel on {address} rests for 30 seconds after a hang or a jump of the clock"
    if report.sentinel.others_heard < sum(bool(each.sentinel) for each in reports.values()) - 1:
        return f"Sentinel on {address} does not hear all others"
    if report.data_format < max(each.data_format for each in reports.values()):
        return f"{address} {OLDER}"
    return ""


def too_few(members: Members, reports: Reports) -> Iterator[str]:
    if len(members.addresses) < WHOLE:
        yield f"only {len(members.addresses)} of {WHOLE} machines joined so far"
    yield from filter(None, (why_not_ready(address, reports) for address in members.addresses))


def disorder(members: Members, reports: Reports) -> Iterator[str]:
    chain, stores = rules.chain_of(reports), rules.stores_of(reports)
    if not chain or len(stores) < WHOLE:
        return
    for address in sorted(set(stores) - set(chain)):
        yield f"{address} follows {stores[address].follows or 'no one'} instead of {chain[-1]}"
    for address in chain if len(chain) == WHOLE else ():
        known = reports[address].sentinel
        if known and ([known.primary, *known.candidates] != chain[:2] or not set(known.others) < set(chain)):
            yield f"Sentinel on {address} does not know the present order"


def lag_of(report: Report, reports: Reports) -> str:
    store, address, primary = report.store, report.address, rules.primary_of(reports)
    if report.problem:
        return f"{address}: {report.problem.rstrip('.')}"
    if not store or not primary or not primary.store or address == primary.address:
        return ""
    if rules.takes_in_data(address, reports):
        return f"{address} {UNDER_WAY}"
    for part, beat in (("data", store.beat), ("files", report.files.beat)):
        if primary.store.beat - beat > LAG_TOLD:
            return f"{address} is about {primary.store.beat - beat} seconds behind with its {part}"
    if not store.is_receiving:
        return f"{address} receives no data"
    if len(primary.members.addresses) == WHOLE and store.follows == primary.address and not store.is_electable:
        return f"{address} is not ready to take over yet"
    return ""


def lags(members: Members, reports: Reports) -> Iterator[str]:
    if rules.primary_of(reports):
        yield from filter(None, (lag_of(reports[address], reports) for address in sorted(reports)))


def unmovable(members: Members, reports: Reports) -> list[str]:
    """Why machines cannot take new places yet.  Redis refuses while it loads, and a whole copy would begin again."""
    stores = rules.stores_of(reports)
    return [f"{address} {UNDER_WAY if address in stores else 'does not answer'}" for address in sorted(members.addresses)
            if address not in stores or rules.takes_in_data(address, reports)]


def against_order(members: Members, reports: Reports) -> list[str]:
    """Why the chain must stay as it is for now."""
    if reasons := unmovable(members, reports):
        return reasons
    order = rules.wanted_order(reports)
    if len(order) < WHOLE or not reports[order[0]].leads():
        return ["no machine is ready to be the second"]
    for address in order:
        known = reports[address].sentinel
        if not known or known.primary != order[0] or known.has_doubts:
            reasons.append(f"Sentinel on {address} is not sure of the active machine yet")
        reasons += [f"{address} does not hear {other}" for other in order if other not in reports[address].hears]
    stores = rules.stores_of(reports)
    if not stores[order[2]].is_receiving and stores[order[2]].beat > stores[order[1]].beat:
        reasons.append(f"{order[2]} has newer data than {order[1]}")
    return reasons


def order_due(me: Report, reports: Reports) -> list[str]:
    """The order that this machine is to bring about now, or []."""
    order = rules.wanted_order(reports)
    return order if order[:1] == [me.address] and any(disorder(me.members, reports)) and not against_order(me.members, reports) else []


def against_switch(members: Members, reports: Reports) -> list[str]:
    """Why the second must not take over now.  What is wrong with the active machine alone is rather a reason for it."""
    if reasons := ([reason for reason in too_few(members, reports) if not reason.endswith(OLDER)]
                   or list(disorder(members, reports)) or against_order(members, reports)):
        return reasons
    first, second, third = (reports[address] for address in rules.wanted_order(reports))
    if second.data_format < first.data_format:
        reasons.append(f"{second.address} {OLDER}")
    if first.is_active:  # otherwise it may offer no files, and changes none
        reasons += lags(members, reports)
    elif third.store and not third.store.is_receiving:
        reasons.append(f"{third.address} receives no data")
    return reasons


def failing(members: Members, reports: Reports) -> Iterator[str]:
    primary = rules.primary_of(reports)
    if primary and primary.failing:
        yield f"on {primary.address}, these do not start: {', '.join(primary.failing)}"
    elif primary and primary.leads() and not primary.is_active and primary.problem:
        yield f"on {primary.address}, no program starts: {primary.problem.rstrip('.')}"


def spared(members: Members, reports: Reports) -> Iterator[str]:
    for source in rules.chain_of(reports)[:1]:
        if names := sorted({name for report in reports.values() if report.files.source == source for name in report.spared}):
            yield f"damaged or missing on {source}: {', '.join(names[:NAMED_MOST])}{', and more' if names[NAMED_MOST:] else ''}"


def role_of(report: Report | None) -> str:
    if not report or not report.store:
        return "no answer"
    if report.store.follows:
        return f"follows {report.store.follows}"
    if not report.leads():
        return "waits for a second"
    return "active" if report.is_serving else "starts its programs"


def roster(members: Members, reports: Reports) -> list[dict[str, str]]:
    """Each machine, in the order of the chain."""
    return [{"address": address, "role": role_of(reports.get(address)), "release": address in reports and reports[address].release or "unknown"}
            for address in dict.fromkeys(rules.chain_of(reports) + members.addresses)]


FINDERS = {"copies-unconfirmed": unconfirmed, "program-cannot-start": failing, "active-damaged": spared,
           "two-machines": too_few, "chain-disordered": disorder, "copy-lags": lags}


def find(members: Members, reports: Reports) -> dict[str, list[str]]:
    """The details of each condition that holds."""
    return {name: details for name, finder in FINDERS.items() if (details := list(finder(members, reports)))}


def of_backups(reports: Reports) -> dict[str, list[str]]:
    """Of those that stand by, where no audit runs to tell it."""
    found: dict[str, list[str]] = {}
    for address, report in sorted(reports.items()):
        for name in () if report.is_active else report.backups:
            found.setdefault(name, []).append(f"{address}: {report.backups[name]}")
    return found
