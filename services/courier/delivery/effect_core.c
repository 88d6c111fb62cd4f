/* Decides the life of one letter (an "effect"), without any I/O.  A letter may be held until a time or queued under a
 * sending limit.  Then it is attempted, and retried on a schedule, until it is sent, bounces, is withdrawn, or is given
 * up.  Its "asker" is the aggregate that requested it, and hears how it ended.  effect_step runs the rule_ function
 * that effect_transitions.def names for the event and the state.  A rule changes a copy of the state, and sets flags in
 * `effects` that effect_plan.c carries out. */
#include "effect_core.h"

#include "courier_retry_schedule.h"
#include "pace_core.h"
#include "wf_days.h"
#include "wf_grid.h"

#include <string.h>

/* The wait after attempt 1, 2, and so on. */
static const wf_time delays[EFFECT_ATTEMPTS_MAX - 1] = {
    1 * WF_MINUTE, 5 * WF_MINUTE, 30 * WF_MINUTE, 2 * WF_HOUR,
    5 * WF_HOUR,   10 * WF_HOUR,  14 * WF_HOUR,   24 * WF_HOUR,
};

char *effect_value(const struct effect_mail *mail, const char *name)
{
    for (int32_t i = 0; i < mail->argument_count; i++) {
        if (strcmp(mail->arguments[i].name, name) == 0)
            return (char *)mail->arguments[i].value;
    }
    return NULL;
}

static void copy_text(char *to, size_t size, const char *from)
{
    size_t length = strlen(from) < size ? strlen(from) : size - 1;
    memcpy(to, from, length);
    to[length] = '\0';
}

void effect_set_value(struct effect_mail *mail, const char *name, const char *value)
{
    struct effect_argument *one = mail->arguments, *end = one + mail->argument_count;
    while (one < end && strcmp(one->name, name) != 0)
        one++;
    if (one < end && !value[0]) {
        memmove(one, one + 1, (size_t)(end - one - 1) * sizeof *one);
        mail->argument_count--;
    } else if (value[0] && one < mail->arguments + EFFECT_ARGUMENTS_MAX) {
        mail->argument_count += one == end;
        copy_text(one->name, sizeof one->name, name);
        copy_text(one->value, sizeof one->value, value);
    }
}

bool effect_has_value(const struct effect_mail *mail, const char *name)
{
    const char *value = effect_value(mail, name);
    return value && value[0];
}

const char *effect_deadline(const char *template_name, unsigned n)
{
    static const char *const names[][2] = {
#define EFFECT_DEADLINE(its_template, argument, ends) {its_template, argument},
#include "effect_deadlines.def"
#undef EFFECT_DEADLINE
    };
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (strcmp(names[i][0], template_name) == 0 && n-- == 0)
            return names[i][1];
    }
    return NULL;
}

bool effect_ended(enum effect_state state)
{
    return state >= EFFECT_SENT && state < EFFECT_STATE_COUNT;
}

bool effect_is_queued(enum effect_state state)
{
    return state == EFFECT_REFUSED || state == EFFECT_PACED;
}

bool effect_failed(enum effect_state state)
{
    return state == EFFECT_BOUNCED || state == EFFECT_GIVEN_UP || state == EFFECT_NO_ADDRESS ||
           state == EFFECT_UNCERTAIN;
}

bool effect_is_stalled(const struct effect *effect)
{
    return effect->stalls >= COURIER_STALLS_LASTING && !effect_ended(effect->state);
}

bool effect_awaits_undo(const struct effect *effect)
{
    return effect->mail.not_before && effect->mail.asker.service == WF_RENEWAL &&
           effect->state <= EFFECT_HELD;
}

int32_t effect_days_late(const struct effect *effect)
{
    return effect->mail.announces && effect->asked ? wf_days_lost(effect->asked, effect->begun) : 0;
}

