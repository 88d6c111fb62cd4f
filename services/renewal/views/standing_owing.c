/* Works out what a person owes, from the core's rules. The words for it are in standing_missing_items.c. */
#include "standing_owing.h"

#include "standing_payable.h"
#include "standing_rules.h"

#include "wf_fees.h"
#include "wf_material.h"

static unsigned awaited_of(const struct standing_work *view)
{
    unsigned awaited = standing_has_unchecked(view->after) ? WF_NEED_RSC : 0;
    if (standing_to_decide(view) != NULL)
        awaited |= WF_NEED_ETHICS;
    if (standing_noticed_cycle(view, STANDING_NOTICE_FEE, STANDING_NOTICE_GIVEN) != NULL)
        awaited |= WF_NEED_FEE;
    if (standing_noticed_cycle(view, STANDING_NOTICE_MEMBERSHIP, STANDING_NOTICE_GIVEN) != NULL)
        awaited |= WF_NEED_MEMBERSHIP;
    return awaited;
}

/* The core asks for hours only once there is a form, so this tries one. */
static unsigned hours_owed(const struct standing_case *at, struct standing_designation one)
{
    if (one.term.renewal_on == 0) {
        one.term.renewal_on = at->today;
        one.term.gives_rsc = standing_gives_rsc(at->standing, NULL);
        one.takes_later_hours = true;
    }
    return standing_owes(VIEW_OF(at), &one) & (WF_NEED_TRAINING | WF_NEED_RSC);
}

static void note_renewal(const struct standing_case *at, wf_date due, struct standing_owing *owing)
{
    const struct standing_mail *renewal = &owing->renewal;
    owing->renewal = standing_needs_by(at->policy, at->standing, due, at->today);
    owing->owes = renewal->missing;
    FOR_EACH_OF (one, at->standing, renewal->designations) {
        unsigned lacks = standing_lacks(VIEW_OF(at), one, NULL);
        owing->owes |= (lacks & WF_NEED_SUBMISSION) != 0 ? hours_owed(at, *one) : 0;
        owing->lacks |= lacks | owing->owes;
        owing->has_lapsed |= one->overdue;
    }
    if (due == standing_owed_due(VIEW_OF(at)) &&
        (owing->lacks != 0 || standing_is_unreleased(at->standing)))
        owing->kind = OWED_RENEWAL;
    owing->fee_minor = standing_owed_for(at, due);
    owing->is_waiting = standing_awaits_office(VIEW_OF(at), due);
    if (!owing->is_waiting && renewal->until > renewal->due && renewal->until >= at->today)
        owing->late_until = renewal->until;
    owing->finish_by = at->today <= renewal->due ? renewal->due : owing->late_until;
}

static void note_return(const struct standing_case *at, struct standing_owing *owing)
{
    struct standing_return needs = standing_return_needs(at->policy, at->standing, at->today);
    owing->kind = needs.is_by_application ? OWED_APPLICATION : OWED_RETURN;
    owing->lacks = needs.missing | (at->standing->return_on == 0 ? WF_NEED_SUBMISSION : 0u);
    owing->owes = owing->lacks & ~(standing_signature_waits(at->standing, 0) ? WF_NEED_ETHICS : 0u);
    owing->fee_minor = needs.fee_missing_minor;
    owing->is_waiting = standing_is_paused(at->policy, at->standing);
}

/* A check that was returned before the fee was charged has no part in it, unless it left a debt. */
static void note_money(const struct standing_case *at, struct standing_owing *owing)
{
    wf_date due = owing->renewal.cycle_due,
            since = due != 0 ? wf_fee_cycle_begins(standing_edition(at->association, due), due)
                             : standing_out_since(at->standing);
    int64_t debt = standing_account(VIEW_OF(at)).debt;
    bool is_asked = owing->kind == OWED_RENEWAL || owing->kind == OWED_RETURN;
    owing->amount_minor = debt + (is_asked ? owing->fee_minor : 0);
    FOR_EACH (one, payments, at->standing) {
        if (owing->amount_minor > 0 &&
            one->returned_on >= (debt > 0 ? 1 : standing_later(since, 1)) &&
            standing_paid_since(at->standing, one->returned_on) < standing_brought(one))
            owing->returned = INDEX_OF(one, payments, at->standing) + 1;
    }
    owing->is_fee_returned =
        owing->returned != 0 && at->standing->payments[owing->returned - 1].returned_on >= since;
}

static enum standing_next next_step(const struct standing_case *at,
                                    const struct standing_owing *owing)
{
    struct wf_material_need code = {.association = at->standing->association,
                                    .now = standing_midnight(VIEW_OF(at), at->today + 1) - 1};
    unsigned to_sign = WF_NEED_SUBMISSION | WF_NEED_NO_SANCTION;
    if (!wf_material_is_awaited(at->policy->ethics, WF_MATERIAL_ETHICS, &code))
        to_sign |= WF_NEED_ETHICS;
    if (owing->kind != OWED_RENEWAL && owing->kind != OWED_RETURN)
        return owing->amount_minor > 0 ? NEXT_PAY : NEXT_NOTHING;
    if ((owing->owes & (WF_NEED_TRAINING | WF_NEED_RSC)) != 0)
        return NEXT_HOURS;
    /* Sending the page with nothing to sign only says that money is coming, and theirs has come back. */
    if ((owing->owes & to_sign) != 0 || (standing_needs_notice(VIEW_OF(at)) && !owing->returned))
        return NEXT_SEND;
    if (owing->amount_minor > 0)
        return NEXT_PAY;
    if ((owing->lacks & WF_NEED_MEMBERSHIP) != 0)
        return NEXT_JOIN;
    return (owing->owes & WF_NEED_AUDIT) != 0 ? NEXT_AUDIT : NEXT_NOTHING;
}

struct standing_owing standing_owing_for(const struct standing_case *at, wf_date due)
{
    struct standing_owing owing = {.awaited = awaited_of(VIEW_OF(at))};
    if (due != 0)
        note_renewal(at, due, &owing);
    else if (at->standing->phase != STANDING_SANCTIONED && standing_out_since(at->standing) != 0)
        note_return(at, &owing);
    note_money(at, &owing);
    owing.next = next_step(at, &owing);
    return owing;
}

struct standing_owing standing_owing(const struct standing_case *at)
{
    wf_date due = standing_owed_due(VIEW_OF(at));
    return standing_owing_for(at, due != 0 ? due : at->standing->cycle.due);
}
