/* Warns operators of policy files that have disappeared.  It compares the files at each reload with those of the last,
 * and collects the associations that are in use: those with an open application, a standing, or a staff role.  If one
 * of them has no policy, it raises a condition that names the missing file.  See proto/SPEC-operations.md,
 * "Reloading". */
#include "policy_watch.h"

#include "account.h"
#include "intake.h"
#include "person_belonging_core.h"
#include "person_tier.h"
#include "wf_config.h"
#include "wf_member.h"
#include "wf_policy_figures.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

struct policy_watch {
    json_t *paths; /* of the files in force, by name */
    json_t *gone;  /* [{file, instead}], as of the last reload */
    json_t *of_people,
        *of_staff; /* sets of associations; the second is NULL until the first look */
    bool has_reloaded;
};

static struct policy_watch *watch_of(struct intake *intake)
{
    if (!intake->person->policy_watch) {
        intake->person->policy_watch = g_new0(struct policy_watch, 1);
        intake->person->policy_watch->gone = json_array();
        intake->person->policy_watch->of_people = json_object();
    }
    return intake->person->policy_watch;
}

static int add_path(void *paths, const char *path, const char *name, struct wf_error *error)
{
    (void)error;
    wf_put_text(paths, name, path);
    return 0;
}

bool policy_watch_files(struct intake *intake)
{
    struct policy_watch *watch = watch_of(intake);
    struct wf_error error = {0};
    json_auto_t *paths = json_object();
    const char *name;
    json_t *path;
    watch->has_reloaded = true;
    (void)json_array_clear(watch->gone);
    if (wf_policy_each_file(wf_config_text(wf_worker_config(intake->worker), "policy_dir"),
                            add_path, paths, &error))
        return false; /* Loading the policies reports this error. */
    json_object_foreach(watch->paths, name, path)
    {
        if (!g_file_test(json_string_value(path), G_FILE_TEST_EXISTS))
            wf_append(watch->gone,
                      json_pack("{s:O s:s}", "file", path, "instead", wf_text_in(paths, name)));
    }
    json_decref(watch->paths);
    watch->paths = json_incref(paths);
    return json_array_size(watch->gone) > 0;
}

static void note_in_use(struct intake *intake, const struct person_state *state,
                        const char *association)
{
    if (association[0] && !person_is_erased_at(state, association))
        wf_put_flag(watch_of(intake)->of_people, association, true);
}

void policy_watch_person(struct intake *intake, const struct person_state *state)
{
    FOR_EACH (one, links, state) {
        if (one->role == LINKED_APPLICANT)
            note_in_use(intake, state, one->association);
    }
    FOR_EACH (standing, standings, state)
        note_in_use(intake, state, standing->association);
}

bool policy_watch_is_needed(const struct person_state *state, const char *association)
{
    bool is_needed = false;
    FOR_EACH (one, links, state)
        is_needed |= one->role == LINKED_APPLICANT && strcmp(one->association, association) == 0;
    FOR_EACH (standing, standings, state)
        is_needed |= strcmp(standing->association, association) == 0;
    return is_needed;
}

/* "One.conf, Two.conf", or NULL.  The caller frees it. */
static char *missing_files(const struct intake *intake)
{
    json_auto_t *used = json_copy(intake->person->policy_watch->of_people);
    GString *names = g_string_new("");
    (void)json_object_update(used, intake->person->policy_watch->of_staff);
    for (void *at = json_object_iter(used); at; at = json_object_iter_next(used, at)) {
        if (!wf_policy_association(intake->policy.book, json_object_iter_key(at)))
            g_string_append_printf(names, "%s%s.conf", names->len ? ", " : "",
                                   json_object_iter_key(at));
    }
    return g_string_free(names, names->len == 0);
}

static void report_condition(struct intake *intake)
{
    g_autofree char *missing = missing_files(intake);
    watch_of(intake)->has_reloaded = false;
    wf_worker_condition(intake->worker, WF_CONDITION_RULES_MISSING, missing);
}

int policy_watch_look(struct intake *intake, struct wf_error *error)
{
    struct policy_watch *watch = watch_of(intake);
    GHashTable *members = account_members(intake, error);
    GHashTableIter all;
    void *member = NULL;
    if (!members)
        return -1;
    json_decref(watch->of_staff);
    watch->of_staff = json_object();
    for (g_hash_table_iter_init(&all, members); g_hash_table_iter_next(&all, NULL, &member);) {
        const struct account_state *account = &((const struct account_member *)member)->state;
        FOR_EACH (grant, grants, account)
            wf_put_flag(watch->of_staff, grant->association, true);
    }
    (void)json_object_del(watch->of_staff, STAFF_OPS);
    (void)json_object_del(watch->of_staff, STAFF_NETWORK);
    report_condition(intake);
    return 0;
}

wf_time policy_watch_turn(struct intake *intake, wf_time now)
{
    (void)now;
    if (watch_of(intake)->has_reloaded && watch_of(intake)->of_staff)
        report_condition(intake);
    return WF_NEVER;
}

static void report(struct wf_buffer *json, const char *name, const json_t *value)
{
    char *text = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);
    if (text)
        wf_buffer_format(json, ",\"%s\":%s", name, text);
    free(text);
}

void policy_watch_report(const void *service, struct wf_buffer *json)
{
    const struct policy_watch *watch = ((const struct intake *)service)->person->policy_watch;
    if (!watch)
        return;
    g_autofree char *names = missing_files(service);
    json_auto_t *missing = json_string(names);
    if (missing)
        report(json, "policies_missing", missing);
    if (json_array_size(watch->gone) > 0)
        report(json, "policies_gone", watch->gone);
}

void policy_watch_close(struct intake *intake)
{
    struct policy_watch *watch = watch_of(intake);
    json_decref(watch->paths);
    json_decref(watch->gone);
    json_decref(watch->of_people);
    json_decref(watch->of_staff);
    g_clear_pointer(&intake->person->policy_watch, g_free);
}
