/* Decides who reads which exam paper, without any I/O.  The one pool holds each reader's "card" (qualifications,
 * capacity, and conflicts) and each paper that needs readers.  When a place is empty, the pool asks for a plan, which a
 * job computes (pool_choose_readers.c).  The plan comes back as an event, and is used only if the pool has not changed
 * meanwhile.  Released papers stay on a "shelf", and are "lent" to readers as calibrations that look like real work.
 *
 * pool_step runs the pool_rule_ function that pool_transitions.def names for the event.  By convention, `at` is an index in
 * pool->papers and `who` one in pool->readers; `lent.paper` is such an index plus 1, or 0 for none.  See SPEC.md, "The
 * pool" and "Calibration". */
#include "pool_core.h"

#include "wf_grid.h"

enum { FULL_RETRY_MS = 60000 }; /* the wait of a card or a paper for which the pool has no room */

struct pool_turn {
    const struct pool_event *event;
    wf_time now;
    wf_date today;
    struct pool *pool;
    struct pool_effects *effects;
};

/* ---- finding ---- */

static int32_t pool_reader_of(const struct pool *pool, const char *id)
{
    for (int32_t i = 0; i < pool->reader_count; i++)
        if (strcmp(pool->readers[i].id, id) == 0)
            return i;
    return POOL_NOBODY;
}

static int32_t pool_paper_of(const struct pool *pool, const char *handle)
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
static void pool_changed(const struct pool_turn *turn)
{
    turn->pool->changes++;
    turn->pool->dirty = true;
}

/* Retries papers that lacked readers, after a card changed or capacity was freed. */
static void pool_retry_lacking(struct pool *pool)
{
    for (int32_t i = 0; i < pool->paper_count; i++)
        pool->papers[i].lacking = false;
}

static void pool_ask_plan(const struct pool_turn *turn, bool repair)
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

static void pool_new_seed(const struct pool_turn *turn)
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

/* ---- giving and taking ---- */

/* Removes the row and zeroes the freed one at the end. */
static void drop_day(struct pool_reader *reader, int32_t index)
{
    reader->given_count--;
    memmove(&reader->given[index], &reader->given[index + 1],
            (size_t)(reader->given_count - index) * sizeof reader->given[0]);
    reader->given[reader->given_count] = (struct pool_given){0};
}

/* Counts one seat for today in reader->given, after dropping the rows that have left the window. In a long window,
 * several days share one row under the latest date, so their capacity can come back a few days late. */
static void note_day(struct pool_reader *reader, wf_date today)
{
    int32_t days_per_row = 1 + reader->card.window_days / (POOL_DAYS_MAX - 1);
    while (reader->given_count > 0 && reader->given[0].on <= today - reader->card.window_days)
        drop_day(reader, 0);
    int32_t last = reader->given_count - 1;
    if (last >= 0 && (reader->given[last].on / days_per_row >= today / days_per_row ||
                      reader->given_count == POOL_DAYS_MAX)) {
        reader->given[last].on = reader->given[last].on > today ? reader->given[last].on : today;
        reader->given[last].seats++;
        return;
    }
    reader->given[reader->given_count++] = (struct pool_given){.on = today, .seats = 1};
}

/* Remembers that the reader has a paper of this writer. pool->authors holds all readers' writers, reader by reader,
 * so those of later readers shift by one. */
static void pool_add_author(struct pool *pool, int32_t who, const struct pool_token *author)
{
    struct pool_reader *reader = &pool->readers[who];
    int32_t index = reader->author_at + reader->author_count;
    if (pool->author_count == POOL_AUTHORS_MAX ||
        pool_tokens_common(&pool->authors[reader->author_at], reader->author_count, author, 1))
        return;
    memmove(&pool->authors[index + 1], &pool->authors[index],
            (size_t)(pool->author_count - index) * sizeof *author);
    pool->authors[index] = *author;
    pool->author_count++;
    reader->author_count++;
    for (int32_t i = who + 1; i < pool->reader_count; i++)
        pool->readers[i].author_at++;
}

static void pool_drop_author(struct pool *pool, int32_t who, const struct pool_token *author)
{
    struct pool_reader *reader = &pool->readers[who];
    int32_t index = reader->author_at, end = index + reader->author_count;
    while (index < end && !pool_tokens_common(&pool->authors[index], 1, author, 1))
        index++;
    if (index == end)
        return;
    pool->author_count--;
    reader->author_count--;
    memmove(&pool->authors[index], &pool->authors[index + 1],
            (size_t)(pool->author_count - index) * sizeof *author);
    pool->authors[pool->author_count] = (struct pool_token){0};
    for (int32_t i = who + 1; i < pool->reader_count; i++)
        pool->readers[i].author_at--;
}

