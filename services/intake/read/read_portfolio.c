/* Reads the parts of an application that need more than its state: a page of entries with their sealed details, the
 * list of competencies with the number of entries that name each, and an advisor's comments.  application_view()
 * calls most of it, with `at` describing the application and its reader.  A material is a text that the association
 * brings, here its list of competencies. */
#include "read_view.h"

#include "application_details.h"
#include "wf_competencies.h"
#include "wf_people.h"
#include "wf_personal.h"

#include <glib.h>
#include <string.h>

#include "read_texts.def"

/* The default limit of a page.  Opening the details costs most, so few should be opened that do not fit the page. */
enum { PAGE_ENTRIES = 60 };

bool read_list_is_lost(const struct application_showing *at)
{
    const char *id = at->state->registration.competencies;
    return id[0] && !wf_material_named(at->intake->materials, WF_MATERIAL_COMPETENCIES, id, 0);
}

static struct wf_material_need need_at_creation(const struct application_showing *at)
{
    const struct application_registration *registration = &at->state->registration;
    wf_time created = at->state->registered_at;
    return (struct wf_material_need){
        registration->association, registration->category, registration->age_line,
        created ? application_day(at->policy, at->state, created) : registration->on, created};
}

/* The application's list of competencies.  If that list's file is lost, it is the list that the application would
 * have gotten without that file. */
static const struct wf_material *material_of(const struct application_showing *at)
{
    const struct application_registration *registration = &at->state->registration;
    const struct wf_materials *book = at->intake->materials;
    if (!registration->competencies[0]) {
        const struct wf_material *file =
            wf_competencies_by_date(book, registration->association, registration->on);
        return wf_material_is_withheld(book, file, registration->association, at->now) ? NULL
                                                                                       : file;
    }
    struct wf_material_need need = need_at_creation(at);
    const struct wf_material *stored =
        wf_material_named(book, WF_MATERIAL_COMPETENCIES, registration->competencies, 0);
    return stored ? stored : wf_material_choose(book, WF_MATERIAL_COMPETENCIES, &need);
}

static json_t *list_of(const struct application_showing *at)
{
    const struct application_registration *known = &at->state->registration;
    const struct wf_material *material = material_of(at);
    json_t *list = wf_competencies_in(material, at->locale, known->category, known->age_line);
    if (at->audience == TO_SELF && material && material->is_marked)
        wf_put_flag(list, "is_sample", true);
    if (at->audience != TO_PORTAL && read_list_is_lost(at))
        wf_put_text(list, "lost_list", known->competencies);
    return list;
}

void read_format_competencies(const struct application_showing *at, const json_t *details,
                              struct wf_buffer *text)
{
    struct wf_material_need need = need_at_creation(at);
    wf_competencies_format(at->intake->materials, material_of(at), &need,
                           json_object_get(details, "competencies"), text);
}

/* Fills `indexes` with the entries that are asked for and follow the cursor `after`, ordered by kind.  Returns their
 * count, or -1 if the cursor names none of them. */
static int32_t choose_entries(const struct application_showing *at,
                              int32_t indexes[static APPLICATION_ENTRIES])
{
    const struct application_state *state = at->state;
    bool has_begun = !at->after[0];
    int32_t count = 0;
    /* This makes one pass over all entries for each kind, from ENTRY_EDUCATION (1) through ENTRY_RSC. */
    for (int32_t n = 0; n < ENTRY_RSC * state->entry_count; n++) {
        int32_t kind = ENTRY_EDUCATION + n / state->entry_count, i = n % state->entry_count;
        if (state->entries[i].kind != kind || (at->kind && at->kind != kind) ||
            (at->entry && at->entry[0] && strcmp(state->entries[i].id, at->entry) != 0))
            continue;
        if (has_begun)
            indexes[count++] = i;
        else
            has_begun = strcmp(state->entries[i].id, at->after) == 0;
    }
    return has_begun ? count : -1;
}

json_t *read_entries(struct application_showing *at, wf_show_f *view)
{
    int32_t indexes[APPLICATION_ENTRIES], count = choose_entries(at, indexes);
    if (count < 0) {
        (void)wf_fail(at->error, WF_INVALID, "the cursor names no entry");
        return NULL;
    }
    size_t max = MIN((size_t)count, at->limit ? at->limit : PAGE_ENTRIES), bytes = 0, n = 0;
    at->competencies = at->audience == TO_WORKBOOK ? NULL : list_of(at);
    at->details = application_details_open(at->intake, at->id, at->state, indexes, max, at->error);
    if (!at->details)
        return NULL;
    for (size_t i = 0; i < max; i++) {
        const struct application_entry *entry = &at->state->entries[indexes[i]];
        if (application_details_hide_erased(at->intake, entry->provider,
                                            at->state->registration.association,
                                            json_object_get(at->details, entry->id), at->error))
            return NULL;
    }
    json_t *rows = json_array();
    json_t *page = at->audience == TO_PORTAL ? json_pack("{s:o s:n}", "entries", rows, "next")
                                             : json_pack("{s:o}", "rows", rows);
    for (; n < max && bytes < READ_PAGE_BYTES; n++) {
        json_t *row = view(at, indexes[n]);
        /* The workbook's answer is measured as a whole. */
        bytes += at->audience == TO_WORKBOOK ? 0 : json_dumpb(row, NULL, 0, JSON_COMPACT);
        wf_append(rows, row);
    }
    if (n < (size_t)count) {
        const char *cursor = at->state->entries[indexes[n - 1]].id;
        wf_put_text(page, "next", cursor);
    }
    return page;
}

