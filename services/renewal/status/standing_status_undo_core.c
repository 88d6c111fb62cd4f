/* Undoes a sanction, a leave, a retirement, or a return; standing_undo_change(), at the end, is the rule. A designation
 * keeps the date of each of the first three. An Undo clears that date, and derives the status from those that remain,
 * so an earlier change can be undone while a later one stands. A return is undone from the copies in `returned`. The
 * person gets lost time back, unless staff undo the act on the day of its entry (a slip). `aside` keeps the audit and
 * the previous cycle from when the last active designation ended, so that they come back too. */
#include "standing_rules.h"

#include <string.h>

void standing_set_aside(struct standing_work *work)
{
    const struct standing *before = work->before;
    enum standing_kind kind = work->event->kind;
    bool is_given_up = kind == STANDING_ON_ARCHIVED || kind == STANDING_ON_TRANSFERRED;
    bool can_be_undone = is_given_up || kind == STANDING_ON_SANCTIONED ||
                         kind == STANDING_ON_LEAVE || kind == STANDING_ON_RETIRED ||
                         kind == STANDING_ON_ENDED || kind == STANDING_ON_MISTAKEN;
    bool is_audit_owed = kind == STANDING_ON_TICK && before->audit == STANDING_AUDIT_FAILED;
    /* Something stays active, so this step ends no audit, and its undo must not bring back an older one. */
    if (is_given_up && work->after->cycle.due != 0)
        memset(&work->after->aside, 0, sizeof work->after->aside);
    /* The audit that came back with a grant waits again if the grant is taken back. */
    if (kind == STANDING_ON_GRANT_WITHDRAWN && before->before_grant.is_kept &&
        before->audit >= STANDING_AUDIT_ASKED && work->after->cycle.due == 0)
        standing_audit_keep(work);
    if (!(is_audit_owed || can_be_undone) || before->cycle.due == 0 || work->after->cycle.due != 0)
        return;
    struct standing_aside *aside = &work->after->aside;
    aside->due = before->cycle.due;
    standing_audit_keep(work);
    memcpy(&aside->last, &before->last, sizeof aside->last);
}

void standing_restore_aside(struct standing_work *work)
{
    struct standing *after = work->after;
    unsigned back = standing_with_status(after, STANDING_BIT(ACTIVE)) &
                    ~standing_with_status(work->before, STANDING_BIT(ACTIVE));
    if (back == 0 || after->aside.due != after->cycle.due)
        return;
    if (after->last.due == 0)
        memcpy(&after->last, &after->aside.last, sizeof after->last);
    standing_audit_resume(work, back);
    memset(&after->aside, 0, sizeof after->aside);
}

/* The status that follows from the changes still on record. */
static enum standing_status status_by_changes(const struct standing_designation *one, wf_date today,
                                              wf_date *since)
{
    if (one->sanctioned_on != 0 || one->retired_on != 0) {
        *since = standing_later(one->sanctioned_on != 0 ? one->sanctioned_on : one->retired_on,
                                one->active_since);
        return one->sanctioned_on != 0 ? STANDING_IS_SANCTIONED : STANDING_IS_EMERITUS;
    }
    if (one->leave_on != 0) {
        *since = one->leave_until < today ? one->leave_until + 1
                                          : standing_later(one->leave_on, one->active_since);
        return one->leave_until < today ? STANDING_IS_LAPSED : STANDING_IS_ON_LEAVE;
    }
    *since = one->lapsed_since != 0 ? one->lapsed_since : one->active_since;
    return one->lapsed_since != 0 ? STANDING_IS_LAPSED : STANDING_IS_ACTIVE;
}

void standing_without_sanction(struct standing_designation *one, wf_date today)
{
    one->sanctioned_on = 0;
    one->status = status_by_changes(one, today, &one->since);
}

void standing_take_term_back(struct standing_designation *one,
                             const struct standing_designation *was)
{
    if (one->status != STANDING_IS_ACTIVE || one->last.due != 0 || one->term.renewal_on != 0 ||
        was->term.due == 0 || was->term.due >= one->term.due)
        return;
    one->term = was->term;
    one->last = was->last;
}

/* Gives a designation the status that follows from its remaining changes. One that is already active again
 * regains its original start, unless another change remains. A sanction applies to whatever is restored, even after its
 * lift. */
