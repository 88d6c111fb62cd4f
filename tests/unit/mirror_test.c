/* links: wf_mirror */
/* How much a mirror reads in one call, during which its program answers no one. */
#include "check_main.h"
#include "wf_loading.h"
#include "wf_mirror.h"

#include <stdio.h>
#include <stdlib.h>

static unsigned partition_rows, first_version;
static size_t taken;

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
    taken = 0;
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

TEST_MAIN("steps", .timeout = 60);
