/* Grants and withdraws exceptions. An exception waives one requirement, forgives a debt, or lets one entry of hours
 * count in full. It belongs to the cycle that its `due` names; 0 stands for a return or a debt. A waiver of money
 * forgives only what is still unpaid, so `unwaived_minor` records what had been paid by then. Withdrawing an exception
 * can reopen the renewal that relied on it. */
#include "standing_rules.h"

#include <string.h>

const struct standing_exception *standing_waiver(const struct standing *standing, wf_date due,
                                                 const char *requirement)
{
    return FIRST(one, exceptions, standing,
                 one->due == due && strcmp(one->requirement, requirement) == 0);
}

unsigned standing_waived(const struct standing *standing, wf_date due)
{
    static const struct {
        const char *requirement;
        unsigned need;
    } needs[] = {{"submission", WF_NEED_SUBMISSION},
                 {"code-of-ethics", WF_NEED_ETHICS},
                 {"no-sanction", WF_NEED_NO_SANCTION},
                 {"membership", WF_NEED_MEMBERSHIP},
                 {"audit", WF_NEED_AUDIT},
                 {"training", WF_NEED_TRAINING},
                 {"rsc", WF_NEED_RSC}};
    unsigned bits = 0;
    for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++) {
        if (standing_waiver(standing, due, needs[i].requirement) != NULL)
            bits |= needs[i].need;
    }
    return bits;
}

static bool is_requirement(const char *code)
{
    static const char *const codes[] = {
#define STANDING_NEED(symbol, its_code, its_unit, its_rule, its_text) its_code,
#include "standing_needs.def"
#undef STANDING_NEED
    };
    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        if (strcmp(codes[i], code) == 0)
            return true;
    }
    return false;
}

static bool is_of_debt(const struct standing_exception *exception)
{
    return strcmp(exception->requirement, STANDING_DEBT_CODE) == 0 ||
           strcmp(exception->requirement, STANDING_RETURN_FEE) == 0;
}

/* Waives the debts that the exception covers. False: nothing is owed that it could forgive. */
static bool forgive_debts(struct standing_work *work, const struct standing_exception *exception)
{
    bool has_forgiven = false,
         covers_all_debts = strcmp(exception->requirement, STANDING_DEBT_CODE) == 0;
    struct standing_account account = standing_account(work);
    for (int32_t i = 0; i < work->after->charge_count; i++) {
        const struct standing_line *line = &account.lines[i];
        if (line->is_open || line->owed == 0 ||
            !(covers_all_debts || line->charge.kind == STANDING_CHARGE_RETURN))
            continue;
        work->after->charges[i].waived_on = work->today;
        work->after->charges[i].unwaived_minor = line->paid + line->given_back;
        has_forgiven = true;
    }
    FOR_EACH (one, payments, work->after) {
        int32_t number = account.uses[INDEX_OF(one, payments, work->after)].debt_line;
        if (!covers_all_debts || number == 0 || account.lines[number - 1].owed == 0)
            continue;
        one->debt.waived_on = work->today;
        one->debt.unwaived_minor = account.lines[number - 1].paid;
        has_forgiven = true;
    }
    return has_forgiven;
}

/* What has been paid toward the renewal due on a day, or with 0 toward a return. */
static int64_t paid_toward(const struct standing_work *work, wf_date due)
{
    if (due == 0)
        return standing_return_line(work).paid;
    int64_t paid = 0;
    FOR_EACH (one, designations, work->after) {
        if (standing_is_open(one, due))
            paid = wf_max(paid, standing_fee_line(work, one, false).paid);
    }
    return paid;
}

/* Whether a waiver is among those that a line's `waived` comes from. A stored return no longer says which missed
 * renewal it replaced, so the waiver of that renewal is matched by its date, as that of a debt is. */
static bool covers(const struct standing_exception *waiver, const struct standing_line *line)
{
    const struct standing_charge *charge = &line->charge;
    bool is_return = charge->kind == STANDING_CHARGE_RETURN;
    if (is_of_debt(waiver))
        return waiver->on == charge->waived_on &&
               (is_return || strcmp(waiver->requirement, STANDING_DEBT_CODE) == 0);
    if (strcmp(waiver->requirement, STANDING_FEE_CODE) != 0)
        return false;
    if (!is_return)
        return charge->kind == STANDING_CHARGE_RENEWAL && waiver->due == charge->due;
    return waiver->on == charge->waived_on ||
           (waiver->due == 0 && waiver->on >= charge->opens && waiver->on < charge->waived_on);
}

/* How much of a line was forgiven once this waiver was granted, by it and by those before it. */
static int64_t forgiven_through(const struct standing_exception *waiver,
                                const struct standing_line *line)
{
    const struct standing_charge *charge = &line->charge;
    if (!covers(waiver, line))
        return 0;
    if (is_of_debt(waiver))
        return line->waived;
    int64_t unpaid = charge->fee_minor + (waiver->on > charge->in_time_until ? line->late : 0) -
                     (waiver->due == charge->due ? waiver->unwaived_minor : 0);
    return unpaid < line->waived ? unpaid : line->waived;
}

