/* Adds judgements to the journal line of an application's event.  A judgement records what was decided, by which
 * rules of which edition, and what met them.  The plan calls application_record(), which goes through the step's
 * effects and writes one for each accepted or incomplete submission, result of a review, and correction.  A `mind`
 * is a decision, one of DECIDES_..., on which the reviewers agree.
 *
 * The words for `decision` ("submission", "review", "correction") and for `result` are stored, and
 * `endorsectl decision explain` compares them when it judges again.  Never change one. */
#include "application_plan.h"

#include "application_judge.h"
#include "application_outcomes.h"
#include "requirements_words.h"
#include "wf_category_names.h"
#include "wf_staff.h"

#include <stdio.h>

static void record(struct wf_plan *plan, Endorse__V1__Judgement *judgement)
{
    wf_plan_judgement(plan, &judgement->base);
    wf_judgement_free(judgement);
}

/* Names the reviewers whose decision counts and is `mind`; DECIDES_NOTHING takes any decision. */
static void add_reviewers(Endorse__V1__Judgement *judgement, const char *key, int32_t needed,
                          int32_t have, const struct application_state *state, int32_t mind)
{
    Endorse__V1__JudgedRule *rule =
        wf_judgement_rule(judgement, key, key, "reviewers", needed, have, have >= needed);
    FOR_EACH (reviewer, reviewers, state) {
        if (application_decision_counts(reviewer) &&
            (mind == DECIDES_NOTHING || reviewer->decision == mind))
            wf_judgement_by(rule, reviewer->id);
    }
}

static void add_exam(Endorse__V1__Judgement *judgement, const struct wf_association *association,
                     const struct application_state *state)
{
    int32_t category = state->registration.category;
    char key[32];
    if (category < 0 || category >= WF_CATEGORIES)
        return;
    bool has_exam = application_has_exam(association, state,
                                         wf_policy_edition_named(association, state->edition));
    (void)snprintf(key, sizeof key, "%s.exam", wf_category_code(category));
    (void)wf_judgement_rule(judgement, "exam", key, "yes", has_exam, 0, !has_exam);
}

/* The edition of the latest decision sets the number of reviewers.  The application's own edition says whether an
 * exam follows. */
static void record_review(struct wf_plan *plan, const struct wf_association *association,
                          const struct application_state *after, int32_t mind, const char *result)
{
    const struct application_registration *registration = &after->registration;
    struct application_tally tally = application_count_decisions(after);
    const struct wf_edition *edition = wf_policy_edition(association, tally.last);
    int32_t agreeing = tally.of[mind == DECIDES_NOTHING ? DECIDES_APPROVE : mind];
    json_t *codes = application_decision_reasons(after);
    Endorse__V1__Judgement *judgement =
        wf_judgement_new((struct wf_judgement_head){.decision = "review",
                                                    .result = result,
                                                    .association = registration->association,
                                                    .edition = edition->name,
                                                    .category = registration->category,
                                                    .age_line = registration->age_line,
                                                    .on = tally.last,
                                                    .at = wf_plan_now(plan)});
    if (after->ruling.decision != DECIDES_NOTHING) {
        wf_judgement_by(
            wf_judgement_rule(judgement, "coordinator", "decided_by", "yes", 1, 1, true),
            wf_staff_account(after->ruling.actor));
    } else {
        add_reviewers(judgement, "reviewers", edition->reviewers, agreeing, after, mind);
        if (edition->consensus)
            add_reviewers(judgement, "consensus", tally.decided, agreeing, after, DECIDES_NOTHING);
    }
    if (mind == DECIDES_APPROVE)
        add_exam(judgement, association, after);
    for (size_t i = 0; i < json_array_size(codes); i++)
        wf_judgement_reason(judgement, json_string_value(json_array_get(codes, i)));
    json_decref(codes);
    record(plan, judgement);
}

static void record_submission(struct wf_plan *plan, const struct intake_policy *policy,
                              const struct application_state *after, wf_date on, const char *result)
{
    struct requirement_list list;
    if (!application_judge_on(policy, after, on, wf_plan_now(plan), &list))
        return;
    record(plan, requirements_judgement(after, &list, "submission", result));
    wf_plan_edition(plan, list.edition);
}

