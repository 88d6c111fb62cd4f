/* Joins two records of one person. standing_join() runs on both standings. The one that ends gives up what it has, and
 * the plan sends that to the one that continues. There, take_over() merges designations, phase, cycles, money, and
 * audit in one step, so that no letter describes a half-joined state. `own` belongs to the record that continues, and
 * `theirs` to the one that ended. If both have an endorsement active, the earlier start and the later due date stay.
 * Hours are not merged here, since intake sends them. */
#include "standing_rules.h"

#include <string.h>

/* The earlier of two dates, ignoring one that is 0. */
static wf_date earlier(wf_date a, wf_date b)
{
    return (wf_date)wf_earlier(a, b);
}

/* Whether a designation moves in a join. One on leave or under a sanction does not: intake refuses
 * such joins, but either can begin while the join is in flight. */
static bool can_move(const struct standing_designation *one)
{
    return one->status != STANDING_IS_NOTHING && one->status != STANDING_IS_ON_LEAVE &&
           one->status != STANDING_IS_SANCTIONED;
}

/* The standing that ends gives up its designations, payments, signatures, and exceptions. */
static void give_up(struct standing_work *work)
{
    struct standing *after = work->after;
    FOR_EACH (one, designations, after) {
        if (can_move(one))
            standing_vacate(work, one);
    }
    standing_recompute_phase(work);
    memset(after->payments, 0, sizeof after->payments);
    memset(after->charges, 0, sizeof after->charges);
    memset(&after->removed_payments, 0, sizeof after->removed_payments);
    memset(after->exceptions, 0, sizeof after->exceptions);
    memset(&after->removed_exceptions, 0, sizeof after->removed_exceptions);
    memset(&after->cycle, 0, sizeof after->cycle);
    memset(&after->last, 0, sizeof after->last);
    after->payment_count = after->charge_count = after->exception_count = 0;
    after->asks_at = after->reminds_at = 0;
    after->audit = STANDING_AUDIT_NONE;
    work->effects->hands_on = true;
}

/* ---- designations ---- */

static void take_form(struct standing_term *own, const struct standing_term *theirs)
{
    if (own->due != theirs->due || theirs->renewal_on == 0)
        return;
    own->renewal_on = earlier(own->renewal_on, theirs->renewal_on);
    own->gives_rsc |= theirs->gives_rsc;
}

static bool is_older(const struct standing_designation *one,
                     const struct standing_designation *other)
{
    return one->status != STANDING_IS_NOTHING && one->endorsed_on != 0 &&
           one->endorsed_on < other->endorsed_on;
}

static void take_dates(struct standing_designation *one, const struct standing_designation *older)
{
    one->endorsed_on = older->endorsed_on;
    one->assumed_start = older->assumed_start;
    one->applied_on = older->applied_on;
    one->began_earlier = older->began_earlier;
}

/* Merges a designation that both records hold: the earlier start and the later due date stay. */
static void unite(struct standing_designation *own, const struct standing_designation *theirs)
{
    bool was_emerging = standing_is_emerging(own);
    if (own->also.on == 0 || (was_emerging && theirs->also.on != 0))
        own->also = theirs->also;
    /* The older designation is the origin, unless this record's was imported. The other one
     * becomes the second approval, unless it was imported. An emerging one needs that import, so it is then the origin. */
    if (own->imported_on == 0 &&
        (theirs->endorsed_on < own->endorsed_on || (was_emerging && theirs->imported_on != 0))) {
        standing_keep_second(own, own);
        own->imported_on = theirs->imported_on;
        own->emerging = theirs->emerging;
        memcpy(own->application, theirs->application, sizeof own->application);
    } else if (theirs->imported_on == 0) {
        standing_keep_second(own, theirs);
    }
    if (theirs->endorsed_on < own->endorsed_on) {
        take_dates(own, theirs);
        own->since = own->active_since = theirs->since;
    }
    if (theirs->term.due > own->term.due) {
        own->term = theirs->term;
        own->last = theirs->last;
        own->last_done_on = theirs->last_done_on;
        own->is_due_given = theirs->is_due_given;
    } else if (theirs->term.due == own->term.due && own->last.due == 0) {
        own->last = theirs->last;
        own->last_done_on = theirs->last_done_on;
    }
    take_form(&own->term, &theirs->term);
}

/* Reopens a renewal that passed as a first one, if the other record's earlier date of endorsement
 * shows that it was not the first. Returns true if it did. */