/* A debt arises after its fee was waived. A join leaves the list in no order, so dates come before places. */
static bool precedes(const struct standing_exception *one, const struct standing_exception *other)
{
    if (is_of_debt(one) != is_of_debt(other))
        return is_of_debt(other);
    return one->on != other->on ? one->on < other->on : one < other;
}

int64_t standing_funded(const struct standing *standing, const struct standing_exception *waiver,
                        const struct standing_line *line)
{
    int64_t before = 0;
    if (waiver->fund[0] == '\0')
        return 0;
    FOR_EACH (one, exceptions, standing) {
        if (precedes(one, waiver))
            before = wf_max(before, forgiven_through(one, line));
    }
    return wf_max(0, forgiven_through(waiver, line) - before);
}

/* Removes a withdrawn waiver from the charges that it covered. Their other waivers stay. */
static void take_back_waiver(struct standing *standing, const struct standing_exception *gone)
{
    FOR_EACH (charge, charges, standing) {
        /* The waiver of a debt is matched by its date, and that of a fee by its due date. All
         * returns have the due date 0, so there the date must match too. */
        bool is_covered =
            is_of_debt(gone) ? charge->waived_on == gone->on : charge->due == gone->due;
        if (!is_covered || (charge->due == 0 && charge->waived_on != gone->on))
            continue;
        charge->waived_on = 0;
        charge->unwaived_minor = 0;
        if (charge->due != 0)
            standing_apply_waivers(standing, charge->due, charge);
    }
    FOR_EACH (one, payments, standing) {
        if (strcmp(gone->requirement, STANDING_DEBT_CODE) == 0 && one->debt.waived_on == gone->on)
            one->debt.unwaived_minor = one->debt.waived_on = 0;
    }
}

struct wf_verdict standing_except(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing_exception *exception = &work->event->exception;
    const struct standing_exception *same = WITH_ID(exceptions, after, exception->id);
    /* A repeat is ignored. If it was sent to a joined record, its entry may have another ID
     * here. */
    if (same != NULL)
        return strcmp(same->requirement, exception->requirement) == 0 &&
                       strcmp(same->fund, exception->fund) == 0 &&
                       (work->event->sent_to[0] != '\0' ||
                        strcmp(same->entry, exception->entry) == 0)
                   ? wf_ignored()
                   : standing_refuse(STANDING_BECAUSE_EXCEPTION_DIFFERS);
    if (exception->fund[0] != '\0' && !is_of_debt(exception) &&
        strcmp(exception->requirement, STANDING_FEE_CODE) != 0)
        return standing_refuse(STANDING_BECAUSE_NOT_A_FEE);
    bool forgives = is_of_debt(exception) && forgive_debts(work, exception);
    if (!forgives && strcmp(exception->requirement, STANDING_DEBT_CODE) == 0)
        return standing_refuse(STANDING_BECAUSE_NO_DEBT);
    if (!forgives && (after->phase == STANDING_NONE || after->phase == STANDING_EMERITUS))
        return standing_refuse(after->phase == STANDING_NONE ? STANDING_BECAUSE_NOT_ENDORSED
                                                             : STANDING_BECAUSE_EMERITUS);
    if (exception->entry[0] == '\0' && !forgives && !is_requirement(exception->requirement))
        return standing_refuse(STANDING_BECAUSE_REQUIREMENT_UNKNOWN);
    /* If the list is full, drop the newest exception that belongs to neither the running nor the
     * last cycle. */
    for (int32_t i = after->exception_count - 1; i >= 0; i--) {
        wf_date due = after->exceptions[i].due;
        if (after->exception_count == STANDING_EXCEPTIONS_MAX && due != after->cycle.due &&
            due != after->last.due)
            DROP(&after->exceptions[i], exceptions, after);
    }
    if (after->exception_count == STANDING_EXCEPTIONS_MAX)
        return standing_refuse(STANDING_BECAUSE_EXCEPTIONS_FULL);
    struct standing_exception *kept = &after->exceptions[after->exception_count];
    *kept = *exception;
    kept->on = work->today;
    kept->due = forgives || after->phase == STANDING_RETURNING || after->phase == STANDING_LEAVE
                    ? 0
                    : standing_overdue_due(after);
    if (strcmp(kept->requirement, STANDING_FEE_CODE) == 0)
        kept->unwaived_minor = paid_toward(work, kept->due);
    after->exception_count++;
    standing_try(work);
    return wf_applied();
}

struct wf_verdict standing_withdraw_exception(struct standing_work *work)
{
    struct standing_exception *named = WITH_ID(exceptions, work->after, work->event->exception.id);
    if (named == NULL)
        return standing_refuse(STANDING_BECAUSE_EXCEPTION_UNKNOWN);
    const struct standing_exception gone = *named;
    bool is_of_fee = strcmp(gone.requirement, STANDING_FEE_CODE) == 0;
    if (is_of_fee)
        standing_before_loss(work, gone.on);
    wf_removed_add(&work->after->removed_exceptions, gone.id, (struct wf_removed_entry){0});
    DROP(named, exceptions, work->after);
    if (is_of_fee || is_of_debt(&gone))
        take_back_waiver(work->after, &gone);
    if (is_of_fee)
        standing_after_loss(work, gone.on);
    standing_recheck_last_renewal(work, STANDING_LOST_EXCEPTION);
    return wf_applied();
}
