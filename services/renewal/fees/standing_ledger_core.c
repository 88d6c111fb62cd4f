/* Spreads a person's payments over their charges, to find what is owed and what is left over. No payment is stored with
 * a charge: standing_settle() works it all out anew on each call. It takes the lines of the account in order, and for
 * each one pays older debts with money from before that charge opened, sets the late fee and the waiver, and pays the
 * charge from money dated by its last day. What remains pays any debts. The rest is credit, or is undecided until the
 * coordinator frees it. Amounts are in minor units, such as cents. */
#include "standing_ledger.h"

/* A payment while it is being spent. */
struct lot {
    const struct standing_payment *payment;
    struct standing_use *use;
    int64_t refunded; /* refunded money that may still count for a complete renewal */
};

#define COUNT_OF_lots lot_count
struct settling {
    struct standing_account *account;
    int32_t lot_count;
    struct lot lots[STANDING_PAYMENTS_MAX + 1]; /* money brought forward, then payments by date */
};

static int64_t min(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

struct wf_payment standing_money(const struct standing_payment *payment)
{
    return (struct wf_payment){.paid_on = payment->paid_on,
                               .returned_on = payment->returned_on,
                               .refunded_on = payment->refunded_on,
                               .amount_minor = payment->amount_minor,
                               .set_aside_minor = payment->set_aside_minor,
                               .refunded_minor = payment->refunded_minor,
                               .refunds = payment->refunds};
}

enum wf_method standing_method(const struct standing_payment *payment)
{
    return wf_method_of(payment->method, payment->id,
                        payment->returned_on != 0 ||
                            (payment->is_by_staff && payment->check[0] != '\0'));
}

int64_t standing_brought(const struct standing_payment *payment)
{
    return payment->amount_minor - payment->set_aside_minor;
}

int64_t standing_payment_net(const struct standing_payment *payment)
{
    struct wf_payment money = standing_money(payment);
    return wf_payment_net(&money);
}

int64_t standing_refunded(const struct standing_payment *payment)
{
    return payment->refunded_minor - wf_refunds_set_aside(&payment->refunds);
}

static bool is_for_return(const struct standing_payment *payment)
{
    return payment->kind == STANDING_FEE_REINSTATEMENT;
}

/* Whether a payment may pay any charge. A portal is told to refund what it sent for the wrong
 * thing, so its money pays only what it was sent for, until the coordinator frees it. */
static bool is_unrestricted(const struct standing_payment *payment)
{
    return payment->is_by_staff || payment->is_freed;
}

/* Whether this money may pay the charge. Undecided money pays nothing. Otherwise it depends on the kind of
 * charge:
 *   opening line  any money
 *   bounced       any but a reinstatement fee
 *   return        unrestricted money, or a reinstatement fee that was paid since the charge opened
 *   renewal       any other fee, or an unrestricted reinstatement fee that was paid by the due date
 * No payment pays a renewal that was due on or before its `after_due`. */
static bool may_pay(const struct lot *lot, const struct standing_charge *charge)
{
    const struct standing_payment *payment = lot->payment;
    if (lot->use->is_undecided)
        return false;
    if (charge->kind == STANDING_CHARGE_EARLIER)
        return true;
    if (charge->kind == STANDING_CHARGE_BOUNCED)
        return !is_for_return(payment);
    if (charge->kind == STANDING_CHARGE_RETURN)
        return is_unrestricted(payment) ||
               (is_for_return(payment) && payment->paid_on >= charge->opens);
    return charge->due > payment->after_due &&
           (!is_for_return(payment) ||
            (is_unrestricted(payment) && payment->paid_on <= charge->due));
}

/* Whether refunded money may still count for this charge. It does only if the renewal was complete
 * before the refund, both by their dates and by the order of their entry. */
static bool refund_still_counts(const struct lot *lot, const struct standing_line *line)
{
    const struct standing_payment *payment = lot->payment;
    const struct standing_charge *charge = &line->charge;
    /* A renewal that was complete at the refund has a later `done_on` if it has reopened since. */
    bool came_first = payment->refund_open_from == 0 || charge->due == 0
                          ? payment->refund_heard_on < charge->done_on
                          : payment->refund_heard_on <= charge->done_on &&
                                charge->due >= payment->refund_open_from;
    if (lot->refunded == 0 || came_first || payment->paid_on > charge->last_day)
        return false;
    return payment->is_refund_undated
               ? !line->is_open
               : charge->ready_on != 0 && payment->refunded_on >= charge->ready_on;
}

/* The money dated by `through` that this charge could take. Refunds dated on or after
 * `before_refunds_of` are counted as not yet made. */
static int64_t available(const struct settling *all, const struct standing_line *line,
                         wf_date through, wf_date before_refunds_of)
{
    int64_t sum = 0;
    FOR_EACH (lot, lots, all) {
        if (lot->payment->paid_on > through || !may_pay(lot, &line->charge))
            continue;
        sum += lot->use->left;
        if (refund_still_counts(lot, line) && lot->payment->refunded_on >= before_refunds_of)
            sum += lot->refunded;
    }
    return sum;
}

/* Sets the late fee and the amount owed. A waiver forgives only what was unpaid on its day. */
static void price(const struct settling *all, struct standing_line *line)
{
    const struct standing_charge *charge = &line->charge;
    bool is_waived_in_time = charge->waived_on != 0 && charge->waived_on <= charge->in_time_until;
    if (!is_waived_in_time &&
        (charge->is_late || available(all, line, charge->in_time_until, 0) < charge->fee_minor))
        line->late = charge->late_minor;
    line->owed = charge->fee_minor + line->late;
    if (charge->waived_on == 0)
        return;
    wf_date through = (wf_date)min(charge->waived_on, charge->last_day);
    int64_t kept = wf_max(available(all, line, through, INT32_MAX), charge->unwaived_minor);
    line->waived = line->owed - min(line->owed, kept);
    line->owed -= line->waived;
}

static void take_from(struct lot *lot, struct standing_line *line)
{
    struct standing_use *use = lot->use;
    int64_t taken = min(use->left, line->owed);
    if (taken <= 0)
        return;
    use->left -= taken;
    line->owed -= taken;
    line->paid += taken;
    line->last_part = taken;
    line->paid_on = (wf_date)wf_max(line->paid_on, lot->payment->paid_on);
    use->due = use->due != 0 ? use->due : line->charge.due;
    /* Up to a tenth too much on the one payment of a charge is a card's surcharge. */
    if (!lot->payment->has_no_surcharge && taken == line->paid &&
        taken + use->left == standing_brought(lot->payment) && use->left <= taken / 10) {
        use->surcharge = use->left;
        use->left = 0;
    }
}

/* Pays a charge from money dated by `through`. A return takes reinstatement fees first. */
static void take(struct settling *all, struct standing_line *line, wf_date through)
{
    for (int pass = line->charge.kind == STANDING_CHARGE_RETURN ? 0 : 1; pass < 2; pass++) {
        FOR_EACH (lot, lots, all) {
            if (lot->payment->paid_on <= through && may_pay(lot, &line->charge) &&
                (pass == 1 || is_for_return(lot->payment)))
                take_from(lot, line);
        }
    }
}

/* The last day before the next renewal opened, or INT32_MAX if there is no next one. */
static wf_date day_before_next_renewal(const struct settling *all, const struct standing_line *line)
{
    const struct standing_line *end = all->account->lines + all->account->line_count;
    for (const struct standing_line *next = line + 1; next < end; next++) {
        if (next->charge.kind == STANDING_CHARGE_RENEWAL && next->charge.opens > line->charge.opens)
            return next->charge.opens - 1;
    }
    return INT32_MAX;
}

/* Pays one charge. A refund comes out of credit first. Beyond that, a charge that had been paid in
 * full before the refund stays paid. */
static void pay(struct settling *all, struct standing_line *line)
{
    /* First find the lots whose refunded money counts for this charge, before any is spent. The
     * second loop spends real money, and then covers the rest from those refunds. */
    bool counts_refund[STANDING_PAYMENTS_MAX + 1] = {false};
    for (int32_t i = 0; i < all->lot_count; i++) {
        const struct lot *lot = &all->lots[i];
        wf_date on = lot->payment->refunded_on;
        counts_refund[i] =
            may_pay(lot, &line->charge) && refund_still_counts(lot, line) &&
            (lot->payment->is_refund_undated || available(all, line, on, on) >= line->owed);
    }
    for (int32_t i = 0; i < all->lot_count; i++) {
        struct lot *lot = &all->lots[i];
        if (!counts_refund[i])
            continue;
        wf_date on =
            lot->payment->refunded_on != 0 ? lot->payment->refunded_on : line->charge.last_day;
        take(all, line, (wf_date)min(on, day_before_next_renewal(all, line)));
        int64_t given_back = min(lot->refunded, line->owed);
        lot->refunded -= given_back;
        lot->use->given_back += given_back;
        line->given_back += given_back;
        line->owed -= given_back;
        if (given_back > 0 && lot->use->due == 0)
            lot->use->due = line->charge.due;
    }
    take(all, line, line->charge.last_day);
    line->unmet = line->owed;
}

/* Pays debts from money dated by `through`, except those that arose after `before` was complete. */
static void pay_debts(struct settling *all, const struct standing_line *before, wf_date through)
{
    FOR_EACH (line, lines, all->account) {
        if (!line->is_open &&
            (before == NULL || before->is_open || line->charge.lost_on <= before->charge.done_on))
            take(all, line, through);
    }
}

/* Marks as undecided what a portal sent beyond the fee of a complete renewal, since the portal is told to refund
 * it. Money dated after the next renewal opened is left for that renewal. */
static void mark_surplus(struct settling *all, const struct standing_line *line)
{
    bool was_late = line->charge.is_late || line->paid_on > line->charge.in_time_until;
    wf_date until = was_late || line->late > 0 ? line->charge.last_day : line->charge.in_time_until;
    if (line->is_open || line->charge.kind == STANDING_CHARGE_RETURN)
        return;
    if (line->charge.waived_on != 0 && line->charge.waived_on < until)
        until = line->charge.waived_on;
    until = (wf_date)min(until, day_before_next_renewal(all, line));
    FOR_EACH (lot, lots, all) {
        const struct standing_payment *payment = lot->payment;
        lot->use->is_undecided |=
            !is_unrestricted(payment) && !is_for_return(payment) && payment->paid_on <= until &&
            (payment->after_due == 0 || payment->after_due < line->charge.due);
    }
}

/* Whether an unused payment was sent for this charge, which other money has paid. A small extra repeats nothing. */
static bool repeats(const struct standing_payment *payment, const struct standing_line *line)
{
    const struct standing_charge *charge = &line->charge;
    return line->paid > 0 && line->owed == 0 &&
           standing_brought(payment) >= min(charge->fee_minor, line->last_part) &&
           payment->paid_on >= min(charge->opens, line->paid_on) &&
           payment->paid_on - STANDING_LATE_CHECK_DAYS <= charge->last_day;
}

/* Computes the account's totals. A portal's reinstatement fee becomes undecided, and not a credit, if the person
 * is not inactive (`out_since` is 0) or paid it before becoming inactive. */
static void add_up(struct settling *all, wf_date out_since)
{
    struct standing_account *account = all->account;
    account->owed = account->debt = account->credit = account->undecided = account->paid_twice = 0;
    FOR_EACH (line, lines, account) {
        account->owed += line->owed;
        if (!line->is_open)
            account->debt += line->owed;
    }
    FOR_EACH (lot, lots, all) {
        const struct standing_payment *payment = lot->payment;
        lot->use->is_undecided |= !is_unrestricted(payment) && is_for_return(payment) &&
                                  (out_since == 0 || payment->paid_on < out_since);
        *(lot->use->is_undecided ? &account->undecided : &account->credit) += lot->use->left;
        FOR_EACH (line, lines, account) {
            if (lot->use->left == standing_brought(payment) && repeats(payment, line))
                lot->use->repeats = INDEX_OF(line, lines, account) + 1;
        }
        account->paid_twice += lot->use->repeats != 0 ? lot->use->left : 0;
    }
}

/* Adds the debt that a returned check leaves beside the charges: its refunds, and what it had paid of a renewal which
 * this account never charged. Other money for such a renewal replaces the check if it is dated on or after the return. */
static void add_bounced(struct settling *all, const struct standing *standing, int32_t index)
{
    struct standing_account *account = all->account;
    const struct standing_payment *check = &standing->payments[index];
    struct standing_line *line = &account->lines[account->line_count++];
    struct wf_payment unreturned = standing_money(check);
    unreturned.returned_on = 0;
    int64_t earlier = check->is_for_earlier ? wf_payment_net(&unreturned) : 0;
    account->uses[index].debt_line = account->line_count;
    *line = (struct standing_line){
        .paid_back = check->refunded_minor,
        .charge = {.kind = STANDING_CHARGE_BOUNCED,
                   .fee_minor = earlier + check->refunded_minor,
                   .opens = check->paid_on,
                   .lost_on = (wf_date)wf_max(check->debt.lost_on, check->returned_on),
                   .waived_on = check->debt.waived_on,
                   .unwaived_minor = check->debt.unwaived_minor}};
    price(all, line);
    for (int32_t i = 0; check->is_for_earlier && i < standing->payment_count; i++) {
        int64_t taken = min(account->uses[i].earlier, line->owed);
        if (standing->payments[i].paid_on < check->returned_on)
            continue;
        account->uses[i].earlier -= taken;
        line->owed -= taken;
        line->paid += taken;
    }
    account->uses[index].debt = line->owed;
}

void standing_settle(const struct standing *standing, wf_date out_since,
                     struct standing_account *account)
{
    /* An opening line that is negative is money brought forward. */
    static const struct standing_payment earlier = {.is_by_staff = true};
    struct standing_use brought = {0};
    struct settling all = {.account = account, .lot_count = 1, .lots = {{&earlier, &brought, 0}}};
    for (int32_t i = 0; i < standing->payment_count; i++) {
        const struct standing_payment *payment = &standing->payments[i];
        if (payment->is_for_earlier) {
            account->uses[i] = (struct standing_use){.earlier = standing_payment_net(payment)};
            continue;
        }
        int64_t gift = min(payment->gift_minor, standing_payment_net(payment));
        account->uses[i] =
            (struct standing_use){.left = standing_payment_net(payment) - gift, .gift = gift};
        int64_t refunded =
            min(standing_refunded(payment) - payment->lost_minor, standing_brought(payment));
        all.lots[all.lot_count++] =
            (struct lot){payment, &account->uses[i], payment->returned_on != 0 ? 0 : refunded};
    }
    const struct standing_line *end = account->lines + account->line_count;
    for (int32_t i = 0; i < standing->payment_count; i++) {
        const struct standing_payment *payment = &standing->payments[i];
        if (payment->returned_on != 0 && (payment->is_for_earlier || payment->refunded_minor > 0))
            add_bounced(&all, standing, i);
    }
    for (struct standing_line *line = account->lines; line < end; line++) {
        pay_debts(&all, line, line->charge.opens - 1);
        if (line->charge.fee_minor < 0) {
            line->paid = line->charge.fee_minor;
            brought.left -= line->paid;
        } else {
            price(&all, line);
            pay(&all, line);
        }
        mark_surplus(&all, line);
    }
    pay_debts(&all, NULL, INT32_MAX);
    add_up(&all, out_since);
}

struct standing_excess standing_excess(const struct standing_account *was,
                                       const struct standing_account *is, int32_t index)
{
    int64_t gained = is->credit + is->undecided - was->credit - was->undecided;
    int64_t repeated = is->paid_twice - was->paid_twice;
    /* A payment that brings back the charge of a missed renewal also puts the older credit to use. */
    if (is->line_count > was->line_count)
        gained = wf_max(gained, repeated);
    return (struct standing_excess){wf_max(gained, is->uses[index].left), repeated > 0};
}
