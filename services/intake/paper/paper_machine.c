/* paper_machine.c - the paper machine as the runtime sees it. */
#include "intake_exam_machines.h"
#include "paper_codec.h"
#include "paper_plan.h"

const struct wf_machine paper_machine = {
    .kind = "paper",
    .discreet = true, /* its story would join a handle with an application */
    .state_size = sizeof(struct paper_state),
    .event_size = sizeof(struct paper_event),
    .effects_size = sizeof(struct paper_effects),
    .step = paper_step,
    .next_deadline = paper_next_deadline,
    .holds = paper_holds,
    .reasons = paper_reasons,
    .reason_count = PAPER_REASON_COUNT,
    .read = paper_read,
    .write = paper_write,
    .plan = paper_plan,
    .describe = paper_describe,
    .waiting = paper_waiting,
    .show = paper_show,
};
