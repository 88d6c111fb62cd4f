/* wf_outcomes.h - reads a portal's outcomes by number. The newest are in its log in Redis, and
 * older ones come from endorse-audit. See proto/SPEC.md, "Outcomes". */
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
    uint64_t last;       /* highest number that there is */
    bool is_copy_away;   /* the error comes from endorse-audit, not the store */
    bool is_lost;        /* the audit copy lacks the next outcomes; the error says which */
    uint64_t after_lost; /* the first sequence after the lost ones */
};
/* Shown as a webhook's last answer while its next outcomes are lost. `after_lost` is appended. */
#define WF_OUTCOMES_LOST "lost from our archive; next: "
/* Called once: inside wf_outcomes_read if the log has all rows, otherwise in a later turn.  Everything
 * is borrowed for the call.  Without an `error`, the rows follow the requested number with no gap. */
typedef void wf_outcomes_f(void *context, const struct wf_outcome_rows *rows,
                           const struct wf_error *error);
/* Reads at most `limit` outcomes and about `bytes` bytes.  `store` is intake's, and must outlive the
 * answer. */
void wf_outcomes_read(struct wf_worker *worker, struct wf_store *store, const char *portal,
                      uint64_t after, size_t limit, size_t bytes, wf_outcomes_f *done,
                      void *context);

#endif
