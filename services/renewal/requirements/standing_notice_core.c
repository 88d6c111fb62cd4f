/* Handles notices. Sending the renewal page gives one for the fee and one for the membership, if the office has not
 * recorded them. A notice meets no requirement. It can pause the deadline, though, until the coordinator answers. A "yes" is the payment or the
 * membership itself, so only the "no" has a rule here. Each cycle has one notice for each of the two topics. */
#include "standing_rules.h"

static const unsigned needs[STANDING_NOTICE_COUNT] = {
    [STANDING_NOTICE_FEE] = WF_NEED_FEE, [STANDING_NOTICE_MEMBERSHIP] = WF_NEED_MEMBERSHIP};

unsigned standing_noticed_needs(const struct standing_cycle *cycle)
{
    unsigned noticed = 0;
    for (int topic = 0; topic < STANDING_NOTICE_COUNT; topic++) {
        if (cycle->notices[topic].state == STANDING_NOTICE_GIVEN &&
            cycle->notices[topic].pauses_deadline)
            noticed |= needs[topic];
    }
    return noticed;
}

/* Whether the renewal due on `due` lacks this, and can still be completed. */
static bool is_needed(const struct standing_work *work, wf_date due, int topic)
{
    return due != 0 && ANY(one, designations, work->after,
                           standing_is_open(one, due) &&
                               (!one->overdue || work->today <= standing_next_due(work, due)) &&
                               (standing_lacks(work, one, NULL) & needs[topic]) != 0);
}

struct standing_cycle *standing_noticed_cycle(const struct standing_work *work, int topic,
                                              enum standing_notice_state state)
{
    struct standing_cycle *cycles[] = {&work->after->last, &work->after->cycle};
    if (work->after->phase == STANDING_SANCTIONED || work->after->phase == STANDING_RETURNING)
        return NULL;
    for (size_t i = 0; i < sizeof cycles / sizeof cycles[0]; i++) {
        if (cycles[i]->notices[topic].state == state && is_needed(work, cycles[i]->due, topic))
            return cycles[i];
    }
    return NULL;
}

wf_date standing_noticed_since(const struct standing_work *work)
{
    wf_date since = 0;
    for (int topic = 0; topic < STANDING_NOTICE_COUNT; topic++) {
        const struct standing_cycle *cycle =
            standing_noticed_cycle(work, topic, STANDING_NOTICE_GIVEN);
        if (cycle != NULL)
            since = (wf_date)wf_earlier(since, cycle->notices[topic].on);
    }
    return since;
}

bool standing_takes_notice(const struct standing_work *work, int topic)
{
    wf_date due = standing_owed_due(work);
    return is_needed(work, due, topic) && standing_cycle_of(work->after, due)->due == due &&
           standing_cycle_of(work->after, due)->notices[topic].state != STANDING_NOTICE_GIVEN;
}

bool standing_needs_notice(const struct standing_work *work)
{
    return (standing_takes_notice(work, STANDING_NOTICE_FEE) ||
            standing_takes_notice(work, STANDING_NOTICE_MEMBERSHIP)) &&
           !standing_cycle_of(work->after, standing_owed_due(work))->had_notice_time;
}

struct wf_verdict standing_keep_notice(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = standing_owed_due(work);
    struct standing_cycle *cycle = due == after->cycle.due ? &after->cycle : &after->last;
    bool has_stored_notice = false, was_given_before = false;
    for (int topic = 0; topic < STANDING_NOTICE_COUNT; topic++) {
        if ((work->event->notice.needs & needs[topic]) == 0)
            continue;
        was_given_before |= standing_noticed_cycle(work, topic, STANDING_NOTICE_GIVEN) != NULL;
        if (!standing_takes_notice(work, topic))
            continue;
        cycle->notices[topic] = (struct standing_notice){
            .state = STANDING_NOTICE_GIVEN,
            .on = work->today,
            .pauses_deadline =
                !cycle->had_notice_time && work->today <= standing_last_day(work, due)};
        has_stored_notice = true;
    }
    if (!has_stored_notice)
        return was_given_before ? wf_ignored() : standing_refuse(STANDING_BECAUSE_NOTICE_NEEDLESS);
    standing_try(work);
    return wf_applied();
}

/* Records the coordinator's "no" to a notice, or undoes it. The letter waits a little, so a "no" that is undone
 * at once emails no one. An Undo leaves the time that the "no" gave, since a letter may have named it. */
struct wf_verdict standing_answer_notice(struct standing_work *work)
{
    bool is_undone = work->event->is_undone, has_changed_notice = false, is_repeat = false;
    enum standing_notice_state from = is_undone ? STANDING_NOTICE_REFUSED : STANDING_NOTICE_GIVEN,
                               to = is_undone ? STANDING_NOTICE_GIVEN : STANDING_NOTICE_REFUSED;
    for (int topic = 0; topic < STANDING_NOTICE_COUNT; topic++) {
        if ((work->event->notice.needs & needs[topic]) == 0)
            continue;
        struct standing_cycle *cycle = standing_noticed_cycle(work, topic, from);
        is_repeat |= standing_noticed_cycle(work, topic, to) != NULL;
        if (cycle != NULL)
            cycle->notices[topic].state = to;
        has_changed_notice |= cycle != NULL;
    }
    if (!has_changed_notice)
        return is_repeat ? wf_ignored() : standing_refuse(STANDING_BECAUSE_NOTICE_UNKNOWN);
    if (is_undone)
        standing_try(work);
    else
        standing_schedule_missing_letter(work);
    return wf_applied();
}

static bool answers(const struct standing_payment *payment, const struct standing_notice *notice)
{
    return notice->on <= payment->heard_on;
}

bool standing_office_said_no(const struct standing *standing, const struct standing_cycle *cycle,
                             int topic)
{
    const struct standing_notice *notice = &cycle->notices[topic];
    return notice->state == STANDING_NOTICE_REFUSED &&
           !(topic == STANDING_NOTICE_FEE &&
             ANY(one, payments, standing,
                 answers(one, notice) && (one->returned_on != 0 || one->refunded_minor > 0)));
}

/* A check that bounced or was refunded has had its answer, so the notice about it must not wait
 * again. After a payment is removed as a mistake, the notice does wait again. */
void standing_spend_notice(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    const struct standing_payment *payment =
        WITH_ID(payments, work->after, standing_payment_named(event));
    struct standing_cycle *cycles[] = {&work->after->last, &work->after->cycle};
    if ((event->kind != STANDING_ON_FEE_RETURNED && event->kind != STANDING_ON_FEE_REFUNDED) ||
        event->is_undone || payment == NULL)
        return;
    for (size_t i = 0; i < sizeof cycles / sizeof cycles[0]; i++) {
        struct standing_notice *notice = &cycles[i]->notices[STANDING_NOTICE_FEE];
        if (notice->state == STANDING_NOTICE_GIVEN && answers(payment, notice))
            notice->state = STANDING_NOTICE_REFUSED;
    }
}
