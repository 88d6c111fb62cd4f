/* Finds the staff who have stopped coordinating an association while its emails and public pages still name them.
 * Today lists them, and an erasure waits for them, because nothing could tell afterward whose name the contact has. */
#include "account_acts.h"

#include "wf_branding.h"
#include "wf_email.h"
#include "wf_member.h"
#include "wf_names.h"

static bool has_name(const struct account_member *member, const char *name)
{
    return name[0] && (wf_names_differ_only_in_titles(name, member->card.name) ||
                       wf_names_differ_only_in_titles(name, member->invited_name));
}

bool account_is_contacts_address(const struct wf_branding *branding, const char *email)
{
    return email[0] && (wf_email_is_same(email, branding->contact.email) ||
                        wf_email_is_same(email, branding->reply_to));
}

static uint32_t roles_at(const struct account_member *member, const char *association)
{
    uint32_t roles = 0;
    FOR_EACH (grant, grants, &member->state)
        roles |= strcmp(grant->association, association) == 0 ? grant->role : 0;
    return roles;
}

/* Someone who never coordinated may be the contact on purpose, for as long as they have any role there. */
static bool has_left(const struct account_member *member, const struct account_scope *former)
{
    uint32_t roles = roles_at(member, former->association);
    return !roles || former->roles & ~roles & STAFF_COORDINATOR;
}

/* A coordinator who signs in with a new address has a new account, and is still the person whom the name means. */
static bool names_coordinator(const GList *members, const char *association, const char *name)
{
    bool does = false;
    for (const GList *at = members; at; at = at->next)
        does |= roles_at(at->data, association) & STAFF_COORDINATOR && has_name(at->data, name);
    return does;
}

static int by_id(const void *left, const void *right)
{
    return strcmp(((const struct account_member *)left)->card.id,
                  ((const struct account_member *)right)->card.id);
}

json_t *account_left_contacts(struct intake *intake, const char *association,
                              struct wf_error *error)
{
    GHashTable *members = account_members(intake, error);
    if (!members)
        return NULL;
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(members), by_id);
    json_auto_t *rows = json_array();
    for (const GList *at = all; at; at = at->next) {
        const struct account_member *member = at->data;
        FOR_EACH (former, former, &member->state) {
            const struct wf_association *policy =
                wf_policy_association(intake->policy.book, former->association);
            struct wf_branding branding;
            if (!policy || (association[0] && strcmp(association, policy->id) != 0) ||
                !has_left(member, former))
                continue;
            if (wf_branding_read(wf_worker_store(intake->worker), policy, &branding, error))
                return NULL;
            bool is_named = has_name(member, branding.contact.name) &&
                            !names_coordinator(all, policy->id, branding.contact.name);
            if (is_named || account_is_contacts_address(&branding, member->card.email))
                wf_append(rows, json_pack("{s:s s:s s:b}", "account", member->card.id,
                                          "association", policy->id, "isNamed", is_named));
        }
    }
    return json_incref(rows);
}
