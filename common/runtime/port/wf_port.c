/* The ports' functions: each checks its preconditions and calls the adapter.  Also the field lists that
 * stores and codecs share. */
#include "wf_bus.h"
#include "wf_store.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* Stores keep scores as doubles; beyond 2^53 they would silently become other numbers. */
#define SCORE_MAX ((int64_t)1 << 53)

/* ---- fields ---- */

void wf_fields_fini(struct wf_fields *fields)
{
    free(fields->rows);
    wf_buffer_fini(&fields->memory);
    *fields = (struct wf_fields){0};
}

void wf_fields_clear(struct wf_fields *fields)
{
    fields->count = 0;
    wf_buffer_clear(&fields->memory);
}

/* Makes room for `more` bytes; rows that point into the memory move with it. */
static void fields_reserve(struct wf_fields *fields, size_t more)
{
    struct wf_buffer *memory = &fields->memory;
    if (memory->capacity - memory->length >= more)
        return;
    uintptr_t before = (uintptr_t)memory->data;
    wf_buffer_reserve(memory, more);
    for (size_t i = 0; i < fields->count; i++) {
        struct wf_field *row = &fields->rows[i];
        row->name.data = memory->data + ((uintptr_t)row->name.data - before);
        row->value.data = memory->data + ((uintptr_t)row->value.data - before);
    }
}

void wf_fields_add(struct wf_fields *fields, struct wf_bytes name, struct wf_bytes value)
{
    if (fields->count == fields->capacity) {
        size_t capacity = fields->capacity ? fields->capacity * 2 : 16;
        struct wf_field *rows = realloc(fields->rows, capacity * sizeof *rows);
        WF_ASSERT(rows);
        fields->rows = rows;
        fields->capacity = capacity;
    }
    /* One byte more: the memory is never NULL, so that empty names and values have an address. */
    fields_reserve(fields, name.length + value.length + 1);
    struct wf_buffer *memory = &fields->memory;
    struct wf_field *row = &fields->rows[fields->count++];
    row->name = (struct wf_bytes){memory->data + memory->length, name.length};
    wf_buffer_append(memory, name.data, name.length);
    row->value = (struct wf_bytes){memory->data + memory->length, value.length};
    wf_buffer_append(memory, value.data, value.length);
}

static int compare_names(struct wf_bytes left, struct wf_bytes right)
{
    size_t shorter = left.length < right.length ? left.length : right.length;
    int order = shorter ? memcmp(left.data, right.data, shorter) : 0;
    if (order)
        return order;
    return (left.length > right.length) - (left.length < right.length);
}

static int compare_rows(const void *left, const void *right)
{
    return compare_names(((const struct wf_field *)left)->name,
                         ((const struct wf_field *)right)->name);
}

void wf_fields_sort(struct wf_fields *fields)
{
    if (fields->count > 1)
        qsort(fields->rows, fields->count, sizeof *fields->rows, compare_rows);
}

const struct wf_field *wf_fields_find(const struct wf_fields *fields, const char *name)
{
    if (!fields->count)
        return NULL;
    const struct wf_field wanted = {.name = wf_bytes_of(name)};
    return bsearch(&wanted, fields->rows, fields->count, sizeof *fields->rows, compare_rows);
}

/* ---- store ---- */

int wf_store_check_format(const char *stored, struct wf_error *error)
{
    char *release = NULL;
    long format = strtol(stored, &release, 10);
    if (release != stored && format <= strtol(WF_DATA_FORMAT, NULL, 10))
        return 0;
    return wf_fail(error, WF_CONFIG,
                   "the stored data is newer than this program: start Endorse%.20s or a later one",
                   release);
}

int wf_store_load(struct wf_store *store, struct wf_load *loads, size_t count,
                  struct wf_error *error)
{
    for (size_t i = 0; i < count; i++)
        wf_fields_clear(&loads[i].fields);
    return count ? store->ops->load(store, loads, count, error) : 0;
}