static bool reopen_if_not_first(const struct standing_work *work, const struct standing *record,
                                struct standing_designation *one,
                                const struct standing_designation *other)
{
    struct standing_designation joined = *one;
    joined.endorsed_on = other->endorsed_on;
    joined.applied_on = other->applied_on;
    if (other->endorsed_on >= one->endorsed_on || !standing_was_spared(work, record, &joined, one))
        return false;
    standing_revert_to_last_term(work, one, STANDING_LOST_DATE);
    return true;
}

/* Merges two active designations. True: a renewal that was complete on one record has reopened. */
static bool unite_active(struct standing_work *work, struct standing_designation *own,
                         const struct standing_designation *handed)
{
    struct standing_designation theirs = *handed;
    const struct standing_designation was = *own;
    bool has_reopened = reopen_if_not_first(work, work->before, own, handed);
    if (reopen_if_not_first(work, work->event->join.ended, &theirs, own) &&
        theirs.term.due >= own->term.due) {
        own->reopened = theirs.reopened;
        has_reopened = true;
    }
    /* Prefer the released designation, so that the other's unreleased import does not block it. */
    if (own->unreleased && !theirs.unreleased) {
        const struct standing_designation waiting = *own;
        *own = theirs;
        theirs = waiting;
        if (standing_is_reopened(&waiting))
            own->reopened = waiting.reopened;
    }
    unite(own, &theirs);
    if (has_reopened && !standing_is_reopened(own)) { /* the other record has renewed */
        own->reopened = was.reopened;
        return false;
    }
    return has_reopened;
}

/* Replaces `own` with the other record's designation. An import still waits for its release. */
static void arrive(struct standing_work *work, struct standing_designation *own,
                   const struct standing_designation *theirs)
{
    bool was_sanctioned = own->status == STANDING_IS_SANCTIONED;
    const struct standing_designation was = *own;
    *own = *theirs;
    /* Save this record's designation, to restore it if the other's approval is withdrawn. */
    if (was.status != STANDING_IS_NOTHING && own->status == STANDING_IS_ACTIVE &&
        own->status_over == STANDING_IS_NOTHING && own->imported_on == 0) {
        standing_keep_replaced(work->after, &was);
        own->status_over = was.status;
        own->since_over = was.since;
    }
    if (own->status != STANDING_IS_ACTIVE || work->after->phase != STANDING_SANCTIONED)
        return;
    own->sanctioned_on = own->since;
    standing_arrive_sanctioned(work, own);
    if (!was_sanctioned)
        standing_notify_sanctioned(work, own);
}

/* An active designation takes the earlier date of endorsement from an inactive one. It keeps its
 * own start, since there may have been a break. True: a renewal has reopened. */
static bool take_first_date(const struct standing_work *work, const struct standing *record,
                            struct standing_designation *active,
                            const struct standing_designation *other)
{
    if (!is_older(other, active))
        return false;
    bool reopens = reopen_if_not_first(work, record, active, other);
    take_dates(active, other);
    return reopens;
}

/* Gives `active` the renewal or the form that the inactive `other` has on record for its due date. A leave, a
 * sanction, a transfer, or an ending cancels neither of them. */
static void take_renewal(struct standing_designation *active,
                         const struct standing_designation *other)
{
    if (other->status == STANDING_IS_NOTHING)
        return;
    const struct standing_term *term = standing_has_moved(other) ? &other->left : &other->term;
    const struct standing_term *last = standing_has_moved(other) ? &other->left_last : &other->last;
    if (last->due >= active->term.due && last->renewal_on != 0) {
        active->term = *term;
        active->last = *last;
        active->last_done_on = other->last_done_on;
        active->lost_while_out = other->lost_while_out;
    }
    take_form(&active->term, term);
}

/* An inactive designation with the dates that it had while it was active. */
static struct standing_designation as_active(const struct standing_designation *one)
{
    struct standing_designation back = *one;
    back.since = one->active_since;
    if (standing_has_moved(one)) {
        back.term = one->left;
        back.last = one->left_last;
    }
    return back;
}

/* Merges two inactive designations. A late renewal or an Undo can make the result active again, and
 * it must then have what either record had. */
