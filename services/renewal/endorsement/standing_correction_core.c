/* Lets staff correct the category, the date of endorsement, or the due date of a designation (one endorsement of the
 * person). standing_correct() checks the whole correction before it changes anything. The values from before the first
 * correction stay in `granted`, and an Undo is a correction back to them. A first renewal may ask for less, so a
 * corrected date of endorsement can reopen the last renewal. */
#include "standing_rules.h"

#include <string.h>

enum { DUE_DATES_AHEAD = 3 }; /* a due date further ahead is taken for a typo */

static bool is_offered(const struct standing_work *work, wf_date on, int32_t category,
                       int32_t age_line)
{
    return wf_policy_offers(wf_policy_edition(work->association, on), category, age_line);
}

/* Moves a designation to the slot of the right category. The registry and intake key endorsements
 * by category, so the wrong one must stay behind and be reported as never held. */
static struct standing_designation *rename_to(struct standing_work *work,
                                              struct standing_designation *one, int32_t category,
                                              int32_t age_line)
{
    struct standing *after = work->after;
    struct standing_designation *corrected = standing_find(after, category, age_line);
    if (corrected == NULL)
        corrected = &after->designations[after->designation_count++];
    int32_t from = (int32_t)(one - after->designations),
            to = (int32_t)(corrected - after->designations);
    FOR_EACH (kept, replaced, after) {
        if (IS_SAME_KIND(kept, one))
            kept->category = category, kept->age_line = age_line;
    }
    /* `spared` has a bit for each designation's index, so copy the bit to the new index. */
    for (int32_t i = 0; i < after->sanction_count; i++) {
        int32_t *spared = &after->sanctions[i].spared;
        *spared = (*spared & ~(1 << to)) | (*spared >> from & 1) << to;
    }
    memcpy(corrected, one, sizeof *corrected);
    memset(one, 0, sizeof *one);
    one->category = corrected->category;
    one->age_line = corrected->age_line;
    one->since = corrected->since;
    corrected->category = category;
    corrected->age_line = age_line;
    standing_report(work, one);
    return corrected;
}

/* Sets the date of endorsement, and with it the dates that were equal to it.  `applied_on` is never left later. */
static void redate(struct standing_designation *one, wf_date on)
{
    if (one->since == one->endorsed_on)
        one->since = on;
    if (one->active_since == one->endorsed_on)
        one->active_since = on;
    if (one->applied_on == one->endorsed_on || one->applied_on > on)
        one->applied_on = on;
    one->endorsed_on = on;
}

static enum standing_reason correction_refusal(const struct standing_work *work,
                                               const struct standing_designation *one,
                                               const struct standing_granted *corrected)
{
    const struct standing_designation *other = STANDING_LIKE(work->after, corrected);
    bool renames = !IS_SAME_KIND(corrected, one);
    if (renames && other != NULL && other->status != STANDING_IS_NOTHING)
        return STANDING_BECAUSE_HELD_ALREADY;
    if (renames && !work->event->is_undone &&
        !is_offered(work, work->today, corrected->category, corrected->age_line) &&
        !is_offered(work, corrected->endorsed_on, corrected->category, corrected->age_line))
        return STANDING_BECAUSE_NOT_OFFERED;
    if (corrected->endorsed_on == one->endorsed_on || work->event->is_undone)
        return STANDING_BECAUSE_NONE;
    if (corrected->endorsed_on > work->today)
        return STANDING_BECAUSE_DATE_IMPLAUSIBLE;
    /* A first due date that passed without a form does not count as a renewal. */
    bool has_renewed =
        one->last.renewal_on != 0 ||
        (one->last.due != 0 && standing_waiver(work->after, one->last.due, "submission") != NULL);
    if ((one->since != one->endorsed_on && corrected->endorsed_on >= one->since) ||
        (has_renewed && corrected->endorsed_on > one->last.due))
        return STANDING_BECAUSE_STARTS_TOO_LATE;
    return STANDING_BECAUSE_NONE;
}

