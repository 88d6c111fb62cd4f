/* links: wf_courier */
/* What the queues count. */
#include "check_main.h"
#include "courier_pending.h"
#include "wf_tally.h"

START_TEST(the_next_oldest_follows_one_that_has_left)
{
    struct wf_tally tally = {0};
    wf_tally_init(&tally);
    wf_tally_put(&tally, "new", (struct wf_pending){.ready = 1, .since = 20});
    wf_tally_put(&tally, "old", (struct wf_pending){.ready = 2, .since = 10});
    wf_tally_put(&tally, "old", (struct wf_pending){.retry = 3, .since = 30});
    ck_assert(tally.ready == 1 && tally.retry == 3 && wf_tally_since(&tally) == 10);
    wf_tally_set_since(&tally, "old", 25);
    ck_assert_int_eq(wf_tally_since(&tally), 20);
    wf_tally_put(&tally, "new", (struct wf_pending){0});
    ck_assert(tally.ready == 0 && wf_tally_since(&tally) == 25);
    wf_tally_put(&tally, "old", (struct wf_pending){.given_up = 4, .since = 30});
    wf_tally_set_since(&tally, "old", 25);
    ck_assert(tally.retry == 0 && tally.given_up == 4 && wf_tally_since(&tally) == WF_NEVER);
    wf_tally_put(&tally, "old", (struct wf_pending){.ready = 4, .since = 40});
    ck_assert(tally.given_up == 0 && wf_tally_since(&tally) == 40);
    wf_tally_fini(&tally);
}
END_TEST

START_TEST(done_work_is_kept_by_the_hour)
{
    struct wf_tally tally = {0};
    wf_tally_count_done(&tally, 100 * WF_HOUR);
    wf_tally_count_done(&tally, 101 * WF_HOUR - 1);
    wf_tally_count_done(&tally, 102 * WF_HOUR);
    ck_assert(tally.hours[0] == 1 && tally.hours[1] == 0 && tally.hours[2] == 2 &&
              tally.total == 3);
}
END_TEST

START_TEST(a_letter_held_for_its_undo_does_not_wait)
{
    static const struct effect held = {.state = EFFECT_HELD}, paced = {.state = EFFECT_PACED};
    ck_assert(!effect_pending(&held, 1).ready && !effect_pending(&held, 1).retry);
    ck_assert_int_eq(effect_pending(&paced, 1).ready, 1);
}
END_TEST

TEST_MAIN("tally");