static void pool_each_author(struct pool *pool, const struct pool_paper *paper, int32_t who,
                             void (*change)(struct pool *, int32_t, const struct pool_token *))
{
    for (int32_t i = 0; i < paper->token_count; i++)
        if (paper->tokens[i].kind == EXAM_TOKEN_AUTHOR)
            change(pool, who, &paper->tokens[i]);
}

/* Puts the reader last among those whom the paper asks only as a last resort.  If that list is
 * full, its first reader is dropped from it. */
static void pool_pass_over(struct pool_paper *paper, int32_t reader, wf_date again_on)
{
    int32_t index = pool_passed_at(paper, reader);
    if (index >= 0 && paper->passed[index].again_on > again_on)
        again_on = paper->passed[index].again_on;
    if (index < 0)
        index = paper->passed_count < POOL_PASSED_MAX ? paper->passed_count++ : 0;
    int32_t last = paper->passed_count - 1;
    memmove(&paper->passed[index], &paper->passed[index + 1],
            (size_t)(last - index) * sizeof paper->passed[0]);
    paper->passed[last] = (struct pool_passed){reader, again_on};
}

/* Called before a place loses its reader.  A reader who never opened the paper can be asked again,
 * once their time to answer is over. */
static void pool_note_missed(const struct pool_turn *turn, struct pool_paper *paper,
                             const struct pool_slot *slot)
{
    struct pool *pool = turn->pool;
    wf_date last_day = slot->on + pool->rules.respond_days;
    if (pool->rules.version < POOL_RULES_FREEING || slot->opened)
        return;
    pool_pass_over(paper, slot->reader, last_day);
    if (turn->today <= last_day || slot->is_declined)
        return;
    pool->readers[slot->reader].missed++;
    if (pool->rules.version >= POOL_RULES_SILENT_LAST)
        pool->readers[slot->reader].silent_until = turn->today + POOL_SILENT_DAYS;
}

static void pool_note_seating(struct pool_paper *paper, int32_t reader)
{
    for (int32_t i = 0; i < paper->seating_count; i++)
        if (paper->seatings[i].reader == reader)
            return;
    if (paper->seating_count < POOL_SEATS_MAX)
        paper->seatings[paper->seating_count++].reader = reader;
}

/* Charges a seat, work or calibration, to the reader's capacity and remembers the writer (invariant
 * E2). */
static void pool_note_seat(const struct pool_turn *turn, struct pool_paper *paper, int32_t who)
{
    struct pool_reader *reader = &turn->pool->readers[who];
    note_day(reader, turn->today);
    reader->seats++;
    pool_each_author(turn->pool, paper, who, pool_add_author);
    pool_note_seating(paper, who);
}

static void pool_give(const struct pool_turn *turn, int32_t at, int32_t place, int32_t who)
{
    struct pool_paper *paper = &turn->pool->papers[at];
    pool_note_seat(turn, paper, who);
    paper->slots[place] = (struct pool_slot){
        .wanted = true, .reader = who, .choice = paper->choice + 1, .on = turn->today};
    turn->effects->chosen[at] = turn->effects->changed[at][place] = true;
}

/* Returns the capacity of a seat that was given on the day `on` and ended unopened. */
static void pool_give_room_back(struct pool_reader *reader, wf_date on)
{
    for (int32_t i = 0; i < reader->given_count; i++) {
        if (reader->given[i].on < on)
            continue;
        if (--reader->given[i].seats == 0)
            drop_day(reader, i);
        return;
    }
}

/* Takes a place from its reader.  If it was unopened, the reader gets the capacity back. */
static void pool_take(struct pool *pool, struct pool_slot *slot)
{
    if (!slot->opened)
        pool_give_room_back(&pool->readers[slot->reader], slot->on);
    slot->reader = POOL_NOBODY;
    slot->opened = false;
}

/* ---- calibration: released papers measure readers ---- */

enum {
    FIRST_SEATS = 5,    /* one of a reader's first five seats is a calibration */
    APPEAL_READERS = 3, /* keep a pair and a third for an appeal */
    MISSES_TO_RECALIBRATE = 2,
    GOOD_TO_RESUME = 2
};

