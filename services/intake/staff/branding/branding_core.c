/* An association's face. */
#include "branding_core.h"

#include "wf_grid.h"
#include "wf_staff.h"

#include <string.h>

struct work {
    const struct wf_face *before;
    const struct face_event *event;
    struct wf_face *after;
};

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

static bool is_same(const struct wf_face *one, const struct wf_face *other)
{
    bool same = strcmp(one->logo, other->logo) == 0;
#define FACE_FIELD(number, field, place) same &= strcmp(one->place, other->place) == 0;
#include "wf_branding_fields.def"
#undef FACE_FIELD
    return same;
}

static struct wf_verdict rule_set(const struct work *work)
{
    struct wf_face wanted = work->event->face;
    if (!wf_is_staff_of(work->event->meta.actor, work->event->meta.self.id))
        return wf_refused(FACE_REASON_NOT_YOURS);
    if (work->event->keeps_logo)
        memcpy(wanted.logo, work->before->logo, sizeof wanted.logo);
    wanted.inactive_list = work->before->inactive_list;
    if (is_same(&wanted, work->before))
        return wf_ignored();
    if (wanted.version != work->before->version)
        return wf_refused(FACE_REASON_CHANGED);
    *work->after = wanted;
    work->after->version++;
    return wf_applied();
}

/* It changes nothing that the face's form shows, so it leaves the version alone. */
static struct wf_verdict rule_list(const struct work *work)
{
    if (!wf_is_staff_of(work->event->meta.actor, work->event->meta.self.id))
        return wf_refused(FACE_REASON_NOT_YOURS);
    if (work->event->face.inactive_list == work->before->inactive_list)
        return wf_ignored();
    *work->after = *work->before;
    work->after->inactive_list = work->event->face.inactive_list;
    return wf_applied();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const cells[FACE_EVENT_COUNT][FACE_STATE_COUNT] = {
#define WF_CELLS(event, ...) WF_ROW(FACE_STATE_COUNT, rule_, __VA_ARGS__),
#include "branding_cells.def"
#undef WF_CELLS
};

struct wf_verdict face_step(const void *policy, const void *before, const void *event, wf_time now,
                            void *after, void *effects)
{
    const struct work work = {before, event, after};
    (void)policy;
    (void)now;
    (void)effects;
    return cells[work.event->kind][work.before->version ? FACE_OWN : FACE_STANDARD](&work);
}

bool face_holds(const void *state, const char **broken)
{
    const struct wf_face *face = state;
    *broken = "what was set has a version";
    return face->version || is_same(face, &(struct wf_face){0});
}
