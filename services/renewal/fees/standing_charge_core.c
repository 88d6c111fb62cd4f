/* Charges for renewals, and builds a person's account. The charge of a complete renewal or return is
 * stored, so that no later rule changes it. An open one is priced each time (standing_price_core.c). standing_account() makes
 * a line for each charge of both kinds, and standing_settle() spreads the payments over the lines. Designations with
 * one due date share one charge, the highest. When the stored list is full, its oldest charge is summed into the
 * opening line (STANDING_CHARGE_EARLIER). Amounts are in minor units, such as cents. */
#include "standing_migrations.h"

#include "wf_fees.h"

#include <string.h>

/* ---- the charge of a renewal ---- */

int64_t standing_fee_of_renewed(const struct standing_work *work, wf_date due)
{
    struct wf_fee_case fees = standing_fee_case(work, due);
    int64_t max = -1;
    for (int32_t i = 0; i < work->after->designation_count; i++) {
        struct standing_designation one = work->after->designations[i];
        one.term = standing_has_moved(&one) ? one.left_last : one.last;
        if (one.term.due != due)
            continue;
        bool is_free = (standing_first_exemptions(&one, fees.edition) & WF_NEED_FEE) != 0;
        int64_t fee = is_free ? 0 : standing_renewal_fee(work, due, one.category);
        max = fee > max ? fee : max;
    }
    return max;
}

void standing_apply_waivers(const struct standing *standing, wf_date due,
                            struct standing_charge *charge)
{
    /* A waiver serves only one return, so the loop skips those that the last return has used. A
     * return's charge has the due date 0. */
    const struct standing_charge *last = standing_find_charge(standing, 0);
    wf_date used_on = charge->due == 0 && last != NULL ? last->done_on : 0;
    FOR_EACH (one, exceptions, standing) {
        if (one->due != due || strcmp(one->requirement, STANDING_FEE_CODE) != 0 ||
            (one->on != 0 && one->on <= used_on && one->on < charge->opens))
            continue;
        /* What was paid toward a missed renewal says nothing about a return. */
        int64_t unwaived = due == charge->due ? one->unwaived_minor : 0;
        if (charge->waived_on == 0 || unwaived < charge->unwaived_minor)
            charge->unwaived_minor = unwaived;
        /* The date is at least 1, since 0 means "not waived" and a waiver may have no date. */
        charge->waived_on = standing_later(standing_later(charge->waived_on, one->on), 1);
    }
}

static struct standing_charge charge_of(const struct standing_work *work,
                                        const struct standing_designation *one)
{
    wf_date due = one->term.due;
    struct wf_fee_case fees = standing_fee_case(work, due);
    struct standing_charge charge = {.kind = STANDING_CHARGE_RENEWAL,
                                     .due = due,
                                     .opens = fees.began,
                                     .in_time_until = standing_in_time_until(work, due),
                                     .last_day = standing_counts_until(work, due),
                                     .done_on = work->today};
    if ((standing_first_exemptions(one, fees.edition) & WF_NEED_FEE) != 0)
        return charge;
    charge.fee_minor = standing_renewal_fee(work, due, one->category);
    charge.late_minor = standing_late_fee(work, due);
    charge.is_late = one->term.renewal_on != 0
                         ? standing_form_day(&one->term) > charge.in_time_until
                         : standing_is_late(work, due);
    standing_apply_waivers(work->after, due, &charge);
    return charge;
}

static int64_t amount_of(const struct standing_charge *charge)
{
    return charge->fee_minor + (charge->is_late ? charge->late_minor : 0);
}

/* The latest date among the form and the signatures; at least 1, since 0 means "not ready". */
static wf_date ready_on(const struct standing_work *work, const struct standing_designation *one)
{
    const struct standing_cycle *cycle = standing_cycle_of(work->after, one->term.due);
    return standing_later(standing_later(one->term.renewal_on, 1),
                          standing_later(cycle->ethics_on, cycle->no_sanction_on));
}

/* ---- the account ---- */

