/* The sending side of a transfer to another association. standing_move_away() archives each designation that goes,
 * saves its terms in `left` and `left_last`, and marks it in `effects->moves`. The plan then sends it to the other
 * standing as a grant. An Undo is a transfer in the opposite direction, within STANDING_UNDO_DAYS. If the association
 * that gives it back had its own designation of that kind, that one was saved in `replaced`, and takes its slot again. */
#include "standing_rules.h"

#include "wf_staff.h"

#include <string.h>

wf_date standing_following_due(const struct standing_work *work, wf_date due)
{
    enum { MONTHS_APART = 6 };
    wf_date next = standing_due_after(work->association, due);
    bool is_too_soon = next < wf_date_add_months(due, MONTHS_APART) &&
                       ANY(one, designations, work->after, one->term.brought == due);
    return is_too_soon ? standing_due_after(work->association, next) : next;
}

bool standing_has_just_moved(const struct standing_designation *one, wf_date today)
{
    return one->moved.on != 0 && today - one->moved.on <= STANDING_UNDO_DAYS &&
           one->ended.by == STANDING_ENDED_BY_NOTHING;
}

static bool has_just_arrived(const struct standing_designation *one, wf_date today)
{
    return one->status == STANDING_IS_ACTIVE && standing_has_just_moved(one, today);
}

bool standing_has_moved(const struct standing_designation *one)
{
    return one->status == STANDING_IS_ARCHIVED && one->term.due == 0 && one->left.due != 0;
}

bool standing_was_sent_back(const struct standing_designation *one)
{
    return standing_has_moved(one) && one->moved.on == 0;
}

/* An account stays one after its last payment is removed, since that removal can be undone. */
int32_t standing_sent_back(const struct standing *standing)
{
    unsigned sent_back = THOSE(one, standing, standing_was_sent_back(one));
    if (sent_back == 0 || sent_back != THOSE(one, standing, one->status != STANDING_IS_NOTHING))
        return STANDING_NOT_SENT_BACK;
    return standing->payment_count > 0 || standing->returned_count > 0 ||
                   standing->sent_back == STANDING_SENT_BACK_PAID
               ? STANDING_SENT_BACK_PAID
               : STANDING_SENT_BACK;
}

/* Whether this transfer undoes the designation's recent arrival, by sending it back where it came from, in the
 * category that it came in. If this association had the same endorsement active itself, only a transfer that is
 * marked as a mistake is an Undo. Any other is a real move, and takes that endorsement along. */
bool standing_goes_back(const struct standing_event *event, const struct standing_designation *one,
                        wf_date today)
{
    return event->kind == STANDING_ON_TRANSFERRED && has_just_arrived(one, today) &&
           strcmp(one->moved.association, event->transfer.to_association) == 0 &&
           (one->moved.category == 0 || IS_SAME_KIND(&one->moved, one)) &&
           (event->is_undone || one->moved.found != STANDING_IS_ACTIVE);
}

/* Whether this grant undoes the designation's recent transfer away. The limit is one day longer than the
 * sender's, because the sender's time zone may be a day behind. */
bool standing_undoes_move(const struct standing_event *event,
                          const struct standing_designation *one, wf_date today)
{
    return standing_is_transfer_in(event) && event->is_undone &&
           one->status == STANDING_IS_ARCHIVED && one->left.due != 0 &&
           standing_has_just_moved(one, today - 1);
}

/* ---- what the association had before ---- */

void standing_keep_own(struct standing_work *work, struct standing_designation *one,
                       const struct standing_designation *own)
{
    struct standing_designation kept = *own;
    if (one->moved.category == 0 || !standing_has_just_moved(one, work->today) ||
        one->moved.found == STANDING_IS_ACTIVE || own->status == STANDING_IS_NOTHING)
        return;
    /* A transfer can be undone only after the sanction is over, so save the status without it. */
    if (own->status == STANDING_IS_SANCTIONED && work->after->phase == STANDING_SANCTIONED)
        standing_without_sanction(&kept, work->today);
    one->moved.found = kept.status;
    standing_keep_replaced(work->after, &kept);
}