static void restore(struct standing_work *work, struct standing_designation *one)
{
    wf_date since = 0;
    enum standing_status status = status_by_changes(one, work->today, &since);
    if (one->status == STANDING_IS_ACTIVE && status != STANDING_IS_ACTIVE)
        return; /* a return was needed anyway */
    if (status == STANDING_IS_LAPSED && one->leave_on == 0) {
        one->overdue = true;
        one->lapsed_since = 0;
        one->status = status;
        one->since = since;
        standing_report(work, one);
        return;
    }
    if (one->status == STANDING_IS_ACTIVE) {
        const struct standing_designation *was =
            FIRST(kept, returned, work->before, IS_SAME_KIND(kept, one));
        if (was != NULL)
            standing_take_term_back(one, was);
        standing_settle_return(work->after); /* there was nothing to return from */
    }
    one->status = status;
    one->since = since;
    standing_report(work, one);
    if (!standing_withdraws(work->event, STANDING_CHANGE_SANCTION))
        standing_keep_under_sanction(work, one);
}

/* The date of a sanction, a leave, or a retirement, or 0 if this designation did not have it. */
#define DAY_OF(one, change)                                                                        \
    (*((change) == STANDING_CHANGE_SANCTION ? &(one)->sanctioned_on                                \
       : (change) == STANDING_CHANGE_LEAVE  ? &(one)->leave_on                                     \
                                            : &(one)->retired_on))
static wf_date day_of_change(const struct standing_designation *one, enum standing_change change)
{
    return standing_follows_changes(one->status) ? DAY_OF(one, change) : 0;
}

/* Sends one letter for each restored status. */
static void notify_restored(struct standing_work *work)
{
    static const struct {
        enum standing_status status;
        enum standing_template template;
    } letters[] = {{STANDING_IS_ACTIVE, STANDING_MAIL_RESTORED},
                   {STANDING_IS_ON_LEAVE, STANDING_MAIL_LEAVE},
                   {STANDING_IS_EMERITUS, STANDING_MAIL_EMERITUS}};
    for (size_t n = 0; n < sizeof letters / sizeof letters[0]; n++) {
        unsigned designations = 0;
        wf_date since = 0;
        for (int32_t i = 0; i < work->after->designation_count; i++) {
            const struct standing_designation *one = &work->after->designations[i];
            if ((work->effects->reports >> i & 1) == 0 || one->status != letters[n].status ||
                (work->before->designations[i].status == one->status &&
                 work->before->designations[i].term.due == one->term.due))
                continue;
            designations |= 1u << i;
            since = one->since;
        }
        if (letters[n].status == STANDING_IS_ACTIVE && designations != 0)
            since = standing_renew_by(work);
        standing_notify(work, letters[n].template, designations, since);
    }
}

/* Removes the change from every designation but the spared ones.  Returns its earliest date, or WF_NO_DATE if none
 * had it. */
static wf_date forget_all(struct standing_work *work, int32_t spared)
{
    wf_date from = WF_NO_DATE;
    for (int32_t i = 0; i < work->after->designation_count; i++) {
        struct standing_designation *one = &work->after->designations[i];
        wf_date since =
            (spared >> i & 1) == 0 ? day_of_change(one, work->event->withdrawn_change) : 0;
        if (since == 0)
            continue;
        DAY_OF(one, work->event->withdrawn_change) = 0;
        if (from == WF_NO_DATE || since < from)
            from = since;
        /* No one can return from a leave while sanctioned or retired. */
        if (one->leave_on != 0 && one->status != STANDING_IS_ACTIVE && one->leave_until >= since)
            standing_give_leave_time(work, one, since);
        restore(work, one);
    }
    return from;
}

/* Bits of the designations whose leave or retirement is not the latest. An Undo skips them. */
static int32_t left_earlier(const struct standing *standing, enum standing_change change)
{
    wf_date last = 0;
    FOR_EACH (one, designations, standing)
        last = standing_later(last, day_of_change(one, change));
    return (int32_t)THOSE(one, standing,
                          day_of_change(one, change) != 0 && day_of_change(one, change) < last);
}

/* Also removes an undone sanction from the copies that a later grant saved. Otherwise, withdrawing
 * that grant would bring the sanction back. */
static void remove_sanction_from_replaced(struct standing_work *work,
                                          const struct standing_sanction *last)
{
    struct standing *after = work->after;
    if (last->lifted_on == 0)
        return;
    if (after->before_grant.way_back.lifted_on == last->lifted_on)
        after->before_grant.way_back = last->found;
    for (int32_t i = after->replaced_count; i-- > 0;) {
        struct standing_designation *kept = &after->replaced[i];
        struct standing_designation *one = STANDING_LIKE(after, kept);
        /* A sanction that is dated tomorrow began today. */
        if (one == NULL || one->sanctioned_on != 0 || kept->status != STANDING_IS_SANCTIONED ||
            (last->spared >> (one - after->designations) & 1) != 0 ||
            kept->sanctioned_on < last->on - 1)
            continue;
        kept->sanctioned_on = 0;
        one->status_over = kept->status = status_by_changes(kept, work->today, &kept->since);
        one->since_over = kept->since;
        if (kept->status == STANDING_IS_ACTIVE)
            standing_supersede_grant(work, one);
    }
}

