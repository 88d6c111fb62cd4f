/* Verifies the signatures ("seals") on exam operators' acts.  A pure core cannot look up the signer, so
 * operator_seal_act() does that before the act is journaled, and writes the signer's roles into the act's member
 * `checked`.  It also refuses what takes other records to see: an act on the signer's own paper, and a key that another
 * operator has had.  Queries are not journaled, and call operator_check() directly. */
#include "operator_seal.h"

#include "intake_paper_gather.h"
#include "operator_codec.h"
#include "person_codec.h"
#include "wf_arena.h"
#include "wf_messages.h"
#include "wf_named_field.h"
#include "wf_operator_seal.h"
#include "wf_staff.h"

#include <glib.h>
#include <string.h>

/* Operators can have the protocol's OperatorRole 1 to ROLES.  The higher roles are for staff accounts. */
enum { ACT_ARENA = 128 * 1024, ROLES = 4 };

static int load_operator(const struct intake *intake, const char *id, struct operator_state *state,
                         struct wf_error *error)
{
    memset(state, 0, sizeof *state);
    return intake_load(intake, &operator_machine, id, state, error);
}

/* Checks whether the operator is also an exam reader, who may not redact. */
static int is_reader(const struct intake *intake, const char *person, bool *reads,
                     struct wf_error *error)
{
    struct person_state *state = g_new0(struct person_state, 1);
    int result = person[0] ? intake_load(intake, &person_machine, person, state, error) : 0;
    *reads = state->reader[0] != '\0';
    g_free(state);
    return result;
}

int operator_load_record(const struct intake *intake, char id[static WF_ID_MAX + 1],
                         struct person_state *state, struct wf_error *error)
{
    for (int i = 0; i < PERSON_OTHERS; i++) {
        memset(state, 0, sizeof *state);
        if (intake_load(intake, &person_machine, id, state, error) < 0)
            return -1;
        if (!state->joined[0])
            break;
        (void)g_strlcpy(id, state->joined, WF_ID_MAX + 1);
    }
    return 0;
}

static int follow_joins(const struct intake *intake, char id[static WF_ID_MAX + 1],
                        struct wf_error *error)
{
    g_autofree struct person_state *state = g_new0(struct person_state, 1);
    return operator_load_record(intake, id, state, error);
}

int operator_check_not_writer(const struct intake *intake, const char *id, const char *handle,
                              struct wf_error *error)
{
    struct operator_state state;
    g_autofree struct intake_paper_state *paper = g_new0(struct intake_paper_state, 1);
    char *writer = paper->person;
    if (load_operator(intake, id, &state, error) < 0 ||
        (state.person[0] && intake_paper_load(intake, handle, paper, error) < 0))
        return -1;
    if (!writer[0])
        return 0;
    if (follow_joins(intake, state.person, error) < 0 || follow_joins(intake, writer, error) < 0)
        return -1;
    if (strcmp(state.person, writer) == 0)
        return wf_fail(error, WF_DENIED, "%s", intake_paper_reasons[INTAKE_PAPER_REASON_OWN].text);
    return 0;
}

int operator_load(const struct intake *intake, const char *id, struct operator_state *state,
                  struct intake_paper_signer *signer, struct wf_error *error)
{
    if (load_operator(intake, id, state, error) < 0)
        return -1;
    *signer = (struct intake_paper_signer){.roles = state->roles};
    (void)g_strlcpy(signer->id, id, sizeof signer->id);
    return is_reader(intake, state->person, &signer->reads, error);
}

static bool is_canary(const char *id)
{
    return strcmp(id, INTAKE_PAPER_CANARY_REDACTOR) == 0;
}

/* The canary's redactor is added without a signature, so it may sign only for redaction. */
static bool may_sign(const char *id, const ProtobufCMessage *act)
{
    return !is_canary(id) || act->descriptor == &endorse__v1__redaction_view__descriptor ||
           act->descriptor == &endorse__v1__redaction_checked__descriptor;
}

int operator_check(const struct intake *intake, const char *type, const struct wf_address *self,
                   const ProtobufCMessage *act, const Endorse__V1__OperatorSeal *seal,
                   struct intake_paper_signer *signer, struct wf_error *error)
{
    struct operator_state state;
    char address[WF_ADDRESS_MAX + 1];
    memset(signer, 0, sizeof *signer);
    if (!seal || seal->signature.len != WF_OPERATOR_SIGNATURE ||
        strlen(seal->operator_) > INTAKE_PAPER_OPERATOR || !wf_id_is_valid(seal->operator_))
        return wf_fail(error, WF_DENIED, "this needs an operator's seal");
    if (operator_load(intake, seal->operator_, &state, signer, error) < 0)
        return -1;
    wf_address_format(self, address);
    struct wf_operator_scope scope = {.type = type, .aggregate = address, .time = seal->time_ms};
    if (wf_operator_verify(state.key, &scope, act, seal->signature.data,
                           wf_worker_now(intake->worker), error) < 0)
        return -1;
    if (state.state != OPERATOR_ACTIVE || !may_sign(signer->id, act))
        return wf_fail(error, WF_DENIED, "this needs an operator's seal");
    return strcmp(self->kind, "paper") == 0
               ? operator_check_not_writer(intake, signer->id, self->id, error)
               : 0;
}

static void take_id(void *context, struct wf_bytes member, struct wf_bytes value)
{
    g_autofree char *id = g_strndup((const char *)member.data, member.length);
    (void)value;
    g_strv_builder_add(context, id);
}

