/* /v1/webhook: a portal manages its own webhook.  The token alone says whose it is.  Courier SPEC 3.6. */

#include "api_call.h"
#include "wf_say.h"
#include "wf_seal.h"
#include "wf_text.h"
#include "wf_webhook.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

#include "developer_texts.def"

enum { URL_MAX = 500, KEY_BYTES = 16, CHANGE_COST = 25, TEST_POLL_MS = 50, DELIVERIES_KEPT = 100 };

struct webhook_call {
    struct gateway_call call;
    bool of_secret;
};
static const struct gateway_call_kind reading = {sizeof(struct webhook_call), 1, NULL};
static const struct gateway_call_kind changing = {sizeof(struct webhook_call), CHANGE_COST, NULL};
static const struct gateway_call_kind testing = {sizeof(struct webhook_call), CHANGE_COST, NULL};

static void ask(struct gateway_call *call, enum wf_message message, const ProtobufCMessage *payload,
                wf_act_done_f *done)
{
    char *to = g_strconcat(message == WF_MESSAGE_DELIVERIES_WANTED ? "courier/endpoint/"
                                                                   : "intake/portal/",
                           call->place->id, NULL);
    gateway_call_ask(call, message, to, 0, payload, done);
    g_free(to);
}

/* Intake's own sentences are written for operators. */
static void send_failure(struct gateway_call *call, const struct wf_outcome *outcome)
{
    static const struct {
        const char *reason;
        unsigned status;
        const char *field, *text;
    } refusals[] = {{"webhook-refused", 422, "url", TEXT_HOOK_REFUSED},
                    {"no-webhook", 422, NULL, TEXT_HOOK_NONE},
                    {"outcome-unknown", 422, "from", TEXT_HOOK_NO_OUTCOME},
                    {"conflict", 409, "Idempotency-Key", TEXT_HOOK_KEY_USED}};
    for (size_t i = 0; i < G_N_ELEMENTS(refusals); i++) {
        if (strcmp(outcome->reason, refusals[i].reason) == 0) {
            gateway_call_refuse(call, refusals[i].status, refusals[i].text, refusals[i].field,
                                outcome->reason);
            return;
        }
    }
    if (outcome->reply == WF_REPLY_DENIED || strcmp(outcome->reason, "portal-revoked") == 0)
        gateway_call_refuse(call, 403, outcome->text, NULL, "revoked");
    else
        gateway_call_busy(call, 503, NULL);
}

/* ---- reading ---- */

/* NULL if the question failed. */
static json_t *json_of(const struct wf_outcome *outcome)
{
    Endorse__V1__WebhookText *text =
        endorse__v1__webhook_text__unpack(NULL, outcome->payload.length, outcome->payload.data);
    json_t *object = text && outcome->reply == WF_REPLY_OK ? json_loads(text->json, 0, NULL) : NULL;
    endorse__v1__webhook_text__free_unpacked(text, NULL);
    return object;
}

static void on_text(void *call, const struct wf_outcome *outcome)
{
    json_t *object = json_of(outcome);
    if (object)
        gateway_call_answer(call, 200, object);
    else
        send_failure(call, outcome);
}

static void show(struct gateway_call *call, bool secret)
{
    Endorse__V1__WebhookWanted wanted = ENDORSE__V1__WEBHOOK_WANTED__INIT;
    wanted.secret = secret;
    ask(call, WF_MESSAGE_WEBHOOK_WANTED, &wanted.base, on_text);
}

static void begin_reading(struct gateway *gateway, const struct wf_http_request *request,
                          bool secret)
{
    struct gateway_call *call = gateway_has_no_query(gateway, request)
                                    ? gateway_call_begin(gateway, request, &reading)
                                    : NULL;
    if (call)
        show(call, secret);
}

void serve_webhook(void *context, const struct wf_http_request *request,
                   const struct http_params *params)
{
    (void)params;
    begin_reading(context, request, false);
}

void serve_webhook_secret(void *context, const struct wf_http_request *request,
                          const struct http_params *params)
{
    (void)params;
    begin_reading(context, request, true);
}

static void ask_deliveries(struct gateway_call *call, int64_t before, int64_t limit,
                           wf_act_done_f *done)
{
    Endorse__V1__DeliveriesWanted wanted = ENDORSE__V1__DELIVERIES_WANTED__INIT;
    wanted.before = (uint64_t)before;
    wanted.limit = (uint32_t)limit;
    ask(call, WF_MESSAGE_DELIVERIES_WANTED, &wanted.base, done);
}

void serve_webhook_deliveries(void *context, const struct wf_http_request *request,
                              const struct http_params *params)
{
    struct gateway_call *call = NULL;
    struct http_form query;
    int64_t after = 0, limit = 0;
    (void)params;
    if (!gateway_query_only(context, request, &query, "after limit"))
        return;
    if (!gateway_query_number(&query, "after", 0, 0, INT64_MAX, &after))
        gateway_send_problem(context, request->ticket, 400, TEXT_CURSOR_WRONG, "after", "invalid");
    else if (gateway_query_limit(context, request, &query, &limit))
        call = gateway_call_begin(context, request, &reading);
    http_form_fini(&query);
    if (call)
        ask_deliveries(call, after, limit, on_text);
}

/* ---- a test waits until its event, named by the act's key, is among the deliveries ---- */

static void look_for_test(struct gateway_call *call);

