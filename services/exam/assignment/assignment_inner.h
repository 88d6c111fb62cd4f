/* assignment_inner.h - the parts of a plan, for the files of assignment only. */
#ifndef ASSIGNMENT_INNER_H
#define ASSIGNMENT_INNER_H

#include "assignment.h"

#define NONE ASSIGNMENT_NOBODY

/* The fields that every draw and search reads.  At sixteen bytes, thousands of reviewers fit in the cache. */
struct assignment_burden {
    uint32_t load, capacity;
    uint32_t signature; /* of the reviewer's tokens */
    uint32_t drawn;     /* the draw that last met the reviewer */
};

/* The first `left` items are reviewers who had room when assignment_level last checked.  The list
 * only shrinks: the limit keeps falling, and a reviewer who gives up a reading stays at the
 * limit. */
struct assignment_roomy {
    uint32_t *items, left;
};

/* Reviewers of a category. */
struct assignment_pool {
    uint32_t *members, count;
    uint32_t *open, left; /* those that the search which met the category has not reached yet */
    uint32_t met;         /* stamp of that search */
    struct assignment_roomy roomy;
};

/* A reading, linked into its reader's list. */
struct assignment_slot {
    uint32_t next, prior;
    uint32_t exam;
    bool opened;
};

/* How a search reached an exam or a reviewer.  Each search has a new stamp, so no trace is
 * cleared. */
struct assignment_trace {
    uint32_t stamp;
    uint32_t
        from; /* for an exam, the slot that led to it; for a reviewer, the exam; NONE: the start */
};

struct assignment_search {
    uint32_t stamp;
    struct assignment_trace *exam, *reviewer;
    uint32_t *queue, *exams; /* reviewers and exams in the order they were reached */
    uint32_t queued, exam_count;
    struct assignment_roomy roomy; /* of all reviewers */
};

struct assignment_fullness {
    uint64_t key; /* grows with the utilization */
    uint32_t reviewer;
};

/* A heap of reviewers with the fullest on top; `at` has each reviewer's position in it. */
struct assignment_heap {
    struct assignment_fullness *items;
    uint32_t *at;
    uint32_t count;
};

struct assignment_plan {
    const struct assignment_reviewer *reviewers;
    uint32_t reviewer_count, exam_count, slot_count, room;
    uint8_t seed[ASSIGNMENT_SEED];
    struct assignment_exam *exams;
    uint32_t *first;  /* by exam: its first slot; its other slots follow */
    uint32_t *reader; /* by slot */
    struct assignment_slot *slots;
    struct assignment_burden *burdens;
    uint32_t *head; /* by reviewer: the first slot in their list */
    uint32_t draws;
    struct assignment_pool pools[ASSIGNMENT_CATEGORIES_MAX];
    uint64_t *pairs; /* hash table of pair counts (assignment_pairs.c) */
    size_t pair_slots, pair_used;
    struct assignment_search search;
    struct assignment_heap heap;
    uint64_t moves, swaps;
    uint64_t proved_load, proved_capacity; /* the proved optimum as a fraction */
};

/* assignment_plan.c */
void assignment_give(struct assignment_plan *plan, uint32_t slot, uint32_t reviewer);
void assignment_take(struct assignment_plan *plan, uint32_t slot);
bool assignment_has_reviewer(const struct assignment_plan *plan, uint32_t exam, uint32_t reviewer);
bool assignment_may_read(const struct assignment_plan *plan, uint32_t exam, uint32_t reviewer);
bool assignment_list_has(const struct assignment_list *list, uint32_t item);
/* A bit filter: lists whose signatures share no bit share no token. */
uint32_t assignment_signature(const struct assignment_list *tokens);
/* Whether a qualified reviewer has a conflict with the exam.  `signature` is that of the exam's tokens. */
bool assignment_barred(const struct assignment_plan *plan, const struct assignment_exam *exam,
                       uint32_t signature, uint32_t reviewer);

/* assignment_pairs.c: how often two reviewers read the same exam. */
void assignment_pairs_begin(struct assignment_plan *plan);
uint32_t assignment_pair_times(const struct assignment_plan *plan, uint32_t a, uint32_t b);
/* The count in a slot below pair_slots; 0 if it is empty. */
uint32_t assignment_pair_slot_times(const struct assignment_plan *plan, size_t slot);
void assignment_pair_count(struct assignment_plan *plan, uint32_t a, uint32_t b, int by);
void assignment_swap_pairs(struct assignment_plan *plan);
/* The highest pair count among the exam's readers. */
uint32_t assignment_max_pair_count(const struct assignment_plan *plan, uint32_t exam);
/* Whether both readings are unopened and their readers may trade exams. */
bool assignment_can_swap(const struct assignment_plan *plan, uint32_t a, uint32_t b);
/* Whether, after swapping the readers of `slot` and `other`, every pair on the exam of `slot` would meet
 * fewer than `before` times. */
bool assignment_swap_is_rarer(const struct assignment_plan *plan, uint32_t slot, uint32_t other,
                              uint32_t before);
void assignment_swap(struct assignment_plan *plan, uint32_t a, uint32_t b);
/* Exams of the same category stand together in `order`, from begins[c] to begins[c + 1]. */
void assignment_sort_by_category(const struct assignment_plan *plan, uint32_t *order,
                                 uint32_t *begins);

/* assignment_flow.c searches for a reviewer with room: one whose utilization would stay below load
 * / capacity of this limit.  If the limit's capacity is 0, a reviewer's whole capacity counts. */
struct assignment_limit {
    uint64_t load, capacity;
};
/* Finds one more reader for the exam by moving other readings.  Returns false if it cannot. */
bool assignment_fill(struct assignment_plan *plan, uint32_t exam);
/* Lists the reviewers with room.  Call it before assignment_relieve, whose limits must not be
 * higher. */
void assignment_find_roomy(struct assignment_plan *plan, struct assignment_limit limit);
/* Returns the reviewer who gained a reading, or NONE if no path leads to room. */
uint32_t assignment_relieve(struct assignment_plan *plan, uint32_t reviewer,
                            struct assignment_limit limit);
/* Marks everything reachable from an incomplete exam, including other incomplete exams that compete for the
 * same reviewers.  Moves nothing.  False if someone has room after all. */
bool assignment_reach(struct assignment_plan *plan, uint32_t exam);

/* assignment_workload.c: lowers the highest utilization to its proved minimum. */
void assignment_level(struct assignment_plan *plan);

/* assignment_slot.c */
enum {
    ASSIGNMENT_PAIR_ROUNDS = 64
}; /* round 0 slots an exam, 1 to 64 swap pairs, later ones balance severity */
enum {
    ASSIGNMENT_WORDS = 64
}; /* four ChaCha blocks: with vector instructions they cost less than two single ones */
void assignment_keyed_words(const struct assignment_plan *plan, uint64_t handle, uint32_t round,
                            uint32_t part, uint32_t words[ASSIGNMENT_WORDS]);
void assignment_slot_exam(struct assignment_plan *plan, uint32_t exam);

#endif
