/* Seals names, addresses, and profiles under the person's key before an event is journaled.  Each message's function
 * takes the payload as it arrived and writes the form to be journaled into `kept`, with a sealed name or address in
 * hexadecimal.  Every record has its own key, so what comes from a joined record is opened with that record's key and
 * sealed again with this one's. */
#include "person_seal.h"

#include "intake.h"
#include "person_tier.h"
#include "wf_arena.h"
#include "wf_current.h"
#include "wf_email.h"
#include "wf_messages.h"
#include "wf_people.h"
#include "wf_wipe.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <sodium.h>
#include <string.h>

/* Appends the digits and a NUL. */
static void person_to_hex(struct wf_bytes bytes, struct wf_buffer *hex)
{
    size_t size = 2 * bytes.length + 1;
    wf_buffer_reserve(hex, size);
    (void)sodium_bin2hex((char *)hex->data + hex->length, size, bytes.data, bytes.length);
    hex->length += size;
}

bool person_from_hex(const char *hex, struct person_sealed *sealed)
{
    size_t length = 0;
    if (sodium_hex2bin(sealed->bytes, sizeof sealed->bytes, hex, strlen(hex), NULL, &length, NULL))
        return false;
    sealed->length = (uint16_t)length;
    return length > 0;
}

/* Returns a new text with the address that is stored for this one.  A record that has it already keeps it with its
 * marks, since the links that we sent depend on them. */
static char *address_to_store(const struct intake *intake, const char *id, const char *typed)
{
    g_autofree char *seen = wf_email_read(typed);
    struct wf_person_card card = {};
    if (strcmp(seen, typed) == 0 || !wf_email_is_valid(seen))
        return g_strdup(typed);
    (void)g_strlcpy(card.id, id, sizeof card.id);
    bool is_stored = wf_people_read(wf_worker_store(intake->worker), intake->person_key, &card, 1,
                                    &(struct wf_error){}) == 0 &&
                     strcmp(card.email, typed) == 0;
    return g_strdup(is_stored ? typed : seen);
}

/* Appends the text, sealed for the stored field `what`. */
static int person_seal_text(const struct intake *intake, const struct wf_event_meta *meta,
                            const char *what, struct wf_bytes text, struct wf_buffer *sealed,
                            struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_clock *clock = wf_worker_clock(intake->worker);
    uint8_t fresh[32];
    clock->entropy(clock, fresh, sizeof fresh);
    int result = wf_people_seal(store, intake->person_key, meta->self.id,
                                wf_current_fields(intake->worker, "person", meta->self.id), what,
                                text, fresh, sealed, error);
    explicit_bzero(fresh, sizeof fresh);
    return result;
}

/* Appends the text, sealed for the label `what` under the person's key, in hexadecimal with a NUL. */
static int seal_as_hex(const struct intake *intake, const struct wf_event_meta *meta,
                       const char *what, const char *text, struct wf_buffer *hex,
                       struct wf_error *error)
{
    struct wf_buffer sealed = {0};
    g_autofree char *address =
        strcmp(what, "email") == 0 ? address_to_store(intake, meta->self.id, text) : NULL;
    int result =
        person_seal_text(intake, meta, what, wf_bytes_of(address ? address : text), &sealed, error);
    if (!result)
        person_to_hex(wf_buffer_bytes(&sealed), hex);
    wf_buffer_fini(&sealed);
    return result;
}

/* Seals the one text of a name or address event.  The arena is wiped so that the text does not stay in freed memory. */
static int seal_member(const struct intake *intake, const struct wf_event_meta *meta,
                       const ProtobufCMessageDescriptor *descriptor, const char *what,
                       struct wf_bytes payload, struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_arena arena;
    struct wf_buffer hex = {0};
    WF_ASSERT(descriptor->n_fields == 1 && descriptor->fields[0].type == PROTOBUF_C_TYPE_STRING);
    wf_arena_init(&arena, 4 * WF_KIB);
    ProtobufCMessage *message = wf_unpack(descriptor, payload, &arena);
    if (!message) {
        wf_arena_fini(&arena);
        return wf_fail(error, WF_INVALID, "the payload is not a %s", descriptor->name);
    }
    char **text = (void *)((char *)message + descriptor->fields[0].offset);
    int result = seal_as_hex(intake, meta, what, *text, &hex, error);
    *text = (char *)hex.data;
    message->n_unknown_fields = 0; /* they would stay unsealed */
    if (result == 0)
        wf_pack(message, kept);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_fini(&hex);
    return result;
}

