/* The routes under /v1/webhook, by which a portal manages its own webhook; the token alone says whose it is.  Intake
 * keeps the address and the secret, and the courier knows the deliveries.  Every change is one WebhookOrdered act,
 * which order() checks and sends to intake.  Most routes then answer with the settings as they stand. */

#include "api.h"
#include "wf_seal.h"
#include "wf_text.h"
#include "wf_webhook.h"

#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>

#include "developer_texts.def"

#define ORDER(name) ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_##name
enum { URL_MAX = 500, CHANGE_COST = 25, TEST_POLL_MS = 50, DELIVERIES_KEPT = 100 };

static struct page_call call_of(struct page *page, enum wf_message message,
                                const ProtobufCMessage *payload)
{
    const char *owner =
        message == WF_MESSAGE_DELIVERIES_WANTED ? "courier/endpoint" : "intake/portal";
    api_act_as_portal(page);
    return (struct page_call){.message = message,
                              .to = page_format(page, "%s/%s", owner, page->portal_slot->id),
                              .payload = payload,
                              .is_optional = true};
}

/* Answers a failed call.  Known refusals get a sentence for portals, since intake's own are written for operators. */
static void send_failure(struct page *page, const struct page_answer *answer)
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
        if (strcmp(answer->reason, refusals[i].reason) == 0) {
            (void)api_refuse(page, refusals[i].status, refusals[i].text, refusals[i].field,
                             answer->reason);
            return;
        }
    }
    if (answer->reply == WF_REPLY_DENIED || strcmp(answer->reason, "portal-revoked") == 0)
        (void)api_refuse(page, 403, answer->text, NULL, "revoked");
    else
        (void)api_busy(page, 503, WF_SECOND, NULL);
}

/* ---- reading ---- */

/* NULL if the question has not been answered. */
static json_t *json_of(const struct page_answer *answer)
{
    const Endorse__V1__WebhookText *text =
        page_unpack(answer, &endorse__v1__webhook_text__descriptor);
    return text ? json_loads(text->json, 0, NULL) : NULL;
}

static void send_text(struct page *page, struct page_call call)
{
    const struct page_answer *answer = page_query(page, &call);
    json_t *object = json_of(answer);
    if (object)
        api_send(page, 200, object);
    else
        send_failure(page, answer);
}

static void send_settings(struct page *page, bool with_secret)
{
    Endorse__V1__WebhookWanted wanted = ENDORSE__V1__WEBHOOK_WANTED__INIT;
    wanted.secret = with_secret;
    if (api_query_only(page, "") && api_admit(page, 1, PORTAL_CREDIT, NULL))
        send_text(page, call_of(page, WF_MESSAGE_WEBHOOK_WANTED, &wanted.base));
}

void serve_webhook(struct page *page)
{
    send_settings(page, false);
}

void serve_webhook_secret(struct page *page)
{
    send_settings(page, true);
}

void serve_webhook_deliveries(struct page *page)
{
    Endorse__V1__DeliveriesWanted wanted = ENDORSE__V1__DELIVERIES_WANTED__INIT;
    int64_t after = 0, limit = 0;
    if (!api_query_only(page, "after limit") ||
        !api_number(page, "after", 0, INT64_MAX, TEXT_CURSOR_WRONG, &after) ||
        !api_limit(page, &limit) || !api_admit(page, 1, PORTAL_CREDIT, NULL))
        return;
    wanted.before = (uint64_t)after;
    wanted.limit = (uint32_t)limit;
    send_text(page, call_of(page, WF_MESSAGE_DELIVERIES_WANTED, &wanted.base));
}

/* ---- changing ---- */

/* Returns the act's key: a digest of the Idempotency-Key header or, without one, the request's form ID. */
static const char *key_of(struct page *page)
{
    const char *given = page_header(page, "Idempotency-Key");
    char key[PAGE_HEX + 1];
    uint8_t digest[32];
    if (!given || !given[0])
        return page->web.form_id;
    wf_sha256(wf_bytes_of(given), digest);
    return page_format(page, "%s", sodium_bin2hex(key, sizeof key, digest, PAGE_HEX / 2));
}

/* Checks the body against `fields` and sends intake the act.  `if_empty` is the sentence that refuses a body without
 * fields; NULL allows such a body.  True: the act is done. */
