/* POST /v1/events: one event or a batch is validated, handed to intake, and answered after the commit.  GATEWAY 2.1, 2.2. */

#include "gateway.h"
#include "wf_cloudevent.h"
#include "wf_log.h"
#include "wf_messages.h"
#include "wf_say.h"
#include "wf_share.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"

/*      symbol           word         alone  counted as */
#define GATEWAY_RECEIPTS(X)                                                                        \
    X(EVENT_ACCEPTED, "accepted", 202, GATEWAY_EVENTS_ACCEPTED)                                    \
    X(EVENT_DUPLICATE, "duplicate", 200, GATEWAY_EVENTS_DUPLICATE)                                 \
    X(EVENT_CONFLICT, "conflict", 422, GATEWAY_EVENTS_CONFLICT)                                    \
    X(EVENT_INVALID, "invalid", 400, GATEWAY_EVENTS_INVALID)                                       \
    X(EVENT_DENIED, "denied", 403, GATEWAY_EVENTS_DENIED)                                          \
    X(EVENT_BUSY, "busy", 503, GATEWAY_EVENTS_BUSY)

/* The result of one event.  Texts are static or borrowed from the outcome. */
struct event_end {
    enum event_receipt {
#define X(symbol, word, status, counter) symbol,
        GATEWAY_RECEIPTS(X)
#undef X
    } receipt;
    const char *proof; /* accepted, duplicate */
    const char *text;  /* else: one sentence */
    const char *field, *reason;
    uint32_t retry_after_ms; /* busy */
};

static void gateway_event_count(struct gateway *gateway, enum event_receipt receipt)
{
    static const enum gateway_counter counters[] = {
#define X(symbol, word, status, counter) [symbol] = counter,
        GATEWAY_RECEIPTS(X)
#undef X
    };
    gateway->counters[counters[receipt]]++;
}

static const struct {
    const char *word;
    unsigned status;
} receipts[] = {
#define X(symbol, word, status, counter) [symbol] = {word, status},
    GATEWAY_RECEIPTS(X)
#undef X
};

static const char *event_word(enum event_receipt receipt)
{
    return receipts[receipt].word;
}

static unsigned event_status(enum event_receipt receipt)
{
    return receipts[receipt].status;
}

static bool allows_association(const void *place, const char *association)
{
    return portal_may_speak_for(place, association);
}

/* Validates and authorizes the event into *door, which the caller frees.  On failure, *end gives the
 * reason and borrows from `path` and `error`. */
static bool event_judge(const struct portal_place *place, const struct wf_cloudevent *event,
                        struct wf_bytes data, struct wf_door_event *door, struct event_end *end,
                        char path[static WF_PATH_MAX], struct wf_error *error)
{
    if (wf_door_event_from_json(event, data, door, path, error) != 0) {
        *end = (struct event_end){
            .receipt = EVENT_INVALID, .text = error->text, .field = path, .reason = "invalid"};
    } else if (!portal_may_send(place, event->type)) {
        *end = (struct event_end){.receipt = EVENT_DENIED,
                                  .text = TEXT_TYPE_NOT_ALLOWED,
                                  .field = "type",
                                  .reason = "type-not-allowed"};
    } else if (!wf_door_event_is_allowed(door, allows_association, place)) {
        *end = (struct event_end){.receipt = EVENT_DENIED,
                                  .text = TEXT_ASSOCIATION_NOT_ALLOWED,
                                  .field = "association",
                                  .reason = "association-not-allowed"};
    } else {
        return true;
    }
    return false;
}

/* Asks intake; done gets the outcome, which event_end_of reads. */
static void event_hand_on(struct gateway *gateway, const struct portal_place *place,
                          const struct wf_cloudevent *event, const struct wf_door_event *door,
                          wf_act_done_f *done, void *context)
{
    char actor[WF_ID_MAX + 8], to[WF_ADDRESS_MAX + 1];
    struct wf_address address = wf_address_make(WF_INTAKE, door->kind, door->id);
    (void)snprintf(actor, sizeof actor, "portal/%s", place->id);
    wf_address_format(&address, to);
    struct wf_ask ask = {.message = (enum wf_message)door->message,
                         .to = to,
                         .actor = actor,
                         .key = event->id,
                         .traceparent = event->traceparent,
                         .happened = event->time,
                         .payload = wf_buffer_bytes(&door->payload),
                         .timeout = GATEWAY_ASK_MS,
                         .done = done,
                         .context = context};
    wf_worker_ask(gateway->worker, &ask);
}

