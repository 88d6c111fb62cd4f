/* wf_store_round.h - saves round trips while a batch is decided.
 * See proto/SPEC.md, "Commits in flight".
 *
 * Within a round, each key and each row of change marks is read once, and new keys wait to share one write.  So only a
 * service's sole instance may have rounds, and it must not commit during one. */
#ifndef WF_STORE_ROUND_H
#define WF_STORE_ROUND_H

#include "wf_store.h"

void wf_store_begin_round(struct wf_store *store);
/* Reads in one round trip the keys that are about to be used.  It fills no value, and does nothing outside a round. */
int wf_store_foresee(struct wf_store *store, const struct wf_secret_read *reads, size_t count,
                     struct wf_error *error) WF_MUST_CHECK;
/* Puts the new keys on disk.  After a failure, nothing that was decided in the round may be committed. */
int wf_store_end_round(struct wf_store *store, struct wf_error *error) WF_MUST_CHECK;

#endif