/* Handles a request for more information that followed an approval, where the rules of the decision's day apply and
 * were not met.  It records those rules as a refused submission, since they decided.  False if that is not the case. */
static bool record_unmet_after_approval(struct wf_plan *plan, const struct intake_policy *policy,
                                        const struct wf_association *association,
                                        const struct application_state *after)
{
    struct requirement_list list;
    struct application_tally tally = application_count_decisions(after);
    int32_t needed = wf_policy_edition(association, tally.last)->reviewers;
    bool is_approved = after->ruling.decision != DECIDES_NOTHING
                           ? after->ruling.decision == DECIDES_APPROVE
                           : tally.of[DECIDES_APPROVE] >= needed;
    if (association->judged_by != WF_JUDGED_BY_DECISION || !is_approved ||
        !application_judge_on(policy, after, tally.last, wf_plan_now(plan), &list))
        return false;
    record(plan, requirements_judgement(after, &list, "submission", "refused"));
    return true;
}

/* After a correction, exception, or extension: the requirements as of today. */
static void record_correction(struct wf_plan *plan, const struct intake_policy *policy,
                              const struct application_state *after)
{
    struct requirement_list list;
    wf_time now = wf_plan_now(plan);
    if (application_judge_on(policy, after, application_day(policy, after, now), now, &list))
        record(plan, requirements_judgement(after, &list, "correction",
                                            requirements_met(&list) ? "complete" : "short"));
}

static void record_outcome(struct wf_plan *plan, const struct intake_policy *policy,
                           const struct application_state *after, enum intake_outcome outcome)
{
    static const struct {
        enum intake_outcome outcome;
        int32_t mind;
        const char *result;
    } reviews[] = {{INTAKE_OUTCOME_ENDORSED, DECIDES_APPROVE, "endorsed"},
                   {INTAKE_OUTCOME_EMERGING, DECIDES_APPROVE, "emerging"},
                   {INTAKE_OUTCOME_EXAM_ELIGIBLE, DECIDES_APPROVE, "exam-eligible"},
                   {INTAKE_OUTCOME_MORE_ASKED, DECIDES_MORE_INFORMATION, "more-information"},
                   {INTAKE_OUTCOME_DEFERRED, DECIDES_DEFER, "deferred"},
                   {INTAKE_OUTCOME_REVIEW_SPLIT, DECIDES_NOTHING, "split"}};
    const struct wf_association *association =
        wf_policy_association(policy->book, after->registration.association);
    if (outcome == INTAKE_OUTCOME_CORRECTED)
        record_correction(plan, policy, after);
    if (outcome == INTAKE_OUTCOME_SUBMISSION_ACCEPTED)
        record_submission(plan, policy, after, after->submitted_on, "accepted");
    if (after->registration.transfer_from[0])
        return; /* judged by its submission alone */
    if (outcome == INTAKE_OUTCOME_MORE_ASKED && association &&
        record_unmet_after_approval(plan, policy, association, after))
        return;
    for (size_t i = 0; association && i < sizeof reviews / sizeof reviews[0]; i++) {
        if (reviews[i].outcome == outcome)
            record_review(plan, association, after, reviews[i].mind, reviews[i].result);
    }
}

void application_record(struct wf_plan *plan, const struct intake_policy *policy,
                        const struct application_state *after,
                        const struct application_effects *effects)
{
    for (int32_t i = 0; i < effects->count; i++) {
        const struct application_effect *effect = &effects->list[i];
        /* An endorsement, full or emerging, is recorded from its APPLICATION_GRANT effect, and the outcome that
         * announces it a step later is skipped.  Everything else is recorded from its APPLICATION_SEND_OUTCOME
         * effect. */
        enum intake_outcome outcome = effect->kind == APPLICATION_GRANT
                                          ? effect->grant.outcome
                                          : application_outcome_of(effect);
        bool grants = outcome == INTAKE_OUTCOME_ENDORSED || outcome == INTAKE_OUTCOME_EMERGING;
        if (effect->kind != (grants ? APPLICATION_GRANT : APPLICATION_SEND_OUTCOME))
            continue;
        if (!grants && effect->outcome.reason == APPLICATION_REASON_INCOMPLETE)
            record_submission(plan, policy, after, effect->outcome.day, "refused");
        else
            record_outcome(plan, policy, after, outcome);
    }
}
