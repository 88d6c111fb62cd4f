#!/usr/bin/python3
"""Three machines under light traffic lose the active one, get it back, and lose the second.  The operator is told each
time, and nothing that was confirmed is lost or doubled.  machine_trials.py is the long form, which also takes the time."""
import network
from machine_traffic import Traffic
from machine_verdict import judge
from system import wait_until
from three_machines import REDIS, ThreeMachines


def wait_told(machine, condition):
    wait_until(f"{condition} on {machine}", lambda: condition in machine.conditions(), pause=0.5)


def lose_the_active(machines, traffic):
    first, second, _ = machines.chain()
    first.power_off()
    traffic.wait_served()
    assert machines.active() is second, "only the second has all that was confirmed"
    wait_told(second, "two-machines")
    assert not machines.status()["protected"]
    first.power_on()
    wait_told(second, "chain-disordered")
    machines.put_in_order()


def lose_the_second(machines, traffic):
    first, second, third = machines.chain()
    machines.cut_between(first, third, REDIS)  # or the third might step in before a slow test has seen the condition
    second.power_off()
    wait_told(first, "copies-unconfirmed")
    machines.mend_between()
    traffic.wait_served()
    assert machines.active() is first
    wait_told(first, "two-machines")


def main():
    network.enter()
    with ThreeMachines() as machines:
        machines.set_up()
        with Traffic(machines, machines.active(), rate=3, interval=20) as traffic:
            machines.wait_protected()
            lose_the_active(machines, traffic)
            traffic.new_applicant()  # so the readers need their sessions on the new machine
            lose_the_second(machines, traffic)
            traffic.finish(machines.active())
        faults = judge(machines.active(), traffic).faults()
        assert not faults, "\n".join(faults)
    print(f"machines_test: ok, with {len(traffic.receipts)} receipts")


if __name__ == "__main__":
    main()
