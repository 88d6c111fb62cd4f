/* period_copies.h - the registry's rows and intake's periods, as the plans of the fixture's standing leave them. */
#ifndef PERIOD_COPIES_H
#define PERIOD_COPIES_H

#include "person_core.h"
#include "plan_recorder.h"
#include "standing_registry.h"

/* A plain value, so that a walk can save it and go back. */
struct copies {
    char active[STANDING_DESIGNATIONS_MAX][STANDING_VALUE_TEXT]; /* by index of the designation */
    char ended[STANDING_DESIGNATIONS_MAX][STANDING_VALUE_TEXT];
    struct person_standing standings[PERSON_STANDINGS];
    struct person_span spans[PERSON_SPANS];
    int32_t standing_count, span_count;
};

/* Writes the plan's rows, and gives its reports to the core of the person's record. */
void copies_follow(struct copies *copies, const struct wf_plan *plan);
/* What is wrong with the copies, or NULL.  No period may begin after it ends, and both must have each last period. */
const char *copies_fault(const struct copies *copies);
bool copies_have_same_days(const struct copies *one, const struct copies *other);
/* Whether intake counts the designation with this index as held on a day. */
bool copies_count_day(const struct copies *copies, int32_t designation, wf_date on);

#endif
