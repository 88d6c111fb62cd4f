/* Connects the machine of one portal's webhook (endpoint_core.c) to the runtime.  In order, this file decodes messages
 * into events, maps the state to its stored field, turns a decision into jobs for webhook_sender.c and reports to
 * intake, and words the state and its events for operators. */
#include "endpoint_codec.h"

#include "courier_codec.h"
#include "courier_pending.h"
#include "migrations/courier_format1.h"
#include "record_collection.h"
#include "webhook_deliveries.h"
#include "wf_format_text.h"
#include "wf_member.h"

#include "endorse/v1/internal.pb-c.h"

#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "courier_texts.def"

typedef Endorse__V1__WebhookAttempted webhook_attempted;

static const char *const state_names[] = {
#define ENDPOINT_STATE(symbol, name) name,
#include "endpoint_states.def"
#undef ENDPOINT_STATE
};

/* ---- messages ---- */

int endpoint_decode_set(void *service, const ProtobufCMessage *payload, void *event_at,
                        struct wf_error *error)
{
    (void)service;
    const Endorse__V1__EndpointSet *message = (const Endorse__V1__EndpointSet *)payload;
    struct endpoint_event *event = event_at;
    struct wf_payload_reader reader = {.error = error};
    event->kind = message->enabled && message->url[0] ? ENDPOINT_ON_SET_ON : ENDPOINT_ON_SET_OFF;
    if (event->kind == ENDPOINT_ON_SET_ON)
        courier_take_clean(&reader, event->url, sizeof event->url, message->url, "url");
    event->next = message->next;
    event->latest = message->latest;
    return reader.bad ? -1 : 0;
}

int endpoint_decode_requested(void *service, const ProtobufCMessage *payload, void *event_at,
                              struct wf_error *error)
{
    (void)service;
    const Endorse__V1__WebhookRequested *message = (const Endorse__V1__WebhookRequested *)payload;
    struct endpoint_event *event = event_at;
    if (message->test_id[0]) {
        struct wf_payload_reader reader = {.error = error};
        event->kind = ENDPOINT_ON_TEST;
        PAYLOAD_TEXT(&reader, event->request.id, message, test_id);
        return reader.bad ? -1 : 0;
    }
    event->kind = ENDPOINT_ON_REQUESTED;
    event->sequence = message->sequence;
    return event->sequence ? 0 : wf_fail(error, WF_INVALID, "sequence: begins at 1");
}

static void take_request(struct wf_payload_reader *reader, const Endorse__V1__WebhookDelivery *from,
                         struct endpoint_request *request)
{
    PAYLOAD_TEXT(reader, request->id, from, id);
    PAYLOAD_TEXT(reader, request->type, from, type);
    request->at = from->at_ms;
    request->duration_ms = from->duration_ms;
    request->status = from->status;
}

int endpoint_decode_attempted(void *service, const ProtobufCMessage *payload, void *event_at,
                              struct wf_error *error)
{
    /* The other results are only those of letters. */
    static const enum endpoint_kind kinds[] = {[ATTEMPT(ACCEPTED)] = ENDPOINT_ON_ACCEPTED,
                                               [ATTEMPT(FAILED)] = ENDPOINT_ON_FAILED,
                                               [ATTEMPT(UNCERTAIN)] = ENDPOINT_ON_FAILED,
                                               [ATTEMPT(REJECTED)] = ENDPOINT_ON_REJECTED,
                                               [ATTEMPT(STALLED)] = ENDPOINT_ON_STALLED};
    (void)service;
    const webhook_attempted *message = (const webhook_attempted *)payload;
    struct endpoint_event *event = event_at;
    if ((size_t)message->result >= sizeof kinds / sizeof kinds[0] || !kinds[message->result])
        return wf_fail(error, WF_INVALID, "result: not one of the list");
    event->kind = kinds[message->result];
    event->attempt = message->attempt;
    event->retry_after_s = message->retry_after_s;
    event->sequence = message->sequence;
    struct wf_payload_reader reader = {.error = error};
    courier_take_clean(&reader, event->detail, sizeof event->detail, message->detail, "detail");
    if (message->is_test)
        event->kind = ENDPOINT_ON_TESTED;
    if (message->delivery)
        take_request(&reader, message->delivery, &event->request);
    return reader.bad ? -1 : 0;
}

/* ---- stored: "head" alone ---- */

static const char *state_name(int value)
{
    return state_names[value];
}

static const struct record_member head[] = {
    RECORD_ENUM(1, endpoint, state, state_name, ENDPOINT_STATE_COUNT),
    RECORD(2, TEXT, endpoint, url),
    RECORD(3, INT, endpoint, attempt),
    RECORD(4, INT, endpoint, failures),
    RECORD(5, LONG, endpoint, failing_since),
    RECORD(6, LONG, endpoint, due),
    RECORD(7, LONG, endpoint, delivered),
    RECORD(8, INT, endpoint, unreported),
    RECORD(9, TEXT, endpoint, detail),
    RECORD(10, LONG, endpoint, latest),
    RECORD(11, LONG, endpoint, requests),
    RECORD(12, LONG, endpoint, excused),
    RECORD(13, INT, endpoint, stalls),
    RECORD(14, LONG, endpoint, stalled_since),
    RECORD(15, TEXT, endpoint, trouble),
    RECORD(16, BOOL, endpoint, was_failing),
    RECORD(17, INT, endpoint, notice),
    RECORD(18, LONG, endpoint, outage_since),
    RECORD(19, LONG, endpoint, notice_due),
};

static void write_endpoint(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
}

static int read_endpoint(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *first = wf_fields_find(fields, "head");
    return first ? record_read(RECORD_TABLE(head), first->value, state, error)
                 : courier_read_json_endpoint(fields, state, error);
}