static void unite_inactive(struct standing_designation *one,
                           const struct standing_designation *other)
{
    if (other->status == STANDING_IS_NOTHING)
        return;
    struct standing_designation merged = as_active(one), theirs = as_active(other);
    bool has_lapsed = one->status == STANDING_IS_LAPSED || one->overdue || one->ended.was_overdue;
    bool ran_together =
        theirs.since != 0 && other->since >= merged.since && !standing_was_sent_back(other);
    if (merged.term.due != 0 && !has_lapsed)
        take_renewal(&merged, other);
    if (ran_together && (merged.term.due == theirs.term.due ||
                         (standing_has_moved(one) && standing_has_moved(other))))
        unite(&merged, &theirs);
    if (is_older(other, &merged))
        take_dates(&merged, other);
    if (merged.ended.status == STANDING_IS_ACTIVE && merged.active_since != one->active_since)
        merged.ended.since = merged.active_since;
    merged.since = one->since;
    if (standing_has_moved(one)) {
        merged.left = merged.term;
        merged.left_last = merged.last;
        merged.term = merged.last = (struct standing_term){0};
        merged.lost_on = standing_later(one->lost_on, other->lost_on);
    }
    *one = merged;
}

struct wf_verdict standing_take_start(struct standing_work *work, struct standing_designation *one)
{
    wf_date since = work->event->grant.active_since;
    if (since < one->endorsed_on || since >= one->since ||
        work->today - one->since <= STANDING_UNDO_DAYS)
        return wf_ignored();
    if (one->imported_on == 0 && one->also.on == 0)
        standing_keep_second(one, one);
    one->since = one->active_since = since;
    standing_report(work, one);
    return wf_applied();
}

/* The last date on which the person asked or paid to get a lapsed designation back, or 0. */
static wf_date last_return_attempt_on(const struct standing_work *work,
                                      const struct standing *record,
                                      const struct standing_designation *one)
{
    struct standing_work view = standing_view(work->policy, record, work->today);
    bool can_renew = one->overdue && work->today <= standing_counts_until(&view, one->term.due);
    wf_date paid_on = 0;
    FOR_EACH (payment, payments, record) {
        bool is_for_return = can_renew || payment->kind == STANDING_FEE_REINSTATEMENT;
        if (is_for_return && standing_payment_net(payment) > 0 && payment->paid_on >= one->since)
            paid_on = standing_later(paid_on, payment->paid_on);
    }
    wf_date asked_on = standing_later(record->return_on, can_renew ? one->term.renewal_on : 0);
    return standing_later(asked_on, paid_on);
}

/* Whether the lapsed designation `one` wins over `other` because its return is under way. A return
 * that was complete before the join would have replaced `other` too. */
static bool stays_for_return(const struct standing_work *work, const struct standing *record,
                             const struct standing_designation *one,
                             const struct standing_designation *other)
{
    if (one->status != STANDING_IS_LAPSED || other->status == STANDING_IS_LAPSED ||
        other->ended.by == STANDING_ENDED_BY_DEATH || other->ended.by == STANDING_ENDED_BY_MOVE)
        return false;
    bool is_archived =
        other->status == STANDING_IS_ARCHIVED && other->ended.by == STANDING_ENDED_BY_NOTHING;
    return last_return_attempt_on(work, record, one) > (is_archived ? 0 : other->since);
}

/* Whether the other record's designation replaces this record's, when neither is active. */
static bool is_replaced_by_theirs(const struct standing_work *work,
                                  const struct standing_designation *own,
                                  const struct standing_designation *theirs)
{
    /* A designation whose transfer here was undone never belonged here, so it loses. */
    if (standing_was_sent_back(own) != standing_was_sent_back(theirs))
        return standing_was_sent_back(own);
    return can_move(own) && !stays_for_return(work, work->before, own, theirs) &&
           (theirs->since > own->since ||
            stays_for_return(work, work->event->join.ended, theirs, own));
}

/* Merges one designation of the other record into this one. True: a renewal has reopened. */
static bool take_designation(struct standing_work *work, const struct standing_designation *theirs)
{
    struct standing *after = work->after;
    struct standing_designation *own = STANDING_LIKE(after, theirs);
    bool is_active = theirs->status == STANDING_IS_ACTIVE, reopens = false;
    if (own == NULL)
        own = &after->designations[after->designation_count++];
    wf_date renewed_before = standing_later(own->renewed_before, theirs->renewed_before);
    if (is_active && own->status == STANDING_IS_ACTIVE) {
        reopens = unite_active(work, own, theirs);
    } else if (is_active) {
        struct standing_designation arriving = *theirs;
        take_renewal(&arriving, own);
        reopens = take_first_date(work, work->event->join.ended, &arriving, own) &&
                  after->phase != STANDING_SANCTIONED;
        arrive(work, own, &arriving);
    } else if (own->status == STANDING_IS_ACTIVE) {
        take_renewal(own, theirs);
        reopens = take_first_date(work, work->before, own, theirs);
    } else if (own->status == STANDING_IS_NOTHING || is_replaced_by_theirs(work, own, theirs)) {
        struct standing_designation arriving = *theirs;
        unite_inactive(&arriving, own);
        arrive(work, own, &arriving);
    } else {
        unite_inactive(own, theirs);
        own->renewed_before = renewed_before;
        return false;
    }
    own->renewed_before = renewed_before;
    standing_report(work, own);
    return reopens;
}