void standing_join_transfers(struct standing_work *work)
{
    const struct standing *const records[] = {work->before, work->event->join.ended};
    for (int32_t i = 0; i < work->after->designation_count && !work->effects->hands_on; i++) {
        struct standing_designation *one = &work->after->designations[i];
        const struct standing_designation *both[] = {STANDING_LIKE(records[0], one),
                                                     STANDING_LIKE(records[1], one)};
        /* `side` indexes the record in which the designation has just arrived: 0 for this one,
         * or else 1 for the one that ended. */
        bool side = both[0] == NULL || !has_just_arrived(both[0], work->today);
        const struct standing_designation *arrival = both[side], *other = both[!side];
        if (arrival == NULL || !has_just_arrived(arrival, work->today))
            continue;
        const struct standing_designation *found = standing_replaced(records[side], arrival);
        one->moved = arrival->moved;
        one->moved.found = STANDING_IS_NOTHING;
        if (found != NULL && arrival->moved.found != STANDING_IS_NOTHING)
            standing_keep_own(work, one, found);
        /* Two records that came from one association are joined there too, and go back as one. */
        if (other != NULL && !(has_just_arrived(other, work->today) &&
                               strcmp(other->moved.association, arrival->moved.association) == 0))
            standing_keep_own(work, one, other);
    }
}

/* After a transfer is undone, the association's own designation goes on. Later events here stay. */
static void resume_local_designation(struct standing_work *work, struct standing_designation *one,
                                     const struct standing_designation *own)
{
    const struct standing_designation united = *one;
    if (one->since <= one->moved.on)
        one->since = one->active_since = own->since;
    one->endorsed_on = own->endorsed_on;
    one->assumed_start = own->assumed_start;
    one->applied_on = own->applied_on;
    one->began_earlier = own->began_earlier;
    one->imported_on = own->imported_on;
    one->granted = own->granted;
    one->emerging = own->emerging;
    one->also = own->also;
    memcpy(one->application, own->application, sizeof one->application);
    memcpy(one->edition, own->edition, sizeof one->edition);
    /* An earlier transfer can be undone next, unless it replaced a designation that is now lost. */
    one->moved = own->moved;
    if (own->moved.found != STANDING_IS_NOTHING)
        memset(&one->moved, 0, sizeof one->moved);
    /* Take back a later due date, unless a renewal on record here has met the own one. */
    if (one->term.due > own->term.due && one->last.due < own->term.due) {
        one->term = own->term;
        one->last = own->last;
        one->is_due_given = own->is_due_given;
        one->time_brought = 0;
    }
    standing_renew_again(work, one, &united);
}

/* Restores the association's own inactive designation. A leave gets its remaining days back. */
static void go_back_to(const struct standing_work *work, struct standing_designation *one,
                       const struct standing_designation *own)
{
    wf_date moved_on = one->moved.on;
    memcpy(one, own, sizeof *one);
    if (one->status == STANDING_IS_ON_LEAVE)
        standing_give_leave_time(work, one, moved_on);
}

/* ---- leaving ---- */

/* Sends a designation away. Returns true if an Undo put the association's own one in its place. */
static bool send_away(struct standing_work *work, struct standing_designation *one, wf_date since)
{
    bool is_undo = standing_goes_back(work->event, one, work->today);
    if (is_undo && one->moved.found != STANDING_IS_NOTHING &&
        standing_replaced(work->after, one) != NULL) {
        const struct standing_designation own = standing_take_replaced(work->after, one);
        standing_note_slip(work, one->moved.on);
        if (own.status == STANDING_IS_ACTIVE)
            resume_local_designation(work, one, &own);
        else
            go_back_to(work, one, &own);
        return true;
    }
    one->left = one->term;
    one->left_last = one->last;
    if (!is_undo && has_just_arrived(one, work->today))
        memcpy(&one->came, &one->moved, sizeof one->came);
    memset(&one->moved, 0, sizeof one->moved);
    if (!is_undo) { /* an Undo cannot itself be undone */
        memcpy(one->moved.association, work->event->transfer.to_association,
               sizeof one->moved.association);
        one->moved.on = work->today;
    }
    standing_stop(work, one, STANDING_IS_ARCHIVED, since);
    one->term = one->last = (struct standing_term){0}; /* it cannot be unarchived here */
    return false;
}

