/* Releases before 0.9 did not store emerging status with the endorsement.  An application that still owes its standing
 * that mark sends it with its next step, but may have none for years.  So once after each start, this looks through the
 * applications and gives each of those a step.  It keeps nothing of them in memory. */
#include "application_codec.h"
#include "application_tier.h"
#include "wf_mirror.h"

/* A damaged application is left to whoever needs it, so that its dead letter names what could not be done. */
static int wake_unmarked(void *context, const struct wf_load *loads, size_t count,
                         struct wf_error *error)
{
    struct intake *intake = context;
    struct application_state *state = &intake->application->looked_up;
    for (size_t i = 0; i < count; i++) {
        wf_sparse_clear(&application_layout, state);
        if (application_is_ours(intake, loads[i].id) &&
            application_read(&loads[i].fields, state, &(struct wf_error){0}) == 0 &&
            application_owes_mark(state) &&
            !intake_submit(intake, WF_MESSAGE_APPLICATION_HOLD_ENDED,
                           wf_address_make(WF_INTAKE, "application", loads[i].id), "marking", NULL))
            return wf_fail(error, WF_LIMIT, "no room for the mark of emerging status");
    }
    return 0;
}

wf_time application_marking_turn(struct intake *intake, wf_time now)
{
    static struct wf_mirror_source source;
    struct application_tier *tier = intake->application;
    if (tier->has_marked)
        return WF_NEVER;
    if (!wf_worker_is_time(intake->worker, tier->marks_at))
        return tier->marks_at;
    tier->marks_at = now + WF_SECOND / 10;
    if (wf_worker_is_paused(intake->worker) || wf_worker_is_busy(intake->worker) ||
        wf_worker_is_draining(intake->worker) || !wf_worker_has_store(intake->worker))
        return tier->marks_at;
    if (!tier->marking) {
        source = read_files_source;
        source.take = wake_unmarked;
        tier->marking = wf_mirror_create(&source, intake);
    }
    tier->has_marked = wf_mirror_refresh(tier->marking, wf_worker_store(intake->worker),
                                         &(struct wf_error){0}) == 0;
    if (tier->has_marked)
        application_marking_close(intake);
    return tier->marks_at;
}

void application_marking_close(struct intake *intake)
{
    wf_mirror_destroy(&intake->application->marking);
}