/* Keeps the draws of one step independent. */
enum purpose { PURPOSE_DUE = 1, PURPOSE_PAPER, PURPOSE_LEAVER };

struct pool_placed {
    int32_t paper, reader;
};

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
static void pool_unshelve(struct pool *pool, int32_t at)
{
    for (int32_t i = 0; i < pool->reader_count; i++)
        if (pool->readers[i].lent.paper == at + 1)
            forget_lent(&pool->readers[i]);
    pool->papers[at].calibrates = false;
}

/* Evicts a shelved paper to make room for one that needs readers; -1: none can go. */
static int32_t pool_clear_shelf(struct pool *pool)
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

static bool pool_is_reported_seated(const struct pool_event *event, const char *reader)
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
static bool pool_shelve(const struct pool_turn *turn, int32_t at)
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

static void pool_calibrate(const struct pool_turn *turn, const struct pool_placed *placed,
                           int32_t count)
{
    for (int32_t i = 0; i < count; i++) {
        struct pool_reader *reader = &turn->pool->readers[placed[i].reader];
        reader->owed = reader->owed || is_due(turn, placed[i].reader, i);
        if (reader->owed && !reader->lent.paper)
            (void)lend(turn, placed[i].reader, placed[i].paper);
    }
}

/* Gives a calibration to each recalibrating reader who has none. */
static void pool_recalibrate(const struct pool_turn *turn)
{
    for (int32_t i = 0; i < turn->pool->reader_count; i++)
        if (turn->pool->readers[i].recalibrating && !turn->pool->readers[i].lent.paper)
            (void)lend(turn, i, -1);
}

/* Takes calibrations away from readers who may no longer read them. */
static void pool_vacate_lent(const struct pool_turn *turn)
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

static bool pool_says_calibration_is_off(const struct pool_event *planned)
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

static bool pool_ends_calibration(const struct pool *pool, const struct pool_event *planned)
{
    return pool_says_calibration_is_off(planned) && pool_is_calibrating(pool);
}

/* Frees the readers who were kept from real work, and takes back the calibrations that no one has begun. */
static struct wf_verdict pool_end_calibration(const struct pool_turn *turn)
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
static struct wf_verdict pool_rule_take_told(const struct pool_turn *turn)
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

/* ---- plans: every row is checked again ---- */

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

static struct wf_verdict pool_rule_take_plan(const struct pool_turn *turn)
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

/* ---- cards ---- */

/* Takes places away from readers who may no longer read the paper, and tells it who avoids its writer. */
static void pool_vacate(const struct pool_turn *turn, int32_t at)
{
    struct pool_paper *paper = &turn->pool->papers[at];
    for (int32_t place = 0; place < EXAM_SLOTS; place++) {
        struct pool_slot *slot = &paper->slots[place];
        if (slot->reader == POOL_NOBODY)
            continue;
        enum pool_why why = pool_why_not(turn->pool, paper, slot->reader, slot->on, turn->today);
        if (why == POOL_WHY_CONFLICT || (why == POOL_WHY_UNQUALIFIED && !slot->opened)) {
            pool_take(turn->pool, slot);
            slot->choice = paper->choice + 1;
            paper->lacking = false;
        } else if (pool_avoids(turn->pool, paper, slot->reader)) {
            why = POOL_WHY_AVOIDS;
        } else {
            continue;
        }
        turn->effects->chosen[at] = turn->effects->changed[at][place] = true;
        turn->effects->why[at][place] = (uint8_t)why;
    }
}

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

static struct wf_verdict pool_rule_take_card(const struct pool_turn *turn)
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

/* ---- what a paper needs ---- */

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

static struct wf_verdict pool_rule_take_needs(const struct pool_turn *turn)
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

/* ---- notices ---- */

/* The pool knows no seats, so it reports a late email to each paper that the reader has. */
static struct wf_verdict report_delay(const struct pool_turn *turn, int32_t reader,
                                      const struct exam_delay *delay)
{
    const struct pool *pool = turn->pool;
    turn->effects->delay = *delay;
    for (int32_t i = 0; i < pool->paper_count; i++) {
        bool reads = pool->readers[reader].lent.paper == i + 1;
        for (int32_t place = 0; place < EXAM_SLOTS; place++)
            reads = reads || pool->papers[i].slots[place].reader == reader;
        turn->effects->delayed[i] = reads && pool->papers[i].handle[0];
    }
    return wf_applied();
}

