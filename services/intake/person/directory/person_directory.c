/* An in-memory directory of all people, for staff's lists and searches.  Names and addresses are stored sealed, so the
 * store cannot search or sort them.  A mirror (wf_mirror.h) hands each changed record to take_people(), which decrypts
 * it into a struct person_entry and files that by ID, name, and email address.  person_directory_plan() is the writing
 * side: it marks a record for the mirror in the commit that changes it.  An entry's sets of associations are strings of
 * codes, each followed by a space, which has_word() tests.  A record has "ended" if it was joined into another, which
 * "continues". */
#include "person_directory.h"

#include "intake.h"
#include "intake_part.h"
#include "person_belonging_core.h"
#include "person_codec.h"
#include "person_mixed_records.h"
#include "person_sanction_notices.h"
#include "person_sender.h"
#include "person_tier.h"
#include "policy_watch.h"
#include "wf_arena.h"
#include "wf_email.h"
#include "wf_json_array.h"
#include "wf_loading.h"
#include "wf_log.h"
#include "wf_member.h"
#include "wf_mirror.h"
#include "wf_people.h"
#include "wf_wipe.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

enum { PROFILE_ARENA = 128 * 1024 };
/* An index for each person whose address was replaced.  Its members are the earlier addresses, sealed. */
#define EARLIER_ADDRESSES "addresses:"
/* An index for each record that ended in another, with the name and the address that it had then, sealed.  The record
 * itself copies those of the one that continues. */
#define ENDED_AS "ended-as:"
enum {
    JOINS_MAX = 32 /* two records that are joined into each other make a circle for a moment */
};
enum { JOINED_MAX = 64, NAMED_MAX = 3 };

struct person_directory {
    struct wf_mirror *mirror;
    GHashTable *entries;   /* by ID; owns them */
    GHashTable *sorted;    /* association, or "" for all -> its entries; made when first needed */
    GHashTable *addresses; /* lower case -> list of entries */
    GHashTable *endorsed;  /* a pair of names -> list of entries */
    GHashTable *unopened;  /* the IDs of those whose name or address is damaged */
    struct wf_names *names, *former_names, *ended_names;
    wf_time refresh_at;
    struct person_state state; /* room to read one record */
};

/* ---- whose person it is ---- */

static bool has_word(const char *words, const char *word)
{
    size_t length = strlen(word);
    for (const char *at = words; *at; at = strchr(at, ' ') + 1) {
        if (strncmp(at, word, length) == 0 && at[length] == ' ')
            return true;
    }
    return false;
}

static void add_word(struct wf_buffer *words, const char *word)
{
    if (!has_word(wf_buffer_string(words), word))
        wf_buffer_format(words, "%s ", word);
}

/* Fills in the entry's sets `associations`, `open_to`, `named_at`, `withheld`, `mistaken`, and `unproven`. */
static void list_associations(const struct intake *intake, const struct person_state *state,
                              struct person_entry *entry)
{
    struct person_associations candidates, keeper_serves;
    struct wf_buffer listed = {0}, open_to = {0}, withheld_at = {0}, mistaken = {0}, named = {0};
    person_served_by(intake, state->keeper, &keeper_serves);
    person_associations(state, &candidates);
    for (int32_t i = 0; i < keeper_serves.count; i++)
        person_associations_add(&candidates, keeper_serves.ids[i]);
    for (int32_t i = 0; i < candidates.count && state->state == PERSON_KNOWN; i++) {
        enum person_tie tie = person_tie_to(state, candidates.ids[i], &keeper_serves);
        if (tie >= PERSON_ENTERED)
            wf_buffer_format(&open_to, "%s ", candidates.ids[i]);
        /* Someone who was only entered, such as a rater, is listed only if they are enrolled. */
        if (tie == PERSON_ENTERED ? person_enrolment_at(state, candidates.ids[i]) != NULL
                                  : tie > PERSON_STRANGER)
            wf_buffer_format(&listed, "%s ", candidates.ids[i]);
        if (person_is_only_named(state, candidates.ids[i]))
            add_word(&named, candidates.ids[i]);
    }
    entry->named_at = g_strdup(wf_buffer_string(&named));
    wf_buffer_fini(&named);
    entry->associations = g_strdup(wf_buffer_string(&listed));
    entry->open_to = g_strdup(wf_buffer_string(&open_to));
    for (int32_t i = 0; i < state->known.hold_count; i++) {
        const char *association = state->known.holds[i].association;
        add_word(person_is_mistaken_at(state, association) ? &mistaken : &withheld_at, association);
    }
    struct wf_buffer unproven = {0};
    for (int32_t i = 0; i < state->known.unproven_count; i++) {
        const char *association = state->known.unproven[i].association;
        if (person_is_unproven_at(state, association) &&
            !person_shows_name(state, association, &keeper_serves))
            add_word(&unproven, association);
    }
    entry->unproven = g_strdup(wf_buffer_string(&unproven));
    wf_buffer_fini(&unproven);
    entry->withheld = g_strdup(wf_buffer_string(&withheld_at));
    entry->mistaken = g_strdup(wf_buffer_string(&mistaken));
    wf_buffer_fini(&mistaken);
    wf_buffer_fini(&withheld_at);
    wf_buffer_fini(&listed);
    wf_buffer_fini(&open_to);
}

/* Lists the associations whose erasure is done or, without `is_done`, still to come. */
static char *list_erasures(const struct person_state *state, bool is_done)
{
    GString *words = g_string_new(NULL);
    FOR_EACH (erasure, erasures, state) {
        if ((erasure->due == 0) == is_done)
            g_string_append_printf(words, "%s ", erasure->association);
    }
    return g_string_free(words, false);
}

