/* The ZeroMQ endpoint at which portals, the outside systems, send events and read outcomes.  door_frame() takes one
 * frame, finds the portal by its public key among the cached cards (each portal's keys and rights), and dispatches
 * the request in serve().  An event is checked against the card and handed to the intake instance that owns its
 * subject.  on_event_answered() sends the receipt once that instance has answered, and a portal may have DOOR_CREDIT
 * events waiting for one.  "Held" events are all that were accepted from a portal, which it can list.  Outcomes and
 * records are read in door_outcomes.c and door_records.c.  See proto/SPEC.md, "The portals' doors". */
#include "door_inner.h"

#include "hash/wf_fnv.h"
#include "wf_cloudevent.h"
#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_log.h"
#include "wf_messages.h"
#include "wf_results.h"
#include "wf_share.h"
#include "wf_validate.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "door_texts.def"

enum {
    DOOR_HEARTBEAT_MS = 5000,
    DOOR_BUSY_MS = 500,
    DOOR_FRAME_MAX = 96 * 1024,
    DOOR_ARENA = 256 * 1024,
    CARDS_LOOK_MS = 2000
};

/* ---- the order of a subject's events ---- */

/* A subject's chain is its run of events that each name the one before.  The aggregate never hears
 * of an event that the door refuses, and could mistake an earlier event with that ID for it.  So a
 * refusal breaks the chain until an event comes that follows none.  That event stores its subject's
 * mark, so a hash collision only costs a second request.  See
 * proto/SPEC.md, "The order of a batch". */
enum { CHAIN_WHOLE, CHAIN_BROKEN };

/* GLib's hash is the same for many IDs that differ in two characters. */
static uint32_t hash_of(const Endorse__V1__Publish *publish)
{
    return wf_fnv32_text(WF_FNV32_START, publish->subject);
}

static uint32_t *chain_of(struct door *door, const Endorse__V1__Publish *publish)
{
    return &door->chains[hash_of(publish) % DOOR_CHAINS];
}

/* True if the event may go to its aggregate.  A slot of `chains` is CHAIN_WHOLE until a refusal sets it to
 * CHAIN_BROKEN.  After that, an event without `after_id` passes and stores its subject's mark, a number above
 * CHAIN_BROKEN.  An event with `after_id` passes only while that mark is there. */
static bool joins_chain(struct door *door, const Endorse__V1__Publish *publish)
{
    uint32_t *chain = chain_of(door, publish);
    uint32_t mark = hash_of(publish) / DOOR_CHAINS + CHAIN_BROKEN + 1;
    if (publish->dry_run || *chain == CHAIN_WHOLE)
        return true;
    if (!publish->after_id[0])
        *chain = mark;
    return *chain == mark;
}

/* ---- replies ---- */

static void send_packed(struct door *door, const struct wf_peer *peer, struct wf_bytes bytes)
{
    struct wf_error error = {0};
    /* A portal that disconnected will retry; its event is already stored. */
    if (wf_bus_answer(wf_worker_bus(door->worker), WF_FRAME_DOOR, peer, bytes, &error) < 0)
        wf_log(WF_LOG_DECISION, "door=unanswered code=%s", wf_error_name(error.code));
}

static void send_reply(struct door *door, const struct wf_peer *peer,
                       const Endorse__V1__DoorReply *reply)
{
    struct wf_buffer packed = {0};
    wf_pack(&reply->base, &packed);
    send_packed(door, peer, wf_buffer_bytes(&packed));
    wf_buffer_fini(&packed);
}

static void send_receipt(struct door *door, const struct wf_peer *peer, uint64_t request,
                         Endorse__V1__Receipt *receipt)
{
    Endorse__V1__DoorReply reply = ENDORSE__V1__DOOR_REPLY__INIT;
    reply.request = request;
    reply.body_case = ENDORSE__V1__DOOR_REPLY__BODY_RECEIPT;
    reply.receipt = receipt;
    send_reply(door, peer, &reply);
}

