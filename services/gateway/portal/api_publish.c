/* POST /v1/events, by which a portal publishes one CloudEvent or a batch.  serve_publish() authenticates the portal,
 * validates each event, takes its quota, and binds an Idempotency-Key to the events.  send_next_events() then sends
 * the events to intake, a window at a time, and on_done() takes each receipt and calls send_next_events() again.  An
 * event names the unanswered one before it about the same subject, so that intake keeps their order.  A struct batch
 * holds the request until every event has ended, so an event is reported as accepted only after intake's commit. */

#include "api.h"
#include "api_result.h"
#include "wf_cloudevent.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_log.h"
#include "wf_messages.h"
#include "wf_seal.h"
#include "wf_share.h"

#include "endorse/v1/internal.pb-c.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"
#include "request_texts.def"

enum event_receipt {
    EVENT_ACCEPTED,
    EVENT_DUPLICATE,
    EVENT_CONFLICT,
    EVENT_INVALID,
    EVENT_DENIED,
    EVENT_BUSY
};
static const struct {
    const char *word;
    unsigned status; /* of an event that came alone */
    enum gateway_counter counter;
} receipts[] = {[EVENT_ACCEPTED] = {"accepted", 202, GATEWAY_EVENTS_ACCEPTED},
                [EVENT_DUPLICATE] = {"duplicate", 200, GATEWAY_EVENTS_DUPLICATE},
                [EVENT_CONFLICT] = {"conflict", 422, GATEWAY_EVENTS_CONFLICT},
                [EVENT_INVALID] = {"invalid", 400, GATEWAY_EVENTS_INVALID},
                [EVENT_DENIED] = {"denied", 403, GATEWAY_EVENTS_DENIED},
                [EVENT_BUSY] = {"busy", 503, GATEWAY_EVENTS_BUSY}};

/* The result of one event.  Texts are static or borrowed from the outcome. */
struct event_end {
    enum event_receipt receipt;
    const struct wf_outcome *taken; /* accepted, duplicate */
    const char *text;               /* else: one sentence */
    const char *field, *reason;
    uint32_t retry_after_ms; /* busy */
};

static void gateway_event_count(struct gateway *gateway, enum event_receipt receipt)
{
    gateway->counters[receipts[receipt].counter]++;
}

static bool allows_association(const void *slot, const char *association)
{
    return portal_may_speak_for(slot, association);
}

/* Says why the portal may not send a valid event, and what it may send.  False: it may. */
static bool is_denied(const struct portal_slot *slot, const char *type,
                      const struct wf_door_event *door, struct event_end *end,
                      struct wf_buffer *text)
{
    const Endorse__V1__PortalCard *card = slot->card;
    struct wf_buffer names = {0};
    if (!portal_may_send(slot, type)) {
        *end = (struct event_end){.field = "type", .reason = "type-not-allowed"};
        wf_format_list(&names, (const char *const *)card->allowed_types, card->n_allowed_types);
        wf_buffer_format(text, "%s ", TEXT_TYPE_NOT_ALLOWED);
        wf_format_text(text, TEXT_TYPES_ALLOWED, {"names", wf_buffer_string(&names)});
    } else if (!wf_door_event_is_allowed(door, allows_association, slot)) {
        *end = (struct event_end){.field = "association", .reason = "association-not-allowed"};
        wf_format_list(&names, (const char *const *)card->associations, card->n_associations);
        wf_buffer_format(text, "%s ", TEXT_ASSOCIATION_NOT_ALLOWED);
        wf_format_text(text, TEXT_ASSOCIATIONS_ALLOWED, {"names", wf_buffer_string(&names)});
    } else {
        return false;
    }
    end->receipt = EVENT_DENIED;
    wf_buffer_fini(&names);
    return true;
}

static bool has_reason(const struct wf_outcome *outcome, const char *reason)
{
    return outcome->reply == WF_REPLY_BUSY && g_strcmp0(outcome->reason, reason) == 0;
}

static bool does_subject_wait(const struct wf_outcome *outcome)
{
    return has_reason(outcome, WF_REASON_DAMAGED) || has_reason(outcome, WF_REASON_NO_RULES);
}

