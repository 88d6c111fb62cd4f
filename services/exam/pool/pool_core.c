/* Decides who reads which exam paper, without any I/O.  The one pool holds each reader's "card" (qualifications,
 * capacity, and conflicts) and each paper that needs readers.  When a place is empty, the pool asks for a plan,
 * which a job computes (pool_choose_readers.c).
 *
 * pool_step runs the pool_rule_ function that pool_transitions.def names for the event.  This file has the step, the
 * deadlines, and the invariants; pool_turn.h says where the other rules are. */
#include "pool_turn.h"

#include "wf_grid.h"

#include <string.h>

/* ---- finding ---- */

int32_t pool_reader_of(const struct pool *pool, const char *id)
{
    for (int32_t i = 0; i < pool->reader_count; i++)
        if (strcmp(pool->readers[i].id, id) == 0)
            return i;
    return POOL_NOBODY;
}

int32_t pool_paper_of(const struct pool *pool, const char *handle)
{
    for (int32_t i = 0; i < pool->paper_count; i++)
        if (strcmp(pool->papers[i].handle, handle) == 0)
            return i;
    return -1;
}

/* ---- when a plan is wanted ---- */

static bool wants_plan(const struct pool *pool)
{
    for (int32_t i = 0; i < pool->paper_count; i++)
        if (pool->papers[i].handle[0] && !pool->papers[i].lacking && pool_is_open(&pool->papers[i]))
            return true;
    return false;
}

/* Makes pending plans stale and schedules the nightly repair. */
void pool_changed(const struct pool_turn *turn)
{
    turn->pool->changes++;
    turn->pool->dirty = true;
}

/* Retries papers that lacked readers, after a card changed or capacity was freed. */
void pool_retry_lacking(struct pool *pool)
{
    for (int32_t i = 0; i < pool->paper_count; i++)
        pool->papers[i].lacking = false;
}

void pool_ask_plan(const struct pool_turn *turn, bool repair)
{
    struct pool *pool = turn->pool;
    if (!repair && !wants_plan(pool)) {
        pool->planning = false;
        return;
    }
    pool->planning = true;
    pool->repairing = repair;
    pool->planning_since = turn->now;
    turn->effects->plan = true;
    turn->effects->repair = repair;
}

void pool_new_seed(const struct pool_turn *turn)
{
    struct pool *pool = turn->pool;
    if (pool->seed_count == POOL_SEEDS_MAX) {
        memmove(pool->seeds, pool->seeds + 1, sizeof pool->seeds - sizeof pool->seeds[0]);
        pool->seed_count--;
    }
    if (pool->seed_count > 0)
        pool->seeds[pool->seed_count - 1].until = turn->now;
    struct pool_seed *seed = &pool->seeds[pool->seed_count++];
    *seed = (struct pool_seed){.since = turn->now};
    memcpy(seed->bytes, turn->event->meta.entropy, POOL_SEED);
    turn->effects->seeded = true;
}

/* ---- time ---- */

static wf_time next_night(wf_time after)
{
    wf_time night = after / WF_DAY * WF_DAY + EXAM_NIGHT_HOUR * WF_HOUR;
    return night > after ? night : night + WF_DAY;
}

/* Whether a paper lacks readers.  Time alone can free one, since absences and capacity windows end
 * without an event. */
static bool waits_for_time(const struct pool *pool)
{
    for (int32_t i = 0; i < pool->paper_count && !pool->planning; i++)
        if (pool->papers[i].lacking)
            return true;
    return false;
}

static wf_time night_of(const struct pool *pool)
{
    wf_time since = pool->repaired_at;
    if (pool->seed_count > 0 && pool->seeds[0].since > since)
        since = pool->seeds[0].since;
    return pool->dirty || waits_for_time(pool) ? next_night(since) : WF_NEVER;
}

wf_time pool_next_deadline(const void *policy, const void *state)
{
    const struct pool *pool = state;
    wf_time night = night_of(pool);
    (void)policy;
    if (!pool->planning)
        return night;
    wf_time again = pool->planning_since + WF_MINUTE;
    return again < night ? again : night;
}

struct wf_verdict pool_rule_pass_time(const struct pool_turn *turn)
{
    struct pool *pool = turn->pool;
    if (turn->now < pool_next_deadline(NULL, pool))
        return wf_ignored();
    bool night = turn->now >= night_of(pool);
    if (night) { /* qualifications and windows expire without an event */
        pool->repaired_at = turn->now;
        pool->changes++;
        pool_retry_lacking(pool);
        pool_recalibrate(turn);
    }
    pool_ask_plan(turn, night || pool->repairing);
    return wf_applied();
}