/* Counts a refusal in the same metrics that the worker loop uses. */
static void count_refusal(struct door *door, Endorse__V1__ReceiptStatus status)
{
    if (status == ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_BUSY)
        wf_worker_count(door->worker, WF_METRIC_BUSY);
    else if (status == ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_DENIED)
        wf_worker_count(door->worker, WF_METRIC_DENIED);
    else
        wf_worker_count(door->worker, WF_METRIC_INVALID);
}

/* Turns a request away without involving the aggregate. */
static void refuse(struct door *door, const struct wf_peer *peer,
                   const Endorse__V1__DoorRequest *request, Endorse__V1__ReceiptStatus status,
                   const char *field, const char *reason, const char *text)
{
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    bool is_publish = request->body_case == ENDORSE__V1__DOOR_REQUEST__BODY_PUBLISH;
    const char *id = is_publish ? request->publish->id : "";
    /* Echo the ID only if it is valid: the portal could not parse a reply with bad UTF-8. */
    receipt.id = wf_text_is_clean(id, strlen(id), WF_ID_MAX) ? id : "";
    receipt.status = status;
    receipt.field = field;
    receipt.reason = reason;
    receipt.text = text;
    if (status == ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_BUSY)
        receipt.retry_after_ms = DOOR_BUSY_MS;
    count_refusal(door, status);
    if (is_publish && !request->publish->dry_run)
        *chain_of(door, request->publish) = CHAIN_BROKEN;
    const char *portal = door->speaker ? door->speaker : "";
    if (status == ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_DENIED)
        wf_log(WF_LOG_DENIED, "door=zeromq reason=%s portal=%s", reason, portal);
    else if (is_publish)
        wf_log(WF_LOG_TURNED_AWAY, "door=zeromq portal=%s cause=%s", portal, reason);
    send_receipt(door, peer, request->request, &receipt);
}

void door_refuse(const struct door_call *call, Endorse__V1__ReceiptStatus status, const char *field,
                 const char *reason, const char *text)
{
    Endorse__V1__DoorRequest request = ENDORSE__V1__DOOR_REQUEST__INIT;
    request.request = call->request;
    refuse(call->door, &call->peer, &request, status, field, reason, text);
}

/* ---- a publish on its way ---- */

struct pending {
    struct door *door;
    struct wf_peer peer;
    uint64_t request;
    bool is_dry;
    int portal; /* index of its card */
    char id[WF_ID_MAX + 1];
};

/* An event that a rule refused was still stored, so its receipt is ACCEPTED and an outcome gives
 * the reason.  See proto/SPEC.md, "An event". */
static Endorse__V1__ReceiptStatus status_of(enum wf_reply reply)
{
    switch (reply) {
    case WF_REPLY_OK:
    case WF_REPLY_REFUSED:
        return ACCEPTED;
    case WF_REPLY_DUPLICATE:
        return ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_DUPLICATE;
    case WF_REPLY_CONFLICT:
        return ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_CONFLICT;
    case WF_REPLY_DENIED:
        return DENIED;
    case WF_REPLY_INVALID:
    case WF_REPLY_NOT_FOUND:
        return INVALID;
    case WF_REPLY_BUSY:
        break;
    }
    return BUSY;
}

static void on_event_answered(void *context, const struct wf_outcome *outcome)
{
    struct pending *pending = context;
    struct door *door = pending->door;
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    receipt.id = pending->id;
    receipt.status = status_of(outcome->reply);
    receipt.receipt = outcome->receipt ? outcome->receipt : "";
    if (receipt.status == INVALID) {
        receipt.field = outcome->reason ? outcome->reason : "";
        receipt.reason = "invalid";
    } else if (outcome->reply != WF_REPLY_OK) {
        receipt.reason = outcome->reason ? outcome->reason : "";
    }
    receipt.text = outcome->text ? outcome->text : "";
    if (receipt.status == BUSY)
        receipt.retry_after_ms = outcome->retry_after_ms ? outcome->retry_after_ms : DOOR_BUSY_MS;
    wf_arena_clear(&door->results);
    if (receipt.status == ACCEPTED || outcome->reply == WF_REPLY_DUPLICATE)
        receipt.result = wf_result_of(outcome, &door->results);
    if (receipt.status == ACCEPTED && pending->is_dry)
        receipt.status = ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_JUDGED;
    send_receipt(door, &pending->peer, pending->request, &receipt);
    door->cards.list[pending->portal].unanswered--;
    g_free(pending);
}

