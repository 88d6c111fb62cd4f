/* links: wf_history */
/* Samples of health become incidents and series. */
#include "check_main.h"
#include "wf_history.h"
#include "wf_member.h"

#include <glib.h>

static json_t *history;
static struct wf_snapshot seen; /* what the samples observe besides the row */
static struct wf_health health;

static void setup(void)
{
    history = json_object();
    seen = (struct wf_snapshot){.hangs = json_object(), .disk_free = -1};
}

static void teardown(void)
{
    json_decref(history);
    json_decref(seen.hangs);
}

/* Of JSON that is written with single quotes. */
static json_t *parsed(const char *quoted)
{
    g_autofree char *text = g_strdup(quoted);
    json_t *value = json_loads(g_strdelimit(text, "'", '"'), 0, NULL);
    ck_assert(value);
    return value;
}

static enum wf_history_news note_rows(wf_time seconds, const char *text)
{
    json_auto_t *rows = parsed(text);
    seen.now = seconds * WF_SECOND;
    seen.rows = rows;
    seen.is_store_silent = !json_array_size(rows);
    wf_health_judge(&seen, &health);
    return wf_history_note(history, &health);
}

/* A sample in which the one row has these members, written with single quotes. */
static enum wf_history_news note(wf_time seconds, const char *members)
{
    g_autofree char *text = g_strdup_printf("[{'name':'staff.0','at':%lld000%s%s}]",
                                            (long long)seconds, *members ? "," : "", members);
    return note_rows(seconds, text);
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

static int64_t times_of(const char *name)
{
    return wf_number_in(
        json_object_get(json_array_get(json_object_get(history, "incidents"), 0), "who"), name);
}

START_TEST(crashes_of_redis_replace_its_outage_and_are_watched_for_a_day)
{
    json_auto_t *crashes = parsed("[112000,200000]");
    const struct wf_finding *crashed = &health.findings[WF_CONDITION_PROGRAM_CRASHED];
    note(100, "");
    for (wf_time at = 110; at < 300; at += 10) {
        seen.store_crashes = at > 200 ? crashes : NULL;
        note_rows(at, "[]");
    }
    expect_only("store-away", 110, 0);
    note(300, "'at':100000"); /* the row is from before the outage */
    ck_assert_int_eq(note(310, ""), WF_NEWS_NONE);
    expect_only(WF_INCIDENT_CRASH, 110, 300);
    ck_assert_int_eq(times_of("redis"), 2);
    ck_assert_str_eq(crashed->detail, "redis 2 times");
    note(200 + 86400, "");
    ck_assert(!crashed->applies);
}
END_TEST

START_TEST(redis_and_a_program_that_crash_together_are_one_incident)
{
    json_auto_t *crashes = parsed("[102000]");
    seen.store_crashes = crashes;
    note(110, "'stops':[{'from':95000,'until':104000,'crashes':1}]");
    expect_only(WF_INCIDENT_CRASH, 95, 104);
    ck_assert(times_of("redis") == 1 && times_of("staff.0") == 1);
}
END_TEST

START_TEST(a_hang_is_one_incident)
{
    json_auto_t *supervisor = parsed("{'conditions':[{'id':'program-hung','detail':'staff.0'}]}");
    seen.supervisor = supervisor;
    for (wf_time at = 100; at < 170; at += 10)
        note(at, "'at':100000");
    expect_only("program-silent", 100, 0);
    seen.supervisor = NULL;
    wf_put_number(seen.hangs, "staff.0", 160000);
    note(170, "'stops':[{'from':100000,'until':162000,'crashes':1}]");
    expect_only(WF_INCIDENT_HANG, 100, 162);
}
END_TEST

START_TEST(a_restore_is_entered_once_and_includes_its_stops)
{
    json_auto_t *losses = parsed("[{'kind':'restore','from':50000,'until':90000}]");
    ck_assert(wf_history_note_losses(history, losses, 100000));
    note(100, "'stops':[{'from':89000,'until':99000}]");
    ck_assert(!wf_history_note_losses(history, losses, 110000));
    expect_only(WF_INCIDENT_RESTORE, 50, 90);
    note(31 * 86400, "");
    ck_assert(!wf_history_note_losses(history, losses, 31 * WF_DAY) && !count());
}
END_TEST

START_TEST(discards_in_a_row_are_one_incident)
{
    note(100, "'losses':[{'kind':'discard','from':99000,'until':99000,'times':1}]");
    for (wf_time at = 110; at <= 120; at += 10)
        ck_assert_int_eq(
            note(at, "'losses':[{'kind':'discard','from':99000,'until':105000,'times':7}]"),
            at == 110 ? WF_NEWS_INCIDENT : WF_NEWS_NONE);
    expect_only(WF_LOSS_DISCARD, 99, 105);
    ck_assert_int_eq(times_of(""), 7);
}
END_TEST

static size_t count_events(void)
{
    json_auto_t *events = wf_history_events(history);
    return json_array_size(events);
}

START_TEST(queues_that_are_paused_together_are_one_event_until_one_resumes)
{
    note_rows(
        100,
        "[{'name':'courier.0','at':100000,'halt':{}},{'name':'renewal.0','at':100000,'halt':{}}]");
    ck_assert(count() == 3 && count_events() == 1);
    note_rows(110, "[{'name':'courier.0','at':110000,'halt':{}},{'name':'renewal.0','at':110000}]");
    ck_assert_uint_eq(count_events(), 2);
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

START_TEST(giving_up_a_webhook_is_one_event)
{
    note(100, "'webhooks':{'shop':{'given_up':2}}");
    note(110, "'webhooks':{'shop':{'given_up':3}}");
    expect_only("webhook-given-up", 100, 0);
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
