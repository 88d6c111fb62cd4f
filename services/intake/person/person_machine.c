/* person_machine.c - the person machine as the runtime sees it. */
#include "intake_machines.h"
#include "person_codec.h"
#include "person_plan.h"

const struct wf_machine person_machine = {
    .kind = "person",
    .state_size = sizeof(struct person_state),
    .event_size = sizeof(struct person_event),
    .effects_size = sizeof(struct person_effects),
    .step = person_step,
    .next_deadline = person_next_deadline,
    .holds = person_holds,
    .reasons = person_reasons,
    .reason_count = PERSON_REASON_COUNT,
    .read = person_read,
    .write = person_write,
    .plan = person_plan,
    .describe = person_describe,
    .waiting = person_waiting,
    .show = person_show,
};
