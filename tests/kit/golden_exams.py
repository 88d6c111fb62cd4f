"""An exam installation whose story has a golden file, `seen`.  It begins with the mentors eligible."""
import contextlib
import datetime

from exam_installation import ExamInstallation
from recorder import FIRST_DAY, Recorder


def day(ahead):
    return str(datetime.date.fromisoformat(FIRST_DAY) + datetime.timedelta(ahead))


class GoldenExams(ExamInstallation):
    def __init__(self, name, **options):
        super().__init__(**options)
        self.seen = Recorder(self, name)

    def _reach_exams(self):
        self.seen.go_to(FIRST_DAY)
        super()._reach_exams()
        self.seen.skip_letters()

    def __exit__(self, *error):
        with contextlib.ExitStack() as stack:
            stack.callback(super().__exit__, *error)
            self.seen.__exit__(*error)

    def sitting_day(self):
        return FIRST_DAY

    def at_desk(self, reader):
        member = self.seen.visitor(self.port + 1)
        member.sign_in(self.fresh_link(reader))
        return member
