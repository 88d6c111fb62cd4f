#include "wf_bulk.h"

#include "wf_arena.h"
#include "wf_slice.h"

#include <glib.h>
#include <string.h>

enum { PART_ITEMS = 50, PART_BYTES = 40 * 1024 }; /* with the largest item, within messages.def */
enum { PAUSE_LEAST_MS = 4, PAUSE_MOST_MS = 100 };

struct wf_bulk {
    GPtrArray *items;
};

static void free_steps(Endorse__V1__BulkStep **steps, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (steps[i]->payload.data)
            explicit_bzero(steps[i]->payload.data, steps[i]->payload.len);
        free(steps[i]->payload.data);
        for (size_t k = 0; k < steps[i]->n_undo; k++) {
            free(steps[i]->undo[k]->payload.data);
            g_free(steps[i]->undo[k]);
        }
        g_free(steps[i]->undo);
        g_free(steps[i]);
    }
    g_free(steps);
}

static void free_item(void *pointer)
{
    Endorse__V1__BulkItem *item = pointer;
    free_steps(item->steps, item->n_steps);
    g_free(item->id);
    g_free(item);
}

struct wf_bulk *wf_bulk_create(void)
{
    struct wf_bulk *bulk = g_new(struct wf_bulk, 1);
    bulk->items = g_ptr_array_new_with_free_func(free_item);
    return bulk;
}

void wf_bulk_free(struct wf_bulk **bulk)
{
    if (*bulk)
        g_ptr_array_unref((*bulk)->items);
    g_clear_pointer(bulk, g_free);
}

void wf_bulk_add_item(struct wf_bulk *bulk, const char *id, unsigned row)
{
    Endorse__V1__BulkItem *item = g_new(Endorse__V1__BulkItem, 1);
    endorse__v1__bulk_item__init(item);
    item->id = g_strdup(id);
    item->row = row;
    g_ptr_array_add(bulk->items, item);
}

static ProtobufCBinaryData payload_of(const struct wf_bulk_step *step)
{
    struct wf_buffer packed = {0};
    if (step->payload)
        wf_pack(step->payload, &packed);
    else if (step->packed.length)
        wf_buffer_append(&packed, step->packed.data, step->packed.length);
    return (ProtobufCBinaryData){packed.length, packed.data};
}

void wf_bulk_add_step(struct wf_bulk *bulk, const struct wf_bulk_step *step)
{
    Endorse__V1__BulkItem *item = bulk->items->pdata[bulk->items->len - 1];
    Endorse__V1__BulkStep *added = g_new(Endorse__V1__BulkStep, 1);
    endorse__v1__bulk_step__init(added);
    added->type = (char *)wf_message_row(step->message)->type;
    added->payload = payload_of(step);
    added->when = step->when;
    added->tolerates = (char *)g_intern_string(step->tolerates ? step->tolerates : "");
    item->steps = g_renew(Endorse__V1__BulkStep *, item->steps, item->n_steps + 1);
    item->steps[item->n_steps++] = added;
}

void wf_bulk_add_undo(struct wf_bulk *bulk, const struct wf_bulk_step *step)
{
    const Endorse__V1__BulkItem *item = bulk->items->pdata[bulk->items->len - 1];
    Endorse__V1__BulkStep *last = item->steps[item->n_steps - 1];
    Endorse__V1__BulkUndo *added = g_new(Endorse__V1__BulkUndo, 1);
    endorse__v1__bulk_undo__init(added);
    added->type = (char *)wf_message_row(step->message)->type;
    added->payload = payload_of(step);
    added->tolerates = (char *)g_intern_string(step->tolerates ? step->tolerates : "");
    last->undo = g_renew(Endorse__V1__BulkUndo *, last->undo, last->n_undo + 1);
    last->undo[last->n_undo++] = added;
}

size_t wf_bulk_items(const struct wf_bulk *bulk)
{
    return bulk->items->len;
}

static const json_t *ask_progress(const struct wf_bulk_port *port, const char *id)
{
    return port->ask(port->context, WF_MESSAGE_BULKS_READ, "one", json_pack("{s:s}", "bulk", id));
}

bool wf_bulk_begin(const struct wf_bulk *bulk, const struct wf_bulk_port *port,
                   const struct wf_bulk_head *head)
{
    Endorse__V1__BulkPart part = ENDORSE__V1__BULK_PART__INIT;
    Endorse__V1__BulkBegun begun = ENDORSE__V1__BULK_BEGUN__INIT;
    g_autofree char *to = g_strconcat("intake/bulk/", head->id, NULL);
    const json_t *known = ask_progress(port, head->id);
    if (!known || json_object_size(known) > 0)
        return known != NULL;
    part.association = begun.association = (char *)head->association;
    for (size_t from = 0; from < bulk->items->len; from += part.n_items, part.number++) {
        part.items = (Endorse__V1__BulkItem **)bulk->items->pdata + from;
        part.n_items = 0;
        for (size_t bytes = 0;
             bytes < PART_BYTES && part.n_items < MIN((size_t)PART_ITEMS, bulk->items->len - from);)
            bytes += protobuf_c_message_get_packed_size(&part.items[part.n_items++]->base);
        if (!port->send(port->context, WF_MESSAGE_BULK_PART, to, &part.base))
            return false;
    }
    begun.parts = part.number;
    begun.items = bulk->items->len;
    begun.kind = (char *)head->kind;
    begun.title = (char *)head->title;
    begun.import_id = (char *)(head->import ? head->import : "");
    begun.unanswered = (uint32_t)head->unanswered;
    return port->send(port->context, WF_MESSAGE_BULK_BEGUN, to, &begun.base);
}

bool wf_bulk_wait(const struct wf_bulk_port *port, const char *id, int64_t patience_ms)
{
    int64_t done = -1, moved_at = 0;
    for (gulong pause = PAUSE_LEAST_MS;; pause = MIN(pause + pause / 2, (gulong)PAUSE_MOST_MS)) {
        g_usleep(pause * G_TIME_SPAN_MILLISECOND);
        const json_t *bulk = ask_progress(port, id);
        int64_t now = g_get_monotonic_time() / G_TIME_SPAN_MILLISECOND;
        if (!bulk || wf_flag_in(bulk, "isDone"))
            return bulk != NULL;
        if (wf_number_in(bulk, "done") != done)
            moved_at = now;
        if (now - moved_at > patience_ms)
            return false;
        done = wf_number_in(bulk, "done");
        if (port->show_progress)
            port->show_progress(port->context, done, wf_number_in(bulk, "items"));
    }
}

json_t *wf_bulk_rows(const struct wf_bulk_port *port, enum wf_message owner, const char *view,
                     json_t *arguments)
{
    /* The port takes a view where a slice takes an address. */
    json_auto_t *list = wf_slices_ask(port->ask, port->context, owner, view, arguments);
    return json_incref(json_object_get(list, "rows"));
}