static struct event_end event_end_of(const struct wf_outcome *outcome)
{
    bool is_explained = has_reason(outcome, WF_SHARE_REASON) || does_subject_wait(outcome);
    struct event_end end = {.text = outcome->text, .reason = outcome->reason};
    switch (outcome->reply) {
    case WF_REPLY_OK:
    case WF_REPLY_REFUSED: /* stored; its result gives the reason */
        return (struct event_end){.receipt = EVENT_ACCEPTED, .taken = outcome};
    case WF_REPLY_DUPLICATE:
        return (struct event_end){.receipt = EVENT_DUPLICATE, .taken = outcome};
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
                              .text = is_explained ? outcome->text : TEXT_EVENT_BUSY,
                              .reason = is_explained ? outcome->reason : "busy",
                              .retry_after_ms = outcome->retry_after_ms};
}

/* The answer depends on the header alone, so it does not tell which portals exist. */
static void send_unknown_token(struct gateway *gateway, const struct wf_http_request *request)
{
    const char *header = wf_http_header(request, "Authorization");
    char id[WF_ID_MAX + 1];
    struct wf_bytes token;
    if (!header)
        gateway_send_problem(gateway, request->ticket, 401, TEXT_TOKEN_NEEDED, NULL,
                             "token-missing");
    else if (!portal_token_read(header, id, &token))
        gateway_send_problem(gateway, request->ticket, 401, TEXT_TOKEN_MALFORMED, NULL,
                             "token-malformed");
    else
        gateway_send_problem(gateway, request->ticket, 401, TEXT_TOKEN_EXPIRED, NULL,
                             "token-expired");
}

