/* links: wf_gateway wf_http */
/* Heartbeat rows as queues and metrics, and the kept mails. */
#include "check_main.h"
#include "mail_view.h"
#include "ops_metrics.h"
#include "wf_member.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NOW = 1000000000 };

static json_t *rows;
static struct wf_health health;

static void setup(void)
{
    static const char *const names[] = {"intake.0", "reference.0", "reference.1",
                                        "exam.0",   "exam.1",      "audit.0"};
    rows = json_array();
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        json_array_append_new(rows, json_pack("{s:s,s:s}", "name", names[i], "state", "silent"));
    health = (struct wf_health){0};
}

static void teardown(void)
{
    json_decref(rows);
}

/* True if one more instance has reported. */
static bool add(const char *field, const char *json)
{
    unsigned before = health.all.reported;
    wf_snapshot_take(rows, field, wf_bytes_of(json));
    wf_health_judge(&(struct wf_snapshot){.now = NOW, .rows = rows, .disk_free = -1}, &health);
    return health.all.reported > before;
}

START_TEST(instances_of_a_program_add_up)
{
    const struct wf_sums *own = &health.programs[WF_REFERENCE].own;
    ck_assert(add("endorse-reference.1",
                  "{\"at\":1000000000,\"ready\":3,\"in_flight\":1,\"oldest_ms\":90,"
                  "\"parked\":1,\"dead\":2,\"timers\":5,\"state\":\"running\"}"));
    ck_assert_int_eq(own->timers, 5);
    ck_assert(add("endorse-reference.0",
                  "{\"at\":999980000,\"ready\":4,\"oldest_ms\":20,\"next_due_ms\":5000,"
                  "\"business_ms\":2000}"));
    ck_assert(add("endorse-intake.0", "{\"at\":1000000000,\"ready\":10}"));
    ck_assert_int_eq(own->ready, 7);
    ck_assert_int_eq(health.all.ready, 17);
    ck_assert_int_eq(own->in_flight, 1);
    ck_assert_int_eq(own->oldest, 90);
    ck_assert_int_eq(own->dead, 2);
    ck_assert_int_eq(own->next_due, 999980000 + 3000); /* by the real clock */
    ck_assert(!wf_health_live_row(&health, WF_REFERENCE, 0));
    ck_assert(wf_health_live_row(&health, WF_REFERENCE, 1));
    ck_assert(!wf_health_is_running(&health, WF_REFERENCE));
    ck_assert(wf_health_is_running(&health, WF_INTAKE));
}
END_TEST

START_TEST(a_queue_adds_up_its_shares_and_old_hours_drop_out)
{
    const struct wf_queue_health *ratings = &health.queues[WF_QUEUE_RATINGS];
    ck_assert(add("intake.0",
                  "{\"at\":999999000,\"work\":{\"ratings\":{\"ready\":2,\"oldest_ms\":50}}}"));
    ck_assert(add("reference.0", "{\"work\":{\"ratings\":{\"hour\":255,\"hours\":[1,2,4]}}}"));
    ck_assert(add("reference.1", "{\"work\":{\"ratings\":{\"hour\":277,\"hours\":[8]}}}"));
    ck_assert_int_eq(ratings->ready, 2);
    ck_assert_int_eq(ratings->oldest, 1050);
    ck_assert_int_eq(ratings->done, 1 + 2 + 8);
}
END_TEST

START_TEST(durations_are_short_or_in_words)
{
    ck_assert_str_eq(wf_age(-5), "0 s");
    ck_assert_str_eq(wf_age(1193), "1 s");
    ck_assert_str_eq(wf_age(2 * WF_MINUTE - 1), "119 s");
    ck_assert_str_eq(wf_age(2 * WF_DAY), "2 d");
    ck_assert_str_eq(wf_age_words(WF_MINUTE - 1), "less than a minute");
    ck_assert_str_eq(wf_age_words(WF_MINUTE), "1 minute");
    ck_assert_str_eq(wf_age_words(WF_DAY - 1), "23 hours");
}
END_TEST

static void metrics_text(const struct ops_own *own, struct wf_buffer *text)
{
    ops_metrics(&health, own, "0.1.0", text);
    wf_buffer_append(text, "", 1);
}

