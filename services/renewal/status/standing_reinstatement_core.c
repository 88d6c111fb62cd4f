/* Reinstatement, called a return here, after a lapse, a leave, or a lifted sanction. A request (standing_come_back)
 * puts the standing in the phase RETURNING. standing_return_needs() says what is still missing, and
 * standing_return_try() runs after each further fact. Once nothing is missing, it stores the charge, saves the state
 * for an Undo, and makes the designations active. If the policy asks for ratings, a review, or an exam, only a leave
 * ends this way, and other returns take an application. For waivers and charges, the due date 0 stands for the return. */
#include "standing_rules.h"

#include "wf_fees.h"

#include <string.h>

wf_date standing_out_since(const struct standing *standing)
{
    wf_date since = 0;
    FOR_EACH (one, designations, standing) {
        if (standing_can_return(one))
            since = (wf_date)wf_earlier(since, one->since);
    }
    return since;
}

static bool is_from_leave(const struct standing *standing)
{
    return standing_with_status(standing, STANDING_BIT(ON_LEAVE));
}

/* ---- what it needs ---- */

/* The training a return needs, in hundredths of hours.  After a leave, that is one renewal's
 * hours if the policy asks for any. */
static int32_t training_owed(const struct standing *standing, const struct wf_edition *edition)
{
    if (!is_from_leave(standing))
        return edition->reinstate_training_hundredths;
    int64_t owed = 0;
    FOR_EACH (one, designations, standing) {
        if (edition->leave_return_hours && one->status == STANDING_IS_ON_LEAVE)
            owed = wf_max(owed, edition->categories[one->category].renewal_training_hundredths);
    }
    return (int32_t)owed;
}

/* The processing fee pays for handling a reinstatement, so a return from leave does not owe it. */
static int64_t fee_owed(const struct standing *standing, const struct wf_fee_case *at)
{
    int64_t processing = 0;
    FOR_EACH (one, designations, standing) {
        if (standing_can_return(one))
            processing = wf_max(processing, wf_fee_of(at, WF_FEE_PROCESSING, one->category).minor);
    }
    bool owes_processing = at->edition->reinstate_processing_fee && !is_from_leave(standing);
    return wf_fee_of(at, WF_FEE_REINSTATEMENT, 0).minor + (owes_processing ? processing : 0);
}

int64_t standing_return_paid(const struct standing *standing)
{
    wf_date since = standing_out_since(standing);
    int64_t paid = 0;
    FOR_EACH (one, payments, standing) {
        if (one->kind == STANDING_FEE_REINSTATEMENT && one->paid_on >= since)
            paid += standing_payment_net(one);
    }
    return paid;
}

struct standing_charge standing_return_charge(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    wf_date asked_on = standing->return_on != 0 ? standing->return_on : work->today;
    struct wf_fee_case fees = {&work->association->fees,
                               wf_policy_edition(work->association, asked_on), asked_on,
                               work->today};
    struct standing_charge charge = {.kind = STANDING_CHARGE_RETURN,
                                     .opens = standing_out_since(standing),
                                     .in_time_until = INT32_MAX - 1,
                                     .last_day = INT32_MAX - 1,
                                     .done_on = work->today,
                                     .fee_minor = fee_owed(standing, &fees)};
    /* A waiver for the renewal that the return replaces counts too. */
    standing_apply_waivers(standing, 0, &charge);
    standing_apply_waivers(standing, standing->last.due, &charge);
    return charge;
}

/* The first day of the twelve months whose hours count for a return. For a year after a request, they count back
 * from its date. Otherwise hours could expire while the request waits for something else, such as a check in the
 * mail. */
wf_date standing_return_hours_from(const struct standing *standing, wf_date today)
{
    enum { YEAR = 12 };
    wf_date asked_on = standing->return_on;
    bool counts_from_request = asked_on != 0 && standing->before_return.is_kept &&
                               today <= wf_date_add_months(asked_on, YEAR);
    return wf_date_add_months(counts_from_request ? asked_on : today, -YEAR);
}

/* With `reinstate_provider` (Nebraska), anyone who needs RSC to renew must name a provider. */
static bool lacks_provider(const struct standing_work *work, const struct wf_edition *edition)
{
    return edition->reinstate_provider && !is_from_leave(work->after) &&
           !standing_provider_of_a_year(work) &&
           ANY(one, designations, work->after,
               standing_can_return(one) &&
                   edition->categories[one->category].renewal_rsc_hundredths > 0);
}

/* After a sanction the person signs the statement again, if the association has one.  A waiver from an
 * earlier renewal does not cover it. */
