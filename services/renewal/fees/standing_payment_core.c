/* Records a payment toward a renewal or a return, and sends the receipts. standing_pay() ignores a repeat, checks the
 * payment, stores it in order of date, and tries to complete what it pays for. Staff can enter money whatever the
 * person's status, while a portal's is refused if it does not fit that status. A payment that staff enter gets a
 * receipt, unless it is imported. `is_notice_unsent` marks it until the receipt is sent, or until the renewal's
 * confirmation serves as one. */
#include "standing_rules.h"

#include <string.h>

wf_date standing_left_on(const struct standing *standing)
{
    wf_date on = 0;
    FOR_EACH (one, designations, standing) {
        if (one->status != STANDING_IS_NOTHING && one->status != STANDING_IS_LAPSED)
            on = standing_later(on, one->since);
    }
    return standing->cycle.due == 0 ? on : 0;
}

bool standing_is_always_taken(const struct standing_work *work)
{
    const struct standing_event *event = work->event;
    return event->kind == STANDING_ON_FEE &&
           (event->is_by_staff ||
            (event->dated_on != 0 && event->dated_on <= standing_left_on(work->after)));
}

int64_t standing_return_debt(const struct standing_work *work)
{
    struct standing_account account = standing_account(work);
    const struct standing_line *line = standing_line_of(&account, 0);
    return line != NULL && !line->is_open ? line->owed : 0;
}

/* Why a portal cannot pay such a fee now, or NONE. A payment that staff enter is never refused here. */
static enum standing_reason portal_refusal(const struct standing_work *work)
{
    const struct standing *after = work->after;
    bool is_for_return = work->event->payment.kind == STANDING_FEE_REINSTATEMENT;
    wf_date on = work->event->dated_on;
    if (standing_is_always_taken(work))
        return is_for_return && !work->event->is_by_staff && !standing_is_out(after->phase)
                   ? STANDING_BECAUSE_FEE_KIND
                   : STANDING_BECAUSE_NONE;
    if (after->phase == STANDING_NONE ||
        (is_for_return && standing_is_out(after->phase) && standing_out_since(after) == 0))
        return STANDING_BECAUSE_NOT_ENDORSED;
    if (after->phase == STANDING_SANCTIONED || after->phase == STANDING_EMERITUS)
        return after->phase == STANDING_SANCTIONED ? STANDING_BECAUSE_SANCTIONED
                                                   : STANDING_BECAUSE_EMERITUS;
    if (is_for_return)
        return standing_is_out(after->phase) || standing_return_debt(work) > 0
                   ? STANDING_BECAUSE_NONE
                   : STANDING_BECAUSE_FEE_KIND;
    if (after->phase == STANDING_RETURNING)
        return STANDING_BECAUSE_FEE_KIND;
    if (after->phase == STANDING_LAPSED)
        return standing_has_overdue(after) && on <= standing_counts_until(work, after->last.due)
                   ? STANDING_BECAUSE_NONE
                   : STANDING_BECAUSE_LAPSED;
    if (standing_is_out(after->phase))
        return STANDING_BECAUSE_INACTIVE;
    return on > standing_counts_until(work, after->cycle.due) ? STANDING_BECAUSE_LAPSED
                                                              : STANDING_BECAUSE_NONE;
}

/* Orders payments by date. On one day, staff payments go by amount, since their IDs are random. The
 * smaller is spent first, or the remainder of the larger could pass for a card's surcharge. */
static bool goes_after(const struct standing_payment *kept, const struct standing_payment *new)
{
    if (kept->paid_on != new->paid_on)
        return kept->paid_on > new->paid_on;
    if (kept->is_by_staff != new->is_by_staff)
        return kept->is_by_staff;
    return kept->is_by_staff ? kept->amount_minor > new->amount_minor
                             : strcmp(kept->id, new->id) > 0;
}

int32_t standing_keep_payment(struct standing_work *work, const struct standing_payment *payment)
{
    struct standing_payment *payments = work->after->payments;
    if (!standing_make_room(work))
        return -1;
    int32_t index = work->after->payment_count++;
    for (; index > 0 && goes_after(&payments[index - 1], payment); index--)
        payments[index] = payments[index - 1];
    payments[index] = *payment;
    return index;
}

/* Schedules a letter if the form is in and part of the fee is still owed. The person thinks that
 * they have renewed, and must hear otherwise while they can still pay. */
static void ask_for_unpaid_fee(struct standing_work *work)
{
    FOR_EACH (one, designations, work->after) {
        if (one->term.renewal_on != 0 && standing_is_open(one, one->term.due) &&
            work->today <= standing_counts_until(work, one->term.due) &&
            (standing_lacks(work, one, NULL) & WF_NEED_FEE) != 0)
            standing_schedule_missing_letter(work);
    }
}

