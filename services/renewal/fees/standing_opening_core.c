/* Makes room in a full account, by summing its oldest entries into the opening line. The balance stays as it is: each
 * entry goes in at what the account had made of it, and a charge takes its payments along, because its late fee and their
 * surcharges depend on each other. */
#include "standing_rules.h"

#include <string.h>

/* A newer charge may still be needed, since its renewal can reopen. */
enum { OLD_CHARGE_DAYS = 3 * 365 };

struct standing_charge *standing_opening_line(struct standing *standing)
{
    struct standing_charge *charges = standing->charges;
    if (standing->charge_count == 0 || charges[0].kind != STANDING_CHARGE_EARLIER) {
        memmove(charges + 1, charges, (size_t)standing->charge_count++ * sizeof *charges);
        memset(charges, 0, sizeof *charges);
        charges[0].kind = STANDING_CHARGE_EARLIER;
    }
    return charges;
}

static int64_t price_of(const struct standing_line *line)
{
    return line->charge.fee_minor + line->late - line->waived;
}

void standing_sum_line(struct standing_charge *opening, const struct standing_line *line)
{
    opening->fee_minor += price_of(line);
    opening->in_time_until = opening->last_day =
        standing_later(opening->last_day, line->charge.last_day);
}

/* Money that is brought forward has no date. Where that would change the late fee or the waiver of a charge that
 * stays, they become part of its fee. */
static void keep_prices(struct standing_work *work, const struct standing_line *were)
{
    struct standing_account account = standing_account(work);
    for (int32_t i = 1; i < work->after->charge_count; i++) {
        struct standing_charge *charge = &work->after->charges[i];
        if (were[i].is_open || price_of(&account.lines[i]) == price_of(&were[i]))
            continue;
        charge->fee_minor = price_of(&were[i]);
        charge->late_minor = charge->waived_on = 0;
    }
}

void standing_sum_oldest(struct standing_work *work, bool is_charge)
{
    struct standing *after = work->after;
    struct standing_charge *opening = standing_opening_line(after);
    struct standing_account account = standing_account(work);
    /* A waiver of the opening line must not forgive what is added to it. */
    *opening = (struct standing_charge){.kind = STANDING_CHARGE_EARLIER};
    standing_sum_line(opening, &account.lines[0]);
    if (is_charge) {
        standing_sum_line(opening, &account.lines[1]);
        DROP(opening + 1, charges, after);
    }
    for (int32_t i = after->payment_count; i-- > 0;) {
        struct standing_payment *payment = &after->payments[i];
        const struct standing_use *use = &account.uses[i];
        if (is_charge ? payment->paid_on > opening->last_day || use->left > 0 : i > 0)
            continue;
        opening->fee_minor += use->debt;
        if (!payment->is_for_earlier)
            opening->fee_minor +=
                use->surcharge + use->gift - use->given_back - standing_payment_net(payment);
        DROP(payment, payments, after);
    }
    keep_prices(work, account.lines + is_charge);
}

bool standing_make_room(struct standing_work *work)
{
    while (work->after->payment_count == STANDING_PAYMENTS_MAX) {
        struct standing_account account = standing_account(work);
        const struct standing_line *paid = standing_line_of(&account, account.uses[0].due);
        const struct standing_charge *oldest =
            FIRST(one, charges, work->after, one->kind != STANDING_CHARGE_EARLIER);
        bool is_old = oldest != NULL && oldest->last_day < work->today - OLD_CHARGE_DAYS;
        if (!is_old && (account.uses[0].left > 0 || (paid != NULL && paid->is_open)))
            return false;
        standing_sum_oldest(work, is_old);
    }
    return true;
}
