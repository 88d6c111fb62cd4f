/* A watcher's stored fields and events.  Stored numbers must never change. */
#include "watcher_codec.h"

#include "intake.h"
#include "record_collection.h"
#include "wf_arena.h"
#include "wf_entry.h"
#include "wf_payload.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include <sodium.h>
#include <string.h>

static const struct record_member head[] = {
    RECORD_ENUM(1, watcher, state, watcher_state_name, WATCHER_STATE_COUNT),
    RECORD(2, INT, watcher, last_number),
    RECORD(3, INT, watcher, unanswered),
    RECORD(4, LONG, watcher, quiet_at),
    RECORD(5, INT, watcher, spent),
    RECORD(6, INT, watcher, signed_out),
    RECORD(7, LONG, watcher, linked_at),
};
static const struct record_member watch[] = {
    RECORD(1, INT, watch, number),        RECORD(2, TEXT, watch, association),
    RECORD(3, TEXT, watch, entry),        RECORD(4, TEXT, watch, person),
    RECORD(5, TEXT, watch, language),     RECORD(6, INT, watch, shown),
    RECORD(7, BOOL, watch, is_confirmed), RECORD(8, LONG, watch, until),
    RECORD(9, INT, watch, announced),     RECORD(10, LONG, watch, notify_at),
};
static const struct record_collection watches =
    RECORD_COLLECTION("watch", watcher, watch_count, watches, WATCHES_MAX, watch, NULL);

void watcher_write(const void *state, struct wf_fields *fields)
{
    const struct watcher_address *address = &((const struct watcher *)state)->address;
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(&watches, 1, state, fields);
    if (((const struct watcher *)state)->has_died)
        wf_fields_add(fields, wf_bytes_of("died"), wf_bytes_of("1"));
    if (address->length)
        wf_fields_add(fields, (struct wf_bytes){(const uint8_t *)"email", strlen("email")},
                      (struct wf_bytes){address->sealed, address->length});
    wf_fields_sort(fields);
}

static bool take_address(struct watcher_address *address, struct wf_bytes sealed)
{
    if (sealed.length == 0 || sealed.length > sizeof address->sealed)
        return false;
    memcpy(address->sealed, sealed.data, sealed.length);
    address->length = (uint32_t)sealed.length;
    return true;
}

int watcher_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *first = wf_fields_find(fields, "head");
    const struct wf_field *email = wf_fields_find(fields, "email");
    if (fields->count == 0)
        return 0;
    if (!first || (email && !take_address(&((struct watcher *)state)->address, email->value)))
        return wf_fail(error, WF_BROKEN, "a watcher's head or address is damaged");
    if (record_read(RECORD_TABLE(head), first->value, state, error) != 0)
        return -1;
    ((struct watcher *)state)->has_died = wf_fields_find(fields, "died") != NULL;
    return record_read_collections(&watches, 1, fields, state, error);
}

int watcher_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error)
{
    const struct intake *intake = service;
    struct wf_buffer sealed = {0};
    struct wf_arena arena;
    uint8_t fresh[32];
    if (!wf_is_watcher(meta->self.id))
        return wf_fail(error, WF_INVALID, "this is no watcher's ID");
    randombytes_buf(fresh, sizeof fresh);
    wf_arena_init(&arena, 4096);
    Endorse__V1__WatchAsked *asked = (Endorse__V1__WatchAsked *)wf_unpack(
        &endorse__v1__watch_asked__descriptor, payload, &arena);
    WF_ASSERT(asked); /* it was validated */
    struct wf_bytes email = wf_bytes_of(asked->email);
    int result = wf_people_seal(wf_worker_store(intake->worker), intake->person_key, meta->self.id,
                                NULL, "email", email, fresh, &sealed, error);
    asked->email = "";
    asked->sealed = (ProtobufCBinaryData){.len = sealed.length, .data = sealed.data};
    wf_pack(&asked->base, kept);
    explicit_bzero(fresh, sizeof fresh);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_fini(&sealed);
    return result;
}

static int decode_asked(const Endorse__V1__WatchAsked *from, struct watcher_event *event,
                        struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind =
        event->meta.message == WF_MESSAGE_WATCH_ASKED ? WATCHER_EVENT_ASKED : WATCHER_EVENT_LINK;
    if (event->kind == WATCHER_EVENT_ASKED &&
        !(from->entry[0] && from->person_id[0] && from->shown))
        return wf_fail(error, WF_INVALID, "a watch needs an entry, its person, and what it shows");
    event->watch.shown = (int32_t)from->shown;
    PAYLOAD_TEXT(&reader, event->watch.association, from, association);
    PAYLOAD_TEXT(&reader, event->watch.entry, from, entry);
    PAYLOAD_TEXT(&reader, event->watch.person, from, person_id);
    PAYLOAD_TEXT(&reader, event->watch.language, from, language);
    PAYLOAD_TEXT(&reader, event->category, from, category);
    if (!take_address(&event->address, (struct wf_bytes){from->sealed.data, from->sealed.len}))
        return wf_fail(error, WF_INVALID, "email: missing or too long");
    return reader.bad ? -1 : 0;
}

int watcher_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error)
{
    static const enum watcher_event_id kinds[WF_MESSAGE_COUNT] = {
        [WF_MESSAGE_WATCH_CONFIRMED] = WATCHER_EVENT_CONFIRMED,
        [WF_MESSAGE_WATCH_STOPPED] = WATCHER_EVENT_STOPPED,
        [WF_MESSAGE_WATCH_SEEN] = WATCHER_EVENT_SEEN,
        [WF_MESSAGE_WATCHER_FORGOTTEN] = WATCHER_EVENT_FORGOTTEN,
        [WF_MESSAGE_SIGNED_IN] = WATCHER_EVENT_SIGN_IN,
        [WF_MESSAGE_SIGNED_OUT] = WATCHER_EVENT_SIGN_OUT,
    };
    struct watcher_event *decoded = event;
    (void)service;
    if (payload->descriptor == &endorse__v1__watch_asked__descriptor)
        return decode_asked((const Endorse__V1__WatchAsked *)payload, decoded, error);
    if (decoded->meta.message == WF_MESSAGE_WATCHER_DIED) {
        decoded->kind = WATCHER_EVENT_DIED;
        decoded->has_died = !((const Endorse__V1__DeathRecorded *)payload)->is_undone;
        return 0;
    }
    const Endorse__V1__WatchNamed *from = (const Endorse__V1__WatchNamed *)payload;
    decoded->kind = kinds[decoded->meta.message];
    decoded->watch.number = from->number;
    decoded->watch.shown = (int32_t)from->shown;
    return 0;
}
