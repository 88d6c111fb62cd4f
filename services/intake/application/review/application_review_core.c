/* The rules for the review of a submitted application: assigning reviewers, taking the decisions that a portal
 * reports, and ending the round.  The decisions that count make a tally, and application_advice() says what the
 * tally amounts to under the edition's rules.  The result of the round is the coordinator's ruling if
 * there is one, or else that advice where reviewers decide.  application_resolve() acts on it: it approves, asks for
 * more information, defers, or notes that the reviewers differ. */
#include "application_rules.h"

#include "application_judge.h"

#include <string.h>

/* ---- reviewers ---- */

int32_t application_find_reviewer(const struct application_state *state, const char *person)
{
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (!state->reviewers[i].withdrawn && strcmp(state->reviewers[i].id, person) == 0)
            return i;
    }
    return -1;
}

static bool has_part_in_file(const struct application_state *state, const char *person)
{
    if (strcmp(person, state->registration.person) == 0 || strcmp(person, state->advisor) == 0 ||
        application_is_rater(state, person))
        return true;
    for (int32_t i = 0; i < state->entry_count; i++) {
        if (state->entries[i].provider[0] && !state->entries[i].withdrawn &&
            strcmp(state->entries[i].provider, person) == 0)
            return true;
    }
    return false;
}

/* A reviewer who is assigned again gets their old slot, so slots do not run out. */
static int32_t slot_for(struct application_state *state, const char *person)
{
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (strcmp(state->reviewers[i].id, person) == 0)
            return i;
    }
    return state->reviewer_count;
}

struct wf_verdict application_rule_reviewer_assigned(struct application_work *work)
{
    struct application_state *after = work->after;
    const char *person = work->event->is.person.id;
    if (application_find_reviewer(after, person) >= 0 || work->event->names_assigned)
        return application_refuse(APPLICATION_REASON_REVIEWER_TWICE);
    if (has_part_in_file(after, person) || work->event->names_involved)
        return application_refuse(APPLICATION_REASON_CONFLICT);
    int32_t index = slot_for(after, person);
    if (index == APPLICATION_REVIEWERS)
        return application_refuse(APPLICATION_REASON_REVIEWERS_FULL);
    if (index == after->reviewer_count)
        after->reviewer_count++;
    after->reviewers[index] = (struct application_reviewer){.decided_on = WF_NO_DATE};
    if (application_by_staff(work)) { /* their invitation counts as enrollment */
        after->reviewers[index].by_staff = true;
        after->reviewers[index].enrolled = REVIEWER_IS_ENROLLED;
        application_count_held_review(after);
    }
    memcpy(after->reviewers[index].id, person, sizeof after->reviewers[index].id);
    application_link(work, ROLE_REVIEWER, index, /*ended=*/false);
    if (after->state == APPLICATION_SUBMITTED && after->due == 0) {
        application_enter(work, APPLICATION_UNDER_REVIEW);
        application_send_outcome(work, INTAKE_OUTCOME_REVIEW_STARTED)->outcome.reviewer = index;
    }
    return wf_applied();
}

static bool is_awaited(const struct application_reviewer *reviewer)
{
    return reviewer->by_staff && !reviewer->withdrawn && reviewer->decision == DECIDES_NOTHING;
}

struct wf_verdict application_rule_reviewer_withdrawn(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t index = application_find_reviewer(after, work->event->is.person.id);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_NOT_ASSIGNED);
    bool was_unsettled =
        is_awaited(&after->reviewers[index]) ||
        (!application_is_exempt_from_later_checks(after) && after->split && !after->pending.kind);
    after->reviewers[index].withdrawn = true;
    application_link(work, ROLE_REVIEWER, index, /*ended=*/true);
    if (after->state != APPLICATION_UNDER_REVIEW)
        return wf_applied();
    /* If the remaining reviewers now agree only because this one was removed by staff or dropped, `is_stopped`
     * leaves the decision to the coordinator.  Removing a reviewer must not send out a decision. */
    int32_t round_result = application_round_result(work);
    if (was_unsettled && round_result != DECIDES_NOTHING && round_result != DECISIONS_DIFFER &&
        (application_by_staff(work) || work->event->kind == APPLICATION_EVENT_DROPPED))
        after->is_stopped = true;
    application_resolve(work);
    return wf_applied();
}

