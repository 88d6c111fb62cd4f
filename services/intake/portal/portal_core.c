/* The pure machine of a portal, an outside system that sends events and reads outcomes.  Its state has the portal's
 * ZeroMQ keys and HTTP tokens, what it may send, and its webhook.  Every outcome for the portal passes through here and
 * gets the next number (`outcomes`), and the courier reports how far the webhook has come (`delivered`).  The effect
 * PORTAL_CARD rewrites the summary of keys and rights that the doors read.  portal_transitions.def names the rule for each
 * event and state. */
#include "portal_core.h"

#include "wf_grid.h"

#include <string.h>

const struct wf_reason portal_reasons[PORTAL_REASON_COUNT] = {
#define PORTAL_REASON(symbol, its_code, its_text)                                                  \
    [PORTAL_REASON_##symbol] = {.code = its_code, .text = its_text},
#include "portal_reasons.def"
#undef PORTAL_REASON
};

const char *portal_state_name(int state)
{
    static const char *const names[PORTAL_STATE_COUNT] = {
#define PORTAL_STATE(symbol, name) [PORTAL_##symbol] = name,
#include "portal_states.def"
#undef PORTAL_STATE
    };
    return names[state];
}

struct work {
    const struct intake_policy *policy;
    const struct portal_event *event;
    struct portal_state *after;
    struct portal_effects *effects;
    wf_time now;
};

/* Adds each effect only once; a PUT changes several parts of the card. */
static void push(struct work *work, enum portal_effect_id effect)
{
    for (int32_t i = 0; i < work->effects->count; i++) {
        if (work->effects->list[i] == effect)
            return;
    }
    work->effects->list[work->effects->count++] = effect;
}

static struct wf_verdict refuse(enum portal_reason_id reason)
{
    return wf_refused((uint16_t)reason);
}

static struct wf_verdict rule_nothing_new(struct work *work)
{
    (void)work;
    return wf_ignored();
}
static struct wf_verdict rule_refuse_unknown(struct work *work)
{
    (void)work;
    return refuse(PORTAL_REASON_UNKNOWN);
}
static struct wf_verdict rule_refuse_revoked(struct work *work)
{
    (void)work;
    return refuse(PORTAL_REASON_REVOKED);
}

/* The newest key comes first.  The previous one stays valid until the next rotation. */
static void add_key(struct portal_state *after, const struct portal_key *key)
{
    if (!key->z85[0] || (after->key_count > 0 && strcmp(after->keys[0].z85, key->z85) == 0))
        return;
    after->keys[1] = after->keys[0];
    after->keys[0] = *key;
    after->key_count += after->key_count < PORTAL_GOOD;
}

static void add_token(struct portal_state *after, const struct portal_token *token)
{
    if (after->token_count > 0 && memcmp(&after->tokens[0], token, sizeof *token) == 0)
        return;
    after->tokens[1] = after->tokens[0];
    after->tokens[0] = *token;
    after->token_count += after->token_count < PORTAL_GOOD;
}

static bool knows_associations(const struct work *work)
{
    for (int32_t i = 0; i < work->event->is.put.association_count; i++) {
        if (!wf_policy_association(work->policy->book, work->event->is.put.associations[i].id))
            return false;
    }
    return true;
}

static void set_associations(struct work *work)
{
    work->after->association_count = work->event->is.put.association_count;
    memcpy(work->after->associations, work->event->is.put.associations,
           sizeof work->after->associations);
    push(work, PORTAL_CARD);
}

static void set_types(struct work *work)
{
    work->after->type_count = work->event->is.put.type_count;
    memcpy(work->after->types, work->event->is.put.types, sizeof work->after->types);
    push(work, PORTAL_CARD);
}

static void set_prefix(struct work *work)
{
    memcpy(work->after->id_prefix, work->event->is.put.id_prefix, sizeof work->after->id_prefix);
    push(work, PORTAL_CARD);
}

/* Stores whether the webhook is off or failing, with its last answer if so.  It has the card rewritten, which also
 * updates the condition that operators see. */
static void note_trouble(struct work *work, bool is_off, bool is_failing, const char *answer)
{
    struct portal_state *after = work->after;
    after->webhook_off = is_off;
    after->webhook_failing = is_failing;
    memset(after->webhook_answer, 0, sizeof after->webhook_answer);
    if (is_off || is_failing)
        memcpy(after->webhook_answer, answer, strlen(answer));
    push(work, PORTAL_CARD);
}

static void revive_webhook(struct work *work)
{
    note_trouble(work, false, false, "");
    push(work, PORTAL_ENDPOINT);
}

/* Setting a webhook also restarts one that the courier gave up on.  The first webhook starts with the
 * next outcome; later ones continue where the last left off. */
static void set_webhook(struct work *work)
{
    struct portal_state *after = work->after;
    bool had_one = after->webhook_begun || after->webhook_url[0] || after->delivered;
    memcpy(after->webhook_url, work->event->is.put.webhook_url, sizeof after->webhook_url);
    revive_webhook(work);
    if (!after->webhook_url[0]) {
        after->notice = PORTAL_NOTICE_NONE;
        return;
    }
    after->webhook_begun = true;
    if (had_one)
        return;
    after->delivered = after->outcomes;
    work->effects->next = after->outcomes + 1;
}

/* An address that the courier would never call is refused up front. */
static bool is_out_of_reach(const struct work *work)
{
    return work->event->is.put.webhook_url[0] && work->event->is.put.reach > work->policy->webhooks;
}

static struct wf_verdict set_next(struct work *work)
{
    struct portal_state *after = work->after;
    uint64_t next = work->event->is.put.next;
    if (!after->webhook_url[0])
        return refuse(PORTAL_REASON_NO_WEBHOOK);
    if (next < 1 || next > after->outcomes + 1)
        return refuse(PORTAL_REASON_OUTCOME_UNKNOWN);
    after->delivered = next - 1;
    work->effects->next = next;
    revive_webhook(work);
    return wf_applied();
}

static struct wf_verdict set_secret(struct work *work)
{
    struct portal_state *after = work->after;
    memcpy(after->former_sealed_secret, after->sealed_secret, sizeof after->sealed_secret);
    memcpy(after->sealed_secret, work->event->is.put.sealed_secret, sizeof after->sealed_secret);
    after->webhook_secret++;
    after->former_secret_until =
        work->event->is.put.ends_previous ? 0 : work->now + PORTAL_SECRETS_OVERLAP;
    push(work, PORTAL_CARD);
    return wf_applied();
}

static bool is_in_outage(const struct portal_state *portal)
{
    return portal->notice == PORTAL_NOTICE_FAILING || portal->notice == PORTAL_NOTICE_STOPPED;
}

/* The card has the case's number, so that the courier drops any unsent letter of an earlier one. */
static void begin_case(struct work *work)
{
    work->after->contact_case++;
    push(work, PORTAL_CARD);
}

/* A new contact hears of an outage that is going on, so correcting a mistyped address brings the letter. */
static struct wf_verdict set_contact(struct work *work)
{
    struct portal_state *after = work->after;
    if (strcmp(after->contact, work->event->is.put.contact) == 0)
        return wf_applied();
    memcpy(after->contact, work->event->is.put.contact, sizeof after->contact);
    begin_case(work);
    if (after->contact[0] && is_in_outage(after))
        push(work, PORTAL_NOTICE);
    return wf_applied();
}

static void take_notice(struct work *work, enum portal_notice notice)
{
    struct portal_state *after = work->after;
    bool was_in_outage = is_in_outage(after);
    after->notice = notice;
    if (!after->contact[0] || (!was_in_outage && !is_in_outage(after)))
        return;
    if (!was_in_outage)
        begin_case(work);
    push(work, PORTAL_NOTICE);
}

static struct wf_verdict rule_put(struct work *work)
{
    struct portal_state *after = work->after;
    const struct portal_event *event = work->event;
    bool has_key = event->is.put.key.z85[0] || event->is.put.has_token;
    if (strlen(event->meta.self.id) > PORTAL_ID_MAX)
        return refuse(PORTAL_REASON_ID_LONG);
    if (!knows_associations(work))
        return refuse(PORTAL_REASON_ASSOCIATION_UNKNOWN);
    if (!has_key && after->key_count + after->token_count == 0)
        return refuse(PORTAL_REASON_NO_KEY);
    if (is_out_of_reach(work))
        return refuse(PORTAL_REASON_WEBHOOK_REFUSED);
    if (after->state == PORTAL_REVOKED) /* its secret went with its keys */
        after->webhook_secret++;
    after->state = PORTAL_ACTIVE;
    add_key(after, &event->is.put.key);
    if (event->is.put.has_token)
        add_token(after, &event->is.put.token);
    set_types(work);
    set_prefix(work);
    set_webhook(work);
    set_associations(work);
    return wf_applied();
}

/* Changes one setting of the portal.  Its keys, tokens, and other settings stay. */
static struct wf_verdict rule_set(struct work *work)
{
    switch (work->event->is.put.part) {
    case PORTAL_PART_ASSOCIATIONS:
        if (work->event->is.put.association_count == 0)
            return refuse(PORTAL_REASON_NO_ASSOCIATION);
        if (!knows_associations(work))
            return refuse(PORTAL_REASON_ASSOCIATION_UNKNOWN);
        set_associations(work);
        return wf_applied();
    case PORTAL_PART_TYPES:
        set_types(work);
        return wf_applied();
    case PORTAL_PART_WEBHOOK:
        if (is_out_of_reach(work))
            return refuse(PORTAL_REASON_WEBHOOK_REFUSED);
        set_webhook(work);
        return wf_applied();
    case PORTAL_PART_SECRET:
        return set_secret(work);
    case PORTAL_PART_NEXT:
        return set_next(work);
    case PORTAL_PART_RATINGS:
        work->after->reads_ratings = work->event->is.put.reads_ratings;
        push(work, PORTAL_CARD);
        return wf_applied();
    case PORTAL_PART_PREFIX:
        set_prefix(work);
        return wf_applied();
    case PORTAL_PART_VENDOR:
        work->after->is_vendor = work->event->is.put.is_vendor;
        push(work, PORTAL_CARD);
        return wf_applied();
    case PORTAL_PART_READERS:
        work->after->bars_readers = work->event->is.put.bars_readers;
        push(work, PORTAL_CARD);
        return wf_applied();
    case PORTAL_PART_CONTACT:
        return set_contact(work);
    case PORTAL_PART_RESTORED:
        work->after->restored = work->event->is.put.restored;
        push(work, PORTAL_CARD);
        push(work, PORTAL_RESTORED);
        return wf_applied();
    case PORTAL_PART_NONE:
        break;
    }
    return wf_ignored();
}

static struct wf_verdict set_endpoint(struct work *work)
{
    if (is_out_of_reach(work))
        return refuse(PORTAL_REASON_WEBHOOK_REFUSED);
    if (work->event->is.put.sets_url)
        set_webhook(work);
    if (work->event->is.put.sets_ed25519)
        work->after->signs_ed25519 = work->event->is.put.ed25519;
    push(work, PORTAL_CARD);
    return wf_applied();
}

bool portal_is_actor(const char *portal, const char *actor)
{
    return strncmp(actor, "portal/", strlen("portal/")) == 0 &&
           strcmp(actor + strlen("portal/"), portal) == 0;
}

/* A portal manages its own webhook.  Nothing here touches its keys or its rights. */
static struct wf_verdict rule_order(struct work *work)
{
    if (!portal_is_actor(work->event->meta.self.id, work->event->meta.actor))
        return refuse(PORTAL_REASON_OTHER_PORTAL);
    switch (work->event->is.put.order) {
    case PORTAL_ORDER_ENDPOINT:
        return set_endpoint(work);
    case PORTAL_ORDER_SECRET:
        return set_secret(work);
    case PORTAL_ORDER_PUSH:
        return set_next(work);
    case PORTAL_ORDER_TEST:
        if (!work->after->webhook_url[0])
            return refuse(PORTAL_REASON_NO_WEBHOOK);
        push(work, PORTAL_TEST);
        return wf_applied();
    case PORTAL_ORDER_NONE:
        break;
    }
    return wf_ignored();
}

static struct wf_verdict rule_rotate(struct work *work)
{
    if (!work->event->is.put.key.z85[0] && !work->event->is.put.has_token)
        return refuse(PORTAL_REASON_NO_KEY);
    add_key(work->after, &work->event->is.put.key);
    if (work->event->is.put.has_token)
        add_token(work->after, &work->event->is.put.token);
    push(work, PORTAL_CARD);
    return wf_applied();
}

/* Keeps those of `items` that equal one of the two items in `good`, and returns their number.  Each has `size`
 * bytes. */
static int32_t keep_good(void *items, int32_t count, const void *good, size_t size)
{
    uint8_t *list = items;
    int32_t kept = 0;
    for (int32_t i = 0; i < count; i++) {
        const uint8_t *item = list + size * (size_t)i;
        if (memcmp(item, good, size) == 0 || memcmp(item, (const uint8_t *)good + size, size) == 0)
            memmove(list + size * (size_t)kept++, item, size);
    }
    memset(list + size * (size_t)kept, 0, size * (size_t)(count - kept));
    return kept;
}

/* After a restore, ends the keys and tokens that were replaced since the backup.  The list of
 * replacements is unsigned, so it can only push old ones out and never makes a new one valid. */
static struct wf_verdict rule_replaced(struct work *work)
{
    struct portal_state *after = work->after, with_later_keys = *after;
    int32_t count_before = after->key_count + after->token_count;
    for (int32_t i = 0; i < work->event->is.later.key_count; i++)
        add_key(&with_later_keys, &work->event->is.later.keys[i]);
    for (int32_t i = 0; i < work->event->is.later.token_count; i++)
        add_token(&with_later_keys, &work->event->is.later.tokens[i]);
    after->key_count = keep_good(after->keys, after->key_count, with_later_keys.keys,
                                 sizeof with_later_keys.keys[0]);
    after->token_count = keep_good(after->tokens, after->token_count, with_later_keys.tokens,
                                   sizeof with_later_keys.tokens[0]);
    if (after->key_count + after->token_count == count_before)
        return wf_ignored();
    push(work, PORTAL_CARD);
    return wf_applied();
}

/* Nothing of a revoked portal's keys is kept: adding it again begins with new ones. */
static struct wf_verdict rule_revoke(struct work *work)
{
    struct portal_state *after = work->after;
    after->state = PORTAL_REVOKED;
    memset(after->keys, 0, sizeof after->keys);
    memset(after->tokens, 0, sizeof after->tokens);
    after->key_count = 0;
    after->token_count = 0;
    memset(after->webhook_url, 0, sizeof after->webhook_url);
    memset(after->sealed_secret, 0, sizeof after->sealed_secret);
    memset(after->former_sealed_secret, 0, sizeof after->former_sealed_secret);
    memset(after->contact, 0, sizeof after->contact);
    after->notice = PORTAL_NOTICE_NONE;
    after->signs_ed25519 = false;
    after->former_secret_until = 0;
    after->reads_ratings = false;
    push(work, PORTAL_CARD);
    push(work, PORTAL_ENDPOINT);
    return wf_applied();
}

static struct wf_verdict rule_outcome(struct work *work)
{
    work->after->outcomes++;
    push(work, PORTAL_LOG);
    if (work->after->webhook_url[0]) /* the courier ignores this if it gave up */
        push(work, PORTAL_PUSH);
    return wf_applied();
}

/* The courier's report always wins.  Its position can move back after a resend request, and it can
 * resume after reporting that it gave up, if the webhook was set again in the meantime. */
static struct wf_verdict rule_webhook_reported(struct work *work)
{
    struct portal_state *after = work->after;
    uint64_t sequence = work->event->is.webhook.sequence;
    bool off = work->event->is.webhook.disabled && after->webhook_url[0];
    bool failing = work->event->is.webhook.failing && after->webhook_url[0];
    bool moves = sequence != after->delivered && sequence <= after->outcomes;
    bool changes = off != after->webhook_off || failing != after->webhook_failing;
    bool has_notice = work->event->is.webhook.notice && after->webhook_url[0];
    if (!moves && !changes && !has_notice)
        return wf_ignored();
    if (has_notice)
        take_notice(work, work->event->is.webhook.notice);
    if (moves)
        after->delivered = sequence;
    if (off && !after->webhook_off)
        push(work, PORTAL_GIVEN_UP);
    if (changes)
        note_trouble(work, off, failing, work->event->is.webhook.answer);
    return wf_applied();
}

typedef struct wf_verdict rule_f(struct work *work);
static rule_f *const transitions[PORTAL_EVENT_COUNT][PORTAL_STATE_COUNT] = {
#define WF_TRANSITIONS(event, ...) WF_ROW(PORTAL_STATE_COUNT, rule_, __VA_ARGS__),
#include "portal_transitions.def"
#undef WF_TRANSITIONS
};

struct wf_verdict portal_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    const struct portal_state *portal = before;
    struct work work = {
        .policy = policy, .event = event, .after = after, .effects = effects, .now = now};
    *work.after = *portal;
    struct wf_verdict verdict = transitions[work.event->kind][portal->state](&work);
    if (verdict.step != WF_APPLIED)
        memset(after, 0, sizeof *work.after);
    return verdict;
}

wf_time portal_next_deadline(const void *policy, const void *state)
{
    (void)policy;
    (void)state;
    return WF_NEVER; /* a portal waits for nothing */
}

bool portal_is_valid(const void *state, const char **broken)
{
    const struct portal_state *p = state;
    if (p->association_count > PORTAL_ASSOCIATIONS || p->type_count > PORTAL_TYPES ||
        p->key_count > PORTAL_GOOD || p->token_count > PORTAL_GOOD)
        *broken = "every collection is bounded";
    else if (p->state != PORTAL_ACTIVE && p->key_count + p->token_count > 0)
        *broken = "only an active portal has keys";
    else if (p->delivered > p->outcomes)
        *broken = "no more is delivered than there is";
    else
        return true;
    return false;
}
