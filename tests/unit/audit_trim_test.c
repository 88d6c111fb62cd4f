/* links: wf_audit_kit */
/* Old lines leave the journals, the copy stays exact, and a loss beside it is still seen. */
#include "audit_streams.h"
#include "audit_trim.h"
#include "check_main.h"

#include <stdlib.h>

static struct audit_copier *copier;

static void setup(void)
{
    copier = malloc(sizeof *copier);
    ck_assert_ptr_nonnull(copier);
    audit_copier_open(copier);
}

static void teardown(void)
{
    audit_copier_close(copier);
    free(copier);
}

static const struct audit_state *state(void)
{
    return audit_copier_state(copier);
}

/* So many lines of each of seven aggregates on one day, then it is over. */
static void live_a_day(unsigned count)
{
    for (unsigned i = 0; i < 7 * count; i++)
        (void)audit_copier_happen(copier, i % 7);
    ck_assert(audit_copier_cycle(copier));
    copier->kit.now += WF_DAY;
}

static size_t decide(wf_date days_ago)
{
    struct wf_error error = {0};
    size_t count = 0;
    ck_assert_int_eq(audit_trim_decide(copier->kit.writer, copier->kit.now,
                                       wf_time_to_utc_date(copier->kit.now) - days_ago, &count,
                                       &error),
                     0);
    audit_kit_flush(&copier->kit);
    return count;
}

static void carry_out(void)
{
    struct wf_error error = {0};
    ck_assert_int_eq(audit_trim_carry_out(state(), &copier->streams.base, &error), 0);
}

static size_t held(void)
{
    size_t count = 0;
    for (size_t i = 0; i < copier->streams.count; i++)
        count += !copier->streams.is_gone[i];
    return count;
}

static void assert_quiet(void)
{
    for (unsigned i = 0; i < 2 * AUDIT_LOOKS; i++)
        ck_assert(audit_copier_cycle(copier));
    ck_assert_msg(!state()->alarm_number, "%s of %u, %lld missing",
                  audit_alarm_name(state()->open[0].kind), state()->open[0].stream,
                  (long long)state()->open[0].missing);
    ck_assert(!audit_kit_verify(&copier->kit, NULL)->breaks.is_found);
}

START_TEST(lines_of_old_days_leave_and_no_others)
{
    live_a_day(4);
    live_a_day(5);
    live_a_day(6);
    ck_assert_uint_eq(decide(3), 0);
    ck_assert_uint_gt(decide(2), 0);
    ck_assert_uint_eq(decide(2), 0);
    carry_out();
    ck_assert_uint_eq(held(), 7 * 11);
    assert_quiet();
    live_a_day(1);
    assert_quiet();
    ck_assert_uint_gt(decide(1), 0);
    carry_out();
    ck_assert_uint_eq(held(), 7);
    assert_quiet();
}
END_TEST

START_TEST(a_crash_between_saying_and_doing_changes_nothing)
{
    live_a_day(4);
    live_a_day(4);
    ck_assert_uint_gt(decide(1), 0);
    audit_copier_restart(copier);
    carry_out(); /* before the first look */
    ck_assert_uint_eq(held(), 7 * 4);
    assert_quiet();
    audit_copier_restart(copier);
    carry_out();
    assert_quiet();
}
END_TEST

START_TEST(a_loss_behind_the_cut_is_an_alarm)
{
    live_a_day(4);
    live_a_day(4);
    ck_assert_uint_gt(decide(1), 0);
    carry_out();
    assert_quiet();
    copier->streams.is_gone[7 * 4 + 2] = true;
    ck_assert(audit_copier_cycle(copier));
    ck_assert_uint_eq(state()->open_count, 1);
    ck_assert_int_eq(state()->open[0].kind, AUDIT_ALARM_SHORTER);
}
END_TEST

/* One line was lost before the cut, among those that then leave or among those that stay: either way nothing
 * more is told, and the next loss is. */
START_LOOP_TEST(what_was_missing_before_is_told_no_second_time, 0, 2)
{
    size_t lost = _i ? 7 * 4 + 2 : 2;
    live_a_day(4);
    live_a_day(4);
    copier->streams.is_gone[lost] = true;
    ck_assert(audit_copier_cycle(copier));
    ck_assert_uint_eq(state()->alarm_number, 1);
    ck_assert_uint_gt(decide(1), 0);
    carry_out();
    for (unsigned i = 0; i < 2 * AUDIT_LOOKS; i++)
        ck_assert(audit_copier_cycle(copier));
    ck_assert_uint_eq(state()->alarm_number, 1);
    copier->streams.is_gone[7 * 4 + 9] = true;
    ck_assert(audit_copier_cycle(copier));
    ck_assert_uint_eq(state()->alarm_number, 2);
    ck_assert(!audit_kit_verify(&copier->kit, NULL)->breaks.is_found);
}
END_TEST

START_TEST(a_new_generation_goes_on_in_the_middle)
{
    struct wf_error error = {0};
    live_a_day(4);
    live_a_day(4);
    ck_assert_uint_gt(decide(1), 0);
    carry_out();
    ck_assert_int_eq(audit_writer_begin_anew(copier->kit.writer, copier->kit.now, "here", &error),
                     0);
    live_a_day(1);
    ck_assert_uint_eq(state()->alarm_number, 1); /* the alteration itself */
    ck_assert_uint_eq(state()->lines, 7 * 5);
    ck_assert(!audit_kit_verify(&copier->kit, NULL)->breaks.is_found);
}
END_TEST

START_TEST(the_rereading_does_not_miss_what_has_left)
{
    live_a_day(4);
    live_a_day(4);
    ck_assert_uint_gt(decide(1), 0);
    carry_out();
    for (unsigned i = 0; i < 20; i++)
        ck_assert(!audit_copier_reread(copier, 16));
    ck_assert_uint_eq(state()->alarm_number, 0);
}
END_TEST

TEST_MAIN("trim", .before_each = setup, .after_each = teardown, .timeout = 30);
