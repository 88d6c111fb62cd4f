#!/usr/bin/python3
"""Puts faults, earlier ones and made-up ones, into a copy of their program, one at a time.  The checks of the random years
must notice each.  To be quick, this plays only the scene that leads to the fault, also once without any fault."""
import collections
import contextlib
import io
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile

from random_years.plan import rehearsal
from random_years.run import play
from system import BUILD, ROOT, skip

Fault = collections.namedtuple("Fault", "what check scene months file right wrong")
FAULTS = [
    Fault("a credential names another category than the registry", "credentials", "imported", 1, "intake/registry/badge/badge_answers.c",
          "wf_category_title(wf_policy_edition(association, standing->since),\n" + 35 * " " + "standing->category, standing->age_line)",
          "wf_policy_edition(association, standing->since)->categories[standing->category].label"),
    Fault("no one is told of a review without a due date", "waits", "silent-reviewer", 4, "intake/application/briefs/application_brief.c",
          "SLOW_REVIEW_DAYS = 90", "SLOW_REVIEW_DAYS = 9000"),
    Fault("a refused transfer gives the person away", "words", "moves-in-vain", 1, "intake/person/standing/person_standing_core.c",
          "= PERSON_REASON_TRANSFER_NOT_POSSIBLE;", "= PERSON_REASON_TRANSFER_NOT_POSSIBLE; person_vouch(work, work->event->is.fact.target);"
          "person_remember_portal(work->after, work->event->is.fact.target, work->event->meta.actor);"),
    Fault("the reason for undoing an import outlives an erasure", "words", "erased-after-undo", 1, "intake/staff/log/staff_log_reason.c",
          "if (about.person[0] || about.application[0] || line->n_people)", "if ((about.person[0] || about.application[0]) && !line->n_people)"),
    Fault("an Undo leaves what was imported under a sanction", "undo", "listed-under-sanction", 1, "renewal/endorsement/standing_import_core.c",
          "one->status == one->imported_into &&", "false &&"),
    Fault("after a join, a letter links to no entry", "links", "joined-while-applying", 1, "courier/delivery/mail_sender.c",
          "joined.id[0] ? joined.id : NULL", "NULL"),
    Fault("a listed import has an expired credential", "credentials", "never-released", 5, "intake/person/standing/badge_dates_core.c",
          "today <= listed ? listed : today", "listed"),
    Fault("a payment that the page asks for after the last late day becomes a credit", "paid", "sends-late", 4,
          "renewal/fees/standing_charge_core.c", ".last_day = standing_counts_until(", ".last_day = standing_last_day("),
    Fault("sending the page brings back someone who has lapsed", "back", "sends-late", 4, "renewal/requirements/standing_office_core.c",
          "(work->event->is_undone ||", "true || (work->event->is_undone ||"),
    Fault("downloads leave out what waits for the office", "owed: .*owing.csv", "sends-in-time", 2, "staff/people/people_words.c",
          "if (!awaited[0])", "if (true)"),
    Fault("whoever can renew late is not on the list of the lapsed", 'owed: .*"lapsed', "sends-late", 4, "renewal/views/standing_staff_lists.c",
          "(list == STANDING_STAGE_LAPSED && summary->has_lapsed)", "false"),
    Fault("the renewal page does not mention a returned check", 'owed: .*"check returned', "bounces-and-hears-no", 2, "gateway/renew/renew_pages.c",
          'wf_number_in(check, "amount")', "0"),
    Fault("Today says that the time of someone who waits has run out", "owed: .*Today", "sends-late", 4, "renewal/views/standing_today_deadlines.c",
          "!standing_awaits_office(VIEW_OF(at), one->term.due) &&", ""),
    # The rest are made up, for the checks that no earlier fault reaches.
    Fault("a sanctioned person is asked to renew", "letters", "moves-in-vain", 1, "renewal/status/standing_sanction_core.c",
          "standing_notify(work, STANDING_MAIL_INACTIVE, moved, since)", "standing_notify(work, STANDING_MAIL_OPENED, moved, since)"),
    Fault("the first entry of hours is lost", "once", "impatient", 1, "intake/read/person_view.c", "bytes = 0; i-- > 0;", "bytes = 0; i-- > 1;"),
    Fault("a form that is sent twice counts twice", "doubled", "clicks-twice", 1, "gateway/../../common/web/page/page_input.c",
          "page_mac(page, wf_buffer_string(&text), web->form_id);", ""),
    Fault("any portal can add to a person's hours", "strangers", "strangers-hours", 1, "intake/person/access/person_admit_core.c",
          "return may_add(state, event);", "return PERSON_REASON_NONE;"),
    Fault("notes go along with a transfer", "words: .* a note on", "moves-and-is-erased", 1, "intake/person/contact/person_log.c",
          "association[0] ? strcmp(association, reading->association) != 0", "association[0] ? false"),
    Fault("a name is logged", "words: log/.* stores", "imported", 1, "intake/person/identity/person_seal.c",
          "*text = (char *)hex.data;", "perror(*text); *text = (char *)hex.data;"),
    Fault("a paper is not redacted", "words: a reader sees", "fails", 1, "intake/exam/paper/intake_paper_redact.c",
          "size_t count = collect_going(state, result, answer, going);", "size_t count = 0;"),
    Fault("the deadline does not wait for a provider", 'owed: .*"lacks supervision', "names-a-stranger", 6, "renewal/requirements/standing_office_core.c",
          "lacks &= ~(unsigned)WF_NEED_RSC;", ";"),
    Fault("a yes proposes a membership that ends too early", "office: .* a yes", "says-so-and-is-believed", 6, "staff/people/notices/renewal_notices.c",
          'staff_iso(page, people_int(notice, "memberThrough"))', 'staff_iso(page, people_int(notice, "on"))'),
    Fault("letters leave out the fee", "owed: .*the newest letter", "has-the-hours", 1, "renewal/letters/standing_missing_items.c",
          "list_renewal(at, about, 0, language)", "list_renewal(at, about, WF_NEED_FEE, language)"),
    Fault("a portal reads that nothing is missing", "owed: .*the portal", "has-the-hours", 1, "renewal/views/standing_shown.c",
          "!(is_hours && is_attested)", "false"),
    Fault("the committee is not told of its paper", "waits: a paper", "undecided", 1, "staff/papers/papers_area.c",
          'add_line(page, list, &vote, staff_url(page, "/committee"));', "")]