/* ---- cycles ---- */

/* Adds what one record knows of a cycle. A renewal keeps the earlier signature, and a return (`due` is 0) the later. */
static void add_facts(struct standing_cycle *sum, const struct standing_cycle *one)
{
    wf_date (*keep)(wf_date, wf_date) = sum->due != 0 ? earlier : standing_later;
    /* Take `doubted` from the first cycle whose signature counts, or else from the first that
     * has a doubted one. */
    if (one->ethics_on != 0 ? sum->ethics_on == 0 : sum->ethics_on == 0 && sum->doubted.on == 0)
        sum->doubted = one->doubted;
    sum->had_check_time |= one->had_check_time;
    sum->had_notice_time |= one->had_notice_time;
    for (int topic = 0; topic < STANDING_NOTICE_COUNT; topic++) {
        struct standing_notice *kept = &sum->notices[topic];
        const struct standing_notice *other = &one->notices[topic];
        /* Any notice wins over none. One that is unanswered wins over all but an unanswered one
         * that pauses the deadline. */
        if (kept->state == STANDING_NOTICE_NONE ||
            (other->state == STANDING_NOTICE_GIVEN &&
             (kept->state != other->state || !kept->pauses_deadline)))
            memcpy(kept, other, sizeof *kept);
    }
    sum->ethics_on = keep(sum->ethics_on, one->ethics_on);
    sum->no_sanction_on = keep(sum->no_sanction_on, one->no_sanction_on);
    standing_deadline_join(&sum->deadline, &one->deadline, sum->due);
    standing_join_fees(&sum->fees, &one->fees);
    sum->reminders = standing_later(sum->reminders, one->reminders);
}

/* Each of the two records has a running cycle, a previous one, and one that is set aside. */
enum { CYCLES = 6 };

/* What both records know of one cycle. */
static void gather(const struct standing_cycle *const all[static CYCLES], wf_date due,
                   struct standing_cycle *sum)
{
    memset(sum, 0, sizeof *sum);
    sum->due = due;
    for (int i = 0; i < CYCLES; i++) {
        if (all[i]->due == due)
            add_facts(sum, all[i]);
    }
}

/* A record with nothing active keeps the cycle of its last renewal aside. */
static const struct standing_cycle *cycle_aside(const struct standing *record)
{
    static const struct standing_cycle none;
    bool is_kept = record->cycle.due == 0 && record->aside.due == record->last.due;
    return is_kept ? &record->aside.last : &none;
}

/* The latest due date before `due`, or the latest of all if `due` is 0. */
static wf_date due_before(const struct standing_cycle *const all[static CYCLES], wf_date due)
{
    wf_date latest = 0;
    for (int i = 0; i < CYCLES; i++) {
        if (all[i]->due < due || due == 0)
            latest = standing_later(latest, all[i]->due);
    }
    return latest;
}

/* Rebuilds the running cycle, the previous one, and the one set aside from what both records know of each due
 * date. */
static void take_cycles(struct standing_work *work, const struct standing *theirs)
{
    struct standing *after = work->after;
    const struct standing *own = work->before;
    const struct standing_cycle *const all[CYCLES] = {&own->cycle,      &own->last,
                                                      &theirs->cycle,   &theirs->last,
                                                      cycle_aside(own), cycle_aside(theirs)};
    wf_date due = after->cycle.due, last_due = due_before(all, due);
    gather(all, due, &after->cycle);
    if (last_due != 0)
        gather(all, last_due, &after->last);
    bool has_longer = standing_dates_of(theirs, theirs->cycle.due).held_until >
                      standing_dates_of(own, own->cycle.due).held_until;
    if (due == 0 && due_before(all, last_due) != 0 &&
        (own->aside.due == last_due || theirs->aside.due == last_due)) {
        after->aside.due = last_due;
        gather(all, due_before(all, last_due), &after->aside.last);
    }
    /* The other record's phase applies if it has the running cycle, unless this record has
     * opened the same renewal with at least as much time. */
    if (due != 0 && due == theirs->cycle.due &&
        (due != own->cycle.due || after->phase == STANDING_CURRENT || has_longer)) {
        after->phase = theirs->phase;
        after->phase_since = theirs->phase_since;
    }
}

