/* person_log.h - notes, and the changes of a record that a person's page tells of (wf_activity.h). */
#ifndef PERSON_LOG_H
#define PERSON_LOG_H

#include "person_core.h"
#include "wf_domain.h"

#include <jansson.h>

#define PERSON_LOG "steps" /* the kind of its hash */

struct intake;

void person_log_plan(struct wf_plan *plan, const struct person_event *event,
                     const struct person_state *before, const struct person_state *after,
                     const struct person_effects *effects);
/* A slice of what the association may read of the person and of the records that ended in theirs, with the notes
 * opened.  It needs a fresh directory.  NULL: see the error. */
json_t *person_log_answer(const struct intake *intake, const char *association, const char *id,
                          const json_t *asked, struct wf_error *error);
/* When another record last ended in this one; 0 if its log does not say. */
int person_log_joined_at(struct wf_store *store, const char *id, wf_time *at,
                         struct wf_error *error) WF_MUST_CHECK;
/* Adds the letters that the record itself has sent for the association since then. */
int person_log_letters(struct wf_store *store, const char *association, const char *id,
                       wf_time since, json_t *letters, struct wf_error *error) WF_MUST_CHECK;

#endif
