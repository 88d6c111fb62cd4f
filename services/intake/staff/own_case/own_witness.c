/* Brings in a second person where a staff member could clear the way to their own case.  A record with the member's
 * name stays closed to them until someone else confirms that it is not theirs.  This file finds who may confirm that,
 * and whom to email when the member denies a record, or gives a role while they have a case of their own.  If no
 * colleague can confirm, own_turn() raises a condition for operators.  See SPEC.md, "Own cases". */
#include "own_witness.h"

#include "person_directory.h"
#include "staff_tier.h"
#include "wf_log.h"

enum { NAMED_MAX = 8 };
static const wf_time look_every = 5 * WF_SECOND;

static GList *members_in_order(GHashTable *members)
{
    GList *list = g_list_sort(g_hash_table_get_keys(members), (GCompareFunc)strcmp);
    for (GList *at = list; at; at = at->next)
        at->data = g_hash_table_lookup(members, at->data);
    return list;
}

/* ---- who confirms that a record is someone else's ---- */

/* Whether `member` has a role in this scope or audits all, and the record is closed to them here as a namesake's. */
static bool is_namesake_here(const struct own *own, const struct account_member *member,
                             const char *person)
{
    struct own theirs;
    if (!account_roles_at(&member->state, own->scope) &&
        !(account_roles_at(&member->state, STAFF_OPS) & STAFF_AUDITOR))
        return false;
    own_open_beside(&theirs, own, member, own->scope);
    bool is_namesake = own_person(&theirs, person) == OWN_NAMESAKE;
    own_close(&theirs);
    return is_namesake;
}

bool own_may_confirm(const struct own *own, const struct account_member *member, const char *person)
{
    uint32_t roles = account_roles_at(&own->member->state, own->scope);
    bool has_confirming_role = roles & STAFF_COORDINATOR ||
                               (roles & STAFF_STAND_IN &&
                                (account_roles_at(&member->state, own->scope) & STAFF_COORDINATOR ||
                                 g_hash_table_contains(own->served, person)));
    return has_confirming_role && own_relation(own, person) == OWN_OTHER &&
           is_namesake_here(own, member, person);
}

GPtrArray *own_confirmers(const struct own *own, const char *person)
{
    const struct person_entry *entry = person_directory_get(own->intake, person);
    g_autoptr(GList) members = members_in_order(own->members);
    GPtrArray *found = g_ptr_array_new();
    for (const GList *at = members; at; at = at->next) {
        const struct account_member *colleague = at->data;
        bool may = false;
        for (int32_t i = 0; i < colleague->state.grant_count && !may; i++) {
            const struct account_grant *grant = &colleague->state.grants[i];
            struct own theirs;
            if (!(grant->role & (STAFF_COORDINATOR | STAFF_STAND_IN)) ||
                !person_entry_is_at(entry, grant->association))
                continue;
            own_open_beside(&theirs, own, colleague, grant->association);
            may = own_may_confirm(&theirs, own->member, person);
            own_close(&theirs);
        }
        if (may)
            g_ptr_array_add(found, at->data);
    }
    return found;
}

/* ---- who is told ---- */

static void add_once(GPtrArray *ids, const char *id)
{
    if (!g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL))
        g_ptr_array_add(ids, g_strdup(id));
}

static void add_operations(const struct own *own, GPtrArray *ids)
{
    g_autoptr(GList) members = members_in_order(own->members);
    for (const GList *at = members; at; at = at->next) {
        const struct account_member *member = at->data;
        if (member != own->member && account_roles_at(&member->state, STAFF_OPS) & STAFF_OPERATIONS)
            add_once(ids, member->card.id);
    }
}

bool own_notify_of_denial(const struct own *own, const char *person, GPtrArray *ids)
{
    if (own_person(own, person) != OWN_NAMESAKE)
        return false;
    g_autoptr(GPtrArray) confirmers = own_confirmers(own, person);
    for (guint i = 0; i < confirmers->len; i++)
        add_once(ids, ((const struct account_member *)confirmers->pdata[i])->card.id);
    if (!confirmers->len)
        add_operations(own, ids);
    return !confirmers->len;
}

