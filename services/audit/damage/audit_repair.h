/* audit_repair.h - repairs damage to the copy or gives it up, whether or not the program is running.
 * See SPEC.md, "Damage". */
#ifndef AUDIT_REPAIR_H
#define AUDIT_REPAIR_H

#include "audit_survey.h"

/* Repairs `folder` from `source`, and keeps what it replaces in the folder `replaced`.  Appends the
 * IDs of the files that it changed to `repaired`.  `survey` says what damage remains. */
int audit_repair(const char *folder, const char *source, const char *replaced,
                 const uint8_t *public_key, GArray *repaired, struct audit_survey *survey,
                 struct wf_error *error) WF_MUST_CHECK;
/* Signs a note for each damaged part that it is lost. `seen` is from audit_generation_seen. */
int audit_give_up(const char *folder, const struct audit_key *key, uint64_t seen, wf_time now,
                  const char *by, struct audit_survey *survey,
                  struct wf_error *error) WF_MUST_CHECK;
/* Makes the program check the files in which `survey` has found damage. */
void audit_touch_damaged(const char *path, const struct audit_survey *survey);

#endif
