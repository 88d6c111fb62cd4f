#!/usr/bin/python3
"""Raises the conditions that no shorter test does, follows each remedy as wf_conditions.def words it, and sees it end.
Names of checks as arguments run only those."""
import contextlib
import os
import pathlib
import re
import signal
import subprocess
import sys
import time

import network
from exam_installation import ASSOCIATION, PORTAL, ExamInstallation
from portals import cloud_event
from relay import Relay
from remedy import remedy
from story import application, play
from system import BUILD, ROOT, System, wait_until
from three_machines import ThreeMachines
from workspace import Workspace

import reader


@contextlib.contextmanager
def installation(settings="sandbox = true\n"):
    with System(settings=settings + "audit_cycle_seconds = 1\n") as system:
        system.add_portal(PORTAL, ASSOCIATION)
        yield system


def restart(system, **settings):
    system.stop()
    for name, value in settings.items():
        system.settings = re.sub(rf"(?m)^{name} =.*\n", "", system.settings) + f'{name} = "{value}"\n'
    system.start()


def supervise(system, program, *options):
    subprocess.run(["s6-svc", "-T", "120000", *options, f"{system.state}/run/service/{program}"], check=True)


def restart_program(system, program):
    supervise(system, program, "-wD", "-d")
    supervise(system, program, "-wU", "-u")


def advance(system, span):
    system.wait_quiet()
    system.doors.ctl("clock", "advance", span)


def since(system, condition):
    return wait_until(condition, lambda: system.conditions().get(condition))["since"]


def send_name(system, key, portal=PORTAL):
    system.doors.publish(portal, [cloud_event(key, "person.name.changed", f"person/{key}", displayName="Pat Example")])


def a_hung_redis():
    with installation() as system:
        before = system.pids()
        os.kill(system.running_pid("redis"), signal.SIGSTOP)
        with remedy("store-away", system):
            wait_until("another Redis", lambda: system.pid("redis") not in (-1, before["redis"]), 120)
        assert system.pids() | {"redis": before["redis"]} == before
        send_name(system, "after")
        with remedy("program-restarted", system) as shown:
            restart(system)
            assert shown["detail"] == "redis" and since(system, "program-restarted") == shown["since"]
            os.utime(f"{system.state}/run/redis.hung", (time.time() - 86400,) * 2)


def a_hung_redis_of_three():
    with ThreeMachines() as machines:
        machines.set_up()
        first = machines.active()
        hung = first.running_pid("redis")
        os.kill(hung, signal.SIGSTOP)
        wait_until("another Redis", lambda: first.pid("redis") not in (-1, hung), 120)
        assert first.conditions()["program-restarted"]["detail"] == "redis"
        machines.put_in_order()


def programs():
    with installation() as system:
        ctl = system.doors.ctl
        system.stop()
        with remedy("stopped", system):
            system.start()
        supervise(system, "exam.0", "-wD", "-d")
        with remedy("program-silent", system, 200):
            restart(system)
        pathlib.Path(system.state, "test.conf").write_text("sandbx = true\n")
        system.kill("renewal.0")
        with remedy("program-misconfigured", system):
            assert "sandbx" in "".join(system.log("renewal.0").splitlines()[-2:])
            restart(system)  # which writes the settings anew
        ctl("queues", "pause", "courier", "--reason", "A trial")
        with remedy("paused", system):
            ctl("queues", "resume", "--all")


def own_rules():
    with installation() as system:
        ctl, own = system.doors.ctl, pathlib.Path(system.state, "own/policy/MassAIMH.conf")
        before = system.row("intake.0")["rules"]["digest"]
        own.write_text(pathlib.Path(ROOT, "deploy/policy", own.name).read_text() + 'edition "2026-02-02" {\n decided_by = whom\n}\n')
        assert system.doors.run("policy", "check") == system.doors.run("policy", "reload") == 1
        with remedy("rules-refused", system) as shown:
            assert system.doors.run("policy", "reload") == 1 and since(system, "rules-refused") == shown["since"]
            own.write_text(own.read_text().replace("= whom", "= coordinator"))
            assert ctl("policy", "reload")[0]["digest"] != before