static char *list_deaths(const struct person_state *state)
{
    GString *words = g_string_new(NULL);
    for (int32_t i = 0; i < state->death_count; i++)
        g_string_append_printf(words, "%s ", state->deaths[i].association);
    return g_string_free(words, false);
}

bool person_entry_is_erased_at(const struct person_entry *entry, const char *association)
{
    return has_word(entry->erased, association);
}

bool person_entry_awaits_erasure(const struct person_entry *entry, const char *association)
{
    return has_word(entry->erasing, association);
}

#define ON_A_REGISTRY "*"

static void list_endorsers(const struct person_state *state, struct wf_buffer *words)
{
    for (int32_t i = 0; i < state->span_count && state->state == PERSON_KNOWN; i++) {
        const struct person_span *span = &state->spans[i];
        if (!span->linked_at[0] && !person_is_erased_at(state, span->association))
            add_word(words, span->is_verified ? span->association : ON_A_REGISTRY);
    }
}

/* A fingerprint of what person_tie_to() and person_doubt_at() read, to detect a stale cache. */
static const char *fingerprint_ties(const struct person_state *state, struct wf_buffer *words)
{
    struct person_associations all;
    person_associations_on_record(state, &all);
    wf_buffer_format(words, "%d %s %d ", state->state, state->keeper, state->known.named_count);
    for (int32_t i = 0; i < all.count; i++)
        wf_buffer_format(words, "%s:%d:%d:%d:%d ", all.ids[i], person_belongs_to(state, all.ids[i]),
                         person_is_only_named(state, all.ids[i]),
                         person_doubt_at(state, all.ids[i], &all),
                         policy_watch_is_needed(state, all.ids[i]));
    for (int32_t i = 0; i < state->known.hold_count; i++)
        wf_buffer_format(words, "%s:%d ", state->known.holds[i].association,
                         person_doubt_at(state, state->known.holds[i].association, &all));
    for (int32_t i = 0; i < state->known.unproven_count; i++)
        wf_buffer_format(words, "%s:%d ", state->known.unproven[i].association,
                         person_is_unproven_at(state, state->known.unproven[i].association));
    FOR_EACH (enrolment, enrolments, state)
        add_word(words, enrolment->association);
    for (int32_t i = 0; i < state->known.claim_count; i++) {
        const struct person_claim *claim = &state->known.claims[i];
        wf_buffer_format(words, "%s:%d:%d ", person_claim_party(claim), claim->finding,
                         claim->is_ruled);
    }
    for (int32_t i = 0; i < state->link_count && all.count > 1; i++) {
        if (state->links[i].role == LINKED_APPLICANT)
            wf_buffer_format(words, "%s ", state->links[i].application);
    }
    return wf_buffer_string(words);
}

bool person_entry_is_open_to(const struct person_entry *entry, const char *association)
{
    return has_word(entry->open_to, association);
}

const char *person_entry_withheld(const struct person_entry *entry, const char *association)
{
    return has_word(entry->withheld, association) ? PERSON_EMAIL_HELD : PERSON_EMAIL_WITHHELD;
}

bool person_entry_is_at(const struct person_entry *entry, const char *association)
{
    return has_word(entry->associations, association);
}

bool person_entry_is_named_at(const struct person_entry *entry, const char *association)
{
    return entry->named_at && has_word(entry->named_at, association);
}

bool person_entry_is_shared(const struct person_entry *entry, const char *association)
{
    size_t own = person_entry_is_at(entry, association) ? strlen(association) + 1 : 0;
    return strlen(entry->associations) > own;
}

bool person_entry_died_elsewhere(const struct person_entry *entry, const char *association)
{
    return entry->has_died && !has_word(entry->died_at, association);
}

static bool is_pick_at(const struct person_entry *entry, const char *association)
{
    return entry->pick && g_strcmp0(entry->pick->association, association) == 0;
}

const char *person_directory_picked(const struct intake *intake, const char *id,
                                    const char *association)
{
    const struct person_entry *entry = person_directory_get(intake, id);
    return is_pick_at(entry, association)
               ? person_directory_continued(intake, entry->pick->supervisor)
               : id;
}

bool person_entry_is_known_at(const struct person_entry *entry, const char *association)
{
    return person_entry_is_at(entry, association) || person_entry_is_open_to(entry, association) ||
           is_pick_at(entry, association);
}

/* ---- who has or had an address ---- */

static void wipe_and_free(void *address)
{
    explicit_bzero(address, strlen(address));
    g_free(address);
}

static void add_address(GPtrArray *addresses, const char *email)
{
    char *lower = wf_email_key(email);
    if (lower[0] && !g_ptr_array_find_with_equal_func(addresses, lower, g_str_equal, NULL))
        g_ptr_array_add(addresses, lower);
    else
        wipe_and_free(lower);
}

typedef GSList *filing_f(GSList *list, void *entry);

/* Applies `change`, which adds or removes the entry, to the list under `key`. */
static void file_under(GHashTable *table, const char *key, const struct person_entry *entry,
                       filing_f *change)
{
    GSList *list = change(g_hash_table_lookup(table, key), (void *)entry);
    if (list)
        (void)g_hash_table_insert(table, g_strdup(key), list);
    else
        (void)g_hash_table_remove(table, key);
}

static void file_entry(struct person_directory *directory, const struct person_entry *entry,
                       filing_f *change)
{
    for (guint i = 0; i < entry->addresses->len; i++)
        file_under(directory->addresses, entry->addresses->pdata[i], entry, change);
    for (char **pair = entry->name_pairs; pair && *pair; pair++)
        file_under(directory->endorsed, *pair, entry, change);
}

