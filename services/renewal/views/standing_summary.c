/* Reduces a standing to a struct standing_summary, from which the staff's lists, the coordinator's Today page, and the
 * board's figures are counted. standing_summarize(), at the end, asks standing_owing() what is owed. From
 * that it derives the person's stage, and the flags and dates of the tasks that wait for the coordinator, such as a
 * payment to confirm or money that is left over. A summary holds only for the day on which it is made. */
#include "standing_summary.h"

#include "standing_history.h"
#include "standing_payable.h"
#include "standing_rules.h"

const char *const standing_stage_names[STANDING_STAGE_COUNT] = {
#define STANDING_X(symbol, name) name,
    STANDING_STAGES(STANDING_X)
#undef STANDING_X
};

/* ---- the stage ---- */

static int64_t paid_for(const struct standing_case *at, const struct standing_designation *one)
{
    return standing_fee_line(VIEW_OF(at), one, false).paid;
}

/* Hours are collected all year, so they are no sign that the renewal was begun. */
static bool is_begun(const struct standing_case *at, const struct standing_mail *needs)
{
    const struct standing_cycle *cycle = standing_cycle_of(at->standing, needs->cycle_due);
    bool begun = (needs->missing & WF_NEED_SUBMISSION) == 0 || cycle->ethics_on != 0 ||
                 cycle->no_sanction_on != 0;
    FOR_EACH_OF (one, at->standing, needs->designations)
        begun |= one->term.renewal_on != 0 || paid_for(at, one) > 0;
    return begun;
}

static bool has_lapsed(const struct standing *standing)
{
    return standing_with_status(standing, STANDING_BIT(LAPSED)) != 0;
}

static enum standing_stage stage_of(const struct standing_case *at,
                                    const struct standing_owing *owing)
{
    const struct standing *standing = at->standing;
    const struct standing_mail *needs = &owing->renewal;
    struct standing_dates dates = standing_dates_of(standing, standing->cycle.due);
    if (standing->phase == STANDING_NONE || standing->phase == STANDING_ERASED)
        return STANDING_STAGE_NONE;
    if (owing->kind != OWED_RENEWAL && standing_leaves_before(VIEW_OF(at), standing->cycle.due))
        return STANDING_STAGE_LEAVING;
    if (owing->kind != OWED_RENEWAL && standing->cycle.due != 0)
        return STANDING_STAGE_COMPLETE;
    if (owing->kind != OWED_RENEWAL)
        return has_lapsed(standing) ? STANDING_STAGE_LAPSED : STANDING_STAGE_INACTIVE;
    if (needs->missing == 0) /* it waits for the office, or for the release of an import */
        return STANDING_STAGE_MISSING;
    if (dates.has_extension && dates.extended_until >= at->today)
        return STANDING_STAGE_MORE_TIME;
    if (at->today > needs->due)
        return STANDING_STAGE_LATE;
    return is_begun(at, needs) ? STANDING_STAGE_MISSING : STANDING_STAGE_NOT_BEGUN;
}

static wf_date latest_form(const struct standing *standing)
{
    wf_date latest = standing->return_on;
    FOR_EACH (one, designations, standing) {
        wf_date sent_on = one->term.renewal_on != 0 ? one->term.renewal_on : one->last.renewal_on;
        latest = standing_later(latest, sent_on);
    }
    return latest;
}

/* The day of the latest completed renewal, or 0. It skips designations that have moved or whose bit is set in
 * `unrenewed`. Older records lack that day, so the form's date is used. */
static wf_date completed_on(const struct standing *standing, unsigned unrenewed)
{
    wf_date latest = 0;
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        wf_date on = one->last_done_on != 0 ? one->last_done_on : one->last.renewal_on;
        if (standing_renewed_for(standing, i) != 0 && !standing_has_moved(one) &&
            (unrenewed >> i & 1) == 0 && on > latest)
            latest = on;
    }
    return latest;
}

