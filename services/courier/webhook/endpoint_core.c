/* Decides the deliveries to one portal's webhook (an "endpoint"), without any I/O.  The portal's outcomes are numbered,
 * so the state needs no queue: `latest` is the newest, `delivered` is the last that arrived, and each attempt sends the
 * next one.  Failures are retried on a schedule, until the webhook is given up and switched off.  An attempt that
 * ends in our own trouble is a "stall", and is counted apart from the receiver's failures.  endpoint_step runs
 * the rule_ function that endpoint_transitions.def names for the event and the state.
 *
 * The three days until a webhook is given up leave out the time that Endorse itself lost. If a portal fails from
 * Monday on, and Endorse is down on Tuesday and Wednesday, the webhook is given up on Saturday.
 *
 * An "outage" begins with a notice for the portal's contact: after an hour of failures, counted in the same way, or on
 * giving up. It ends only when a delivery leaves no outcome waiting. So neither a retry by hand nor a receiver that
 * takes one outcome and fails on the next repeats a notice. */
#include "endpoint_core.h"

#include "courier_retry_schedule.h"
#include "wf_grid.h"

#include <string.h>

/* The wait after each failure in a row.  The last one repeats, so that a receiver that is back does
 * not wait half a day. */
static const wf_time delays[] = {5 * WF_SECOND, 5 * WF_MINUTE, 30 * WF_MINUTE, 2 * WF_HOUR};
enum { DELAY_COUNT = sizeof delays / sizeof delays[0] };

struct work {
    const struct endpoint_event *event;
    wf_time now;
    struct endpoint *after;
    struct endpoint_effects *effects;
};

bool endpoint_is_given_up(const struct endpoint *endpoint)
{
    return endpoint->state == ENDPOINT_OFF && endpoint->url[0];
}

bool endpoint_is_failing(const struct endpoint *endpoint)
{
    return endpoint->failures || endpoint->was_failing || endpoint_is_given_up(endpoint);
}

static wf_time delay_after(uint32_t failures)
{
    return delays[failures < DELAY_COUNT ? failures : DELAY_COUNT - 1];
}

/* How long an attempt may go without a result. */
static wf_time patience(const struct endpoint *endpoint)
{
    return endpoint_is_stalled(endpoint) ? courier_wait_after_stalls(endpoint->stalls)
                                         : ENDPOINT_OVERDUE;
}

/* Starts an attempt, and sets the time at which it is repeated if no result comes, as after a crash. */
static struct wf_verdict attempt(const struct work *work)
{
    struct endpoint *after = work->after;
    after->state = ENDPOINT_SENDING;
    after->attempt++;
    after->due = work->now + patience(after);
    after->notice_due = 0;
    work->effects->send = true;
    return wf_applied();
}

static struct wf_verdict go_on(const struct work *work)
{
    if (work->after->delivered < work->after->latest)
        return attempt(work);
    work->after->state = ENDPOINT_IDLE;
    work->after->was_failing = false;
    work->after->due = 0;
    return wf_applied();
}

static void clear_stalls(struct endpoint *after)
{
    after->stalls = 0;
    after->stalled_since = 0;
    memset(after->trouble, 0, sizeof after->trouble);
}

static void clear_failures(struct endpoint *after)
{
    after->failures = 0;
    after->failing_since = 0;
    after->was_failing = false;
    after->excused = 0;
    after->notice_due = 0;
    clear_stalls(after);
}

/* The time from `since` until now was lost on our side, so it brings giving up no nearer. */
static void excuse(const struct work *work, wf_time since)
{
    if (work->after->failing_since && since && since < work->now)
        work->after->excused += work->now - since;
}

static void count_stall(const struct work *work, const char *trouble)
{
    struct endpoint *after = work->after;
    if (!after->stalls)
        after->stalled_since = after->due - ENDPOINT_OVERDUE;
    after->stalls++;
    memset(after->trouble, 0, sizeof after->trouble);
    memcpy(after->trouble, trouble, strlen(trouble));
}

static void report(const struct work *work)
{
    work->after->unreported = 0;
    work->effects->report = true;
}

static bool is_in_outage(const struct endpoint *endpoint)
{
    return endpoint->notice == ENDPOINT_NOTICE_FAILING ||
           endpoint->notice == ENDPOINT_NOTICE_STOPPED;
}

static void give_notice(const struct work *work, enum endpoint_notice notice)
{
    struct endpoint *after = work->after;
    if (!is_in_outage(after))
        after->outage_since = after->failing_since ? after->failing_since : work->now;
    after->notice = notice;
    after->notice_due = 0;
    work->effects->notice = true;
    work->effects->failing = notice == ENDPOINT_NOTICE_FAILING;
    report(work);
}

/* The hour usually ends between two retries, so it is a deadline of its own. */
static void schedule_notice(const struct work *work)
{
    struct endpoint *after = work->after;
    if (is_in_outage(after))
        return;
    after->notice_due = after->failing_since + after->excused + ENDPOINT_NOTICE_AFTER;
    if (after->notice_due <= work->now)
        give_notice(work, ENDPOINT_NOTICE_FAILING);
}