static gint compare_ids(const void *one, const void *other)
{
    return strcmp(((const struct person_entry *)one)->id, ((const struct person_entry *)other)->id);
}

/* The list is kept by ID, so that its order does not depend on when each record was read. */
static GSList *with(GSList *list, void *entry)
{
    return g_slist_insert_sorted(list, entry, compare_ids);
}

static GSList *without(GSList *list, void *entry)
{
    return g_slist_remove(list, entry);
}

static void take_sealed(void *list, struct wf_bytes member, struct wf_bytes value)
{
    (void)value;
    g_ptr_array_add(list, g_bytes_new(member.data, member.length));
}

static int read_earlier_addresses(const struct intake *intake, const char *id, GPtrArray *addresses,
                                  struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    g_autofree char *index = g_strconcat(EARLIER_ADDRESSES, id, NULL);
    g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref);
    int result = wf_store_hash(store, wf_partition(id), index, take_sealed, list, error);
    for (guint i = 0; i < list->len && result == 0; i++) {
        struct wf_bytes sealed = {g_bytes_get_data(list->pdata[i], NULL),
                                  g_bytes_get_size(list->pdata[i])};
        struct wf_buffer email = {0};
        result = wf_people_open(store, intake->person_key, id, "email", sealed, &email, error);
        add_address(addresses, wf_buffer_string(&email));
        wf_buffer_fini(&email);
    }
    return result;
}

/* Indexes the replaced address in the same commit as the change.  Otherwise a staff member's own
 * record would briefly not match their address, and they could act on it. */
static void keep_earlier_address(struct wf_plan *plan, const char *id,
                                 const struct person_state *before,
                                 const struct person_state *after)
{
    if (!before->email.length || !after->email.length ||
        memcmp(&before->email, &after->email, sizeof after->email) == 0)
        return;
    g_autofree char *index = g_strconcat(EARLIER_ADDRESSES, id, NULL);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of(index),
                                           .member = {before->email.bytes, before->email.length},
                                           .value = {(const uint8_t *)"1", 1}});
}

const GSList *person_directory_ever_at(const struct intake *intake, const char *email)
{
    g_autofree char *lower = wf_email_key(email);
    return g_hash_table_lookup(intake->person->directory->addresses, lower);
}

/* ---- endorsed professionals ---- */

static void note_endorsed(struct person_entry *entry, const struct person_state *state)
{
    struct wf_buffer words = {0};
    list_endorsers(state, &words);
    if (words.length > 0) {
        entry->endorsed_at = g_strdup(wf_buffer_string(&words));
        entry->name_pairs = wf_name_pairs(entry->name);
    }
    wf_buffer_fini(&words);
    entry->pick = state->pick.by[0] ? g_memdup2(&state->pick, sizeof state->pick) : NULL;
    size_t count = state->state == PERSON_KNOWN ? (size_t)state->recognition_count : 0;
    entry->recognized = count ? g_new0(char *, 2 * count + 1) : NULL;
    for (size_t i = 0; i < count; i++) {
        entry->recognized[2 * i] = g_strdup(state->recognitions[i].association);
        entry->recognized[2 * i + 1] = g_strdup(state->recognitions[i].as);
    }
}

bool person_entry_is_endorsed(const struct person_entry *entry, const char *association)
{
    return entry->endorsed_at && !person_entry_is_erased_at(entry, association) &&
           (has_word(entry->endorsed_at, ON_A_REGISTRY) ||
            has_word(entry->endorsed_at, association));
}

const struct person_entry *person_directory_registered(const struct intake *intake, const char *id,
                                                       const char *association)
{
    const struct person_entry *entry =
        person_directory_get(intake, person_directory_continued(intake, id));
    const char *linked = person_entry_recognized_as(entry, association);
    if (linked && linked[0])
        entry = person_directory_get(intake, person_directory_continued(intake, linked));
    return entry->endorsed_at && has_word(entry->endorsed_at, ON_A_REGISTRY) ? entry : NULL;
}

const char *person_entry_recognized_as(const struct person_entry *entry, const char *association)
{
    for (char **at = entry->recognized; at && *at; at += 2) {
        if (strcmp(*at, association) == 0)
            return at[1];
    }
    return NULL;
}

GPtrArray *person_directory_suggest(const struct intake *intake, const char *name,
                                    const char *association, const char *except)
{
    GPtrArray *found = g_ptr_array_new();
    g_auto(GStrv) pairs = wf_name_pairs(name);
    for (char **pair = pairs; *pair; pair++) {
        for (const GSList *at = g_hash_table_lookup(intake->person->directory->endorsed, *pair); at;
             at = at->next) {
            const struct person_entry *entry = at->data;
            bool has_last_name = pair == pairs || strcmp(*pair, entry->name_pairs[0]) == 0;
            if (has_last_name && person_entry_is_endorsed(entry, association) &&
                strcmp(entry->id, except) != 0 && !has_word(entry->mistaken, association) &&
                !g_ptr_array_find(found, entry, NULL))
                g_ptr_array_add(found, at->data);
        }
    }
    g_ptr_array_sort(found, person_entry_order);
    return found;
}

/* ---- records that ended in another ---- */

static void keep_ended(struct wf_plan *plan, const char *id, const char *what,
                       const struct person_sealed *text)
{
    g_autofree char *index = g_strconcat(ENDED_AS, id, NULL);
    if (text->length)
        wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                               .name = wf_bytes_of(index),
                                               .member = wf_bytes_of(what),
                                               .value = {text->bytes, text->length}});
}

/* `texts` is two buffers, for the name and the address.  The index has only the members "name" and "email", so the
 * length tells them apart. */
