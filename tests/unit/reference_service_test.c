/* links: wf_reference ratings_kit */
/* The shell of endorse-reference over the shipped policies and forms. */
#include "../kit/shipped_policies.h"
#include "check_main.h"
#include "ratings_service.h"

#include <stdlib.h>
#include <string.h>

#define FORMS WF_SOURCE_DIR "/deploy/forms"

static struct ratings_service service;

static void setup(void)
{
    struct wf_error error = {0};
    memset(&service, 0, sizeof service);
    ck_assert_msg(ratings_service_init(&service, FORMS, &error) == 0, "%s", error.text);
    service.policy.book = shipped_policies();
}

static void teardown(void)
{
    ratings_service_fini(&service);
}

static wf_time instant(const char *text)
{
    wf_time time;
    ck_assert(wf_time_parse(text, &time));
    return time;
}

START_TEST(a_request_under_the_shipped_rules_ends_at_a_local_midnight)
{
    static struct ratings_event event;
    struct ratings_state before = {0}, after = {0};
    struct ratings_effects effects = {0};
    char text[WF_TIME_TEXT];
    struct wf_buffer waiting = {0};
    event = (struct ratings_event){.kind = RATINGS_EVENT_ASKED,
                                   .form = "rating",
                                   .form_version = 1,
                                   .request = 1,
                                   .rater_id = "R-1",
                                   .applicant_id = "P-1",
                                   .association = "MassAIMH",
                                   .category = ENDORSE__V1__CATEGORY__FS,
                                   .age_line = ENDORSE__V1__AGE_LINE__ECMH};
    /* Late in the evening there, the next day already in UTC; the clocks change before the end. */
    wf_time now = instant("2026-03-02T02:30:00Z");
    struct wf_verdict verdict =
        ratings_machine.step(&service.policy, &before, &event, now, &after, &effects);
    ck_assert_int_eq(verdict.step, WF_APPLIED);
    ck_assert_str_eq(after.requests[0].form, "rating");
    wf_time_format(after.requests[0].link_until, text);
    ck_assert_str_eq(text, "2026-05-01T04:00:00.000Z"); /* 60 days: 30 April is the last */
    wf_time_format(ratings_machine.next_deadline(&service.policy, &after), text);
    /* 7 days after 1 March, nine hours after midnight: 10:00 there, for the clocks changed at 2. */
    ck_assert_str_eq(text, "2026-03-08T14:00:00.000Z");
    ratings_machine.format_waiting(&service.policy, &after, &waiting);
    ck_assert_ptr_nonnull(strstr(wf_buffer_string(&waiting), "of March 1, 2026 waits"));
    ck_assert_ptr_nonnull(
        strstr(wf_buffer_string(&waiting), "by April 30, 2026, the request closes"));
    wf_buffer_fini(&waiting);
}
END_TEST

START_TEST(a_parked_request_without_a_form_gets_that_of_its_day)
{
    static struct ratings_event event = {.meta.message = WF_MESSAGE_RATING_REQUESTED};
    struct wf_error error = {0};
    Endorse__V1__RatingRequested request = ENDORSE__V1__RATING_REQUESTED__INIT;
    request.rater_id = "R-1";
    request.applicant_id = "P-1";
    request.association = "MassAIMH";
    event.meta.happened = instant("2027-01-01T12:00:00Z");
    ck_assert_int_eq(ratings_decode(&service, &request.base, &event, &error), 0);
    ck_assert_int_eq(event.form_version, 2);
}
END_TEST

START_TEST(every_reason_of_the_core_has_its_row)
{
    const struct wf_reason *rows = ratings_machine.reasons;
    ck_assert_uint_eq(ratings_machine.reason_count,
                      RATINGS_FORM_REASONS + (int)WF_FORM_PROBLEM_COUNT);
    ck_assert_str_eq(rows[RATINGS_LINK_NOT_VALID].code, "link-not-valid");
    ck_assert_str_eq(rows[RATINGS_LINK_NOT_VALID].text, "This link is no longer valid.");
    ck_assert_str_eq(rows[RATINGS_FORM_REASONS + WF_FORM_MISSING].code, "item-missing");
    ck_assert_str_eq(rows[RATINGS_FORM_REASONS + WF_FORM_RECOMMENDATION_UNKNOWN].code,
                     "recommendation-unknown");
}
END_TEST

START_TEST(every_message_for_this_machine_has_its_handler)
{
    for (int message = 1; message < WF_MESSAGE_COUNT; message++) {
        const struct wf_message_row *row = wf_message_row((enum wf_message)message);
        bool ours = row->to == WF_REFERENCE && message != WF_MESSAGE_RATING_VIEW &&
                    message != WF_MESSAGE_RATINGS_WANTED &&
                    message != WF_MESSAGE_RATING_LINK_WANTED; /* questions */
        bool handled = false;
        for (size_t i = 0; i < ratings_handler_count; i++)
            handled |= (int)ratings_handlers[i].message == message;
        ck_assert_msg(handled == ours, "%s", row->type);
    }
    for (size_t i = 0; i < ratings_handler_count; i++) {
        const struct wf_handler *handler = &ratings_handlers[i];
        bool by_token = !strcmp(wf_message_row(handler->message)->kind, "token");
        ck_assert_int_eq(by_token || handler->message == WF_MESSAGE_RATINGS_ERASED ||
                             handler->message == WF_MESSAGE_RATING_REQUESTED,
                         handler->seal != NULL);
        ck_assert_int_eq(by_token, handler->resolve != NULL);
    }
}
END_TEST

START_TEST(a_failed_reload_changes_nothing)
{
    struct wf_error error = {0};
    size_t forms = service.forms->count;
    ck_assert_int_eq(ratings_service_reload(&service, "/nonexistent", &error), -1);
    ck_assert_int_eq(error.code, WF_CONFIG);
    ck_assert_uint_eq(service.forms->count, forms);
    ck_assert_int_eq(ratings_service_reload(&service, FORMS, &error), 0);
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("service", .load = load, .before_all = setup, .after_all = teardown);
