/* wf_store_round.h - saves round trips while a batch is decided, or a question is answered.
 * See proto/SPEC.md, "Commits in flight".
 *
 * Within a round, each key and each row of change marks is read once, and new keys wait to share one write.  So only a
 * service's sole instance may have rounds, and it must not commit during one. */
#ifndef WF_STORE_ROUND_H
#define WF_STORE_ROUND_H

#include "wf_store.h"

/* `has_room`: the store took new work a moment ago, so no key needs to be written by itself to find that out. */
void wf_store_begin_round(struct wf_store *store, bool has_room);
/* Names a key that may be used in this round.  It is read along with the next key that has to be read, so it costs no round
 * trip of its own.  Does nothing outside a round. */
void wf_store_foresee(struct wf_store *store, unsigned partition, const char *name);
/* Reads the foreseen keys now. */
int wf_store_read_foreseen(struct wf_store *store, struct wf_error *error) WF_MUST_CHECK;
/* Puts the new keys on disk.  After a failure, nothing that was decided in the round may be committed. */
int wf_store_end_round(struct wf_store *store, struct wf_error *error) WF_MUST_CHECK;

#endif
