/* pace_queue_stored.h - what the queue of letters keeps across a restart: who waits, and what has
 * used the limits.  Both are indexes that a letter's own commit writes. */
#ifndef PACE_QUEUE_STORED_H
#define PACE_QUEUE_STORED_H

#include "effect_core.h"
#include "pace_core.h"
#include "wf_worker.h"

#include <glib.h>

void pace_queue_stored_plan(const struct effect_event *event, const struct effect *before,
                            const struct effect *after, struct wf_plan *plan);

/* Counts this instance's letters of the last day into `pace`.  A failure counts none. */
int pace_queue_stored_use(struct wf_worker *worker, struct pace *pace,
                          struct wf_error *error) WF_MUST_CHECK;

typedef void pace_queue_stored_f(void *context, const char *id, const struct effect *effect);
/* Gives this instance's waiting letters whose IDs are not in `known`, the oldest first. */
int pace_queue_stored_waiting(struct wf_worker *worker, GHashTable *known,
                              pace_queue_stored_f *each, void *context,
                              struct wf_error *error) WF_MUST_CHECK;

#endif