struct portal_slot *gateway_portal(struct gateway *gateway, const struct wf_http_request *request)
{
    struct wf_error error = {0};
    struct portal_slot *slot = NULL;
    enum portal_answer answer = PORTAL_UNREADABLE;
    if (!gateway->intake.lost) {
        answer = portal_door_ask(&gateway->portals, gateway->intake.store,
                                 wf_http_header(request, "Authorization"), gateway->monotonic,
                                 &slot, &error);
        if (error.code != WF_LIMIT)
            (void)gateway_read_went(gateway, &gateway->intake, answer == PORTAL_UNREADABLE ? -1 : 0,
                                    &error);
    }
    switch (answer) {
    case PORTAL_KNOWN:
        return slot;
    case PORTAL_UNKNOWN:
        gateway_event_count(gateway, EVENT_DENIED);
        send_unknown_token(gateway, request);
        return NULL;
    case PORTAL_REVOKED:
        gateway_event_count(gateway, EVENT_DENIED);
        gateway_send_problem(gateway, request->ticket, 403, TEXT_PORTAL_REVOKED, NULL, "revoked");
        return NULL;
    case PORTAL_UNREADABLE:
        break;
    }
    gateway_event_count(gateway, EVENT_BUSY);
    gateway_send_problem(gateway, request->ticket, 503, TEXT_PORTALS_UNREADABLE, NULL, "busy");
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

/* Returns -1, and says why, if the body is not a list. */
static int count_events(struct wf_bytes body, struct wf_buffer *why)
{
    struct wf_cloudevent_list list = {.rest = body};
    struct wf_bytes event;
    int count = 0, step;
    while ((step = wf_cloudevent_next(&list, &event)) > 0)
        count++;
    g_autofree char *number = g_strdup_printf("%d", count + 1);
    if (step < 0 && list.has_begun)
        wf_format_text(why, TEXT_BATCH_BREAKS, {"number", number});
    else if (step < 0)
        wf_buffer_text(why, TEXT_BAD_BATCH);
    return step < 0 ? -1 : count;
}

/* Other parameters are ignored, but a misspelled dryRun must not store the event.  False: the request has been
 * answered. */
static bool read_dry_run(struct gateway *gateway, const struct wf_http_request *request,
                         bool *is_dry)
{
    struct wf_buffer detail = {0};
    const char *reason = NULL;
    if (!strcasestr(request->query, "dry"))
        return true;
    json_auto_t *query = json_object();
    (void)page_fields_read(query, wf_bytes_of(request->query), false);
    const char *wrong = api_wrong_parameter(query, request->query, "dryRun", &reason, &detail);
    const char *value = json_string_value(json_array_get(json_object_get(query, "dryRun"), 0));
    *is_dry = value && strcasecmp(value, "true") == 0;
    bool is_valid = !wrong && (!value || *is_dry || strcasecmp(value, "false") == 0);
    if (wrong)
        gateway_send_problem(gateway, request->ticket, 400, wf_buffer_string(&detail), wrong,
                             reason);
    else if (!is_valid)
        gateway_send_problem(gateway, request->ticket, 400, TEXT_BAD_DRY_RUN, "dryRun", "invalid");
    wf_buffer_fini(&detail);
    return is_valid;
}

/* ---- a request in hand: a single event is a batch of one ---- */

enum {
    BATCH_EVENTS = 500,
    BATCH_WINDOW = 32 /* asked of intake at a time */,
    REQUEST_KEY_MAX = 255
};

struct batch_event {
    struct batch *batch;
    struct wf_cloudevent event;
    struct wf_door_event door;
    bool is_in_flight, has_ended;
    bool is_busy;
    bool was_early; /* intake could not tell that the one before it was taken */
};

struct batch {
    struct gateway *gateway;
    uint64_t ticket;
    struct portal_slot *slot;
    json_t *results; /* one for each event, in order; NULL: a single event, answered as it ends */
    bool is_dry;
    bool has_credit;
    bool is_busy; /* intake is, so no more events are sent */
    unsigned count, next, in_flight;
    unsigned ended[EVENT_BUSY + 1];
    struct batch_event events[];
};

static void batch_free(struct batch *batch)
{
    for (unsigned i = 0; i < batch->count; i++)
        wf_door_event_fini(&batch->events[i].door);
    if (batch->has_credit)
        portal_done(batch->slot);
    json_decref(batch->results);
    free(batch);
}

/* ---- the answer ---- */

/* With the portal's quota, as draft-ietf-httpapi-ratelimit-headers writes it. */
static void send_answer(const struct batch *batch, struct wf_http_response response)
{
    char policy[64], left[64];
    struct portal_quota quota = portal_quota(batch->slot, batch->gateway->monotonic);
    (void)snprintf(policy, sizeof policy, "\"events\";q=%" PRId64 ";w=%d", quota.max,
                   PORTAL_BURST_S);
    (void)snprintf(left, sizeof left, "\"events\";r=%" PRId64 ";t=%" PRId64, quota.left,
                   ((quota.left ? quota.until_full : quota.until_next) + WF_SECOND - 1) /
                       WF_SECOND);
    http_field(&response, "RateLimit-Policy", policy);
    http_field(&response, "RateLimit", left);
    wf_http_answer(batch->gateway->site.http, batch->ticket, &response);
}

/* Takes ownership of the object.  With a subject, Location points to its events. */
static void send_object(const struct batch *batch, unsigned status, json_t *object,
                        const char *subject)
{
    struct wf_buffer body = {0}, location = {0};
    wf_json_dump(object, &body);
    struct wf_http_response response = {
        .status = status, .type = "application/json", .body = wf_buffer_bytes(&body)};
    if (subject) {
        wf_buffer_text(&location, "/v1/events?subject=");
        http_url_component(&location, subject);
        http_field(&response, "Location", wf_buffer_string(&location));
    }
    send_answer(batch, response);
    wf_buffer_fini(&location);
    wf_buffer_fini(&body);
    json_decref(object);
}

static void send_refusal(const struct batch *batch, unsigned status, const struct event_end *end)
{
    char seconds[16];
    struct wf_buffer body = {0};
    struct wf_http_response response = {0};
    bool is_busy = end->receipt == EVENT_BUSY;
    http_problem(&response, &body, status, end->text, end->field, is_busy ? "busy" : end->reason);
    (void)snprintf(seconds, sizeof seconds, "%u", end->retry_after_ms / 1000 + 1);
    if (is_busy)
        http_field(&response, "Retry-After", seconds);
    send_answer(batch, response);
    wf_buffer_fini(&body);
}

static void count_end(const struct batch *batch, const struct event_end *end)
{
    gateway_event_count(batch->gateway, end->receipt);
    if (!end->taken)
        wf_log(WF_LOG_TURNED_AWAY, "door=http portal=%s cause=%s", batch->slot->id,
               end->reason && *end->reason ? end->reason : receipts[end->receipt].word);
}

/* Refuses the whole request, of which no event has gone to intake. */
static void turn_away(struct batch *batch, unsigned status, struct event_end end)
{
    count_end(batch, &end);
    send_refusal(batch, status, &end);
    batch_free(batch);
}

static json_t *end_json(const struct batch_event *event, const struct event_end *end)
{
    bool is_dry = event->batch->is_dry;
    json_t *object = json_object();
    wf_put_optional(object, "id", event->event.id);
    wf_put_optional(object, "status",
                    is_dry && end->receipt == EVENT_ACCEPTED ? "judged"
                                                             : receipts[end->receipt].word);
    wf_put_optional(object, "detail", end->text);
    wf_put_optional(object, "field", end->field);
    wf_put_optional(object, "reason", end->reason);
    if (end->receipt == EVENT_BUSY)
        wf_put_number(object, "retryAfter", end->retry_after_ms / 1000 + 1);
    if (!end->taken)
        return object;
    struct wf_arena arena;
    wf_arena_init(&arena, end->taken->payload.length + WF_KIB);
    wf_put_optional(object, "receipt", end->taken->receipt);
    if (is_dry)
        wf_put_flag(object, "dryRun", true);
    gateway_result_add(object, wf_result_of(end->taken, &arena));
    wf_arena_fini(&arena);
    return object;
}

static void end_event(struct batch_event *event, const struct event_end *end)
{
    struct batch *batch = event->batch;
    unsigned status = receipts[end->receipt].status;
    if (batch->results)
        (void)json_array_set_new(batch->results, (size_t)(event - batch->events),
                                 end_json(event, end));
    else if (!end->taken)
        send_refusal(batch, status, end);
    else if (batch->is_dry)
        send_object(batch, 200, end_json(event, end), NULL);
    else
        send_object(batch, status, end_json(event, end), event->event.subject);
    if (!batch->is_dry)
        count_end(batch, end);
    batch->ended[end->receipt]++;
    event->has_ended = true;
    event->is_busy = end->receipt == EVENT_BUSY;
}

/* 200 if all events were stored, 503 if all were busy, and otherwise 207. */
static void answer_batch(const struct batch *batch)
{
    const struct event_end busy = {
        .receipt = EVENT_BUSY, .text = TEXT_BATCH_BUSY, .retry_after_ms = WF_SECOND};
    unsigned stored = batch->ended[EVENT_ACCEPTED] + batch->ended[EVENT_DUPLICATE];
    if (batch->count && batch->ended[EVENT_BUSY] == batch->count)
        send_refusal(batch, 503, &busy);
    else
        send_object(batch, stored == batch->count ? 200 : 207,
                    json_pack("{sO}", "results", batch->results), NULL);
}

/* ---- asking intake ---- */

static void ask_intake(const struct batch *batch, const char *kind, const char *id,
                       struct wf_ask ask)
{
    char actor[WF_ID_MAX + 8], to[WF_ADDRESS_MAX + 1];
    struct wf_address address = wf_address_make(WF_INTAKE, kind, id);
    (void)snprintf(actor, sizeof actor, "portal/%s", batch->slot->id);
    wf_address_format(&address, to);
    ask.to = to;
    ask.actor = actor;
    ask.is_dry = batch->is_dry;
    ask.timeout = GATEWAY_ASK_MS;
    wf_worker_ask(batch->gateway->worker, &ask);
}

static void on_done(void *context, const struct wf_outcome *outcome);

/* The nearest earlier event about the same subject that is unanswered or busy, or NULL. */
static const struct batch_event *open_before(const struct batch_event *event)
{
    for (const struct batch_event *other = event; other != event->batch->events;) {
        other--;
        if ((!other->has_ended || other->is_busy) && strcmp(other->door.id, event->door.id) == 0 &&
            strcmp(other->door.kind, event->door.kind) == 0)
            return other;
    }
    return NULL;
}

/* Sends events to intake until BATCH_WINDOW of them are in flight.  When none is left in flight, it answers the
 * request and frees the batch. */
static void send_next_events(struct batch *batch)
{
    static const struct event_end busy = {
        .receipt = EVENT_BUSY, .text = TEXT_AFTER_BUSY, .reason = "busy"};
    for (; batch->next < batch->count && batch->in_flight < BATCH_WINDOW; batch->next++) {
        struct batch_event *event = &batch->events[batch->next];
        if (event->has_ended || event->is_in_flight)
            continue;
        const struct batch_event *before = open_before(event);
        if (batch->is_busy || (before && before->is_busy)) {
            end_event(event, &busy);
            continue;
        }
        /* Intake turned this event back as early, so it now waits until the one before it has ended. */
        if (before && event->was_early)
            break;
        event->is_in_flight = true;
        batch->in_flight++;
        ask_intake(batch, event->door.kind, event->door.id,
                   (struct wf_ask){.message = (enum wf_message)event->door.message,
                                   .key = event->event.id,
                                   .after_key = before ? before->event.id : NULL,
                                   .traceparent = event->event.traceparent,
                                   .happened = event->event.time,
                                   .payload = wf_buffer_bytes(&event->door.payload),
                                   .done = on_done,
                                   .context = event});
    }
    if (batch->in_flight)
        return;
    if (batch->results)
        answer_batch(batch);
    batch_free(batch);
}

static void on_done(void *context, const struct wf_outcome *outcome)
{
    struct batch_event *event = context;
    struct batch *batch = event->batch;
    struct event_end end = event_end_of(outcome);
    event->is_in_flight = false;
    batch->in_flight--;
    /* An early event is sent again.  A busy one stops the rest of the batch, unless only its subject waits. */
    if (has_reason(outcome, WF_REASON_EARLY)) {
        event->was_early = true;
        batch->next = MIN(batch->next, (unsigned)(event - batch->events));
    } else {
        batch->is_busy |= end.receipt == EVENT_BUSY && !does_subject_wait(outcome);
        end_event(event, &end);
    }
    send_next_events(batch);
}

/* ---- Idempotency-Key: bound to the request's events before any of them is sent. ---- */

static void on_key_bound(void *context, const struct wf_outcome *outcome)
{
    struct event_end end = event_end_of(outcome);
    if (end.receipt == EVENT_CONFLICT)
        end = (struct event_end){.receipt = EVENT_CONFLICT,
                                 .text = TEXT_REQUEST_KEY_CONFLICT,
                                 .field = "Idempotency-Key",
                                 .reason = "idempotency-conflict"};
    if (end.taken)
        send_next_events(context);
    else
        turn_away(context, receipts[end.receipt].status, end);
}

/* Subjects and IDs are enough, because each ID is bound to its content in turn. */
static void digest_events(const struct batch *batch, uint8_t digest[static 32])
{
    struct wf_buffer names = {0};
    for (unsigned i = 0; i < batch->count; i++)
        wf_buffer_format(&names, "%s %s\n", batch->events[i].event.subject,
                         batch->events[i].event.id);
    wf_sha256(wf_buffer_bytes(&names), digest);
    wf_buffer_fini(&names);
}

static void bind_key(struct batch *batch, const char *key)
{
    Endorse__V1__RequestKeyUsed used = ENDORSE__V1__REQUEST_KEY_USED__INIT;
    struct wf_buffer packed = {0};
    uint8_t digest[32];
    char name[33];
    wf_sha256(wf_bytes_of(key), digest);
    (void)sodium_bin2hex(name, sizeof name, digest, sizeof name / 2);
    digest_events(batch, digest);
    used.events_sha256 = (ProtobufCBinaryData){.data = digest, .len = sizeof digest};
    wf_pack(&used.base, &packed);
    /* The last two digits spread the keys over the partitions. */
    ask_intake(batch, "request", name + strlen(name) - 2,
               (struct wf_ask){.message = WF_MESSAGE_REQUEST_KEY_USED,
                               .key = name,
                               .traceparent = "",
                               .payload = wf_buffer_bytes(&packed),
                               .done = on_key_bound,
                               .context = batch});
    wf_buffer_fini(&packed);
}

/* ---- the request ---- */

/* Validates and authorizes the batch's next event, and ends it if that fails.  `binary` is the request whose headers
 * have the attributes, or NULL. */
static void read_event(struct batch *batch, struct wf_bytes body,
                       const struct wf_http_request *binary)
{
    struct batch_event *event = &batch->events[batch->count++];
    char path[WF_PATH_MAX] = "";
    struct wf_error error = {0};
    struct wf_buffer data = {0}, text = {0};
    struct event_end end = {.receipt = EVENT_INVALID, .field = path, .reason = "invalid"};
    event->batch = batch;
    if (binary ? wf_cloudevent_read_binary(event_header, (void *)(uintptr_t)binary, &event->event,
                                           path, &error)
               : wf_cloudevent_read_structured(body, &event->event, &data, path, &error))
        wf_buffer_text(&text, error.text);
    else if (wf_door_event_from_json(&event->event, binary ? body : wf_buffer_bytes(&data),
                                     &event->door, path, &error))
        end.reason = wf_door_event_explain(event->event.type, path, &error, &text);
    if (text.length || is_denied(batch->slot, event->event.type, &event->door, &end, &text)) {
        end.text = wf_buffer_string(&text);
        end_event(event, &end);
    }
    wf_buffer_fini(&data);
    wf_buffer_fini(&text);
}

/* take_quota() and the next two functions return false when they have answered the request and
 * freed the batch. */
static bool take_quota(struct batch *batch, unsigned count)
{
    wf_time now = batch->gateway->monotonic;
    batch->has_credit = portal_take_batch(batch->slot, now, count);
    if (batch->has_credit)
        return true;
    turn_away(
        batch, 429,
        (struct event_end){.receipt = EVENT_BUSY,
                           .text = TEXT_TOO_MANY,
                           .retry_after_ms = (uint32_t)portal_quota(batch->slot, now).until_next});
    return false;
}

static bool read_single(struct batch *batch, const struct wf_http_request *request)
{
    read_event(batch, request->body, mode_of(request) == MODE_BINARY ? request : NULL);
    if (!batch->events[0].has_ended)
        return take_quota(batch, 1);
    batch_free(batch);
    return false;
}

static bool read_batch(struct batch *batch, struct wf_bytes body, unsigned count)
{
    struct wf_cloudevent_list list = {.rest = body};
    struct wf_bytes text;
    if (!take_quota(batch, count))
        return false;
    batch->results = json_array();
    while (wf_cloudevent_next(&list, &text) > 0) {
        wf_append(batch->results, json_null());
        read_event(batch, text, NULL);
    }
    return true;
}

/* Returns how many events the request has, or answers it and returns -1. */
static int check_request(struct gateway *gateway, const struct wf_http_request *request,
                         const char *key)
{
    enum mode mode = mode_of(request);
    struct wf_buffer why = {0};
    int count = mode == MODE_BATCH && request->body.length ? count_events(request->body, &why) : 1;
    if (mode == MODE_OTHER)
        gateway_send_problem(gateway, request->ticket, 415, TEXT_BAD_MEDIA_TYPE, "Content-Type",
                             NULL);
    else if (!request->body.length)
        gateway_send_problem(gateway, request->ticket, 400, TEXT_EMPTY_BODY, NULL, "invalid");
    else if (count < 0 || count > BATCH_EVENTS)
        gateway_send_problem(gateway, request->ticket, 400,
                             count < 0 ? wf_buffer_string(&why) : TEXT_BATCH_TOO_LONG, NULL,
                             "invalid");
    else if (key && strlen(key) > REQUEST_KEY_MAX)
        gateway_send_problem(gateway, request->ticket, 400, TEXT_BAD_REQUEST_KEY, "Idempotency-Key",
                             "invalid");
    else
        return count;
    wf_buffer_fini(&why);
    gateway_event_count(gateway, EVENT_INVALID);
    return -1;
}

void serve_publish(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    struct gateway *gateway = context;
    const char *key = wf_http_header(request, "Idempotency-Key");
    struct portal_slot *slot = gateway_portal(gateway, request);
    bool is_dry = false;
    (void)params;
    if (!slot || !read_dry_run(gateway, request, &is_dry))
        return;
    int count = check_request(gateway, request, key);
    if (count < 0)
        return;
    struct batch *batch = calloc(1, sizeof *batch + (size_t)count * sizeof batch->events[0]);
    WF_ASSERT(batch);
    *batch = (struct batch){
        .gateway = gateway, .ticket = request->ticket, .slot = slot, .is_dry = is_dry};
    if (!(mode_of(request) == MODE_BATCH ? read_batch(batch, request->body, (unsigned)count)
                                         : read_single(batch, request)))
        return;
    if (key && *key && count && !is_dry)
        bind_key(batch, key);
    else
        send_next_events(batch);
}
