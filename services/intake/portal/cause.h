/* cause.h - names what led to an outcome, however many messages lie in between.  See
 * intake/SPEC.md, "Outcomes". */
#ifndef CAUSE_H
#define CAUSE_H

#include "outcome_plan.h"

/* Adds `causedBy` to the outcome's data.  Returns the ID of the portal's own event that led to it, or "";
 * `room` may hold that text. */
const char *cause_add(const struct outcome_plan *outcomes, const struct outcome_report *report,
                      char room[static WF_ORIGIN]);

#endif
