/* The rules that take something back or give more time: withdrawn, refunded, and returned payments, reopening a
 * closed application, extending a deadline, and withdrawing a decision.  A correction undoes a mistake as if it had
 * never been reported, and so can revoke an endorsement.  An extension records what staff decided beyond the rules.
 * application_corrected() tells the portal of either, and application_require_recheck() has the requirements judged
 * again at the approval. */
#include "application_rules.h"
#include "wf_bulk_key.h"

#include "application_judge.h"
#include "wf_days.h"

#include <string.h>

void application_corrected_as(struct application_work *work, enum application_event_id about)
{
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = INTAKE_OUTCOME_CORRECTED;
    effect->outcome.about = about;
}

void application_corrected(struct application_work *work)
{
    application_corrected_as(work, work->event->kind);
}

/* ---- payments ---- */

struct wf_payment application_fee_money(const struct application_fee *fee)
{
    return (struct wf_payment){.paid_on = fee->paid_on == WF_NO_DATE ? 0 : fee->paid_on,
                               .returned_on = fee->returned_on,
                               .refunded_on = fee->refunded_on == WF_NO_DATE ? 0 : fee->refunded_on,
                               .amount_minor = fee->amount_minor,
                               .set_aside_minor = fee->set_aside_minor,
                               .refunded_minor = fee->refunded_minor,
                               .refunds = fee->refunds};
}

enum wf_method application_fee_method(const struct application_fee *fee)
{
    return wf_method_of(fee->method, fee->payment, fee->returned_on != 0);
}

int64_t application_fee_counted(const struct application_fee *fee)
{
    struct wf_payment money = application_fee_money(fee);
    money.refunded_minor = fee->repaid_minor;
    money.refunds = (struct wf_refunds){0};
    return wf_payment_net(&money);
}

static int32_t find_fee(const struct application_state *state, const char *payment)
{
    for (int32_t i = 0; i < state->fee_count; i++) {
        if (strcmp(state->fees[i].payment, payment) == 0)
            return i;
    }
    return -1;
}

/* Whether an approval rests on the payment.  That holds after a closing too, which can be
 * undone. */
static bool is_settled(const struct application_state *state, const struct application_fee *fee)
{
    if (state->state == APPLICATION_WITHDRAWN || state->state == APPLICATION_EXPIRED)
        return !fee->is_late &&
               (application_is_exempt_from_later_checks(state) || state->decided_on != WF_NO_DATE);
    return !fee->is_late &&
           (state->state == APPLICATION_EXAM_ELIGIBLE || state->state == APPLICATION_ENDORSED);
}

/* Afterward the same payment ID can be reported again with other details.  With a day, it is a returned check instead. */
struct wf_verdict application_rule_fee_withdrawn(struct application_work *work)
{
    if (work->event->is.correction.on > 0)
        return application_rule_fee_returned(work);
    struct application_state *after = work->after;
    int32_t index = find_fee(after, work->event->is.correction.id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_FEE_UNKNOWN);
    const struct application_fee *fee = &after->fees[index];
    bool is_imports_undo = wf_is_bulk_step(work->event->meta.actor, work->event->meta.message_id);
    if (is_imports_undo && is_settled(after, fee))
        return application_refuse(APPLICATION_REASON_FEE_SETTLED);
    bool has_staffs_refund = fee->repaid_minor + fee->repaid_late_minor > 0;
    if (is_imports_undo ? fee->refunded_minor > 0
                        : has_staffs_refund && !application_by_staff(work))
        return application_refuse(APPLICATION_REASON_FEE_HAS_REFUND);
    if (!is_imports_undo)
        wf_removed_add(&after->removed_fees, fee->payment,
                       (struct wf_removed_entry){
                           .on = fee->paid_on, .until = fee->paid_on, .amount = fee->amount_minor});
    after->fee_count--;
    memmove(&after->fees[index], &after->fees[index + 1],
            (size_t)(after->fee_count - index) * sizeof after->fees[0]);
    memset(&after->fees[after->fee_count], 0, sizeof after->fees[0]);
    application_require_recheck(after);
    application_corrected(work);
    return wf_applied();
}

