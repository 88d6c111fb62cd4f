/* bench_replicas.h - the Redis servers of three machines, on this one: the first replica follows the
 * primary and the second follows the first, over TLS on loopback, all with the shipped settings. */
#ifndef BENCH_REPLICAS_H
#define BENCH_REPLICAS_H

#include "redis_fixture.h"

struct bench_replicas {
    struct redis_fixture first, second;
};

/* Returns when both have caught up.  The primary must have the shipped users. */
void bench_replicas_start(struct bench_replicas *replicas, struct redis_fixture *primary);
/* Aborts if one of them no longer follows, since the figures would then look too good. */
void bench_replicas_stop(struct bench_replicas *replicas);

#endif
