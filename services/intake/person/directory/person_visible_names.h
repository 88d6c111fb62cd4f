/* person_visible_names.h - what an association's staff may read of the people whom their pages
 * name. */
#ifndef PERSON_VISIBLE_NAMES_H
#define PERSON_VISIBLE_NAMES_H

#include "wf_error.h"

#include <jansson.h>

struct intake;

/* Adds to each row {id} the {name, email} that the association may see. */
int person_cards_fill(struct intake *intake, const char *association, json_t *rows,
                      struct wf_error *error) WF_MUST_CHECK;
/* The name as the association may see it, from a fresh directory.  The ID stands in its place while it is in doubt
 * whom the association means, or if the record cannot be read. */
const char *person_cards_name(struct intake *intake, const char *id, const char *association);

#endif