struct wf_verdict application_refuse_late(struct application_work *work)
{
    return work->after->state == APPLICATION_EXAM_ELIGIBLE ? application_rule_refuse_decided(work)
                                                           : application_rule_refuse_ended(work);
}

/* Only staff can add this after the approval, and only once intake has looked up the applicant,
 * whose record sends no news to a closed application. */
bool application_may_come_late(const struct application_work *work)
{
    return application_by_staff(work) && work->event->has_findings;
}

/* Money can arrive after the decision, as when an employer pays late or a check is replaced. */
struct wf_verdict application_rule_fee_late(struct application_work *work)
{
    int32_t index = work->after->fee_count;
    if (!application_may_come_late(work))
        return application_refuse_late(work);
    struct wf_verdict verdict = application_rule_fee(work);
    if (work->after->fee_count > index)
        work->after->fees[index].is_late = true;
    return verdict;
}

/* Undoes all refunds of a payment at once.  With a day, they were no mistake, and stay in the cash book. */
static struct wf_verdict undo_refunds(struct application_work *work, struct application_fee *fee)
{
    if (fee->refunded_minor == 0)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    struct wf_payment money = application_fee_money(fee);
    wf_date on = work->event->is.correction.on;
    fee->refunds = on > 0 ? wf_refunds_reversed(&money, on) : (struct wf_refunds){0};
    fee->refunded_minor = fee->repaid_minor = fee->repaid_late_minor = 0;
    fee->refunded_on = WF_NO_DATE;
    application_corrected(work);
    return wf_applied();
}

/* A portal's refund leaves the fee met, because portals report scholarships this way.  Staff's
 * refund does not; they waive the fee instead. */
struct wf_verdict application_rule_fee_refunded(struct application_work *work)
{
    const struct application_correction *refund = &work->event->is.correction;
    int32_t index = find_fee(work->after, refund->id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_FEE_UNKNOWN);
    struct application_fee *fee = &work->after->fees[index];
    if (refund->is_undone)
        return undo_refunds(work, fee);
    bool is_by_staff = refund->by[0]; /* A portal's refund may have any earlier date. */
    if (is_by_staff && (refund->amount_minor == 0 || refund->on == WF_NO_DATE ||
                        (fee->paid_on != WF_NO_DATE && refund->on < fee->paid_on)))
        return application_refuse(APPLICATION_REASON_REFUND_UNCLEAR);
    if (application_is_ahead(work, refund->on))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    bool exceeds = fee->refunded_minor + refund->amount_minor > fee->amount_minor;
    /* A refund has no ID, so an equal one is a repeat only if the payment has no room for a second. */
    if (exceeds && fee->refunded_on == refund->on && fee->refunded_minor == refund->amount_minor)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (fee->returned_on || exceeds)
        return application_refuse(APPLICATION_REASON_REFUND_EXCEEDS);
    struct wf_payment money = application_fee_money(fee);
    fee->refunds =
        wf_refunds_with(&money, refund->on == WF_NO_DATE ? application_today(work) : refund->on,
                        refund->amount_minor, refund->is_of_set_aside);
    /* The part of this refund that comes out of the fee, and not out of what was set aside. */
    int64_t of_fee = refund->amount_minor -
                     (wf_refunds_set_aside(&fee->refunds) - wf_refunds_set_aside(&money.refunds));
    fee->refunded_minor += refund->amount_minor;
    fee->refunded_on = refund->on;
    if (is_by_staff && is_settled(work->after, fee)) {
        fee->repaid_late_minor += of_fee;
    } else if (is_by_staff && of_fee > 0) {
        fee->repaid_minor += of_fee;
        application_require_recheck(work->after);
    }
    application_corrected(work);
    return wf_applied();
}

