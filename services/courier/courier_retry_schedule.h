/* courier_retry_schedule.h - when the next attempt is made.  Pure. */
#ifndef COURIER_RETRY_SCHEDULE_H
#define COURIER_RETRY_SCHEDULE_H

#include "wf_time.h"

#include <stdint.h>
#include <string.h>

/* `delay` plus up to a quarter, so that a server that comes back does not get every retry at once. */
static inline wf_time courier_jittered(wf_time delay, const uint8_t entropy[static 8])
{
    uint64_t number;
    memcpy(&number, entropy, sizeof number);
    return delay + (wf_time)(number % (uint64_t)(delay / 4 + 1));
}

/* A "stall" is an attempt that failed or lost its result through Endorse's own trouble.  After this many in a row, the
 * trouble is a lasting one, and operations are told.  See SPEC.md, "Our own trouble". */
enum { COURIER_STALLS_LASTING = 5 };

/* Lasting trouble is tried less often, so that it neither fills the journal nor crashes the courier every minute. */
static inline wf_time courier_wait_after_stalls(uint32_t stalls)
{
    return stalls < COURIER_STALLS_LASTING ? WF_MINUTE : 15 * WF_MINUTE;
}

#endif
