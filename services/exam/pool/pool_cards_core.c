/* Takes a reader's new or changed card, and frees the places that they may no longer hold. */
#include "pool_turn.h"

#include <string.h>

/* Tells the paper that a reader has left.  Their place stays as it is until the paper answers,
 * because only the paper knows whether their sheet is locked. */
static void notify_reader_left(const struct pool_turn *turn, int32_t at, int32_t reader)
{
    for (int32_t place = 0; place < EXAM_SLOTS; place++) {
        if (turn->pool->papers[at].slots[place].reader != reader)
            continue;
        turn->effects->chosen[at] = turn->effects->changed[at][place] = true;
        turn->effects->why[at][place] = POOL_WHY_LEFT;
    }
}

static bool has_reader(const struct pool_seating *rows, int32_t count, int32_t reader)
{
    for (int32_t i = 0; i < count; i++)
        if (rows[i].reader == reader)
            return true;
    return false;
}

static bool is_named_by_a_paper(const struct pool *pool, int32_t reader)
{
    for (int32_t i = 0; i < pool->paper_count; i++) {
        const struct pool_paper *paper = &pool->papers[i];
        for (int32_t place = 0; paper->handle[0] && place < EXAM_SLOTS; place++)
            if (paper->slots[place].reader == reader)
                return true;
        if (has_reader(paper->seatings, paper->seating_count, reader) ||
            pool_passed_at(paper, reader) >= 0 ||
            has_reader(paper->pinned, paper->pinned_count, reader))
            return true;
    }
    return false;
}

/* Returns the index for a new reader, or POOL_NOBODY. In a full pool, only an inactive reader who never had a seat
 * is replaced, because the pool must remember whose papers a reader saw (invariant E2). */
static int32_t allocate_reader(struct pool *pool)
{
    int32_t who = pool->reader_count;
    for (int32_t i = 0; i < pool->reader_count && who == POOL_READERS_MAX; i++)
        if (!pool->readers[i].card.active && pool->readers[i].seats == 0 &&
            !is_named_by_a_paper(pool, i))
            who = i;
    if (who == POOL_READERS_MAX)
        return POOL_NOBODY;
    pool->readers[who] = (struct pool_reader){
        .author_at = who < pool->reader_count ? pool->readers[who].author_at : pool->author_count};
    pool->reader_count += who == pool->reader_count;
    return who;
}

/* When a reader removes a name from the people they know, it still bars them from the papers
 * already in the pool.  Otherwise a paper that arrived right away would reveal its writer. */
static void keep_avoiding(struct pool *pool, int32_t who, const struct pool_card *next)
{
    for (int32_t i = 0; i < pool->paper_count; i++) {
        struct pool_paper *paper = &pool->papers[i];
        if (pool_avoids(pool, paper, who) &&
            !pool_tokens_common(next->avoids, next->avoid_count, paper->tokens, paper->token_count))
            pool_pass_over(paper, who, POOL_NEVER_AGAIN);
    }
}

struct wf_verdict pool_rule_take_card(const struct pool_turn *turn)
{
    struct pool *pool = turn->pool;
    const struct pool_event *event = turn->event;
    int32_t who = pool_reader_of(pool, event->reader);
    if (event->too_large)
        return wf_refused(POOL_BECAUSE_CARD_TOO_LARGE);
    if (who == POOL_NOBODY)
        who = allocate_reader(pool);
    if (who == POOL_NOBODY) /* the pool is full: only this card is retried later */
        return wf_later(FULL_RETRY_MS);
    memcpy(pool->readers[who].id, event->reader, sizeof event->reader);
    keep_avoiding(pool, who, &event->card);
    pool->readers[who].card = event->card;
    /* Clears the reader's missed offers if they have saved their details since the last one. A reader who gets no
     * offers cannot open one, so this counts as an answer too. */
    if (event->answered_on > 0 &&
        event->answered_on >= pool->readers[who].silent_until - POOL_SILENT_DAYS)
        pool->readers[who].missed = 0;
    if (pool->seed_count == 0)
        pool_new_seed(turn);
    pool_changed(turn);
    pool_retry_lacking(pool);
    for (int32_t i = 0; i < pool->paper_count; i++) {
        if (pool->papers[i].handle[0])
            pool_vacate(turn, i);
        if (pool->papers[i].handle[0] && event->has_left)
            notify_reader_left(turn, i, who);
    }
    pool_vacate_lent(turn);
    pool_recalibrate(turn);
    pool_ask_plan(turn, false);
    return wf_applied();
}