/* Whether an Undo would leave behind something that came with the transfer. */
static bool would_strand(const struct standing_work *work)
{
    return work->event->is_undone &&
           ANY(one, designations, work->after,
               one->moved.category != 0 && standing_has_just_moved(one, work->today) &&
                   strcmp(one->moved.association, work->event->transfer.to_association) == 0 &&
                   !standing_goes_back(work->event, one, work->today));
}

struct wf_verdict standing_move_away(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    const struct wf_association *target =
        wf_policy_association(work->policy->book, event->transfer.to_association);
    if (target == NULL)
        return standing_refuse(STANDING_BECAUSE_ASSOCIATION_UNKNOWN);
    if (target == work->association)
        return standing_refuse(STANDING_BECAUSE_SAME_ASSOCIATION);
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    if (standing_has_plan(after))
        return standing_refuse(STANDING_BECAUSE_PLANNED);
    if (work->today > standing_in_time_until(work, after->cycle.due))
        return standing_refuse(STANDING_BECAUSE_OVERDUE);
    /* Staff must settle an audit first. A portal need not, and the audit then moves along. */
    if (after->audit >= STANDING_AUDIT_ASKED && wf_is_staff(event->transfer.mover))
        return standing_refuse(STANDING_BECAUSE_AUDIT_UNSETTLED);
    if (would_strand(work))
        return standing_refuse(STANDING_BECAUSE_TRANSFER_CHANGED);
    wf_date since = standing_change_day(work), gone = since;
    const struct wf_edition *edition = wf_policy_edition(target, since);
    unsigned moves = 0;
    bool is_own_back = false;
    FOR_EACH (one, designations, after) {
        /* An Undo moves only what goes back. Any other transfer moves each active designation
         * that the target offers. */
        if (event->is_undone ? !standing_goes_back(event, one, work->today)
                             : one->status != STANDING_IS_ACTIVE ||
                                   !wf_policy_offers(edition, one->category, one->age_line))
            continue;
        if (since < one->endorsed_on && wf_is_staff(event->transfer.mover))
            return standing_refuse(STANDING_BECAUSE_ENDS_BEFORE_START);
        if (standing_is_emerging(one) && !standing_goes_back(event, one, work->today))
            return standing_refuse(STANDING_BECAUSE_TRANSFER_EMERGING);
        is_own_back |= send_away(work, one, since);
        standing_report(work, one);
        moves |= standing_bit(after, one);
        gone = standing_later(gone, standing_last_period(one).gone);
    }
    if (moves == 0)
        return standing_refuse(event->is_undone ? STANDING_BECAUSE_TRANSFER_UNKNOWN
                                                : STANDING_BECAUSE_NOT_OFFERED_THERE);
    work->effects->moves = (uint16_t)moves;
    standing_cycle_settle(work);
    if (is_own_back && after->cycle.due < work->before->cycle.due) {
        (work->is_slip ? standing_resume_cycle : standing_give_time)(work, work->today);
        standing_restore_before_grant(work, NULL);
    }
    struct standing_mail *mail = standing_mail_add(work, STANDING_MAIL_TRANSFERRED);
    mail->designations = (uint16_t)moves;
    mail->due = gone;
    if (is_own_back && after->leave_until != 0)
        standing_notify_leave(work);
    return wf_applied();
}
