/* links: intake_kit wf_intake_core wf_policy wf_base */
/* How the board's report counts a retake after an earlier attempt has changed. */
#include "application_exam.h"
#include "application_script.h"
#include "check_main.h"

#define RETAKEN "failed two; appeal; retake; sit ex2 2027-03-02; @2027-03-02; essay ex2; "
#define THIRD "retake 2 2027-03-02 2028-03-02; sit ex3 2028-03-02; "

static const struct {
    const char *events;
    int32_t first, second; /* the verdicts on the essays of two attempts */
} cases[] = {
    {RETAKEN "result ex2 fail", EXAM_NOT_PASSED, EXAM_NOT_PASSED},
    {RETAKEN "result ex2 pass", EXAM_NOT_PASSED, EXAM_PASSED},
    {RETAKEN "result ex2 fail; result ex1 pass 2", EXAM_PASSED, EXAM_NOT_PASSED},
    {RETAKEN "result ex2 fail; " THIRD "result ex1 pass 2", EXAM_PASSED, EXAM_NOT_PASSED},
};

START_LOOP_TEST(a_retake_keeps_its_own_result, 0, sizeof cases / sizeof *cases)
{
    static struct application_script script;
    struct application_attempt current;
    application_script_open(&script);
    application_script_play(&script, cases[_i].events);
    application_sum_up_attempt(&script.state.exam, &current);
    struct application_attempt first = application_attempt_as_made(script.state.attempts.list);
    struct application_attempt second = application_attempt_as_made(&current);
    ck_assert_int_eq(first.part_two, cases[_i].first);
    ck_assert_int_eq(second.number, 2);
    ck_assert_int_eq(second.parts, EXAM_TWO);
    ck_assert_int_eq(second.part_two, cases[_i].second);
    ck_assert_int_eq(second.appeals, 0);
    application_script_close(&script);
}
END_TEST

TEST_MAIN("retakes");
