/* The records beside a person's that the check before an erasure lists.  See
 * SPEC.md, "Erasure". */
#include "read_people_pages.h"

static void add_other(GPtrArray *others, const struct person_entry *entry)
{
    if (!g_ptr_array_find(others, entry, NULL))
        g_ptr_array_add(others, (void *)entry);
}

/* A search needs every word to be on record, so titles, initials, and letters are left out of it. */
static void add_namesakes(const struct viewing *viewing, GPtrArray *others, const char *name)
{
    g_auto(GStrv) pairs = wf_name_pairs(name);
    for (int i = -1; i < 0 || pairs[i]; i++) {
        const char *sought = i < 0 ? name : pairs[i];
        g_autoptr(GPtrArray) found =
            viewing_find(viewing, viewing->association, sought, WF_NAME_OTHER);
        for (guint k = 0; k < found->len; k++) {
            const struct person_entry *entry = found->pdata[k];
            if (wf_names_are_alike(sought, entry->name) ||
                person_directory_ended_as(viewing->intake, entry, viewing->association, name))
                add_other(others, entry);
        }
    }
}

static void add_addressed(const struct viewing *viewing, GPtrArray *others,
                          const struct person_entry *person, const char *email)
{
    g_autoptr(GPtrArray) found = viewing_ever_at(viewing, email);
    bool is_theirs =
        person_directory_had_address(viewing->intake, person, viewing->association, email);
    for (guint i = 0; is_theirs && i < found->len; i++)
        add_other(others, found->pdata[i]);
}

/* The association's other records that may be this person's, and that their erasure leaves. */
GPtrArray *viewing_other_records(const struct viewing *viewing, const char *id)
{
    const struct person_entry *person = viewing_entry(viewing, id);
    GPtrArray *others = g_ptr_array_new();
    if (!person || !viewing->is_staff)
        return others;
    g_autoptr(GPtrArray) records =
        person_directory_joined(viewing->intake, id, viewing->association);
    g_ptr_array_add(records, (void *)person);
    for (guint i = 0; i < records->len; i++) {
        const struct person_entry *record = records->pdata[i];
        add_namesakes(viewing, others, record->ended ? record->ended->name : record->name);
        for (guint k = 0; k < record->addresses->len; k++)
            add_addressed(viewing, others, person, record->addresses->pdata[k]);
    }
    g_autoptr(GPtrArray) entries = viewing_entries(viewing);
    for (guint i = 0; i < entries->len; i++) {
        const struct person_entry *entry = entries->pdata[i];
        if (strcmp(viewing_meant(viewing, entry), viewing_meant(viewing, person)) == 0)
            add_other(others, entry);
    }
    (void)g_ptr_array_remove(others, (void *)person);
    g_ptr_array_sort(others, person_entry_order);
    return others;
}
