/* One association's public registry in memory, with the searches over it.  A "slice" owns the entries of one
 * partition.  registry_feed.c puts in their rows first and their names later, and an entry is found only once it has
 * a name.  It is then in three indexes: by handle or number, by equal name (a ring of namesakes), and, unless it has
 * ended or is unlisted, by name for searching.  The two sorted arrays for browsing are updated lazily: changes wait
 * in `to_sort` and `gone` until a query calls settle().  A "line" is an age line, 1 or 2. */
#include "registry_view.h"

#include "wf_error.h"
#include "wf_names.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

/* A growing array of borrowed entries. */
struct entries {
    struct registry_entry **rows;
    size_t count, capacity;
};

struct slice {
    struct entries entries; /* owned; by person, category and line */
    size_t wanting;         /* of them that want a name */
    size_t by_link_only;
    wf_date first_due; /* of the active ones; 0: none */
    size_t people[4];  /* who are listed, by their statuses: 1 inactive, 2 active, 3 both */
    bool is_counted;   /* `people` is up to date */
};

/* Filtered values are stored contiguously: following a pointer for each of 100,000 entries would cost
 * several milliseconds. */
struct shown {
    struct registry_entry *entry;
    uint32_t person; /* a hash of the ID */
    uint8_t category, line;
    bool is_active;
};

struct registry_list {
    struct slice slices[WF_PARTITIONS];
    struct shown *sorted[REGISTRY_ORDERS]; /* include removed entries until settled */
    size_t sorted_count;
    struct entries to_sort; /* named since the last settle() */
    struct entries gone;    /* removed, and owned until the next settle() */
    bool is_stale;          /* an entry of `sorted` is not as it was */
    size_t counts[2][3];    /* of the entries in lists and searches, as [is active][line] */
    struct wf_names *names;
    GHashTable *by_digits; /* handles and numbers of named entries */
    GPtrArray *damaged;    /* borrowed entries */
    GHashTable *by_name;   /* one entry of each ring, by its own key */
};

static void append(struct entries *entries, struct registry_entry *entry)
{
    if (entries->count == entries->capacity) {
        entries->capacity = entries->capacity ? entries->capacity * 2 : 16;
        entries->rows = realloc(entries->rows, entries->capacity * sizeof(struct registry_entry *));
        WF_ASSERT(entries->rows);
    }
    entries->rows[entries->count++] = entry;
}

static void free_name(struct registry_entry *entry)
{
    g_free(entry->name);
    entry->name = NULL;
    for (int order = 0; order < REGISTRY_ORDERS; order++) {
        free(entry->keys[order]);
        entry->keys[order] = NULL;
    }
}

static void free_entries(struct entries *entries)
{
    for (size_t i = 0; i < entries->count; i++) {
        free_name(entries->rows[i]);
        free(entries->rows[i]);
    }
    entries->count = 0;
}

struct registry_list *registry_list_create(void)
{
    struct registry_list *list = calloc(1, sizeof *list);
    WF_ASSERT(list);
    list->names = wf_names_create();
    list->by_digits = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    list->damaged = g_ptr_array_new();
    list->by_name = g_hash_table_new(g_str_hash, g_str_equal);
    return list;
}

void registry_list_destroy(struct registry_list **list)
{
    struct registry_list *old = *list;
    if (!old)
        return;
    for (unsigned i = 0; i < WF_PARTITIONS; i++) {
        free_entries(&old->slices[i].entries);
        free(old->slices[i].entries.rows);
    }
    free_entries(&old->gone);
    free(old->gone.rows);
    for (int order = 0; order < REGISTRY_ORDERS; order++)
        free(old->sorted[order]);
    g_hash_table_unref(old->by_digits);
    g_hash_table_unref(old->by_name);
    g_ptr_array_unref(old->damaged);
    wf_names_destroy(&old->names);
    free(old->to_sort.rows);
    free(old);
    *list = NULL;
}

/* ---- slices ---- */

