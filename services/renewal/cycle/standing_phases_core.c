/* Moves a renewal through its phases as time passes: CURRENT until it opens, OPEN through the last day on time, GRACE
 * while a late person stays on the registry, and then the lapse. standing_next_deadline() tells the runtime when to
 * send the next tick, and standing_cycle_time() handles a tick for the cycle. A tick that comes long after its time
 * means that Endorse was down, and near a deadline the person then gets more days. A designation (one endorsement) is
 * `overdue` if it lapsed by missing a renewal that facts dated in time can still complete. */
#include "standing_rules.h"

/* The moment after the last day on time. */
static wf_time due_ends(const struct standing_work *work)
{
    return standing_midnight(work, standing_in_time_until(work, work->after->cycle.due) + 1);
}

void standing_lapse_overdue(struct standing_work *work, struct standing_designation *one,
                            wf_date since)
{
    standing_stop(work, one, STANDING_IS_LAPSED, since);
    one->overdue = one->takes_later_hours = true;
}

void standing_undo_lapse(struct standing_work *work, struct standing_designation *one)
{
    one->overdue = false;
    one->status = STANDING_IS_ACTIVE;
    one->since = one->active_since;
    standing_report(work, one);
}

void standing_revive(struct standing_work *work, struct standing_designation *one)
{
    if (standing_earliest_due(work->after) == 0) {
        standing_keep_way_back(work->after);
        work->after->entered.revival = work->today;
    }
    work->after->return_on = 0;
    standing_undo_lapse(work, one);
}

static void lapse(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = after->cycle.due;
    wf_date since = standing_listed_until(work, due) + 1;
    /* The lapse can be recorded after its date, as when an extension is undone. */
    bool is_late_possible =
        standing_last_day(work, due) >= since && standing_last_day(work, due) >= work->today;
    unsigned fallen = 0;
    FOR_EACH (one, designations, after) {
        if (!standing_is_due(one, due) || standing_lacks_only_decision(work, one))
            continue;
        standing_lapse_overdue(work, one, since);
        fallen |= standing_bit(after, one);
    }
    struct standing_mail *mail =
        is_late_possible ? standing_cycle_mail(work, STANDING_MAIL_LATE, due) : NULL;
    if (mail == NULL)
        mail = standing_mail_add(work, STANDING_MAIL_LAPSED);
    mail->designations = (uint16_t)fallen;
    mail->due = since;
    standing_cycle_settle(work);
}

/* Handles the end of the last day on time: the renewal completes, the grace period begins, or the person lapses. */
static struct wf_verdict time_due(struct standing_work *work)
{
    wf_date due = work->after->cycle.due;
    if (standing_renews_now(work))
        return wf_applied();
    if (standing_listed_until(work, due) > standing_in_time_until(work, due)) {
        work->after->phase = STANDING_GRACE;
        if (work->today <= standing_listed_until(work, due))
            (void)standing_cycle_mail(work, STANDING_MAIL_OVERDUE, due);
    } else {
        lapse(work);
    }
    return wf_applied();
}

/* When the phase CURRENT ends: at the start of the window, or without one at the first reminder, and no later than
 * due_ends().  Someone endorsed or reinstated after the opening hears the next morning, when their other facts have
 * arrived. */
wf_time standing_opening(const struct standing_work *work)
{
    wf_date opens = standing_opens(work, work->after->cycle.due);
    wf_time end = due_ends(work);
    wf_time at = end;
    if (opens != 0)
        at = standing_midnight(work, opens);
    else if (standing_cycle_edition(work)->renewal_reminders > 0)
        at = standing_reminder_at(work, 0);
    wf_time morning = standing_midnight(work, work->after->phase_since + 1) + STANDING_MORNING;
    if (work->after->phase_since != 0 && at < morning)
        at = morning;
    return at < end ? at : end;
}

/* Whether a coordinator's reminder has already said that the renewal is open. A reminder from the
 * day of the last renewal does not count, since it may have been about that renewal. */
static bool has_heard_of_opening(const struct standing_work *work)
{
    const struct standing *after = work->after;
    wf_date opens = standing_opens(work, after->cycle.due);
    return opens != 0 && after->reminded_by_hand_on >= opens &&
           after->reminded_by_hand_on >= after->phase_since + (after->last.due != 0);
}

static struct wf_verdict time_current(struct standing_work *work)
{
    wf_date due = work->after->cycle.due;
    if (work->now < standing_opening(work))
        return wf_ignored();
    bool has_heard = has_heard_of_opening(work);
    standing_cycle_open(work);
    if (standing_renews_now(work))
        return wf_applied();
    if (work->now >= due_ends(work))
        return time_due(work);
    if (has_heard)
        return wf_applied();
    (void)standing_cycle_mail(
        work, standing_opens(work, due) != 0 ? STANDING_MAIL_OPENED : STANDING_MAIL_REMINDER, due);
    return wf_applied();
}

