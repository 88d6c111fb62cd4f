/* links: wf_exam_service */
/* SPEC 6.3: how much the pool holds, what it does when it is full, and what older releases stored of it. */
#include "check_main.h"
#include "exam_service.h"

#include <stdio.h>
#include <stdlib.h>

static struct pool *pool, *after;
static struct pool_event *event;
static struct pool_effects *effects;
static wf_time now;
static const wf_time noon = 20500 * WF_DAY + 12 * WF_HOUR;

static void setup(void)
{
    pool = calloc(1, sizeof *pool);
    after = calloc(1, sizeof *after);
    event = calloc(1, sizeof *event);
    effects = calloc(1, sizeof *effects);
    now = noon;
}

static void teardown(void)
{
    free(pool);
    free(after);
    free(event);
    free(effects);
}

static enum wf_step step(void)
{
    const char *broken = "";
    memset(effects, 0, sizeof *effects);
    event->meta.entropy[0]++;
    enum wf_step verdict = pool_step(NULL, pool, event, now, after, effects).step;
    if (verdict == WF_APPLIED)
        pool_copy(after, pool);
    ck_assert_msg(pool_is_valid(pool, &broken), "%s", broken);
    return verdict;
}

static enum wf_step give_card(int number, bool active)
{
    memset(event, 0, sizeof *event);
    event->kind = POOL_EVENT_CARD;
    (void)snprintf(event->reader, sizeof event->reader, "R%d", number);
    event->card.active = active;
    event->card.capacity = 400;
    event->card.window_days = 366;
    event->card.qualification_count = 1;
    event->card.qualifications[0] = (struct pool_qualification){.category = 7, .until = WF_NO_DATE};
    return step();
}

/* A paper of a writer of its own; who reads it is told by the plan, and it is over at once. */
static int read_paper(int number)
{
    int readers = 0;
    memset(event, 0, sizeof *event);
    event->kind = POOL_EVENT_NEEDS;
    (void)snprintf(event->meta.from.id, sizeof event->meta.from.id, "P%d", number);
    event->round = 1;
    event->category = 7;
    event->token_count = 1;
    event->tokens[0].kind = EXAM_TOKEN_AUTHOR;
    memcpy(event->tokens[0].bytes, &number, sizeof number);
    event->wish_count = 2;
    event->wishes[0].place = 1;
    event->wishes[1].place = 2;
    ck_assert_int_eq(step(), WF_APPLIED);
    memset(event, 0, sizeof *event);
    pool_choose(pool, (wf_date)(now / WF_DAY), false, event);
    readers = event->row_count;
    ck_assert_int_eq(step(), WF_APPLIED);
    for (int place = 0; place < EXAM_SLOTS; place++) /* an unopened seat would give its room back */
        pool->papers[0].slots[place].opened = pool->papers[0].slots[place].reader != POOL_NOBODY;
    memset(event, 0, sizeof *event);
    event->kind = POOL_EVENT_NEEDS;
    (void)snprintf(event->meta.from.id, sizeof event->meta.from.id, "P%d", number);
    ck_assert_int_eq(step(), WF_APPLIED); /* released: round 0 */
    return readers;
}

START_TEST(two_thousand_readers_read)
{
    for (int i = 0; i < POOL_READERS_MAX; i++)
        ck_assert_int_eq(give_card(i, i % 100 != 0), WF_APPLIED);
    ck_assert_int_ge(pool->reader_count, 2000);
    ck_assert_int_eq(read_paper(1), 2);
    /* Nobody more, but for those who left without ever having read. */
    ck_assert_int_eq(give_card(9000, true), WF_APPLIED);
    ck_assert_int_eq(pool->reader_count, POOL_READERS_MAX);
    int taken = 1;
    while (give_card(9000 + taken, true) == WF_APPLIED)
        taken++;
    ck_assert_int_eq(taken, (POOL_READERS_MAX + 99) / 100);
    ck_assert_int_eq(give_card(1, false), WF_APPLIED); /* whom it knows it hears */
    ck_assert_int_eq(give_card(9999, true), pool->readers[1].seats ? WF_LATER : WF_APPLIED);
}
END_TEST

