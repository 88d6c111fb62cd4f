/* Loads the public registry into memory and keeps it current.  The rows come from renewal's index, and the names
 * from intake.  Both programs keep a "mark" for each partition, a counter that moves with every change.  The
 * gateway's loop calls registry_feed_turn(), which looks at the marks about once a second.  While the feed is
 * behind, each turn reads one batch of names or one partition's rows, so that requests are served in between. */
#include "registry_feed.h"

#include "wf_branding.h"
#include "wf_format_text.h"
#include "wf_people.h"
#include "wf_worker.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"

static_assert((int)REGISTRY_HANDLE_TEXT == (int)WF_HANDLE_TEXT, "a handle is one text");

enum { SLICE_MAX = 100000, TEXT_MAX = 200 };

/* The number of the association's list, or -1. */
static int list_number(const struct registry_feed *feed, const char *id)
{
    for (int i = 0; i < feed->count; i++) {
        if (strcmp(feed->ids[i], id) == 0)
            return i;
    }
    return -1;
}

/* Takes the list, or makes one for NULL. */
static void add_list(struct registry_feed *feed, const char *id, struct registry_list *list,
                     enum wf_inactive_list inactive)
{
    if (feed->count == REGISTRY_LISTS_MAX) {
        registry_list_destroy(&list);
        return;
    }
    (void)g_strlcpy(feed->ids[feed->count], id, sizeof feed->ids[0]);
    feed->inactive[feed->count] = inactive;
    feed->lists[feed->count++] = list ? list : registry_list_create();
}

void registry_feed_open(struct registry_feed *feed, const struct wf_policy_book *policies)
{
    memset(feed, 0, sizeof *feed);
    feed->renamed_at = -REGISTRY_LOOK_MS;
    feed->behind = true;
    registry_feed_renumber(feed, policies);
}

void registry_feed_renumber(struct registry_feed *feed, const struct wf_policy_book *policies)
{
    g_autofree struct registry_feed *old = g_memdup2(feed, sizeof *feed);
    feed->count = 0;
    for (int i = 0; i < policies->count; i++) {
        int was = list_number(old, policies->associations[i].id);
        add_list(feed, policies->associations[i].id, was < 0 ? NULL : old->lists[was],
                 was < 0 ? WF_INACTIVE_LIST_UNDECIDED : old->inactive[was]);
    }
    for (int i = 0; i < old->count; i++) {
        if (!wf_policy_association(policies, old->ids[i]))
            add_list(feed, old->ids[i], old->lists[i], old->inactive[i]);
    }
    feed->knows_inactive = false;
    feed->looked_at = -REGISTRY_LOOK_MS;
}

void registry_feed_close(struct registry_feed *feed)
{
    while (feed->count > 0)
        registry_list_destroy(&feed->lists[--feed->count]);
}

/* ---- slices ---- */

static bool copy_text(struct wf_bytes bytes, char text[static TEXT_MAX])
{
    if (bytes.length >= TEXT_MAX || memchr(bytes.data, '\0', bytes.length))
        return false;
    memcpy(text, bytes.data, bytes.length);
    text[bytes.length] = '\0';
    return true;
}

struct reading {
    GHashTable *first_days; /* by member */
    GArray *rows;
};

static void take_first_day(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    char member_text[TEXT_MAX], value_text[TEXT_MAX];
    wf_date day = 0;
    if (copy_text(member, member_text) && copy_text(value, value_text) &&
        wf_date_parse(value_text, &day))
        (void)g_hash_table_insert(reading->first_days, g_strdup(member_text), GINT_TO_POINTER(day));
}

static void take_row(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reading *reading = context;
    char member_text[TEXT_MAX], value_text[TEXT_MAX];
    struct registry_row row;
    if (!copy_text(member, member_text) || reading->rows->len >= SLICE_MAX ||
        !registry_row_read(member_text, copy_text(value, value_text) ? value_text : "", &row))
        return;
    row.first = GPOINTER_TO_INT(g_hash_table_lookup(reading->first_days, member_text));
    (void)g_array_append_val(reading->rows, row);
}

