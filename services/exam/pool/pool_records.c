/* Stored fields <-> the pool: "head", "seed:000" and up, and one field per reader ("r0000") and
 * paper ("p0000").  A list uses as many rows of its table as it has items. */
#include "exam_stored_fields.h"

#include <stdio.h>

#define COUNT(rows) (sizeof(rows) / sizeof(rows)[0])

static const struct record_member head_rows[] = {
    RECORD(1, LONG, pool, changes),        RECORD(2, BOOL, pool, dirty),
    RECORD(3, BOOL, pool, planning),       RECORD(4, LONG, pool, planning_since),
    RECORD(5, BOOL, pool, repairing),      RECORD(6, LONG, pool, repaired_at),
    RECORD(7, INT, pool, reader_count),    RECORD(8, INT, pool, paper_count),
    RECORD(9, INT, pool, rules.version),   RECORD(10, INT, pool, rules.respond_days),
    RECORD(11, INT, pool, rules.due_days), RECORD(12, BOOL, pool, is_calibration_off),
};
static const struct record_member seed_rows[] = {
    RECORD(1, BYTES, pool_seed, bytes),
    RECORD(2, LONG, pool_seed, since),
    RECORD(3, LONG, pool_seed, until),
    RECORD(4, INT, pool_seed, plans),
};
static const struct record_collection seeds =
    RECORD_COLLECTION("seed", pool, seed_count, seeds, POOL_SEEDS_MAX, seed_rows, NULL);

/* ---- a reader ---- */

static const struct record_member reader_rows[] = {
    RECORD(1, TEXT, pool_reader, id),
    RECORD(2, BOOL, pool_reader, card.active),
    RECORD(3, INT, pool_reader, card.capacity),
    RECORD(4, INT, pool_reader, card.window_days),
    RECORD(5, INT, pool_reader, card.token_count),
    RECORD(6, INT, pool_reader, card.qualification_count),
    RECORD(7, INT, pool_reader, card.language_count),
    RECORD(8, INT, pool_reader, card.span_count),
    RECORD(9, INT, pool_reader, author_count),
    RECORD(10, INT, pool_reader, given_count),
    RECORD(11, INT, pool_reader, seats),
    RECORD(12, INT, pool_reader, lent.paper),
    RECORD(13, LONG, pool_reader, lent.choice),
    RECORD(14, INT, pool_reader, lent.on),
    RECORD(15, BOOL, pool_reader, lent.opened),
    RECORD(16, BOOL, pool_reader, owed),
    RECORD(17, INT, pool_reader, calibrations),
    RECORD(18, INT, pool_reader, within),
    RECORD(19, INT, pool_reader, outside),
    RECORD(20, INT, pool_reader, good_in_a_row),
    RECORD(21, BOOL, pool_reader, recalibrating),
    RECORD(22, INT, pool_reader, noticed_kind),
    RECORD(23, INT, pool_reader, noticed_on),
    RECORD(24, INT, pool_reader, noticed_due),
    RECORD(25, BOOL, pool_reader, noticed_waiting),
    RECORD(26, INT, pool_reader, card.avoid_count),
    RECORD(27, INT, pool_reader, missed),
    RECORD(28, INT, pool_reader, silent_until),
    RECORD(29, LONG, pool_reader, noticed_at),
    RECORD(34, BOOL, pool_reader, card.has_offices),
    RECORD(35, INT, pool_reader, card.office_count),
};
enum { TOKENS = 30, AUTHORS, AVOIDS, OFFICES }; /* field numbers of the lists that vary in length */

#define FOUR(row, first) row(first), row(first + 1), row(first + 2), row(first + 3)
#define SIXTEEN(row, first)                                                                        \
    FOUR(row, first), FOUR(row, first + 4), FOUR(row, first + 8), FOUR(row, first + 12)
#define QUALIFICATION(at)                                                                          \
    RECORD(100 + 3 * (at), INT, pool_reader, card.qualifications[at].category),                    \
        RECORD(101 + 3 * (at), TEXT, pool_reader, card.qualifications[at].form),                   \
        RECORD(102 + 3 * (at), DATE, pool_reader, card.qualifications[at].until)
