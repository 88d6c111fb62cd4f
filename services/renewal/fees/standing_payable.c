/* Answers the questions about money that the workspace and the letters ask of a standing: which renewal a payment is
 * for, what is still owed, and whether a missed renewal can still be completed. Nothing here changes the standing. Most
 * functions take a struct standing_case, which is a standing with its policy and today's date, and VIEW_OF() lets them
 * ask the core's rules. standing_removal() predicts what a withdrawal would do by running the real step on a copy. */
#include "standing_payable.h"

#include "standing_rules.h"

#include "wf_fees.h"

#include <glib.h>
#include <string.h>

bool standing_is_past_renewing(const struct standing_case *at,
                               const struct standing_designation *one)
{
    return one->overdue && at->association != NULL &&
           at->today > standing_next_due(VIEW_OF(at), one->term.due);
}

wf_date standing_missed_due(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    wf_date due = standing->last.due;
    bool is_missed = ANY(one, designations, standing, one->overdue && one->term.due == due) &&
                     (standing->phase == STANDING_LAPSED || standing->cycle.due != 0) &&
                     at->today <= standing_next_due(VIEW_OF(at), due);
    return is_missed ? due : 0;
}

wf_date standing_missed_until(const struct standing_case *at)
{
    wf_date due = standing_missed_due(at),
            until = due != 0 ? standing_counts_until(VIEW_OF(at), due) : 0;
    return until < at->today ? until : 0;
}

bool standing_is_missed_charged(const struct standing_case *at)
{
    if (standing_missed_until(at) == 0)
        return false;
    struct standing_account account = standing_account(VIEW_OF(at));
    const struct standing_line *line = standing_line_of(&account, at->standing->last.due);
    return line != NULL && line->is_open;
}

struct standing_unjoined standing_unjoined(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    struct standing_unjoined found = {0};
    wf_date last_day = at->association ? standing_missed_until(at) : 0, due = standing->last.due;
    FOR_EACH (one, designations, standing) {
        unsigned lacks = last_day != 0 && one->overdue && one->term.due == due
                             ? standing_lacks(VIEW_OF(at), one, NULL)
                             : 0;
        if ((lacks & WF_NEED_MEMBERSHIP) == 0)
            continue;
        found.through = (wf_date)wf_earlier(found.through, MAX(standing_form_day(&one->term), due));
        if (standing->member_until < due || standing->last.member_from > last_day)
            found.member_by = last_day;
        found.lacks_no_more |= lacks == WF_NEED_MEMBERSHIP;
    }
    return found;
}

wf_date standing_payment_due(const struct standing_case *at, const struct standing_account *account,
                             int32_t index)
{
    const struct standing *standing = at->standing;
    const struct standing_payment *payment = &standing->payments[index];
    const struct standing_use *use = &account->uses[index];
    wf_date last = standing->last.due;
    if (use->due != 0 || payment->is_for_earlier || payment->kind == STANDING_FEE_REINSTATEMENT)
        return use->due;
    if (use->repeats != 0)
        return account->lines[use->repeats - 1].charge.due;
    /* Money that went back, became a gift, waits for a decision, or paid a charge without a due date is for no renewal
     * that we know. */
    if (use->left == 0 || use->left < standing_payment_net(payment) || use->is_undecided)
        return 0;
    /* A missed renewal is no longer charged, so only the date says that a credit would pay it. */
    bool is_of_last = (standing_missed_due(at) != 0 || standing->cycle.due == 0) && last != 0 &&
                      payment->paid_on <= standing_counts_until(VIEW_OF(at), last);
    return is_of_last ? last : standing->cycle.due;
}

int64_t standing_owed_for(const struct standing_case *at, wf_date due)
{
    int64_t max = 0, owed = 0;
    FOR_EACH (one, designations, at->standing) {
        if (at->association != NULL && standing_is_open(one, due))
            (void)standing_lacks(VIEW_OF(at), one, &owed);
        max = MAX(max, owed);
    }
    return max;
}