/* True if there is an independent coordinator.  One whom the member invited may be the member. */
static bool has_witness(const struct own *own, const char *invited)
{
    g_autoptr(GList) members = g_hash_table_get_values(own->members);
    for (const GList *at = members; at; at = at->next) {
        const struct account_member *member = at->data;
        for (int32_t i = 0; i < member->state.grant_count; i++) {
            const struct account_grant *grant = &member->state.grants[i];
            if (grant->role == STAFF_COORDINATOR && strcmp(grant->association, own->scope) == 0 &&
                member != own->member && strcmp(member->card.id, invited) != 0 &&
                strcmp(grant->given_by, own->member->card.id) != 0)
                return true;
        }
    }
    return false;
}

bool own_notify_of_role(struct own *own, const char *invited, GPtrArray *ids)
{
    g_autoptr(GPtrArray) closed = own_closed_records(own);
    bool has_case = false;
    for (guint i = 0; i < closed->len; i++)
        has_case |= own_sees(own, person_directory_get(own->intake, closed->pdata[i]));
    if (has_case && !has_witness(own, invited))
        add_operations(own, ids);
    return has_case;
}

/* ---- the condition ---- */

static bool waits_for_operator(const struct own *any, const struct account_member *member,
                               const char *person, const char *scope)
{
    struct own own;
    own_open_beside(&own, any, member, scope);
    g_autoptr(GPtrArray) confirmers =
        own_is_denied(&own, person) ? own_confirmers(&own, person) : NULL;
    own_close(&own);
    return confirmers && !confirmers->len;
}

static void name_waiting(const struct own *any, const struct account_member *member,
                         GPtrArray *lines)
{
    const struct account_state *account = &member->state;
    FOR_EACH (tie, ties, account) {
        for (int32_t n = 0; tie->kind == ACCOUNT_DENIED && n < account->grant_count; n++) {
            const char *person = tie->person, *scope = account->grants[n].association;
            g_autofree char *line = g_strdup_printf("person/%s (%s)", person, scope);
            if (lines->len < NAMED_MAX && waits_for_operator(any, member, person, scope))
                add_once(lines, line);
        }
    }
}

static bool has_any_denial(GHashTable *members)
{
    g_autoptr(GList) all = g_hash_table_get_values(members);
    for (const GList *at = all; at; at = at->next) {
        const struct account_state *account = &((const struct account_member *)at->data)->state;
        FOR_EACH (tie, ties, account) {
            if (tie->kind == ACCOUNT_DENIED)
                return true;
        }
    }
    return false;
}

/* Raises the condition for the denials that no colleague can confirm, or clears it.  Most installations have no
 * denial, and then the list of people is not read. */
static int report_condition(struct intake *intake, struct wf_error *error)
{
    GHashTable *members = account_members(intake, error);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func(g_free);
    struct own any;
    if (!members)
        return -1;
    if (has_any_denial(members)) {
        if (own_open(&any, intake, "", "", error))
            return -1;
        g_autoptr(GList) all = members_in_order(any.members);
        for (const GList *at = all; at; at = at->next)
            name_waiting(&any, at->data, lines);
        own_close(&any);
    }
    g_ptr_array_add(lines, NULL);
    g_autofree char *detail = g_strjoinv(", ", (char **)lines->pdata);
    wf_worker_condition(intake->worker, WF_CONDITION_NAMESAKE_WAITS, detail[0] ? detail : NULL);
    return 0;
}

wf_time own_turn(struct intake *intake, wf_time now)
{
    struct wf_error error = {0};
    if (!intake->owns_door && !person_earlier_names_are_read(intake))
        return WF_NEVER;
    if (!wf_worker_is_time(intake->worker, intake->staff->own_look_at))
        return intake->staff->own_look_at;
    intake->staff->own_look_at = now + look_every;
    if (!wf_worker_is_busy(intake->worker) &&
        ((person_earlier_names_are_read(intake) && person_earlier_names_refresh(intake, &error)) ||
         (intake->owns_door && report_condition(intake, &error))) &&
        error.code != WF_AGAIN)
        wf_log(WF_LOG_STORE_LOST, "cause=%s", error.text);
    return intake->staff->own_look_at;
}
