/* A portal can report steps of the review, such as a decision, while the submission still waits for a missing fact.
 * These rules keep such events in state->early instead of refusing them.  After each event,
 * application_settle_early() applies them in order if the submission no longer waits, and refuses those that have
 * waited for `held_days`. */
#include "application_rules.h"

#include <string.h>

static void answer(struct application_work *work, const struct application_early *step,
                   enum intake_outcome outcome, enum application_reason_id reason)
{
    struct application_effect *effect = application_push(work, APPLICATION_SEND_OUTCOME);
    effect->outcome.id = outcome;
    effect->outcome.reason = reason;
    effect->outcome.about = step->kind;
    effect->outcome.until = step->until;
    memcpy(effect->event, step->event, sizeof effect->event);
}

static void forget(struct application_state *state, int32_t index)
{
    state->early_count--;
    memmove(&state->early[index], &state->early[index + 1],
            (size_t)(state->early_count - index) * sizeof state->early[0]);
    memset(&state->early[state->early_count], 0, sizeof state->early[0]);
}

/* Staff are answered at once on their page, so only a portal's events wait. */
struct wf_verdict application_rule_review_early(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_event *event = work->event;
    if (!after->form.event[0] || application_by_staff(work))
        return application_refuse(after->state == APPLICATION_REGISTERED
                                      ? APPLICATION_REASON_NOT_SUBMITTED
                                      : APPLICATION_REASON_NOT_UNDER_REVIEW);
    if (after->early_count == APPLICATION_EARLY_STEPS)
        return application_refuse(APPLICATION_REASON_SUBMISSION_WAITS);
    struct application_early *step = &after->early[after->early_count++];
    step->kind = event->kind;
    step->until = work->now + work->policy->held_days * WF_DAY;
    memcpy(step->event, event->meta.message_id, sizeof step->event);
    if (event->kind == APPLICATION_EVENT_DECISION)
        step->is = event->is.decision;
    else
        memcpy(step->is.reviewer, event->is.person.id, sizeof step->is.reviewer);
    answer(work, step, INTAKE_OUTCOME_EVENT_HELD, APPLICATION_REASON_NONE);
    return wf_applied();
}

bool application_withdraw_early_decision(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t count = after->early_count;
    for (int32_t i = count; i-- > 0;) {
        const struct application_early *step = &after->early[i];
        if (step->kind != APPLICATION_EVENT_DECISION ||
            strcmp(step->is.reviewer, work->event->is.correction.id) != 0)
            continue;
        answer(work, step, INTAKE_OUTCOME_EVENT_UNCHANGED, APPLICATION_REASON_TAKEN_BACK);
        forget(after, i);
    }
    if (after->early_count < count)
        application_corrected(work);
    return after->early_count < count;
}

struct wf_verdict application_rule_early_withdrawn(struct application_work *work)
{
    return application_withdraw_early_decision(work)
               ? wf_applied()
               : application_refuse(APPLICATION_REASON_NOT_SUBMITTED);
}

/* Applies the waiting events in order of arrival.  If the application has closed, each is
 * refused. */
static void apply_all(struct application_work *work)
{
    struct application_state *after = work->after;
    const struct application_event *cause = work->event;
    struct application_early steps[APPLICATION_EARLY_STEPS];
    int32_t count = after->early_count;
    memcpy(steps, after->early, sizeof steps);
    memset(after->early, 0, sizeof after->early);
    after->early_count = 0;
    for (int32_t i = 0; i < count; i++) {
        struct application_event event = {.meta = cause->meta, .kind = steps[i].kind};
        if (event.kind == APPLICATION_EVENT_DECISION)
            event.is.decision = steps[i].is;
        else
            memcpy(event.is.person.id, steps[i].is.reviewer, sizeof event.is.person.id);
        memcpy(event.meta.message_id, steps[i].event, sizeof event.meta.message_id);
        memcpy(event.meta.actor, after->portal, sizeof event.meta.actor);
        work->event = &event;
        struct wf_verdict verdict = application_apply(work);
        if (verdict.step == WF_REFUSED)
            answer(work, &steps[i], INTAKE_OUTCOME_EVENT_REFUSED,
                   (enum application_reason_id)verdict.reason);
    }
    work->event = cause;
}

struct wf_verdict application_settle_early(struct application_work *work, struct wf_verdict verdict)
{
    struct application_state *after = work->after;
    if (after->early_count == 0 || verdict.step == WF_REFUSED)
        return verdict;
    if (!after->form.event[0]) {
        apply_all(work);
        return wf_applied();
    }
    while (work->event->kind == APPLICATION_EVENT_TICK && after->early_count > 0 &&
           after->early[0].until <= work->now) {
        answer(work, &after->early[0], INTAKE_OUTCOME_EVENT_REFUSED,
               APPLICATION_REASON_SUBMISSION_WAITS);
        forget(after, 0);
        verdict = wf_applied();
    }
    return verdict;
}
