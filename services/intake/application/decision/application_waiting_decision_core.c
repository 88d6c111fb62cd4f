/* The rules for decisions that staff make in the workspace: a coordinator's own decision (a ruling), a reviewer's
 * review, and the recall of an earlier decision.  A ruling, a recall, or the review that would end the round does
 * not take effect at once.  It is held in `pending` for WF_UNDO_WINDOW, where only staff can see it, so
 * that an Undo leaves no trace outside.  application_release() carries it out when the time is over, and
 * application_check_pending() drops it if another event has made it void. */
#include "application_rules.h"

#include "application_judge.h"

#include <string.h>

/* ---- who decides ---- */

bool application_is_coordinators(const struct intake_policy *policy,
                                 const struct application_state *state)
{
    struct application_tally tally = application_count_decisions(state);
    const struct wf_edition *edition = application_review_edition(
        wf_policy_association(policy->book, state->registration.association), &tally,
        state->submitted_on);
    bool is_open = state->state == APPLICATION_UNDER_REVIEW ||
                   (state->state == APPLICATION_SUBMITTED && state->due == 0);
    return is_open && edition &&
           (edition->decided_by == WF_DECIDED_BY_COORDINATOR || state->contested ||
            state->is_stopped || application_advice(edition, &tally) != DECIDES_NOTHING);
}

bool application_awaits_reviewer(const struct intake_policy *policy,
                                 const struct application_state *state, int32_t index)
{
    const struct application_reviewer *reviewer = &state->reviewers[index];
    if (state->state != APPLICATION_UNDER_REVIEW || index >= state->reviewer_count ||
        reviewer->withdrawn || reviewer->decision != DECIDES_NOTHING)
        return false;
    struct application_tally tally = application_count_decisions(state);
    const struct wf_edition *edition = application_review_edition(
        wf_policy_association(policy->book, state->registration.association), &tally,
        state->submitted_on);
    return edition &&
           (edition->review_mode == WF_REVIEW_PARALLEL || !application_earlier_waits(state, index));
}

/* ---- holding ---- */

static void forget_pending(struct application_state *state)
{
    memset(&state->pending, 0, sizeof state->pending);
}

static struct wf_verdict hold(struct application_work *work, enum application_pending_kind kind)
{
    const struct application_event *event = work->event;
    const struct application_decision *wish = &event->is.act.decision;
    struct application_pending *pending = &work->after->pending;
    forget_pending(work->after);
    work->after->overtaken_at = 0;
    pending->kind = (int32_t)kind;
    pending->until = work->now + WF_UNDO_WINDOW;
    if (kind == PENDING_RECALL &&
        (work->after->state == APPLICATION_ENDORSED || work->after->state == APPLICATION_EMERGING))
        pending->look = LOOK_OWED;
    memcpy(pending->reviewer, wish->reviewer, sizeof pending->reviewer);
    pending->ruling.decision = wish->decision;
    pending->ruling.on = application_day_after(work, work->after->submitted_on);
    pending->ruling.answer_by = event->is.act.answer_by;
    memcpy(pending->ruling.actor, event->meta.actor, sizeof pending->ruling.actor);
    memcpy(pending->ruling.reasons, wish->reasons, sizeof wish->reasons);
    if (event->words)
        memcpy(pending->ruling.words, event->words, strlen(event->words));
    return wf_applied();
}

/* Whether the application has changed its state or round since the sender's form was shown. */
static bool is_stale(const struct application_work *work)
{
    return work->event->is.act.seen != 0 && work->event->is.act.seen != work->after->since;
}

static bool approves_incomplete(struct application_work *work)
{
    if (work->event->is.act.decision.decision != DECIDES_APPROVE)
        return false;
    bool partial = work->after->partial; /* judging changes it, but a held decision must not */
    bool is_enough =
        application_is_still_enough(work, application_day_after(work, work->after->submitted_on));
    work->after->partial = partial;
    return !is_enough;
}

/* A coordinator who decides before all reviews are in must agree with those that are.  Asking for
 * more information is always allowed, since it is not final. */
