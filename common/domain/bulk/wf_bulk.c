/* The sender's side of a bulk act: many acts, such as an import, that intake stores as one and then finishes by itself.
 * The caller builds it in memory as items, each with steps for one person or application, and each step with the steps
 * that undo it.  "Shared" rows are only stored with it, for a later Undo to read.
 *
 * One message cannot hold it all, so wf_bulk_begin() sends it in numbered parts, followed by BulkBegun, which starts
 * the work.  wf_bulk_wait() polls for the end. */
#include "wf_bulk.h"

#include "wf_arena.h"
#include "wf_slice.h"

#include <glib.h>
#include <string.h>

enum { PART_ITEMS = 50, PART_BYTES = 40 * 1024 }; /* a larger item gets a part of its own */
enum { PART_SHARED = 200 };
enum { PAUSE_MIN_MS = 4, PAUSE_MAX_MS = 100 };

struct wf_bulk {
    GPtrArray *items, *shared;
};

static void free_undo(Endorse__V1__BulkUndo **undo, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        free(undo[i]->payload.data);
        g_free(undo[i]);
    }
    g_free(undo);
}

static void free_steps(Endorse__V1__BulkStep **steps, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (steps[i]->payload.data)
            explicit_bzero(steps[i]->payload.data, steps[i]->payload.len);
        free(steps[i]->payload.data);
        free_undo(steps[i]->undo, steps[i]->n_undo);
        g_free(steps[i]);
    }
    g_free(steps);
}

static void free_item(void *pointer)
{
    Endorse__V1__BulkItem *item = pointer;
    free_steps(item->steps, item->n_steps);
    g_free((char *)item->id);
    g_free(item);
}

static void free_shared(void *pointer)
{
    Endorse__V1__BulkShared *shared = pointer;
    free_undo(shared->undo, shared->n_undo);
    g_strfreev((char **)shared->what);
    g_free((char *)shared->id);
    g_free(shared);
}

struct wf_bulk *wf_bulk_create(void)
{
    struct wf_bulk *bulk = g_new(struct wf_bulk, 1);
    bulk->items = g_ptr_array_new_with_free_func(free_item);
    bulk->shared = g_ptr_array_new_with_free_func(free_shared);
    return bulk;
}

void wf_bulk_free(struct wf_bulk **bulk)
{
    if (!*bulk)
        return;
    g_ptr_array_unref((*bulk)->items);
    g_ptr_array_unref((*bulk)->shared);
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
    added->type = wf_message_row(step->message)->type;
    added->payload = payload_of(step);
    added->when = step->when;
    added->tolerates = g_intern_string(step->tolerates ? step->tolerates : "");
    item->steps = g_renew(Endorse__V1__BulkStep *, item->steps, item->n_steps + 1);
    item->steps[item->n_steps++] = added;
}

static void append_undo(Endorse__V1__BulkUndo ***undo, size_t *count,
                        const struct wf_bulk_step *step)
{
    Endorse__V1__BulkUndo *added = g_new(Endorse__V1__BulkUndo, 1);
    endorse__v1__bulk_undo__init(added);
    added->type = wf_message_row(step->message)->type;
    added->payload = payload_of(step);
    added->tolerates = g_intern_string(step->tolerates ? step->tolerates : "");
    *undo = g_renew(Endorse__V1__BulkUndo *, *undo, *count + 1);
    (*undo)[(*count)++] = added;
}

void wf_bulk_add_undo(struct wf_bulk *bulk, const struct wf_bulk_step *step)
{
    const Endorse__V1__BulkItem *item = bulk->items->pdata[bulk->items->len - 1];
    Endorse__V1__BulkStep *last = item->steps[item->n_steps - 1];
    append_undo(&last->undo, &last->n_undo, step);
}

void wf_bulk_add_shared(struct wf_bulk *bulk, const char *id, unsigned row, const char *what,
                        wf_time since)
{
    Endorse__V1__BulkShared *shared = g_new(Endorse__V1__BulkShared, 1);
    endorse__v1__bulk_shared__init(shared);
    shared->id = g_strdup(id);
    shared->row = row;
    char **words = g_strsplit(what, " ", 0);
    shared->what = (const char **)words;
    shared->n_what = g_strv_length(words);
    shared->since_ms = since;
    g_ptr_array_add(bulk->shared, shared);
}

