/* application_emerging.h - tells those who decide what their approval would grant.  Pure. */
#ifndef APPLICATION_EMERGING_H
#define APPLICATION_EMERGING_H

#include "application_core.h"

/* Whether the application is with its reviewers, and an approval today would lead to emerging status. */
bool application_would_be_emerging(const struct intake_policy *policy,
                                   const struct application_state *state, wf_time now);

#endif
