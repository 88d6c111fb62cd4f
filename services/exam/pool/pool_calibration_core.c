/* Measures readers.  Released papers stay on a "shelf", and are "lent" to readers as calibrations that look like
 * real work. */
#include "pool_turn.h"

#include <string.h>

/* ---- calibration: released papers measure readers ---- */

enum {
    FIRST_SEATS = 5,    /* one of a reader's first five seats is a calibration */
    APPEAL_READERS = 3, /* keep a pair and a third for an appeal */
    MISSES_TO_RECALIBRATE = 2,
    GOOD_TO_RESUME = 2
};

/* Keeps the draws of one step independent. */
enum purpose { PURPOSE_DUE = 1, PURPOSE_PAPER, PURPOSE_LEAVER };

/* The SplitMix64 finalizer: each input bit flips about half of the output bits. */
static uint64_t mixed(uint64_t number)
{
    number = (number ^ number >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    number = (number ^ number >> 27) * UINT64_C(0x94d049bb133111eb);
    return number ^ number >> 31;
}

/* Draws from the event's entropy: unpredictable, but the same in a replay. */
static uint32_t draw(const struct pool_turn *turn, enum purpose purpose, int32_t who,
                     int32_t draw_index, uint32_t below)
{
    uint64_t words[2];
    memcpy(words, turn->event->meta.entropy, sizeof words);
    uint64_t stream =
        (uint64_t)purpose << 60 | (uint64_t)(uint32_t)who << 32 | (uint64_t)(uint32_t)draw_index;
    return (uint32_t)(mixed(words[0] ^ mixed(words[1] ^ mixed(stream))) % below);
}

/* ---- calibration: the shelf ---- */

static bool is_lent(const struct pool *pool, int32_t at)
{
    for (int32_t i = 0; i < pool->reader_count; i++)
        if (pool->readers[i].lent.paper == at + 1)
            return true;
    return false;
}

static void forget_lent(struct pool_reader *reader)
{
    if (!reader->lent.opened)
        pool_give_room_back(reader, reader->lent.on);
    reader->lent = (struct pool_lent){0};
}

/* Takes the paper off the shelf and ends its calibrations. */
void pool_unshelve(struct pool *pool, int32_t at)
{
    for (int32_t i = 0; i < pool->reader_count; i++)
        if (pool->readers[i].lent.paper == at + 1)
            forget_lent(&pool->readers[i]);
    pool->papers[at].calibrates = false;
}

/* Evicts a shelved paper to make room for one that needs readers; -1: none can go. */
int32_t pool_clear_shelf(struct pool *pool)
{
    for (int32_t i = 0; i < pool->paper_count; i++) {
        if (!pool->papers[i].calibrates || is_lent(pool, i))
            continue;
        pool->papers[i] = (struct pool_paper){0};
        return i;
    }
    return -1;
}

static bool is_alike(const struct pool_paper *a, const struct pool_paper *b)
{
    return a->category == b->category && strcmp(a->form, b->form) == 0 &&
           strcmp(a->language, b->language) == 0;
}

/* Counts shelved papers, all or only those alike, and lists the ones that can be evicted. */
static int32_t on_shelf(const struct pool *pool, int32_t at, bool alike,
                        int32_t leavers[static POOL_SHELF_MAX], int32_t *leaver_count)
{
    int32_t count = 0;
    *leaver_count = 0;
    for (int32_t i = 0; i < pool->paper_count; i++) {
        const struct pool_paper *paper = &pool->papers[i];
        if (!paper->calibrates || (alike && !is_alike(paper, &pool->papers[at])))
            continue;
        if (!is_lent(pool, i) && *leaver_count < POOL_SHELF_MAX)
            leavers[(*leaver_count)++] = i;
        count++;
    }
    return count;
}

/* On a full shelf, drops a random paper: one that no one is reading, or the new one. */
static bool admit(const struct pool_turn *turn, int32_t at)
{
    int32_t leavers[POOL_SHELF_MAX], count;
    bool full = on_shelf(turn->pool, at, true, leavers, &count) >= POOL_SHELF_FORM_MAX ||
                on_shelf(turn->pool, at, false, leavers, &count) >= POOL_SHELF_MAX;
    if (!full)
        return true;
    uint32_t drawn = draw(turn, PURPOSE_LEAVER, at, 0, (uint32_t)count + 1);
    if (drawn == (uint32_t)count)
        return false;
    turn->pool->papers[leavers[drawn]] = (struct pool_paper){0};
    return true;
}

bool pool_is_reported_seated(const struct pool_event *event, const char *reader)
{
    for (int32_t i = 0; i < event->held_count; i++)
        if (strcmp(event->held[i].id, reader) == 0)
            return true;
    return false;
}

/* Takes back calibrations that the paper turned down because it was paused or in doubt. */
static void take_back_refused_lendings(const struct pool_turn *turn, int32_t at)
{
    for (int32_t i = 0; i < turn->pool->reader_count; i++) {
        struct pool_reader *reader = &turn->pool->readers[i];
        if (reader->lent.paper == at + 1 && reader->lent.choice <= turn->event->seen &&
            !pool_is_reported_seated(turn->event, reader->id)) {
            forget_lent(reader);
            reader->owed = true;
        }
    }
}

/* Puts a paper on the shelf, or updates it there; false: it gets no place. */
bool pool_shelve(const struct pool_turn *turn, int32_t at)
{
    struct pool_paper *paper = &turn->pool->papers[at];
    if (!paper->calibrates && !admit(turn, at))
        return false;
    paper->calibrates = true;
    paper->resting = turn->event->resting;
    paper->lent = paper->lent > turn->event->lent ? paper->lent : turn->event->lent;
    take_back_refused_lendings(turn, at);
    return true;
}

/* ---- calibration: giving ---- */

/* A calibration bars its reader from the paper's appeal, so enough others must remain. */
static bool leaves_readers_for_appeal(const struct pool_turn *turn, const struct pool_paper *paper,
                                      int32_t who)
{
    int32_t left = 0;
    for (int32_t i = 0; i < turn->pool->reader_count && left < APPEAL_READERS; i++)
        left += i != who && pool_may_read(turn->pool, paper, i, turn->today);
    return left == APPEAL_READERS;
}

static bool is_fit(const struct pool_turn *turn, int32_t at, int32_t who)
{
    const struct pool_paper *paper = &turn->pool->papers[at];
    return paper->calibrates && !paper->resting && paper->lent < EXAM_LENT_MAX &&
           pool_passed_at(paper, who) < 0 &&
           pool_may_calibrate(turn->pool, paper, who, turn->today) &&
           leaves_readers_for_appeal(turn, paper, who);
}

/* The first suitable paper from a random start; -1: none.  It must match the work it comes with,
 * because a reader would notice a retired form. */
static int32_t choose_paper(const struct pool_turn *turn, int32_t who, int32_t work)
{
    const struct pool_paper *papers = turn->pool->papers;
    int32_t count = turn->pool->paper_count;
    if (count == 0)
        return -1;
    int32_t first = (int32_t)draw(turn, PURPOSE_PAPER, who, 0, (uint32_t)count);
    for (int32_t i = 0; i < count; i++) {
        int32_t at = (first + i) % count;
        if ((work < 0 || is_alike(&papers[at], &papers[work])) && is_fit(turn, at, who))
            return at;
    }
    return -1;
}

static void notify_lent_paper(const struct pool_turn *turn, int32_t at, int32_t who,
                              enum pool_why why)
{
    struct pool_effects *effects = turn->effects;
    uint64_t choice = ++turn->pool->papers[at].choice;
    if (effects->lending_count < POOL_LENDINGS_MAX)
        effects->lendings[effects->lending_count++] =
            (struct pool_lending){.paper = at, .reader = who, .why = why, .choice = choice};
}

/* False: there is no room, or nothing on the shelf for this reader.  `work`: the paper it comes with, or -1. */
static bool lend(const struct pool_turn *turn, int32_t who, int32_t work)
{
    struct pool_reader *reader = &turn->pool->readers[who];
    int32_t at = pool_room(reader, turn->today) > 0 ? choose_paper(turn, who, work) : -1;
    if (at < 0)
        return false;
    struct pool_paper *paper = &turn->pool->papers[at];
    pool_note_seat(turn, paper, who);
    paper->lent++;
    notify_lent_paper(turn, at, who, POOL_WHY_NONE);
    reader->lent = (struct pool_lent){.paper = at + 1, .choice = paper->choice, .on = turn->today};
    reader->owed = false;
    return true;
}

/* The first calibration follows seat n with probability 1 / (5 - n), so it is equally likely to be
 * the second to fifth seat.  Later ones follow the configured percentage. */
static bool is_due(const struct pool_turn *turn, int32_t who, int32_t draw_index)
{
    const struct pool_reader *reader = &turn->pool->readers[who];
    int32_t percent = turn->event->calibration_percent;
    int32_t left = FIRST_SEATS - reader->seats;
    if (percent <= 0 || percent >= 100)
        return false;
    if (reader->calibrations == 0 && !reader->lent.paper)
        return left <= 1 || draw(turn, PURPOSE_DUE, who, draw_index, (uint32_t)left) == 0;
    return draw(turn, PURPOSE_DUE, who, draw_index, 100 - (uint32_t)percent) < (uint32_t)percent;
}

void pool_calibrate(const struct pool_turn *turn, const struct pool_placed *placed, int32_t count)
{
    for (int32_t i = 0; i < count; i++) {
        struct pool_reader *reader = &turn->pool->readers[placed[i].reader];
        reader->owed = reader->owed || is_due(turn, placed[i].reader, i);
        if (reader->owed && !reader->lent.paper)
            (void)lend(turn, placed[i].reader, placed[i].paper);
    }
}

/* Gives a calibration to each recalibrating reader who has none. */
void pool_recalibrate(const struct pool_turn *turn)
{
    for (int32_t i = 0; i < turn->pool->reader_count; i++)
        if (turn->pool->readers[i].recalibrating && !turn->pool->readers[i].lent.paper)
            (void)lend(turn, i, -1);
}

/* Takes calibrations away from readers who may no longer read them. */
void pool_vacate_lent(const struct pool_turn *turn)
{
    for (int32_t i = 0; i < turn->pool->reader_count; i++) {
        struct pool_reader *reader = &turn->pool->readers[i];
        int32_t at = reader->lent.paper - 1;
        if (at < 0)
            continue;
        enum pool_why why =
            pool_why_not(turn->pool, &turn->pool->papers[at], i, reader->lent.on, turn->today);
        if (why == POOL_WHY_NONE || (why == POOL_WHY_UNQUALIFIED && reader->lent.opened))
            continue;
        notify_lent_paper(turn, at, i, why);
        forget_lent(reader);
    }
}

/* ---- calibration: turning it off ---- */

bool pool_says_calibration_is_off(const struct pool_event *planned)
{
    return planned->rules.version >= POOL_RULES_CALIBRATION_ENDS &&
           planned->calibration_percent == 0;
}

bool pool_is_calibrating(const struct pool *pool)
{
    for (int32_t i = 0; i < pool->reader_count && !pool->is_calibration_off; i++)
        if (pool->readers[i].recalibrating || pool->readers[i].owed || pool->readers[i].lent.paper)
            return true;
    return false;
}

bool pool_ends_calibration(const struct pool *pool, const struct pool_event *planned)
{
    return pool_says_calibration_is_off(planned) && pool_is_calibrating(pool);
}

/* Frees the readers who were kept from real work, and takes back the calibrations that no one has begun. */
struct wf_verdict pool_end_calibration(const struct pool_turn *turn)
{
    struct pool *pool = turn->pool;
    pool->is_calibration_off = true;
    for (int32_t i = 0; i < pool->reader_count; i++) {
        struct pool_reader *reader = &pool->readers[i];
        reader->recalibrating = reader->owed = false;
        reader->outside = 0;
        if (reader->lent.paper && !reader->lent.opened) {
            notify_lent_paper(turn, reader->lent.paper - 1, i, POOL_WHY_CALIBRATION_OFF);
            forget_lent(reader);
        }
    }
    pool_changed(turn);
    pool_retry_lacking(pool);
    pool_ask_plan(turn, pool->planning && pool->repairing);
    return wf_applied();
}

/* ---- calibration: what seats tell ---- */

static int32_t count_bits(int32_t bits)
{
    int32_t count = 0;
    for (; bits; bits &= bits - 1)
        count++;
    return count;
}

/* Records a calibration's result; `outside` has a bit for each recent one that missed the tolerance.  Too many misses
 * make the reader recalibrate, which keeps them from real work until enough good ones follow in a row. */
static void judge(const struct pool_turn *turn, struct pool_reader *reader, bool within)
{
    reader->calibrations++;
    reader->within += within;
    if (turn->pool->is_calibration_off) /* it was begun before, and bars no one now */
        return;
    reader->outside = (reader->outside << 1 | !within) & ((1 << POOL_CALIBRATIONS) - 1);
    reader->good_in_a_row = within ? reader->good_in_a_row + 1 : 0;
    if (reader->recalibrating && reader->good_in_a_row >= GOOD_TO_RESUME) {
        reader->recalibrating = false;
        reader->outside = 0;
        pool_retry_lacking(turn->pool);
    } else if (count_bits(reader->outside) >= MISSES_TO_RECALIBRATE) {
        reader->recalibrating = true;
    }
}

/* Only the reader's current calibration counts; one whose paper left the shelf is ignored. */
struct wf_verdict pool_rule_take_told(const struct pool_turn *turn)
{
    const struct pool_event *event = turn->event;
    int32_t who = pool_reader_of(turn->pool, event->reader);
    int32_t at = pool_paper_of(turn->pool, event->handle);
    struct pool_reader *reader = who == POOL_NOBODY ? NULL : &turn->pool->readers[who];
    if (!reader || at < 0 || reader->lent.paper != at + 1 ||
        (event->notice_kind == POOL_NOTICE_OPENED && reader->lent.opened))
        return wf_ignored();
    if (event->notice_kind == POOL_NOTICE_OPENED) {
        reader->lent.opened = true;
        reader->missed = 0;
        return wf_applied();
    }
    if (event->notice_kind != POOL_NOTICE_GONE) {
        reader->lent.opened = true; /* a judged seat keeps using capacity */
        judge(turn, reader, event->notice_kind == POOL_NOTICE_WITHIN);
    }
    forget_lent(reader);
    pool_changed(turn);
    pool_retry_lacking(turn->pool);
    pool_recalibrate(turn);
    pool_ask_plan(turn, false);
    return wf_applied();
}
