/* pool_legacy.h - the pool as releases before record tables stored it: runs of numbers and texts behind a format
 * number, 1 or 2 (which has calibrations). */
#ifndef POOL_LEGACY_H
#define POOL_LEGACY_H

#include "pool_core.h"
#include "wf_error.h"
#include "wf_store.h"

bool pool_is_legacy(struct wf_bytes head);
int pool_read_legacy(const struct wf_fields *fields, struct pool *pool,
                     struct wf_error *error) WF_MUST_CHECK;

#endif
