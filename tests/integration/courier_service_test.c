/* links: courier_kit jansson */
/* The courier's service over real parts: Redis with the shipped functions, the real bus, a real SMTP
 * server and a real HTTP receiver; programs that ask are played by the test.  Only the wall clock is
 * pushed forward, so that a day's retries fit into a second. */
#include "check_main.h"
#include "courier_bench.h"
#include "undelivered_list.h"
#include "wf_arena.h"
#include "wf_worker_state.h"

#include "endorse/v1/envelope.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct courier_bench bench;

static void start(void)
{
    courier_bench_start(&bench);
}
static void stop(void)
{
    courier_bench_stop(&bench);
}

/* ---- mail ---- */

/* Asks for a mail to a person with that address and waits for the report. */
static const Endorse__V1__MailReported *report_of(const char *effect, const char *address)
{
    courier_bench_person(&bench, effect, "Avery \xc3\x89xample", address);
    courier_bench_ask(&bench, effect, 1);
    return courier_bench_report(&bench, effect);
}

START_TEST(spec_2_a_mail_arrives_and_is_reported)
{
    courier_bench_person(&bench, "about-1", "Quinn Example", "quinn@mail.example");
    const Endorse__V1__MailReported *report = report_of("e-ok", "ok@mail.example");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_SENT);
    ck_assert_str_eq(report->detail, "250 2.0.0");
    ck_assert_uint_eq(report->link_request, 2);
    ck_assert_uint_eq(report->link_generation, 3);
    ck_assert_str_eq(report->template_name, "rating-request");

    json_t *list = courier_bench_lines(&bench, "accepted.jsonl");
    ck_assert_uint_eq(json_array_size(list), 1);
    const char *mail = courier_bench_text(list, 0, "data");
    ck_assert_str_eq(courier_bench_text(list, 0, "from"), "e-ok@bounces.example");
    ck_assert_ptr_nonnull(strstr(mail, "\r\nMessage-ID: <e-ok@endorse.test>\r\n"));
    ck_assert_ptr_nonnull(strstr(mail, "\r\nAuto-Submitted: auto-generated\r\n"));
    ck_assert_ptr_nonnull(strstr(mail, "Dear Avery =C3=89xample,\r\n"));
    ck_assert_ptr_nonnull(strstr(mail, "Quinn Example"));
    ck_assert_ptr_nonnull(strstr(mail, "a value"));
    courier_bench_check_link(&bench, mail, "MA-1", 2, 3);
    json_decref(list);
}
END_TEST

START_TEST(spec_2_3_a_bounce_is_reported_at_once)
{
    const Endorse__V1__MailReported *report = report_of("e-gone", "gone@mail.example");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_BOUNCED);
    ck_assert_str_eq(report->detail, "550 5.1.1");
}
END_TEST

START_TEST(spec_2_3_a_soft_failure_is_tried_again_a_minute_later)
{
    courier_bench_person(&bench, "e-later", "Avery", "later@mail.example");
    courier_bench_ask(&bench, "e-later", 1);
    courier_bench_until_shown(&bench, "effect", "e-later", "\"state\":\"waiting\"");
    courier_bench_advance(&bench, 90 * WF_SECOND);
    const Endorse__V1__MailReported *report = courier_bench_report(&bench, "e-later");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_SENT);
}
END_TEST

START_TEST(spec_2_4_a_connection_lost_after_the_message_is_resent_and_counted)
{
    courier_bench_person(&bench, "e-once", "Avery", "once@mail.example");
    courier_bench_ask(&bench, "e-once", 1);
    courier_bench_until_shown(&bench, "effect", "e-once", "\"possiblyTwice\":1");
    courier_bench_advance(&bench, 90 * WF_SECOND);
    const Endorse__V1__MailReported *report = courier_bench_report(&bench, "e-once");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_SENT);
    ck_assert_str_eq(report->detail, "possibly sent twice");
    json_t *list = courier_bench_lines(&bench, "accepted.jsonl");
    ck_assert_uint_eq(json_array_size(list), 2);
    ck_assert_str_eq(courier_bench_text(list, 0, "data"), courier_bench_text(list, 1, "data"));
    json_decref(list);
}
END_TEST

