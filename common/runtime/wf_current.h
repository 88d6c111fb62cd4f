/* wf_current.h - an aggregate as its program knows it now, for a seal step that must look at one. */
#ifndef WF_CURRENT_H
#define WF_CURRENT_H

#include "wf_domain.h"

/* `state` must be zeroed, or hold an earlier state of this machine.  It ends up zeroed if there is no such aggregate.  One that
 * this instance has in memory takes no round trip, and includes the decisions of this turn that are not stored yet. */
int wf_current_read(struct wf_worker *worker, const struct wf_machine *machine, const char *id,
                    void *state, struct wf_error *error) WF_MUST_CHECK;
/* Its fields, borrowed until the next step; NULL if this instance does not have it in memory. */
const struct wf_fields *wf_current_fields(struct wf_worker *worker, const char *kind,
                                          const char *id);
/* A number that tells a periodic check whether anything may have changed. It changes with each
 * commit of this instance, reload, loss of the store, and quarter hour of business time, and so at
 * midnight in any time zone. */
uint64_t wf_current_mark(const struct wf_worker *worker);

#endif