static int compare_members(const struct registry_row *a, const struct registry_row *b)
{
    int persons = strcmp(a->person, b->person);
    if (persons)
        return persons;
    return a->category != b->category ? a->category - b->category : a->line - b->line;
}

static int compare_rows(const void *left, const void *right)
{
    return compare_members(left, right);
}

static bool is_active(const struct registry_entry *entry)
{
    return strcmp(entry->row.status, "active") == 0;
}

static bool has_ended(const struct registry_row *row)
{
    return strcmp(row->status, "ended") == 0;
}

static bool is_by_link_only(const struct registry_row *row)
{
    return has_ended(row) || row->is_unlisted;
}

static bool is_listed(const struct registry_entry *entry)
{
    return entry->visibility == REGISTRY_TO_SORT || entry->visibility == REGISTRY_SHOWN;
}

static bool is_same_person(const struct registry_entry *a, const struct registry_entry *b)
{
    return strcmp(a->row.person, b->row.person) == 0;
}

static void add_to_lookups(struct registry_list *list, struct registry_entry *entry)
{
    struct registry_entry *other =
        g_hash_table_lookup(list->by_name, entry->keys[REGISTRY_BY_FULL_NAME]);
    entry->alike = other ? other->alike : entry;
    if (other)
        other->alike = entry;
    else
        (void)g_hash_table_insert(list->by_name, entry->keys[REGISTRY_BY_FULL_NAME], entry);
    (void)g_hash_table_insert(list->by_digits, g_strdup(entry->handle), entry);
    (void)g_hash_table_insert(list->by_digits, g_strndup(entry->handle, WF_ENTRY_DIGITS), entry);
}

static void remove_from_lookups(struct registry_list *list, struct registry_entry *entry)
{
    g_autofree char *number = g_strndup(entry->handle, WF_ENTRY_DIGITS);
    struct registry_entry *before = entry;
    while (before->alike != entry)
        before = before->alike;
    before->alike = entry->alike;
    entry->alike = NULL;
    if (before == entry)
        (void)g_hash_table_remove(list->by_name, entry->keys[REGISTRY_BY_FULL_NAME]);
    else
        (void)g_hash_table_replace(list->by_name, before->keys[REGISTRY_BY_FULL_NAME], before);
    (void)g_hash_table_remove(list->by_digits, entry->handle);
    (void)g_hash_table_remove(list->by_digits, number);
}

/* Puts a named entry into lists and searches, unless it has ended or is unlisted. */
static void show(struct registry_list *list, struct registry_entry *entry)
{
    entry->visibility = is_by_link_only(&entry->row) ? REGISTRY_BY_LINK_ONLY : REGISTRY_TO_SORT;
    if (entry->visibility == REGISTRY_BY_LINK_ONLY)
        return;
    entry->name_id = wf_names_add(list->names, entry->name, entry);
    list->counts[is_active(entry)][entry->row.line]++;
    /* This may queue the entry twice; duplicates are dropped later. */
    append(&list->to_sort, entry);
}

static void hide(struct registry_list *list, struct registry_entry *entry)
{
    if (entry->visibility == REGISTRY_BY_LINK_ONLY)
        return;
    list->is_stale |= entry->visibility == REGISTRY_SHOWN;
    list->counts[is_active(entry)][entry->row.line]--;
    wf_names_remove(list->names, entry->name_id);
}

static void drop_name(struct registry_list *list, struct registry_entry *entry)
{
    if (entry->is_damaged)
        (void)g_ptr_array_remove_fast(list->damaged, entry);
    entry->is_damaged = false;
    if (entry->visibility == REGISTRY_NAMELESS)
        return;
    hide(list, entry);
    remove_from_lookups(list, entry);
    free_name(entry);
    entry->visibility = REGISTRY_NAMELESS;
}

static void remove_entry(struct registry_list *list, struct slice *slice,
                         struct registry_entry *entry)
{
    drop_name(list, entry);
    slice->wanting -= entry->wants_name;
    entry->visibility = REGISTRY_GONE;
    append(&list->gone, entry);
}

