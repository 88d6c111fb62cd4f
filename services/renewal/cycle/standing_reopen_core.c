/* Opens a complete renewal again when something that it needed is withdrawn, such as a payment or hours. Rules call
 * standing_recheck_last_renewal() after the withdrawal. It judges each designation's previous term (`last`) before and
 * after the step, and reopens it only if the step made the difference. The person then gets time to renew, unless staff
 * undid their own act on the day of its entry (a slip), or the renewal had ended a lapse. A loss to an inactive
 * designation is noted in `lost_while_out`, and judged when it is active again. */
#include "standing_rules.h"

#include <string.h>

bool standing_is_reopened(const struct standing_designation *one)
{
    return one->reopened.due != 0 && standing_is_open(one, one->reopened.due);
}

/* The day of entry of the payment that the event removes, or that was returned; else 0. */
static wf_date lost_payment_heard_on(const struct standing_work *work)
{
    enum standing_kind kind = work->event->kind;
    const struct standing_payment *lost =
        WITH_ID(payments, work->before, standing_payment_named(work->event));
    bool is_loss = kind == STANDING_ON_FEE_WITHDRAWN || kind == STANDING_ON_FEE_RETURNED ||
                   kind == STANDING_ON_PAPER;
    return is_loss && lost != NULL ? lost->heard_on : 0;
}

/* Whether the reopening renewal was late, or would have been without what the event took back. If
 * so, the mistake cost the person no day on time, and the late fee stays. */
static bool was_late(const struct standing_work *work, unsigned designations, wf_date due)
{
    const struct standing *before = work->before;
    const struct standing_event *event = work->event;
    struct standing_work then = standing_view(work->policy, before, work->today);
    wf_date in_time_until = standing_in_time_until(&then, due);
    bool is_late = before->phase == STANDING_GRACE && before->cycle.due == due;
    FOR_EACH_OF (one, before, designations)
        is_late |= standing_form_day(&one->last) > in_time_until;
    struct standing_account account = standing_account(&then);
    const struct standing_line *line = standing_line_of(&account, due);
    is_late |= lost_payment_heard_on(work) > in_time_until || (line != NULL && line->late > 0);
    FOR_EACH (one, exceptions, before)
        is_late |= one->due == due && one->on > in_time_until &&
                   (strcmp(one->requirement, STANDING_FEE_CODE) == 0 ||
                    (event->kind == STANDING_ON_EXCEPTION_WITHDRAWN &&
                     strcmp(one->id, event->exception.id) == 0));
    return is_late && work->today > in_time_until;
}

void standing_ask_again(struct standing_work *work, bool is_late)
{
    standing_uncharge(work, work->after->cycle.due);
    if (is_late) {
        standing_give_late_time(work, work->today);
        return;
    }
    standing_give_time(work, work->today);
    standing_cycle_open(work);
}

void standing_revert_to_last_term(const struct standing_work *work,
                                  struct standing_designation *one, enum standing_loss lost)
{
    one->reopened.next = one->term;
    one->term = one->last;
    one->last = (struct standing_term){0};
    one->reopened.due = one->term.due;
    one->reopened.on = work->today;
    one->reopened.lost = lost;
    one->reopened.is_notified = false;
    one->reopened.precedes_failure = standing_audit_has_failed(work->before) &&
                                     standing_waiver(work->before, one->term.due, "audit") == NULL;
}

/* Restores the lapse that a mistaken renewal had ended. The mistake cost the person no day. */
static void lapse_again(struct standing_work *work, unsigned designations)
{
    struct standing *after = work->after;
    wf_date since = 0, first_day_off = standing_listed_until(work, after->cycle.due) + 1;
    standing_audit_postpone(work);
    FOR_EACH_OF (one, after, designations) {
        one->reopened.is_notified = true;
        since = one->last_lapsed_on =
            one->last_lapsed_on != 0 ? one->last_lapsed_on : first_day_off;
        standing_lapse_overdue(work, one, since);
    }
    standing_notify(work, STANDING_MAIL_LAPSED, designations, since);
    standing_cycle_settle(work);
}

/* Whether the last renewal ended a lapse after the late period, and the event takes back what was entered after that lapse.  A payment
 * counts if it was entered after the last day to renew.  Without one, an undone import, a paper form's event, or a
 * lost membership counts. */
