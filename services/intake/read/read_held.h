/* read_held.h - intake's parts of a person's copy of their data (wf_held.h).  The members' names are public.
 * SPEC 15.6.  Both need a fresh directory, and return a new object. */
#ifndef READ_HELD_H
#define READ_HELD_H

#include "read_staff.h"

/* The head of the copy, with the person's record as far as it is the association's.  NULL: see the error. */
json_t *read_held_person(struct intake *intake, const char *association, const char *id,
                         const struct person_state *state, struct wf_error *error);

/* `opened` has the members log, log_is_cut, exceptions, and extension of the workspace's file. */
json_t *read_held_file(const struct read_asked *asked, const char *id,
                       const struct application_state *state, const json_t *opened);

#endif
