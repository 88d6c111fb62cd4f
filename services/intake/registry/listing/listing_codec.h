/* listing_codec.h - the shell around listing_core.h; wf_domain.h describes each function's role. */
#ifndef LISTING_CODEC_H
#define LISTING_CODEC_H

#include "listing_core.h"
#include "wf_domain.h"

extern const struct wf_machine listing_machine;

void listing_write(const void *state, struct wf_fields *fields);
int listing_read(const struct wf_fields *fields, void *state, struct wf_error *error);
int listing_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error);
int listing_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error);

#endif