void standing_restore_way_back(struct standing *standing, const struct standing_way_back *way)
{
    standing->lifted_on = way->lifted_on;
    if (way->no_sanction_on > standing->cycle.no_sanction_on)
        standing->cycle.no_sanction_on = way->no_sanction_on;
    if (standing_with_status(standing, STANDING_BIT(SANCTIONED)) && standing->leave_until == 0)
        standing->phase = STANDING_LIFTED;
    if (way->return_on != 0 && standing_out_since(standing) != 0) {
        standing->return_on = way->return_on;
        standing->phase = STANDING_RETURNING;
    }
}

/* When a sanction is undone, restores the progress toward a return that it had interrupted. */
static void resume_return(struct standing_work *work, const struct standing_sanction *last)
{
    work->after->lifted_on = 0;
    if (work->after->cycle.due == 0)
        standing_restore_way_back(work->after, &last->found);
}

/* Cancels a request to return. It blocked any missed renewal, so that renewal is tried again. */
static struct wf_verdict undo_request(struct standing_work *work)
{
    struct standing *after = work->after;
    wf_date asked_on = after->return_on;
    after->return_on = 0;
    after->asks_at = 0;
    standing_rest(work);
    standing_restore_way_back(after, &(struct standing_way_back){.lifted_on = after->lifted_on});
    standing_try(work);
    standing_notify(work, STANDING_MAIL_UNREQUESTED, THOSE(one, after, standing_can_return(one)),
                    asked_on);
    return wf_applied();
}

static wf_date return_entered_on(const struct standing *standing)
{
    const struct standing_charge *charge = standing_find_charge(standing, 0);
    return charge != NULL ? charge->done_on : 0;
}

/* Undoes a complete return. If `asked_on` is not 0, the request stays open with that date. */
static void take_back_return(struct standing_work *work, wf_date asked_on)
{
    struct standing *after = work->after;
    const struct standing_before_return kept = after->before_return;
    unsigned undone = standing_with_status(after, STANDING_BIT(ACTIVE));
    standing_note_slip(work, return_entered_on(after));
    if (work->is_slip && kept.given != 0)
        (void)standing_deadline_remove(&after->cycle.deadline, STANDING_FOR_LEAVE, 0);
    FOR_EACH (was, returned, after) {
        struct standing_designation *one = STANDING_LIKE(after, was);
        was->unreleased = one->unreleased;
        memcpy(one, was, sizeof *one);
        if (one->status == STANDING_IS_ON_LEAVE && one->leave_until >= kept.on)
            standing_give_leave_time(work, one, kept.on);
        standing_report(work, one);
    }
    standing_settle_return(after);
    struct standing_charge *charge = standing_find_charge(after, 0);
    if (charge != NULL && charge->last_day >= kept.on)
        DROP(charge, charges, after);
    if (kept.last_due != kept.due) /* the cycle that the return began never ran */
        memcpy(&after->cycle, &after->last, sizeof after->cycle);
    standing_switch_cycle(after, 0);
    after->cycle.ethics_on = kept.ethics_on;
    if (after->audit == STANDING_AUDIT_NEXT)
        after->audit = kept.audit;
    if (after->audit >= STANDING_AUDIT_ASKED)
        standing_audit_keep(work);
    standing_audit_put_off(after);
    standing_rest(work);
    standing_restore_way_back(
        after, &(struct standing_way_back){kept.lifted_on, kept.no_sanction_on, asked_on});
    standing_try(work);
    standing_notify(work, STANDING_MAIL_UNRETURNED,
                    undone & ~standing_with_status(after, STANDING_BIT(ACTIVE)), kept.on);
}

/* Undoes a return and its request. If the request stayed, it would complete the return again, and
 * would block the forms of a missed renewal. */
static struct wf_verdict undo_return(struct standing_work *work)
{
    if (standing_returned_on(work->after) == 0)
        return standing_refuse(STANDING_BECAUSE_RETURN_SETTLED);
    take_back_return(work, 0);
    return wf_applied();
}