/* Operations see every reader, page by page. */
START_TEST(each_of_two_thousand_readers_is_shown_once)
{
    enum { READERS = 2000 };
    unsigned rows = 0;
    struct wf_buffer page = {0};
    struct wf_error error = {0};
    for (int i = 0; i < READERS; i++)
        ck_assert_int_eq(give_card(i, true), WF_APPLIED);
    for (uint32_t from = 1; from;) {
        wf_buffer_clear(&page);
        ck_assert_msg(exam_workload_page(pool, from, 20500, &page, &error) == 0, "%s", error.text);
        Endorse__V1__ExamAnswer *answer =
            endorse__v1__exam_answer__unpack(NULL, page.length, page.data);
        for (const char *at = answer->json; (at = strstr(at, "\"reader\"")); at++)
            rows++;
        ck_assert(answer->next == 0 || answer->next > from);
        from = answer->next;
        endorse__v1__exam_answer__free_unpacked(answer, NULL);
    }
    ck_assert_uint_eq(rows, READERS);
    wf_buffer_fini(&page);
}
END_TEST

/* Whose papers were read is never forgotten, and reads on: ten years of a busy pair. */
START_TEST(two_read_for_ten_years)
{
    ck_assert_int_eq(give_card(0, true), WF_APPLIED);
    ck_assert_int_eq(give_card(1, true), WF_APPLIED);
    for (int paper = 0; paper < 1000; paper++) {
        ck_assert_msg(read_paper(paper) == 2, "paper %d", paper);
        now += 3 * WF_DAY;
    }
    ck_assert_int_eq(pool->author_count, 2000);
    ck_assert_int_eq(read_paper(500), 0); /* E2: another attempt of the same writer */
}
END_TEST

/* Many days of a window are put together: never more seats than the reader takes, and room comes back. */
START_TEST(a_long_window_is_kept)
{
    ck_assert_int_eq(give_card(0, true), WF_APPLIED);
    ck_assert_int_eq(give_card(1, true), WF_APPLIED);
    for (int day = 0; day < 800; day++) {
        (void)read_paper(day);
        int32_t load = pool_load(&pool->readers[0], (wf_date)(now / WF_DAY));
        ck_assert_int_ge(load, day < 366 ? day + 1 : 366);
        ck_assert_int_le(load, 366 + 30);
        now += WF_DAY;
    }
    ck_assert_int_eq(pool_load(&pool->readers[0], (wf_date)(now / WF_DAY) + 366), 0);
}
END_TEST

/* ---- format 2 of the releases before record tables, written out by hand ---- */

static void put(struct wf_buffer *bytes, uint64_t number, int size)
{
    for (int i = size - 1; i >= 0; i--) {
        uint8_t byte = (uint8_t)(number >> 8 * i);
        wf_buffer_append(bytes, &byte, 1);
    }
}

static void put_text(struct wf_buffer *bytes, const char *text)
{
    put(bytes, strlen(text), 1);
    wf_buffer_text(bytes, text);
}

static void put_token(struct wf_buffer *bytes, uint32_t kind, const char *text)
{
    put(bytes, 1, 4);
    put(bytes, kind, 4);
    wf_buffer_append(bytes, text, 16);
}

static void add(struct wf_fields *fields, const char *name, struct wf_buffer *bytes)
{
    wf_fields_add(fields, (struct wf_bytes){(const uint8_t *)name, strlen(name)},
                  wf_buffer_bytes(bytes));
    wf_buffer_clear(bytes);
    put(bytes, 2, 1);
}

