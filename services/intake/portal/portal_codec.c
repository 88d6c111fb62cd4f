/* Converts a portal to and from its stored fields, and decodes the messages that it receives into events.  The tables
 * at the top give each member its stored number, and stored numbers and names must never change.  Adding a portal,
 * changing one setting, rotating its keys, and a portal's order for its webhook all fill the same member of the event,
 * `is.put`. */
#include "portal_codec.h"

#include "record_collection.h"
#include "wf_messages.h"
#include "wf_payload.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <string.h>

static const struct record_member head[] = {
    RECORD_ENUM(1, portal_state, state, portal_state_name, PORTAL_STATE_COUNT),
    RECORD(2, TEXT, portal_state, webhook_url),
    RECORD(3, BOOL, portal_state, webhook_off),
    RECORD(4, LONG, portal_state, outcomes),
    RECORD(5, LONG, portal_state, delivered),
    RECORD(6, BOOL, portal_state, reads_ratings),
    RECORD(7, TEXT, portal_state, webhook_answer),
    RECORD(8, BOOL, portal_state, webhook_begun),
    RECORD(9, INT, portal_state, webhook_secret),
    RECORD(10, LONG, portal_state, former_secret_until),
    RECORD(11, BOOL, portal_state, webhook_failing),
    RECORD(12, TEXT, portal_state, sealed_secret),
    RECORD(13, TEXT, portal_state, former_sealed_secret),
    RECORD(14, BOOL, portal_state, signs_ed25519),
    RECORD(15, LONG, portal_state, restored.at),
    RECORD(16, LONG, portal_state, restored.resend_since),
    RECORD(17, LONG, portal_state, restored.last_kept),
    RECORD(18, TEXT, portal_state, id_prefix),
    RECORD(19, BOOL, portal_state, bars_readers),
    RECORD(20, BOOL, portal_state, is_vendor),
    RECORD(21, TEXT, portal_state, contact),
    RECORD(22, INT, portal_state, contact_case),
    RECORD(23, INT, portal_state, notice),
};
static const struct record_member association[] = {RECORD(1, TEXT, portal_association, id)};
static const struct record_member type[] = {RECORD(1, TEXT, portal_type, prefix)};
static const struct record_member key[] = {RECORD(1, TEXT, portal_key, z85)};
static const struct record_member token[] = {RECORD(1, BYTES, portal_token, sha256)};

static const struct record_collection collections[] = {
    RECORD_COLLECTION("association", portal_state, association_count, associations,
                      PORTAL_ASSOCIATIONS, association, NULL),
    RECORD_COLLECTION("type", portal_state, type_count, types, PORTAL_TYPES, type, NULL),
    RECORD_COLLECTION("key", portal_state, key_count, keys, PORTAL_GOOD, key, NULL),
    RECORD_COLLECTION("token", portal_state, token_count, tokens, PORTAL_GOOD, token, NULL),
};
enum { COLLECTIONS = sizeof collections / sizeof collections[0] };

void portal_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(collections, COLLECTIONS, state, fields);
    wf_fields_sort(fields);
}

int portal_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *head_field = wf_fields_find(fields, "head");
    if (fields->count == 0)
        return 0;
    if (!head_field)
        return wf_fail(error, WF_BROKEN, "portal has fields but no head");
    if (record_read(RECORD_TABLE(head), head_field->value, state, error) < 0)
        return -1;
    return record_read_collections(collections, COLLECTIONS, fields, state, error);
}

Endorse__V1__Restore portal_restore_message(const struct portal_restore *restored)
{
    Endorse__V1__Restore message = ENDORSE__V1__RESTORE__INIT;
    message.restored_ms = restored->at;
    message.resend_since_ms = restored->resend_since;
    message.last_kept = restored->last_kept;
    return message;
}

/* ---- events ---- */

typedef void decode_f(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                      struct portal_event *event);

static void too_many(struct wf_payload_reader *reader, const char *member, int32_t max)
{
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s has more than %d items", member, max);
}

static void take_keys(struct wf_payload_reader *reader, const char *key_text,
                      const ProtobufCBinaryData *digest, struct portal_event *event)
{
    wf_payload_text(reader, event->is.put.key.z85, sizeof event->is.put.key.z85, key_text,
                    "curve_public_key");
    if (digest->len == 0)
        return;
    if (digest->len != PORTAL_TOKEN) {
        reader->bad = true;
        (void)wf_fail(reader->error, WF_INVALID, "token_sha256 must be 32 bytes");
        return;
    }
    memcpy(event->is.put.token.sha256, digest->data, PORTAL_TOKEN);
    event->is.put.has_token = true;
}

