/* courier_acts.h - what the shell tells its own machines, at courier/<kind>/<id>. */
#ifndef COURIER_ACTS_H
#define COURIER_ACTS_H

#include "wf_worker.h"

void courier_submit(struct wf_worker *worker, enum wf_message message, const char *kind,
                    const char *id, const char *message_id, const ProtobufCMessage *payload);
/* The same for the result of an attempt. */
void courier_report(struct wf_worker *worker, enum wf_message message, const char *kind,
                    const char *id, uint32_t attempt, const ProtobufCMessage *payload);

#endif
