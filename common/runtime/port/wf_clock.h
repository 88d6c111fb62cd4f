/* wf_clock.h - time and randomness come from here and nowhere else. */
#ifndef WF_CLOCK_H
#define WF_CLOCK_H

#include "wf_time.h"

#include <stddef.h>

/* One instant by two clocks. */
struct wf_moment {
    wf_time wall;       /* as below */
    wf_time since_boot; /* ms since boot, including suspend; cannot be set */
    char boot[37];      /* the kernel's boot ID */
};

struct wf_clock {
    wf_time (*wall)(struct wf_clock *); /* ms since 1970 UTC: business time before the offset */
    wf_time (*monotonic)(struct wf_clock *); /* ms: resends, back-off, heartbeats */
    void (*entropy)(struct wf_clock *, void *bytes, size_t length);
    /* NULL: jumps of the wall clock are not detected. */
    void (*moment)(struct wf_clock *, struct wf_moment *moment);
};

#endif
