#!/usr/bin/python3
"""A damaged record that only a list has read gets a dead letter.  An act that is parked behind it is not reported as done.
The repair works although the record's lines have left Redis, and puts it on the lists again without a restart.
An answer that needs the record is refused until then.  Damage that no repair reaches has the remedies of the manual."""
import os
import pathlib
import subprocess

from bad_morning import ASSOCIATION, PORTAL, register
from portals import day, fetch
from remedy import remedy
from system import BUILD, System, wait_until
from workspace import Workspace

HERE, HOME = ("--association", ASSOCIATION), f"/staff/{ASSOCIATION}"
ENDORSED = "ID,Name,Email,Endorsement,Date endorsed,Renewed through"
QUILL, RHONA = "Quill Abara,quill@mail.example", "Rhona Beck,rhona@mail.example"


def damage(system, record, field="head", program="intake"):
    assert system.redis("HSET", system.redis("KEYS", f"{{{program}:*}}:a:{record}"), field, "garbage") == "0"
    restart(system, program)


def restart(system, program):
    """It is orderly, since the pause after a crash doubles each time."""
    for options in (("-wD", "-d"), ("-wU", "-u")):
        subprocess.run(["s6-svc", "-T", "120000", *options, f"{system.state}/run/service/{program}.0"], check=True)


