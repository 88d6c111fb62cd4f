/* portal_core.h - a portal's keys, rights, webhook, and count of outcomes.  Pure.
 *
 * Add any new member of the state to the tables in portal_codec.c. */
#ifndef PORTAL_CORE_H
#define PORTAL_CORE_H

#include "intake_policy.h"
#include "wf_lists.h"
#include "wf_sealed_text.h"
#include "wf_step.h"

enum {
    PORTAL_ID_MAX = 48, /* "portal/<id>" must fit an actor, "log:<id>" a name */
    PORTAL_ASSOCIATIONS = WF_ASSOCIATIONS_MAX,
    PORTAL_TYPES = 32,
    PORTAL_PREFIX = 16,
    PORTAL_GOOD = 2, /* keys and tokens valid at once: the newest two */
    PORTAL_KEY = 40,
    PORTAL_TOKEN = 32,
    PORTAL_URL = 500,
    PORTAL_SEALED = 268,
    PORTAL_CONTACT = WF_SEALED_MAX(254),
    PORTAL_ANSWER = 39,
    PORTAL_OUTCOME = 16 * 1024
};
#define PORTAL_SECRETS_OVERLAP (7 * WF_DAY) /* how long the old webhook secret still signs */

enum portal_state_id {
#define PORTAL_STATE(symbol, name) PORTAL_##symbol,
#include "portal_states.def"
#undef PORTAL_STATE
    PORTAL_STATE_COUNT
};
enum portal_event_id {
#define WF_TRANSITIONS(event, ...) PORTAL_EVENT_##event,
#include "portal_transitions.def"
#undef WF_TRANSITIONS
    PORTAL_EVENT_COUNT
};
enum portal_reason_id {
#define PORTAL_REASON(symbol, code, text) PORTAL_REASON_##symbol,
#include "portal_reasons.def"
#undef PORTAL_REASON
    PORTAL_REASON_COUNT
};

struct portal_association {
    char id[32];
};
struct portal_type {
    char prefix[129];
};
struct portal_key {
    char z85[PORTAL_KEY + 1];
};
struct portal_token {
    uint8_t sha256[PORTAL_TOKEN];
};

/* What SET changes; numbers of the protocol's PortalPart. */
enum portal_part {
    PORTAL_PART_NONE,
    PORTAL_PART_ASSOCIATIONS,
    PORTAL_PART_TYPES,
    PORTAL_PART_WEBHOOK,
    PORTAL_PART_RATINGS,
    PORTAL_PART_SECRET,
    PORTAL_PART_NEXT,
    PORTAL_PART_RESTORED,
    PORTAL_PART_PREFIX,
    PORTAL_PART_READERS,
    PORTAL_PART_VENDOR,
    PORTAL_PART_CONTACT
};

/* What the contact hears of an outage; numbers of the protocol's WebhookNotice, which are stored. */
enum portal_notice {
    PORTAL_NOTICE_NONE,
    PORTAL_NOTICE_FAILING,
    PORTAL_NOTICE_STOPPED,
    PORTAL_NOTICE_RECOVERED
};

/* What a portal itself asks of its webhook; numbers of the protocol's WebhookOrder. */
enum portal_order {
    PORTAL_ORDER_NONE,
    PORTAL_ORDER_ENDPOINT,
    PORTAL_ORDER_SECRET,
    PORTAL_ORDER_TEST,
    PORTAL_ORDER_PUSH
};

/* The latest return to a backup; `at` is 0 if there was none. */
struct portal_restore {
    wf_time at, resend_since;
    uint64_t last_kept; /* outcome */
};

struct portal_state {
    enum portal_state_id state;
    int32_t association_count, type_count, key_count, token_count;
    struct portal_association associations[PORTAL_ASSOCIATIONS];
    struct portal_type types[PORTAL_TYPES]; /* none: every portal event */
    struct portal_key keys[PORTAL_GOOD];    /* newest first */
    struct portal_token tokens[PORTAL_GOOD];
    char webhook_url[PORTAL_URL + 1];
    bool webhook_off;                       /* the courier gave up on it */
    bool webhook_failing;                   /* it is being retried */
    char webhook_answer[PORTAL_ANSWER + 1]; /* the last response, if off or failing */
    bool webhook_begun;                     /* a webhook was set at some time */
    uint32_t webhook_secret;                /* number of the one in use */
    wf_time former_secret_until;            /* the one before signs too; 0: there is none */
    bool reads_ratings;                     /* for reviewers whom it names */
    uint64_t outcomes;
    uint64_t delivered; /* the last outcome delivered or skipped */

