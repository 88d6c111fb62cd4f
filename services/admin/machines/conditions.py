"""What is wrong with the group, by the IDs of common/base/wf_conditions.def.  Pure."""
from typing import Iterator

from . import rules
from .members import WHOLE, Members
from .reports import Report, Reports

LAG_TOLD = 15  # beats, which are about seconds
UNDER_WAY = "is still taking in its data"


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
        return f"{address} runs an older release"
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


FINDERS = {"copies-unconfirmed": unconfirmed, "two-machines": too_few, "chain-disordered": disorder, "copy-lags": lags}


def find(members: Members, reports: Reports) -> dict[str, list[str]]:
    """The details of each condition that holds."""
    return {name: details for name, finder in FINDERS.items() if (details := list(finder(members, reports)))}
