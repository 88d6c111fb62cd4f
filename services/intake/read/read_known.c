/* The one answer to "is this someone whom we know?", for a name and an email address that are about to go into a
 * record, or that came in by signing in.  Only a record that has both is the `same` person.  One that has or had either
 * is named to staff, among the people whom their association knows and has not erased. */
#include "read.h"

#include "person_directory.h"
#include "wf_email.h"

#include <glib.h>
#include <string.h>

struct finding { /* the people who fit best */
    const char *person;
    int count, rank;
};

struct person_search {
    const struct read_asked *asked;
    const char *name, *email;
    const char *except; /* the record that has this name and address, or gets them */
    int closeness;      /* the least that counts */
    GPtrArray *seen;
    struct finding same, named, addressed;
};

const char *read_id_in_file(const struct read_asked *asked, const char *person)
{
    const json_t *involved = json_object_get(asked->arguments, "involved");
    for (size_t i = 0; i < json_array_size(involved); i++) {
        const char *id = json_string_value(json_array_get(involved, i));
        if (id && strcmp(person_directory_continued(asked->intake, id), person) == 0)
            return id;
    }
    return NULL;
}

int read_closeness(const struct read_asked *asked, const struct person_entry *entry)
{
    if (person_entry_is_erased_at(entry, asked->association->id))
        return 0;
    return person_entry_is_at(entry, asked->association->id) || read_id_in_file(asked, entry->id)
               ? 2
               : person_entry_is_known_at(entry, asked->association->id);
}

/* "Ada Example, LCSW" without the letters.  "Example, Ada" stays whole. */
static char *without_letters(const char *name)
{
    g_autofree char *head = wf_name_before_comma(name);
    return g_strdup(strchr(head, ' ') ? head : name);
}

enum name_fit { NAME_OTHER, NAME_ALIKE, NAME_BUT_LETTERS, NAME_SAME, NAME_FITS };

static enum name_fit name_fit(const char *typed, const char *kept)
{
    g_autofree char *bare = without_letters(typed);
    g_autofree char *kept_bare = without_letters(kept);
    if (wf_names_are_same(typed, kept))
        return NAME_SAME;
    if (wf_names_are_same(bare, kept) || wf_names_are_same(typed, kept_bare))
        return NAME_BUT_LETTERS;
    return wf_names_are_alike(bare, kept_bare) ? NAME_ALIKE : NAME_OTHER;
}

/* A former name is as private as an address. */
static bool had_name(const struct read_asked *asked, const struct person_entry *entry,
                     const char *name)
{
    g_autoptr(GPtrArray) former = g_ptr_array_new();
    bool had = false;
    if (person_entry_is_open_to(entry, asked->association->id))
        person_earlier_names_list(asked->intake, entry->id, former);
    for (guint i = 0; i < former->len; i++)
        had |= name_fit(name, former->pdata[i]) != NAME_OTHER;
    return had;
}

/* Keeps the candidate of the highest rank, and counts how many share that rank. */
static void note_found(struct finding *finding, const char *person, int rank)
{
    if (rank >= finding->rank)
        *finding = (struct finding){person, rank > finding->rank ? 1 : finding->count + 1, rank};
}

/* Scores a search result as its continuing record, with the names of all records joined into it. */
static void take_candidate(void *context, void *owner, enum wf_name_match match)
{
    struct person_search *search = context;
    const struct read_asked *asked = search->asked;
    const char *here = asked->association->id;
    const struct person_entry *entry = person_directory_get(
        asked->intake,
        person_directory_continued(asked->intake, ((const struct person_entry *)owner)->id));
    int closeness = read_closeness(asked, entry);
    if (closeness < search->closeness || strcmp(entry->id, search->except) == 0 ||
        g_ptr_array_find(search->seen, entry, NULL) ||
        (wf_flag_in(asked->arguments, "unregistered") &&
         person_directory_registered(asked->intake, entry->id, here)))
        return;
    g_ptr_array_add(search->seen, (void *)entry);
    g_autoptr(GPtrArray) ended = person_directory_joined(asked->intake, entry->id, here);
    enum name_fit fit = name_fit(search->name, entry->name);
    for (guint i = 0; i < ended->len; i++) {
        enum name_fit was =
            name_fit(search->name, ((struct person_entry *)ended->pdata[i])->ended->name);
        fit = MAX(fit, was);
    }
    bool has_address = search->email[0] && wf_email_is_same(search->email, entry->email);
    bool had_address = person_directory_had_address(asked->intake, entry, here, search->email);
    /* `same` takes a match of address and name.  With the argument `by_name`, it also takes the name alone if
     * either side has no address.  The first kind outranks the second.  Within each, closeness counts most, and a
     * current address or an exact name breaks the tie. */
    if ((has_address || had_address) && (fit != NAME_OTHER || match != WF_NAME_OTHER))
        note_found(&search->same, entry->id, 2 * NAME_FITS + 2 * closeness + has_address);
    else if ((!search->email[0] || !entry->email[0]) && fit >= NAME_BUT_LETTERS &&
             wf_flag_in(asked->arguments, "by_name"))
        note_found(&search->same, entry->id, 2 * closeness + (fit == NAME_SAME));
    if (fit != NAME_OTHER || had_name(asked, entry, search->name))
        note_found(&search->named, entry->id, (int)fit);
    if (had_address)
        note_found(&search->addressed, entry->id, closeness);
}

