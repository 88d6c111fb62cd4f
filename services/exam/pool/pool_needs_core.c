/* Takes a paper's report of the readers that it has and needs.  A paper that needs none goes to the shelf or leaves
 * the pool. */
#include "pool_turn.h"

#include <string.h>

static void take_names(const struct pool *pool, const struct pool_name *names, int32_t count,
                       struct pool_seating *rows, int32_t *row_count, int32_t max)
{
    *row_count = 0;
    for (int32_t i = 0; i < count && *row_count < max; i++) {
        int32_t reader = pool_reader_of(pool, names[i].id);
        if (reader != POOL_NOBODY)
            rows[(*row_count)++].reader = reader;
    }
}

static const struct pool_wish *reported_place_of(const struct pool_event *event, int32_t place)
{
    for (int32_t i = 0; i < event->wish_count; i++)
        if (event->wishes[i].place == place + 1)
            return &event->wishes[i];
    return NULL;
}

/* Updates one place from the paper's report.  The report wins, unless the pool has made a choice
 * that the paper has not seen yet; the paper will answer that choice later. */
static void take_reported_place(const struct pool_turn *turn, int32_t at, int32_t place)
{
    struct pool_slot *slot = &turn->pool->papers[at].slots[place];
    const struct pool_wish *wish = reported_place_of(turn->event, place);
    int32_t reader = wish ? pool_reader_of(turn->pool, wish->reader) : POOL_NOBODY;
    if (slot->choice > turn->event->seen)
        return;
    if (slot->reader != POOL_NOBODY && slot->reader != reader) {
        pool_note_missed(turn, &turn->pool->papers[at], slot);
        pool_take(turn->pool, slot);
    }
    slot->wanted = wish != NULL;
    if (reader == POOL_NOBODY)
        return;
    if (slot->reader == POOL_NOBODY)
        slot->on = turn->today;
    else if (wish->opened && !slot->opened)
        turn->pool->readers[reader].missed = 0;
    slot->reader = reader;
    slot->opened = wish->opened;
    slot->choice = turn->event->seen;
}

/* The paper needs no more readers. */
static void empty_places(const struct pool_turn *turn, struct pool_paper *paper)
{
    for (int32_t place = 0; place < EXAM_SLOTS; place++) {
        if (paper->handle[0] && paper->slots[place].reader != POOL_NOBODY)
            pool_take(turn->pool, &paper->slots[place]);
        paper->slots[place] = (struct pool_slot){.reader = POOL_NOBODY};
    }
}

/* A paper that leaves the pool reports no more, so its unopened offers stop barring their readers now. */
static void free_offered(struct pool *pool, int32_t at)
{
    const struct pool_paper *paper = &pool->papers[at];
    for (int32_t i = 0; pool->rules.version >= POOL_RULES_FREEING && i < paper->seating_count;
         i++) {
        int32_t who = paper->seatings[i].reader;
        bool is_offered =
            pool->readers[who].lent.paper == at + 1 && !pool->readers[who].lent.opened;
        for (int32_t place = 0; place < EXAM_SLOTS; place++)
            is_offered |= paper->slots[place].reader == who && !paper->slots[place].opened;
        if (is_offered)
            pool_each_author(pool, paper, who, pool_drop_author);
    }
}

static void end_paper(const struct pool_turn *turn, int32_t at)
{
    free_offered(turn->pool, at);
    empty_places(turn, &turn->pool->papers[at]);
    pool_unshelve(turn->pool, at);
    turn->pool->papers[at] = (struct pool_paper){0};
}

