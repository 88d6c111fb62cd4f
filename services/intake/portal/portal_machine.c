/* portal_machine.c - the portal machine as the runtime sees it. */
#include "intake_machines.h"
#include "portal_codec.h"
#include "portal_plan.h"

const struct wf_machine portal_machine = {
    .kind = "portal",
    .state_size = sizeof(struct portal_state),
    .event_size = sizeof(struct portal_event),
    .effects_size = sizeof(struct portal_effects),
    .step = portal_step,
    .next_deadline = portal_next_deadline,
    .holds = portal_holds,
    .reasons = portal_reasons,
    .reason_count = PORTAL_REASON_COUNT,
    .read = portal_read,
    .write = portal_write,
    .plan = portal_plan,
    .describe = portal_describe,
    .waiting = portal_waiting,
    .show = portal_show,
};
