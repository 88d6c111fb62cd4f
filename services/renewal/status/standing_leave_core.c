/* Puts a person's active endorsements on leave, which stops their renewal until `leave_until`. A reminder goes out
 * STANDING_LEAVE_DAYS before that day, and whoever has not returned by its end lapses. An extension can resume a leave
 * that has run out. Retirement to emeritus status is here too, as a leave without an end. */
#include "standing_rules.h"

struct wf_verdict standing_take_leave(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    if (standing_has_lapsed_before(work))
        return standing_refuse(STANDING_BECAUSE_LAPSED);
    wf_date due = work->after->cycle.due != 0 ? work->after->cycle.due : work->after->last.due;
    int32_t months_max = standing_edition(work->association, due)->leave_months_max;
    if (months_max == 0)
        return standing_refuse(STANDING_BECAUSE_LEAVE_NOT_OFFERED);
    bool is_ahead = standing_is_ahead(work);
    if (!is_ahead && standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    wf_date since = is_ahead ? event->dated_on : standing_change_day(work);
    if (!is_ahead && since > standing_listed_until(work, due)) /* they may yet renew */
        return standing_refuse(STANDING_BECAUSE_LAPSED);
    if (event->leave.until > since && event->leave.until <= work->today)
        return standing_refuse(STANDING_BECAUSE_LEAVE_OVER);
    if (event->leave.until <= standing_later(since, work->today) ||
        event->leave.until > wf_date_add_months(since, months_max))
        return standing_refuse(STANDING_BECAUSE_LEAVE_TOO_LONG);
    if (is_ahead)
        return standing_plan_ahead(work);
    unsigned moved = standing_change_all(work, STANDING_BIT(ACTIVE), STANDING_IS_ON_LEAVE, since);
    standing_rest_in(work, STANDING_LEAVE);
    standing_end_leave_on(work->after, event->leave.until);
    work->after->entered.leave = work->today;
    standing_notify(work, STANDING_MAIL_LEAVE, moved, since);
    return wf_applied();
}

void standing_end_leave_on(struct standing *standing, wf_date until)
{
    standing->leave_until = until;
    FOR_EACH (one, designations, standing) {
        if (one->status == STANDING_IS_ON_LEAVE)
            one->leave_until = until;
    }
}

void standing_notify_leave(struct standing_work *work)
{
    unsigned on_leave = standing_with_status(work->after, STANDING_BIT(ON_LEAVE));
    if (on_leave == 0)
        return;
    const struct standing_designation *one = &work->after->designations[__builtin_ctz(on_leave)];
    standing_notify(work, STANDING_MAIL_LEAVE, on_leave, standing_is_undated(one) ? 0 : one->since);
}

bool standing_leave_ran_out(const struct standing *standing, const struct standing_designation *one)
{
    return standing->phase == STANDING_LAPSED && standing->lifted_on == 0 &&
           one->status == STANDING_IS_LAPSED && one->leave_on != 0 &&
           one->since == one->leave_until + 1;
}

bool standing_resume_leave(struct standing_work *work)
{
    struct standing *after = work->after;
    unsigned ran_out = THOSE(one, after, standing_leave_ran_out(after, one));
    if (ran_out == 0)
        return false;
    FOR_EACH_OF (one, after, ran_out)
        standing_stop(work, one, STANDING_IS_ON_LEAVE, one->leave_on);
    after->phase = STANDING_LEAVE;
    standing_end_leave_on(after, work->event->extension.until);
    if (after->before_return.cut_off_on == 0) {
        standing_notify_leave(work);
        return true;
    }
    /* The end of the leave had cut off a request to return, so that request goes on. */
    after->phase = STANDING_RETURNING;
    after->return_on = after->before_return.cut_off_on;
    after->before_return.cut_off_on = 0;
    standing_return_try(work);
    if (after->phase == STANDING_RETURNING)
        standing_schedule_missing_letter(work);
    return true;
}

static bool leave_waits(const struct standing_work *work)
{
    return standing_waits(work->after, STANDING_END_LEAVE) ||
           standing_is_paused(work->policy, work->after);
}

static wf_time leave_ends(const struct standing_work *work)
{
    if (leave_waits(work))
        return WF_NEVER;
    return standing_midnight(work, work->after->leave_until + 1);
}

/* The next deadline of a leave: its reminder, or else its end. There is no reminder if the leave
 * began or the return was requested on or after the reminder's day, or if the person plans to leave for good. */
wf_time standing_leave_deadline(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    wf_date day = standing->leave_until - STANDING_LEAVE_DAYS;
    if (standing->reminded_of == standing->leave_until || day <= standing->phase_since ||
        leave_waits(work) || standing_leaves_by(standing, standing->leave_until))
        return leave_ends(work);
    return standing_midnight(work, day) + STANDING_MORNING;
}

struct wf_verdict standing_leave_time(struct standing_work *work)
{
    if (work->now < standing_leave_deadline(work))
        return wf_ignored();
    standing_return_try(work); /* the rules may ask for less by now */
    if (work->after->leave_until == 0)
        return wf_applied();
    if (work->now < leave_ends(work)) {
        work->after->reminded_of = work->after->leave_until;
        standing_notify(work, STANDING_MAIL_LEAVE_ENDING,
                        standing_with_status(work->after, STANDING_BIT(ON_LEAVE)), 0);
        return wf_applied();
    }
    if (work->after->before_return.is_kept)
        work->after->before_return.cut_off_on = work->after->return_on;
    standing_lapse_all(work, STANDING_BIT(ON_LEAVE), work->after->leave_until + 1);
    return wf_applied();
}

struct wf_verdict standing_retire(struct standing_work *work)
{
    const struct wf_edition *edition = wf_policy_edition(
        work->association, standing_is_ahead(work) ? work->event->dated_on : work->today);
    if (standing_has_lapsed_before(work))
        return standing_refuse(STANDING_BECAUSE_LAPSED);
    if (!edition->emeritus)
        return standing_refuse(STANDING_BECAUSE_EMERITUS_NOT_OFFERED);
    if (standing_is_ahead(work))
        return standing_plan_ahead(work);
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    wf_date since = standing_change_day(work);
    unsigned moved = standing_change_all(work, STANDING_BIT(ACTIVE) | STANDING_BIT(ON_LEAVE),
                                         STANDING_IS_EMERITUS, since);
    standing_rest_in(work, STANDING_EMERITUS);
    work->after->entered.retirement = work->today;
    standing_notify(work, STANDING_MAIL_EMERITUS, moved, since);
    return wf_applied();
}