static bool is_ours(const struct door *door, const char *id)
{
    return wf_partition(id) % door->instances == door->instance;
}

/* Hands the event to the instance that owns it.  Returns false if the queue is full. */
static bool send_to_owner(struct door *door, const Endorse__V1__Publish *publish,
                          const struct wf_door_event *event, const char *actor,
                          struct pending *pending)
{
    struct wf_address to = wf_address_make(WF_INTAKE, event->kind, event->id);
    char to_text[WF_ADDRESS_MAX + 1];
    if (is_ours(door, event->id) && !publish->dry_run) {
        struct wf_act act = {.message = (enum wf_message)event->message,
                             .to = to,
                             .actor = actor,
                             .key = publish->id,
                             .after_key = publish->after_id,
                             .message_id = publish->id,
                             .happened = publish->time_ms,
                             .payload = wf_buffer_bytes(&event->payload),
                             .done = on_event_answered,
                             .context = pending};
        return wf_worker_submit(door->worker, &act);
    }
    wf_address_format(&to, to_text);
    struct wf_ask ask = {.message = (enum wf_message)event->message,
                         .to = to_text,
                         .actor = actor,
                         .key = publish->id,
                         .after_key = publish->after_id,
                         .traceparent = publish->traceparent,
                         .happened = publish->time_ms,
                         .payload = wf_buffer_bytes(&event->payload),
                         .is_dry = publish->dry_run,
                         .timeout = DOOR_ASK_MS,
                         .done = on_event_answered,
                         .context = pending};
    wf_worker_ask(door->worker, &ask);
    return true;
}

static bool allows_association(const void *card, const char *association)
{
    return portal_card_allows_association(card, association);
}

static void submit_event(struct door *door, const struct wf_peer *peer,
                         const Endorse__V1__DoorRequest *request, int portal,
                         const struct wf_door_event *event)
{
    struct portal_card *card = &door->cards.list[portal];
    const Endorse__V1__Publish *publish = request->publish;
    char actor[WF_ID_MAX + 8];
    struct pending *pending = g_new(struct pending, 1);
    *pending = (struct pending){.door = door,
                                .peer = *peer,
                                .request = request->request,
                                .is_dry = publish->dry_run,
                                .portal = portal};
    memcpy(pending->id, publish->id, strlen(publish->id));
    (void)snprintf(actor, sizeof actor, "portal/%s", card->id);
    card->unanswered++;
    if (send_to_owner(door, publish, event, actor, pending))
        return;
    card->unanswered--;
    g_free(pending);
    refuse(door, peer, request, BUSY, "", "busy", TEXT_BUSY);
}

static void refuse_invalid(struct door *door, const struct wf_peer *peer,
                           const Endorse__V1__DoorRequest *request, const char *path,
                           const struct wf_error *error)
{
    struct wf_buffer text = {0};
    const char *reason = wf_door_event_explain(request->publish->type, path, error, &text);
    refuse(door, peer, request, INVALID, path, reason, wf_buffer_string(&text));
    wf_buffer_fini(&text);
}

