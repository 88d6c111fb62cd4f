/* Connects the machine of one letter (effect_core.c) to the runtime.  "Effect" is the stored name for a letter.  In
 * order, this file decodes and checks messages into events, maps the state to stored fields, and shows the state and
 * its events to operators.  It ends with effect_machine, the table through which the worker calls all of that. */
#include "effect_codec.h"

#include "courier.h"
#include "courier_codec.h"
#include "mail_template.h"
#include "migrations/courier_format1.h"
#include "record_collection.h"
#include "wf_format_text.h"
#include "wf_mail_return.h"
#include "wf_member.h"
#include "wf_text.h"

#include "endorse/v1/internal.pb-c.h"

#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "courier_texts.def"

typedef Endorse__V1__MailRequested mail_requested;
typedef Endorse__V1__MailAttempted mail_attempted;

static const char *const state_names[] = {
#define EFFECT_STATE(symbol, name) name,
#include "effect_states.def"
#undef EFFECT_STATE
};

/* ---- messages ---- */

static const char *find_value(const mail_requested *message, const char *name)
{
    for (size_t i = 0; i < message->n_arguments; i++) {
        if (strcmp(message->arguments[i]->name, name) == 0)
            return message->arguments[i]->value;
    }
    return NULL;
}

/* Whether the letter is about a renewal that has not opened yet, so that a delay costs no days. */
static bool is_renewal_unopened(const mail_requested *message)
{
    const char *opened = find_value(message, "opened-on");
    return find_value(message, "next_due_on") && (!opened || !opened[0]);
}

/* Whether the letter lacks this optional deadline (of a late renewal, or of an answer). */
static bool lacks_optional_deadline(const mail_requested *message, const char *deadline)
{
    return (strcmp(deadline, "late-until") == 0 || strcmp(deadline, "answer-by") == 0) &&
           !find_value(message, deadline);
}

/* A value may be a list with one item on each line. */
static void take_lines(struct wf_payload_reader *reader, struct effect_argument *to,
                       const char *from, const char *member)
{
    wf_payload_text(reader, to->value, sizeof to->value, from, member);
    if (reader->bad || (wf_text_is_readable(from, strlen(from), true) && !strpbrk(from, "\r\t")))
        return;
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s: no clean text", member);
}

/* Keeps only the arguments that the template's row names, in that order. */
static void take_arguments(struct wf_payload_reader *reader, const mail_requested *message,
                           const struct mail_template *which, struct effect_mail *kept)
{
    char name[EFFECT_NAME_MAX + 1], member[EFFECT_NAME_MAX + 16];
    const char *at = which->arguments;
    bool optional = false;
    while (!reader->bad && kept->argument_count < EFFECT_ARGUMENTS_MAX &&
           mail_template_next_argument(&at, name, sizeof name, &optional)) {
        const char *value = find_value(message, name);
        if (!value && optional)
            continue;
        struct effect_argument *one = &kept->arguments[kept->argument_count++];
        (void)snprintf(member, sizeof member, "arguments.%s", name);
        memcpy(one->name, name, strlen(name) + 1);
        if (value) {
            take_lines(reader, one, value, member);
        } else {
            reader->bad = true;
            (void)wf_fail(reader->error, WF_INVALID, "arguments: template %s needs %s", which->name,
                          name);
        }
    }
}

static void take_id(struct wf_payload_reader *reader, char to[static WF_ID_MAX + 1],
                    const char *from, bool required, const char *member)
{
    wf_payload_text(reader, to, WF_ID_MAX + 1, from, member);
    if (reader->bad || (!from[0] && !required) || wf_id_is_valid(from))
        return;
    reader->bad = true;
    (void)wf_fail(reader->error, WF_INVALID, "%s: no id", member);
}