static bool lacks_statement(const struct standing *standing, const struct wf_edition *edition,
                            wf_date asked_on)
{
    return standing_is_after_sanction(standing) && edition->no_sanction_from != WF_NO_DATE &&
           asked_on >= edition->no_sanction_from && standing->cycle.no_sanction_on == 0 &&
           standing_waiver(standing, 0, "no-sanction") == NULL;
}

static bool is_by_application(const struct wf_edition *edition)
{
    return edition->reinstate_ratings != 0 || edition->reinstate_review || edition->reinstate_exam;
}

bool standing_is_returning(const struct standing_work *work)
{
    const struct standing *standing = work->after;
    return standing->phase == STANDING_RETURNING ||
           (standing_is_out(standing->phase) && standing_out_since(standing) != 0 &&
            standing_return_paid(standing) > 0 &&
            (standing->phase == STANDING_LEAVE ||
             !is_by_application(wf_policy_edition(work->association, work->today))));
}

struct standing_return standing_return_needs(const struct standing_policy *policy,
                                             const struct standing *standing, wf_date today)
{
    struct standing_work work = standing_view(policy, standing, today);
    wf_date asked_on = standing->return_on != 0 ? standing->return_on : today;
    const struct wf_edition *edition = wf_policy_edition(work.association, asked_on);
    struct standing_line fee = standing_return_line(&work);
    struct standing_return needs = {.edition = edition, .fee_missing_minor = fee.owed};
    needs.is_by_application =
        standing->return_on == 0 && standing->phase != STANDING_LEAVE && is_by_application(edition);
    needs.training_needed = training_owed(standing, edition);
    needs.training = standing_training_of_a_year(&work);
    /* An application has its own fee, which no credit on the account pays. */
    if (needs.is_by_application || standing->cycle.due != 0)
        needs.fee_missing_minor += wf_max(0, fee.paid - standing_return_paid(standing));
    unsigned missing = needs.fee_missing_minor > 0 ? WF_NEED_FEE : 0;
    if (edition->code_of_ethics && standing->cycle.ethics_on == 0)
        missing |= WF_NEED_ETHICS;
    if (lacks_statement(standing, edition, asked_on))
        missing |= WF_NEED_NO_SANCTION;
    if (edition->membership_required && standing->member_until < today)
        missing |= WF_NEED_MEMBERSHIP;
    if (needs.training < needs.training_needed)
        missing |= WF_NEED_TRAINING;
    if (lacks_provider(&work, edition))
        missing |= WF_NEED_RSC;
    /* Waivers count for the return itself, and for the renewal that it replaces. */
    unsigned waived = standing_waived(standing, 0) | standing_waived(standing, standing->last.due);
    needs.missing = (uint16_t)(missing & ~(waived & ~(unsigned)WF_NEED_NO_SANCTION));
    return needs;
}

bool standing_owes_statement(const struct standing_policy *policy, const struct standing *standing,
                             wf_date today)
{
    bool is_out = standing->phase == STANDING_LIFTED || standing->phase == STANDING_LAPSED ||
                  standing->phase == STANDING_RETURNING;
    return is_out && standing_is_after_sanction(standing) && standing_out_since(standing) != 0 &&
           (standing_return_needs(policy, standing, today).missing & WF_NEED_NO_SANCTION) != 0;
}

/* ---- coming back ---- */

/* A return during an open renewal counts as that renewal, unless `keeps_term` says otherwise.  This is our
 * choice; no source covers it. */
wf_date standing_return_due(const struct standing_work *work, wf_date on)
{
    const struct wf_edition *edition = wf_policy_edition(work->association, on);
    wf_date due = wf_policy_next_due(edition, on - 1);
    wf_date opens = wf_policy_window_opens(edition, due);
    if (opens != WF_NO_DATE && on >= opens)
        due = standing_due_after(work->association, due);
    while (due < work->today)
        due = standing_due_after(work->association, due);
    return due;
}

void standing_settle_return(struct standing *standing)
{
    memset(&standing->before_return, 0, sizeof standing->before_return);
    memset(standing->returned, 0, sizeof standing->returned);
    standing->returned_count = 0;
}

