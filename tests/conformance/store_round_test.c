/* links: wf_kit wf_redis_store wf_port */
/* SPEC 4.7: the new keys of a batch share one write. */
#include "check_main.h"
#include "store_suite.h"
#include "wf_store_round.h"

static struct wf_store *other;
static struct wf_buffer value;

static void begin(int loop)
{
    const struct wf_secret_read reads[] = {
        {1, "a", {0}}, {1, "b", {0}}, {2, "b", {0}}, {1, "old", {0}}};
    open_store(loop);
    other = loop ? redis_fixture_store(&fixture, WF_INTAKE) : mem_store_join(store, WF_INTAKE);
    ck_assert_int_eq(wf_store_secret(other, 1, "old", text("O"), &value, &error), 0);
    wf_store_begin_round(store, false);
    for (size_t i = 0; i < 4; i++)
        wf_store_foresee(store, reads[i].partition, reads[i].name);
    ck_assert_int_eq(wf_store_secret(store, 1, "old", text(""), &value, &error), 0);
}

static void end(int loop)
{
    wf_buffer_fini(&value);
    wf_store_destroy(&other);
    close_store(loop);
}

/* "-" after any failure. */
static const char *key(struct wf_store *of, unsigned partition, const char *name, const char *fresh)
{
    return wf_store_secret(of, partition, name, text(fresh), &value, &error)
               ? "-"
               : wf_buffer_string(&value);
}

START_LOOP_TEST(new_keys_wait_for_the_end_and_then_survive_a_crash, 0, 2)
{
    begin(_i);
    ck_assert_str_eq(key(store, 1, "a", "A"), "A");
    ck_assert_str_eq(key(store, 1, "b", "B"), "B");
    ck_assert_str_eq(key(store, 2, "b", "C"), "C");
    ck_assert_str_eq(key(store, 1, "b", "again"), "B");
    ck_assert_str_eq(key(store, 1, "old", "again"), "O");
    ck_assert_str_eq(key(other, 1, "b", ""), "-");
    ck_assert_int_eq(wf_store_end_round(store, &error), 0);
    if (_i) {
        redis_fixture_kill(&fixture);
        redis_fixture_restart(&fixture);
        ck_assert_int_eq(wf_store_reconnect(other, &error), 0);
    }
    ck_assert_str_eq(key(other, 1, "a", ""), "A");
    ck_assert_str_eq(key(other, 1, "b", ""), "B");
    ck_assert_str_eq(key(other, 2, "b", ""), "C");
    end(_i);
}
END_TEST

START_LOOP_TEST(a_destroyed_key_stays_gone_and_its_mark_is_stored_first, 0, 2)
{
    begin(_i);
    ck_assert_str_eq(key(store, 1, "a", "A"), "A");
    ck_assert_str_eq(key(store, 1, "b", "B"), "B");
    ck_assert_str_eq(key(store, 2, "b", "mark"), "mark");
    ck_assert_int_eq(wf_store_forget(store, 1, "b", &error), 0);
    ck_assert_str_eq(key(other, 2, "b", ""), "mark");
    ck_assert_str_eq(key(store, 1, "b", ""), "-");
    ck_assert_int_eq(error.code, WF_NOT_FOUND);
    ck_assert_int_eq(wf_store_end_round(store, &error), 0);
    ck_assert_str_eq(key(other, 1, "b", ""), "-");
    end(_i);
}
END_TEST

START_LOOP_TEST(a_key_that_another_made_meanwhile_stays_and_fails_the_round, 0, 2)
{
    begin(_i);
    ck_assert_str_eq(key(store, 1, "a", "A"), "A");
    ck_assert_str_eq(key(store, 1, "b", "ours"), "ours");
    ck_assert_str_eq(key(other, 1, "b", "theirs"), "theirs");
    ck_assert_int_eq(wf_store_forget(store, 1, "old", &error), -1);
    ck_assert_int_eq(wf_store_end_round(store, &error), -1);
    ck_assert_int_eq(error.code, WF_AGAIN);
    ck_assert_str_eq(key(store, 1, "b", ""), "theirs");
    end(_i);
}
END_TEST

START_LOOP_TEST(a_full_store_takes_only_the_keys_of_accepted_work, 0, 2)
{
    begin(_i);
    if (_i)
        redis_fixture_do(&fixture, NULL, NULL, &value,
                         (const char *[]){"CONFIG", "SET", "maxmemory", "1"}, 4);
    else
        mem_store_set_full(store, true);
    ck_assert_int_eq(wf_store_accepted_secret(store, 1, "a", text("A"), &value, &error), 0);
    ck_assert_str_eq(key(store, 1, "b", "B"), "-");
    ck_assert_int_eq(error.code, WF_LIMIT);
    ck_assert_int_eq(wf_store_end_round(store, &error), 0);
    ck_assert_str_eq(key(other, 1, "a", ""), "A");
    ck_assert_str_eq(key(other, 1, "b", ""), "-");
    end(_i);
}
END_TEST

TEST_MAIN("both adapters", .timeout = 30);