/* Removes an advisor who has lost that role, or a reviewer who has a part in the application. */
struct wf_verdict application_rule_dropped(struct application_work *work)
{
    struct application_state *after = work->after;
    const char *person = work->event->is.person.id;
    if (strcmp(person, after->advisor) == 0) {
        memset(after->advisor, 0, sizeof after->advisor);
        return wf_applied();
    }
    return application_is_with_reviewers(after->state) &&
                   application_find_reviewer(after, person) >= 0
               ? application_rule_reviewer_withdrawn(work)
               : wf_ignored();
}

/* ---- review windows ---- */

static int32_t first_reviewer(const struct application_state *state)
{
    for (int32_t i = 0; i < state->reviewer_count; i++) {
        if (!state->reviewers[i].withdrawn)
            return i;
    }
    return -1;
}

/* When the review window opens, the review starts if a reviewer is already assigned. */
struct wf_verdict application_rule_tick_window(struct application_work *work)
{
    struct application_state *after = work->after;
    if (after->due == 0 || work->now < after->due)
        return wf_ignored();
    int32_t reviewer = first_reviewer(after);
    after->due = 0;
    if (reviewer >= 0) {
        application_enter(work, APPLICATION_UNDER_REVIEW);
        application_send_outcome(work, INTAKE_OUTCOME_REVIEW_STARTED)->outcome.reviewer = reviewer;
    }
    return wf_applied();
}

struct wf_verdict application_rule_decision_early(struct application_work *work)
{
    int32_t index = application_find_reviewer(work->after, work->event->is.decision.reviewer);
    return application_refuse(index < 0 ? APPLICATION_REASON_NOT_ASSIGNED
                                        : APPLICATION_REASON_WINDOW_CLOSED);
}

/* ---- decisions ---- */

bool application_earlier_waits(const struct application_state *state, int32_t index)
{
    for (int32_t i = 0; i < index; i++) {
        if (!state->reviewers[i].withdrawn && state->reviewers[i].decision == DECIDES_NOTHING)
            return true;
    }
    return false;
}

struct wf_verdict application_rule_decision(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_decision *decision = &work->event->is.decision;
    int32_t index = application_find_reviewer(after, decision->reviewer);
    wf_date on = decision->on == WF_NO_DATE ? application_day_after(work, after->submitted_on)
                                            : decision->on;
    const struct wf_edition *edition = application_edition(work, on);
    if (index < 0)
        return application_refuse(APPLICATION_REASON_NOT_ASSIGNED);
    if (application_is_ahead(work, on))
        return application_refuse(APPLICATION_REASON_DATE_AHEAD);
    if (on < after->submitted_on)
        return application_refuse(APPLICATION_REASON_DECIDED_EARLY);
    if (!edition)
        return application_refuse(APPLICATION_REASON_ASSOCIATION_UNKNOWN);
    if (edition->review_mode != WF_REVIEW_PARALLEL && application_earlier_waits(after, index))
        return application_refuse(APPLICATION_REASON_EARLIER_FIRST);
    struct application_reviewer *reviewer = &after->reviewers[index];
    if (reviewer->decision == decision->decision && reviewer->decided_on == on &&
        memcmp(reviewer->reasons, decision->reasons, sizeof decision->reasons) == 0)
        return application_unchanged(work, APPLICATION_REASON_KNOWN);
    reviewer->decision = decision->decision;
    reviewer->decided_on = on;
    memcpy(reviewer->reasons, decision->reasons, sizeof decision->reasons);
    memset(reviewer->words, 0, sizeof reviewer->words);
    application_resolve(work);
    return wf_applied();
}