int person_seal_name(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                     struct wf_buffer *kept, struct wf_error *error)
{
    return seal_member(service, meta, &endorse__v1__person_name_changed__descriptor, "name",
                       payload, kept, error);
}

int person_seal_address(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error)
{
    return seal_member(service, meta, &endorse__v1__person_address_changed__descriptor, "email",
                       payload, kept, error);
}

int person_seal_invited(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_arena arena;
    struct wf_buffer name = {0}, email = {0};
    wf_arena_init(&arena, 64 * WF_KIB);
    Endorse__V1__ReaderInvited *invited =
        (void *)wf_unpack(&endorse__v1__reader_invited__descriptor, payload, &arena);
    WF_ASSERT(invited); /* the runtime has validated it */
    bool failed = seal_as_hex(service, meta, "name", invited->name, &name, error) ||
                  seal_as_hex(service, meta, "email", invited->email, &email, error);
    invited->name = (char *)name.data;
    invited->email = (char *)email.data;
    if (!failed)
        wf_pack(&invited->base, kept);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_fini(&name);
    wf_buffer_fini(&email);
    return failed ? -1 : 0;
}

int person_seal_profile(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__PersonProfileChanged message = ENDORSE__V1__PERSON_PROFILE_CHANGED__INIT;
    Endorse__V1__ProfileKept inside = ENDORSE__V1__PROFILE_KEPT__INIT;
    struct wf_buffer sealed = {0};
    if (person_seal_text(service, meta, "profile", payload, &sealed, error))
        return -1;
    inside.sealed = (ProtobufCBinaryData){.len = sealed.length, .data = sealed.data};
    message.kept = &inside;
    wf_pack(&message.base, kept);
    wf_buffer_fini(&sealed);
    return 0;
}

enum { RESEAL_ARENA = 512 * 1024 };

/* ---- resealing for a joined record, so that no plain text reaches a journal ---- */

/* Opens a text with the key of the record `from`, and appends it to `own`, sealed under this record's key.  Appends
 * nothing if the other record was erased. */
static int reseal(const struct intake *intake, const struct wf_event_meta *meta, const char *from,
                  const char *what, struct wf_bytes sealed, struct wf_buffer *own,
                  struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_buffer text = {0};
    int result = wf_people_open(store, intake->person_key, from, what, sealed, &text, error);
    if (!result && text.length > 0)
        result = person_seal_text(intake, meta, what, wf_buffer_bytes(&text), own, error);
    wf_buffer_wipe(&text);
    return result;
}

static bool is_named(const ProtobufCBinaryData *name, const char *what)
{
    return name->len == strlen(what) && memcmp(name->data, what, name->len) == 0;
}

int person_seal_from_joined(void *service, const struct wf_event_meta *meta,
                            struct wf_bytes payload, struct wf_buffer *kept, struct wf_error *error)
{
    /* Each stored field, and the label for which it is sealed. */
    static const char *const sealed[][2] = {{"name", "name"},          {"email", "email"},
                                            {"profile", "profile"},    {"sign-in", "email"},
                                            {"replaced-name", "name"}, {"replaced-email", "email"}};
    enum { SEALED = sizeof sealed / sizeof sealed[0] };
    struct wf_buffer own[SEALED] = {0};
    struct wf_arena arena;
    int result = 0;
    wf_arena_init(&arena, RESEAL_ARENA);
    Endorse__V1__PersonSaid *said = (Endorse__V1__PersonSaid *)wf_unpack(
        &endorse__v1__person_said__descriptor, payload, &arena);
    if (!said) {
        wf_arena_fini(&arena);
        return wf_fail(error, WF_INVALID, "what another record says cannot be read");
    }
    for (size_t i = 0; !result && i < said->n_fields; i++) {
        Endorse__V1__StoredField *field = said->fields[i];
        for (size_t k = 0; !result && k < SEALED; k++) {
            /* A value of length PERSON_NOWHERE is a placeholder for no address, and is not sealed. */
            if (!is_named(&field->name, sealed[k][0]) || field->value.len == PERSON_NOWHERE)
                continue;
            struct wf_bytes value = {.data = field->value.data, .length = field->value.len};
            result = reseal(service, meta, said->person_id, sealed[k][1], value, &own[k], error);
            field->value = (ProtobufCBinaryData){.data = own[k].data, .len = own[k].length};
        }
    }
    if (!result)
        wf_pack(&said->base, kept);
    for (size_t k = 0; k < SEALED; k++)
        wf_buffer_fini(&own[k]);
    wf_arena_fini(&arena);
    return result;
}

