/* audit_trim.h - trims old lines from Redis.  A cut is signed in the copy before it is carried out.
 * See SPEC.md, "What leaves Redis". */
#ifndef AUDIT_TRIM_H
#define AUDIT_TRIM_H

#include "audit_writer.h"

#include "wf_journals.h"

/* Records a cut for each stream with lines from before `day`, and counts them.  The next flush signs
 * them. */
int audit_trim_decide(struct audit_writer *writer, wf_time now, wf_date day, size_t *count,
                      struct wf_error *error) WF_MUST_CHECK;
/* Whether a trim is safe for the standby machine: there are no cuts, or the file `audit-held` in
 * `run_dir` shows that the standby has the last checkpoint. Call it after a flush. */
bool audit_trim_is_replicated(const struct audit_state *state, const char *run_dir);
/* Carries out all recorded cuts, including any that a crash interrupted.  Call it after a flush and
 * before comparing streams. */
int audit_trim_carry_out(const struct audit_state *state, struct wf_journals *journals,
                         struct wf_error *error) WF_MUST_CHECK;

#endif