static void check_commit(const struct wf_commit *commit)
{
    WF_ASSERT(commit->version_after >= commit->version_before);
    WF_ASSERT(!commit->lane_from || commit->lane_sequence > 0);
    WF_ASSERT(!commit->act_key.length || commit->act_ttl_s > 0);
    WF_ASSERT(commit->timer != WF_TIMER_SET || (commit->due >= 0 && commit->due <= SCORE_MAX));
    WF_ASSERT(commit->dead_id ? commit->dead_drop == !commit->dead_letter.length
                              : !commit->dead_drop);
    for (size_t i = 0; i < commit->put_count; i++)
        WF_ASSERT(commit->puts[i].name.length > 0);
    for (size_t i = 0; i < commit->index_count; i++) {
        const struct wf_index *index = &commit->indexes[i];
        WF_ASSERT(index->name.length > 0);
        WF_ASSERT(index->score >= -SCORE_MAX && index->score <= SCORE_MAX);
        WF_ASSERT(index->op != WF_INDEX_LOG_APPEND || index->score > 0);
    }
}

/* The size of a commit depends on the event and the state, so an oversized one is an error, not a bug. */
static bool is_too_large(const struct wf_commit *commit)
{
    return commit->put_count > WF_COMMIT_ROWS_MAX || commit->drop_count > WF_COMMIT_ROWS_MAX ||
           commit->outgoing_count > WF_COMMIT_ROWS_MAX || commit->trim_count > WF_COMMIT_ROWS_MAX ||
           commit->index_count > WF_COMMIT_ROWS_MAX;
}

static void ready_commits(struct wf_commit *commits, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        check_commit(&commits[i]);
        commits[i].result = WF_COMMIT_UNKNOWN;
        commits[i].journal_ms = commits[i].journal_n = 0;
        wf_buffer_clear(&commits[i].prior);
    }
}

bool wf_store_queue(struct wf_store *store, struct wf_commit *commits, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (is_too_large(&commits[i]))
            return false;
    if (!store->ops->send)
        return false;
    ready_commits(commits, count);
    return store->ops->send(store, commits, count);
}

void wf_store_flush(struct wf_store *store)
{
    if (store->ops->flush)
        store->ops->flush(store);
}

int wf_store_collect(struct wf_store *store, const struct wf_commit *until, struct wf_error *error)
{
    return store->ops->collect ? store->ops->collect(store, until, error) : 0;
}

size_t wf_store_under_way(const struct wf_store *store)
{
    return store->ops->under_way ? store->ops->under_way(store) : 0;
}

int wf_store_commit(struct wf_store *store, struct wf_commit *commits, size_t count,
                    struct wf_error *error)
{
    ready_commits(commits, count);
    /* The adapter gets each run of commits between the oversized ones, which become WF_COMMIT_BROKEN. */
    int status = 0;
    for (size_t first = 0, end = 0; first < count && !status; first = end + 1) {
        end = first;
        while (end < count && !is_too_large(&commits[end]))
            end++;
        if (end > first)
            status = store->ops->commit(store, commits + first, end - first, error);
        if (end < count)
            commits[end].result = WF_COMMIT_BROKEN;
    }
    /* After a lost connection the caller must reload anyway, so all results become unknown, even those
     * that had arrived. */
    for (size_t i = 0; status && i < count; i++)
        commits[i].result = WF_COMMIT_UNKNOWN;
    return status;
}

int wf_store_trim(struct wf_store *store, unsigned partition, const struct wf_entry *entries,
                  size_t count, struct wf_error *error)
{
    struct wf_trim trims[WF_PARTITIONS] = {0};
    trims[partition] = (struct wf_trim){entries, count};
    return count ? wf_store_trims(store, trims, error) : 0;
}

int wf_store_trims(struct wf_store *store, const struct wf_trim trims[static WF_PARTITIONS],
                   struct wf_error *error)
{
    return store->ops->trim(store, trims, error);
}

int wf_store_outbox(struct wf_store *store, unsigned partition, wf_store_outbox_f *each,
                    void *context, struct wf_error *error)
{
    return store->ops->outbox(store, partition, each, context, error);
}