/* What PortalPut and PortalSet have in common. */
#define TAKE_PARTS(reader, row, from, event)                                                       \
    do {                                                                                           \
        if ((from)->n_associations > PORTAL_ASSOCIATIONS)                                          \
            too_many(reader, "associations", PORTAL_ASSOCIATIONS);                                 \
        if ((from)->n_allowed_types > PORTAL_TYPES)                                                \
            too_many(reader, "allowed_types", PORTAL_TYPES);                                       \
        for (size_t i = 0; !(reader)->bad && i < (from)->n_associations; i++) {                    \
            PAYLOAD_ITEM(reader, (event)->is.put.associations[i].id, row, from, associations, i);  \
            (event)->is.put.association_count++;                                                   \
        }                                                                                          \
        for (size_t i = 0; !(reader)->bad && i < (from)->n_allowed_types; i++) {                   \
            PAYLOAD_ITEM(reader, (event)->is.put.types[i].prefix, row, from, allowed_types, i);    \
            (event)->is.put.type_count++;                                                          \
        }                                                                                          \
        PAYLOAD_FIELD(reader, (event)->is.put.webhook_url, row, from, webhook_url);                \
        PAYLOAD_FIELD(reader, (event)->is.put.id_prefix, row, from, id_prefix);                    \
        (event)->is.put.reach = wf_reach_of_url((from)->webhook_url);                              \
    } while (0)

static void decode_put(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                       struct portal_event *event)
{
    const Endorse__V1__PortalPut *from = (const Endorse__V1__PortalPut *)payload;
    TAKE_PARTS(reader, portal_put, from, event);
    take_keys(reader, from->curve_public_key, &from->token_sha256, event);
}

#define CHECK_PART(ours, wire)                                                                     \
    static_assert((int)PORTAL_PART_##ours == (int)ENDORSE__V1__PORTAL_PART__PORTAL_##wire,         \
                  "the parts are the wire's")
CHECK_PART(ASSOCIATIONS, ASSOCIATIONS);
CHECK_PART(TYPES, ALLOWED_TYPES);
CHECK_PART(WEBHOOK, WEBHOOK);
CHECK_PART(RATINGS, RATINGS);
CHECK_PART(SECRET, WEBHOOK_SECRET);
CHECK_PART(NEXT, WEBHOOK_NEXT);
CHECK_PART(RESTORED, RESTORED);
CHECK_PART(PREFIX, ID_PREFIX);
CHECK_PART(READERS, READERS);
CHECK_PART(CONTACT, CONTACT);

static void decode_set(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                       struct portal_event *event)
{
    const Endorse__V1__PortalSet *from = (const Endorse__V1__PortalSet *)payload;
    TAKE_PARTS(reader, portal_set, from, event);
    PAYLOAD_FIELD(reader, event->is.put.contact, portal_set, from, contact);
    event->is.put.part = (enum portal_part)from->part;
    event->is.put.reads_ratings = from->reads_ratings;
    event->is.put.is_vendor = from->is_vendor;
    event->is.put.bars_readers = from->bars_readers;
    event->is.put.next = from->webhook_next;
    if (from->restored)
        event->is.put.restored =
            (struct portal_restore){from->restored->restored_ms, from->restored->resend_since_ms,
                                    from->restored->last_kept};
}

#define CHECK_ORDER(name)                                                                          \
    static_assert((int)PORTAL_ORDER_##name == (int)ENDORSE__V1__WEBHOOK_ORDER__WEBHOOK_##name,     \
                  "the orders are the wire's")
CHECK_ORDER(ENDPOINT);
CHECK_ORDER(SECRET);
CHECK_ORDER(TEST);
CHECK_ORDER(PUSH);

static void decode_order(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                         struct portal_event *event)
{
    const Endorse__V1__WebhookOrdered *from = (const Endorse__V1__WebhookOrdered *)payload;
    PAYLOAD_FIELD(reader, event->is.put.webhook_url, webhook_ordered, from, url);
    PAYLOAD_FIELD(reader, event->is.put.sealed_secret, webhook_ordered, from, sealed_secret);
    event->is.put.order = (enum portal_order)from->order;
    event->is.put.reach = wf_reach_of_url(from->url);
    event->is.put.sets_url = from->sets_url;
    event->is.put.sets_ed25519 = from->sets_ed25519;
    event->is.put.ed25519 = from->ed25519;
    event->is.put.ends_previous = from->ends_previous;
    event->is.put.next = from->from;
}

