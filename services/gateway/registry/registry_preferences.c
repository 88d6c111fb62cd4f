/* Mirrors two of intake's indexes in memory.  A "listing" says whether a registry entry shows a location or a
 * number.  A "watch" is someone's wish to hear by email when an entry changes.  registry_preferences_turn() reloads
 * one partition at a time when its change counter ("mark") has moved.  Once all are current, it compares the status
 * that each watcher was last notified of with the one that the registry shows, and reports differences to intake. */
#include "registry_preferences.h"

#include "registry_pages.h"
#include "wf_personal.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

enum { REPORTS_A_LOOK = 50 };

struct opened_listing {
    struct registry_listing listing;
    char row[]; /* as it is stored, so that it is opened only once */
};
struct registry_preferences {
    GHashTable *listings; /* handle -> struct opened_listing */
    GArray *watches[WF_PARTITIONS];
    uint64_t marks[WF_PARTITIONS], wanted[WF_PARTITIONS];
    wf_time look_at;
    bool is_compared; /* since the last look */
};

struct registry_preferences *registry_preferences_create(void)
{
    struct registry_preferences *preferences = g_new0(struct registry_preferences, 1);
    preferences->listings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    for (unsigned i = 0; i < WF_PARTITIONS; i++)
        preferences->watches[i] = g_array_new(FALSE, FALSE, sizeof(struct registry_watch));
    return preferences;
}

void registry_preferences_destroy(struct registry_preferences **preferences)
{
    for (unsigned i = 0; i < WF_PARTITIONS; i++)
        g_array_unref((*preferences)->watches[i]);
    g_hash_table_unref((*preferences)->listings);
    g_free(g_steal_pointer(preferences));
}

static struct registry_watch *watch_at(const GArray *watches, unsigned index)
{
    return &g_array_index(watches, struct registry_watch, index);
}

const struct registry_listing *
registry_preferences_listing(const struct registry_preferences *preferences, const char *handle)
{
    static const struct registry_listing none;
    const struct opened_listing *opened =
        preferences ? g_hash_table_lookup(preferences->listings, handle) : NULL;
    return opened ? &opened->listing : &none;
}

const struct registry_watch *
registry_preferences_watch(const struct registry_preferences *preferences,
                           const struct wf_link *link)
{
    const GArray *watches = preferences->watches[wf_partition(link->id)];
    for (unsigned i = 0; i < watches->len; i++) {
        const struct registry_watch *watch = watch_at(watches, i);
        if (watch->link.request == link->request && strcmp(watch->link.id, link->id) == 0)
            return watch;
    }
    return NULL;
}

/* ---- reading ---- */

static void take_row(void *rows, struct wf_bytes member, struct wf_bytes value)
{
    g_ptr_array_add(rows, g_strdup_printf("%.*s %.*s", (int)member.length, member.data,
                                          (int)value.length, value.data));
}

static void add_watch(GArray *watches, const char *row)
{
    enum { WATCHER, NUMBER, ASSOCIATION, HANDLE, NOTIFIED_OF, WORDS };
    g_auto(GStrv) words = g_strsplit(row, " ", -1);
    if (g_strv_length(words) < WORDS)
        return;
    struct registry_watch watch = {.link.request = (uint32_t)strtoul(words[NUMBER], NULL, 10),
                                   .notified_of = (unsigned)strtoul(words[NOTIFIED_OF], NULL, 10)};
    (void)g_strlcpy(watch.link.id, words[WATCHER], sizeof watch.link.id);
    (void)g_strlcpy(watch.association, words[ASSOCIATION], sizeof watch.association);
    (void)g_strlcpy(watch.handle, words[HANDLE], sizeof watch.handle);
    (void)g_array_append_val(watches, watch);
}

static int open_listing(struct gateway *gateway, const char *row, struct wf_error *error)
{
    enum { HANDLE, PERSON, SHOWS_NUMBER, LOCATION, WORDS };
    g_auto(GStrv) words = g_strsplit(row, " ", -1);
    struct opened_listing *opened =
        g_hash_table_lookup(gateway->preferences->listings, words[HANDLE]);
    if (g_strv_length(words) < WORDS || (opened && strcmp(opened->row, row) == 0))
        return 0;
    struct wf_buffer location = {0};
    if (wf_personal_open_location(gateway->intake.store, gateway->person_key, words[PERSON],
                                  words[LOCATION], &location, error) != 0)
        return -1;
    opened = g_malloc0(sizeof *opened + strlen(row) + 1);
    memcpy(opened->row, row, strlen(row) + 1);
    opened->listing.shows_number = words[SHOWS_NUMBER][0] == '1';
    (void)g_strlcpy(opened->listing.location, wf_buffer_string(&location),
                    sizeof opened->listing.location);
    (void)g_hash_table_insert(gateway->preferences->listings, g_strdup(words[HANDLE]), opened);
    wf_buffer_fini(&location);
    return 0;
}

