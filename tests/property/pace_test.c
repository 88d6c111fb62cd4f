/* links: wf_courier_core wf_base */
/* Random traffic under random limits, checked against a plain list of what left. */
#include "check_main.h"
#include "pace_core.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { SEEDS = 60, STEPS = 1500, LOG = 256 };
#define AT ((wf_time)1700000000000)

static uint64_t seed;
static unsigned draw(unsigned below)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(seed >> 33) % below;
}

static struct pace pace_of(unsigned per_minute, unsigned per_day)
{
    static struct pace_use log[LOG];
    return (struct pace){.limits = {0, per_minute, per_day},
                         .connections = 3,
                         .log = log,
                         .log_size = LOG,
                         .now = AT};
}

static struct pace random_pace(int run)
{
    seed = (uint64_t)run + 1;
    unsigned per_minute = run % 3 == 0 ? 0 : 10 + draw(40);
    return pace_of(per_minute, run % 3 == 1 ? 0 : 10 + draw(200));
}

static unsigned send_all(struct pace *pace, enum pace_rank rank, unsigned max)
{
    unsigned count = 0;
    for (; count < max && pace_allows(pace, rank); count++)
        pace_count(pace, rank);
    return count;
}

START_LOOP_TEST(no_window_ever_holds_more_than_its_limit, 0, SEEDS)
{
    static const wf_time lengths[] = {WF_SECOND, WF_MINUTE, WF_DAY};
    static wf_time left[STEPS];
    struct pace pace = random_pace(_i);
    unsigned count = 0;
    pace.limits[PACE_SECOND] = draw(3);
    for (unsigned i = 0; i < STEPS; i++) {
        enum pace_rank rank = draw(PACE_RANKS);
        pace_advance(&pace, pace.now + draw(draw(300) ? 600 : WF_DAY));
        if (draw(2)) {
            pace.under_way[rank] += pace_allows(&pace, rank);
        } else if (pace.under_way[rank]) {
            pace.under_way[rank]--;
            pace_count(&pace, rank);
            left[count++] = pace.now;
        }
    }
    ck_assert_uint_ge(count, 9);
    for (enum pace_span span = 0; span < PACE_SPANS; span++) {
        unsigned limit = pace.limits[span];
        for (unsigned i = limit; limit && i < count; i++)
            ck_assert_int_ge(left[i] - left[i - limit], lengths[span]);
    }
}
END_TEST

START_LOOP_TEST(a_flood_leaves_room_for_the_other_ranks, 0, SEEDS)
{
    struct pace pace = random_pace(_i);
    for (unsigned i = 0; i < STEPS / 10; i++) {
        pace_advance(&pace, pace.now + draw(draw(30) ? WF_MINUTE : WF_DAY));
        if (_i % 2) {
            (void)send_all(&pace, PACE_BULK, draw(50));
            ck_assert(pace_allows(&pace, PACE_CASE) && pace_allows(&pace, PACE_PUBLIC) &&
                      pace_allows(&pace, PACE_STAFF));
        } else {
            enum pace_rank links = draw(2) ? PACE_STAFF : PACE_PUBLIC;
            (void)send_all(&pace, links, draw(50));
            ck_assert(pace_allows(&pace, PACE_CASE) && pace_allows(&pace, PACE_BULK));
        }
    }
}
END_TEST

START_LOOP_TEST(the_estimate_is_what_happens, 0, SEEDS)
{
    struct pace pace = random_pace(_i);
    struct pace_use log[LOG];
    (void)send_all(&pace, PACE_CASE, draw(30));
    pace_advance(&pace, AT + WF_HOUR);
    unsigned waiting = 1 + draw(100);
    struct pace copy = pace;
    copy.log = memcpy(log, pace.log, sizeof log);
    wf_time end = pace.now + pace_estimate(&copy, (unsigned[]){0, 0, 0, waiting}, PACE_BULK);
    while ((waiting -= send_all(&pace, PACE_BULK, waiting)))
        pace_advance(&pace, pace.now + WF_MINUTE);
    ck_assert_int_eq(pace.now, end);
}
END_TEST

START_TEST(a_clock_that_goes_back_holds_nothing_up)
{
    struct pace pace = pace_of(30, 0);
    ck_assert_uint_eq(send_all(&pace, PACE_BULK, 100), 24);
    pace_advance(&pace, AT - WF_DAY);
    ck_assert(!pace_allows(&pace, PACE_BULK));
    pace_advance(&pace, AT - WF_DAY + WF_MINUTE);
    ck_assert_uint_eq(send_all(&pace, PACE_BULK, 100), 24);
}
END_TEST

START_LOOP_TEST(a_relay_that_always_refuses_is_asked_rarely, PACE_OTHER, PACE_DAY_IS_FULL + 1)
{
    struct pace pace = pace_of(0, 0);
    unsigned attempts = 0;
    for (wf_time now = AT; now < AT + WF_HOUR; now += WF_SECOND) {
        pace_advance(&pace, now);
        if (pace_allows(&pace, PACE_STAFF)) {
            pace_refused(&pace, (enum pace_refusal)_i);
            attempts++;
        }
    }
    ck_assert_msg(attempts >= 12 && attempts <= 20, "%u attempts", attempts);
}
END_TEST

START_TEST(every_rank_names_a_letter)
{
#define PACE_RANK(name, rank, wait)                                                                \
    ck_assert_msg(!access(WF_SOURCE_DIR "/deploy/mail/" name ".txt", F_OK), name);
#include "pace_ranks.def"
#undef PACE_RANK
}
END_TEST

START_LOOP_TEST(each_limit_delays_from_its_edge, 0, 2)
{
    struct pace pace = _i ? pace_of(10, 0) : pace_of(0, 10);
    pace_advance(&pace, AT);
    pace.paused_until = AT + WF_MINUTE;
    ck_assert(pace_is_limited(&pace));
    ck_assert(!pace_delays(&pace, PACE_BULK, 7) && pace_delays(&pace, PACE_BULK, 8));
    pace.paused_until++;
    ck_assert(pace_delays(&pace, PACE_BULK, 0));
    pace.paused_until = 0;
    pace.under_way[PACE_BULK] = 1;
    ck_assert(pace_estimate(&pace, (unsigned[]){0, 0, 0, 8}, PACE_BULK) ==
              (_i ? WF_MINUTE : WF_DAY));
}
END_TEST

START_TEST(a_named_limit_holds_for_its_time)
{
    struct pace pace = pace_of(0, 0);
    pace_advance(&pace, AT);
    pace_refused(&pace, PACE_TOO_MANY_AT_ONCE);
    pace_shorten_pause(&pace, WF_SECOND);
    pace_accepted(&pace);
    ck_assert(pace.paused_until == AT + WF_SECOND && pace.learned.connections == 2 &&
              pace.closed == 2);
    pace_advance(&pace, AT + WF_SECOND);
    ck_assert(pace_next_change(&pace) == WF_NEVER);
    pace_accepted(&pace);
    ck_assert(!pace.refusals && !pace.paused_until && pace.closed == 1);
    pace_advance(&pace, AT + 15 * WF_MINUTE - 1);
    ck_assert(pace_is_limited(&pace));
    pace_advance(&pace, AT + 15 * WF_MINUTE);
    ck_assert(!pace_is_limited(&pace));
}
END_TEST

TEST_MAIN("SPEC 5.5");
