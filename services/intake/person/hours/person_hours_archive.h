/* person_hours_archive.h - the hours that have left a full record.  They count for nothing, and only the person's copy of
 * their data shows them.  See SPEC.md, "Hours for renewals". */
#ifndef PERSON_HOURS_ARCHIVE_H
#define PERSON_HOURS_ARCHIVE_H

#include "intake.h"
#include "person_core.h"

#include <glib.h>

#define PERSON_ARCHIVE "archived-hours" /* the kind of its hash */

/* Stores the entries that the step archived, or drops all of them if it erased the person. */
void person_archive_plan(struct wf_plan *plan, const struct person_event *event,
                         const struct person_state *before, const struct person_state *after,
                         const struct person_effects *effects);
/* A new array of struct person_activity, oldest first, also from the records that ended in this one.  NULL: see the error. */
GArray *person_archive_read(const struct intake *intake, const char *id,
                            const struct person_state *state, struct wf_error *error);

#endif
