/* portal_silence.h - finds usually active portals that have gone silent, for endorsectl status and /ops.
 * An hourly round checks the accepted events of one portal at a time. */
#ifndef PORTAL_SILENCE_H
#define PORTAL_SILENCE_H

#include "portal_core.h"
#include "wf_worker.h"

enum { INTAKE_HABIT_PORTALS = 64, INTAKE_HABIT_WEEKS = 4 };

struct intake_habit {
    wf_time next; /* monotonic */
    char portals[INTAKE_HABIT_PORTALS][PORTAL_ID_MAX + 1];
    unsigned count, at;
    char silent[160]; /* of this round */
};

/* True after two silent weeks, if each of the four weeks before had events.  Pure. */
bool intake_habit_is_broken(bool lately, const bool weeks[static INTAKE_HABIT_WEEKS]);
/* Returns the monotonic time of the next check. */
wf_time intake_habit_turn(struct intake_habit *habit, struct wf_worker *worker, wf_time now);

#endif
