/* Operators' cards from intake, and the check of signed acts against them before they are
 * journaled. */
#include "exam_service.h"

#include "wf_named_field.h"
#include "wf_operator_seal.h"
#include "wf_staff.h"

#include <string.h>

struct wanted_card {
    const char *id;
    struct exam_operator_card card;
    bool broken;
};

static void take_card(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct wanted_card *wanted = context;
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    if (member.length != strlen(wanted->id) || memcmp(member.data, wanted->id, member.length) != 0)
        return;
    wf_fields_add(&fields, (struct wf_bytes){(const uint8_t *)"head", 4}, value);
    wanted->broken = exam_operator_read(&fields, &wanted->card, &error) < 0;
    wf_fields_fini(&fields);
}

/* Reads an operator's card from the index that exam_operator_plan() writes. An unknown operator gets a zeroed card, whose
 * `known` is false. */
static int find_card(const struct exam_service *service, const char *id,
                     struct exam_operator_card *card, struct wf_error *error)
{
    struct wanted_card wanted = {.id = id};
    if (wf_store_hash(service->store, wf_partition(id), "operators", take_card, &wanted, error))
        return -1;
    *card = wanted.card;
    return 0;
}

/* Sets *known to whether every committee member of a SplitDecided is an operator who is not revoked. For any other
 * act it is true. */
static int check_members(const struct exam_service *service, const ProtobufCMessage *act,
                         bool *known, struct wf_error *error)
{
    *known = true;
    if (act->descriptor != &endorse__v1__split_decided__descriptor)
        return 0;
    const Endorse__V1__SplitDecided *split = (const void *)act;
    for (size_t i = 0; i < split->n_members; i++) {
        struct exam_operator_card card;
        if (find_card(service, split->members[i], &card, error))
            return -1;
        *known = *known && card.known && !card.revoked;
    }
    return 0;
}

static bool is_signed(const struct exam_service *service, const struct exam_operator_card *card,
                      const struct wf_event_meta *meta, const ProtobufCMessage *act,
                      const Endorse__V1__OperatorSeal *seal)
{
    char address[WF_ADDRESS_MAX + 1];
    struct wf_error error = {0};
    if (!card->known || card->revoked || seal->signature.len != WF_OPERATOR_SIGNATURE)
        return false;
    wf_address_format(&meta->self, address);
    struct wf_operator_scope scope = {.type = wf_message_row((enum wf_message)meta->message)->type,
                                      .aggregate = address,
                                      .time = seal->time_ms};
    if (wf_is_staff(meta->actor))
        scope.key = meta->message_id;
    wf_time now = service->worker ? wf_worker_now(service->worker) : seal->time_ms;
    return wf_operator_verify(card->public_key, &scope, act, seal->signature.data, now, &error) ==
           0;
}

int exam_seal_act(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                  struct wf_buffer *kept, struct wf_error *error)
{
    struct exam_service *exam = service;
    struct exam_operator_card card;
    Endorse__V1__OperatorRole roles[8];
    Endorse__V1__OperatorChecked found = ENDORSE__V1__OPERATOR_CHECKED__INIT, **checked;
    bool known = false;
    int result = -1;
    ProtobufCMessage *act = wf_unpack(wf_message_row((enum wf_message)meta->message)->descriptor,
                                      payload, &exam->arena);
    if (!act)
        return wf_fail(error, WF_INVALID, "payload");
    /* Every signed act has the members "seal" and "checked". */
    const Endorse__V1__OperatorSeal *seal =
        *(Endorse__V1__OperatorSeal **)wf_named_field(act, "seal");
    checked = wf_named_field(act, "checked");
    if (!seal)
        (void)wf_fail(error, WF_INVALID, "seal");
    else if (find_card(exam, seal->operator_, &card, error) == 0 &&
             check_members(exam, act, &known, error) == 0)
        result = 0;
    if (result == 0) {
        /* Whatever the sender put in "checked" is dropped, and replaced below. A bad signature is no error here: the
         * act is kept with no roles, and its rule refuses it. */
        *checked = NULL;
        bool has_valid_signature = is_signed(exam, &card, meta, act, seal);
        for (unsigned role = 1; has_valid_signature && role < 8; role++)
            if (card.roles & 1u << role)
                roles[found.n_roles++] = (Endorse__V1__OperatorRole)role;
        found.roles = roles;
        found.members_known = known;
        if (meta->message == WF_MESSAGE_COMMITTEE_VOTED)
            found.quorum = (uint32_t)exam->policy.committee_members;
        *checked = &found;
        wf_pack(act, kept);
    }
    wf_arena_clear(&exam->arena);
    return result;
}

int exam_operator_decode(void *service, const ProtobufCMessage *payload, void *event,
                         struct wf_error *error)
{
    const Endorse__V1__OperatorCard *from = (const void *)payload;
    struct exam_operator_event *exam_operator_event = event;
    struct exam_operator_card *card = &exam_operator_event->card;
    (void)service;
    if (from->public_key.len != EXAM_OPERATOR_KEY)
        return wf_fail(error, WF_INVALID, "publicKey must have %d bytes", EXAM_OPERATOR_KEY);
    card->known = true;
    memcpy(card->public_key, from->public_key.data, EXAM_OPERATOR_KEY);
    for (size_t i = 0; i < from->n_roles; i++)
        card->roles |= 1u << (unsigned)from->roles[i];
    card->revoked = from->revoked;
    return 0;
}

int exam_operator_plan(void *service, const void *before, const void *event,
                       struct wf_verdict verdict, const void *after, const void *effects,
                       struct wf_plan *plan, struct wf_error *error)
{
    const struct exam_operator_event *card_event = event;
    struct wf_fields fields = {0};
    (void)service;
    (void)before;
    (void)effects;
    (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    exam_operator_write(after, &fields);
    struct wf_index index = {.op = WF_INDEX_HASH_PUT,
                             .name = {(const uint8_t *)"operators", 9},
                             .member = wf_bytes_of(card_event->meta.self.id),
                             .value = fields.rows[0].value};
    wf_plan_index(plan, &index);
    wf_fields_fini(&fields);
    return 0;
}