/* A returned check stays on the application and pays nothing.  An approval stands, and the fee is then owed, as are
 * the check's refunds. */
struct wf_verdict application_rule_fee_returned(struct application_work *work)
{
    const struct application_correction *returned = &work->event->is.correction;
    int32_t index = find_fee(work->after, returned->id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_FEE_UNKNOWN);
    struct application_fee *fee = &work->after->fees[index];
    /* Nothing changes if a returned check is returned again, or if there is no return to undo. */
    if ((fee->returned_on == 0) == returned->is_undone)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (!returned->is_undone) {
        if (returned->on == WF_NO_DATE || returned->on < fee->paid_on ||
            application_is_ahead(work, returned->on))
            return application_refuse(APPLICATION_REASON_RETURN_DATE);
        work->after->has_lost_cover = true;
        application_require_recheck(work->after);
    }
    fee->returned_on = returned->is_undone ? 0 : returned->on;
    memset(fee->writer, 0, sizeof fee->writer);
    if (!returned->is_undone)
        memcpy(fee->writer, returned->writer, sizeof fee->writer);
    application_corrected(work);
    return wf_applied();
}

/* ---- reopening ---- */

void application_relink_people(struct application_work *work)
{
    struct application_state *after = work->after;
    application_link(work, ROLE_APPLICANT, 0, false);
    for (int32_t i = 0; i < after->reviewer_count; i++) {
        if (!after->reviewers[i].withdrawn)
            application_link(work, ROLE_REVIEWER, i, false);
    }
    for (int32_t i = 0; i < after->provider_count; i++)
        application_link(work, ROLE_PROVIDER, i, false);
    for (int32_t i = 0; i < after->rater_count; i++) {
        if (!after->raters[i].replaced)
            application_link(work, ROLE_RATER, i, false);
    }
    application_ask_again(work);
}

/* Reopens the application in its former state.  Its deadlines move by the `days` it was closed. */
static void restore(struct application_work *work, struct application_left left, wf_date days)
{
    struct application_state *after = work->after;
    application_enter(work, left.state);
    if (left.due != 0)
        after->due =
            left.state == APPLICATION_SUBMITTED
                ? left.due /* the review window does not move */
                : application_end_of(
                      work, application_day(work->policy, work->after, left.due - 1) + days);
    application_put_off(&after->eligible_until, days);
    if (!left.emerging)
        return;
    after->emerging = true;
    application_put_off(&after->emerging_until, days);
    if (after->emerging_until != WF_NO_DATE)
        after->emerging_ends = application_end_of(work, after->emerging_until);
    application_push(work, APPLICATION_GRANT)->grant.endorsed_on = after->decided_on;
    (void)application_mark(work);
}

static void reopen(struct application_work *work)
{
    struct application_state *after = work->after;
    struct application_left left = after->left;
    wf_date days =
        application_today(work) - application_day(work->policy, work->after, after->since);
    if (left.state == APPLICATION_NONE)
        left = application_infer_left(after);
    memset(&after->left, 0, sizeof after->left);
    restore(work, left, days);
    /* Reopened beside another open application, it must pass "one at a time" at its approval. */
    after->recheck |= work->event->is_second && application_is_with_reviewers(after->state);
    application_relink_people(work);
    application_delay_resumption(work); /* the closing may have overtaken the end of a sanction */
}

/* Reopens the application after a death was undone.  Like the withdrawal, this sends no letter. */
struct wf_verdict application_rule_lives(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_facts *facts = &work->event->is.facts;
    if (!after->has_died || facts->role != ROLE_APPLICANT || facts->has_died || facts->erased)
        return wf_ignored();
    after->has_died = false;
    if (after->ratings_removed_on != 0 || after->removed_on != 0)
        return wf_applied();
    reopen(work);
    application_corrected_as(work, APPLICATION_EVENT_REOPENED);
    application_resume_exam(work);
    return wf_applied();
}