void standing_reopen_return(struct standing_work *work)
{
    if (!standing_is_slip(work, return_entered_on(work->after)) ||
        standing_returned_on(work->after) == 0)
        return;
    /* Take the return back on copies, and keep them only if the request then stays open. */
    struct standing without = *work->after;
    struct standing_effects effects = *work->effects;
    struct standing_work trial = *work;
    trial.after = &without;
    trial.effects = &effects;
    take_back_return(&trial, without.before_return.asked_on);
    if (without.phase != STANDING_RETURNING)
        return;
    *work->after = without;
    *work->effects = effects;
}

/* Tells someone who stays inactive that their retirement was a mistake. The letter to someone who
 * is active again already says so. */
static void notify_unretired(struct standing_work *work)
{
    unsigned inactive =
        standing_with_status(work->after, STANDING_BIT(ON_LEAVE) | STANDING_BIT(LAPSED));
    if (work->event->withdrawn_change == STANDING_CHANGE_RETIREMENT)
        standing_notify(work, STANDING_MAIL_UNRETIRED,
                        standing_with_status(work->before, STANDING_BIT(EMERITUS)) & inactive, 0);
}

static void notify_lapsed_again(struct standing_work *work)
{
    unsigned again =
        THOSE(one, work->after, one->overdue) & THOSE(one, work->before, one->lapsed_since != 0);
    if (again != 0)
        standing_notify(work, STANDING_MAIL_LAPSED, again,
                        work->after->designations[__builtin_ctz(again)].since);
}

/* Assigns the waivers granted during a mistaken inactive period to the running renewal. Those
 * granted after a request to return stay with that request. */
static void take_up_waivers(struct standing_work *work, wf_date from)
{
    wf_date asked_on = work->before->return_on;
    if (work->before->cycle.due != 0 || from == WF_NO_DATE)
        return;
    FOR_EACH (one, exceptions, work->after) {
        if (one->due == 0 && one->on >= from && (asked_on == 0 || one->on < asked_on))
            one->due = work->after->cycle.due;
    }
}

struct wf_verdict standing_undo_change(struct standing_work *work)
{
    struct standing *after = work->after;
    bool is_sanction = work->event->withdrawn_change == STANDING_CHANGE_SANCTION;
    bool has_sanction_state = after->phase == STANDING_SANCTIONED ||
                              after->phase == STANDING_LIFTED || after->lifted_on != 0;
    struct standing_sanction last = {0};
    if (work->event->withdrawn_change == STANDING_CHANGE_LIFT)
        return standing_undo_lift(work);
    if (work->event->withdrawn_change == STANDING_CHANGE_RETURN)
        return after->phase == STANDING_RETURNING ? undo_request(work) : undo_return(work);
    if (work->event->withdrawn_change == STANDING_CHANGE_AUDIT_RESULT)
        return standing_audit_undo_result(work);
    if (is_sanction)
        last = standing_take_last_sanction(after);
    wf_date *entered_on = is_sanction ? &last.heard_on
                          : work->event->withdrawn_change == STANDING_CHANGE_LEAVE
                              ? &after->entered.leave
                              : &after->entered.retirement;
    standing_note_slip(work, *entered_on);
    *entered_on = 0;
    /* UINT16_MAX marks a sanction that came while another was in force, and so changed no
     * status. */
    if (last.spared == UINT16_MAX) {
        standing_undo_further_sanction(work, &last);
        return wf_applied();
    }
    remove_sanction_from_replaced(work, &last);
    wf_date from = forget_all(
        work, is_sanction ? last.spared : left_earlier(after, work->event->withdrawn_change));
    /* Refuse if no designation had the change. A sanction can be undone even then, if anything
     * shows that there was one. */
    if (from == WF_NO_DATE &&
        !(is_sanction && (has_sanction_state || last.on != 0 || last.spared != 0)))
        return standing_refuse(STANDING_BECAUSE_CHANGE_UNKNOWN);
    standing_recompute_phase(work);
    if (is_sanction)
        resume_return(work, &last);
    if (after->cycle.due != work->before->cycle.due && after->cycle.due != 0)
        standing_resume_cycle(work, from != WF_NO_DATE ? from : last.on);
    take_up_waivers(work, work->is_slip ? work->today : from);
    notify_unretired(work);
    if (work->event->withdrawn_change == STANDING_CHANGE_LEAVE)
        notify_lapsed_again(work);
    notify_restored(work);
    standing_restore_aside(work);
    standing_try(work);
    if (is_sanction)
        standing_notify_unsanctioned(work, last.on);
    return wf_applied();
}
