#!/usr/bin/python3
"""An operator's bad morning: the mail server was down for days and is back, raters wait for emails that were given up,
and twelve messages are dead because their records are damaged.

Run by itself, it prints a sign-in link for someone to try, says when all is mended, and ends at Ctrl-C."""
import contextlib
import signal

from portals import cloud_event, registration, training
from relay import Relay
from system import System, wait_until
from workspace import Workspace

PORTAL, ASSOCIATION = "example-portal", "MassAIMH"
DAMAGED, RATERS, BEHIND = 12, 3, 4
HOURS_BETWEEN_TRIES = (1, 1, 1, 3, 7, 13, 18, 31)


@contextlib.contextmanager
def installation():
    """A healthy one, and its mail server.  Journal lines leave Redis after a day, so repairs need the audit copy."""
    with contextlib.closing(Relay()) as relay, \
            System(settings=relay.settings() + "journal_days = 1\naudit_cycle_seconds = 1\n") as system:
        system.add_portal(PORTAL, ASSOCIATION)
        yield system, relay


def person(who):
    return [cloud_event("name", "person.name.changed", f"person/{who}", displayName="Avery Invented"),
            cloud_event("address", "person.address.changed", f"person/{who}", email=f"{who}@mail.example")]


def register(system, files):
    system.doors.publish(PORTAL, [event for file in files for event in (
        *person(f"P-{file}"), registration("registered", file, f"P-{file}"), training("first", file))])
    system.wait_quiet()


def damage(system, pattern):
    """Cuts intake's records short, as a bad disk would, and restarts it, since it has them in memory."""
    keys = system.redis("--scan", "--pattern", f"{{intake:*}}:a:{pattern}").split()
    assert keys, pattern
    system.redis(stdin="".join(f'HSET {key} head "\\xff\\xfe"\n' for key in keys).encode())
    starts = system.log("intake.0").count('"READY"')
    assert system.kill("intake.0")
    wait_until("another intake", lambda: system.log("intake.0").count('"READY"') > starts)
    return keys


def undelivered(system):
    return sorted((mail["state"], mail["attempt"]) for mail in system.doors.ctl("mails", "list")["mails"])


def pass_hours(system, hours):
    system.redis("INCRBY", "wf:clock", str(hours * 3600 * 1000))


def give_up_invitations(system, relay, files):
    """Returns the raters' addresses."""
    relay.refuse_all("451 4.2.0 Please try again later")
    system.doors.publish(PORTAL, [event for file in files for event in (
        *person(f"R-{file}"),
        cloud_event("rater", "application.rater.named", f"application/{file}", raterId=f"R-{file}", role="RATER_SUPERVISOR"))])
    # `clock advance` would stop at each try of each email, which takes ten times as long.
    for attempt, hours in enumerate(HOURS_BETWEEN_TRIES, 1):
        wait_until(f"try {attempt}", lambda: undelivered(system) == [("waiting", attempt)] * len(files))
        pass_hours(system, hours)
    given_up = [("given-up", 9)] * len(files)
    wait_until("the last try", lambda: undelivered(system)[:len(files)] == given_up)
    system.wait_quiet()
    relay.mend()
    pass_hours(system, 2)
    wait_until("the other emails to leave", lambda: undelivered(system) == given_up)
    return [f"R-{file}@mail.example" for file in files]


def break_things(system, relay):
    """Returns a function that lists what is still broken."""
    files = [f"2026-{100 + number}" for number in range(DAMAGED)]
    rated = [f"2026-{200 + number}" for number in range(RATERS)]
    register(system, files + rated)
    system.wait_quiet()
    raters = give_up_invitations(system, relay, rated)
    damage(system, "application:2026-1*")
    system.doors.publish(PORTAL, [training("second", file, "T-2") for file in files]
                         + [training("third", file, "T-3") for file in files[:BEHIND]])
    wait_until("the heartbeats", lambda: system.metric("endorse_condition", id="parked")
               and system.metric("endorse_condition", id="mails-failed"))

    def still_broken():
        return [letter["aggregate"] for letter in system.doors.ctl("dead", "list")] + \
            [rater for rater in raters if len(relay.accepted(rater)) != 1]
    return still_broken


def main():
    with installation() as (system, relay):
        still_broken = break_things(system, relay)
        print(Workspace(system).add("operations", name="Sam Placeholder").link(), system.state, sep="\n", flush=True)
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        with contextlib.suppress(KeyboardInterrupt):
            wait_until("the mending", lambda: not still_broken(), seconds=3600, pause=2)
            print("All is mended.", flush=True)
            signal.pause()


if __name__ == "__main__":
    main()