static int read_partition(struct gateway *gateway, unsigned partition, struct wf_error *error)
{
    g_autoptr(GPtrArray) watches = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) listings = g_ptr_array_new_with_free_func(g_free);
    struct registry_preferences *preferences = gateway->preferences;
    if (wf_store_hash(gateway->intake.store, partition, "watches", take_row, watches, error) != 0 ||
        wf_store_hash(gateway->intake.store, partition, "listings", take_row, listings, error) != 0)
        return -1;
    (void)g_array_set_size(preferences->watches[partition], 0);
    for (unsigned i = 0; i < watches->len; i++)
        add_watch(preferences->watches[partition], watches->pdata[i]);
    for (unsigned i = 0; i < listings->len; i++) {
        if (open_listing(gateway, listings->pdata[i], error) != 0)
            return -1;
    }
    preferences->marks[partition] = preferences->wanted[partition];
    return 0;
}

bool registry_preferences_read(struct gateway *gateway, unsigned partition)
{
    struct wf_error error = {0};
    return !gateway->intake.lost &&
           gateway_read_went(gateway, &gateway->intake, read_partition(gateway, partition, &error),
                             &error);
}

bool registry_preferences_link_ended(struct gateway *gateway, const struct wf_link *link,
                                     bool *is_ended)
{
    g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *handle = g_strconcat(link->id, " ", NULL);
    struct wf_error error = {0};
    if (gateway->intake.lost)
        return false;
    int result = wf_store_hash(gateway->intake.store, wf_partition(link->id), "ended-listing-links",
                               take_row, rows, &error);
    *is_ended = false;
    for (unsigned i = 0; i < rows->len; i++) {
        const char *row = rows->pdata[i];
        *is_ended |= g_str_has_prefix(row, handle) &&
                     link->request <= strtoul(row + strlen(handle), NULL, 10);
    }
    return gateway_read_went(gateway, &gateway->intake, result, &error);
}

/* ---- comparing ---- */

/* Tells intake what the registry shows for a watch, or stops the watch if `notified_of` is 0.  If a report is lost,
 * the difference is still there at the next try. */
static void report(struct page *page)
{
    const struct registry_watch *watch = page_stashed(page);
    Endorse__V1__WatchNamed seen = ENDORSE__V1__WATCH_NAMED__INIT;
    seen.number = watch->link.request;
    seen.shown = watch->notified_of;
    (void)page_act(page,
                   &(struct page_call){.message = watch->notified_of ? WF_MESSAGE_WATCH_SEEN
                                                                     : WF_MESSAGE_WATCH_STOPPED,
                                       .to = page_format(page, "intake/watcher/%s", watch->link.id),
                                       .payload = &seen.base});
}

/* Starts report() if the entry is now unlisted, which stops the watch, or if its status is not the one that the
 * watcher was last notified of.  A watch whose `notified_of` is 0 is not confirmed yet, and gets no status.  True: a
 * report was started. */
static bool report_change(struct gateway *gateway, struct registry_watch *watch)
{
    struct registry_list *list =
        registry_feed_list(&gateway->registry, gateway->policies, watch->association);
    if (!list || registry_list_is_damaged(list, watch->handle) ||
        gateway->monotonic < watch->retry_at)
        return false;
    struct registry_watch seen = *watch;
    const struct registry_entry *entry = registry_list_find(list, watch->handle);
    bool is_unlisted = entry && entry->row.is_unlisted;
    seen.notified_of = is_unlisted ? 0 : registry_shown(entry);
    if (!is_unlisted && (!watch->notified_of || seen.notified_of == watch->notified_of))
        return false;
    watch->retry_at = gateway->monotonic + GATEWAY_ASK_MS;
    struct page *work = page_create(&gateway->site, report);
    work->gateway = gateway;
    page_stash(work, g_memdup2(&seen, sizeof seen), g_free);
    page_run(work);
    return true;
}

static void compare(struct gateway *gateway)
{
    unsigned reports = 0;
    gateway->preferences->is_compared = true;
    if (wf_config_number(gateway->config, "instance") != 0)
        return; /* two instances see a change at different times, and would contradict each other */
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        const GArray *watches = gateway->preferences->watches[partition];
        for (unsigned i = 0; i < watches->len && reports < REPORTS_A_LOOK; i++)
            reports += report_change(gateway, watch_at(watches, i));
    }
}

static bool look(struct gateway *gateway)
{
    struct wf_error error = {0};
    struct registry_preferences *preferences = gateway->preferences;
    preferences->look_at = gateway->monotonic + REGISTRY_LOOK_MS;
    preferences->is_compared = false;
    int result = wf_store_counts(gateway->intake.store, "wishes-mark", preferences->wanted, &error);
    return gateway_read_went(gateway, &gateway->intake, result, &error);
}

bool registry_preferences_turn(struct gateway *gateway)
{
    struct registry_preferences *preferences = gateway->preferences;
    if (gateway->intake.lost || gateway->renewal.lost)
        return false;
    if (wf_worker_is_time(gateway->worker, preferences->look_at) && !look(gateway))
        return false;
    if (preferences->is_compared)
        return false;
    for (unsigned partition = 0; partition < WF_PARTITIONS; partition++) {
        if (preferences->marks[partition] != preferences->wanted[partition])
            return registry_preferences_read(gateway, partition);
    }
    if (!gateway->registry.behind) /* an entry that is still being read would look removed */
        compare(gateway);
    return false;
}