bool application_decision_counts(const struct application_reviewer *reviewer)
{
    return !reviewer->withdrawn && reviewer->enrolled == REVIEWER_IS_ENROLLED &&
           reviewer->decision != DECIDES_NOTHING && reviewer->decision <= DECIDES_DEFER;
}

struct application_tally application_count_decisions(const struct application_state *state)
{
    struct application_tally tally = {.last = WF_NO_DATE};
    bool is_open = application_is_with_reviewers(state->state);
    FOR_EACH (reviewer, reviewers, state) {
        tally.asked += is_open && reviewer->by_staff && !reviewer->withdrawn;
        tally.awaited += is_open && is_awaited(reviewer);
        if (!application_decision_counts(reviewer))
            continue;
        tally.decided++;
        tally.of[reviewer->decision]++;
        if (reviewer->decided_on > tally.last)
            tally.last = reviewer->decided_on;
    }
    if (state->ruling.decision != DECIDES_NOTHING)
        tally.last = state->ruling.on;
    return tally;
}

/* An outvoted reviewer's words are left out, since they were written for another decision. */
int32_t application_words_sent(const struct application_state *state,
                               const char *words[static APPLICATION_VOICES])
{
    int32_t count = 0;
    int32_t decision =
        state->state == APPLICATION_DEFERRED ? DECIDES_DEFER : DECIDES_MORE_INFORMATION;
    if (state->ruling.decision != DECIDES_NOTHING) {
        words[0] = state->ruling.words;
        return words[0][0] != '\0';
    }
    for (int32_t i = 0; i < state->reviewer_count && count < APPLICATION_VOICES; i++) {
        const struct application_reviewer *reviewer = &state->reviewers[i];
        if (application_decision_counts(reviewer) && reviewer->decision == decision &&
            reviewer->words[0])
            words[count++] = reviewer->words;
    }
    return count;
}

static void ask_for_more(struct application_work *work, wf_date on)
{
    application_enter(work, APPLICATION_MORE_INFORMATION);
    application_send_outcome(work, INTAKE_OUTCOME_MORE_ASKED);
    application_mail(work, APPLICATION_MAIL_MORE_INFORMATION, on);
}

bool application_has_exam(const struct wf_association *association,
                          const struct application_state *state, const struct wf_edition *edition)
{
    const struct wf_edition *first =
        application_first_edition(association, state->spared_rules_after);
    int32_t category = state->registration.category;
    if (category <= 0 || category >= WF_CATEGORIES || !edition->categories[category].exam)
        return false;
    return !edition->categories[category].exam_new_only ||
           (first && first->categories[category].exam_new_only);
}

/* A transfer needs no exam.  A reinstatement needs one only if the policy says so. */
bool application_needs_exam(const struct wf_association *association,
                            const struct application_state *state, const struct wf_edition *edition)
{
    const struct application_registration *registration = &state->registration;
    return application_has_exam(association, state, edition) && state->exam.step != EXAM_OVER &&
           !registration->transfer_from[0] && (!registration->returning || edition->reinstate_exam);
}

void application_approve(struct application_work *work, wf_date on)
{
    struct application_state *after = work->after;
    const struct wf_association *association = application_association(work);
    if (application_is_barred(work))
        return; /* application_resume calls this again */
    if (on < after->sanction.ended_on)
        on = after->sanction.ended_on;
    if (!application_is_still_enough(work, on)) {
        ask_for_more(work, on);
        return;
    }
    const struct wf_edition *edition =
        application_edition(work, application_day_that_judges(after, association->exam_judged_by,
                                                              after->submitted_on, on));
    if (!after->registration.transfer_from[0])
        memcpy(after->edition, edition->name, sizeof after->edition);
    after->decided_on = on;
    if (application_needs_exam(association, after, edition)) {
        application_close_ratings(work, CANCEL_CLOSED);
        application_enter(work, APPLICATION_EXAM_ELIGIBLE);
        if (edition->exam_eligibility_days > 0) {
            after->eligible_until = on + edition->exam_eligibility_days;
            after->due = application_end_of(work, after->eligible_until);
        }
        application_send_outcome(work, INTAKE_OUTCOME_EXAM_ELIGIBLE);
        application_mail(work, APPLICATION_MAIL_EXAM_ELIGIBLE, after->eligible_until);
        return;
    }
    application_endorse(work, on);
}

