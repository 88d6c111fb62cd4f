/* The rules for money that leaves a person's account: a removed payment, a returned check, a refund, and the
 * coordinator's decision to keep what is left as a gift or to make it a credit. A loss of money can reopen the last
 * renewal. Code that removes a payment or a waiver calls standing_before_loss() first and standing_after_loss()
 * afterward. The latter compares the two accounts, and adjusts the late fee and the last day of each stored charge that
 * suffered. Both leave that out for a slip, which staff undo on the day of its entry. */
#include "standing_rules.h"

#include "wf_bulk_key.h"

#include <string.h>

/* Stops refunded money from counting for any further charge. `only` NULL: for all payments. */
static void forfeit_refunds(struct standing_work *work, const struct standing_payment *only)
{
    struct standing_account account = standing_account(work);
    for (int32_t i = 0; i < work->after->payment_count; i++) {
        struct standing_payment *one = &work->after->payments[i];
        if (only == NULL || one == only)
            one->lost_minor = standing_refunded(one) - account.uses[i].given_back;
    }
}

void standing_before_loss(struct standing_work *work, wf_date heard_on)
{
    if (!standing_is_slip(work, heard_on))
        forfeit_refunds(work, NULL);
}

/* Whether the renewal due on `due` can reopen: it is the last one, and no lapse has followed. */
static bool can_reopen(const struct standing *standing, wf_date due)
{
    return due != 0 && ANY(one, designations, standing, one->last.due == due && !one->overdue) &&
           (standing_cycle_of(standing, due)->due != 0 || standing->aside.last.due == due);
}

/* If money that was sent for the running renewal now covers the last one instead, gives the person
 * time and tells them what is missing. */
static void extend_running_if_underpaid(struct standing_work *work, struct standing_account *was)
{
    wf_date due = work->after->cycle.due;
    struct standing_account is = standing_account(work);
    const struct standing_line *old = standing_line_of(was, due),
                               *line = standing_line_of(&is, due);
    if (due == 0 || old == NULL || line == NULL || line->paid >= old->paid)
        return;
    (work->after->phase == STANDING_GRACE ? standing_give_late_time
                                          : standing_give_time)(work, work->today);
    standing_schedule_missing_letter(work);
}

/* A renewal that went along with a transfer stands even after a slip, so it cannot become late. */
static void drop_late_fee_if_transferred(struct standing_work *work,
                                         const struct standing_account *was)
{
    struct standing *after = work->after;
    FOR_EACH (charge, charges, after) {
        if (charge->done_on == work->today &&
            was->lines[INDEX_OF(charge, charges, after)].late == 0 &&
            ANY(one, designations, after,
                standing_has_moved(one) && one->left_last.due == charge->due))
            charge->late_minor = 0;
    }
}

void standing_after_loss(struct standing_work *work, wf_date heard_on)
{
    struct standing_work then = standing_view(work->policy, work->before, work->today);
    struct standing_account was = standing_account(&then);
    if (standing_is_slip(work, heard_on)) {
        drop_late_fee_if_transferred(work, &was);
        return;
    }
    for (int32_t i = 0; i < work->after->charge_count; i++) {
        struct standing_charge *charge = &work->after->charges[i];
        struct standing_account is = standing_account(work);
        const struct standing_line *old = &was.lines[i], *line = &is.lines[i];
        /* Skip an open charge, and one that the loss left no worse off. */
        if (line->is_open || (line->owed <= old->owed && line->unmet <= old->unmet &&
                              line->late <= old->late && line->paid_on <= old->paid_on))
            continue;
        bool can_be_reopened = can_reopen(work->after, charge->due);
        wf_date used_until = standing_later(charge->due, old->paid_on);
        /* A charge that had no late fee gets none, unless its renewal can reopen and the lost
         * money or waiver was entered after the last day on time. */
        if (old->late == 0 && !(can_be_reopened && heard_on > charge->in_time_until))
            charge->late_minor = 0;
        if (old->owed == 0)
            charge->lost_on = work->today;
        if (can_be_reopened)
            charge->last_day = standing_later(charge->last_day, work->today + STANDING_FAIR_DAYS);
        else if (charge->due != 0 && used_until < charge->last_day)
            charge->last_day = used_until;
        if (can_be_reopened)
            extend_running_if_underpaid(work, &was);
    }
}