static struct event_end event_end_of(const struct wf_outcome *outcome)
{
    bool is_share = outcome->reason && strcmp(outcome->reason, WF_SHARE_REASON) == 0;
    struct event_end end = {.text = outcome->text, .reason = outcome->reason};
    switch (outcome->reply) {
    case WF_REPLY_OK:
    case WF_REPLY_REFUSED: /* stored; an outcome gives the reason (proto/SPEC.md 5.3) */
        return (struct event_end){.receipt = EVENT_ACCEPTED, .proof = outcome->receipt};
    case WF_REPLY_DUPLICATE:
        return (struct event_end){.receipt = EVENT_DUPLICATE, .proof = outcome->receipt};
    case WF_REPLY_CONFLICT:
        return (struct event_end){
            .receipt = EVENT_CONFLICT, .text = TEXT_CONFLICT, .field = "id", .reason = "conflict"};
    case WF_REPLY_INVALID:
    case WF_REPLY_NOT_FOUND:
        end.receipt = EVENT_INVALID;
        return end;
    case WF_REPLY_DENIED:
        end.receipt = EVENT_DENIED;
        return end;
    case WF_REPLY_BUSY:
        break;
    }
    return (struct event_end){.receipt = EVENT_BUSY,
                              .text = is_share ? outcome->text : TEXT_EVENT_BUSY,
                              .reason = is_share ? WF_SHARE_REASON : "busy",
                              .retry_after_ms = outcome->retry_after_ms};
}

/* An event that waits for intake's commit. */
struct publish {
    struct gateway *gateway;
    uint64_t ticket;
    struct portal_place *place;
    char id[65];
    char subject[97];
};

struct portal_place *gateway_portal(struct gateway *gateway, const struct wf_http_request *request)
{
    struct wf_error error = {0};
    struct portal_place *place = NULL;
    enum portal_answer answer = PORTAL_UNREADABLE;
    if (!gateway->intake.lost) {
        answer = portal_door_ask(&gateway->portals, gateway->intake.store,
                                 wf_http_header(request, "Authorization"), gateway->monotonic,
                                 &place, &error);
        if (error.code != WF_LIMIT)
            (void)gateway_read_went(gateway, &gateway->intake, answer == PORTAL_UNREADABLE ? -1 : 0,
                                    &error);
    }
    switch (answer) {
    case PORTAL_KNOWN:
        return place;
    case PORTAL_UNKNOWN:
        gateway_event_count(gateway, EVENT_DENIED);
        gateway_send_problem(gateway, request->ticket, 401, TEXT_TOKEN_NEEDED, NULL, NULL);
        return NULL;
    case PORTAL_REVOKED:
        gateway_event_count(gateway, EVENT_DENIED);
        gateway_send_problem(gateway, request->ticket, 403, TEXT_PORTAL_REVOKED, NULL, "revoked");
        return NULL;
    case PORTAL_UNREADABLE:
        break;
    }
    gateway_event_count(gateway, EVENT_BUSY);
    gateway_send_busy(gateway, request->ticket, 503, 2000, TEXT_PORTALS_UNREADABLE);
    return NULL;
}

/* ---- reading the request ---- */

static bool media_type_is(const char *header, const char *type)
{
    size_t length = strlen(type);
    return header && strncasecmp(header, type, length) == 0 &&
           (header[length] == '\0' || header[length] == ';' || header[length] == ' ');
}

static const char *event_header(void *context, const char *name)
{
    return wf_http_header(context, name);
}

enum mode { MODE_STRUCTURED, MODE_BINARY, MODE_BATCH, MODE_OTHER };

static enum mode mode_of(const struct wf_http_request *request)
{
    const char *type = wf_http_header(request, "Content-Type");
    if (media_type_is(type, "application/cloudevents+json"))
        return MODE_STRUCTURED;
    if (media_type_is(type, "application/cloudevents-batch+json"))
        return MODE_BATCH;
    if (media_type_is(type, "application/json") && wf_http_header(request, "ce-specversion"))
        return MODE_BINARY;
    return MODE_OTHER;
}

/* ---- the answer ---- */

static void send_receipt(struct gateway *gateway, uint64_t ticket, const char *id,
                         const char *subject, const struct event_end *end)
{
    struct wf_buffer location = {0};
    json_t *object = json_object();
    model_text(object, "id", id);
    model_text(object, "status", event_word(end->receipt));
    model_text(object, "receipt", end->proof);
    char *text = json_dumps(object, JSON_COMPACT);
    WF_ASSERT(text);
    wf_buffer_text(&location, "/v1/events?subject=");
    http_url_component(&location, subject);
    wf_buffer_append(&location, "", 1);
    struct wf_http_response response = {
        .status = event_status(end->receipt),
        .type = "application/json",
        .body = {.data = (const uint8_t *)text, .length = strlen(text)}};
    http_field(&response, "Location", (char *)location.data);
    wf_http_answer(gateway->http, ticket, &response);
    wf_buffer_fini(&location);
    free(text);
    json_decref(object);
}