/* The latest due date that a transfer brought to the record. Every earlier renewal was made at
 * another association. */
static wf_date brought_due(const struct standing *record)
{
    wf_date due = 0;
    FOR_EACH (one, designations, record) {
        if (one->moved.on != 0)
            due = standing_later(due, one->term.brought);
    }
    return due;
}

/* If one record shows the last renewal as made but has no charge, adds one. Otherwise, what the
 * other record paid for that renewal would count as credit. */
static void settle_last(struct standing_work *work, const struct standing *theirs)
{
    struct standing *after = work->after;
    wf_date due = after->last.due;
    struct standing_designation made = {0};
    if (due == 0 || due >= after->cycle.due)
        return;
    FOR_EACH (one, designations, after) {
        if (standing_is_open(one, due))
            return;
        if (one->status == STANDING_IS_ACTIVE && one->since <= due && one->last.due == 0)
            made = *one;
    }
    if (made.category == 0 || standing_find_charge(after, due) != NULL)
        return;
    /* The real fee is unknown, so charge what was paid for it. A renewal that was made at another
     * association costs nothing here. */
    bool is_from_elsewhere = brought_due(work->before) > due || brought_due(theirs) > due;
    made.term = (struct standing_term){.due = due, .renewal_on = due};
    struct standing_line line = standing_fee_line(work, &made, false);
    line.charge.fee_minor = is_from_elsewhere ? 0 : line.paid;
    line.charge.late_minor = 0;
    if (line.paid > 0)
        standing_keep_charge(work, &line.charge);
}

/* ---- the rest ---- */

/* Records that came for a pending or failed audit of either record count for the joined one. */
static void take_records(struct standing *after, const struct standing *theirs)
{
    if (standing_audit_has_failed(theirs))
        after->records.late_on = standing_later(
            standing_audit_has_failed(after) ? after->records.late_on : 0, theirs->records.late_on);
    if (!standing_audit_is_pending(theirs))
        return;
    if (!standing_audit_is_pending(after))
        after->records.uploaded_on = after->records.marked_on = 0;
    after->records.uploaded_on = earlier(after->records.uploaded_on, theirs->records.uploaded_on);
    after->records.marked_on = earlier(after->records.marked_on, theirs->records.marked_on);
}

static void take_audit(struct standing *after, const struct standing *theirs)
{
    take_records(after, theirs);
    memset(&after->result, 0, sizeof after->result); /* its Undo data covers only one record */
    after->audited_due = standing_later(after->audited_due, theirs->audited_due);
    /* An audit that waits for the person's return goes on waiting here. */
    if (theirs->aside.audit > after->aside.audit) {
        after->aside.audit = theirs->aside.audit;
        after->aside.audit_days = theirs->aside.audit_days;
        if (after->audit < STANDING_AUDIT_ASKED)
            after->audit_from = theirs->audit_from;
    }
    if (theirs->audit <= after->audit)
        return;
    after->audit = theirs->audit;
    after->audit_until = theirs->audit_until;
    if (theirs->audit >= STANDING_AUDIT_ASKED)
        after->audit_from = theirs->audit_from;
    after->ordered = theirs->ordered;
    after->audit_seed = theirs->audit_seed;
    after->is_audit_short = theirs->is_audit_short;
    if (after->cycle.due == 0)
        standing_audit_put_off(after);
}

/* Sets the phase after the designations are merged. A sanction stays. If nothing is active, a request to return
 * goes on, whichever record it was made for. */
static void take_state(struct standing_work *work, const struct standing *theirs)
{
    struct standing *after = work->after;
    if (after->phase == STANDING_SANCTIONED)
        return;
    if (standing_earliest_due(after) != 0) {
        after->leave_until = after->return_on = 0;
        standing_cycle_settle(work);
    } else if (standing_out_since(after) == 0) {
        after->return_on = 0; /* Nothing is left that a request could bring back. */
        standing_rest(work);
    } else if (after->phase != STANDING_RETURNING && after->phase != STANDING_LEAVE) {
        standing_rest(work);
        if (after->phase == STANDING_LAPSED && theirs->return_on != 0) {
            after->phase = STANDING_RETURNING;
            after->return_on = theirs->return_on;
        }
    }
}