START_TEST(spec_2_4_a_crash_while_sending_is_repaired_by_the_deadline)
{
    courier_bench_person(&bench, "e-slow", "Avery", "slowonce@mail.example");
    courier_bench_ask(&bench, "e-slow", 1);
    courier_bench_until_lines(&bench, "recipients.jsonl", 1);
    courier_bench_crash(&bench);
    courier_bench_advance(&bench, 3 * WF_MINUTE);
    courier_bench_until_shown(&bench, "effect", "e-slow", "\"state\":\"waiting\"");
    courier_bench_advance(&bench, 3 * WF_MINUTE);
    const Endorse__V1__MailReported *report = courier_bench_report(&bench, "e-slow");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_SENT);
    ck_assert_str_eq(report->detail, "possibly sent twice");
}
END_TEST

START_TEST(spec_4_webhooks_go_on_while_the_relay_is_silent_after_the_final_dot)
{
    courier_bench_endpoint(&bench, "MA", "/ok");
    courier_bench_person(&bench, "e-silent", "Avery", "silent@mail.example");
    courier_bench_ask(&bench, "e-silent", 1);
    courier_bench_until_lines(&bench, "accepted.jsonl", 1);
    courier_bench_push(&bench, "MA", 1);
    courier_bench_until_delivered(&bench, 1);
    courier_bench_person(&bench, "e-other", "Avery", "ok@mail.example");
    courier_bench_ask(&bench, "e-other", 1);
    courier_bench_until_shown(&bench, "effect", "e-other", "\"state\":\"sent\"");
}
END_TEST

START_TEST(spec_4_what_is_under_way_is_not_overdue)
{
    courier_bench_person(&bench, "e-long", "Avery", "silent@mail.example");
    courier_bench_ask(&bench, "e-long", 1);
    courier_bench_until_lines(&bench, "accepted.jsonl", 1);
    for (unsigned i = 0; i < 5; i++) { /* 250 s: twice the deadline */
        courier_bench_advance(&bench, 50 * WF_SECOND);
        courier_bench_advance_monotonic(&bench, 50 * WF_SECOND);
        courier_bench_until_settled(&bench, "nobody"); /* some turns */
    }
    courier_bench_until_shown(&bench, "effect", "e-long", "\"state\":\"sending\"");
    courier_bench_until_shown(&bench, "effect", "e-long", "\"possiblyTwice\":0");
    courier_bench_crash(&bench);
    courier_bench_advance(&bench, 3 * WF_MINUTE);
    courier_bench_until_shown(&bench, "effect", "e-long", "\"possiblyTwice\":1");
}
END_TEST

START_TEST(spec_2_5_nobody_told_an_address)
{
    courier_bench_ask(&bench, "e-nobody", 1);
    const Endorse__V1__MailReported *report = courier_bench_report(&bench, "e-nobody");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_NO_ADDRESS);
}
END_TEST

START_TEST(spec_2_1_a_repeated_message_is_one_mail)
{
    const Endorse__V1__MailReported *report = report_of("e-twice", "ok@mail.example");
    ck_assert_int_eq(report->state, ENDORSE__V1__MAIL_STATE__MAIL_SENT);
    uint64_t again = courier_bench_ask(&bench, "e-twice", 1);
    courier_bench_until_status(&bench, again);
    ck_assert_int_eq(lane_peer_status(bench.reference, again, NULL),
                     ENDORSE__V1__ACK_STATUS__ACK_STATUS_DUPLICATE);
    json_t *list = courier_bench_lines(&bench, "accepted.jsonl");
    ck_assert_uint_eq(json_array_size(list), 1);
    json_decref(list);
}
END_TEST

START_TEST(spec_2_7_an_ended_mail_is_removed_after_its_retention)
{
    (void)report_of("e-old", "ok@mail.example");
    courier_bench_advance(&bench, 31 * WF_DAY);
    courier_bench_until_gone(&bench, "effect", "e-old");
}
END_TEST

START_TEST(spec_6_no_name_and_no_address_is_written_in_clear)
{
    (void)report_of("e-secret", "ok.distinctive@mail.example");
    (void)report_of("e-secret-gone", "gone.distinctive@mail.example");
    ck_assert(!courier_bench_store_holds(&bench, "distinctive"));
    ck_assert(!courier_bench_store_holds(&bench, "xample\r"));
    ck_assert(courier_bench_store_holds(&bench, "e-secret"));
}
END_TEST

