/* Supports a portal that manages its own webhook.  portal_seal_order() seals a secret that the portal chose, before the
 * order is journaled.  portal_webhook_answer() gives the portal its webhook's settings, or its current secret, as
 * JSON. */
#include "intake.h"
#include "portal_codec.h"
#include "portal_plan.h"
#include "wf_config.h"
#include "wf_json.h"
#include "wf_webhook.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

static_assert(PORTAL_SEALED + 1 == WF_WEBHOOK_SEALED_TEXT, "a sealed secret fits the state");

enum { ORDER_ARENA = 8 * 1024 };

static int seal_secret(const struct intake *intake, const char *portal, const char *secret,
                       char sealed[static WF_WEBHOOK_SEALED_TEXT], struct wf_error *error)
{
    uint8_t key[32];
    if (!wf_webhook_secret_is_valid(secret))
        return wf_fail(error, WF_INVALID, "secret must be whsec_ and 24 to 64 bytes in base64");
    if (wf_config_key(wf_worker_config(intake->worker), "webhook-key", key, error))
        return -1;
    wf_webhook_seal(key, portal, secret, sealed);
    explicit_bzero(key, sizeof key);
    return 0;
}

int portal_seal_order(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                      struct wf_buffer *kept, struct wf_error *error)
{
    char sealed[WF_WEBHOOK_SEALED_TEXT] = "";
    struct wf_arena arena;
    wf_arena_init(&arena, ORDER_ARENA);
    Endorse__V1__WebhookOrdered *order = (Endorse__V1__WebhookOrdered *)wf_unpack(
        &endorse__v1__webhook_ordered__descriptor, payload, &arena);
    WF_ASSERT(order); /* the runtime has validated it */
    int result =
        order->secret[0] ? seal_secret(service, meta->self.id, order->secret, sealed, error) : 0;
    order->secret = "";
    order->sealed_secret = sealed;
    wf_pack(&order->base, kept);
    wf_arena_fini(&arena);
    return result;
}

static const char *state_of(const struct portal_state *portal)
{
    if (!portal->webhook_url[0])
        return "none";
    if (portal->webhook_off)
        return "stopped";
    return portal->webhook_failing ? "failing" : "active";
}

static json_t *settings_json(const uint8_t key[static 32], const char *id,
                             const struct portal_state *portal)
{
    char public_key[WF_WEBHOOK_PUBLIC_KEY_TEXT];
    wf_webhook_public_key(key, id, public_key);
    return json_pack("{s:s? s:s s:b s:s s:I s:I}", "url",
                     portal->webhook_url[0] ? portal->webhook_url : NULL, "state", state_of(portal),
                     "ed25519", portal->signs_ed25519, "publicKey", public_key, "delivered",
                     (json_int_t)portal->delivered, "last", (json_int_t)portal->outcomes);
}

static json_t *secret_json(const uint8_t key[static 32], const char *id,
                           const struct portal_state *portal, wf_time now)
{
    char secret[WF_WEBHOOK_SECRET_TEXT], until[WF_TIME_TEXT];
    wf_webhook_secret(key, id, portal->webhook_secret, portal->sealed_secret, secret);
    wf_time_format(portal->former_secret_until, until);
    return json_pack("{s:s s:s?}", "secret", secret, "previousUntil",
                     now < portal->former_secret_until ? until : NULL);
}

int portal_webhook_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const struct portal_state *portal = state;
    Endorse__V1__WebhookText text = ENDORSE__V1__WEBHOOK_TEXT__INIT;
    struct wf_buffer json = {0};
    uint8_t key[32];
    (void)service;
    if (!portal || portal->state != PORTAL_ACTIVE)
        return wf_fail(error, WF_DENIED, "%s", portal_reasons[PORTAL_REASON_REVOKED].text);
    if (wf_config_key(wf_worker_config(worker), "webhook-key", key, error))
        return -1;
    json_t *object = ((const Endorse__V1__WebhookWanted *)payload)->secret
                         ? secret_json(key, id, portal, wf_worker_now(worker))
                         : settings_json(key, id, portal);
    explicit_bzero(key, sizeof key);
    wf_json_dump(object, &json);
    wf_buffer_append(&json, "", 1);
    text.json = (char *)json.data;
    wf_pack(&text.base, reply);
    wf_buffer_fini(&json);
    json_decref(object);
    return 0;
}