static struct registry_entry *create_entry(struct slice *slice, const struct registry_row *row)
{
    struct registry_entry *entry = calloc(1, sizeof *entry);
    WF_ASSERT(entry);
    entry->row = *row;
    entry->home = wf_partition(row->person);
    entry->wants_name = true;
    slice->wanting++;
    return entry;
}

/* Updates the status and dates of an existing entry.  Someone who has died is "spared" the list of inactive
 * endorsements: their entry counts as ended. */
static void update_entry(struct registry_list *list, struct registry_entry *entry,
                         struct registry_row row)
{
    entry->is_spared = entry->has_died && strcmp(row.status, "inactive") == 0;
    if (entry->is_spared)
        (void)g_strlcpy(row.status, "ended", sizeof row.status);
    bool moves =
        entry->visibility != REGISTRY_NAMELESS &&
        (strcmp(entry->row.status, row.status) != 0 || entry->row.is_unlisted != row.is_unlisted);
    if (moves)
        hide(list, entry);
    entry->row = row;
    if (moves)
        show(list, entry);
}

static void sum_up(struct slice *slice)
{
    slice->by_link_only = 0;
    slice->first_due = 0;
    slice->is_counted = false;
    for (size_t i = 0; i < slice->entries.count; i++) {
        const struct registry_entry *entry = slice->entries.rows[i];
        slice->by_link_only += is_by_link_only(&entry->row);
        if (is_active(entry) && !entry->row.is_unlisted && entry->row.due != WF_NO_DATE &&
            (!slice->first_due || entry->row.due < slice->first_due))
            slice->first_due = entry->row.due;
    }
}

/* A person's entries are neighbors in their slice. */
static void link_fellows(const struct entries *entries)
{
    for (size_t i = 0; i < entries->count; i++) {
        struct registry_entry *entry = entries->rows[i];
        entry->fellow = entry;
        if (i > 0 && is_same_person(entries->rows[i - 1], entry)) {
            entry->fellow = entries->rows[i - 1]->fellow;
            entries->rows[i - 1]->fellow = entry;
        }
    }
}

/* Sorts the new rows and walks them beside the old entries, which are in the same order.  An entry without a row is
 * removed, one with a row is updated, and any other row becomes a new entry. */
void registry_list_put(struct registry_list *list, unsigned partition,
                       const struct registry_row *rows, size_t count)
{
    WF_ASSERT(partition < WF_PARTITIONS);
    struct slice *slice = &list->slices[partition];
    struct entries old = slice->entries;
    struct registry_row *wanted = calloc(count ? count : 1, sizeof *wanted);
    size_t at = 0;
    WF_ASSERT(wanted);
    if (count)
        memcpy(wanted, rows, count * sizeof *wanted);
    qsort(wanted, count, sizeof *wanted, compare_rows);
    slice->entries = (struct entries){0};
    for (size_t i = 0; i < count; i++) {
        if (i > 0 && compare_members(&wanted[i], &wanted[i - 1]) == 0)
            continue;
        while (at < old.count && compare_members(&old.rows[at]->row, &wanted[i]) < 0)
            remove_entry(list, slice, old.rows[at++]);
        if (at < old.count && compare_members(&old.rows[at]->row, &wanted[i]) == 0 &&
            old.rows[at]->row.is_damaged == wanted[i].is_damaged) {
            update_entry(list, old.rows[at], wanted[i]);
            append(&slice->entries, old.rows[at++]);
        } else {
            append(&slice->entries, create_entry(slice, &wanted[i]));
        }
    }
    while (at < old.count)
        remove_entry(list, slice, old.rows[at++]);
    link_fellows(&slice->entries);
    sum_up(slice);
    free(wanted);
    free(old.rows);
}

size_t registry_list_count(const struct registry_list *list)
{
    size_t all = 0;
    for (unsigned i = 0; i < WF_PARTITIONS; i++)
        all += list->slices[i].entries.count - list->slices[i].by_link_only;
    return all;
}

/* ---- names ---- */

