/* Lets an application wait for a material that its association has neither published nor chosen.  `awaited_materials`
 * has a bit for each such kind.  Nothing tells an application that one was published, so while a bit is set its timer
 * stays due, and the runtime repeats the ignored tick each minute. */
#include "application_materials.h"

#include "application_exam.h"
#include "application_judge.h"

#include <string.h>

static struct wf_material_need need_of(const struct intake_policy *policy,
                                       const struct application_state *state, wf_time now)
{
    const struct application_registration *known = &state->registration;
    return (struct wf_material_need){known->association, known->category, known->age_line,
                                     application_day(policy, state, now), now};
}

bool application_lacks_material(const struct intake_policy *policy,
                                const struct application_state *state, enum wf_material_kind kind,
                                wf_time now)
{
    struct wf_material_need need = need_of(policy, state, now);
    return wf_material_is_awaited(policy->materials, kind, &need);
}

static bool is_unasked(const struct application_rater *rater)
{
    return !rater->asked && application_rating_is_open(rater);
}

bool application_defers_rater(const struct application_work *work)
{
    const struct application_facts *facts = &work->event->is.facts;
    return work->event->kind == APPLICATION_EVENT_PERSON_FACTS && facts->role == ROLE_RATER &&
           ANY(rater, raters, work->after,
               is_unasked(rater) && strcmp(rater->id, facts->person) == 0) &&
           application_lacks_material(work->policy, work->after, WF_MATERIAL_RATING, work->now);
}

/* Essays answer one exam only, so they go on waiting for that sample if the association publishes another. */
static bool has_withheld_essays(const struct application_work *work)
{
    const struct application_state *state = work->after;
    const struct wf_materials *book = work->policy->materials;
    return application_is_being_scored(state) &&
           wf_material_is_withheld(book,
                                   wf_material_named(book, WF_MATERIAL_EXAM, state->exam.form, 0),
                                   state->registration.association, work->now);
}

static int32_t find_awaited(const struct application_work *work)
{
    const struct application_state *state = work->after;
    const struct wf_materials *book = work->policy->materials;
    if (!book || !book->withholds_samples || application_state_is_final(state->state))
        return 0;
    const struct wf_edition *edition = application_edition(work, application_today(work));
    if (!edition)
        return state->awaited_materials;
    bool is_draft = application_is_draft(state->state);
    const bool is_needed[WF_MATERIAL_KINDS] = {
        [WF_MATERIAL_ETHICS] =
            is_draft && edition->code_of_ethics && state->ethics_on == WF_NO_DATE,
        [WF_MATERIAL_AGREEMENT] =
            is_draft && edition->agreement && state->agreement_on == WF_NO_DATE,
        [WF_MATERIAL_COMPETENCIES] = !state->registration.competencies[0],
        [WF_MATERIAL_RATING] = ANY(rater, raters, state, is_unasked(rater)),
        [WF_MATERIAL_EXAM] = state->state == APPLICATION_EXAM_ELIGIBLE &&
                             state->exam.part_two != EXAM_PASSED &&
                             !application_is_being_scored(state)};
    int32_t awaited = has_withheld_essays(work) ? 1 << WF_MATERIAL_EXAM : 0;
    for (enum wf_material_kind kind = 0; kind < WF_MATERIAL_KINDS; kind++) {
        if (is_needed[kind] && application_lacks_material(work->policy, state, kind, work->now))
            awaited |= 1 << kind;
    }
    return awaited;
}

bool application_rater_awaits_form(const struct application_state *state,
                                   const struct application_rater *rater)
{
    return state->awaited_materials >> WF_MATERIAL_RATING & 1 && is_unasked(rater);
}

bool application_is_withheld(const struct intake_policy *policy,
                             const struct application_state *state, wf_time now,
                             const struct requirement_list *list, int32_t index)
{
    enum requirement_id id = list->results[index].id;
    enum wf_material_kind kind = id == REQUIREMENT_ETHICS      ? WF_MATERIAL_ETHICS
                                 : id == REQUIREMENT_AGREEMENT ? WF_MATERIAL_AGREEMENT
                                                               : WF_MATERIAL_RATING;
    return !list->results[index].met && state->awaited_materials >> kind & 1 &&
           (kind != WF_MATERIAL_RATING || application_is_coming(policy, state, now, list, index));
}

