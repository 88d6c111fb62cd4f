/* What is looked up in other records before an event reaches its machine. */
#include "intake_part.h"

#include "admission_tier.h"
#include "application_codec.h"
#include "person_codec.h"
#include "person_sender_check.h"
#include "portal_admit.h"

static const struct wf_question questions[] = {
    {WF_MESSAGE_APPLICATION_OWNER_ASKED, &application_machine, NULL, portal_owns_application},
    {WF_MESSAGE_PERSON_OWNER_ASKED, &person_machine, NULL, portal_owns_standing},
    {WF_MESSAGE_REVIEWER_ASKED, &application_machine, NULL, portal_reviewer_answer},
    {0},
};

const struct intake_part admission_part = {
    .questions = questions,
    .guard = person_check_add,
    .state_size = sizeof(struct admission_tier),
};