struct work {
    const struct effect_policy *policy;
    const struct effect_event *event;
    wf_time now;
    struct effect *after;
    struct effect_effects *effects;
};

static struct wf_verdict attempt(const struct work *work)
{
    struct effect *after = work->after;
    after->state = EFFECT_SENDING;
    after->attempt++;
    after->begun = work->now;
    after->due = work->now + EFFECT_OVERDUE;
    work->effects->send = true;
    return wf_applied();
}

static struct wf_verdict finish(const struct work *work, enum effect_state state)
{
    work->after->state = state;
    work->after->due = work->now + EFFECT_RETENTION;
    work->after->unwanted = false;
    work->after->stalls = 0;
    work->effects->report = true;
    return wf_applied();
}

/* Tells the asker, once, that the letter is late, so that it pauses the deadline that the letter
 * names. */
static void report_late_once(const struct work *work, bool is_late)
{
    struct effect *after = work->after;
    if (!after->mail.announces || after->late || !is_late)
        return;
    after->late = true;
    work->effects->notifies_late = true;
}

static struct wf_verdict wait_for(const struct work *work, wf_time delay)
{
    struct effect *after = work->after;
    after->state = EFFECT_WAITING;
    after->due = work->now + courier_jittered(delay, work->event->meta.entropy);
    report_late_once(work, work->now - after->asked >= EFFECT_LATE_AFTER);
    return wf_applied();
}

/* After a temporary failure, retry on the schedule; give up after the last attempt. */
static struct wf_verdict wait_or_give_up(const struct work *work)
{
    struct effect *after = work->after;
    uint32_t counted = after->attempt - after->uncounted;
    if (after->unwanted)
        return finish(work, EFFECT_WITHDRAWN);
    if (counted >= EFFECT_ATTEMPTS_MAX)
        return finish(work, EFFECT_GIVEN_UP);
    after->stalls = 0;
    return wait_for(work, delays[counted - 1]);
}

/* Our own trouble says nothing about the relay, so the letter keeps its place in the schedule. */
static struct wf_verdict wait_after_stall(const struct work *work)
{
    struct effect *after = work->after;
    if (after->unwanted)
        return finish(work, EFFECT_WITHDRAWN);
    after->stalls++;
    return wait_for(work, courier_wait_after_stalls(after->stalls));
}

/* Whether a letter that may have arrived is sent again.  The limit also ends a letter that crashes the courier each
 * time. */
static bool may_resend(const struct effect *effect)
{
    return !effect->mail.never_resends && !effect->unwanted &&
           effect->possibly_twice < EFFECT_ATTEMPTS_MAX;
}

/* Queues the letter until pace_queue.c releases it.  Its timer is only for reporting it late, or
 * for dropping a link that is about to expire. */
static struct wf_verdict queue_letter(const struct work *work, bool is_late)
{
    struct effect *after = work->after;
    wf_time longest = pace_longest_wait(after->mail.template_name);
    if (after->state != EFFECT_PACED)
        after->begun = work->now;
    after->state = EFFECT_PACED;
    report_late_once(work, is_late);
    if (longest)
        after->due = after->asked + longest;
    else if (after->mail.announces && !after->late)
        after->due = work->now + EFFECT_PACED_LATE_AFTER;
    else
        after->due = work->now + EFFECT_RETENTION;
    return wf_applied();
}

static bool is_due(const struct work *work)
{
    return work->now >= work->after->due;
}

static void take_detail(const struct work *work)
{
    memcpy(work->after->detail, work->event->detail, sizeof work->after->detail);
}

/* A failure counts only for the current attempt. */
static bool take_result(const struct work *work)
{
    if (work->event->attempt != work->after->attempt)
        return false;
    take_detail(work);
    return true;
}