static void take_ended(void *texts, struct wf_bytes member, struct wf_bytes value)
{
    bool is_email = member.length == strlen("email");
    wf_buffer_append(&((struct wf_buffer *)texts)[is_email], value.data, value.length);
}

static char *list_associations_that_knew(const struct intake *intake,
                                         const struct person_state *state)
{
    struct person_associations keeper_serves;
    GString *words = g_string_new(NULL);
    person_served_by(intake, state->keeper, &keeper_serves);
    for (int i = 0; i < intake->policy.book->count; i++) {
        const char *association = intake->policy.book->associations[i].id;
        if (person_was_known_at(state, association, &keeper_serves) &&
            !person_is_erased_at(state, association) && !person_is_held_at(state, association))
            g_string_append_printf(words, "%s ", association);
    }
    return g_string_free(words, false);
}

static void free_ended(struct person_ended *ended)
{
    if (!ended)
        return;
    wipe_and_free(ended->name);
    wipe_and_free(ended->email);
    g_free(ended->known_at);
    g_free(ended);
}

/* Reads the name and address that a record had when it was joined.  NULL: see the error. */
static struct person_ended *read_ended(const struct intake *intake, const char *id,
                                       struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    g_autofree char *index = g_strconcat(ENDED_AS, id, NULL);
    struct person_ended *ended = g_new0(struct person_ended, 1);
    struct wf_buffer sealed[2] = {0};
    int result = wf_store_hash(store, wf_partition(id), index, take_ended, sealed, error);
    for (size_t i = 0; i < G_N_ELEMENTS(sealed); i++) {
        struct wf_buffer text = {0};
        if (result == 0 && sealed[i].length)
            result = wf_people_open(store, intake->person_key, id, i ? "email" : "name",
                                    wf_buffer_bytes(&sealed[i]), &text, error);
        *(i ? &ended->email : &ended->name) = g_strdup(wf_buffer_string(&text));
        wf_buffer_fini(&text);
        wf_buffer_fini(&sealed[i]);
    }
    ended->known_at = list_associations_that_knew(intake, &intake->person->directory->state);
    if (result)
        g_clear_pointer(&ended, free_ended);
    return ended;
}

GPtrArray *person_directory_joined(const struct intake *intake, const char *id,
                                   const char *association)
{
    GPtrArray *all = g_ptr_array_new();
    const struct person_entry *entry = person_directory_get(intake, id);
    /* Collect the records that were joined into this one, breadth first, and then keep those that the association
     * knew. */
    for (guint next = 0; entry; entry = next < all->len ? all->pdata[next++] : NULL) {
        for (char **other = entry->others; other && *other && all->len < JOINED_MAX; other++)
            g_ptr_array_add(all, (void *)person_directory_get(intake, *other));
    }
    for (guint i = all->len; association && i-- > 0;) {
        entry = all->pdata[i];
        if (!entry->ended || !has_word(entry->ended->known_at, association))
            (void)g_ptr_array_remove_index(all, i);
    }
    return all;
}

bool person_directory_ended_as(const struct intake *intake, const struct person_entry *entry,
                               const char *association, const char *text)
{
    if (!entry->others || !text[0])
        return false;
    g_autoptr(GPtrArray) records = person_directory_joined(intake, entry->id, association);
    bool had = false;
    for (guint i = 0; i < records->len; i++) {
        const struct person_ended *ended = ((const struct person_entry *)records->pdata[i])->ended;
        had |= strchr(text, '@') ? wf_email_is_same(text, ended->email)
                                 : wf_names_are_same(text, ended->name);
    }
    return had;
}

bool person_directory_had_address(const struct intake *intake, const struct person_entry *entry,
                                  const char *association, const char *email)
{
    if (!person_entry_is_open_to(entry, association))
        return person_directory_ended_as(intake, entry, association, email);
    g_autoptr(GPtrArray) records = person_directory_joined(intake, entry->id, association);
    bool had = false;
    for (const GSList *at = person_directory_ever_at(intake, email); at; at = at->next)
        had |= at->data == entry || g_ptr_array_find(records, at->data, NULL);
    return had;
}

struct ended_search {
    const struct intake *intake;
    const char *association;
    wf_names_found *found;
    void *context;
};

static void follow_ended(void *context, void *found, enum wf_name_match match)
{
    const struct ended_search *search = context;
    const struct person_entry *entry = found;
    if (has_word(entry->ended->known_at, search->association))
        search->found(search->context,
                      (void *)person_directory_get(
                          search->intake, person_directory_continued(search->intake, entry->id)),
                      match);
}

void person_directory_search_ended(const struct intake *intake, const char *search,
                                   const char *association, wf_names_found *found, void *context)
{
    struct ended_search following = {intake, association, found, context};
    g_autofree char *typed = g_strstrip(g_strdup(search));
    struct person_entry *by_id = g_hash_table_lookup(intake->person->directory->entries, typed);
    if (by_id && by_id->ended)
        follow_ended(&following, by_id, WF_NAME_MATCHES);
    if (!strchr(typed, '@')) {
        (void)wf_names_search(intake->person->directory->ended_names, typed, follow_ended,
                              &following);
        return;
    }
    for (const GSList *at = person_directory_ever_at(intake, typed); at; at = at->next) {
        const struct person_ended *ended = ((const struct person_entry *)at->data)->ended;
        if (ended && wf_email_is_same(ended->email, typed))
            follow_ended(&following, at->data, WF_NAME_MATCHES);
    }
}

/* ---- reading records ---- */

