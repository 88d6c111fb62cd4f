/* Sends requests to other programs, and matches their replies.
 * See proto/SPEC.md, "Frames between programs". */
#include "wf_prelude.h"
#include "wf_worker_state.h"

#include <stdlib.h>

static const wf_time resend_after = WF_SECOND;
static const wf_time blocked_for = 50;

struct wf_asked {
    gint64 request;
    enum wf_message message;
    enum wf_service service;
    unsigned instance;
    wf_time deadline, send_at;
    wf_act_done_f *done;
    void *context;
    bool frees_context;
    struct wf_buffer frame;
};

struct wf_requests {
    GHashTable *table;
    gint64 latest;
    wf_time wake;
    /* By instance.  After a failed send, later requests wait too, so that none overtakes it.  0: open. */
    wf_time blocked_until[WF_SERVICE_COUNT][WF_PARTITIONS];
};

static void free_asked(gpointer pointer)
{
    struct wf_asked *asked = pointer;
    wf_buffer_fini(&asked->frame);
    if (asked->frees_context)
        free(asked->context);
    free(asked);
}

struct wf_requests *wf_requests_create(void)
{
    struct wf_requests *requests = calloc(1, sizeof *requests);
    WF_ASSERT(requests);
    requests->table = g_hash_table_new_full(g_int64_hash, g_int64_equal, NULL, free_asked);
    requests->wake = WF_NEVER;
    return requests;
}

void wf_requests_destroy(struct wf_requests **requests)
{
    if (!*requests)
        return;
    g_hash_table_destroy((*requests)->table);
    free(*requests);
    *requests = NULL;
}

size_t wf_requests_count(const struct wf_worker *worker)
{
    return g_hash_table_size(worker->requests->table);
}

static gboolean is_work(gpointer request, gpointer asked, gpointer context)
{
    (void)request, (void)context;
    return ((const struct wf_asked *)asked)->message != WF_MESSAGE_CATCH_UP;
}

bool wf_requests_have_work(const struct wf_worker *worker)
{
    return g_hash_table_find(worker->requests->table, is_work, NULL);
}

static void try_send(struct wf_worker *worker, struct wf_asked *asked)
{
    wf_time *blocked_until = &worker->requests->blocked_until[asked->service][asked->instance];
    bool is_sent = !*blocked_until && wf_bus_send(worker->bus, asked->service, asked->instance,
                                                  wf_buffer_bytes(&asked->frame), NULL) == 0;
    if (!is_sent && !*blocked_until)
        *blocked_until = worker->monotonic + blocked_for;
    asked->send_at = is_sent ? worker->monotonic + resend_after : *blocked_until;
    if (is_sent)
        wf_count(&worker->metrics, WF_METRIC_FRAMES_OUT);
    wf_time wake = asked->send_at < asked->deadline ? asked->send_at : asked->deadline;
    if (wake < worker->requests->wake)
        worker->requests->wake = wake;
}

static void frame_request(struct wf_worker *worker, const struct wf_ask *ask,
                          struct wf_asked *asked)
{
    Endorse__V1__Request request = ENDORSE__V1__REQUEST__INIT;
    request.request = (uint64_t)asked->request;
    request.type = wf_message_row(ask->message)->type;
    request.from = wf_service_name(worker->domain->service);
    request.actor = ask->actor;
    request.to = ask->to;
    if (ask->is_dry)
        request.dry_key = ask->key;
    else
        request.key = ask->key;
    if (ask->after_key)
        request.after_key = ask->after_key;
    request.traceparent = ask->traceparent;
    request.partition = ask->partition;
    request.time_ms = ask->happened;
    request.payload =
        (ProtobufCBinaryData){.data = (uint8_t *)ask->payload.data, .len = ask->payload.length};
    wf_prelude_append(&asked->frame, WF_KIND_REQUEST);
    wf_pack(&request.base, &asked->frame);
}

bool wf_requests_pass_intake(const struct wf_message_row *row, const struct wf_address *to)
{
    return (to->service == WF_REFERENCE || to->service == WF_RENEWAL || to->service == WF_EXAM) &&
           row->to == to->service;
}

