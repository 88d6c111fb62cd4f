/* courier_pending.h - what the queues Email and Webhooks count. See proto/SPEC-operations.md, "Queues". */
#ifndef COURIER_PENDING_H
#define COURIER_PENDING_H

#include "effect_core.h"
#include "endpoint_core.h"
#include "wf_worker.h"

struct wf_pending effect_pending(const struct effect *effect, wf_time now);
struct wf_pending endpoint_pending(const struct endpoint *endpoint, wf_time now);
/* For wf_domain.find_pending. */
int courier_find_pending(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

#endif
