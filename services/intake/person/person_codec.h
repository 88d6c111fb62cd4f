/* person_codec.h - the person's stored fields, sealing, and events.  SPEC 3.
 *
 * Stored: "head", "name" and "email" (sealed bytes, as common/domain/people reads them), and one field for each
 * membership, enrollment, link, portal, standing, activity and span. */
#ifndef PERSON_CODEC_H
#define PERSON_CODEC_H

#include "person_core.h"
#include "wf_messages.h"
#include "wf_store.h"

#include <protobuf-c/protobuf-c.h>

int person_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void person_write(const void *state, struct wf_fields *fields);

/* Kept payload -> event (wf_handler.decode). */
int person_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error);
/* Returns the function that seals a message's personal data before it is journaled (wf_handler.seal),
 * or NULL if it has none.  SPEC 3.1. */
typedef int person_seal_f(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                          struct wf_buffer *kept, struct wf_error *error);
person_seal_f *person_sealing(enum wf_message message);

#endif
