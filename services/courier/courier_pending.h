/* courier_pending.h - what the queues Email and Webhooks count. */
#ifndef COURIER_PENDING_H
#define COURIER_PENDING_H

#include "effect_core.h"
#include "endpoint_core.h"
#include "wf_worker.h"

struct wf_pending effect_pending(const struct effect *effect, wf_time now);
/* Whether this result shows that the mail server is failing, rather than one mailbox or one try. */
bool effect_shows_server_failing(const struct effect_event *event, const struct effect *after);
struct wf_pending endpoint_pending(const struct endpoint *endpoint, wf_time now);
/* A webhook that was given up has no timer, so an index leads to it at a start. */
void endpoint_list_if_given_up(const char *id, const struct endpoint *before,
                               const struct endpoint *after, struct wf_plan *plan);
/* For wf_domain.find_pending. */
int courier_find_pending(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;

#endif