int effect_decode_requested(void *service, const ProtobufCMessage *payload, void *event_at,
                            struct wf_error *error)
{
    const struct courier *courier = service;
    const mail_requested *message = (const mail_requested *)payload;
    struct effect_event *event = event_at;
    struct effect_mail *kept = &event->mail;
    struct wf_payload_reader reader = {.error = error};
    const struct mail_template *which =
        mail_template_find(courier->templates, message->template_name);
    event->kind = EFFECT_ON_REQUESTED;
    if (!which)
        return wf_fail(error, WF_INVALID, "template_name: templates.def names no such template");
    if (!protobuf_c_enum_descriptor_get_value(&endorse__v1__link_purpose__descriptor,
                                              (int)message->link_purpose))
        return wf_fail(error, WF_INVALID, "link_purpose: not one of the list");
    PAYLOAD_TEXT(&reader, kept->template_name, message, template_name);
    take_id(&reader, kept->to_person, message->to_person_id, true, "to_person_id");
    take_id(&reader, kept->about_person, message->about_person_id, false, "about_person_id");
    take_id(&reader, kept->association, message->association, true, "association");
    take_id(&reader, kept->link_application, message->link_application, which->has_link,
            "link_application");
    take_id(&reader, kept->instead_of, message->instead_of, false, "instead_of");
    PAYLOAD_TEXT(&reader, kept->language, message, language);
    take_arguments(&reader, message, which, kept);
    event->is_paced = message->is_paced;
    event->is_delayed = message->is_delayed;
    kept->never_resends = which->never_resends;
    const char *deadline = effect_deadline(which->name, 0);
    kept->announces =
        deadline && !lacks_optional_deadline(message, deadline) && !is_renewal_unopened(message);
    kept->has_no_portal = message->has_no_portal;
    kept->not_before = message->not_before_ms > 0 ? message->not_before_ms : 0;
    kept->asker = event->meta.from;
    kept->link_request = message->link_request;
    kept->link_generation = message->link_generation;
    kept->link_purpose = (uint8_t)message->link_purpose;
    return reader.bad ? -1 : 0;
}

static void take_return(const char *detail, struct effect_event *event)
{
    enum wf_mail_blame blame = wf_mail_return_decode(detail);
    event->kind = blame == WF_MAIL_BLAME_ADDRESS ? EFFECT_ON_RETURNED : EFFECT_ON_SENT_BACK;
    event->is_unfit = blame == WF_MAIL_BLAME_LETTER;
    event->is_our_fault = blame == WF_MAIL_BLAME_US || event->is_unfit;
}

bool effect_is_alert(const char *type, struct wf_bytes payload, struct wf_arena *arena)
{
    if (wf_message_find(type) != WF_MESSAGE_MAIL_REQUESTED)
        return false;
    const Endorse__V1__MailRequested *mail = (const Endorse__V1__MailRequested *)wf_unpack(
        &endorse__v1__mail_requested__descriptor, payload, arena);
    return mail && strcmp(mail->template_name, "staff-conditions") == 0;
}

int effect_decode_attempted(void *service, const ProtobufCMessage *payload, void *event_at,
                            struct wf_error *error)
{
    static const enum effect_kind kinds[] = {
        [ATTEMPT(ACCEPTED)] = EFFECT_ON_ACCEPTED,     [ATTEMPT(FAILED)] = EFFECT_ON_FAILED,
        [ATTEMPT(REJECTED)] = EFFECT_ON_REJECTED,     [ATTEMPT(UNFIT)] = EFFECT_ON_REJECTED,
        [ATTEMPT(NO_ADDRESS)] = EFFECT_ON_NO_ADDRESS, [ATTEMPT(UNWANTED)] = EFFECT_ON_NO_ADDRESS,
        [ATTEMPT(UNCERTAIN)] = EFFECT_ON_UNCERTAIN,   [ATTEMPT(REFUSED_US)] = EFFECT_ON_REFUSED_US,
        [ATTEMPT(UNDERWAY)] = EFFECT_ON_UNDERWAY,     [ATTEMPT(RETURNED)] = EFFECT_ON_RETURNED,
        [ATTEMPT(PACED)] = EFFECT_ON_PACED,           [ATTEMPT(STALLED)] = EFFECT_ON_STALLED};
    (void)service;
    const mail_attempted *message = (const mail_attempted *)payload;
    struct effect_event *event = event_at;
    if ((size_t)message->result >= sizeof kinds / sizeof kinds[0] || !kinds[message->result])
        return wf_fail(error, WF_INVALID, "result: not one of the list");
    event->kind = kinds[message->result];
    event->is_unfit = message->result == ATTEMPT(UNFIT);
    event->is_unwanted = message->result == ATTEMPT(UNWANTED);
    if (message->result == ATTEMPT(RETURNED))
        take_return(message->detail, event);
    event->attempt = message->attempt;
    if (message->named)
        event->named = (struct wf_named_days){message->named->last, message->named->on_time,
                                              message->named->listed};
    struct wf_payload_reader reader = {.error = error};
    courier_take_clean(&reader, event->detail, sizeof event->detail, message->detail, "detail");
    return reader.bad ? -1 : 0;
}

