/* Lets a renewal or a return from leave wait while it needs a signature, and the association has neither published a
 * Code of Ethics nor chosen the sample.  The renewal does not open, and sends no reminders.  A tick each morning moves
 * the deadline by the days since `code_awaited_on`, so every other rule can go on judging by that deadline. */
#include "standing_rules.h"

#include "wf_material.h"

static bool awaits_code(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    struct wf_material_need need = {.association = standing->association, .now = work->now};
    if (work->association == NULL || standing_is_unreleased(standing) ||
        !wf_material_is_awaited(work->policy->ethics, WF_MATERIAL_ETHICS, &need))
        return false;
    if (standing->leave_until != 0)
        return standing->phase == STANDING_RETURNING &&
               (standing_return_needs(work->policy, standing, work->today).missing &
                WF_NEED_ETHICS) != 0;
    return standing->cycle.due != 0 &&
           (standing->phase != STANDING_CURRENT || work->now >= standing_opening(work)) &&
           ANY(one, designations, standing,
               standing_is_due(one, standing->cycle.due) &&
                   (standing_lacks(work, one, NULL) & WF_NEED_ETHICS) != 0);
}

void standing_follow_code(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date since = after->code_awaited_on, due = after->cycle.due;
    bool is_leave = after->leave_until != 0;
    after->code_awaited_on = awaits_code(work) ? work->today : 0;
    if (since == 0 || work->association == NULL || due != work->before->cycle.due ||
        (due == 0 && !is_leave))
        return;
    if (is_leave)
        standing_end_leave_on(after, after->leave_until + work->today - since);
    else
        standing_make_up_days(work, due, STANDING_FOR_CODE, work->today - since);
    if (after->code_awaited_on != 0)
        return;
    /* The wait may have begun on the last day.  A renewal that has not opened yet gets its letter when it does. */
    if (after->phase != STANDING_GRACE)
        standing_give_time(work, work->today);
    standing_follow_dates(work, due);
    if (after->phase != STANDING_CURRENT)
        standing_schedule_missing_letter(work);
}

bool standing_looks_for_code(struct standing_work *work)
{
    const struct standing *after = work->after;
    if (after->code_awaited_on == 0)
        return awaits_code(work);
    if (work->now < standing_phase_deadline(work->policy, after))
        return false;
    standing_follow_code(work);
    if (after->code_awaited_on == 0 && after->cycle.due != 0 && after->phase == STANDING_CURRENT)
        (void)standing_cycle_time(work);
    return true;
}
