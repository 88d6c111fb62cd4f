#include "webhook_source.h"

#include "courier_codec.h"
#include "wf_arena.h"
#include "wf_cloudevent.h"
#include "wf_format_text.h"
#include "wf_outcome.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

#include "courier_texts.def"

enum { ARENA = 128 * 1024 };

struct reading {
    const char *portal;
    struct webhook_push *push;
    struct wf_arena arena;
    bool is_denied, is_damaged;
};

static void copy(char *to, size_t size, const char *from)
{
    if (strlen(from) < size)
        memcpy(to, from, strlen(from) + 1);
}

/* A card from release 0.1 has no webhook; the endpoint's own URL is then still right. */
static void take_card(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    size_t length = strlen(reading->portal);
    if (member.length != length || memcmp(member.data, reading->portal, length) != 0)
        return;
    wf_arena_clear(&reading->arena);
    const Endorse__V1__PortalCard *card = (const Endorse__V1__PortalCard *)wf_unpack(
        &endorse__v1__portal_card__descriptor, value, &reading->arena);
    if (!card) {
        reading->is_damaged = true;
    } else if (card->revoked || (card->webhook && !card->webhook->url[0])) {
        reading->is_denied = true;
    } else if (card->webhook) {
        copy(reading->push->url, sizeof reading->push->url, card->webhook->url);
        reading->push->secret = card->webhook->secret;
        reading->push->former_until = card->webhook->former_until_ms;
        reading->push->ed25519 = card->webhook->ed25519;
        copy(reading->push->sealed, WF_WEBHOOK_SEALED_TEXT, card->webhook->sealed_secret);
        copy(reading->push->former_sealed, WF_WEBHOOK_SEALED_TEXT,
             card->webhook->former_sealed_secret);
        copy(reading->push->sealed_contact, sizeof reading->push->sealed_contact,
             card->sealed_contact);
        reading->push->contact_case = card->contact_case;
    }
}

static int take_outcome(struct reading *reading, const struct wf_outcome_row *row,
                        struct wf_error *error)
{
    wf_arena_clear(&reading->arena);
    const Endorse__V1__Outcome *outcome = (const Endorse__V1__Outcome *)wf_unpack(
        &endorse__v1__outcome__descriptor, row->value, &reading->arena);
    if (!outcome)
        return wf_fail(error, WF_BROKEN, "the log has something else there");
    copy(reading->push->id, sizeof reading->push->id, outcome->id);
    copy(reading->push->type, sizeof reading->push->type, outcome->type);
    reading->push->time = outcome->time_ms;
    wf_outcome_write(outcome, row->sequence, &reading->push->body);
    return 0;
}

int webhook_source_read(struct wf_store *intake, const char *portal,
                        const struct wf_outcome_row *outcome, struct webhook_push *push,
                        struct wf_error *error)
{
    struct reading reading = {.portal = portal, .push = push};
    wf_arena_init(&reading.arena, ARENA);
    int result = wf_store_hash(intake, wf_partition(portal), "portals", take_card, &reading, error);
    if (!result && reading.is_damaged)
        result = wf_fail(error, WF_BROKEN, "the portal's card is damaged");
    if (!result && reading.is_denied)
        result = wf_fail(error, WF_DENIED, "the portal wants no webhook");
    if (!result && outcome)
        result = take_outcome(&reading, outcome, error);
    wf_arena_fini(&reading.arena);
    return result;
}

/* It has no sequence, because it is not in the portal's log. */
void webhook_source_test(const char *portal, const char *id, wf_time now, struct webhook_push *push)
{
    char time[WF_TIME_TEXT];
    wf_time_format(now, time);
    copy(push->id, sizeof push->id, id);
    copy(push->type, sizeof push->type, WF_WEBHOOK_TEST_TYPE);
    courier_show(json_pack("{s:s s:s s:s s:s s:s+ s:s s:s s:{s:s}}", "specversion", "1.0", "id", id,
                           "source", WF_OUTCOME_SOURCE, "type", push->type, "subject", "portal/",
                           portal, "time", time, "datacontenttype", "application/json", "data",
                           "text", TEXT_HOOK_TEST),
                 &push->body);
}
