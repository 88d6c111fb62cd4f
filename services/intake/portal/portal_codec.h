/* portal_codec.h - the portal's stored fields and events. */
#ifndef PORTAL_CODEC_H
#define PORTAL_CODEC_H

#include "intake.h"
#include "portal_core.h"

#include "endorse/v1/door.pb-c.h"

extern const struct wf_machine portal_machine;

int portal_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void portal_write(const void *state, struct wf_fields *fields);
intake_decode_f portal_decode;
/* Seals the secret in a WebhookOrdered before it is journaled (portal_webhook.c). */
intake_seal_f portal_seal_order;

Endorse__V1__Restore portal_restore_message(const struct portal_restore *restored);

/* request_key.c */
extern const struct wf_machine request_key_machine;
intake_decode_f request_key_decode;

#endif