START_TEST(conditions_are_shown_and_counted)
{
    struct wf_buffer text = {0};
    struct ops_own own = {0};
    ck_assert(
        add("endorse-audit.0",
            "{\"at\":1000000000,\"audit\":{\"state\":\"following\",\"error\":\"\",\"alarms\":2,"
            "\"first\":\"stream-shorter\",\"stream\":\"exam:12\",\"since\":999760000}}"));
    for (size_t i = 0; i < json_array_size(rows); i++)
        if (!wf_health_has_reported(json_array_get(rows, i)))
            ck_assert(add(wf_text_in(json_array_get(rows, i), "name"), "{\"at\":1000000000}"));
    json_t *model = ops_page_model(&health);
    const json_t *conditions = json_object_get(model, "conditions");
    const json_t *first = json_array_get(conditions, 0);
    ck_assert_uint_eq(json_array_size(conditions), 1);
    ck_assert_str_eq(
        json_string_value(json_object_get(first, "facts")),
        "2 alarms; the first: stream-shorter of exam:12, since January 12, 1970, 13:42 UTC "
        "(4 min)");
    ck_assert(json_is_false(json_object_get(model, "well")));
    json_decref(model);
    metrics_text(&own, &text);
    ck_assert(strstr((const char *)text.data, "endorse_audit_alarms{worker=\"audit.0\"} 2\n"));
    ck_assert(!strstr((const char *)text.data, "endorse_audit_alarms{worker=\"exam.0\"}"));
    ck_assert(strstr((const char *)text.data,
                     "endorse_condition{id=\"audit-alarm\",kind=\"trouble\"} 1\n"));
    ck_assert(
        strstr((const char *)text.data, "endorse_condition{id=\"disk-short\",kind=\"watch\"} 0\n"));
    wf_buffer_fini(&text);
}
END_TEST

/* exam and desk: a count of deadlines would tell one locked sheet from none. */
START_TEST(a_discreet_program_tells_no_deadlines)
{
    struct wf_buffer text = {0};
    struct ops_own own = {0};
    ck_assert(add("endorse-exam.0", "{\"at\":1000000000,\"metrics\":{\"dead_total\":1}}"));
    ck_assert(add("endorse-exam.1", "{\"at\":1000000000,\"timers\":4}"));
    ck_assert(add("endorse-intake.0", "{\"at\":1000000000,\"timers\":7}"));
    ck_assert_int_eq(health.programs[WF_EXAM].own.timers, -1);
    metrics_text(&own, &text);
    ck_assert_ptr_null(strstr((char *)text.data, "endorse_timers{program=\"exam\"}"));
    ck_assert_ptr_nonnull(strstr((char *)text.data, "endorse_timers{program=\"intake\"} 7\n"));
    ck_assert_ptr_nonnull(strstr((char *)text.data, "endorse_dead_total{worker=\"exam.0\"} 1\n"));
    wf_buffer_fini(&text);
}
END_TEST

static const char *const bad_rows[][2] = {{"intake.0", "not json"},
                                          {"intake.0", "[]"},
                                          {"intake", "{}"},
                                          {"intake.1", "{}"},
                                          {".0", "{}"},
                                          {"in\"take.0", "{}"},
                                          {"a-name-that-is-longer-than-any-program-has.0", "{}"}};

START_LOOP_TEST(what_is_no_row_is_left_out, 0, sizeof bad_rows / sizeof bad_rows[0])
{
    ck_assert(!add(bad_rows[_i][0], bad_rows[_i][1]));
    ck_assert_uint_eq(health.all.reported, 0);
}
END_TEST

START_TEST(rows_of_odd_types_do_no_harm)
{
    ck_assert(add("intake.0",
                  "{\"at\":\"x\",\"ready\":{},\"state\":7,\"metrics\":[],\"name\":\"other\"}"));
    ck_assert_int_eq(health.all.ready, 0);
    json_auto_t *model = ops_page_model(&health);
    ck_assert_str_eq(wf_text_in(json_array_get(json_object_get(model, "workers"), 0), "worker"),
                     "intake.0");
}
END_TEST

/* Every sample belongs to the HELP and TYPE just above it; counters end in _total. */
START_TEST(metrics_are_well_formed)
{
    struct wf_buffer text = {0};
    struct ops_own own = {.registry_entries = 12};
    char name[128] = "", type[32] = "";
    unsigned samples = 0;
    ck_assert(add("intake.0",
                  "{\"at\":1000000000,\"metrics\":{\"commits_total\":5,\"frames_in_total\":-1,"
                  "\"unknown_total\":3}}"));
    metrics_text(&own, &text);
    ck_assert_ptr_nonnull(
        strstr((char *)text.data, "endorse_commits_total{worker=\"intake.0\"} 5\n"));
    ck_assert_ptr_null(strstr((char *)text.data, "unknown_total"));
    ck_assert_ptr_null(strstr((char *)text.data, "=\"reference")); /* it has never reported */
    ck_assert_ptr_null(strstr((char *)text.data, "frames_in_total"));
    for (char *line = strtok((char *)text.data, "\n"); line; line = strtok(NULL, "\n")) {
        if (sscanf(line, "# TYPE %127s %31s", name, type) == 2 || strncmp(line, "# HELP ", 7) == 0)
            continue;
        ck_assert_msg(strncmp(line, name, strlen(name)) == 0, "%s after %s", line, name);
        bool total = strlen(name) > 6 && strcmp(name + strlen(name) - 6, "_total") == 0;
        ck_assert_msg(total == (strcmp(type, "counter") == 0), "%s is a %s", name, type);
        samples++;
    }
    ck_assert_uint_gt(samples, 20);
    wf_buffer_fini(&text);
}
END_TEST

