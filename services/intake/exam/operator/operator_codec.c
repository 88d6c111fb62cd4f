/* An operator's stored fields and events.  Stored numbers must never change. */
#include "operator_codec.h"

#include "intake_paper_codec.h"
#include "record_collection.h"
#include "wf_payload.h"

#include "endorse/v1/exam.pb-c.h"

#include <string.h>

static const struct record_member head[] = {
    RECORD_ENUM(1, operator_state, state, operator_state_name, OPERATOR_STATE_COUNT),
    RECORD(2, INT, operator_state, roles),
    RECORD(3, BYTES, operator_state, key),
    RECORD(4, TEXT, operator_state, person),
    RECORD(5, LONG, operator_state, vouched_at),
    RECORD(6, INT, operator_state, confirmations),
};

void operator_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    wf_fields_sort(fields);
}

int operator_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    if (fields->count == 0)
        return 0;
    if (!field)
        return wf_fail(error, WF_BROKEN, "operator has fields but no head");
    return record_read(RECORD_TABLE(head), field->value, state, error);
}

int operator_decode(void *service, const ProtobufCMessage *payload, void *event,
                    struct wf_error *error)
{
    struct operator_event *decoded = event;
    struct wf_payload_reader reader = {.error = error};
    (void)service;
    if (decoded->meta.message == WF_MESSAGE_OPERATOR_REVOKE) {
        const Endorse__V1__OperatorRevoke *from = (const Endorse__V1__OperatorRevoke *)payload;
        decoded->kind = OPERATOR_EVENT_REVOKE;
        return intake_paper_take_signer(from->checked, from->seal, &decoded->signer, error);
    }
    if (decoded->meta.message == WF_MESSAGE_OPERATOR_ENDED_AGAIN) {
        decoded->kind = OPERATOR_EVENT_REVOKE;
        return 0;
    }
    if (decoded->meta.message == WF_MESSAGE_REDACTOR_CONFIRMED) {
        const Endorse__V1__RedactorConfirmed *from =
            (const Endorse__V1__RedactorConfirmed *)payload;
        decoded->kind = OPERATOR_EVENT_CONFIRM;
        PAYLOAD_FIELD(&reader, decoded->person, redactor_confirmed, from, person_id);
        return reader.bad
                   ? -1
                   : intake_paper_take_signer(from->checked, from->seal, &decoded->signer, error);
    }
    const Endorse__V1__OperatorPut *put = (const Endorse__V1__OperatorPut *)payload;
    decoded->kind = OPERATOR_EVENT_PUT;
    PAYLOAD_FIELD(&reader, decoded->person, operator_put, put, person_id);
    for (size_t i = 0; i < put->n_roles; i++)
        decoded->roles |= 1 << (int)put->roles[i];
    if (put->public_key.len != OPERATOR_KEY)
        return wf_fail(error, WF_INVALID, "public_key must be 32 bytes");
    memcpy(decoded->key, put->public_key.data, OPERATOR_KEY);
    if (put->checked && put->checked->first)
        return reader.bad ? -1 : 0;
    return reader.bad ? -1
                      : intake_paper_take_signer(put->checked, put->seal, &decoded->signer, error);
}