int wf_store_timers(struct wf_store *store, unsigned partition, wf_time until, size_t limit,
                    wf_store_timer_f *each, void *context, struct wf_error *error)
{
    return limit ? store->ops->timers(store, partition, until, limit, each, context, error) : 0;
}

int wf_store_parked_first(struct wf_store *store, const char *kind, const char *id,
                          struct wf_buffer *frame, size_t *count, struct wf_error *error)
{
    return store->ops->parked_first(store, kind, id, frame, count, error);
}

int wf_store_dead(struct wf_store *store, unsigned partition, wf_store_dead_f *each, void *context,
                  struct wf_error *error)
{
    return store->ops->dead(store, partition, each, context, error);
}

int wf_store_journal(struct wf_store *store, unsigned partition, uint64_t from_ms,
                     wf_store_journal_f *each, void *context, struct wf_error *error)
{
    return store->ops->journal(store, partition, from_ms, each, context, error);
}

int wf_store_log(struct wf_store *store, unsigned partition, const char *name, uint64_t after,
                 size_t limit, wf_store_log_f *each, void *context, uint64_t *last,
                 struct wf_error *error)
{
    return store->ops->log(store, partition, name, after, limit, each, context, last, error);
}

int wf_store_hash(struct wf_store *store, unsigned partition, const char *name,
                  wf_store_hash_f *each, void *context, struct wf_error *error)
{
    return store->ops->hash(store, partition, name, each, context, error);
}

int wf_store_hash_of(struct wf_store *store, enum wf_service owner, unsigned partition,
                     const char *name, wf_store_hash_f *each, void *context, struct wf_error *error)
{
    enum wf_service own = store->service;
    store->service = owner; /* adapters make their keys from it */
    int result = wf_store_hash(store, partition, name, each, context, error);
    store->service = own;
    return result;
}

int wf_store_zset(struct wf_store *store, unsigned partition, const char *name, int64_t from,
                  size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error)
{
    return limit ? store->ops->zset(store, partition, name, from, limit, each, context, error) : 0;
}

static const bool *or_all(const bool *wanted, bool all[static WF_PARTITIONS])
{
    memset(all, true, WF_PARTITIONS * sizeof *all);
    return wanted ? wanted : all;
}

static int read_hashes(struct wf_store *store, const struct wf_hash_read *reads, size_t count,
                       wf_store_hash_f *each, struct wf_error *error)
{
    if (store->ops->hashes)
        return store->ops->hashes(store, reads, count, each, error);
    for (size_t i = 0; i < count; i++) {
        if (wf_store_hash(store, reads[i].partition, reads[i].name, each, reads[i].context, error))
            return -1;
    }
    return 0;
}

int wf_store_hashes(struct wf_store *store, const bool *wanted, const char *name,
                    wf_store_hash_f *each, void *context, struct wf_error *error)
{
    struct wf_hash_read reads[WF_PARTITIONS];
    size_t count = 0;
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (!wanted || wanted[p])
            reads[count++] = (struct wf_hash_read){p, name, context};
    }
    return read_hashes(store, reads, count, each, error);
}

static void note_member(void *is_there, struct wf_bytes member, struct wf_bytes value)
{
    (void)member, (void)value;
    *(bool *)is_there = true;
}

int wf_store_find_hashes(struct wf_store *store, const char *kind, const char *const *ids,
                         size_t count, bool *are_there, struct wf_error *error)
{
    g_autofree struct wf_hash_read *reads = g_new(struct wf_hash_read, count);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < count; i++) {
        are_there[i] = false;
        g_ptr_array_add(names, g_strconcat(kind, ":", ids[i], NULL));
        reads[i] = (struct wf_hash_read){wf_partition(ids[i]), names->pdata[i], &are_there[i]};
    }
    return read_hashes(store, reads, count, note_member, error);
}

