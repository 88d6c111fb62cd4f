/* The side of the exam that knows who is who: papers, readers, and operators. */
#include "intake_part.h"

#include "exam_tier.h"
#include "intake_paper_codec.h"
#include "intake_paper_gather.h"
#include "intake_paper_queue.h"
#include "intake_paper_registrar.h"
#include "intake_paper_view.h"
#include "office.h"
#include "operator_codec.h"
#include "operator_desk.h"
#include "operator_seal.h"
#include "person_core.h"
#include "reader_codec.h"
#include "reader_knows.h"
#include "reader_office.h"
#include "reader_people.h"
#include "reader_roll.h"
#include "redact_fold.h"
#include "report.h"
#include "wf_config.h"

static int open_tier(struct intake *intake, const struct wf_config *config, struct wf_error *error)
{
    if (wf_config_key(config, "conflict-key", intake->exam->conflict_key, error) < 0)
        return -1;
    return redact_find_spellers(error);
}

static void meet_person(struct intake *intake, const struct person_state *person)
{
    reader_roll_meet(intake, person->reader);
}

static const struct intake_machine machines[] = {
    {&intake_paper_machine, .decode = intake_paper_decode, .operator_seal = operator_seal_act,
     .perform = intake_paper_perform, .job_size = sizeof(struct intake_paper_job),
     .find_owner = intake_paper_find_owner},
    {&reader_machine, .decode = reader_decode, .operator_seal = operator_seal_act,
     .perform = reader_perform, .job_size = sizeof(struct reader_job)},
    {&operator_machine, .decode = operator_decode, .operator_seal = operator_seal_act},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_CHECK_DONE, .seal = operator_seal_check},
    {WF_MESSAGE_CHECK_ENTERED, .seal = operator_seal_check},
    {WF_MESSAGE_FEEDBACK_APPROVED, .seal = office_seal_for_applicant},
    {WF_MESSAGE_READER_AMENDED, .seal = operator_seal_act},
    {WF_MESSAGE_READER_DETAILS_SET, .seal = reader_knows_seal},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_ESSAYS_ASKED, NULL, NULL, report_essays_answer},
    {WF_MESSAGE_OPERATOR_LIST, NULL, NULL, operator_list},
    {WF_MESSAGE_READERS_READ, NULL, NULL, reader_views_answer},
    {WF_MESSAGE_READER_DETAILS_ASKED, &reader_machine, NULL, reader_details_answer},
    {WF_MESSAGE_DESK_PEOPLE_ASKED, NULL, NULL, reader_people_answer},
    {WF_MESSAGE_REDACTION_LIST, NULL, NULL, intake_paper_list_redactions},
    {WF_MESSAGE_CHECK_LIST, NULL, NULL, intake_paper_list_checks},
    {WF_MESSAGE_CHECK_VIEW, &intake_paper_machine, NULL, intake_paper_view_check},
    {WF_MESSAGE_PAPER_TEXT_READ, NULL, NULL, office_text_answer},
    {WF_MESSAGE_CHECKS_READ, NULL, NULL, intake_paper_checks_answer},
    {WF_MESSAGE_CHECK_TEXT_READ, &intake_paper_machine, NULL, intake_paper_check_text_answer},
    {WF_MESSAGE_ACCOUNTS_ASKED, NULL, NULL, reader_find_accounts},
    {WF_MESSAGE_REDACTION_VIEW, &intake_paper_machine, NULL, intake_paper_view_redaction},
    {WF_MESSAGE_UNBLIND_VIEW, &intake_paper_machine, NULL, intake_paper_view_unblinded},
    {0},
};

const struct intake_part exam_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct exam_tier),
    .meet_person = meet_person,
    .open = open_tier,
    .door_turns = {reader_people_turn},
    .closes = {intake_paper_queue_close, reader_roll_close},
};