static void take_detail(const struct work *work)
{
    memcpy(work->after->detail, work->event->detail, sizeof work->after->detail);
}

/* The cursor stays, so a webhook that is set again gets what it missed. */
static struct wf_verdict switch_off(const struct work *work)
{
    work->after->state = ENDPOINT_OFF;
    work->after->due = 0;
    clear_failures(work->after);
    if (work->after->unreported)
        report(work);
    return wf_applied();
}

/* The time of the first failure stays, so that operators see how long the portal has lacked its updates. */
static struct wf_verdict disable(const struct work *work)
{
    wf_time since = work->after->failing_since ? work->after->failing_since : work->now;
    take_detail(work);
    report(work);
    work->effects->disabled = true;
    if (work->after->notice != ENDPOINT_NOTICE_STOPPED)
        give_notice(work, ENDPOINT_NOTICE_STOPPED);
    struct wf_verdict verdict = switch_off(work);
    work->after->failing_since = since;
    return verdict;
}

static void count_failure(const struct work *work)
{
    struct endpoint *after = work->after;
    if (!after->failing_since)
        after->failing_since = work->now;
    take_detail(work);
    clear_stalls(after);
    after->failures++;
    if (after->failures == ENDPOINT_NOTIFY_AFTER) {
        report(work);
        work->effects->failing = true;
    }
}

static bool is_current_attempt(const struct work *work)
{
    return work->after->state == ENDPOINT_SENDING && work->event->attempt == work->after->attempt;
}

static bool is_next_outcome(const struct work *work)
{
    return work->event->sequence == work->after->delivered + 1;
}

/* ---- the cells ---- */

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

/* A new address or cursor starts a new attempt, so a failure at the old address no longer counts. */
static struct wf_verdict rule_set_on(const struct work *work)
{
    struct endpoint *after = work->after;
    const struct endpoint_event *event = work->event;
    bool is_unchanged = !event->next && strcmp(after->url, event->url) == 0;
    bool was_failing = endpoint_is_failing(after);
    memcpy(after->url, event->url, sizeof after->url);
    clear_failures(after);
    after->was_failing = was_failing;
    if (after->latest < event->latest)
        after->latest = event->latest;
    if (event->next) {
        after->delivered = event->next - 1;
        report(work);
    }
    return is_unchanged && after->state == ENDPOINT_SENDING ? wf_applied() : go_on(work);
}

static struct wf_verdict rule_switch_off(const struct work *work)
{
    memset(work->after->url, 0, sizeof work->after->url);
    work->after->notice = ENDPOINT_NOTICE_NONE;
    work->after->outage_since = 0;
    return switch_off(work);
}

static struct wf_verdict rule_hear(const struct work *work)
{
    struct endpoint *after = work->after;
    uint64_t sequence = work->event->sequence;
    if (sequence <= after->latest)
        return wf_ignored();
    /* Release 0.1 stored no `latest`; such an endpoint continues with this outcome. */
    if (!after->latest && after->delivered < sequence - 1)
        after->delivered = sequence - 1;
    after->latest = sequence;
    return after->state == ENDPOINT_IDLE ? go_on(work) : wf_applied();
}

/* A webhook that was given up sends nothing, but keeps count of what it owes. */
static struct wf_verdict rule_owe(const struct work *work)
{
    bool counts = endpoint_is_given_up(work->after) && work->after->latest;
    return counts ? rule_hear(work) : wf_ignored();
}

static struct wf_verdict rule_forget(const struct work *work)
{
    return endpoint_is_given_up(work->after) ? rule_switch_off(work) : wf_ignored();
}

/* Moves the cursor to the delivered outcome.  The result of an earlier attempt counts too if it is for the next
 * outcome, because that outcome has arrived. */
static struct wf_verdict rule_delivered(const struct work *work)
{
    struct endpoint *after = work->after;
    const struct endpoint_event *event = work->event;
    if (event->sequence <= after->delivered ||
        (event->attempt != after->attempt && !is_next_outcome(work)))
        return wf_ignored();
    bool was_reported_failing = after->failures >= ENDPOINT_NOTIFY_AFTER;
    take_detail(work);
    after->delivered = event->sequence;
    if (after->latest < event->sequence)
        after->latest = event->sequence;
    after->unreported++;
    clear_failures(after);
    if (after->delivered == after->latest && is_in_outage(after))
        give_notice(work, ENDPOINT_NOTICE_RECOVERED);
    if (after->delivered == after->latest || after->unreported >= ENDPOINT_REPORT_EVERY ||
        was_reported_failing)
        report(work);
    return go_on(work);
}

/* Retry on the schedule, or later if the receiver asks; give up after three days that were not lost on our side.  An
 * earlier attempt counts if it had been taken for lost, because a sandbox's clock can overtake every attempt. */