/* ---- the cells ---- */

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_begin(const struct work *work)
{
    struct effect *after = work->after;
    wf_time happened = work->event->meta.happened;
    if (work->policy->full && !work->event->is_paced)
        return wf_later(EFFECT_LATER_MS);
    after->mail = work->event->mail;
    /* `requested` is the later of the asker's time and ours, and `asked` the earlier.  The asker's can be later:
     * after `clock advance`, it can see the new time before we do. */
    after->requested = happened > work->now ? happened : work->now;
    after->asked = happened > 0 && happened < work->now ? happened : work->now;
    if (after->mail.not_before > after->asked)
        after->asked = after->mail.not_before;
    /* Only a tick tells whether a wait for an Undo is over. */
    if (after->mail.not_before <= work->now && !effect_awaits_undo(after))
        return work->event->is_paced ? queue_letter(work, work->event->is_delayed) : attempt(work);
    after->state = EFFECT_HELD;
    after->due = after->mail.not_before;
    return wf_applied();
}

static struct wf_verdict rule_send_now(const struct work *work)
{
    return attempt(work);
}

static struct wf_verdict rule_send_due(const struct work *work)
{
    return wf_undo_is_over(&work->event->meta.undo, work->after->due, work->now) ? attempt(work)
                                                                                 : wf_ignored();
}

/* A letter whose link would arrive expired is withdrawn, so that it does not use up the limit. */
static struct wf_verdict rule_take_turn(const struct work *work)
{
    if (!pace_longest_wait(work->after->mail.template_name) || !is_due(work))
        return attempt(work);
    memcpy(work->after->detail, "link expired", sizeof "link expired");
    return finish(work, EFFECT_WITHDRAWN);
}

/* Handles the timer of a queued letter.  One that announces a deadline is reported late once, and stays queued.  Any
 * other goes to rule_take_turn. */
static struct wf_verdict rule_wait_on(const struct work *work)
{
    if (!is_due(work))
        return wf_ignored();
    bool must_report_late = work->after->mail.announces && !work->after->late;
    return must_report_late ? queue_letter(work, true) : rule_take_turn(work);
}

/* The sender put the letter back in the queue without trying it, so the attempt does not count. */
static struct wf_verdict rule_line_up(const struct work *work)
{
    if (!take_result(work))
        return wf_ignored();
    work->after->uncounted++;
    return work->after->unwanted ? finish(work, EFFECT_WITHDRAWN) : queue_letter(work, false);
}

/* "Accepted" counts for any attempt, because the letter has arrived. */
static struct wf_verdict rule_accept(const struct work *work)
{
    struct effect *after = work->after;
    if (work->event->attempt < 1 || work->event->attempt > after->attempt)
        return wf_ignored();
    take_detail(work);
    if (after->state == EFFECT_SENDING && work->event->attempt != after->attempt)
        after->possibly_twice++; /* the current attempt may arrive too */
    return finish(work, EFFECT_SENT);
}

static struct wf_verdict rule_retry(const struct work *work)
{
    return take_result(work) ? wait_or_give_up(work) : wf_ignored();
}

static struct wf_verdict rule_bounce(const struct work *work)
{
    if (!take_result(work))
        return wf_ignored();
    return finish(work, work->event->is_unfit ? EFFECT_GIVEN_UP : EFFECT_BOUNCED);
}

static struct wf_verdict rule_doubt(const struct work *work)
{
    if (!take_result(work))
        return wf_ignored();
    work->after->possibly_twice++;
    return may_resend(work->after) ? wait_or_give_up(work) : finish(work, EFFECT_UNCERTAIN);
}

static struct wf_verdict rule_stall(const struct work *work)
{
    if (!take_result(work))
        return wf_ignored();
    work->after->uncounted++;
    return wait_after_stall(work);
}

/* The sender reports on an attempt for as long as the relay takes, so only we can have lost its result. */
static struct wf_verdict rule_overdue(const struct work *work)
{
    if (!is_due(work))
        return wf_ignored();
    memcpy(work->after->detail, "no result", sizeof "no result");
    work->after->uncounted++;
    work->after->possibly_twice++;
    return may_resend(work->after) ? wait_after_stall(work) : finish(work, EFFECT_UNCERTAIN);
}