void wf_bulk_add_shared_undo(struct wf_bulk *bulk, const struct wf_bulk_step *step)
{
    Endorse__V1__BulkShared *last = bulk->shared->pdata[bulk->shared->len - 1];
    append_undo(&last->undo, &last->n_undo, step);
}

size_t wf_bulk_items(const struct wf_bulk *bulk)
{
    return bulk->items->len;
}

static const json_t *ask_progress(const struct wf_bulk_port *port, const char *id)
{
    return port->ask(port->context, WF_MESSAGE_BULKS_READ, "one", json_pack("{s:s}", "bulk", id));
}

/* How many of the messages from `from` on go into a part that has *bytes already. */
static size_t count_fitting(const GPtrArray *messages, size_t from, size_t max, size_t *bytes)
{
    size_t count = 0;
    for (; count < MIN(max, messages->len - from); count++) {
        size_t size = protobuf_c_message_get_packed_size(messages->pdata[from + count]);
        if (*bytes && *bytes + size > PART_BYTES)
            break;
        *bytes += size;
    }
    return count;
}

bool wf_bulk_begin(const struct wf_bulk *bulk, const struct wf_bulk_port *port,
                   const struct wf_bulk_head *head)
{
    Endorse__V1__BulkPart part = ENDORSE__V1__BULK_PART__INIT;
    Endorse__V1__BulkBegun begun = ENDORSE__V1__BULK_BEGUN__INIT;
    g_autofree char *to = g_strconcat("intake/bulk/", head->id, NULL);
    const json_t *progress = ask_progress(port, head->id);
    /* No answer is a failure.  An answer that is not empty means that intake has this bulk act already. */
    if (!progress || json_object_size(progress) > 0)
        return progress != NULL;
    part.association = begun.association = head->association;
    for (size_t items = 0, shared = 0;
         part.number == 0 || items < bulk->items->len || shared < bulk->shared->len;
         items += part.n_items, shared += part.n_shared, part.number++) {
        size_t bytes = 0;
        /* Shared rows come first, so that listing them reads few parts. */
        part.n_shared = count_fitting(bulk->shared, shared, PART_SHARED, &bytes);
        part.n_items = count_fitting(bulk->items, items, PART_ITEMS, &bytes);
        part.items = part.n_items ? (Endorse__V1__BulkItem **)bulk->items->pdata + items : NULL;
        part.shared =
            part.n_shared ? (Endorse__V1__BulkShared **)bulk->shared->pdata + shared : NULL;
        if (!port->send(port->context, WF_MESSAGE_BULK_PART, to, &part.base))
            return false;
    }
    begun.parts = part.number;
    begun.items = bulk->items->len;
    begun.kind = head->kind;
    begun.title = head->title;
    begun.import_id = head->import ? head->import : "";
    begun.layout = head->layout ? head->layout : "";
    begun.unanswered = (uint32_t)head->unanswered;
    return port->send(port->context, WF_MESSAGE_BULK_BEGUN, to, &begun.base);
}

bool wf_bulk_wait(const struct wf_bulk_port *port, const char *id, int64_t timeout_ms)
{
    int64_t done = -1, progressed_at = 0;
    for (gulong pause = PAUSE_MIN_MS;; pause = MIN(pause + pause / 2, (gulong)PAUSE_MAX_MS)) {
        g_usleep(pause * G_TIME_SPAN_MILLISECOND);
        const json_t *bulk = ask_progress(port, id);
        int64_t now = g_get_monotonic_time() / G_TIME_SPAN_MILLISECOND;
        if (!bulk || wf_flag_in(bulk, "isDone"))
            return bulk != NULL;
        if (wf_number_in(bulk, "done") != done)
            progressed_at = now;
        if (now - progressed_at > timeout_ms)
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

bool wf_bulk_is_pending(const json_t *item)
{
    return strcmp(wf_text_in(item, "reason"), "pending") == 0;
}
