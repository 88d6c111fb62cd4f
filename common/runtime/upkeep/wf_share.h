/* wf_share.h - holds back a portal that fills more than its share of the store. endorse-audit
 * decides this from the journals and reports it in its heartbeat row. */
#ifndef WF_SHARE_H
#define WF_SHARE_H

#include "wf_worker.h"

#include <jansson.h>

#define WF_SHARE_REASON "portal-share"
#define WF_SHARE_TEXT                                                                              \
    "The events of this portal fill their share of the store. Send again when old ones have left " \
    "it."

/* What the audit last reported of the store's memory, or NULL.  The caller releases it. */
int wf_share_read_store(struct wf_worker *worker, json_t **store, struct wf_error *error);

/* Whether this actor is answered "busy".  Only "portal/<id>" can be. */
bool wf_share_refuses(struct wf_worker *worker, const char *actor);

#endif