static void send_refusal(struct gateway *gateway, uint64_t ticket, const struct event_end *end)
{
    gateway_event_count(gateway, end->receipt);
    if (end->receipt == EVENT_BUSY)
        gateway_send_busy(gateway, ticket, 503, end->retry_after_ms, end->text);
    else
        gateway_send_problem(gateway, ticket, event_status(end->receipt), end->text, end->field,
                             end->reason);
}

static void on_published(void *context, const struct wf_outcome *outcome)
{
    struct publish *publish = context;
    struct event_end end = event_end_of(outcome);
    portal_done(publish->place);
    if (end.proof) {
        gateway_event_count(publish->gateway, end.receipt);
        send_receipt(publish->gateway, publish->ticket, publish->id, publish->subject, &end);
    } else {
        send_refusal(publish->gateway, publish->ticket, &end);
    }
    free(publish);
}

/* ---- the request ---- */

/* Fills the event; false if the request has been answered. */
static bool read_event(struct gateway *gateway, const struct wf_http_request *request,
                       struct wf_cloudevent *event, struct wf_buffer *data)
{
    char path[WF_PATH_MAX] = "";
    struct wf_error error = {0};
    int result = -1;
    enum mode mode = mode_of(request);
    if (mode == MODE_STRUCTURED) {
        result = wf_cloudevent_read_structured(request->body, event, data, path, &error);
    } else if (mode == MODE_BINARY) {
        wf_buffer_append(data, request->body.data, request->body.length);
        result = wf_cloudevent_read_binary(event_header, (void *)(uintptr_t)request, event, path,
                                           &error);
    } else {
        gateway_event_count(gateway, EVENT_INVALID);
        gateway_send_problem(gateway, request->ticket, 415, TEXT_BAD_MEDIA_TYPE, "Content-Type",
                             NULL);
        return false;
    }
    if (result != 0) {
        const struct event_end end = {
            .receipt = EVENT_INVALID, .text = error.text, .field = path, .reason = "invalid"};
        send_refusal(gateway, request->ticket, &end);
    }
    return result == 0;
}

static void publish_event(struct gateway *gateway, uint64_t ticket, struct portal_place *place,
                          const struct wf_cloudevent *event, struct wf_bytes data)
{
    char path[WF_PATH_MAX] = "";
    struct wf_error error = {0};
    struct wf_door_event door = {0};
    struct event_end end;
    if (!event_judge(place, event, data, &door, &end, path, &error)) {
        send_refusal(gateway, ticket, &end);
    } else if (!portal_take(place, gateway->monotonic)) {
        gateway_event_count(gateway, EVENT_BUSY);
        gateway_send_busy(gateway, ticket, 429, 1000, TEXT_TOO_MANY);
    } else {
        struct publish *publish = calloc(1, sizeof *publish);
        WF_ASSERT(publish);
        *publish = (struct publish){.gateway = gateway, .ticket = ticket, .place = place};
        memcpy(publish->id, event->id, sizeof publish->id);
        memcpy(publish->subject, event->subject, sizeof publish->subject);
        event_hand_on(gateway, place, event, &door, on_published, publish);
    }
    wf_door_event_fini(&door);
}

/* ---- a batch ---- */

enum { BATCH_EVENTS = 500, BATCH_WINDOW = 32 /* asked of intake at a time */ };

struct batch_event {
    struct batch *batch;
    struct wf_cloudevent event;
    struct wf_door_event door;
    bool has_ended;
};

struct batch {
    struct gateway *gateway;
    uint64_t ticket;
    struct portal_place *place;
    json_t *results; /* one for each event, in order */
    bool is_busy;    /* events after a busy one are not sent, to keep their order */
    unsigned count, next, flying;
    unsigned ended[EVENT_BUSY + 1];
    struct batch_event events[];
};

static void end_event(struct batch_event *event, const struct event_end *end)
{
    struct batch *batch = event->batch;
    json_t *result = json_object();
    model_optional(result, "id", *event->event.id ? event->event.id : NULL);
    model_text(result, "status", event_word(end->receipt));
    model_optional(result, "receipt", end->proof);
    model_optional(result, "detail", end->text && *end->text ? end->text : NULL);
    model_optional(result, "field", end->field && *end->field ? end->field : NULL);
    model_optional(result, "reason", end->reason && *end->reason ? end->reason : NULL);
    if (end->receipt == EVENT_BUSY)
        model_number(result, "retryAfter", end->retry_after_ms / 1000 + 1);
    (void)json_array_set_new(batch->results, (size_t)(event - batch->events), result);
    gateway_event_count(batch->gateway, end->receipt);
    batch->ended[end->receipt]++;
    event->has_ended = true;
    wf_door_event_fini(&event->door);
}

