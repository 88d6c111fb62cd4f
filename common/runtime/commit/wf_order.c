/* A portal's events about one aggregate keep their order, though several are on their way and any may be answered
 * BUSY.  Each names the one before it, and goes ahead only right behind that one.  SPEC 4.9. */
#include "wf_commit_path.h"

#include <string.h>

static bool is_next(const struct wf_work *work)
{
    if (!work->after_key || !work->after_key[0])
        return true;
    if (work->has_place) /* It is decided again, and later ones have taken their places since. */
        return work->breaks == work->entity->breaks;
    return strcmp(work->after_key, work->entity->last_key) == 0;
}

bool wf_order_admits(struct wf_worker *worker, struct wf_work *work)
{
    if (work->source != WF_WORK_ACT || work->is_from_parked || !wf_actor_portal(work->actor))
        return true;
    if (work->has_waited || !is_next(work)) {
        /* It may be a repetition, whose answer must not overtake that of the original.  So it waits for one round, but
         * gets no second chance: a predecessor that came meanwhile stands behind it in the batch. */
        if (work->has_waited)
            wf_work_end(worker, work, WF_END_BUSY, WF_REASON_EARLY,
                        "an earlier event has not been taken");
        work->has_waited = true;
        /* Whatever names this one must not get in behind an earlier sending of it. */
        if (strcmp(work->key, work->entity->last_key) == 0)
            work->entity->last_key[0] = '\0';
        return false;
    }
    if (!work->has_place) {
        work->has_place = true;
        work->breaks = work->entity->breaks;
        (void)g_strlcpy(work->entity->last_key, work->key, sizeof work->entity->last_key);
    }
    return true;
}

void wf_order_note_end(const struct wf_work *work)
{
    if (!work->has_place || work->end != WF_END_BUSY)
        return;
    work->entity->breaks++;
    work->entity->last_key[0] = '\0';
}
