/* links: intake_kit wf_intake wf_intake_core wf_policy wf_port wf_base */
/* Whom a file waits for, and who gets its reminder. */
#include "application_briefs.h"
#include "application_script.h"
#include "check_main.h"

#include <glib.h>
#include <stdlib.h>

#define SIGNED "member; ethics; agreement; fee; "
#define PAPER "S: register; member; S: ethics; S: agreement; S: fee; "
#define RECEIVED "S: received r1 supervisor 2026-03-02; "
#define RATED "rater r1 supervisor endorsed; known r1; report 1 completed; "
#define ASKED "; submit; assign; enrolled; +1; decide v1 more; +1"
#define SPARE "S: rater r8 teacher; known r8"

/* In place of %s stands nothing, or a spare rater.  The answer must be the same. */
static const struct {
    const char *events, *wait, *reminded;
} spares[] =
    {
        {"register; ready; %s", "applicant", "applicant"},
        {"register; " SIGNED RATED "%s", "applicant", "applicant"},
        {PAPER RECEIVED "%s", "paper", NULL},
        {PAPER RECEIVED "S: training t1; %s", "ready", NULL},
        {"register; ready; %s" ASKED, "applicant", "applicant"},
        {"register; ready; %s" ASKED "; @2026-04-15", "long", "applicant"},
        {"register; ready; %s" ASKED "; S: training t2", "answered", "applicant"},
        {"register; ready; %s; submit; assign; enrolled; decide v1 defer", "applicant",
         "applicant"},
        {"register; ready; %s; submit; S: assign", "reviewer", "reviewer"},
        {"register MHM_P; ready; %s; submit; assign; enrolled; decide v1 approve", "sitting",
         "applicant"},
        {PAPER RECEIVED "S: training t1; %s; S: submit; S: assign; S: review more; released",
         "applicant", "applicant"},
},
  needed[] = {
      {"register; " SIGNED "training t1; %s", "rater r8", "rater"},
      {"register; " SIGNED "%s", "applicant r8", "applicant rater"},
      {PAPER "%s", "paper r8", NULL},
      /* There are enough ratings, but none is from an endorsed rater. */
      {"register; " SIGNED "training t1; rater r1; known r1; report 1 completed; %s", "rater r8",
       "rater"},
      {"register; " SIGNED
       "training t1; %s; except x1 ratings; except x2 endorsed-raters; except x3 rater-role",
       "applicant", "applicant"},
      {"register; ready; %s" ASKED "; S: discount", "applicant r8", "applicant rater"},
      {"register; ready" ASKED "; S: discount; %s", "rater r8", "rater"},
};

static void expect(const char *events, const char *rater, const char *wait, const char *reminded)
{
    static struct application_script script;
    static struct intake intake;
    g_auto(GStrv) parts = g_strsplit(events, rater[0] ? "%s" : "; %s", 2);
    g_autofree char *played = g_strjoinv(rater, parts);
    application_script_open(&script);
    application_script_play(&script, played);
    intake.policy = script.policy;
    struct read_asked asked = {.intake = &intake,
                               .association = &script.book->associations[0],
                               .now = script.now,
                               .today = application_day(&script.policy, &script.state, script.now)};
    g_autofree struct read_brief *brief = read_brief_new(&script.policy, &script.state, script.now);
    struct read_progress place = read_progress_of(&asked, brief);
    struct application_reminded whom =
        application_whom_to_remind(&script.policy, &script.state, script.now);
    g_autofree char *waits =
        g_strconcat(place.wait, g_strcmp0(place.person, "r8") == 0 ? " r8" : "", NULL);
    g_autofree char *gets =
        g_strconcat(whom.applicant ? "applicant " : "", whom.raters ? "rater " : "",
                    whom.reviewers ? "reviewer" : "", NULL);
    ck_assert_msg(g_str_equal(waits, wait), "%s: waits for %s", played, waits);
    ck_assert_msg(!reminded || g_str_equal(g_strchomp(gets), reminded), "%s: reminds %s", played,
                  gets);
    application_script_close(&script);
}

START_LOOP_TEST(a_spare_rater_changes_nothing, 0, G_N_ELEMENTS(spares))
{
    expect(spares[_i].events, "", spares[_i].wait, spares[_i].reminded);
    expect(spares[_i].events, SPARE, spares[_i].wait, spares[_i].reminded);
    expect(spares[_i].events, SPARE "; report 2 silent", spares[_i].wait, spares[_i].reminded);
}
END_TEST

