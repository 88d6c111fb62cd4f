/* Adds an endorsement (a designation) to a standing. A grant comes from an approved application, from a transfer or its
 * Undo, or from a record of the same person that was joined into this one. standing_grant(), at the end, tells the
 * cases apart. If the designation is not active here, activate() begins it anew, or undo_move() restores it as it was
 * before a transfer. If it is active, a second approval is noted in `also`, and another standing's grant can bring an
 * earlier start or a later due date. */
#include "standing_rules.h"

#include <string.h>

/* The first due date that the rules give the grant. Skips any that is before today. */
static wf_date first_due(const struct standing_work *work)
{
    const struct standing_grant *grant = &work->event->grant;
    const struct wf_edition *edition = wf_policy_edition(work->association, grant->endorsed_on);
    wf_date due = wf_policy_first_due(edition, grant->applied_on, grant->endorsed_on);
    while (due < work->today)
        due = standing_due_after(work->association, due);
    return due;
}

static void note_application(struct standing_designation *designation,
                             const struct standing_event *event,
                             const struct standing_designation *was)
{
    designation->emerging = standing_emerging_of(event, was);
    memcpy(designation->application, event->grant.application, sizeof designation->application);
    memcpy(designation->edition, event->grant.edition, sizeof designation->edition);
}

static void note_arrival(const struct standing_work *work, struct standing_designation *one)
{
    memcpy(one->moved.association, work->event->grant.from_association,
           sizeof one->moved.association);
    one->moved.on = work->today;
    one->moved.category = one->category;
    one->moved.age_line = one->age_line;
    one->moved.found = STANDING_IS_NOTHING;
}

/* Sets the dates of a designation that an application reinstates, and notifies the person unless they are
 * sanctioned. It keeps the original dates of `was`, so the rules for a first renewal do not apply again. */
static void apply_return(struct standing_work *work, struct standing_designation *one,
                         const struct standing_designation *was)
{
    wf_date on = work->event->grant.endorsed_on;
    wf_date due = standing_return_due(work, on < work->today ? on : work->today);
    one->applied_on = was->applied_on;
    one->endorsed_on = was->endorsed_on;
    one->assumed_start = was->assumed_start;
    one->began_earlier = was->began_earlier;
    one->term = standing_first_term(work, due);
    if (wf_policy_edition(work->association, work->today)->reinstate_audit &&
        work->after->audit == STANDING_AUDIT_NONE)
        work->after->audit = STANDING_AUDIT_NEXT;
    if (work->after->phase == STANDING_SANCTIONED)
        return;
    struct standing_mail *mail = standing_mail_add(work, STANDING_MAIL_REINSTATED);
    mail->designations = (uint16_t)standing_bit(work->after, one);
    mail->due = due;
}

/* Begins the term of a grant. It is due on the policy's first date, or on `renewed_until` if that is later. But an
 * open renewal keeps its date, and the Undo of a transfer restores one, even if the transfer is not on record. */
static void begin_term(const struct standing_work *work, struct standing_designation *one)
{
    const struct standing_grant *grant = &work->event->grant;
    wf_date regular = first_due(work), kept = grant->kept.due;
    one->term.brought = kept != 0 ? kept : grant->renewed_until;
    /* If another endorsement here is due soon after, one renewal serves both. */
    if (!work->event->is_undone && regular == work->after->cycle.due && kept != 0 &&
        kept < regular && regular < standing_following_due(work, kept))
        kept = regular;
    one->term.due = kept != 0 ? kept : standing_later(regular, grant->renewed_until);
    one->is_due_given = one->term.due != regular;
    one->term.exemptions = one->is_due_given ? grant->kept.exemptions : 0;
    one->term.hours_from = grant->kept.hours_from != 0 ? grant->kept.hours_from
                                                       : standing_hours_begin(work, one->term.due);
    /* An open renewal has its fair days even if it opens later here, or waits behind another. */
    wf_date until = standing_later(work->today, standing_opens(work, kept)) + STANDING_FAIR_DAYS;
    if (grant->kept.hours_from != 0 && until > kept && kept != work->after->cycle.due)
        one->time_brought = until;
}

