/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_base wf_port */
/* What portals and applicants are told of a decision, and what not. */
#include "application_outcomes.h"
#include "application_plan.h"
#include "application_trial.h"
#include "check_main.h"
#include "outcome_plan.h"
#include "portal_core.h"
#include "read_view.h"
#include "wf_plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* "a b", and whether something was withheld. */
static const char *told(bool *withheld)
{
    static char text[400];
    size_t used = 0;
    *withheld = false;
    json_t *reasons = application_sent_reasons(&trial.script.policy, &trial.script.state, withheld);
    text[0] = '\0';
    for (size_t i = 0; i < json_array_size(reasons); i++)
        used += (size_t)snprintf(text + used, sizeof text - used, "%s%s", i ? " " : "",
                                 json_string_value(json_array_get(reasons, i)));
    json_decref(reasons);
    return text;
}

/* A file at Washington under review, decided by two of one mind because of a rating. */
static void decided(const char *mind, const char *waiver)
{
    char events[120];
    application_script_reset(&trial.script);
    application_script_on(&trial.script, "2025-04-04");
    application_file_make(&trial.file, trial.book, "WA-AIMH", 1, 1, trial_day("2025-04-04"));
    application_file_play(&trial.file, &trial.script, -1);
    application_script_play(&trial.script, waiver);
    application_script_play(&trial.script,
                            "submit; assign v1; assign v2; enrolled v1; enrolled v2");
    (void)snprintf(events, sizeof events, "decide v1 %s 2025-04-04 reference-reflection-low", mind);
    application_script_play(&trial.script, events);
    (void)snprintf(events, sizeof events, "decide v2 %s 2025-04-04 training-short", mind);
    application_script_play(&trial.script, events);
}

/* Row 7 of the acceptance scenarios, and case 66 of the rules of December 2026: who did not waive hears the reasons of a deferral, never the form; who
 * did, hears that it was because of a rating. */
START_TEST(row_7_reasons_and_never_the_form)
{
    bool withheld = false;
    decided("defer", "");
    ck_assert_int_eq(trial.script.state.state, APPLICATION_DEFERRED);
    ck_assert_str_eq(told(&withheld), "reference-reflection-low training-short");
    ck_assert(!withheld);
    decided("defer", "waive r1");
    ck_assert_str_eq(told(&withheld), "reference-rating training-short");
    ck_assert(withheld);
    decided("more", "");
    ck_assert_int_eq(trial.script.state.state, APPLICATION_MORE_INFORMATION);
    ck_assert_str_eq(told(&withheld), "reference-rating training-short");
    ck_assert(withheld);
}
END_TEST

START_TEST(an_association_may_disclose_nothing)
{
    struct wf_policy_book *silent = malloc(sizeof *silent);
    bool withheld = false;
    ck_assert_ptr_nonnull(silent);
    *silent = *trial.book;
    for (int32_t a = 0; a < silent->count; a++) {
        for (int32_t e = 0; e < silent->associations[a].edition_count; e++)
            silent->associations[a].editions[e].waiver_disclosure = WF_DISCLOSE_NOTHING;
    }
    decided("defer", "");
    trial.script.policy.book = silent;
    ck_assert_str_eq(told(&withheld), "reference-rating training-short");
    trial.script.policy.book = trial.book;
    free(silent);
}
END_TEST

START_TEST(a_later_rule_does_not_break_a_promise_to_disclose_nothing)
{
    struct wf_policy_book *book = malloc(sizeof *book);
    bool withheld = false;
    ck_assert_ptr_nonnull(book);
    *book = *trial.book;
    decided("defer", "");
    for (int32_t a = 0; a < book->count; a++) {
        struct wf_association *association = &book->associations[a];
        association->editions[0] =
            *wf_policy_edition(association, trial.script.state.registration.on);
        association->editions[1] = association->editions[0];
        association->editions[0].waiver_disclosure = WF_DISCLOSE_NOTHING;
        association->editions[1].from = trial.script.state.registration.on + 1;
        association->edition_count = 2;
    }
    trial.script.policy.book = book;
    ck_assert_str_eq(told(&withheld), "reference-rating training-short");
    for (int32_t a = 0; a < book->count; a++)
        book->associations[a].editions[1].from--;
    ck_assert_str_ne(told(&withheld), "reference-rating training-short");
    trial.script.policy.book = trial.book;
    free(book);
}
END_TEST