static void publish_event(struct door *door, const struct wf_peer *peer,
                          const Endorse__V1__DoorRequest *request, int portal)
{
    const struct portal_card *card = &door->cards.list[portal];
    const Endorse__V1__Publish *publish = request->publish;
    struct wf_bytes data = {.data = publish->data.data, .length = publish->data.len};
    struct wf_door_event event = {0};
    struct wf_error error = {0};
    char path[WF_PATH_MAX] = "";
    if (card->unanswered >= DOOR_CREDIT) {
        refuse(door, peer, request, BUSY, "", "credit", TEXT_NO_CREDIT);
        return;
    }
    if (wf_worker_is_busy(door->worker)) {
        refuse(door, peer, request, BUSY, "", "busy", TEXT_BUSY);
        return;
    }
    char actor[WF_ID_MAX + 8];
    (void)snprintf(actor, sizeof actor, "portal/%s", card->id);
    if (wf_share_refuses(door->worker, actor)) {
        refuse(door, peer, request, BUSY, "", WF_SHARE_REASON, WF_SHARE_TEXT);
        return;
    }
    if (!portal_card_allows_type(card, publish->type)) {
        refuse(door, peer, request, DENIED, "type", "type-not-allowed", TEXT_TYPE_NOT_ALLOWED);
        return;
    }
    if (wf_door_event_from_protobuf(publish->type, publish->subject, data, &event, path, &error) <
        0)
        refuse_invalid(door, peer, request, path, &error);
    else if (!wf_door_event_is_allowed(&event, allows_association, card))
        refuse(door, peer, request, DENIED, "association", "association-not-allowed",
               TEXT_ASSOCIATION_NOT_ALLOWED);
    else if (!joins_chain(door, publish))
        refuse(door, peer, request, BUSY, "", WF_REASON_EARLY, TEXT_EARLY);
    else
        submit_event(door, peer, request, portal, &event);
    wf_door_event_fini(&event);
}

/* ---- pages ---- */

enum { PAGE_DEFAULT = 100, PAGE_MAX = 500 };

size_t door_page_size(uint32_t asked)
{
    return asked == 0 ? PAGE_DEFAULT : asked > PAGE_MAX ? PAGE_MAX : asked;
}

/* Appends `item` as a length-delimited protobuf field: a tag with wire type 2, the length as a varint, and the
 * bytes.  The tag is one byte, so `field` must be below 16. */
void door_append_field(struct wf_buffer *bytes, unsigned field, struct wf_bytes item)
{
    uint8_t head[11] = {(uint8_t)(field << 3 | 2)};
    size_t length = 1;
    size_t rest = item.length;
    do {
        head[length++] = (uint8_t)((rest & 0x7f) | (rest > 0x7f ? 0x80 : 0));
        rest >>= 7;
    } while (rest);
    wf_buffer_append(bytes, head, length);
    wf_buffer_append(bytes, item.data, item.length);
}

void door_reply(const struct door_call *call, unsigned body, const struct wf_buffer *packed)
{
    Endorse__V1__DoorReply reply = ENDORSE__V1__DOOR_REPLY__INIT;
    struct wf_buffer frame = {0};
    reply.request = call->request;
    wf_pack(&reply.base, &frame);
    door_append_field(&frame, body, wf_buffer_bytes(packed));
    send_packed(call->door, &call->peer, wf_buffer_bytes(&frame));
    wf_buffer_fini(&frame);
}

/* ---- held events ---- */

/* A cursor: `returned_count` events with this timestamp have been returned from this partition. */
struct accepted_cursor {
    unsigned partition;
    int64_t score;
    size_t returned_count;
};
struct accepted_page {
    struct wf_buffer *bytes;
    struct accepted_cursor cursor_at; /* where the next page would start */
    size_t skip;                      /* events at the time `first` that earlier pages returned */
    int64_t first;                    /* the time at which reading starts in this partition */
    size_t room;                      /* events that still fit the page */
};

static bool read_cursor(const char *text, struct accepted_cursor *cursor_at)
{
    int end = 0;
    if (!text[0])
        return true;
    return sscanf(text, "%3u-%15" SCNd64 "-%9zu%n", &cursor_at->partition, &cursor_at->score,
                  &cursor_at->returned_count, &end) == 3 &&
           text[end] == '\0' && cursor_at->partition < WF_PARTITIONS;
}

/* Appends one member of the index, "<subject> <event id>", as a HeldPage with one event.  Concatenated pages parse
 * as a single one. */