static bool undoes_late_entry(const struct standing_work *work,
                              const struct standing_designation *one, enum standing_loss lost)
{
    wf_date heard_on = lost_payment_heard_on(work);
    wf_date last_day = standing_last_day(work, one->last.due);
    return one->last_lapsed_on != 0 && (one->last_done_on == 0 || one->last_done_on > last_day) &&
           (heard_on != 0 ? heard_on > last_day
                          : work->event->undoes_import || work->event->kind == STANDING_ON_PAPER ||
                                lost == STANDING_LOST_MEMBERSHIP);
}

/* Reopens the last renewal of these designations.  The first case that fits applies:
 *   each loses what had ended its lapse         they lapse again
 *   it had ended a lapse, and waits for staff   they lapse again, and wait off the registry
 *   a slip, and the renewal waits for staff     it is open again
 *   a slip, after the last day on the registry  they lapse again
 *   any other slip                              the phase follows the dates, and no deadline moves
 *   no slip                                     the person gets time to renew */
void standing_reopen(struct standing_work *work, unsigned designations, enum standing_loss lost)
{
    struct standing *after = work->after;
    bool is_slip =
        (designations & ~THOSE(one, after, standing_is_slip(work, one->last_done_on))) == 0;
    bool was_lapsed = (designations & ~THOSE(one, after, undoes_late_entry(work, one, lost))) == 0;
    FOR_EACH_OF (one, after, designations) {
        standing_revert_to_last_term(work, one, lost);
        standing_uncharge(work, one->term.due);
        standing_report(work, one);
    }
    standing_cycle_settle(work);
    /* The renewal may be back in its wait for the office, in which no deadline passes. */
    bool waits = standing_is_paused(work->policy, after);
    if (was_lapsed ||
        (waits ? (designations & THOSE(one, after, one->last_lapsed_on == 0)) == 0
               : is_slip && work->today > standing_listed_until(work, after->cycle.due))) {
        lapse_again(work, designations);
        return;
    }
    /* An audit that staff started belongs to no one renewal, so it stays open. A corrected date
     * leaves any audit open, since the correction's Undo could not bring the audit back. */
    if (!after->ordered.is_so && (lost != STANDING_LOST_DATE || work->event->is_undone))
        standing_audit_postpone(work);
    if (is_slip && waits)
        standing_cycle_open(work);
    else if (is_slip)
        standing_go_by_dates(work);
    else
        standing_ask_again(work, was_late(work, designations, after->cycle.due));
    if (lost == STANDING_LOST_FORM)
        (void)standing_notify_reopened(work,
                                       after->designations[__builtin_ctz(designations)].term.due);
    else
        standing_schedule_missing_letter(work);
}

/* The needs (WF_NEED_ bits) that the designation's previous term lacks, judged by the facts in `standing`. */
static unsigned lacks_for_last(const struct standing_work *work, const struct standing *standing,
                               const struct standing_designation *designation)
{
    struct standing_work judging = *work;
    struct standing_designation one = *designation;
    judging.after = (struct standing *)standing;
    one.term = one.last;
    return standing_lacks(&judging, &one, NULL);
}

/* Whether this step took something from a designation's last renewal. A renewal without a form has
 * no date, so it is judged both as of its due date and as of today. */
static bool has_lost(const struct standing_work *work, int32_t index)
{
    const struct standing_designation *current = &work->after->designations[index],
                                      *previous = &work->before->designations[index];
    unsigned lacks_after = lacks_for_last(work, work->after, current),
             lacked_before = lacks_for_last(work, work->before, previous);
    if (standing_cycle_of(work->after, current->last.due)->due == 0)
        return false; /* its facts are no longer kept, as after a lapse */
    struct standing_work then = *work;
    then.today = work->today < current->last.due ? work->today : current->last.due;
    unsigned lost_then = lacks_for_last(&then, work->after, current) &
                         ~lacks_for_last(&then, work->before, previous);
    return (lacks_after & (~lacked_before | lost_then)) != 0;
}

/* A renewal reopens only if this event removed something it needed, never because a rule
 * changed. */
void standing_recheck_last_renewal(struct standing_work *work, enum standing_loss lost)
{
    unsigned lacking = 0;
    for (int32_t i = 0; i < work->after->designation_count; i++) {
        struct standing_designation *one = &work->after->designations[i];
        bool is_renewed = one->last.due != 0;
        if (lost == STANDING_LOST_AUDIT && one->last.due != one->due_at_result)
            continue; /* this renewal was complete before the audit's result */
        if (one->status != STANDING_IS_ACTIVE && (is_renewed || one->left_last.due != 0) &&
            !one->overdue)
            one->lost_while_out |= 1 << lost;
        if (standing_has_moved(one) && one->lost_while_out != 0)
            one->lost_on = work->today;
        if (one->status == STANDING_IS_ACTIVE && is_renewed && has_lost(work, i))
            lacking |= 1u << i;
    }
    if (lacking != 0)
        standing_reopen(work, lacking, lost);
    else
        standing_reopen_return(work);
}

