"""What a machine does about what it hears.  Pure: no clock, file, or socket.

Redis's own offsets do not tell which copy is newer after a restart, so the machines compare beats. A replica that may
lack data withdraws from Sentinel's elections. A primary that starts lets no replica copy it until another machine has
answered, and none has a later beat."""
from typing import NamedTuple

from .reports import FilesState, Report, Reports, StoreState

FOLLOW_AFTER = 10  # seconds without confirmation until the third follows the primary
WAIT_FOR_PRIMARY = 60  # seconds after a start in which the primary may still be booting
FAILING_AFTER = 4  # looks at a program that find it stopped or started anew


def stores_of(reports: Reports) -> dict[str, StoreState]:
    return {address: report.store for address, report in reports.items() if report.store}


def primary_of(reports: Reports) -> Report | None:
    """Of two that claim it, the one with the later history."""
    claims = [(report.leads(), report.store.beat, address) for address, report in reports.items() if report.store and report.is_primary()]
    return reports[max(claims)[-1]] if claims else None


def followers_of(address: str, reports: Reports) -> list[str]:
    """The one that has run longest comes first."""
    stores = stores_of(reports)
    return sorted((each for each in stores if stores[each].follows == address), key=lambda each: -stores[each].uptime)


def chain_of(reports: Reports) -> list[str]:
    """The longest line that begins with the primary."""
    primary = primary_of(reports)
    chain = [primary.address] if primary else []
    while chain and (followers := followers_of(chain[-1], reports)):
        chain.append(followers[0])
    return chain


def takes_in_data(address: str, reports: Reports) -> bool:
    """A whole copy does not begin while its source rewrites its log, which can take minutes."""
    stores = stores_of(reports)
    store = stores[address]
    return store.is_syncing or store.is_loading or address in stores.get(store.follows, StoreState()).owes_copy


def holds_all_of(address: str, own: StoreState, other: StoreState) -> bool:
    if other.is_loading:
        return other.follows == address and own.was_in_step and other.is_syncing
    if other.beat != own.beat:
        return other.beat < own.beat
    return other.follows == address or (own.was_in_step and other.was_in_step and other.offset <= own.offset)


def is_electable(me: Report, reports: Reports) -> bool:
    """Sentinel chooses among the replicas that it happens to know.  One that may lack a receipt must not be among them."""
    store = me.store
    if not store or store.is_loading or not 0 < store.files_beat <= me.files.beat:
        return False
    if store.is_receiving:
        return True
    if not store.was_in_step and (store.uptime < WAIT_FOR_PRIMARY or store.beat < me.files.beat):
        return False
    # Two machines have each receipt.  Without the primary, one of them is this one or the remaining one.
    primary, stores = me.sentinel.primary if me.sentinel else store.follows, stores_of(reports)
    return all(other in stores and holds_all_of(me.address, store, stores[other])
               for other in me.members.addresses if other not in (me.address, primary))


def newer_than(me: Report, reports: Reports) -> list[str]:
    stores = stores_of(reports)
    return [address for address in stores if me.store and not me.store.is_loading and stores[address].beat > me.store.beat]


def may_be_copied(me: Report, reports: Reports) -> bool:
    """A primary that starts on old data, such as a disk's snapshot, would overwrite the good copies."""
    if not me.store or me.store.is_loading:
        return False
    if me.store.follows or not me.members.must_confirm:
        return True
    others = [store for address, store in stores_of(reports).items() if address != me.address]
    return bool(others) and not any(store.is_loading for store in others) and not newer_than(me, reports)


def needs_no_copy(own: StoreState, source: StoreState) -> bool:
    """It can go on where it stopped, which takes a moment however large the data is."""
    return bool(own.history) and own.history == source.history and not own.is_syncing and not own.is_loading


def primary_in_need(me: Report, reports: Reports) -> str:
    """The primary that no one confirms and that this machine could follow, or "".  Never one that is being replaced."""
    if not me.store or not me.sentinel or me.sentinel.has_doubts or me.store.follows in ("", me.sentinel.primary):
        return ""
    primary, stores = me.sentinel.primary, stores_of(reports)
    if [address for address in stores if not stores[address].follows] != [primary]:
        return ""
    if stores[primary].is_confirmed or takes_in_data(primary, reports):
        return ""
    if not needs_no_copy(me.store, stores[primary]) and any(takes_in_data(address, reports) for address in followers_of(primary, reports)):
        return ""  # a second whole copy would not be done sooner
    return primary


def files_of_successors(me: Report, reports: Reports) -> list[FilesState]:
    """What those hold who could take over from this primary."""
    stores = stores_of(reports)
    return [reports[address].files for address in followers_of(me.address, reports) if stores[address].is_receiving]


def files_held(me: Report, reports: Reports) -> FilesState:
    """The listing that each of them has reached."""
    return min((files if files.source == me.address else FilesState() for files in files_of_successors(me, reports)),
               key=lambda files: files.beat, default=FilesState())


def is_in_step(me: Report, reports: Reports) -> bool:
    """Whether its store is recent enough to say that a document was deleted."""
    primary = primary_of(reports)
    return bool(me.store and me.store.is_receiving and primary and primary.store and me.store.beat >= primary.store.beat - 2)


def wanted_order(reports: Reports) -> list[str]:
    """The second is one that confirms and could take over, and of two such the one that has run longer.  [] if there is none."""
    primary, stores = primary_of(reports), stores_of(reports)
    if not primary:
        return []
    ready = [address for address in followers_of(primary.address, reports) if stores[address].is_receiving and stores[address].is_electable]
    return list(dict.fromkeys([primary.address, ready[0], *primary.members.addresses])) if ready else []


class Life(NamedTuple):
    """Of a program."""
    pid: int = 0
    setbacks: int = 0


def life_after(before: Life, pid: int, is_ready: bool) -> Life:
    """A long start is no setback.  Only a process that is ready, and was there at the last look, makes up for them."""
    if not pid or pid != before.pid:
        return Life(pid, before.setbacks + 1)
    return Life(pid) if is_ready else before