static void keep_for_undo(struct standing_work *work, wf_date on, wf_date due)
{
    struct standing *after = work->after;
    struct standing_before_return *kept = &after->before_return;
    standing_settle_return(after);
    kept->is_kept = true;
    kept->on = on;
    kept->asked_on = after->return_on;
    kept->due = due;
    kept->last_due = after->last.due;
    kept->ethics_on = after->cycle.ethics_on;
    kept->lifted_on = after->lifted_on;
    kept->no_sanction_on = after->cycle.no_sanction_on;
    kept->audit = after->audit;
    FOR_EACH (one, designations, after) {
        if (standing_can_return(one))
            memcpy(&after->returned[after->returned_count++], one, sizeof after->returned[0]);
    }
}

/* Whether `one` still has the term that the return gave it, or kept through a leave. A later due date counts too
 * if no renewal is on record, and the return was from a leave or resumed the earlier cycle. */
static bool has_term_of_return(const struct standing_before_return *kept,
                               const struct standing_designation *was,
                               const struct standing_designation *one)
{
    return one->term.due == kept->due ||
           (was->status == STANDING_IS_ON_LEAVE && one->term.due == was->term.due) ||
           ((kept->last_due == kept->due || was->status == STANDING_IS_ON_LEAVE) &&
            one->term.due > kept->due && one->last.due == 0);
}

static bool is_as_returned(const struct standing *standing, const struct standing_designation *one)
{
    const struct standing_designation *was =
        FIRST(kept, returned, standing, IS_SAME_KIND(kept, one));
    return was != NULL && was->endorsed_on == one->endorsed_on &&
           strcmp(was->application, one->application) == 0 &&
           one->since == standing->before_return.on &&
           has_term_of_return(&standing->before_return, was, one);
}

/* The date of the last return if it can still be undone, or else 0. It can only while the active designations
 * are exactly those that it brought back. Otherwise the Undo would also end something that was decided since. */
wf_date standing_returned_on(const struct standing *standing)
{
    const struct standing_before_return *kept = &standing->before_return;
    int32_t active = 0, same = 0;
    FOR_EACH_OF (one, standing, standing_with_status(standing, STANDING_BIT(ACTIVE))) {
        active++;
        same += is_as_returned(standing, one);
    }
    bool has_cycle = kept->last_due == kept->due || kept->last_due == standing->last.due;
    return has_cycle && same == active && same == standing->returned_count ? kept->on : 0;
}

/* Whether a designation keeps its due date after a leave. It does if the leave was short or ended
 * by that date, so that a leave is no way to skip a renewal. An imported leave began at some unknown
 * time before its import, so it is never short. */
static bool keeps_term(const struct standing_work *work, const struct standing_designation *one,
                       wf_date on)
{
    bool is_short = on - one->since < STANDING_FAIR_DAYS && !standing_is_undated(one);
    return one->status == STANDING_IS_ON_LEAVE && one->term.due != 0 &&
           !standing_has_assumed_due(one) &&
           (on <= standing_in_time_until(work, one->term.due) || is_short);
}

/* Resumes the renewal that a leave interrupted. Only the days that the leave took come back, or a
 * one-day leave would buy an extension. The signature for the return also serves the renewal. */
static void resume_renewal(struct standing_work *work, wf_date left_on, wf_date signed_on)
{
    struct standing *after = work->after;
    wf_date due = after->cycle.due, opens = standing_opens(work, due);
    int32_t lost = work->today - (left_on > opens ? left_on : opens);
    int32_t lacking = STANDING_FAIR_DAYS - (standing_in_time_until(work, due) - work->today);
    if (after->last.due == 0 && after->aside.due == due)
        memcpy(&after->last, &after->aside.last, sizeof after->last);
    if (lost > 0 && lacking > 0)
        after->before_return.given = lost < lacking ? lost : lacking;
    standing_add_time(work, due,
                      (struct standing_time){.cause = STANDING_FOR_LEAVE,
                                             .days = after->before_return.given,
                                             .lost_until = work->today});
    if (after->cycle.ethics_on == 0 && opens != 0 && signed_on >= opens)
        after->cycle.ethics_on = signed_on;
}

/* The effective date of a return: that of its last fact, if it lacked nothing then, or else today.
 * A membership has no start date, so a return that it completes is dated today. */
static wf_date completed_on(const struct standing_work *work)
{
    const struct standing *after = work->after;
    enum standing_kind kind = work->event->kind;
    if (kind != STANDING_ON_REINSTATEMENT && kind != STANDING_ON_ETHICS &&
        kind != STANDING_ON_NO_SANCTION && kind != STANDING_ON_FEE)
        return work->today;
    wf_date on =
        standing_later(standing_later(after->return_on, after->lifted_on),
                       standing_later(after->cycle.ethics_on, after->cycle.no_sanction_on));
    FOR_EACH (one, designations, after) {
        if (standing_can_return(one))
            on = standing_later(on, one->since);
    }
    on = standing_later(on, standing_return_line(work).paid_on);
    FOR_EACH (one, exceptions, after)
        on = standing_later(on, one->on);
    return on < work->today && standing_return_needs(work->policy, after, on).missing == 0
               ? on
               : work->today;
}

