/* Lists the right names where a portal used a wrong one.  They would not fit a wf_error, so they are found from
 * the error's path afterward. */
#include "wf_cloudevent.h"
#include "wf_fields.h"
#include "wf_format_text.h"
#include "wf_messages.h"
#include "wf_path.h"

#include <string.h>

#include "names_texts.def"

enum { NAMES_MAX = 64, SIMILAR = 3 };

/* Dice's coefficient of the letter pairs, in thousandths. */
static size_t likeness(const char *typed, const char *type)
{
    static const char prefix[] = "org.endorse.";
    size_t shared = 0, skip = strlen(prefix);
    typed += strncmp(typed, prefix, skip) == 0 ? skip : 0;
    type += skip;
    for (const char *at = typed; at[0] && at[1]; at++)
        shared += strstr(type, (char[]){at[0], at[1], '\0'}) != NULL;
    return 2000 * shared / (strlen(typed) + strlen(type));
}

/* Lists the SIMILAR event types that are most like `typed`, the closest first.  This is an insertion sort, and the
 * extra slot of `best` takes the type that drops out. */
static void list_types(const char *typed, struct wf_buffer *names)
{
    const char *best[SIMILAR + 1] = {0};
    for (unsigned message = 1; message < WF_MESSAGE_COUNT; message++) {
        const struct wf_message_row *row = wf_message_row((enum wf_message)message);
        size_t at = SIMILAR;
        if (!(row->from & WF_FROM_PORTAL))
            continue;
        for (; at > 0 &&
               (!best[at - 1] || likeness(typed, best[at - 1]) < likeness(typed, row->type));
             at--)
            best[at] = best[at - 1];
        best[at] = row->type;
    }
    wf_format_list(names, best, SIMILAR);
}

static void list_fields(const ProtobufCMessageDescriptor *message, struct wf_buffer *names)
{
    const struct wf_field_row *const *rows = wf_field_rows(message);
    char room[NAMES_MAX][WF_JSON_NAME_MAX];
    const char *parts[NAMES_MAX] = {0};
    size_t count = 0;
    for (unsigned i = 0; i < message->n_fields && i < NAMES_MAX; i++) {
        wf_json_name(message->fields[i].name, room[i]);
        if (!rows || !rows[i] || rows[i]->presence != WF_PRESENCE_ABSENT)
            parts[count++] = room[i];
    }
    wf_format_list(names, parts, count);
}

static void list_choices(const ProtobufCEnumDescriptor *choice, struct wf_buffer *names)
{
    const char *parts[NAMES_MAX] = {0};
    size_t count = 0;
    for (unsigned i = 0; i < choice->n_values && i < NAMES_MAX; i++) {
        if (choice->values[i].value != 0)
            parts[count++] = choice->values[i].name;
    }
    wf_format_list(names, parts, count);
}

/* The field that the path begins with, or NULL. */
static const ProtobufCFieldDescriptor *first_field(const ProtobufCMessageDescriptor *message,
                                                   const char *path)
{
    char name[WF_PATH_MAX] = "";
    memcpy(name, path, strcspn(path, ".["));
    return wf_json_field(message, name);
}

/* Follows `path` into the message, and appends the names that are valid where it ends: the message's fields, or an
 * enumeration's values.  Returns true if the path has a name that is no field. */
static bool format_valid_names(const ProtobufCMessageDescriptor *message, const char *path,
                               struct wf_buffer *text)
{
    const ProtobufCFieldDescriptor *field = first_field(message, path);
    const char *rest = strchr(path, '.');
    struct wf_buffer names = {0};
    bool is_unknown = !field;
    if (!field) {
        list_fields(message, &names);
        wf_format_text(text, TEXT_FIELDS, {"names", wf_buffer_string(&names)});
        wf_buffer_text(text, names.length ? "" : TEXT_NO_FIELDS);
    } else if (field->type == PROTOBUF_C_TYPE_ENUM) {
        list_choices(field->descriptor, &names);
        wf_format_text(text, TEXT_CHOICES, {"names", wf_buffer_string(&names)});
    } else if (field->type == PROTOBUF_C_TYPE_MESSAGE && rest) {
        is_unknown = format_valid_names(field->descriptor, rest + 1, text);
    }
    wf_buffer_fini(&names);
    return is_unknown;
}

const char *wf_door_event_explain(const char *type, const char *path, const struct wf_error *error,
                                  struct wf_buffer *text)
{
    static const char data[] = "data.";
    const struct wf_message_row *row = wf_message_row(wf_message_find(type));
    struct wf_buffer names = {0}, more = {0};
    bool is_unknown = false;
    if (strcmp(path, "type") == 0) {
        list_types(type, &names);
        wf_format_text(&more, TEXT_SIMILAR_TYPES, {"names", wf_buffer_string(&names)});
    } else if (row->descriptor && strncmp(path, data, strlen(data)) == 0) {
        is_unknown = format_valid_names(row->descriptor, path + strlen(data), &more);
    }
    wf_buffer_text(text, error->text);
    if (more.length)
        wf_buffer_format(text, " %s", wf_buffer_string(&more));
    wf_buffer_fini(&names);
    wf_buffer_fini(&more);
    return is_unknown ? "unknown-field" : "invalid";
}
