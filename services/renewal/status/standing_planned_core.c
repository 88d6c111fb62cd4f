/* Keeps a leave, emeritus status, or an ending that staff enter ahead of its day. The plan is no status. The tick at
 * the start of that day becomes the act itself, so the ordinary rule and all its follow-ups decide it. Until then, the
 * plan only keeps us from asking for a renewal that the person will not need. If it falls through, they are asked
 * after all, and get the time back. */
#include "standing_rules.h"

enum { MONTHS_AHEAD = 12 };

/* ---- entering and undoing ---- */

bool standing_is_ahead(const struct standing_work *work)
{
    return work->event->is_by_staff && work->event->dated_on > work->today;
}

/* The plan that a leave, a retirement, or an ending would be. */
static struct standing_planned planned_by(const struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing_planned planned = {.on = event->dated_on, .entered_on = work->today};
    if (event->kind == STANDING_ON_ENDED)
        planned.by = event->ending;
    else if (event->kind == STANDING_ON_RETIRED)
        planned.change = STANDING_CHANGE_RETIREMENT;
    else
        planned.change = STANDING_CHANGE_LEAVE;
    planned.until = event->kind == STANDING_ON_LEAVE ? event->leave.until : 0;
    return planned;
}

static unsigned held(const struct standing *standing)
{
    return THOSE(one, standing, standing_follows_changes(one->status));
}

/* Writes about the endorsements that the plan would change, or else about all. */
static void notify(struct standing_work *work, enum standing_template template)
{
    const struct standing_planned *planned = &work->after->planned;
    unsigned changed = standing_with_status(
        work->after,
        STANDING_BIT(ACTIVE) |
            (planned->change == STANDING_CHANGE_RETIREMENT ? STANDING_BIT(ON_LEAVE) : 0));
    standing_notify(work, template,
                    planned->change != 0 && changed != 0 ? changed : held(work->after),
                    planned->on);
}

struct wf_verdict standing_plan_ahead(struct standing_work *work)
{
    struct standing *after = work->after;
    if (held(after) == 0)
        return standing_refuse(STANDING_BECAUSE_NOT_ENDORSED);
    if (work->event->dated_on > wf_date_add_months(work->today, MONTHS_AHEAD))
        return standing_refuse(STANDING_BECAUSE_TOO_FAR_AHEAD);
    if (standing_has_plan(after))
        return standing_refuse(STANDING_BECAUSE_PLANNED);
    after->planned = planned_by(work);
    notify(work, STANDING_MAIL_PLANNED);
    return wf_applied();
}

bool standing_undoes_plan(const struct standing *standing, const struct standing_event *event)
{
    if (standing->planned.on == 0 || standing->died_on != 0)
        return false;
    if (standing->planned.change != 0)
        return standing_withdraws(event, standing->planned.change);
    return event->kind == STANDING_ON_END_WITHDRAWN && event->ending != STANDING_ENDED_BY_DEATH;
}

struct wf_verdict standing_undo_plan(struct standing_work *work)
{
    if (standing_has_plan(work->after))
        notify(work, STANDING_MAIL_UNPLANNED);
    work->after->planned = (struct standing_planned){0};
    return wf_applied();
}

void standing_join_plans(struct standing *after, const struct standing *theirs)
{
    bool is_earlier = standing_has_plan(theirs) &&
                      (!standing_has_plan(after) || theirs->planned.on < after->planned.on);
    if (is_earlier || after->planned.on == 0)
        after->planned = theirs->planned;
}

/* ---- on its day ---- */

wf_time standing_plan_begins(const struct standing_work *work)
{
    return work->association != NULL && standing_has_plan(work->after)
               ? standing_midnight(work, work->after->planned.on)
               : WF_NEVER;
}

