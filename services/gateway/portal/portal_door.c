/* Authenticates a portal's HTTP requests and limits their rate.  A bearer token is "<portal ID>.<secret>".  The ID
 * selects a slot in a small cache, which holds the portal's "card": the hashes of its tokens and what it may send,
 * read from intake's store and refreshed after PORTAL_CARD_MS.  The slot also counts the unanswered requests, and
 * has a token bucket (`tokens`) that is measured in thousandths of an event. */
#include "portal_door.h"

#include "wf_seal.h"

#include <sodium.h>
#include <string.h>

enum { CARD_ARENA = 64 * 1024, TOKENS_PER_EVENT = 1000 };
static const Endorse__V1__PortalCard no_card = ENDORSE__V1__PORTAL_CARD__INIT;

bool portal_token_read(const char *authorization, char id[static WF_ID_MAX + 1],
                       struct wf_bytes *token)
{
    static const char scheme[] = "Bearer ";
    if (!authorization || strncasecmp(authorization, scheme, strlen(scheme)) != 0)
        return false;
    const char *text = authorization + strlen(scheme);
    const char *dot = strrchr(text, '.');
    if (!dot || dot == text || dot - text > WF_ID_MAX || strlen(dot + 1) != PORTAL_TOKEN_SECRET)
        return false;
    memcpy(id, text, (size_t)(dot - text));
    id[dot - text] = '\0';
    *token = wf_bytes_of(text);
    return wf_id_is_valid(id);
}

static struct portal_slot *find_slot(struct portal_door *door, const char *id)
{
    for (unsigned i = 0; i < PORTAL_SLOTS; i++) {
        if (strcmp(door->slots[i].id, id) == 0)
            return &door->slots[i];
    }
    return NULL;
}

/* Returns a free cache slot, or evicts the least recently used idle one.  Returns NULL if all are
 * busy. */
static struct portal_slot *take_slot(struct portal_door *door, const char *id, wf_time now)
{
    struct portal_slot *oldest = NULL;
    for (unsigned i = 0; i < PORTAL_SLOTS; i++) {
        struct portal_slot *slot = &door->slots[i];
        if (!slot->unanswered && (!oldest || !*slot->id || slot->used_at < oldest->used_at))
            oldest = slot;
        if (!*slot->id)
            break;
    }
    if (!oldest)
        return NULL;
    struct wf_arena arena = oldest->arena;
    if (!arena.memory)
        wf_arena_init(&arena, CARD_ARENA);
    int64_t rate = door->rate ? door->rate : PORTAL_RATE;
    *oldest = (struct portal_slot){.card = &no_card,
                                   .arena = arena,
                                   .read_at = -PORTAL_CARD_MS,
                                   .filled_at = now,
                                   .rate = rate,
                                   .tokens = rate * PORTAL_BURST_S * TOKENS_PER_EVENT};
    memcpy(oldest->id, id, strlen(id) + 1);
    return oldest;
}

struct card_search {
    const char *id;
    struct wf_buffer card;
};

static void take_card(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct card_search *search = context;
    if (member.length == strlen(search->id) && memcmp(member.data, search->id, member.length) == 0)
        wf_buffer_append(&search->card, value.data, value.length);
}

static int read_card(struct portal_slot *slot, struct wf_store *intake, wf_time now,
                     struct wf_error *error)
{
    struct card_search search = {.id = slot->id};
    if (now - slot->read_at < PORTAL_CARD_MS)
        return 0;
    int result =
        wf_store_hash(intake, wf_partition(slot->id), "portals", take_card, &search, error);
    if (result == 0) {
        wf_arena_clear(&slot->arena);
        struct wf_bytes packed = wf_buffer_bytes(&search.card);
        const void *card =
            packed.length ? wf_unpack(no_card.base.descriptor, packed, &slot->arena) : NULL;
        slot->card = card ? card : &no_card;
        slot->read_at = now;
    }
    wf_buffer_fini(&search.card);
    return result;
}

