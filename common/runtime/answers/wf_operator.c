/* Commits an operator's act without running a machine: a journal line, and the changes it makes. */
#include "wf_answers.h"

const void *wf_operator_payload(struct wf_worker *worker, const struct wf_ask_in *ask,
                                struct wf_error *error)
{
    char path[WF_PATH_MAX];
    const ProtobufCMessage *payload =
        wf_unpack(wf_message_row(ask->message)->descriptor, ask->payload, &worker->frames);
    if (!worker->domain->handler_count)
        (void)wf_fail(error, WF_INVALID, "this program has no queue");
    else if (!payload)
        (void)wf_fail(error, WF_INVALID, "the payload cannot be read");
    else if (wf_validate(payload, path, error) == 0)
        return payload;
    return NULL;
}

struct wf_work *wf_operator_begin(struct wf_worker *worker, const struct wf_ask_in *ask,
                                  const struct wf_address *aggregate)
{
    worker->work_count = 0;
    struct wf_work *work = wf_work_new(worker);
    work->source = WF_WORK_ACT;
    work->operator_act = WF_OPERATOR_NOTES;
    work->self = *aggregate;
    work->actor = ask->actor;
    work->key = work->message_id = ask->key;
    work->type = wf_message_row(ask->message)->type;
    work->happened = worker->business;
    work->payload = ask->payload;
    return work;
}

int wf_operator_commit(struct wf_worker *worker, struct wf_work *work, struct wf_error *error)
{
    if (!work->key[0] || !work->actor[0])
        return wf_fail(error, WF_INVALID, "an operator's act needs an actor and a key");
    wf_log(WF_LOG_OPERATOR, "actor=%s type=%s aggregate=%s/%s dead=%s", work->actor, work->type,
           work->self.kind, work->self.id, work->dead_id ? work->dead_id : "");
    if (wf_batch_run(worker, error))
        return -1;
    wf_worker_report(worker);
    if (work->end == WF_END_CONFLICT)
        return wf_fail(error, WF_CONFLICT, "the key was used for another act");
    if (work->end != WF_END_APPLIED && work->end != WF_END_DUPLICATE)
        return wf_fail(error, WF_AGAIN, "the act could not be written");
    return work->end == WF_END_DUPLICATE;
}

int wf_operator_set_flow(struct wf_worker *worker, const struct wf_ask_in *ask,
                         struct wf_error *error)
{
    const Endorse__V1__FlowSet *set = wf_operator_payload(worker, ask, error);
    if (!set)
        return -1;
    if (!wf_owns(worker, wf_partition(WF_FLOW_ID)))
        return wf_fail(error, WF_NOT_FOUND, "another instance owns that partition");
    if (set->mode != ENDORSE__V1__FLOW_MODE__FLOW_RUNNING && !set->reason[0])
        return wf_fail(error, WF_INVALID, "reason: stopping a queue needs one");
    struct wf_address queue = wf_address_make(worker->domain->service, WF_FLOW_KIND, WF_FLOW_ID);
    struct wf_fields fields = {0};
    Endorse__V1__Flow flow = ENDORSE__V1__FLOW__INIT;
    flow.mode = set->mode;
    flow.reason = set->reason;
    flow.actor = ask->actor;
    flow.since_ms = worker->clock->wall(worker->clock);
    wf_fields_add(&fields, wf_bytes_of(WF_FLOW_FIELD), wf_pool_pack(&worker->pool, &flow.base));
    wf_fields_sort(&fields);
    struct wf_work *work = wf_operator_begin(worker, ask, &queue);
    work->fields = &fields;
    int result = wf_operator_commit(worker, work, error);
    wf_fields_fini(&fields);
    /* The heartbeat row is written before the answer, so that the operator's next `status` shows
     * the change. */
    return result < 0 || wf_flow_load(worker, error) ? -1 : wf_beat_turn(worker, error);
}
