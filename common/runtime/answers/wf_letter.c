/* Finds and unpacks stored dead letters, for the code that lists and repairs them.  A "letter" here is never an email:
 * it is the report of a message that could not be applied.  Its ID begins with its partition in two hexadecimal digits,
 * so a lookup reads only that partition.  The texts of a struct wf_letter live in the turn's pool. */
#include "wf_letter.h"

#include <stdlib.h>
#include <string.h>

/* ---- which dead letters are confidential ---- */

static bool is_confidential(const struct wf_worker *worker, const struct wf_letter *letter)
{
    struct wf_address sender = {0};
    (void)wf_address_parse(letter->from, &sender);
    return wf_is_confidential(worker, letter->type, &sender, &letter->aggregate);
}

/* ---- as it is stored ---- */

static bool unpack(struct wf_worker *worker, struct wf_bytes packed, struct wf_letter *letter)
{
    struct wf_pool *pool = &worker->pool;
    wf_arena_clear(&worker->payload);
    const Endorse__V1__DeadLetter *stored = (const Endorse__V1__DeadLetter *)wf_unpack(
        &endorse__v1__dead_letter__descriptor, packed, &worker->payload);
    if (!stored || !wf_address_parse(stored->aggregate, &letter->aggregate))
        return false;
    letter->id = wf_pool_text(pool, stored->id);
    letter->type = wf_pool_text(pool, stored->type);
    letter->from = wf_pool_text(pool, stored->from);
    letter->cause = wf_pool_text(pool, stored->cause);
    letter->since = stored->time_ms;
    letter->frame = wf_pool_copy(pool, (struct wf_bytes){stored->frame.data, stored->frame.len});
    letter->is_confidential = is_confidential(worker, letter);
    return true;
}

struct wf_bytes wf_letter_pack(struct wf_worker *worker, const struct wf_letter *letter)
{
    char aggregate[WF_ADDRESS_MAX + 1];
    Endorse__V1__DeadLetter stored = ENDORSE__V1__DEAD_LETTER__INIT;
    wf_address_format(&letter->aggregate, aggregate);
    stored.id = letter->id;
    stored.time_ms = letter->since;
    stored.aggregate = aggregate;
    stored.type = letter->type;
    stored.from = letter->from;
    stored.cause = letter->cause;
    stored.frame =
        (ProtobufCBinaryData){.data = (uint8_t *)letter->frame.data, .len = letter->frame.length};
    return wf_pool_pack(&worker->pool, &stored.base);
}

/* ---- finding ---- */

struct gathering {
    struct wf_worker *worker;
    GArray *letters;
};

static void gather(void *context, const char *id, struct wf_bytes packed)
{
    struct gathering *gathering = context;
    struct wf_letter letter;
    (void)id;
    if (unpack(gathering->worker, packed, &letter))
        g_array_append_val(gathering->letters, letter);
}

static int letters_of(struct wf_worker *worker, unsigned partition, GArray *letters,
                      struct wf_error *error)
{
    struct gathering gathering = {worker, letters};
    return wf_store_dead(worker->store, partition, gather, &gathering, error);
}

int wf_letters_all(struct wf_worker *worker, GArray *letters, struct wf_error *error)
{
    for (unsigned p = worker->instance; p < WF_PARTITIONS; p += worker->instances) {
        if (letters_of(worker, p, letters, error))
            return -1;
    }
    return 0;
}

static bool partition_of(const char *id, unsigned *partition)
{
    char digits[3] = {0};
    char *end = NULL;
    if (strlen(id) != WF_DEAD_ID - 1)
        return false;
    memcpy(digits, id, 2);
    *partition = (unsigned)strtoul(digits, &end, 16);
    return *end == '\0' && *partition < WF_PARTITIONS;
}

const char *wf_letter_copy_name(struct wf_worker *worker, const char *id)
{
    return wf_pool_format(&worker->pool, WF_DISCARDED_INDEX ":%s", id);
}

static int read_copy(struct wf_worker *worker, unsigned partition, const char *id, GArray *letters,
                     struct wf_error *error)
{
    struct wf_buffer copy = {0};
    int result = wf_store_value(worker->store, partition, WF_VALUE_INDEX,
                                wf_letter_copy_name(worker, id), &copy, error);
    if (copy.length)
        gather(&(struct gathering){worker, letters}, id, wf_buffer_bytes(&copy));
    wf_buffer_fini(&copy);
    return result;
}

int wf_letter_find(struct wf_worker *worker, const char *id, bool is_discarded,
                   struct wf_letter *letter, struct wf_error *error)
{
    unsigned partition = 0;
    if (!partition_of(id, &partition))
        return wf_fail(error, WF_INVALID, "id: a dead letter's id has 26 characters");
    if (!wf_owns(worker, partition))
        return wf_fail(error, WF_NOT_FOUND, "another instance owns that partition");
    g_autoptr(GArray) letters = g_array_new(FALSE, FALSE, sizeof *letter);
    if (is_discarded ? read_copy(worker, partition, id, letters, error)
                     : letters_of(worker, partition, letters, error))
        return -1;
    for (guint i = 0; i < letters->len; i++) {
        *letter = g_array_index(letters, struct wf_letter, i);
        if (strcmp(letter->id, id) == 0)
            return 0;
    }
    return wf_fail(error, WF_NOT_FOUND, "there is no such dead letter");
}

void wf_letter_reply(json_t *value, struct wf_buffer *reply)
{
    char *text = json_dumps(value, JSON_COMPACT);
    WF_ASSERT(text);
    wf_buffer_text(reply, text);
    free(text);
    json_decref(value);
}