/* Forgets the original due date, and all of `granted` if the category and the date of endorsement are as granted. */
void standing_settle_due(struct standing_designation *one)
{
    struct standing_granted *first = &one->granted;
    first->due = 0;
    if (IS_SAME_KIND(one, first) && one->endorsed_on == first->endorsed_on) {
        one->applied_on = first->applied_on;
        *first = (struct standing_granted){0};
    }
}

/* Why the due date cannot be corrected to `due`, or NONE. A form on record fixes the date. */
static enum standing_reason due_refusal(const struct standing_work *work,
                                        const struct standing_designation *one, wf_date due)
{
    if (one->term.renewal_on != 0 || one->last.renewal_on != 0)
        return STANDING_BECAUSE_DUE_HAS_FORM;
    if (due < one->endorsed_on)
        return STANDING_BECAUSE_DUE_BEFORE_START;
    if (due == one->last.due && standing_last_is_complete(work, one))
        return STANDING_BECAUSE_DUE_RENEWED; /* it would renew again at once */
    if (one->last.due != 0 && due > one->last.due &&
        wf_policy_due_now(work->association, due) != due)
        return STANDING_BECAUSE_DUE_OFF_RULES; /* standing_realign_due_dates() would move it again */
    if (work->event->is_undone)
        return STANDING_BECAUSE_NONE;
    wf_date latest = work->today - 1;
    for (int i = 0; i < DUE_DATES_AHEAD; i++)
        latest = standing_due_after(work->association, latest);
    /* A past date is allowed only until the next renewal opens, so that just one is owed. */
    wf_date next = standing_due_after(work->association, due), opens = standing_opens(work, next);
    bool has_next_opened =
        opens != 0 ? opens <= work->today : next <= work->today + STANDING_FAIR_DAYS;
    bool is_too_early = one->overdue
                            ? due < work->today
                            : has_next_opened && standing_last_day(work, due) < work->today;
    return is_too_early || due > latest ? STANDING_BECAUSE_DUE_UNFIT : STANDING_BECAUSE_NONE;
}

/* Undoes a due date that was corrected today: restores the cycle that the correction saved. */
static void take_back_slip(struct standing_work *work)
{
    struct standing *after = work->after;
    if (after->aside.due == 0 && after->aside.last.due == after->cycle.due)
        memcpy(&after->cycle, &after->aside.last, sizeof after->cycle);
    standing_resume_cycle(work, work->today);
}

/* Corrects the due date. The person is told the right date, and gets time to meet it. */
static void move_due(struct standing_work *work, struct standing_designation *one, wf_date due)
{
    struct standing *after = work->after;
    bool had_lapsed = one->overdue;
    wf_date renewed_for = one->last.due;
    if (work->event->is_undone) {
        standing_note_slip(work, after->entered.due_date);
    } else if (one->granted.due == 0) {
        after->entered.due_date = work->today;
        if (after->cycle.due != 0) {
            after->aside.due = 0;
            memcpy(&after->aside.last, &after->cycle, sizeof after->cycle);
        }
    }
    if (due <= renewed_for) { /* a renewal without a form had led to the wrong date */
        one->last = (struct standing_term){0};
        standing_uncharge(work, renewed_for);
    }
    one->term.due = due;
    one->term.hours_from = one->last.due != 0 ? one->last.due + 1 : standing_hours_begin(work, due);
    one->term.brought = one->term.brought != 0 ? due : 0;
    one->is_due_given = true;
    if (had_lapsed)
        standing_revive(work, one);
    standing_cycle_settle(work);
    if (had_lapsed && after->aside.due == after->last.due) {
        after->aside.due = due;
        standing_restore_aside(work);
    }
    if (after->cycle.due != work->before->cycle.due && work->is_slip)
        take_back_slip(work);
    else if (after->cycle.due != work->before->cycle.due)
        standing_give_time(work, work->today);
    if (!work->is_slip || work->today <= standing_in_time_until(work, due))
        standing_notify(work, had_lapsed ? STANDING_MAIL_RESTORED : STANDING_MAIL_REDATED,
                        standing_bit(after, one), standing_in_time_until(work, due));
    else if (work->today <= standing_listed_until(work, due))
        (void)standing_cycle_mail(work, STANDING_MAIL_OVERDUE, due);
}

