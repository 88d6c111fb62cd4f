"""Compares what machine_traffic.py was promised with what the active machine holds afterwards."""
import collections
import dataclasses
import itertools
import pathlib

import redis

import crash_loop
from ended_applications import is_of_copy, lane_field

LIST_MOST = 64  # lines of a reader's list (services/desk/SPEC.md)


@dataclasses.dataclass
class Verdict:
    """Each list holds one sentence for each broken promise."""

    lost: list
    doubled: list
    broken_lanes: list
    other: list
    lanes: int
    mails: int
    mails_twice: int  # allowed, if they are shown as possibly repeated

    def faults(self):
        return self.lost[:5] + self.doubled[:5] + self.broken_lanes[:5] + self.other[:10]


def store_of(machine):
    state = pathlib.Path(machine.state)
    secrets = dict(line.split() for line in (state / "secrets/admin.secrets").read_text().splitlines())
    return redis.Redis(unix_socket_path=str(state / "run/redis.sock"), username="admin", password=secrets["redis-password"],
                       decode_responses=True, encoding_errors="replace")


def hashes(store, letter):
    """The hashes "{service:partition}:letter:kind:id", by the address "service/kind/id".  Those that only fill the store are left out."""
    found = {}
    for key in itertools.filterfalse(is_of_copy, store.scan_iter(f"{{*}}:{letter}:*", count=10000, _type="hash")):
        service, _, _, kind, name = key[1:].split(":", 4)
        found[f"{service}/{kind}/{name}"] = store.hgetall(key)
    return found


def lane_counts(machine):
    """(sender, receiver) -> (sent, taken).  A record that has ended keeps no counters, so its lanes are left out."""
    with store_of(machine) as store:
        records, gates = hashes(store, "a"), hashes(store, "l")
    sent = {(sender, field[2:]): int(count) for sender, record in records.items() for field, count in record.items()
            if field.startswith("_>") and (field[2:] in records or field[2:] in gates)}
    taken = {}
    names = (f"{sender} {record.get('_i')}" for sender, record in records.items())
    senders = {field: name.split()[0] for name in names for field in (name, lane_field(name.encode()).decode())}
    for receiver, gate in gates.items():
        for lane, count in gate.items():
            # Nobody counts what they send to a mail.
            if lane in senders and not receiver.startswith("courier/effect/"):
                taken[senders[lane], receiver] = int(count)
    return {lane: (sent.get(lane, 0), taken.get(lane, 0)) for lane in sent | taken}


def broken_lanes(machine):
    """With nothing under way, both ends of a lane have counted the same."""
    return [f"lane {sender} to {receiver}: {sent} sent, {taken} taken"
            for (sender, receiver), (sent, taken) in lane_counts(machine).items() if sent != taken]


def completed_ratings(outcomes):
    return collections.Counter(row["data"]["raterId"] for row in outcomes if crash_loop.is_countable(row))


def lost_scores(traffic):
    """A full list drops locked seats, but never one that waits.  A seat that vanished would leave its writer unendorsed."""
    def lists(**which):
        return crash_loop.patiently("the readers' lists", lambda: [set(desk.codes(**which)) for desk in traffic.desks])
    listed = lists()
    unlisted = traffic.scores.difference(*listed) if max(map(len, listed)) < LIST_MOST else set()
    return unlisted | traffic.scores & set().union(*lists(waiting=True))


def find_lost(machine, traffic, outcomes):
    held = crash_loop.patiently("the held events", lambda: crash_loop.held(machine, traffic.token))
    kept = {(row["sequence"], row["id"]) for row in outcomes}
    return ([f"receipt {key} has no event" for key in traffic.receipts if key not in held] +
            [f"rating of {name} was confirmed and is gone" for name in traffic.ratings - set(completed_ratings(outcomes))] +
            [f"scores of {code} were locked and are gone" for code in lost_scores(traffic)] +
            [f"outcome {row['sequence']} was read and is gone" for row in traffic.outcomes
             if (row["sequence"], row["id"]) not in kept])


def find_doubled(traffic, outcomes):
    """A receipt is "partition-version-hash"."""
    results = collections.Counter(row["subject"] for row in outcomes if row["type"] == "org.endorse.exam.result.released.v1")
    return ([f"event {key} is number {version} of its record, but has the receipt {traffic.receipts[key]}"
             for key, version in traffic.versions.items() if int(traffic.receipts[key].split("-")[1]) > version] +
            [f"rating of {name} counted {times} times" for name, times in completed_ratings(outcomes).items() if times > 1] +
            [f"result of {subject} released {times} times" for subject, times in results.items() if times > 1] +
            ["a paper had a third reading"] * (len(traffic.scores) - 2 * len(traffic.applications)))


def judge(machine, traffic, trimmed=0):
    """Call it with the active machine, once the traffic has ended.  `trimmed` journal lines had left Redis before."""
    try:
        machine.wait_quiet()
        mails, mail_faults = crash_loop.count_mails(machine, traffic.machines.relay)
    except AssertionError as error:  # a broken lane never gets quiet, and the rest is still worth knowing
        mails, mail_faults = collections.Counter(), [str(error)]
    work_faults, outcomes = crash_loop.find_faults(machine, traffic)
    _, audit_faults = crash_loop.audit_faults(machine, trimmed)
    return Verdict(lost=find_lost(machine, traffic, outcomes), doubled=find_doubled(traffic, outcomes),
                   broken_lanes=broken_lanes(machine), other=traffic.problems + audit_faults + mail_faults + work_faults,
                   lanes=len(lane_counts(machine)), mails=mails["mails"], mails_twice=mails["mails_received_twice"])
