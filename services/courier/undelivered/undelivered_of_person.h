/* undelivered_of_person.h - the letters that have not left, for the pages that list
 * someone's emails. */
#ifndef UNDELIVERED_OF_PERSON_H
#define UNDELIVERED_OF_PERSON_H

#include "effect_core.h"
#include "wf_worker.h"

/* Whether the letter left only after an operator's retry. */
bool effect_is_resent(const struct effect *effect);
void effect_unsent_plan(const char *id, const struct effect *before, const struct effect *after,
                        struct wf_plan *plan);
/* Writes {"unsent": [{"letter", "request", "asked", "requested"}], "resent": {ID: true}, "is_paused"}
 * for an asker, given as "<kind>/<id>". A row may have the flag "waiting" or "failed".
 * For "results/<application>", the rows are its exam results, and those that left have the flag "sent". */
int effect_unsent_answer(struct wf_worker *worker, const char *asker, struct wf_buffer *reply,
                         struct wf_error *error) WF_MUST_CHECK;

#endif
