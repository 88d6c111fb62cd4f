/* links: wf_mirror */
/* How much a mirror reads in one call, during which its program answers no one, and how often a list is drawn
 * from it. */
#include "check_main.h"
#include "wf_loading.h"
#include "wf_sorted_list.h"
#include "wf_worker_state.h"

#include <stdio.h>
#include <stdlib.h>

static unsigned partition_rows, first_version;
static size_t taken, looks, fills;

static int list_stamps(struct wf_store *store, unsigned partition, const char *name,
                       wf_store_hash_f *each, void *context, struct wf_error *error)
{
    (void)store, (void)name, (void)error;
    for (unsigned row = 0; row < partition_rows; row++) {
        char id[32], stamp[16];
        (void)snprintf(id, sizeof id, "%u-%u", partition, row);
        (void)snprintf(stamp, sizeof stamp, "v%u", partition || row ? 1 : first_version);
        each(context, wf_bytes_of(id), wf_bytes_of(stamp));
    }
    return 0;
}

static int count_changes(struct wf_store *store, const char *name, uint64_t *counts,
                         struct wf_error *error)
{
    (void)store, (void)name, (void)error;
    looks++;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++)
        counts[partition] = partition ? 1 : first_version;
    return 0;
}

static int load_nothing(struct wf_store *store, struct wf_load *loads, size_t count,
                        struct wf_error *error)
{
    (void)store, (void)loads, (void)count, (void)error;
    return 0;
}

static int take(void *context, const struct wf_load *loads, size_t count, struct wf_error *error)
{
    (void)context, (void)loads, (void)error;
    taken += count;
    return 0;
}

static const struct wf_store_ops ops = {
    .load = load_nothing, .hash = list_stamps, .counts = count_changes};
static struct wf_store store = {.ops = &ops};
static const struct wf_mirror_source source = {
    .kind = "person", .index = "stamps", .take = take, .gradual = "people"};

static struct wf_mirror *mirror_of(unsigned rows)
{
    partition_rows = rows;
    first_version = 1;
    taken = looks = fills = 0;
    return wf_mirror_create(&source, NULL);
}

START_TEST(a_small_view_is_read_in_one_call)
{
    struct wf_mirror *mirror = mirror_of(15);
    ck_assert_int_eq(wf_mirror_refresh(mirror, &store, &(struct wf_error){0}), 0);
    ck_assert_uint_eq(taken, (size_t)partition_rows * WF_PARTITIONS);
    wf_mirror_destroy(&mirror);
}
END_TEST

/* With a few, many, and very many in each partition. */
START_LOOP_TEST(a_large_view_is_read_in_steps_that_tell_their_progress_and_miss_no_change, 0, 3)
{
    struct wf_mirror *mirror = mirror_of((unsigned[]){20, 500, 3000}[_i]);
    struct wf_error error = {0};
    int told = -1;
    for (size_t before = 0; wf_mirror_refresh(mirror, &store, &error); before = taken) {
        if (error.code != WF_AGAIN || taken - before > 4000)
            ck_abort_msg("one call read %zu: %s", taken - before, error.text);
        ck_assert_int_ge(wf_loading_percent(error.text), told);
        told = wf_loading_percent(error.text);
        first_version = 2;
    }
    ck_assert(told >= 50 && told < 100);
    ck_assert_uint_eq(taken, (size_t)partition_rows * WF_PARTITIONS + 1);
    wf_mirror_destroy(&mirror);
}
END_TEST

static void refresh(struct wf_mirror *mirror, struct wf_store *from)
{
    ck_assert_int_eq(wf_mirror_refresh(mirror, from, &(struct wf_error){0}), 0);
}

START_TEST(the_questions_of_one_round_share_one_look_and_nothing_else_does)
{
    static struct wf_worker worker;
    static const struct wf_ask_in question;
    struct wf_store theirs = {.ops = &ops, .worker = &worker};
    struct wf_mirror *mirror = mirror_of(1);
    worker.asking = &question;
    worker.question_round = 1;
    refresh(mirror, &theirs);
    wf_mirror_invalidate(mirror, "0-0");
    refresh(mirror, &theirs);
    ck_assert_uint_eq(looks, 1);
    ck_assert_uint_eq(taken, WF_PARTITIONS + 1);
    worker.question_round++;
    refresh(mirror, &theirs);
    ck_assert_uint_eq(looks, 2);
    worker.asking = NULL;
    refresh(mirror, &theirs);
    refresh(mirror, &theirs);
    ck_assert_uint_eq(looks, 4);
    wf_mirror_destroy(&mirror);
}
END_TEST

/* Adds a row for each letter. */
static int fill(void *letters, struct wf_sorted_list *list, struct wf_error *error)
{
    (void)error;
    fills++;
    for (const char *at = letters; *at; at++)
        wf_sorted_list_add(list, (char[]){*at, '\0'}, 0);
    wf_sorted_list_by_key(list);
    return 0;
}

/* Checks the slice that `asked` names, and moves `asked` on to the next. */
static void expect_slice(struct wf_mirror *mirror, const char *asker, const char *letters,
                         json_t *asked, const char *expected)
{
    struct wf_sorted_source from = {mirror, asker, 2, fill, (void *)letters};
    struct wf_slice slice;
    char keys[3] = "";
    g_autoptr(wf_sorted_list) list = wf_sorted_list_slice(&from, asked, &slice, NULL);
    for (size_t i = slice.from; i < slice.to; i++)
        keys[i - slice.from] = wf_sorted_list_at(list, i)->key[0];
    ck_assert_str_eq(keys, expected);
    wf_put(asked, "after", json_incref(json_object_get(slice.answer, "next")));
    json_decref(slice.answer);
}

START_TEST(a_list_is_sorted_once_for_all_its_slices_even_if_a_page_comes_between)
{
    struct wf_mirror *mirror = mirror_of(1);
    json_auto_t *all = json_object(), *page = json_pack("{s:i}", "limit", 1),
                *again = json_object();
    refresh(mirror, &store);
    expect_slice(mirror, "ana", "edcba", all, "ab");
    expect_slice(mirror, "bo", "zyx", page, "x");
    refresh(mirror, &store);
    expect_slice(mirror, "ana", "edcba", all, "cd");
    expect_slice(mirror, "ana", "edcba", all, "e");
    ck_assert_uint_eq(fills, 2);
    expect_slice(mirror, "ana", "edcb", again, "bc"); /* a first slice is always new */
    wf_mirror_destroy(&mirror);
}
END_TEST

/* The view has changed, someone else asks, or the arguments differ. */
START_LOOP_TEST(a_kept_list_serves_no_other_question, 0, 3)
{
    struct wf_mirror *mirror = mirror_of(1);
    json_auto_t *asked = json_object();
    refresh(mirror, &store);
    expect_slice(mirror, "ana", "dcba", asked, "ab");
    first_version += _i == 0;
    refresh(mirror, &store);
    if (_i == 2)
        wf_put_text(asked, "stage", "any");
    expect_slice(mirror, _i == 1 ? "bo" : "ana", "zyxw", asked, "wx");
    wf_mirror_destroy(&mirror);
}
END_TEST

TEST_MAIN("steps", .timeout = 60);
