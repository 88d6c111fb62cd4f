/* Gives the places of a paper to readers and takes them back, with what that means for a reader's capacity and for
 * the writers whom they have read.  It also has the rules for readers who are late or decline. */
#include "pool_turn.h"

#include <string.h>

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
void pool_add_author(struct pool *pool, int32_t who, const struct pool_token *author)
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

void pool_drop_author(struct pool *pool, int32_t who, const struct pool_token *author)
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

void pool_each_author(struct pool *pool, const struct pool_paper *paper, int32_t who,
                      void (*change)(struct pool *, int32_t, const struct pool_token *))
{
    for (int32_t i = 0; i < paper->token_count; i++)
        if (paper->tokens[i].kind == EXAM_TOKEN_AUTHOR)
            change(pool, who, &paper->tokens[i]);
}

/* Puts the reader last among those whom the paper asks only as a last resort.  If that list is
 * full, its first reader is dropped from it. */
void pool_pass_over(struct pool_paper *paper, int32_t reader, wf_date again_on)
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
void pool_note_missed(const struct pool_turn *turn, struct pool_paper *paper,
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

void pool_note_seating(struct pool_paper *paper, int32_t reader)
{
    for (int32_t i = 0; i < paper->seating_count; i++)
        if (paper->seatings[i].reader == reader)
            return;
    if (paper->seating_count < POOL_SEATS_MAX)
        paper->seatings[paper->seating_count++].reader = reader;
}

/* Charges a seat, work or calibration, to the reader's capacity and remembers the writer (invariant
 * E2). */
void pool_note_seat(const struct pool_turn *turn, struct pool_paper *paper, int32_t who)
{
    struct pool_reader *reader = &turn->pool->readers[who];
    note_day(reader, turn->today);
    reader->seats++;
    pool_each_author(turn->pool, paper, who, pool_add_author);
    pool_note_seating(paper, who);
}

void pool_give(const struct pool_turn *turn, int32_t at, int32_t place, int32_t who)
{
    struct pool_paper *paper = &turn->pool->papers[at];
    pool_note_seat(turn, paper, who);
    paper->slots[place] = (struct pool_slot){
        .wanted = true, .reader = who, .choice = paper->choice + 1, .on = turn->today};
    turn->effects->chosen[at] = turn->effects->changed[at][place] = true;
}

/* Returns the capacity of a seat that was given on the day `on` and ended unopened. */
void pool_give_room_back(struct pool_reader *reader, wf_date on)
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
void pool_take(struct pool *pool, struct pool_slot *slot)
{
    if (!slot->opened)
        pool_give_room_back(&pool->readers[slot->reader], slot->on);
    slot->reader = POOL_NOBODY;
    slot->opened = false;
}

/* Takes places away from readers who may no longer read the paper, and tells it who avoids its writer. */
void pool_vacate(const struct pool_turn *turn, int32_t at)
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
struct wf_verdict pool_rule_judge_overdue(const struct pool_turn *turn)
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
struct wf_verdict pool_rule_note_declined(const struct pool_turn *turn)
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
