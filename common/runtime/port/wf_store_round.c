/* Saves round trips to the store while one batch is decided or one question is answered, which is called a round.  It
 * temporarily replaces four of the adapter's functions with versions that cache encryption keys and counters.  Keys that the batch has "foreseen"
 * are read together, and most new keys are written together when the round ends, before the commits that depend on
 * them. */
#include "wf_store_round.h"

#include <glib.h>
#include <string.h>

struct round {
    struct wf_store_ops ops; /* first, so that the store's pointer to them leads here */
    const struct wf_store_ops *adapter;
    GHashTable *keys; /* a set of struct wf_secret_read; an empty value means that there is none */
    GHashTable *foreseen; /* the same, of keys that have yet to be read */
    GArray *unwritten;    /* struct wf_secret_read, whose memory belongs to `keys` */
    GHashTable *marks;    /* name -> a count for each partition */
    bool has_room;        /* the store was not full when a new key was last written */
    bool has_failed;
    struct wf_error failure;
};

static struct round *round_of(const struct wf_store *store)
{
    return (struct round *)store->ops;
}

/* ---- the cache of keys ---- */

static guint hash_key(const void *key)
{
    return g_str_hash(((const struct wf_secret_read *)key)->name);
}

static gboolean is_same_key(const void *left, const void *right)
{
    const struct wf_secret_read *one = left, *other = right;
    return one->partition == other->partition && strcmp(one->name, other->name) == 0;
}

static void free_key(void *data)
{
    struct wf_secret_read *key = data;
    if (key->value.data)
        explicit_bzero(key->value.data, key->value.length);
    wf_buffer_fini(&key->value);
    g_free((char *)key->name);
    g_free(key);
}

/* Caches a key, and takes ownership of its value. */
static void remember(struct round *round, struct wf_secret_read read)
{
    read.name = g_strdup(read.name);
    (void)g_hash_table_add(round->keys, g_memdup2(&read, sizeof read));
}

static void copy_value(const struct wf_buffer *from, struct wf_buffer *to)
{
    wf_buffer_clear(to);
    if (from->length)
        wf_buffer_append(to, from->data, from->length);
}

static void foresee(struct round *round, unsigned partition, const char *name)
{
    struct wf_secret_read read = {.partition = partition, .name = name};
    if (g_hash_table_contains(round->keys, &read) || g_hash_table_contains(round->foreseen, &read))
        return;
    read.name = g_strdup(name);
    (void)g_hash_table_add(round->foreseen, g_memdup2(&read, sizeof read));
}

int wf_store_read_foreseen(struct wf_store *store, struct wf_error *error)
{
    struct round *round = round_of(store);
    guint wanted = 0;
    g_autofree void **foreseen = g_hash_table_get_keys_as_array(round->foreseen, &wanted);
    g_autofree struct wf_secret_read *unknown = g_new(struct wf_secret_read, wanted);
    for (guint i = 0; i < wanted; i++)
        unknown[i] = *(const struct wf_secret_read *)foreseen[i];
    int status = wanted ? round->adapter->secrets(store, unknown, wanted, error) : 0;
    for (guint i = 0; i < wanted; i++) {
        if (status)
            wf_buffer_fini(&unknown[i].value);
        else
            remember(round, unknown[i]);
    }
    g_hash_table_remove_all(round->foreseen);
    return status;
}

/* If any of these keys is not cached, reads it together with all that were foreseen. */
static int read_unknown(struct wf_store *store, const struct wf_secret_read *reads, size_t count,
                        struct wf_error *error)
{
    struct round *round = round_of(store);
    bool is_needed = false;
    for (size_t i = 0; i < count; i++) {
        is_needed |= !g_hash_table_contains(round->keys, &reads[i]);
        foresee(round, reads[i].partition, reads[i].name);
    }
    return is_needed ? wf_store_read_foreseen(store, error) : 0;
}

/* Writes the keys that were made in this round. A failure is remembered until the round ends,
 * because texts were already sealed with these keys. */
static int write_new(struct wf_store *store, struct wf_error *error)
{
    struct round *round = round_of(store);
    if (!round->has_failed && round->unwritten->len)
        round->has_failed =
            round->adapter->add_secrets(store, (void *)round->unwritten->data,
                                        round->unwritten->len, &round->failure) != 0;
    g_array_set_size(round->unwritten, 0);
    return round->has_failed ? wf_fail(error, round->failure.code, "%s", round->failure.text) : 0;
}

