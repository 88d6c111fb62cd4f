"""What goes wrong around the acts.  Late, reordered, and missing facts are in the plan already."""
import contextlib

from portals import fetch
from system import wait_until

from .world import add_edition


def kill(world, program):
    """Returns when it serves again."""
    def is_back():
        with contextlib.suppress(OSError):
            return world.system.pid(service) not in (-1, before) and all(
                fetch(f"http://127.0.0.1:{world.system.port + offset}{path}").status == 200
                for offset, path in ((0, "/readyz"), (1, "/readyz"), (3, "/staff")))
        return False

    service = program if program == "redis" else program + ".0"
    before = world.system.running_pid(service)
    world.system.kill(service)
    world.killed.add(program)
    wait_until(f"the return of {program}", is_back)
    if program == "redis":
        world.system.wait_quiet()  # Each program connects anew by itself.
    # A question on an old connection could be lost.
    world.owners.close()
    world.owners.sockets.clear()
    world.used[f"a killed {program}"] += 1


def step_relay_fails(world, _):
    world.relay.refuse_all("451 4.3.0 try again later")


def step_relay_works(world, _):
    world.relay.mend()
    world.move_clock(by="3h")


def step_rule(world, act):
    association, line = act.places
    add_edition(world.rules, association, world.days_ago(-1), [line])
    world.ctl("policy", "reload")