void standing_return_try(struct standing_work *work)
{
    struct standing *after = work->after;
    unsigned back = THOSE(one, after, standing_can_return(one));
    if (after->phase != STANDING_RETURNING)
        return;
    after->before_return.is_kept = true;
    wf_date on = completed_on(work);
    if (standing_return_needs(work->policy, after, on).missing != 0)
        return;
    if (standing_out_since(after) == 0) { /* A stored request can have nothing left to return. */
        standing_recompute_phase(work);
        return;
    }
    wf_date due = standing_return_due(work, on), left_on = 0, signed_on = after->cycle.ethics_on;
    struct standing_charge charge = standing_return_charge(work);
    charge.in_time_until = charge.last_day = standing_later(on, standing_return_line(work).paid_on);
    charge.ready_on = on;
    standing_keep_charge(work, &charge);
    keep_for_undo(work, on, due);
    FOR_EACH_OF (one, after, back) {
        if (!keeps_term(work, one, on)) {
            one->last = (struct standing_term){0};
            one->term = standing_first_term(work, due);
        } else if (one->term.due == after->last.due) {
            left_on = one->since;
        }
        one->status = STANDING_IS_ACTIVE;
        one->since = on;
        one->overdue = false;
        standing_report(work, one);
    }
    after->return_on = after->leave_until = 0;
    if (wf_policy_edition(work->association, work->today)->reinstate_audit)
        after->audit = STANDING_AUDIT_NEXT;
    standing_cycle_settle(work);
    due = after->before_return.due = after->cycle.due;
    if (left_on != 0)
        resume_renewal(work, left_on, signed_on);
    /* The return is backdated, and the person could not renew until it was entered. */
    if (on < work->today && (left_on == 0 || work->today > standing_listed_until(work, due)))
        standing_give_time(work, work->today);
    /* After a resumed renewal or a backdated return, the letter names the last day on time. If
     * that has passed, it names the last day on the registry. */
    if (left_on != 0 || on < work->today) {
        due = work->today <= standing_in_time_until(work, due) ? standing_in_time_until(work, due)
                                                               : standing_listed_until(work, due);
    }
    standing_notify(work, STANDING_MAIL_REINSTATED, back, due);
}

void standing_return_mail(struct standing_work *work)
{
    uint16_t missing = standing_return_needs(work->policy, work->after, work->today).missing;
    work->after->return_notified = missing;
    if (standing_signature_waits(work->after, 0) && missing == WF_NEED_ETHICS)
        return;
    standing_notify(work, STANDING_MAIL_RETURN, THOSE(one, work->after, standing_can_return(one)),
                    0);
}

/* Forgets the needs that have been met, so that the person is told if one goes missing again. */
void standing_return_check_new_needs(struct standing_work *work)
{
    struct standing *after = work->after;
    int32_t missing = 0;
    if (work->association != NULL && after->phase == STANDING_RETURNING &&
        after->before_return.is_kept)
        missing = standing_return_needs(work->policy, after, work->today).missing;
    after->return_notified &= missing;
    /* A refund means that the person has given up, so do not ask for the fee again. */
    if (missing != after->return_notified && work->event->kind != STANDING_ON_FEE_REFUNDED)
        standing_schedule_missing_letter(work);
}

struct wf_verdict standing_come_back(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct wf_edition *edition = wf_policy_edition(work->association, work->today);
    wf_date on = work->event->dated_on;
    if (standing_is_future(work))
        return standing_refuse(STANDING_BECAUSE_DATE_IMPLAUSIBLE);
    if (standing_out_since(after) == 0)
        return standing_refuse(STANDING_BECAUSE_NOT_HELD);
    if (after->phase != STANDING_LEAVE && is_by_application(edition))
        return standing_refuse(STANDING_BECAUSE_BY_APPLICATION);
    if (on != 0 && on < standing_out_since(after))
        return standing_refuse(STANDING_BECAUSE_BEFORE_INACTIVE);
    after->phase = STANDING_RETURNING;
    after->return_on = standing_change_day(work);
    standing_return_try(work);
    if (after->phase == STANDING_RETURNING)
        standing_schedule_missing_letter(work);
    return wf_applied();
}