int effect_decode_returned(void *service, const ProtobufCMessage *payload, void *event_at,
                           struct wf_error *error)
{
    (void)service;
    struct effect_event *event = event_at;
    struct wf_payload_reader reader = {.error = error};
    take_return(((const Endorse__V1__MailReturned *)payload)->detail, event);
    courier_take_clean(&reader, event->detail, sizeof event->detail,
                       ((const Endorse__V1__MailReturned *)payload)->detail, "detail");
    return reader.bad ? -1 : 0;
}

int effect_decode_replaced(void *service, const ProtobufCMessage *payload, void *event_at,
                           struct wf_error *error)
{
    (void)service;
    const Endorse__V1__MailReplaced *message = (const Endorse__V1__MailReplaced *)payload;
    struct effect_event *event = event_at;
    struct wf_payload_reader reader = {.error = error};
    event->kind = EFFECT_ON_REPLACED;
    event->state =
        message->state == ENDORSE__V1__MAIL_STATE__MAIL_SENT ? EFFECT_SENT : EFFECT_WITHDRAWN;
    courier_take_clean(&reader, event->detail, sizeof event->detail, message->detail, "detail");
    return reader.bad ? -1 : 0;
}

int effect_decode_empty(void *service, const ProtobufCMessage *payload, void *event_at,
                        struct wf_error *error)
{
    (void)service;
    (void)payload;
    (void)error;
    struct effect_event *event = event_at;
    event->kind = event->meta.message == WF_MESSAGE_MAIL_TAKEN_BACK ? EFFECT_ON_WITHDRAWN
                  : event->meta.message == WF_MESSAGE_MAIL_RELEASED ? EFFECT_ON_RELEASED
                                                                    : EFFECT_ON_RETRIED;
    return 0;
}

/* ---- stored: "head" changes with every step, "mail" and its arguments were written once ---- */

static const char *state_name(int value)
{
    return state_names[value];
}

static const char *service_name(int value)
{
    return wf_service_name((enum wf_service)value);
}

static const struct record_member head[] = {
    RECORD_ENUM(1, effect, state, state_name, EFFECT_STATE_COUNT),
    RECORD(2, INT, effect, attempt),
    RECORD(3, INT, effect, missing),
    RECORD(4, INT, effect, possibly_twice),
    RECORD(5, LONG, effect, requested),
    RECORD(6, LONG, effect, due),
    RECORD(7, TEXT, effect, detail),
    RECORD(8, INT, effect, uncounted),
    RECORD(9, LONG, effect, asked),
    RECORD(10, LONG, effect, begun),
    RECORD(11, BOOL, effect, late),
    RECORD(12, BOOL, effect, unwanted),
    RECORD(13, BOOL, effect, listed),
    RECORD(14, INT, effect, stalls),
};
static const struct record_member mail[] = {
    RECORD(1, TEXT, effect, mail.template_name),
    RECORD(2, TEXT, effect, mail.to_person),
    RECORD(3, TEXT, effect, mail.about_person),
    RECORD(4, TEXT, effect, mail.association),
    RECORD(5, TEXT, effect, mail.link_application),
    RECORD(6, INT, effect, mail.link_request),
    RECORD(7, INT, effect, mail.link_generation),
    RECORD(8, BYTE, effect, mail.link_purpose),
    RECORD(9, BOOL, effect, mail.never_resends),
    RECORD_ENUM(10, effect, mail.asker.service, service_name, WF_SERVICE_COUNT),
    RECORD(11, TEXT, effect, mail.asker.kind),
    RECORD(12, TEXT, effect, mail.asker.id),
    RECORD(13, BOOL, effect, mail.announces),
    RECORD(14, LONG, effect, mail.not_before),
    RECORD(15, TEXT, effect, mail.instead_of),
    RECORD(20, TEXT, effect, mail.language),
    RECORD(40, BOOL, effect, mail.has_no_portal),
};
static const struct record_member argument[] = {
    RECORD(1, TEXT, effect_argument, name),
    RECORD(2, TEXT, effect_argument, value),
};
static const struct record_collection arguments[] = {
    RECORD_COLLECTION("argument", effect, mail.argument_count, mail.arguments, EFFECT_ARGUMENTS_MAX,
                      argument, NULL),
};

static void write_effect(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_field(RECORD_TABLE(mail), "mail", state, fields);
    record_write_collections(arguments, 1, state, fields);
    wf_fields_sort(fields);
}

