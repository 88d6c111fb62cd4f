/* Helpers that leaves, retirements, sanctions, and lapses share. Each designation (one endorsement) has a status, and
 * the standing as a whole has a phase. standing_stop() changes a status, and keeps the dates that an Undo
 * needs. A standing "rests" when nothing is active, and standing_resting() derives its phase from the statuses. A
 * `statuses` argument is a set of STANDING_BIT() values, and a set of designations has one bit for each index. */
#include "standing_rules.h"

wf_date standing_change_day(const struct standing_work *work)
{
    wf_date on = work->event->dated_on;
    return on == 0 || on > work->today ? work->today : on;
}

void standing_stop(struct standing_work *work, struct standing_designation *one,
                   enum standing_status to, wf_date on)
{
    /* An ending keeps these dates, so that after its Undo an earlier leave can still be undone. */
    if (one->status == STANDING_IS_ACTIVE && standing_follows_changes(to))
        one->leave_on = one->leave_until = one->retired_on = one->sanctioned_on =
            one->lapsed_since = 0;
    if (one->status == STANDING_IS_ACTIVE)
        one->active_since = one->since;
    one->status = to;
    one->since = standing_later(on, one->active_since);
    /* These keep the act's own date, by which its Undo finds all that it changed. */
    if (to == STANDING_IS_ON_LEAVE)
        one->leave_on = on;
    else if (to == STANDING_IS_EMERITUS)
        one->retired_on = on;
    else if (to == STANDING_IS_SANCTIONED)
        one->sanctioned_on = on;
    standing_report(work, one);
}

bool standing_follows_changes(enum standing_status status)
{
    return status != STANDING_IS_NOTHING && status != STANDING_IS_ARCHIVED &&
           status != STANDING_IS_ERASED;
}

/* The first day off the registry. A later change, as from a leave to a lapse, must not move it. */
static wf_date gone_since(const struct standing_designation *one)
{
    const wf_date ways[] = {one->leave_on, one->retired_on, one->sanctioned_on};
    wf_date since = one->since;
    bool ended_inactive = one->ended.since != 0 && one->ended.status != STANDING_IS_ACTIVE;
    if (one->status == STANDING_IS_ARCHIVED && !ended_inactive)
        return since;
    if (ended_inactive && one->ended.since < since)
        since = one->ended.since;
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++)
        since = ways[i] != 0 && ways[i] < since ? ways[i] : since;
    return since;
}

/* A change that is dated before the period leaves it empty. */
struct standing_period standing_last_period(const struct standing_designation *one)
{
    if (one->status == STANDING_IS_NOTHING || one->status == STANDING_IS_ERASED)
        return (struct standing_period){0};
    if (one->status == STANDING_IS_ACTIVE)
        return (struct standing_period){.from = one->since};
    wf_date from = one->active_since != 0 ? one->active_since : one->endorsed_on;
    return (struct standing_period){from, standing_later(gone_since(one), from)};
}

/* Whether the designation was active on the event's date, and has missed its renewal since. */
static bool lapsed_after(const struct standing_work *work, const struct standing_designation *one)
{
    return work->before->phase != STANDING_SANCTIONED && one->overdue &&
           standing_change_day(work) < one->since;
}

bool standing_has_lapsed_before(const struct standing_work *work)
{
    return work->after->phase == STANDING_LAPSED &&
           !ANY(one, designations, work->after, lapsed_after(work, one));
}

unsigned standing_change_all(struct standing_work *work, unsigned statuses, enum standing_status to,
                             wf_date since)
{
    unsigned moved = 0;
    FOR_EACH (one, designations, work->after) {
        if (to != STANDING_IS_LAPSED && lapsed_after(work, one)) {
            one->lapsed_since = one->since;
            one->overdue = false;
        } else if ((statuses >> one->status & 1) == 0) {
            continue;
        }
        standing_stop(work, one, to, since);
        moved |= standing_bit(work->after, one);
    }
    return moved;
}

unsigned standing_with_status(const struct standing *standing, unsigned statuses)
{
    return THOSE(one, standing, statuses >> one->status & 1);
}

bool standing_is_barred(const struct standing *standing)
{
    return standing->phase == STANDING_SANCTIONED || standing->lifted_on != 0;
}

bool standing_is_after_sanction(const struct standing *standing)
{
    return standing->lifted_on != 0 || standing_with_status(standing, STANDING_BIT(SANCTIONED));
}

void standing_notify(struct standing_work *work, enum standing_template template,
                     unsigned designations, wf_date since)
{
    if (designations == 0)
        return;
    struct standing_mail *mail = standing_mail_add(work, template);
    mail->designations = (uint16_t)designations;
    mail->due = since;
    mail->until = work->after->leave_until;
}

void standing_rest_in(struct standing_work *work, enum standing_phase phase)
{
    struct standing *after = work->after;
    standing_cycle_settle(work);
    after->leave_until = after->return_on = 0;
    after->phase = phase;
    standing_audit_put_off(after);
}

enum standing_phase standing_resting(const struct standing *standing)
{
    if (standing_with_status(standing,
                             STANDING_BIT(ON_LEAVE))) /* first, because it has a deadline */
        return STANDING_LEAVE;
    if (standing_with_status(standing, STANDING_BIT(LAPSED)))
        return STANDING_LAPSED;
    if (standing_with_status(standing, STANDING_BIT(SANCTIONED)))
        return STANDING_LIFTED;
    if (standing_with_status(standing, STANDING_BIT(EMERITUS)))
        return STANDING_EMERITUS;
    return standing_with_status(standing, STANDING_BIT(ARCHIVED)) ? STANDING_LAPSED : STANDING_NONE;
}

/* A resumed leave gets its end date back, but no earlier than today. */
void standing_rest(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date until = 0;
    FOR_EACH (one, designations, after) {
        if (one->status == STANDING_IS_ON_LEAVE)
            until = standing_later(until, one->leave_until);
    }
    after->phase = standing_resting(after);
    after->leave_until = after->phase == STANDING_LEAVE ? standing_later(until, work->today) : 0;
}

void standing_lapse_all(struct standing_work *work, unsigned statuses, wf_date since)
{
    unsigned moved = standing_change_all(work, statuses, STANDING_IS_LAPSED, since);
    standing_rest_in(work, STANDING_LAPSED);
    standing_notify(work, STANDING_MAIL_LAPSED, moved, since);
}

void standing_recompute_phase(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->phase == STANDING_SANCTIONED &&
        !standing_withdraws(work->event, STANDING_CHANGE_SANCTION))
        return; /* the sanction stays in force */
    after->return_on = after->leave_until = 0;
    standing_cycle_settle(work);
    if (after->cycle.due == 0)
        standing_rest(work);
}

void standing_unlist(struct standing *standing, bool is_by_import)
{
    standing->is_unlisted_by_import =
        is_by_import && (!standing->is_unlisted || standing->is_unlisted_by_import);
    standing->is_unlisted = true;
}

bool standing_has_overdue(const struct standing *standing)
{
    return ANY(one, designations, standing, one->overdue);
}

bool standing_can_return(const struct standing_designation *one)
{
    return one->status == STANDING_IS_LAPSED || one->status == STANDING_IS_ON_LEAVE ||
           one->status == STANDING_IS_SANCTIONED;
}

bool standing_is_out(enum standing_phase phase)
{
    return phase == STANDING_LAPSED || phase == STANDING_LEAVE || phase == STANDING_LIFTED ||
           phase == STANDING_RETURNING;
}