/* ---- the grid ---- */

enum { POOL_STATE_COUNT = 1 };
typedef struct wf_verdict rule_f(const struct pool_turn *turn);
static rule_f *const transitions[POOL_EVENT_COUNT][POOL_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(POOL_STATE_COUNT, pool_rule_, __VA_ARGS__),
#include "pool_transitions.def"
#undef WF_TRANSITIONS
};

static void copy_rows(void *to, int32_t before, const void *from, int32_t count, size_t size)
{
    memcpy(to, from, (size_t)count * size);
    if (before > count)
        memset((uint8_t *)to + (size_t)count * size, 0, (size_t)(before - count) * size);
}

void pool_copy(const struct pool *from, struct pool *to)
{
    copy_rows(to->readers, to->reader_count, from->readers, from->reader_count,
              sizeof to->readers[0]);
    copy_rows(to->papers, to->paper_count, from->papers, from->paper_count, sizeof to->papers[0]);
    copy_rows(to->authors, to->author_count, from->authors, from->author_count,
              sizeof to->authors[0]);
    memcpy(to, from, offsetof(struct pool, readers));
    to->paper_count = from->paper_count;
    to->author_count = from->author_count;
}

static void clear_pool(struct pool *pool)
{
    memset(pool->readers, 0, (size_t)pool->reader_count * sizeof pool->readers[0]);
    memset(pool->papers, 0, (size_t)pool->paper_count * sizeof pool->papers[0]);
    memset(pool->authors, 0, (size_t)pool->author_count * sizeof pool->authors[0]);
    memset(pool, 0, offsetof(struct pool, readers));
    pool->paper_count = pool->author_count = 0;
}

/* The state is too large for a local copy, so `after` is changed in place and cleared if the event
 * is not applied. */
struct wf_verdict pool_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects)
{
    struct pool_turn turn = {.event = event,
                             .now = now,
                             .today = (wf_date)(now / WF_DAY),
                             .pool = after,
                             .effects = effects};
    (void)policy;
    pool_copy(before, after);
    struct wf_verdict verdict = transitions[turn.event->kind][0](&turn);
    if (verdict.step != WF_APPLIED) {
        clear_pool(after);
        memset(effects, 0, sizeof *turn.effects);
    }
    for (int32_t i = 0; verdict.step == WF_APPLIED && i < turn.pool->paper_count; i++)
        turn.pool->papers[i].choice += turn.effects->chosen[i];
    return verdict;
}

/* ---- invariants ---- */

static const char *broken_paper(const struct pool *pool, const struct pool_paper *paper)
{
    for (int32_t i = 0; i < EXAM_SLOTS; i++) {
        int32_t reader = paper->slots[i].reader;
        if (paper->calibrates && (reader != POOL_NOBODY || paper->slots[i].wanted))
            return "what calibrates wants nobody";
        if (reader >= pool->reader_count)
            return "a place has a reader of the pool";
        for (int32_t j = 0; j < i && reader != POOL_NOBODY; j++)
            if (paper->slots[j].reader == reader)
                return "E2: nobody holds two places of a paper";
        if (reader != POOL_NOBODY && !paper->slots[i].opened &&
            pool_has_conflict(pool, paper, reader))
            return "E1: nobody reads who has a conflict";
    }
    return NULL;
}

static const char *broken_lent(const struct pool *pool, int32_t who)
{
    const struct pool_lent *lent = &pool->readers[who].lent;
    if (!lent->paper)
        return NULL;
    if (lent->paper > pool->paper_count || !pool->papers[lent->paper - 1].calibrates)
        return "a calibration is of a paper on the shelf";
    return !lent->opened && pool_has_conflict(pool, &pool->papers[lent->paper - 1], who)
               ? "E1: nobody is measured by a paper with a conflict"
               : NULL;
}

bool pool_is_valid(const void *state, const char **broken)
{
    const struct pool *pool = state;
    int32_t authors = 0;
    *broken = NULL;
    for (int32_t i = 0; i < pool->paper_count && !*broken; i++)
        if (pool->papers[i].handle[0])
            *broken = broken_paper(pool, &pool->papers[i]);
    for (int32_t i = 0; i < pool->reader_count && !*broken; i++)
        if (pool->readers[i].author_at != authors ||
            (authors += pool->readers[i].author_count) > pool->author_count)
            *broken = "E2: whose papers were read stands reader by reader";
    for (int32_t i = 0; i < pool->reader_count && !*broken; i++)
        *broken = broken_lent(pool, i);
    return !*broken;
}
