/* wf_outcomes.h - what a portal was told, by number: the newest are in its log (proto/SPEC.md 5.4), older ones
 * have left the store and come from endorse-audit. */
#ifndef WF_OUTCOMES_H
#define WF_OUTCOMES_H

#include "wf_worker.h"

struct wf_outcome_row {
    uint64_t sequence;
    struct wf_bytes value; /* packed Outcome */
};
struct wf_outcome_rows {
    struct wf_outcome_row *rows;
    size_t count;
    uint64_t last;     /* highest number that there is */
    bool is_copy_away; /* with an error: it is endorse-audit that does not answer, not the store */
};
/* Called once: within wf_outcomes_read where the log has them all, else in a later turn.  Everything is borrowed
 * for the call.  `error` NULL: the rows are those after the wanted number, none missing between. */
typedef void wf_outcomes_f(void *context, const struct wf_outcome_rows *rows,
                           const struct wf_error *error);
/* At most `limit` and some `bytes` of them.  `store`: a store of intake's, which outlives the answer. */
void wf_outcomes_read(struct wf_worker *worker, struct wf_store *store, const char *portal,
                      uint64_t after, size_t limit, size_t bytes, wf_outcomes_f *done,
                      void *context);

#endif