/* A lapsed designation can get a later due date, since a lapse often reveals the wrong one. */
static bool is_correctable(const struct standing_work *work, const struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    return one->status == STANDING_IS_ACTIVE ||
           (one->overdue && event->correction.due > one->term.due &&
            work->after->leave_until == 0 && !standing_is_barred(work->after));
}

struct wf_verdict standing_correct(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing_designation *one = STANDING_LIKE(work->after, event);
    if (one == NULL || one->status == STANDING_IS_NOTHING)
        return standing_refuse(STANDING_BECAUSE_NOT_HELD);
    if (!is_correctable(work, one))
        return standing_refuse(STANDING_BECAUSE_CORRECTS_INACTIVE);
    if (event->is_undone && one->granted.category == 0)
        return standing_refuse(STANDING_BECAUSE_CHANGE_UNKNOWN);
    struct standing_granted current = {one->category, one->age_line, one->endorsed_on,
                                       one->applied_on, 0};
    struct standing_granted original = one->granted.category != 0 ? one->granted : current;
    struct standing_granted corrected = event->is_undone ? original : event->correction;
    if (corrected.category == 0)
        corrected.category = current.category, corrected.age_line = current.age_line;
    if (corrected.endorsed_on == 0)
        corrected.endorsed_on = current.endorsed_on;
    bool renames = !IS_SAME_KIND(&corrected, &current);
    bool moves_due = corrected.due != 0 && corrected.due != one->term.due;
    if (!renames && !moves_due && corrected.endorsed_on == current.endorsed_on)
        return wf_ignored();
    struct standing_designation redated = *one;
    redate(&redated, corrected.endorsed_on);
    enum standing_reason reason = correction_refusal(work, one, &corrected);
    if (reason == STANDING_BECAUSE_NONE && moves_due)
        reason = due_refusal(work, &redated, corrected.due);
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    if (renames)
        one = rename_to(work, one, corrected.category, corrected.age_line);
    const struct standing_designation before_redating = *one;
    redate(one, corrected.endorsed_on);
    if (moves_due) {
        original.due = original.due != 0 ? original.due : one->term.due;
        move_due(work, one, corrected.due);
    }
    one->granted = original;
    if (original.due == 0 || original.due == one->term.due)
        standing_settle_due(one);
    /* A corrected date of endorsement can reopen the last renewal, and its Undo can complete that again.  The Undo
     * itself can reopen only a renewal that was completed under the corrected date (`is_last_redated`). */
    if (!moves_due && (!event->is_undone || one->is_last_redated))
        standing_judge_redated(work, one, &before_redating);
    else if (!moves_due && corrected.endorsed_on != current.endorsed_on)
        standing_renew_again(work, one, &before_redating);
    standing_report(work, one);
    if (renames || corrected.endorsed_on != current.endorsed_on)
        work->effects->corrected = (uint16_t)standing_bit(work->after, one);
    standing_try(work);
    return wf_applied();
}

/* An application never learns of a correction, so its later events still name the category and date
 * that it granted. Rewrites such an event to the corrected values. */
void standing_follow_correction(const struct standing *standing, struct standing_event *event)
{
    bool is_grant = event->kind == STANDING_ON_GRANTED;
    if (!is_grant && event->kind != STANDING_ON_GRANT_WITHDRAWN &&
        event->kind != STANDING_ON_EMERGING_ENDED && event->kind != STANDING_ON_EMERGING_MARKED)
        return;
    bool is_withdrawal = event->kind == STANDING_ON_GRANT_WITHDRAWN;
    wf_date *endorsed_on = is_grant        ? &event->grant.endorsed_on
                           : is_withdrawal ? &event->grant_withdrawal.endorsed_on
                                           : NULL;
    FOR_EACH (one, designations, standing) {
        if (!IS_SAME_KIND(&one->granted, event) ||
            (is_grant && strcmp(one->application, event->grant.application) != 0))
            continue;
        bool is_its_day = endorsed_on != NULL && *endorsed_on == one->granted.endorsed_on;
        if (is_withdrawal && !is_its_day && *endorsed_on != one->active_since)
            continue;
        event->category = one->category;
        event->age_line = one->age_line;
        if (is_its_day)
            *endorsed_on = one->endorsed_on;
        return;
    }
}
