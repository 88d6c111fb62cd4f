/* application_codec.h - the application's stored fields and events.
 *
 * Stored: "head", and one field for each entry, transcript, fee, rater, reviewer and held event. */
#ifndef APPLICATION_CODEC_H
#define APPLICATION_CODEC_H

#include "application_core.h"
#include "intake.h"

extern const struct wf_machine application_machine;

int application_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void application_write(const void *state, struct wf_fields *fields);

/* The public type of a portal's event.  `entry` is the kind of entry, or 0. */
const char *application_event_type(enum application_event_id kind, uint8_t entry);

/* Copies intake's findings about the person whom the event names.  Every decoder calls it. */
void application_decode_check(const ProtobufCMessage *payload, struct application_event *event);
/* wf_handler.decode.  The event's meta is already filled in and names the message. */
intake_decode_f application_decode;

/* Whether the application's lists are stored compressed. */
bool application_is_folded(const struct application_state *state);

#define APPLICATION_INDEX "applications" /* list-applications.lua names it too */
static inline bool application_is_registered(const struct application_state *state)
{
    return state->state != APPLICATION_NONE && state->state != APPLICATION_HELD;
}

#endif
