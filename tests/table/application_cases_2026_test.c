/* links: intake_kit wf_intake_core wf_policy wf_base */
/* The rules as of December 2026, case by case under their numbers: supervision received, review, and the way back
 * after a lapse, by the shipped policies. */
#include "application_trial.h"
#include "check_main.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void change(const char *event, const char *to)
{
    int32_t place = application_file_find(&trial.file, event);
    (void)snprintf(trial.file.events[place], sizeof trial.file.events[place], "%s", to);
}

static void say(const char *events)
{
    application_script_play(&trial.script, events);
}

static void is_in(int number, enum application_state_id state)
{
    ck_assert_msg(trial.script.state.state == state, "case %d: %s", number,
                  application_state_name(trial.script.state.state));
}

/* ---- cases 48 to 64: whose hours count ---- */

static const struct {
    int number;
    const char *association;
    int32_t category;
    const char *registered, *on; /* registered: NULL for 60 days before */
    const char *hours;           /* of s1; others are in `more` */
    const char *provider;        /* what s1 was */
    const char *more;
    int32_t counted; /* hundredths */
} hours[] = {
    {48, "MassAIMH", FS, NULL, "2026-12-18", "2025-01-01 2025-12-31", "vetted 2024-01-01", "",
     2400},
    {49, "MassAIMH", FS, NULL, "2026-12-18", "2025-01-01 2025-12-31", "", "", 0},
    {50, "MassAIMH", FS, NULL, "2027-01-10", "2026-01-01 2026-12-31", "ERS 2025-01-01", "", 2400},
    {51, "CT-AIMH", FS, NULL, "2026-12-18", "2025-01-01 2025-12-31", "FRS 2023-01-01", "", 2400},
    {52, "CT-AIMH", FS, NULL, "2026-12-18", "2023-01-01 2023-12-31", "MHS 2015-01-01", "", 2400},
    {53, "AzAIMH", FS, NULL, "2026-12-18", "2024-11-01 2024-11-30", "MHS 2015-01-01", "", 2400},
    {54, "AzAIMH", FS, NULL, "2026-12-18", "2025-02-01 2025-02-28", "FRS 2023-01-01", "", 2400},
    {55, "AzAIMH", FS, NULL, "2026-12-18", "2025-01-01 2025-12-31", "ERS 2024-06-01", "", 2400},
    {56, "AzAIMH", FS, NULL, "2026-12-18", "2017-06-01 2018-06-30", "MHS 2015-01-01", "", 2400},
    {57, "First3Years", FS, NULL, "2026-12-18", "2025-11-01 2025-11-30", "vetted 2024-01-01", "",
     2400},
    {58, "WA-AIMH", FS, "2022-02-01", "2022-12-18", "2021-01-01 2021-12-31", "MHM_C 2015-01-01",
     "rsc x9 s9 1000 2021-01-01 2021-12-31 own none; was provider s9 vetted 2015-01-01", 1400},
    {59, "WA-AIMH", FS, NULL, "2026-12-18", "2025-01-01 2025-12-31", "", "", 0},
    {60, "CoAIMH", FS, "2018-02-01", "2018-12-18", "2017-01-01 2017-12-31", "MHM_C 2015-01-01",
     "rsc x9 s9 1000 2017-01-01 2017-12-31 own none", 1400},
    {61, "MI-AIMH", FS, NULL, "2024-06-18", "2023-01-01 2023-12-31", "FRS 2022-11-01", "", 2400},
    {62, "MI-AIMH", MHM_C, NULL, "2026-12-18", "2025-01-01 2025-12-31", "MHS 2015-01-01", "", 0},
    {63, "MI-AIMH", FS, NULL, "2012-06-18", "2011-01-01 2011-12-31", "vetted 2005-01-01", "", 0},
};

START_LOOP_TEST(hours_count_by_who_gave_them, 0, sizeof hours / sizeof hours[0])
{
    char event[APPLICATION_FILE_EVENT];
    int32_t said = hours[_i].counted && hours[_i].counted < 2400 ? hours[_i].counted : 2400;
    trial_make(hours[_i].association, hours[_i].category, IMH, hours[_i].on);
    if (hours[_i].registered) {
        (void)snprintf(event, sizeof event, "register FS %s p1 %s", hours[_i].association,
                       hours[_i].registered);
        change("register", event);
    }
    (void)snprintf(event, sizeof event, "rsc x1 s1 %d %s own none", (int)said, hours[_i].hours);
    change("rsc x1", event);
    (void)snprintf(event, sizeof event, "was provider s1 %s", hours[_i].provider);
    change("was provider s1", event);
    application_file_play(&trial.file, &trial.script, -1);
    say(hours[_i].more);
    struct requirement_list list = trial_judge();
    int64_t counted = -1;
    for (int32_t i = 0; i < list.count; i++) {
        if (list.results[i].id == REQUIREMENT_RSC)
            counted = list.results[i].have;
    }
    ck_assert_msg(counted == hours[_i].counted, "case %d: %d of %d hundredths count",
                  hours[_i].number, (int)counted, (int)hours[_i].counted);
}
END_TEST

