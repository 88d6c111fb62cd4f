/* Signs the acts that chief readers and committee members send to the exam program, which accepts them only with an
 * operator's signature (a "seal").  A browser holds no key, so intake derives one for each account and signs for it.
 * office_plan_card() sends exam the account's public key and roles. */
#include "office.h"

#include "wf_arena.h"
#include "wf_operator_seal.h"

#include "endorse/v1/exam.pb-c.h"

#include <sodium.h>

struct keys {
    uint8_t public_key[WF_OPERATOR_PUBLIC], secret[WF_OPERATOR_SECRET];
};

static void derive_keys(const struct intake *intake, const char *account, struct keys *keys)
{
    uint8_t seed[crypto_sign_SEEDBYTES];
    g_autofree char *label = g_strconcat("seal/", account, NULL);
    (void)crypto_auth_hmacsha256(seed, (const uint8_t *)label, strlen(label), intake->essay_key);
    (void)crypto_sign_seed_keypair(keys->public_key, keys->secret, seed);
    sodium_memzero(seed, sizeof seed);
}

void office_sign(const struct intake *intake, const struct wf_staff_request *request,
                 struct wf_buffer *packed)
{
    Endorse__V1__OperatorSeal seal = ENDORSE__V1__OPERATOR_SEAL__INIT;
    const ProtobufCMessageDescriptor *descriptor = request->payload->descriptor;
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(descriptor, "seal");
    uint8_t signature[WF_OPERATOR_SIGNATURE];
    char address[WF_ADDRESS_MAX + 1];
    struct keys keys;
    WF_ASSERT(field && field->descriptor == seal.base.descriptor);
    seal.operator_ = wf_staff_account(request->actor);
    seal.signature = (ProtobufCBinaryData){.len = sizeof signature, .data = signature};
    wf_address_format(&request->to, address);
    derive_keys(intake, seal.operator_, &keys);
    wf_operator_sign(keys.secret,
                     &(struct wf_operator_scope){.type = wf_message_row(request->message)->type,
                                                 .aggregate = address,
                                                 .key = request->key},
                     request->payload, signature);
    sodium_memzero(&keys, sizeof keys);
    g_autofree ProtobufCMessage *act = g_memdup2(request->payload, descriptor->sizeof_message);
    G_STRUCT_MEMBER(Endorse__V1__OperatorSeal *, act, field->offset) = &seal;
    wf_pack(act, packed);
}

void office_plan_card(const struct intake *intake, struct wf_plan *plan, const char *id,
                      const struct account_state *account)
{
    Endorse__V1__OperatorCard card = ENDORSE__V1__OPERATOR_CARD__INIT;
    Endorse__V1__OperatorRole roles[2];
    struct keys keys;
    uint32_t held = account_roles(account);
    if (held & STAFF_CHIEF_READER)
        roles[card.n_roles++] = ENDORSE__V1__OPERATOR_ROLE__OPERATOR_CHIEF_READER;
    if (held & STAFF_COMMITTEE)
        roles[card.n_roles++] = ENDORSE__V1__OPERATOR_ROLE__OPERATOR_COMMITTEE;
    /* A revocation is permanent, so the card stays when the roles end; intake just stops
     * signing. */
    if (!card.n_roles)
        return;
    derive_keys(intake, id, &keys);
    card.roles = roles;
    card.public_key = (ProtobufCBinaryData){.len = sizeof keys.public_key, .data = keys.public_key};
    wf_plan_send(plan, WF_MESSAGE_OPERATOR_CARD, id, &card.base);
    sodium_memzero(&keys, sizeof keys);
}
