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

/* Kept payload -> event (wf_handler.decode). */
intake_decode_f person_decode;

#define PERSON_PORTALS_INDEX "person-portals" /* deploy/redis/list-applications.lua names it too */

#endif