struct standing_event standing_planned_act(const struct standing_planned *planned,
                                           const struct standing_event *tick)
{
    struct standing_event act = *tick;
    act.dated_on = planned->on;
    if (planned->change == STANDING_CHANGE_LEAVE) {
        act.kind = STANDING_ON_LEAVE;
        act.leave.until = planned->until;
    } else if (planned->change == STANDING_CHANGE_RETIREMENT) {
        act.kind = STANDING_ON_RETIRED;
    } else {
        act.kind = STANDING_ON_ENDED;
        act.ending = planned->by;
    }
    return act;
}

void standing_refuse_plan(struct standing_work *work, enum standing_reason reason)
{
    work->after->planned.is_refused = true;
    work->effects->reason = (uint16_t)reason;
    notify(work, STANDING_MAIL_UNPLANNED);
}

/* ---- the renewal that is not asked for ---- */

bool standing_leaves_by(const struct standing *standing, wf_date last_day)
{
    return standing_has_plan(standing) && standing->planned.change != STANDING_CHANGE_LEAVE &&
           standing->planned.on <= last_day + 1;
}

bool standing_leaves_before(const struct standing_work *work, wf_date due)
{
    return due != 0 && work->association != NULL && standing_has_plan(work->after) &&
           standing_leaves_by(work->after, standing_listed_until(work, due));
}

/* Whether a record's plan has kept the person from an open renewal. One that is undone on the day of its entry has
 * not, unless a letter was due meanwhile. */
static bool was_kept_from_renewal(const struct standing_work *work, const struct standing *record)
{
    struct standing_work view = standing_view(work->policy, record, work->today);
    return (record->phase == STANDING_OPEN || record->phase == STANDING_GRACE) &&
           standing_leaves_before(&view, record->cycle.due) &&
           (record->planned.has_held_letter || record->planned.entered_on != work->today);
}

/* Asks for the renewal after all, if the plan of `record` no longer spares it. */
static void resume_renewal(struct standing_work *work, const struct standing *record)
{
    struct standing *after = work->after;
    wf_date due = after->cycle.due;
    if (!was_kept_from_renewal(work, record) || standing_leaves_before(work, due))
        return;
    if (due == 0) /* An Undo of this step is no slip, since they have not been asked. */
        after->late[STANDING_END_RENEWAL].withdrawn_on = work->today;
    if (due != record->cycle.due)
        return;
    after->phase = STANDING_CURRENT;
    work->is_slip = false;
    standing_resume_cycle(work, record->planned.entered_on);
    if (!standing_notify_reopened(work, due))
        (void)standing_cycle_mail(work, STANDING_MAIL_REMINDER, due);
}

/* The reminder that a leave ends was held back too. It follows by itself. */
static void resume_leave(struct standing_work *work)
{
    const struct standing *before = work->before;
    wf_date until = work->after->leave_until;
    if (until != 0 && until == before->leave_until && before->reminded_of != until &&
        standing_leaves_by(before, until) && !standing_leaves_by(work->after, until))
        standing_end_leave_on(work->after, standing_later(until, work->today + STANDING_FAIR_DAYS));
}

/* Whether the step leaves nothing for the plan to do. A plan outlasts a death or a removal, which may be a mistake. */
static bool is_overtaken(const struct standing_work *work)
{
    const struct standing *after = work->after;
    enum standing_kind kind = work->event->kind;
    if (after->joined_to[0] != '\0')
        return true;
    if (standing_is_ahead(work) || after->died_on != 0)
        return false;
    return (kind == STANDING_ON_LEAVE && after->planned.change == STANDING_CHANGE_LEAVE) ||
           (kind == STANDING_ON_RETIRED && after->planned.change != 0) ||
           kind == STANDING_ON_ENDED ||
           (held(after) == 0 && !ANY(one, designations, after, standing_is_taken_out(one)));
}

void standing_follow_plan(struct standing_work *work)
{
    if (is_overtaken(work))
        work->after->planned = (struct standing_planned){0};
    resume_renewal(work, work->before);
    if (work->event->kind == STANDING_ON_JOINED && work->event->join.ended != NULL)
        resume_renewal(work, work->event->join.ended);
    resume_leave(work);
}