#define LANGUAGE(at) RECORD(160 + (at), TEXT, pool_reader, card.languages[at].code)
#define SPAN(at)                                                                                   \
    RECORD(200 + 2 * (at), DATE, pool_reader, card.spans[at].from),                                \
        RECORD(201 + 2 * (at), DATE, pool_reader, card.spans[at].until)
#define GIVEN(at)                                                                                  \
    RECORD(300 + 2 * (at), DATE, pool_reader, given[at].on),                                       \
        RECORD(301 + 2 * (at), INT, pool_reader, given[at].seats)
static const struct record_member qualification_rows[] = {SIXTEEN(QUALIFICATION, 0)};
static const struct record_member language_rows[] = {FOUR(LANGUAGE, 0), FOUR(LANGUAGE, 4)};
static const struct record_member span_rows[] = {SIXTEEN(SPAN, 0)};
static const struct record_member given_rows[] = {SIXTEEN(GIVEN, 0), SIXTEEN(GIVEN, 16)};
static_assert(COUNT(qualification_rows) == 3 * POOL_QUALIFICATIONS_MAX &&
                  COUNT(language_rows) == POOL_LANGUAGES_MAX &&
                  COUNT(span_rows) == 2 * POOL_SPANS_MAX && COUNT(given_rows) == 2 * POOL_DAYS_MAX,
              "every item of a list has its rows");

enum { ROWS_MAX = 160 };
struct rows {
    struct record_member list[ROWS_MAX];
    size_t count;
};

static void add_rows(struct rows *rows, const struct record_member *more, int32_t count)
{
    memcpy(&rows->list[rows->count], more, (size_t)count * sizeof *more);
    rows->count += (size_t)count;
}

/* Adds one row that stores a whole array of tokens as bytes, unless the array is empty. */
static void add_tokens_row(struct rows *rows, uint32_t number, size_t offset, int32_t token_count)
{
    if (token_count > 0)
        rows->list[rows->count++] =
            (struct record_member){.number = number,
                                   .type = RECORD_BYTES,
                                   .label = "tokens",
                                   .offset = offset,
                                   .size = (size_t)token_count * sizeof(struct pool_token)};
}

/* The record table for a reader's lists, sized by the reader's counts.  Offsets count from the reader, even that of
 * its authors, which lie outside it in pool->authors. */
static struct record_table lists_of_reader(const struct pool *pool, int32_t at, struct rows *rows)
{
    const struct pool_reader *reader = &pool->readers[at];
    rows->count = 0;
    add_rows(rows, qualification_rows, 3 * reader->card.qualification_count);
    add_rows(rows, language_rows, reader->card.language_count);
    add_rows(rows, span_rows, 2 * reader->card.span_count);
    add_rows(rows, given_rows, 2 * reader->given_count);
    add_tokens_row(rows, TOKENS, offsetof(struct pool_reader, card.tokens),
                   reader->card.token_count);
    add_tokens_row(
        rows, AUTHORS,
        (size_t)((const uint8_t *)&pool->authors[reader->author_at] - (const uint8_t *)reader),
        reader->author_count);
    add_tokens_row(rows, AVOIDS, offsetof(struct pool_reader, card.avoids),
                   reader->card.avoid_count);
    add_tokens_row(rows, OFFICES, offsetof(struct pool_reader, card.offices),
                   reader->card.office_count);
    return (struct record_table){rows->list, rows->count};
}

static bool is_within(int32_t count, int32_t max)
{
    return count >= 0 && count <= max;
}