/* The day since which a paid return has been waiting, or 0. Without a request, no letter tells the
 * person what is missing, so staff hear of it at once. */
static wf_date paid_and_waiting_since(const struct standing_case *at)
{
    enum { WAIT_DAYS = 14 };
    const struct standing *standing = at->standing;
    if (standing_out_since(standing) == 0 || standing_return_paid(standing) == 0)
        return 0;
    if (standing->phase == STANDING_RETURNING)
        return at->today - standing->return_on >= WAIT_DAYS ? standing->return_on : 0;
    wf_date paid_on = 0;
    FOR_EACH (one, payments, standing) {
        if (standing->cycle.due == 0 && one->kind == STANDING_FEE_REINSTATEMENT)
            paid_on = standing_later(paid_on, one->paid_on);
    }
    return paid_on;
}

/* Whether all that is missing is the fee, the membership, or both. */
static bool lacks_only_entries(unsigned missing)
{
    return missing != 0 && (missing & ~(unsigned)(WF_NEED_FEE | WF_NEED_MEMBERSHIP)) == 0;
}

/* Whether money that is dated after `until` waits for the coordinator. */
static bool has_late_money(const struct standing_case *at, wf_date until)
{
    struct standing_account account = standing_account(VIEW_OF(at));
    return at->standing->cycle.due == 0 && at->standing->leave_until == 0 &&
           ANY(one, payments, at->standing,
               one->paid_on > until && !one->is_freed &&
                   account.uses[INDEX_OF(one, payments, at->standing)].left > 0);
}

/* Whether a timely check keeps a missed renewal on the account, though its form has not come. */
static bool is_missed_unsent(const struct standing_case *at)
{
    wf_date due = at->standing->last.due;
    return standing_is_missed_charged(at) &&
           (standing_owing_for(at, due).lacks & WF_NEED_SUBMISSION) != 0;
}

/* Whether a missed renewal belongs on Today: we hold money for it, or it lacks only its fee and a
 * check may still come. Any other would stay there for a whole cycle with nothing to settle. */
static bool is_missed_paid(const struct standing_case *at)
{
    if (standing_missed_until(at) == 0)
        return false;
    struct standing_owing missed = standing_owing_for(at, at->standing->last.due);
    if (!lacks_only_entries(missed.lacks) || has_late_money(at, missed.renewal.until))
        return false;
    return (missed.lacks == WF_NEED_FEE &&
            at->today <= missed.renewal.until + STANDING_LATE_CHECK_DAYS) ||
           paid_for(at, &at->standing->designations[__builtin_ctz(missed.renewal.designations)]) >
               0;
}

/* Fills in the money that is left over and needs the coordinator's decision, and the flags for debts and charges. A
 * credit needs a decision only if it is a second payment, or no renewal or return is about to use it (`is_idle`). */
static void note_money(const struct standing_case *at, struct standing_summary *summary)
{
    enum { NOTE_DAYS = 30 };
    const struct standing *standing = at->standing;
    struct standing_account account = standing_account(VIEW_OF(at));
    bool is_idle = standing->cycle.due == 0 && standing->leave_until == 0 &&
                   !summary->is_missed_paid && summary->paid_return_on == 0;
    wf_date left_on = standing_left_on(standing),
            idle_since = left_on != 0 ? left_on : standing->phase_since;
    for (int32_t i = 0; i < standing->payment_count; i++) {
        const struct standing_payment *one = &standing->payments[i];
        /* During a sanction, only what staff entered is spare. A portal's payment is for a renewal that may still go
         * on. */
        bool is_spare = (is_idle || account.uses[i].repeats != 0) && !one->is_freed &&
                        (one->is_by_staff || standing->phase != STANDING_SANCTIONED);
        if (account.uses[i].left == 0 || !(account.uses[i].is_undecided || is_spare))
            continue;
        summary->left_minor += account.uses[i].left;
        summary->left_on = standing_later(
            summary->left_on,
            standing_later(standing_later(one->heard_on, one->paid_on), is_idle ? idle_since : 0));
    }
    int64_t return_debt = standing_return_debt(VIEW_OF(at));
    summary->lacks_return_fee = return_debt > 0;
    summary->has_debt = account.debt > return_debt;
    summary->is_charged =
        summary->completed_on != 0 || ANY(line, lines, &account,
                                          line->charge.kind == STANDING_CHARGE_RENEWAL &&
                                              !(line->is_open && standing_is_unreleased(standing)));
    if (standing->fee_note.on != 0 && at->today - standing->fee_note.on <= NOTE_DAYS)
        summary->fee_noted_on = standing->fee_note.on;
}

