/* The supervisors whom a person has named at an association, for the renewal page. */
#include "read_people_pages.h"

#include "application_briefs.h"
#include "application_codec.h"
#include "person_belonging_core.h"
#include "person_sender.h"
#include "person_visible_names.h"
#include "wf_current.h"

struct supervisor_list {
    const struct viewing *viewing;
    const struct person_entry *person;
    json_t *rows;  /* by the ID of the record that goes on */
    json_t *files; /* the IDs of the person's applications here */
};

/* Adds a row for the provider, or moves its `until` later.  Joined records share one row, which keeps the first ID
 * that was seen, since the person's record compares it with those of the other hours. */
static void add_supervisor(const struct supervisor_list *supervisors, const char *provider,
                           wf_date until)
{
    struct intake *intake = supervisors->viewing->intake;
    const char *id = person_directory_continued(intake, provider),
               *name = person_cards_name(intake, id, supervisors->viewing->association);
    if (!name[0] || strcmp(name, id) == 0 || strcmp(id, supervisors->person->id) == 0)
        return;
    if (!json_object_get(supervisors->rows, id))
        wf_put(supervisors->rows, id, json_pack("{s:s s:s}", "id", provider, "name", name));
    json_t *row = json_object_get(supervisors->rows, id);
    wf_put_number(row, "until", MAX(wf_number_in(row, "until"), until));
}

/* Hours that people enter themselves name no association.  So someone who belongs to several is
 * offered only the supervisors whom this one knows. */
static void add_from_hours(const struct supervisor_list *supervisors)
{
    const struct viewing *viewing = supervisors->viewing;
    const char *here = viewing->association;
    struct person_associations keeper_serves;
    person_served_by(viewing->intake, viewing->state->keeper, &keeper_serves);
    FOR_EACH (hours, activities, viewing->state) {
        if (hours->provider[0] &&
            person_manages_hours(viewing->state, hours, here, &keeper_serves) &&
            (!person_entry_is_shared(supervisors->person, here) ||
             person_entry_is_known_at(person_directory_get(viewing->intake, hours->provider),
                                      here)))
            add_supervisor(supervisors, hours->provider, hours->until);
    }
}

static void note_file(void *context, const char *id, const struct read_brief *brief)
{
    const struct supervisor_list *supervisors = context;
    if (!brief->is_mistaken &&
        strcmp(person_directory_continued(supervisors->viewing->intake, brief->applicant),
               supervisors->person->id) == 0)
        wf_append(supervisors->files, json_string(id));
}

static int add_from_files(struct supervisor_list *supervisors, struct wf_error *error)
{
    struct intake *intake = supervisors->viewing->intake;
    g_autofree struct application_state *file = g_new0(struct application_state, 1);
    if (read_files_each(intake, supervisors->viewing->association, note_file, supervisors, error))
        return -1;
    FOR_EACH_IN (id, supervisors->files) {
        if (wf_current_read(intake->worker, &application_machine, json_string_value(id), file,
                            error))
            return -1;
        for (int32_t i = 0; i < file->entry_count && !file->removed_on; i++) {
            const struct application_entry *entry = &file->entries[i];
            if (entry->kind == ENTRY_RSC && !entry->withdrawn && entry->provider[0])
                add_supervisor(supervisors, entry->provider, entry->until);
        }
    }
    return 0;
}

/* "supervisors" {person}: {rows: [{id, name, until}]}, where `until` is the last day with each.  It is not for staff. */
json_t *viewing_supervisors(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    json_auto_t *rows = json_object(), *files = json_array();
    struct supervisor_list supervisors = {
        viewing, viewing_entry(viewing, wf_text_in(asked, "person")), rows, files};
    if (viewing->is_staff || !supervisors.person) {
        (void)wf_fail(error, WF_NOT_FOUND, "the association has no such person");
        return NULL;
    }
    if (viewing_load(viewing, supervisors.person->id, error))
        return NULL;
    add_from_hours(&supervisors);
    if (add_from_files(&supervisors, error))
        return NULL;
    json_t *list = json_array();
    for (void *row = json_object_iter(rows); row; row = json_object_iter_next(rows, row))
        (void)json_array_append(list, json_object_iter_value(row));
    return json_pack("{s:o}", "rows", list);
}
