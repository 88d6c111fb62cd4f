/* The list of all applications.  Each row is read from the stored application, so it cannot be out
 * of date. */
#include "application_codec.h"
#include "read_view.h"
#include "wf_json.h"
#include "wf_prelude.h"
#include "wf_store_after.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { PAGE = 50 }; /* whole applications are loaded, and other work waits meanwhile */

/* NULL if the application is not registered.  One that cannot be read is listed as damaged. */
static json_t *row_json(const struct wf_store *store, const struct wf_load *load,
                        struct application_state *state)
{
    struct application_showing at = {.audience = TO_OPERATOR_LIST, .id = load->id, .state = state};
    memset(state, 0, sizeof *state);
    if (application_read(&load->fields, state, &(struct wf_error){0}) < 0) {
        store->on_damage(store->worker, load->kind, load->id);
        return json_pack("{s:s s:s}", "id", load->id, "state", "damaged");
    }
    return application_is_registered(state) ? application_view(at, READ_HEAD) : NULL;
}

/* Fails if the view has a member that ApplicationRow lacks. */
static int write_page(const struct wf_store *store, const struct wf_load *loads, size_t count,
                      const char *next, struct wf_buffer *reply, struct wf_error *error)
{
    struct application_state *state = g_new0(struct application_state, 1);
    json_auto_t *page = json_pack("{s:[] s:s}", "rows", "next", next);
    char path[WF_PATH_MAX];
    struct wf_arena arena;
    for (size_t i = 0; i < count; i++)
        wf_append(json_object_get(page, "rows"), row_json(store, &loads[i], state));
    g_free(state);
    wf_arena_init(&arena, WF_FRAME_MAX);
    const ProtobufCMessage *message =
        wf_json_read(page, &endorse__v1__application_page__descriptor, &arena, path, error);
    if (message)
        wf_pack(message, reply);
    wf_arena_fini(&arena);
    return message ? 0 : -1;
}

int application_list_answer(void *service, struct wf_worker *worker,
                            const ProtobufCMessage *payload, const char *id, const void *state,
                            struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__ApplicationList *asked = (const Endorse__V1__ApplicationList *)payload;
    struct wf_store *store = wf_worker_store(worker);
    g_autoptr(GTree) ids =
        wf_store_after(store, asked->partition, APPLICATION_INDEX, asked->after, error);
    struct wf_load loads[PAGE];
    size_t count = 0;
    (void)service, (void)id, (void)state;
    if (!ids)
        return -1;
    GTreeNode *node = g_tree_node_first(ids);
    for (; node && count < PAGE; node = g_tree_node_next(node))
        loads[count++] = (struct wf_load){.kind = "application", .id = g_tree_node_key(node)};
    int result = count > 0 ? wf_store_load(store, loads, count, error) : 0;
    if (result == 0 && count > 0)
        result = write_page(store, loads, count, node ? loads[count - 1].id : "", reply, error);
    for (size_t i = 0; i < count; i++)
        wf_fields_fini(&loads[i].fields);
    return result;
}
