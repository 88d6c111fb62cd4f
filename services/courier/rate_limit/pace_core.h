/* pace_core.h - whether a letter may leave now, by the sending limits and the relay's latest
 * answers.  Pure. */
#ifndef PACE_CORE_H
#define PACE_CORE_H

#include "wf_time.h"

#include <stddef.h>

/* The most urgent comes first.  The numbers are stored. */
enum pace_rank {
    PACE_STAFF,  /* sign-in links of staff and exam readers */
    PACE_PUBLIC, /* links that anyone can ask for */
    PACE_CASE,
    PACE_BULK,
    PACE_RANKS
};
enum pace_span { PACE_SECOND, PACE_MINUTE, PACE_DAY, PACE_SPANS };
enum pace_refusal { PACE_OTHER, PACE_TOO_MANY_AT_ONCE, PACE_TOO_FAST, PACE_DAY_IS_FULL };

#define PACE_PAUSE_MAX (5 * WF_MINUTE)

struct pace_use {
    wf_time at;
    enum pace_rank rank;
};

/* Set the first four members and zero the rest. */
struct pace {
    unsigned limits[PACE_SPANS]; /* 0: none */
    unsigned connections;
    struct pace_use *log; /* a ring, which must be longer than every limit */
    size_t log_size;

    size_t first[PACE_SPANS], end; /* each rolling window's part of the log */
    unsigned used[PACE_SPANS][PACE_RANKS];
    unsigned under_way[PACE_RANKS]; /* the caller keeps these; they count in every window */
    wf_time now;

    enum pace_refusal refusal; /* the latest */
    unsigned refusals;         /* in a row; those during a pause do not count */
    wf_time refused_at, paused_until;
    unsigned closed; /* connections that a refusal took; each accepted letter gives one back */
    struct pace_learned {
        unsigned connections, per_minute; /* 0: nothing is known */
        wf_time until;                    /* 0: the relay has named no limit lately */
    } learned;
};

enum pace_rank pace_rank_of(const char *template_name);
/* How long a letter of this template may wait before it is dropped; 0: without limit. */
wf_time pace_longest_wait(const char *template_name);

/* Sets the time for all other calls.  It may also go back. */
void pace_advance(struct pace *pace, wf_time now);
/* Whether new letters must wait for their turn. */
bool pace_is_limited(const struct pace *pace);
bool pace_allows(const struct pace *pace, enum pace_rank rank);
/* Whether a letter with `ahead` letters before it finds no room in this minute. */
bool pace_delays(const struct pace *pace, enum pace_rank rank, unsigned ahead);
/* The next time at which more may be allowed, or WF_NEVER. */
wf_time pace_next_change(const struct pace *pace);
/* Estimates when the last letter of this rank leaves.  The simulation changes `copy`, its log, and
 * `waiting`. */
wf_time pace_estimate(struct pace *copy, unsigned waiting[static PACE_RANKS], enum pace_rank rank);

/* Counts one letter against the limits. */
void pace_count(struct pace *pace, enum pace_rank rank);
void pace_accepted(struct pace *pace);
void pace_refused(struct pace *pace, enum pace_refusal refusal);
/* Ends a pause at the latest `max` after the refusal that began it. */
void pace_shorten_pause(struct pace *pace, wf_time max);

#endif