static void relay_refuses_us(bool refuses)
{
    char path[200];
    (void)snprintf(path, sizeof path, "%s/refuse", bench.redis.folder);
    FILE *file = fopen(path, "w");
    ck_assert(file && fputs("550 5.7.1 Relaying denied", file) >= 0 && fclose(file) == 0);
    ck_assert(refuses || remove(path) == 0);
}

static void ask_until(const char *effect, const char *shown)
{
    courier_bench_person(&bench, effect, "Avery", "ok@mail.example");
    courier_bench_ask(&bench, effect, 1);
    courier_bench_until_shown(&bench, "effect", effect, shown);
}

static void submit(enum wf_message message, const char *effect, const ProtobufCMessage *payload)
{
    struct wf_buffer packed = {0};
    wf_pack(payload, &packed);
    struct wf_act act = {.message = message,
                         .to = wf_address_make(WF_COURIER, "effect", effect),
                         .actor = "",
                         .key = "",
                         .message_id = "test",
                         .payload = wf_buffer_bytes(&packed)};
    ck_assert(wf_worker_submit(bench.worker, &act));
    wf_buffer_fini(&packed);
}

/* The outage ends with a probe (0), or with a new letter that gets through (1). */
START_LOOP_TEST(spec_2_10_withdrawn_letters_do_not_hold_up_those_behind_them, 0, 2)
{
    static const Endorse__V1__MailWithdrawn withdrawn = ENDORSE__V1__MAIL_WITHDRAWN__INIT;
    char id[32];
    relay_refuses_us(true);
    for (int i = 0; i < (_i ? 66 : 2); i++) {
        (void)snprintf(id, sizeof id, "e-unwanted-%d", i);
        ask_until(id, "refused-us");
        submit(WF_MESSAGE_MAIL_TAKEN_BACK, id, &withdrawn.base);
    }
    ask_until("e-wanted", "refused-us");
    relay_refuses_us(false);
    if (_i)
        ask_until("e-new", "\"state\":\"sent\"");
    else
        courier_bench_advance(&bench, 6 * WF_MINUTE);
    courier_bench_until_shown(&bench, "effect", "e-wanted", "\"state\":\"sent\"");
}
END_TEST

static int64_t failed_in_status(void)
{
    struct wf_error error = {0};
    for (int turn = 0; turn < 2; turn++) {
        courier_bench_advance_monotonic(&bench, WF_SECOND);
        ck_assert_msg(!wf_worker_turn(bench.worker, 0, &error), "%s", error.text);
    }
    return bench.worker->conditions[WF_CONDITION_MAILS_MISADDRESSED].count;
}

START_TEST(spec_2_12_the_status_counts_what_is_listed)
{
    bench.worker->next_watch = WF_NEVER; /* the periodic count must not be needed */
    (void)report_of("e-counted", "gone@mail.example");
    ck_assert_int_eq(failed_in_status(), 1);
    courier_bench_advance(&bench, 31 * WF_DAY);
    courier_bench_until_gone(&bench, "effect", "e-counted");
    (void)report_of("e-next", "ok@mail.example"); /* by now, the removal is settled */
    ck_assert_int_eq(failed_in_status(), 0);
}
END_TEST

START_TEST(spec_2_11_lost_days_are_reported_once)
{
    Endorse__V1__MailReturned returned = ENDORSE__V1__MAIL_RETURNED__INIT;
    uint32_t days = 0;
    relay_refuses_us(true);
    ask_until("e-late", "refused-us");
    relay_refuses_us(false);
    courier_bench_advance(&bench, 10 * WF_DAY);
    courier_bench_until_reports(&bench, 2); /* late, sent */
    submit(WF_MESSAGE_MAIL_RETURNED, "e-late", &returned.base);
    courier_bench_until_reports(&bench, 3);
    for (unsigned i = 0; i < 3; i++) {
        struct wf_bytes packed =
            lane_peer_taken(bench.reference, WF_MESSAGE_MAIL_REPORTED_RATINGS, i);
        Endorse__V1__MailReported *report =
            endorse__v1__mail_reported__unpack(NULL, packed.length, packed.data);
        days += report->days_late;
        endorse__v1__mail_reported__free_unpacked(report, NULL);
    }
    ck_assert_uint_eq(days, 10);
}
END_TEST

