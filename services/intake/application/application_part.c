/* What the application folder declares to intake.  The folder read/ shows applications. */
#include "intake_part.h"

#include "application_briefs.h"
#include "application_codec.h"
#include "application_details.h"
#include "application_essay.h"
#include "application_retention.h"
#include "application_staff.h"
#include "application_tier.h"

static const struct intake_machine machines[] = {
    {&application_machine, .decode = application_decode, .find_owner = application_find_owner},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_EDUCATION_ADDED, .seal = application_details_seal},
    {WF_MESSAGE_WORK_ADDED, .seal = application_details_seal},
    {WF_MESSAGE_TRAINING_ADDED, .seal = application_details_seal},
    {WF_MESSAGE_RSC_ADDED, .seal = application_details_seal},
    {WF_MESSAGE_ACTIVITY_ADDED, .seal = application_details_seal},
    {WF_MESSAGE_OWN_HOURS_ADDED, .seal = application_details_seal},
    {WF_MESSAGE_FILE_ACT, .seal = application_seal_act, .decode = application_decode_act},
    {WF_MESSAGE_DECISION_DROPPED, .decode = application_decode_drop},
    {WF_MESSAGE_ESSAY_SUBMITTED, .seal = application_seal_essay,
     .decode = application_decode_essay},
    {WF_MESSAGE_SANDBOX_SCORED, .seal = portal_seal_scores, .decode = portal_decode_scores},
    {0},
};

const struct intake_part application_part = {
    .machines = machines,
    .handlers = handlers,
    .state_size = sizeof(struct application_tier),
    .turns = {read_files_turn, application_retention_turn, application_marking_turn},
    .closes = {read_files_close, application_retention_close, application_marking_close},
};
