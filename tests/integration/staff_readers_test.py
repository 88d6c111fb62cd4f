#!/usr/bin/python3
"""Staff get no papers that their role rules out, whether the role or the enrollment came first, and no one gets the paper of
someone whose portfolio they could read."""
import functools

from exam_installation import ASSOCIATION, PORTAL, Examiner, ExamInstallation
from portals import HttpPortal, day
from system import wait_until
from workspace import Workspace

import reader

COORDINATOR, OPERATIONS = ("--role", "coordinator", "--association", ASSOCIATION), ("--role", "operations")


def give(exams, address, *role):
    account = exams.doors.ctl("staff", "add", address, "--name", "Sam Sample", "--no-email", *role)["account"]
    exams.wait_quiet()
    return account


def end(exams, address):
    exams.doors.ctl("staff", "end", address, "--reason", "Left")


def former_staff(exams):
    people = [Examiner(number) for number in range(10, 14)]
    for person, role in zip(people, ("coordinator", "stand-in", "auditor", "stand-in")):
        give(exams, person.address, "--role", role, "--association", ASSOCIATION)
    for person in people[:3]:
        end(exams, person.address)
    return people


def readers_of_another_application(exams):
    """The writer has also applied next door.  None of these has their reader's name or ID there."""
    case, people = exams.cases[0], [Examiner(number) for number in range(20, 25)]
    coordinator, replaced, advisor, unassigned, reviewer = people
    exams.doors.ctl("portals", "set", PORTAL, "--associations", f"{ASSOCIATION},VAIMH")
    robin = Workspace(exams).add("coordinator", "VAIMH", email=coordinator.address)
    tell = functools.partial(case.event, subject="application/earlier")
    exams.doors.publish(PORTAL, [
        *case.person_events("other-id", "Other Name", reviewer.address),
        tell("application.registered", {"association": "VAIMH", "personId": case.person, "category": "FA", "ageLine": "IMH",
                                        "registeredOn": day(5)})])
    url = "/staff/VAIMH/applications/earlier"
    for account in (give(exams, replaced.address, "--role", "advisor", "--association", "VAIMH"),
                    give(exams, "three@office.example", "--role", "advisor", "--association", "VAIMH")):
        assert robin.get(f"{url}/do/advisor").submit("Assign the advisor", advisor=account).status == 200
    give(exams, "three@office.example", "--role", "reviewer", "--association", "MI-AIMH", "--person", advisor.key)
    account = give(exams, unassigned.address, "--role", "reviewer", "--association", "VAIMH")
    missing = set(HttpPortal(exams, PORTAL).get("/v1/applications/earlier").json["missing"])
    exams.doors.publish(PORTAL, [
        *(tell("application.exception.granted", {"exceptionId": code, "requirement": code, "reason": "A test", "decidedBy": "board"})
          for code in missing),
        tell("application.submitted", {"submittedOn": day(0)}), tell("application.reviewer.assigned", {"reviewerId": "other-id"})])
    exams.wait_quiet()
    assert robin.post(f"{url}/reviewers", reviewer=account).status == 200
    assert robin.post(f"{url}/do/unassign", item=account).status == 200
    exams.doors.publish(PORTAL, [tell("application.withdrawn", {})])
    for person in replaced, unassigned:
        end(exams, person.address)
    return people


def seats(exams, person):
    desk = reader.sign_in(exams.fresh_link(person))
    return lambda: desk.get(desk.base).count('<span class="words">Waiting')


def main():
    with ExamInstallation(readers=0) as exams:
        barred = [Examiner(number) for number in range(1, 5)]
        neighbor, reviewer = Examiner(5), Examiner(6)
        give(exams, barred[0].address.upper(), *COORDINATOR)
        give(exams, "one@office.example", *OPERATIONS, "--person", barred[1].key)
        auditors = [Examiner(number) for number in range(7, 10)]
        for auditor in auditors:
            give(exams, auditor.address, "--role", "auditor", "--association", ASSOCIATION)
        barred += auditors + former_staff(exams) + readers_of_another_application(exams)
        exams.enrol(*barred)
        give(exams, barred[2].address, *OPERATIONS)
        give(exams, "two@office.example", *COORDINATOR)
        give(exams, "two@office.example", "--role", "reviewer", "--association", ASSOCIATION, "--person", barred[3].key)
        exams.sit(exams.cases[0])
        exams.sealed()
        exams.wait_quiet()
        assert not any(map(exams.links, barred)), [person.number for person in barred if exams.links(person)]

        give(exams, neighbor.address, "--role", "coordinator", "--association", "MI-AIMH")
        give(exams, reviewer.address, "--role", "reviewer", "--association", ASSOCIATION)
        exams.enrol(neighbor, reviewer)
        wait_until("a coordinator of another association reads", seats(exams, neighbor))
        offers = seats(exams, reviewer)
        wait_until("a reviewer reads", offers)

        give(exams, reviewer.address, *COORDINATOR)
        wait_until("a new coordinator loses the paper", lambda: not offers())
        assert not any(map(exams.links, barred)), "staff were asked to take over"
        for person in barred[0], reviewer:
            end(exams, person.address)
        exams.wait_quiet()
        assert not exams.links(barred[0]) and not offers(), "a former coordinator was asked"
        end(exams, barred[2].address)
        offers = seats(exams, barred[2])
        wait_until("former operations staff read", offers)
        exams.publish(*(exams.cases[0].event(kind, data, "application/later") for kind, data in (
            ("application.registered", {"association": ASSOCIATION, "personId": exams.cases[0].person, "category": "FS",
                                        "ageLine": "ECMH", "registeredOn": day(1)}),
            ("application.advisor.assigned", {"advisorId": barred[2].key}))))
        wait_until("the writer's new advisor loses the paper", lambda: not offers())
    print("staff_readers_test: ok")


if __name__ == "__main__":
    main()