static void decode_rotate(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                          struct portal_event *event)
{
    const Endorse__V1__PortalRotate *from = (const Endorse__V1__PortalRotate *)payload;
    take_keys(reader, from->curve_public_key, &from->token_sha256, event);
}

static void decode_replaced(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                            struct portal_event *event)
{
    const Endorse__V1__PortalKeysReplaced *from = (const void *)payload;
    for (size_t i = 0; i < from->n_curve_public_keys && i < PORTAL_GOOD; i++) {
        PAYLOAD_ITEM(reader, event->is.later.keys[i].z85, portal_keys_replaced, from,
                     curve_public_keys, i);
        event->is.later.key_count++;
    }
    for (size_t i = 0; i < from->n_token_sha256 && i < PORTAL_GOOD; i++) {
        if (from->token_sha256[i].len == PORTAL_TOKEN)
            memcpy(event->is.later.tokens[event->is.later.token_count++].sha256,
                   from->token_sha256[i].data, PORTAL_TOKEN);
    }
}

static void decode_nothing(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct portal_event *event)
{
    (void)reader, (void)payload, (void)event;
}

static void decode_outcome(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct portal_event *event)
{
    const Endorse__V1__OutcomeRecorded *from = (const Endorse__V1__OutcomeRecorded *)payload;
    PAYLOAD_TEXT(reader, event->is.outcome.id, from, id);
    PAYLOAD_TEXT(reader, event->is.outcome.type, from, type);
    PAYLOAD_TEXT(reader, event->is.outcome.subject, from, subject);
    PAYLOAD_TEXT(reader, event->is.outcome.cause, from, cause);
    PAYLOAD_TEXT(reader, event->is.outcome.data, from, data_json);
    event->is.outcome.number = from->number;
    event->is.outcome.time = from->time_ms;
}

#define CHECK_NOTICE(name)                                                                         \
    static_assert((int)PORTAL_NOTICE_##name == (int)ENDORSE__V1__WEBHOOK_NOTICE__NOTICE_##name,    \
                  "the notices are the wire's")
CHECK_NOTICE(FAILING);
CHECK_NOTICE(STOPPED);
CHECK_NOTICE(RECOVERED);

static void decode_webhook(struct wf_payload_reader *reader, const ProtobufCMessage *payload,
                           struct portal_event *event)
{
    const Endorse__V1__WebhookReported *from = (const Endorse__V1__WebhookReported *)payload;
    PAYLOAD_TEXT(reader, event->is.webhook.answer, from, detail);
    event->is.webhook.sequence = from->sequence;
    event->is.webhook.disabled = from->disabled;
    event->is.webhook.failing = from->failing;
    event->is.webhook.notice = (enum portal_notice)from->notice;
}

struct decoding {
    enum portal_event_id kind;
    decode_f *decode; /* NULL: not a message of the portal */
};
static const struct decoding decodings[WF_MESSAGE_COUNT] = {
    [WF_MESSAGE_PORTAL_PUT] = {PORTAL_EVENT_PUT, decode_put},
    [WF_MESSAGE_PORTAL_SET] = {PORTAL_EVENT_SET, decode_set},
    [WF_MESSAGE_WEBHOOK_ORDERED] = {PORTAL_EVENT_ORDER, decode_order},
    [WF_MESSAGE_PORTAL_ROTATE] = {PORTAL_EVENT_ROTATE, decode_rotate},
    [WF_MESSAGE_PORTAL_REVOKE] = {PORTAL_EVENT_REVOKE, decode_nothing},
    [WF_MESSAGE_PORTAL_KEYS_REPLACED] = {PORTAL_EVENT_REPLACED, decode_replaced},
    [WF_MESSAGE_OUTCOME_RECORDED] = {PORTAL_EVENT_OUTCOME, decode_outcome},
    [WF_MESSAGE_WEBHOOK_REPORTED] = {PORTAL_EVENT_WEBHOOK_REPORTED, decode_webhook},
};

int portal_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error)
{
    struct portal_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    const struct decoding *decoding = &decodings[decoded->meta.message];
    (void)service;
    WF_ASSERT(decoding->decode);
    decoded->kind = decoding->kind;
    decoding->decode(&reader, payload, decoded);
    return reader.bad ? -1 : 0;
}
