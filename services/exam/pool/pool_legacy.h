/* pool_legacy.h - reads pools stored in format 1, or format 2, which adds calibrations: a format
 * number, then runs of numbers and texts. */
#ifndef POOL_LEGACY_H
#define POOL_LEGACY_H

#include "pool_core.h"
#include "wf_error.h"
#include "wf_store.h"

bool pool_is_legacy(struct wf_bytes head);
int pool_read_legacy(const struct wf_fields *fields, struct pool *pool,
                     struct wf_error *error) WF_MUST_CHECK;

#endif