/* Overwrites the designation with the dates of the grant, and makes it active, or sanctioned if a sanction is in
 * force. A transfer that comes back, and a return, replace the new term. */
static void activate(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    const struct standing_designation was = *one;
    bool is_sanctioned = work->after->phase == STANDING_SANCTIONED;
    wf_date since =
        event->grant.active_since != 0 ? event->grant.active_since : event->grant.endorsed_on;
    *one = (struct standing_designation){.category = event->category, .age_line = event->age_line};
    one->status = STANDING_IS_ACTIVE;
    one->since = one->active_since = since;
    one->applied_on = event->grant.applied_on;
    one->endorsed_on = event->grant.endorsed_on;
    one->assumed_start = event->grant.is_start_assumed ? event->grant.endorsed_on : 0;
    one->status_over = was.status;
    one->since_over = was.since;
    begin_term(work, one);
    if (event->grant.from_association[0] != '\0')
        note_arrival(work, one);
    /* Keep what the designation was here, so that the Undo of a transfer can restore it. */
    if (standing_replaced(work->after, one) != NULL && !standing_is_moving_back(work, &was))
        standing_keep_own(work, one, &was);
    if (was.left.due == one->term.due &&
        was.endorsed_on == event->grant.endorsed_on) { /* a transfer came back */
        one->term = was.left;
        if (!standing_was_sent_back(&was)) /* else the Undo took the renewal away */
            one->last = was.left_last;
    }
    if (standing_is_moving_back(work, &was)) { /* its grant here can still be taken back */
        one->active_since = was.active_since > event->grant.endorsed_on ? was.active_since
                                                                        : event->grant.endorsed_on;
        one->since = since > one->active_since ? since : one->active_since;
        one->status_over = was.status_over;
        one->since_over = was.since_over;
    }
    /* A return with no earlier designation on record has only its own dates, so it serves as its
     * own `was`. */
    one->began_earlier = event->grant.is_return && was.status == STANDING_IS_NOTHING &&
                         work->after->joined_to[0] == '\0';
    if (one->began_earlier)
        apply_return(work, one, one);
    else if (event->grant.is_return && was.endorsed_on != 0)
        apply_return(work, one, &was);
    one->began_earlier |= event->grant.began_earlier;
    if (is_sanctioned) {
        standing_arrive_sanctioned(work, one);
        if (was.status != STANDING_IS_SANCTIONED)
            standing_notify_sanctioned(work, one);
    }
    note_application(one, event, &was);
}

/* Begins a new term with a due date that another standing gave, and forgets the last term. */
static void bring_due(const struct standing_work *work, struct standing_designation *one,
                      wf_date due)
{
    one->last = (struct standing_term){0};
    one->term = standing_first_term(work, due);
    one->term.brought = due;
    one->is_due_given = true;
}

/* Takes the due date of another standing, if that is later. */
static struct wf_verdict take_due(struct standing_work *work, struct standing_designation *one,
                                  wf_date due)
{
    if (due <= one->term.due)
        return wf_ignored();
    /* The other standing's renewal has used the earlier hours, and any form here was for the
     * earlier due date, so a new term begins. */
    bring_due(work, one, due);
    standing_report(work, one);
    standing_cycle_settle(work);
    return wf_applied();
}

/* Keeps the earlier start and the later due date. */
static struct wf_verdict keep_older(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    struct wf_verdict verdict = take_due(work, one, event->grant.renewed_until);
    if (event->grant.endorsed_on >= one->endorsed_on)
        return verdict;
    /* A transfer sets `grant.active_since`, and does not change how long it was active here. */
    if (event->grant.active_since == 0)
        one->since = one->active_since = event->grant.endorsed_on;
    one->endorsed_on = event->grant.endorsed_on;
    one->applied_on = event->grant.applied_on;
    one->began_earlier = event->grant.began_earlier;
    note_application(one, event, one);
    standing_report(work, one);
    return wf_applied();
}

