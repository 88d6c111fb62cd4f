/* Stores a bulk act, which is many acts that are stored as one and then run by themselves, such as an import.  It
 * arrives in parts; a part has items, each for one person or application; and an item has steps, each an ordinary
 * act.  The state holds only a head and counts, while each part and its results are separate values that expire.
 * The steps' payloads are sealed under a secret that is destroyed when the bulk act closes.  Stored numbers and
 * names must never change. */
#include "bulk.h"

#include "erasure.h"
#include "record_collection.h"
#include "wf_payload.h"
#include "wf_wipe.h"

#include <glib.h>

static const struct record_member head[] = {
    RECORD_ENUM(1, bulk, state, bulk_state_name, BULK_STATE_COUNT),
    RECORD(2, TEXT, bulk, actor),
    RECORD(3, TEXT, bulk, head.association),
    RECORD(4, TEXT, bulk, head.kind),
    RECORD(5, TEXT, bulk, head.title),
    RECORD(6, TEXT, bulk, head.import),
    RECORD(7, INT, bulk, head.parts),
    RECORD(8, INT, bulk, head.items),
    RECORD(9, INT, bulk, parts_done),
    RECORD(10, INT, bulk, items_done),
    RECORD(11, INT, bulk, items_refused),
    RECORD(12, LONG, bulk, begun_at),
    RECORD(13, LONG, bulk, touched_at),
    RECORD(14, INT, bulk, head.unanswered),
    RECORD(15, TEXT, bulk, head.layout),
};

static void write_state(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
}

static int read_state(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    if (fields->count == 0)
        return 0;
    return field ? record_read(RECORD_TABLE(head), field->value, state, error)
                 : wf_fail(error, WF_BROKEN, "a bulk act has fields but no head");
}

int bulk_decode(void *service, const ProtobufCMessage *payload, void *event, struct wf_error *error)
{
    struct bulk_event *to = event;
    struct wf_payload_reader reader = {.error = error};
    const Endorse__V1__BulkPart *part = (const void *)payload;
    const Endorse__V1__BulkBegun *begun = (const void *)payload;
    const Endorse__V1__BulkProgress *progress = (const void *)payload;
    (void)service;
    to->payload = payload;
    if (to->meta.message == WF_MESSAGE_BULK_PART) {
        to->kind = BULK_EVENT_PART;
        to->number = (int32_t)part->number;
        PAYLOAD_FIELD(&reader, to->head.association, bulk_part, part, association);
    } else if (to->meta.message == WF_MESSAGE_BULK_BEGUN) {
        to->kind = BULK_EVENT_BEGUN;
        to->head.parts = (int32_t)begun->parts;
        to->head.items = (int32_t)begun->items;
        to->head.unanswered = (int32_t)begun->unanswered;
        PAYLOAD_FIELD(&reader, to->head.association, bulk_begun, begun, association);
        PAYLOAD_FIELD(&reader, to->head.kind, bulk_begun, begun, kind);
        PAYLOAD_FIELD(&reader, to->head.title, bulk_begun, begun, title);
        PAYLOAD_FIELD(&reader, to->head.import, bulk_begun, begun, import_id);
        PAYLOAD_FIELD(&reader, to->head.layout, bulk_begun, begun, layout);
    } else if (to->meta.message == WF_MESSAGE_BULK_PROGRESS) {
        to->kind = BULK_EVENT_PROGRESS;
        to->number = (int32_t)progress->number;
        to->items = (int32_t)progress->n_results;
        for (size_t i = 0; i < progress->n_results; i++)
            to->refused += progress->results[i]->is_refused;
    } else {
        to->kind = BULK_EVENT_CLOSED;
    }
    return reader.bad ? -1 : 0;
}

/* ---- the payloads, which may name people ---- */

/* The owner of a bulk act's secret: a made-up application ID, so that the same key store serves. */
static struct wf_about owner_of(const char *id)
{
    struct wf_about about = {0};
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, id, -1);
    (void)g_snprintf(about.application, sizeof about.application, "bulk-%.32s", hash);
    return about;
}

/* Moves the payloads out of the part's steps, and appends them to `text` in base64. */
static void take_payloads(Endorse__V1__BulkPart *part, struct wf_buffer *text)
{
    Endorse__V1__BulkPayloads all = ENDORSE__V1__BULK_PAYLOADS__INIT;
    g_autoptr(GArray) payloads = g_array_new(false, false, sizeof(ProtobufCBinaryData));
    struct wf_buffer packed = {0};
    for (size_t i = 0; i < part->n_items; i++) {
        for (size_t k = 0; k < part->items[i]->n_steps; k++) {
            g_array_append_val(payloads, part->items[i]->steps[k]->payload);
            part->items[i]->steps[k]->payload = (ProtobufCBinaryData){0};
        }
    }
    all.payloads = (void *)payloads->data;
    all.n_payloads = payloads->len;
    wf_pack(&all.base, &packed);
    g_autofree char *encoded = g_base64_encode(packed.data, packed.length);
    wf_buffer_text(text, encoded);
    explicit_bzero(encoded, strlen(encoded));
    wf_buffer_wipe(&packed);
}

