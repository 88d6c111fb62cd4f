/* exam_anonymity.h - among how many writers a reader would have to guess.  Counted from readers'
 * cards and conflict tokens, without names. */
#ifndef EXAM_ANONYMITY_H
#define EXAM_ANONYMITY_H

#include "paper_core.h"
#include "pool_core.h"
#include "stats_blind.h"

struct exam_anonymity;

/* `pool` is borrowed until exam_anonymity_free. */
struct exam_anonymity *exam_anonymity_new(const struct pool *pool, wf_date today);
/* Adds a writer.  `cohort` and `shared` are stats_blind.h's cohort and pool, numbered from 0. */
void exam_anonymity_add(struct exam_anonymity *anonymity, const struct paper *paper,
                        uint32_t cohort, uint32_t shared);
/* `result` has one entry per cohort. */
void exam_anonymity_gauge(const struct exam_anonymity *anonymity, uint32_t cohorts,
                          struct stats_gauge *result);
void exam_anonymity_free(struct exam_anonymity **anonymity);

#endif
