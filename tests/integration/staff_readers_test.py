#!/usr/bin/python3
"""Staff get no papers that their role rules out, whether the role or the enrollment came first.  Intake SPEC 12.1."""
from exam_installation import ASSOCIATION, Examiner, ExamInstallation
from system import wait_until

import reader

COORDINATOR, OPERATIONS = ("--role", "coordinator", "--association", ASSOCIATION), ("--role", "operations")


def give(exams, address, *role):
    exams.doors.ctl("staff", "add", address, "--name", "Sam Sample", "--no-email", *role)
    exams.wait_quiet()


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
        barred += auditors
        exams.enrol(*barred)
        give(exams, barred[2].address, *OPERATIONS)
        give(exams, "two@office.example", *COORDINATOR)
        give(exams, "two@office.example", "--role", "reviewer", "--association", ASSOCIATION, "--person", barred[3].key)
        exams.sit(exams.cases[0])
        exams.sealed()
        exams.wait_quiet()
        assert not any(map(exams.links, barred)), "staff were asked to read"

        give(exams, neighbor.address, "--role", "coordinator", "--association", "MI-AIMH")
        give(exams, reviewer.address, "--role", "reviewer", "--association", ASSOCIATION)
        exams.enrol(neighbor, reviewer)
        wait_until("a coordinator of another association reads", seats(exams, neighbor))
        offers = seats(exams, reviewer)
        wait_until("a reviewer reads", offers)

        give(exams, reviewer.address, *COORDINATOR)
        wait_until("a new coordinator loses the paper", lambda: not offers())
        assert not any(map(exams.links, barred)), "staff were asked to take over"
        exams.doors.ctl("staff", "end", barred[0].address, "--reason", "Left")
        wait_until("a former coordinator reads", seats(exams, barred[0]))
    print("staff_readers_test: ok")


if __name__ == "__main__":
    main()
