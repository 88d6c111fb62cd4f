"""An installation with applications to work on.  In MassAIMH the coordinator decides; in VAIMH two reviewers do."""
import contextlib
import datetime
import itertools
import os
import shutil
import tempfile

from association import Association
from relay import Relay
from story import answer_form, application
from system import ROOT, System, wait_until
from workspace import Workspace

import cast

MASS, VIRGINIA = "MassAIMH", "VAIMH"
RULES = {MASS: ["decided_by = coordinator", "draft_expiry_days = 365"],
         VIRGINIA: ["reviewers = 2", "consensus = true", "review_windows = rolling", "review_mode = parallel"]}


class House:
    def __init__(self, system, relay, rules=None, others=(VIRGINIA,)):
        self.system, self.relay, self.rules = system, relay, rules
        self.office = Association(system, MASS, "portal", others=others)
        self.office.advance_to(self.office.today() + datetime.timedelta(days=1))
        self.workspace = Workspace(system)
        self.numbers = itertools.count(10, 10)

    def draft(self, name, association=MASS, has_address=True):
        """Has all but its ratings."""
        cast.TODAY = self.office.today()
        case = application(next(self.numbers), "portal", association=association,
                           region="US-MA" if association == MASS else "US-VA")
        case.name, case.email = name, f"applicant{case.number}@home.example"
        case.url = f"/staff/{association}/applications/{case.id}"
        case.review_url = f"/staff/{association}/reviews/{case.id}"
        self.office.tell(*(event for event in case.opening() if has_address or case.email not in str(event)))
        return case

    def submitted(self, name, association=MASS, against=False, remark=None, has_address=True):
        case = self.draft(name, association, has_address)
        case.raters[2].recommends = not against
        if remark:
            case.raters[0].remark = remark
        for rater in case.raters:
            answer_form(self.link_of(rater.email), rater)
            self.system.wait_quiet()
        self.office.tell(*case.submission())
        if has_address:
            self.letter(case.email, "We received")
        else:
            self.system.wait_quiet()
        return case

    def letters(self, address, words=""):
        texts = [f"{message['Subject']}\n{message.get_body(('plain',)).get_content()}"
                 for message in self.relay.messages() if address in dict(message.raw_items())["To"]]
        return [" ".join(text.split()) for text in texts if words in text]

    def letter(self, address, words=""):
        return wait_until(f"a letter to {address} with {words!r}", lambda: self.letters(address, words))[-1]

    def link_of(self, address):
        return next(word for word in self.letter(address, "/rate/").split() if "/rate/" in word)

    def read(self, case):
        return self.office.door.get(f"/v1/applications/{case.id}").json

    def pass_time(self, span="31m"):
        assert self.system.doors.run("clock", "advance", span) == 0


@contextlib.contextmanager
def applications_house(others=(VIRGINIA,), settings="", editions=RULES, options=()):
    """others: the associations that the portal serves besides MassAIMH.  options: those of deploy/run."""
    with tempfile.TemporaryDirectory() as rules, contextlib.closing(Relay()) as relay:
        shutil.copytree(os.path.join(ROOT, "deploy", "policy"), rules, dirs_exist_ok=True)
        for association, lines in editions.items():
            with open(os.path.join(rules, f"{association}.conf"), "a", encoding="utf-8") as file:
                file.write('edition "2026-02-02" {\n' + "".join(f"  {line} # assumed\n" for line in lines) + "}\n")
        with System(*options, settings=f'policy_dir = "{rules}"\n' + relay.settings() + settings) as system:
            yield House(system, relay, rules, others)
