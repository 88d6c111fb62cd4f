/* The one table of queues. See proto/SPEC-operations.md, "Queues". */
#include "wf_health.h"

#include "wf_member.h"

#include <glib.h>

static void add_share(const json_t *share, wf_time written, wf_time now,
                      struct wf_queue_health *sum)
{
    int64_t ready = wf_number_in(share, "ready"), retry = wf_number_in(share, "retry");
    int64_t hour = wf_number_in(share, "hour");
    sum->ready += ready;
    sum->retry += retry;
    sum->total += wf_number_in(share, "total");
    if (ready || retry)
        sum->oldest = MAX(sum->oldest, wf_number_in(share, "oldest_ms") + now - written);
    FOR_EACH_IN (count, json_object_get(share, "hours")) {
        if (hour-- > now / WF_HOUR - WF_DONE_HOURS)
            sum->done += json_integer_value(count);
    }
}

void wf_health_sum_queues(struct wf_health *health)
{
    FOR_EACH_QUEUE (queue) {
        const struct wf_queue_row *its = wf_queue_row(queue);
        struct wf_queue_health *sum = &health->queues[queue];
        const json_t *halt = health->programs[its->first].halt;
        sum->halt = halt ? halt : health->programs[its->last].halt;
        sum->is_running =
            wf_health_is_running(health, its->first) && wf_health_is_running(health, its->last);
        FOR_EACH_IN (row, health->rows)
            add_share(json_object_get(json_object_get(row, "work"), its->word),
                      wf_number_in(row, "at"), health->now, sum);
    }
}

json_t *wf_health_queue(const struct wf_health *health, enum wf_queue queue)
{
    const struct wf_queue_row *its = wf_queue_row(queue);
    const struct wf_queue_health *sum = &health->queues[queue];
    const char *state = !sum->is_running ? "silent"
                        : sum->halt      ? wf_text_in(sum->halt, "mode")
                                         : "running";
    json_t *row = json_pack("{s:s,s:s,s:s}", "queue", its->word, "name", its->name, "state", state);
    bool is_known = health->programs[its->first].own.reported > 0;
    wf_put_flag(row, "blind", its->is_blind);
    if (its->is_blind)
        return row;
    wf_put_flag(row, "reported", is_known);
    wf_put_number(row, "ready", sum->ready);
    wf_put(row, "retry", is_known ? json_integer(sum->retry) : json_null());
    wf_put_number(row, "oldest_ms", sum->oldest);
    wf_put_text(row, "oldest", sum->ready || sum->retry ? wf_age_words(sum->oldest) : "");
    wf_put(row, "done_24h", is_known ? json_integer(sum->done) : json_null());
    return row;
}

json_t *wf_health_queues(const struct wf_health *health)
{
    json_t *list = json_array();
    FOR_EACH_QUEUE (queue)
        wf_append(list, wf_health_queue(health, queue));
    return list;
}