def lost_rules():
    with installation() as system:
        ctl, own = system.doors.ctl, pathlib.Path(system.state, "own")

        def reload():
            done = subprocess.run([system.doors.endorsectl, "--state", system.state, "policy", "reload"],
                                  capture_output=True, text=True, check=False)
            return done.returncode, " ".join(done.stderr.split())

        shipped = pathlib.Path(ROOT, "deploy/policy/MassAIMH.conf").read_text()
        (own / "policy/MassAIMH.conf").write_text(shipped)
        for name in ("Staffed", "Applied", "Unused"):
            ctl("policy", "new", name)
        assert reload() == (0, "")
        robin = Workspace(system).add("coordinator", "Staffed")
        system.add_portal("applied", "Applied")
        opening = application(77, "applied", association="Applied").opening()
        system.doors.publish("applied", [event for event in opening if event["subject"].startswith("person/")])
        system.wait_quiet()
        ctl("people", "mixed")  # Intake reads the member's record before it has an application.
        system.doors.publish("applied", opening)
        system.wait_quiet()
        ctl("backup", "save")
        for name in ("MassAIMH", "Unused"):
            (own / f"policy/{name}.conf").unlink()
            code, said = reload()
            assert code == 1 and f"is gone: {name}.conf" in said, said
            ctl("policy", "use-shipped", name)
        assert reload() == (0, "") and "rules-missing" not in system.conditions()
        for name in ("Staffed", "Applied"):
            (own / f"policy/{name}.conf").unlink()
            assert system.doors.run("policy", "use-shipped", name) == 1
        code, said = reload()
        assert code == 1 and "no policy file: Applied.conf, Staffed.conf" in said, said
        restart(system)
        with remedy("rules-missing", system) as shown:
            assert shown["detail"] == "Applied.conf, Staffed.conf", shown
            command = re.search(r"^age --decrypt .*Example.conf$", pathlib.Path(ROOT, "deploy/manual/rules.md").read_text(), re.M)[0]
            command = command.replace("/PATH/TO/BACKUP.age", str(max(pathlib.Path(system.state, "backups").glob("*.age"))))
            command = command.replace("/PATH/TO/backup.key", str(own / "backup.key"))
            for name in ("Staffed", "Applied"):
                subprocess.run(command.replace("Example", name), shell=True, cwd=own, check=True)
            assert reload() == (0, "")
        assert robin.get("/staff/Staffed").status == 200


def the_audit():
    with installation() as system:
        ctl = system.doors.ctl
        system.redis("ACL", "SETUSER", "audit", "-xlen")
        with remedy("audit-stopped", system) as shown:
            assert "our user may not" in shown["detail"], shown
            system.redis("ACL", "SETUSER", "audit", "+xlen")
        send_name(system, "copied")
        line, *_ = wait_until("the copy", lambda: ctl("audit", "show", "intake/person/copied", may_fail=True))
        system.redis("XTRIM", "{%s}:j" % line["stream"], "MAXLEN", "0")
        with remedy("audit-alarm", system) as shown:
            restart(system)
            assert since(system, "audit-alarm") == shown["since"]
            ctl("audit", "acknowledge", str(max(alarm["number"] for alarm in ctl("audit", "status", may_fail=True)["alarms"])))


def memory():
    def restart_and_measure(**settings):
        restart(system, **settings)
        wait_until("the audit's judgement", lambda: "earlier" not in system.row("audit.0"))

    with installation("sandbox = true\nredis_memory_mib = 64\n") as system:
        system.add_portal("other", ASSOCIATION)
        system.doors.publish(PORTAL, application(1, PORTAL).opening())
        send_name(system, "little", "other")
        for number in range(48):
            system.redis("SETRANGE", f"ballast-{number}", str((1 << 20) - 64), "x")
        with remedy("store-filling", system) as shown:
            with remedy("portal-share", system):
                restart_and_measure(portal_share_percent=100)
            assert since(system, "store-filling") == shown["since"]
            restart_and_measure(redis_memory_mib=100)
        system.redis("CONFIG", "SET", "maxmemory", "40mb")
        with remedy("store-full", system):
            restart_and_measure(redis_memory_mib=200)
        send_name(system, "after")