size_t registry_list_wanting(struct registry_list *list, struct registry_entry **entries,
                             size_t max)
{
    size_t count = 0;
    for (unsigned i = 0; i < WF_PARTITIONS && count < max; i++) {
        struct slice *slice = &list->slices[i];
        for (size_t k = 0; slice->wanting && k < slice->entries.count && count < max; k++) {
            if (slice->entries.rows[k]->wants_name)
                entries[count++] = slice->entries.rows[k];
        }
    }
    return count;
}

static struct slice *slice_of(struct registry_list *list, const struct registry_entry *entry)
{
    char standing[REGISTRY_ASSOCIATION_MAX + WF_ID_MAX + 2];
    (void)g_snprintf(standing, sizeof standing, "%s~%s", entry->row.association, entry->row.person);
    return &list->slices[wf_partition(standing)];
}

void registry_list_name(struct registry_list *list, struct registry_entry *entry, const char *name)
{
    const char *known = name ? name : "";
    struct slice *slice = slice_of(list, entry);
    slice->wanting -= entry->wants_name;
    entry->wants_name = false;
    if (entry->name && strcmp(entry->name, known) == 0)
        return;
    slice->is_counted = false;
    drop_name(list, entry);
    if (!*known)
        return;
    entry->name = g_strdup(known);
    entry->keys[REGISTRY_BY_FULL_NAME] = wf_name_folded(known);
    entry->keys[REGISTRY_BY_LAST_NAME] = wf_name_last_first(known);
    add_to_lookups(list, entry);
    show(list, entry);
}

void registry_list_note_damage(struct registry_list *list, struct registry_entry *entry)
{
    registry_list_name(list, entry, NULL);
    entry->is_damaged = true;
    g_ptr_array_add(list->damaged, entry);
}

void registry_list_note_death(struct registry_list *list, struct registry_entry *entry,
                              bool has_died)
{
    struct registry_row row = entry->row;
    if (entry->has_died == has_died)
        return;
    if (entry->is_spared)
        (void)g_strlcpy(row.status, "inactive", sizeof row.status);
    entry->has_died = has_died;
    update_entry(list, entry, row);
    sum_up(slice_of(list, entry));
}

void registry_list_rename(struct registry_list *list, const bool homes[static WF_PARTITIONS])
{
    for (unsigned i = 0; i < WF_PARTITIONS; i++) {
        struct slice *slice = &list->slices[i];
        for (size_t k = 0; k < slice->entries.count; k++) {
            struct registry_entry *entry = slice->entries.rows[k];
            slice->wanting += homes[entry->home] && !entry->wants_name;
            entry->wants_name |= homes[entry->home];
        }
    }
}

/* ---- the sorted list ---- */

static int compare_names(const struct registry_entry *a, const struct registry_entry *b,
                         enum registry_order order)
{
    int names = strcmp(a->keys[order], b->keys[order]);
    return names ? names : compare_members(&a->row, &b->row);
}

static int compare_entries(const struct registry_entry *a, const struct registry_entry *b,
                           enum registry_order order)
{
    int lines = order == REGISTRY_BY_FULL_NAME ? a->row.line - b->row.line : 0;
    return lines ? lines : compare_names(a, b, order);
}

static int compare_pointers(const void *left, const void *right, void *order)
{
    return compare_entries(*(const struct registry_entry *const *)left,
                           *(const struct registry_entry *const *)right,
                           *(enum registry_order *)order);
}

static void sort(struct entries *entries, enum registry_order order)
{
    if (entries->count)
        qsort_r(entries->rows, entries->count, sizeof(struct registry_entry *), compare_pointers,
                &order);
}

static struct shown shown_of(struct registry_entry *entry)
{
    return (struct shown){.entry = entry,
                          .person = g_str_hash(entry->row.person),
                          .category = (uint8_t)entry->row.category,
                          .line = (uint8_t)entry->row.line,
                          .is_active = is_active(entry)};
}

