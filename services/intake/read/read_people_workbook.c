/* The views with which "Download everything" asks about many people at once.  Most people have no notes and few have
 * hours, so these views only tell for whom the views of one person are worth asking.  The gate checks each of the
 * {cases}, as it checks the {person} of those. */
#include "read_people_pages.h"

#include "person_codec.h"
#include "person_contact_view.h"
#include "person_hours_archive.h"
#include "person_log.h"

enum { CASES_MAX = 500 };

struct cases {
    const char *ids[CASES_MAX];
    bool has_hash[CASES_MAX];
    size_t count;
};

/* Those of whom the association has a page, and whether each has a hash of this kind. */
static int find_cases(const struct viewing *viewing, const json_t *asked, const char *kind,
                      struct cases *cases, struct wf_error *error)
{
    const json_t *ids = json_object_get(asked, "cases");
    if (!viewing->is_staff || json_array_size(ids) > CASES_MAX)
        return wf_fail(error, WF_INVALID, "only staff may ask this, about at most %d people",
                       CASES_MAX);
    FOR_EACH_IN (id, ids) {
        if (json_is_string(id) && viewing_entry(viewing, json_string_value(id)))
            cases->ids[cases->count++] = json_string_value(id);
    }
    return wf_store_find_hashes(wf_worker_store(viewing->intake->worker), kind, cases->ids,
                                cases->count, cases->has_hash, error);
}

/* "logged" {cases}: {rows}, with the IDs of those whose "log" may have a step */
json_t *viewing_logged(void *viewing, const json_t *asked, struct wf_error *error)
{
    struct cases cases = {0};
    if (find_cases(viewing, asked, PERSON_LOG, &cases, error))
        return NULL;
    json_t *rows = json_array();
    for (size_t i = 0; i < cases.count; i++) {
        if (cases.has_hash[i] || viewing_entry(viewing, cases.ids[i])->others)
            wf_append(rows, json_string(cases.ids[i]));
    }
    return json_pack("{s:o}", "rows", rows);
}

static int add_row(const struct viewing *viewing, const struct wf_load *load, bool has_archive,
                   json_t *rows, struct wf_error *error)
{
    const struct person_entry *entry = viewing_entry(viewing, load->id);
    json_auto_t *opened = json_object();
    wf_sparse_clear(&person_layout, viewing->state);
    if (person_read(&load->fields, viewing->state, error) ||
        person_open(viewing->intake, viewing->association, entry, viewing->state, opened, error))
        return -1;
    wf_put_flag(opened, "hasArchive", has_archive);
    wf_put(rows, load->id,
           person_view((struct person_showing){.audience = TO_WORKBOOK,
                                               .id = entry->id,
                                               .state = viewing->state,
                                               .opened = opened,
                                               .intake = viewing->intake,
                                               .association = viewing->association,
                                               .entry = entry}));
    return 0;
}

/* "workbook" {cases}: by ID, what the workbook has of a person beside their row of a list */
json_t *viewing_workbook(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    struct cases cases = {0};
    json_auto_t *rows = json_object();
    if (find_cases(viewing, asked, PERSON_ARCHIVE, &cases, error))
        return NULL;
    g_autofree struct wf_load *loads = g_new(struct wf_load, cases.count);
    for (size_t i = 0; i < cases.count; i++)
        loads[i] = (struct wf_load){.kind = "person", .id = cases.ids[i]};
    int result = wf_store_load(wf_worker_store(viewing->intake->worker), loads, cases.count, error);
    for (size_t i = 0; i < cases.count; i++) {
        result = result ? result : add_row(viewing, &loads[i], cases.has_hash[i], rows, error);
        wf_fields_fini(&loads[i].fields);
    }
    return result ? NULL : json_incref(rows);
}
