/* Reads the steps that are stored with an import, and works out once for each what it takes back. */
#include "undo_steps.h"

#include "import_bulk.h"
#include "wf_arena.h"

#include <string.h>

#define PART(name) ENDORSE__V1__IMPORTED_PART__IMPORTED_##name

/* Intake gives a stored step as an array of three texts.  The payload is in base64. */
enum { STORED_TYPE, STORED_PAYLOAD, STORED_TOLERATES };

static const char *stored_text(const json_t *stored, size_t index)
{
    return json_string_value(json_array_get(stored, index));
}

static const char *what_is_taken_back(enum wf_message message, const ProtobufCMessage *act)
{
    static const char *const parts[] = {[PART(PART_UNSPECIFIED)] = "",
                                        [PART(MEMBERSHIP)] = IMPORT_SHARES_MEMBERSHIP,
                                        [PART(PHONE)] = IMPORT_SHARES_PHONE,
                                        [PART(POSTAL)] = IMPORT_SHARES_POSTAL,
                                        [PART(EMAIL)] = IMPORT_SHARES_EMAIL};
    if (act->descriptor == &endorse__v1__fee_withdrawn__descriptor)
        return ((const Endorse__V1__FeeWithdrawn *)act)->payment_id;
    if (message == WF_MESSAGE_ACTIVITY_WITHDRAWN)
        return ((const Endorse__V1__ActivityWithdrawn *)act)->activity_id;
    if (message == WF_MESSAGE_IMPORT_WITHDRAWN)
        return ((const Endorse__V1__ImportWithdrawn *)act)->import_id;
    if (message == WF_MESSAGE_STANDING_IMPORTED)
        return ((const Endorse__V1__StandingImported *)act)->import_id;
    if (message != WF_MESSAGE_IMPORT_UNDONE)
        return "";
    size_t part = (size_t)((const Endorse__V1__ImportUndone *)act)->part;
    return part < G_N_ELEMENTS(parts) ? parts[part] : "";
}

static struct undo_step *new_step(enum wf_message message, const char *base64,
                                  const char *tolerates)
{
    struct undo_step *step = g_new0(struct undo_step, 1);
    gsize length = 0;
    guchar *packed = g_base64_decode(base64, &length);
    ProtobufCMessage *act =
        protobuf_c_message_unpack(wf_message_row(message)->descriptor, NULL, length, packed);
    step->message = message;
    step->payload = g_bytes_new_take(packed, length);
    step->tolerates = g_strdup(tolerates);
    if (!act)
        return step;
    (void)g_strlcpy(step->what, what_is_taken_back(message, act), sizeof step->what);
    step->removes_person = message == WF_MESSAGE_IMPORT_UNDONE &&
                           ((Endorse__V1__ImportUndone *)act)->part == PART(RECORD);
    protobuf_c_message_free_unpacked(act, NULL);
    return step;
}

static void free_step(void *data)
{
    struct undo_step *step = data;
    g_bytes_unref(step->payload);
    g_free(step->tolerates);
    g_free(step);
}

struct undo_step_pool undo_step_pool_new(void)
{
    return (struct undo_step_pool){
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_step)};
}

void undo_step_pool_free(struct undo_step_pool *pool)
{
    g_clear_pointer(&pool->steps, g_hash_table_destroy);
}

static struct undo_step *find_or_add(struct undo_step_pool *pool, enum wf_message message,
                                     const char *base64, const char *tolerates)
{
    g_autofree char *key = g_strdup_printf("%d %s %s", (int)message, base64, tolerates);
    struct undo_step *step = g_hash_table_lookup(pool->steps, key);
    if (!step) {
        step = new_step(message, base64, tolerates);
        (void)g_hash_table_insert(pool->steps, g_strdup(key), step);
    }
    return step;
}

