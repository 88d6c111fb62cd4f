/* links: standing_core wf_base */
/* Random lists of given time: summing old items and joining two lists keep every date. */
#include "check_main.h"
#include "standing_deadline.h"

#include <stdlib.h>

enum { DUE = 20000 };

static wf_date sometimes(unsigned *seed, wf_date from, int span)
{
    return rand_r(seed) % 3 == 0 ? from + rand_r(seed) % span : 0;
}

static struct standing_time any_time(unsigned *seed)
{
    return (struct standing_time){
        .cause = (enum standing_cause)(rand_r(seed) % (STANDING_FOR_OTHER_RECORD + 1)),
        .days = sometimes(seed, 1, 9),
        .late_days = sometimes(seed, 1, 5),
        .on_time_until = sometimes(seed, DUE + 1, 150),
        .held_until = sometimes(seed, DUE + 1, 150),
        .last_day = sometimes(seed, DUE + 1, 150)};
}

static wf_date later(wf_date a, wf_date b)
{
    return a > b ? a : b;
}

static void has_dates(const struct standing_deadline *deadline, struct standing_dates right)
{
    struct standing_dates dates = standing_deadline_dates(deadline, DUE);
    ck_assert_int_eq(dates.on_time_until, right.on_time_until);
    ck_assert_int_eq(dates.held_until, right.held_until);
    ck_assert_int_eq(dates.last_day, right.last_day);
    ck_assert_int_eq(dates.late_days, right.late_days);
}

START_LOOP_TEST(a_full_list_loses_no_day, 0, 100)
{
    unsigned seed = (unsigned)_i;
    struct standing_deadline deadline = {0};
    struct standing_dates right = {.on_time_until = DUE, .held_until = DUE, .last_day = DUE};
    for (int i = 0; i < 3 * STANDING_TIMES_MAX; i++) {
        struct standing_time time = any_time(&seed);
        standing_deadline_add(&deadline, DUE, time);
        right.on_time_until = later(right.on_time_until + time.days, time.on_time_until);
        right.held_until =
            later(later(right.held_until + time.days, time.held_until), right.on_time_until);
        right.last_day = later(later(right.last_day + time.days, time.last_day), right.held_until);
        right.late_days += time.days + time.late_days;
        has_dates(&deadline, right);
    }
}
END_TEST

START_TEST(an_extension_can_be_undone_after_any_number_of_delays)
{
    struct standing_deadline deadline = {0};
    standing_deadline_add(
        &deadline, DUE,
        (struct standing_time){.cause = STANDING_FOR_EXTENSION, .on_time_until = DUE + 60});
    for (int i = 0; i < 40; i++)
        standing_deadline_add(&deadline, DUE,
                              (struct standing_time){.cause = STANDING_FOR_CODE, .days = 1});
    ck_assert(standing_deadline_remove(&deadline, STANDING_FOR_EXTENSION, 0));
    ck_assert_int_eq(standing_deadline_dates(&deadline, DUE).on_time_until, DUE + 40);
}
END_TEST

START_LOOP_TEST(a_join_takes_the_later_of_each_date, 0, 200)
{
    unsigned seed = (unsigned)_i;
    struct standing_deadline two[2] = {{0}};
    for (int i = rand_r(&seed) % 20; i > 0; i--)
        standing_deadline_add(&two[rand_r(&seed) % 2], DUE, any_time(&seed));
    struct standing_dates a = standing_deadline_dates(&two[0], DUE),
                          b = standing_deadline_dates(&two[1], DUE);
    standing_deadline_join(&two[0], &two[1], DUE);
    has_dates(&two[0],
              (struct standing_dates){.on_time_until = later(a.on_time_until, b.on_time_until),
                                      .held_until = later(a.held_until, b.held_until),
                                      .last_day = later(a.last_day, b.last_day),
                                      .late_days = later(a.late_days, b.late_days)});
}
END_TEST

TEST_MAIN("deadline", .is_unforked = true);