/* The address may still arrive, so try three times.  A letter with a link does not wait: a first
 * address makes its asker issue a new link. */
static struct wf_verdict rule_miss(const struct work *work)
{
    struct effect *after = work->after;
    if (!take_result(work))
        return wf_ignored();
    if (work->event->is_unwanted)
        return finish(work, EFFECT_WITHDRAWN);
    after->missing++;
    if (after->mail.link_application[0] || after->missing >= EFFECT_MISSING_MAX)
        return finish(work, EFFECT_NO_ADDRESS);
    return wait_or_give_up(work);
}

/* A relay that refuses us says nothing about this letter, so the attempt does not count. */
static struct wf_verdict rule_stand_back(const struct work *work)
{
    struct effect *after = work->after;
    if (!take_result(work))
        return wf_ignored();
    after->uncounted++;
    if (after->unwanted)
        return finish(work, EFFECT_WITHDRAWN);
    after->stalls = 0;
    after->state = EFFECT_REFUSED;
    after->due = work->now + courier_jittered(EFFECT_REFUSED_MAX, work->event->meta.entropy);
    report_late_once(work, true);
    return wf_applied();
}

static struct wf_verdict rule_go_on(const struct work *work)
{
    if (work->event->attempt != work->after->attempt)
        return wf_ignored();
    work->after->due = work->now + EFFECT_OVERDUE;
    return wf_applied();
}

static struct wf_verdict rule_returned(const struct work *work)
{
    if (work->after->attempt <= (work->after->state == EFFECT_SENDING ? 1 : 0))
        return wf_ignored(); /* it has not left yet */
    take_detail(work);
    return finish(work, EFFECT_BOUNCED);
}

/* The relay returned the letter, but not for a bad address, so it is retried.  The attempt counts,
 * or a relay that accepts and returns everything would cause endless retries. */
static struct wf_verdict rule_reopen(const struct work *work)
{
    struct effect *after = work->after;
    bool loses_no_day = after->mail.announces && !work->event->is_our_fault;
    take_detail(work);
    after->asked += effect_days_late(after) * WF_DAY; /* those days were given back already */
    if (loses_no_day)
        after->asked = work->now;
    after->late = false;
    if (after->uncounted == after->attempt)
        after->uncounted--;
    struct wf_verdict verdict =
        work->event->is_unfit ? finish(work, EFFECT_GIVEN_UP) : wait_or_give_up(work);
    /* The fault was in the recipient's mailbox, so days count as lost only from the next retry. */
    if (loses_no_day && after->state == EFFECT_WAITING)
        after->asked = after->due;
    /* "Given up" would make the asker doubt the address, so only operators hear of our own
     * fault. */
    if (work->event->is_our_fault)
        work->effects->report = false;
    return verdict;
}

/* A withdrawal during an attempt waits for the attempt's result.  One that arrives before its
 * request is stored, so that the letter never leaves. */
static struct wf_verdict rule_take_back(const struct work *work)
{
    struct effect *after = work->after;
    if (after->state != EFFECT_SENDING)
        return finish(work, EFFECT_WITHDRAWN);
    if (after->unwanted)
        return wf_ignored();
    after->unwanted = true;
    return wf_applied();
}

/* Reports the letter's state to its asker again, and changes nothing. */
static struct wf_verdict rule_say_sent(const struct work *work)
{
    work->effects->report = true;
    return wf_applied();
}

/* An operator's retry restarts the schedule and the count of lost days.  A rater's link may have
 * expired, so reference writes a new letter instead. */
