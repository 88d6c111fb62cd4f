/* Rewrites the personal texts in a packed message: those whose field is marked WF_PRIVACY_SEALED.  The message is
 * unpacked, each such text that is not empty goes through the caller's function, which may seal or open it, and the
 * message is packed again.  An event that it carries in "type" and "data" is treated likewise.  Bytes that cannot be
 * unpacked are passed on unchanged. */
#include "wf_sealed_fields.h"

#include "wf_arena.h"
#include "wf_fields.h"

#include <glib.h>

enum { ARENA = 512 * 1024 };

static bool is_sealed(const struct wf_field_row *const *rows, unsigned field)
{
    return rows && rows[field] && rows[field]->privacy == WF_PRIVACY_SEALED;
}

bool wf_has_sealed_fields(const ProtobufCMessageDescriptor *descriptor)
{
    const struct wf_field_row *const *rows = wf_field_rows(descriptor);
    for (unsigned i = 0; i < descriptor->n_fields; i++) {
        if (is_sealed(rows, i))
            return true;
    }
    return false;
}

/* NULL if the message has no such field. */
static void *member(ProtobufCMessage *message, const char *name, ProtobufCType type)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    return field && field->type == type ? (char *)message + field->offset : NULL;
}

static int pack_replaced(ProtobufCMessage *message, wf_sealed_field_f *replace, void *context,
                         struct wf_buffer *changed, struct wf_error *error)
{
    const ProtobufCMessageDescriptor *descriptor = message->descriptor;
    const struct wf_field_row *const *rows = wf_field_rows(descriptor);
    g_autofree struct wf_buffer *texts = g_new0(struct wf_buffer, descriptor->n_fields);
    int result = 0;
    for (unsigned i = 0; !result && i < descriptor->n_fields; i++) {
        char **text = (void *)((char *)message + descriptor->fields[i].offset);
        if (!is_sealed(rows, i) || !**text)
            continue;
        result = replace(context, message, *text, &texts[i], error);
        *text = (char *)wf_buffer_string(&texts[i]);
    }
    if (!result)
        wf_pack(message, changed);
    for (unsigned i = 0; i < descriptor->n_fields; i++)
        wf_buffer_fini(&texts[i]);
    return result;
}

/* NULL unless the message carries an event with such fields. */
static ProtobufCMessage *unpack_carried(ProtobufCMessage *message, struct wf_arena *arena)
{
    char **type = member(message, "type", PROTOBUF_C_TYPE_STRING);
    const ProtobufCBinaryData *data = member(message, "data", PROTOBUF_C_TYPE_BYTES);
    const ProtobufCMessageDescriptor *inner =
        type && data ? wf_message_row(wf_message_find(*type))->descriptor : NULL;
    return inner && wf_has_sealed_fields(inner)
               ? wf_unpack(inner, (struct wf_bytes){data->data, data->len}, arena)
               : NULL;
}

int wf_sealed_fields_replace(const ProtobufCMessageDescriptor *descriptor, struct wf_bytes payload,
                             wf_sealed_field_f *replace, void *context, struct wf_buffer *changed,
                             struct wf_error *error)
{
    struct wf_arena arena;
    struct wf_buffer data = {0};
    if (!wf_has_sealed_fields(descriptor) &&
        !protobuf_c_message_descriptor_get_field_by_name(descriptor, "data")) {
        wf_buffer_append(changed, payload.data, payload.length);
        return 0;
    }
    wf_arena_init(&arena, ARENA);
    ProtobufCMessage *message = wf_unpack(descriptor, payload, &arena);
    ProtobufCMessage *carried = message ? unpack_carried(message, &arena) : NULL;
    int result = carried ? pack_replaced(carried, replace, context, &data, error) : 0;
    if (carried)
        *(ProtobufCBinaryData *)member(message, "data", PROTOBUF_C_TYPE_BYTES) =
            (ProtobufCBinaryData){.data = data.data, .len = data.length};
    if (!message)
        wf_buffer_append(changed, payload.data, payload.length);
    else if (!result)
        result = pack_replaced(message, replace, context, changed, error);
    wf_buffer_fini(&data);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    return result;
}
