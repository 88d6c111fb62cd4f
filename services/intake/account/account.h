/* account.h - staff accounts as the rest of intake uses them. */
#ifndef ACCOUNT_H
#define ACCOUNT_H

#include "account_core.h"
#include "intake.h"
#include "wf_people.h"

#include <glib.h>
#include <jansson.h>

int account_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void account_write(const void *state, struct wf_fields *fields);
intake_decode_f account_decode;

/* An account in memory, with its texts opened.  Its sessions and Today are out of date. */
struct account_member {
    struct wf_person_card card;
    char invited_name[WF_NAME_MAX + 1];
    struct account_state state;
};
/* All staff accounts by ID, valid until the next call of this or account_team().  NULL: failure. */
GHashTable *account_members(struct intake *intake, struct wf_error *error);
GHashTable *account_members_read(const struct intake *intake); /* cached, or NULL */

/* A new array of the account's roles: {account, association, role, person, since}. */
json_t *account_grants(const char *id, const struct account_state *account);
/* Like account_grants(), for all accounts with one of these roles at the association ("": any).  A
 * row has "givenBy" if staff gave the role in an association.  NULL on failure. */
json_t *account_team(struct intake *intake, const char *association, uint32_t roles,
                     struct wf_error *error);
void account_team_touch(struct wf_plan *plan, const char *id);
/* After account_team().  WF_BROKEN: this account is damaged. */
int account_team_require(const struct intake *intake, const char *id,
                         struct wf_error *error) WF_MUST_CHECK;

#endif
