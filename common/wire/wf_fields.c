/* The table of rules for the fields of messages, and its index by message type.  The list of rules is included twice:
 * first to assert that every field of free text says whether it can be personal, and then to make the rows.
 * wf_field_rows gives a message's rows in the order of its descriptor's fields. */
#include "wf_fields.h"

#include "wf_error.h"

#include "endorse/v1/archive.pb-c.h"
#include "endorse/v1/door.pb-c.h"
#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/face.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <pthread.h>

#define HOLDS_WORDS(rule)                                                                          \
    ((rule) == WF_RULE_TEXT || (rule) == WF_RULE_PROSE || (rule) == WF_RULE_ANSWER ||              \
     (rule) == WF_RULE_EMAIL || (rule) == WF_RULE_URL)
#define WF_FIELD(message, field, rule, ...)                                                        \
    static_assert(!HOLDS_WORDS(WF_RULE_##rule),                                                    \
                  #message "." #field " must say whether it can be personal: use WF_TEXT_FIELD");
#define WF_TEXT_FIELD(...)
#include "endorse/v1/fields.def"
#undef WF_TEXT_FIELD
#undef WF_FIELD

static const struct wf_field_row rows[] = {
#define WF_FIELD(...) WF_TEXT_FIELD(__VA_ARGS__, IMPERSONAL)
#define WF_TEXT_FIELD(message, its_field, its_rule, its_min, its_max, its_items, its_presence,     \
                      its_privacy)                                                                 \
    {.descriptor = &endorse__v1__##message##__descriptor,                                          \
     .field = #its_field,                                                                          \
     .rule = WF_RULE_##its_rule,                                                                   \
     .min = its_min,                                                                               \
     .max = its_max,                                                                               \
     .items = its_items,                                                                           \
     .presence = WF_PRESENCE_##its_presence,                                                       \
     .privacy = WF_PRIVACY_##its_privacy},
#include "endorse/v1/fields.def"
#undef WF_TEXT_FIELD
#undef WF_FIELD
};

enum { ROW_COUNT = sizeof rows / sizeof rows[0], SLOTS = 256 };

/* A hash table from descriptor to first pool index, filled once.  The pool is large enough if every
 * field has a row, which a test checks. */
static struct {
    const ProtobufCMessageDescriptor *descriptor;
    const struct wf_field_row **first;
} slots[SLOTS];
static const struct wf_field_row *pool[2 * ROW_COUNT];
static pthread_once_t filled = PTHREAD_ONCE_INIT;

/* Returns the descriptor's slot, or the free slot where it belongs.  It uses Knuth's multiplicative hash and linear
 * probing, so SLOTS must exceed the number of message types that have rows. */
static size_t find_slot(const ProtobufCMessageDescriptor *descriptor)
{
    size_t at = ((uintptr_t)descriptor / sizeof(void *)) * 2654435761u >> 7;
    while (slots[at % SLOTS].descriptor && slots[at % SLOTS].descriptor != descriptor)
        at++;
    return at % SLOTS;
}

static unsigned field_index(const struct wf_field_row *row)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(row->descriptor, row->field);
    WF_ASSERT(field);
    return (unsigned)(field - row->descriptor->fields);
}

static void fill(void)
{
    size_t used = 0;
    for (size_t i = 0; i < ROW_COUNT; i++) {
        size_t slot = find_slot(rows[i].descriptor);
        if (!slots[slot].descriptor) {
            slots[slot].descriptor = rows[i].descriptor;
            slots[slot].first = pool + used;
            used += rows[i].descriptor->n_fields;
            WF_ASSERT(used <= sizeof pool / sizeof pool[0]);
        }
        slots[slot].first[field_index(&rows[i])] = &rows[i];
    }
}

const struct wf_field_row *wf_field_row(size_t n)
{
    return n < ROW_COUNT ? &rows[n] : NULL;
}

const struct wf_field_row *const *wf_field_rows(const ProtobufCMessageDescriptor *descriptor)
{
    WF_ASSERT(pthread_once(&filled, fill) == 0);
    return slots[find_slot(descriptor)].first;
}
