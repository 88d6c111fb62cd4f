/* The views that list an association's people, mostly from the directory in memory.  A page first asks for "ids",
 * and then for the "rows" of those that it shows.  A record that the association has linked to another person, such
 * as a rater who proved to be someone endorsed, can be folded into that person's row.  Other views list possible
 * duplicates, joined records, and waiting erasures and joins.  The comment on each view gives its "name" and its
 * JSON {arguments}. */
#include "read_people_pages.h"

#include "person_log.h"
#include "wf_email.h"
#include "wf_sorted_list.h"
#include "wf_staff.h"

enum { NEAR_MAX = 10, DOUBLES_MAX = 20, ERASURES_MAX = 200, JOINS_MAX = 100, ENDED_AT_ONCE = 20 };

/* With {only: {ID: true}}, "ids", "doubles", "erasures", and "joins" name no one else.  The gate demands it of a stand-in. */
static bool is_asked_for(const json_t *asked, const struct person_entry *entry)
{
    const json_t *only = json_object_get(asked, "only");
    return !only || json_object_get(only, entry->id);
}

/* Maps each linked record without a case to the entry in whose row People shows it.  That is the entry of the person
 * to whom it is linked.  If that person is not at this association, it is the first record that is linked to them. */
static GHashTable *folded_entries(const struct viewing *viewing)
{
    const GPtrArray *entries = person_directory_linked(viewing->intake);
    g_autoptr(GHashTable) firsts = g_hash_table_new(g_str_hash, g_str_equal);
    GHashTable *folded = g_hash_table_new(NULL, NULL);
    for (guint i = 0; i < entries->len; i++) {
        struct person_entry *entry = entries->pdata[i];
        const char *id = viewing_meant(viewing, entry);
        if (id == entry->id || !person_entry_is_at(entry, viewing->association) ||
            !person_entry_is_named_at(entry, viewing->association))
            continue;
        const struct person_entry *under = person_directory_get(viewing->intake, id);
        if (!person_entry_is_at(under, viewing->association))
            under = g_hash_table_lookup(firsts, id);
        if (under)
            (void)g_hash_table_insert(folded, entry, (void *)under);
        else
            (void)g_hash_table_insert(firsts, (char *)id, entry);
    }
    return folded;
}

/* Frees `found`, and returns its entries with each linked record replaced by its person's, once. */
static GPtrArray *each_once(const struct viewing *viewing, GPtrArray *found)
{
    g_autoptr(GPtrArray) entries = found;
    g_autoptr(GHashTable) folded = folded_entries(viewing);
    GPtrArray *once = g_ptr_array_new(), *others = g_ptr_array_new();
    for (guint i = 0; i < entries->len; i++) {
        void *under = g_hash_table_lookup(folded, entries->pdata[i]);
        if (!under)
            g_ptr_array_add(once, entries->pdata[i]);
        else if (!g_ptr_array_find(entries, under, NULL) && !g_ptr_array_find(others, under, NULL))
            g_ptr_array_add(others, under);
    }
    g_ptr_array_extend_and_steal(once, others);
    return once;
}

static GPtrArray *entries_on_no_list(const struct viewing *viewing)
{
    const GPtrArray *all = person_directory_sorted(viewing->intake, "");
    GPtrArray *entries = g_ptr_array_new();
    for (guint i = 0; i < all->len; i++) {
        if (person_entry_is_known_at(all->pdata[i], viewing->association) &&
            !person_entry_is_at(all->pdata[i], viewing->association))
            g_ptr_array_add(entries, all->pdata[i]);
    }
    return entries;
}