/* Tells the person that the join ended their leave, whose letter said that no renewal is needed. */
static void notify_leave_over(struct standing_work *work)
{
    unsigned back = standing_with_status(work->before, STANDING_BIT(ON_LEAVE)) &
                    standing_with_status(work->after, STANDING_BIT(ACTIVE));
    if (back != 0)
        standing_notify(work, STANDING_MAIL_REINSTATED, back, standing_renew_by(work));
}

/* Whether a record let the designation lapse while the other had it active. */
static bool lapsed_by_mistake(const struct standing_designation *is, const struct standing *record)
{
    const struct standing_designation *was = STANDING_LIKE(record, is);
    return was != NULL && was->status == STANDING_IS_LAPSED && was->overdue &&
           is->status == STANDING_IS_ACTIVE && is->since < was->since;
}

/* Tells the person that the join ended a lapse, whose letter said that they are off the
 * registry. */
static void notify_lapse_over(struct standing_work *work, const struct standing *theirs)
{
    unsigned back = THOSE(one, work->after,
                          lapsed_by_mistake(one, work->before) || lapsed_by_mistake(one, theirs));
    if (back != 0 && !standing_is_unreleased(work->after))
        standing_notify(work, STANDING_MAIL_RESTORED, back, standing_renew_by(work));
}

/* The standing that continues adds what the other gave up to its own. */
static struct wf_verdict take_over(struct standing_work *work)
{
    struct standing *after = work->after;
    const struct standing *theirs = work->event->join.ended;
    /* If two records were joined into each other at the same time, the one with the lower ID continues. */
    if (strcmp(after->joined_to, theirs->person) == 0 && strcmp(after->person, theirs->person) < 0)
        memset(after->joined_to, 0, sizeof after->joined_to);
    if (after->joined_to[0] != '\0') {
        work->effects->hands_on = true;
        return wf_applied();
    }
    bool reopens = false;
    FOR_EACH (one, designations, theirs)
        reopens |= can_move(one) && take_designation(work, one);
    take_state(work, theirs);
    take_cycles(work, theirs);
    standing_take_entries(work, theirs);
    settle_last(work, theirs);
    take_audit(after, theirs);
    standing_join_plans(after, theirs);
    after->gives_rsc |= theirs->gives_rsc;
    if (theirs->is_unlisted)
        standing_unlist(after, theirs->is_unlisted_by_import);
    if (theirs->asks_at != 0) /* its letter about missing items had not left yet */
        standing_schedule_missing_letter(work);
    after->member_until = standing_later(after->member_until, theirs->member_until);
    after->reminded_on = standing_later(after->reminded_on, theirs->reminded_on);
    after->asked_on = standing_later(after->asked_on, theirs->asked_on);
    after->long_grace_through =
        standing_later(after->long_grace_through, theirs->long_grace_through);
    after->reminded_by_hand_on =
        standing_later(after->reminded_by_hand_on, theirs->reminded_by_hand_on);
    if ((standing_is_unreleased(theirs) || standing_is_unreleased(work->before)) &&
        !standing_is_unreleased(after))
        standing_give_time(work, work->today);
    /* The person may have relied on the record that said "renewed", so they get time. If the other
     * record's renewal was late, it stays late. */
    if (reopens) {
        standing_ask_again(work, after->phase == STANDING_GRACE);
        standing_schedule_missing_letter(work);
    }
    if (after->phase == STANDING_OPEN) /* the other record's reminders were for its own deadline */
        standing_cycle_open(work);
    notify_leave_over(work);
    notify_lapse_over(work, theirs);
    standing_try(work);
    return wf_applied();
}

void standing_hand_on(struct standing_work *work)
{
    work->effects->moves = (uint16_t)standing_with_status(work->after, STANDING_BIT(ACTIVE));
    FOR_EACH_OF (one, work->after, work->effects->moves) {
        one->status = STANDING_IS_NOTHING;
        one->unreleased = false;
        standing_report(work, one);
    }
    standing_recompute_phase(work);
}

struct wf_verdict standing_join(struct standing_work *work)
{
    struct standing *after = work->after;
    if (work->event->join.ended_person[0] != '\0') {
        struct wf_verdict verdict = take_over(work);
        standing_join_transfers(work);
        return verdict;
    }
    /* This is the record that ends. */
    if (strcmp(after->joined_to, work->event->join.continues_as) == 0)
        return wf_ignored();
    memcpy(after->joined_to, work->event->join.continues_as, sizeof after->joined_to);
    give_up(work);
    return wf_applied();
}
