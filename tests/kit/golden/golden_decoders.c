/* Gives each decoder a full message, and then changes one field at a time. */
#include "golden.h"

#include "golden_words.h"
#include "wf_field_size.h"

#include <check.h>
#include <glib.h>

enum { TOO_MANY = 70000 };

struct trial {
    const struct golden_program *program;
    const struct wf_handler *handler;
    ProtobufCMessage *message;
    GPtrArray *memory;
    void *first; /* the event of the unchanged message */
    struct wf_error error;
    GString *stories, *unread, *bounded, *limits;
};

static void *room(struct trial *trial, size_t size)
{
    g_ptr_array_add(trial->memory, g_malloc0(size));
    return trial->memory->pdata[trial->memory->len - 1];
}

/* A field's value, or the only item of its list. */
static void *place_of(ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    void *at = G_STRUCT_MEMBER_P(message, field->offset);
    return field->label == PROTOBUF_C_LABEL_REPEATED ? *(void **)at : at;
}

static const char *text_for(const char *name, bool is_other)
{
    if (g_str_has_suffix(name, "_on") || strcmp(name, "on") == 0 ||
        g_str_has_suffix(name, "_until"))
        return is_other ? "2026-04-05" : "2026-03-02";
    static const char *const fitting[][3] = {
        {"currency", "USD", "AUD"},
        {"template_name", "renewal-opened", "renewal-reminder"},
        {"form", "mentor-policy-1", "cd"},
        {"rule_pack", "endorsement", "cd"},
        {"color", "#112233", "#223344"},
        {"day", "2026-03-02", "2026-04-05"},
        {"type", "endorse.renewal.reminded.v1", "cd"}};
    for (size_t i = 0; i < G_N_ELEMENTS(fitting); i++)
        if (strcmp(name, fitting[i][0]) == 0)
            return fitting[i][1 + is_other];
    return is_other ? "cd" : "ab";
}

static void set(const ProtobufCFieldDescriptor *field, void *at, bool is_other)
{
    static uint8_t bytes[2][32] = {{1}, {2}};
    size_t size = strcmp(field->name, "token") == 0 ? 16 : sizeof bytes[0];
    if (!is_other && (strcmp(field->name, "data") == 0 || strcmp(field->name, "pack") == 0))
        size = 0; /* These are packed themselves. */
    if (field->type == PROTOBUF_C_TYPE_STRING)
        *(const char **)at = text_for(field->name, is_other);
    else if (field->type == PROTOBUF_C_TYPE_BYTES)
        *(ProtobufCBinaryData *)at = (ProtobufCBinaryData){size, bytes[is_other]};
    else if (field->type == PROTOBUF_C_TYPE_BOOL)
        *(protobuf_c_boolean *)at = is_other != (strcmp(field->name, "known") == 0);
    else if (wf_field_size(field->type) == sizeof(int64_t))
        *(int64_t *)at = 1 + is_other;
    else
        *(int32_t *)at = 1 + is_other;
}

static ProtobufCMessage *filled(struct trial *trial, const ProtobufCMessageDescriptor *descriptor)
{
    ProtobufCMessage *message = room(trial, descriptor->sizeof_message);
    descriptor->message_init(message);
    for (unsigned i = 0; i < descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &descriptor->fields[i];
        if (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
            continue;
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            G_STRUCT_MEMBER(size_t, message, field->quantifier_offset) = 1;
            G_STRUCT_MEMBER(void *, message, field->offset) =
                room(trial, wf_field_size(field->type));
        }
        if (field->type == PROTOBUF_C_TYPE_MESSAGE)
            *(void **)place_of(message, field) = filled(trial, field->descriptor);
        else
            set(field, place_of(message, field), false);
    }
    return message;
}

static void *decode(const struct trial *trial, struct wf_error *error)
{
    const struct wf_handler *handler = trial->handler;
    struct wf_event_meta *event = g_malloc0(handler->machine->event_size);
    event->message = handler->message;
    event->self = event->from =
        wf_address_make(trial->program->service, handler->machine->kind,
                        trial->program->service == WF_RENEWAL ? "ab~ab" : "ab");
    int result = handler->decode(trial->program->context, trial->message, event, error);
    ck_assert_msg((result < 0) == (error->code != WF_OK), "%s: %d, but \"%s\"",
                  wf_message_row(handler->message)->type, result, error->text);
    return event;
}

