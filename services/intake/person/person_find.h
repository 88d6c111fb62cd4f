/* person_find.h - lets an import find people who already have a record.  SPEC 3.9. */
#ifndef PERSON_FIND_H
#define PERSON_FIND_H

#include "wf_domain.h"

/* Answers PeopleAsked with one page of a partition's people who have a name or an address. */
int person_find_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error);

#endif
