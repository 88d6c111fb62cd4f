/* A listing's stored fields and events.  Stored numbers must never change. */
#include "listing_codec.h"

#include "intake_service.h"
#include "record_collection.h"
#include "wf_arena.h"
#include "wf_payload.h"
#include "wf_people.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

static const struct record_member head[] = {
    RECORD(1, INT, listing, link_until),
    RECORD(2, BOOL, listing, choice.shows_number),
    RECORD(3, TEXT, listing, choice.place),
    RECORD(4, BOOL, listing, is_ended),
};

void listing_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    wf_fields_sort(fields);
}

int listing_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    return field ? record_read(RECORD_TABLE(head), field->value, state, error) : 0;
}

/* Sealing would give a new key to someone who was erased a moment ago, so their name is read first. */
static int seal_place(const struct intake *intake, const Endorse__V1__Listing *listing,
                      struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_bytes place = {(const uint8_t *)listing->place, strlen(listing->place)};
    struct wf_person_card card = {0};
    uint8_t fresh[32];
    (void)g_strlcpy(card.id, listing->person_id, sizeof card.id);
    randombytes_buf(fresh, sizeof fresh);
    int result = wf_people_read(store, intake->person_key, &card, 1, error);
    if (result == 0 && card.name[0] && place.length)
        result = wf_people_seal(store, intake->person_key, card.id, "place", place, fresh, sealed,
                                error);
    explicit_bzero(&card, sizeof card);
    return result;
}

int listing_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_buffer sealed = {0};
    struct wf_arena arena;
    (void)meta;
    wf_arena_init(&arena, 4096);
    Endorse__V1__Listing *listing =
        (Endorse__V1__Listing *)wf_unpack(&endorse__v1__listing__descriptor, payload, &arena);
    WF_ASSERT(listing); /* it was validated */
    int result = seal_place(service, listing, &sealed, error);
    listing->place = g_base64_encode(sealed.data, sealed.length);
    wf_pack(&listing->base, kept);
    g_free(listing->place);
    wf_arena_fini(&arena);
    wf_buffer_fini(&sealed);
    return result;
}

int listing_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error)
{
    const Endorse__V1__Listing *from = (const Endorse__V1__Listing *)payload;
    struct listing_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    if (decoded->meta.message == WF_MESSAGE_LISTING_LINK_ENDED) {
        decoded->kind = LISTING_EVENT_ENDED;
        return 0;
    }
    decoded->kind = decoded->meta.message == WF_MESSAGE_LISTING_WANTED ? LISTING_EVENT_WANTED
                                                                       : LISTING_EVENT_CHOSEN;
    decoded->link_until = from->link_until;
    decoded->choice.shows_number = from->shows_number;
    PAYLOAD_TEXT(&reader, decoded->association, from, association);
    PAYLOAD_TEXT(&reader, decoded->person, from, person_id);
    PAYLOAD_TEXT(&reader, decoded->language, from, language);
    PAYLOAD_TEXT(&reader, decoded->choice.place, from, place);
    return reader.bad ? -1 : 0;
}
