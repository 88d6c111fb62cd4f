/* application_materials.h - the wait for a material that the association has neither published nor chosen.  Pure. */
#ifndef APPLICATION_MATERIALS_H
#define APPLICATION_MATERIALS_H

#include "application_rules.h"

/* Notes which materials the application waits for, and goes on with what waited.  True if they changed. */
bool application_follow_materials(struct application_work *work);
/* Whether the event is the answer of a rater's record, which would send them a form that is not chosen yet.  The record
 * is asked again after the choice. */
bool application_defers_rater(const struct application_work *work);
/* Whether the deadline `ends` waits for its letter, or for a material. */
bool application_is_on_hold(const struct application_state *state, wf_time ends);
/* application_letters_core.c: moves the deadline `ends` by days that were lost. */
void application_give_days(struct application_work *work, wf_time ends, int32_t days);

#endif
