/* wf_undo.h - the wait in which staff can undo an act.  Pure: included by the cores.  See proto/SPEC.md, "Undo waits".
 *
 * A core stores `now + WF_UNDO_WINDOW` as the wait's `due`, and asks wf_undo_is_over instead of comparing it with the
 * time.  The wait lasts longer if staff could not undo for a while.  The runtime finds that out for each `due` that
 * wf_machine.waits names, and says it in the event. */
#ifndef WF_UNDO_H
#define WF_UNDO_H

#include "wf_time.h"

#define WF_UNDO_WINDOW (30 * WF_MINUTE)

enum wf_undo_kind {
    WF_UNDO_PLAIN,
    /* After a restore it lasts until a coordinator has seen the list of lost work, which may hold its Undo.  This is for
     * what the restore cannot drop and no one can take back, such as the letters about a sanction. */
    WF_UNDO_UNTIL_SEEN
};

/* The aggregate's waits that go on although their `due` has come: the earliest and the latest.  0: there are none. */
struct wf_undo {
    wf_time held_from, held_until;
};

static inline bool wf_undo_is_held(const struct wf_undo *undo, wf_time due)
{
    return due != 0 && undo->held_from <= due && due <= undo->held_until;
}

/* False for a `due` of 0, which means that nothing waits. */
static inline bool wf_undo_is_over(const struct wf_undo *undo, wf_time due, wf_time now)
{
    return due != 0 && due <= now && !wf_undo_is_held(undo, due);
}

#endif
