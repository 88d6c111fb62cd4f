/* application_codec.h - the application's stored fields and events.  SPEC 2.
 *
 * Stored: "head", and one field for each entry, transcript, fee, rater, reviewer and held event. */
#ifndef APPLICATION_CODEC_H
#define APPLICATION_CODEC_H

#include "application_core.h"
#include "wf_store.h"

#include <protobuf-c/protobuf-c.h>

int application_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void application_write(const void *state, struct wf_fields *fields);

/* The public type of a portal's event.  `entry` is the kind of entry, or 0. */
const char *application_event_type(enum application_event_id kind, uint8_t entry);

/* Takes what intake found of the person whom the event names.  Every decoder calls it. */
void application_decode_check(const ProtobufCMessage *payload, struct application_event *event);
/* wf_handler.decode.  The event's meta is already filled in and names the message. */
int application_decode(void *service, const ProtobufCMessage *payload, void *event,
                       struct wf_error *error);

/* Whether it is stored compressed.  SPEC 2.25 */
bool application_is_folded(const struct application_state *state);

#endif
