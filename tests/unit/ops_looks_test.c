/* links: wf_staff wf_health wf_base */
/* services/staff/ops/ops.h: when a page looks for what became of its act. */
#include "check_main.h"
#include "ops/ops.h"

static unsigned looks_within(wf_time span)
{
    unsigned looks = 0;
    while (looks < OPS_LOOKS && (span -= ops_pause_before(looks + 1)) >= 0)
        looks++;
    return looks;
}

START_TEST(a_quick_act_is_seen_soon_and_a_slow_one_is_still_awaited)
{
    ck_assert_int_eq(ops_pause_before(0), 0);
    ck_assert_uint_ge(looks_within(100), 3);
    ck_assert_uint_lt(looks_within(4500), OPS_LOOKS);
}
END_TEST

TEST_MAIN("ops_looks");