static wf_time grace_ends(const struct standing_work *work)
{
    return standing_midnight(work, standing_listed_until(work, work->after->cycle.due) + 1);
}

static wf_time next_reminder(const struct standing_work *work)
{
    int32_t past = work->after->cycle.reminders;
    return past < standing_cycle_edition(work)->renewal_reminders ? standing_reminder_at(work, past)
                                                                  : WF_NEVER;
}

/* Reminders go on during a pause for a notice, although nothing else does. */
static bool reminds_while_paused(const struct standing *standing)
{
    return standing->phase == STANDING_OPEN && standing_noticed_needs(&standing->cycle) != 0;
}

static wf_time cycle_deadline(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    if (standing_waits(standing, STANDING_END_RENEWAL))
        return WF_NEVER;
    if (standing_is_paused(work->policy, standing))
        return reminds_while_paused(standing) ? next_reminder(work) : WF_NEVER;
    if (standing->phase == STANDING_CURRENT)
        return standing_opening(work);
    if (standing->phase == STANDING_GRACE)
        return grace_ends(work);
    return wf_earlier(next_reminder(work), due_ends(work));
}

struct deadline {
    wf_time at;
    wf_date end;  /* the last day that it leads up to */
    bool is_late; /* that day ends the late period */
};

/* The next deadline that the person would have without their extension. It fires only to detect an
 * outage, so that they get the same days as everyone else. */
static struct deadline unextended_deadline(const struct standing_work *work)
{
    const struct standing_cycle *cycle = &work->after->cycle;
    const struct wf_edition *edition = standing_cycle_edition(work);
    wf_time since = cycle->deadline.watched_at;
    if (since == 0 || work->after->code_awaited_on != 0 ||
        standing_waits(work->after, STANDING_END_RENEWAL) ||
        standing_is_paused(work->policy, work->after))
        return (struct deadline){.at = WF_NEVER};
    const struct standing_deadline unextended = standing_deadline_unextended(&cycle->deadline);
    struct standing_dates dates = standing_deadline_dates(&unextended, cycle->due);
    wf_date end = dates.on_time_until, opens = standing_opens(work, cycle->due);
    if (work->after->phase == STANDING_GRACE || standing_midnight(work, end + 1) <= since) {
        end = standing_late_end(&dates, cycle->due, wf_policy_listed_until(edition, cycle->due),
                                dates.held_until);
        bool is_ahead = end > dates.on_time_until && standing_midnight(work, end + 1) > since;
        return (struct deadline){is_ahead ? standing_midnight(work, end + 1) : WF_NEVER, end, true};
    }
    if (work->after->phase == STANDING_CURRENT && opens != 0)
        return (struct deadline){standing_opening(work), end, false};
    for (int32_t i = 0; i < edition->renewal_reminders; i++) {
        wf_time at =
            standing_midnight(work, end - edition->renewal_reminder_days[i]) + STANDING_MORNING;
        if (at > since)
            return (struct deadline){at, end, false};
    }
    return (struct deadline){standing_midnight(work, end + 1), end, false};
}

/* The days by which to move the last day `end`, if the deadline `at` fires late after an outage.
 * Example: down from December 26 through January 5, an `end` of December 31 moves to January 12. */
static int32_t days_of_outage(const struct standing_work *work, wf_time at, wf_date end)
{
    const struct wf_event_meta *meta = &work->event->meta;
    if (meta->happened == 0 || work->before->is_behind)
        return 0;
    /* New rules can put the deadline before the time for which its timer was set. */
    wf_time missed = at > meta->happened ? at : meta->happened;
    int32_t days_left = end - work->today;
    /* No days are given if enough are left, or if the tick is only a little late: by less than a day, or by less
     * than STANDING_OUTAGE_HOURS once `end` has passed. */
    if (days_left >= STANDING_OUTAGE_DAYS ||
        missed > work->now - (days_left < 0 ? STANDING_OUTAGE_HOURS * WF_HOUR : WF_DAY))
        return 0;
    int32_t days_left_then =
        end - wf_policy_local_date(work->policy->book, work->association, missed);
    return (days_left_then > STANDING_OUTAGE_DAYS ? days_left_then : STANDING_OUTAGE_DAYS) -
           days_left;
}

/* Gives the `days` by which an outage moves the person's deadline, and at least the dates that it gives without their
 * extension, which would be `unextended_days` later than `unextended`.  Those dates stay after an Undo.  In the late
 * period only its end moves. */
