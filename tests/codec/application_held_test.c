/* links: intake_kit wf_intake wf_intake_core wf_policy wf_wire wf_port wf_base */
/* Every message that can arrive before the registration, with every field set: it is stored whole, and if the
 * registration never comes, the refusal names the message's own type. */
#include "application_codec.h"
#include "application_outcomes.h"
#include "application_script.h"
#include "check_main.h"
#include "wf_fields.h"
#include "wf_messages.h"

#include "endorse/v1/events.pb-c.h"

#include <stdlib.h>
#include <string.h>

static struct application_script script;

static ProtobufCMessage *filled(const ProtobufCMessageDescriptor *descriptor)
{
    static const char *const codes[] = {"a", "b", "c", "d", "e", "f", "g", "h"};
    char *message = calloc(1, descriptor->sizeof_message);
    protobuf_c_message_init(descriptor, message);
    for (unsigned i = 0; i < descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &descriptor->fields[i];
        const struct wf_field_row *rule = wf_field_rows(descriptor)[i];
        void *at = message + field->offset;
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            *(const char *const **)at = codes;
            *(size_t *)(void *)(message + field->quantifier_offset) =
                sizeof codes / sizeof codes[0];
        } else if (field->type == PROTOBUF_C_TYPE_STRING) {
            *(const char **)at = rule->rule == WF_RULE_DATE ? "2026-01-02"
                                 : rule->max == 2           ? "es"
                                                            : "abc";
        } else if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            static const Endorse__V1__EntryKept kept = {.details = "abc", .identifiers = ""};
            *(const void **)at = &kept;
        } else if (field->type == PROTOBUF_C_TYPE_INT64) {
            *(int64_t *)at = 1;
        } else {
            *(int32_t *)at = 1;
        }
    }
    return (void *)message;
}

static bool hold(enum wf_message number, struct application_event *event)
{
    const struct wf_message_row *row = wf_message_row(number);
    struct wf_error error = {0};
    if (!(row->from & WF_FROM_PORTAL) || strcmp(row->kind, "application") != 0 ||
        number == WF_MESSAGE_ESSAY_SUBMITTED)
        return false;
    ProtobufCMessage *message = filled(row->descriptor);
    memset(event, 0, sizeof *event);
    event->meta = (struct wf_event_meta){
        .message = (uint16_t)number, .actor = "portal/A", .message_id = "e1"};
    ck_assert_msg(application_decode(NULL, message, event, &error) == 0, "%s: %s", row->type,
                  error.text);
    free(message);
    application_script_reset(&script);
    application_script_step(&script, event);
    return script.state.held_count == 1;
}

static void store_and_load(void)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    application_write(&script.state, &fields);
    memset(&script.state, 0, sizeof script.state);
    ck_assert_msg(application_read(&fields, &script.state, &error) == 0, "%s", error.text);
    wf_fields_fini(&fields);
}

START_TEST(a_held_event_keeps_its_fields_and_its_type)
{
    int held = 0;
    application_script_open(&script);
    for (enum wf_message number = 1; number < WF_MESSAGE_COUNT; number++) {
        const char *type = wf_message_row(number)->type;
        struct application_event event;
        if (!hold(number, &event))
            continue;
        held++;
        store_and_load();
        size_t size = sizeof script.state.held[0].is;
        const void *sent = &event.is, *kept = &script.state.held[0].is;
        ck_assert_msg(memcmp(sent, kept, size) == 0 &&
                          wf_is_zeros((const uint8_t *)sent + size, sizeof event.is - size),
                      "%s loses a field: see application_events.def and application_fields.def",
                      type);
        application_script_play(&script, "@2026-06-01; tick");
        json_t *refusal = application_outcome(&script.policy, &script.state,
                                              &script.effects.list[0], NULL, script.now);
        ck_assert_str_eq(json_string_value(json_object_get(refusal, "reason")), "never-registered");
        ck_assert_str_eq(json_string_value(json_object_get(refusal, "type")), type);
        json_decref(refusal);
    }
    ck_assert_int_ge(held, 29);
    application_script_close(&script);
}
END_TEST

TEST_MAIN("held");