static bool overrules_reviewers(const struct application_work *work)
{
    const struct application_state *after = work->after;
    struct application_tally tally = application_count_decisions(after);
    const struct wf_edition *edition =
        application_review_edition(application_association(work), &tally, after->submitted_on);
    int32_t advice = application_advice(edition, &tally);
    int32_t wish = work->event->is.act.decision.decision;
    return tally.awaited > 0 && edition->decided_by == WF_DECIDED_BY_REVIEWERS &&
           !after->contested && !application_needs_coordinator(after) &&
           advice != DECISIONS_DIFFER && wish != advice && wish != DECIDES_MORE_INFORMATION;
}

struct wf_verdict application_rule_ruling(struct application_work *work)
{
    const struct application_state *after = work->after;
    wf_date answer_by = work->event->is.act.answer_by;
    if (after->pending.kind)
        return application_refuse(APPLICATION_REASON_DECISION_HELD);
    if (is_stale(work))
        return application_refuse(APPLICATION_REASON_MOVED_ON);
    if (after->due != 0)
        return application_refuse(APPLICATION_REASON_WINDOW_CLOSED);
    if (!application_is_coordinators(work->policy, after) || overrules_reviewers(work))
        return application_refuse(APPLICATION_REASON_REVIEWERS_DECIDE);
    if (answer_by != 0 && answer_by <= application_today(work))
        return application_refuse(APPLICATION_REASON_DATE_PAST);
    if (requirements_bar(after) == BAR_NOT_NEEDED)
        return application_refuse(APPLICATION_REASON_NOT_NEEDED);
    if (work->event->is.act.decision.decision == DECIDES_APPROVE &&
        application_why_barred(after) != APPLICATION_REASON_NONE)
        return application_refuse(application_why_barred(after));
    if (approves_incomplete(work))
        return application_refuse(APPLICATION_REASON_STILL_MISSING);
    return hold(work, PENDING_RULING);
}

bool application_passed_undecided(const struct application_state *state)
{
    const struct application_registration *registration = &state->registration;
    return (registration->returning || registration->transfer_from[0]) &&
           (state->state == APPLICATION_ENDORSED || state->state == APPLICATION_EMERGING ||
            state->state == APPLICATION_EXAM_ELIGIBLE) &&
           application_count_decisions(state).last == WF_NO_DATE;
}

static enum application_reason_id may_recall(const struct application_state *state)
{
    if (state->state == APPLICATION_EXAM_ELIGIBLE && state->exam.step == EXAM_SCORING)
        return APPLICATION_REASON_EXAM_UNDER_WAY;
    return application_count_decisions(state).last != WF_NO_DATE ||
                   application_passed_undecided(state)
               ? APPLICATION_REASON_NONE
               : APPLICATION_REASON_NO_DECISION;
}

struct wf_verdict application_rule_recall(struct application_work *work)
{
    enum application_reason_id reason = may_recall(work->after);
    if (work->after->pending.kind)
        return application_refuse(APPLICATION_REASON_DECISION_HELD);
    if (is_stale(work))
        return application_refuse(APPLICATION_REASON_MOVED_ON);
    return reason == APPLICATION_REASON_NONE ? hold(work, PENDING_RECALL)
                                             : application_refuse(reason);
}

/* ---- reviews ---- */

/* Whether this review would end the round with a decision.  It enters the review on trial, and then restores the
 * reviewer's earlier one. */
static bool would_settle(struct application_work *work, struct application_reviewer *reviewer,
                         const struct application_decision *wish)
{
    int32_t decision = reviewer->decision;
    wf_date on = reviewer->decided_on;
    reviewer->decision = wish->decision;
    reviewer->decided_on = application_day_after(work, work->after->submitted_on);
    int32_t round_result = application_round_result(work);
    reviewer->decision = decision;
    reviewer->decided_on = on;
    return round_result != DECIDES_NOTHING && round_result != DECISIONS_DIFFER;
}

