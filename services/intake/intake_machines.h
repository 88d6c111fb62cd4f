/* intake_machines.h - the machines of this program and what its messages do. */
#ifndef INTAKE_MACHINES_H
#define INTAKE_MACHINES_H

#include "wf_domain.h"

struct intake;

extern const struct wf_machine application_machine, person_machine, portal_machine, paper_machine,
    reader_machine, operator_machine;

/* Returns one handler for each message that messages.def sends to an aggregate of intake. */
const struct wf_handler *intake_handlers(size_t *count);
/* Runs a job of a paper or an exam reader.  Returns false for any other aggregate. */
bool intake_exam_perform(struct intake *intake, const struct wf_address *aggregate, const void *job,
                         size_t size);

extern const struct wf_machine request_key_machine;
int request_key_decode(void *service, const ProtobufCMessage *payload, void *event,
                       struct wf_error *error);

#endif
