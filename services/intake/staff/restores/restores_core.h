/* restores_core.h - the restores of which a scope was told, and who has dealt with each; pure.
 *
 * It has one state, so it has no grid. */
#ifndef RESTORES_CORE_H
#define RESTORES_CORE_H

#include "wf_step.h"

enum { RESTORES_KEPT = 32 };

struct restores_notice {
    wf_time at, since; /* by the machine's clock */
    bool is_listed, replaces;
    uint32_t settled; /* the roles that have marked it done */
};
struct restores_state {
    int32_t count;
    struct restores_notice notices[RESTORES_KEPT]; /* newest first */
};
struct restores_event {
    struct wf_event_meta meta;
    enum {
        RESTORES_TICK,
        RESTORES_LISTED,
        RESTORES_NOTED,
        RESTORES_SETTLED,
        RESTORES_REOPENED
    } kind;
    struct restores_notice notice;
    const void *message; /* borrowed for the plan */
};

struct wf_verdict restores_step(const void *policy, const void *before, const void *event,
                                wf_time now, void *after, void *effects);
bool restores_is_valid(const void *state, const char **broken);

#endif
