/* redis_install.h - prepares a Redis that a test has started. */
#ifndef REDIS_INSTALL_H
#define REDIS_INSTALL_H

#include "wf_error.h"

/* Loads the function library at `path` (deploy/redis/endorse.lua) with the administrator's credential,
 * replacing any other version.  WF_AGAIN: Redis is away or still loading. */
int redis_store_install(const char *socket, const char *user, const char *password, int timeout_ms,
                        const char *path, struct wf_error *error) WF_MUST_CHECK;

#endif