static void free_entry(void *item)
{
    struct person_entry *entry = item;
    const char *const texts[] = {
        entry->id,       entry->name,    entry->email,        entry->sort_key,
        entry->location, entry->postal,  entry->associations, entry->joined,
        entry->open_to,  entry->erased,  entry->erasing,      entry->withheld,
        entry->mistaken, entry->died_at, entry->named_at,     entry->unproven};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        explicit_bzero((char *)texts[i], strlen(texts[i]));
        g_free((char *)texts[i]);
    }
    g_ptr_array_unref(entry->addresses);
    g_free((void *)entry->bare_words);
    if (entry->former)
        g_array_unref(entry->former);
    g_strfreev(entry->others);
    g_strfreev(entry->postals);
    for (char **pair = entry->name_pairs; pair && *pair; pair++)
        wipe_and_free(*pair);
    g_free(entry->name_pairs);
    g_free(entry->endorsed_at);
    g_strfreev(entry->recognized);
    g_free(entry->pick);
    json_decref(entry->sanctions_elsewhere);
    json_decref(entry->reversals);
    g_free(entry->join_order);
    g_free(entry->history_claimed_at);
    free_ended(entry->ended);
    g_free(entry);
}

static void clear_former(void *former)
{
    wipe_and_free(((struct person_former *)former)->name);
}

static void add_former(struct person_directory *directory, struct person_entry *entry,
                       const char *name)
{
    struct person_former former = {.name = g_strdup(name)};
    if (!entry->former) {
        entry->former = g_array_new(false, false, sizeof former);
        g_array_set_clear_func(entry->former, clear_former);
    }
    former.name_id = wf_names_add(directory->former_names, former.name, entry);
    (void)g_array_append_val(entry->former, former);
}

static void read_profile(struct person_directory *directory, struct person_entry *entry,
                         struct wf_bytes packed)
{
    struct wf_arena arena;
    if (packed.length == 0) {
        entry->location = g_strdup("");
        entry->postal = g_strdup("");
        return;
    }
    wf_arena_init(&arena, PROFILE_ARENA);
    const Endorse__V1__PersonProfileChanged *profile =
        (const void *)wf_unpack(&endorse__v1__person_profile_changed__descriptor, packed, &arena);
    entry->location = g_strdup(profile && profile->n_places ? profile->places[0] : "");
    entry->postal = g_strdup(profile && profile->n_addresses ? profile->addresses[0] : "");
    for (size_t i = 0; profile && i < profile->n_former_names; i++)
        add_former(directory, entry, profile->former_names[i]);
    wf_arena_clear(&arena);
    wf_arena_fini(&arena);
}

static void copy_lists(struct person_entry *entry, const struct person_state *state)
{
    if (state->other_count > 0)
        entry->others = g_new0(char *, (size_t)state->other_count + 1);
    for (int32_t i = 0; i < state->other_count; i++)
        entry->others[i] = g_strdup(state->others[i].id);
    if (state->contact_count > 0)
        entry->postals = g_new0(char *, 2 * (size_t)state->contact_count + 1);
    for (size_t i = 0; i < (size_t)state->contact_count; i++) {
        entry->postals[2 * i] = g_strdup(state->contacts[i].association);
        entry->postals[2 * i + 1] = g_strdup(state->contacts[i].postal);
    }
}

#define LINKED " linked" /* names a sorted list, and is no association's code */