static GPtrArray *entries_with_notices(const struct viewing *viewing)
{
    const GPtrArray *all = person_directory_sorted(viewing->intake, "");
    GPtrArray *entries = g_ptr_array_new();
    for (guint i = 0; i < all->len; i++) {
        const struct person_entry *entry = all->pdata[i];
        if ((json_object_get(entry->sanctions_elsewhere, viewing->association) ||
             json_object_get(entry->reversals, viewing->association) ||
             g_strcmp0(entry->history_claimed_at, viewing->association) == 0) &&
            person_entry_is_known_at(entry, viewing->association))
            g_ptr_array_add(entries, all->pdata[i]);
    }
    return entries;
}

struct renamed {
    const struct viewing *viewing;
    GPtrArray *entries;
};

static void add_renamed(void *context, const char *person, const char *name)
{
    const struct renamed *found = context;
    const struct person_entry *entry =
        viewing_entry(found->viewing, person_directory_continued(found->viewing->intake, person));
    (void)name;
    if (entry && viewing_is_open(found->viewing, entry) &&
        !g_ptr_array_find(found->entries, entry, NULL))
        g_ptr_array_insert(found->entries, 0, (void *)entry);
}

/* Those with a similar name.  For a coordinator, someone who had the typed name or address comes first.  NULL: see
 * the error. */
static GPtrArray *entries_near(const struct viewing *viewing, const char *typed,
                               struct wf_error *error)
{
    g_autoptr(GPtrArray) entries = viewing_find(viewing, viewing->association, typed, WF_NAME_NEAR);
    bool is_address = strchr(typed, '@');
    struct read_asked asked;
    if (!viewing->is_staff || viewing->question->role != STAFF_COORDINATOR)
        return g_steal_pointer(&entries);
    if (read_asked_begin(&asked, viewing->intake, viewing->question, error))
        return NULL;
    wf_put_text(asked.arguments, is_address ? "email" : "find", typed);
    json_auto_t *known = read_recognize(&asked, error);
    json_decref(asked.arguments);
    if (known && !is_address)
        person_earlier_names_search(viewing->intake, typed, add_renamed,
                                    &(struct renamed){viewing, entries});
    const struct person_entry *entry =
        viewing_entry(viewing, wf_text_in(known, is_address ? "addressed" : "named"));
    if (entry && !g_ptr_array_find(entries, entry, NULL))
        g_ptr_array_insert(entries, 0, (void *)entry);
    return known ? g_steal_pointer(&entries) : NULL;
}

/* "ids": the IDs of the association's people.  The first of these arguments that is given selects them:
 *   {find}           those who match the typed text
 *   {near}           up to NEAR_MAX of entries_near()
 *   {quoted}         those whose application or invoice has the typed number
 *   {besides}        viewing_other_records() of that person
 *   {onNoList}       the raters and others whom its portal entered, who have a page but are on none of its lists
 *   {withNotices}    those with a sanction elsewhere, a reversed correction, or a claim to an earlier record
 * These narrow the result:
 *   {once}           a linked record is replaced by its person's entry
 *   {diedElsewhere}  only those whose death the association has not recorded itself
 *   {withoutEmail}   only the living who have no address; ignored with {diedElsewhere} */
json_t *viewing_ids(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *typed = wf_text_in(asked, "find"), *near = wf_text_in(asked, "near"),
               *besides = wf_text_in(asked, "besides"), *quoted = wf_text_in(asked, "quoted");
    bool without_email = wf_flag_in(asked, "withoutEmail"),
         only_died_elsewhere = wf_flag_in(asked, "diedElsewhere");
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    g_autoptr(GPtrArray) entries =
        typed[0]     ? viewing_find(viewing, viewing->association, typed, WF_NAME_MATCHES)
        : near[0]    ? entries_near(viewing, near, error)
        : quoted[0]  ? viewing_quoted(viewing, quoted, error)
        : besides[0] ? viewing_other_records(viewing, besides)
        : wf_flag_in(asked, "withNotices") ? entries_with_notices(viewing)
        : wf_flag_in(asked, "onNoList")    ? entries_on_no_list(viewing)
                                           : viewing_entries(viewing);
    if (!entries)
        return NULL;
    if (wf_flag_in(asked, "once"))
        entries = each_once(viewing, entries);
    for (guint i = 0; i < entries->len && (!near[0] || i < NEAR_MAX); i++) {
        const struct person_entry *entry = entries->pdata[i];
        if (!is_asked_for(asked, entry))
            continue;
        if (only_died_elsewhere ? person_entry_died_elsewhere(entry, viewing->association)
                                : !without_email || (!entry->email[0] && !entry->has_died))
            g_ptr_array_add(ids, (char *)entry->id);
    }
    json_t *answer = wf_view_ids(asked, (const char *const *)ids->pdata, ids->len);
    if (viewing->is_staff && person_directory_is_incomplete(viewing->intake))
        wf_put_flag(answer, "isIncomplete", true);
    return answer;
}

