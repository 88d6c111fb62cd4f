#include "wf_mirror.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { BATCH = 100, LOADS_MAX = 20000 }; /* other work waits during a refresh */

struct wf_mirror {
    const struct wf_mirror_source *source;
    void *context;
    GHashTable *stamps;  /* ID -> the stamp that the view has */
    GHashTable *doubted; /* IDs, with an empty stamp */
    uint64_t marks[WF_PARTITIONS];
    bool is_seeded[WF_PARTITIONS];
};

static GHashTable *stamps_create(void)
{
    return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

struct wf_mirror *wf_mirror_create(const struct wf_mirror_source *source, void *context)
{
    struct wf_mirror *mirror = g_new(struct wf_mirror, 1);
    *mirror = (struct wf_mirror){.source = source,
                                 .context = context,
                                 .stamps = stamps_create(),
                                 .doubted = stamps_create()};
    return mirror;
}

void wf_mirror_destroy(struct wf_mirror **mirror)
{
    if (!*mirror)
        return;
    g_hash_table_destroy((*mirror)->stamps);
    g_hash_table_destroy((*mirror)->doubted);
    g_free(*mirror);
    *mirror = NULL;
}

void wf_mirror_touch(struct wf_plan *plan, const struct wf_mirror_source *source, const char *id)
{
    char stamp[24];
    (void)snprintf(stamp, sizeof stamp, "v%" PRIu64, wf_plan_version(plan));
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of(source->index),
                                           .member = wf_bytes_of(id),
                                           .value = wf_bytes_of(stamp)});
    wf_plan_index(plan,
                  &(struct wf_index){.op = WF_INDEX_COUNT_UP, .name = wf_bytes_of(source->index)});
}

static void take_stamp(void *stamps, struct wf_bytes member, struct wf_bytes value)
{
    (void)g_hash_table_insert(stamps, g_strndup((const char *)member.data, member.length),
                              g_strndup((const char *)value.data, value.length));
}

static gboolean is_current(void *id, void *stamp, void *known)
{
    return g_strcmp0(g_hash_table_lookup(known, id), stamp) == 0;
}

static int find_changed(const struct wf_mirror *mirror, struct wf_store *store, unsigned partition,
                        GHashTable *changed, struct wf_error *error)
{
    const struct wf_mirror_source *source = mirror->source;
    for (size_t i = 0; !mirror->is_seeded[partition] && source->seeds[i]; i++) {
        if (wf_store_hash(store, partition, source->seeds[i], take_stamp, changed, error))
            return -1;
    }
    if (wf_store_hash(store, partition, source->index, take_stamp, changed, error))
        return -1;
    (void)g_hash_table_foreach_remove(changed, is_current, mirror->stamps);
    return 0;
}

static int load_batch(struct wf_mirror *mirror, struct wf_store *store, GHashTable *changed,
                      void *const *ids, size_t count, struct wf_error *error)
{
    struct wf_load loads[BATCH] = {0};
    for (size_t i = 0; i < count; i++)
        loads[i] = (struct wf_load){.kind = mirror->source->kind, .id = ids[i]};
    int result = wf_store_load(store, loads, count, error);
    if (result == 0)
        result = mirror->source->take(mirror->context, loads, count, error);
    for (size_t i = 0; i < count; i++) {
        if (result == 0)
            (void)g_hash_table_insert(mirror->stamps, g_strdup(ids[i]),
                                      g_strdup(g_hash_table_lookup(changed, ids[i])));
        wf_fields_fini(&loads[i].fields);
    }
    return result;
}

static int load_all(struct wf_mirror *mirror, struct wf_store *store, GHashTable *changed,
                    struct wf_error *error)
{
    guint count = 0;
    g_autofree void **ids = g_hash_table_get_keys_as_array(changed, &count);
    for (size_t at = 0; at < count; at += BATCH) {
        if (load_batch(mirror, store, changed, ids + at, MIN(count - at, (size_t)BATCH), error))
            return -1;
    }
    return 0;
}

static int refresh_partition(struct wf_mirror *mirror, struct wf_store *store, unsigned partition,
                             size_t *loaded, struct wf_error *error)
{
    g_autoptr(GHashTable) changed = stamps_create();
    if (find_changed(mirror, store, partition, changed, error))
        return -1;
    *loaded += g_hash_table_size(changed);
    return load_all(mirror, store, changed, error);
}

void wf_mirror_doubt(struct wf_mirror *mirror, const char *id)
{
    (void)g_hash_table_insert(mirror->doubted, g_strdup(id), g_strdup(""));
}

static int refresh_doubted(struct wf_mirror *mirror, struct wf_store *store, struct wf_error *error)
{
    g_autoptr(GHashTable) doubted = mirror->doubted;
    mirror->doubted = stamps_create();
    if (load_all(mirror, store, doubted, error) == 0)
        return 0;
    g_hash_table_destroy(mirror->doubted);
    mirror->doubted = g_hash_table_ref(doubted);
    return -1;
}

int wf_mirror_refresh(struct wf_mirror *mirror, struct wf_store *store, struct wf_error *error)
{
    uint64_t marks[WF_PARTITIONS];
    size_t loaded = 0;
    if (refresh_doubted(mirror, store, error) ||
        wf_store_counts(store, mirror->source->index, marks, error))
        return -1;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        if (mirror->is_seeded[partition] && mirror->marks[partition] == marks[partition])
            continue;
        if (loaded >= LOADS_MAX)
            return wf_fail(error, WF_AGAIN, "the list is still being read");
        if (refresh_partition(mirror, store, partition, &loaded, error))
            return -1;
        mirror->is_seeded[partition] = true;
        mirror->marks[partition] = marks[partition];
    }
    return 0;
}