int wf_store_zsets(struct wf_store *store, const bool *wanted, const char *name, int64_t from,
                   size_t limit, wf_store_zset_f *each, void *context, struct wf_error *error)
{
    bool all[WF_PARTITIONS];
    wanted = or_all(wanted, all);
    if (store->ops->zsets && limit)
        return store->ops->zsets(store, wanted, name, from, limit, each, context, error);
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (wanted[p] && wf_store_zset(store, p, name, from, limit, each, context, error))
            return -1;
    }
    return 0;
}

int wf_store_counts(struct wf_store *store, const char *name, uint64_t counts[static WF_PARTITIONS],
                    struct wf_error *error)
{
    return store->ops->counts(store, name, counts, error);
}

int wf_store_value(struct wf_store *store, unsigned partition, enum wf_value_kind kind,
                   const char *name, struct wf_buffer *value, struct wf_error *error)
{
    wf_buffer_clear(value);
    return store->ops->value(store, partition, kind == WF_VALUE_ACT ? "y:" : "x:v:", name, value,
                             error);
}

/* Reads a key, and stores `fresh` if there is none.  With `must_fit`, a full store refuses the new key.  A dry run
 * gives `fresh` back without storing it. */
static int get_or_create_secret(struct wf_store *store, unsigned partition, const char *name,
                                struct wf_bytes fresh, bool must_fit, struct wf_buffer *value,
                                struct wf_error *error)
{
    if (!store->is_dry || !fresh.length)
        return store->ops->secret(store, partition, name, fresh, must_fit, value, error);
    struct wf_secret_read read = {.partition = partition, .name = name, .value = *value};
    int status = store->ops->secrets(store, &read, 1, error);
    *value = read.value;
    if (!status && !value->length)
        wf_buffer_append(value, fresh.data, fresh.length);
    return status;
}

int wf_store_secret(struct wf_store *store, unsigned partition, const char *name,
                    struct wf_bytes fresh, struct wf_buffer *value, struct wf_error *error)
{
    return get_or_create_secret(store, partition, name, fresh, true, value, error);
}

int wf_store_accepted_secret(struct wf_store *store, unsigned partition, const char *name,
                             struct wf_bytes fresh, struct wf_buffer *value, struct wf_error *error)
{
    return get_or_create_secret(store, partition, name, fresh, false, value, error);
}

int wf_store_secrets(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                     struct wf_error *error)
{
    return store->ops->secrets(store, reads, count, error);
}

int wf_store_values(struct wf_store *store, struct wf_secret_read *reads, size_t count,
                    struct wf_error *error)
{
    if (store->ops->values)
        return store->ops->values(store, "x:v:", reads, count, error);
    for (size_t i = 0; i < count; i++) {
        if (wf_store_value(store, reads[i].partition, WF_VALUE_INDEX, reads[i].name,
                           &reads[i].value, error))
            return -1;
    }
    return 0;
}

int wf_store_forget(struct wf_store *store, unsigned partition, const char *name,
                    struct wf_error *error)
{
    return wf_store_forget_all(
        store, &(struct wf_secret_read){.partition = partition, .name = name}, 1, error);
}

int wf_store_forget_all(struct wf_store *store, const struct wf_secret_read *keys, size_t count,
                        struct wf_error *error)
{
    return store->ops->forget(store, keys, count, error);
}

int wf_store_rewrite(struct wf_store *store, unsigned partition, struct wf_error *error)
{
    return store->ops->rewrite(store, partition, error);
}

int wf_store_beat(struct wf_store *store, const char *field, struct wf_bytes json,
                  struct wf_error *error)
{
    return store->ops->put_row(store, "wf:workers", field, json, true, error);
}

int wf_store_beat_in_memory(struct wf_store *store, const char *field, struct wf_bytes json,
                            struct wf_error *error)
{
    return store->ops->put_row(store, "wf:workers", field, json, false, error);
}

int wf_store_beats(struct wf_store *store, wf_store_beat_f *each, void *context,
                   struct wf_error *error)
{
    return store->ops->rows(store, "wf:workers", each, context, error);
}