/* Tells the portal that no renewal needs its payment, so that it refunds the money. */
static void report_surplus(struct standing_work *work, int32_t index)
{
    struct standing_account account = standing_account(work);
    const struct standing_payment *payment = &work->after->payments[index];
    if (payment->kind != STANDING_FEE_REINSTATEMENT && account.uses[index].is_undecided &&
        account.uses[index].left == standing_brought(payment) &&
        !standing_has_overdue(work->after)) {
        work->effects->reason = STANDING_BECAUSE_PAID_ALREADY;
        work->effects->reported_unchanged = true;
    }
}

void standing_note_fee(struct standing_work *work, enum standing_reason refusal)
{
    struct standing_fee_note *note = &work->after->fee_note;
    memset(note, 0, sizeof *note);
    note->on = work->today;
    note->amount_minor = work->event->payment.amount_minor;
    note->is_refused = refusal != STANDING_BECAUSE_NONE;
    memcpy(note->id, work->event->payment.id, sizeof note->id);
}

struct wf_verdict standing_pay(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    struct standing_payment payment;
    memset(&payment, 0, sizeof payment);
    memcpy(payment.id, event->payment.id, sizeof payment.id);
    memcpy(payment.check, event->payment.check, sizeof payment.check);
    payment.amount_minor = event->payment.amount_minor;
    payment.set_aside_minor = event->payment.set_aside_minor;
    payment.method = event->payment.method;
    payment.has_no_surcharge = wf_method_has_no_surcharge((enum wf_method)payment.method);
    payment.paid_on = event->dated_on;
    payment.heard_on = work->today;
    payment.kind = event->payment.kind;
    payment.former = event->payment.former;
    payment.is_by_staff = event->is_by_staff;
    payment.is_for_earlier = event->payment.is_for_earlier;
    payment.is_notice_unsent = payment.has_receipt = event->is_by_staff && !event->is_imported;
    const struct standing_payment *same = WITH_ID(payments, after, event->payment.id);
    if (same != NULL) {
        /* A retry may carry another date. But if the stored payment came from a joined record,
         * another date means a different payment. */
        if (!wf_former_is_set(same->former.ids[0]) || event->sent_to[0] != '\0')
            payment.paid_on = same->paid_on;
        return standing_is_alike(same, &payment) ? wf_ignored()
                                                 : standing_refuse(STANDING_BECAUSE_FEE_DIFFERS);
    }
    enum standing_reason reason = portal_refusal(work);
    if (reason == STANDING_BECAUSE_NONE && payment.kind < STANDING_FEE_RENEWAL)
        reason = STANDING_BECAUSE_FEE_KIND;
    if (reason == STANDING_BECAUSE_NONE && payment.set_aside_minor > 0 &&
        standing_brought(&payment) <= 0)
        reason = STANDING_BECAUSE_SET_ASIDE_TOO_HIGH;
    if (reason != STANDING_BECAUSE_NONE)
        return standing_refuse(reason);
    if (strcmp(event->payment.currency,
               wf_policy_edition(work->association, work->today)->currency) != 0)
        return standing_refuse(STANDING_BECAUSE_CURRENCY);
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    int32_t index = standing_keep_payment(work, &payment);
    if (index < 0)
        return standing_refuse(STANDING_BECAUSE_PAYMENTS_FULL);
    /* A corrected payment does not bring back the refund that was removed, so that note stays. */
    bool is_noted = strcmp(after->fee_note.id, payment.id) == 0,
         keeps_note = is_noted && after->fee_note.is_of_refund;
    if (is_noted && !keeps_note)
        memset(&after->fee_note, 0, sizeof after->fee_note);
    if (!event->is_by_staff && !keeps_note && wf_removed_has(&after->removed_payments, payment.id))
        standing_note_fee(work, STANDING_BECAUSE_NONE);
    report_surplus(work, index);
    if (payment.is_notice_unsent)
        standing_schedule_missing_letter(work);
    standing_try(work);
    if (payment.kind != STANDING_FEE_REINSTATEMENT && !payment.is_for_earlier)
        ask_for_unpaid_fee(work);
    return wf_applied();
}

