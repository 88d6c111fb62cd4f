/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* An application waits for the materials that its association has not chosen, and so does its deadline. */
#include "application_briefs.h"
#include "application_script.h"
#include "application_words.h"
#include "check_main.h"
#include "wf_ethics.h"

#include <string.h>

static struct application_script script;
static struct wf_ethics code = {.version = "2024"};
static struct wf_material sample, own, *all[] = {&sample, &own};
static struct wf_materials book = {.all = all, .withholds_samples = true};

static void play(const char *text)
{
    application_script_play(&script, text);
}

static void begin_with_sample(enum wf_material_kind kind)
{
    application_script_open(&script);
    sample = (struct wf_material){
        .kind = kind, .origin = WF_MATERIAL_SAMPLE, .name = "2024", .sample = 1, .body = &code};
    book.count = 1;
    script.policy.materials = &book;
}

static void publish_own(void)
{
    own = (struct wf_material){.kind = sample.kind,
                               .origin = WF_MATERIAL_PUBLISHED,
                               .name = "own",
                               .since = script.now,
                               .body = &code};
    book.count = 2;
}

static bool did(const char *words)
{
    char told[2048];
    application_script_tell(&script, told, sizeof told);
    return strstr(told, words) != NULL;
}

static wf_date last_day(void)
{
    return application_last_day(&script.policy, &script.state);
}

/* Whether the arguments of the last step's letter of this kind have these words. */
static bool wrote(enum application_mail_id mail, const char *words)
{
    for (int32_t i = 0; i < script.effects.count; i++) {
        const struct application_effect *effect = &script.effects.list[i];
        if (effect->kind != APPLICATION_MAIL || effect->mail.id != mail)
            continue;
        json_auto_t *arguments =
            application_letter(&script.policy, "MA-1", &script.state, effect, script.now).arguments;
        g_autofree char *text = json_dumps(arguments, 0);
        return strstr(text, words) != NULL;
    }
    ck_abort_msg("no %s", application_mail_name(mail));
}

static struct read_progress progress(void)
{
    static struct intake intake;
    intake.policy = script.policy;
    struct read_asked asked = {.intake = &intake,
                               .association = &script.book->associations[0],
                               .now = script.now,
                               .today = application_day(&script.policy, &script.state, script.now)};
    g_autofree struct read_brief *brief = read_brief_new(&script.policy, &script.state, script.now);
    return read_progress_of(&asked, brief);
}

static bool can_remind(void)
{
    return application_whom_to_remind(&script.policy, &script.state, script.now).applicant;
}

START_TEST(the_letter_with_the_code_waits_and_so_does_the_draft)
{
    begin_with_sample(WF_MATERIAL_ETHICS);
    play("register; member");
    ck_assert(did("application-registered") && !did("application-ethics"));
    wf_date was = last_day();
    script.now += 200 * WF_DAY;
    ck_assert_int_le(application_next_deadline(&script.policy, &script.state), script.now);
    play("tick");
    ck_assert(did("ignored"));
    publish_own();
    play("tick");
    ck_assert(did("applied registered") && did("application-ethics") &&
              did("application-reminder"));
    ck_assert_int_eq(last_day(), was + 200);
    ck_assert_int_gt(application_next_deadline(&script.policy, &script.state), script.now);
    application_script_close(&script);
}
END_TEST

START_TEST(a_signature_from_elsewhere_ends_the_wait)
{
    begin_with_sample(WF_MATERIAL_AGREEMENT);
    play("register; member");
    ck_assert_int_eq(script.state.awaited_materials, 1 << WF_MATERIAL_AGREEMENT);
    play("agreement");
    ck_assert_int_eq(script.state.awaited_materials, 0);
    ck_assert_int_eq(script.state.materials_held_at, 0);
    application_script_close(&script);
}
END_TEST

START_TEST(a_rater_is_asked_only_after_the_choice)
{
    begin_with_sample(WF_MATERIAL_RATING);
    play("register; member; rater r1; known r1");
    ck_assert(!script.state.raters[0].asked);
    publish_own();
    play("tick");
    ck_assert(did("link"));
    play("known r1");
    ck_assert(script.state.raters[0].asked);
    application_script_close(&script);
}
END_TEST