static void begin_account(const struct standing_work *work, struct standing_account *account)
{
    account->line_count = work->after->charge_count;
    for (int32_t i = 0; i < account->line_count; i++) {
        account->lines[i] = (struct standing_line){.charge = work->after->charges[i]};
        standing_price_old_charge(work, &account->lines[i].charge);
    }
}

struct standing_line *standing_line_of(struct standing_account *account, wf_date due)
{
    for (int32_t i = account->line_count; i-- > 0;) {
        struct standing_line *line = &account->lines[i];
        if (line->charge.due == due && (line->charge.kind == STANDING_CHARGE_RENEWAL ||
                                        line->charge.kind == STANDING_CHARGE_RETURN))
            return line;
    }
    return NULL;
}

/* Adds an open charge to the account. Designations with one due date share one charge, so it
 * replaces any line for that date. */
static struct standing_line *add_open(const struct standing_work *work,
                                      struct standing_account *account,
                                      struct standing_charge charge)
{
    struct standing_line *line = charge.due != 0 ? standing_line_of(account, charge.due) : NULL;
    line = line != NULL ? line : &account->lines[account->line_count++];
    /* Money that is dated tomorrow must not bring a late fee that no one owes today. */
    if (charge.due != 0 && !charge.is_late && !standing_is_late(work, charge.due)) {
        charge.late_minor = 0;
        charge.last_day = charge.in_time_until;
    }
    *line = (struct standing_line){.charge = charge, .is_open = true};
    return line;
}

/* Adds the highest charge among the designations that still owe the renewal due on `due`. */
static void add_renewal(const struct standing_work *work, struct standing_account *account,
                        wf_date due)
{
    const struct standing_line *stored = standing_line_of(account, due);
    struct standing_charge highest = {0};
    int64_t max = stored != NULL ? stored->charge.fee_minor : -1;
    FOR_EACH (one, designations, work->after) {
        if (!standing_is_open(one, due))
            continue;
        struct standing_charge charge = charge_of(work, one);
        if (amount_of(&charge) > max) {
            max = amount_of(&charge);
            highest = charge;
        }
    }
    if (highest.due != 0)
        (void)add_open(work, account, highest);
}

/* Whether staff have lately entered a check for a missed renewal that is dated in time, but came after the last day.
 * The form is often in the same mail, so that money is not spare yet. */
static bool has_timely_check(const struct standing_work *work, wf_date due)
{
    wf_date last_day = standing_counts_until(work, due), opens = standing_fee_case(work, due).began;
    return work->after->cycle.due == 0 && work->today <= standing_next_due(work, due) &&
           ANY(one, payments, work->after,
               one->has_receipt && !one->is_for_earlier && one->paid_on >= opens &&
                   one->paid_on <= last_day && one->heard_on > last_day &&
                   one->kind != STANDING_FEE_REINSTATEMENT &&
                   standing_payment_net(one) > one->gift_minor &&
                   work->today <= one->heard_on + STANDING_LATE_CHECK_DAYS);
}

/* Adds the charge of a missed renewal, as long as that renewal can still be done late, or has a timely check. */
static void add_missed(const struct standing_work *work, struct standing_account *account)
{
    const struct standing *standing = work->after;
    wf_date due = standing->last.due;
    if (due != 0 && standing_overdue_due(standing) == due &&
        (standing->phase == STANDING_LAPSED || standing->cycle.due > due) &&
        (work->today <= standing_counts_until(work, due) || has_timely_check(work, due)))
        add_renewal(work, account, due);
}

struct standing_account standing_account(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    wf_date due = standing->cycle.due;
    struct standing_account account;
    begin_account(work, &account);
    add_missed(work, &account);
    if (standing_has_opened(work))
        add_renewal(work, &account, due);
    if (standing_is_returning(work))
        (void)add_open(work, &account, standing_return_charge(work));
    standing_settle(standing, due == 0 ? standing_out_since(standing) : 0, &account);
    return account;
}

struct standing_line standing_return_line(const struct standing_work *work)
{
    struct standing_account account;
    begin_account(work, &account);
    const struct standing_line *line = add_open(work, &account, standing_return_charge(work));
    standing_settle(work->after, line->charge.opens, &account);
    return *line;
}

/* Finds the line of a complete renewal. If this designation's fee is lower than the shared charge,
 * only the unpaid part of its own fee counts as owed. */
