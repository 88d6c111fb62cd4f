/* bench_plain.h - a batch of commits without Lua, for comparison. */
#ifndef BENCH_PLAIN_H
#define BENCH_PLAIN_H

#include "redis_link.h"
#include "wf_store.h"

void bench_plain_commit(struct redis_link *link, enum wf_service service,
                        const struct wf_commit *commits, size_t count);

#endif
