/* links: standing_kit standing_core wf_policy wf_base */
/* Deadlines wait while the association has no Code of Ethics. */
#include "check_main.h"
#include "standing_fixture.h"
#include "standing_script.h"
#include "wf_material.h"

static struct wf_materials *codes(void)
{
    return (struct wf_materials *)policy.ethics;
}

static void begin_without_a_code(void)
{
    codes()->withholds_samples = true;
    codes()->all[0]->origin = WF_MATERIAL_SAMPLE;
    applied(STANDING_ON_GRANTED, "2025-03-01", "2025-03-02");
}

START_TEST(a_renewal_opens_after_the_choice_with_all_its_days)
{
    begin_without_a_code();
    ticks_until("2026-03-01");
    ck_assert_int_eq(state.phase, STANDING_CURRENT);
    ck_assert_int_eq(effects.mail_count, 0);
    codes()->all[0]->origin = WF_MATERIAL_FILE;
    ticks_until("2026-03-02");
    ck_assert_int_eq(state.phase, STANDING_OPEN);
    mail_is(0, STANDING_MAIL_OPENED);
    ck_assert_int_eq(effects.mails[0].due,
                     day("2025-12-31") + day("2026-03-02") - day("2025-10-01"));
}
END_TEST

START_TEST(a_renewal_on_paper_does_not_wait)
{
    static const enum standing_kind facts[] = {STANDING_ON_SUBMITTED, STANDING_ON_FEE,
                                               STANDING_ON_NO_SANCTION, STANDING_ON_MEMBER,
                                               STANDING_ON_ETHICS};
    begin_without_a_code();
    ticks_until("2026-02-10");
    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++)
        applied(facts[i], facts[i] == STANDING_ON_MEMBER ? "2026-12-31" : "2026-02-10",
                "2026-02-10");
    ticks_until("2026-02-11");
    ck_assert_int_eq(state.cycle.due, day("2026-12-31"));
    ck_assert_int_eq(state.code_awaited_on, 0);
}
END_TEST

START_TEST(a_leave_waits_for_the_code_once_the_return_is_requested)
{
    association = "VAIMH";
    begin_without_a_code();
    script_play("2025-04-01 leave 2025-06-30; 2025-06-20 return; 2025-07-10 comes");
    ck_assert_int_eq(state.phase, STANDING_RETURNING);
    ck_assert_int_eq(state.leave_until, day("2025-07-20"));
}
END_TEST

TEST_MAIN("code wait", .shared_fixture = add_tests_of_standing);
