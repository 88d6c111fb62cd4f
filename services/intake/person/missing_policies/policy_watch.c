/* Warns operators of policy files that are missing.  It collects the associations that are in use: those with an open
 * application, a standing, or a staff role.  If one of them has no policy, although no own file of it is known to be
 * gone, it raises a condition that names the missing file.  See proto/SPEC.md, "Reloading". */
#include "policy_watch.h"

#include "account.h"
#include "intake.h"
#include "person_belonging_core.h"
#include "person_tier.h"
#include "wf_member.h"
#include "wf_named_field.h"
#include "wf_own_policies.h"

#include <glib.h>
#include <string.h>

struct policy_watch {
    json_t *of_people,
        *of_staff; /* sets of associations; the second is NULL until the first look */
    bool has_reloaded;
};

static struct policy_watch *watch_of(struct intake *intake)
{
    if (!intake->person->policy_watch) {
        intake->person->policy_watch = g_new0(struct policy_watch, 1);
        intake->person->policy_watch->of_people = json_object();
    }
    return intake->person->policy_watch;
}

void policy_watch_reloaded(struct intake *intake)
{
    watch_of(intake)->has_reloaded = true;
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
        const char *id = json_object_iter_key(at);
        if (!wf_policy_association(intake->policy.book, id) &&
            !wf_own_policy_is_gone(intake->policy.book, id))
            g_string_append_printf(names, "%s%s.conf", names->len ? ", " : "", id);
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

void policy_watch_report(const void *service, struct wf_buffer *json)
{
    const struct policy_watch *watch = ((const struct intake *)service)->person->policy_watch;
    g_autofree char *names = watch ? missing_files(service) : NULL;
    if (names) /* An association's ID needs no escaping. */
        wf_buffer_format(json, ",\"policies_missing\":\"%s\"", names);
}

int policy_watch_give_up(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error)
{
    (void)service, (void)id, (void)state, (void)reply;
    return wf_own_policy_give_up(worker, wf_named_text(payload, "association"), error);
}

void policy_watch_close(struct intake *intake)
{
    struct policy_watch *watch = watch_of(intake);
    json_decref(watch->of_people);
    json_decref(watch->of_staff);
    g_clear_pointer(&intake->person->policy_watch, g_free);
}
