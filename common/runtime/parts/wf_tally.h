/* wf_tally.h - one instance's share of the queues' figures, kept current by its commits so that a
 * heartbeat reads nothing. */
#ifndef WF_TALLY_H
#define WF_TALLY_H

#include "wf_queue.h"

#include <glib.h>

struct wf_tally_entry {
    struct wf_pending pending;
    wf_time owed_since; /* as `pending.since`, which is WF_NEVER once all is given up */
    char id[WF_ID_MAX + 1];
};

/* Of one queue. */
struct wf_tally {
    GSequence *entries;  /* the oldest first */
    GHashTable *indexes; /* an aggregate's ID -> its index in `entries` */
    int64_t ready, retry, given_up;
    bool server_failed;                 /* and nothing was done since */
    int64_t total;                      /* done, ever */
    int64_t hour, hours[WF_DONE_HOURS]; /* done in that hour since 1970, and in each before it */
};

void wf_tally_init(struct wf_tally *tally);
void wf_tally_fini(struct wf_tally *tally);
/* Replaces the aggregate's counts. While any work is ready or retried, it keeps its earliest `since`. */
void wf_tally_put(struct wf_tally *tally, const char *id, struct wf_pending pending);
void wf_tally_set_since(struct wf_tally *tally, const char *id, wf_time since);
/* WF_NEVER if nothing is ready or retried. */
wf_time wf_tally_since(const struct wf_tally *tally);
void wf_tally_forget_pending(struct wf_tally *tally);
void wf_tally_count_done(struct wf_tally *tally, wf_time wall);

#endif