/* Compares every stored digest in constant time. */
static enum portal_answer check_token(const Endorse__V1__PortalCard *card, struct wf_bytes token)
{
    uint8_t digest[32];
    bool known = false;
    wf_sha256(token, digest);
    for (size_t i = 0; i < card->n_token_sha256; i++) {
        const ProtobufCBinaryData *stored = &card->token_sha256[i];
        known |= stored->len == sizeof digest && sodium_memcmp(stored->data, digest, 32) == 0;
    }
    if (!known)
        return PORTAL_UNKNOWN;
    return card->revoked ? PORTAL_REVOKED : PORTAL_KNOWN;
}

enum portal_answer portal_door_ask(struct portal_door *door, struct wf_store *intake,
                                   const char *authorization, wf_time now,
                                   struct portal_slot **found, struct wf_error *error)
{
    char id[WF_ID_MAX + 1];
    struct wf_bytes token;
    if (!portal_token_read(authorization, id, &token))
        return PORTAL_UNKNOWN;
    struct portal_slot *slot = find_slot(door, id);
    if (!slot)
        slot = take_slot(door, id, now);
    if (!slot) {
        (void)wf_fail(error, WF_LIMIT, "more than %d portals wait for answers", PORTAL_SLOTS);
        return PORTAL_UNREADABLE;
    }
    slot->used_at = now;
    if (read_card(slot, intake, now, error) != 0)
        return PORTAL_UNREADABLE;
    enum portal_answer answer = check_token(slot->card, token);
    if (slot->card == &no_card && !slot->unanswered)
        slot->id[0] = '\0'; /* guessed IDs must not fill the cache */
    *found = answer == PORTAL_KNOWN ? slot : NULL;
    return answer;
}

/* Each of `allowed_types` is a prefix.  A card that lists none allows every type. */
bool portal_may_send(const struct portal_slot *slot, const char *type)
{
    const Endorse__V1__PortalCard *card = slot->card;
    bool may = card != &no_card && card->n_allowed_types == 0;
    for (size_t i = 0; !may && i < card->n_allowed_types; i++)
        may = strncmp(type, card->allowed_types[i], strlen(card->allowed_types[i])) == 0;
    return may;
}

bool portal_may_speak_for(const struct portal_slot *slot, const char *association)
{
    bool may = false;
    for (size_t i = 0; !may && i < slot->card->n_associations; i++)
        may = strcmp(association, slot->card->associations[i]) == 0;
    return may;
}

/* A rate in events a second equals thousandths of an event a millisecond, so the refill needs no factor. */
static int64_t tokens_at(const struct portal_slot *slot, wf_time now)
{
    int64_t max = slot->rate * PORTAL_BURST_S * TOKENS_PER_EVENT;
    int64_t tokens = slot->tokens + (now - slot->filled_at) * slot->rate;
    return tokens < max ? tokens : max;
}

struct portal_quota portal_quota(const struct portal_slot *slot, wf_time now)
{
    int64_t tokens = tokens_at(slot, now), max = slot->rate * PORTAL_BURST_S;
    return (struct portal_quota){
        .max = max,
        .left = tokens > 0 ? tokens / TOKENS_PER_EVENT : 0,
        .until_full = (max * TOKENS_PER_EVENT - tokens) / slot->rate,
        .until_next = tokens < TOKENS_PER_EVENT ? (TOKENS_PER_EVENT - tokens) / slot->rate : 0};
}

/* Tokens for one event admit a whole batch, so the bucket can go below zero. */
bool portal_take_batch(struct portal_slot *slot, wf_time now, unsigned events)
{
    slot->tokens = tokens_at(slot, now);
    slot->filled_at = now;
    if (slot->tokens < TOKENS_PER_EVENT || slot->unanswered >= PORTAL_CREDIT)
        return false;
    slot->tokens -= (int64_t)events * TOKENS_PER_EVENT;
    slot->unanswered++;
    return true;
}

void portal_done(struct portal_slot *slot)
{
    WF_ASSERT(slot->unanswered > 0);
    slot->unanswered--;
}

void portal_door_fini(struct portal_door *door)
{
    for (unsigned i = 0; i < PORTAL_SLOTS; i++)
        wf_arena_fini(&door->slots[i].arena);
}