static void append_accepted(void *context, struct wf_bytes member, int64_t score)
{
    struct accepted_page *page = context;
    Endorse__V1__HeldEvent event = ENDORSE__V1__HELD_EVENT__INIT;
    Endorse__V1__HeldEvent *events[] = {&event};
    Endorse__V1__HeldPage one = ENDORSE__V1__HELD_PAGE__INIT;
    char text[256];
    if (page->skip > 0 && score == page->first) {
        page->skip--;
        return;
    }
    if (page->room == 0 || member.length >= sizeof text)
        return;
    memcpy(text, member.data, member.length);
    text[member.length] = '\0';
    char *space = strchr(text, ' ');
    if (!space)
        return;
    *space = '\0';
    event.subject = text;
    event.id = space + 1;
    event.accepted_ms = score;
    one.n_events = 1;
    one.events = events;
    wf_pack(&one.base, page->bytes);
    page->room--;
    page->cursor_at.returned_count =
        score == page->cursor_at.score ? page->cursor_at.returned_count + 1 : 1;
    page->cursor_at.score = score;
}

/* Appends the packed HeldPage: at most 500 events, by partition and then by time of acceptance.  Fails
 * with WF_INVALID for a bad cursor. */
static int pack_accepted_page(struct wf_store *store, const char *portal,
                              const Endorse__V1__HeldRequest *request, struct wf_buffer *page,
                              struct wf_error *error)
{
    Endorse__V1__HeldPage end = ENDORSE__V1__HELD_PAGE__INIT;
    struct accepted_page items = {.bytes = page, .room = door_page_size(request->limit)};
    struct accepted_cursor *cursor_at = &items.cursor_at;
    char name[WF_ID_MAX + 8];
    char cursor[64] = "";
    cursor_at->score = request->since_ms;
    if (!read_cursor(request->cursor, cursor_at))
        return wf_fail(error, WF_INVALID, "%s", TEXT_CURSOR_UNKNOWN);
    (void)snprintf(name, sizeof name, "held:%s", portal);
    int result = 0;
    wf_store_begin_walk(store);
    while (!result && cursor_at->partition < WF_PARTITIONS && items.room > 0) {
        items.skip = cursor_at->returned_count;
        items.first = cursor_at->score;
        result = wf_store_zset(store, cursor_at->partition, name, cursor_at->score,
                               items.room + items.skip, append_accepted, &items, error);
        if (items.room > 0)
            *cursor_at = (struct accepted_cursor){.partition = cursor_at->partition + 1,
                                                  .score = request->since_ms};
    }
    if (wf_store_end_walk(store, result, error))
        return -1;
    if (cursor_at->partition < WF_PARTITIONS)
        (void)snprintf(cursor, sizeof cursor, "%u-%" PRId64 "-%zu", cursor_at->partition,
                       cursor_at->score, cursor_at->returned_count);
    end.cursor = cursor;
    wf_pack(&end.base, page);
    return 0;
}

/* ---- requests that only read ---- */

static void read_held(const struct door_call *call, const Endorse__V1__HeldRequest *request,
                      const char *portal)
{
    struct wf_buffer page = {0};
    struct wf_error error = {0};
    int result =
        pack_accepted_page(wf_worker_store(call->door->worker), portal, request, &page, &error);
    if (result == 0)
        door_reply(call, ENDORSE__V1__DOOR_REPLY__BODY_HELD, &page);
    else if (error.code == WF_INVALID)
        door_refuse(call, INVALID, "held.cursor", "invalid", error.text);
    else
        door_refuse(call, BUSY, "", "busy", TEXT_HELD_UNREADABLE);
    wf_buffer_fini(&page);
}

static void read_event(struct door *door, const struct wf_peer *peer,
                       const Endorse__V1__DoorRequest *request, const char *portal)
{
    Endorse__V1__Receipt receipt = ENDORSE__V1__RECEIPT__INIT;
    struct wf_error error = {0};
    wf_arena_clear(&door->results);
    if (wf_result_read(wf_worker_store(door->worker), portal, request->event, &door->results,
                       &receipt, &error) == 0)
        send_receipt(door, peer, request->request, &receipt);
    else if (error.code == WF_NOT_FOUND)
        refuse(door, peer, request, INVALID, "event.id", "not-found", error.text);
    else
        refuse(door, peer, request, BUSY, "", "busy", TEXT_HELD_UNREADABLE);
}

