"""Pages read no record more often than they must, and the indexes behind them follow each change."""
import collections
import contextlib
import os
import re
import types

from desk_house import Trace
from portals import registration
from renewal_office import ASSOCIATION, HEADINGS, email_of, open_office, sees
from system import wait_until

AVERY, BLAKE, CASEY, DEVON = NAMES = ["Avery Example", "Blake Sample", "Casey Invented", "Devon Madeup"]


def reads_for(office, path):
    """How often the page has each person's record read."""
    office.get(path)
    office.system.wait_quiet()
    with open(os.path.join(office.system.state, "secrets", "admin.secrets"), encoding="utf-8") as file:
        password = dict(line.split() for line in file)["redis-password"]
    house = types.SimpleNamespace(run=os.path.join(office.system.state, "run"), password={"admin": password})
    with contextlib.closing(Trace(house)) as trace:
        sees(office.get(path))
        office.system.redis("ECHO", "the end")
        wait_until("the end of the trace", lambda: any("the end" in line for line in trace.lines))
    return collections.Counter(re.findall(r'"HGETALL" "[^"]*person:([^"]+)"', "".join(trace.lines)))


def register(office, application, person):
    office.system.doors.publish("portal", [registration(application, application, person, ASSOCIATION)])
    office.system.wait_quiet()


def start_audit(office, name):
    sees(office.person(name).follow("Start an audit").submit("Start", reason="A doubt."))
    office.system.wait_quiet()


def a_persons_applications_are_found_also_after_a_join(office):
    def files_of(person):
        return set(re.findall(r"/applications/(FILE-\d)", sees(office.get(f"/applications?stage=any&person={person}")).html))

    avery, blake, casey = map(office.id_of, (AVERY, BLAKE, CASEY))
    for application, person in (("FILE-1", avery), ("FILE-2", blake), ("FILE-3", casey)):
        register(office, application, person)
    assert files_of(avery) == {"FILE-1"}
    register(office, "FILE-4", avery)
    assert files_of(avery) == {"FILE-1", "FILE-4"} and files_of(blake) == {"FILE-2"}
    reads = reads_for(office, "/applications")
    assert [reads[person] for person in (avery, blake, casey)] == [1, 1, 1], reads
    office.join(office.get(f"/people/{avery}/join?other={casey}"), stays=avery, reason="One person.")
    office.system.wait_quiet()
    assert set(re.findall(r"/applications/(FILE-\d)", office.get(f"/people/{avery}").html)) == {"FILE-1", "FILE-3", "FILE-4"}


def a_payment_is_found_on_the_record_that_has_it(office):
    def trial(name, number):
        return office.trial(["Name", "Email", "Amount", "Paid on", "Check number"],
                            [name, email_of(name), "10", f"{office.year}-10-09", number], kind="payments")

    sees(trial(BLAKE, "7001").submit("Import"), "1 imported")
    office.system.wait_quiet()
    sees(trial(DEVON, "7001"), f"{BLAKE} has a payment of $10", "the same reference, 7001")
    start_audit(office, BLAKE)  # Any change replaces the record in memory.
    sees(trial(DEVON, "7001"), f"{BLAKE} has a payment of $10", "the same reference, 7001")
    assert "has a payment" not in trial(DEVON, "7002").text


def today_reads_no_audited_person_without_documents(office):
    start_audit(office, DEVON)
    office.system.kill("intake.0")  # Otherwise it has the record in its cache.
    office.system.wait_quiet()
    sees(office.get("/renewals?list=audited"), DEVON)
    assert not reads_for(office, "/today")[office.id_of(DEVON)]


def a_fee_that_counts_at_once_is_in_the_rows_at_once(office):
    """Until the first import is released, a new fee covers the open season too."""
    imported = office.trial(HEADINGS, *map(office.row, NAMES)).submit("Import")
    office.system.wait_quiet()
    waiver = f"/renewals/waive?person={office.id_of(AVERY)}"
    sees(office.get(waiver), "Amount forgiven $25")
    sees(office.robin.post(office.base + "/more/fees/change", version="0", reason="The board.",
                           **{"from": f"{office.year}-10-11", "fee-3-0": "45"}))
    wait_until("the new fee", lambda: "Amount forgiven $45" in office.get(waiver).text)
    sees(imported.follow("Release").submit("Release the import"), "The import is released")


def main():
    with open_office() as office:
        a_fee_that_counts_at_once_is_in_the_rows_at_once(office)
        office.system.add_portal("portal", ASSOCIATION)
        a_payment_is_found_on_the_record_that_has_it(office)
        today_reads_no_audited_person_without_documents(office)
        a_persons_applications_are_found_also_after_a_join(office)


if __name__ == "__main__":
    main()