/* Staff cannot make someone who has transferred pay, so that task leaves Today by itself. */
enum { UNSETTLED_DAYS = 90 };

static wf_date last_reopened_on(const struct standing *standing, wf_date due)
{
    wf_date on = 0;
    FOR_EACH (one, designations, standing) {
        if (standing_is_reopened(one) && one->term.due == due)
            on = standing_later(on, one->reopened.on);
    }
    return on;
}

static wf_date just_arrived_on(const struct standing_case *at)
{
    wf_date on = 0;
    FOR_EACH (one, designations, at->standing) {
        if (one->status == STANDING_IS_ACTIVE && standing_has_just_moved(one, at->today))
            on = standing_later(on, one->moved.on);
    }
    return on;
}

/* ---- notices ---- */

/* Whether all that is due in the cycle has lapsed, and lacks something that no answer of the office would supply. */
static bool has_lapsed_anyway(const struct standing_case *at, const struct standing_cycle *cycle)
{
    unsigned asked =
        standing_owing_for(at, cycle->due).awaited & (WF_NEED_FEE | WF_NEED_MEMBERSHIP);
    return !ANY(one, designations, at->standing,
                standing_is_open(one, cycle->due) &&
                    (!one->overdue || (standing_owes(VIEW_OF(at), one) & ~asked) == 0));
}

bool standing_notice_needs_answer(const struct standing_case *at, int topic)
{
    const struct standing_cycle *cycle =
        standing_noticed_cycle(VIEW_OF(at), topic, STANDING_NOTICE_GIVEN);
    return cycle != NULL && !has_lapsed_anyway(at, cycle) &&
           (!cycle->notices[topic].pauses_deadline ||
            at->today > standing_last_day(VIEW_OF(at), cycle->due));
}

static void note_notices(const struct standing_case *at, struct standing_summary *summary)
{
    for (int topic = 0; topic < STANDING_NOTICE_COUNT; topic++) {
        const struct standing_cycle *cycle =
            standing_noticed_cycle(VIEW_OF(at), topic, STANDING_NOTICE_GIVEN);
        if (cycle == NULL)
            continue;
        bool needs_answer = standing_notice_needs_answer(at, topic);
        if (needs_answer)
            summary->noticed_since =
                (wf_date)wf_earlier(summary->noticed_since, cycle->notices[topic].on);
        summary->is_unconfirmed |=
            needs_answer || at->today <= standing_last_day(VIEW_OF(at), cycle->due);
    }
    summary->is_with_office = summary->is_unconfirmed && summary->owing.is_waiting;
}

