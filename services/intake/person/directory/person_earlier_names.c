/* The names that records had before they were renamed or joined.  Without them, a staff member could evade the check
 * for their own case by changing their name in the portal.  person_earlier_names_plan() adds a replaced name, still
 * sealed, to the record's index in the same commit.  A mirror (wf_mirror.h) then decrypts those names into memory.
 * Lists and searches also cover the former names in a person's profile, which the directory holds. */
#include "person_directory.h"

#include "person_core.h"
#include "person_tier.h"
#include "wf_mirror.h"
#include "wf_names.h"
#include "wf_people.h"

/* An index for each such record.  Its members are the earlier names, sealed. */
#define EARLIER_NAMES "names:"

struct person_earlier_names {
    struct wf_mirror *mirror;
    struct wf_names *index;
    GHashTable *people; /* ID -> array of struct earlier */
};
struct earlier {
    struct wf_names *index;
    uint32_t number;
    char person[WF_ID_MAX + 1], name[WF_NAME_MAX + 1];
};

static void free_earlier(void *item)
{
    struct earlier *earlier = item;
    wf_names_remove(earlier->index, earlier->number);
    explicit_bzero(earlier, sizeof *earlier);
    g_free(earlier);
}

static void take_sealed(void *list, struct wf_bytes member, struct wf_bytes value)
{
    (void)value;
    g_ptr_array_add(list, g_bytes_new(member.data, member.length));
}

/* Decrypts one earlier name, and adds it to `names` and to the search index.  A name whose key is gone does not
 * open.  It is left out, and that is no error. */
static int open_name(const struct intake *intake, const char *person, GBytes *sealed,
                     GPtrArray *names, struct wf_error *error)
{
    struct wf_bytes bytes = {g_bytes_get_data(sealed, NULL), g_bytes_get_size(sealed)};
    struct wf_buffer name = {0};
    struct wf_error failure = {0};
    int result = wf_people_open(wf_worker_store(intake->worker), intake->person_key, person, "name",
                                bytes, &name, &failure);
    if (result == 0 && name.length) {
        struct earlier *earlier = g_new0(struct earlier, 1);
        (void)g_strlcpy(earlier->person, person, sizeof earlier->person);
        (void)g_strlcpy(earlier->name, wf_buffer_string(&name), sizeof earlier->name);
        earlier->index = intake->person->earlier_names->index;
        earlier->number = wf_names_add(earlier->index, earlier->name, earlier);
        g_ptr_array_add(names, earlier);
    }
    wf_buffer_fini(&name);
    return result && failure.code != WF_BROKEN ? wf_fail(error, failure.code, "%s", failure.text)
                                               : 0;
}

/* Replaces the names in memory for each record that the mirror has loaded. */
static int load_names(void *context, const struct wf_load *loads, size_t count,
                      struct wf_error *error)
{
    const struct intake *intake = context;
    int result = 0;
    for (size_t i = 0; i < count && result == 0; i++) {
        const char *id = loads[i].id;
        g_autofree char *index = g_strconcat(EARLIER_NAMES, id, NULL);
        g_autoptr(GPtrArray) sealed = g_ptr_array_new_with_free_func((GDestroyNotify)g_bytes_unref);
        GPtrArray *names = g_ptr_array_new_with_free_func(free_earlier);
        (void)g_hash_table_replace(intake->person->earlier_names->people, g_strdup(id), names);
        result = wf_store_hash(wf_worker_store(intake->worker), wf_partition(id), index,
                               take_sealed, sealed, error);
        for (guint n = 0; n < sealed->len && result == 0; n++)
            result = open_name(intake, id, sealed->pdata[n], names, error);
    }
    return result;
}

static const struct wf_mirror_source source = {
    .kind = "person", .index = "renamed", .take = load_names};

void person_earlier_names_plan(struct wf_plan *plan, const char *id,
                               const struct person_state *before, const struct person_state *after)
{
    bool is_joined = after->joined[0] && !before->joined[0];
    bool is_renamed =
        after->name.length && memcmp(&before->name, &after->name, sizeof after->name) != 0;
    bool saves_old_name = before->name.length && (is_joined || is_renamed);
    g_autofree char *index = g_strconcat(EARLIER_NAMES, id, NULL);
    if (saves_old_name)
        wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                               .name = wf_bytes_of(index),
                                               .member = {before->name.bytes, before->name.length},
                                               .value = {(const uint8_t *)"1", 1}});
    /* Once the key is destroyed, the names leave memory too. */
    if (saves_old_name || (before->key_due && !after->key_due))
        wf_mirror_touch(plan, &source, id);
}

int person_earlier_names_refresh(struct intake *intake, struct wf_error *error)
{
    if (!intake->person->earlier_names) {
        struct person_earlier_names *names = intake->person->earlier_names =
            g_new0(struct person_earlier_names, 1);
        names->mirror = wf_mirror_create(&source, intake);
        names->index = wf_names_create();
        names->people = g_hash_table_new_full(g_str_hash, g_str_equal, g_free,
                                              (GDestroyNotify)g_ptr_array_unref);
    }
    return wf_mirror_refresh(intake->person->earlier_names->mirror, wf_worker_store(intake->worker),
                             error);
}

static const char *former_name(const struct person_entry *entry, guint index)
{
    return entry->former && index < entry->former->len
               ? g_array_index(entry->former, struct person_former, index).name
               : NULL;
}

void person_earlier_names_list(const struct intake *intake, const char *person, GPtrArray *names)
{
    const GPtrArray *earlier = g_hash_table_lookup(intake->person->earlier_names->people, person);
    const struct person_entry *entry = person_directory_get(intake, person);
    for (guint i = 0; earlier && i < earlier->len; i++)
        g_ptr_array_add(names, ((struct earlier *)earlier->pdata[i])->name);
    for (guint i = 0; former_name(entry, i); i++)
        g_ptr_array_add(names, (char *)former_name(entry, i));
}

struct search {
    person_name_found_f *found;
    void *context;
};

static void report_earlier_name(void *context, void *found, enum wf_name_match match)
{
    const struct search *search = context;
    const struct earlier *earlier = found;
    (void)match;
    search->found(search->context, earlier->person, earlier->name);
}

static void report_former_names(void *context, void *found, enum wf_name_match match)
{
    const struct search *search = context;
    const struct person_entry *entry = found;
    (void)match;
    for (guint i = 0; former_name(entry, i); i++)
        search->found(search->context, entry->id, former_name(entry, i));
}

void person_earlier_names_search(const struct intake *intake, const char *word,
                                 person_name_found_f *found, void *context)
{
    struct search search = {found, context};
    person_directory_search_former(intake, word, report_former_names, &search);
    (void)wf_names_search(intake->person->earlier_names->index, word, report_earlier_name, &search);
}

bool person_earlier_names_are_read(const struct intake *intake)
{
    return intake->person->earlier_names != NULL;
}

void person_earlier_names_close(struct intake *intake)
{
    struct person_earlier_names *names = intake->person->earlier_names;
    if (!names)
        return;
    wf_mirror_destroy(&names->mirror);
    g_hash_table_destroy(names->people);
    wf_names_destroy(&names->index);
    g_clear_pointer(&intake->person->earlier_names, g_free);
}
