#include "wf_share.h"

#include "wf_worker_state.h"

#include <string.h>

static const wf_time look_every = 5 * WF_SECOND;
static const char portal[] = "portal/";

static void take_row(void *row, const char *field, struct wf_bytes json)
{
    if (strcmp(field, "endorse-audit.0") == 0)
        *(json_t **)row = json_loadb((const char *)json.data, json.length, 0, NULL);
}

int wf_share_read_store(struct wf_worker *worker, json_t **store, struct wf_error *error)
{
    json_auto_t *row = NULL;
    int result = wf_store_beats(worker->store, take_row, &row, error);
    *store = json_incref(json_object_get(row, "store"));
    return result;
}

/* worker->over_share caches the names, each ending in a NUL. */
bool wf_share_refuses(struct wf_worker *worker, const char *actor)
{
    struct wf_error error = {0};
    if (strncmp(actor, portal, sizeof portal - 1) != 0)
        return false;
    if (worker->monotonic >= worker->next_share) {
        worker->next_share = worker->monotonic + look_every;
        wf_buffer_clear(&worker->over_share);
        json_auto_t *store = NULL;
        if (wf_share_read_store(worker, &store, &error))
            return false; /* the next commit reports the lost store */
        const json_t *over = json_object_get(store, "over");
        for (size_t i = 0; i < json_array_size(over); i++) {
            const char *name = json_string_value(json_array_get(over, i));
            if (name)
                wf_buffer_append(&worker->over_share, name, strlen(name) + 1);
        }
    }
    const char *at = (const char *)worker->over_share.data;
    const char *end = at + worker->over_share.length;
    for (; at < end; at += strlen(at) + 1)
        if (strcmp(at, actor + sizeof portal - 1) == 0)
            return true;
    return false;
}
