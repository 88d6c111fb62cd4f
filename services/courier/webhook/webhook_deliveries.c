/* Keeps a numbered log of the latest requests to each portal's webhook, with the receiver's answers.  The endpoint's
 * plan appends to it.  A portal can page through the newest entries, and timelines read when each outcome was
 * delivered. */
#include "webhook_deliveries.h"

#include "courier_codec.h"
#include "wf_arena.h"
#include "wf_worker.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>

#define INDEX_NAME "requests:%s"

/* A timeline needs those of all outcomes that Redis holds, which is more than a portal can list. */
enum { KEPT = 1200, LISTED = 100 };

void webhook_deliveries_add(struct wf_plan *plan, uint64_t number,
                            const struct endpoint_event *result)
{
    Endorse__V1__WebhookDelivery delivery = ENDORSE__V1__WEBHOOK_DELIVERY__INIT;
    struct wf_buffer name = {0}, oldest = {0}, packed = {0};
    delivery.id = result->request.id;
    delivery.type = result->request.type;
    delivery.sequence = result->sequence;
    delivery.at_ms = result->request.at;
    delivery.duration_ms = result->request.duration_ms;
    delivery.status = result->request.status;
    delivery.answer = result->detail;
    delivery.ended_ms = wf_plan_now(plan);
    wf_pack(&delivery.base, &packed);
    wf_buffer_format(&name, INDEX_NAME, result->meta.self.id);
    wf_buffer_format(&oldest, "%" PRIu64, number - MIN(number, KEPT) + 1);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_LOG_APPEND,
                                           .name = wf_buffer_bytes(&name),
                                           .member = wf_buffer_bytes(&oldest),
                                           .value = wf_buffer_bytes(&packed),
                                           .score = (int64_t)number});
    wf_buffer_fini(&name);
    wf_buffer_fini(&oldest);
    wf_buffer_fini(&packed);
}

static void take_time(void *times, uint64_t number, struct wf_bytes value)
{
    Endorse__V1__WebhookDelivery *row =
        endorse__v1__webhook_delivery__unpack(NULL, value.length, value.data);
    (void)number;
    if (row && row->status / 100 == 2)
        (void)g_hash_table_insert(
            times, g_strdup(row->id),
            g_memdup2(row->ended_ms ? &row->ended_ms : &row->at_ms, sizeof(wf_time)));
    endorse__v1__webhook_delivery__free_unpacked(row, NULL);
}

GHashTable *webhook_deliveries_times(struct wf_store *store, const char *portal,
                                     struct wf_error *error)
{
    g_autoptr(GHashTable) times = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autofree char *name = g_strdup_printf(INDEX_NAME, portal);
    uint64_t last = 0;
    /* The store may keep more than it was asked to. */
    if (wf_store_log(store, wf_partition(portal), name, 0, 2 * (size_t)KEPT, take_time, times,
                     &last, error))
        return NULL;
    return g_steal_pointer(&times);
}

static json_t *number_or_null(uint64_t number)
{
    return number ? json_integer((json_int_t)number) : json_null();
}

static void prepend(void *list, uint64_t number, struct wf_bytes value)
{
    char time[WF_TIME_TEXT];
    Endorse__V1__WebhookDelivery *row =
        endorse__v1__webhook_delivery__unpack(NULL, value.length, value.data);
    (void)number;
    if (!row)
        return;
    wf_time_format(row->at_ms, time);
    json_t *object =
        json_pack("{s:s s:s s:o s:s s:b s:o s:s s:I}", "id", row->id, "type", row->type, "sequence",
                  number_or_null(row->sequence), "time", time, "delivered", row->status / 100 == 2,
                  "status", number_or_null(row->status), "answer", row->answer, "durationMs",
                  (json_int_t)row->duration_ms);
    (void)json_array_insert_new(list, 0, object);
    endorse__v1__webhook_delivery__free_unpacked(row, NULL);
}

/* Releases `list`. */
static void write_page(const struct endpoint *endpoint, json_t *list, uint64_t next,
                       struct wf_buffer *reply)
{
    Endorse__V1__WebhookText text = ENDORSE__V1__WEBHOOK_TEXT__INIT;
    struct wf_buffer json = {0};
    char due[WF_TIME_TEXT];
    wf_time_format(endpoint->due, due);
    courier_show(json_pack("{s:o s:s? s:o}", "deliveries", list, "nextAttemptAt",
                           endpoint->state == ENDPOINT_WAITING ? due : NULL, "next",
                           next ? json_sprintf("%" PRIu64, next) : json_null()),
                 &json);
    text.json = wf_buffer_string(&json);
    wf_pack(&text.base, reply);
    wf_buffer_fini(&json);
}

int webhook_deliveries_answer(void *service, struct wf_worker *worker,
                              const ProtobufCMessage *payload, const char *id, const void *state,
                              struct wf_buffer *reply, struct wf_error *error)
{
    const Endorse__V1__DeliveriesWanted *wanted = (const Endorse__V1__DeliveriesWanted *)payload;
    const struct endpoint *endpoint = state;
    /* Requests are numbered from 1, and only those above `dropped` can be listed.  The page holds those above
     * `after`, up to and including `newest`. */
    uint64_t dropped = endpoint->requests - MIN(endpoint->requests, LISTED), last = 0;
    uint64_t newest =
        wanted->before ? MIN(wanted->before - 1, endpoint->requests) : endpoint->requests;
    uint64_t count = newest > dropped ? MIN(newest - dropped, wanted->limit) : 0;
    uint64_t after = newest - count;
    char name[sizeof INDEX_NAME + WF_ID_MAX];
    json_t *list = json_array();
    (void)service;
    (void)snprintf(name, sizeof name, INDEX_NAME, id);
    if (count && wf_store_log(wf_worker_store(worker), wf_partition(id), name, after, count,
                              prepend, list, &last, error)) {
        json_decref(list);
        return -1;
    }
    write_page(endpoint, list, after > dropped ? after + 1 : 0, reply);
    return 0;
}
