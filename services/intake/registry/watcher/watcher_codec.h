/* watcher_codec.h - the shell around watcher_core.h; wf_domain.h describes each function's role. */
#ifndef WATCHER_CODEC_H
#define WATCHER_CODEC_H

#include "watcher_core.h"
#include "wf_domain.h"

extern const struct wf_machine watcher_machine;

void watcher_write(const void *state, struct wf_fields *fields);
int watcher_read(const struct wf_fields *fields, void *state, struct wf_error *error);
int watcher_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error);
int watcher_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error);
/* Destroys the key of the address.  If that fails, the watcher's deadline tries again. */
void watcher_forget(struct wf_worker *worker, const struct wf_address *watcher);

#endif
