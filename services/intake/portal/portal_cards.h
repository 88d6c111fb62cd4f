/* portal_cards.h - a cache of the index "portals": keys and permissions. */
#ifndef PORTAL_CARDS_H
#define PORTAL_CARDS_H

#include "intake.h"
#include "portal_core.h"
#include "wf_lists.h"

struct portal_card {
    char id[WF_ID_MAX + 1];
    bool revoked, bars_readers;
    char id_prefix[PORTAL_PREFIX + 1];
    int32_t association_count, vendor_count, type_count, key_count;
    struct portal_association associations[PORTAL_ASSOCIATIONS], vendor_for[PORTAL_ASSOCIATIONS];
    struct portal_type types[PORTAL_TYPES];
    struct portal_key keys[PORTAL_GOOD];
    struct portal_restore restored;
    uint32_t unanswered; /* publishes and reads, over all connections */
    uint32_t waiting;    /* requests for outcomes */
};
#define COUNT_OF_associations association_count

/* A card's index never changes, so pending requests can hold on to it. */
struct portal_cards {
    struct portal_card *list; /* owned */
    size_t count;
    uint64_t seen[WF_PARTITIONS]; /* change marks at the last reading */
    bool read;
};

/* Reads what has changed since the last time: one round trip when nothing has. */
int portal_cards_refresh(struct portal_cards *cards, struct wf_store *store,
                         struct wf_error *error) WF_MUST_CHECK;
/* Returns the index of the portal with this key, or -1.  A key shared by two portals is valid for
 * neither. */
int portal_cards_find(const struct portal_cards *cards, const char *key_z85);
/* The card of the actor "portal/<id>"; NULL for any other. */
const struct portal_card *portal_cards_of_actor(const struct portal_cards *cards,
                                                const char *actor);
bool portal_card_allows_type(const struct portal_card *card, const char *type);
bool portal_card_allows_association(const struct portal_card *card, const char *association);
void portal_cards_fini(struct portal_cards *cards);
/* NULL if the ID is not reserved.  A revoked portal keeps its prefix until another portal reserves it. */
const struct portal_card *portal_prefix_owner(const struct portal_cards *cards, const char *id);

/* The cards of all portals, borrowed; a round trip only if they may have changed.   NULL if the store fails. */
const struct portal_cards *portal_cards_now(struct intake *intake, struct wf_error *error);
/* Makes the next portal_cards_now() ask the store. */
void portal_cards_doubt(struct intake *intake);
/* The same cards, as they were last refreshed. */
struct portal_cards *portal_cards_as_read(const struct intake *intake);

#endif