static void welcome(struct door *door, const struct wf_peer *peer, uint64_t request,
                    const char *portal)
{
    Endorse__V1__DoorReply reply = ENDORSE__V1__DOOR_REPLY__INIT;
    Endorse__V1__DoorWelcome body = ENDORSE__V1__DOOR_WELCOME__INIT;
    body.portal = portal;
    body.credit = DOOR_CREDIT;
    body.heartbeat_ms = DOOR_HEARTBEAT_MS;
    reply.request = request;
    reply.body_case = ENDORSE__V1__DOOR_REPLY__BODY_WELCOME;
    reply.welcome = &body;
    send_reply(door, peer, &reply);
}

static void pong(struct door *door, const struct wf_peer *peer, uint64_t request)
{
    Endorse__V1__DoorReply reply = ENDORSE__V1__DOOR_REPLY__INIT;
    Endorse__V1__DoorPong body = ENDORSE__V1__DOOR_PONG__INIT;
    reply.request = request;
    reply.body_case = ENDORSE__V1__DOOR_REPLY__BODY_PONG;
    reply.pong = &body;
    send_reply(door, peer, &reply);
}

/* ---- frames ---- */

static void serve(struct door *door, const struct wf_frame *frame,
                  const Endorse__V1__DoorRequest *request, int portal)
{
    const struct wf_peer *peer = &frame->peer;
    struct door_call call = {
        .door = door, .peer = *peer, .request = request->request, .portal = portal};
    (void)g_strlcpy(call.key.z85, frame->identity, sizeof call.key.z85);
    const char *id = door->cards.list[portal].id;
    switch (request->body_case) {
    case ENDORSE__V1__DOOR_REQUEST__BODY_HELLO:
        welcome(door, peer, request->request, id);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY_PUBLISH:
        publish_event(door, peer, request, portal);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY_OUTCOMES:
        door_read_outcomes(&call, request->outcomes);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY_READ:
        door_read_record(&call, request->read);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY_HELD:
        read_held(&call, request->held, id);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY_EVENT:
        read_event(door, peer, request, id);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY_PING:
        pong(door, peer, request->request);
        return;
    case ENDORSE__V1__DOOR_REQUEST__BODY__NOT_SET:
    case _ENDORSE__V1__DOOR_REQUEST__BODY__CASE_IS_INT_SIZE:
        break;
    }
    refuse(door, peer, request, INVALID, "", "invalid", TEXT_EMPTY);
}

static void refresh_cards(struct door *door)
{
    struct wf_error error = {0};
    if (portal_cards_refresh(&door->cards, wf_worker_store(door->worker), &error) == 0)
        door->stale = false;
    else /* keep the cached cards and retry next turn */
        wf_log(WF_LOG_DECISION, "door=cards code=%s", wf_error_name(error.code));
}

/* Another worker may have revoked the portal since the last poll. */
bool door_still_admits(const struct door_call *call)
{
    struct door *door = call->door;
    if (door->stale || door->instances > 1)
        refresh_cards(door);
    if (portal_cards_find(&door->cards, call->key.z85) == call->portal)
        return true;
    door_refuse(call, DENIED, "", "key-unknown", TEXT_KEY_UNKNOWN);
    return false;
}

/* The answer names the request and the event if the frame can be read. */
static void refuse_frame(struct door *door, const struct wf_frame *frame, const char *reason,
                         const char *text)
{
    const Endorse__V1__DoorRequest unreadable = ENDORSE__V1__DOOR_REQUEST__INIT;
    struct wf_arena arena;
    wf_arena_init(&arena, frame->bytes.length + DOOR_ARENA);
    const Endorse__V1__DoorRequest *request = (const Endorse__V1__DoorRequest *)wf_unpack(
        &endorse__v1__door_request__descriptor, frame->bytes, &arena);
    refuse(door, &frame->peer, request ? request : &unreadable, INVALID, "", reason, text);
    wf_arena_fini(&arena);
}