START_LOOP_TEST(a_reviewer_who_left_hides_no_successor, 0, 2)
{
    static struct application_script script;
    static struct intake intake;
    json_auto_t *arguments = json_pack("{s:{s:b}}", "reviewers", "v2", true);
    application_script_open(&script);
    application_script_play(&script, _i ? "in submitted; S: assign v1; S: assign v2"
                                        : "in submitted; S: assign v1");
    intake.policy = script.policy;
    struct read_asked asked = {.intake = &intake,
                               .association = &script.book->associations[0],
                               .arguments = arguments,
                               .now = script.now,
                               .today = application_day(&script.policy, &script.state, script.now)};
    g_autofree struct read_brief *brief = read_brief_new(&script.policy, &script.state, script.now);
    ck_assert_str_eq(read_progress_of(&asked, brief).wait, _i ? "reviewer" : "gone");
    application_script_close(&script);
}
END_TEST

#define SPECIALIST "register FS; fee r1 registration 1500; "

/* The registration costs $15, and the processing $100. */
static const struct {
    const char *events;
    int64_t overpaid;
} payments[] = {
    {SPECIALIST "fee p1 processing 10000", 0},
    {"register FS; fee r1 registration 1650; fee p1 processing 11000", 0},
    {SPECIALIST "fee p1 processing 11001", 1001},
    {SPECIALIST "fee check1 processing 10100", 100},
    {"register FS; fee check1 registration 1500; fee p1 processing 11000", 0},
    /* Another fee hides nothing, whether it is unpaid or large. */
    {SPECIALIST "fee r2 registration 1500", 1500},
    {"register FS; fee r1 registration 11500", 10000},
    {SPECIALIST "fee r2 registration 1000; fee p1 processing 10000", 1000},
    {SPECIALIST "fee r2 registration 1500; refund r2 1500", 0},
    {SPECIALIST "fee r2 registration 1500; S: repay r2 1000", 500},
};

START_LOOP_TEST(today_has_what_was_paid_beyond_each_fee, 0, G_N_ELEMENTS(payments))
{
    static struct application_script script;
    application_script_open(&script);
    application_script_play(&script, payments[_i].events);
    g_autofree struct read_brief *brief = read_brief_new(&script.policy, &script.state, script.now);
    ck_assert_int_eq(-brief->owed, payments[_i].overpaid);
    application_script_close(&script);
}
END_TEST

START_TEST(an_exam_says_what_it_waits_for)
{
    static const char *const cases[][2] = {
        {"in exam-eligible; sit; part; @2026-04-15", "exam-results"},
        {"failed by delay", "exam-lapsed"},
        {"scoring; withdraw; reopen", "scoring"},
        {"scoring; withdraw; +30; tick; reopen", "exam-lost"},
        {"failed two; appeal; withdraw; +30; tick; reopen", "exam-lost"},
        {"withheld", "scoring"},
        {"withheld; @2026-03-16", "exam-held"},
        {"failed two; appeal", "appeal"},
        {"failed two; retake 2 2026-03-02 2027-03-02; @2027-03-16", "exam-office"}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
        expect(cases[i][0], "", cases[i][1], NULL);
}
END_TEST

START_TEST(an_applicant_learns_what_lies_ahead)
{
    static const struct {
        const char *events;
        int32_t review_weeks;
        bool has_exam;
    } cases[] = {{"S: register FA Chair", 4, false},
                 {"decidable", 4, false},
                 {"register FA Chair", 0, false},
                 {"register MHM_P", 0, true},
                 {"register MHM_P; ready; submit", 0, true},
                 {"in exam-eligible", 0, false},
                 {"transfer MHM_P One Two", 0, false}};
    static struct application_script script;
    application_script_open(&script);
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        application_script_reset(&script);
        application_script_play(&script, cases[i].events);
        struct application_outlook outlook =
            application_outlook(&script.policy, &script.state,
                                application_day(&script.policy, &script.state, script.now));
        ck_assert_msg(
            outlook.review_weeks == cases[i].review_weeks && outlook.has_exam == cases[i].has_exam,
            "%s: %d weeks, exam %d", cases[i].events, outlook.review_weeks, outlook.has_exam);
    }
    application_script_close(&script);
}
END_TEST

START_TEST(a_request_sets_a_timer_for_its_reminder)
{
    static struct application_script script;
    application_script_open(&script);
    application_script_play(&script, "asked here");
    wf_time due = application_next_deadline(&script.policy, &script.state);
    ck_assert_int_eq(application_day(&script.policy, &script.state, due),
                     application_day(&script.policy, &script.state, script.now) + 14);
    application_script_close(&script);
}
END_TEST

START_LOOP_TEST(a_needed_rater_hides_no_one, 0, G_N_ELEMENTS(needed))
{
    expect(needed[_i].events, SPARE, needed[_i].wait, needed[_i].reminded);
}
END_TEST

TEST_MAIN("waits");
