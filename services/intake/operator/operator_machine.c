/* operator_machine.c - the operator machine as the runtime sees it. */
#include "intake_exam_machines.h"
#include "operator_codec.h"

const struct wf_machine operator_machine = {
    .kind = "operator",
    .state_size = sizeof(struct operator_state),
    .event_size = sizeof(struct operator_event),
    .effects_size = sizeof(struct operator_effects),
    .step = operator_step,
    .next_deadline = operator_next_deadline,
    .holds = operator_holds,
    .reasons = operator_reasons,
    .reason_count = OPERATOR_REASON_COUNT,
    .read = operator_read,
    .write = operator_write,
    .plan = operator_plan,
    .waiting = operator_waiting,
    .show = operator_show,
};