char **operator_ids(const struct intake *intake, struct wf_error *error)
{
    g_autoptr(GStrvBuilder) ids = g_strv_builder_new();
    if (wf_store_hashes(wf_worker_store(intake->worker), NULL, "operators", take_id, ids, error) <
        0)
        return NULL;
    return g_strv_builder_end(ids);
}

/* Whether the operator may be added without a signature: the first one, or the canary's redactor,
 * which never counts as the first. */
static int may_be_unsigned(const struct intake *intake, const char *self,
                           const Endorse__V1__OperatorPut *put, bool *first, struct wf_error *error)
{
    g_auto(GStrv) ids = operator_ids(intake, error);
    if (!ids)
        return -1;
    if (is_canary(self))
        *first = !put->person_id[0] && put->n_roles == 1 &&
                 put->roles[0] == ENDORSE__V1__OPERATOR_ROLE__OPERATOR_REDACTOR;
    else
        *first = !ids[0] || (is_canary(ids[0]) && !ids[1]);
    return 0;
}

/* Refuses an ID or a role that is reserved for staff accounts, and another operator's key.  A key cannot be reused,
 * even after revocation, because it would count as two operators.  A repeat for the same ID is left to the core. */
static int check_new_operator(const struct intake *intake, const char *self,
                              const Endorse__V1__OperatorPut *put, struct wf_error *error)
{
    bool is_for_accounts = wf_is_staff_account(self);
    for (size_t i = 0; i < put->n_roles; i++)
        is_for_accounts |= (int)put->roles[i] > ROLES;
    if (is_for_accounts)
        return wf_fail(error, WF_DENIED, "only a staff account can have this ID or role");
    g_auto(GStrv) ids = operator_ids(intake, error);
    if (!ids)
        return -1;
    for (char **id = ids; *id; id++) {
        struct operator_state state;
        if (load_operator(intake, *id, &state, error) < 0)
            return -1;
        if (strcmp(*id, self) != 0 && put->public_key.len == sizeof state.key &&
            memcmp(put->public_key.data, state.key, sizeof state.key) == 0)
            return wf_fail(error, WF_DENIED, "this key is or was another operator's");
    }
    return 0;
}

/* Requires a confirmation to name the redactor's own record, after following joins.  A confirmation cannot tie the
 * operator to someone else, who could then check the operator's own paper. */
static int check_confirmed(const struct intake *intake, const char *self,
                           const Endorse__V1__RedactorConfirmed *act, struct wf_error *error)
{
    struct operator_state state;
    if (load_operator(intake, self, &state, error) < 0 ||
        (state.person[0] && follow_joins(intake, state.person, error) < 0))
        return -1;
    if (!operator_checks_at_desk(&state) || strcmp(state.person, act->person_id) != 0)
        return wf_fail(error, WF_DENIED, "this operator is not a redactor with that record");
    return 0;
}

/* Verifies the act's seal, and describes the signer in `checked`.  Only an OperatorPut can pass without a seal, if
 * may_be_unsigned() allows it. */
static int verify_act(const struct intake *intake, const struct wf_event_meta *meta,
                      ProtobufCMessage *act, Endorse__V1__SealChecked *checked,
                      struct wf_error *error)
{
    const Endorse__V1__OperatorSeal *seal =
        *(Endorse__V1__OperatorSeal **)wf_named_field(act, "seal");
    const char *type = wf_message_row((enum wf_message)meta->message)->type;
    struct intake_paper_signer signer;
    bool first = false;
    if (meta->message == WF_MESSAGE_OPERATOR_PUT &&
        check_new_operator(intake, meta->self.id, (const Endorse__V1__OperatorPut *)act, error) < 0)
        return -1;
    if (!seal && meta->message == WF_MESSAGE_OPERATOR_PUT) {
        if (may_be_unsigned(intake, meta->self.id, (const Endorse__V1__OperatorPut *)act, &first,
                            error) < 0)
            return -1;
        checked->first = first;
        return first ? 0 : wf_fail(error, WF_DENIED, "this needs an operator's seal");
    }
    if (operator_check(intake, type, &meta->self, act, seal, &signer, error) < 0)
        return -1;
    if (meta->message == WF_MESSAGE_REDACTOR_CONFIRMED &&
        check_confirmed(intake, meta->self.id, (const Endorse__V1__RedactorConfirmed *)act, error) <
            0)
        return -1;
    checked->known = true;
    checked->reads = signer.reads;
    for (int role = 1; role <= ROLES; role++) {
        if (signer.roles >> role & 1)
            checked->roles[checked->n_roles++] = (Endorse__V1__OperatorRole)role;
    }
    return 0;
}

int operator_seal_act(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                      struct wf_buffer *kept, struct wf_error *error)
{
    Endorse__V1__SealChecked checked = ENDORSE__V1__SEAL_CHECKED__INIT;
    Endorse__V1__OperatorRole roles[ROLES];
    struct wf_arena arena;
    int result = -1;
    checked.roles = roles;
    wf_arena_init(&arena, ACT_ARENA);
    ProtobufCMessage *act =
        wf_unpack(wf_message_row((enum wf_message)meta->message)->descriptor, payload, &arena);
    if (!act)
        (void)wf_fail(error, WF_INVALID, "the payload is not an operator's act");
    else
        result = verify_act(service, meta, act, &checked, error);
    if (result == 0) {
        *(Endorse__V1__SealChecked **)wf_named_field(act, "checked") = &checked;
        wf_pack(act, kept);
    }
    wf_arena_fini(&arena);
    return result;
}
