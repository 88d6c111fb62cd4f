/* wf_own_policies.h - keeps an installation's own policy files from turning into the shipped ones.
 *
 * Intake notes in the store each own file that it has read, so the note is in every backup and on every machine.  If a
 * noted file is gone, each program leaves its association out of the book.  Without an own network.conf, it leaves out
 * all.  See proto/SPEC.md, "Reloading". */
#ifndef WF_OWN_POLICIES_H
#define WF_OWN_POLICIES_H

#include "wf_policy.h"

struct wf_worker;

/* For wf_rules.withhold. */
int wf_own_policies_withhold(struct wf_worker *worker, void *book,
                             struct wf_error *error) WF_MUST_CHECK;
bool wf_own_policy_is_gone(const struct wf_policy_book *book, const char *association);
/* Intake only: drops the note of a file, from the next reload on.  WF_INVALID unless that file is gone. */
int wf_own_policy_give_up(struct wf_worker *worker, const char *id,
                          struct wf_error *error) WF_MUST_CHECK;

#endif