static void refresh(struct registry_list *list)
{
    size_t kept = 0;
    for (int order = 0; order < REGISTRY_ORDERS; order++) {
        struct shown *sorted = list->sorted[order];
        kept = 0;
        for (size_t i = 0; i < list->sorted_count; i++) {
            if (sorted[i].entry->visibility == REGISTRY_SHOWN)
                sorted[kept++] = shown_of(sorted[i].entry);
        }
    }
    list->sorted_count = kept;
    list->is_stale = false;
}

/* Collects the newly named entries that need sorting in, without duplicates. */
static void take_fresh(struct registry_list *list)
{
    size_t kept = 0;
    for (size_t i = 0; i < list->to_sort.count; i++) {
        struct registry_entry *entry = list->to_sort.rows[i];
        if (entry->visibility != REGISTRY_TO_SORT)
            continue;
        entry->visibility = REGISTRY_SHOWN;
        list->to_sort.rows[kept++] = entry;
    }
    list->to_sort.count = kept;
}

/* Merges backward, so no second array is needed. */
static void merge(struct registry_list *list, enum registry_order order)
{
    size_t old = list->sorted_count, fresh = list->to_sort.count;
    if (!fresh)
        return;
    struct shown *sorted = realloc(list->sorted[order], (old + fresh) * sizeof *sorted);
    WF_ASSERT(sorted);
    list->sorted[order] = sorted;
    sort(&list->to_sort, order);
    for (; fresh > 0; fresh--) {
        struct registry_entry *last = list->to_sort.rows[fresh - 1];
        size_t low = 0;
        for (size_t high = old; low < high;) {
            size_t middle = low + (high - low) / 2;
            if (compare_entries(sorted[middle].entry, last, order) > 0)
                high = middle;
            else
                low = middle + 1;
        }
        memmove(sorted + low + fresh, sorted + low, (old - low) * sizeof *sorted);
        sorted[low + fresh - 1] = shown_of(last);
        old = low;
    }
}

/* Brings the sorted arrays up to date, and frees the removed entries that they still pointed to. */
static void settle(struct registry_list *list)
{
    if (list->is_stale)
        refresh(list);
    take_fresh(list);
    merge(list, REGISTRY_BY_FULL_NAME);
    merge(list, REGISTRY_BY_LAST_NAME);
    list->sorted_count += list->to_sort.count;
    list->to_sort.count = 0;
    free_entries(&list->gone);
}

/* ---- looking ---- */

enum {
    HITS_SORTED_MAX = 4096, /* more are picked from the sorted list instead */
    GONE_MAX = 4096         /* removed entries that may wait to be freed */
};

struct search {
    const struct registry_query *query;
    struct registry_result *result;
    bool active, inactive; /* the statuses wanted */
    size_t limit;
    struct entries hits;
    struct shown last; /* that add_row() took */
    unsigned lines;    /* the bits of the lines on which it has counted that person */
};

static struct search search_for(const struct registry_query *query, struct registry_result *result)
{
    bool only_active = strcmp(query->status, "active") == 0;
    return (struct search){.query = query,
                           .result = result,
                           .active = only_active || !*query->status,
                           .inactive = !only_active,
                           .limit = MIN(query->limit, REGISTRY_LIMIT_MAX)};
}

static bool passes_filters(const struct search *search, struct shown shown)
{
    return (shown.is_active ? search->active : search->inactive) &&
           (!search->query->category || shown.category == search->query->category);
}

/* ---- people ---- */

/* Whether `other`, an entry of the same person, belongs in this one's row.  A new name reaches their entries one by
 * one. */
static bool shares_row(const struct search *search, const struct registry_entry *entry,
                       const struct registry_entry *other)
{
    return is_listed(other) && (is_active(other) ? search->active : search->inactive) &&
           (!search->query->line || other->row.line == search->query->line) &&
           strcmp(other->name, entry->name) == 0;
}

/* Whether another match stands for this entry's person. */
static bool is_repeat(const struct search *search, const struct registry_entry *entry)
{
    for (struct registry_entry *other = entry->fellow; other != entry; other = other->fellow) {
        if (compare_members(&other->row, &entry->row) < 0 && shares_row(search, entry, other) &&
            passes_filters(search, shown_of(other)))
            return true;
    }
    return false;
}

