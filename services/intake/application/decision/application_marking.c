/* Releases before 0.9 did not store emerging status with the endorsement.  An application that still owes its standing
 * that mark sends it with its next step, but may have none for years.  So once after each start, this looks through the
 * briefs and gives each of them a step. */
#include "application_briefs.h"
#include "application_tier.h"
#include "wf_staff.h"

static void wake_if_unmarked(void *context, const char *id, const struct read_brief *brief)
{
    struct intake *intake = context;
    if (brief->owes_mark && application_is_ours(intake, id) &&
        !intake_submit(intake, WF_MESSAGE_APPLICATION_HOLD_ENDED,
                       wf_address_make(WF_INTAKE, "application", id), "marking", NULL))
        intake->application->has_marked = false;
}

wf_time application_marking_turn(struct intake *intake, wf_time now)
{
    struct application_tier *tier = intake->application;
    struct wf_error error = {0};
    if (tier->has_marked)
        return WF_NEVER;
    if (!wf_worker_is_time(intake->worker, tier->marks_at))
        return tier->marks_at;
    tier->marks_at = now + WF_SECOND;
    if (wf_worker_is_paused(intake->worker) || wf_worker_is_busy(intake->worker) ||
        wf_worker_is_draining(intake->worker))
        return tier->marks_at;
    tier->has_marked = true;
    if (read_files_each(intake, STAFF_NETWORK, wake_if_unmarked, intake, &error))
        tier->has_marked = false;
    return tier->marks_at;
}