void wf_worker_ask(struct wf_worker *worker, const struct wf_ask *ask)
{
    struct wf_address address = {.service = WF_ANY};
    bool is_address = wf_address_parse(ask->to, &address);
    WF_ASSERT(is_address || wf_service_find(ask->to, &address.service));
    if (is_address && worker->domain->service == WF_STAFF &&
        wf_requests_pass_intake(wf_message_row(ask->message), &address))
        address.service = WF_INTAKE;
    unsigned count = worker->outbox.instances[address.service];
    struct wf_asked *asked = calloc(1, sizeof *asked);
    WF_ASSERT(asked);
    asked->request = ++worker->requests->latest;
    asked->message = ask->message;
    asked->service = address.service;
    asked->instance =
        (is_address ? wf_partition(address.id) : ask->partition) % (count ? count : 1);
    asked->deadline = worker->monotonic + ask->timeout;
    asked->done = ask->done;
    asked->context = ask->context;
    asked->frees_context = ask->frees_context;
    frame_request(worker, ask, asked);
    g_hash_table_insert(worker->requests->table, &asked->request, asked);
    wf_count(&worker->metrics, WF_METRIC_ASKED);
    try_send(worker, asked);
}

static void finish(struct wf_worker *worker, struct wf_asked *asked,
                   const struct wf_outcome *outcome)
{
    (void)g_hash_table_steal(worker->requests->table, &asked->request);
    asked->done(asked->context, outcome);
    free_asked(asked);
}

void wf_requests_reply(struct wf_worker *worker, const Endorse__V1__Reply *reply)
{
    gint64 request = (gint64)reply->request;
    struct wf_asked *asked = g_hash_table_lookup(worker->requests->table, &request);
    bool is_known = reply->status >= ENDORSE__V1__REPLY_STATUS__REPLY_STATUS_OK &&
                    reply->status <= ENDORSE__V1__REPLY_STATUS__REPLY_STATUS_CONFLICT;
    if (!asked || !is_known)
        return; /* answered before, or too late */
    struct wf_outcome outcome = {
        .reply = (enum wf_reply)reply->status,
        .reason = reply->reason,
        .text = reply->text,
        .retry_after_ms = reply->retry_after_ms,
        .payload = {.data = reply->payload.data, .length = reply->payload.len},
        .receipt = reply->receipt};
    finish(worker, asked, &outcome);
}

static void give_up(struct wf_worker *worker, gint64 request)
{
    struct wf_asked *asked = g_hash_table_lookup(worker->requests->table, &request);
    struct wf_outcome outcome = {.reply = WF_REPLY_BUSY,
                                 .reason = "no-answer",
                                 .text = "the program that owns this did not answer in time",
                                 .retry_after_ms = WF_BUSY_MS,
                                 .receipt = ""};
    wf_count(&worker->metrics, WF_METRIC_ASK_TIMEOUTS);
    finish(worker, asked, &outcome);
}

static gint by_number(gconstpointer one, gconstpointer other)
{
    return ((const struct wf_asked *)one)->request < ((const struct wf_asked *)other)->request ? -1
                                                                                               : 1;
}

void wf_requests_turn(struct wf_worker *worker)
{
    struct wf_requests *requests = worker->requests;
    if (worker->monotonic < requests->wake)
        return;
    /* Collects the timed-out requests first and calls done() afterward, because done() may send a
     * new request, which must not overtake those that still wait. */
    size_t count = 0;
    gint64 *late = wf_pool_take(&worker->pool, (wf_requests_count(worker) + 1) * sizeof *late);
    requests->wake = WF_NEVER;
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(requests->table), by_number);
    for (const GList *link = all; link; link = link->next) {
        struct wf_asked *asked = link->data;
        wf_time *blocked_until = &requests->blocked_until[asked->service][asked->instance];
        if (*blocked_until <= worker->monotonic)
            *blocked_until = 0;
        if (asked->deadline <= worker->monotonic)
            late[count++] = asked->request;
        else if (asked->send_at <= worker->monotonic)
            try_send(worker, asked);
        else if (asked->send_at < requests->wake || asked->deadline < requests->wake)
            requests->wake = asked->send_at < asked->deadline ? asked->send_at : asked->deadline;
    }
    for (size_t i = 0; i < count; i++)
        give_up(worker, late[i]);
}

wf_time wf_requests_wake(const struct wf_worker *worker)
{
    return worker->requests->wake;
}
