/* links: intake_world_kit wf_intake wf_intake_core wf_kit wf_runtime wf_wire wf_policy wf_base PkgConfig::GLIB */
/* Waiting for a redactor is usual for three days.  Intake SPEC 10.6. */
#include "intake_world.h"
#include "wf_worker_state.h"

#include <check.h>

static const char portal_key[] = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
static struct intake_world world;

static bool holds_after(int hours)
{
    for (int i = 0; i < 4 * hours; i++) {
        virtual_clock_advance(&world.clock, WF_HOUR / 4);
        intake_world_settle(&world);
    }
    return world.worker->conditions[WF_CONDITION_PAPER_UNCHECKED].since != 0;
}

START_TEST(a_paper_without_a_profile_waits_and_is_a_condition_after_three_days)
{
    intake_world_open(&world);
    intake_world_add_portal(&world, "MA", portal_key);
    intake_world_put_sitting(&world);
    (void)intake_world_hand_in(&world, portal_key, "e1", "X-1", "An answer.");
    ck_assert(!holds_after(71));
    ck_assert(holds_after(4));
    ck_assert_uint_eq(intake_world_waiting(&world, "endorse.exam.paper.sealed.v1", NULL), 0);
    intake_world_close(&world);
}
END_TEST

int main(void)
{
    Suite *suite = suite_create("unchecked papers");
    TCase *tests = tcase_create("condition");
    tcase_set_timeout(tests, 120);
    tcase_add_test(tests, a_paper_without_a_profile_waits_and_is_a_condition_after_three_days);
    suite_add_tcase(suite, tests);
    SRunner *runner = srunner_create(suite);
    srunner_run_all(runner, CK_ENV);
    int failed = srunner_ntests_failed(runner);
    srunner_free(runner);
    return failed != 0;
}