/* Categories are numbered upward, but a reflective supervisor's is only an addition to another. */
static int rank_of(const struct registry_entry *entry)
{
    return entry->row.category == ENDORSE__V1__CATEGORY__ERS ? 0 : entry->row.category;
}

static int compare_ranks(const void *left, const void *right)
{
    const struct registry_entry *a = *(const struct registry_entry *const *)left,
                                *b = *(const struct registry_entry *const *)right;
    return rank_of(a) != rank_of(b) ? rank_of(b) - rank_of(a) : a->row.line - b->row.line;
}

size_t registry_held(const struct registry_entry *entry, const struct registry_query *query,
                     const struct registry_entry *held[static REGISTRY_HELD_MAX])
{
    struct search search = search_for(query, NULL);
    size_t count = 0;
    held[count++] = entry;
    for (const struct registry_entry *other = entry->fellow;
         other != entry && count < REGISTRY_HELD_MAX; other = other->fellow) {
        if (shares_row(&search, entry, other))
            held[count++] = other;
    }
    qsort(held, count, sizeof(struct registry_entry *), compare_ranks);
    return count;
}

static void count_people(struct slice *slice)
{
    unsigned statuses = 0;
    memset(slice->people, 0, sizeof slice->people);
    for (size_t i = 0; i < slice->entries.count; i++) {
        const struct registry_entry *entry = slice->entries.rows[i];
        statuses |= (unsigned)is_listed(entry) << is_active(entry);
        if (i + 1 == slice->entries.count || entry->fellow != slice->entries.rows[i + 1]) {
            slice->people[statuses]++;
            statuses = 0;
        }
    }
    slice->is_counted = true;
}

/* How many people are listed with a wanted status.  Only the slices that have changed are counted again. */
static size_t people_in(struct registry_list *list, const struct search *search)
{
    size_t all = 0;
    for (struct slice *slice = list->slices; slice < list->slices + WF_PARTITIONS; slice++) {
        if (!slice->is_counted)
            count_people(slice);
        all += search->inactive * slice->people[1] + search->active * slice->people[2] +
               slice->people[3];
    }
    return all;
}

/* ---- searching ---- */

/* A damaged entry has no name to compare, so it may match any. */
static bool leaves_out(const struct registry_list *list, const struct search *search)
{
    for (guint i = 0; i < list->damaged->len; i++) {
        struct registry_entry *entry = list->damaged->pdata[i];
        if (!is_by_link_only(&entry->row) && passes_filters(search, shown_of(entry)) &&
            (!search->query->line || entry->row.line == search->query->line))
            return true;
    }
    return false;
}

/* Takes the matches in their order.  By last name, those of one person follow each other, and only the first counts. */
static void add_row(struct search *search, struct shown shown)
{
    struct registry_result *result = search->result;
    bool goes_on = search->query->order == REGISTRY_BY_LAST_NAME && search->lines &&
                   shown.person == search->last.person &&
                   is_same_person(shown.entry, search->last.entry);
    unsigned counted = goes_on ? search->lines : 0;
    search->last = shown;
    search->lines = counted | 1u << shown.line;
    if (search->lines == counted)
        return;
    result->by_line[0] += !counted;
    result->by_line[shown.line]++;
    if (search->query->line ? shown.line != search->query->line : counted != 0)
        return;
    if (result->total++ >= search->query->offset && result->count < search->limit)
        result->rows[result->count++] = shown.entry;
}

/* Keeps the first few in display order. */
static void add_near(struct search *search, const struct registry_entry *entry)
{
    const struct registry_query *query = search->query;
    struct registry_result *result = search->result;
    if (query->offset || (query->line && entry->row.line != query->line) ||
        (query->order == REGISTRY_BY_LAST_NAME && is_repeat(search, entry)))
        return;
    size_t at = result->near_count;
    for (; at > 0 && compare_entries(result->near[at - 1], entry, query->order) > 0; at--) {
        if (at < REGISTRY_NEAR_MAX)
            result->near[at] = result->near[at - 1];
    }
    if (at < REGISTRY_NEAR_MAX)
        result->near[at] = entry;
    result->near_count += result->near_count < REGISTRY_NEAR_MAX;
}