static void on_test_page(void *context, const struct wf_outcome *outcome)
{
    struct gateway_call *call = context;
    json_t *page = json_of(outcome), *found = NULL, *delivery;
    size_t i;
    json_array_foreach(json_object_get(page, "deliveries"), i, delivery)
    {
        if (g_strcmp0(json_string_value(json_object_get(delivery, "id")), call->key) == 0)
            found = delivery;
    }
    if (found)
        gateway_call_answer(call, 200, json_incref(found));
    else if (call->gateway->monotonic - call->began >= GATEWAY_CALL_PATIENCE)
        gateway_call_answer(call, 202, json_pack("{s:s}", "id", call->key));
    else
        gateway_call_later(call, TEST_POLL_MS, look_for_test);
    json_decref(page);
}

static void look_for_test(struct gateway_call *call)
{
    ask_deliveries(call, 0, DELIVERIES_KEPT, on_test_page);
}

/* ---- changing ---- */

static void on_ordered(void *context, const struct wf_outcome *outcome)
{
    struct webhook_call *hook = context;
    bool was_done = outcome->reply == WF_REPLY_DUPLICATE && !outcome->reason[0];
    if (outcome->reply != WF_REPLY_OK && !was_done)
        send_failure(&hook->call, outcome);
    else if (hook->call.kind == &testing)
        gateway_call_later(&hook->call, TEST_POLL_MS, look_for_test);
    else
        show(&hook->call, hook->of_secret);
}

static void choose_key(struct gateway_call *call, const char *given)
{
    uint8_t bytes[32];
    struct wf_clock *clock = wf_worker_clock(call->gateway->worker);
    if (given && given[0])
        wf_sha256(wf_bytes_of(given), bytes);
    else
        clock->entropy(clock, bytes, KEY_BYTES);
    (void)sodium_bin2hex(call->key, sizeof call->key, bytes, KEY_BYTES);
}

static void send_order(struct webhook_call *hook, Endorse__V1__WebhookOrder what,
                       const json_t *body)
{
    Endorse__V1__WebhookOrdered order = ENDORSE__V1__WEBHOOK_ORDERED__INIT;
    order.order = what;
    order.sets_url = json_object_get(body, "url") != NULL;
    order.url = (char *)wf_text_in(body, "url");
    order.sets_ed25519 = json_object_get(body, "ed25519") != NULL;
    order.ed25519 = wf_flag_in(body, "ed25519");
    order.secret = (char *)wf_text_in(body, "secret");
    order.ends_previous = json_is_false(json_object_get(body, "keepPrevious"));
    order.from = (uint64_t)wf_number_in(body, "from");
    hook->of_secret = what == ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_SECRET;
    if (hook->call.kind == &testing && gateway_call_count(&hook->call) > 1)
        gateway_call_busy(&hook->call, 429, TEXT_HOOK_TESTING);
    else
        ask(&hook->call, WF_MESSAGE_WEBHOOK_ORDERED, &order.base, on_ordered);
}

/* `if_empty` refuses a body without fields; NULL allows it. */
static void begin_order(struct gateway *gateway, const struct wf_http_request *request,
                        Endorse__V1__WebhookOrder what, const struct gateway_field *fields,
                        const char *if_empty)
{
    struct webhook_call *hook = NULL;
    bool is_test = what == ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_TEST;
    json_t *body = gateway_body(gateway, request, fields);
    if (!body)
        return;
    if (if_empty && !json_object_size(body))
        gateway_send_problem(gateway, request->ticket, 400, if_empty, fields[0].name, "missing");
    else
        hook = gateway_call_begin(gateway, request, is_test ? &testing : &changing);
    if (hook) {
        choose_key(&hook->call, wf_http_header(request, "Idempotency-Key"));
        send_order(hook, what, body);
    }
    json_decref(body);
}

static bool is_url_or_null(const json_t *value)
{
    return json_is_null(value) || (json_is_string(value) && json_string_length(value) <= URL_MAX &&
                                   wf_text_is_url(json_string_value(value)));
}

static bool is_flag(const json_t *value)
{
    return json_is_boolean(value);
}

static bool is_secret(const json_t *value)
{
    return json_is_string(value) && wf_webhook_secret_is_valid(json_string_value(value));
}

static bool is_sequence(const json_t *value)
{
    return json_integer_value(value) >= 1;
}

void serve_webhook_set(void *context, const struct wf_http_request *request,
                       const struct http_params *params)
{
    static const struct gateway_field fields[] = {
        {"url", is_url_or_null, TEXT_HOOK_URL}, {"ed25519", is_flag, TEXT_HOOK_FLAG}, {0}};
    (void)params;
    begin_order(context, request, ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_ENDPOINT, fields,
                TEXT_HOOK_MISSING);
}

void serve_webhook_secret_set(void *context, const struct wf_http_request *request,
                              const struct http_params *params)
{
    static const struct gateway_field fields[] = {
        {"secret", is_secret, TEXT_HOOK_SECRET}, {"keepPrevious", is_flag, TEXT_HOOK_FLAG}, {0}};
    (void)params;
    begin_order(context, request, ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_SECRET, fields, NULL);
}

void serve_webhook_test(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    static const struct gateway_field fields[] = {{0}};
    (void)params;
    begin_order(context, request, ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_TEST, fields, NULL);
}

void serve_webhook_push(void *context, const struct wf_http_request *request,
                        const struct http_params *params)
{
    static const struct gateway_field fields[] = {{"from", is_sequence, TEXT_HOOK_FROM}, {0}};
    (void)params;
    begin_order(context, request, ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_PUSH, fields, TEXT_HOOK_FROM);
}