const struct undo_step *undo_step_make(struct undo_step_pool *pool, enum wf_message message,
                                       const ProtobufCMessage *payload)
{
    struct wf_buffer packed = {0};
    wf_pack(payload, &packed);
    g_autofree char *base64 = g_base64_encode(packed.data, packed.length);
    wf_buffer_fini(&packed);
    return find_or_add(pool, message, base64, "");
}

const struct undo_step *undo_step_release(struct undo_step_pool *pool, const char *association,
                                          const char *import)
{
    Endorse__V1__ImportReleased released = ENDORSE__V1__IMPORT_RELEASED__INIT;
    released.association = association;
    released.import_id = import;
    return undo_step_make(pool, WF_MESSAGE_IMPORT_RELEASED, &released.base);
}

GPtrArray *undo_steps_read(struct undo_step_pool *pool, const json_t *row)
{
    GPtrArray *steps = g_ptr_array_new();
    FOR_EACH_IN (stored, json_object_get(row, "undo"))
        g_ptr_array_add(steps, find_or_add(pool, wf_message_find(stored_text(stored, STORED_TYPE)),
                                           stored_text(stored, STORED_PAYLOAD),
                                           stored_text(stored, STORED_TOLERATES)));
    return steps;
}

const struct undo_step *undo_steps_first(const GPtrArray *steps)
{
    return steps && steps->len > 0 ? steps->pdata[0] : NULL;
}

const struct undo_step *undo_steps_find(const GPtrArray *steps, enum wf_message message)
{
    for (guint i = 0; i < steps->len; i++) {
        const struct undo_step *step = steps->pdata[i];
        if (step->message == message)
            return step;
    }
    return NULL;
}

bool undo_step_is_for_application(const struct undo_step *step)
{
    return step && step->message == WF_MESSAGE_APPLICATION_FEE_WITHDRAWN;
}

bool import_is_for_application(const json_t *step)
{
    return step &&
           wf_message_find(stored_text(step, STORED_TYPE)) == WF_MESSAGE_APPLICATION_FEE_WITHDRAWN;
}

struct wf_bulk_step undo_step_for_bulk(const struct undo_step *step, Endorse__V1__BulkWhen when)
{
    return (struct wf_bulk_step){
        .message = step->message,
        .packed = {g_bytes_get_data(step->payload, NULL), g_bytes_get_size(step->payload)},
        .when = when,
        .tolerates = step->tolerates};
}

/* ---- records ---- */

static void free_record(void *data)
{
    struct undo_record *record = data;
    g_free(record->id);
    g_ptr_array_unref(record->steps);
    g_free(record);
}

struct undo_records undo_records_new(void)
{
    return (struct undo_records){.list = g_ptr_array_new_with_free_func(free_record),
                                 .by_key =
                                     g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
}

void undo_records_free(struct undo_records *records)
{
    g_clear_pointer(&records->by_key, g_hash_table_destroy);
    g_clear_pointer(&records->list, g_ptr_array_unref);
}

struct undo_record *undo_records_add(struct undo_records *records, const char *id, wf_time since,
                                     const GPtrArray *steps)
{
    /* An application and a person may have the same ID. */
    bool is_application = undo_step_is_for_application(undo_steps_first(steps));
    g_autofree char *key = g_strdup_printf("%s %lld %d", id, (long long)since, is_application);
    struct undo_record *record = g_hash_table_lookup(records->by_key, key);
    if (!record) {
        record = g_new(struct undo_record, 1);
        *record = (struct undo_record){.id = g_strdup(id),
                                       .since = since,
                                       .is_application = is_application,
                                       .steps = g_ptr_array_new()};
        g_ptr_array_add(records->list, record);
        (void)g_hash_table_insert(records->by_key, g_strdup(key), record);
    }
    /* Two rows of one person can both have changed the same thing. */
    for (guint i = 0; steps && i < steps->len; i++) {
        if (!g_ptr_array_find(record->steps, steps->pdata[i], NULL))
            g_ptr_array_add(record->steps, steps->pdata[i]);
    }
    return record;
}
