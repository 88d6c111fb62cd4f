#!/usr/bin/python3
"""The 30 minutes for an Undo are minutes in which staff can undo.  One set of waits lives through each kind of outage,
and through a restore."""
import contextlib
import datetime
import os
import pathlib
import re
import signal
import subprocess
import zoneinfo

from applications_house import MASS, VIRGINIA, House
from relay import Relay
from renewal_office import email_of, sees
from system import ROOT, System, wait_until

HOUR_MS = 3600 * 1000
RULES = {MASS: "decided_by = coordinator", VIRGINIA: "draft_expiry_days = 135"}  # The cast registers 120 days back.


def save(form, **fields):
    """With the form's main button, and all its boxes checked."""
    boxes = {box.attributes["name"]: box.attributes.get("value", "on") for box in form.all("input") if box.attributes.get("type") == "checkbox"}
    button = [one.text for one in sees(form).all("button") if "primary" in one.attributes.get("class", "") or "Erase" in one.text][-1]
    return sees(form.submit(button, reason="A slip.", **boxes | fields))


class Waits:
    """A decision, a join, an erasure, and the letters about two sanctions."""

    def __init__(self, house, robin, tag):
        self.house, self.robin, self.tag, office = house, robin, tag, house.office
        self.decided, self.barred = house.submitted(f"Dana {tag}"), house.draft(f"Bo {tag}")
        for who, category in ("jo", "FA"), ("kim", "MHS"), ("eli", "FA"), ("sam", "FA"), ("sue", "FA"):
            subject = f"person/{who}{tag}"
            office.tell(office.event("person.name.changed", subject, displayName=self.name(who)),
                        office.event("person.address.changed", subject, email=email_of(self.name(who))),
                        office.event("standing.imported", subject, association=MASS, category=category, ageLine="IMH", endorsedOn="2019-05-20",
                                     renewedUntilOn=f"{office.today().year + 2}-12-31", importId="old"),
                        office.event("standing.import.released", subject, association=MASS, importId="old"))
        house.system.wait_quiet()
        robin.sign_in()
        sees(robin.get(self.decided.url + "/decision").submit("Continue", decision="approve", reason="All is well.").submit("Record it"), "recorded: Approve")
        sees(save(self.page("jo", f"/join?other=kim{tag}"), stays=f"jo{tag}"), "We will join")
        save(self.page("eli").follow("Erase"))
        for who in ("sam", "sue"):
            save(self.page(who, "/sanction"))
        office.tell(office.event("standing.sanction.reported", f"person/{self.barred.person}", association=MASS, reportedOn=office.day()))
        house.system.wait_quiet()

    def name(self, who):
        return f"{who.title()} {who.title()}{self.tag}"

    def page(self, who, rest=""):
        return self.robin.get(f"/staff/{MASS}/people/{who}{self.tag}{rest}")

    def is_told(self, address):
        return self.house.letters(address, "sanction")

    def done(self):
        self.house.system.wait_quiet()
        listed = self.house.system.doors.registry_names(MASS)
        facts = {"decision": self.decided.name in listed, "join": self.name("kim") not in listed, "erasure": self.name("eli") not in listed,
                 "letter": self.is_told(email_of(self.name("sam"))), "undone letter": self.is_told(email_of(self.name("sue"))),
                 "applicant's letter": self.is_told(self.barred.email)}
        return {name for name, is_done in facts.items() if is_done}


def supervise(system, flags, *programs):
    for program in programs:
        subprocess.run(["s6-svc", *flags, f"{system.state}/run/service/{program}.0"], check=True)


def hours_pass(system, hours=2):
    """`clock advance` would wait for the programs that are down."""
    system.redis("INCRBY", "wf:clock", str(hours * HOUR_MS))


@contextlib.contextmanager
def stopped(system, *programs):
    supervise(system, ["-wD", "-d"], *programs)
    yield
    supervise(system, ["-wU", "-u"], *programs)
    system.wait_quiet()