/* The due date after a renewal made elsewhere during a mistaken transfer. It covers at most one
 * cycle here, however long the other association's cycle is. */
static wf_date renewed_meanwhile(const struct standing_work *work, wf_date due)
{
    wf_date next = standing_due_after(work->association, due);
    return work->event->grant.renewed_until < next ? work->event->grant.renewed_until : next;
}

/* Restores a designation whose transfer is undone, even if its due date has passed since. Only a
 * renewal or a break at the other association changes its dates. */
static void undo_move(struct standing_work *work, struct standing_designation *one)
{
    wf_date renewed_until = renewed_meanwhile(work, one->left.due);
    one->status = STANDING_IS_ACTIVE;
    one->since = work->event->grant.active_since > one->active_since
                     ? work->event->grant.active_since
                     : one->active_since;
    one->term = one->left;
    one->last = one->left_last;
    one->left = one->left_last = (struct standing_term){0};
    memcpy(&one->moved, &one->came, sizeof one->moved);
    memset(&one->came, 0, sizeof one->came);
    if (renewed_until > one->term.due)
        bring_due(work, one, renewed_until);
}

/* Undoes a transfer when a join or an approval has already made the designation active here again.
 * It takes only an earlier start or a later due date, and ignores the due date that it left with if
 * that renewal has reopened since. */
static struct wf_verdict undo_transfer_when_active(struct standing_work *work,
                                                   struct standing_designation *one)
{
    wf_date due = work->event->grant.renewed_until != 0 ? renewed_meanwhile(work, one->term.due)
                  : standing_is_reopened(one)           ? 0
                                                        : work->event->grant.kept.due;
    struct wf_verdict verdict = standing_take_start(work, one);
    return take_due(work, one, due).step == WF_APPLIED ? wf_applied() : verdict;
}

/* Adopts the other standing's extension, and returns true if it counts. If another designation is
 * due first, the extension is kept in `time_brought` until its cycle begins. */
static bool take_extension(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    if (work->after->cycle.due ==
        (event->grant.is_transfer ? one->term.due : event->grant.renewed_until))
        return standing_adopt_extension(work, event->grant.extended_until);
    if (event->grant.active_since == 0 || event->grant.extended_until <= one->term.due)
        return false;
    one->time_brought = standing_later(one->time_brought, event->grant.extended_until);
    standing_report(work, one);
    return true;
}

/* Opens here the audit that a transfer left behind, unless one is open. True if it did. */
static bool take_audit(struct standing_work *work)
{
    return work->event->grant.is_audited && standing_audit_order(work).step == WF_APPLIED;
}

/* Records a second approval of an active designation, which keeps its dates and origin. */
static void approve_again(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_event *event = work->event;
    struct standing_designation own = *one;
    own.endorsed_on = own.since = own.active_since = event->grant.endorsed_on;
    own.applied_on = event->grant.applied_on;
    own.began_earlier = own.is_due_given = false;
    memset(&own.moved, 0, sizeof own.moved);
    own.term = standing_first_term(work, first_due(work));
    note_application(&own, event, one);
    standing_keep_own(work, one, &own);
    standing_keep_second(one, &own);
}

/* A full endorsement that another standing passes on ends emerging status here. True if it did. */
static bool take_full_approval(struct standing_work *work, struct standing_designation *one)
{
    if (!standing_is_emerging(one))
        return false;
    const struct standing_emerging brought = standing_emerging_of(work->event, one);
    if (standing_is_full(&brought))
        approve_again(work, one);
    return !standing_is_emerging(one);
}

/* Handles a transfer of a designation that is already active here. If the local one was imported,
 * it keeps the import's ID, since it may still wait for the release. */
static void transfer_in_when_active(struct standing_work *work, struct standing_designation *one)
{
    const struct standing_designation own = *one;
    (void)keep_older(work, one);
    if (own.imported_on != 0)
        memcpy(one->application, own.application, sizeof one->application);
    (void)take_extension(work, one);
    standing_report(work, one);
    note_arrival(work, one);
    standing_keep_own(work, one, &own);
    approve_again(work, one);
}

