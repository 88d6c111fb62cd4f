/* person_codec.h - the person's stored fields, sealing, and events.
 *
 * Stored: "head", "name" and "email" (sealed bytes, as common/domain/people reads them), and one
 * field for each membership, enrollment, link, portal, standing, activity and span. */
#ifndef PERSON_CODEC_H
#define PERSON_CODEC_H

#include "intake.h"
#include "person_core.h"

extern const struct wf_machine person_machine;

int person_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void person_write(const void *state, struct wf_fields *fields);
/* The same with all lists in one compressed field, so that a record full of hours fits a message. */
void person_write_folded(const struct person_state *state, struct wf_fields *fields);
/* One entry of hours, as the archive stores it. */
void person_write_activity(const struct person_activity *activity, struct wf_buffer *bytes);
int person_read_activity(struct wf_bytes bytes, struct person_activity *activity,
                         struct wf_error *error);

/* Kept payload -> event (wf_handler.decode). */
intake_decode_f person_decode;

#define PERSON_PORTALS_INDEX "person-portals" /* list-applications.lua names it too */

#endif