/* Reseals a hexadecimal text field. */
static int reseal_hex(const struct intake *intake, const struct wf_event_meta *meta,
                      const char *from, const char *what, const char **text, struct wf_buffer *hex,
                      struct wf_error *error)
{
    struct person_sealed sealed = {0};
    struct wf_buffer own = {0};
    if (!person_from_hex(*text, &sealed))
        return wf_fail(error, WF_INVALID, "a name or an address came unsealed");
    int result =
        reseal(intake, meta, from, what,
               (struct wf_bytes){.data = sealed.bytes, .length = sealed.length}, &own, error);
    person_to_hex(wf_buffer_bytes(&own), hex);
    *text = (char *)hex->data;
    wf_buffer_fini(&own);
    return result;
}

/* Reseals an event that was sent to the other record. */
static int reseal_forwarded(const struct intake *intake, const struct wf_event_meta *meta,
                            const char *from, ProtobufCMessage *inner, struct wf_buffer *own,
                            struct wf_error *error)
{
    if (inner->descriptor == &endorse__v1__person_name_changed__descriptor)
        return reseal_hex(intake, meta, from, "name",
                          &((Endorse__V1__PersonNameChanged *)inner)->display_name, own, error);
    if (inner->descriptor == &endorse__v1__person_address_changed__descriptor)
        return reseal_hex(intake, meta, from, "email",
                          &((Endorse__V1__PersonAddressChanged *)inner)->email, own, error);
    if (inner->descriptor != &endorse__v1__person_profile_changed__descriptor)
        return 0;
    Endorse__V1__ProfileKept *profile = ((Endorse__V1__PersonProfileChanged *)inner)->kept;
    if (!profile)
        return wf_fail(error, WF_INVALID, "a profile came unsealed");
    struct wf_bytes sealed = {.data = profile->sealed.data, .length = profile->sealed.len};
    int result = reseal(intake, meta, from, "profile", sealed, own, error);
    profile->sealed = (ProtobufCBinaryData){.data = own->data, .len = own->length};
    return result;
}

int person_seal_forwarded(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                          struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_buffer own = {0}, packed = {0};
    struct wf_arena arena;
    ProtobufCMessage *inner = NULL;
    wf_arena_init(&arena, RESEAL_ARENA);
    Endorse__V1__PersonForwarded *from = (Endorse__V1__PersonForwarded *)wf_unpack(
        &endorse__v1__person_forwarded__descriptor, payload, &arena);
    if (!from) {
        wf_arena_fini(&arena);
        return wf_fail(error, WF_INVALID, "a forwarded event cannot be read");
    }
    const struct wf_message_row *row = wf_message_row(wf_message_find(from->type));
    if (row->descriptor)
        inner =
            wf_unpack(row->descriptor,
                      (struct wf_bytes){.data = from->data.data, .length = from->data.len}, &arena);
    int result = inner ? reseal_forwarded(service, meta, from->person_id, inner, &own, error)
                       : wf_fail(error, WF_INVALID, "a forwarded event cannot be read");
    if (!result) {
        wf_pack(inner, &packed);
        from->data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
        wf_pack(&from->base, kept);
    }
    wf_buffer_fini(&own);
    wf_buffer_fini(&packed);
    wf_arena_fini(&arena);
    return result;
}
