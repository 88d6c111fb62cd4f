/* The pure machine of an association's branding, which only its own staff may change.  The form sends the version that
 * it showed, and is refused if someone else has saved since.  Two switches are stored with the branding and set by
 * events of their own: the registry's list of inactive people, and Endorse's own pages for applicants. */
#include "branding_core.h"

#include "wf_grid.h"
#include "wf_staff.h"

#include <string.h>

struct work {
    const struct wf_branding *before;
    const struct branding_event *event;
    struct wf_branding *after;
};

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

static bool is_same(const struct wf_branding *one, const struct wf_branding *other)
{
    bool same = strcmp(one->logo, other->logo) == 0;
#define BRANDING_FIELD(number, field, place) same &= strcmp(one->place, other->place) == 0;
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
    return same;
}

static struct wf_verdict rule_set(const struct work *work)
{
    struct wf_branding wanted = work->event->branding;
    if (!wf_is_staff_of(work->event->meta.actor, work->event->meta.self.id))
        return wf_refused(BRANDING_REASON_NOT_YOURS);
    if (work->event->keeps_logo)
        memcpy(wanted.logo, work->before->logo, sizeof wanted.logo);
    wanted.inactive_list = work->before->inactive_list;
    wanted.has_own_pages = work->before->has_own_pages;
    if (is_same(&wanted, work->before))
        return wf_ignored();
    if (wanted.version != work->before->version)
        return wf_refused(BRANDING_REASON_CHANGED);
    *work->after = wanted;
    work->after->version++;
    return wf_applied();
}

/* Turns the inactive registry on or off.  The branding's form lacks this, so the version stays. */
static struct wf_verdict rule_list(const struct work *work)
{
    if (!wf_is_staff_of(work->event->meta.actor, work->event->meta.self.id))
        return wf_refused(BRANDING_REASON_NOT_YOURS);
    if (work->event->branding.inactive_list == work->before->inactive_list)
        return wf_ignored();
    *work->after = *work->before;
    work->after->inactive_list = work->event->branding.inactive_list;
    return wf_applied();
}

static struct wf_verdict rule_pages(const struct work *work)
{
    if (!wf_is_staff_of(work->event->meta.actor, work->event->meta.self.id))
        return wf_refused(BRANDING_REASON_NOT_YOURS);
    if (work->event->branding.has_own_pages == work->before->has_own_pages)
        return wf_ignored();
    *work->after = *work->before;
    work->after->has_own_pages = work->event->branding.has_own_pages;
    return wf_applied();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[BRANDING_EVENT_COUNT][BRANDING_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(BRANDING_STATE_COUNT, rule_, __VA_ARGS__),
#include "branding_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict branding_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects)
{
    const struct work work = {before, event, after};
    (void)policy;
    (void)now;
    (void)effects;
    return transitions[work.event->kind][work.before->version ? BRANDING_OWN : BRANDING_STANDARD](
        &work);
}

bool branding_is_valid(const void *state, const char **broken)
{
    const struct wf_branding *branding = state;
    *broken = "what was set has a version";
    return branding->version || is_same(branding, &(struct wf_branding){0});
}