START_TEST(case_64_peers_without_a_supervisor)
{
    trial_make("MassAIMH", FS, IMH, "2026-12-18");
    change("rsc x1", "rsc x1 s1 2400 2025-01-01 2025-12-31 peer none");
    application_file_play(&trial.file, &trial.script, -1);
    say("submit");
    is_in(64, APPLICATION_REGISTERED);
}
END_TEST

/* ---- cases 67 to 70: ratings and review ---- */

START_TEST(case_67_three_do_not_recommend)
{
    trial_make("WA-AIMH", FA, IMH, "2026-12-18");
    application_file_play(&trial.file, &trial.script, -1);
    for (int32_t i = 0; i < trial.script.state.rater_count; i++)
        trial.script.state.raters[i].recommended = false;
    say("submit");
    is_in(67, APPLICATION_SUBMITTED);
}
END_TEST

START_TEST(case_68_one_reviewer_is_enough)
{
    trial_make("NAIMH", FA, IMH, "2026-12-18");
    ck_assert_int_eq(trial.file.edition->reviewers, 1);
    application_file_play(&trial.file, &trial.script, -1);
    application_file_approve(&trial.file, &trial.script);
    is_in(68, APPLICATION_ENDORSED);
}
END_TEST

START_TEST(case_69_submitted_again_after_a_deferral)
{
    trial_make("SCIMHA", FS, IMH, "2026-12-18");
    application_file_play(&trial.file, &trial.script, -1);
    say("submit; assign v1; enrolled v1; assign v2; enrolled v2");
    if (trial.script.state.due != 0) {
        trial.script.now = trial.script.state.due;
        say("tick");
    }
    say("decide v1 defer; decide v2 defer");
    is_in(69, APPLICATION_DEFERRED);
    trial.script.now += 60 * WF_DAY;
    say("submit");
    ck_assert_int_eq(trial.script.state.round, 2);
}
END_TEST

START_TEST(case_70_six_answers_without_enough_information)
{
    trial_make("MI-AIMH", FS, IMH, "2026-12-18");
    ck_assert_int_eq(trial.file.edition->rating_not_enough_max, 5);
    change("report 3", "report 3 not-countable 6");
    application_file_play(&trial.file, &trial.script, -1);
    say("submit");
    is_in(70, APPLICATION_REGISTERED);
    say("report 3 completed 5");
    is_in(70, APPLICATION_SUBMITTED);
}
END_TEST

/* ---- cases 44 to 47: the way back ---- */

static const struct {
    int number;
    const char *now, *events;
    enum application_state_id state;
} returns[] = {
    {44, "2028-03-10",
     "return FS NAIMH p1 2028-03-01; was applicant p1 FS 2020-01-01 2027-12-31 NAIMH; ethics "
     "2028-03-02; "
     "agreement 2028-03-02; fee f1 reinstatement 2500 USD 2028-03-02; training t1 1500 imh "
     "2027-10-01; "
     "rsc x1 s1 1200 2027-04-01 2027-12-01; was provider s1",
     APPLICATION_ENDORSED},
    {44, "2028-03-10", /* no provider is named */
     "return FS NAIMH p1 2028-03-01; was applicant p1 FS 2020-01-01 2027-12-31 NAIMH; ethics "
     "2028-03-02; "
     "agreement 2028-03-02; fee f1 reinstatement 2500 USD 2028-03-02; training t1 1500 imh "
     "2027-10-01",
     APPLICATION_REGISTERED},
    {45, "2028-03-10",
     "return FA NAIMH p1 2028-03-01; was applicant p1 FA 2020-01-01 2027-12-31 NAIMH; ethics "
     "2028-03-02; "
     "agreement 2028-03-02; fee f1 reinstatement 2500 USD 2028-03-02; training t1 1500 imh "
     "2027-10-01",
     APPLICATION_ENDORSED},
    {46, "2027-03-10",
     "return MHM_C SCIMHA p1 2027-03-01; was applicant p1 MHM_C 2020-01-01 2027-01-31 SCIMHA; "
     "ethics 2027-03-02; agreement 2027-03-02; fee f1 processing 50000 USD 2027-03-02; "
     "received r1 supervisor 2027-03-02; received r2 colleague 2027-03-02; received r3 teacher "
     "2027-03-02",
     APPLICATION_ENDORSED},
    {47, "2027-03-10",
     "return FS MI-AIMH p1 2027-03-01; was applicant p1 FS 2020-01-01 2026-12-31 MI-AIMH; "
     "ethics 2027-03-02; agreement 2027-03-02; received r1 supervisor 2027-03-02; "
     "received r2 colleague 2027-03-02; received r3 teacher 2027-03-02",
     APPLICATION_REGISTERED},
};

START_LOOP_TEST(who_lapsed_comes_back_with_the_old_file, 0, sizeof returns / sizeof returns[0])
{
    application_script_reset(&trial.script);
    application_script_on(&trial.script, returns[_i].now);
    say(returns[_i].events);
    trial.script.state.member_until = trial_day("2028-12-31");
    say("submit");
    is_in(returns[_i].number, returns[_i].state);
}
END_TEST

TEST_MAIN("cases", .load = trial_read_policies, .unload = trial_free_policies,
          .before_each = trial_open, .after_each = trial_close);