static bool order(struct page *page, Endorse__V1__WebhookOrder what, const struct api_field *fields,
                  const char *if_empty)
{
    Endorse__V1__WebhookOrdered ordered = ENDORSE__V1__WEBHOOK_ORDERED__INIT;
    const json_t *body = page->body;
    if (!api_body_only(page, fields))
        return false;
    if (if_empty && !json_object_size(body))
        return api_refuse(page, 400, if_empty, fields[0].name, "missing");
    /* A portal can run only one test at a time. */
    if (!api_admit(page, CHANGE_COST, what == ORDER(TEST) ? 1 : PORTAL_CREDIT, TEXT_HOOK_TESTING))
        return false;
    ordered.order = what;
    ordered.sets_url = json_object_get(body, "url") != NULL;
    ordered.url = wf_text_in(body, "url");
    ordered.sets_ed25519 = json_object_get(body, "ed25519") != NULL;
    ordered.ed25519 = wf_flag_in(body, "ed25519");
    ordered.secret = wf_text_in(body, "secret");
    ordered.ends_previous = json_is_false(json_object_get(body, "keepPrevious"));
    ordered.from = (uint64_t)wf_number_in(body, "from");
    struct page_call call = call_of(page, WF_MESSAGE_WEBHOOK_ORDERED, &ordered.base);
    call.key = key_of(page);
    const struct page_answer *answer = page_act(page, &call);
    if (!answer->is_ok)
        send_failure(page, answer);
    return answer->is_ok;
}

static bool is_url_or_null(const json_t *value)
{
    return json_is_null(value) || (json_is_string(value) && json_string_length(value) <= URL_MAX &&
                                   wf_text_is_url(json_string_value(value)));
}

static bool is_secret(const json_t *value)
{
    return json_is_string(value) && wf_webhook_secret_is_valid(json_string_value(value));
}

static bool is_sequence(const json_t *value)
{
    return json_integer_value(value) >= 1;
}

void serve_webhook_set(struct page *page)
{
    static const struct api_field fields[] = {
        {"url", is_url_or_null, TEXT_HOOK_URL}, {"ed25519", api_is_flag, TEXT_HOOK_FLAG}, {0}};
    if (order(page, ORDER(ENDPOINT), fields, TEXT_HOOK_MISSING))
        send_settings(page, false);
}

void serve_webhook_secret_set(struct page *page)
{
    static const struct api_field fields[] = {{"secret", is_secret, TEXT_HOOK_SECRET},
                                              {"keepPrevious", api_is_flag, TEXT_HOOK_FLAG},
                                              {0}};
    if (order(page, ORDER(SECRET), fields, NULL))
        send_settings(page, true);
}

void serve_webhook_push(struct page *page)
{
    static const struct api_field fields[] = {{"from", is_sequence, TEXT_HOOK_FROM}, {0}};
    if (order(page, ORDER(PUSH), fields, TEXT_HOOK_FROM))
        send_settings(page, false);
}

/* A test waits until its event, named by the act's key, is among the deliveries.  The stash marks it as ordered. */
void serve_webhook_test(struct page *page)
{
    Endorse__V1__DeliveriesWanted wanted = ENDORSE__V1__DELIVERIES_WANTED__INIT;
    if (!page_stashed(page) && order(page, ORDER(TEST), (const struct api_field[]){{0}}, NULL))
        page_stash(page, g_strdup(key_of(page)), g_free);
    const char *key = page_stashed(page);
    if (!key)
        return;
    wanted.limit = DELIVERIES_KEPT;
    struct page_call call = call_of(page, WF_MESSAGE_DELIVERIES_WANTED, &wanted.base);
    const json_t *deliveries =
        json_object_get(page_keep(page, json_of(page_query(page, &call))), "deliveries");
    json_t *delivery = wf_array_find(deliveries, "id", key);
    if (delivery)
        api_send(page, 200, json_incref(delivery));
    if (page->gateway->monotonic - page->arrived >= API_TIMEOUT)
        api_send(page, 202, json_pack("{s:s}", "id", key));
    if (page_may_answer(page)) {
        page_forget(page);
        page_pause(page, TEST_POLL_MS);
    }
}