static void take_match(void *context, void *entry, enum wf_name_match match)
{
    struct search *search = context;
    if (!passes_filters(search, shown_of(entry)))
        return;
    if (match == WF_NAME_MATCHES)
        append(&search->hits, entry);
    else
        add_near(search, entry);
}

/* A usual search does not need the sorted list, so it does not wait for changes to be sorted in. */
static void search_names(struct registry_list *list, struct search *search)
{
    struct entries *hits = &search->hits;
    (void)wf_names_find(list->names, search->query->name, take_match, search);
    if (hits->count <= HITS_SORTED_MAX) {
        sort(hits, search->query->order);
        for (size_t i = 0; i < hits->count; i++)
            add_row(search, shown_of(hits->rows[i]));
    } else {
        settle(list);
        for (size_t i = 0; i < hits->count; i++)
            hits->rows[i]->is_hit = true;
        for (size_t i = 0; i < list->sorted_count; i++) {
            struct shown shown = list->sorted[search->query->order][i];
            if (shown.entry->is_hit)
                add_row(search, shown);
            shown.entry->is_hit = false;
        }
    }
    free(hits->rows);
}

static void filter(const struct registry_list *list, struct search *search)
{
    const struct shown *sorted = list->sorted[search->query->order];
    for (size_t i = 0; i < list->sorted_count; i++) {
        if (passes_filters(search, sorted[i]))
            add_row(search, sorted[i]);
    }
}

/* Copies one page straight from the sorted array, in which all of line 1 comes before line 2. */
static void browse(const struct registry_list *list, const struct registry_query *query,
                   size_t limit, struct registry_result *result)
{
    size_t begin = query->line == 2 ? result->by_line[1] : 0;
    result->total = query->line ? result->by_line[query->line] : list->sorted_count;
    for (size_t i = query->offset; i < result->total && result->count < limit; i++)
        result->rows[result->count++] = list->sorted[query->order][begin + i].entry;
}

void registry_list_query(struct registry_list *list, const struct registry_query *query,
                         struct registry_result *result)
{
    struct search search = search_for(query, result);
    if (!*query->name || list->gone.count > GONE_MAX)
        settle(list);
    result->is_incomplete = leaves_out(list, &search);
    result->all = result->total = result->count = result->near_count = 0;
    memset(result->by_line, 0, sizeof result->by_line);
    for (int line = 1; line < 3; line++) {
        size_t count = (search.active ? list->counts[1][line] : 0) +
                       (search.inactive ? list->counts[0][line] : 0);
        result->all += count;
        result->by_line[line] = count;
    }
    /* If entries are wanted, and neither status, name, nor category excludes one, the counts above are final.
     * Otherwise add_row() counts again. */
    if (query->order == REGISTRY_BY_LAST_NAME) {
        result->all = people_in(list, &search);
    } else if (result->all == list->sorted_count && !*query->name && !query->category) {
        result->by_line[0] = result->all;
        browse(list, query, search.limit, result);
        return;
    }
    memset(result->by_line, 0, sizeof result->by_line);
    if (*query->name)
        search_names(list, &search);
    else
        filter(list, &search);
}

/* Inserts the entry into `rows`, which keeps only the first `max` entries by last name. */
static void keep_first(const struct registry_entry **rows, size_t *count, size_t max,
                       const struct registry_entry *entry)
{
    size_t low = 0;
    if (*count == max && compare_names(rows[max - 1], entry, REGISTRY_BY_LAST_NAME) <= 0)
        return;
    for (size_t high = *count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (compare_names(rows[middle], entry, REGISTRY_BY_LAST_NAME) > 0)
            high = middle;
        else
            low = middle + 1;
    }
    *count += *count < max;
    memmove(rows + low + 1, rows + low, (*count - low - 1) * sizeof(struct registry_entry *));
    rows[low] = entry;
}