/* Removes a payment and frees its ID, so that the corrected payment can reuse it. */
struct wf_verdict standing_withdraw_fee(struct standing_work *work)
{
    struct standing *after = work->after;
    struct standing_payment *payment =
        WITH_ID(payments, work->after, standing_payment_named(work->event));
    if (payment == NULL)
        return standing_refuse(STANDING_BECAUSE_PAYMENT_UNKNOWN);
    bool is_imports_undo = wf_is_bulk_step(work->event->fact_portal, work->event->fact_event);
    if (is_imports_undo && payment->kind == STANDING_FEE_REINSTATEMENT &&
        (after->cycle.due != 0 || payment->paid_on <= after->before_return.on))
        return standing_refuse(STANDING_BECAUSE_FEE_SETTLED);
    if (is_imports_undo && payment->refunded_minor > 0)
        return standing_refuse(STANDING_BECAUSE_FEE_HAS_REFUND);
    if (!is_imports_undo)
        wf_removed_add(&after->removed_payments, payment->id,
                       (struct wf_removed_entry){.on = payment->paid_on,
                                                 .until = payment->paid_on,
                                                 .amount = payment->amount_minor,
                                                 .former = payment->former});
    if (!after->fee_note.is_refused && !after->fee_note.is_of_refund &&
        strcmp(after->fee_note.id, payment->id) == 0)
        memset(&after->fee_note, 0, sizeof after->fee_note);
    /* The refunds leave the cash book with the payment, though that money may really have gone out. */
    if (!work->event->is_by_staff && payment->refunded_minor > 0) {
        standing_note_fee(work, STANDING_BECAUSE_NONE);
        after->fee_note.is_of_refund = true;
        after->fee_note.amount_minor = payment->refunded_minor;
    }
    wf_date heard_on = payment->heard_on;
    if (standing_payment_net(payment) > 0)
        standing_before_loss(work, heard_on);
    DROP(payment, payments, after);
    standing_after_loss(work, heard_on);
    standing_recheck_last_renewal(work, STANDING_LOST_PAYMENT);
    return wf_applied();
}

struct wf_verdict standing_bounce(struct standing_work *work)
{
    struct standing_payment *payment = WITH_ID(payments, work->after, work->event->payment.id);
    wf_date on = standing_change_day(work);
    if (payment == NULL)
        return standing_refuse(STANDING_BECAUSE_PAYMENT_UNKNOWN);
    /* Ignore a repeat: the return of a check that is returned already, or the Undo for one that
     * is not. */
    if ((payment->returned_on == 0) == work->event->is_undone)
        return wf_ignored();
    if (work->event->is_undone) {
        payment->returned_on = payment->debt.lost_on = 0;
        memset(payment->writer, 0, sizeof payment->writer);
        memset(payment->check_key, 0, sizeof payment->check_key);
        /* Cancel the notice of the return if it is unsent. Otherwise send a receipt to correct it. */
        payment->is_notice_unsent = !payment->is_notice_unsent;
        standing_schedule_missing_letter(work);
        standing_try(work);
        return wf_applied();
    }
    if (standing_is_future(work) || on < payment->paid_on)
        return standing_refuse(STANDING_BECAUSE_RETURN_DATE);
    standing_before_loss(work, payment->heard_on);
    payment->returned_on = on;
    memcpy(payment->writer, work->event->payment.writer, sizeof payment->writer);
    const char *key = work->event->payment.check;
    memcpy(payment->check_key, key[0] != '\0' ? key : payment->check, sizeof payment->check_key);
    if (payment->is_for_earlier || payment->refunded_minor > 0)
        payment->debt.lost_on = work->today;
    standing_after_loss(work, payment->heard_on);
    payment->is_notice_unsent = true;
    standing_schedule_missing_letter(work);
    standing_recheck_last_renewal(work, STANDING_LOST_PAYMENT);
    return wf_applied();
}