/* Whether this payment paid all of the renewal that the letter confirms, and nothing else. */
static bool is_all_of_renewal(const struct standing_work *work, const struct standing_mail *mail,
                              int32_t index)
{
    const struct standing *after = work->after;
    struct standing_account account = standing_account(work);
    const struct standing_use *use = &account.uses[index];
    const struct standing_line *line = use->due != 0 ? standing_line_of(&account, use->due) : NULL;
    return line != NULL && line->paid + use->surcharge == after->payments[index].amount_minor &&
           use->left == 0 &&
           (mail->designations & THOSE(one, after, one->last.due == use->due)) != 0;
}

/* If this step confirms a renewal, lets that letter serve as the receipt of the one payment that paid all of it.
 * The confirmation names one amount, so it cannot serve for a part. `payment` in a letter is the index plus 1. */
static void use_confirmation_as_receipt(struct standing_work *work)
{
    struct standing_mail *accepted =
        FIRST(mail, mails, work->effects, mail->template == STANDING_MAIL_ACCEPTED);
    FOR_EACH (one, payments, work->after) {
        int32_t index = INDEX_OF(one, payments, work->after);
        if (accepted == NULL || accepted->payment != 0 || !one->is_notice_unsent ||
            !is_all_of_renewal(work, accepted, index))
            continue;
        accepted->payment = index + 1;
        one->is_notice_unsent = false;
        one->confirmed_at = work->effects->not_before != 0 ? work->now : 0;
    }
}

/* Makes the letter tell of the returned check, with all its parts that are still untold.  Renewal cannot open their
 * numbers, which may be written differently, so it compares the keys that came with the returns. */
static void tell_of_return(struct standing_work *work, struct standing_mail *mail,
                           const struct standing_payment *first)
{
    mail->payment = INDEX_OF(first, payments, work->after) + 1;
    FOR_EACH (one, payments, work->after) {
        if (one != first &&
            !(one->is_notice_unsent && one->returned_on == first->returned_on &&
              first->check_key[0] != '\0' && strcmp(one->check_key, first->check_key) == 0))
            continue;
        mail->returned_minor += one->amount_minor;
        mail->paid_back_minor += one->refunded_minor;
        one->is_notice_unsent = false;
        one->confirmed_at = work->effects->not_before != 0 ? work->now : 0;
    }
}

/* One check brings one letter, so a letter of this step that says what its return led to also tells of the check.
 * False: there is no such letter, or no such check. */
static bool tell_of_return_with_result(struct standing_work *work)
{
    struct standing_mail *result = FIRST(
        mail, mails, work->effects,
        mail->template == STANDING_MAIL_REOPENED || mail->template == STANDING_MAIL_RECEIVED ||
            mail->template == STANDING_MAIL_LAPSED || mail->template == STANDING_MAIL_RETURN ||
            mail->template == STANDING_MAIL_UNRETURNED);
    const struct standing_payment *returned =
        FIRST(one, payments, work->after, one->is_notice_unsent && one->returned_on != 0);
    if (result == NULL || returned == NULL)
        return false;
    tell_of_return(work, result, returned);
    return true;
}

/* Schedules unsent receipts again, since an ending or the limit on letters can cancel the timer. */
void standing_schedule_receipts(struct standing_work *work)
{
    use_confirmation_as_receipt(work);
    /* That letter also lists what is missing, so the return needs no timer for a second one. */
    if (work->event->kind == STANDING_ON_FEE_RETURNED && tell_of_return_with_result(work))
        work->after->asks_at = work->before->asks_at;
    if (ANY(one, payments, work->after, one->is_notice_unsent))
        standing_schedule_missing_letter(work);
}

wf_date standing_receipt_due(const struct standing_work *work,
                             const struct standing_payment *payment)
{
    if (standing_owed_due(work) != 0)
        return standing_owed_due(work);
    const struct standing_designation *missed =
        FIRST(one, designations, work->after,
              one->overdue && one->term.renewal_on != 0 &&
                  payment->paid_on <= standing_counts_until(work, one->term.due));
    return missed != NULL && work->after->phase != STANDING_SANCTIONED &&
                   work->after->phase != STANDING_RETURNING
               ? missed->term.due
               : 0;
}

void standing_send_receipts(struct standing_work *work)
{
    use_confirmation_as_receipt(work);
    (void)tell_of_return_with_result(work);
    for (int32_t i = 0; i < work->after->payment_count; i++) {
        struct standing_payment *payment = &work->after->payments[i];
        if (!payment->is_notice_unsent || work->effects->mail_count == STANDING_MAILS_MAX)
            continue;
        payment->is_notice_unsent = false;
        if (payment->returned_on != 0)
            tell_of_return(work, standing_mail_add(work, STANDING_MAIL_BOUNCED), payment);
        else
            standing_mail_add(work, STANDING_MAIL_RECEIPT)->payment = i + 1;
    }
}