struct standing_summary standing_summarize(const struct standing_case *at)
{
    const struct standing *standing = at->standing;
    wf_date owed_due = standing_owed_due(VIEW_OF(at));
    struct standing_owing owing = standing_owing(at);
    wf_date form_on = latest_form(standing);
    const struct standing_cycle *doubted = standing_to_decide(VIEW_OF(at));
    bool has_deadline = owing.kind == OWED_RENEWAL && owing.renewal.missing != 0 &&
                        !standing_is_unreleased(standing);
    bool is_inactive = false,
         is_blocked_by_audit = (owed_due != 0 || standing->records.late_on != 0) &&
                               standing_audit_outlasts_lapse(standing);
    wf_date unsettled_on = 0;
    /* One bit for each designation whose last renewal lacks something that was withdrawn while it was out. */
    unsigned unrenewed = 0;
    for (int32_t i = 0; i < standing->designation_count; i++) {
        const struct standing_designation *one = &standing->designations[i];
        is_inactive |= standing_is_inactive(standing, i);
        if (standing_has_lost_while_out(at->policy, standing, i, at->today))
            unrenewed |= 1u << i;
        if ((unrenewed >> i & 1) != 0 && standing_has_moved(one) &&
            at->today - one->lost_on <= UNSETTLED_DAYS && one->lost_on > unsettled_on)
            unsettled_on = one->lost_on;
    }
    struct standing_summary summary = {
        .owing = owing,
        .stage = stage_of(at, &owing),
        .due = owing.renewal.cycle_due,
        .in_time_until = has_deadline ? owing.renewal.due : 0,
        .listed_until = has_deadline ? owing.renewal.listed_until : 0,
        .last_day = has_deadline ? owing.renewal.until : 0,
        .is_endorsed = standing->cycle.due != 0,
        .is_owing = owing.kind == OWED_RENEWAL,
        .can_remind = standing_remind_refusal(VIEW_OF(at)) == STANDING_BECAUSE_NONE,
        .is_to_confirm =
            form_on != 0 && owing.kind != OWED_NOTHING && lacks_only_entries(owing.lacks),
        .is_missed_paid = is_missed_paid(at),
        .is_missed_unsent = is_missed_unsent(at),
        .is_audited = standing->audit >= STANDING_AUDIT_ASKED || is_blocked_by_audit,
        .is_audit_failed = standing->audit == STANDING_AUDIT_FAILED || is_blocked_by_audit,
        .is_audit_short = standing_audit_is_short(VIEW_OF(at)),
        .has_lapsed = has_lapsed(standing),
        .is_inactive = is_inactive && !standing->is_unlisted,
        .is_unlisted = standing->is_unlisted,
        .is_unindexed = standing_is_unindexed(standing),
        .doubted_since = doubted != NULL ? doubted->doubted.heard_on : 0,
        .reopened_on = last_reopened_on(standing, owed_due),
        .arrived_on = just_arrived_on(at),
        .unsettled_on = unsettled_on,
        .plan_refused_on =
            standing->planned.is_refused && standing->died_on == 0 ? standing->planned.on : 0,
        .reminded_on = standing->reminded_on,
        .audit_until = standing_audit_last_day(standing),
        .audit_waits_since = standing_audit_waits_since(standing),
        .late_minor = owing.kind == OWED_RENEWAL
                          ? standing_late_fee(VIEW_OF(at), owing.renewal.cycle_due)
                          : 0,
        .form_on = form_on,
        .completed_on = completed_on(standing, unrenewed),
        .unrenewed = (uint16_t)unrenewed,
        .reminds_at = standing->reminds_at,
        .bounced_at = standing->bounced_at};
    if (summary.is_audit_failed)
        summary.audit_waits_since = standing->records.late_on;
    summary.is_to_confirm |= summary.is_missed_paid;
    note_notices(at, &summary);
    /* Notices have a page of their own, but someone who waits off the registry is on Today from the first day. */
    summary.is_to_confirm &=
        !summary.is_unconfirmed || (owing.has_lapsed && summary.noticed_since == 0);
    summary.can_undo_audit = summary.is_audited && standing_audit_can_withdraw(VIEW_OF(at));
    if (!summary.is_to_confirm && doubted == NULL) /* those two have lists of their own */
        summary.paid_return_on = paid_and_waiting_since(at);
    note_money(at, &summary);
    standing_note_deadlines(at, &summary);
    return summary;
}
