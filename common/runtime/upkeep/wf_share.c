#include "wf_share.h"

#include "wf_worker_state.h"

#include <jansson.h>
#include <string.h>

static const wf_time look_every = 5 * WF_SECOND;
static const char portal[] = "portal/";

static void take_row(void *context, const char *field, struct wf_bytes json)
{
    struct wf_buffer *names = context;
    if (strcmp(field, "endorse-audit.0") != 0)
        return;
    json_t *row = json_loadb((const char *)json.data, json.length, 0, NULL);
    const json_t *over = json_object_get(json_object_get(row, "store"), "over");
    size_t i = 0;
    const json_t *name = NULL;
    json_array_foreach(over, i, name)
    {
        const char *text = json_string_value(name);
        if (text)
            wf_buffer_append(names, text, strlen(text) + 1);
    }
    json_decref(row);
}

/* worker->over_share caches the names, each ending in a NUL. */
bool wf_share_holds_back(struct wf_worker *worker, const char *actor)
{
    struct wf_error error = {0};
    if (strncmp(actor, portal, sizeof portal - 1) != 0)
        return false;
    if (worker->monotonic >= worker->next_share) {
        worker->next_share = worker->monotonic + look_every;
        wf_buffer_clear(&worker->over_share);
        if (wf_store_beats(worker->store, take_row, &worker->over_share, &error))
            return false; /* the next commit reports the lost store */
    }
    const char *at = (const char *)worker->over_share.data;
    const char *end = at + worker->over_share.length;
    for (; at < end; at += strlen(at) + 1)
        if (strcmp(at, actor + sizeof portal - 1) == 0)
            return true;
    return false;
}
