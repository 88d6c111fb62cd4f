/* links: wf_audit_kit */
/* Lines are found again by their aggregate, whatever became of the index, and some are given to nobody. */
#include "audit_index.h"
#include "audit_kit.h"
#include "check_main.h"

#include "wf_messages.h"

#include <stdio.h>
#include <string.h>

static struct audit_kit kit;
static struct audit_index *found_in;
static struct wf_error error;

static void follow(void)
{
    bool is_done = false;
    while (!is_done)
        ck_assert_msg(!audit_index_follow(found_in, kit.now, 2000, &is_done, &error), "%s",
                      error.text);
}

static void open_index(void)
{
    ck_assert_msg(!audit_index_open(&found_in, kit.folder, kit.key.public, &error), "%s",
                  error.text);
    follow();
}

static void setup(void)
{
    audit_kit_open(&kit);
    audit_kit_start(&kit);
    open_index();
}

static void teardown(void)
{
    audit_index_close(&found_in);
    audit_kit_close(&kit);
}

static void copy_lines(unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        struct audit_entry entry = audit_kit_line(&kit, i % 5);
        (void)audit_kit_copy(&kit, &entry);
    }
    audit_kit_flush(&kit);
    follow();
}

struct found {
    uint64_t ids[100];
    size_t count, max;
    struct audit_location last;
};

static bool take(void *context, const struct audit_line *line, const struct audit_location *place)
{
    struct found *found = context;
    if (found->count == found->max)
        return false;
    found->ids[found->count++] = line->ms;
    found->last = *place;
    return true;
}

static unsigned stream_of(const char *id)
{
    return (unsigned)WF_INTAKE * WF_PARTITIONS + wf_partition(id);
}

/* All lines of application/A-1, in pages of three. */
static struct found read_all(bool is_newest_first)
{
    struct found all = {.max = 100};
    struct audit_query query = {.stream = stream_of("A-1"),
                                .aggregate = "application/A-1",
                                .is_newest_first = is_newest_first,
                                .max = 3};
    bool is_all = false;
    while (!is_all) {
        ck_assert_int_eq(audit_index_lines(found_in, &query, take, &all, &is_all, &error), 0);
        query.after = all.last;
    }
    return all;
}

static void assert_lines(size_t count)
{
    struct found forward = read_all(false), backward = read_all(true);
    ck_assert_uint_eq(forward.count, count);
    ck_assert_uint_eq(backward.count, count);
    for (size_t i = 0; i < count; i++) {
        ck_assert_uint_eq(forward.ids[i], backward.ids[count - 1 - i]);
        ck_assert(i == 0 || forward.ids[i] > forward.ids[i - 1]);
    }
}

START_TEST(lines_of_one_aggregate_come_in_order_page_by_page)
{
    uint64_t ms = 0, n = 0;
    assert_lines(0);
    copy_lines(50);
    assert_lines(10);
    copy_lines(5);
    assert_lines(11);
    audit_index_through(found_in, stream_of("A-4"), &ms, &n);
    ck_assert_uint_eq(ms, kit.ids);
}
END_TEST

START_TEST(all_of_a_partition_come_one_aggregate_after_the_other)
{
    struct found all = {.max = 100};
    struct audit_query query = {.stream = stream_of("A-1"), .aggregate = "", .max = 100};
    bool is_all = false;
    copy_lines(50);
    ck_assert_int_eq(audit_index_lines(found_in, &query, take, &all, &is_all, &error), 0);
    ck_assert(is_all);
    size_t expected = 0;
    for (unsigned who = 0; who < 5; who++) {
        char id[8];
        (void)snprintf(id, sizeof id, "A-%u", who);
        expected += stream_of(id) == query.stream ? 10 : 0;
    }
    ck_assert_uint_eq(all.count, expected);
}
END_TEST

START_LOOP_TEST(a_lost_or_damaged_index_is_made_again, 0, 2)
{
    copy_lines(50);
    audit_index_close(&found_in);
    if (_i == 0)
        audit_kit_remove(&kit, "index.sqlite");
    else
        audit_kit_cut(&kit, "index.sqlite", 100);
    open_index();
    assert_lines(10);
    audit_index_close(&found_in);
    open_index();
    copy_lines(50);
    assert_lines(20);
}
END_TEST

START_TEST(a_new_generation_gives_no_line_twice)
{
    struct audit_entry entries[20];
    for (unsigned i = 0; i < 20; i++) {
        entries[i] = audit_kit_line(&kit, i % 5);
        (void)audit_kit_copy(&kit, &entries[i]);
    }
    audit_kit_flush(&kit);
    follow();
    ck_assert_int_eq(audit_writer_begin_anew(kit.writer, kit.now, "here", &error), 0);
    for (unsigned i = 10; i < 20; i++) /* what the journals still have */
        (void)audit_kit_copy(&kit, &entries[i]);
    audit_kit_flush(&kit);
    follow();
    copy_lines(5);
    assert_lines(5);
}
END_TEST

/* Papers, readers, and whatever is exam's and desk's: a new kind is given to nobody until it is in the table. */
START_TEST(the_table_gives_back_what_it_names_and_nothing_else)
{
    unsigned given = 0;
    for (int i = 1; i < WF_MESSAGE_COUNT; i++) {
        const struct wf_message_row *row = wf_message_row((enum wf_message)i);
        bool is_secret = row->to == WF_EXAM || row->to == WF_DESK ||
                         strcmp(row->kind, "paper") == 0 || strcmp(row->kind, "reader") == 0;
        ck_assert_msg(!is_secret || !audit_answers(row->to, row->kind), "%s/%s",
                      wf_service_name(row->to), row->kind);
        bool may_touch_exams =
            strcmp(row->kind, "erasure") == 0 || strcmp(row->kind, "operator") == 0;
        if (row->to == WF_INTAKE && row->kind[0] && !is_secret && !may_touch_exams)
            ck_assert_msg(audit_answers(row->to, row->kind), "an old %s cannot be repaired",
                          row->kind);
        given += audit_answers(row->to, row->kind);
    }
    ck_assert_uint_gt(given, 50);
    ck_assert(audit_answers(WF_INTAKE, "application/A-1"));
    ck_assert(!audit_answers(WF_INTAKE, "applications/A-1"));
    ck_assert(!audit_answers(WF_EXAM, "application/A-1"));
}
END_TEST

TEST_MAIN("index", .before_each = setup, .after_each = teardown, .timeout = 60);
