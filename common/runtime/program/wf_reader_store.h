/* wf_reader_store.h - a second store, for a program that may read some keys of another (deploy/redis/acl.def). */
#ifndef WF_READER_STORE_H
#define WF_READER_STORE_H

#include "wf_config.h"
#include "wf_store.h"

/* The caller destroys the store.  Errors are those of redis_store_open. */
int wf_program_open_reader(struct wf_store **store, const struct wf_config *config,
                           enum wf_service reader, enum wf_service owner,
                           struct wf_error *error) WF_MUST_CHECK;

#endif