static void take_renamed(void *context, const char *person, const char *name)
{
    const struct person_search *search = context;
    (void)name;
    take_candidate(context, (void *)person_directory_get(search->asked->intake, person),
                   WF_NAME_OTHER);
}

/* A typed middle name hides a record from the strict search.  Such a find proves nothing, so only the fit counts. */
static void take_shorter(void *context, void *owner, enum wf_name_match match)
{
    (void)match;
    take_candidate(context, owner, WF_NAME_OTHER);
}

static int find_candidates(struct person_search *search, struct wf_error *error)
{
    struct intake *intake = search->asked->intake;
    g_autofree char *bare = without_letters(search->name);
    g_autoptr(GPtrArray) seen = search->seen = g_ptr_array_new();
    if (person_earlier_names_refresh(intake, error))
        return -1;
    if (bare[0]) {
        person_directory_search(intake, bare, take_candidate, search);
        person_directory_search_ended(intake, bare, search->asked->association->id, take_candidate,
                                      search);
    }
    for (const GSList *one = person_directory_ever_at(intake, search->email); one; one = one->next)
        take_candidate(search, one->data, WF_NAME_OTHER);
    if (bare[0]) {
        person_earlier_names_search(intake, bare, take_renamed, search);
        person_directory_find(intake, bare, take_shorter, search);
    }
    return 0;
}

const char *read_other_record(const struct read_asked *asked, const char *person, bool by_address)
{
    struct wf_error ignored = {};
    if (person_directory_refresh(asked->intake, &ignored))
        return "";
    const struct person_entry *own =
        person_directory_get(asked->intake, person_directory_continued(asked->intake, person));
    struct person_search search = {asked, by_address ? "" : own->name, by_address ? own->email : "",
                                   own->id, .closeness = 2};
    const struct finding *found = by_address ? &search.addressed : &search.named;
    return find_candidates(&search, &ignored) == 0 && found->person ? found->person : "";
}

/* {count} of the association's people who have that ID, or have or had that name and address, and the {person} if it is
 * one.  {named} and {addressed} are someone with only the one or the other; {namesakes} counts the former.
 * The argument `unregistered` leaves out everyone who is or was on a registry, and `except` one record. */
json_t *read_recognize(const struct read_asked *asked, struct wf_error *error)
{
    const json_t *arguments = asked->arguments;
    const char *person = wf_text_in(arguments, "person");
    struct person_search search = {asked, wf_text_in(arguments, "find"),
                                   wf_text_in(arguments, "email"), wf_text_in(arguments, "except"),
                                   .closeness = 1};
    if (person_directory_refresh(asked->intake, error) < 0)
        return NULL;
    if (person[0]) {
        person = person_directory_continued(asked->intake, person);
        if (read_closeness(asked, person_directory_get(asked->intake, person)) > 0)
            note_found(&search.same, person, 1);
    } else if (find_candidates(&search, error)) {
        return NULL;
    }
    person = search.same.count == 1 ? search.same.person : NULL;
    if (person && read_id_in_file(asked, person))
        person = read_id_in_file(asked, person);
    const struct person_entry *applicant = person_directory_get(
        asked->intake,
        person_directory_continued(asked->intake, wf_text_in(arguments, "applicant")));
    return json_pack("{s:s* s:i s:s* s:i s:s* s:b}", "person", person, "count", search.same.count,
                     "named", search.named.person, "namesakes", search.named.count, "addressed",
                     search.addressed.person, "is_applicants",
                     person_directory_had_address(asked->intake, applicant, asked->association->id,
                                                  search.email));
}
