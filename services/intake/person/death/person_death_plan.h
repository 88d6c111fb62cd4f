/* person_death_plan.h - the messages that follow from a death, and from its Undo. */
#ifndef PERSON_DEATH_PLAN_H
#define PERSON_DEATH_PLAN_H

#include "intake.h"
#include "person_core.h"

/* wf_handler.seal: names the watcher that has the person's email address, if there is one. */
intake_seal_f person_seal_death;
/* Carries out PERSON_PASS_DEATH and PERSON_NOTIFY_WATCHER. */
void person_death_plan(const struct person_state *after, const struct person_event *event,
                       const struct person_effect *effect, struct wf_plan *plan);

#endif
