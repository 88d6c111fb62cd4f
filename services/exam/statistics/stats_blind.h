/* stats_blind.h - whether readers recognized writers, and how easily they could. */
#ifndef STATS_BLIND_H
#define STATS_BLIND_H

#include "stats_pairs.h"

/* The Wilson interval of a share; NaN if `all` is 0. */
struct stats_interval stats_share_interval(size_t some, size_t all);

/* What readers said after locking, when asked whether they know the writer. */
struct stats_blindness {
    size_t no, suspect, yes;
    double index; /* 1: no one suspects anything; 0: everyone knows.  NaN without an answer */
    struct stats_interval known; /* the share of "yes" */
};
void stats_blindness(size_t no, size_t suspect, size_t yes, struct stats_blindness *result);

enum { STATS_ANONYMOUS = 5 }; /* the fewest possible writers that keep a paper anonymous */

/* A writer.  Their cohort is the writers with the same category, form, and language. */
struct stats_writer {
    uint32_t cohort; /* 0, 1, 2, ... */
    uint32_t pool;   /* the cohorts that may be read together, 0, 1, 2, ... */
};
struct stats_gauge {
    uint32_t alone;  /* the fewest writers of the cohort that any one reader may read */
    uint32_t pooled; /* the same over the cohort's pool */
};
/* `excluded` has a row per writer and a column per reader.  `result` has one entry per cohort.
 * With no readers, k is the size of the cohort. */
void stats_gauge(const struct stats_writer *writers, size_t count, const bool *excluded,
                 size_t readers, uint32_t cohorts, struct stats_gauge *result);

#endif