/* Returns the length of the answer. */
static size_t ask_question(enum wf_message message, const ProtobufCMessage *payload)
{
    struct wf_buffer reply = {0};
    const struct wf_question *question = effect_questions;
    while (question->message != message)
        question++;
    ck_assert_int_eq(question->answer(NULL, bench.worker, payload, "", NULL, &reply, NULL), 0);
    size_t length = reply.length;
    wf_buffer_fini(&reply);
    return length;
}

START_TEST(spec_2_12_letters_of_the_exam_desk_are_not_listed_and_are_retried_together)
{
    static char readers[][4] = {"r-1", "r-2"};
    Endorse__V1__MailArgument day = ENDORSE__V1__MAIL_ARGUMENT__INIT, *arguments[] = {&day};
    Endorse__V1__MailRequested request = ENDORSE__V1__MAIL_REQUESTED__INIT;
    Endorse__V1__MailList list = ENDORSE__V1__MAIL_LIST__INIT;
    Endorse__V1__DeskMails desk = ENDORSE__V1__DESK_MAILS__INIT;
    day.name = "until_on";
    request.template_name = "exam-reader-link";
    request.association = "MassAIMH";
    request.arguments = arguments;
    request.n_arguments = 1;
    for (size_t i = 0; i < 2; i++) {
        request.to_person_id = request.link_application = readers[i];
        submit(WF_MESSAGE_MAIL_REQUESTED, readers[i], &request.base);
        courier_bench_until_shown(&bench, "effect", readers[i], "no-address");
        list.partition = wf_partition(readers[i]);
        ck_assert_uint_eq(ask_question(WF_MESSAGE_MAIL_LIST, &list.base), 0);
        courier_bench_person(&bench, readers[i], "Avery", "ok@mail.example");
    }
    desk.retry = true;
    ck_assert_uint_gt(ask_question(WF_MESSAGE_MAIL_DESK, &desk.base), 0);
    courier_bench_until_lines(&bench, "accepted.jsonl", 2);
}
END_TEST

START_TEST(a_hundred_mails_leave_in_one_go)
{
    char id[32];
    for (unsigned i = 0; i < 100; i++) {
        (void)snprintf(id, sizeof id, "e-many-%u", i);
        courier_bench_person(&bench, id, "Avery", "ok@mail.example");
        courier_bench_ask(&bench, id, 1);
    }
    courier_bench_until_reports(&bench, 100);
    json_t *list = courier_bench_lines(&bench, "accepted.jsonl");
    ck_assert_uint_eq(json_array_size(list), 100);
    json_decref(list);
}
END_TEST

/* ---- webhooks ---- */

START_TEST(spec_3_webhooks_arrive_in_order_signed_and_are_reported)
{
    courier_bench_endpoint(&bench, "MA", "/ok");
    for (unsigned i = 1; i <= 5; i++)
        courier_bench_push(&bench, "MA", i);
    courier_bench_until_delivered(&bench, 5);
    json_t *list = courier_bench_lines(&bench, "received.jsonl");
    ck_assert_uint_eq(json_array_size(list), 5);
    for (unsigned i = 0; i < 5; i++)
        courier_bench_check_signature(&bench, json_array_get(list, i), "MA", 0, i + 1);
    json_decref(list);
}
END_TEST

START_TEST(spec_3_1_a_dead_endpoint_delays_only_itself)
{
    uint64_t last = 0;
    courier_bench_endpoint(&bench, "SC", "/status/503");
    courier_bench_endpoint(&bench, "MA", "/ok");
    for (unsigned i = 1; i <= 20; i++)
        last = courier_bench_push(&bench, "SC", i);
    courier_bench_until_status(&bench, last); /* however many: none waits at its sender */
    ck_assert_int_eq(lane_peer_status(bench.intake, last, NULL),
                     ENDORSE__V1__ACK_STATUS__ACK_STATUS_APPLIED);
    courier_bench_push(&bench, "MA", 1);
    courier_bench_until_delivered(&bench, 1);
}
END_TEST