void door_frame(struct door *door, const struct wf_frame *frame)
{
    struct wf_error error = {0};
    char path[WF_PATH_MAX] = "";
    if (door->stale)
        refresh_cards(door);
    if (frame->is_one_of_several) {
        refuse_frame(door, frame, "frame-unreadable", TEXT_SEVERAL_FRAMES);
        return;
    }
    if (frame->bytes.length > DOOR_FRAME_MAX) {
        refuse_frame(door, frame, "frame-too-large", TEXT_FRAME_TOO_LARGE);
        return;
    }
    wf_arena_clear(&door->arena);
    const Endorse__V1__DoorRequest *request = (const Endorse__V1__DoorRequest *)wf_unpack(
        &endorse__v1__door_request__descriptor, frame->bytes, &door->arena);
    if (!request) {
        const Endorse__V1__DoorRequest unreadable = ENDORSE__V1__DOOR_REQUEST__INIT;
        wf_log(WF_LOG_FRAME_BAD, "what=door bytes=%zu", frame->bytes.length);
        wf_worker_count(door->worker, WF_METRIC_FRAMES_BAD);
        refuse(door, &frame->peer, &unreadable, INVALID, "", "frame-unreadable",
               TEXT_FRAME_UNREADABLE);
        return;
    }
    int portal = portal_cards_find(&door->cards, frame->identity);
    door->speaker = portal < 0 ? NULL : door->cards.list[portal].id;
    if (portal < 0)
        refuse(door, &frame->peer, request, DENIED, "", "key-unknown", TEXT_KEY_UNKNOWN);
    else if (wf_validate(&request->base, path, &error) < 0)
        refuse(door, &frame->peer, request, INVALID, path,
               strchr(path, '#') ? "unknown-field" : "invalid", error.text);
    else
        serve(door, frame, request, portal);
    door->speaker = NULL;
}

/* Decides whether a key may complete the handshake. */
static bool is_allowed(void *context, const char *public_key_z85)
{
    struct door *door = context;
    /* ZeroMQ does not repeat a refused handshake, and another worker may have added the portal since the last poll. */
    if (door->stale || (door->instances > 1 && portal_cards_find(&door->cards, public_key_z85) < 0))
        refresh_cards(door);
    return portal_cards_find(&door->cards, public_key_z85) >= 0;
}

void door_cards_changed(struct door *door)
{
    door->stale = true;
}

wf_time door_turn(struct door *door, wf_time now)
{
    if (door->stale)
        refresh_cards(door);
    wf_time next = door_outcomes_turn(door, now);
    if (door->instances == 1)
        return next;
    if (now >= door->look_at) {
        refresh_cards(door);
        door->look_at = now + CARDS_LOOK_MS;
    }
    return MIN(next, door->look_at);
}

int door_open(struct door **door, struct intake *intake, const char *endpoint,
              const char *secret_key_z85, struct wf_error *error)
{
    struct wf_worker *worker = intake->worker;
    const struct wf_config *config = wf_worker_config(worker);
    struct door *opened = g_new0(struct door, 1);
    opened->intake = intake;
    opened->worker = worker;
    opened->instance = (unsigned)wf_config_number(config, "instance");
    opened->instances = wf_config_instances(config, WF_INTAKE);
    wf_arena_init(&opened->results, WF_RESULT_ARENA);
    wf_arena_init(&opened->arena, DOOR_ARENA);
    if (portal_cards_refresh(&opened->cards, wf_worker_store(worker), error) < 0 ||
        wf_bus_open_door(wf_worker_bus(worker), endpoint, secret_key_z85, is_allowed, opened,
                         error) < 0) {
        door_close(&opened);
        return -1;
    }
    *door = opened;
    return 0;
}

void door_close(struct door **door)
{
    if (!*door)
        return;
    g_queue_clear_full(&(*door)->waiting, g_free);
    portal_cards_fini(&(*door)->cards);
    wf_arena_fini(&(*door)->results);
    wf_arena_fini(&(*door)->arena);
    g_clear_pointer(door, g_free);
}
