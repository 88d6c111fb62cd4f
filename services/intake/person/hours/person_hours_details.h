/* person_hours_details.h - the titles and other details of a person's hours.  They are sealed and
 * kept as those of an application's entries are (application_details.h).  See
 * SPEC.md, "Hours for renewals". */
#ifndef PERSON_HOURS_DETAILS_H
#define PERSON_HOURS_DETAILS_H

#include "intake.h"
#include "person_core.h"

#include <glib.h>
#include <jansson.h>

/* The digest under which an entry's sealed details are stored in the index. */
int64_t person_details_digest(const char *sealed);
void person_details_plan(struct wf_plan *plan, const struct person_event *event,
                         const struct person_state *before, const struct person_state *after,
                         const struct person_effects *effects);
/* The IDs of the record and of all that ended in it, whose indexes it reads.  NULL: see the error. */
GPtrArray *person_hours_records(const struct intake *intake, const char *id,
                                const struct person_state *state, struct wf_error *error);
/* A new list with the details of each of the `count` entries, which are empty if it has none.  NULL: see the error. */
json_t *person_details_open(const struct intake *intake, const char *id,
                            const struct person_state *state, const struct person_activity *hours,
                            size_t count, struct wf_error *error);

#endif