int wf_store_history(struct wf_store *store, wf_store_beat_f *take, void *context,
                     struct wf_error *error)
{
    return store->ops->rows(store, "wf:history", take, context, error);
}

int wf_store_set_history(struct wf_store *store, struct wf_bytes json, struct wf_error *error)
{
    return store->ops->put_row(store, "wf:history", "all", json, true, error);
}

int wf_store_restores(struct wf_store *store, wf_store_beat_f *each, void *context,
                      struct wf_error *error)
{
    return store->ops->rows(store, "wf:restores", each, context, error);
}

int wf_store_set_restore(struct wf_store *store, const char *association, struct wf_bytes json,
                         struct wf_error *error)
{
    return store->ops->put_row(store, "wf:restores", association, json, true, error);
}

int wf_store_clock_offset(struct wf_store *store, wf_time *offset, struct wf_error *error)
{
    return store->ops->clock_offset(store, offset, error);
}

int wf_store_set_clock_offset(struct wf_store *store, wf_time offset, struct wf_error *error)
{
    return store->ops->set_clock_offset(store, offset, error);
}

int wf_store_clock_anchor(struct wf_store *store, char text[static WF_STORE_ANCHOR],
                          struct wf_error *error)
{
    return store->ops->clock_anchor(store, text, error);
}

int wf_store_set_clock_anchor(struct wf_store *store, const char *text, struct wf_error *error)
{
    return store->ops->set_clock_anchor(store, text, error);
}

void wf_store_begin_walk(struct wf_store *store)
{
    store->walks++;
}

int wf_store_end_walk(struct wf_store *store, int result, struct wf_error *error)
{
    if (--store->walks || !store->has_unconfirmed)
        return result;
    store->has_unconfirmed = false;
    /* Every result but WF_AGAIN is confirmed, since even "not found" reveals data. */
    if (result < 0 && error->code == WF_AGAIN)
        return result;
    return store->ops->confirm(store, error) ? -1 : result;
}

int wf_store_reconnect(struct wf_store *store, struct wf_error *error)
{
    return store->ops->reconnect(store, error);
}

int wf_store_fd(const struct wf_store *store)
{
    return store->ops->fd(store);
}

void wf_store_destroy(struct wf_store **store)
{
    if (*store)
        (*store)->ops->destroy(store);
}

/* ---- bus ---- */

bool wf_bus_receive(struct wf_bus *bus, struct wf_frame *frame)
{
    return bus->ops->receive(bus, frame);
}

int wf_bus_answer(struct wf_bus *bus, enum wf_frame_source source, const struct wf_peer *peer,
                  struct wf_bytes bytes, struct wf_error *error)
{
    WF_ASSERT(source == WF_FRAME_LOCAL || source == WF_FRAME_DOOR);
    return bus->ops->answer(bus, source, peer, bytes, error);
}

int wf_bus_send(struct wf_bus *bus, enum wf_service service, unsigned instance,
                struct wf_bytes bytes, struct wf_error *error)
{
    return bus->ops->send(bus, service, instance, bytes, error);
}

int wf_bus_wait(struct wf_bus *bus, wf_time timeout, struct wf_error *error)
{
    return bus->ops->wait(bus, timeout, error);
}

void wf_bus_watch(struct wf_bus *bus, int fd, int events, wf_watch_f *callback, void *context)
{
    bus->ops->watch(bus, fd, events, callback, context);
}

void wf_bus_pause_door(struct wf_bus *bus, bool is_held)
{
    bus->ops->pause_door(bus, is_held);
}

int wf_bus_open_door(struct wf_bus *bus, const char *endpoint, const char *secret_key_z85,
                     wf_door_allowed_f *allowed, void *context, struct wf_error *error)
{
    return bus->ops->open_door(bus, endpoint, secret_key_z85, allowed, context, error);
}

void wf_bus_destroy(struct wf_bus **bus)
{
    if (*bus)
        (*bus)->ops->destroy(bus);
}
