#include "wf_current.h"

#include "wf_worker_state.h"

#include <string.h>

int wf_current_read(struct wf_worker *worker, const struct wf_machine *machine, const char *id,
                    void *state, struct wf_error *error)
{
    struct wf_load load = {.kind = machine->kind, .id = id};
    const struct wf_fields *fields = &load.fields;
    int result = 0;
    if (wf_owns(worker, wf_partition(id))) {
        struct wf_entity *entity = wf_cache_get(&worker->cache, machine->kind, id);
        wf_cache_account(&worker->cache, entity);
        fields = entity->is_loaded ? &entity->fields : fields;
    }
    if (fields == &load.fields)
        result = wf_store_load(worker->store, &load, 1, error);
    memset(state, 0, machine->state_size);
    if (result == 0 && fields->count > 0)
        result = machine->read(fields, state, error);
    wf_fields_fini(&load.fields);
    return result;
}
