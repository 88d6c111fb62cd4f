/* The stored fields and events of an association's fees, and the answer to the workspace's question about them.  A
 * change's amounts are kept as text, " <kind>/<category>=<amount>" for each, and fees_line() makes the line that other
 * programs read.  Stored numbers must never change. */
#include "branding_codec.h"

#include "record_collection.h"
#include "wf_fees.h"
#include "wf_json.h"
#include "wf_payload.h"
#include "wf_staff.h"

#include "endorse/v1/face.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

static_assert((int)WF_FEE_REGISTRATION == (int)ENDORSE__V1__FEE_KIND__FEE_REGISTRATION &&
                  (int)WF_FEE_REINSTATEMENT == (int)ENDORSE__V1__FEE_KIND__FEE_REINSTATEMENT,
              "the kinds of fees have the numbers of the protocol");

static const struct record_member head[] = {
    RECORD(1, INT, fees_state, version),           RECORD(2, TEXT, fees_state, paying.text),
    RECORD(3, TEXT, fees_state, paying.link),      RECORD(4, INT, fees_state, paying_set.on),
    RECORD(5, TEXT, fees_state, paying_set.actor), RECORD(6, TEXT, fees_state, paying_set.reason),
    RECORD(7, TEXT, fees_state, paying.join_link),
};
static const struct record_member change[] = {
    RECORD(1, INT, fees_change, from),
    RECORD(2, TEXT, fees_change, currency),
    RECORD(3, TEXT, fees_change, amounts),
    RECORD(4, INT, fees_change, set.on),
    RECORD(5, TEXT, fees_change, set.actor),
    RECORD(6, TEXT, fees_change, set.reason),
    RECORD(7, INT, fees_change, withdrawn.on),
    RECORD(8, TEXT, fees_change, withdrawn.actor),
    RECORD(9, TEXT, fees_change, withdrawn.reason),
    RECORD(10, BOOL, fees_change, covers_season),
};
static const struct record_collection changes[] = {
    RECORD_COLLECTION("change", fees_state, count, changes, WF_FEE_CHANGES_MAX, change, NULL),
};

int fees_read(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    if (field && record_read(RECORD_TABLE(head), field->value, state, error))
        return -1;
    return record_read_collections(changes, 1, fields, state, error);
}

void fees_write(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
    record_write_collections(changes, 1, state, fields);
    wf_fields_sort(fields);
}

char *fees_line(const struct fees_state *fees, int32_t index)
{
    const struct fees_change *one = &fees->changes[index];
    return g_strdup_printf("%d %d %d %d %s%s%s", index + 1, one->from, one->set.on,
                           one->withdrawn.on, one->currency, one->amounts,
                           one->covers_season ? " " WF_FEES_SEASON : "");
}

/* ---- events ---- */

static void decode_set(struct wf_payload_reader *reader, const Endorse__V1__FeesSet *from,
                       struct fees_event *event)
{
    g_autoptr(GString) amounts = g_string_new("");
    event->kind = FEES_EVENT_SET;
    event->covers_season = from->covers_season;
    event->version = from->version;
    PAYLOAD_DATE(reader, event->from, from, from_on);
    PAYLOAD_FIELD(reader, event->reason, fees_set, from, reason);
    for (size_t i = 0; i < from->n_amounts; i++) {
        const Endorse__V1__FeeAmount *one = from->amounts[i];
        bool has_category = wf_fee_has_categories((enum wf_fee_kind)one->kind);
        g_string_append_printf(amounts, " %d/%d=%d", (int)one->kind,
                               has_category ? (int)one->category : 0, (int)one->amount_minor);
    }
    wf_payload_text(reader, event->amounts, sizeof event->amounts, amounts->str, "amounts");
}

static void decode_withdrawn(struct wf_payload_reader *reader,
                             const Endorse__V1__FeesWithdrawn *from, struct fees_event *event)
{
    event->kind = FEES_EVENT_WITHDRAW;
    event->number = from->number;
    PAYLOAD_FIELD(reader, event->reason, fees_withdrawn, from, reason);
}

static void decode_paying(struct wf_payload_reader *reader, const Endorse__V1__PayingSet *from,
                          struct fees_event *event)
{
    event->kind = FEES_EVENT_PAYING;
    event->version = from->version;
    PAYLOAD_FIELD(reader, event->paying.text, paying_set, from, text);
    PAYLOAD_FIELD(reader, event->paying.link, paying_set, from, link);
    PAYLOAD_FIELD(reader, event->paying.join_link, paying_set, from, join_link);
    PAYLOAD_FIELD(reader, event->reason, paying_set, from, reason);
}

int fees_decode(void *service, const ProtobufCMessage *payload, void *event, struct wf_error *error)
{
    struct wf_payload_reader reader = {.error = error};
    uint32_t message = ((const struct fees_event *)event)->meta.message;
    (void)service;
    if (message == WF_MESSAGE_FEES_SET) {
        decode_set(&reader, (const void *)payload, event);
    } else if (message == WF_MESSAGE_FEES_WITHDRAWN) {
        decode_withdrawn(&reader, (const void *)payload, event);
    } else {
        WF_ASSERT(message == WF_MESSAGE_PAYING_SET);
        decode_paying(&reader, (const void *)payload, event);
    }
    return reader.bad ? -1 : 0;
}

/* ---- answers ---- */

static json_t *deed_json(const struct fees_deed *deed)
{
    return deed->on ? json_pack("{si ss ss}", "on", deed->on, "account",
                                wf_staff_account(deed->actor), "reason", deed->reason)
                    : NULL;
}

static json_t *fees_json(const struct fees_state *fees)
{
    json_t *rows = json_array();
    for (int32_t i = 0; i < fees->count; i++) {
        g_autofree char *line = fees_line(fees, i);
        wf_append(rows,
                  json_pack("{ss so so*}", "line", line, "set", deed_json(&fees->changes[i].set),
                            "withdrawn", deed_json(&fees->changes[i].withdrawn)));
    }
    return json_pack("{sI ss ss ss so* so}", "version", (json_int_t)fees->version, "joinLink",
                     fees->paying.join_link, "text", fees->paying.text, "link", fees->paying.link,
                     "payingSet", deed_json(&fees->paying_set), "changes", rows);
}

int fees_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                const char *id, const void *state, struct wf_buffer *reply, struct wf_error *error)
{
    (void)service, (void)worker;
    if (strcmp(id, ((const Endorse__V1__StaffQuestion *)payload)->association) != 0)
        return wf_fail(error, WF_NOT_FOUND, "there is no such association");
    json_auto_t *answer = state ? fees_json(state) : json_object();
    wf_json_dump(answer, reply);
    return 0;
}
