/* Lets the door know which portals have changed, so that it need not poll for the requests that wait.  Another worker
 * than the door's sends one query a turn for each such portal. */
#include "door.h"

#include "portal_tier.h"

#include "endorse/v1/internal.pb-c.h"

static const wf_time news_timeout = 2 * WF_SECOND;

void door_news_add(struct intake *intake, const char *portal)
{
    struct portal_tier *tier = intake->portal;
    if (intake->owns_door)
        door_portal_changed(tier->door, portal);
    else if (tier->changed && !g_hash_table_contains(tier->changed, portal))
        (void)g_hash_table_add(tier->changed, g_strdup(portal));
}

/* A door that does not answer has stopped or has lost the store, and so has no request that still waits for this. */
static void ignore_answer(void *context, const struct wf_outcome *outcome)
{
    (void)context, (void)outcome;
}

static gboolean send_news(void *portal, void *unused, void *worker)
{
    Endorse__V1__PortalChanged changed = ENDORSE__V1__PORTAL_CHANGED__INIT;
    struct wf_buffer packed = {0};
    (void)unused;
    changed.portal = portal;
    wf_pack(&changed.base, &packed);
    wf_worker_ask(worker, &(struct wf_ask){.message = WF_MESSAGE_PORTAL_CHANGED,
                                           .to = "intake",
                                           .actor = "",
                                           .key = "",
                                           .traceparent = "",
                                           .payload = wf_buffer_bytes(&packed),
                                           .timeout = news_timeout,
                                           .done = ignore_answer});
    wf_buffer_fini(&packed);
    return TRUE;
}

/* After a start, or a loss of the store, any portal may have a commit of which no one was notified. */
wf_time door_news_turn(struct intake *intake, wf_time now)
{
    struct portal_tier *tier = intake->portal;
    (void)now;
    if (!tier->had_store && wf_worker_has_store(intake->worker)) {
        portal_cards_doubt(intake);
        if (intake->owns_door)
            door_cards_changed(tier->door);
        door_news_add(intake, "");
    }
    tier->had_store = wf_worker_has_store(intake->worker);
    if (tier->changed && !wf_worker_is_draining(intake->worker))
        (void)g_hash_table_foreach_remove(tier->changed, send_news, intake->worker);
    return WF_NEVER;
}

int door_news_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error)
{
    const struct intake *intake = service;
    (void)worker, (void)id, (void)state, (void)reply, (void)error;
    if (intake->owns_door)
        door_portal_changed(intake->portal->door,
                            ((const Endorse__V1__PortalChanged *)payload)->portal);
    return 0;
}
