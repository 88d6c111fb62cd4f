/* erasure_tier.h - what the erasure tier keeps outside its machines. */
#ifndef ERASURE_TIER_H
#define ERASURE_TIER_H

#include "intake.h"

#include <glib.h>

struct erasure_tier {
    GPtrArray *unswept; /* owned: IDs that erasure_sweep.c has left; NULL: not searched yet */
    wf_time sweep_again_at;
    GSList *removed;      /* owned: IDs of the people whom an Undo removed in this turn */
    wf_time rewrite_at;   /* monotonic: next rewrite of the store's log, or 0 */
    bool paper_forgotten; /* a paper's key was destroyed since the last turn */
    bool owes_rewrite;    /* a key was destroyed while the store was rewriting its log */
};

#endif
