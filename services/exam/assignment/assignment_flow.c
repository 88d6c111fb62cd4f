/* Moves readings along alternating paths.
 *
 * A path leads from a reviewer to an exam that they have but have not opened, and from an exam to
 * another reviewer who may read it.  A search visits each exam and reviewer once, and each category
 * lists its unvisited reviewers, so the cost is only what the search reaches plus its conflicts. */
#include "assignment_inner.h"

#include <string.h>

/* Whether the reviewer can take one more reading and stay below the limit, which is the fraction load / capacity. A
 * zeroed limit asks only for free capacity. */
static bool has_room(const struct assignment_plan *plan, uint32_t reviewer,
                     struct assignment_limit limit)
{
    const struct assignment_burden *burden = &plan->burdens[reviewer];
    return burden->load < burden->capacity &&
           (limit.capacity == 0 ||
            (burden->load + 1) * limit.capacity < limit.load * burden->capacity);
}

static void drop_full(const struct assignment_plan *plan, struct assignment_roomy *roomy,
                      struct assignment_limit limit)
{
    while (roomy->left > 0 && !has_room(plan, roomy->items[roomy->left - 1], limit))
        roomy->left--;
}

static void begin_search(struct assignment_plan *plan)
{
    struct assignment_search *search = &plan->search;
    if (++search->stamp == 0) { /* the counter wrapped */
        memset(search->exam, 0, plan->room * sizeof *search->exam);
        memset(search->reviewer, 0, plan->reviewer_count * sizeof *search->reviewer);
        for (size_t i = 0; i < ASSIGNMENT_CATEGORIES_MAX; i++)
            plan->pools[i].met = 0;
        search->stamp = 1;
    }
    search->queued = search->exam_count = 0;
}

/* Visits a reviewer.  Returns true if they have room below the limit, which ends the search. */
static bool reach_reviewer(struct assignment_plan *plan, uint32_t exam, uint32_t reviewer,
                           struct assignment_limit limit)
{
    struct assignment_search *search = &plan->search;
    search->reviewer[reviewer] = (struct assignment_trace){search->stamp, exam};
    search->queue[search->queued++] = reviewer;
    return has_room(plan, reviewer, limit);
}

/* Whether the search can go on from the exam to this qualified reviewer.  `signature` is that of
 * the exam's tokens. */
static bool can_visit(const struct assignment_plan *plan, uint32_t exam, uint32_t signature,
                      uint32_t reviewer)
{
    return plan->search.reviewer[reviewer].stamp != plan->search.stamp &&
           !assignment_barred(plan, &plan->exams[exam], signature, reviewer) &&
           !assignment_has_reviewer(plan, exam, reviewer);
}

/* Returns the reviewer with room that the exam leads to, or NONE. */
static uint32_t reach_from_list(struct assignment_plan *plan, uint32_t exam,
                                struct assignment_limit limit)
{
    const struct assignment_list *list = &plan->exams[exam].eligible;
    uint32_t signature = assignment_signature(&plan->exams[exam].tokens);
    for (uint32_t i = 0; i < list->count; i++)
        if (can_visit(plan, exam, signature, list->items[i]) &&
            reach_reviewer(plan, exam, list->items[i], limit))
            return list->items[i];
    return NONE;
}

/* A shortcut for a category not yet visited: finds the same reviewer as reach_from_pool, but skips the full
 * ones. */
static uint32_t reach_with_room(struct assignment_plan *plan, uint32_t exam, uint32_t signature,
                                struct assignment_limit limit)
{
    struct assignment_roomy *roomy = &plan->pools[plan->exams[exam].category].roomy;
    drop_full(plan, roomy, limit);
    for (uint32_t i = roomy->left; i-- > 0;) {
        uint32_t reviewer = roomy->items[i];
        if (has_room(plan, reviewer, limit) && can_visit(plan, exam, signature, reviewer)) {
            (void)reach_reviewer(plan, exam, reviewer, limit);
            return reviewer;
        }
    }
    return NONE;
}

/* Like reach_from_list, for an exam that anyone of its category may read. The first pool->left entries of pool->open
 * are the members not yet reached. One who cannot take this exam stays there for the next. */
static uint32_t reach_from_pool(struct assignment_plan *plan, uint32_t exam,
                                struct assignment_limit limit)
{
    struct assignment_pool *pool = &plan->pools[plan->exams[exam].category];
    uint32_t signature = assignment_signature(&plan->exams[exam].tokens);
    if (pool->met != plan->search.stamp) {
        uint32_t end = limit.capacity ? reach_with_room(plan, exam, signature, limit) : NONE;
        if (end != NONE)
            return end;
        memcpy(pool->open, pool->members, pool->count * sizeof *pool->open);
        pool->left = pool->count;
        pool->met = plan->search.stamp;
    }
    for (uint32_t i = pool->left; i-- > 0;) {
        uint32_t reviewer = pool->open[i];
        bool reached = plan->search.reviewer[reviewer].stamp == plan->search.stamp;
        if (!reached && !can_visit(plan, exam, signature, reviewer))
            continue;
        pool->open[i] = pool->open[--pool->left];
        if (!reached && reach_reviewer(plan, exam, reviewer, limit))
            return reviewer;
    }
    return NONE;
}

