/* The pure machine of an association's own text for one letter, with its draft and its earlier versions. texts[0] is
 * the text in use, and an empty one means the standard letter.  An act names the version that it saw, and is refused if
 * that has changed. */
#include "wording_core.h"

#include "wf_grid.h"
#include "wf_staff.h"

#include <string.h>

struct work {
    const struct wording_event *event;
    wf_time now;
    struct wording_state *after;
};

bool wording_belongs_to(const char *id, const char *association)
{
    size_t length = strlen(association);
    return length && strncmp(id, association, length) == 0 && id[length] == '~';
}

static struct wf_verdict rule_nothing(const struct work *work)
{
    (void)work;
    return wf_ignored();
}

static struct wf_verdict rule_keep_draft(const struct work *work)
{
    if (strcmp(work->after->draft, work->event->text) == 0)
        return wf_ignored();
    memcpy(work->after->draft, work->event->text, sizeof work->after->draft);
    return wf_applied();
}

static struct wf_verdict rule_drop_draft(const struct work *work)
{
    if (!work->after->draft[0])
        return wf_ignored();
    memset(work->after->draft, 0, sizeof work->after->draft);
    return wf_applied();
}

static struct wf_verdict rule_use(const struct work *work)
{
    struct wording_state *after = work->after;
    struct wording_text *used = &after->texts[0];
    struct wf_verdict dropped = rule_drop_draft(work);
    if (strcmp(used->text, work->event->text) == 0)
        return dropped;
    memmove(used + 1, used, (WORDING_KEPT - 1) * sizeof *used);
    if (after->count < WORDING_KEPT)
        after->count++;
    used->version = after->version;
    used->at = work->now;
    memcpy(used->actor, work->event->meta.actor, sizeof used->actor);
    memcpy(used->text, work->event->text, sizeof used->text);
    return wf_applied();
}

typedef struct wf_verdict rule_f(const struct work *work);
static rule_f *const transitions[WORDING_EVENT_COUNT][BRANDING_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(BRANDING_STATE_COUNT, rule_, __VA_ARGS__),
#include "wording_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict wording_step(const void *policy, const void *before, const void *event,
                               wf_time now, void *after, void *effects)
{
    const struct wording_state *known = before;
    const struct work work = {event, now, after};
    const struct wf_event_meta *meta = &work.event->meta;
    char association[STAFF_SCOPE_MAX + 1];
    (void)policy;
    (void)effects;
    if (work.event->kind != WORDING_EVENT_TICK &&
        !wording_belongs_to(meta->self.id, wf_staff_association(meta->actor, association)))
        return wf_refused(BRANDING_REASON_NOT_YOURS);
    *work.after = *known;
    work.after->version++;
    struct wf_verdict verdict =
        transitions[work.event->kind][known->texts[0].text[0] ? BRANDING_OWN : BRANDING_STANDARD](
            &work);
    if (verdict.step == WF_APPLIED && work.event->version != known->version)
        verdict = wf_refused(BRANDING_REASON_CHANGED);
    if (verdict.step != WF_APPLIED)
        memset(after, 0, sizeof *work.after);
    return verdict;
}

bool wording_is_valid(const void *state, const char **broken)
{
    const struct wording_state *wording = state;
    *broken = "texts are bounded, and none is newer than the whole";
    return wording->count >= 0 && wording->count <= WORDING_KEPT &&
           wording->texts[0].version <= wording->version;
}