/* What each loss can take from a renewal. */
static const unsigned needs[] = {[STANDING_LOST_HOURS] = WF_NEED_TRAINING | WF_NEED_RSC,
                                 [STANDING_LOST_PAYMENT] = WF_NEED_FEE,
                                 [STANDING_LOST_EXCEPTION] = ~STANDING_NEEDS_OF_THE_DAY,
                                 [STANDING_LOST_SIGNATURE] = WF_NEED_ETHICS,
                                 [STANDING_LOST_MEMBERSHIP] = WF_NEED_MEMBERSHIP};

/* Changes a copy of the standing as if the inactive designation had resumed its term and cycles. */
static void as_if_back(struct standing *back, struct standing_designation *one)
{
    if (standing_has_moved(one)) {
        one->term = one->left;
        one->last = one->left_last;
    }
    if (back->cycle.due == 0 && back->aside.due == back->last.due &&
        back->last.due != one->last.due) {
        back->cycle = back->last;
        back->last = back->aside.last;
    }
}

bool standing_has_lost_while_out(const struct standing_policy *policy,
                                 const struct standing *standing, int32_t index, wf_date today)
{
    if (standing->designations[index].lost_while_out == 0)
        return false;
    struct standing back = *standing;
    struct standing_designation *one = &back.designations[index];
    as_if_back(&back, one);
    if (one->last.due == 0)
        return false;
    struct standing_work view = standing_view(policy, &back, today);
    if (view.association == NULL || standing_cycle_of(&back, one->last.due)->due == 0)
        return false;
    unsigned lost = 0;
    for (unsigned loss = 0; loss < sizeof needs / sizeof needs[0]; loss++)
        lost |= (one->lost_while_out >> loss & 1) != 0 ? needs[loss] : 0;
    return (lacks_for_last(&view, &back, &back.designations[index]) & lost) != 0;
}

/* If a renewal reopens here, the letter that says "active again" must name its deadline, not the
 * next one. */
void standing_recheck_after_inactive(struct standing_work *work)
{
    struct standing *after = work->after;
    unsigned lacking = 0;
    enum standing_loss lost = STANDING_LOST_HOURS;
    FOR_EACH (one, designations, after) {
        if (one->lost_while_out == 0 || one->status != STANDING_IS_ACTIVE)
            continue;
        bool is_kept = one->last.due != 0 && standing_cycle_of(after, one->last.due)->due != 0;
        unsigned lacks = is_kept ? lacks_for_last(work, after, one) : 0;
        for (unsigned loss = 0; loss < sizeof needs / sizeof needs[0]; loss++) {
            if ((one->lost_while_out >> loss & 1) == 0 || (lacks & needs[loss]) == 0)
                continue;
            lacking |= standing_bit(after, one);
            lost = (enum standing_loss)loss;
        }
        one->lost_while_out = 0;
    }
    if (lacking == 0)
        return;
    standing_reopen(work, lacking, lost);
    FOR_EACH (mail, mails, work->effects) {
        if (mail->template == STANDING_MAIL_REINSTATED || mail->template == STANDING_MAIL_RESTORED)
            mail->due = standing_renew_by(work);
    }
}

bool standing_last_is_complete(const struct standing_work *work,
                               const struct standing_designation *one)
{
    return lacks_for_last(work, work->after, one) == 0;
}

/* A first renewal may ask for less, so a wrong date of endorsement can have completed one. After a
 * lapse, the cycle's facts are gone, and the answer is false. */
bool standing_was_spared(const struct standing_work *work, const struct standing *standing,
                         const struct standing_designation *one,
                         const struct standing_designation *was)
{
    if (one->last.due < one->endorsed_on || standing_cycle_of(standing, one->last.due)->due == 0)
        return false;
    return (lacks_for_last(work, standing, one) & ~STANDING_NEEDS_OF_THE_DAY) != 0 &&
           (lacks_for_last(work, standing, was) & ~STANDING_NEEDS_OF_THE_DAY) == 0;
}

void standing_judge_redated(struct standing_work *work, const struct standing_designation *one,
                            const struct standing_designation *was)
{
    if (one->status == STANDING_IS_ACTIVE && standing_was_spared(work, work->after, one, was))
        standing_reopen(work, standing_bit(work->after, one), STANDING_LOST_DATE);
}
