/* links: courier_witness courier_cases wf_courier_core wf_base */
/* One webhook, case by case. */
#include "check_main.h"
#include "courier_cases.h"
#include "endpoint_core.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define AT ((wf_time)1700000000000)
#define HOOK "https://portal.example/hook"

static struct endpoint before, after;
static struct endpoint_event event;
static struct endpoint_effects effects;

/* Outcomes up to 100 are delivered; so many more wait. */
static void given(enum endpoint_state state, unsigned waiting)
{
    memset(&before, 0, sizeof before);
    memset(&event, 0, sizeof event);
    before.state = state;
    before.attempt = 7;
    before.due = AT;
    before.delivered = 100;
    before.latest = 100 + waiting;
    if (state != ENDPOINT_NONE && state != ENDPOINT_OFF)
        strcpy(before.url, HOOK);
}

static enum wf_step step(wf_time now)
{
    memset(&after, 0, sizeof after);
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict = endpoint_step(NULL, &before, &event, now, &after, &effects);
    const char *broken = NULL;
    if (verdict.step == WF_APPLIED)
        ck_assert_msg(endpoint_is_valid(&after, &broken), "%s", broken);
    return verdict.step;
}

static enum wf_step when(enum endpoint_kind kind, wf_time now)
{
    event.kind = kind;
    event.attempt = 7;
    strcpy(event.detail, kind == ENDPOINT_ON_ACCEPTED ? "200" : "503");
    strcpy(event.url, "https://portal.example/new");
    event.sequence = kind == ENDPOINT_ON_REQUESTED ? before.latest + 1 : 101;
    return step(now);
}

static bool figures_hold(const char *then)
{
    wf_time min = courier_case_number(then, "waits", 0) * WF_SECOND, wait = after.due - AT;
    wf_time pause = courier_case_number(then, "pauses", 0) * WF_SECOND;
    if (pause && (wait < pause || wait > pause + pause / 4 || after.failures != before.failures ||
                  after.failing_since != before.failing_since || after.stalls != before.stalls + 1))
        return false;
    return after.delivered == courier_case_number(then, "delivered", (uint32_t)after.delivered) &&
           (!min || (wait >= min && wait <= min + min / 4 && after.failing_since == AT)) &&
           (!strstr(then, "forgiven") ||
            (!after.failures && !after.failing_since && !after.stalls));
}

static const char *const states[] = {
#define ENDPOINT_STATE(symbol, name) name,
#include "endpoint_states.def"
#undef ENDPOINT_STATE
};
static const char *const events[] = {
#define WF_TRANSITIONS(event, ...) #event,
#include "endpoint_transitions.def"
#undef WF_TRANSITIONS
};
static const char *const notices[] = {"", " told-failing", " told-stopped", " told-recovered"};
static struct case_table table;

START_TEST(every_cell_has_a_case)
{
    courier_cases_cover(&table, states, ENDPOINT_STATE_COUNT, events, ENDPOINT_KIND_COUNT);
}
END_TEST