START_TEST(a_portal_goes_on_without_competencies_and_gets_the_chosen_ones)
{
    begin_with_sample(WF_MATERIAL_COMPETENCIES);
    play("register; ready; submit");
    ck_assert_int_eq(script.state.state, APPLICATION_SUBMITTED);
    publish_own();
    play("tick");
    ck_assert_str_eq(script.state.registration.competencies, "own");
    application_script_close(&script);
}
END_TEST

START_TEST(a_submission_by_hand_waits_for_competencies)
{
    begin_with_sample(WF_MATERIAL_COMPETENCIES);
    play("S: register; ready by staff; S: submit");
    ck_assert(did("refused competencies-awaited"));
    publish_own();
    play("S: submit");
    ck_assert_int_eq(script.state.state, APPLICATION_SUBMITTED);
    ck_assert_str_eq(script.state.registration.competencies, "own");
    application_script_close(&script);
}
END_TEST

START_TEST(the_time_for_the_exam_waits_for_an_exam)
{
    begin_with_sample(WF_MATERIAL_EXAM);
    play("in exam-eligible");
    wf_date was = script.state.eligible_until;
    script.now += 400 * WF_DAY;
    play("tick");
    ck_assert(did("ignored"));
    publish_own();
    play("tick");
    ck_assert_int_eq(script.state.state, APPLICATION_EXAM_ELIGIBLE);
    ck_assert_int_eq(script.state.eligible_until, was + 400);
    application_script_close(&script);
}
END_TEST

#define BEGUN "A: register FA One p1 2026-03-02; member; S: fee; A: training t1; "
#define NAMED "S: rater r1 supervisor endorsed; known r1"

/* The applicant has done all that they can. */
static const struct {
    enum wf_material_kind kind;
    const char *events;
} stuck[] = {
    {WF_MATERIAL_ETHICS, BEGUN "A: agreement; " NAMED "; report 1 completed"},
    {WF_MATERIAL_AGREEMENT, BEGUN "A: ethics; " NAMED "; report 1 completed"},
    {WF_MATERIAL_COMPETENCIES, BEGUN "A: ethics; A: agreement; " NAMED "; report 1 completed"},
    {WF_MATERIAL_RATING, BEGUN "A: ethics; A: agreement; " NAMED}};

START_LOOP_TEST(the_file_waits_for_the_coordinator, 0, G_N_ELEMENTS(stuck))
{
    begin_with_sample(stuck[_i].kind);
    play(stuck[_i].events);
    ck_assert_str_eq(progress().wait, "materials");
    ck_assert_str_eq(progress().side, "me");
    ck_assert(!can_remind());
    publish_own();
    play("tick");
    ck_assert(wrote(APPLICATION_MAIL_REMINDER, "no longer waits"));
    ck_assert_str_ne(progress().side, "me");
    application_script_close(&script);
}
END_TEST

START_TEST(no_letter_says_to_submit_without_competencies)
{
    begin_with_sample(WF_MATERIAL_COMPETENCIES);
    play(BEGUN "A: ethics; A: agreement; " NAMED "; +60; tick; report 1 completed");
    ck_assert(!wrote(APPLICATION_MAIL_RATED, "complete-on"));
    ck_assert(wrote(APPLICATION_MAIL_RATED, "not published yet"));
    application_script_close(&script);
}
END_TEST

START_TEST(an_applicant_with_more_to_do_hears_of_the_wait_and_of_no_deadline)
{
    begin_with_sample(WF_MATERIAL_ETHICS);
    play("register; member");
    ck_assert(wrote(APPLICATION_MAIL_REGISTERED, "not published yet"));
    ck_assert_str_eq(progress().wait, "applicant");
    ck_assert_int_eq(progress().due, 0);
    play("S: nudge; released");
    ck_assert(!wrote(APPLICATION_MAIL_REMINDER, "\"until\": \"2") &&
              !wrote(APPLICATION_MAIL_REMINDER, "submit your"));
    application_script_close(&script);
}
END_TEST

START_TEST(the_welcome_links_no_unpublished_questions)
{
    begin_with_sample(WF_MATERIAL_RATING);
    play("register; member");
    ck_assert(!wrote(APPLICATION_MAIL_REGISTERED, "designation"));
    application_script_close(&script);
}
END_TEST

TEST_MAIN("materials");
