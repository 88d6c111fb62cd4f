/* The stored fields and the events of documents.  Stored numbers must never change. */
#include "documents.h"

#include "record_collection.h"
#include "wf_payload.h"

#include "endorse/v1/internal.pb-c.h"

static_assert((int)DOCUMENT_HEX == (int)WF_DOCUMENT_HEX &&
                  (int)DOCUMENT_NAME == (int)WF_MAX_document_act_name,
              "the core has room for what is sent");

static const struct record_member document[] = {
    RECORD_ENUM(1, document, state, document_state_name, DOCUMENT_STATE_COUNT),
    RECORD(2, TEXT, document, id),
    RECORD(3, TEXT, document, entry),
    RECORD(4, TEXT, document, added_by),
    RECORD(5, TEXT, document, file),
    RECORD(6, TEXT, document, media),
    RECORD(7, INT, document, kind),
    RECORD(8, INT, document, size),
    RECORD(9, INT, document, reads),
    RECORD(10, BOOL, document, is_official),
    RECORD(11, LONG, document, added_at),
    RECORD(12, LONG, document, until),
    RECORD(13, TEXT, document, label),
    RECORD(14, TEXT, document, key),
};
static const struct record_collection list =
    RECORD_COLLECTION("document", documents, count, list, DOCUMENTS_MAX, document, NULL);

void documents_write(const void *state, struct wf_fields *fields)
{
    record_fold_collections(&list, 1, state, fields);
}

int documents_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    return record_read_collections(&list, 1, fields, state, error);
}

static int decode_act(const Endorse__V1__DocumentAct *from, struct documents_event *event,
                      struct wf_error *error)
{
#define ACT(name) ENDORSE__V1__DOCUMENT_ACT_KIND__DOCUMENT_ACT_##name
    static const enum documents_event_id kinds[] = {
        [ACT(BEGIN)] = DOCUMENTS_EVENT_BEGIN,     [ACT(KEEP)] = DOCUMENTS_EVENT_KEEP,
        [ACT(GIVE_UP)] = DOCUMENTS_EVENT_GIVE_UP, [ACT(REMOVE)] = DOCUMENTS_EVENT_REMOVE,
        [ACT(RESTORE)] = DOCUMENTS_EVENT_RESTORE, [ACT(READ)] = DOCUMENTS_EVENT_READ,
    };
    struct wf_payload_reader reader = {.error = error};
    struct document *to = &event->document;
    if (!from->act || (size_t)from->act >= sizeof kinds / sizeof kinds[0])
        return wf_fail(error, WF_INVALID, "act: unknown");
    event->kind = kinds[from->act];
    event->lacks_entry = from->lacks_entry;
    to->kind = (int32_t)from->kind;
    to->size = (int32_t)from->size;
    PAYLOAD_FIELD(&reader, to->id, document_act, from, document_id);
    PAYLOAD_FIELD(&reader, to->entry, document_act, from, entry_id);
    PAYLOAD_FIELD(&reader, to->file, document_act, from, file);
    PAYLOAD_FIELD(&reader, to->media, document_act, from, media);
    PAYLOAD_TEXT(&reader, to->label, from, name);
    PAYLOAD_TEXT(&reader, to->key, from, key);
    if (!from->application_id[0]) {
        PAYLOAD_FIELD(&reader, event->person, document_act, from, person_id);
        PAYLOAD_FIELD(&reader, event->association, document_act, from, association);
    }
    return reader.bad ? -1 : 0;
}

int documents_decode(void *service, const ProtobufCMessage *payload, void *event,
                     struct wf_error *error)
{
    struct documents_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    const Endorse__V1__DocumentNamed *from = (const void *)payload;
    (void)service;
    if (decoded->meta.message == WF_MESSAGE_DOCUMENT_ACT)
        return decode_act((const void *)payload, decoded, error);
    decoded->kind = DOCUMENTS_EVENT_ERASED;
    if (decoded->meta.message == WF_MESSAGE_DOCUMENTS_ERASED)
        return 0;
    if (decoded->meta.message == WF_MESSAGE_DOCUMENT_OFFICIAL)
        decoded->kind = DOCUMENTS_EVENT_OFFICIAL;
    if (decoded->meta.message == WF_MESSAGE_DOCUMENT_DELETED)
        decoded->kind = DOCUMENTS_EVENT_DELETED;
    decoded->document.kind = ENDORSE__V1__DOCUMENT_KIND__DOCUMENT_TRANSCRIPT;
    PAYLOAD_TEXT(&reader, decoded->document.id, from, document_id);
    PAYLOAD_TEXT(&reader, decoded->document.entry, from, entry_id);
    PAYLOAD_TEXT(&reader, decoded->document.file, from, file);
    return reader.bad ? -1 : 0;
}
