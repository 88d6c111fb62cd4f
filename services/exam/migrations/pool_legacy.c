/* Reads a pool that an earlier release stored in format 1, or in format 2, which adds calibrations.  The fields
 * are "head", one for each reader ("r000"), and one for each paper ("p000").  Each starts with the number of its
 * format, and its values follow without tags, so the order of the calls below is the format. */
#include "exam_stored_fields.h"

#include <stdio.h>
#include <string.h>

enum { NEWEST = 2, AUTHORS_MAX = 256, GIVEN_MAX = 64, TOKEN = 16 };

/* A cursor; after an error every read gives 0. */
struct cursor {
    const uint8_t *at, *end;
    uint8_t format;
    bool bad;
};

bool pool_is_legacy(struct wf_bytes head)
{
    return head.length > 0 && head.data[0] >= 1 && head.data[0] <= NEWEST;
}

static void take(struct cursor *cursor, void *to, size_t size)
{
    cursor->bad = cursor->bad || (size_t)(cursor->end - cursor->at) < size;
    if (cursor->bad)
        return;
    memcpy(to, cursor->at, size);
    cursor->at += size;
}

/* Big-endian. */
static uint64_t take_number(struct cursor *cursor, size_t size)
{
    uint8_t bytes[8] = {0};
    uint64_t number = 0;
    take(cursor, bytes, size);
    for (size_t i = 0; i < size; i++)
        number = number << 8 | bytes[i];
    return number;
}

static int32_t take_int(struct cursor *cursor)
{
    return (int32_t)(uint32_t)take_number(cursor, 4);
}

static int64_t take_long(struct cursor *cursor)
{
    return (int64_t)take_number(cursor, 8);
}

static bool take_bool(struct cursor *cursor)
{
    uint64_t flag = take_number(cursor, 1);
    cursor->bad = cursor->bad || flag > 1;
    return flag == 1;
}

static void take_text(struct cursor *cursor, char *text, size_t size)
{
    size_t length = (size_t)take_number(cursor, 1);
    cursor->bad = cursor->bad || length >= size;
    if (!cursor->bad)
        take(cursor, text, length);
}

static int32_t take_count(struct cursor *cursor, int32_t max)
{
    int32_t count = take_int(cursor);
    cursor->bad = cursor->bad || count < 0 || count > max;
    return cursor->bad ? 0 : count;
}

static int32_t take_tokens(struct cursor *cursor, struct pool_token *tokens, int32_t max)
{
    int32_t count = take_count(cursor, max);
    for (int32_t i = 0; i < count; i++) {
        struct exam_token token = {.kind = take_int(cursor)};
        take(cursor, token.bytes, TOKEN);
        tokens[i] = pool_token_of(&token);
    }
    return count;
}

static void take_card(struct cursor *cursor, struct pool_card *card)
{
    card->active = take_bool(cursor);
    card->capacity = take_int(cursor);
    card->window_days = take_int(cursor);
    card->token_count = take_tokens(cursor, card->tokens, EXAM_TOKENS_MAX);
    card->qualification_count = take_count(cursor, POOL_QUALIFICATIONS_MAX);
    for (int32_t i = 0; i < card->qualification_count; i++) {
        card->qualifications[i].category = take_int(cursor);
        take_text(cursor, card->qualifications[i].form, sizeof card->qualifications[i].form);
        card->qualifications[i].until = take_int(cursor);
    }
    card->language_count = take_count(cursor, POOL_LANGUAGES_MAX);
    for (int32_t i = 0; i < card->language_count; i++)
        take_text(cursor, card->languages[i].code, sizeof card->languages[i].code);
    card->span_count = take_count(cursor, POOL_SPANS_MAX);
    for (int32_t i = 0; i < card->span_count; i++) {
        card->spans[i].from = take_int(cursor);
        card->spans[i].until = take_int(cursor);
    }
}

/* Reads the days on which the reader was given seats.  The old formats have one day per seat, unsorted, and `given`
 * has one sorted row per day.  Once it is full, a new day's seat counts toward the nearest earlier day, or else the
 * first. */
static void take_given(struct cursor *cursor, struct pool_reader *reader)
{
    int32_t count = take_count(cursor, GIVEN_MAX);
    for (int32_t i = 0; i < count; i++) {
        wf_date on = take_int(cursor);
        int32_t index = reader->given_count;
        while (index > 0 && reader->given[index - 1].on > on)
            index--;
        bool has_day = index > 0 && reader->given[index - 1].on == on;
        if (has_day || reader->given_count == POOL_DAYS_MAX) {
            reader->given[index - (index > 0)].seats++;
            continue;
        }
        memmove(&reader->given[index + 1], &reader->given[index],
                (size_t)(reader->given_count - index) * sizeof reader->given[0]);
        reader->given[index] = (struct pool_given){.on = on, .seats = 1};
        reader->given_count++;
    }
}