/* Whether an application only says again that its approval is emerging, as when it is reopened. That ends no lapse or
 * leave of what is still held. */
static bool repeats_emerging(const struct standing_event *event,
                             const struct standing_designation *one)
{
    return event->grant.is_emerging && event->grant.asked == 0 &&
           standing_follows_changes(one->status) &&
           (strcmp(one->application, event->grant.application) == 0 ||
            strcmp(one->also.application, event->grant.application) == 0);
}

struct wf_verdict standing_grant(struct standing_work *work)
{
    const struct standing_event *event = work->event;
    struct standing *after = work->after;
    struct standing_designation *one = STANDING_LIKE(after, event);
    if (event->grant.asked != 0 && after->phase == STANDING_SANCTIONED)
        return standing_refuse(STANDING_BECAUSE_SANCTIONED);
    if (event->grant.needs_statement && standing_owes_statement(work->policy, after, work->today))
        return standing_refuse(STANDING_BECAUSE_STATEMENT_OWED);
    if (event->grant.is_unlisted)
        standing_unlist(after, false);
    if (event->is_undone && one != NULL && one->status == STANDING_IS_ACTIVE) {
        struct wf_verdict verdict = undo_transfer_when_active(work, one);
        return take_full_approval(work, one) ? wf_applied() : verdict;
    }
    /* The designation's approval was withdrawn just as it was transferred, so it stays away. */
    if (event->is_undone && one != NULL && one->status != STANDING_IS_ARCHIVED &&
        one->left.due != 0)
        return wf_ignored();
    after->gives_rsc |= event->grant.gives_rsc;
    if (one != NULL && one->status == STANDING_IS_ACTIVE) {
        bool has_opened_audit = take_audit(work);
        if (event->grant.from_association[0] != '\0') {
            transfer_in_when_active(work, one);
            return wf_applied();
        }
        if (standing_is_approval(event) && standing_follow_emerging(work))
            return wf_applied();
        /* The grant is a repeat. It still applies if its application awaits an answer (`asked`). */
        if (strcmp(one->application, event->grant.application) == 0)
            return event->grant.asked != 0 || has_opened_audit ? wf_applied() : wf_ignored();
        if (standing_is_approval(event)) {
            approve_again(work, one);
            return wf_applied();
        }
        /* A record that has ended passes on what a transfer brought it. */
        struct wf_verdict verdict = keep_older(work, one);
        bool is_now_full = take_full_approval(work, one);
        return take_extension(work, one) || has_opened_audit || is_now_full ? wf_applied()
                                                                            : verdict;
    }
    if (one != NULL && repeats_emerging(event, one))
        return standing_follow_emerging(work) ? wf_applied() : wf_ignored();
    if (one == NULL)
        one = &after->designations[after->designation_count++];
    /* From here on, the designation is new or inactive. `left.due` is set if it once left by a
     * transfer. */
    bool is_moving_back =
        one->left.due != 0 && (event->is_undone || one->endorsed_on == event->grant.endorsed_on);
    bool is_undo = standing_undoes_move(event, one, work->today);
    standing_note_slip(work, is_undo ? one->moved.on : 0);
    standing_save_before_grant(work, one);
    if (is_undo && after->phase != STANDING_SANCTIONED)
        undo_move(work, one);
    else
        activate(work, one);
    standing_report(work, one);
    if (after->joined_to[0] != '\0') {
        standing_hand_on(work);
        return wf_applied();
    }
    if (after->phase == STANDING_SANCTIONED)
        return wf_applied();
    after->leave_until = after->return_on = 0;
    standing_cycle_settle(work);
    if (is_moving_back)
        standing_restore_aside(work);
    /* Give time to renew after a transfer. After a slip, the cycle only resumes. */
    if (event->grant.is_transfer && one->term.due == after->cycle.due)
        (work->is_slip ? standing_resume_cycle : standing_give_time)(work, work->today);
    (void)take_extension(work, one);
    (void)take_audit(work);
    standing_cycle_try(work);
    return wf_applied();
}