static void gather(void *context, void *entry, enum wf_name_match match)
{
    struct search *search = context;
    struct registry_result *result = search->result;
    if (!passes_filters(search, shown_of(entry)) || is_repeat(search, entry))
        return;
    result->total += match == WF_NAME_MATCHES;
    if (match == WF_NAME_MATCHES)
        keep_first(result->rows, &result->count, search->query->limit, entry);
    else
        keep_first(result->near, &result->near_count, REGISTRY_NEAR_MAX, entry);
}

void registry_list_gather(struct registry_list *list, const struct registry_query *query,
                          struct registry_result *result)
{
    struct search search = search_for(query, result);
    WF_ASSERT(query->limit > 0 && query->limit <= REGISTRY_LIMIT_MAX);
    if (list->gone.count > GONE_MAX)
        settle(list);
    result->is_incomplete |= leaves_out(list, &search);
    (void)wf_names_find(list->names, query->name, gather, &search);
}

/* The entry that takes this one's place after two records of a person were joined.  NULL while that entry has not
 * come or has no name. */
static const struct registry_entry *continuation(struct registry_list *list,
                                                 const struct registry_entry *entry)
{
    struct registry_entry wanted = {.row = entry->row};
    memcpy(wanted.row.person, entry->row.joined, sizeof wanted.row.person);
    const struct entries *entries = &slice_of(list, &wanted)->entries;
    for (size_t i = 0; i < entries->count; i++) {
        if ((entries->rows[i]->name || entries->rows[i]->is_damaged) &&
            compare_members(&entries->rows[i]->row, &wanted.row) == 0)
            return entries->rows[i];
    }
    return NULL;
}

/* Like registry_list_find(), but also finds a damaged entry. */
static const struct registry_entry *find(struct registry_list *list, const char *handle)
{
    enum { JOINS_MAX = 16 };
    g_autofree char *digits = g_ascii_strdown(handle, -1);
    const struct registry_entry *entry =
        *digits ? g_hash_table_lookup(list->by_digits, digits) : NULL;
    for (guint i = 0; !entry && strlen(digits) >= WF_ENTRY_DIGITS && i < list->damaged->len; i++) {
        if (registry_is_own_handle(list->damaged->pdata[i], digits))
            entry = list->damaged->pdata[i];
    }
    for (int i = 0; entry && entry->row.joined[0]; i++)
        entry = i < JOINS_MAX ? continuation(list, entry) : NULL;
    return entry;
}

const struct registry_entry *registry_list_find(struct registry_list *list, const char *handle)
{
    const struct registry_entry *entry = find(list, handle);
    return entry && entry->is_damaged ? NULL : entry;
}

bool registry_list_is_damaged(struct registry_list *list, const char *handle)
{
    const struct registry_entry *entry = find(list, handle);
    return entry && entry->is_damaged;
}

bool registry_is_own_handle(const struct registry_entry *entry, const char *handle)
{
    return g_ascii_strncasecmp(entry->handle, handle, strlen(handle)) == 0;
}

enum wf_shown registry_shown(const struct registry_entry *entry)
{
    if (!entry || has_ended(&entry->row))
        return WF_SHOWN_NOT;
    return is_active(entry) ? WF_SHOWN_ACTIVE : WF_SHOWN_INACTIVE;
}

bool registry_has_namesake(const struct registry_entry *entry)
{
    for (const struct registry_entry *other = entry->alike; other && other != entry;
         other = other->alike) {
        if (strcmp(other->row.person, entry->row.person) != 0 && !other->row.joined[0] &&
            !other->row.is_unlisted)
            return true;
    }
    return false;
}

bool registry_list_has_overdue(const struct registry_list *list, wf_date today)
{
    for (unsigned i = 0; i < WF_PARTITIONS; i++) {
        if (list->slices[i].first_due && list->slices[i].first_due < today)
            return true;
    }
    return false;
}