static void write_format_2(struct wf_fields *fields)
{
    struct wf_buffer bytes = {0};
    put(&bytes, 2, 1);
    put(&bytes, 77, 8); /* changes */
    put(&bytes, 1, 1);  /* dirty */
    put(&bytes, 0, 1);
    put(&bytes, 0, 8);
    put(&bytes, 0, 1);
    put(&bytes, (uint64_t)noon, 8); /* repaired_at */
    put(&bytes, 1, 4);              /* readers, papers, seeds */
    put(&bytes, 1, 4);
    put(&bytes, 0, 4);
    add(fields, "head", &bytes);
    put_text(&bytes, "H1");
    put(&bytes, 1, 4); /* round */
    put(&bytes, 7, 4); /* category */
    put_text(&bytes, "mentor-policy-1");
    put_text(&bytes, "en");
    put(&bytes, 5, 8); /* choice */
    put(&bytes, 0, 1); /* lacking */
    put_token(&bytes, 6, "Avery...........");
    for (int place = 0; place < EXAM_SLOTS; place++) {
        put(&bytes, place == 0, 1);                                 /* wanted */
        put(&bytes, place == 0 ? 0 : UINT32_MAX, 4);                /* reader */
        put(&bytes, 0, 1);                                          /* opened */
        put(&bytes, place == 0 ? 5 : 0, 8);                         /* choice */
        put(&bytes, place == 0 ? (uint64_t)(noon / WF_DAY) : 0, 4); /* on */
    }
    put(&bytes, 1, 4); /* held: the first reader */
    put(&bytes, 0, 4);
    put(&bytes, 0, 4); /* pinned */
    put(&bytes, 0, 1);
    put(&bytes, 0, 1);
    put(&bytes, 2, 4); /* lent */
    add(fields, "p000", &bytes);
    put_text(&bytes, "R1");
    put(&bytes, 1, 1);
    put(&bytes, 12, 4); /* capacity, window */
    put(&bytes, 90, 4);
    put_token(&bytes, 2, "lake............");
    put(&bytes, 1, 4);
    put(&bytes, 7, 4);
    put_text(&bytes, "");
    put(&bytes, (uint32_t)WF_NO_DATE, 4);
    put(&bytes, 1, 4);
    put_text(&bytes, "en");
    put(&bytes, 0, 4);
    put_token(&bytes, 6, "Avery...........");
    put(&bytes, 3, 4); /* days of seats, in no order */
    put(&bytes, (uint64_t)(noon / WF_DAY), 4);
    put(&bytes, (uint64_t)(noon / WF_DAY - 7), 4);
    put(&bytes, (uint64_t)(noon / WF_DAY), 4);
    put(&bytes, 3, 4); /* seats */
    put(&bytes, 0, 4);
    put(&bytes, 0, 4);
    put(&bytes, 0, 4);
    put(&bytes, 0, 1);
    for (int i = 0; i < 4; i++)
        put(&bytes, 0, 4); /* noticed, within */
    put(&bytes, 1, 1);     /* owed */
    put(&bytes, 0, 4);
    put(&bytes, 0, 8);
    put(&bytes, 0, 4);
    put(&bytes, 0, 1);
    add(fields, "r000", &bytes);
    wf_buffer_fini(&bytes);
    wf_fields_sort(fields);
}

START_TEST(what_was_stored_is_read)
{
    struct wf_fields old = {0}, new = {0};
    struct wf_error error = {0};
    write_format_2(&old);
    ck_assert_msg(pool_read(&old, pool, &error) == 0, "%s", error.text);
    ck_assert_uint_eq(pool->changes, 77);
    ck_assert_str_eq(pool->readers[0].id, "R1");
    ck_assert_int_eq(pool->readers[0].given_count, 2);
    ck_assert_int_eq(pool_load(&pool->readers[0], (wf_date)(now / WF_DAY)), 3);
    ck_assert(pool->readers[0].owed);
    ck_assert(pool_was_seated(pool, &pool->papers[0], 0));
    pool->papers[0].seating_count = 0; /* by its writer too */
    ck_assert(pool_was_seated(pool, &pool->papers[0], 0));
    ck_assert_int_eq(pool->papers[0].lent, 2);
    pool_write(pool, &new);
    ck_assert_msg(pool_read(&new, after, &error) == 0, "%s", error.text);
    ck_assert(memcmp(pool, after, sizeof *pool) == 0);
    old.rows[1].value.length--; /* broken off */
    ck_assert_int_ne(pool_read(&old, after, &error), 0);
    wf_fields_fini(&old);
    wf_fields_fini(&new);
}
END_TEST

START_TEST(a_full_pool_replaces_no_one_whom_a_paper_names)
{
    pool->reader_count = POOL_READERS_MAX;
    pool->paper_count = 1;
    pool->papers[0] = (struct pool_paper){
        .handle = "H",
        .slots = {{.reader = POOL_NOBODY}, {.reader = POOL_NOBODY}, {.opened = true}},
        .seating_count = 1,
        .seatings = {{1}, {6}},
        .pinned_count = 1,
        .pinned = {{2}},
        .passed_count = 1,
        .passed = {{.reader = 3}}};
    pool->readers[4].seats = 1;
    pool->readers[5].card.active = true;
    ck_assert_int_eq(give_card(1, true), WF_APPLIED);
    ck_assert_str_eq(pool->readers[6].id, "R1");
}
END_TEST

TEST_MAIN("limits", .before_each = setup, .after_each = teardown, .timeout = 60);
