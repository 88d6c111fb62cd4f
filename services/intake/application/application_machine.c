/* application_machine.c - the application machine as the runtime sees it. */
#include "application_codec.h"
#include "application_plan.h"
#include "application_words.h"
#include "intake_machines.h"

const struct wf_machine application_machine = {
    .kind = "application",
    .is_ruled = true,
    .state_size = sizeof(struct application_state),
    .event_size = sizeof(struct application_event),
    .effects_size = sizeof(struct application_effects),
    .step = application_step,
    .next_deadline = application_next_deadline,
    .holds = application_holds,
    .reasons = application_reasons,
    .reason_count = APPLICATION_REASON_COUNT,
    .read = application_read,
    .write = application_write,
    .plan = application_plan,
    .locale = application_locale,
    .say_event = application_say_event,
    .say_waiting = application_say_waiting,
    .show = application_show,
    .judged = application_judged,
};