static enum application_reason_id may_review(struct application_work *work, int32_t index)
{
    const struct application_state *after = work->after;
    if (index < 0)
        return APPLICATION_REASON_NOT_ASSIGNED;
    if (after->reviewers[index].enrolled != REVIEWER_IS_ENROLLED)
        return APPLICATION_REASON_NOT_ENROLLED;
    if (after->pending.kind == PENDING_RULING)
        return APPLICATION_REASON_DECISION_HELD;
    if (is_stale(work))
        return APPLICATION_REASON_MOVED_ON;
    if (after->reviewers[index].decision == DECIDES_NOTHING &&
        !application_awaits_reviewer(work->policy, after, index))
        return APPLICATION_REASON_EARLIER_FIRST;
    return APPLICATION_REASON_NONE;
}

static void take_held_review(struct application_state *state,
                             const struct application_pending *pending)
{
    struct application_reviewer *reviewer =
        &state->reviewers[application_find_reviewer(state, pending->reviewer)];
    reviewer->decision = pending->ruling.decision;
    reviewer->decided_on = pending->ruling.on;
    memcpy(reviewer->reasons, pending->ruling.reasons, sizeof reviewer->reasons);
    memcpy(reviewer->words, pending->ruling.words, sizeof reviewer->words);
}

void application_count_held_review(struct application_state *state)
{
    if (state->pending.kind != PENDING_REVIEW)
        return;
    take_held_review(state, &state->pending);
    forget_pending(state);
}

/* A differing review arrived while another was held.  Both count and the coordinator decides;
 * otherwise whichever was counted first would win. */
static void contradict_held_review(struct application_work *work)
{
    struct application_state *after = work->after;
    application_count_held_review(after);
    if (!after->split)
        application_send_outcome(work, INTAKE_OUTCOME_REVIEW_SPLIT);
    after->split = after->is_stopped = true;
}

/* Only the review that ends the round is held.  The others can be changed until then. */
struct wf_verdict application_rule_review(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_decision *wish = &work->event->is.act.decision;
    int32_t index = application_find_reviewer(after, wish->reviewer);
    enum application_reason_id reason = may_review(work, index);
    if (reason != APPLICATION_REASON_NONE)
        return application_refuse(reason);
    struct application_reviewer *reviewer = &after->reviewers[index];
    /* A reviewer's new review replaces their own held one. */
    if (strcmp(after->pending.reviewer, wish->reviewer) == 0)
        forget_pending(after);
    if (after->pending.kind == PENDING_REVIEW && after->pending.ruling.decision != wish->decision)
        contradict_held_review(work);
    if (!after->pending.kind && would_settle(work, reviewer, wish))
        return hold(work, PENDING_REVIEW);
    reviewer->decision = wish->decision;
    reviewer->decided_on = application_day_after(work, after->submitted_on);
    memcpy(reviewer->reasons, wish->reasons, sizeof wish->reasons);
    memset(reviewer->words, 0, sizeof reviewer->words);
    if (work->event->words)
        memcpy(reviewer->words, work->event->words, strlen(work->event->words));
    application_resolve(work);
    return wf_applied();
}

/* Notes only the time of a reviewer's draft.  The plan stores its text. */
struct wf_verdict application_rule_draft(struct application_work *work)
{
    int32_t index = application_find_reviewer(work->after, work->event->is.act.decision.reviewer);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_NOT_ASSIGNED);
    work->after->reviewers[index].drafted_at = work->now;
    return wf_applied();
}

void application_leave_to_coordinator(struct application_work *work)
{
    struct application_state *after = work->after;
    if (after->pending.kind != PENDING_REVIEW) /* a held review is kept, as advice */
        forget_pending(after);
    memset(&after->ruling, 0, sizeof after->ruling);
    after->is_stopped = true;
    after->contested =
        application_route(work->policy, after, after->submitted_on) == ROUTE_DECISION;
}

/* Undoes the approval that followed a lifted sanction, and leaves the decision to the coordinator.
 * A passed exam cannot be stopped this way, since there is nothing to decide.  A restore does not stop it either,
 * but makes it wait like the sanction's letters. */
static struct wf_verdict stop_resumption(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!application_is_with_reviewers(after->state) ||
        strncmp(work->event->meta.actor, "operator/", 9) == 0)
        return application_refuse(APPLICATION_REASON_NOTHING_HELD);
    application_leave_to_coordinator(work);
    application_conclude(work);
    return wf_applied();
}