bool application_awaits_competencies(const struct intake_policy *policy,
                                     const struct application_state *state, wf_time now)
{
    return !state->portal[0] && application_is_draft(state->state) &&
           !state->registration.competencies[0] &&
           application_lacks_material(policy, state, WF_MATERIAL_COMPETENCIES, now) &&
           application_route(policy, state, application_day(policy, state, now)) == ROUTE_REVIEW;
}

static void take_competencies(struct application_work *work)
{
    struct application_registration *known = &work->after->registration;
    struct wf_material_need need = need_of(work->policy, work->after, work->now);
    const struct wf_material *list =
        wf_material_choose(work->policy->materials, WF_MATERIAL_COMPETENCIES, &need);
    if (list && !known->competencies[0])
        memcpy(known->competencies, list->name, sizeof list->name);
}

/* Takes the steps that waited for the kinds in `ended`, unless they were done elsewhere meanwhile. */
static void resume(struct application_work *work, int32_t ended)
{
    const struct application_state *state = work->after;
    if (application_state_is_final(state->state))
        return;
    if (ended >> WF_MATERIAL_ETHICS & 1 && state->ethics_on == WF_NO_DATE &&
        application_is_draft(state->state) && !work->before->owes_welcome &&
        !application_lacks_material(work->policy, state, WF_MATERIAL_ETHICS, work->now))
        application_mail(work, APPLICATION_MAIL_ETHICS, WF_NO_DATE);
    if (ended >> WF_MATERIAL_COMPETENCIES & 1)
        take_competencies(work);
    /* The answer of a rater's record sends the request. */
    for (int32_t i = 0; ended >> WF_MATERIAL_RATING & 1 && i < state->rater_count; i++) {
        if (is_unasked(&state->raters[i]))
            application_link(work, ROLE_RATER, i, /*ended=*/false);
    }
}

bool application_is_on_hold(const struct application_state *state, wf_time ends)
{
    return state->materials_held_at != 0 || application_waits_for_letter(state, ends);
}

static int32_t days_since(const struct application_work *work, wf_time since)
{
    return application_today(work) - application_day(work->policy, work->after, since);
}

/* Gives back the days of the hold, and tells the applicant that it is their turn. */
static void end_hold(struct application_work *work)
{
    struct application_state *after = work->after;
    wf_time since = after->materials_held_at;
    wf_date was = application_last_day(work->policy, after);
    after->materials_held_at = 0;
    if (after->emerging && after->emerging_ends != 0 && days_since(work, since) > 0)
        application_give_days(work, after->emerging_ends, days_since(work, since));
    if (after->state != work->before->state)
        return;
    if (after->due != 0 && after->due != WF_NEVER)
        application_give_days(work, after->due,
                              days_since(work, since > after->since ? since : after->since));
    wf_date last = application_last_day(work->policy, after);
    bool works_here =
        application_is_draft(after->state) && (!after->portal[0] || after->by_applicant);
    if ((works_here || last != was) && !work->before->owes_welcome)
        application_queue_mail(work, (struct application_mail_effect){APPLICATION_MAIL_REMINDER,
                                                                      last, .ends_hold = true});
}

bool application_follow_materials(struct application_work *work)
{
    struct application_state *after = work->after;
    int32_t was = after->awaited_materials, awaited = find_awaited(work);
    if (was == 0 && awaited == 0)
        return false;
    after->awaited_materials = awaited;
    resume(work, was & ~awaited);
    /* A portal may do without our list of competencies, so that alone holds none of its deadlines. */
    bool holds =
        (application_is_draft(after->state) || after->state == APPLICATION_EXAM_ELIGIBLE) &&
        (awaited & ~(1 << WF_MATERIAL_COMPETENCIES) ||
         application_awaits_competencies(work->policy, after, work->now));
    if (holds && after->materials_held_at == 0)
        after->materials_held_at = work->now;
    else if (!holds && after->materials_held_at != 0)
        end_hold(work);
    return awaited != was;
}
