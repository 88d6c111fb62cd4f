/* Whether an operator has paused this program's queue. See proto/SPEC.md, "Pause and
 * drain". */
#include "wf_upkeep.h"

static const wf_time look_every = 2 * WF_SECOND;
/* After a pause, deadlines wait this long. Messages that were sent in time during the pause are
 * then resent before a deadline can fire. */
static const wf_time head_start = 2 * WF_BUSY_MS;

static void follow(struct wf_worker *worker, Endorse__V1__Flow *flow)
{
    if (flow && flow->mode == ENDORSE__V1__FLOW_MODE__FLOW_RUNNING) {
        endorse__v1__flow__free_unpacked(flow, NULL);
        flow = NULL;
    }
    if (flow || worker->halt)
        worker->deadlines_from = flow ? WF_NEVER : worker->monotonic + head_start;
    if (worker->config && wf_config_flag(worker->config, "hold_deadlines"))
        worker->deadlines_from = WF_NEVER;
    bool was_paused = wf_worker_is_paused(worker);
    endorse__v1__flow__free_unpacked(worker->halt, NULL);
    worker->halt = flow;
    if (was_paused && !wf_worker_is_paused(worker))
        worker->catch_up.has_turned_away = false;
    wf_worker_condition(worker, WF_CONDITION_PAUSED,
                        flow ? wf_service_name(worker->domain->service) : NULL);
    if (flow)
        worker->conditions[WF_CONDITION_PAUSED].since = flow->since_ms;
}

int wf_flow_load(struct wf_worker *worker, struct wf_error *error)
{
    struct wf_load load = {.kind = WF_FLOW_KIND, .id = WF_FLOW_ID};
    if (!worker->domain->handler_count)
        return 0;
    int result = wf_store_load(worker->store, &load, 1, error);
    const struct wf_field *field = wf_fields_find(&load.fields, WF_FLOW_FIELD);
    if (!result)
        follow(worker, field
                           ? endorse__v1__flow__unpack(NULL, field->value.length, field->value.data)
                           : NULL);
    wf_fields_fini(&load.fields);
    return result;
}

int wf_flow_turn(struct wf_worker *worker, struct wf_error *error)
{
    if (worker->monotonic < worker->next_flow)
        return 0;
    worker->next_flow = worker->monotonic + look_every;
    return wf_owns(worker, wf_partition(WF_FLOW_ID)) ? 0 : wf_flow_load(worker, error);
}