    char sealed_secret[PORTAL_SEALED + 1]; /* chosen by the portal; empty: derived */
    char former_sealed_secret[PORTAL_SEALED + 1];
    bool signs_ed25519;
    struct portal_restore restored;
    char id_prefix[PORTAL_PREFIX + 1]; /* empty: none */
    bool is_vendor;                    /* it sends only exam events, for anyone's applications */
    bool bars_readers;                 /* it may not enroll exam readers */

    char contact[PORTAL_CONTACT + 1]; /* a sealed email address; empty: none */
    uint32_t contact_case;            /* goes up with each outage and each new contact */
    enum portal_notice notice;        /* the courier's latest, also without a contact */
};
#define COUNT_OF_tokens token_count
#define COUNT_OF_associations association_count

struct portal_event {
    struct wf_event_meta meta;
    enum portal_event_id kind;
    union {
        struct { /* PUT; ROTATE: only key and token; SET, ORDER: only what they name */
            enum portal_part part;
            bool reads_ratings, bars_readers, is_vendor;
            char id_prefix[PORTAL_PREFIX + 1];
            int32_t association_count, type_count;
            struct portal_association associations[PORTAL_ASSOCIATIONS];
            struct portal_type types[PORTAL_TYPES];
            struct portal_key key;     /* empty: none */
            struct portal_token token; /* all zero: none */
            bool has_token;
            char webhook_url[PORTAL_URL + 1];
            enum wf_reach reach; /* what the URL requires */
            uint64_t next;       /* outcome */
            enum portal_order order;
            struct portal_restore restored;
            bool sets_url, sets_ed25519, ed25519, ends_previous;
            char sealed_secret[PORTAL_SEALED + 1];
            char contact[PORTAL_CONTACT + 1];
        } put;
        struct { /* what the portal got after the backup, oldest first */
            int32_t key_count, token_count;
            struct portal_key keys[PORTAL_GOOD];
            struct portal_token tokens[PORTAL_GOOD];
        } later;
        struct {
            char id[WF_ID_MAX + 1];
            char type[129];
            char subject[WF_KIND_MAX + WF_ID_MAX + 2];
            uint64_t number;
            wf_time time;
            char cause[WF_ID_MAX + 1];
            char data[PORTAL_OUTCOME]; /* JSON */
        } outcome;
        struct {
            uint64_t sequence;
            bool disabled, failing;
            enum portal_notice notice;
            char answer[PORTAL_ANSWER + 1];
        } webhook;
    } is;
};

enum portal_effect_id {
    PORTAL_EFFECT_NONE,
    PORTAL_CARD,     /* rewrites the card that the doors read */
    PORTAL_ENDPOINT, /* tells the courier of the webhook */
    PORTAL_LOG,      /* the current outcome, as number `outcomes` */
    PORTAL_PUSH,     /* tells the courier of a new outcome */
    PORTAL_TEST,     /* the courier sends a test event */
    PORTAL_RESTORED, /* the portal is told of a restore */
    PORTAL_NOTICE,   /* emails `notice` to the contact */
    PORTAL_GIVEN_UP  /* tells the portal that its webhook was disabled */
};
struct portal_effects {
    uint64_t next; /* of ENDPOINT: the outcome to go on with; 0: where it was */
    int32_t count;
    enum portal_effect_id list[PORTAL_GIVEN_UP + 1];
};

struct wf_verdict portal_step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects);
wf_time portal_next_deadline(const void *policy, const void *state);
bool portal_is_valid(const void *state, const char **broken);
const char *portal_state_name(int state);
/* True if the actor is "portal/<portal>". */
bool portal_is_actor(const char *portal, const char *actor);
extern const struct wf_reason portal_reasons[PORTAL_REASON_COUNT];

#endif
