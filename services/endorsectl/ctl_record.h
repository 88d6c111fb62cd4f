/* ctl_record.h - enters what was done in the terminal into the workspace's Record. */
#ifndef CTL_RECORD_H
#define CTL_RECORD_H

#include "ctl.h"

/* Call it after the act.  `association` may be "ops"; `what` has no names; `about` ("application/N") and `reason`
 * may be NULL.  A failure is said on standard error and does not fail the command. */
void ctl_record(struct ctl *ctl, const char *association, const char *what, const char *about,
                const char *reason);
/* The same, for a command that may show its data only after the entry is stored. */
int ctl_record_first(struct ctl *ctl, const char *association, const char *what, const char *about,
                     const char *reason, struct wf_error *error) WF_MUST_CHECK;
/* The same, for a reason that may name several people, given by their IDs or those of their
 * applications or standings. */
void ctl_record_group(struct ctl *ctl, const char *association, const char *what, const char *about,
                      const json_t *ids, const char *reason);
/* Runs a command, and enters it if it succeeds and is one of those in ctl_record.c. */
int ctl_run_recorded(struct ctl *ctl, ctl_command_f *run);

#endif