static unsigned count_path(const char *path)
{
    unsigned count = 0;
    json_t *list = courier_bench_lines(&bench, "received.jsonl");
    for (size_t i = 0; i < json_array_size(list); i++)
        count += strcmp(courier_bench_text(list, i, "path"), path) == 0;
    json_decref(list);
    return count;
}

/* The message that says so is still on its way: intake's index counts. */
START_TEST(spec_3_2_a_corrected_address_counts_from_the_next_attempt_on)
{
    courier_bench_endpoint(&bench, "MA", "/status/503");
    courier_bench_push(&bench, "MA", 1);
    courier_bench_until_shown(&bench, "endpoint", "MA", "\"failures\":1");
    courier_bench_card(&bench, "MA", "/ok", 0, 0);
    courier_bench_advance(&bench, 10 * WF_SECOND);
    courier_bench_until_delivered(&bench, 1);
    ck_assert_uint_eq(count_path("/status/503"), 1);
    ck_assert_uint_eq(count_path("/ok"), 1);
}
END_TEST

START_TEST(spec_3_2_a_revoked_portal_gets_nothing_more)
{
    courier_bench_switch(&bench, 503);
    courier_bench_endpoint(&bench, "MA", "/switch");
    courier_bench_push(&bench, "MA", 1);
    courier_bench_until_shown(&bench, "endpoint", "MA", "\"failures\":1");
    courier_bench_switch(&bench, 200);
    courier_bench_card(&bench, "MA", NULL, 0, 0);
    courier_bench_advance(&bench, 10 * WF_SECOND);
    courier_bench_until_shown(&bench, "endpoint", "MA", "\"trouble\":\"no webhook wanted\"");
    ck_assert_uint_eq(count_path("/switch"), 1);
}
END_TEST

/* Only a receiver that refuses the signature of a secret that we cannot open is not to blame. */
START_LOOP_TEST(spec_3_4_a_secret_that_does_not_open_is_our_own_trouble, 0, 3)
{
    const char *path = _i == 1 ? "/status/503" : "/status/401";
    courier_bench_endpoint(&bench, "MA", path);
    if (_i < 2)
        courier_bench_damaged_secret(&bench, "MA", path);
    courier_bench_push(&bench, "MA", 1);
    courier_bench_until_shown(&bench, "endpoint", "MA",
                              _i ? "\"failures\":1" : "\"trouble\":\"secret not readable\"");
}
END_TEST

START_TEST(spec_3_2_two_secrets_sign_while_both_are_good)
{
    wf_time now = bench.clock.clock.wall(&bench.clock.clock);
    courier_bench_endpoint(&bench, "MA", "/ok");
    courier_bench_card(&bench, "MA", "/ok", 2, now + WF_DAY);
    courier_bench_push(&bench, "MA", 1);
    courier_bench_until_delivered(&bench, 1);
    courier_bench_advance(&bench, 2 * WF_DAY);
    courier_bench_push(&bench, "MA", 2);
    courier_bench_until_delivered(&bench, 2);
    json_t *list = courier_bench_lines(&bench, "received.jsonl");
    courier_bench_check_signature(&bench, json_array_get(list, 0), "MA", 2, 1);
    courier_bench_check_signature(&bench, json_array_get(list, 0), "MA", 1, 1);
    courier_bench_check_signature(&bench, json_array_get(list, 1), "MA", 2, 2);
    json_t *headers = json_object_get(json_array_get(list, 1), "headers");
    ck_assert_ptr_null(
        strchr(json_string_value(json_object_get(headers, "webhook-signature")), ' '));
    json_decref(list);
}
END_TEST

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

