/* material_notices.h - where samples are still in use, and which files do not do what their author meant. */
#ifndef MATERIAL_NOTICES_H
#define MATERIAL_NOTICES_H

#include "intake.h"

#include <jansson.h>

/* A new {kinds, names, waits} of the samples that this association's new work gets or waits for; with "", that of any association with staff or
 * a portal.  `kinds` has their codes, and `names` lists them for a sentence.  `only` has the bits of the kinds to look at. */
json_t *material_samples(struct intake *intake, const char *association, unsigned only,
                         struct wf_error *error);
/* A new {rows: [{kind, id, number, title}]} of the samples that the association can use as its own. */
json_t *material_adoptable(const struct intake *intake, const struct wf_association *association);
/* For operators, a new {samples: [{association, kinds, names, waits}], files: [{file, reason, isUnused}]}.  Open work may need a
 * file that is not `isUnused`. */
json_t *material_notices(struct intake *intake, struct wf_error *error);

#endif
