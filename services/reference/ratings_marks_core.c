/* Two pure rules about a rater's answer. The first marks the answers that reviewers should read first: those that do
 * not recommend the applicant, and those whose mean in a section is far below that of the other ratings. Means are in
 * hundredths of a point, and 0 stands for no score. The second says what the applicant may learn of an answer: nothing
 * if they waived that right, and otherwise the lesser of what the rater was promised and what today's policy allows. */
#include "ratings_core.h"

#include <string.h>

/* ---- what stands out ---- */

static void take_means(const struct wf_form *form, const struct wf_form_answers *answers,
                       int32_t means[static WF_FORM_SECTIONS_MAX])
{
    for (int section = 0; section < WF_FORM_SECTIONS_MAX; section++) {
        int32_t sum = 0, scored = 0;
        for (int32_t i = 0; i < answers->count; i++) {
            const struct wf_form_item *item = wf_form_item_find(form, answers->rows[i].item);
            if (!item || item->section != section || answers->rows[i].score == WF_FORM_NOT_ENOUGH)
                continue;
            sum += answers->rows[i].score;
            scored++;
        }
        means[section] = scored ? sum * 100 / scored : 0;
    }
}

/* Means are compared only within one form, or its versions in files that kept the section and the scale's range. */
static bool is_comparable(const struct wf_form *form, const struct wf_form *other, int section)
{
    return form && other && strcmp(form->name, other->name) == 0 &&
           strcmp(form->sections[section].id, other->sections[section].id) == 0 &&
           form->scale[0].value == other->scale[0].value &&
           form->scale[form->scale_count - 1].value == other->scale[other->scale_count - 1].value;
}

static const struct wf_form *form_of(const struct ratings_policy *policy,
                                     const struct ratings_request *request)
{
    return wf_form_named(policy->forms, request->form, request->form_version);
}

/* Whether its mean is at least `points` below the mean of the other ratings that count. */
static bool is_far_below(const struct ratings_policy *policy, const struct ratings_state *state,
                         const struct ratings_request *request, int section, int32_t points)
{
    const struct wf_form *form = form_of(policy, request);
    int32_t sum = 0, others = 0;
    for (int32_t i = 0; i < state->request_count; i++) {
        const struct ratings_request *other = &state->requests[i];
        if (other == request || other->state != RATINGS_COMPLETED || !other->means[section] ||
            !is_comparable(form, form_of(policy, other), section))
            continue;
        sum += other->means[section];
        others++;
    }
    return points > 0 && others > 0 && request->means[section] > 0 &&
           sum - request->means[section] * others >= points * 100 * others;
}

static bool stands_out(const struct ratings_policy *policy, const struct ratings_state *state,
                       const struct ratings_request *request)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, state->association);
    if (request->recommendation == WF_FORM_DO_NOT_RECOMMEND || !association)
        return request->recommendation == WF_FORM_DO_NOT_RECOMMEND;
    wf_date sent = wf_policy_local_date(policy->book, association, request->link_at);
    int32_t points = wf_policy_edition(association, sent)->rating_low_points;
    for (int section = 0; section < WF_FORM_SECTIONS_MAX; section++) {
        if (is_far_below(policy, state, request, section, points))
            return true;
    }
    return false;
}

void ratings_mark(const struct ratings_policy *policy, struct ratings_state *state, int32_t index,
                  const struct wf_form_answers *answers, struct ratings_effects *effects)
{
    take_means(form_of(policy, &state->requests[index]), answers, state->requests[index].means);
    for (int32_t i = 0; i < state->request_count; i++) {
        struct ratings_request *request = &state->requests[i];
        bool marked = stands_out(policy, state, request);
        effects->report[i] |= marked != request->marked;
        request->marked = marked;
    }
}

/* ---- what the applicant may learn ---- */

static enum wf_form_promise promise_by_rule(const struct wf_edition *edition)
{
    if (edition->waiver_disclosure == WF_DISCLOSE_NOTHING)
        return WF_FORM_PROMISE_NOTHING;
    return edition->waiver_disclosure == WF_DISCLOSE_REASONS ? WF_FORM_PROMISE_REASONS
                                                             : WF_FORM_PROMISE_FORM;
}

/* The edition's promise holds only if the form has a text for it.  Otherwise the promise is REASONS. */
enum wf_form_promise ratings_promise_of(const struct wf_edition *edition,
                                        const struct wf_form *form)
{
    enum wf_form_promise rule = promise_by_rule(edition);
    bool form_has_wording = form && (rule == WF_FORM_PROMISE_NOTHING ? form->privacy_nothing[0]
                                                                     : form->privacy_form[0]);
    return rule == WF_FORM_PROMISE_REASONS || form_has_wording ? rule : WF_FORM_PROMISE_REASONS;
}

enum wf_form_promise ratings_applicant_learns(const struct ratings_policy *policy,
                                              const struct ratings_state *state,
                                              const struct ratings_request *request, wf_time now)
{
    const struct wf_association *association =
        wf_policy_association(policy->book, state->association);
    enum wf_form_promise promise =
        request->promise == WF_FORM_PROMISE_UNSAID ? WF_FORM_PROMISE_REASONS : request->promise;
    if (request->waived || !association)
        return WF_FORM_PROMISE_NOTHING;
    enum wf_form_promise rule = promise_by_rule(
        wf_policy_edition(association, wf_policy_local_date(policy->book, association, now)));
    return rule < promise ? rule : promise;
}
