/* Judges an act as the commit path would, and changes neither the store nor the cached aggregate.
 * No commit is drafted, the plan is made on a scratch entity, and the store keeps no key that
 * sealing makes. See proto/SPEC.md, "An event".
 *
 * Since nothing is stored, each event of a batch is judged alone, and the result is pending if another aggregate
 * would decide it. */
#include "wf_answers.h"

#include "endorse/v1/door.pb-c.h"

#include <stdlib.h>
#include <string.h>

static int show_details(struct wf_worker *worker, struct wf_work *work, struct wf_error *error)
{
    Endorse__V1__EventResult *stored =
        endorse__v1__event_result__unpack(NULL, work->result.length, work->result.data);
    WF_ASSERT(stored); /* the plan has just packed it */
    Endorse__V1__EventResult shown = *stored;
    int status = wf_shown_json(worker, &work->self, &shown.details_json, error);
    work->result = wf_pool_pack(&worker->pool, &shown.base);
    endorse__v1__event_result__free_unpacked(stored, NULL);
    return status;
}

static int plan(struct wf_worker *worker, struct wf_work *work, struct wf_verdict verdict,
                struct wf_error *error)
{
    struct wf_entity scratch = {.stamp = work->entity->stamp, .incarnation = 1};
    struct wf_plan *made = wf_plan_begin(&worker->pool, work, &scratch, worker->business);
    bool is_applied = verdict.step == WF_APPLIED;
    int status = work->machine->plan(worker->service, worker->before, worker->event, verdict,
                                     is_applied ? worker->after : NULL,
                                     is_applied ? worker->effects : NULL, made, error);
    free(scratch.lanes);
    work->end = is_applied ? WF_END_APPLIED : WF_END_REFUSED;
    work->result = made->result;
    return status || !work->result.length ? status : show_details(worker, work, error);
}

static int decide(struct wf_worker *worker, struct wf_work *work, struct wf_error *error)
{
    const struct wf_machine *machine = work->machine;
    const char *broken = "";
    wf_worker_clear_after(worker, machine);
    memset(worker->effects, 0, machine->effects_size);
    struct wf_verdict verdict =
        machine->step(worker->domain->policy(worker->service), worker->before, worker->event,
                      worker->business, worker->after, worker->effects);
    if (verdict.step == WF_LATER)
        return wf_fail(error, WF_AGAIN, "there is no room now");
    if (verdict.step == WF_APPLIED && !machine->is_valid(worker->after, &broken))
        return wf_fail(error, WF_BROKEN, "invariant does not hold: %s", broken);
    if (verdict.step != WF_IGNORED)
        return plan(worker, work, verdict, error);
    wf_work_end(worker, work, WF_END_IGNORED, "ignored", "");
    return 0;
}

/* Ends the work as a duplicate or a conflict if its idempotency key was used before. */
static int end_if_repeated(struct wf_worker *worker, struct wf_work *work, struct wf_error *error)
{
    char key[WF_ACT_KEY];
    struct wf_buffer prior = {0};
    wf_work_act_key(work->actor, &work->self, work->key, key);
    int status = wf_store_value(worker->store, wf_partition(work->self.id), WF_VALUE_ACT, key,
                                &prior, error);
    if (prior.length)
        wf_settle_repeated(worker, work, wf_buffer_bytes(&prior));
    wf_buffer_fini(&prior);
    return status;
}

static int judge(struct wf_worker *worker, struct wf_work *work, char path[static WF_PATH_MAX],
                 struct wf_error *error)
{
    uint8_t entropy[32];
    struct wf_bytes kept;
    worker->clock->entropy(worker->clock, entropy, sizeof entropy);
    if (wf_event_keep(worker, work, entropy, &kept, path, error) ||
        end_if_repeated(worker, work, error))
        return -1;
    if (work->end != WF_END_OPEN)
        return 0;
    if (wf_batch_state(worker, work->machine, work->self.id, &work->entity, error))
        return -1;
    if (work->entity->is_parked || !work->entity->is_loaded)
        return wf_fail(error, WF_BROKEN, "the aggregate is parked");
    if (wf_undo_waits_judge(worker, work, error) ||
        wf_event_decode(worker, work, kept, entropy, error))
        return -1;
    return decide(worker, work, error);
}

void wf_dry_run(struct wf_worker *worker, const struct wf_ask_in *ask)
{
    struct wf_error error = {0};
    char path[WF_PATH_MAX] = "";
    struct wf_work work = wf_work_blank;
    work.source = WF_WORK_ACT;
    work.is_dry = true;
    work.self = ask->to;
    work.actor = ask->actor;
    work.key = work.message_id = ask->key;
    work.type = wf_message_row(ask->message)->type;
    work.happened = ask->happened;
    work.payload = ask->payload;
    wf_work_route(worker, &work);
    WF_ASSERT(work.handler); /* the request was checked when it came */
    worker->store->is_dry = true;
    if (judge(worker, &work, path, &error) &&
        !wf_step_return_to_sender(worker, &work, path, &error))
        wf_work_end(worker, &work, WF_END_PARKED, "parked", "");
    worker->store->is_dry = false;
    struct wf_outcome outcome = wf_settle_outcome(&work);
    wf_count(&worker->metrics, WF_METRIC_QUESTIONS);
    wf_settle_reply(worker, &ask->peer, ask->request, &outcome);
}