static bool differs(const struct trial *trial, bool in_error_alone)
{
    struct wf_error error = {0};
    g_autofree void *event = decode(trial, &error);
    return strcmp(error.text, trial->error.text) != 0 ||
           (!in_error_alone &&
            memcmp(event, trial->first, trial->handler->machine->event_size) != 0);
}

static void add_story(struct trial *trial, const char *field, const char *value)
{
    struct wf_error error = {0};
    struct wf_buffer story = {0};
    g_autofree void *event = decode(trial, &error);
    if (error.code == WF_OK && trial->handler->machine->format_event)
        trial->handler->machine->format_event(event, "en-US", &story);
    if (!strstr(trial->stories->str, wf_buffer_string(&story)))
        g_string_append_printf(trial->stories, " %s%s%s: %s\n", field, *value ? " " : "", value,
                               wf_buffer_string(&story));
    wf_buffer_fini(&story);
}

static void add_stories(struct trial *trial, const ProtobufCFieldDescriptor *field,
                        const char *name, int *at)
{
    const ProtobufCEnumDescriptor *choices = field->descriptor;
    if (field->type == PROTOBUF_C_TYPE_BOOL)
        add_story(trial, name, "");
    if (field->type != PROTOBUF_C_TYPE_ENUM || strstr(name, "category"))
        return;
    for (unsigned i = 1; i < choices->n_values; i++) {
        *at = choices->values[i].value;
        add_story(trial, name, choices->values[i].name);
    }
}

static void try_fields(struct trial *trial, ProtobufCMessage *message, const char *path)
{
    static char too_long[TOO_MANY + 1];
    memset(too_long, 'a', TOO_MANY);
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        g_autofree char *name = g_strconcat(path, *path ? "." : " ", field->name, NULL);
        void *at = place_of(message, field);
        if (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
            continue;
        if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            try_fields(trial, *(void **)at, name);
            continue;
        }
        set(field, at, true);
        if (!differs(trial, false))
            g_string_append(trial->unread, name);
        if (field->type == PROTOBUF_C_TYPE_STRING)
            *(char **)at = too_long;
        if (field->type == PROTOBUF_C_TYPE_BYTES)
            *(ProtobufCBinaryData *)at = (ProtobufCBinaryData){TOO_MANY, (uint8_t *)too_long};
        if (differs(trial, true))
            g_string_append(trial->bounded, name);
        add_stories(trial, field, name, at);
        set(field, at, false);
    }
}

/* ---- the exact limit of each list, text, and number ---- */

enum { EDGE_ITEMS = 2100, EDGE_NUMBER = 20000000 };

struct edge {
    struct trial *trial;
    const ProtobufCFieldDescriptor *field; /* NULL: `at` is the length of a list */
    void *at;
};

static void *decode_sized(const struct edge *edge, int size, struct wf_error *error)
{
    static char letters[TOO_MANY + 1];
    if (!letters[0])
        memset(letters, 'a', TOO_MANY);
    if (!edge->field)
        *(size_t *)edge->at = (size_t)size;
    else if (edge->field->type == PROTOBUF_C_TYPE_STRING)
        *(char **)edge->at = letters + TOO_MANY - size;
    else if (edge->field->type == PROTOBUF_C_TYPE_BYTES)
        *(ProtobufCBinaryData *)edge->at = (ProtobufCBinaryData){(size_t)size, (uint8_t *)letters};
    else if (wf_field_size(edge->field->type) == sizeof(int64_t))
        *(int64_t *)edge->at = size;
    else
        *(int32_t *)edge->at = size;
    return decode(edge->trial, error);
}

/* With an event, whether this size gives that event.  Without one, whether this size is refused. */
static bool is_past(const struct edge *edge, int size, const void *last)
{
    struct wf_error error = {0};
    g_autofree void *event = decode_sized(edge, size, &error);
    return last ? memcmp(event, last, edge->trial->handler->machine->event_size) == 0
                : error.code != WF_OK && strcmp(error.text, edge->trial->error.text) != 0;
}

static int first_past(const struct edge *edge, int good, int past, const void *last)
{
    while (past - good > 1) {
        int size = MIN(4 * good, good + (past - good) / 2);
        *(is_past(edge, size, last) ? &past : &good) = size;
    }
    return past;
}