static json_t *outcome(enum intake_outcome kind)
{
    struct application_effect effect = {.kind = APPLICATION_SEND_OUTCOME, .outcome.id = kind};
    return application_outcome(&trial.script.policy, &trial.script.state, &effect, NULL,
                               trial.script.now);
}

/* Whatever is told after a rating came in, nothing of it is in there. */
START_TEST(no_outcome_says_what_a_rating_says)
{
    static const char *const forbidden[] = {"recommend", "score", "answers", "remark"};
    decided("defer", "");
    for (int kind = 1; kind < INTAKE_OUTCOME_COUNT; kind++) {
        if (kind == INTAKE_OUTCOME_EVENT_HELD || kind == INTAKE_OUTCOME_MAIL_FAILED ||
            kind == INTAKE_OUTCOME_EVENT_REFUSED)
            continue; /* they tell of the event in hand */
        json_t *data = outcome((enum intake_outcome)kind);
        char *text = json_dumps(data, JSON_COMPACT);
        ck_assert_ptr_nonnull(text);
        for (size_t i = 0; i < sizeof forbidden / sizeof forbidden[0]; i++)
            ck_assert_msg(!strstr(text, forbidden[i]), "%s: %s", intake_outcome_type(kind), text);
        free(text);
        json_decref(data);
    }
}
END_TEST

START_TEST(approval_names_rule_edition_and_who_decided)
{
    application_script_reset(&trial.script);
    application_script_on(&trial.script, "2025-03-03");
    application_file_make(&trial.file, trial.book, "VAIMH", 7, 1, trial_day("2025-03-03"));
    application_file_play(&trial.file, &trial.script, -1);
    application_file_approve(&trial.file, &trial.script);
    json_t *data = outcome(INTAKE_OUTCOME_EXAM_ELIGIBLE);
    ck_assert_str_eq(json_string_value(json_object_get(data, "rule")), "MHM_P.exam");
    ck_assert_str_eq(json_string_value(json_object_get(data, "edition")), "2025-01-01");
    ck_assert_str_eq(json_string_value(json_object_get(data, "eligibleUntil")), "2026-03-03");
    ck_assert_uint_eq(json_array_size(json_object_get(data, "decisions")), 1);
    json_decref(data);
}
END_TEST

/* As many exceptions as there can be, as long as they can be. */
static void except_everything(void)
{
    struct requirement_list list = trial_judge();
    struct application_state *state = &trial.script.state;
    for (int32_t i = 0; i < list.count && state->exception_count < APPLICATION_EXCEPTIONS; i++) {
        struct application_exception *exception = &state->exceptions[state->exception_count++];
        memset(exception->id, 'x', WF_ID_MAX);
        memset(exception->by, 'b', WF_ID_MAX);
        memset(exception->reason, 'r', APPLICATION_SENTENCE);
        (void)snprintf(exception->requirement, sizeof exception->requirement, "%s",
                       requirement_row(list.results[i].id)->code);
    }
}

static json_t *read_of(const struct application_script *script)
{
    return application_view((struct application_showing){.audience = TO_PORTAL,
                                                         .id = "A-1",
                                                         .state = &script->state,
                                                         .policy = &script->policy,
                                                         .now = script->now},
                            READ_HEAD);
}

static json_t *read_back(void)
{
    return read_of(&trial.script);
}