START_LOOP_TEST(a_case_holds, 0, table.count)
{
    const struct case_row *row = &table.rows[_i];
    const char *was = row->column[0], *what = row->column[1];
    enum endpoint_state state = courier_case_word(was, states, ENDPOINT_STATE_COUNT);
    enum endpoint_kind kind = courier_case_word(what, events, ENDPOINT_KIND_COUNT);
    wf_time now = AT + strtoll(row->column[2], NULL, 10);
    char found[200] = "ignored";
    uint32_t days = courier_case_number(was, "days", 0);
    given(state, courier_case_number(was, "behind", state >= ENDPOINT_SENDING));
    before.failures = courier_case_number(was, "failures", 0);
    before.stalls = courier_case_number(was, "stalls", 0);
    before.failing_since = days ? AT - days * WF_DAY : 0;
    for (enum endpoint_notice notice = ENDPOINT_NOTICE_FAILING; notice <= ENDPOINT_NOTICE_RECOVERED;
         notice++)
        before.notice = strstr(was, notices[notice]) ? notice : before.notice;
    if (strstr(was, "minutes"))
        before.failing_since = AT - courier_case_number(was, "minutes", 0) * WF_MINUTE;
    before.excused = courier_case_number(was, "excused", 0) * WF_MINUTE;
    uint32_t outcome = kind == ENDPOINT_ON_REQUESTED ? (uint32_t)before.latest + 1 : 101;
    event = (struct endpoint_event){.kind = kind,
                                    .url = "https://portal.example/new",
                                    .attempt = courier_case_number(what, "attempt", 7),
                                    .sequence = courier_case_number(what, "outcome", outcome),
                                    .next = courier_case_number(what, "next", 0),
                                    .latest = courier_case_number(what, "latest", 0),
                                    .retry_after_s = courier_case_number(what, "retry-after", 0)};
    memset(event.meta.entropy, 0xa5, sizeof event.meta.entropy);
    enum wf_step verdict = step(now);
    ck_assert(verdict == WF_APPLIED || verdict == WF_IGNORED);
    if (verdict == WF_APPLIED)
        (void)snprintf(found, sizeof found, "applied %s%s%s%s%s%s%s", states[after.state],
                       effects.test ? " test" : "", effects.send ? " send" : "",
                       effects.report ? " report" : "", effects.disabled ? " disabled" : "",
                       effects.failing ? " failing" : "",
                       notices[effects.notice ? after.notice : 0]);
    const char *then = row->column[3];
    ck_assert_msg(strlen(found) == strcspn(then, ",") && strstr(then, found) == then, "line %d: %s",
                  row->line, found);
    ck_assert_msg(figures_hold(then), "line %d: its figures differ", row->line);
}
END_TEST

START_TEST(spec_3_1_however_much_waits_nothing_waits_at_the_sender)
{
    given(ENDPOINT_WAITING, 100000);
    before.failures = 4;
    ck_assert_int_eq(when(ENDPOINT_ON_REQUESTED, AT), WF_APPLIED);
    ck_assert_uint_eq(after.latest, 100101);
    ck_assert(!effects.send && !effects.report);
}
END_TEST

START_TEST(spec_3_1_delivery_goes_on_in_order)
{
    given(ENDPOINT_SENDING, 3);
    ck_assert_int_eq(when(ENDPOINT_ON_ACCEPTED, AT), WF_APPLIED);
    ck_assert_uint_eq(after.delivered, 101);
    ck_assert_uint_eq(after.attempt, 8);
    ck_assert(effects.send && !effects.report);
}
END_TEST

/* What the old address still answers, gone for instance, says nothing of the new one. */
START_TEST(spec_3_1_a_corrected_address_is_tried_at_once)
{
    given(ENDPOINT_SENDING, 1);
    ck_assert_int_eq(when(ENDPOINT_ON_SET_ON, AT), WF_APPLIED);
    ck_assert_str_eq(after.url, "https://portal.example/new");
    ck_assert(effects.send);
    before = after;
    ck_assert_int_eq(when(ENDPOINT_ON_REJECTED, AT), WF_IGNORED);

    given(ENDPOINT_SENDING, 1); /* the same again: what is on the way is waited for */
    event.kind = ENDPOINT_ON_SET_ON;
    strcpy(event.url, HOOK);
    ck_assert_int_eq(step(AT), WF_APPLIED);
    ck_assert(!effects.send);
    ck_assert_uint_eq(after.attempt, 7);
}
END_TEST

START_TEST(spec_3_1_switched_off_nothing_is_sent)
{
    given(ENDPOINT_WAITING, 3);
    before.unreported = 1;
    ck_assert_int_eq(when(ENDPOINT_ON_SET_OFF, AT), WF_APPLIED);
    ck_assert_str_eq(after.url, "");
    ck_assert(effects.report && !effects.disabled && !effects.send);
    ck_assert(endpoint_next_deadline(NULL, &after) == WF_NEVER);
    before = after;
    ck_assert_int_eq(when(ENDPOINT_ON_REQUESTED, AT), WF_IGNORED);
    ck_assert_int_eq(when(ENDPOINT_ON_TICK, AT + WF_DAY), WF_IGNORED);
}
END_TEST