/* The index in the sorted list that the entry has, or would get. */
static guint index_of(const GPtrArray *sorted, const struct person_entry *entry)
{
    guint low = 0;
    for (guint high = sorted->len; low < high;) {
        guint middle = low + (high - low) / 2;
        if (person_entry_order(&sorted->pdata[middle], &entry) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool is_sorted_under(const struct person_entry *entry, const char *association)
{
    if (!entry || entry->pick)
        return false;
    if (strcmp(association, LINKED) == 0)
        return entry->recognized;
    return !association[0] || person_entry_is_at(entry, association);
}

/* Moves one entry in the sorted lists.  A full sort for each change would slow an import's
 * pages. */
static void keep_sorted(GHashTable *lists, const struct person_entry *old,
                        struct person_entry *entry)
{
    GHashTableIter all;
    void *association = NULL, *sorted = NULL;
    for (g_hash_table_iter_init(&all, lists);
         g_hash_table_iter_next(&all, &association, &sorted);) {
        if (is_sorted_under(old, association))
            (void)g_ptr_array_remove_index(sorted, index_of(sorted, old));
        if (is_sorted_under(entry, association))
            g_ptr_array_insert(sorted, (gint)index_of(sorted, entry), entry);
    }
}

/* By association, its corrections that a portal has reversed, as [{detail, at}].  NULL: none. */
static json_t *person_reversals(const struct person_state *state)
{
    static const char *const names[PERSON_DETAILS] = {"name", "email", "residence", "language",
                                                      "profile"};
    json_t *all = NULL;
    for (size_t i = 0; i < PERSON_DETAILS && state->state == PERSON_KNOWN; i++) {
        const struct person_correction *one = &state->known.corrections[i];
        if (!one->reversed_at)
            continue;
        all = all ? all : json_object();
        if (!json_object_get(all, one->association))
            wf_put(all, one->association, json_array());
        wf_append(json_object_get(all, one->association),
                  json_pack("{s:s s:I}", "detail", names[i], "at", (json_int_t)one->reversed_at));
    }
    return all;
}

/* Adds or replaces the entry of the record that is in `directory->state`, and updates all indexes.  Takes ownership
 * of `ended`, which is NULL unless the record was joined into another. */
static void put_entry(const struct intake *intake, const struct wf_person_card *card,
                      struct wf_bytes profile, GPtrArray *addresses, struct person_ended *ended)
{
    struct person_directory *directory = intake->person->directory;
    const struct person_entry *old = g_hash_table_lookup(directory->entries, card->id);
    struct person_entry *entry = g_new(struct person_entry, 1);
    *entry = (struct person_entry){.id = g_strdup(card->id),
                                   .name = g_strdup(card->name),
                                   .email = g_strdup(card->email),
                                   .sort_key = wf_name_last_first(card->name)};
    list_associations(intake, &directory->state, entry);
    entry->erased = list_erasures(&directory->state, true);
    entry->erasing = list_erasures(&directory->state, false);
    entry->addressed_at = directory->state.addressed_at;
    entry->died_at = list_deaths(&directory->state);
    entry->has_died = directory->state.death_count > 0;
    entry->sanctions_elsewhere = person_sanction_notices(intake, &directory->state);
    entry->reversals = person_reversals(&directory->state);
    entry->joined = g_strdup(directory->state.joined);
    if (directory->state.history_claim.at)
        entry->history_claimed_at = g_strdup(directory->state.history_claim.association);
    if (directory->state.join_order.into[0])
        entry->join_order = g_memdup2(&directory->state.join_order, sizeof *entry->join_order);
    entry->addresses = g_ptr_array_ref(addresses);
    read_profile(directory, entry, profile);
    copy_lists(entry, &directory->state);
    note_endorsed(entry, &directory->state);
    entry->ended = ended;
    if (ended)
        ended->name_id = wf_names_add(directory->ended_names, ended->name, entry);
    if (old && old->ended)
        wf_names_remove(directory->ended_names, old->ended->name_id);
    if (old) {
        wf_names_remove(directory->names, old->name_id);
        for (guint i = 0; old->former && i < old->former->len; i++)
            wf_names_remove(directory->former_names,
                            g_array_index(old->former, struct person_former, i).name_id);
        file_entry(directory, old, without);
    }
    file_entry(directory, entry, with);
    entry->name_id = wf_names_add(directory->names, entry->name, entry);
    entry->words = wf_names_words(directory->names, entry->name_id);
    g_autofree char *bare = wf_name_before_comma(entry->name);
    entry->bare_words = name_words_read(bare);
    keep_sorted(directory->sorted, old, entry);
    (void)g_hash_table_replace(directory->entries, (char *)entry->id, entry);
}

/* Raises a condition for a name or address that cannot be decrypted.  The core never decrypts them,
 * so no dead letter would report the damage. */
static void note_unopened(struct intake *intake, const char *id, bool is_damaged)
{
    GHashTable *unopened = intake->person->directory->unopened;
    if (!(is_damaged ? g_hash_table_add(unopened, g_strdup(id))
                     : g_hash_table_remove(unopened, id)))
        return;
    guint count = 0;
    g_autofree void **ids = g_hash_table_get_keys_as_array(unopened, &count);
    g_autoptr(GString) detail = g_string_new(NULL);
    for (guint i = 0; i < count && i < NAMED_MAX; i++)
        g_string_append_printf(detail, "%sperson/%s", i ? ", " : "", (const char *)ids[i]);
    if (count > NAMED_MAX)
        g_string_append_printf(detail, ", and %u more", count - NAMED_MAX);
    wf_worker_condition(intake->worker, WF_CONDITION_CONTACT_DAMAGED, count ? detail->str : NULL);
}

/* A damaged record keeps its name, but is on no association's list. */
static int take_person(struct intake *intake, const struct wf_load *load,
                       const struct wf_person_card *card, struct wf_error *error)
{
    struct person_state *state = &intake->person->directory->state;
    const struct wf_field *sealed = wf_fields_find(&load->fields, "profile");
    struct wf_buffer profile = {0};
    struct wf_error damage = {0};
    wf_sparse_clear(&person_layout, state);
    if (person_read(&load->fields, state, &damage) < 0) {
        state->state = PERSON_NONE;
        state->other_count = state->contact_count = 0;
        wf_mirror_damaged(intake->person->directory->mirror, load->id);
        if (strcmp(person_directory_get(intake, load->id)->name, card->name) == 0)
            return 0;
    } else {
        intake_meet_person(intake, state);
        person_doubts_note(intake, load->id, state);
        note_unopened(intake, load->id, card->is_damaged && !state->joined[0]);
    }
    g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func(wipe_and_free);
    add_address(addresses, card->email);
    if (card->email[0] && (state->addressed_at || state->joined[0]) &&
        read_earlier_addresses(intake, load->id, addresses, error))
        return -1;
    if (sealed && card->name[0] &&
        wf_people_open(wf_worker_store(intake->worker), intake->person_key, load->id, "profile",
                       sealed->value, &profile, error))
        return -1;
    struct person_ended *ended = state->joined[0] ? read_ended(intake, load->id, error) : NULL;
    if (ended)
        add_address(addresses, ended->email);
    /* For a joined record, a NULL `ended` means that read_ended() failed. */
    if (ended || !state->joined[0])
        put_entry(intake, card, wf_buffer_bytes(&profile), addresses, ended);
    wf_buffer_wipe(&profile);
    return ended || !state->joined[0] ? 0 : -1;
}

/* Opens the people's names.  If the batch fails, reads each alone, so one bad key hides no
 * others. */
static int read_cards(const struct intake *intake, struct wf_person_card *cards,
                      const struct wf_load *loads, size_t count, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    if (wf_people_read_loaded(store, intake->person_key, cards, loads, count, error) == 0)
        return 0;
    for (size_t i = 0; i < count; i++) {
        if (wf_people_read_loaded(store, intake->person_key, &cards[i], &loads[i], 1, error) &&
            error->code != WF_BROKEN)
            return -1;
    }
    return 0;
}

static int take_people(void *intake, const struct wf_load *loads, size_t count,
                       struct wf_error *error)
{
    struct wf_person_card *cards = g_new0(struct wf_person_card, count);
    for (size_t i = 0; i < count; i++)
        (void)g_strlcpy(cards[i].id, loads[i].id, sizeof cards[i].id);
    int result =
        person_check_refresh(intake, error) || read_cards(intake, cards, loads, count, error) ? -1
                                                                                              : 0;
    for (size_t i = 0; result == 0 && i < count; i++)
        result = take_person(intake, &loads[i], &cards[i], error);
    explicit_bzero(cards, count * sizeof *cards);
    g_free(cards);
    return result;
}

const struct wf_mirror_source person_directory_source = {
    "person", "directory", {"people", "person-portals"}, take_people, .gradual = "people"};

int person_directory_refresh(struct intake *intake, struct wf_error *error)
{
    if (!intake->person->directory) {
        struct person_directory *directory = g_new0(struct person_directory, 1);
        directory->mirror = wf_mirror_create(&person_directory_source, intake);
        directory->entries = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_entry);
        directory->sorted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free,
                                                  (GDestroyNotify)g_ptr_array_unref);
        directory->addresses = g_hash_table_new_full(g_str_hash, g_str_equal, wipe_and_free, NULL);
        directory->endorsed = g_hash_table_new_full(g_str_hash, g_str_equal, wipe_and_free, NULL);
        directory->unopened = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        directory->names = wf_names_create();
        directory->former_names = wf_names_create();
        directory->ended_names = wf_names_create();
        intake->person->directory = directory;
    }
    return wf_mirror_refresh(intake->person->directory->mirror, wf_worker_store(intake->worker),
                             error);
}

struct sought {
    const struct intake *intake;
    const char *id, *search;
};

static bool is_sought(const void *context, const char *id)
{
    const struct sought *sought = context;
    const struct person_entry *entry = person_directory_get(sought->intake, id);
    const char *search = sought->search;
    if (strcmp(id, sought->id) == 0 || strcmp(id, search) == 0)
        return true;
    if (strchr(search, '@'))
        return wf_email_is_same(search, entry->email);
    return search[0] && (wf_name_compare(search, entry->name) == WF_NAME_MATCHES ||
                         wf_names_are_alike(search, entry->name));
}

int person_directory_require(const struct intake *intake, const char *id, const char *search,
                             struct wf_error *error)
{
    return wf_mirror_require(intake->person->directory->mirror, is_sought,
                             &(struct sought){intake, id, search}, error);
}

struct wf_mirror *person_directory_mirror(const struct intake *intake)
{
    return intake->person->directory->mirror;
}

bool person_directory_is_incomplete(const struct intake *intake)
{
    return wf_mirror_is_incomplete(intake->person->directory->mirror);
}

wf_time person_directory_turn(struct intake *intake, wf_time now)
{
    struct wf_error error = {0};
    if (!intake->person->directory)
        return WF_NEVER;
    if (now >= intake->person->directory->refresh_at) {
        intake->person->directory->refresh_at = now + WF_MINUTE;
        if (person_directory_refresh(intake, &error) < 0 && error.code != WF_AGAIN)
            wf_log(WF_LOG_STORE_LOST, "cause=%s", error.text);
        if (wf_loading_percent(error.text) >= 0 && !wf_worker_is_busy(intake->worker))
            intake->person->directory->refresh_at = now;
    }
    return intake->person->directory->refresh_at;
}

static void free_list(void *address, void *list, void *context)
{
    (void)address, (void)context;
    g_slist_free(list);
}

void person_directory_close(struct intake *intake)
{
    struct person_directory *directory = intake->person->directory;
    if (!directory)
        return;
    wf_mirror_destroy(&directory->mirror);
    wf_names_destroy(&directory->names);
    wf_names_destroy(&directory->former_names);
    wf_names_destroy(&directory->ended_names);
    g_hash_table_destroy(directory->sorted);
    g_hash_table_destroy(directory->unopened);
    g_hash_table_foreach(directory->addresses, free_list, NULL);
    g_hash_table_destroy(directory->addresses);
    g_hash_table_foreach(directory->endorsed, free_list, NULL);
    g_hash_table_destroy(directory->endorsed);
    g_hash_table_destroy(directory->entries);
    g_free(directory);
    intake->person->directory = NULL;
}

void person_directory_plan(struct wf_plan *plan, const char *id, const struct person_state *before,
                           const struct person_state *after)
{
    struct wf_buffer ties_before = {0}, ties_after = {0};
    list_endorsers(before, &ties_before);
    list_endorsers(after, &ties_after);
    /* Mark the record only if something changed that the directory shows.  The fingerprints are appended to the
     * lists of endorsers, so the last comparison covers both. */
    if (memcmp(before->recognitions, after->recognitions, sizeof after->recognitions) != 0 ||
        memcmp(&before->name, &after->name, sizeof after->name) != 0 ||
        memcmp(&before->email, &after->email, sizeof after->email) != 0 ||
        memcmp(&before->profile, &after->profile, sizeof after->profile) != 0 ||
        memcmp(before->erasures, after->erasures, sizeof after->erasures) != 0 || // NOLINT
        strcmp(before->joined, after->joined) != 0 || before->death_count != after->death_count ||
        memcmp(before->contacts, after->contacts, sizeof after->contacts) != 0 ||
        before->other_count != after->other_count ||
        person_sanction_notices_may_differ(before, after) ||
        memcmp(before->known.corrections, after->known.corrections, // NOLINT
               sizeof after->known.corrections) != 0 ||
        before->history_claim.at != after->history_claim.at ||
        before->join_order.due != after->join_order.due ||
        before->join_order.asked_at != after->join_order.asked_at ||
        strcmp(fingerprint_ties(before, &ties_before), fingerprint_ties(after, &ties_after)) != 0)
        wf_mirror_touch(plan, &person_directory_source, id);
    keep_earlier_address(plan, id, before, after);
    if (after->joined[0] && !before->joined[0]) {
        keep_ended(plan, id, "name", &before->name);
        keep_ended(plan, id, "email", &before->email);
    }
    person_earlier_names_plan(plan, id, before, after);
    wf_buffer_fini(&ties_before);
    wf_buffer_fini(&ties_after);
}

/* ---- looking people up ---- */

const char *person_directory_continued(const struct intake *intake, const char *person)
{
    for (int i = 0; i < JOINS_MAX && person_directory_get(intake, person)->joined[0]; i++)
        person = person_directory_get(intake, person)->joined;
    return person;
}

bool person_directory_is_read(const struct intake *intake)
{
    return intake->person && intake->person->directory;
}

const struct person_entry *person_directory_get(const struct intake *intake, const char *id)
{
    static const struct person_entry unknown = {.id = "",
                                                .name = "",
                                                .email = "",
                                                .sort_key = "",
                                                .location = "",
                                                .postal = "",
                                                .associations = "",
                                                .open_to = "",
                                                .joined = "",
                                                .erased = "",
                                                .erasing = "",
                                                .withheld = "",
                                                .mistaken = "",
                                                .unproven = "",
                                                .died_at = ""};
    const struct person_entry *entry = g_hash_table_lookup(intake->person->directory->entries, id);
    return entry ? entry : &unknown;
}

const char *person_directory_name(const struct intake *intake, const char *id,
                                  const char *association)
{
    const struct person_entry *entry =
        person_directory_get(intake, person_directory_picked(intake, id, association));
    bool is_unproven = has_word(person_directory_get(intake, id)->unproven, association);
    return person_entry_is_erased_at(entry, association) ||
                   has_word(entry->mistaken, association) || is_unproven
               ? ""
               : entry->name;
}

int person_entry_order(const void *left, const void *right)
{
    const struct person_entry *one = *(void *const *)left, *other = *(void *const *)right;
    int order = strcmp(one->sort_key, other->sort_key);
    return order ? order : strcmp(one->id, other->id);
}

GPtrArray *person_directory_sorted(const struct intake *intake, const char *association)
{
    GPtrArray *sorted = g_hash_table_lookup(intake->person->directory->sorted, association);
    GHashTableIter all;
    void *entry = NULL;
    if (sorted)
        return sorted;
    sorted = g_ptr_array_new();
    g_hash_table_iter_init(&all, intake->person->directory->entries);
    while (g_hash_table_iter_next(&all, NULL, &entry)) {
        if (is_sorted_under(entry, association))
            g_ptr_array_add(sorted, entry);
    }
    g_ptr_array_sort(sorted, person_entry_order);
    (void)g_hash_table_insert(intake->person->directory->sorted, g_strdup(association), sorted);
    return sorted;
}

GPtrArray *person_directory_linked(const struct intake *intake)
{
    return person_directory_sorted(intake, LINKED);
}

static void search_addresses(const struct intake *intake, const char *email, wf_names_found *found,
                             void *context)
{
    for (const GSList *at = person_directory_ever_at(intake, email); at; at = at->next) {
        if (wf_email_is_same(((const struct person_entry *)at->data)->email, email))
            found(context, at->data, WF_NAME_MATCHES);
    }
}

void person_directory_search_former(const struct intake *intake, const char *search,
                                    wf_names_found *found, void *context)
{
    (void)wf_names_search(intake->person->directory->former_names, search, found, context);
}

static void search_directory(const struct intake *intake, const char *search,
                             wf_names_search_f *by_name, wf_names_found *found, void *context)
{
    g_autofree char *typed = g_strstrip(g_strdup(search));
    struct person_entry *by_id = g_hash_table_lookup(intake->person->directory->entries, typed);
    if (by_id && wf_name_compare(typed, by_id->name) == WF_NAME_OTHER)
        found(context, by_id, WF_NAME_MATCHES);
    if (strchr(typed, '@'))
        search_addresses(intake, typed, found, context);
    else
        (void)by_name(intake->person->directory->names, typed, found, context);
}

void person_directory_search(const struct intake *intake, const char *search, wf_names_found *found,
                             void *context)
{
    search_directory(intake, search, wf_names_search, found, context);
}

void person_directory_search_whole(const struct intake *intake, const char *search,
                                   wf_names_found *found, void *context)
{
    search_directory(intake, search, wf_names_search_whole, found, context);
}

struct pasted_search {
    wf_names_found *found;
    void *context;
    GHashTable *seen;
};

static void report_as_near(void *context, void *entry, enum wf_name_match match)
{
    const struct pasted_search *search = context;
    (void)match;
    if (g_hash_table_add(search->seen, entry))
        search->found(search->context, entry, WF_NAME_NEAR);
}

void person_directory_find(const struct intake *intake, const char *search, wf_names_found *found,
                           void *context)
{
    if (!strchr(search, '@') || !strpbrk(search, "<:")) {
        search_directory(intake, search, wf_names_find, found, context);
        return;
    }
    /* A mail program copies "Ana Ruiz <ana@one.example>" or "mailto:ana@one.example".  Either part may be on record. */
    g_auto(GStrv) parts = g_strsplit_set(search, "<>:", -1);
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    for (char **part = parts; *part; part++) {
        if (strchr(*part, '@') || strchr(g_strstrip(*part), ' '))
            search_directory(intake, *part, wf_names_find, report_as_near,
                             &(struct pasted_search){found, context, seen});
    }
}
