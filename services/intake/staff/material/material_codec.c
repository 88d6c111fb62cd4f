/* The stored fields and events of one version of a material, such as a code of ethics or an exam.  A version has three
 * parts (outline, text, and Spanish text), which lie one after another in `content.bytes`.  Before a draft is
 * journaled, material_seal() checks that its text can be parsed, and seals the parts if it is an exam.  Stored numbers
 * and names must never change. */
#include "material.h"

#include "record_collection.h"
#include "wf_arena.h"
#include "wf_format_text.h"
#include "wf_payload.h"
#include "wf_seal.h"

#include "endorse/v1/face.pb-c.h"

#include "material_texts.def"

const char *const material_part_names[MATERIAL_PARTS] = {"outline", "text", "spanish"};

static const struct record_member head[] = {
    RECORD(1, INT, material_state, version),        RECORD(2, TEXT, material_state, scope),
    RECORD(3, TEXT, material_state, saved_by),      RECORD(4, LONG, material_state, saved_at),
    RECORD(5, LONG, material_state, since),         RECORD(6, LONG, material_state, until),
    RECORD(7, TEXT, material_state, content.title),
};

static size_t offset_of(const struct material_content *content, enum material_part part)
{
    size_t offset = 0;
    for (size_t i = 0; i < part; i++)
        offset += content->lengths[i];
    return offset;
}

struct wf_bytes material_stored(const struct material_content *content, enum material_part part)
{
    return (struct wf_bytes){content->bytes + offset_of(content, part), content->lengths[part]};
}

/* The parts must come in their order.  False: there is no room. */
static bool append(struct material_content *content, enum material_part part, struct wf_bytes bytes)
{
    size_t offset = offset_of(content, part);
    if (bytes.length > sizeof content->bytes - offset)
        return false;
    if (bytes.length)
        memcpy(content->bytes + offset, bytes.data, bytes.length);
    content->lengths[part] = bytes.length;
    return true;
}

int material_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    struct material_state *material = state;
    const struct wf_field *field = wf_fields_find(fields, "head");
    if (!field)
        return record_read_headless(fields, error);
    if (record_read(RECORD_TABLE(head), field->value, state, error))
        return -1;
    for (enum material_part part = 0; part < MATERIAL_PARTS; part++) {
        field = wf_fields_find(fields, material_part_names[part]);
        if (field && !append(&material->content, part, field->value))
            return wf_fail(error, WF_BROKEN, "the field %s is too long", material_part_names[part]);
    }
    return 0;
}

void material_write(const void *state, struct wf_fields *fields)
{
    const struct material_content *content = &((const struct material_state *)state)->content;
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    for (enum material_part part = 0; part < MATERIAL_PARTS; part++) {
        if (content->lengths[part])
            wf_fields_add(fields, wf_bytes_of(material_part_names[part]),
                          material_stored(content, part));
    }
    wf_fields_sort(fields);
}

/* ---- sealing ---- */

static struct wf_bytes bytes_of(ProtobufCBinaryData data)
{
    return (struct wf_bytes){data.data, data.len};
}

static char *string_of(struct wf_bytes bytes)
{
    return g_strndup(bytes.length ? (const char *)bytes.data : "", bytes.length);
}

static bool is_utf8(ProtobufCBinaryData data)
{
    return data.len == 0 || g_utf8_validate_len((const char *)data.data, data.len, NULL);
}

/* Every program will have to read a published text forever, so none is stored that they would refuse. */
static int check(const char *id, const Endorse__V1__MaterialSaved *saved, struct wf_error *error)
{
    if (!wf_material_is_id(id))
        return wf_fail(error, WF_INVALID, "%s", TEXT_MATERIAL_UNKNOWN);
    if (saved->outline.len + saved->text.len + saved->spanish.len > WF_MATERIAL_BYTES_MAX)
        return wf_fail(error, WF_INVALID, "%s", TEXT_MATERIAL_TOO_LARGE);
    if (!is_utf8(saved->outline) || !is_utf8(saved->text) || !is_utf8(saved->spanish))
        return wf_fail(error, WF_INVALID, "a part is not UTF-8");
    if (saved->text.len == 0)
        return 0;
    g_autofree char *text = string_of(bytes_of(saved->text));
    g_autofree char *spanish = string_of(bytes_of(saved->spanish));
    /* The reader's own error is left out, because it can quote an exam. */
    struct wf_material *material = wf_material_parse(id, text, spanish, NULL);
    if (!material)
        return wf_fail(error, WF_INVALID, "the text is not a file of its kind");
    wf_material_free(material);
    return 0;
}

static void pack_sealed(const struct intake *intake, const char *id,
                        Endorse__V1__MaterialSaved saved, struct wf_buffer *kept)
{
    ProtobufCBinaryData *parts[MATERIAL_PARTS] = {&saved.outline, &saved.text, &saved.spanish};
    struct wf_buffer sealed[MATERIAL_PARTS] = {0};
    for (size_t i = 0; i < MATERIAL_PARTS; i++) {
        if (parts[i]->len)
            wf_seal(intake->desk_key, id, bytes_of(*parts[i]), &sealed[i]);
        *parts[i] = (ProtobufCBinaryData){sealed[i].length, sealed[i].data};
    }
    wf_pack(&saved.base, kept);
    for (size_t i = 0; i < MATERIAL_PARTS; i++)
        wf_buffer_fini(&sealed[i]);
}

