/* erasure.h - what an erasure destroys outside the person's own record. */
#ifndef ERASURE_H
#define ERASURE_H

#include "erasure_texts.h"

/* ---- erasure.c ---- */

/* Destroys the person's free text, ratings, and kept emails at one association, or with "" everywhere, and then
 * their own key too.  Call it on the instance that owns the person, after the commit that erased them, and again
 * after a failure.  What other programs must do is committed before any act that is submitted later. */
int erasure_carry_out(struct intake *intake, const char *person, const char *association,
                      struct wf_error *error) WF_MUST_CHECK;
/* The same without rewriting the store's log.  With this `cause`, the applications keep their evidence. */
#define ERASURE_BY_UPGRADE "upgrade"
int erasure_destroy(struct intake *intake, const char *person, const char *association,
                    const char *cause, struct wf_error *error) WF_MUST_CHECK;

/* Registers a reason that several people share: from this commit on, erasing any person or
 * applicant in `ids` destroys the secret of `group`.  An erasure at another association does not,
 * unless `association` is "". */
void erasure_list_group(struct wf_plan *plan, const char *group, const char *association,
                        const GPtrArray *ids);

extern const struct wf_machine erasure_machine;
intake_decode_f erasure_decode;
/* wf_handler.seal of APPLICATION_ERASED. */
intake_seal_f erasure_destroy_application;

/* ---- erasure_keys.c ---- */

intake_job_f erasure_person_job;
wf_time erasure_removed_turn(struct intake *intake, wf_time now);
/* Call it when a paper's or an application's key is destroyed, since other programs then destroy theirs. */
void erasure_rewrite_soon(struct intake *intake);
wf_time erasure_rewrite_turn(struct intake *intake, wf_time now);

/* migrations/: completes the erasures of earlier releases, one a turn.  Returns when it wants the next turn. */
wf_time erasure_sweep_turn(struct intake *intake, wf_time now);
void erasure_sweep_close(struct intake *intake);

#endif