/* The largest file with the longest ids, everything doubted: the outcome still fits. */
START_TEST(the_largest_refusal_fits_its_message)
{
    struct application_effect refusal = {
        .outcome = {.reason = APPLICATION_REASON_INCOMPLETE, .day = trial_day("2026-03-10")},
        .event = "e1"};
    char event[200];
    application_script_reset(&trial.script);
    application_script_on(&trial.script, "2026-03-10");
    application_file_make(&trial.file, trial.book, "First3Years", 6, 1, trial_day("2026-03-10"));
    application_file_play(&trial.file, &trial.script, -1);
    for (int i = trial.script.state.entry_count; i < APPLICATION_ENTRIES; i++) {
        (void)snprintf(event, sizeof event, "%s x%062d %s", i % 2 ? "training" : "rsc", i,
                       i % 2 ? "100 imh 2025-01-01" : "s2 100 2024-01-01 2024-12-31 own none");
        application_script_play(&trial.script, event);
    }
    ck_assert_int_eq(trial.script.state.entry_count, APPLICATION_ENTRIES);
    except_everything();
    json_t *data = application_answer(&trial.script.policy, &trial.script.state, &refusal,
                                      "org.endorse.application.submitted.v1", trial.script.now);
    char *text = json_dumps(data, JSON_COMPACT);
    ck_assert_ptr_nonnull(text);
    ck_assert_uint_lt(strlen(text),
                      PORTAL_OUTCOME - 800); /* its cause, and the rest of the message */
    ck_assert_ptr_nonnull(strstr(text, "byLeftOut"));
    free(text);
    json_decref(data);
    struct wf_buffer reply = {0};
    struct wf_error error = {0};
    ck_assert_int_eq(wf_read_reply(read_back(), NULL, &reply, &error), 0);
    wf_buffer_fini(&reply);
}
END_TEST

/* ---- what the portal reads back ---- */

/* Releases `before`. */
static void assert_reads_as(json_t *before)
{
    json_t *now = read_back();
    ck_assert(json_equal(before, now));
    json_decref(now);
    json_decref(before);
}

START_TEST(a_read_withholds_ratings_and_reasons_about_them)
{
    decided("defer", "");
    struct application_state *state = &trial.script.state;
    state->raters[0].waived = true;
    json_t *before = read_back();
    char *text = json_dumps(before, JSON_COMPACT);
    ck_assert_ptr_nonnull(strstr(text, REASON_RATING));
    ck_assert_ptr_null(strstr(text, "reflection"));
    free(text);
    for (int32_t i = 0; i < state->rater_count; i++) {
        state->raters[i].recommended = !state->raters[i].recommended;
        state->raters[i].marked = !state->raters[i].marked;
        state->raters[i].not_enough_information++;
    }
    assert_reads_as(before);
}
END_TEST

static void assert_exam(const char *status, bool has_result)
{
    json_t *object = read_back();
    const json_t *exam = json_object_get(object, "exam");
    ck_assert_str_eq(json_string_value(json_object_get(exam, "status")), status);
    ck_assert_int_eq(json_object_get(exam, "result") != NULL, has_result);
    json_decref(object);
}

/* Even when the essays have their score and only part one is still out. */
START_TEST(an_exam_is_being_scored_until_its_result)
{
    struct application_exam *exam = &trial.script.state.exam;
    trial_make("VAIMH", MHM_P, IMH, "2025-03-03");
    application_file_play(&trial.file, &trial.script, -1);
    application_file_approve(&trial.file, &trial.script);
    exam->attempt = 1;
    exam->step = EXAM_SCORING;
    assert_exam("being-scored", false);
    json_t *before = read_back();
    strcpy(exam->paper, "handle");
    exam->part_two = EXAM_NOT_PASSED;
    exam->resolution = 1;
    exam->score_hundredths = 1200;
    assert_reads_as(before);
    exam->step = EXAM_FAILED;
    assert_exam("not-passed", true);
}
END_TEST

/* ---- outcomes from comparing states ---- */