/* ---- mails ---- */

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){.data = (const uint8_t *)text, .length = strlen(text)};
}

START_TEST(only_applications_and_standings_are_cases)
{
    static const char *const cases[][2] = {{"X-Endorse-Case: ratings/A~1", "application/A~1"},
                                           {"X-Endorse-Case: standing/One~P-1", "person/P-1"},
                                           {"X-Endorse-Case: standing/One~", ""},
                                           {"X-Endorse-Case: reader/P-1", ""},
                                           {"To: a\n\nX-Endorse-Case: application/A-1", ""}};
    struct mail mail = {0};
    struct mail_case found;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        mail_read(bytes_of(cases[i][0]), &mail, NULL);
        ck_assert(mail_case_of(&mail, &found) == (cases[i][1][0] != '\0'));
        ck_assert_str_eq(found.subject, cases[i][1]);
    }
}
END_TEST

START_TEST(encoded_words_are_decoded)
{
    struct mail mail = {0};
    mail_read(bytes_of("From: =?UTF-8?Q?=5A=6F?=\r\n =?UTF-8?Q?=C3=AB?=\r\n <a@example.org>\r\n"),
              &mail, NULL);
    ck_assert_str_eq(mail.from, "Zo\xc3\xab <a@example.org>");
}
END_TEST

START_TEST(a_quoted_printable_mail_is_read)
{
    struct mail mail = {0};
    struct wf_buffer body = {0};
    mail_read(bytes_of("To: a@example.org\r\nSubject: one\r\n two\r\nX-To: no\r\n"
                       "Content-Transfer-Encoding: quoted-printable\r\n\r\n"
                       "Zo=C3=AB: http://h/rate/abc=\r\ndef=3Dx, =zz=\r\n"),
              &mail, &body);
    wf_buffer_append(&body, "", 1);
    ck_assert_str_eq(mail.to, "a@example.org");
    ck_assert_str_eq(mail.subject, "one two");
    ck_assert_str_eq((char *)body.data, "Zo\xc3\xab: http://h/rate/abcdef=x, =zz");
    wf_buffer_fini(&body);
}
END_TEST

START_TEST(any_bytes_are_a_mail)
{
    static const char *const texts[] = {"",
                                        "\r\n",
                                        ":",
                                        " folded first\r\n\r\n\xff\xfe",
                                        "Subject: \xff\r\n\r\n=",
                                        "Content-Transfer-Encoding: "
                                        "base64\r\n\r\n!!!"};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct mail mail = {0};
        struct wf_buffer body = {0};
        mail_read(bytes_of(texts[i]), &mail, &body);
        json_t *model = mail_model(&mail, wf_buffer_bytes(&body));
        ck_assert(json_is_object(model));
        json_decref(model);
        wf_buffer_fini(&body);
    }
}
END_TEST

START_TEST(links_end_where_the_address_ends)
{
    struct mail mail = {0};
    json_t *model = mail_model(&mail, bytes_of("a http://h/x. (https://h/y) http:/no"));
    json_t *parts = json_object_get(model, "parts");
    ck_assert_uint_eq(json_array_size(parts), 5);
    ck_assert_str_eq(json_string_value(json_object_get(json_array_get(parts, 1), "link")),
                     "http://h/x");
    ck_assert_str_eq(json_string_value(json_object_get(json_array_get(parts, 3), "link")),
                     "https://h/y");
    json_decref(model);
}
END_TEST

START_TEST(only_plain_names_are_mail_files)
{
    ck_assert(mail_file_is_valid("1795.M1P2_3.host,S=12:2,S"));
    ck_assert(!mail_file_is_valid(""));
    ck_assert(!mail_file_is_valid(".."));
    ck_assert(!mail_file_is_valid(".hidden"));
    ck_assert(!mail_file_is_valid("a/b"));
    ck_assert(!mail_file_is_valid("a\nb"));
}
END_TEST

TEST_MAIN("ops", .before_each = setup, .after_each = teardown);
