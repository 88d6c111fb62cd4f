/* import_send.h - sends an import to intake, which seals names and addresses and passes the standings to
 * renewal. */
#ifndef IMPORT_SEND_H
#define IMPORT_SEND_H

#include "ctl.h"
#include "import_acts.h"
#include "import_store.h"

/* Gives each row a person ID: the one on the list, one derived from the installation's key, or that of an
 * existing person.  A possible match with an existing person becomes a question. */
int import_people_find(struct ctl *ctl, const struct import_key *key, const char *association,
                       const struct import_answers *answers, struct import_list *list,
                       struct wf_error *error) WF_MUST_CHECK;

/* Leaves out the rows that renewal would refuse, before anyone is added for them.  `policy` may be NULL. */
int import_foresee(struct ctl *ctl, const char *association, const struct wf_association *policy,
                   wf_date today, struct import_list *list, struct wf_error *error) WF_MUST_CHECK;

/* Sends every row that is neither left out nor in question.  A refused row is marked as left out, with the
 * reason. */
int import_send(struct ctl *ctl, const char *association, const char *import_id,
                struct import_list *list, struct wf_error *error) WF_MUST_CHECK;

/* Renewal judges a standing after intake has answered.  Waits for that, and marks the refused rows as left
 * out: the endorsement has ended, or the person holds it with different dates. */
int import_check(struct ctl *ctl, const char *association, wf_time since, wf_date today,
                 struct import_list *list, struct wf_error *error) WF_MUST_CHECK;

/* Releases or undoes the import for each of its people.  Returns the number of refusals, with the last
 * reason in `said`. */
int import_tell(struct ctl *ctl, const json_t *record, const char *undone_because,
                char said[static 256], struct wf_error *error) WF_MUST_CHECK;

#endif
