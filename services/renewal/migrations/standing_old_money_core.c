/* Converts the money of records from before format 5. They had no charges: each cycle stored the date range of its
 * payments. This makes charges from those ranges, and invents no credit. Payments from before the cycles that are
 * still kept are summed into the account's opening line. */
#include "standing_migrations.h"

#include "wf_fees.h"

static wf_date day_of(const struct standing_payment *payment)
{
    return payment->counts_on != 0 ? payment->counts_on : payment->paid_on;
}

/* The sum of the payments from `from` through `until`: of the reinstatement fees if `is_for_return`, or else of
 * all other fees. */
static int64_t paid_between(const struct standing *standing, bool is_for_return, wf_date from,
                            wf_date until)
{
    int64_t total = 0;
    FOR_EACH (one, payments, standing) {
        if ((one->kind == STANDING_FEE_REINSTATEMENT) == is_for_return && day_of(one) >= from &&
            day_of(one) <= until)
            total += one->amount_minor - one->lost_minor;
    }
    return total;
}

/* Adds a cycle's charge, at the amount paid. standing_price_stored() applies the policy later. */
static void add_renewal(struct standing *standing, const struct standing_cycle *cycle)
{
    wf_date in_time_until = standing_deadline_dates(&cycle->deadline, cycle->due).on_time_until;
    struct standing_charge *charge = &standing->charges[standing->charge_count++];
    charge->kind = STANDING_CHARGE_RENEWAL;
    charge->due = cycle->due;
    charge->in_time_until = in_time_until;
    charge->last_day = standing_later(cycle->paid_until, in_time_until);
    charge->is_late = cycle->paid_until > in_time_until;
    charge->fee_minor = paid_between(standing, false, cycle->paid_from, cycle->paid_until);
    charge->is_unpriced = true;
    standing_apply_waivers(standing, cycle->due, charge);
    if (charge->unwaived_minor > charge->fee_minor)
        charge->unwaived_minor = charge->fee_minor;
    if (charge->waived_on > cycle->paid_until)
        charge->waived_on = cycle->paid_until;
}

/* The fee of the last return, if it was removed, and neither replaced nor waived. */
static int64_t return_debt(const struct standing *standing, wf_date since, wf_date until)
{
    const struct wf_removed_entry *removed = NULL;
    for (int32_t i = 0; standing->cycle.due != 0 && i < standing->removed_payments.count; i++) {
        const struct wf_removed_entry *one = &standing->removed_payments.entries[i];
        removed = one->on >= since && one->on <= until ? one : removed;
    }
    if (removed == NULL ||
        ANY(one, exceptions, standing,
            strcmp(one->requirement, STANDING_RETURN_FEE) == 0 && one->on >= until))
        return 0;
    bool is_replaced =
        ANY(one, payments, standing,
            one->kind == STANDING_FEE_REINSTATEMENT && one->paid_on >= removed->on &&
                (one->refunded_minor == 0 || standing_payment_net(one) >= removed->amount) &&
                (one->paid_on > removed->on || one->amount_minor == removed->amount));
    return is_replaced ? 0 : removed->amount;
}

/* The last date of reinstatement fees that a return has used. Someone whose endorsement ended may
 * have paid without ever returning. */
static wf_date returns_until(const struct standing *standing)
{
    if (standing_out_since(standing) != 0)
        return standing_out_since(standing) - 1;
    if (standing->cycle.due != 0 || standing->before_return.on != 0)
        return INT32_MAX;
    wf_date latest = 0;
    FOR_EACH (one, designations, standing)
        latest = standing_later(latest, one->active_since);
    return latest;
}

/* Adds one charge for all the reinstatement fees since `from` that returns have used, and for any debt of the
 * last return. The charge spans the dates of those payments and of that return. */