/* Undoes the reviewers' decision.  The reviews are theirs, so all of them stay, as advice for the coordinator. */
static void stop_reviewers(struct application_work *work)
{
    application_count_held_review(work->after);
    application_leave_to_coordinator(work);
    work->after->undone_round = work->after->round;
}

/* A reviewer undoes only their own review.  A coordinator, who names no reviewer, undoes whatever is held. */
struct wf_verdict application_rule_undo(struct application_work *work)
{
    struct application_state *after = work->after;
    const char *reviewer = work->event->is.act.decision.reviewer;
    if (!after->pending.kind || (reviewer[0] && strcmp(after->pending.reviewer, reviewer) != 0))
        return application_refuse(APPLICATION_REASON_NOTHING_HELD);
    if (work->event->is.act.seen != 0 && work->event->is.act.seen != after->pending.until)
        return application_refuse(
            APPLICATION_REASON_MOVED_ON); /* the Undo was for an earlier decision */
    if (after->pending.kind == PENDING_RESUMPTION)
        return stop_resumption(work);
    if (after->pending.kind == PENDING_REVIEW && !reviewer[0])
        stop_reviewers(work);
    forget_pending(after);
    if (after->state == APPLICATION_UNDER_REVIEW)
        application_resolve(work);      /* a portal may have reported decisions meanwhile */
    application_delay_resumption(work); /* or a sanction may have ended */
    return wf_applied();
}

/* ---- releasing ---- */

/* Takes a decision back, and leaves the next one to the coordinator.  The reviews stay, as advice: the reviewers
 * do not learn the reason, and would only decide the same again. */
void application_recall(struct application_work *work)
{
    struct application_state *after = work->after;
    if (application_passed_undecided(after))
        application_forget_reviews(after); /* none of them counted */
    else if (after->ruling.decision == DECIDES_NOTHING)
        after->undone_round = after->round;
    application_leave_to_coordinator(work);
    application_corrected_as(work, APPLICATION_EVENT_DECISION_WITHDRAWN);
    if (after->state == APPLICATION_DEFERRED)
        after->deferred_on = 0;
    if (after->state == APPLICATION_MORE_INFORMATION || after->state == APPLICATION_DEFERRED) {
        application_enter(
            work, APPLICATION_UNDER_REVIEW); /* emerging status from an earlier round stays */
        after->recheck = true;               /* the applicant could change the evidence */
    } else {
        application_undecide(work);
    }
    application_mail(work, APPLICATION_MAIL_CORRECTED, application_today(work));
}

void application_release(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_pending *pending = &work->before->pending;
    bool grant_stays = pending->kind == PENDING_RECALL &&
                       (work->event->grant_has_moved || application_is_superseded(work));
    forget_pending(after);
    if (!application_association(work) || grant_stays) {
        after->overtaken_at = work->now;
    } else if (pending->kind == PENDING_RECALL) {
        application_recall(work);
    } else if (pending->kind == PENDING_RESUMPTION) {
        application_resume(work);
    } else if (pending->kind == PENDING_RULING) {
        memcpy(&after->ruling, &pending->ruling, sizeof after->ruling);
        application_resolve(work);
    } else { /* PENDING_REVIEW */
        take_held_review(after, pending);
        application_resolve(work);
    }
}

/* Whether the held act can still be carried out in the state after this step. */
static bool still_fits(const struct application_work *work)
{
    const struct application_state *after = work->after;
    if (after->pending.kind == PENDING_RECALL)
        return after->state == work->before->state && may_recall(after) == APPLICATION_REASON_NONE;
    if (after->pending.kind == PENDING_RESUMPTION)
        return application_is_with_reviewers(after->state) ||
               application_lacks_only_grant(work->policy, after);
    return application_is_with_reviewers(after->state) &&
           (after->pending.kind == PENDING_RULING ||
            application_find_reviewer(after, after->pending.reviewer) >= 0);
}

void application_check_pending(struct application_work *work)
{
    struct application_state *after = work->after;
    if (!after->pending.kind || still_fits(work))
        return;
    forget_pending(after);
    after->overtaken_at = work->now;
    if (after->state == APPLICATION_UNDER_REVIEW)
        application_resolve(work);
}
