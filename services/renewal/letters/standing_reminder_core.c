/* Sends three kinds of reminders to renew: those that the policy schedules before the last day on time, one more before
 * a late renewal runs out, and those that a coordinator asks for. A coordinator's reminder waits in `reminds_at` for
 * WF_UNDO_WINDOW, so that it can be withdrawn, unless a deadline would pass meanwhile. A scheduled one is
 * skipped if the person was asked only a few days ago. */
#include "standing_rules.h"

wf_time standing_reminder_at(const struct standing_work *work, int32_t number)
{
    wf_date day = standing_in_time_until(work, work->after->cycle.due) -
                  standing_cycle_edition(work)->renewal_reminder_days[number];
    return standing_midnight(work, day) + STANDING_MORNING;
}

int32_t standing_reminders_past(const struct standing_work *work)
{
    int32_t count = 0;
    while (count < standing_cycle_edition(work)->renewal_reminders &&
           standing_reminder_at(work, count) <= work->now)
        count++;
    return count;
}

static void send_scheduled(struct standing_work *work, wf_date due)
{
    if (work->today - work->after->reminded_by_hand_on < STANDING_REMIND_DAYS ||
        work->today - work->after->asked_on < STANDING_QUIET_DAYS)
        return;
    work->is_scheduled = standing_cycle_mail(work, STANDING_MAIL_REMINDER, due) != NULL;
    /* Whoever has sent the page may still have to pay or join.  No deadline hangs on this letter, so it is not made up
     * for if its day was missed. */
    if (!work->is_scheduled && standing_noticed_since(work) != 0 &&
        !standing_leaves_before(work, due) && standing_is_paused(work->policy, work->after) &&
        work->now - standing_reminder_at(work, work->after->cycle.reminders - 1) < WF_DAY)
        work->is_scheduled = standing_waiting_mail(work) != NULL;
}

struct wf_verdict standing_remind_on_schedule(struct standing_work *work)
{
    struct standing *after = work->after;
    int32_t past = standing_reminders_past(work);
    if (past <= after->cycle.reminders)
        return wf_ignored();
    after->cycle.reminders = past;
    if (!standing_renews_now(work))
        send_scheduled(work, after->cycle.due);
    return wf_applied();
}

/* The policy's last reminder comes again before a late renewal's next deadline: the lapse, or after
 * a lapse the last late day. 0: no late renewal is running. */
static wf_time late_reminder_time(const struct standing_work *work)
{
    const struct standing *after = work->after;
    if (work->association == NULL || standing_is_unreleased(after))
        return 0;
    wf_date due = standing_owed_due(work);
    bool is_listed = due == after->cycle.due;
    if (due == 0 || (is_listed && after->phase != STANDING_GRACE) ||
        standing_awaits_office(work, due))
        return 0;
    const struct wf_edition *edition = standing_edition(work->association, due);
    if (edition->renewal_reminders == 0 || after->late[STANDING_END_RENEWAL].letter[0] != '\0')
        return 0;
    wf_date end = is_listed ? standing_listed_until(work, due) : standing_last_day(work, due);
    wf_date day = end - edition->renewal_reminder_days[edition->renewal_reminders - 1];
    return standing_midnight(work, day) + STANDING_MORNING;
}

void standing_schedule_late_reminder(struct standing_work *work)
{
    wf_time at = late_reminder_time(work);
    bool is_pending = at == work->after->late_reminder_at;
    work->after->late_reminder_at = at > work->now || is_pending ? at : 0;
}

struct wf_verdict standing_remind_late(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->late_reminder_at == 0 || work->now < after->late_reminder_at)
        return wf_ignored();
    after->late_reminder_at = 0;
    if (work->association == NULL)
        return wf_applied();
    standing_try(work);
    if (standing_remind_refusal(work) == STANDING_BECAUSE_NONE)
        send_scheduled(work, standing_owed_due(work));
    return wf_applied();
}

wf_date standing_owed_due(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    const struct standing_designation *late =
        FIRST(one, designations, standing,
              one->overdue && !standing_is_imported_lapse(one) &&
                  work->today <= standing_counts_until(work, one->term.due));
    if (late != NULL && standing->phase != STANDING_RETURNING &&
        standing->phase != STANDING_SANCTIONED)
        return late->term.due;
    if (standing_leaves_before(work, standing->cycle.due))
        return 0;
    if (standing->phase != STANDING_CURRENT)
        return standing->cycle.due;
    wf_date opens = standing_opens(work, standing->cycle.due);
    return opens != 0 && work->today >= opens ? standing->cycle.due : 0;
}

enum standing_reason standing_remind_refusal(const struct standing_work *work)
{
    wf_date due = standing_owed_due(work);
    if (due == 0 && standing_leaves_before(work, work->after->cycle.due))
        return STANDING_BECAUSE_LEAVING;
    bool waits = standing_is_paused(work->policy, work->after) || standing_awaits_office(work, due);
    if (waits && standing_signature_waits(work->after, due))
        return STANDING_BECAUSE_SIGNATURE_WAITS;
    if (waits && standing_noticed_since(work) != 0)
        return STANDING_BECAUSE_NOTICE_WAITS;
    if (due == 0 || standing_needs_by(work->policy, work->after, due, work->today).missing == 0)
        return STANDING_BECAUSE_NOTHING_OWED;
    if (standing_is_unreleased(work->after))
        return STANDING_BECAUSE_UNRELEASED;
    if (work->after->reminds_at != 0)
        return STANDING_BECAUSE_REMINDER_HELD;
    bool was_reminded = work->today - work->after->reminded_on < STANDING_REMIND_DAYS;
    return was_reminded ? STANDING_BECAUSE_REMINDED : STANDING_BECAUSE_NONE;
}

bool standing_is_urgent(const struct standing_work *work)
{
    wf_date due = standing_owed_due(work);
    wf_time later = work->now + WF_UNDO_WINDOW;
    return due != 0 &&
           (work->today == standing_in_time_until(work, due) ||
            work->today == standing_last_day(work, due)) &&
           later >= standing_midnight(work, work->today + 1);
}

/* Writes the reminder only when its hold ends, so it leaves out whatever arrived meanwhile. */
struct wf_verdict standing_send_reminder(struct standing_work *work)
{
    work->after->reminds_at = 0;
    if (standing_remind_refusal(work) == STANDING_BECAUSE_NONE) {
        (void)standing_cycle_mail(work, STANDING_MAIL_REMINDER, standing_owed_due(work));
        work->after->reminded_by_hand_on = work->today;
    }
    return wf_applied();
}

struct wf_verdict standing_remind(struct standing_work *work)
{
    enum standing_reason reason = standing_remind_refusal(work);
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    if (standing_is_urgent(work))
        return standing_send_reminder(work);
    work->after->reminds_at = work->now + WF_UNDO_WINDOW;
    return wf_applied();
}

struct wf_verdict standing_withdraw_reminder(struct standing_work *work)
{
    if (work->after->reminds_at == 0)
        return standing_refuse(STANDING_BECAUSE_REMINDER_UNKNOWN);
    work->after->reminds_at = 0;
    return wf_applied();
}