/* Whether someone else at the association has this name.  People of one name are neighbors in the sorted list. */
static bool has_namesake(const struct viewing *viewing, const struct person_entry *entry)
{
    const GPtrArray *sorted = person_directory_sorted(viewing->intake, "");
    const struct person_entry *const *all = (const struct person_entry *const *)sorted->pdata;
    size_t count = sorted->len;
    const struct person_entry *const *at =
        bsearch(&entry, all, count, sizeof(void *), person_entry_order);
    WF_ASSERT(at);
    while (at > all && strcmp(at[-1]->sort_key, entry->sort_key) == 0)
        at--;
    for (; at < all + count && strcmp((*at)->sort_key, entry->sort_key) == 0; at++) {
        if (*at != entry && person_entry_is_at(*at, viewing->association))
            return true;
    }
    return false;
}

static void add_linked(const struct viewing *viewing, json_t *rows)
{
    g_autoptr(GHashTable) folded = folded_entries(viewing);
    const GPtrArray *entries = person_directory_linked(viewing->intake);
    for (guint i = 0; i < entries->len; i++) {
        const struct person_entry *entry = entries->pdata[i],
                                  *under = g_hash_table_lookup(folded, entry);
        json_t *row = under ? json_object_get(rows, under->id) : NULL;
        if (!row)
            continue;
        if (!json_object_get(row, "linked"))
            wf_put(row, "linked", json_array());
        wf_append(json_object_get(row, "linked"),
                  json_pack("{s:s s:s s:s}", "id", entry->id, "name", entry->name, "email",
                            viewing_email(viewing, entry)));
    }
}

/* "rows" {ids, waitingFor}: for each of these people who waits for the association's answer about that provider, a list
 * of the entries as [from, until, hundredths].  They are those whose "uncheckedProvider" is that one. */
static json_t *waiting_rows(const struct viewing *viewing, char **ids, const char *provider)
{
    json_auto_t *rows = json_object();
    for (char **id = ids; *id; id++) {
        /* A damaged record must not keep the coordinator from answering for the others. */
        if (!viewing_entry(viewing, *id) || viewing_load(viewing, *id, &(struct wf_error){0}))
            continue;
        json_auto_t *hours = json_array();
        FOR_EACH (one, activities, viewing->state) {
            if (!one->peer && strcmp(one->provider, provider) == 0 &&
                strcmp(one->unchecked_at, viewing->association) == 0)
                wf_append(hours, json_pack("[iii]", one->from, one->until, one->rsc));
        }
        if (json_array_size(hours) > 0)
            wf_put(rows, *id, json_incref(hours));
    }
    return json_incref(rows);
}