static void find_edge(const struct edge *edge, const char *name, int min, int usual, int max)
{
    g_autoptr(GString) found = g_string_new("");
    for (int size = min; size <= 0; size++)
        if (is_past(edge, size, NULL))
            g_string_append_printf(found, "!%d", size);
    if (!is_past(edge, max, NULL)) {
        struct wf_error error = {0};
        g_autofree void *last = decode_sized(edge, max, &error);
        if (is_past(edge, max - 1, last) && !is_past(edge, usual, last))
            g_string_append_printf(found, "~%d", first_past(edge, usual, max, last));
    } else if (!is_past(edge, usual, NULL)) {
        g_string_append_printf(found, "<=%d", first_past(edge, usual, max, NULL) - 1);
    }
    if (found->len)
        g_string_append_printf(edge->trial->limits, "%s%s%s", name, edge->field ? "" : "[]",
                               found->str);
}

static void find_list_edge(struct trial *trial, ProtobufCMessage *message,
                           const ProtobufCFieldDescriptor *field, const char *name)
{
    size_t size = wf_field_size(field->type);
    size_t *count = G_STRUCT_MEMBER_P(message, field->quantifier_offset);
    char *items = room(trial, EDGE_ITEMS * size);
    for (size_t i = 0; i < EDGE_ITEMS; i++)
        memcpy(items + i * size, place_of(message, field), size);
    G_STRUCT_MEMBER(void *, message, field->offset) = items;
    find_edge(&(struct edge){trial, NULL, count}, name, 0, 1, EDGE_ITEMS);
    *count = 1;
}

static void find_edges(struct trial *trial, ProtobufCMessage *message, const char *path)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        g_autofree char *name = g_strconcat(path, *path ? "." : " ", field->name, NULL);
        if (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
            continue;
        if (field->label == PROTOBUF_C_LABEL_REPEATED)
            find_list_edge(trial, message, field, name);
        struct edge edge = {trial, field, place_of(message, field)};
        if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            find_edges(trial, *(void **)edge.at, name);
            continue;
        }
        if (field->type == PROTOBUF_C_TYPE_STRING)
            find_edge(&edge, name, 0, 2, TOO_MANY);
        else if (field->type == PROTOBUF_C_TYPE_BYTES)
            find_edge(&edge, name, 0, MAX((int)((ProtobufCBinaryData *)edge.at)->len, 1), TOO_MANY);
        else if (field->type == PROTOBUF_C_TYPE_ENUM) /* wf_validate stops wilder values */
            find_edge(&edge, name, 0, 1,
                      (int)((const ProtobufCEnumDescriptor *)field->descriptor)->n_values);
        else if (field->type != PROTOBUF_C_TYPE_BOOL)
            find_edge(&edge, name, -1, 1, EDGE_NUMBER);
        set(field, edge.at, false);
    }
}

/* ---- the file ---- */

static void tell(struct wf_buffer *text, const char *label, const char *words)
{
    if (*words)
        wf_buffer_format(text, "  %s%s\n", label, words);
}

void golden_decoders(const struct golden_program *program, const char *path)
{
    struct wf_buffer text = {0};
    char type[80];
    for (size_t i = 0; i < program->handler_count; i++) {
        g_autoptr(GPtrArray) memory = g_ptr_array_new_with_free_func(g_free);
        g_autoptr(GString) stories = g_string_new(""), unread = g_string_new(""),
                           bounded = g_string_new(""), limits = g_string_new("");
        struct trial trial = {
            program,          &program->handlers[i], .memory = memory, .stories = stories,
            .unread = unread, .bounded = bounded,    .limits = limits};
        const struct wf_message_row *row = wf_message_row(trial.handler->message);
        trial.message = filled(&trial, row->descriptor);
        g_ptr_array_add(memory, trial.first = decode(&trial, &trial.error));
        add_story(&trial, " story", "");
        try_fields(&trial, trial.message, "");
        find_edges(&trial, trial.message, "");
        wf_buffer_format(&text, "%s\n%s", golden_type(row->type, type), stories->str);
        tell(&text, "refused: ", trial.error.text);
        tell(&text, "unread:", unread->str);
        tell(&text, "checked:", bounded->str);
        tell(&text, "limits:", limits->str);
    }
    golden_expect(path, wf_buffer_string(&text));
    wf_buffer_fini(&text);
}
