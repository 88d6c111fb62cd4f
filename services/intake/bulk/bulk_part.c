/* Acts for many. */
#include "intake_part.h"

#include "bulk.h"
#include "bulk_tier.h"

static const struct intake_machine machines[] = {
    {&bulk_machine, .decode = bulk_decode, .perform = bulk_perform},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_BULK_PART, .seal = bulk_seal_part},
    {WF_MESSAGE_BULK_CLOSED, .seal = bulk_destroy_secret},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_BULKS_READ, NULL, NULL, bulk_views_answer},
    {0},
};

const struct intake_part bulk_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct bulk_tier),
    .turns = {bulk_runs_turn},
    .closes = {bulk_runs_close, bulk_list_close},
};