/* "rows" {ids} */
json_t *viewing_rows(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    g_auto(GStrv) ids = g_strsplit(wf_text_in(asked, "ids"), " ", 0);
    if (viewing->is_staff && wf_text_in(asked, "waitingFor")[0])
        return waiting_rows(viewing, ids, wf_text_in(asked, "waitingFor"));
    json_auto_t *rows = json_object();
    for (char **id = ids; *id; id++) {
        const struct person_entry *entry = viewing_entry(viewing, *id);
        if (!entry)
            continue;
        json_t *row = viewing_show(viewing, entry, TO_COORDINATOR_LIST, error);
        if (!row)
            return NULL;
        if (entry->name[0] && has_namesake(viewing, entry))
            wf_put_flag(row, "hasNamesake", true);
        wf_put(rows, *id, row);
    }
    add_linked(viewing, rows);
    return json_incref(rows);
}

/* Whether the record has the address with which staff or an import entered it. */
static bool is_as_entered(const struct viewing *viewing, const struct person_entry *entry)
{
    return !entry->addressed_at && viewing_load(viewing, entry->id, &(struct wf_error){0}) == 0 &&
           !viewing->state->keeper[0];
}

/* True if staff have said that two records with one address are two people.  That is inferred:
 * staff entered both under different names, and at least one has a generated ID. */
static bool are_known_as_two_people(const struct viewing *viewing, const struct person_entry *one,
                                    const struct person_entry *other)
{
    return (g_str_has_prefix(one->id, "e-") || g_str_has_prefix(other->id, "e-")) &&
           !wf_names_are_same(one->name, other->name) && is_as_entered(viewing, one) &&
           is_as_entered(viewing, other);
}

/* "doubles": pairs of records with one email address, which may be one person's */
json_t *viewing_doubles(void *viewing, const json_t *asked, struct wf_error *error)
{
    g_autoptr(GPtrArray) entries = viewing_entries(viewing);
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    json_t *pairs = json_array();
    (void)error;
    for (guint i = 0; i < entries->len && json_array_size(pairs) < DOUBLES_MAX; i++) {
        const struct person_entry *entry = entries->pdata[i];
        if (!is_asked_for(asked, entry) || entry->join_order) /* "joins" has that one */
            continue;
        char *email = wf_email_key(entry->email);
        const struct person_entry *first = g_hash_table_lookup(seen, email);
        if (first && email[0] && viewing_is_open(viewing, first) &&
            viewing_is_open(viewing, entry) && !are_known_as_two_people(viewing, first, entry))
            wf_append(pairs, json_pack("{s:s s:s s:s}", "id", first->id, "name", first->name,
                                       "other", entry->id));
        (void)g_hash_table_insert(seen, email, (void *)entry);
    }
    return json_pack("{s:o}", "pairs", pairs);
}

/* A key is the ID of the record that continues, a space, and the ID of one that ended in it. */
static int find_ended(void *context, struct wf_sorted_list *list, struct wf_error *error)
{
    const struct viewing *viewing = context;
    g_autoptr(GPtrArray) entries = viewing_entries(viewing);
    (void)error;
    for (guint i = 0; i < entries->len; i++) {
        const struct person_entry *entry = entries->pdata[i];
        g_autoptr(GPtrArray) ended =
            entry->others
                ? person_directory_joined(viewing->intake, entry->id, viewing->association)
                : NULL;
        for (guint k = 0; ended && k < ended->len; k++) {
            g_autofree char *key =
                g_strjoin(" ", entry->id, ((const struct person_entry *)ended->pdata[k])->id, NULL);
            wf_sorted_list_add(list, key, 0);
        }
    }
    return 0;
}

/* "ended": a slice of {id, into, at}, of the records that ended in one of the association's.  `at` is the last join
 * of the one that continues. */
json_t *viewing_ended(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    struct wf_sorted_source from = {person_directory_mirror(viewing->intake), viewing->association,
                                    ENDED_AT_ONCE, find_ended, context};
    struct wf_slice slice;
    g_autoptr(wf_sorted_list) list = wf_sorted_list_slice(&from, asked, &slice, error);
    json_auto_t *answer = slice.answer;
    for (size_t i = slice.from; i < slice.to; i++) {
        g_auto(GStrv) ids = g_strsplit(wf_sorted_list_at(list, i)->key, " ", 2);
        wf_time at = 0;
        if (person_log_joined_at(wf_worker_store(viewing->intake->worker), ids[0], &at, error))
            return NULL;
        wf_append(slice.rows,
                  json_pack("{s:s s:s s:I}", "id", ids[1], "into", ids[0], "at", (json_int_t)at));
    }
    return json_incref(answer);
}