static int read_partition(struct registry_feed *feed, const struct registry_sources *sources,
                          unsigned partition, struct wf_error *error)
{
    g_autoptr(GArray) all = g_array_new(false, false, sizeof(struct registry_row));
    g_autoptr(GHashTable) first_days = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct reading reading = {first_days, all};
    if (wf_store_hash(sources->renewal, partition, "registry-first", take_first_day, &reading,
                      error) ||
        wf_store_hash(sources->renewal, partition, "registry", take_row, &reading, error) ||
        wf_store_hash(sources->renewal, partition, "registry-ended", take_row, &reading, error))
        return -1;
    for (guint n = 0; n < all->len; n++) {
        const char *id = g_array_index(all, struct registry_row, n).association;
        if (list_number(feed, id) <
            0) /* Without rules, the setting that shows the least applies. */
            add_list(feed, id, NULL, WF_INACTIVE_LIST_HIDDEN);
    }
    for (int i = 0; i < feed->count; i++) {
        g_autoptr(GArray) own = g_array_new(false, false, sizeof(struct registry_row));
        for (guint n = 0; n < all->len; n++) {
            struct registry_row *row = &g_array_index(all, struct registry_row, n);
            if (strcmp(row->association, feed->ids[i]) != 0)
                continue;
            registry_row_publish(row, feed->inactive[i]);
            (void)g_array_append_vals(own, row, 1);
        }
        registry_list_put(feed->lists[i], partition, (void *)own->data, own->len);
    }
    feed->marks[partition] = feed->wanted[partition];
    return 0;
}

/* Returns true if a partition was read or the read failed. */
static bool read_next(struct registry_feed *feed, const struct registry_sources *sources,
                      int *result, struct wf_error *error)
{
    for (unsigned i = 0; i < WF_PARTITIONS; i++) {
        unsigned partition = (feed->next + i) % WF_PARTITIONS;
        if (feed->wanted[partition] == feed->marks[partition])
            continue;
        feed->next = partition + 1;
        *result = read_partition(feed, sources, partition, error);
        return true;
    }
    return false;
}

/* ---- names ---- */

/* No name is no damage if the person has none, or was erased, which leaves a record without one. */
static bool is_damaged(const struct registry_row *row, const struct wf_person_card *card,
                       const struct wf_fields *record)
{
    bool should_have_name = strcmp(row->status, "active") == 0 &&
                            (record->count == 0 || wf_fields_find(record, "name"));
    return row->is_damaged || (!card->name[0] && (card->is_damaged || should_have_name));
}

static int name_entries(struct registry_list *list, const struct registry_sources *sources,
                        struct registry_entry **entries, size_t count, struct wf_error *error)
{
    g_autofree struct wf_person_card *cards = g_new0(struct wf_person_card, count);
    g_autofree struct wf_load *loads = g_new0(struct wf_load, count);
    for (size_t i = 0; i < count; i++) {
        memcpy(cards[i].id, entries[i]->row.person, sizeof cards[i].id);
        loads[i] = (struct wf_load){.kind = "person", .id = cards[i].id};
    }
    int result = wf_store_load(sources->intake, loads, count, error);
    /* One key that does not open fails the whole batch, so each is then tried alone. */
    bool is_read = !result && !wf_people_read_loaded(sources->intake, sources->person_key, cards,
                                                     loads, count, error);
    for (size_t i = 0; result == 0 && i < count; i++) {
        const struct registry_row *row = &entries[i]->row;
        if (!is_read && wf_people_read_loaded(sources->intake, sources->person_key, &cards[i],
                                              &loads[i], 1, error)) {
            cards[i].is_damaged = true;
            result = error->code == WF_BROKEN ? 0 : -1;
        }
        if (result)
            break;
        wf_people_handle(sources->person_key, row->association, row->person, row->category,
                         row->line, entries[i]->handle);
        registry_list_note_death(list, entries[i], cards[i].has_died);
        if (is_damaged(row, &cards[i], &loads[i].fields))
            registry_list_note_damage(list, entries[i]);
        else
            registry_list_name(list, entries[i], cards[i].name);
    }
    for (size_t i = 0; i < count; i++)
        wf_fields_fini(&loads[i].fields);
    explicit_bzero(cards, count * sizeof *cards);
    return result;
}

/* Returns true if names were read or the read failed. */
static bool name_next(struct registry_feed *feed, const struct registry_sources *sources,
                      int *result, struct wf_error *error)
{
    struct registry_entry *entries[REGISTRY_NAMES_A_TURN];
    for (int i = 0; i < feed->count; i++) {
        size_t count = registry_list_wanting(feed->lists[i], entries, REGISTRY_NAMES_A_TURN);
        if (!count)
            continue;
        *result = name_entries(feed->lists[i], sources, entries, count, error);
        return true;
    }
    return false;
}

/* Has the names read again of all people whose records are in the partitions that `stale` marks. */
static void reload_names(struct registry_feed *feed, const bool stale[static WF_PARTITIONS])
{
    for (int i = 0; i < feed->count; i++)
        registry_list_rename(feed->lists[i], stale);
    feed->behind = true;
}

/* Reloads the names of each partition whose change mark moved.  At startup all names are loaded
 * anyway. */
