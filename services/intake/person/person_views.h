/* person_views.h - what the staff workspace and the renewal page ask about people.  SPEC 3.11. */
#ifndef PERSON_VIEWS_H
#define PERSON_VIEWS_H

#include "wf_domain.h"

/* Answers PEOPLE_READ, only ever about the people of the question's association. */
int person_views_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error);

#endif
