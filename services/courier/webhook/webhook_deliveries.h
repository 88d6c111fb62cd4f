/* webhook_deliveries.h - the last requests to each webhook, and what the receiver answered. */
#ifndef WEBHOOK_DELIVERIES_H
#define WEBHOOK_DELIVERIES_H

#include "endpoint_codec.h"

void webhook_deliveries_add(struct wf_plan *plan, uint64_t number,
                            const struct endpoint_event *result);
/* Answers DeliveriesWanted. */
int webhook_deliveries_answer(void *service, struct wf_worker *worker,
                              const ProtobufCMessage *payload, const char *id, const void *state,
                              struct wf_buffer *reply, struct wf_error *error);
/* A new table of when each outcome was delivered (wf_time), by its ID. NULL on failure. */
struct _GHashTable *webhook_deliveries_times(struct wf_store *store, const char *portal,
                                             struct wf_error *error);

#endif
