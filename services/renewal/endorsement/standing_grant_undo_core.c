/* Withdraws a mistaken grant of an endorsement, and keeps what that takes. Before a grant overwrites a designation, a
 * copy goes into `replaced`, which has at most one for each category and age line. An inactive person's progress toward
 * a reinstatement (the way back) goes into `before_grant`. standing_withdraw_grant() restores both. A designation that
 * has a second approval (`also`) rests on the other one instead. */
#include "standing_rules.h"

#include <string.h>

const struct standing_designation *standing_replaced(const struct standing *standing,
                                                     const struct standing_designation *one)
{
    return FIRST(kept, replaced, standing, IS_SAME_KIND(kept, one));
}

struct standing_designation standing_take_replaced(struct standing *standing,
                                                   const struct standing_designation *one)
{
    struct standing_designation *kept = FIRST(other, replaced, standing, IS_SAME_KIND(other, one));
    if (kept == NULL)
        return (struct standing_designation){0};
    const struct standing_designation taken = *kept;
    memmove(kept, &standing->replaced[--standing->replaced_count], sizeof *kept);
    memset(&standing->replaced[standing->replaced_count], 0, sizeof *kept);
    return taken;
}

void standing_keep_replaced(struct standing *standing, const struct standing_designation *one)
{
    (void)standing_take_replaced(standing, one);
    memcpy(&standing->replaced[standing->replaced_count++], one, sizeof *one);
}

bool standing_is_moving_back(const struct standing_work *work,
                             const struct standing_designation *one)
{
    return standing_is_transfer_in(work->event) && one->status == STANDING_IS_ARCHIVED &&
           one->left.due != 0 &&
           (work->event->is_undone || one->endorsed_on == work->event->grant.endorsed_on);
}

void standing_supersede_grant(struct standing_work *work, struct standing_designation *one)
{
    struct standing_designation was = standing_take_replaced(work->after, one);
    if (one->status == STANDING_IS_ACTIVE && one->since == one->active_since)
        one->since = was.active_since;
    one->active_since = was.active_since;
    one->imported_on = was.imported_on;
    if (standing_is_full(&was.emerging) || !standing_is_full(&one->emerging))
        one->emerging = was.emerging;
    one->status_over = was.status_over;
    one->since_over = was.since_over;
    standing_take_term_back(one, &was);
    memcpy(one->application, was.application, sizeof one->application);
    memcpy(one->edition, was.edition, sizeof one->edition);
    standing_keep_own(work, one, &was);
    standing_report(work, one);
}

/* Nothing is saved for a grant that neither awaits an answer nor names a transfer, since it only
 * repeats an earlier grant. */
void standing_save_before_grant(struct standing_work *work, const struct standing_designation *one)
{
    struct standing *after = work->after;
    if (standing_is_moving_back(work, one))
        return;
    (void)standing_take_replaced(after, one);
    if ((work->event->grant.asked == 0 && work->event->grant.from_association[0] == '\0') ||
        after->joined_to[0] != '\0')
        return;
    if (one->status != STANDING_IS_NOTHING)
        standing_keep_replaced(after, one);
    if (after->cycle.due == 0)
        standing_keep_way_back(after);
}

void standing_keep_way_back(struct standing *standing)
{
    struct standing_before_grant *kept = &standing->before_grant;
    kept->is_kept = true;
    kept->out_since = standing_out_since(standing);
    kept->ethics_on = standing->cycle.ethics_on;
    kept->audit = standing->audit;
    kept->way_back = (struct standing_way_back){standing->lifted_on, standing->cycle.no_sanction_on,
                                                standing->return_on};
}

/* Restores what `before_grant` saved, if nothing is active and the person is inactive since the same day as
 * before the grant. If this step ended the cycle, the way back goes to the standing. Otherwise it goes to
 * `later`, the sanction that came after the grant, whose Undo restores it. `later` may be NULL. */