static struct wf_verdict rule_again(const struct work *work)
{
    struct effect *after = work->after;
    after->asked = work->now;
    after->late = false;
    if (after->mail.link_application[0] && after->mail.asker.service == WF_REFERENCE) {
        after->state = EFFECT_ASKED_ANEW;
        after->due = work->now + WF_DAY;
        work->effects->ask_anew = true;
        return wf_applied();
    }
    after->uncounted = after->attempt;
    after->missing = after->possibly_twice = 0;
    return attempt(work);
}

/* A replacement letter has ended.  If it failed, this one is withdrawn, so only the new one is
 * retried. */
static struct wf_verdict rule_replace(const struct work *work)
{
    take_detail(work);
    work->after->state = work->event->state == EFFECT_SENT ? EFFECT_SENT : EFFECT_WITHDRAWN;
    work->after->due = work->now + EFFECT_RETENTION;
    return wf_applied();
}

/* Withdraws the letter when its timer is due, without a report to its asker. */
static struct wf_verdict rule_let_go(const struct work *work)
{
    if (!is_due(work))
        return wf_ignored();
    work->after->state = EFFECT_WITHDRAWN;
    work->after->due = work->now + EFFECT_RETENTION;
    return wf_applied();
}

static struct wf_verdict rule_remove(const struct work *work)
{
    if (!is_due(work))
        return wf_ignored();
    work->effects->end = true;
    return wf_applied();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[EFFECT_KIND_COUNT][EFFECT_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(EFFECT_STATE_COUNT, rule_, __VA_ARGS__),
#include "effect_transitions.def"
#undef WF_TRANSITIONS
};

/* A letter that did not leave at once is listed for operators until it has left. */
static void update_listed(struct effect *after)
{
    bool is_over = after->state == EFFECT_SENT || after->state == EFFECT_WITHDRAWN;
    bool is_ordinary_attempt = after->state == EFFECT_SENDING && !after->mail.instead_of[0];
    after->listed = !is_over && (after->listed || !is_ordinary_attempt);
}

struct wf_verdict effect_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    struct effect next = *(const struct effect *)before;
    struct effect_effects done = {0};
    struct work work = {
        .policy = policy, .event = event, .now = now, .after = &next, .effects = &done};
    struct wf_verdict verdict = transitions[work.event->kind][next.state](&work);
    if (verdict.step != WF_APPLIED)
        return verdict;
    update_listed(&next);
    *(struct effect *)after = next;
    *(struct effect_effects *)effects = done;
    return verdict;
}

wf_time effect_next_deadline(const void *policy, const void *state)
{
    (void)policy;
    const struct effect *effect = state;
    return effect->state == EFFECT_NONE ? WF_NEVER : effect->due;
}

bool effect_is_valid(const void *state, const char **broken)
{
    const struct effect *effect = state;
    bool may_be_unsent = effect->state == EFFECT_HELD || effect->state == EFFECT_PACED ||
                         effect->state == EFFECT_WITHDRAWN;
    *broken = NULL;
    if ((unsigned)effect->state >= EFFECT_STATE_COUNT)
        *broken = "the state is none of the table";
    else if (effect->state == EFFECT_NONE)
        *broken = effect->attempt ? "attempts without a request" : NULL;
    else if ((effect->attempt < 1 && !may_be_unsent) || effect->uncounted > effect->attempt ||
             effect->attempt - effect->uncounted > EFFECT_ATTEMPTS_MAX)
        *broken = "attempts that count are at most 9";
    else if (effect->mail.argument_count > EFFECT_ARGUMENTS_MAX)
        *broken = "too many arguments";
    else if (effect->missing > effect->attempt || effect->possibly_twice > effect->attempt ||
             effect->stalls > effect->attempt)
        *broken = "more failures than attempts";
    else if (effect->unwanted && effect->state != EFFECT_SENDING)
        *broken = "only what is in hand is withdrawn later";
    else if ((!effect->mail.template_name[0] || !effect->mail.to_person[0]) &&
             !(effect->state == EFFECT_WITHDRAWN && !effect->attempt))
        *broken = "a mail without template or recipient";
    return !*broken;
}