static int read_effect(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *first = wf_fields_find(fields, "head");
    const struct wf_field *second = wf_fields_find(fields, "mail");
    if (!first || !second)
        return courier_read_json_mail(fields, state, error);
    if (record_read(RECORD_TABLE(head), first->value, state, error) ||
        record_read(RECORD_TABLE(mail), second->value, state, error))
        return -1;
    return record_read_collections(arguments, 1, fields, state, error);
}

/* ---- for operations ---- */

static json_t *head_json(const struct effect *effect)
{
    json_t *object = json_pack(
        "{s:s s:I s:I s:I s:I s:I s:s}", "state", state_names[effect->state], "attempt",
        (json_int_t)effect->attempt, "missing", (json_int_t)effect->missing, "possiblyTwice",
        (json_int_t)effect->possibly_twice, "requestedMs", (json_int_t)effect->requested, "dueMs",
        (json_int_t)effect->due, "detail", effect->detail);
    return object ? object : json_object(); /* a stored text is not UTF-8 */
}

static json_t *mail_json(const struct effect_mail *sent)
{
    char asker[WF_ADDRESS_MAX + 1] = "";
    json_t *list = json_array();
    if (sent->asker.kind[0])
        wf_address_format(&sent->asker, asker);
    for (int32_t i = 0; i < sent->argument_count; i++)
        wf_append(list, json_pack("[ss]", sent->arguments[i].name, sent->arguments[i].value));
    json_t *object =
        json_pack("{s:s s:s s:s s:s s:s s:I s:I s:I s:b s:s s:o}", "template", sent->template_name,
                  "to", sent->to_person, "about", sent->about_person, "association",
                  sent->association, "linkApplication", sent->link_application, "linkRequest",
                  (json_int_t)sent->link_request, "linkGeneration",
                  (json_int_t)sent->link_generation, "linkPurpose", (json_int_t)sent->link_purpose,
                  "hold", sent->never_resends, "asker", asker, "arguments", list);
    return object ? object : json_object(); /* a stored text is not UTF-8 */
}

/* ---- stories ---- */

static void format_event(const void *event_at, const char *locale, struct wf_buffer *out)
{
    static const char *const texts[] = {
#define WF_TRANSITIONS(event, ...) TEXT_MAIL_ON_##event,
#include "effect_transitions.def"
#undef WF_TRANSITIONS
    };
    const struct effect_event *event = event_at;
    (void)locale;
    wf_format_text(out, event->is_unwanted ? TEXT_MAIL_ON_WITHDRAWN : texts[event->kind],
                   {"template", event->mail.template_name}, {"person", event->mail.to_person},
                   {"attempt", wf_number(event->attempt)}, {"result", event->detail});
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    static const char *const texts[] = {
#define EFFECT_STATE(symbol, name) TEXT_MAIL_IN_##symbol,
#include "effect_states.def"
#undef EFFECT_STATE
    };
    const struct effect *effect = state;
    struct wf_buffer time = {0};
    (void)policy;
    bool has_stalled = effect->state == EFFECT_WAITING && effect->stalls;
    wf_format_text(out, has_stalled ? TEXT_MAIL_STALLED : texts[effect->state],
                   {"time", courier_moment(effect->due, &time)},
                   {"attempt", wf_number(effect->attempt - effect->uncounted)},
                   {"attempts", wf_number(EFFECT_ATTEMPTS_MAX)});
    wf_buffer_fini(&time);
}

const char *effect_state_name(enum effect_state state)
{
    return state_names[state];
}

static void show(const void *state, struct wf_buffer *json)
{
    const struct effect *effect = state;
    json_t *object = head_json(effect);
    if (effect->stalls)
        wf_put_number(object, "stalls", effect->stalls);
    wf_put(object, "mail", mail_json(&effect->mail));
    courier_show(object, json);
}

/* Renewal must agree on the end, and its acts do not say which of them are sanctions. */
static void name_waits(void *state, struct wf_waits *waits)
{
    struct effect *effect = state;
    if (effect_awaits_undo(effect))
        wf_waits_add(waits, &effect->due, effect->mail.association, WF_UNDO_UNTIL_SEEN);
}

const struct wf_machine effect_machine = {
    .kind = "effect",
    .state_size = sizeof(struct effect),
    .event_size = sizeof(struct effect_event),
    .effects_size = sizeof(struct effect_effects),
    .one_shot = true,
    .step = effect_step,
    .next_deadline = effect_next_deadline,
    .waits = name_waits,
    .is_valid = effect_is_valid,
    .read = read_effect,
    .write = write_effect,
    .plan = effect_plan,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = show,
};
