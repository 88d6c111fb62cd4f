/* wf_results.h - what became of a portal's event, for both doors. See proto/SPEC.md,
 * "An event". */
#ifndef WF_RESULTS_H
#define WF_RESULTS_H

#include "wf_arena.h"
#include "wf_worker.h"

#include "endorse/v1/door.pb-c.h"

enum { WF_RESULT_ARENA = 128 * 1024 };

/* The result in the answer to an event that was taken.  It lives in the arena and borrows from the outcome.
 * NULL: release 0.1 stored the event, without a result. */
Endorse__V1__EventResult *wf_result_of(const struct wf_outcome *outcome, struct wf_arena *arena);
/* Whether the plan is for an act that was parked, so that its receipt said "pending". */
bool wf_result_was_pending(const struct wf_plan *plan);
/* Fills in the event's receipt and its result as it stands now, both in the arena.  WF_NOT_FOUND: this portal
 * sent no such event, or its key has expired.  `store` is intake's, and `event` is valid.  `portal` may
 * be the actor of staff or of an operator instead. */
int wf_result_read(struct wf_store *store, const char *portal,
                   const Endorse__V1__EventRequest *event, struct wf_arena *arena,
                   Endorse__V1__Receipt *receipt, struct wf_error *error) WF_MUST_CHECK;

#endif