def run(system, *words):
    return subprocess.run([f"{BUILD}/bin/endorsectl", *words], env=os.environ | {"ENDORSE_STATE": system.state},
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def is_not_done(system, *words, saying="dead repair"):
    ran = run(system, *words)
    assert ran.returncode == 1 and not ran.stdout and saying in " ".join(ran.stderr.split()), ran


def asks_for_repair(page):
    assert page.status == 503 and "repair" in page.text, page


def is_incomplete(page):
    assert page.status == 200, page
    return "may be incomplete" in page.text


def repair(system):
    wait_until("a dead letter", lambda: system.doors.ctl("dead", "list"))
    system.doors.ctl("dead", "repair", "--all")


def importing(system, kind, *lines):
    path = pathlib.Path(system.state, "list.csv")
    path.write_text("\n".join(lines))
    return "import", kind, str(path), *HERE


def endorsing(system, *people):
    return importing(system, "endorsed", ENDORSED, *(f"{who},IFS,2020-05-01,{day(-200)}" for who in people))


def a_standing(system, robin):
    ctl = system.doors.ctl
    name = ctl(*endorsing(system, f"j1,{QUILL}", f"j2,{RHONA}"))["import"]
    system.wait_quiet()
    damage(system, f"standing:{ASSOCIATION}~j1", program="renewal")
    for act, *more in (("undo", "--reason", "A slip"), ("release",)):
        is_not_done(system, "import", act, name, *more)
        asks_for_repair(robin.get(f"{HOME}/import/{name}/{act}"))
        asks_for_repair(robin.post(f"{HOME}/import/{name}/{act}", reason="A slip"))
    is_not_done(system, *endorsing(system, f"j1,{QUILL}"))
    assert ctl(*endorsing(system, f"j2,{RHONA}"), "--dry-run") and ctl("import", "list")
    assert all(robin.get(f"{HOME}/{path}").status == 200 for path in ("import", "renewals", "people", "people/j2"))
    assert is_incomplete(robin.get(f"{HOME}/figures")) and is_incomplete(robin.get(f"{HOME}/figures/end"))
    asks_for_repair(robin.get(f"{HOME}/figures/end?format=csv"))
    repair(system)
    assert not is_incomplete(robin.get(f"{HOME}/figures"))
    ctl("import", "release", name)
    system.wait_quiet()


def a_person(system, robin):
    ctl = system.doors.ctl
    damage(system, "person:j1")
    for who in (f"k1,{QUILL}", "k1,Quill B. Abara,new@mail.example", "k1,Other Name,Quill@mail.example", "j1,Other Name,new@mail.example"):
        is_not_done(system, *endorsing(system, who))
    is_not_done(system, *importing(system, "hours", "Name,Email,Date,Hours,Title", f"{QUILL},{day(30)},5,Attachment"))
    for words in (("export", "j1"), ("find", "j1"), ("find", "abara"), ("find", "quill@mail.example")):
        is_not_done(system, "people", *words, *HERE)
    asks_for_repair(robin.get(f"{HOME}/people/j1"))
    assert is_incomplete(robin.post(f"{HOME}/people", find="Abara"))
    val = Workspace(system).add("coordinator", "VAIMH")
    answers = {val.post("/staff/VAIMH/people", find=typed).text.replace(typed, "") for typed in ("Abara", "quill@mail.example", "Zzyzx")}
    assert len(answers) == 1, answers
    assert ctl("people", "find", "Beck", *HERE) and ctl(*endorsing(system, "j3,Sol Dunn,sol@mail.example"))
    repair(system)
    assert ctl("people", "find", "Abara", *HERE)


def a_parked_row(system, robin):
    """The trial finds the record readable, but its dead letter still holds up whatever comes for it."""
    system.wait_quiet()
    key = system.redis("KEYS", "{intake:*}:a:person:j2")
    system.redis("HSET", key, "sign-in", "x" * 5000)
    restart(system, "intake")
    wait_until("a dead letter", lambda: robin.get(f"{HOME}/people").status == 200 and system.doors.ctl("dead", "list"))
    system.redis("HDEL", key, "sign-in")
    restart(system, "intake")
    words = importing(system, "memberships", "Name,Email,Member through", f"{QUILL},{day(-300)}", f"{RHONA},{day(-300)}")
    ran = run(system, *words)
    said = " ".join(ran.stdout.split())
    assert ran.returncode == 1 and "Rows: 1 imported" in said and "not imported yet" in said, ran
    bulks = [key.rpartition(":a:bulk:")[2] for key in system.redis("KEYS", "{intake:*}:a:bulk:*").split()]
    assert sum("had no result yet" in robin.get(f"{HOME}/progress/{bulk}").text for bulk in bulks) == 1
    repair(system)


def sealed_texts(system, robin):
    system.wait_quiet()
    for field in ("name", "email"):
        damage(system, "person:j1", field)
    form = robin.get(f"{HOME}/people/j1/contact")
    with remedy("contact-damaged", system, seconds=20) as shown:
        assert "person/j1" in str(shown), shown
        form.submit("Correct name or email", name="Quill Abara", email="quill@mail.example", reason="Damage")
    wait_until("the registry", lambda: b"Abara" in fetch(f"http://127.0.0.1:{system.port}/registry/{ASSOCIATION}").body)
    assert system.doors.ctl("people", "find", "quill@mail.example", *HERE)[0]["name"] == "Quill Abara"
    damage(system, f"account:{robin.account}", "name")
    robin.get("/staff/account").submit("Save", name=robin.name)
    assert robin.name in [row["name"] for row in system.doors.ctl("staff", "list")]
    damage(system, f"account:{robin.account}", "email")
    assert robin.sign_in().status == 200
    Workspace(system).add("coordinator", ASSOCIATION)
    system.doors.ctl("staff", "end", robin.email, "--reason", "Damage")


def the_runtimes_fields(system):
    system.wait_quiet()
    backup = system.doors.ctl("backup", "save")["file"]
    for field in ("_v", "_h"):
        damage(system, "application:A-1", field)
        system.doors.ctl("show", "A-1", may_fail=True)
        with remedy("record-lost", system, seconds=20):
            system.stop()
            system.doors.ctl("backup", "restore", backup)
            system.start()
            assert system.doors.ctl("show", "A-1")


def main():
    with System(settings="sandbox = yes\njournal_days = 1\naudit_cycle_seconds = 1\n") as system:
        system.add_portal(PORTAL, ASSOCIATION)
        register(system, ["A-1"])
        kai = Workspace(system).add("reviewer", ASSOCIATION, name="Kai Template")
        system.wait_quiet()
        lines = system.journal_lines("intake")
        system.doors.ctl("clock", "advance", "3d")
        wait_until("old lines to leave Redis", lambda: system.journal_lines("intake") < lines / 2)
        robin = Workspace(system).add("coordinator", ASSOCIATION)

        def text_of(path):
            return wait_until(path, lambda: (page := robin.get(f"/staff/{ASSOCIATION}/{path}")).status == 200 and page.text)

        for record, path, words in (("application:A-1", "applications", "Avery Invented"), (f"account:{kai.account}", "staff", kai.name),
                                    ("person:P-A-1", "people", "Avery Invented")):
            assert words in text_of(path), text_of(path)
            system.wait_quiet()
            damage(system, record)
            assert words not in text_of(path), f"{record} is not damaged"
            wait_until(f"a dead letter for {record}", lambda: system.doors.ctl("dead", "list"), seconds=10)
            assert ("may be incomplete" in text_of("figures")) == (path == "applications")
            if path == "staff":
                is_not_done(system, "staff", "add", kai.email, "--name", kai.name, "--role", "auditor", *HERE, saying="not done yet")
                is_not_done(system, "staff", "end", kai.email, "--reason", "Left")
                is_not_done(system, "staff", "link", kai.email)
                assert robin.link()
            system.doors.ctl("dead", "repair", "--record", record.split(":")[1])
            assert not system.doors.ctl("dead", "list")
            assert words in text_of(path), f"{record} is whole, and not on /{path}"
        a_standing(system, robin)
        a_person(system, robin)
        a_parked_row(system, robin)
        sealed_texts(system, robin)
        the_runtimes_fields(system)


if __name__ == "__main__":
    main()