/* Visits an exam through `slot`, which is NONE at the start of a path. Returns a reviewer with room who can take it,
 * or NONE. */
static uint32_t reach_exam(struct assignment_plan *plan, uint32_t exam, uint32_t slot,
                           struct assignment_limit limit)
{
    struct assignment_search *search = &plan->search;
    if (search->exam[exam].stamp == search->stamp)
        return NONE;
    search->exam[exam] = (struct assignment_trace){search->stamp, slot};
    search->exams[search->exam_count++] = exam;
    return plan->exams[exam].listed ? reach_from_list(plan, exam, limit)
                                    : reach_from_pool(plan, exam, limit);
}

/* Continues the search from the reviewers reached so far. */
static uint32_t spread(struct assignment_plan *plan, struct assignment_limit limit)
{
    struct assignment_search *search = &plan->search;
    for (uint32_t i = 0; i < search->queued; i++) {
        uint32_t slot = plan->head[search->queue[i]];
        for (; slot != NONE; slot = plan->slots[slot].next) {
            if (plan->slots[slot].opened)
                continue;
            uint32_t end = reach_exam(plan, plan->slots[slot].exam, slot, limit);
            if (end != NONE)
                return end;
        }
    }
    return NONE;
}

/* Walks the path back from its end, and gives each exam on it its new reader. */
static void move_along(struct assignment_plan *plan, uint32_t end)
{
    struct assignment_search *search = &plan->search;
    for (uint32_t reviewer = end; search->reviewer[reviewer].from != NONE;) {
        uint32_t exam = search->reviewer[reviewer].from;
        uint32_t slot = search->exam[exam].from, before = NONE;
        if (slot == NONE) { /* the exam that lacked a reader */
            slot = plan->first[exam];
            while (plan->reader[slot] != NONE)
                slot++;
        } else {
            before = plan->reader[slot];
            assignment_take(plan, slot);
            plan->moves++;
        }
        assignment_give(plan, slot, reviewer);
        if (before == NONE)
            return;
        reviewer = before;
    }
}

static uint32_t search_exam(struct assignment_plan *plan, uint32_t exam)
{
    struct assignment_limit whole_capacity = {0};
    begin_search(plan);
    uint32_t end = reach_exam(plan, exam, NONE, whole_capacity);
    return end == NONE ? spread(plan, whole_capacity) : end;
}

bool assignment_fill(struct assignment_plan *plan, uint32_t exam)
{
    uint32_t end = search_exam(plan, exam);
    if (end != NONE)
        move_along(plan, end);
    return end != NONE;
}

static bool lacks(const struct assignment_plan *plan, uint32_t exam)
{
    return assignment_has_reviewer(plan, exam, NONE);
}

/* Whether the exam could be read by a reviewer whom the search has reached. */
static bool competes(const struct assignment_plan *plan, uint32_t exam)
{
    const struct assignment_search *search = &plan->search;
    for (uint32_t i = 0; i < search->queued; i++)
        if (assignment_may_read(plan, exam, search->queue[i]))
            return true;
    return false;
}

/* No path leads to an exam without any reader.  Such an exam is still part of the same shortage if
 * it competes for the same reviewers. */
bool assignment_reach(struct assignment_plan *plan, uint32_t exam)
{
    struct assignment_limit whole_capacity = {0};
    if (search_exam(plan, exam) != NONE)
        return false;
    for (bool more = true; more;) {
        more = false;
        for (uint32_t other = 0; other < plan->exam_count; other++) {
            if (plan->search.exam[other].stamp == plan->search.stamp || !lacks(plan, other) ||
                !competes(plan, other))
                continue;
            if (reach_exam(plan, other, NONE, whole_capacity) != NONE ||
                spread(plan, whole_capacity) != NONE)
                return false;
            more = true;
        }
    }
    return true;
}

void assignment_find_roomy(struct assignment_plan *plan, struct assignment_limit limit)
{
    plan->search.roomy.left = 0;
    for (uint32_t i = 0; i < plan->reviewer_count; i++)
        if (has_room(plan, i, limit))
            plan->search.roomy.items[plan->search.roomy.left++] = i;
    for (size_t i = 0; i < ASSIGNMENT_CATEGORIES_MAX; i++) {
        struct assignment_pool *pool = &plan->pools[i];
        pool->roomy.left = 0;
        for (uint32_t j = 0; j < pool->count; j++)
            if (has_room(plan, pool->members[j], limit))
                pool->roomy.items[pool->roomy.left++] = pool->members[j];
    }
}

/* Skips the search if no reviewer has room below the limit. */
uint32_t assignment_relieve(struct assignment_plan *plan, uint32_t reviewer,
                            struct assignment_limit limit)
{
    drop_full(plan, &plan->search.roomy, limit);
    if (plan->search.roomy.left == 0)
        return NONE;
    begin_search(plan);
    (void)reach_reviewer(plan, NONE, reviewer, limit);
    uint32_t end = spread(plan, limit);
    if (end != NONE)
        move_along(plan, end);
    return end;
}
