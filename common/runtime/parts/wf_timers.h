/* wf_timers.h - the deadlines of the owned partitions. Only the earliest of each partition are in
 * memory, so an idle program need not poll the store, however many deadlines that holds. */
#ifndef WF_TIMERS_H
#define WF_TIMERS_H

#include "wf_address.h"
#include "wf_error.h"
#include "wf_time.h"

#include <glib.h>

enum { WF_TIMERS_LOADED = 256 /* of a partition at a time */ };

struct wf_timer {
    char kind[WF_KIND_MAX + 1];
    char id[WF_ID_MAX + 1];
    unsigned partition;
    wf_time due;        /* business time */
    wf_time not_before; /* monotonic; 0: as soon as it is due */
    size_t position;    /* in the heap */
};

struct wf_timers {
    GHashTable *table;
    struct wf_timer **heap; /* by due */
    size_t count, capacity;
    struct wf_timer **held; /* those with not_before */
    size_t held_count, held_capacity;
    struct {
        size_t count;        /* in the heap */
        wf_time load_after;  /* monotonic: not again before */
        bool is_complete;    /* everything the store has is here */
        wf_time known_until; /* otherwise: everything due up to here is */
    } partitions[WF_PARTITIONS];
};

void wf_timers_init(struct wf_timers *timers);
/* Sets the aggregate's timer. WF_NEVER removes it. */
void wf_timers_set(struct wf_timers *timers, const char *kind, const char *id, wf_time due);
/* Holds a timer back until a monotonic time, because its work cannot be done now. */
void wf_timers_hold(struct wf_timers *timers, const char *kind, const char *id, wf_time due,
                    wf_time not_before);
/* Ends such a hold early. */
void wf_timers_unhold(struct wf_timers *timers, const char *kind, const char *id);
/* Removes and gives the earliest due timer; false: there is none.  The caller sets the next one. */
bool wf_timers_pop(struct wf_timers *timers, wf_time business, struct wf_timer *timer);
/* Returns the timers whose hold has expired to the heap. */
void wf_timers_release(struct wf_timers *timers, wf_time monotonic);
wf_time wf_timers_next(const struct wf_timers *timers); /* business; WF_NEVER: none */
/* Adds a timer loaded from the store, unless the table has one for that aggregate. */
void wf_timers_offer(struct wf_timers *timers, const char *kind, const char *id, wf_time due);
/* After a partition was loaded: how many came, and the last one's due time. */
void wf_timers_loaded(struct wf_timers *timers, unsigned partition, size_t count, wf_time last);
bool wf_timers_needs_load(const struct wf_timers *timers, unsigned partition);
void wf_timers_forget(struct wf_timers *timers);
void wf_timers_fini(struct wf_timers *timers);

#endif
