/* wf_loop.h - the top of the runtime: what arrives becomes work, and the loop turns. */
#ifndef WF_LOOP_H
#define WF_LOOP_H

#include "wf_answers.h"

/* ---- wf_dispatch_request.c ---- */
/* A Request frame's body. */
void wf_dispatch_request(struct wf_worker *worker, const struct wf_frame *frame,
                         struct wf_bytes body);

/* ---- wf_dispatch.c ---- */
int wf_dispatch_open(struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
void wf_dispatch_close(struct wf_worker *worker);
/* Takes what has arrived, until the batch is full or nothing is left. */
void wf_dispatch_collect(struct wf_worker *worker);

/* ---- wf_worker.c ---- */
int wf_worker_create_bare(struct wf_worker **worker, const struct wf_domain *domain,
                          const struct wf_config *config, struct wf_clock *clock,
                          struct wf_error *error) WF_MUST_CHECK;
void wf_worker_attach(struct wf_worker *worker, struct wf_store **store, struct wf_bus **bus);

#endif
