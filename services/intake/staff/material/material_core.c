/* The pure machine of one version of a material: a code of ethics, an agreement, a list of competencies, a rating form,
 * or an exam.  A version goes from draft to published (`since`) to retired (`until`), and its text is final once
 * published.  Both times lie WF_MATERIAL_DELAY after the act.  The version belongs to the scope of whoever first saved
 * it. */
#include "material_core.h"

#include "wf_grid.h"

#include <string.h>

struct work {
    const struct material_event *event;
    struct material_state *after;
    wf_time now;
};

enum material_state_id material_state_of(const struct material_state *state)
{
    if (state->until)
        return MATERIAL_RETIRED;
    if (state->since)
        return MATERIAL_PUBLISHED;
    return state->version ? MATERIAL_DRAFT : MATERIAL_NONE;
}

const char *material_association(const char *scope)
{
    return strcmp(scope, STAFF_OPS) == 0 || strcmp(scope, STAFF_NETWORK) == 0 ? "" : scope;
}

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_unknown(const struct work *work)
{
    (void)work;
    return wf_refused(MATERIAL_REASON_UNKNOWN);
}

static struct wf_verdict rule_final(const struct work *work)
{
    (void)work;
    return wf_refused(MATERIAL_REASON_FINAL);
}

static struct wf_verdict rule_retired(const struct work *work)
{
    (void)work;
    return wf_refused(MATERIAL_REASON_RETIRED);
}

/* No one publishes, discards, or overwrites words that they have not seen. */
static struct wf_verdict apply_if_seen(const struct work *work)
{
    if (work->event->version != work->after->version)
        return wf_refused(MATERIAL_REASON_CHANGED);
    work->after->version++;
    return wf_applied();
}

static struct wf_verdict rule_save(const struct work *work)
{
    struct material_state *after = work->after;
    (void)wf_staff_association(work->event->meta.actor, after->scope);
    memcpy(after->saved_by, work->event->meta.actor, sizeof after->saved_by);
    after->saved_at = work->now;
    after->content = work->event->content;
    return apply_if_seen(work);
}

static struct wf_verdict rule_publish(const struct work *work)
{
    if (work->after->content.lengths[MATERIAL_TEXT] == 0)
        return wf_refused(MATERIAL_REASON_UNFINISHED);
    work->after->since = work->now + WF_MATERIAL_DELAY;
    return apply_if_seen(work);
}

/* An operator's copy of a sample belongs to the association, so its staff can retire it. */
static struct wf_verdict rule_adopt(const struct work *work)
{
    struct material_state *after = work->after;
    memcpy(after->scope, work->event->association, sizeof after->scope);
    memcpy(after->saved_by, work->event->meta.actor, sizeof after->saved_by);
    after->saved_at = work->now;
    after->content = work->event->content;
    return rule_publish(work);
}

static struct wf_verdict rule_retire(const struct work *work)
{
    work->after->until = work->now + WF_MATERIAL_DELAY;
    return apply_if_seen(work);
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[MATERIAL_EVENT_COUNT][MATERIAL_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(MATERIAL_STATE_COUNT, rule_, __VA_ARGS__),
#include "material_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict material_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects)
{
    const struct material_state *state = before;
    struct work work = {event, after, now};
    const char *actor = work.event->meta.actor;
    (void)policy, (void)effects;
    bool may_act = state->version ? wf_is_staff_of(actor, state->scope) : wf_is_staff(actor);
    if (!may_act && work.event->kind != MATERIAL_EVENT_TICK &&
        work.event->kind != MATERIAL_EVENT_ADOPT)
        return wf_refused(MATERIAL_REASON_NOT_YOURS);
    *work.after = *state;
    return transitions[work.event->kind][material_state_of(state)](&work);
}

bool material_is_valid(const void *state, const char **broken)
{
    const struct material_state *material = state;
    *broken = "a published version has a text";
    return !material->since || material->content.lengths[MATERIAL_TEXT] > 0;
}
