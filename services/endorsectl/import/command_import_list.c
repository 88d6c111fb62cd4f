/* endorsectl import list, release, and undo.  Renewal knows each import, wherever it was made. */
#include "import.h"

#include "ctl_installation.h"
#include "ctl_locale.h"
#include "ctl_record.h"

#include "wf_slice.h"

#include <string.h>

#include "import_texts.def"

/* Takes the arguments.  A new array of the IDs in all slices of a view, which import_ask() takes for an address. */
static json_t *ask_ids(struct import_run *run, const char *view, json_t *arguments)
{
    json_auto_t *list = wf_slices_ask(import_ask, run, WF_MESSAGE_RENEWALS_READ, view, arguments);
    return list ? json_incref(json_object_get(list, "rows")) : json_array();
}

/* Earlier releases kept a file for each import of the terminal.  Only it has the time, and what was undone then. */
static json_t *read_old_record(const struct import_run *run)
{
    json_auto_t *record =
        json_load_file(ctl_format("%s/imports/%s.json", run->ctl->state_dir, run->id), 0, NULL);
    return strcmp(wf_text_in(record, "association"), run->association) == 0 ? json_incref(record)
                                                                            : NULL;
}

/* Renewal's view "imports" of the run's import.  It has "at" if there is such an import. */
static const json_t *ask_import(struct import_run *run)
{
    json_t *import =
        import_ask(run, WF_MESSAGE_RENEWALS_READ, "imports", json_pack("{s:s}", "import", run->id));
    json_auto_t *old = import ? read_old_record(run) : NULL;
    if (old) {
        wf_put_number(import, "at", wf_number_in(old, "imported_ms"));
        (void)json_object_set(import, "old", old);
    }
    return import;
}

static bool is_undone(const json_t *import)
{
    return !wf_number_in(import, "endorsements") &&
           (wf_number_in(import, "undone") ||
            wf_number_in(json_object_get(import, "old"), "undone_ms"));
}

bool import_is_undone(struct import_run *run)
{
    return is_undone(ask_import(run));
}

bool import_is_held(struct import_run *run)
{
    return wf_number_in(ask_import(run), "endorsements") > 0;
}

/* Calls `visit` for each association, with the run set to it. */
static int visit_associations(struct import_run *run, void (*visit)(struct import_run *, json_t *),
                              json_t *found)
{
    struct ctl *ctl = run->ctl;
    if (ctl_installation_read(ctl, &run->error) || ctl_policies_open(ctl, &run->error))
        return -1;
    for (int32_t i = 0; i < ctl->policies->count; i++) {
        run->association = ctl->policies->associations[i].id;
        visit(run, found);
    }
    return run->is_unanswered ? -1 : 0;
}

/* ---- list ---- */

static const char *state_of(const json_t *import)
{
    if (wf_number_in(import, "endorsements"))
        return wf_number_in(import, "unreleased") ? "waits for its release" : "released";
    return is_undone(import) ? "undone" : "nothing left";
}

static json_t *row_of(struct import_run *run)
{
    const json_t *import = ask_import(run), *old = json_object_get(import, "old");
    int64_t held = wf_number_in(import, "endorsements"),
            count = held ? held : wf_number_in(import, "undone");
    if (!wf_number_in(import, "at"))
        return NULL;
    /* An old record has its people in the order of their list. */
    bool is_old = old && (count == 0 || count == wf_number_in(old, "endorsements"));
    json_auto_t *people =
        is_old ? json_incref(json_object_get(old, "people"))
               : ask_ids(run, held ? "ids" : "imports", json_pack("{s:s}", "import", run->id));
    return json_pack("{s:s s:s s:I s:i s:I s:s s:O*}", "import", run->id, "association",
                     run->association, "at", (json_int_t)wf_number_in(import, "at"), "count",
                     (int)json_array_size(people), "endorsements",
                     (json_int_t)(is_old ? wf_number_in(old, "endorsements") : count), "state",
                     state_of(import), "people", run->ctl->json ? people : NULL);
}

static void add_rows(struct import_run *run, json_t *rows)
{
    json_auto_t *ids = ask_ids(run, "imports", json_object()), *seen = json_object();
    g_autoptr(GDir) folder = g_dir_open(ctl_format("%s/imports", run->ctl->state_dir), 0, NULL);
    for (const char *name; folder && (name = g_dir_read_name(folder));) {
        if (g_str_has_suffix(name, ".json") && g_str_has_prefix(name, run->association))
            (void)json_array_append_new(ids, json_stringn(name, strlen(name) - strlen(".json")));
    }
    for (size_t i = 0; i < json_array_size(ids); i++) {
        const char *id = json_string_value(json_array_get(ids, i));
        if (!wf_id_is_valid(id) || json_object_get(seen, id))
            continue;
        wf_put_flag(seen, id, true);
        (void)g_strlcpy(run->id, id, sizeof run->id);
        (void)json_array_append_new(rows, row_of(run));
    }
}