struct wf_verdict application_rule_reopening(struct application_work *work)
{
    if (work->after->has_died)
        return application_refuse(APPLICATION_REASON_DIED);
    reopen(work);
    application_corrected(work);
    application_mail(work, APPLICATION_MAIL_REOPENED, application_today(work));
    application_resume_exam(work);
    return wf_applied();
}

/* ---- extensions ---- */

wf_date application_last_day(const struct intake_policy *policy,
                             const struct application_state *state)
{
    bool ends = state->emerging && state->emerging_ends != 0;
    bool has_due = state->due != 0 && (state->state == APPLICATION_REGISTERED ||
                                       state->state == APPLICATION_EXAM_ELIGIBLE);
    if (ends && (!has_due || state->emerging_ends < state->due))
        return state->emerging_until;
    return has_due ? application_day(policy, state, state->due - 1) : WF_NO_DATE;
}

static void move_last_day(struct application_work *work, wf_date from, wf_date to)
{
    struct application_state *after = work->after;
    wf_time ends = application_end_of(work, to);
    if (after->emerging && after->emerging_until == from) {
        after->emerging_until = to;
        after->emerging_ends = ends;
    } else {
        after->due = ends;
        if (after->eligible_until == from)
            after->eligible_until = to;
    }
}

/* An extension never ends before the day that a late letter has earned.  If a draft ends on June 30
 * and its letter has waited ten days, an extension to July 5 ends on July 10. */
static wf_date new_last_day(const struct application_work *work, wf_date last)
{
    const struct application_state *state = work->after;
    wf_date wished = work->event->is.correction.on;
    if (state->late_since == 0 || last == WF_NO_DATE ||
        !application_waits_for_letter(state, application_end_of(work, last)))
        return wished;
    application_put_off(&last, wf_days_lost(state->late_since, work->now));
    return last > wished ? last : wished;
}

static void extend(struct application_work *work, wf_date last)
{
    struct application_state *after = work->after;
    const struct application_correction *wish = &work->event->is.correction;
    wf_date until = new_last_day(work, last);
    move_last_day(work, last, until);
    after->extended_at = work->now;
    memset(&after->extension, 0, sizeof after->extension);
    after->extension.until = until;
    after->extension.was =
        last != WF_NO_DATE && work->before->state != APPLICATION_EXPIRED ? last : 0;
    memcpy(after->extension.reason, wish->reason, sizeof wish->reason);
    memcpy(after->extension.by, wish->by, sizeof wish->by);
    application_corrected(work);
    application_mail(work, APPLICATION_MAIL_EXTENDED, until);
}

struct wf_verdict application_rule_extension(struct application_work *work)
{
    wf_date last = application_last_day(work->policy, work->after);
    if (last == WF_NO_DATE)
        return application_refuse(APPLICATION_REASON_NOTHING_ENDS);
    if (work->event->is.correction.on == work->after->extension.until)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    if (work->event->is.correction.on <= last)
        return application_refuse(APPLICATION_REASON_NOT_LONGER);
    extend(work, last);
    return wf_applied();
}

/* An extension reopens an expired application where it left off. */
struct wf_verdict application_rule_extension_late(struct application_work *work)
{
    if (work->event->is.correction.on < application_today(work))
        return application_refuse(APPLICATION_REASON_NOT_LONGER);
    reopen(work);
    extend(work, application_last_day(work->policy, work->after));
    application_resume_exam(work);
    return wf_applied();
}