def build_with(fault, folder):
    """The changed file is linked before the libraries, so it takes the place of the right one."""
    source, program = pathlib.Path(ROOT, "services", fault.file).resolve(), "endorse-" + fault.file.split("/")[0]
    assert source.read_text().count(fault.right) == 1, f"{fault.file} has changed. Write this fault anew: {fault.what}"
    (folder / "wrong.c").write_text(source.read_text().replace(fault.right, fault.wrong))
    subprocess.run(["cp", "-r", pathlib.Path(BUILD, "bin"), folder], check=True)
    commands = json.loads(pathlib.Path(BUILD, "compile_commands.json").read_text())
    words = shlex.split(next(each["command"] for each in commands if pathlib.Path(each["file"]).resolve() == source))
    subprocess.run([*words[:words.index("-o")], "-w", "-I", source.parent, "-o", folder / "wrong.o", "-c", folder / "wrong.c"], cwd=BUILD, check=True)
    link = subprocess.check_output(["ninja", "-t", "commands", "-s", f"bin/{program}"], cwd=BUILD, text=True)
    assert f"-o bin/{program}" in link, link
    subprocess.run(link.replace(f"-o bin/{program}", f"{folder}/wrong.o -o {folder}/bin/{program}"), shell=True, cwd=BUILD, check=True)


def complaint_about(fault):
    with tempfile.TemporaryDirectory() as folder, contextlib.redirect_stdout(io.StringIO()):
        os.chmod(folder, 0o755)
        os.mkdir(f"{folder}/state")
        build_with(fault, pathlib.Path(folder))
        try:
            play(rehearsal([fault.scene], fault.months), "earlier-fault", state=f"{folder}/state",
                 environment={"ENDORSE_BUILD": folder, "ENDORSE_BUILT": f"{folder}/bin"})
        except AssertionError as error:
            return str(error).splitlines()[0]
    return "nothing"


def main():
    if not pathlib.Path(BUILD, "build.ninja").exists():
        skip("it asks Ninja how to link; deploy/test builds with Ninja")
    faults = [fault for fault in FAULTS if fault.scene in sys.argv or len(sys.argv) == 1]
    missed = []
    for fault in faults:
        complaint = complaint_about(fault)
        print(f"{fault.what}\n    {complaint[:200]}", flush=True)
        missed += [fault.what] * (not re.match(fault.check + r"\b", complaint))
    play(rehearsal([fault.scene for fault in faults], max(fault.months for fault in faults)), "no-fault")
    assert not missed, f"not noticed: {missed}"


if __name__ == "__main__":
    main()