/* The codes of a list as the members of an object, to look each item up at once. */
static json_t *codes_in(const json_t *details)
{
    const json_t *codes = json_object_get(details, "competencies");
    json_t *set = json_object();
    for (size_t i = 0; i < json_array_size(codes); i++)
        wf_put_flag(set, json_string_value(json_array_get(codes, i)), true);
    return set;
}

/* Many applications share a list, so the workbook gets a name for it, and asks for each list once. */
static json_t *name_list(const struct application_showing *at)
{
    const struct application_registration *known = &at->state->registration;
    const struct wf_material *material = material_of(at);
    return material ? json_sprintf("%s %s %d %d %d", material->association, material->name,
                                   (int)material->origin, known->category, known->age_line)
                    : json_string("");
}

/* Returns the list of competencies.  For a portal, or with {counted} (see apply_competencies.c), each item also gets
 * the number of entries that name it.  That is optional because counting opens every entry. */
json_t *read_competencies(struct application_showing *at)
{
    int32_t indexes[APPLICATION_ENTRIES];
    if (at->audience == TO_WORKBOOK)
        return name_list(at);
    at->competencies = list_of(at);
    if (at->audience != TO_PORTAL && !wf_flag_in(at->asked->arguments, "counted"))
        return json_incref(at->competencies);
    at->after = "";
    at->details = application_details_open(at->intake, at->id, at->state, indexes,
                                           (size_t)choose_entries(at, indexes), at->error);
    if (!at->details)
        return NULL;
    const json_t *items = json_object_get(at->competencies, "items");
    for (size_t n = 0; n < json_array_size(items); n++)
        wf_put_number(json_array_get(items, n), "entries", 0);
    for (int32_t i = 0; i < at->state->entry_count; i++) {
        const struct application_entry *entry = &at->state->entries[i];
        if (entry->details && !entry->withdrawn && !json_object_get(at->details, entry->id))
            wf_put_more(at->competencies, "entriesLost", 1);
        json_auto_t *named =
            codes_in(entry->withdrawn ? NULL : json_object_get(at->details, entry->id));
        FOR_EACH_IN (item, items) {
            if (json_object_get(named, wf_text_in(item, "code")))
                wf_put_number(item, "entries", wf_number_in(item, "entries") + 1);
        }
    }
    return json_incref(at->competencies);
}

json_t *read_unknown_competencies(const struct application_showing *at, const json_t *details)
{
    const json_t *items = json_object_get(at->competencies, "items"),
                 *codes = json_object_get(details, "competencies");
    json_auto_t *unknown = json_array();
    for (size_t i = 0; i < json_array_size(codes); i++) {
        bool is_listed = false;
        for (size_t n = 0; !is_listed && n < json_array_size(items); n++)
            is_listed = json_equal(json_object_get(json_array_get(items, n), "code"),
                                   json_array_get(codes, i));
        if (!is_listed)
            (void)json_array_append(unknown, json_array_get(codes, i));
    }
    return json_array_size(unknown) > 0 ? json_incref(unknown) : NULL;
}

/* Adds nothing once an erasure has destroyed the key.  `sealed` is empty if its line is lost. */
static int add_advice(const struct application_showing *at, int32_t section, const char *sealed,
                      json_t *list)
{
    const struct application_advice *advice = &at->state->advice[section];
    struct wf_store *store = wf_worker_store(at->intake->worker);
    struct wf_person_card card = {0};
    struct wf_buffer words = {0};
    (void)g_strlcpy(card.id, advice->by, sizeof card.id);
    if (!sealed[0])
        wf_buffer_format(&words, "%s", TEXT_ADVICE_LOST);
    bool has_failed =
        (sealed[0] && wf_personal_open(store, at->intake->person_key, sealed, &words, at->error)) ||
        wf_people_read(store, at->intake->person_key, &card, 1, at->error);
    if (words.length > 0)
        wf_append(list, json_pack("{s:s s:s s:s s:o}", "section", application_sections[section],
                                  "words", wf_buffer_string(&words), "by",
                                  card.name[0] ? card.name : TEXT_FORMER_ADVISOR, "on",
                                  json_date(advice->on)));
    wf_buffer_fini(&words);
    return has_failed ? -1 : 0;
}

json_t *read_advice(const struct application_showing *at)
{
    json_auto_t *found = application_advice_find(at->intake, at->state, at->error),
                *list = json_array();
    for (int32_t i = 0; i < at->state->advice_count; i++) {
        const char *sealed = wf_text_in(found, application_sections[i]);
        if (found && (sealed[0] || at->state->advice[i].digest) && add_advice(at, i, sealed, list))
            return NULL;
    }
    return found ? json_incref(list) : NULL;
}
