/* Takes a plan that the job computed (pool_choose_readers.c).  The plan comes back as an event, and is used only if
 * the pool has not changed meanwhile.  Every row is checked again. */
#include "pool_turn.h"

static struct pool_slot *slot_of(struct pool *pool, const struct pool_row *row, int32_t *at)
{
    *at = pool_paper_of(pool, row->handle);
    if (*at < 0 || row->place < 1 || row->place > EXAM_SLOTS)
        return NULL;
    struct pool_slot *slot = &pool->papers[*at].slots[row->place - 1];
    return slot->wanted && pool_may_move(pool, slot) ? slot : NULL;
}

/* Frees all moved places before any is filled.  An invalid row then leaves an empty place, which is
 * planned again. */
static void release_moved(const struct pool_turn *turn)
{
    for (int32_t i = 0; i < turn->event->row_count; i++) {
        int32_t at;
        const struct pool_row *row = &turn->event->rows[i];
        struct pool_slot *slot = slot_of(turn->pool, row, &at);
        int32_t reader = pool_reader_of(turn->pool, row->reader);
        if (!slot || slot->reader == POOL_NOBODY || slot->reader == reader ||
            reader == POOL_NOBODY ||
            !pool_may_read(turn->pool, &turn->pool->papers[at], reader, turn->today))
            continue;
        pool_take(turn->pool, slot);
        slot->choice = turn->pool->papers[at].choice + 1;
        turn->effects->chosen[at] = turn->effects->changed[at][row->place - 1] = true;
        turn->effects->why[at][row->place - 1] = POOL_WHY_MOVED;
    }
}

/* Gives the plan's valid rows to their readers.  Lists them in `placed`, and returns how many. */
static int32_t place_rows(const struct pool_turn *turn,
                          struct pool_placed placed[static POOL_ROWS_MAX])
{
    int32_t count = 0;
    for (int32_t i = 0; i < turn->event->row_count; i++) {
        int32_t at;
        const struct pool_row *row = &turn->event->rows[i];
        struct pool_slot *slot = slot_of(turn->pool, row, &at);
        int32_t reader = pool_reader_of(turn->pool, row->reader);
        if (!slot || slot->reader != POOL_NOBODY || reader == POOL_NOBODY ||
            pool_room(&turn->pool->readers[reader], turn->today) == 0 ||
            !pool_may_read(turn->pool, &turn->pool->papers[at], reader, turn->today))
            continue;
        pool_give(turn, at, row->place - 1, reader);
        placed[count++] = (struct pool_placed){.paper = at, .reader = reader};
    }
    return count;
}

static void note_lacks(const struct pool_turn *turn)
{
    for (int32_t i = 0; i < turn->event->lack_count; i++) {
        int32_t at = pool_paper_of(turn->pool, turn->event->lacks[i].handle);
        if (at < 0 || !pool_is_open(&turn->pool->papers[at]))
            continue;
        turn->pool->papers[at].lacking = true;
        turn->effects->chosen[at] = true;
        turn->effects->lack[at] = (int16_t)(i + 1);
    }
}

bool pool_is_stale(const struct pool *pool, const struct pool_event *planned, wf_date today)
{
    return planned->plan != pool->changes || pool_ends_calibration(pool, planned) ||
           (planned->made_on != WF_NO_DATE && planned->made_on != today);
}

struct wf_verdict pool_rule_take_plan(const struct pool_turn *turn)
{
    struct pool *pool = turn->pool;
    if (pool_ends_calibration(pool, turn->event))
        return pool_end_calibration(turn);
    if (pool_is_stale(pool, turn->event, turn->today)) { /* plan again */
        if (!pool->planning)
            return wf_ignored();
        pool_ask_plan(turn, pool->repairing);
        return wf_applied();
    }
    pool->rules = turn->event->rules;
    pool->is_calibration_off = pool_says_calibration_is_off(turn->event);
    release_moved(turn);
    struct pool_placed placed[POOL_ROWS_MAX];
    int32_t count = place_rows(turn, placed);
    pool_calibrate(turn, placed, count);
    note_lacks(turn);
    pool->changes++; /* always, so a duplicate of this plan is stale */
    if (pool->seed_count > 0)
        pool->seeds[pool->seed_count - 1].plans++;
    if (turn->event->repaired) {
        pool->repaired_at = turn->now;
        pool->dirty = false;
        pool_new_seed(turn);
    } else if (count > 0) {
        pool->dirty = true;
    }
    pool_ask_plan(turn, false);
    return wf_applied();
}
