/* Carries out a decision about an exam operator: sends their public key and roles to the exam program, welcomes a
 * redactor who works at the desk, and updates the index from which operators are listed.  The list's query and the
 * machine's table for the runtime are here too. */

#include "operator_codec.h"
#include "operator_desk.h"
#include "outcome_plan.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_format_text.h"
#include "wf_json.h"
#include "wf_worker.h"

#include "endorse/v1/exam.pb-c.h"

#include <string.h>

#include "operator_texts.def"

/* Operators can have the protocol's OperatorRole 1 to 4.  Each is also a bit number in `roles`. */
enum { ROLES = 4 };

static size_t list_roles(int32_t bits, Endorse__V1__OperatorRole roles[static ROLES])
{
    size_t count = 0;
    for (int role = 1; role <= ROLES; role++) {
        if (bits >> role & 1)
            roles[count++] = (Endorse__V1__OperatorRole)role;
    }
    return count;
}

static void send_card(struct wf_plan *plan, const char *id, const struct operator_state *after)
{
    Endorse__V1__OperatorCard card = ENDORSE__V1__OPERATOR_CARD__INIT;
    Endorse__V1__OperatorRole roles[ROLES];
    card.n_roles = list_roles(after->roles, roles);
    card.roles = roles;
    card.public_key = (ProtobufCBinaryData){.len = OPERATOR_KEY, .data = (uint8_t *)after->key};
    card.revoked = after->state == OPERATOR_REVOKED;
    wf_plan_send(plan, WF_MESSAGE_OPERATOR_CARD, id, &card.base);
}

static void index_operator(struct wf_plan *plan, const char *id, const struct operator_state *after)
{
    Endorse__V1__OperatorPage page = ENDORSE__V1__OPERATOR_PAGE__INIT;
    Endorse__V1__OperatorRow row = ENDORSE__V1__OPERATOR_ROW__INIT;
    Endorse__V1__OperatorRow *rows[] = {&row};
    Endorse__V1__OperatorRole roles[ROLES];
    struct wf_buffer packed = {0};
    row.id = id;
    row.n_roles = list_roles(after->roles, roles);
    row.roles = roles;
    row.revoked = after->state == OPERATOR_REVOKED;
    row.person_id = after->person;
    page.n_operators = 1;
    page.operators = rows;
    wf_pack(&page.base, &packed);
    struct wf_index index = {.op = WF_INDEX_HASH_PUT,
                             .name = wf_bytes_of("operators"),
                             .member = wf_bytes_of(id),
                             .value = wf_buffer_bytes(&packed)};
    wf_plan_index(plan, &index);
    wf_buffer_fini(&packed);
}

static void welcome(struct wf_plan *plan, const struct intake *intake, const char *id,
                    const struct operator_state *after)
{
    Endorse__V1__RedactorCalled message = ENDORSE__V1__REDACTOR_CALLED__INIT;
    char account[WF_ID_MAX + 1];
    operator_account(intake, id, account);
    message.person_id = after->person;
    message.welcome = true;
    message.confirmations = after->confirmations;
    wf_plan_send(plan, WF_MESSAGE_REDACTOR_CALLED, account, &message.base);
}

static int operator_plan(void *service, const void *before, const void *event,
                         struct wf_verdict verdict, const void *after, const void *effects,
                         struct wf_plan *plan, struct wf_error *error)
{
    const struct operator_event *operator_event = event;
    (void)before, (void)error;
    if (verdict.step != WF_APPLIED || !((const struct operator_effects *)effects)->publishes)
        return 0;
    if (strcmp(operator_event->meta.self.id, INTAKE_PAPER_CANARY_REDACTOR) != 0)
        send_card(plan, operator_event->meta.self.id, after);
    if (operator_checks_at_desk(after))
        welcome(plan, service, operator_event->meta.self.id, after);
    index_operator(plan, operator_event->meta.self.id, after);
    return 0;
}

/* ---- words and the list ---- */

static void format_event(const void *event, const char *locale, struct wf_buffer *out)
{
    const struct operator_event *operator_event = event;
    (void)locale;
    wf_buffer_text(out, operator_event->kind == OPERATOR_EVENT_REVOKE    ? TEXT_REVOKED
                        : operator_event->kind == OPERATOR_EVENT_CONFIRM ? TEXT_CONFIRMED
                                                                         : TEXT_ADDED);
}

static void format_waiting(const void *policy, const void *state, struct wf_buffer *out)
{
    (void)policy, (void)state;
    wf_buffer_text(out, TEXT_IDLE);
}

static void operator_show(const void *state, struct wf_buffer *json)
{
    const struct operator_state *known = state;
    json_t *object = json_object();
    json_t *names = json_array();
    Endorse__V1__OperatorRole roles[ROLES];
    size_t count = list_roles(known->roles, roles);
    for (size_t i = 0; i < count; i++) {
        const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value(
            &endorse__v1__operator_role__descriptor, (int)roles[i]);
        wf_append(names, json_string(value ? value->name : ""));
    }
    wf_put(object, "state", json_string(operator_state_name(known->state)));
    wf_put(object, "roles", names);
    wf_json_dump(object, json);
    json_decref(object);
}

/* Concatenated messages of one type parse as a single message with all their items. */
static void append_row(void *context, struct wf_bytes id, struct wf_bytes value)
{
    (void)id;
    wf_buffer_append(context, value.data, value.length);
}

int operator_list(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                  const char *id, const void *state, struct wf_buffer *reply,
                  struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    unsigned instances = wf_config_instances(config, WF_INTAKE);
    unsigned instance = (unsigned)wf_config_number(config, "instance");
    (void)service, (void)payload, (void)id, (void)state;
    for (unsigned partition = instance; partition < WF_PARTITIONS; partition += instances) {
        if (wf_store_hash(wf_worker_store(worker), partition, "operators", append_row, reply,
                          error) < 0)
            return -1;
    }
    return 0;
}

const struct wf_machine operator_machine = {
    .kind = "operator",
    .state_size = sizeof(struct operator_state),
    .event_size = sizeof(struct operator_event),
    .effects_size = sizeof(struct operator_effects),
    .step = operator_step,
    .next_deadline = intake_no_deadline,
    .is_valid = operator_is_valid,
    .reasons = operator_reasons,
    .reason_count = OPERATOR_REASON_COUNT,
    .read = operator_read,
    .write = operator_write,
    .plan = operator_plan,
    .format_event = format_event,
    .format_waiting = format_waiting,
    .show = operator_show,
};