static void describe_paper(const struct pool_turn *turn, struct pool_paper *paper)
{
    const struct pool_event *event = turn->event;
    memcpy(paper->handle, event->meta.from.id, sizeof paper->handle - 1);
    if (paper->round != event->round)
        for (int32_t place = 0; place < EXAM_SLOTS; place++)
            paper->slots[place] = (struct pool_slot){.reader = POOL_NOBODY};
    paper->round = event->round;
    paper->category = event->category;
    memcpy(paper->form, event->form, sizeof paper->form);
    memcpy(paper->language, event->language, sizeof paper->language);
    paper->token_count = event->token_count;
    memcpy(paper->tokens, event->tokens, sizeof paper->tokens);
    paper->choice = paper->choice > event->seen ? paper->choice : event->seen;
    paper->lacking = false;
    for (int32_t i = 0; i < event->held_count; i++) {
        int32_t reader = pool_reader_of(turn->pool, event->held[i].id);
        if (reader != POOL_NOBODY)
            pool_note_seating(paper, reader);
    }
    take_names(turn->pool, event->pinned, event->pinned_count, paper->pinned, &paper->pinned_count,
               POOL_PINNED_MAX);
}

/* Frees readers who never saw the text to read this paper and its writer again.  The paper's report
 * lists those who did.  If a choice was on its way meanwhile, the next report corrects this. */
static void free_unopened(const struct pool_turn *turn, struct pool_paper *paper)
{
    struct pool *pool = turn->pool;
    if (pool->rules.version < POOL_RULES_FREEING)
        return;
    for (int32_t i = paper->seating_count; i-- > 0;) {
        int32_t who = paper->seatings[i].reader;
        if (pool_is_reported_seated(turn->event, pool->readers[who].id)) {
            pool_each_author(pool, paper, who, pool_add_author);
        } else if (!pool_has_slot(paper, who) &&
                   pool->readers[who].lent.paper != paper - pool->papers + 1) {
            if (paper->calibrates) /* do not offer them this calibration again */
                pool_pass_over(paper, who, turn->today);
            pool_each_author(pool, paper, who, pool_drop_author);
            paper->seatings[i] = paper->seatings[--paper->seating_count];
            paper->seatings[paper->seating_count].reader = 0;
        }
    }
}

static void want_readers(const struct pool_turn *turn, int32_t at)
{
    pool_unshelve(turn->pool, at);
    describe_paper(turn, &turn->pool->papers[at]);
    for (int32_t place = 0; place < EXAM_SLOTS; place++)
        take_reported_place(turn, at, place);
    free_unopened(turn, &turn->pool->papers[at]);
    pool_vacate(turn, at);
}

static void want_nobody(const struct pool_turn *turn, int32_t at)
{
    struct pool_paper *paper = &turn->pool->papers[at];
    if (!turn->event->calibrates) {
        end_paper(turn, at);
        return;
    }
    empty_places(turn, paper);
    describe_paper(turn, paper);
    bool is_shelved = pool_shelve(turn, at);
    free_unopened(turn, paper);
    if (!is_shelved)
        end_paper(turn, at);
}

/* Returns the index for a new paper: an unused row, a new one, or that of a paper evicted from the shelf. Returns -1
 * if there is none. */
static int32_t allocate_paper(struct pool *pool)
{
    int32_t at = pool_paper_of(pool, "");
    if (at < 0 && pool->paper_count < POOL_PAPERS_MAX)
        at = pool->paper_count++;
    return at < 0 ? pool_clear_shelf(pool) : at;
}

struct wf_verdict pool_rule_take_needs(const struct pool_turn *turn)
{
    struct pool *pool = turn->pool;
    bool needs_no_readers = turn->event->round == 0;
    int32_t at = pool_paper_of(pool, turn->event->meta.from.id);
    if (at < 0 && needs_no_readers && !turn->event->calibrates)
        return wf_ignored();
    if (at < 0)
        at = allocate_paper(pool);
    if (at < 0)
        return needs_no_readers ? wf_ignored() : wf_later(FULL_RETRY_MS);
    if (needs_no_readers)
        want_nobody(turn, at);
    else
        want_readers(turn, at);
    pool_changed(turn);
    pool_retry_lacking(pool);
    pool_vacate_lent(turn);
    pool_recalibrate(turn);
    pool_ask_plan(turn, false);
    return wf_applied();
}
