/* Signs the exam acts and questions that only a registered operator may send.  --as names the operator, and --key
 * the file with their secret key.  The signature covers the message's type, its address, its content, and the
 * business time.  It goes into the field "seal", which every such message has and which is found here by its name. */
#include "ctl_operator.h"

#include "ctl_installation.h"
#include "ctl_rows.h"
#include "wf_operator_seal.h"
#include "wf_table.h"

#include "endorse/v1/exam.pb-c.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

int ctl_operator_option(struct ctl *ctl, struct ctl_operator *who, struct wf_error *error)
{
    who->id = ctl_value_or(ctl, "--as", "");
    who->key_file = ctl_value_or(ctl, "--key",
                                 ctl_format("%s/secrets/operator-%s.key", ctl->state_dir, who->id));
    if (!wf_id_is_valid(who->id) || strlen(who->id) > WF_OPERATOR_ID_MAX)
        return wf_fail(error, WF_CONFIG, "Name the operator who signs this with --as OPERATOR.");
    return 0;
}

int ctl_on_paper(struct ctl *ctl, ctl_paper_f *act, struct wf_error *error)
{
    struct ctl_operator who;
    if (!wf_id_is_valid(ctl->words[0]))
        return ctl_usage(ctl);
    return ctl_operator_option(ctl, &who, error) ? -1 : act(ctl, &who, ctl->words[0], error);
}

static int read_key(const struct ctl_operator *who, uint8_t secret[static WF_OPERATOR_SECRET],
                    struct wf_error *error)
{
    struct wf_buffer text = {0};
    char hex[260] = "";
    size_t length = 0;
    int unread = wf_table_read_text(who->key_file, NULL, &text, error);
    for (const char *line = wf_buffer_string(&text); line && *line && !hex[0];
         line = strchr(line + 1, '\n'))
        (void)sscanf(line, " secret %259s", hex);
    sodium_memzero(text.data, text.length);
    wf_buffer_fini(&text);
    if (unread)
        return wf_fail(error, WF_CONFIG, "Cannot read %s. Name your key with --key FILE.",
                       who->key_file);
    int bad = sodium_hex2bin(secret, WF_OPERATOR_SECRET, hex, strlen(hex), NULL, &length, NULL);
    sodium_memzero(hex, sizeof hex);
    if (bad || length != WF_OPERATOR_SECRET)
        return wf_fail(error, WF_CONFIG, "The file %s does not contain an operator's key.",
                       who->key_file);
    return 0;
}

/* A seal and what it borrows. */
struct made_seal {
    Endorse__V1__OperatorSeal seal;
    uint8_t signature[WF_OPERATOR_SIGNATURE];
};

static int seal_act(struct ctl *ctl, const struct ctl_operator *who, enum wf_message message,
                    const char *to, ProtobufCMessage *act, struct made_seal *made,
                    struct wf_error *error)
{
    uint8_t secret[WF_OPERATOR_SECRET];
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(act->descriptor, "seal");
    WF_ASSERT(field);
    struct wf_operator_scope scope = {.type = wf_message_row(message)->type, .aggregate = to};
    if (ctl_installation_read(ctl, error) < 0 || read_key(who, secret, error) < 0 ||
        ctl_business_time(ctl, &scope.time, error) < 0)
        return -1;
    wf_operator_sign(secret, &scope, act, made->signature);
    sodium_memzero(secret, sizeof secret);
    endorse__v1__operator_seal__init(&made->seal);
    made->seal.operator_ = who->id;
    made->seal.time_ms = scope.time;
    made->seal.signature =
        (ProtobufCBinaryData){.data = made->signature, .len = sizeof made->signature};
    const ProtobufCMessage *base = &made->seal.base;
    memcpy((uint8_t *)act + field->offset, &base, sizeof base);
    return 0;
}

int ctl_operator_act(struct ctl *ctl, const struct ctl_operator *who, enum wf_message message,
                     const char *to, ProtobufCMessage *act, struct wf_error *error)
{
    struct made_seal made;
    if (seal_act(ctl, who, message, to, act, &made, error) < 0)
        return -1;
    return ctl_send(ctl, message, to, act, error);
}

const void *ctl_operator_ask(struct ctl *ctl, const struct ctl_operator *who,
                             enum wf_message message, const char *to, ProtobufCMessage *question,
                             const ProtobufCMessageDescriptor *type, struct wf_error *error)
{
    struct made_seal made;
    if (seal_act(ctl, who, message, to, question, &made, error) < 0)
        return NULL;
    return ctl_query(ctl, message, to, 0, question, type, error);
}