/* Undoes all of a payment's refunds together. If the event has a date, the refunds were no mistake: they stay in
 * the cash book, and are reversed on that date. */
static struct wf_verdict undo_refunds(struct standing_work *work, struct standing_payment *payment)
{
    if (payment->refunded_minor == 0)
        return wf_ignored();
    struct wf_payment money = standing_money(payment);
    payment->refunds = work->event->dated_on != 0
                           ? wf_refunds_reversed(&money, work->event->dated_on)
                           : (struct wf_refunds){0};
    payment->refunded_minor = payment->lost_minor = 0;
    payment->refunded_on = payment->refund_heard_on = payment->refund_open_from = 0;
    payment->is_refund_undated = false;
    standing_try(work);
    return wf_applied();
}

/* The day after the due date of the last complete renewal that had a charge; at least 1. */
static wf_date day_after_last_charge(const struct standing *standing)
{
    wf_date due = 0;
    FOR_EACH (charge, charges, standing)
        due = standing_later(due, charge->due);
    return due + 1;
}

struct wf_verdict standing_refund_fee(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing_payment *payment = WITH_ID(payments, work->after, event->refund.payment);
    if (payment == NULL)
        return standing_refuse(STANDING_BECAUSE_PAYMENT_UNKNOWN);
    if (event->is_undone)
        return undo_refunds(work, payment);
    struct wf_payment money = standing_money(payment);
    if (money.returned_on != 0 ||
        event->refund.amount_minor > money.amount_minor - money.refunded_minor)
        return standing_refuse(STANDING_BECAUSE_REFUND_TOO_HIGH);
    payment->refunds = wf_refunds_with(&money, standing_change_day(work),
                                       event->refund.amount_minor, event->refund.is_of_set_aside);
    payment->refunded_minor += event->refund.amount_minor;
    payment->refunded_on = standing_later(payment->refunded_on, standing_change_day(work));
    payment->refund_heard_on = work->today;
    payment->refund_open_from = event->is_by_staff ? day_after_last_charge(work->after) : 0;
    if (event->is_by_staff) {
        standing_recheck_last_renewal(work, STANDING_LOST_PAYMENT);
        standing_try(work);
    } else { /* Portals are promised that a complete renewal stands, whatever the dates. */
        payment->is_refund_undated = true;
        forfeit_refunds(work, payment);
    }
    return wf_applied();
}

/* Undoes the latest gift, or the latest decision to make money a credit. */
static struct wf_verdict undo_decision(struct standing_work *work)
{
    struct standing *after = work->after;
    bool is_gift = work->event->credit.is_gift;
    wf_date latest = 0;
    FOR_EACH (one, payments, after) {
        if (is_gift ? one->gift_minor > 0 : one->is_freed)
            latest = standing_later(latest, one->decided_on);
    }
    if (latest == 0)
        return standing_refuse(STANDING_BECAUSE_CHANGE_UNKNOWN);
    FOR_EACH (one, payments, after) {
        if (one->decided_on == latest && is_gift)
            one->gift_minor = 0;
        else if (one->decided_on == latest)
            one->is_freed = false;
    }
    if (!is_gift)
        standing_recheck_last_renewal(work, STANDING_LOST_PAYMENT);
    standing_try(work);
    return wf_applied();
}

struct wf_verdict standing_decide_credit(struct standing_work *work)
{
    bool has_money_left = false;
    if (work->event->is_undone)
        return undo_decision(work);
    struct standing_account account = standing_account(work);
    for (int32_t i = 0; i < work->after->payment_count; i++) {
        struct standing_payment *one = &work->after->payments[i];
        if (account.uses[i].left == 0)
            continue;
        if (work->event->credit.is_gift)
            one->gift_minor = account.uses[i].gift + account.uses[i].left;
        else
            one->is_freed = true;
        one->decided_on = work->today;
        has_money_left = true;
    }
    if (!has_money_left)
        return standing_refuse(STANDING_BECAUSE_NO_CREDIT);
    standing_try(work);
    return wf_applied();
}