START_TEST(spec_3_3_three_days_of_failure_switch_off_and_lose_nothing)
{
    given(ENDPOINT_SENDING, 2);
    before.failing_since = AT - 3 * WF_DAY;
    ck_assert_int_eq(when(ENDPOINT_ON_FAILED, AT), WF_APPLIED);
    ck_assert_int_eq(after.state, ENDPOINT_OFF);
    ck_assert(effects.report && effects.disabled);
    ck_assert_uint_eq(after.delivered, 100);
    ck_assert_int_eq(after.failing_since, before.failing_since);
    before = after; /* set again a week later, when there are five more */
    event.latest = 107;
    ck_assert_int_eq(when(ENDPOINT_ON_SET_ON, AT), WF_APPLIED);
    ck_assert_int_eq(after.state, ENDPOINT_SENDING);
    ck_assert(effects.send);
    ck_assert_uint_eq(after.delivered, 100);
    ck_assert_uint_eq(after.latest, 107);
}
END_TEST

/* A sandbox's clock that jumps over an attempt must not give up a receiver that answers. */
START_TEST(spec_3_3_without_an_answer_nothing_is_given_up)
{
    given(ENDPOINT_SENDING, 1);
    before.failing_since = AT - 30 * WF_DAY;
    before.failures = 9;
    ck_assert_int_eq(when(ENDPOINT_ON_TICK, AT), WF_APPLIED);
    ck_assert_int_eq(after.state, ENDPOINT_SENDING);
    ck_assert(effects.send);
    ck_assert_str_eq(after.trouble, "no result");
    ck_assert_str_eq(after.detail, "");
}
END_TEST

/* Applies an event of the current attempt, and goes on from its result. */
static void then(enum endpoint_kind kind, wf_time now, wf_time happened)
{
    event = (struct endpoint_event){.kind = kind, .attempt = before.attempt, .sequence = 101};
    event.meta.happened = happened;
    ck_assert_int_eq(step(now), WF_APPLIED);
    before = after;
}

enum { RECORDS_UNREADABLE, RESULTS_LOST, COURIER_STOPPED, REDIS_AWAY, TROUBLES };

/* The receiver has failed for two days when four days of our own trouble begin. */
START_LOOP_TEST(spec_3_4_our_own_trouble_brings_giving_up_no_nearer, 0, TROUBLES)
{
    wf_time now = AT + 4 * WF_DAY;
    given(ENDPOINT_WAITING, 1);
    before.failures = 9;
    before.failing_since = AT - 2 * WF_DAY;
    then(ENDPOINT_ON_TICK, _i == COURIER_STOPPED ? now : AT, 0);
    while (_i <= RESULTS_LOST && before.due < now) {
        if (_i == RECORDS_UNREADABLE)
            then(ENDPOINT_ON_STALLED, before.due, 0);
        then(ENDPOINT_ON_TICK, before.due, 0);
    }
    ck_assert_int_eq(endpoint_is_stalled(&before), _i <= RESULTS_LOST);
    then(ENDPOINT_ON_FAILED, now, _i == REDIS_AWAY ? AT : now);
    ck_assert(after.state == ENDPOINT_WAITING && after.failures == 10 && !after.stalls);
    wf_time last = now;
    while (after.state != ENDPOINT_OFF && last < now + 2 * WF_DAY) {
        last = before.due;
        then(ENDPOINT_ON_TICK, last, 0);
        then(ENDPOINT_ON_FAILED, last, last);
    }
    ck_assert_int_eq(last - now, WF_DAY);
}
END_TEST

/* Fails at each retry until the next deadline is not one. */
static void fail_until_notice(wf_time now)
{
    then(ENDPOINT_ON_FAILED, now, now);
    while (endpoint_next_deadline(NULL, &before) == before.due) {
        now = before.due;
        then(ENDPOINT_ON_TICK, now, 0);
        then(ENDPOINT_ON_FAILED, now, now);
        ck_assert(!effects.notice);
    }
}

/* The second retry is held up for no time, or for a day, as by a pause. */
START_LOOP_TEST(the_contact_is_told_when_the_receivers_own_hour_is_over, 0, 2)
{
    wf_time lost = _i * WF_DAY;
    given(ENDPOINT_SENDING, 1);
    then(ENDPOINT_ON_FAILED, AT, AT);
    wf_time retry = before.due + lost;
    then(ENDPOINT_ON_TICK, retry, 0);
    fail_until_notice(retry);
    wf_time due = before.due, hour = AT + lost + WF_HOUR;
    ck_assert_int_eq(endpoint_next_deadline(NULL, &before), hour);
    ck_assert_int_eq(when(ENDPOINT_ON_TICK, hour - 1), WF_IGNORED);
    then(ENDPOINT_ON_TICK, hour, 0);
    ck_assert(effects.notice && effects.report && effects.failing && !effects.send);
    ck_assert(endpoint_notice_holds(&after, ENDPOINT_NOTICE_FAILING));
    ck_assert_int_eq(after.outage_since, AT);
    ck_assert_int_eq(endpoint_next_deadline(NULL, &after), due);
    ck_assert_int_eq(when(ENDPOINT_ON_TICK, hour), WF_IGNORED);
}
END_TEST