/* 200 if all events were stored, 503 if all were busy, and otherwise 207. */
static void answer_batch(struct batch *batch)
{
    unsigned held = batch->ended[EVENT_ACCEPTED] + batch->ended[EVENT_DUPLICATE];
    if (batch->count && batch->ended[EVENT_BUSY] == batch->count) {
        json_decref(batch->results);
        gateway_send_busy(batch->gateway, batch->ticket, 503, WF_SECOND, TEXT_BATCH_BUSY);
    } else {
        json_t *object = json_object();
        (void)json_object_set_new(object, "results", batch->results);
        gateway_send_json(batch->gateway, batch->ticket, held == batch->count ? 200 : 207, object);
    }
    portal_done(batch->place);
    free(batch);
}

static void on_done(void *context, const struct wf_outcome *outcome);

static void go_on(struct batch *batch)
{
    static const struct event_end busy = {
        .receipt = EVENT_BUSY, .text = TEXT_AFTER_BUSY, .reason = "busy"};
    while (batch->next < batch->count && batch->flying < BATCH_WINDOW) {
        struct batch_event *event = &batch->events[batch->next++];
        if (event->has_ended)
            continue;
        if (batch->is_busy) {
            end_event(event, &busy);
            continue;
        }
        batch->flying++;
        event_hand_on(batch->gateway, batch->place, &event->event, &event->door, on_done, event);
    }
    if (!batch->flying)
        answer_batch(batch);
}

static void on_done(void *context, const struct wf_outcome *outcome)
{
    struct batch_event *event = context;
    struct event_end end = event_end_of(outcome);
    event->batch->flying--;
    event->batch->is_busy |= end.receipt == EVENT_BUSY;
    end_event(event, &end);
    go_on(event->batch);
}

static void read_batch_event(struct batch_event *event, struct wf_bytes text)
{
    char path[WF_PATH_MAX] = "";
    struct wf_error error = {0};
    struct wf_buffer data = {0};
    struct event_end end = {0};
    if (wf_cloudevent_read_structured(text, &event->event, &data, path, &error) != 0) {
        end = (struct event_end){
            .receipt = EVENT_INVALID, .text = error.text, .field = path, .reason = "invalid"};
        end_event(event, &end);
    } else if (!event_judge(event->batch->place, &event->event, wf_buffer_bytes(&data),
                            &event->door, &end, path, &error)) {
        end_event(event, &end);
    }
    wf_buffer_fini(&data);
}

/* Returns -1 if the body is not a list. */
static int count_events(struct wf_bytes body)
{
    struct wf_cloudevent_list list = {.rest = body};
    struct wf_bytes event;
    int count = 0, step;
    while ((step = wf_cloudevent_next(&list, &event)) > 0)
        count++;
    return step < 0 ? -1 : count;
}

/* Publishes the events of a batch and answers when the last one has ended.  GATEWAY 2.2. */
static void gateway_publish_batch(struct gateway *gateway, const struct wf_http_request *request,
                                  struct portal_place *place)
{
    struct wf_cloudevent_list list = {.rest = request->body};
    struct wf_bytes text;
    int count = count_events(request->body);
    if (count < 0 || count > BATCH_EVENTS) {
        gateway_event_count(gateway, EVENT_INVALID);
        gateway_send_problem(gateway, request->ticket, 400,
                             count < 0 ? TEXT_BAD_BATCH : TEXT_BATCH_TOO_LONG, NULL, "invalid");
        return;
    }
    if (!portal_take_batch(place, gateway->monotonic, (unsigned)count)) {
        gateway_event_count(gateway, EVENT_BUSY);
        gateway_send_busy(gateway, request->ticket, 429, 1000, TEXT_TOO_MANY);
        return;
    }
    struct batch *batch = calloc(1, sizeof *batch + (size_t)count * sizeof batch->events[0]);
    WF_ASSERT(batch);
    batch->gateway = gateway;
    batch->ticket = request->ticket;
    batch->place = place;
    batch->results = json_array();
    for (; wf_cloudevent_next(&list, &text) > 0; batch->count++) {
        (void)json_array_append_new(batch->results, json_null());
        batch->events[batch->count].batch = batch;
        read_batch_event(&batch->events[batch->count], text);
    }
    go_on(batch);
}

void serve_publish(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    struct wf_cloudevent event = {0};
    struct wf_buffer data = {0};
    struct portal_place *place = gateway_portal(gateway, request);
    (void)params;
    if (place && mode_of(request) == MODE_BATCH)
        gateway_publish_batch(gateway, request, place);
    else if (place && read_event(gateway, request, &event, &data))
        publish_event(gateway, request->ticket, place, &event, wf_buffer_bytes(&data));
    wf_buffer_fini(&data);
}
