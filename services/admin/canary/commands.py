"""Sends a canary through a running installation and looks for it wherever it must not be.

Two invented applicants, with and without a profile, take the exam.  Their identity fields are all random words.  Afterward,
everything a reader can see, all logs, metrics, key names, and the data of exam and desk are searched for those words
(services/admin/README.md).

Exit codes: 0 nothing was found; 1 something was found, with one JSON line per place; 2 the run did not finish.
"""
import argparse
import json
import traceback
from pathlib import Path

from doors import Doors

from ..command_line import Options, note
from ..installation import Installation, Refused
from . import course, exam_office, scanner


def fly(options: argparse.Namespace, has_profile: bool) -> scanner.Report:
    canary = course.Canary(options.association, options.region, mail_domain=options.mail_domain, has_profile=has_profile)
    report = scanner.Report(scanner.Scanner(canary.fields))
    run = course.Course(Doors(options.state, options.port), canary, report, options.seconds, options.maildir)
    try:
        run.to_the_exam()
        run.to_the_readers()
        run.read(disagree=options.office and has_profile)
        if options.office and has_profile:
            exam_office.look(run)
        run.scan()
    finally:
        run.leave()
    return report


def check_mail(options: argparse.Namespace) -> None:
    """The canary follows the links in its emails.  Those to the workspace it gets from endorsectl."""
    courier = [row for row in Doors(options.state, options.port).ctl("workers", may_fail=True) if row["name"] == "courier.0"]
    if missing := [name for row in courier for name in row.get("missing_settings", "").split(", ") if name not in ("", "staff_url")]:
        raise course.Stopped(f"its emails cannot leave until you set {', '.join(missing)}")


def main():
    parser = Options("canary/run", __doc__)
    parser.add_argument("--state", default="var", help="folder of the installation (default var/)")
    parser.add_argument("--port", type=int, default=8080, help="port of its pages (default 8080)")
    parser.add_argument("--association", default="MassAIMH", help="association whose rules the canary meets (default MassAIMH)")
    parser.add_argument("--region", default="US-MA", help="where the canary lives (default US-MA)")
    parser.add_argument("--maildir", metavar="DIR", help="where the relay delivers what is sent to DOMAIN and readers.DOMAIN; links are "
                        "read there (default: the sandbox mailbox, which stays empty when a relay is set)")
    parser.add_argument("--mail-domain", metavar="DOMAIN", help="email domain of the canary; its readers use "
                        "readers.DOMAIN; needs --maildir")
    parser.add_argument("--office", action="store_true", help="also search the exam office's pages; the coordinators get an "
                        "email about each of the three roles that this takes for a moment")
    parser.add_argument("--seconds", type=int, default=120, help="seconds to wait for each step (default 120)")
    options = parser.parse_args()
    if bool(options.maildir) != bool(options.mail_domain):
        parser.error("--maildir and --mail-domain belong together")
    try:
        here = Installation(Path(options.state))
        here.refuse_if_absent()
        here.refuse_rehearsal()
        check_mail(options)
        report = fly(options, has_profile=True)
        if not report.finds:
            report = fly(options, has_profile=False)
    except (course.Stopped, Refused, SystemExit, OSError) as error:
        note(f"canary: {error}")
        return 2
    except Exception:  # Python's own exit code, 1, would say that something was found
        traceback.print_exc()
        return 2
    for find in report.finds:
        print(json.dumps(find))
    note(f"canary: {len(report.finds)} finds in {report.looked}")
    return 1 if report.finds else 0
