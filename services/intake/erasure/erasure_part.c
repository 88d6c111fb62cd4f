/* What an erasure destroys outside the person's own record. */
#include "intake_part.h"

#include "erasure.h"
#include "erasure_tier.h"
#include "person_codec.h"

static const struct intake_machine machines[] = {
    {&erasure_machine, .decode = erasure_decode},
    {&person_machine, .perform = erasure_person_job},
    {0},
};

static const struct wf_handler handlers[] = {
    {WF_MESSAGE_APPLICATION_ERASED, .seal = erasure_destroy_application},
    {0},
};

static const struct wf_question questions[] = {
    {WF_MESSAGE_TEXTS_ASKED, NULL, NULL, erasure_texts_answer},
    {0},
};

const struct intake_part erasure_part = {
    .machines = machines,
    .handlers = handlers,
    .questions = questions,
    .state_size = sizeof(struct erasure_tier),
    .turns = {erasure_removed_turn, erasure_sweep_turn, erasure_rewrite_turn},
    .closes = {erasure_sweep_close},
};
