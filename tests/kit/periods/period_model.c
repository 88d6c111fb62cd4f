#include "period_model.h"

#include <check.h>
#include <string.h>

void model_add(struct changes *changes, enum change_kind kind, wf_date on)
{
    ck_assert_uint_lt(changes->count, MODEL_CHANGES_MAX);
    changes->list[changes->count++] = (struct change){kind, on};
}

void model_remove(struct changes *changes, enum change_kind kind)
{
    for (size_t i = changes->count; i-- > 0;) {
        if (changes->list[i].kind != kind)
            continue;
        changes->count--;
        memmove(&changes->list[i], &changes->list[i + 1],
                (changes->count - i) * sizeof changes->list[0]);
        return;
    }
}

struct folding {
    struct history is;
    wf_date missed_on; /* the first day of a lapse by a missed renewal, while that is the status */
    wf_date died_on;
    wf_date sanctions[MODEL_CHANGES_MAX]; /* the days of those in force */
    size_t sanction_count;
};

/* No change begins before the last grant or return, and none moves the first inactive day later. */
static void stop(struct folding *fold, enum standing_status to, wf_date on)
{
    struct standing_period *last = &fold->is.periods[fold->is.count - 1];
    on = on > last->from ? on : last->from;
    last->gone = last->gone != 0 && last->gone < on ? last->gone : on;
    fold->is.status = to;
    fold->missed_on = 0;
}

static void begin(struct folding *fold, wf_date on)
{
    fold->is.periods[fold->is.count++] = (struct standing_period){.from = on};
    fold->is.status = STANDING_IS_ACTIVE;
    fold->missed_on = 0;
    for (size_t i = 0; i < fold->sanction_count; i++)
        stop(fold, STANDING_IS_SANCTIONED, fold->sanctions[i]);
    if (fold->died_on != 0)
        stop(fold, STANDING_IS_ARCHIVED, fold->died_on);
}

/* A lift ends the sanctions that are dated on or before it. */
static void lift(struct folding *fold, wf_date on)
{
    size_t kept = 0;
    for (size_t i = 0; i < fold->sanction_count; i++) {
        if (fold->sanctions[i] > on)
            fold->sanctions[kept++] = fold->sanctions[i];
    }
    fold->sanction_count = kept;
}

static void apply(struct folding *fold, struct change change)
{
    enum standing_status status = fold->is.status;
    bool is_held = status != STANDING_IS_NOTHING && status != STANDING_IS_ARCHIVED;
    bool was_active = status == STANDING_IS_ACTIVE || change.on < fold->missed_on;
    bool is_on_leave = status == STANDING_IS_ON_LEAVE;
    switch (change.kind) {
    case CHANGE_GRANTED:
        if (status != STANDING_IS_ACTIVE)
            begin(fold, change.on);
        break;
    case CHANGE_RETURNED:
        if (is_held && status != STANDING_IS_ACTIVE && fold->sanction_count == 0)
            begin(fold, change.on);
        break;
    case CHANGE_LEAVE:
        if (was_active)
            stop(fold, STANDING_IS_ON_LEAVE, change.on);
        break;
    case CHANGE_EMERITUS:
        if (was_active || is_on_leave)
            stop(fold, STANDING_IS_EMERITUS, change.on);
        break;
    case CHANGE_MISSED:
        if (status == STANDING_IS_ACTIVE) {
            stop(fold, STANDING_IS_LAPSED, change.on);
            fold->missed_on = change.on;
        }
        break;
    case CHANGE_LEAVE_OVER:
        if (is_on_leave)
            stop(fold, STANDING_IS_LAPSED, change.on);
        break;
    case CHANGE_SANCTION:
        fold->sanctions[fold->sanction_count++] = change.on;
        if (was_active || is_on_leave || status == STANDING_IS_EMERITUS)
            stop(fold, STANDING_IS_SANCTIONED, change.on);
        break;
    case CHANGE_LIFT:
        lift(fold, change.on);
        break;
    case CHANGE_DIED:
        fold->died_on = change.on;
        [[fallthrough]];
    case CHANGE_ENDED:
        if (is_held)
            stop(fold, STANDING_IS_ARCHIVED, change.on);
        break;
    case CHANGE_NONE:
        break;
    }
}

struct history model_fold(const struct changes *changes)
{
    struct folding fold = {0};
    for (size_t i = 0; i < changes->count; i++)
        apply(&fold, changes->list[i]);
    return fold.is;
}

bool model_is_active_on(const struct history *history, wf_date on)
{
    for (size_t i = 0; i < history->count; i++) {
        const struct standing_period *period = &history->periods[i];
        if (period->from <= on && (period->gone == 0 || on < period->gone))
            return true;
    }
    return false;
}
