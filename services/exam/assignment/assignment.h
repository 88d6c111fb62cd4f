/* assignment.h - who reads which exam.
 *
 * A plan is filled exam by exam from a keyed sample, repaired to the least possible maximum load,
 * and improved by swapping pairs.  The same problem and seed give the same plan. */
#ifndef ASSIGNMENT_H
#define ASSIGNMENT_H

#include "wf_error.h"

#include <stddef.h>
#include <stdint.h>

enum {
    ASSIGNMENT_DEMAND_MAX = 8,
    ASSIGNMENT_CATEGORIES_MAX = 64,
    ASSIGNMENT_EXAMS_MAX = 1000000,
    ASSIGNMENT_REVIEWERS_MAX = 100000,
    ASSIGNMENT_CAPACITY_MAX = 1000000,
    ASSIGNMENT_SEED = 32
};

/* Lists are ascending and without repetition; they are borrowed for the life of the plan. */
struct assignment_list {
    const uint32_t *items;
    uint32_t count;
};

struct assignment_exam {
    uint64_t handle;   /* random name of the exam: keys its sample */
    uint32_t category; /* below ASSIGNMENT_CATEGORIES_MAX */
    uint32_t demand;   /* distinct readers wanted */
    bool listed;       /* only `eligible` may read it; otherwise anyone qualified */
    struct assignment_list eligible, excluded; /* reviewers */
    struct assignment_list tokens; /* conflict tokens: one in common with a reviewer bars them */
};

struct assignment_reviewer {
    uint64_t qualifications; /* bit per category */
    uint32_t capacity;       /* readings; utilization is load / capacity */
    struct assignment_list tokens;
};

struct assignment_plan;

/* Borrows `reviewers`.  `room` is the total number of exams that may be added. */
struct assignment_plan *assignment_new(const struct assignment_reviewer *reviewers,
                                       uint32_t reviewer_count, uint32_t room,
                                       const uint8_t seed[ASSIGNMENT_SEED]);
void assignment_free(struct assignment_plan *plan);

/* Gives a new exam its readers, moving unopened readings of other exams if necessary.  Returns how
 * many readers it still lacks.  Borrows `exam`. */
uint32_t assignment_add(struct assignment_plan *plan, const struct assignment_exam *exam);
/* Adds an exam whose readers are already chosen, and moves nothing.  `readers` has `demand`
 * entries, with ASSIGNMENT_NOBODY for an empty place. */
void assignment_keep(struct assignment_plan *plan, const struct assignment_exam *exam,
                     const uint32_t *readers);
/* Fills the empty places of an exam from assignment_keep; returns how many stay empty. */
uint32_t assignment_complete(struct assignment_plan *plan, uint32_t exam);
/* Marks a reading as opened, so that it is never moved. */
void assignment_open(struct assignment_plan *plan, uint32_t exam, uint32_t slot);
/* When readers are short, takes them from exams that cannot be completed and completes others with
 * them.  Call assignment_repair next, which hands out what is left. */
void assignment_gather(struct assignment_plan *plan);
/* Fills what it can, minimizes the highest utilization, then breaks up frequent pairs. */
void assignment_repair(struct assignment_plan *plan);
/* The readers of an exam: `demand` entries, with ASSIGNMENT_NOBODY for an empty place. */
#define ASSIGNMENT_NOBODY UINT32_MAX
const uint32_t *assignment_readers(const struct assignment_plan *plan, uint32_t exam);
bool assignment_eligible(const struct assignment_plan *plan, const struct assignment_exam *exam,
                         uint32_t reviewer);

/* The quality of a plan, recounted from its exams. */
struct assignment_quality {
    uint64_t readings, violations, unfilled;
    double max_utilisation, optimum; /* optimum: proved by assignment_repair, else 0 */
    double jain;
    uint32_t max_pair, pair_95;
    uint64_t moves, swaps;
};
void assignment_quality(const struct assignment_plan *plan, struct assignment_quality *quality);

/* Swaps readers to pair severe with lenient ones; call it after assignment_repair.  `severities`
 * are hundredths of a point, positive for lenient, within ASSIGNMENT_SEVERITY_MAX.  Returns the
 * number of swaps. */
enum { ASSIGNMENT_SEVERITY_MAX = 100000 };
uint64_t assignment_balance(struct assignment_plan *plan, const int32_t *severities);
/* Mean of the absolute sum of two readers' severities, in points, over the pairs of all exams. */
double assignment_lottery(const struct assignment_plan *plan, const int32_t *severities);

/* Proof of a shortage: these exams need more readings than their eligible readers have room for. */
struct assignment_certificate {
    uint32_t *exams, *reviewers; /* owned */
    uint32_t exam_count, reviewer_count;
    uint64_t wanted, elsewhere, room; /* wanted - elsewhere - room = shortage */
    uint64_t shortage;
    uint64_t barred; /* pairs of these exams and qualified reviewers that a conflict keeps apart */
};
/* Finds the next certificate and marks its exams in `seen`, one byte each.  False if none is left. */
bool assignment_certificate(struct assignment_plan *plan, uint8_t *seen,
                            struct assignment_certificate *certificate);
void assignment_certificate_free(struct assignment_certificate *certificate);

#endif
