/* reader_machine.c - the reader machine as the runtime sees it. */
#include "intake_machines.h"
#include "reader_codec.h"

const struct wf_machine reader_machine = {
    .kind = "reader",
    .discreet = true, /* its story would join a random name with a person */
    .state_size = sizeof(struct reader_state),
    .event_size = sizeof(struct reader_event),
    .effects_size = sizeof(struct reader_effects),
    .step = reader_step,
    .next_deadline = reader_next_deadline,
    .holds = reader_holds,
    .reasons = reader_reasons,
    .reason_count = 1,
    .read = reader_read,
    .write = reader_write,
    .plan = reader_plan,
    .show = reader_show,
};
