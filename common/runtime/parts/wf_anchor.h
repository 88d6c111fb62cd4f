/* wf_anchor.h - detects jumps of the machine's clock. Pure. See proto/SPEC.md, "The
 * clock".
 * The anchor is the last moment at which the clock was trusted. CLOCK_BOOTTIME, which cannot be set
 * and keeps counting during sleep, gives the time since then, and so what the clock should show. */
#ifndef WF_ANCHOR_H
#define WF_ANCHOR_H

#include "wf_clock.h"

enum { WF_ANCHOR_TEXT = 96, WF_CLOCK_DETAIL = 80 };

#define WF_CLOCK_JUMP WF_HOUR       /* a difference of more is a jump */
#define WF_CLOCK_AWAY (45 * WF_DAY) /* a longer downtime needs confirming */

struct wf_belief {
    bool is_stopped;
    wf_time wall;                 /* the time that business time is based on */
    char detail[WF_CLOCK_DETAIL]; /* what is wrong, for a person */
};

/* Judges the clock against the anchor. Without an anchor (wall is 0), any time is trusted. */
struct wf_belief wf_anchor_judge(const struct wf_moment *anchor, const struct wf_moment *now);

/* As it is stored: "<wall> <since boot> <boot>". */
void wf_anchor_format(const struct wf_moment *anchor, char text[static WF_ANCHOR_TEXT]);
/* Returns false, and sets wall to 0, if the text is malformed. */
bool wf_anchor_parse(const char *text, struct wf_moment *anchor);

#endif
