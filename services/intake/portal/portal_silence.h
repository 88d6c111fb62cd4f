/* portal_silence.h - finds usually active portals that have gone silent, for endorsectl status and /ops.
 * An hourly round checks the accepted events of one portal at a time. */
#ifndef PORTAL_SILENCE_H
#define PORTAL_SILENCE_H

#include "portal_core.h"
#include "wf_worker.h"

enum { PORTAL_SILENCE_PORTALS = 64, PORTAL_SILENCE_WEEKS = 4 };

struct portal_silence {
    wf_time next; /* monotonic */
    char portals[PORTAL_SILENCE_PORTALS][PORTAL_ID_MAX + 1];
    unsigned count, at;
    char silent[160]; /* of this round */
};

/* True after two silent weeks, if each of the four weeks before had events.  Pure. */
bool portal_silence_is_unusual(bool lately, const bool weeks[static PORTAL_SILENCE_WEEKS]);
/* Returns the monotonic time of the next check. */
wf_time portal_silence_turn(struct portal_silence *silence, struct wf_worker *worker, wf_time now);

#endif
