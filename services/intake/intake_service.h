/* intake_service.h - the whole program, for main.c and for tests. */
#ifndef INTAKE_SERVICE_H
#define INTAKE_SERVICE_H

#include "intake_part.h"

extern const struct intake_part *const intake_parts[INTAKE_TIERS];

/* The service definition; there is one per process. */
const struct wf_domain *intake_domain(void);

#endif