int bulk_seal_part(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_about about = owner_of(meta->self.id);
    struct wf_buffer text = {0}, sealed = {0};
    struct wf_arena arena;
    wf_arena_init(&arena, BULK_ARENA);
    Endorse__V1__BulkPart *part =
        (void *)wf_unpack(&endorse__v1__bulk_part__descriptor, payload, &arena);
    int result = part ? 0 : wf_fail(error, WF_INVALID, "the payload is no BulkPart");
    if (part) {
        take_payloads(part, &text);
        result = erasure_seal(service, &about, wf_buffer_string(&text), &sealed, error);
        part->sealed = (ProtobufCBinaryData){sealed.length, sealed.data};
        wf_pack(&part->base, kept);
    }
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
    wf_buffer_wipe(&text);
    wf_buffer_fini(&sealed);
    return result;
}

int bulk_open_part(const struct intake *intake, Endorse__V1__BulkPart *part, struct wf_arena *arena,
                   struct wf_error *error)
{
    struct wf_buffer text = {0};
    g_autofree char *sealed =
        g_strndup(part->sealed.len ? (const char *)part->sealed.data : "", part->sealed.len);
    gsize length = 0;
    int result =
        wf_personal_open(wf_worker_store(intake->worker), intake->person_key, sealed, &text, error);
    if (text.length)
        (void)g_base64_decode_inplace((char *)wf_buffer_string(&text), &length);
    const Endorse__V1__BulkPayloads *all = (const void *)wf_unpack(
        &endorse__v1__bulk_payloads__descriptor, (struct wf_bytes){text.data, length}, arena);
    wf_buffer_wipe(&text);
    for (size_t i = 0, at = 0; !result && i < part->n_items; i++) {
        if (!all || at + part->items[i]->n_steps > all->n_payloads)
            return wf_fail(error, WF_NOT_FOUND, "the part does not open");
        for (size_t k = 0; k < part->items[i]->n_steps; k++)
            part->items[i]->steps[k]->payload = all->payloads[at++];
    }
    return result;
}

/* Destroys the secret before the closing commit.  The act is resent until then, so it retries. */
int bulk_destroy_secret(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_about about = owner_of(meta->self.id);
    wf_buffer_append(kept, payload.data, payload.length);
    return wf_personal_forget(wf_worker_store(((struct intake *)service)->worker), &about, error);
}

/* ---- parts and results, each a value that expires ---- */

static char *name_of(const ProtobufCMessageDescriptor *type, const char *id, int32_t number)
{
    return g_strdup_printf("bulk:%s:%s:%d", id,
                           type == &endorse__v1__bulk_part__descriptor ? "part" : "results",
                           (int)number);
}

static int read_value(const struct intake *intake, const ProtobufCMessageDescriptor *type,
                      const char *id, int32_t number, struct wf_arena *arena, void **message,
                      struct wf_error *error)
{
    g_autofree char *name = name_of(type, id, number);
    struct wf_buffer value = {0};
    int result = wf_store_value(wf_worker_store(intake->worker), wf_partition(id), WF_VALUE_INDEX,
                                name, &value, error);
    *message = value.length ? wf_unpack(type, wf_buffer_bytes(&value), arena) : NULL;
    wf_buffer_fini(&value);
    return result;
}

int bulk_read_part(const struct intake *intake, const char *id, int32_t number,
                   struct wf_arena *arena, Endorse__V1__BulkPart **part, struct wf_error *error)
{
    void *message = NULL;
    int result =
        read_value(intake, &endorse__v1__bulk_part__descriptor, id, number, arena, &message, error);
    *part = message;
    return result;
}

int bulk_read_results(const struct intake *intake, const char *id, int32_t number,
                      struct wf_arena *arena, Endorse__V1__BulkProgress **results,
                      struct wf_error *error)
{
    void *message = NULL;
    int result = read_value(intake, &endorse__v1__bulk_progress__descriptor, id, number, arena,
                            &message, error);
    *results = message;
    return result;
}

static void keep_value(struct wf_plan *plan, const struct bulk_event *event)
{
    const ProtobufCMessage *message = event->payload;
    g_autofree char *name = name_of(message->descriptor, event->meta.self.id, event->number);
    struct wf_buffer packed = {0};
    wf_pack(message, &packed);
    if (packed.length)
        wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_VALUE_PUT,
                                               .name = wf_bytes_of(name),
                                               .value = wf_buffer_bytes(&packed),
                                               .score = (BULK_KEPT_FOR + WF_DAY) / WF_SECOND});
    wf_buffer_fini(&packed);
}

static int bulk_plan(void *service, const void *before, const void *event,
                     struct wf_verdict verdict, const void *after, const void *effects,
                     struct wf_plan *plan, struct wf_error *error)
{
    const struct bulk_event *cause = event;
    const struct bulk_effects *decided = effects;
    (void)service, (void)before, (void)error;
    if (verdict.step != WF_APPLIED)
        return 0;
    if (cause->kind == BULK_EVENT_PART || cause->kind == BULK_EVENT_PROGRESS)
        keep_value(plan, cause);
    if (cause->kind != BULK_EVENT_PART)
        wf_mirror_touch(plan, &bulk_list_source, cause->meta.self.id);
    if (decided->goes_on)
        wf_plan_perform(plan, after, sizeof(struct bulk));
    if (decided->ends)
        wf_plan_end(plan);
    return 0;
}

const struct wf_machine bulk_machine = {
    .kind = "bulk",
    .discreet = true,
    .state_size = sizeof(struct bulk),
    .event_size = sizeof(struct bulk_event),
    .effects_size = sizeof(struct bulk_effects),
    .step = bulk_step,
    .next_deadline = bulk_next_deadline,
    .is_valid = bulk_is_valid,
    .reasons = bulk_reasons,
    .reason_count = BULK_REASON_COUNT,
    .read = read_state,
    .write = write_state,
    .plan = bulk_plan,
};