/* Plays one event and counts the outcomes that contain the text. */
static int news_of(const char *event, const char *text)
{
    static struct application_state before;
    struct application_script *script = &trial.script;
    struct wf_event_meta meta = {.self = wf_address_make(WF_INTAKE, "application", "A-1")};
    struct wf_work work = {.self = meta.self,
                           .message_id = "",
                           .correlation = "",
                           .traceparent = "",
                           .actor = "",
                           .key = ""};
    struct wf_pool pool = {0};
    struct wf_entity entity = {0};
    struct outcome_plan outcomes = {.plan = wf_plan_begin(&pool, &work, &entity, script->now),
                                    .meta = &meta};
    int count = 0;
    before = script->state;
    application_script_play(script, event);
    application_send_news(&(struct application_news){&outcomes, &script->policy, &before,
                                                     &script->state, &script->effects});
    for (size_t i = 0; i < outcomes.plan->send_count; i++) {
        struct wf_bytes sent = outcomes.plan->sends[i].envelope;
        count += memmem(sent.data, sent.length, text, strlen(text)) != NULL;
    }
    free(entity.lanes);
    wf_pool_fini(&pool);
    return count;
}

/* Arizona wants 28 days between registration and submission. */
START_TEST(a_file_is_complete_once_and_before_its_waiting_time_ends)
{
    trial_make("AzAIMH", FA, IMH, "2026-03-10");
    int32_t last = application_file_find(&trial.file, "ethics");
    application_file_play(&trial.file, &trial.script, last);
    trial.script.state.registration.on = trial_day("2026-03-01");
    ck_assert_int_eq(news_of(trial.file.events[last], "\"submitFrom\":\"2026-03-29\""), 1);
    ck_assert_int_eq(news_of("training extra 100 imh 2025-01-01", "file.completed"), 0);
}
END_TEST

START_TEST(a_pending_submission_is_answered_when_the_application_ends)
{
    trial_make("AzAIMH", FA, IMH, "2026-03-10");
    application_script_play(&trial.script, trial.file.events[0]);
    ck_assert_int_eq(news_of("submit", "event.refused"), 0);
    ck_assert_int_eq(news_of("withdraw", "\"reason\":\"ended\""), 1);
}
END_TEST

START_TEST(an_exam_is_being_scored_from_the_day_its_essays_came)
{
    static struct application_script exam;
    application_script_open(&exam);
    application_script_play(&exam, "in exam-eligible; sit; @2026-03-20; essay");
    json_t *before = read_of(&exam);
    ck_assert_str_eq(
        json_string_value(json_object_get(json_object_get(before, "waiting"), "since")),
        "2026-03-20");
    ck_assert_ptr_nonnull(strstr(json_string_value(json_object_get(before, "text")),
                                 "checked for names and then scored"));
    application_script_play(&exam, "result"); /* of the essays; part one is still out */
    ck_assert_int_eq(exam.verdict.step, WF_APPLIED);
    json_t *after = read_of(&exam);
    ck_assert(json_equal(before, after));
    json_decref(before);
    json_decref(after);
    application_script_close(&exam);
}
END_TEST

START_LOOP_TEST(the_wait_for_the_essays_names_a_missing_part_one, 0, 2)
{
    static struct application_script exam;
    application_script_open(&exam);
    application_script_play(&exam, _i ? "in exam-eligible; sit; essay"
                                      : "in exam-eligible; sit; part; essay");
    json_auto_t *read = read_of(&exam);
    const char *text = json_string_value(json_object_get(read, "text"));
    ck_assert_ptr_nonnull(strstr(text, "checked for names and then scored"));
    ck_assert_int_eq(strstr(text, "part one has not arrived") != NULL, _i);
    application_script_close(&exam);
}
END_TEST

TEST_MAIN("outcomes", .load = trial_read_policies, .unload = trial_free_policies,
          .before_each = trial_open, .after_each = trial_close);