static bool reader_is_bounded(const struct pool *pool, const struct pool_reader *reader)
{
    return is_within(reader->card.token_count, EXAM_TOKENS_MAX) &&
           is_within(reader->card.qualification_count, POOL_QUALIFICATIONS_MAX) &&
           is_within(reader->card.language_count, POOL_LANGUAGES_MAX) &&
           is_within(reader->card.span_count, POOL_SPANS_MAX) &&
           is_within(reader->card.avoid_count, POOL_AVOIDS_MAX) &&
           is_within(reader->card.office_count, POOL_OFFICES_MAX) &&
           is_within(reader->given_count, POOL_DAYS_MAX) &&
           is_within(reader->author_count, POOL_AUTHORS_MAX - pool->author_count);
}

/* ---- a paper ---- */

#define SLOT(at)                                                                                   \
    RECORD(20 + 5 * (at), BOOL, pool_paper, slots[at].wanted),                                     \
        RECORD(21 + 5 * (at), INT, pool_paper, slots[at].reader),                                  \
        RECORD(22 + 5 * (at), BOOL, pool_paper, slots[at].opened),                                 \
        RECORD(23 + 5 * (at), LONG, pool_paper, slots[at].choice),                                 \
        RECORD(24 + 5 * (at), INT, pool_paper, slots[at].on),                                      \
        RECORD(50 + 2 * (at), BOOL, pool_paper, slots[at].is_declined),                            \
        RECORD(51 + 2 * (at), INT, pool_paper, slots[at].replaced_on)
static const struct record_member paper_rows[] = {
    RECORD(1, TEXT, pool_paper, handle),
    RECORD(2, INT, pool_paper, round),
    RECORD(3, INT, pool_paper, category),
    RECORD(4, TEXT, pool_paper, form),
    RECORD(5, TEXT, pool_paper, language),
    RECORD(6, LONG, pool_paper, choice),
    RECORD(7, BOOL, pool_paper, lacking),
    RECORD(8, INT, pool_paper, token_count),
    RECORD(9, INT, pool_paper, seating_count),
    RECORD(10, INT, pool_paper, pinned_count),
    RECORD(11, BOOL, pool_paper, calibrates),
    RECORD(12, BOOL, pool_paper, resting),
    RECORD(13, INT, pool_paper, lent),
    RECORD(14, INT, pool_paper, passed_count),
    SLOT(0),
    SLOT(1),
    SLOT(2),
};
enum { PAPER_TOKENS = 40 };
#define SEATING(at) RECORD(100 + (at), INT, pool_paper, seatings[at].reader)
#define PINNED(at) RECORD(140 + (at), INT, pool_paper, pinned[at].reader)
#define PASSED(at)                                                                                 \
    RECORD(200 + 2 * (at), INT, pool_paper, passed[at].reader),                                    \
        RECORD(201 + 2 * (at), INT, pool_paper, passed[at].again_on)
static const struct record_member passed_rows[] = {SIXTEEN(PASSED, 0), SIXTEEN(PASSED, 16)};
static const struct record_member seating_rows[] = {SIXTEEN(SEATING, 0), SIXTEEN(SEATING, 16)};
static const struct record_member pinned_rows[] = {FOUR(PINNED, 0), FOUR(PINNED, 4)};
static_assert(COUNT(seating_rows) == POOL_SEATS_MAX && COUNT(pinned_rows) == POOL_PINNED_MAX &&
                  COUNT(passed_rows) == 2 * POOL_PASSED_MAX,
              "every item of a list has its row");

static struct record_table lists_of_paper(const struct pool_paper *paper, struct rows *rows)
{
    rows->count = 0;
    add_rows(rows, seating_rows, paper->seating_count);
    add_rows(rows, pinned_rows, paper->pinned_count);
    add_rows(rows, passed_rows, 2 * paper->passed_count);
    add_tokens_row(rows, PAPER_TOKENS, offsetof(struct pool_paper, tokens), paper->token_count);
    return (struct record_table){rows->list, rows->count};
}

static bool paper_is_bounded(const struct pool_paper *paper)
{
    return is_within(paper->token_count, EXAM_TOKENS_MAX) &&
           is_within(paper->seating_count, POOL_SEATS_MAX) &&
           is_within(paper->passed_count, POOL_PASSED_MAX) &&
           is_within(paper->pinned_count, POOL_PINNED_MAX);
}

