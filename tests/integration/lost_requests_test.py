#!/usr/bin/python3
"""A rating request or a new address that never reached reference takes effect when the link is sent again.
Reference SPEC 6."""
import contextlib

from applications_house import MASS, applications_house
from portals import fetch
from renewal_office import sees
from system import wait_until


def store_head(system, key, head):
    system.redis("-x", "HSET", key, "head", stdin=head)
    before = system.running_pid("reference.0")  # It has the state in memory.
    system.kill("reference.0")
    wait_until("reference is back", lambda: system.pid("reference.0") not in (-1, before) and system.row("reference.0")["state"] == "running")


@contextlib.contextmanager
def losing_the_next_message(system, case):
    """It is parked at a damaged record, and the operator discards it."""
    system.wait_quiet()
    key = system.redis("--scan", "--pattern", f"{{reference:*}}:a:ratings:{case.id}").strip()
    head = system.redis("--raw", "HGET", key, "head", raw=True)[:-1]
    store_head(system, key, b"\xff\xfe no state of ours")
    yield
    letter, = wait_until("a dead letter", lambda: system.doors.ctl("dead", "list", may_fail=True))
    system.doors.ctl("dead", "discard", letter["id"], "--reason", "A mistake")
    store_head(system, key, head)


def send_again(house, robin, case, item):
    sees(robin.get(case.url + "/raters"), "Send the link again")
    sees(robin.post(case.url + "/do/resend", item=item))
    house.system.wait_quiet()


def opens_the_form(link, case):
    return case.name in fetch(link).body.decode()


def a_lost_request_is_made(house, robin):
    case = house.draft("Noor Example")
    house.office.tell(*case.person_events("R-lost", "Lee Example", "lost@work.example"))
    with losing_the_next_message(house.system, case):
        house.office.door.post(case.event("application.rater.named", {"raterId": "R-lost", "role": "RATER_COLLEAGUE"}))
    send_again(house, robin, case, "4")
    assert len(house.letters("lost@work.example")) == 1
    assert opens_the_form(house.link_of("lost@work.example"), case)


def a_lost_address_ends_the_old_link(house, robin):
    case = house.draft("Uma Example")
    old = house.link_of(case.raters[2].email)
    with losing_the_next_message(house.system, case):
        sees(robin.get(case.url + "/do/address?item=3").submit("Save", email="moved@work.example"))
    assert opens_the_form(old, case) and not house.letters("moved@work.example", "/rate/")
    send_again(house, robin, case, "3")
    new = house.link_of("moved@work.example")
    assert opens_the_form(new, case) and not opens_the_form(old, case)
    send_again(house, robin, case, "3")
    assert house.link_of("moved@work.example") == new, "a reminder keeps the link"


def main():
    with applications_house() as house:
        robin = house.workspace.add("coordinator", MASS, "Robin Example")
        a_lost_request_is_made(house, robin)
        a_lost_address_ends_the_old_link(house, robin)
        assert not house.system.doors.ctl("dead", "list", may_fail=True)


if __name__ == "__main__":
    main()