static struct wf_verdict rule_failed(const struct work *work)
{
    struct endpoint *after = work->after;
    bool is_current = is_current_attempt(work);
    if (!is_current && !is_next_outcome(work))
        return wf_ignored();
    /* A result itself waits while Redis is away. */
    excuse(work, is_current && after->stalls ? after->stalled_since : work->event->meta.happened);
    if (after->failing_since &&
        work->now - after->failing_since - after->excused >= ENDPOINT_TIMEOUT)
        return disable(work);
    if (!is_current && !after->stalls)
        return wf_ignored();
    wf_time delay = delay_after(after->failures);
    wf_time asked = (wf_time)work->event->retry_after_s * WF_SECOND;
    if (asked > ENDPOINT_RETRY_AFTER_MAX)
        asked = ENDPOINT_RETRY_AFTER_MAX;
    if (delay < asked)
        delay = asked;
    count_failure(work);
    if (!is_current)
        return wf_applied();
    schedule_notice(work);
    after->state = ENDPOINT_WAITING;
    after->due = work->now + courier_jittered(delay, work->event->meta.entropy);
    return wf_applied();
}

static struct wf_verdict rule_rejected(const struct work *work)
{
    return is_current_attempt(work) ? disable(work) : wf_ignored();
}

/* The first stall is often only a connection to Redis that broke while idle, so its retry comes soon. */
static struct wf_verdict rule_stalled(const struct work *work)
{
    struct endpoint *after = work->after;
    if (!is_current_attempt(work))
        return wf_ignored();
    count_stall(work, work->event->detail);
    wf_time delay = after->stalls == 1 ? delays[0] : courier_wait_after_stalls(after->stalls);
    after->state = ENDPOINT_WAITING;
    after->due = work->now + courier_jittered(delay, work->event->meta.entropy);
    return wf_applied();
}

/* A silent receiver gives a result too, after the request's timeout.  So only we can have lost this one. */
static struct wf_verdict rule_overdue(const struct work *work)
{
    if (work->now < work->after->due)
        return wf_ignored();
    count_stall(work, "no result");
    return attempt(work);
}

static struct wf_verdict notice_if_due(const struct work *work)
{
    if (!work->after->notice_due || work->now < work->after->notice_due)
        return wf_ignored();
    give_notice(work, ENDPOINT_NOTICE_FAILING);
    return wf_applied();
}

/* A retry is late if the courier was stopped or paused.  The time of stalls is excused as a whole, when they end. */
static struct wf_verdict rule_send_again(const struct work *work)
{
    if (work->now < work->after->due)
        return notice_if_due(work);
    if (!work->after->stalls)
        excuse(work, work->after->due);
    return attempt(work);
}

/* A test is sent once, even to a webhook that was given up, and its result decides nothing. */
static struct wf_verdict rule_test(const struct work *work)
{
    work->effects->test = true;
    return wf_applied();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[ENDPOINT_KIND_COUNT][ENDPOINT_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(ENDPOINT_STATE_COUNT, rule_, __VA_ARGS__),
#include "endpoint_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict endpoint_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects)
{
    (void)policy;
    struct endpoint next = *(const struct endpoint *)before;
    struct work work = {.event = event, .now = now, .after = &next, .effects = effects};
    struct wf_verdict verdict = transitions[work.event->kind][next.state](&work);
    if (work.event->request.at) { /* a result that decides nothing is listed too */
        next.requests++;
        verdict = wf_applied();
    }
    if (verdict.step == WF_APPLIED)
        *(struct endpoint *)after = next;
    return verdict;
}

wf_time endpoint_next_deadline(const void *policy, const void *state)
{
    (void)policy;
    const struct endpoint *endpoint = state;
    bool waits = endpoint->state == ENDPOINT_SENDING || endpoint->state == ENDPOINT_WAITING;
    if (endpoint->notice_due && endpoint->notice_due < endpoint->due)
        return endpoint->notice_due;
    return waits ? endpoint->due : WF_NEVER;
}

bool endpoint_notice_holds(const struct endpoint *endpoint, enum endpoint_notice notice)
{
    /* Someone may have skipped the outcomes that waited. */
    return endpoint->notice == notice &&
           (notice == ENDPOINT_NOTICE_RECOVERED || endpoint->delivered < endpoint->latest);
}

bool endpoint_is_stalled(const struct endpoint *endpoint)
{
    return endpoint->stalls >= COURIER_STALLS_LASTING;
}

bool endpoint_is_valid(const void *state, const char **broken)
{
    const struct endpoint *endpoint = state;
    bool busy = endpoint->state == ENDPOINT_SENDING || endpoint->state == ENDPOINT_WAITING;
    bool behind = endpoint->delivered < endpoint->latest;
    *broken = NULL;
    if ((unsigned)endpoint->state >= ENDPOINT_STATE_COUNT)
        *broken = "the state is none of the table";
    else if (busy && !behind)
        *broken = "an attempt without an outcome";
    else if (endpoint->state == ENDPOINT_IDLE && behind)
        *broken = "an outcome that nobody sends";
    else if (busy && !endpoint->attempt)
        *broken = "an outcome in hand without an attempt";
    return !*broken;
}