static void compare_names(struct registry_feed *feed, const uint64_t counts[static WF_PARTITIONS])
{
    bool stale[WF_PARTITIONS];
    bool any = false;
    for (unsigned i = 0; i < WF_PARTITIONS; i++) {
        stale[i] = feed->knows_names && counts[i] != feed->names[i];
        any |= stale[i];
        feed->names[i] = counts[i];
    }
    feed->knows_names = true;
    if (any)
        reload_names(feed, stale);
}

/* ---- the turn ---- */

/* Reads whether each association shows its inactive registry.  Where the policy does not allow one,
 * the setting cannot change and is read only once.  A changed setting makes the feed reload all
 * rows. */
static int look_at_inactive(struct registry_feed *feed, const struct registry_sources *sources,
                            struct wf_error *error)
{
    for (int i = 0; i < sources->policies->count; i++) {
        const struct wf_association *association = &sources->policies->associations[i];
        struct wf_branding branding;
        if (feed->knows_inactive && !association->shows_inactive)
            continue;
        if (wf_branding_read(sources->intake, association, &branding, error) != 0)
            return -1;
        if (branding.inactive_list != feed->inactive[i])
            memset(feed->marks, 0, sizeof feed->marks);
        feed->inactive[i] = branding.inactive_list;
    }
    feed->knows_inactive = true;
    return 0;
}

/* The mark is read before the data, so a concurrent change is read twice but never missed. */
static int look(struct registry_feed *feed, const struct registry_sources *sources, wf_time now,
                struct wf_error *error)
{
    uint64_t row_marks[WF_PARTITIONS] = {0}, names[WF_PARTITIONS] = {0};
    if (wf_store_counts(sources->renewal, "registry-mark", row_marks, error) != 0 ||
        wf_store_counts(sources->intake, "name-mark", names, error) != 0 ||
        look_at_inactive(feed, sources, error) != 0)
        return -1;
    feed->looked_at = now;
    for (unsigned i = 0; i < WF_PARTITIONS; i++)
        /* The 1 is added so that 0 in `marks` always means that the partition must be read. */
        feed->wanted[i] = row_marks[i] + 1;
    feed->behind |= memcmp(feed->wanted, feed->marks, sizeof feed->marks) != 0;
    compare_names(feed, names);
    return 0;
}

/* Names go first, so that new entries become visible as soon as possible. */
static int catch_up(struct registry_feed *feed, const struct registry_sources *sources,
                    struct wf_error *error)
{
    int result = 0;
    if (name_next(feed, sources, &result, error) || read_next(feed, sources, &result, error))
        return result;
    feed->behind = false;
    feed->ready = true;
    return 0;
}

/* Has the names of one more partition read again.  This finds changes only if a restored store rolled a mark back. */
static void sweep(struct registry_feed *feed, wf_time now)
{
    bool stale[WF_PARTITIONS] = {false};
    stale[feed->rename_next++ % WF_PARTITIONS] = true;
    feed->renamed_at = now;
    reload_names(feed, stale);
}

int registry_feed_turn(struct registry_feed *feed, const struct registry_sources *sources,
                       wf_time now, struct wf_error *error)
{
    if ((sources->is_awaited || now - feed->looked_at >= REGISTRY_LOOK_MS) &&
        look(feed, sources, now, error) != 0)
        return -1;
    if (feed->behind)
        return catch_up(feed, sources, error);
    if (now - feed->renamed_at >= REGISTRY_RENAME_MS)
        sweep(feed, now);
    return 0;
}

wf_time registry_feed_next(const struct registry_feed *feed)
{
    return feed->behind ? 0 : feed->looked_at + REGISTRY_LOOK_MS;
}

const struct wf_association *registry_association(const struct wf_policy_book *policies,
                                                  const char *id)
{
    const struct wf_association *found = wf_policy_association(policies, id);
    for (int i = 0; !found && i < policies->count; i++) {
        if (strcasecmp(policies->associations[i].id, id) == 0)
            found = &policies->associations[i];
    }
    return found;
}

struct registry_list *registry_feed_list(struct registry_feed *feed,
                                         const struct wf_policy_book *policies, const char *id)
{
    const struct wf_association *association = registry_association(policies, id);
    return association ? feed->lists[association - policies->associations] : NULL;
}

bool registry_feed_shows_inactive(const struct registry_feed *feed,
                                  const struct wf_policy_book *policies,
                                  const struct wf_association *association)
{
    return feed->inactive[association - policies->associations] == WF_INACTIVE_LIST_SHOWN;
}

uint64_t registry_feed_count(const struct registry_feed *feed)
{
    uint64_t all = 0;
    for (int i = 0; i < feed->count; i++)
        all += registry_list_count(feed->lists[i]);
    return all;
}
