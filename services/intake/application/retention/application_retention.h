/* application_retention.h - finds the ended applications whose retention period is over, and
 * deletes their contents.  They store no deadline for this, because the rules may change long after
 * they ended. */
#ifndef APPLICATION_RETENTION_H
#define APPLICATION_RETENTION_H

#include "application_core.h"
#include "wf_domain.h"

struct intake;

/* Returns the monotonic time of its next turn. */
wf_time application_retention_turn(struct intake *intake, wf_time now);
void application_retention_close(struct intake *intake);

/* The first day, from today on, on which the retention limits may delete anything.  Changing them
 * starts a grace period of seven days. */
int application_retention_first_day(const struct intake *intake,
                                    const struct wf_association *association, wf_date *day,
                                    struct wf_error *error) WF_MUST_CHECK;

/* Within the plan of an applied REMOVAL. */
void application_removal_plan(struct wf_plan *plan, const char *id,
                              const struct application_state *before,
                              const struct application_state *after);

#endif