/* The applicant was told the extended date, so a reminder tells them the restored one. */
struct wf_verdict application_rule_extension_undone(struct application_work *work)
{
    struct application_extension *extension = &work->after->extension;
    wf_date was = extension->was;
    if (was < application_today(work) ||
        extension->until != application_last_day(work->policy, work->after))
        return application_refuse(APPLICATION_REASON_EXTENSION_STAYS);
    move_last_day(work, extension->until, was);
    memset(extension, 0, sizeof *extension);
    extension->until = WF_NO_DATE;
    application_corrected_as(work, APPLICATION_EVENT_EXTENDED);
    application_mail(work, APPLICATION_MAIL_REMINDER, was);
    return wf_applied();
}

/* ---- decisions ---- */

/* Only a superseded return is refused.  Any other superseded approval can be taken back, and its
 * letter then says that the endorsement stays. */
bool application_is_superseded(const struct application_work *work)
{
    return work->event->grant_is_superseded && work->after->registration.returning;
}

enum application_reason_id application_why_grant_stays(const struct application_work *work)
{
    const struct application_event *event = work->event;
    if (event->kind != APPLICATION_EVENT_RECALL && !application_revokes(work))
        return APPLICATION_REASON_NONE;
    return application_is_superseded(work) ? APPLICATION_REASON_SUPERSEDED
           : event->grant_has_moved        ? APPLICATION_REASON_MOVED_AWAY
                                           : APPLICATION_REASON_NONE;
}

bool application_revokes(const struct application_work *work)
{
    for (int32_t i = 0; i < work->effects->count; i++) {
        if (work->effects->list[i].kind == APPLICATION_UNGRANT)
            return true;
    }
    return false;
}

/* Puts a decided application back under review and revokes any grant. */
void application_undecide(struct application_work *work)
{
    struct application_state *after = work->after;
    bool was_final = application_state_is_final(after->state);
    if (was_final || after->state == APPLICATION_EMERGING)
        application_ungrant(work);
    if (was_final && after->registration.returning)
        after->trust = SPANS_OWN_GRANT;
    if (after->state == APPLICATION_DEFERRED)
        after->deferred_on = 0;
    if (after->removed_fees.count > 0 || after->has_lost_cover) /* perhaps without a recheck */
        after->recheck |= !application_is_exempt_from_later_checks(after);
    if (!after->emerging) /* that of an earlier round stays */
        after->emerging_until = after->decided_on = WF_NO_DATE;
    after->eligible_until = WF_NO_DATE;
    application_enter(work, APPLICATION_UNDER_REVIEW);
    if (was_final)
        application_relink_people(work);
    else
        application_ask_again(work);
}

struct wf_verdict application_rule_decision_withdrawn(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t index = application_find_reviewer(after, work->event->is.correction.id);
    if (application_withdraw_early_decision(work))
        return wf_applied();
    bool is_undecided = !work->event->is.correction.id[0] && application_passed_undecided(after);
    if (!is_undecided && index < 0)
        return application_refuse(APPLICATION_REASON_NOT_ASSIGNED);
    if (!is_undecided && after->reviewers[index].decision == DECIDES_NOTHING)
        return application_refuse(APPLICATION_REASON_NOT_DECIDED);
    if (after->state == APPLICATION_EXAM_ELIGIBLE && after->exam.step == EXAM_SCORING)
        return application_refuse(APPLICATION_REASON_EXAM_UNDER_WAY);
    if (is_undecided) {
        application_recall(work);
        return wf_applied();
    }
    struct application_reviewer *reviewer = &after->reviewers[index];
    int32_t result_before = application_round_result(work);
    reviewer->decision = DECIDES_NOTHING;
    reviewer->decided_on = WF_NO_DATE;
    memset(reviewer->reasons, 0, sizeof reviewer->reasons);
    after->split = false;
    application_corrected(work);
    if (after->state != APPLICATION_UNDER_REVIEW) {
        if (application_round_result(work) == result_before)
            return wf_applied(); /* the other reviewers reach the same result */
        application_undecide(work);
        application_mail(work, APPLICATION_MAIL_CORRECTED, application_today(work));
    }
    application_resolve(work);
    return wf_applied();
}