static wf_time undo_end(const struct viewing *viewing, wf_time due)
{
    return wf_worker_undo_end(viewing->intake->worker, due, viewing->association, WF_UNDO_PLAIN);
}

/* "erasures": {rows} of those that wait for an Undo */
json_t *viewing_erasures(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const GPtrArray *sorted = person_directory_sorted(viewing->intake, "");
    const struct person_entry *const *all = (const struct person_entry *const *)sorted->pdata;
    json_auto_t *rows = json_array();
    for (size_t i = 0; i < sorted->len && json_array_size(rows) < ERASURES_MAX; i++) {
        if (!is_asked_for(asked, all[i]) ||
            !person_entry_awaits_erasure(all[i], viewing->association))
            continue;
        if (viewing_load(viewing, all[i]->id, error))
            return NULL;
        const char *name =
            person_entry_is_known_at(all[i], viewing->association) ? all[i]->name : "";
        wf_time due = person_erasure_due(viewing->state, viewing->association);
        wf_append(rows, json_pack("{s:s s:s s:o*}", "id", all[i]->id, "name", name, "erasesAt",
                                  due == WF_NEVER ? NULL : json_integer(undo_end(viewing, due))));
    }
    return json_pack("{s:O}", "rows", rows);
}

/* {id, name} of the record under which this one goes on; NULL if the association no longer has it. */
static json_t *joined_side(const struct viewing *viewing, const char *id)
{
    const struct person_entry *entry =
        viewing_entry(viewing, person_directory_continued(viewing->intake, id));
    return entry ? json_pack("{s:s s:s}", "id", entry->id, "name", entry->name) : NULL;
}

/* "joins" {person?}: {rows} of the association's joins that wait for an Undo or have failed, each {id, into, at,
 * waits, hasFailed, ends?, stays?}.  With a person, only those of their record. */
json_t *viewing_joins(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const GPtrArray *sorted = person_directory_sorted(viewing->intake, "");
    const char *person = wf_text_in(asked, "person");
    /* The two records carry out a join in a moment, so an order that is still there after a minute was refused. */
    wf_time failed_by = wf_worker_now(viewing->intake->worker) - WF_MINUTE;
    json_t *rows = json_array();
    (void)error;
    for (guint i = 0; i < sorted->len && json_array_size(rows) < JOINS_MAX; i++) {
        const struct person_entry *entry = sorted->pdata[i];
        const struct person_join_order *order = entry->join_order;
        if (!order || !wf_is_staff_of(order->actor, viewing->association) ||
            !is_asked_for(asked, entry) ||
            !is_asked_for(asked, person_directory_get(viewing->intake, order->into)))
            continue;
        json_auto_t *ends = joined_side(viewing, entry->id);
        json_auto_t *stays = joined_side(viewing, order->into);
        const char *one = wf_text_in(ends, "id"), *other = wf_text_in(stays, "id");
        /* Nothing is left to tell if both are gone, or have become one in another way. */
        if (strcmp(one, other) != 0 &&
            (!person[0] || strcmp(person, one) == 0 || strcmp(person, other) == 0))
            wf_append(rows, json_pack("{s:s s:s s:I s:b s:b s:O* s:O*}", "id", entry->id, "into",
                                      order->into, "at", (json_int_t)undo_end(viewing, order->due),
                                      "waits", !order->asked_at, "hasFailed",
                                      order->asked_at && order->asked_at <= failed_by, "ends", ends,
                                      "stays", stays));
    }
    return json_pack("{s:o}", "rows", rows);
}