void standing_restore_before_grant(struct standing_work *work, struct standing_sanction *later)
{
    struct standing *after = work->after;
    const struct standing_before_grant *kept = &after->before_grant;
    bool has_ended = work->before->cycle.due != 0 && after->cycle.due == 0;
    if (!kept->is_kept || after->cycle.due != 0 || (!has_ended && later == NULL) ||
        kept->out_since != standing_out_since(after))
        return;
    if (has_ended)
        standing_restore_way_back(after, &kept->way_back);
    else
        later->found = kept->way_back;
    if (work->before->last.due != 0)
        memcpy(&after->last, &work->before->last, sizeof after->last);
    if (after->cycle.ethics_on == 0)
        after->cycle.ethics_on = kept->ethics_on;
    if (work->before->audit == STANDING_AUDIT_NEXT)
        after->audit = kept->audit;
    memset(&after->before_grant, 0, sizeof after->before_grant);
}

/* Withdraws one of two approvals. If it is the first, the designation takes its start and its application from
 * the second (`also`). The due date stays in either case. */
static struct wf_verdict withdraw_one_of_two(struct standing_work *work,
                                             struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    /* Of two approvals of one day, the application tells which is meant. */
    if (one->also.on != event->grant_withdrawal.endorsed_on ||
        (one->active_since == one->also.on && strcmp(one->application, event->application) == 0)) {
        if (one->since == one->active_since)
            one->since = one->also.on;
        if (one->endorsed_on == one->active_since) {
            one->endorsed_on = one->also.on;
            one->applied_on = one->also.applied_on;
        }
        one->active_since = one->also.on;
        one->emerging = one->also.emerging;
        memcpy(one->application, one->also.application, sizeof one->application);
        standing_report(work, one);
    }
    memset(&one->also, 0, sizeof one->also);
    return wf_applied();
}

struct wf_verdict standing_withdraw_grant(struct standing_work *work)
{
    wf_date endorsed_on = work->event->grant_withdrawal.endorsed_on;
    struct standing_designation *one = STANDING_LIKE(work->after, work->event);
    if (standing_follow_emerging(work) || standing_passes_on(work->after, work->event))
        return wf_applied();
    const struct standing_designation *own = one ? standing_replaced(work->after, one) : NULL;
    /* The Undo of a transfer must not bring back what is withdrawn here. */
    if (own != NULL && own->status == STANDING_IS_ACTIVE && own->active_since == endorsed_on) {
        (void)standing_take_replaced(work->after, one);
        one->moved.found = STANDING_IS_NOTHING;
    }
    if (one != NULL && one->also.on != 0 &&
        (one->also.on == endorsed_on ||
         (one->active_since == endorsed_on && one->imported_on == 0)))
        return withdraw_one_of_two(work, one);
    if (one == NULL || one->status == STANDING_IS_NOTHING || one->active_since != endorsed_on)
        return wf_ignored();
    /* Go back to what the grant replaced: the saved copy if there is one, or else only
     * `status_over` and `since_over`. */
    struct standing_designation replaced = standing_take_replaced(work->after, one);
    bool has_saved_copy =
        replaced.status != STANDING_IS_NOTHING && replaced.status == one->status_over;
    wf_date sanctioned_on =
        has_saved_copy || work->after->before_grant.is_kept ? one->sanctioned_on : 0;
    one->status = one->status_over;
    one->since = one->since_over != 0 ? one->since_over : one->since;
    one->active_since = (wf_date)wf_earlier(one->active_since, one->since);
    one->status_over = STANDING_IS_NOTHING;
    one->since_over = 0;
    one->term.renewal_on = 0;
    one->overdue = false;
    memset(&one->ended, 0, sizeof one->ended);
    one->granted = (struct standing_granted){0};
    if (has_saved_copy)
        memcpy(one, &replaced, sizeof *one);
    struct standing_sanction *later = standing_sanction_instead(work, one, sanctioned_on);
    standing_keep_under_sanction(work, one);
    standing_report(work, one);
    standing_recompute_phase(work);
    standing_restore_before_grant(work, later);
    return wf_applied();
}
