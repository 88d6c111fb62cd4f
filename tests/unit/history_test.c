/* links: wf_health */
/* Samples of health become incidents and series.  See proto/SPEC-operations.md, "History". */
#include "check_main.h"
#include "wf_history.h"
#include "wf_member.h"

#include <glib.h>

static json_t *history;
static struct wf_health health;

static void setup(void)
{
    history = json_object();
}

static void teardown(void)
{
    json_decref(history);
}

/* A sample in which the one row has these members, written with single quotes. */
static enum wf_history_news note(wf_time seconds, const char *members)
{
    g_autofree char *text = g_strdup_printf("[{'name':'staff.0','at':%lld000%s%s}]",
                                            (long long)seconds, *members ? "," : "", members);
    json_auto_t *rows = json_loads(g_strdelimit(text, "'", '"'), 0, NULL);
    ck_assert(rows);
    wf_health_judge(
        &(struct wf_snapshot){.now = seconds * WF_SECOND, .rows = rows, .disk_free = -1}, &health);
    return wf_history_note(history, &health);
}

static size_t count(void)
{
    return json_array_size(json_object_get(history, "incidents"));
}

static void expect_only(const char *kind, wf_time from, wf_time until)
{
    const json_t *incident = json_array_get(json_object_get(history, "incidents"), 0);
    ck_assert_uint_eq(count(), 1);
    ck_assert_str_eq(wf_text_in(incident, "kind"), kind);
    ck_assert_int_eq(wf_number_in(incident, "from"), from * WF_SECOND);
    ck_assert_int_eq(wf_number_in(incident, "until"), until * WF_SECOND);
}

START_TEST(only_the_start_and_end_are_news_and_are_kept_30_days)
{
    for (wf_time at = 100; at < 400; at += 10)
        ck_assert_int_eq(note(at, "'failing':['shop']"),
                         at == 100 ? WF_NEWS_INCIDENT : WF_NEWS_NONE);
    ck_assert_int_eq(note(400, ""), WF_NEWS_INCIDENT);
    ck_assert_int_eq(note(400 + 30 * 86400, ""), WF_NEWS_NONE);
    expect_only(WF_INCIDENT_WEBHOOK, 100, 400);
    note(410 + 30 * 86400, "");
    ck_assert_uint_eq(count(), 0);
}
END_TEST

START_TEST(a_crash_replaces_the_silence_and_is_watched_for_a_day)
{
    static const char back[] = "'stops':[{'from':100000,'until':195000,'crashes':1}]";
    for (wf_time at = 100; at < 200; at += 10)
        note(at, "'at':100000");
    expect_only("program-silent", 100, 0);
    note(200, back);
    ck_assert(health.findings[WF_CONDITION_PROGRAM_CRASHED].applies);
    note(200 + 86400, back);
    ck_assert(!health.findings[WF_CONDITION_PROGRAM_CRASHED].applies);
    expect_only(WF_INCIDENT_CRASH, 100, 195);
}
END_TEST

START_TEST(nothing_of_the_exam_or_a_person_is_recorded)
{
    for (enum wf_condition each = 0; each < WF_CONDITION_COUNT; each++) {
        const char *id = wf_condition_row(each)->id;
        g_autofree char *row = g_strdup_printf("'dead':1,'conditions':[{'id':'%s'}]", id);
        if (g_regex_match_simple("paper|desk|exam|doubts|^mail-|bounces|record-lost", id, 0, 0))
            note(100, row);
        ck_assert_msg(!count(), "%s", id);
    }
    note(110, "'dead':1,'open_dead':true,'conditions':[{'id':'contact-damaged','detail':'P-1'}]");
    g_autofree char *stored = json_dumps(history, 0);
    ck_assert(count() == 2 && !strstr(stored, "P-1"));
}
END_TEST

START_TEST(an_outage_is_a_gap_and_the_quiet_before_it_is_not)
{
    note(60, "'work':{'email':{'ready':4,'total':7,'hours':[7]}}");
    note(600, "'stops':[{'from':300000,'until':599000}]");
    for (int minute = 1; minute <= 10; minute++) {
        struct wf_history_point point =
            wf_history_at(history, wf_history_spans, minute, WF_QUEUE_EMAIL);
        ck_assert(point.is_known == (minute <= 5 || minute == 10));
        ck_assert(point.waiting == (minute <= 5 ? 4 : 0) && point.done == (minute == 1 ? 7 : 0));
    }
}
END_TEST

START_TEST(a_webhook_that_is_given_up_still_fails)
{
    note(100, "'failing':['shop']");
    note(110, "'conditions':[{'id':'webhook-dead','detail':'shop from outcome 7 on'}]");
    expect_only(WF_INCIDENT_WEBHOOK, 100, 0);
}
END_TEST

START_TEST(emails_that_fail_without_a_condition_are_an_incident)
{
    note(100, "'work':{'email':{'retry':1,'oldest_ms':30000}}");
    note(110, "");
    expect_only(WF_INCIDENT_EMAIL, 70, 110);
}
END_TEST

START_TEST(the_history_is_bounded)
{
    for (wf_time i = 1; i < 2 * WF_INCIDENTS_MAX + 20; i++)
        note(60 * i, i % 2 ? "'failing':['shop']" : "");
    ck_assert_uint_eq(count(), WF_INCIDENTS_MAX);
    ck_assert_uint_eq(json_object_size(json_object_get(history, "hour")), 60);
}
END_TEST

TEST_MAIN("history", .before_each = setup, .after_each = teardown);
