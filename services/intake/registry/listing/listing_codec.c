/* A listing's stored fields and events.  Stored numbers must never change. */
#include "listing_codec.h"

#include "erasure.h"
#include "record_collection.h"
#include "wf_arena.h"
#include "wf_payload.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>

static const struct record_member head[] = {
    RECORD(1, INT, listing, link_until),
    RECORD(2, BOOL, listing, choice.shows_number),
    RECORD(3, TEXT, listing, choice.location),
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

static int seal_place(const struct intake *intake, const Endorse__V1__Listing *listing,
                      struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_about about = {0};
    (void)g_strlcpy(about.person, listing->person_id, sizeof about.person);
    (void)g_strlcpy(about.association, listing->association, sizeof about.association);
    return erasure_seal(intake, &about, listing->place, sealed, error);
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
    listing->place = wf_buffer_string(&sealed);
    wf_pack(&listing->base, kept);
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
    PAYLOAD_TEXT(&reader, decoded->choice.location, from, place);
    return reader.bad ? -1 : 0;
}