/* Its endpoint as release 0.1 stored it, with two outcomes in the queue and one in hand when it stopped. */
START_TEST(what_release_0_1_had_queued_is_delivered)
{
    char head[400];
    struct wf_error error = {0};
    wf_time now = bench.clock.clock.wall(&bench.clock.clock);
    (void)snprintf(head, sizeof head,
                   "{\"attempt\":5,\"delivered\":1,\"detail\":\"503\",\"dueMs\":%lld,"
                   "\"failingSinceMs\":0,\"failures\":0,\"state\":\"sending\",\"unreported\":0,"
                   "\"url\":\"http://127.0.0.1:%u/ok\"}",
                   (long long)now + 60000, bench.http.port);
    struct wf_field puts[] = {{bytes_of("h"), bytes_of(head)},
                              {bytes_of("i00000000000000000007"), bytes_of("outcome-7\n{}")},
                              {bytes_of("i00000000000000000008"), bytes_of("outcome-8\n{}")}};
    struct wf_commit commit = {.kind = "endpoint",
                               .id = "MA",
                               .version_after = 1,
                               .puts = puts,
                               .put_count = 3,
                               .timer = WF_TIMER_SET,
                               .due = now + 60000};
    for (unsigned i = 1; i <= 8; i++)
        courier_bench_log(&bench, "MA", i);
    ck_assert_msg(wf_store_commit(bench.observer, &commit, 1, &error) == 0, "%s", error.text);
    ck_assert_int_eq(commit.result, WF_COMMIT_OK);
    wf_buffer_fini(&commit.prior);
    courier_bench_crash(&bench);
    courier_bench_advance(&bench, 61 * WF_SECOND);
    courier_bench_until_delivered(&bench, 8);
    json_t *list = courier_bench_lines(&bench, "received.jsonl");
    ck_assert_uint_eq(json_array_size(list), 2);
    courier_bench_check_signature(&bench, json_array_get(list, 0), "MA", 0, 7);
    courier_bench_check_signature(&bench, json_array_get(list, 1), "MA", 0, 8);
    json_decref(list);
}
END_TEST

START_TEST(spec_3_3_an_endpoint_that_is_gone_is_switched_off_and_reported)
{
    courier_bench_endpoint(&bench, "MA", "/gone");
    courier_bench_push(&bench, "MA", 1);
    const Endorse__V1__WebhookReported *report = courier_bench_webhook_report(&bench, 0);
    ck_assert(report->disabled);
    ck_assert_uint_eq(report->sequence, 0);
    ck_assert_str_eq(report->detail, "410");
}
END_TEST

START_TEST(spec_3_3_what_failed_is_delivered_when_the_receiver_is_back)
{
    courier_bench_switch(&bench, 503);
    courier_bench_endpoint(&bench, "MA", "/switch");
    courier_bench_push(&bench, "MA", 1);
    courier_bench_push(&bench, "MA", 2);
    courier_bench_until_shown(&bench, "endpoint", "MA", "\"failures\":1");
    courier_bench_switch(&bench, 200);
    courier_bench_advance(&bench, 10 * WF_SECOND);
    courier_bench_until_delivered(&bench, 2);
    json_t *list = courier_bench_lines(&bench, "received.jsonl");
    ck_assert_uint_eq(json_array_size(list), 3);
    courier_bench_check_signature(&bench, json_array_get(list, 1), "MA", 0, 1);
    courier_bench_check_signature(&bench, json_array_get(list, 2), "MA", 0, 2);
    json_decref(list);
}
END_TEST

START_TEST(spec_3_3_three_days_of_failures_switch_off)
{
    courier_bench_endpoint(&bench, "MA", "/status/500");
    courier_bench_push(&bench, "MA", 1);
    /* It reports the third failure, the first hour of failures, and the end. */
    for (unsigned i = 1; lane_peer_count(bench.intake, WF_MESSAGE_WEBHOOK_REPORTED) < 3; i++) {
        char shown[32];
        ck_assert_uint_lt(i, 50);
        (void)snprintf(shown, sizeof shown, "\"attempt\":%u,", i);
        courier_bench_until_shown(&bench, "endpoint", "MA", shown);
        courier_bench_until_settled(&bench, "MA");
        courier_bench_advance(&bench, 150 * WF_MINUTE); /* the longest wait, with its jitter */
    }
    ck_assert(courier_bench_webhook_report(&bench, 0)->failing);
    ck_assert(courier_bench_webhook_report(&bench, 1)->failing);
    ck_assert(courier_bench_webhook_report(&bench, 2)->disabled);
}
END_TEST

TEST_MAIN("service", .before_each = start, .after_each = stop, .timeout = 300);
