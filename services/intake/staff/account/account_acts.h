/* account_acts.h - the machine of a staff account, and the questions about accounts. */
#ifndef ACCOUNT_ACTS_H
#define ACCOUNT_ACTS_H

#include "account.h"

extern const struct wf_machine account_machine;
intake_seal_f account_seal;
intake_job_f account_perform;

/* The workspace's questions; account_answers.c gives their arguments. */
intake_answer_f account_answer, account_team_answer, account_names_answer, account_result_answer;
/* The gateway's question: an object with `true` for each scope that has staff, or a portal that is not revoked. */
intake_answer_f account_served_answer;
/* A new set of the associations and other scopes that have staff or a portal.  NULL on failure. */
json_t *account_served(struct intake *intake, struct wf_error *error);
struct wf_branding;
bool account_is_contacts_address(const struct wf_branding *branding, const char *email);
/* A new array of {account, association, isNamed}: who no longer coordinates the association ("": any), while its contact has
 * their name or else only their address.  NULL on failure. */
json_t *account_left_contacts(struct intake *intake, const char *association,
                              struct wf_error *error);

#endif
