/* The pure machine that remembers, for one scope, the latest restores from a backup of which its staff were told.  A
 * restore is known by its time, `at`, and `settled` has a bit for each role that has dealt with it.  Parts of its list
 * of lost work are accepted only until its notice has come. */
#include "restores_core.h"

#include "wf_staff.h"

static struct restores_notice *find(struct restores_state *state, wf_time at)
{
    for (int32_t i = 0; i < state->count; i++) {
        if (state->notices[i].at == at)
            return &state->notices[i];
    }
    return NULL;
}

static bool add(struct restores_state *state, const struct restores_notice *notice)
{
    memmove(state->notices + 1, state->notices, sizeof state->notices - sizeof *notice);
    state->notices[0] = *notice;
    state->count += state->count < RESTORES_KEPT;
    return true;
}

static bool settle(struct restores_notice *notice, const struct restores_event *event)
{
    uint32_t before = notice->settled, role = event->notice.settled;
    if (wf_is_staff_of(event->meta.actor, event->meta.self.id))
        notice->settled = event->kind == RESTORES_SETTLED ? before | role : before & ~role;
    return notice->settled != before;
}

static bool changes(struct restores_state *state, const struct restores_event *event)
{
    struct restores_notice *known = find(state, event->notice.at);
    switch (event->kind) {
    case RESTORES_LISTED:
        return !known;
    case RESTORES_NOTED:
        return !known && add(state, &event->notice);
    case RESTORES_SETTLED:
    case RESTORES_REOPENED:
        return known && settle(known, event);
    case RESTORES_TICK:
        break;
    }
    return false;
}

struct wf_verdict restores_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects)
{
    struct restores_state next = *(const struct restores_state *)before;
    (void)policy, (void)now, (void)effects;
    if (!changes(&next, event))
        return wf_ignored();
    *(struct restores_state *)after = next;
    return wf_applied();
}

bool restores_is_valid(const void *state, const char **broken)
{
    *broken = "the notices are bounded";
    return ((const struct restores_state *)state)->count <= RESTORES_KEPT;
}