def outages_hold_every_wait(house, robin, vale, rules):
    system, office = house.system, house.office
    office.tell(office.event("person.name.changed", "person/other", displayName="Val Other"),
                office.event("standing.imported", "person/other", association=VIRGINIA, category="FA", ageLine="IMH", endorsedOn="2019-05-20",
                             renewedUntilOn=f"{office.today().year + 2}-12-31", importId="old"),
                office.event("standing.import.released", "person/other", association=VIRGINIA, importId="old"))
    reminded, waits = house.draft("Remy Draft", VIRGINIA), Waits(house, robin, "a")
    vale.sign_in()
    check = vale.get(reminded.url).submit("Send a reminder")
    sees(check.submit("Send in 30 minutes"), "1 of 1 went through")
    with stopped(system, "staff", "intake", "renewal", "courier"):
        hours_pass(system)
    assert not waits.done(), waits.done()

    with stopped(system, "staff"):
        hours_pass(system)
        assert not waits.done(), waits.done()
        lines = system.journal_lines("intake")
        hours_pass(system, 1)
        assert not waits.done() and system.journal_lines("intake") == lines, "a held wait writes nothing"
        hours_pass(system, 32 * 24)
        assert not waits.done(), waits.done()
        assert house.read(reminded)["state"] == "expired", "a record's other deadlines go on"

    hung = system.running_pid("renewal.0")
    os.kill(hung, signal.SIGSTOP)
    hours_pass(system)
    system.wait_quiet()
    with contextlib.suppress(ProcessLookupError):  # the supervisor may have replaced it
        os.kill(hung, signal.SIGCONT)
    assert not waits.done(), waits.done()

    text = rules.read_text()
    rules.unlink()
    system.doors.ctl("policy", "reload", may_fail=True)
    vale.sign_in()
    save(vale.get(f"/staff/{VIRGINIA}/people/other").follow("Erase"))
    hours_pass(system)
    wait_until("another association's erasure", lambda: "Val Other" not in system.doors.registry_names(VIRGINIA))
    rules.write_text(text)
    system.doors.ctl("policy", "reload")
    assert not waits.done(), waits.done()

    robin.sign_in()
    now = house.office.now().astimezone(zoneinfo.ZoneInfo("America/New_York"))
    soon = {f"{(now + datetime.timedelta(minutes=minutes)):%-I:%M}" for minutes in range(20, 32)}
    for page in robin.get(waits.decided.url), waits.page("jo"), waits.page("eli"), waits.page("sam"):
        assert soon & set(re.findall(r"at (\d+:\d\d)", page.text)), (soon, page.text)
    save(sees(waits.page("sue", "/undo-sanction"), "they get no email at all"))
    for _ in range(3):  # A restart takes no more from a wait than its own seconds.
        house.pass_time("6m")
        with stopped(system, "staff"):
            pass
    assert not waits.done(), waits.done()
    house.pass_time("13m")
    assert waits.done() == {"decision", "join", "erasure", "letter", "applicant's letter"}, waits.done()
    replay = system.doors.ctl("policy", "dry-run", str(rules.parent), may_fail=True)
    assert "strayed" not in str(replay), replay


def a_restore_drops_or_holds(house, robin):
    system, waits = house.system, Waits(house, robin, "b")
    system.doors.ctl("backup", "save")
    for page in robin.get(waits.decided.url), waits.page("jo"), waits.page("eli"):
        page.submit("Undo")
    save(waits.page("sue", "/undo-sanction"))
    system.wait_quiet()
    system.stop()
    told = system.doors.ctl("backup", "restore", str(max(pathlib.Path(system.state, "backups").glob("*.age"))))
    assert sorted(one["kind"] for one in told["dropped"]) == ["decision", "join", "person"], told
    system.start()
    house.pass_time("3d")
    assert not waits.done(), waits.done()

    robin.sign_in()
    sees(waits.page("sam"), "Waits until a coordinator opens the list")
    save(waits.page("jo", "/sanction"))
    house.pass_time()
    assert house.letters(email_of(waits.name("jo")), "sanction") and not waits.done(), "only the earlier letters are held"
    lost = sees(robin.sign_in().follow("were restored"), "Dropped a waiting join", "Dropped a waiting decision", "Dropped a waiting erasure")
    assert re.findall(r"Undid \w+ \w+", lost.text) == ["Undid a sanction"], lost.text
    assert lost.text.count("Staff had undone it") == 4 and "still wanted" not in lost.text, "a join has a row for each record"
    house.pass_time("25m")
    assert not waits.done(), waits.done()
    save(waits.page("sue", "/undo-sanction"))
    house.pass_time("6m")
    assert waits.done() == {"letter", "applicant's letter"}, waits.done()
    sees(robin.get(waits.decided.url + "/decision"), "Continue")


def main():
    with contextlib.closing(Relay()) as relay, System(settings=relay.settings() + "audit_cycle_seconds = 1\n") as system:
        own = pathlib.Path(system.state, "own/policy")
        for association, rule in RULES.items():
            shipped = pathlib.Path(ROOT, "deploy/policy", f"{association}.conf")
            (own / shipped.name).write_text(f'{shipped.read_text()}edition "2026-02-02" {{\n  {rule} # assumed\n}}\n')
        system.doors.ctl("policy", "reload")
        house = House(system, relay)
        robin, vale = (house.workspace.add("coordinator", association) for association in (MASS, VIRGINIA))
        outages_hold_every_wait(house, robin, vale, own / f"{MASS}.conf")
        a_restore_drops_or_holds(house, robin)


if __name__ == "__main__":
    main()