/* ---- fields ---- */

static void format_field_name(char letter, int32_t index, char name[static 8])
{
    (void)snprintf(name, 8, "%c%04d", letter, (int)index % 10000);
}

static void write_field(struct wf_fields *fields, const char *name, struct record_table head,
                        struct record_table lists, const void *object, struct wf_buffer *bytes)
{
    wf_buffer_clear(bytes);
    record_write(head, object, bytes);
    record_write(lists, object, bytes);
    wf_fields_add(fields, wf_bytes_of(name), wf_buffer_bytes(bytes));
}

void pool_write(const void *state, struct wf_fields *fields)
{
    const struct pool *pool = state;
    struct wf_buffer bytes = {0};
    struct rows rows;
    char name[8];
    record_write_field(RECORD_TABLE(head_rows), "head", pool, fields);
    for (int32_t i = 0; i < pool->paper_count; i++) {
        format_field_name('p', i, name);
        write_field(fields, name, RECORD_TABLE(paper_rows), lists_of_paper(&pool->papers[i], &rows),
                    &pool->papers[i], &bytes);
    }
    for (int32_t i = 0; i < pool->reader_count; i++) {
        format_field_name('r', i, name);
        write_field(fields, name, RECORD_TABLE(reader_rows), lists_of_reader(pool, i, &rows),
                    &pool->readers[i], &bytes);
    }
    record_write_collections(&seeds, 1, pool, fields);
    wf_buffer_fini(&bytes);
    wf_fields_sort(fields);
}

/* Reads the field twice: first for the fixed members, which include the counts, and then for the lists that those
 * counts describe.  read_paper() does the same. */
static int read_reader(const struct wf_fields *fields, struct pool *pool, int32_t at,
                       struct wf_error *error)
{
    struct pool_reader *reader = &pool->readers[at];
    struct rows rows;
    char name[8];
    format_field_name('r', at, name);
    const struct wf_field *field = wf_fields_find(fields, name);
    if (!field || record_read(RECORD_TABLE(reader_rows), field->value, reader, error) ||
        !reader_is_bounded(pool, reader))
        return wf_fail(error, WF_BROKEN, "reader %d of the pool cannot be read", (int)at);
    reader->author_at = pool->author_count;
    pool->author_count += reader->author_count;
    return record_read(lists_of_reader(pool, at, &rows), field->value, reader, error);
}

static int read_paper(const struct wf_fields *fields, struct pool *pool, int32_t at,
                      struct wf_error *error)
{
    struct pool_paper *paper = &pool->papers[at];
    struct rows rows;
    char name[8];
    format_field_name('p', at, name);
    const struct wf_field *field = wf_fields_find(fields, name);
    if (!field || record_read(RECORD_TABLE(paper_rows), field->value, paper, error) ||
        !paper_is_bounded(paper))
        return wf_fail(error, WF_BROKEN, "paper %d of the pool cannot be read", (int)at);
    return record_read(lists_of_paper(paper, &rows), field->value, paper, error);
}

int pool_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct pool *pool = state;
    const struct wf_field *head = wf_fields_find(fields, "head");
    int result = 0;
    if (fields->count == 0)
        return 0;
    if (!head)
        return wf_fail(error, WF_BROKEN, "the pool has no head");
    if (pool_is_legacy(head->value))
        return pool_read_legacy(fields, pool, error);
    if (record_read(RECORD_TABLE(head_rows), head->value, pool, error) ||
        !is_within(pool->reader_count, POOL_READERS_MAX) ||
        !is_within(pool->paper_count, POOL_PAPERS_MAX))
        return wf_fail(error, WF_BROKEN, "the head of the pool cannot be read");
    for (int32_t i = 0; i < pool->reader_count && result == 0; i++)
        result = read_reader(fields, pool, i, error);
    for (int32_t i = 0; i < pool->paper_count && result == 0; i++)
        result = read_paper(fields, pool, i, error);
    return result ? result : record_read_collections(&seeds, 1, fields, pool, error);
}
