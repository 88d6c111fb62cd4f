/* Keeps a service's in-memory view of one kind of aggregate up to date without reading them all again.  A commit that
 * changes the view writes the aggregate's version (its "stamp") to an index, and raises its partition's counter (its
 * "mark").  A refresh reads all marks, compares the stamps of the partitions whose mark has changed, and passes the
 * changed aggregates to the source's `take` function.  A large load is spread over several calls. */
#include "wf_mirror.h"

#include "wf_format_text.h"
#include "wf_loading.h"
#include "wf_worker_state.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "mirror_texts.def"

/* Other work waits during a refresh, so one call loads only about this many aggregates. */
enum { LOADS_MAX = 20000, GRADUAL_LOADS_MAX = 2000 };
enum { BATCH = 100, PARTITIONS_AT_ONCE = WF_PARTITIONS / 8 };

struct wf_mirror {
    const struct wf_mirror_source *source;
    void *context;
    struct wf_store *store; /* borrowed during a refresh */
    GHashTable *stamps;     /* ID -> the stamp that the view has */
    GHashTable *doubted;    /* IDs to reload whatever their stamp; the value is "damaged" or "" */
    uint64_t marks[WF_PARTITIONS];
    unsigned seeded; /* how many partitions have been read once */
    uint64_t round;  /* the round of questions in which the view was last brought up to date */
    void *stash;
    void (*release_stash)(void *thing);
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
    wf_mirror_stash(*mirror, NULL, NULL);
    g_hash_table_destroy((*mirror)->stamps);
    g_hash_table_destroy((*mirror)->doubted);
    g_free(*mirror);
    *mirror = NULL;
}

void wf_mirror_stash(struct wf_mirror *mirror, void *thing, void (*release)(void *thing))
{
    if (mirror->stash)
        mirror->release_stash(mirror->stash);
    mirror->stash = thing;
    mirror->release_stash = release;
}

void *wf_mirror_stashed(const struct wf_mirror *mirror)
{
    return mirror->stash;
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

struct search {
    GHashTable *known, *changed;
};

/* Adds an ID with its stamp to search->changed, unless the view has that stamp already. */
static void take_stamp(void *context, struct wf_bytes member, struct wf_bytes value)
{
    const struct search *search = context;
    char id[WF_ID_MAX + 1] = "";
    memcpy(id, member.data, MIN(member.length, sizeof id - 1));
    const char *known = g_hash_table_lookup(search->known, id);
    if (known && strlen(known) == value.length && memcmp(known, value.data, value.length) == 0)
        (void)g_hash_table_remove(
            search->changed,
            id); /* an index in source->seeds has no stamps, and may have listed the ID */
    else
        (void)g_hash_table_insert(search->changed, g_strdup(id),
                                  g_strndup((const char *)value.data, value.length));
}

/* Adds to `changed` the aggregates to load from the partitions `from` to `end` - 1.  A partition is searched if its
 * mark has changed, or if this is its first read, which also reads the indexes in source->seeds. */
static int find_changed(const struct wf_mirror *mirror, struct wf_store *store, unsigned from,
                        unsigned end, const uint64_t marks[static WF_PARTITIONS],
                        GHashTable *changed, struct wf_error *error)
{
    const struct wf_mirror_source *source = mirror->source;
    struct search search = {mirror->stamps, changed};
    bool is_first_read[WF_PARTITIONS] = {false}, is_stale[WF_PARTITIONS] = {false};
    for (unsigned p = from; p < end; p++) {
        is_first_read[p] = p >= mirror->seeded;
        is_stale[p] = is_first_read[p] || mirror->marks[p] != marks[p];
    }
    for (size_t i = 0; source->seeds[i]; i++) {
        if (wf_store_hashes(store, is_first_read, source->seeds[i], take_stamp, &search, error))
            return -1;
    }
    return wf_store_hashes(store, is_stale, source->index, take_stamp, &search, error);
}

static int load_batch(struct wf_mirror *mirror, struct wf_store *store, GHashTable *changed,
                      void *const *ids, size_t count, struct wf_error *error)
{
    struct wf_load loads[BATCH] = {0};
    wf_mirror_stash(mirror, NULL, NULL);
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

void wf_mirror_invalidate(struct wf_mirror *mirror, const char *id)
{
    (void)g_hash_table_insert(mirror->doubted, g_strdup(id), g_strdup(""));
}

void wf_mirror_damaged(struct wf_mirror *mirror, const char *id)
{
    (void)g_hash_table_insert(mirror->doubted, g_strdup(id), g_strdup("damaged"));
    if (mirror->store->on_damage)
        mirror->store->on_damage(mirror->store->worker, mirror->source->kind, id);
}

int wf_mirror_require(const struct wf_mirror *mirror, wf_mirror_matters *matters,
                      const void *context, struct wf_error *error)
{
    GHashTableIter all;
    void *id = NULL, *doubt = NULL;
    for (g_hash_table_iter_init(&all, mirror->doubted);
         g_hash_table_iter_next(&all, &id, &doubt);) {
        if (*(const char *)doubt && matters(context, id))
            return wf_fail(error, WF_BROKEN, "%s", TEXT_MIRROR_DAMAGED);
    }
    return 0;
}

static bool always(const void *context, const char *id)
{
    (void)context, (void)id;
    return true;
}

bool wf_mirror_is_incomplete(const struct wf_mirror *mirror)
{
    return wf_mirror_require(mirror, always, NULL, &(struct wf_error){0}) != 0;
}

/* Reloads the doubted aggregates.  The set is emptied first, because `take` may add to it again.  After a failure,
 * the old set is put back. */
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

/* The questions of one round all arrived before it began, so one look at the marks serves them all.  0: no question
 * is being answered. */
static uint64_t round_of(const struct wf_store *store)
{
    const struct wf_worker *worker = store->worker;
    return worker && worker->asking ? worker->question_round : 0;
}

/* Searches the partitions in ranges, until enough changes are found for one call.  Partitions that were read before
 * go PARTITIONS_AT_ONCE at a time, because a bulk act changes a few aggregates in each.  One that was never read may
 * hold any number, so those ranges have 1, 2, 4, ... partitions, up to the same limit. */
int wf_mirror_refresh(struct wf_mirror *mirror, struct wf_store *store, struct wf_error *error)
{
    g_autoptr(GHashTable) changed = stamps_create();
    const char *title = mirror->source->gradual;
    uint64_t marks[WF_PARTITIONS];
    unsigned end = 0;
    mirror->store = store;
    if (refresh_doubted(mirror, store, error))
        return -1;
    if (mirror->round && mirror->round == round_of(store))
        return 0;
    if (wf_store_counts(store, mirror->source->index, marks, error))
        return -1;
    while (end < WF_PARTITIONS &&
           g_hash_table_size(changed) < (title ? GRADUAL_LOADS_MAX : LOADS_MAX)) {
        unsigned from = end;
        end = from < mirror->seeded ? mirror->seeded : 2 * from - mirror->seeded + 1;
        end = MIN(MIN(end, from + PARTITIONS_AT_ONCE), WF_PARTITIONS);
        if (find_changed(mirror, store, from, end, marks, changed, error))
            return -1;
    }
    if (load_all(mirror, store, changed, error))
        return -1;
    memcpy(mirror->marks, marks, end * sizeof *marks);
    mirror->seeded = MAX(mirror->seeded, end);
    mirror->round = end == WF_PARTITIONS ? round_of(store) : 0;
    return end < WF_PARTITIONS
               ? wf_fail_loading(error, title ? title : "data", 100 * end / WF_PARTITIONS)
               : 0;
}