static void take_reader(struct cursor *cursor, struct pool *pool, struct pool_reader *reader)
{
    take_text(cursor, reader->id, sizeof reader->id);
    take_card(cursor, &reader->card);
    reader->author_at = pool->author_count;
    reader->author_count = take_tokens(cursor, &pool->authors[reader->author_at], AUTHORS_MAX);
    pool->author_count += reader->author_count;
    take_given(cursor, reader);
    reader->seats = take_int(cursor);
    reader->calibrations = take_int(cursor);
    reader->outside = take_int(cursor);
    reader->good_in_a_row = take_int(cursor);
    reader->recalibrating = take_bool(cursor);
    reader->noticed_kind = take_int(cursor);
    reader->noticed_on = take_int(cursor);
    reader->noticed_due = take_int(cursor);
    if (cursor->format < 2)
        return;
    reader->within = take_int(cursor);
    reader->owed = take_bool(cursor);
    reader->lent.paper = take_int(cursor);
    reader->lent.choice = (uint64_t)take_long(cursor);
    reader->lent.on = take_int(cursor);
    reader->lent.opened = take_bool(cursor);
}

static int32_t take_seatings(struct cursor *cursor, struct pool_seating *seatings, int32_t max)
{
    int32_t count = take_count(cursor, max);
    for (int32_t i = 0; i < count; i++)
        seatings[i].reader = take_int(cursor);
    return count;
}

static void take_paper(struct cursor *cursor, struct pool_paper *paper)
{
    take_text(cursor, paper->handle, sizeof paper->handle);
    paper->round = (uint32_t)take_int(cursor);
    paper->category = take_int(cursor);
    take_text(cursor, paper->form, sizeof paper->form);
    take_text(cursor, paper->language, sizeof paper->language);
    paper->choice = (uint64_t)take_long(cursor);
    paper->lacking = take_bool(cursor);
    paper->token_count = take_tokens(cursor, paper->tokens, EXAM_TOKENS_MAX);
    for (int32_t i = 0; i < EXAM_SLOTS; i++) {
        paper->slots[i].wanted = take_bool(cursor);
        paper->slots[i].reader = take_int(cursor);
        paper->slots[i].opened = take_bool(cursor);
        paper->slots[i].choice = (uint64_t)take_long(cursor);
        paper->slots[i].on = take_int(cursor);
    }
    paper->seating_count = take_seatings(cursor, paper->seatings, POOL_SEATS_MAX);
    paper->pinned_count = take_seatings(cursor, paper->pinned, POOL_PINNED_MAX);
    if (cursor->format < 2)
        return;
    paper->calibrates = take_bool(cursor);
    paper->resting = take_bool(cursor);
    paper->lent = take_int(cursor);
}

static void take_head(struct cursor *cursor, struct pool *pool)
{
    pool->changes = (uint64_t)take_long(cursor);
    pool->dirty = take_bool(cursor);
    pool->planning = take_bool(cursor);
    pool->planning_since = take_long(cursor);
    pool->repairing = take_bool(cursor);
    pool->repaired_at = take_long(cursor);
    pool->reader_count = take_count(cursor, POOL_READERS_MAX);
    pool->paper_count = take_count(cursor, POOL_PAPERS_MAX);
    pool->seed_count = take_count(cursor, POOL_SEEDS_MAX);
    for (int32_t i = 0; i < pool->seed_count; i++) {
        take(cursor, pool->seeds[i].bytes, POOL_SEED);
        pool->seeds[i].since = take_long(cursor);
        pool->seeds[i].until = take_long(cursor);
        pool->seeds[i].plans = take_int(cursor);
    }
}

/* A cursor on the field of a reader ('r') or a paper ('p'), or on "head" if `letter` is 0. */
static struct cursor open_field(const struct wf_fields *fields, char letter, int32_t index)
{
    char name[8] = "head";
    if (letter)
        (void)snprintf(name, sizeof name, "%c%03d", letter, (int)index % 1000);
    const struct wf_field *field = wf_fields_find(fields, name);
    if (!field || !pool_is_legacy(field->value))
        return (struct cursor){.bad = true};
    return (struct cursor){.at = field->value.data + 1,
                           .end = field->value.data + field->value.length,
                           .format = field->value.data[0]};
}

int pool_read_legacy(const struct wf_fields *fields, struct pool *pool, struct wf_error *error)
{
    struct cursor cursor = open_field(fields, 0, 0);
    take_head(&cursor, pool);
    bool good = !cursor.bad && cursor.at == cursor.end;
    for (int32_t i = 0; i < pool->reader_count && good; i++) {
        cursor = open_field(fields, 'r', i);
        take_reader(&cursor, pool, &pool->readers[i]);
        good = !cursor.bad && cursor.at == cursor.end;
    }
    for (int32_t i = 0; i < pool->paper_count && good; i++) {
        cursor = open_field(fields, 'p', i);
        take_paper(&cursor, &pool->papers[i]);
        good = !cursor.bad && cursor.at == cursor.end;
    }
    return good ? 0 : wf_fail(error, WF_BROKEN, "the pool cannot be read");
}