/* ---- in place of the adapter's ---- */

static int round_secrets(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                         struct wf_error *error)
{
    if (read_unknown(store, reads, count, error))
        return -1;
    for (size_t i = 0; i < count; i++) {
        const struct wf_secret_read *key = g_hash_table_lookup(round_of(store)->keys, &reads[i]);
        copy_value(&key->value, &reads[i].value);
    }
    return 0;
}

/* Gets or creates a key. A new key is written later, with the others, only if the cache shows that
 * its name is unused. Unless the store is known to have room, the first key with `must_fit` is written at once, so that a full store
 * refuses that one event, and not the whole batch. */
static int round_secret(struct wf_store *store, unsigned partition, const char *name,
                        struct wf_bytes fresh, bool must_fit, struct wf_buffer *value,
                        struct wf_error *error)
{
    struct round *round = round_of(store);
    struct wf_secret_read wanted = {.partition = partition, .name = name};
    if (g_hash_table_contains(round->foreseen, &wanted) && read_unknown(store, &wanted, 1, error))
        return -1;
    struct wf_secret_read *key = g_hash_table_lookup(round->keys, &wanted);
    if (key && !key->value.length && fresh.length && (round->has_room || !must_fit)) {
        wf_buffer_append(&key->value, fresh.data, fresh.length);
        g_array_append_val(round->unwritten, *key);
    }
    if (key && key->value.length) {
        copy_value(&key->value, value);
        return 0;
    }
    if (round->adapter->secret(store, partition, name, fresh, must_fit, value, error))
        return -1;
    round->has_room |= must_fit && fresh.length;
    copy_value(value, &wanted.value);
    remember(round, wanted);
    return 0;
}

/* Destroys keys. The deferred keys are written first, because one may be the marker of this
 * erasure, which must be on disk before the key is gone. */
static int round_forget(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                        struct wf_error *error)
{
    struct round *round = round_of(store);
    if (write_new(store, error))
        return -1;
    for (size_t i = 0; i < count; i++)
        (void)g_hash_table_remove(round->keys, &keys[i]);
    return round->adapter->forget(store, keys, count, error);
}

static int round_counts(struct wf_store *store, const char *name, uint64_t *counts,
                        struct wf_error *error)
{
    struct round *round = round_of(store);
    const uint64_t *known = g_hash_table_lookup(round->marks, name);
    size_t size = WF_PARTITIONS * sizeof *counts;
    if (known) {
        memcpy(counts, known, size);
        return 0;
    }
    if (round->adapter->counts(store, name, counts, error))
        return -1;
    (void)g_hash_table_insert(round->marks, g_strdup(name), g_memdup2(counts, size));
    return 0;
}

/* ---- life ---- */

static bool is_in_round(const struct wf_store *store)
{
    return store->ops->secret == round_secret;
}

void wf_store_begin_round(struct wf_store *store, bool has_room)
{
    WF_ASSERT(!is_in_round(store));
    struct round *round = g_new(struct round, 1);
    *round =
        (struct round){.ops = *store->ops,
                       .adapter = store->ops,
                       .keys = g_hash_table_new_full(hash_key, is_same_key, free_key, NULL),
                       .foreseen = g_hash_table_new_full(hash_key, is_same_key, free_key, NULL),
                       .has_room = has_room,
                       .unwritten = g_array_new(FALSE, FALSE, sizeof(struct wf_secret_read)),
                       .marks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free)};
    round->ops.secret = round_secret;
    round->ops.secrets = round_secrets;
    round->ops.forget = round_forget;
    round->ops.counts = round_counts;
    store->ops = &round->ops;
}

void wf_store_foresee(struct wf_store *store, unsigned partition, const char *name)
{
    if (is_in_round(store))
        foresee(round_of(store), partition, name);
}

int wf_store_end_round(struct wf_store *store, struct wf_error *error)
{
    WF_ASSERT(is_in_round(store));
    struct round *round = round_of(store);
    int status = write_new(store, error);
    store->ops = round->adapter;
    g_array_unref(round->unwritten);
    g_hash_table_destroy(round->keys);
    g_hash_table_destroy(round->foreseen);
    g_hash_table_destroy(round->marks);
    g_free(round);
    return status;
}
