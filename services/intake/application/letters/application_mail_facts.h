/* application_mail_facts.h - notes what a step changes for letters that still wait. */
#ifndef APPLICATION_MAIL_FACTS_H
#define APPLICATION_MAIL_FACTS_H

#include "application_core.h"
#include "wf_domain.h"

void application_mail_facts(const struct intake_policy *policy, const char *id,
                            const struct application_state *before,
                            const struct application_state *after, struct wf_plan *plan);

#endif