/* ---- for operations ---- */

static json_t *head_json(const struct endpoint *endpoint)
{
    json_t *object = json_pack(
        "{s:s s:s s:I s:I s:I s:I s:I s:I s:I s:s}", "state", state_names[endpoint->state], "url",
        endpoint->url, "attempt", (json_int_t)endpoint->attempt, "failures",
        (json_int_t)endpoint->failures, "failingSinceMs", (json_int_t)endpoint->failing_since,
        "dueMs", (json_int_t)endpoint->due, "delivered", (json_int_t)endpoint->delivered, "latest",
        (json_int_t)endpoint->latest, "unreported", (json_int_t)endpoint->unreported, "detail",
        endpoint->detail);
    return object ? object : json_object(); /* a stored text is not UTF-8 */
}

/* ---- plans ---- */

#define CHECK_NOTICE(name)                                                                         \
    static_assert((int)ENDPOINT_NOTICE_##name == (int)ENDORSE__V1__WEBHOOK_NOTICE__NOTICE_##name,  \
                  "the notices are the wire's")
CHECK_NOTICE(FAILING);
CHECK_NOTICE(STOPPED);
CHECK_NOTICE(RECOVERED);

static void perform(const struct endpoint *after, const char *test_id, struct wf_plan *plan)
{
    struct endpoint_job job = {.attempt = after->attempt, .after = after->delivered};
    memcpy(job.url, after->url, sizeof job.url);
    memcpy(job.test_id, test_id, strlen(test_id) + 1);
    wf_plan_perform(plan, &job, sizeof job);
}

static wf_time stalled_since(const struct endpoint *endpoint)
{
    return endpoint_is_stalled(endpoint) ? endpoint->stalled_since : WF_NEVER;
}

static int plan_endpoint(void *service, const void *before, const void *event_at,
                         struct wf_verdict verdict, const void *after_at, const void *effects_at,
                         struct wf_plan *plan, struct wf_error *error)
{
    (void)service;
    (void)error;
    const struct endpoint_event *event = event_at;
    const struct endpoint *after = after_at;
    const struct endpoint_effects *effects = effects_at;
    if (verdict.step != WF_APPLIED)
        return 0;
    const struct endpoint *was = before;
    bool has_moved = after->delivered > was->delivered;
    wf_plan_pending(plan, endpoint_pending(after, wf_plan_now(plan)),
                    has_moved && event->kind == ENDPOINT_ON_ACCEPTED);
    endpoint_list_if_given_up(event->meta.self.id, before, after, plan);
    wf_plan_watch(plan, WF_CONDITION_WEBHOOK_STALLED, stalled_since(before), stalled_since(after));
    if (has_moved && event->kind == ENDPOINT_ON_SET_ON && was->latest > was->delivered)
        wf_plan_skip(plan);
    if (effects->send)
        perform(after, "", plan);
    if (effects->test)
        perform(after, event->request.id, plan);
    if (event->request.at)
        webhook_deliveries_add(plan, after->requests, event);
    if (effects->report) {
        Endorse__V1__WebhookReported reported = ENDORSE__V1__WEBHOOK_REPORTED__INIT;
        reported.sequence = after->delivered;
        reported.disabled = effects->disabled;
        reported.failing = effects->failing;
        reported.detail = after->detail;
        if (effects->notice)
            reported.notice = (Endorse__V1__WebhookNotice)after->notice;
        wf_plan_send(plan, WF_MESSAGE_WEBHOOK_REPORTED, event->meta.self.id, &reported.base);
    }
    return 0;
}

/* ---- stories ---- */

static void format_event(const void *event_at, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[] = {
#define WF_TRANSITIONS(event, ...) TEXT_HOOK_ON_##event,
#include "endpoint_transitions.def"
#undef WF_TRANSITIONS
    };
    const struct endpoint_event *event = event_at;
    (void)locale;
    wf_format_text(out, texts[event->kind], {"number", wf_number(event->sequence)},
                   {"attempt", wf_number(event->attempt)}, {"result", event->detail});
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    static const char *const texts[] = {
#define ENDPOINT_STATE(symbol, name) TEXT_HOOK_IN_##symbol,
#include "endpoint_states.def"
#undef ENDPOINT_STATE
    };
    const struct endpoint *endpoint = state;
    struct wf_buffer time = {0};
    (void)policy;
    wf_format_text(out, texts[endpoint->state], {"time", courier_moment(endpoint->due, &time)},
                   {"delivered", wf_number(endpoint->delivered)},
                   {"latest", wf_number(endpoint->latest)});
    wf_buffer_fini(&time);
}

static void show(const void *state, struct wf_buffer *json)
{
    const struct endpoint *endpoint = state;
    json_t *object = head_json(endpoint);
    uint64_t behind =
        endpoint->latest > endpoint->delivered ? endpoint->latest - endpoint->delivered : 0;
    wf_put_number(object, "queued", (json_int_t)behind);
    if (endpoint->stalls) {
        wf_put_number(object, "stalls", endpoint->stalls);
        wf_put_number(object, "stalledSinceMs", endpoint->stalled_since);
        wf_put_text(object, "trouble", endpoint->trouble);
    }
    courier_show(object, json);
}

const struct wf_machine endpoint_machine = {
    .kind = "endpoint",
    .state_size = sizeof(struct endpoint),
    .event_size = sizeof(struct endpoint_event),
    .effects_size = sizeof(struct endpoint_effects),
    .step = endpoint_step,
    .next_deadline = endpoint_next_deadline,
    .is_valid = endpoint_is_valid,
    .read = read_endpoint,
    .write = write_endpoint,
    .plan = plan_endpoint,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = show,
};
