/* wf_current.h - an aggregate as its program knows it now, for a seal step that must look at one. */
#ifndef WF_CURRENT_H
#define WF_CURRENT_H

#include "wf_domain.h"

/* Fills the whole state, which stays zeroed if there is no such aggregate.  One that this instance has in memory takes
 * no round trip, and includes the decisions of this turn that are not stored yet. */
int wf_current_read(struct wf_worker *worker, const struct wf_machine *machine, const char *id,
                    void *state, struct wf_error *error) WF_MUST_CHECK;

#endif
