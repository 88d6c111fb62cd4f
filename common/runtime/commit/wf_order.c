/* Keeps a portal's events about one aggregate in order, although several are in flight and any may
 * be answered BUSY. Each event names its predecessor (after_key), and is admitted only directly
 * after it. See proto/SPEC.md, "The order of a batch". */
#include "wf_commit_path.h"

#include <string.h>

static bool is_next(const struct wf_work *work)
{
    if (!work->after_key || !work->after_key[0])
        return true;
    /* An event that is decided a second time was admitted already, and last_key has moved on. It
     * stays admitted unless an admitted event has been answered BUSY since. */
    if (work->has_slot)
        return work->breaks == work->entity->breaks;
    return strcmp(work->after_key, work->entity->last_key) == 0;
}

bool wf_order_admits(struct wf_worker *worker, struct wf_work *work)
{
    if (work->source != WF_WORK_ACT || work->is_from_parked || !wf_actor_portal(work->actor))
        return true;
    if (work->has_waited || !is_next(work)) {
        /* An event that is out of order may be a resend, whose BUSY must not overtake the answer to
         * the original. So it waits for one round. It is then refused even if its predecessor has
         * arrived, since that stands later in the batch. */
        if (work->has_waited)
            wf_work_end(worker, work, WF_END_BUSY, WF_REASON_EARLY,
                        "an earlier event has not been taken");
        work->has_waited = true;
        /* If an earlier send of this event was the last one admitted, forget that, so that its
         * successor is not admitted ahead of this send. */
        if (strcmp(work->key, work->entity->last_key) == 0)
            work->entity->last_key[0] = '\0';
        return false;
    }
    if (!work->has_slot) {
        work->has_slot = true;
        work->breaks = work->entity->breaks;
        (void)g_strlcpy(work->entity->last_key, work->key, sizeof work->entity->last_key);
    }
    return true;
}

void wf_order_note_end(const struct wf_work *work)
{
    if (!work->has_slot || work->end != WF_END_BUSY)
        return;
    work->entity->breaks++;
    work->entity->last_key[0] = '\0';
}