static void add_return(struct standing *standing, wf_date from)
{
    wf_date until = returns_until(standing), on = standing->before_return.on;
    wf_date since = standing->returned_count > 0 ? standing->returned[0].since : INT32_MAX;
    int64_t fee = paid_between(standing, true, from, until) + return_debt(standing, since, on);
    wf_date first = since < on ? since : on;
    FOR_EACH (one, payments, standing) {
        if (one->kind != STANDING_FEE_REINSTATEMENT || one->paid_on < from || one->paid_on > until)
            continue;
        first = first == 0 || one->paid_on < first ? one->paid_on : first;
        on = standing_later(on, one->paid_on);
    }
    if (fee == 0)
        return;
    struct standing_charge *charge = &standing->charges[standing->charge_count++];
    charge->kind = STANDING_CHARGE_RETURN;
    charge->opens = first;
    charge->in_time_until = charge->last_day = on;
    charge->fee_minor = fee;
}

void standing_convert_money(struct standing *standing)
{
    if (standing->person[0] == '\0' || standing->has_ledger)
        return;
    struct standing_cycle *cycle = &standing->cycle, *last = &standing->last,
                          *aside = &standing->aside.last;
    bool has_last = last->due != 0 && (cycle->due == 0 || last->due < cycle->due);
    bool has_aside = cycle->due == 0 && standing->aside.due == last->due && aside->paid_until != 0;
    /* `from` is the first day of payments for the oldest cycle that is still kept. */
    wf_date from = has_aside                           ? aside->paid_from
                   : has_last && last->paid_until != 0 ? last->paid_from
                                                       : cycle->paid_from;
    FOR_EACH (one, exceptions, standing) {
        const struct standing_cycle *waived_cycle =
            has_aside && one->due == aside->due ? aside : standing_cycle_of(standing, one->due);
        if (one->due != 0 && strcmp(one->requirement, STANDING_FEE_CODE) == 0)
            one->unwaived_minor = paid_between(standing, false, waived_cycle->paid_from, one->on);
    }
    int64_t earlier =
        paid_between(standing, false, 0, from - 1) + paid_between(standing, true, 0, from - 1);
    if (earlier > 0) {
        struct standing_charge *opening = standing_opening_line(standing);
        opening->fee_minor = earlier;
        opening->in_time_until = opening->last_day = from - 1;
    }
    if (has_aside)
        add_renewal(standing, aside);
    if (has_last && last->paid_until != 0)
        add_renewal(standing, last);
    add_return(standing, from);
    if (cycle->paid_until != 0)
        add_renewal(standing, cycle);
    FOR_EACH (one, payments, standing) {
        /* Clear `after_due` where the date implies it, or the payment could not pay a reopened
         * renewal. */
        if (one->after_due < cycle->due && one->paid_on >= cycle->paid_from)
            one->after_due = 0;
        one->counts_on = 0;
        one->is_refund_undated = one->refunded_minor > 0;
    }
    standing->has_ledger = true;
    cycle->paid_from = cycle->paid_until = last->paid_from = last->paid_until = 0;
    aside->paid_from = aside->paid_until = 0;
    /* Letters about an open renewal named the calendar day as the end of any late period. */
    wf_date due = standing->phase == STANDING_CURRENT ? 0 : cycle->due;
    standing->long_grace_through = standing_later(due, last->due);
}

/* The charge is more than was paid only if there was a waiver, or a payment was removed while the person was out. */
void standing_price_old_charge(const struct standing_work *work, struct standing_charge *charge)
{
    if (!charge->is_unpriced)
        return;
    int64_t paid = charge->fee_minor, fee = standing_fee_of_renewed(work, charge->due);
    bool is_short = charge->waived_on != 0 || ANY(one, designations, work->after,
                                                  one->lost_while_out >> STANDING_LOST_PAYMENT & 1);
    charge->is_unpriced = false;
    charge->opens = standing_fee_case(work, charge->due).began;
    charge->fee_minor = fee >= 0 && (fee < paid || is_short) ? fee : paid;
    charge->late_minor = is_short && !charge->is_late ? 0 : standing_late_fee(work, charge->due);
    if (charge->is_late && !is_short && paid - charge->fee_minor < charge->late_minor)
        charge->late_minor = paid - charge->fee_minor;
}

void standing_price_stored(struct standing_work *work)
{
    FOR_EACH (one, charges, work->after)
        standing_price_old_charge(work, one);
}