const struct wf_edition *application_review_edition(const struct wf_association *association,
                                                    const struct application_tally *tally,
                                                    wf_date submitted)
{
    return association
               ? wf_policy_edition(association, tally->last != WF_NO_DATE ? tally->last : submitted)
               : NULL;
}

int32_t application_advice(const struct wf_edition *edition, const struct application_tally *tally)
{
    int32_t needed = edition->reviewers > 0 ? edition->reviewers : 1;
    for (int32_t decision = DECIDES_APPROVE; decision <= DECIDES_DEFER; decision++) {
        bool must_be_unanimous =
            tally->asked > 0 || (edition->consensus && decision == DECIDES_APPROVE);
        if (tally->of[decision] >= needed &&
            (!must_be_unanimous || tally->of[decision] == tally->decided))
            return decision;
    }
    return tally->decided >= needed ? DECISIONS_DIFFER : DECIDES_NOTHING;
}

/* Reviewers cannot open the applicant's other applications, so the coordinator decides a transfer
 * or a return if one of those has a rating against the applicant. */
bool application_needs_coordinator(const struct application_state *state)
{
    return state->is_stopped ||
           (state->opposed.count > 0 &&
            (state->registration.transfer_from[0] || requirements_is_return(state)));
}

static int32_t round_result_of(const struct wf_association *association,
                               const struct application_state *state)
{
    struct application_tally tally = application_count_decisions(state);
    if (state->ruling.decision != DECIDES_NOTHING || tally.decided == 0 || tally.awaited > 0 ||
        !association)
        return state->ruling.decision;
    const struct wf_edition *edition = wf_policy_edition(association, tally.last);
    int32_t advice = application_advice(edition, &tally);
    bool reviewers_decide =
        edition->decided_by == WF_DECIDED_BY_REVIEWERS && !application_needs_coordinator(state);
    return reviewers_decide || advice == DECISIONS_DIFFER ? advice : DECIDES_NOTHING;
}

int32_t application_round_result(const struct application_work *work)
{
    return round_result_of(application_association(work), work->after);
}

bool application_lacks_only_grant(const struct intake_policy *policy,
                                  const struct application_state *state)
{
    if (!application_is_with_reviewers(state->state))
        return state->state == APPLICATION_EXAM_ELIGIBLE && state->exam.step == EXAM_OVER;
    enum application_route route = application_route(policy, state, state->submitted_on);
    return route == ROUTE_EXAM || route == ROUTE_REGISTRY ||
           round_result_of(wf_policy_association(policy->book, state->registration.association),
                           state) == DECIDES_APPROVE;
}

void application_resolve(struct application_work *work)
{
    struct application_state *after = work->after;
    wf_date last = application_count_decisions(after).last;
    if (after->pending.kind)
        return; /* this runs again when the held act ends */
    switch (application_round_result(work)) {
    case DECIDES_APPROVE:
        application_approve(work, last);
        break;
    case DECIDES_MORE_INFORMATION:
        ask_for_more(work, last);
        break;
    case DECIDES_DEFER:
        after->deferred_on = last;
        application_enter(work, APPLICATION_DEFERRED);
        application_send_outcome(work, INTAKE_OUTCOME_DEFERRED);
        application_mail(work, APPLICATION_MAIL_DEFERRED, last);
        break;
    case DECISIONS_DIFFER:
        if (!after->split)
            application_send_outcome(work, INTAKE_OUTCOME_REVIEW_SPLIT);
        after->split = true;
        break;
    default:
        break;
    }
}
