#include "wf_current.h"

#include "wf_worker_state.h"

uint64_t wf_current_mark(const struct wf_worker *worker)
{
    const uint64_t *counts = worker->metrics.counts;
    return counts[WF_METRIC_COMMITS] + counts[WF_METRIC_RELOADS] + counts[WF_METRIC_STORE_LOST] +
           (uint64_t)(worker->business / (15 * WF_MINUTE));
}

const struct wf_fields *wf_current_fields(struct wf_worker *worker, const char *kind,
                                          const char *id)
{
    if (!wf_owns(worker, wf_partition(id)))
        return NULL;
    struct wf_entity *entity = wf_cache_get(&worker->cache, kind, id);
    wf_cache_account(&worker->cache, entity);
    return entity->is_loaded ? &entity->fields : NULL;
}

int wf_current_read(struct wf_worker *worker, const struct wf_machine *machine, const char *id,
                    void *state, struct wf_error *error)
{
    struct wf_load load = {.kind = machine->kind, .id = id};
    const struct wf_fields *fields = wf_current_fields(worker, machine->kind, id);
    int result = fields ? 0 : wf_store_load(worker->store, &load, 1, error);
    fields = fields ? fields : &load.fields;
    wf_machine_clear(machine, state);
    if (result == 0 && fields->count > 0)
        result = machine->read(fields, state, error);
    wf_fields_fini(&load.fields);
    return result;
}
