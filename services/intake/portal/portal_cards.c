/* A cache of the portals' cards.  A card is the summary of a portal's keys and rights that portal_plan.c writes to the
 * index "portals", so that a request can be checked without loading the portal.  Each partition counts its changes, and
 * a refresh rereads only those whose count has moved.  A card keeps its index in the list for as long as the cache
 * lives. */
#include "portal_cards.h"

#include "portal_tier.h"
#include "wf_arena.h"
#include "wf_clock.h"
#include "wf_config.h"
#include "wf_log.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

enum { CARD_ARENA = 64 * 1024 };

static struct portal_card *slot_of(struct portal_cards *cards, struct wf_bytes id)
{
    for (size_t i = 0; i < cards->count; i++) {
        if (strlen(cards->list[i].id) == id.length &&
            memcmp(cards->list[i].id, id.data, id.length) == 0)
            return &cards->list[i];
    }
    cards->list = realloc(cards->list, (cards->count + 1) * sizeof *cards->list);
    WF_ASSERT(cards->list);
    struct portal_card *card = &cards->list[cards->count++];
    memset(card, 0, sizeof *card);
    memcpy(card->id, id.data, id.length);
    return card;
}

/* Copies up to `max` texts into an array whose items have `size` bytes, and returns their number.  A text that is
 * too long is skipped, since the portal's machine writes no such text. */
static int32_t take_texts(char *to, size_t size, size_t max, const char *const *from, size_t count)
{
    size_t taken = 0;
    for (size_t i = 0; i < count && taken < max; i++) {
        if (strlen(from[i]) >= size)
            continue;
        memset(to + taken * size, 0, size);
        memcpy(to + taken++ * size, from[i], strlen(from[i]));
    }
    return (int32_t)taken;
}

static void fill_card(struct portal_card *card, const Endorse__V1__PortalCard *from)
{
    card->revoked = from->revoked;
    card->bars_readers = from->bars_readers;
    (void)take_texts(card->id_prefix, sizeof card->id_prefix, 1, &from->id_prefix, 1);
    if (from->restored)
        card->restored =
            (struct portal_restore){from->restored->restored_ms, from->restored->resend_since_ms,
                                    from->restored->last_kept};
    card->association_count =
        take_texts(card->associations[0].id, sizeof card->associations[0], PORTAL_ASSOCIATIONS,
                   from->associations, from->n_associations);
    card->vendor_count = take_texts(card->vendor_for[0].id, sizeof card->vendor_for[0],
                                    PORTAL_ASSOCIATIONS, from->vendor_for, from->n_vendor_for);
    card->type_count = take_texts(card->types[0].prefix, sizeof card->types[0], PORTAL_TYPES,
                                  from->allowed_types, from->n_allowed_types);
    card->key_count = take_texts(card->keys[0].z85, sizeof card->keys[0], PORTAL_GOOD,
                                 from->curve_public_keys, from->n_curve_public_keys);
}

static void take_card(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct portal_cards *cards = context;
    struct wf_arena arena;
    if (member.length == 0 || member.length > WF_ID_MAX)
        return;
    wf_arena_init(&arena, CARD_ARENA);
    const Endorse__V1__PortalCard *card = (const Endorse__V1__PortalCard *)wf_unpack(
        &endorse__v1__portal_card__descriptor, value, &arena);
    if (card)
        fill_card(slot_of(cards, member), card);
    else
        wf_log(WF_LOG_FRAME_BAD, "what=portal-card");
    wf_arena_fini(&arena);
}

int portal_cards_refresh(struct portal_cards *cards, struct wf_store *store, struct wf_error *error)
{
    uint64_t marks[WF_PARTITIONS];
    if (wf_store_counts(store, "portals:changed", marks, error) < 0)
        return -1;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        if (cards->read && marks[partition] == cards->seen[partition])
            continue;
        if (marks[partition] != 0 &&
            wf_store_hash(store, partition, "portals", take_card, cards, error) < 0)
            return -1;
        cards->seen[partition] = marks[partition];
    }
    cards->read = true;
    return 0;
}

static bool has_key(const struct portal_card *card, const char *key_z85)
{
    for (int32_t i = 0; i < card->key_count; i++) {
        if (strcmp(card->keys[i].z85, key_z85) == 0)
            return true;
    }
    return false;
}

int portal_cards_find(const struct portal_cards *cards, const char *key_z85)
{
    int found = -1;
    for (size_t i = 0; i < cards->count; i++) {
        if (cards->list[i].revoked || !has_key(&cards->list[i], key_z85))
            continue;
        if (found >= 0)
            return -1;
        found = (int)i;
    }
    return found;
}

const struct portal_card *portal_cards_of_actor(const struct portal_cards *cards, const char *actor)
{
    for (size_t i = 0; i < cards->count; i++) {
        if (portal_is_actor(cards->list[i].id, actor))
            return &cards->list[i];
    }
    return NULL;
}

bool portal_card_allows_type(const struct portal_card *card, const char *type)
{
    for (int32_t i = 0; i < card->type_count; i++) {
        if (strncmp(type, card->types[i].prefix, strlen(card->types[i].prefix)) == 0)
            return true;
    }
    return card->type_count == 0;
}

bool portal_card_allows_association(const struct portal_card *card, const char *association)
{
    return ANY(one, associations, card, strcmp(one->id, association) == 0);
}

void portal_cards_fini(struct portal_cards *cards)
{
    free(cards->list);
    *cards = (struct portal_cards){0};
}

const struct portal_card *portal_prefix_owner(const struct portal_cards *cards, const char *id)
{
    const struct portal_card *owner = NULL;
    for (size_t i = 0; i < cards->count; i++) {
        const struct portal_card *card = &cards->list[i];
        if (card->id_prefix[0] && g_str_has_prefix(id, card->id_prefix) &&
            (!owner || owner->revoked))
            owner = card;
    }
    return owner;
}

#define OTHER_INSTANCES_LOOK (1 * WF_SECOND)

const struct portal_cards *portal_cards_now(struct intake *intake, struct wf_error *error)
{
    if (intake->portal->served_until == WF_NEVER)
        return &intake->portal->served;
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    wf_time now = clock->monotonic(clock);
    if (now < intake->portal->served_until)
        return &intake->portal->served;
    if (portal_cards_refresh(&intake->portal->served, wf_worker_store(intake->worker), error))
        return NULL;
    bool is_alone = wf_config_instances(wf_worker_config(intake->worker), WF_INTAKE) == 1;
    intake->portal->served_until = is_alone ? WF_NEVER : now + OTHER_INSTANCES_LOOK;
    return &intake->portal->served;
}

void portal_cards_doubt(struct intake *intake)
{
    intake->portal->served_until = 0;
}

struct portal_cards *portal_cards_as_read(const struct intake *intake)
{
    return &intake->portal->served;
}
