/* person_contact_view.h - what a person's page and copy show beside the record itself.  It needs a
 * fresh directory.  See SPEC.md, "Two records of one person". */
#ifndef PERSON_CONTACT_VIEW_H
#define PERSON_CONTACT_VIEW_H

#include "person_directory.h"

#include <jansson.h>

/* Adds "postal" as the association entered it.  With the state, also "phone", and "ended": [{id, name, email}] of the
 * records that ended in this one. */
int person_open(const struct intake *intake, const char *association,
                const struct person_entry *entry, const struct person_state *state, json_t *opened,
                struct wf_error *error) WF_MUST_CHECK;

#endif