def applications_and_ages():
    with installation() as system:
        doors = system.doors
        waiting, silent = application(1, PORTAL), application(2, PORTAL, "silent")
        play.publish_opening(doors, [waiting, silent])
        play.answer_mails(doors, [waiting, silent], set())
        system.wait_quiet()
        doors.publish(PORTAL, waiting.submission())
        advance(system, "90d")
        with remedy("reviewer-missing", system):
            doors.publish(PORTAL, waiting.review()[:2])
        with remedy("raters-silent", system) as shown:
            supervise(system, "intake.0", "-wD", "-kd")
            supervise(system, "intake.0", "-wU", "-u")
            assert since(system, "raters-silent") == shown["since"]
            restart(system)
            assert since(system, "raters-silent") == shown["since"]
            doors.publish(PORTAL, silent.repairs())
        restart_program(system, "intake.0")
        cleared = time.time()
        advance(system, "90d")
        assert since(system, "raters-silent") > cleared * 1000


def portals():
    with installation() as system, subprocess.Popen([sys.executable, f"{ROOT}/tests/kit/webhook_server.py", system.state],
                                                    stdout=subprocess.PIPE) as receiver, contextlib.ExitStack() as stack:
        stack.callback(receiver.kill)
        ctl, answer = system.doors.ctl, pathlib.Path(system.state, "status")
        for week in range(4):
            send_name(system, f"week-{week}")
            advance(system, "7d")
        advance(system, "10d")
        restart_program(system, "intake.0")  # or it would look within the hour
        with remedy("portal-silent", system):
            send_name(system, "again")
        answer.write_text("410")
        ctl("portals", "set", PORTAL, "--webhook", f"http://127.0.0.1:{int(receiver.stdout.readline())}/switch")
        system.doors.publish(PORTAL, application(1, PORTAL).opening())
        with remedy("webhook-given-up", system), remedy("webhook-dead", system) as shown:
            answer.unlink()
            ctl("portals", "push", PORTAL, "--from", re.search(r"outcome (\d+)", shown["detail"])[1])


def letters():
    with contextlib.closing(Relay()) as relay, installation(relay.settings()) as system:
        ctl, case = system.doors.ctl, application(1, PORTAL)
        relay.refuse_all("550 5.7.1 Relaying denied")
        system.doors.publish(PORTAL, case.opening())
        with remedy("mail-refused", system) as shown:
            restart(system)
            restart_program(system, "courier.0")
            advance(system, "10m")
            assert since(system, "mail-refused") == shown["since"]
            relay.mend()
            advance(system, "1h")
        wait_until("all letters", lambda: not ctl("mails", "list")["mails"])
        relay.refuse_all("550 5.1.1 No such user")
        system.doors.publish(PORTAL, application(2, PORTAL).opening())
        with remedy("mails-misaddressed", system):
            system.wait_quiet()
            assert {mail["code"] for mail in ctl("mails", "list", "--failed")["mails"]} == {"550 5.1.1"}
            relay.mend()
            ctl("mails", "retry", "--failed")


def namesakes():
    with installation() as system:
        for number, command in enumerate(("untie", "tie"), 1):
            case = application(number, PORTAL)
            system.doors.publish(PORTAL, case.opening())
            system.wait_quiet()
            member = Workspace(system).add("coordinator", ASSOCIATION, name=case.name, email=f"{command}@office.example")
            member.get(f"/staff/{ASSOCIATION}/my-records").submit("No, someone else")
            with remedy("namesake-waits", system):
                system.doors.ctl("staff", command, member.email, "--person", case.person, "--reason", "The association says so")
            system.doors.ctl("staff", "end", member.email, "--reason", "Has left")


def score(exams, examiner, points):
    desk = reader.sign_in(exams.fresh_link(examiner))
    code, = wait_until("a seat", desk.codes)
    desk.score(code, {f"trait{number}": points for number in range(1, 5)})
    return desk, code