int ctl_import_list(struct ctl *ctl)
{
    static const char *const columns[] = {
        "import", "import",       "association",  "association", "at",    "imported", "count",
        "people", "endorsements", "endorsements", "state",       "state", NULL};
    struct import_run run = {.ctl = ctl};
    json_auto_t *rows = json_array();
    if (visit_associations(&run, add_rows, rows))
        return ctl_complain(&run.error);
    ctl_sort(rows, "at");
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);
        wf_put_text(row, "at", ctl_moment(wf_number_in(row, "at")));
    }
    ctl_table(ctl, rows, TEXT_NO_IMPORTS, columns);
    return CTL_OK;
}

/* ---- release and undo ---- */

static void add_owner(struct import_run *run, json_t *owners)
{
    if (wf_number_in(ask_import(run), "at"))
        (void)json_array_append_new(owners, json_string(run->association));
}

/* Portals name their imports themselves, so two associations can have the same name. */
static int find_import(struct import_run *run, const char *id)
{
    json_auto_t *owners = json_array();
    (void)g_strlcpy(run->id, id, sizeof run->id);
    if (wf_id_is_valid(id) && visit_associations(run, add_owner, owners))
        return -1;
    if (json_array_size(owners) == 0)
        return wf_fail(&run->error, WF_NOT_FOUND, "%s", ctl_fill(TEXT_NO_IMPORT, {"id", id}));
    if (json_array_size(owners) > 1)
        return wf_fail(&run->error, WF_INVALID, "%s",
                       ctl_fill(TEXT_SEVERAL_IMPORTS, {"associations", ctl_list(owners)}));
    run->association = g_intern_string(json_string_value(json_array_get(owners, 0)));
    return 0;
}

static int check_import(struct import_run *run, bool is_undo)
{
    const json_t *import = ask_import(run);
    if (!import)
        return -1;
    if (!wf_number_in(import, "endorsements"))
        return wf_fail(&run->error, WF_INVALID, "%s",
                       is_undone(import) ? TEXT_ALREADY_UNDONE : TEXT_NOTHING_LEFT);
    if (is_undo && !wf_number_in(import, "undoable"))
        return wf_fail(
            &run->error, WF_INVALID, "%s",
            ctl_fill(TEXT_TOO_OLD, {"days", wf_counted(IMPORT_UNDO_DAYS, "day", "days")}));
    return 0;
}

/* Succeeds only once renewal has done it for everyone.  `reason` is NULL for a release. */
static int tell_people(struct import_run *run, const char *reason)
{
    const char *refusal = NULL, *open = reason ? "endorsements" : "unreleased";
    int waited = 0;
    if (find_import(run, run->ctl->words[0]) || check_import(run, reason != NULL))
        return -1;
    json_auto_t *asked = json_pack("{s:s s:b}", "import", run->id, "onlyUnreleased", !reason);
    json_auto_t *people = ask_ids(run, "ids", json_copy(asked));
    if (run->is_unanswered || import_tell(run, people, reason != NULL, &refusal))
        return -1;
    if (reason)
        ctl_record_group(run->ctl, run->association, TEXT_RECORD_IMPORT_UNDO, NULL, people, reason);
    while (wf_number_in(ask_import(run), open) && import_is_under_way(run->ctl, &waited))
        continue;
    json_auto_t *left = ask_ids(run, "ids", json_copy(asked));
    if (run->is_unanswered || json_array_size(left) == 0)
        return run->is_unanswered ? -1 : 0;
    const char *see = ctl_fill(TEXT_SEE_STANDING, {"association", run->association},
                               {"id", json_string_value(json_array_get(left, 0))});
    return wf_fail(&run->error, WF_INVALID, "%s",
                   ctl_fill(TEXT_SOME_REFUSED, {"count", wf_number(json_array_size(left))},
                            {"people", wf_counted(json_array_size(people), "person", "people")},
                            {"reason", refusal ? refusal : see}));
}

int ctl_import_release(struct ctl *ctl)
{
    struct import_run run = {.ctl = ctl};
    return tell_people(&run, NULL) ? ctl_complain(&run.error) : ctl_done(ctl, TEXT_RELEASED);
}

int ctl_import_undo(struct ctl *ctl)
{
    struct import_run run = {.ctl = ctl};
    const char *reason = ctl_value_or(ctl, "--reason", "");
    if (!*reason)
        return ctl_usage(ctl);
    return tell_people(&run, reason) ? ctl_complain(&run.error) : ctl_done(ctl, TEXT_UNDONE);
}
