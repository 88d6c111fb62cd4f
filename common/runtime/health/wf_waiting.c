/* Why the work of one record waits, for its timeline and for `endorsectl show`.  The sender of a message knows only
 * that no one has taken it, so the cause comes from the health of the receiver's queue. */
#include "wf_health.h"

#include "wf_member.h"

#include <string.h>

#include "waiting_texts.def"

void wf_health_explain_waiting(const struct wf_health *health, json_t *timeline)
{
    /* Without heartbeats, every program would seem to be down. */
    if (!json_array_size(health->rows))
        return;
    FOR_EACH_IN (row, timeline) {
        enum wf_queue queue = wf_flag_in(row, "isInOutbox")
                                  ? WF_QUEUE_EMAIL
                                  : wf_queue_find(wf_text_in(row, "queue"));
        const struct wf_queue_health *its = &health->queues[queue];
        if (!queue)
            continue;
        if (!its->is_running)
            wf_put_text(row, "cause", TEXT_WAITS_FOR_PROGRAM);
        else if (queue == WF_QUEUE_EMAIL)
            continue; /* A courier that runs gives its own cause. */
        else if (strcmp(wf_text_in(its->halt, "mode"), "paused") == 0)
            wf_put_text(row, "cause", TEXT_WAITS_FOR_RESUME);
        else if (its->ready > 1)
            wf_put_formatted(row, "cause", TEXT_WAITS_IN_BACKLOG, {"count", wf_number(its->ready)});
    }
}
