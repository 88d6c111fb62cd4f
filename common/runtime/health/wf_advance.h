/* wf_advance.h - how a sandbox's clock is advanced: it stops at each deadline until all programs are idle, so
 * things happen in the same order as in real time. */
#ifndef WF_ADVANCE_H
#define WF_ADVANCE_H

#include "wf_time.h"

#include <jansson.h>
#include <stdbool.h>

/* What the programs' heartbeat rows say together. */
struct wf_quiet {
    bool is_quiet;
    wf_time next_due; /* earliest of all programs; WF_NEVER: none */
    wf_time offset;   /* the smallest in use, so it shows when all have the new one */
};
#define WF_QUIET_START ((struct wf_quiet){true, WF_NEVER, WF_NEVER})

/* All programs must be idle in two polls in a row, because one poll can miss a message in
 * transit. */
enum { WF_QUIET_ROUNDS = 2 };

void wf_quiet_add(struct wf_quiet *quiet, const json_t *row);
/* True if all programs use `offset` and are idle. */
bool wf_is_all_quiet(const struct wf_quiet *quiet, wf_time offset, wf_time wall);
/* How long to pause before the next poll, when `waited` has passed since the clock was set. */
wf_time wf_quiet_pause(wf_time waited);
/* The distance from `now` to the next stop on the way to `target`. */
wf_time wf_advance_step(const struct wf_quiet *quiet, wf_time now, wf_time target);
/* Parses "30d", "12h", or "45m"; 0 for anything else. */
wf_time wf_advance_duration(const char *text);

#endif