def papers():
    """Secret counts are taken by the hour, so an hour passes after each remedy."""
    with ExamInstallation(readers=0) as exams:
        ctl = exams.doors.ctl
        case, = exams.cases
        exams.publish(case.event("exam.scheduled", {"examId": "EX-1", "sittingOn": exams.doors.today().isoformat()}))
        advance(exams, "16d")
        with remedy("exam-results-missing", exams):
            exams.sit(case)
        handle = exams.sealed()
        advance(exams, "4d")
        with remedy("paper-unassignable", exams):
            assert "Readings short: 2" in exams.said("exam", "show", handle)
            exams.newcomer(), exams.newcomer()
            advance(exams, "1h")
        wait_until("offers that end unopened", lambda: advance(exams, "4d") or "paper-unanswered" in exams.conditions())
        with remedy("paper-unanswered", exams):
            pair = exams.newcomer(), exams.newcomer()
            wait_until("their offers", lambda: all(map(exams.links, pair)) or advance(exams, "1d"))
            desk, code = score(exams, pair[0], 1)
            score(exams, pair[1], 5)
            desk.get(f"{desk.base}/seat/{code}")
            desk.press(code, "correct")
            advance(exams, "4d")
        with remedy("paper-correction", exams):
            assert f"exam correct {code}" in exams.said("exam", "show", handle)
            ctl("exam", "correct", code, "--decline", "--as", "ann")
            advance(exams, "1h")
        exams.enrol(*exams.readers[:2], active=False)  # so that no third reader can be found
        wait_until("the end of their offer", lambda: advance(exams, "4d") or "paper-unassignable" in exams.conditions())
        chief = Workspace(exams).add("chief-reader", ASSOCIATION)
        chief.get(f"/staff/{ASSOCIATION}/papers/{handle}").submit("Send to the committee")
        advance(exams, "8d")
        with remedy("paper-committee", exams):
            ctl("operators", "add", "cy", "--role", "coordinator", "--as", "ann")
            ctl("exam", "split", handle, "trait1=3,trait2=3,trait3=3,trait4=3", "--members", "ann,rob,cy", "--reason", "Agreed", "--as", "ann")
            advance(exams, "1h")


def the_gate_and_the_desks_letters():
    with ExamInstallation(readers=2) as exams, contextlib.closing(Relay()) as relay:
        script = pathlib.Path(exams.state, "run/service/exam.0/run")
        script.write_text(script.read_text().replace(f"{BUILD}/bin/endorse-exam", f"{BUILD}/tests/exam-with-wrong-recheck"))
        restart_program(exams, "exam.0")
        exams.sit(exams.cases[0])
        handle = exams.sealed()
        for examiner in exams.readers:
            score(exams, examiner, 4)
        advance(exams, "1h")
        with remedy("paper-gate", exams):
            assert exams.doors.ctl("exam", "show", handle)["held_because"]
            chief = Workspace(exams).add("chief-reader", ASSOCIATION)
            chief.get(f"/staff/{ASSOCIATION}/papers/{handle}").submit("Have it read anew")
            advance(exams, "1h")
        relay.refuse_all("550 5.1.1 No such user")
        restart(exams, smtp_url=f"smtp://127.0.0.1:{relay.port}", mail_from="no-reply@endorse.test")
        pair = exams.newcomer(), exams.newcomer()
        advance(exams, "1h")
        with remedy("desk-mails-failed", exams):
            relay.mend()
            exams.doors.ctl("mails", "retry", "--all")
            wait_until("the letters", lambda: all(relay.accepted(one.address) for one in pair))
            advance(exams, "1h")


if __name__ == "__main__":
    network.enter()
    for check in (a_hung_redis, programs, own_rules, lost_rules, the_audit, memory, applications_and_ages, portals, letters, namesakes,
                  papers, the_gate_and_the_desks_letters, a_hung_redis_of_three):
        if check.__name__ in sys.argv or len(sys.argv) == 1:
            check()
            print(f"{check.__name__}: ok", flush=True)
