/* links: wf_exam_service */
/* A pool in one of its two earliest formats is read member by member, or not at all. */
#include "check_main.h"
#include "exam_stored_fields.h"

#include <string.h>

static struct pool wanted, got;
static uint8_t bytes[3][1000];
static size_t lengths[3], field;

static void put(int64_t value, size_t size)
{
    while (size--)
        bytes[field][lengths[field]++] = (uint8_t)(value >> 8 * size);
}
/* It sets a member of `wanted`, and stores it as the old programs did. */
#define PUT(member, value) put((int64_t)((member) = (value)), sizeof(member))

static void put_text(char *member, char letter)
{
    put(1, 1);
    PUT(*member, letter);
}

static void put_token(int32_t *count, struct pool_token *token, uint8_t kind)
{
    struct exam_token whole = {0};
    PUT(*count, 1);
    PUT(whole.kind, kind);
    for (uint8_t i = 0; i < 16; i++)
        PUT(whole.bytes[i], i);
    *token = pool_token_of(&whole);
}

static void put_head(void)
{
    PUT(wanted.changes, 2), PUT(wanted.dirty, true), PUT(wanted.planning, true);
    PUT(wanted.planning_since, 3), PUT(wanted.repairing, true), PUT(wanted.repaired_at, 4);
    PUT(wanted.reader_count, 1), PUT(wanted.paper_count, 1), PUT(wanted.seed_count, 1);
    for (size_t i = 0; i < POOL_SEED; i++)
        PUT(wanted.seeds->bytes[i], 9);
    PUT(wanted.seeds->since, 5), PUT(wanted.seeds->until, 6), PUT(wanted.seeds->plans, 7);
}

/* The days come latest first.  One is there twice, and two find no row of their own. */
static void put_days(struct pool_reader *reader)
{
    put(POOL_DAYS_MAX + 3, 4), put(100 + POOL_DAYS_MAX - 1, 4);
    reader->given_count = POOL_DAYS_MAX;
    for (int i = POOL_DAYS_MAX; i--;)
        PUT(reader->given[i].on, 100 + i), reader->given[i].seats = 1;
    put(99, 4), reader->given[0].seats = 2;
    put(200, 4), reader->given[POOL_DAYS_MAX - 1].seats = 3;
}

static void put_reader(struct pool_reader *reader, int format)
{
    struct pool_card *card = &reader->card;
    put_text(reader->id, 'R'), PUT(card->active, true), PUT(card->capacity, 6);
    PUT(card->window_days, 90), put_token(&card->token_count, card->tokens, 1);
    PUT(card->qualification_count, 1), PUT(card->qualifications->category, 3);
    put_text(card->qualifications->form, 'f'), PUT(card->qualifications->until, 400);
    PUT(card->language_count, POOL_LANGUAGES_MAX);
    for (int i = 0; i < POOL_LANGUAGES_MAX; i++)
        put_text(card->languages[i].code, 'e');
    PUT(card->span_count, 1), PUT(card->spans->from, 300), PUT(card->spans->until, 301);
    put_token(&reader->author_count, wanted.authors, 2), wanted.author_count = 1;
    put_days(reader), PUT(reader->seats, 35), PUT(reader->calibrations, 7), PUT(reader->outside, 3);
    PUT(reader->good_in_a_row, 2), PUT(reader->recalibrating, true), PUT(reader->noticed_kind, 1);
    PUT(reader->noticed_on, 200), PUT(reader->noticed_due, 205);
    if (format == 1)
        return;
    PUT(reader->within, 5), PUT(reader->owed, true), PUT(reader->lent.paper, 1);
    PUT(reader->lent.choice, 8), PUT(reader->lent.on, 199), PUT(reader->lent.opened, true);
}

static void put_paper(struct pool_paper *paper, int format)
{
    put_text(paper->handle, 'H'), PUT(paper->round, 2), PUT(paper->category, 3);
    put_text(paper->form, 'f'), put_text(paper->language, 'e'), PUT(paper->choice, 4);
    PUT(paper->lacking, true), put_token(&paper->token_count, paper->tokens, 3);
    for (int i = 0; i < EXAM_SLOTS; i++) {
        struct pool_slot *slot = &paper->slots[i];
        PUT(slot->wanted, i < 2), PUT(slot->reader, i), PUT(slot->opened, i == 0);
        PUT(slot->choice, 4), PUT(slot->on, 198);
    }
    PUT(paper->seating_count, 1), PUT(paper->seatings->reader, 5);
    PUT(paper->pinned_count, 1), PUT(paper->pinned->reader, 6);
    if (format == 2)
        PUT(paper->calibrates, true), PUT(paper->resting, true), PUT(paper->lent, 2);
}

static bool is_read(void)
{
    const char *names[] = {"head", "r000", "p000"};
    struct wf_fields fields = {0};
    for (size_t i = 0; i < 3; i++)
        if (lengths[i])
            wf_fields_add(&fields, wf_bytes_of(names[i]), (struct wf_bytes){bytes[i], lengths[i]});
    wf_fields_sort(&fields);
    got.author_count = got.readers->given_count = 0;
    int result = pool_read_legacy(&fields, &got, &(struct wf_error){0});
    wf_fields_fini(&fields);
    return result == 0;
}

START_TEST(every_member_is_read_and_every_other_length_is_refused)
{
    for (int format = 1; format <= 2; format++) {
        for (field = 0; field < 3; field++)
            lengths[field] = 0, put(format, 1);
        field = 0, put_head();
        field = 1, put_reader(wanted.readers, format);
        field = 2, put_paper(wanted.papers, format);
        memset(&got, 0, sizeof got);
        ck_assert(is_read());
        ck_assert(memcmp((const uint8_t *)&got, (const uint8_t *)&wanted, sizeof got) == 0);
    }
    for (field = 0; field < 3; field++) {
        size_t whole = lengths[field];
        for (lengths[field] = 0; lengths[field] <= whole + 1; lengths[field]++)
            ck_assert(is_read() == (lengths[field] == whole));
        lengths[field] = whole;
    }
    /* These are the format, a flag, and the highest byte of the number of papers. */
    for (const uint8_t *at = (const uint8_t[]){0, 9, 32, 255}; *at != 255; at++) {
        bytes[0][*at] ^= 0x80;
        ck_assert(!is_read());
        bytes[0][*at] ^= 0x80;
    }
}
END_TEST

TEST_MAIN("all", .timeout = 60);