static void give_outage_time(struct standing_work *work, int32_t days, struct deadline unextended,
                             int32_t unextended_days)
{
    struct standing_time time = {.cause = STANDING_FOR_OUTAGE};
    wf_date week_ends = work->today + STANDING_OUTAGE_DAYS;
    if (days > 0 && work->after->phase == STANDING_GRACE) {
        time.held_until = standing_renew_by(work) + days;
    } else if (days > 0) {
        time.days = days;
        time.lost_until = work->today;
        time.on_time_until = week_ends;
    }
    if (unextended_days > 0) {
        wf_date *end = unextended.is_late ? &time.held_until : &time.on_time_until;
        *end = standing_later(*end, unextended.end + unextended_days);
        time.late_days = unextended.is_late ? 0 : standing_later(0, unextended_days - time.days);
    }
    standing_add_time(work, work->after->cycle.due, time);
}

/* Tells the person of the later deadline that an outage gave them, unless they lack nothing. */
static struct wf_verdict time_after_outage(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date due = after->cycle.due;
    bool opens = after->phase == STANDING_CURRENT && standing_opens(work, due) != 0;
    if (after->phase == STANDING_CURRENT)
        standing_cycle_open(work);
    if (standing_renews_now(work))
        return wf_applied();
    after->cycle.reminders = standing_reminders_past(work);
    work->effects->outage_until = standing_renew_by(work);
    (void)standing_cycle_mail(work, opens ? STANDING_MAIL_OPENED : STANDING_MAIL_REMINDER, due);
    return wf_applied();
}

static struct wf_verdict time_in_phase(struct standing_work *work)
{
    if (work->after->phase == STANDING_CURRENT)
        return time_current(work);
    if (work->after->phase == STANDING_OPEN)
        return work->now >= due_ends(work) ? time_due(work) : standing_remind_on_schedule(work);
    if (work->now < grace_ends(work))
        return wf_ignored();
    if (!standing_renews_now(work))
        lapse(work);
    return wf_applied();
}

struct wf_verdict standing_cycle_time(struct standing_work *work)
{
    struct standing_cycle *cycle = &work->after->cycle;
    if (standing_is_paused(work->policy, work->after))
        return reminds_while_paused(work->after) ? standing_remind_on_schedule(work) : wf_ignored();
    struct deadline unextended = unextended_deadline(work);
    wf_date due = cycle->due, end = standing_renew_by(work);
    int32_t outage_days = days_of_outage(work, cycle_deadline(work), end);
    int32_t unextended_outage_days = days_of_outage(work, unextended.at, unextended.end);
    if (cycle->deadline.watched_at != 0 && (unextended.at <= work->now || outage_days > 0))
        cycle->deadline.watched_at = work->now;
    if (outage_days > 0 || unextended_outage_days > 0) {
        give_outage_time(work, outage_days, unextended, unextended_outage_days);
        standing_follow_dates(work, due);
        if (cycle->due != due)
            return wf_applied();
        if (standing_renew_by(work) > end)
            return time_after_outage(work);
    }
    struct wf_verdict verdict = time_in_phase(work);
    return unextended.at <= work->now ? wf_applied() : verdict;
}

wf_time standing_phase_deadline(const struct standing_policy *policy,
                                const struct standing *standing)
{
    struct standing_work work = standing_view(policy, standing, 0);
    if (work.association == NULL || standing_is_unreleased(standing))
        return WF_NEVER;
    if (standing->code_awaited_on != 0)
        return standing_midnight(&work, standing->code_awaited_on + 1) + STANDING_MORNING;
    if (standing->leave_until != 0)
        return standing_leave_deadline(&work);
    return standing->cycle.due != 0 ? cycle_deadline(&work) : WF_NEVER;
}

wf_time standing_next_deadline(const void *policy, const void *state)
{
    struct standing_work work = standing_view(policy, state, 0);
    const struct standing *standing = work.after;
    wf_time next = wf_earlier(WF_NEVER, wf_earlier(standing->asks_at, standing->reminds_at));
    if (work.association == NULL || standing_is_unreleased(standing))
        return standing_plan_begins(&work);
    next = wf_earlier(next, standing->late_reminder_at);
    next = wf_earlier(next, standing_plan_begins(&work));
    next = wf_earlier(next, standing_phase_deadline(policy, standing));
    if (standing->leave_until != 0 || standing->cycle.due == 0)
        return next;
    next = wf_earlier(next, unextended_deadline(&work).at);
    return wf_earlier(next, standing_audit_ends(&work));
}