int64_t standing_paid_since(const struct standing *standing, wf_date day)
{
    int64_t paid = 0;
    FOR_EACH (one, payments, standing)
        paid += one->heard_on >= day ? standing_payment_net(one) : 0;
    return paid;
}

wf_date standing_next_paid_due(const struct standing_case *at)
{
    wf_date missed = standing_missed_due(at), due = missed != 0 ? missed : at->standing->cycle.due;
    if (due != 0)
        return due;
    FOR_EACH (one, designations, at->standing) {
        if (one->status != STANDING_IS_NOTHING)
            due = standing_later(due, one->term.due);
    }
    return due;
}

/* The last date of a payment that is taken to be for a renewal without a charge, or 0. The account has no charge
 * for the renewal before an import or a transfer, for one before a grant (which may have replaced an import), or
 * for a free renewal. Money for those would otherwise pay a later renewal. */
wf_date standing_earlier_until(const struct standing_case *at)
{
    /* While a returned check has left such a renewal unpaid, the account does charge it. */
    struct standing_account account = standing_account(VIEW_OF(at));
    if (ANY(line, lines, &account,
            line->charge.kind == STANDING_CHARGE_BOUNCED && line->owed > 0 &&
                line->charge.fee_minor > line->paid_back))
        return 0;
    wf_date latest = 0, due = standing_next_paid_due(at);
    FOR_EACH (one, designations, at->standing) {
        bool has_arrived = one->is_due_given || one->term.brought != 0 || one->last.brought != 0;
        if (due == 0 || (one->term.due != due && one->last.due != due))
            continue;
        bool was_free = one->last.due != 0 && one->last.due < due &&
                        standing_find_charge(at->standing, one->last.due) == NULL;
        wf_date first_charged_due = one->last.due != 0 && !was_free ? one->last.due : one->term.due;
        wf_date earlier_due = standing_hours_begin(VIEW_OF(at), first_charged_due) - 1;
        wf_date until = standing_last_day(VIEW_OF(at), earlier_due) + STANDING_LATE_CHECK_DAYS;
        wf_date begins = wf_fee_cycle_begins(standing_edition(at->association, first_charged_due),
                                             first_charged_due);
        until = until < begins ? until : begins - 1;
        if (!has_arrived && !was_free && until >= one->active_since)
            until = one->active_since - 1;
        latest = until > latest ? until : latest;
    }
    /* Money from after a return is not for a renewal before it. */
    wf_date returned_on = standing_returned_on(at->standing);
    return returned_on != 0 ? MIN(latest, returned_on - 1) : latest;
}

wf_date standing_leave_ended_on(const struct standing *standing)
{
    wf_date ended_on = 0;
    FOR_EACH (one, designations, standing) {
        if (standing_leave_ran_out(standing, one))
            ended_on = standing_later(ended_on, one->leave_until);
    }
    return ended_on;
}

struct standing_removal standing_removal(const struct standing_case *at, enum standing_kind kind,
                                         const char *id, wf_time now)
{
    struct standing after;
    struct standing_effects effects;
    struct standing_event event = {.kind = kind, .is_by_staff = true};
    struct standing_removal removal = {0};
    char *named = kind == STANDING_ON_FEE_WITHDRAWN ? event.payment.id : event.exception.id;
    memcpy(named, id, strlen(id) + 1);
    if (standing_step(at->policy, at->standing, &event, now, &after, &effects).step != WF_APPLIED)
        return removal;
    struct standing_case then = {at->policy, at->association, &after, at->today};
    for (int32_t i = 0; i < after.designation_count; i++) {
        wf_date due = after.designations[i].term.due;
        removal.is_put_off |= after.designations[i].lost_while_out != 0 && after.cycle.due == 0;
        if (due >= at->standing->designations[i].term.due)
            continue;
        removal.due = due;
        removal.owed = standing_owed_for(&then, due);
        removal.is_late = standing_is_late(VIEW_OF(&then), due);
        removal.lapses = after.designations[i].overdue;
    }
    return removal;
}
