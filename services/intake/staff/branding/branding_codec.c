/* The stored fields and events of two machines: an association's branding (name, color, logo, and contact), and a
 * wording, which is its own text for one letter.  It also answers the workspace's question about a wording.  Messages
 * call the branding "face".  Stored numbers must never change. */
#include "branding_codec.h"

#include "record_collection.h"
#include "wf_branding.h"
#include "wf_json.h"
#include "wf_payload.h"
#include "wf_seal.h"
#include "wf_staff.h"

#include "endorse/v1/face.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <sodium.h>

static int read_head(struct record_table table, const struct wf_fields *fields, void *state,
                     struct wf_error *error)
{
    const struct wf_field *head = wf_fields_find(fields, "head");
    return head ? record_read(table, head->value, state, error) : 0;
}

/* ---- a branding ---- */

static const struct record_member branding_head[] = {
#define BRANDING_FIELD(number, field, place) RECORD(number, TEXT, wf_branding, place),
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
    RECORD(30, TEXT, wf_branding, logo),
    RECORD(31, INT, wf_branding, version),
    RECORD(32, INT, wf_branding, inactive_list),
    RECORD(33, BOOL, wf_branding, has_own_pages),
};

int branding_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    return read_head(RECORD_TABLE(branding_head), fields, state, error);
}

void branding_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(branding_head), "head", state, fields);
    wf_fields_sort(fields);
}

static int take_logo(struct wf_bytes logo, struct branding_event *event, struct wf_error *error)
{
    uint8_t digest[32];
    if (logo.length > sizeof event->logo || !wf_branding_logo_type(logo))
        return wf_fail(error, WF_INVALID, "logo must be a PNG or JPEG of at most %d bytes",
                       WF_BRANDING_LOGO_MAX);
    memcpy(event->logo, logo.data, logo.length);
    event->logo_length = logo.length;
    wf_sha256(logo, digest);
    (void)sodium_bin2hex(event->branding.logo, WF_BRANDING_TAG, digest, WF_BRANDING_TAG / 2);
    return 0;
}

static int decode_set(void *service, const ProtobufCMessage *payload, void *event,
                      struct wf_error *error)
{
    const Endorse__V1__FaceSet *from = (const Endorse__V1__FaceSet *)payload;
    struct wf_bytes logo = {from->logo.data, from->logo.len};
    struct branding_event *set = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    set->kind = BRANDING_EVENT_SET;
    set->branding.version = from->version;
    set->keeps_logo = !logo.length && !from->drops_logo;
#define BRANDING_FIELD(number, field, place)                                                       \
    PAYLOAD_FIELD(&reader, set->branding.place, face_set, from, field);
#include "wf_branding_fields.def"
#undef BRANDING_FIELD
    if (reader.bad)
        return -1;
    if (from->color[0] && !wf_color_is_valid(from->color))
        return wf_fail(error, WF_INVALID, "color must be # and six hexadecimal digits");
    return logo.length ? take_logo(logo, set, error) : 0;
}

int branding_decode(void *service, const ProtobufCMessage *payload, void *event,
                    struct wf_error *error)
{
    struct branding_event *decided = event;
    bool is_shown = decided->meta.message == WF_MESSAGE_INACTIVE_LIST_SHOWN;
    if (decided->meta.message == WF_MESSAGE_FACE_SET)
        return decode_set(service, payload, event, error);
    decided->keeps_logo = true;
    decided->branding.has_own_pages = decided->meta.message == WF_MESSAGE_OWN_PAGES_OPENED;
    if (decided->branding.has_own_pages || decided->meta.message == WF_MESSAGE_OWN_PAGES_CLOSED) {
        decided->kind = BRANDING_EVENT_PAGES;
        return 0;
    }
    WF_ASSERT(is_shown || decided->meta.message == WF_MESSAGE_INACTIVE_LIST_HIDDEN);
    decided->kind = BRANDING_EVENT_LIST;
    decided->branding.inactive_list = is_shown ? WF_INACTIVE_LIST_SHOWN : WF_INACTIVE_LIST_HIDDEN;
    return 0;
}

/* ---- a wording ---- */

static const struct record_member wording_head[] = {
    RECORD(1, INT, wording_state, version),
    RECORD(2, TEXT, wording_state, draft),
};
static const struct record_member wording_text[] = {
    RECORD(1, INT, wording_text, version),
    RECORD(2, LONG, wording_text, at),
    RECORD(3, TEXT, wording_text, actor),
    RECORD(4, TEXT, wording_text, text),
};
static const struct record_collection texts[] = {
    RECORD_COLLECTION("text", wording_state, count, texts, WORDING_KEPT, wording_text, NULL),
};

int wording_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    if (read_head(RECORD_TABLE(wording_head), fields, state, error))
        return -1;
    return record_read_collections(texts, 1, fields, state, error);
}

void wording_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(wording_head), "head", state, fields);
    record_write_collections(texts, 1, state, fields);
    wf_fields_sort(fields);
}

int wording_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error)
{
    const Endorse__V1__WordingSet *from = (const Endorse__V1__WordingSet *)payload;
    struct wording_event *set = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    WF_ASSERT(set->meta.message == WF_MESSAGE_WORDING_SET);
    if (from->is_draft)
        set->kind = WORDING_EVENT_DRAFT;
    else
        set->kind = from->text[0] ? WORDING_EVENT_USE : WORDING_EVENT_REVERT;
    set->version = from->version;
    PAYLOAD_FIELD(&reader, set->text, wording_set, from, text);
    return reader.bad ? -1 : 0;
}

static json_t *wording_json(const struct wording_state *wording, json_int_t wanted)
{
    json_t *versions = json_array();
    const char *earlier = NULL;
    for (int32_t i = 0; i < wording->count; i++) {
        const struct wording_text *one = &wording->texts[i];
        wf_append(versions, json_pack("{sI sI ss sb}", "version", (json_int_t)one->version, "at",
                                      (json_int_t)one->at, "account", wf_staff_account(one->actor),
                                      "is_standard", !one->text[0]));
        if (one->version == wanted)
            earlier = one->text;
    }
    return json_pack("{sI ss ss ss* so}", "version", (json_int_t)wording->version, "text",
                     wording->texts[0].text, "draft", wording->draft, "earlier", earlier,
                     "versions", versions);
}

int wording_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                   const char *id, const void *state, struct wf_buffer *reply,
                   struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    (void)service, (void)worker;
    if (!wording_belongs_to(id, question->association))
        return wf_fail(error, WF_NOT_FOUND, "there is no such text");
    json_auto_t *arguments = json_loads(question->json, 0, NULL);
    json_int_t earlier = wf_number_in(arguments, "earlier");
    json_auto_t *answer = state ? wording_json(state, earlier) : json_object();
    wf_json_dump(answer, reply);
    return 0;
}