int material_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                  struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__MaterialSaved *saved =
        endorse__v1__material_saved__unpack(NULL, payload.length, payload.data);
    if (!saved)
        return wf_fail(error, WF_INVALID, "the draft cannot be unpacked");
    int result = check(meta->self.id, saved, error);
    if (result == 0 && wf_material_kind_of(meta->self.id) == WF_MATERIAL_EXAM)
        pack_sealed(service, meta->self.id, *saved, kept);
    else if (result == 0)
        wf_pack(&saved->base, kept);
    endorse__v1__material_saved__free_unpacked(saved, NULL);
    return result;
}

static ProtobufCBinaryData data_of(char *text)
{
    return (ProtobufCBinaryData){text ? strlen(text) : 0, (uint8_t *)text};
}

/* Adds the sample's words, so that the journal has them even after a release has changed the file. */
static int pack_with_sample(const struct intake *intake, const char *id,
                            Endorse__V1__SampleAdopted adopted, struct wf_buffer *kept,
                            struct wf_error *error)
{
    const struct wf_material *sample = wf_material_named(intake->materials, wf_material_kind_of(id),
                                                         adopted.name, adopted.version);
    if (!wf_material_is_id(id) || !sample || sample->origin != WF_MATERIAL_SAMPLE ||
        !wf_policy_association(intake->policy.book, adopted.association))
        return wf_fail(error, WF_INVALID, "%s", TEXT_MATERIAL_UNKNOWN);
    Endorse__V1__MaterialSaved copy = ENDORSE__V1__MATERIAL_SAVED__INIT;
    struct wf_buffer sealed = {0};
    copy.title = (char *)sample->title;
    copy.text = data_of(sample->source.text);
    copy.spanish = data_of(sample->spanish_source.text);
    if (sample->kind == WF_MATERIAL_EXAM) {
        wf_seal(intake->desk_key, id, bytes_of(copy.text), &sealed);
        copy.text = (ProtobufCBinaryData){sealed.length, sealed.data};
    }
    adopted.kept = &copy;
    wf_pack(&adopted.base, kept);
    wf_buffer_fini(&sealed);
    return 0;
}

int material_seal_adopted(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                          struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__SampleAdopted *adopted =
        endorse__v1__sample_adopted__unpack(NULL, payload.length, payload.data);
    if (!adopted)
        return wf_fail(error, WF_INVALID, "the choice cannot be unpacked");
    int result = pack_with_sample(service, meta->self.id, *adopted, kept, error);
    endorse__v1__sample_adopted__free_unpacked(adopted, NULL);
    return result;
}

char *material_open(const struct intake *intake, const char *id,
                    const struct material_content *content, enum material_part part)
{
    struct wf_bytes stored = material_stored(content, part);
    if (stored.length == 0 || wf_material_kind_of(id) != WF_MATERIAL_EXAM)
        return string_of(stored);
    struct wf_buffer opened = {0};
    char *text = wf_unseal(intake->desk_key, id, stored, &opened)
                     ? string_of(wf_buffer_bytes(&opened))
                     : NULL;
    wf_buffer_fini(&opened);
    return text;
}

/* ---- events ---- */

static int decode_saved(const Endorse__V1__MaterialSaved *from, struct material_event *event,
                        struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    event->kind = MATERIAL_EVENT_SAVE;
    event->version = from->version;
    PAYLOAD_FIELD(&reader, event->content.title, material_saved, from, title);
    if (!append(&event->content, MATERIAL_OUTLINE, bytes_of(from->outline)) ||
        !append(&event->content, MATERIAL_TEXT, bytes_of(from->text)) ||
        !append(&event->content, MATERIAL_SPANISH, bytes_of(from->spanish)))
        return wf_fail(error, WF_INVALID, "%s", TEXT_MATERIAL_TOO_LARGE);
    return reader.bad ? -1 : 0;
}

static int decode_adopted(const Endorse__V1__SampleAdopted *from, struct material_event *event,
                          struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    if (!from->kept)
        return wf_fail(error, WF_INVALID, "the sample's words are missing");
    PAYLOAD_FIELD(&reader, event->association, sample_adopted, from, association);
    if (reader.bad || decode_saved(from->kept, event, error))
        return -1;
    event->kind = MATERIAL_EVENT_ADOPT;
    return 0;
}

int material_decode(void *service, const ProtobufCMessage *payload, void *event,
                    struct wf_error *error)
{
    struct material_event *act = event;
    (void)service;
    if (act->meta.message == WF_MESSAGE_MATERIAL_SAVED)
        return decode_saved((const void *)payload, act, error);
    if (act->meta.message == WF_MESSAGE_SAMPLE_ADOPTED)
        return decode_adopted((const void *)payload, act, error);
    if (act->meta.message == WF_MESSAGE_MATERIAL_PUBLISHED) {
        act->kind = MATERIAL_EVENT_PUBLISH;
    } else {
        WF_ASSERT(act->meta.message == WF_MESSAGE_MATERIAL_RETIRED);
        act->kind = MATERIAL_EVENT_RETIRE;
    }
    act->version = ((const Endorse__V1__MaterialAct *)(const void *)payload)->version;
    return 0;
}