START_LOOP_TEST(a_letter_about_failures_is_outdated_once_nothing_waits, 0, 3)
{
    static const enum endpoint_kind ends[] = {ENDPOINT_ON_ACCEPTED, ENDPOINT_ON_SET_OFF,
                                              ENDPOINT_ON_SET_ON};
    given(ENDPOINT_SENDING, 1);
    before.notice = ENDPOINT_NOTICE_FAILING;
    event.next = 102; /* skips the outcome */
    ck_assert_int_eq(when(ends[_i], AT), WF_APPLIED);
    ck_assert(!endpoint_notice_holds(&after, ENDPOINT_NOTICE_FAILING));
}
END_TEST

/* Where the clock goes over each attempt, its failure comes when another one is in hand. */
START_TEST(spec_3_3_a_late_failure_gives_up_what_has_failed_long_enough)
{
    for (enum endpoint_state state = ENDPOINT_SENDING; state <= ENDPOINT_WAITING; state++) {
        given(state, 1);
        before.failing_since = AT - 2 * WF_DAY;
        event = (struct endpoint_event){.kind = ENDPOINT_ON_FAILED, .attempt = 5, .sequence = 101};
        ck_assert_int_eq(step(AT), WF_IGNORED);
        ck_assert_int_eq(step(AT + WF_DAY), WF_APPLIED);
        ck_assert_int_eq(after.state, ENDPOINT_OFF);
        ck_assert(effects.disabled);
        event.sequence = 90; /* of something else */
        ck_assert_int_eq(step(AT + WF_DAY), WF_IGNORED);
    }
}
END_TEST

/* Release 0.1 dropped what it could not send and knew no newest outcome: what comes next is what is new. */
START_TEST(what_release_0_1_knew_goes_on_with_the_next_one)
{
    given(ENDPOINT_IDLE, 0);
    before.latest = 0;
    before.delivered = 4;
    event = (struct endpoint_event){.kind = ENDPOINT_ON_REQUESTED, .sequence = 1001};
    ck_assert_int_eq(step(AT), WF_APPLIED);
    ck_assert_uint_eq(after.delivered, 1000);
    ck_assert_int_eq(after.state, ENDPOINT_SENDING);
}
END_TEST

START_TEST(spec_3_5_reports_when_all_is_sent_or_after_eight)
{
    given(ENDPOINT_SENDING, 1);
    ck_assert_int_eq(when(ENDPOINT_ON_ACCEPTED, AT), WF_APPLIED);
    ck_assert(effects.report && !effects.disabled);
    given(ENDPOINT_SENDING, 2);
    before.unreported = ENDPOINT_REPORT_EVERY - 1;
    ck_assert_int_eq(when(ENDPOINT_ON_ACCEPTED, AT), WF_APPLIED);
    ck_assert(effects.report && effects.send);
    ck_assert_uint_eq(after.unreported, 0);
}
END_TEST

START_TEST(spec_3_5_the_third_failure_is_reported_and_so_is_its_end)
{
    for (uint32_t failures = 0; failures < 5; failures++) {
        given(ENDPOINT_SENDING, 20);
        before.failures = failures;
        ck_assert_int_eq(when(ENDPOINT_ON_FAILED, AT), WF_APPLIED);
        ck_assert(effects.failing == (failures == 2) && effects.report == effects.failing);
        given(ENDPOINT_SENDING, 20);
        before.failures = failures;
        ck_assert_int_eq(when(ENDPOINT_ON_ACCEPTED, AT), WF_APPLIED);
        ck_assert(effects.report == (failures >= 3) && !effects.failing);
    }
}
END_TEST

static void load(void)
{
    case_table_read(&table, WF_SOURCE_DIR "/tests/table/courier_endpoint.cases");
}

static void unload(void)
{
    case_table_free(&table);
}

TEST_MAIN("SPEC 3", .load = load, .unload = unload);
