/* person_email_change_plan.h - the messages that follow a change of a person's email address. */
#ifndef PERSON_EMAIL_CHANGE_PLAN_H
#define PERSON_EMAIL_CHANGE_PLAN_H

#include "intake.h"
#include "person_core.h"

/* Sends what the effects PERSON_NOTIFY_FORMER, PERSON_PASS_FORMER, PERSON_PASS_ADDRESS, and PERSON_END_LISTING_LINKS ask for. */
void person_address_plan(const struct intake *intake, const struct person_state *before,
                         const struct person_event *event, const struct person_effect *effect,
                         struct wf_plan *plan);

#endif