static bool find_complete(const struct standing_work *work, const struct standing_designation *one,
                          struct standing_line *found)
{
    struct standing_account account = standing_account(work);
    const struct standing_line *line = standing_line_of(&account, one->term.due);
    if (line == NULL || line->is_open)
        return false;
    int64_t spared = standing_fee_of_renewed(work, one->term.due) - charge_of(work, one).fee_minor;
    wf_date in_time_until = line->charge.in_time_until;
    /* A designation that was sent and paid in time does not owe another's late fee. */
    if (line->charge.is_late && standing_form_day(&one->term) <= in_time_until &&
        line->paid_on <= in_time_until)
        spared += line->late;
    *found = *line;
    /* On the day of completion, only money that is dated in time for the renewal counts. */
    if (line->charge.done_on == work->today)
        found->owed = line->unmet;
    if (spared > 0)
        found->owed -= spared < found->owed ? spared : found->owed;
    return true;
}

struct standing_line standing_fee_line(const struct standing_work *work,
                                       const struct standing_designation *one, bool is_ready)
{
    struct standing_account account;
    struct standing_line complete;
    struct standing_charge charge = charge_of(work, one);
    if (one->last.due == charge.due && find_complete(work, one, &complete))
        return complete;
    charge.ready_on = is_ready ? ready_on(work, one) : 0;
    begin_account(work, &account);
    if (charge.due != work->after->last.due)
        add_missed(work, &account);
    const struct standing_line *line = add_open(work, &account, charge);
    standing_settle(work->after, 0, &account);
    return *line;
}

/* ---- the stored charges ---- */

static wf_date day_of(const struct standing_charge *charge)
{
    return charge->kind == STANDING_CHARGE_RENEWAL ? charge->due : charge->last_day;
}

void standing_keep_charge(struct standing_work *work, const struct standing_charge *charge)
{
    struct standing *after = work->after;
    while (after->charge_count >= STANDING_CHARGES_MAX - 1) /* one slot is for the opening line */
        standing_sum_oldest(work, /* is_charge */ true);
    int32_t index = after->charge_count++;
    for (; index > 0 && after->charges[index - 1].kind != STANDING_CHARGE_EARLIER &&
           day_of(&after->charges[index - 1]) > day_of(charge);
         index--)
        after->charges[index] = after->charges[index - 1];
    memcpy(&after->charges[index], charge, sizeof *charge);
}

struct standing_charge *standing_find_charge(const struct standing *standing, wf_date due)
{
    struct standing_charge *last = NULL;
    FOR_EACH (one, charges, (struct standing *)standing)
        last = one->due == due && one->kind != STANDING_CHARGE_EARLIER ? one : last;
    return last;
}

/* Stores the charge of a designation's complete renewal, unless one at least as high is stored for that due
 * date. A renewal with neither a fee nor a late fee gets no charge. */
void standing_charge_renewal(struct standing_work *work, const struct standing_designation *one)
{
    struct standing_charge charge = charge_of(work, one),
                           *other = standing_find_charge(work->after, charge.due);
    charge.ready_on = ready_on(work, one);
    (void)standing_keep_fees_of(work, charge.due);
    if (other != NULL && amount_of(other) >= amount_of(&charge))
        return;
    if (other != NULL)
        DROP(other, charges, work->after);
    if (charge.fee_minor > 0 || standing_fee_line(work, one, true).late > 0)
        standing_keep_charge(work, &charge);
}

void standing_uncharge(struct standing_work *work, wf_date due)
{
    struct standing_charge *charge = standing_find_charge(work->after, due);
    if (charge == NULL)
        return;
    int64_t fee = standing_fee_of_renewed(work, due);
    bool is_late =
        ANY(one, designations, work->after,
            one->last.due == due && standing_form_day(&one->last) > charge->in_time_until);
    /* A lower fee with its late fee may have been the highest charge. */
    if (fee < charge->fee_minor || (charge->is_late && !is_late))
        charge->fee_minor = fee;
    charge->is_late &= is_late;
    if (fee < 0)
        DROP(charge, charges, work->after);
}
