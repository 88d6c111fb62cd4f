/* application_same_reviewer.h - finds a reviewer who is in an application already, under another
 * ID. */
#ifndef APPLICATION_SAME_REVIEWER_H
#define APPLICATION_SAME_REVIEWER_H

#include "application_core.h"
#include "intake.h"

struct application_twins {
    bool has_part, is_assigned;
};

int application_find_twins(struct intake *intake, const struct application_state *file,
                           const char *reviewer, struct application_twins *twins,
                           struct wf_error *error) WF_MUST_CHECK;

#endif