static struct wf_verdict pool_rule_pass_delay(const struct pool_turn *turn)
{
    const struct exam_delay *delay = &turn->event->delay;
    int32_t who = pool_reader_of(turn->pool, delay->reader);
    if (who == POOL_NOBODY)
        return wf_ignored();
    struct pool_reader *reader = &turn->pool->readers[who];
    if (reader->noticed_due == delay->due) {
        reader->noticed_waiting = delay->waiting;
        reader->noticed_due += delay->days; /* the extended deadline */
    }
    return report_delay(turn, who, delay);
}

/* Handles a seat that an earlier email of today already announces. If that email is still waiting, the reader's
 * papers hear of the delay. */
static struct wf_verdict share_notice(const struct pool_turn *turn, int32_t who)
{
    const struct pool_reader *reader = &turn->pool->readers[who];
    struct exam_delay delay = {.due = reader->noticed_due, .waiting = true};
    memcpy(delay.reader, reader->id, sizeof delay.reader);
    return reader->noticed_waiting ? report_delay(turn, who, &delay) : wf_ignored();
}

/* Whether the reader's last email also announces this notice.  Notices of one kind and day share an email, but offers
 * do so only if they come together or the email has not left: a reader who has been to the desk would miss a later one. */
static bool is_announced(const struct pool_turn *turn, const struct pool_reader *reader)
{
    const struct pool_event *event = turn->event;
    if (reader->noticed_kind != event->notice || reader->noticed_on != turn->today ||
        reader->noticed_due != event->due)
        return false;
    return !event->is_offer || reader->noticed_waiting ||
           turn->now < reader->offered_at + POOL_OFFERS_TOGETHER;
}

static struct wf_verdict pool_rule_notice(const struct pool_turn *turn)
{
    const struct pool_event *event = turn->event;
    int32_t who = pool_reader_of(turn->pool, event->reader);
    if (who == POOL_NOBODY)
        return wf_ignored();
    struct pool_reader *reader = &turn->pool->readers[who];
    if (is_announced(turn, reader))
        return share_notice(turn, who);
    if (event->is_offer)
        reader->offered_at = turn->now;
    reader->noticed_waiting = false;
    reader->noticed_kind = event->notice;
    reader->noticed_on = turn->today;
    reader->noticed_due = event->due;
    turn->effects->notice = true;
    return wf_applied();
}

/* ---- late readers, and those who decline ---- */

/* The place that the event's reader holds at the event's paper, or NULL. */
static struct pool_slot *reported_slot(const struct pool_turn *turn, int32_t at)
{
    int32_t reader = pool_reader_of(turn->pool, turn->event->reader);
    for (int32_t place = 0; at >= 0 && reader != POOL_NOBODY && place < EXAM_SLOTS; place++)
        if (turn->pool->papers[at].slots[place].reader == reader)
            return &turn->pool->papers[at].slots[place];
    return NULL;
}

/* Decides whether an overdue seat is replaced: if its reader no longer has the place, if that was already granted
 * today, or if there is a spare reader. `replaced_on` notes the grant, because both readers of a paper are often
 * late on the same day, and one spare reader replaces only one. */
static struct wf_verdict pool_rule_judge_overdue(const struct pool_turn *turn)
{
    int32_t at = pool_paper_of(turn->pool, turn->event->handle);
    struct pool_slot *slot = reported_slot(turn, at);
    turn->effects->replaces =
        !slot || slot->replaced_on == turn->today ||
        pool_has_spare_reader(turn->pool, &turn->pool->papers[at], turn->today);
    if (slot && turn->effects->replaces)
        slot->replaced_on = turn->today;
    return wf_applied();
}

/* Notes that a reader declined, which is an answer and so clears their missed offers. The paper's report of the
 * empty place can come before or after this, so they may no longer have the place. */
static struct wf_verdict pool_rule_note_declined(const struct pool_turn *turn)
{
    int32_t reader = pool_reader_of(turn->pool, turn->event->reader);
    struct pool_slot *slot = reported_slot(turn, pool_paper_of(turn->pool, turn->event->handle));
    if (reader == POOL_NOBODY)
        return wf_ignored();
    if (slot)
        slot->is_declined = true;
    if (turn->pool->readers[reader].missed) {
        turn->pool->readers[reader].missed = 0;
        pool_changed(turn);
        pool_ask_plan(turn, false);
    }
    return wf_applied();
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

static struct wf_verdict pool_rule_pass_time(const struct pool_turn *turn)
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
