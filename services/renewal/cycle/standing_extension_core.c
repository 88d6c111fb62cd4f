/* Gives a person more time, and takes the last extension of a renewal back. The event names only a date, so
 * standing_extend() picks what to extend: a leave, an audit that ends before the renewal, or else the renewal.
 * Extending a missed renewal ends its lapse. An extension that is given after the last day on time lengthens only the
 * late period, so the late fee stays. */
#include "standing_rules.h"

/* Extends a leave, or an audit that ends before the renewal. False: there is neither. */
static bool extend_leave_or_audit(struct standing_work *work, struct wf_verdict *verdict)
{
    struct standing *after = work->after;
    wf_date until = work->event->extension.until;
    bool is_audit = standing_audit_last_day(after) != 0 &&
                    after->audit_until < standing_in_time_until(work, after->cycle.due);
    wf_date *end = is_audit ? &after->audit_until : &after->leave_until;
    if (!is_audit && after->leave_until == 0)
        return false;
    if (until <= *end) {
        *verdict = standing_refuse(STANDING_BECAUSE_EXTENSION_SHORT);
        return true;
    }
    int32_t waited =
        standing_restart_wait(work, is_audit ? STANDING_END_AUDIT : STANDING_END_LEAVE);
    *end = standing_later(until, *end + waited);
    *verdict = wf_applied();
    if (is_audit)
        work->effects->audit_changed = true;
    else
        standing_end_leave_on(after, *end);
    (is_audit ? standing_audit_ask_again : standing_notify_leave)(work);
    return true;
}

/* Reactivates the designations that lapsed by missing this renewal. Signatures that were given for
 * a return count for the renewal too. */
static void resume_missed_renewal(struct standing_work *work, wf_date due)
{
    const struct standing_cycle *was = &work->before->cycle;
    struct standing_cycle *cycle = &work->after->cycle;
    FOR_EACH (one, designations, work->after) {
        if (standing_is_open(one, due) && one->overdue)
            standing_revive(work, one);
    }
    standing_report_open(work, due);
    standing_cycle_settle(work);
    if (was->due != 0)
        return;
    if (cycle->ethics_on == 0 && (was->ethics_on != 0 || was->doubted.on != 0)) {
        cycle->ethics_on = was->ethics_on;
        cycle->doubted = was->doubted;
    }
    if (cycle->no_sanction_on == 0)
        cycle->no_sanction_on = was->no_sanction_on;
}

wf_date standing_overdue_due(const struct standing *standing)
{
    bool has_missed =
        ANY(one, designations, standing, one->overdue && one->term.due == standing->last.due);
    return has_missed ? standing->last.due : standing->cycle.due;
}

/* The day on which these designations lapsed; 0 if one of them did not. */
static wf_date lapsed_on(const struct standing *standing, unsigned designations)
{
    bool are_all = (designations & ~THOSE(one, standing, one->overdue)) == 0;
    return are_all ? standing->designations[__builtin_ctz(designations)].since : 0;
}

struct wf_verdict standing_extend(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date until = work->event->extension.until;
    struct wf_verdict verdict = wf_ignored();
    if (until < work->today)
        return standing_refuse(STANDING_BECAUSE_EXTENSION_SHORT);
    if (standing_resume_leave(work))
        return wf_applied();
    if (extend_leave_or_audit(work, &verdict))
        return verdict;
    wf_date due = standing_overdue_due(after);
    /* A date after the running cycle's due date extends that cycle, not an earlier one that another
     * designation missed. */
    if (after->cycle.due != 0 && until > after->cycle.due)
        due = after->cycle.due;
    if (due == 0 || after->phase == STANDING_SANCTIONED || after->phase == STANDING_ERASED)
        return standing_refuse(STANDING_BECAUSE_NOTHING_ENDS);
    bool is_late = work->today > standing_in_time_until(work, due);
    if (until <= (is_late ? standing_last_day : standing_in_time_until)(work, due))
        return standing_refuse(STANDING_BECAUSE_EXTENSION_SHORT);
    wf_date next = standing_due_after(work->association, due);
    if (next <= standing_grace_end(work, due) || next < standing_following_due(work, due))
        next = wf_policy_next_due(standing_edition(work->association, due), next);
    if (until >= next)
        return standing_refuse(STANDING_BECAUSE_EXTENSION_LONG);
    if (standing_owes_statement(work->policy, after, work->today))
        return standing_refuse(STANDING_BECAUSE_STATEMENT_OWED);
    resume_missed_renewal(work, due);
    standing_restore_aside(work);
    standing_make_up_days(work, due, STANDING_FOR_LETTER,
                          standing_restart_wait(work, STANDING_END_RENEWAL));
    standing_add_time(work, after->cycle.due,
                      (struct standing_time){.cause = STANDING_FOR_EXTENSION,
                                             .on_time_until = is_late ? 0 : until,
                                             .held_until = until});
    after->cycle.deadline.watched_at = work->now;
    if (is_late)
        after->phase = STANDING_GRACE;
    else if (work->today >= standing_opens(work, due))
        standing_cycle_open(work);
    struct standing_mail *mail = standing_cycle_mail(work, STANDING_MAIL_EXTENDED, due);
    if (mail != NULL)
        mail->corrects = lapsed_on(work->before, mail->designations);
    standing_try(work);
    return wf_applied();
}

/* Undoes the last extension. The person was told of it, so a letter names the old date again. If
 * that date has passed, the next tick makes the renewal late or lapses it. */
struct wf_verdict standing_withdraw_extension(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_cycle *cycle = &after->cycle;
    struct standing_dates was = standing_dates_of(after, cycle->due);
    if (!was.has_extension)
        return standing_refuse(STANDING_BECAUSE_EXTENSION_UNKNOWN);
    (void)standing_deadline_remove(&cycle->deadline, STANDING_FOR_EXTENSION, 0);
    /* If the last day is unchanged, as after an outage, the letter must not withdraw it. */
    after->withdrawn_until =
        was.held_until > standing_dates_of(after, cycle->due).held_until ? was.held_until : 0;
    standing_report_open(work, cycle->due);
    if (after->phase == STANDING_OPEN)
        standing_cycle_open(work);
    if (work->today <= standing_renew_by(work))
        (void)standing_cycle_mail(work, STANDING_MAIL_REMINDER, cycle->due);
    return wf_applied();
}
