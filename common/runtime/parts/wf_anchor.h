/* wf_anchor.h - whether the machine's clock can be believed.  Pure.  SPEC 10.
 *
 * The anchor is the last moment at which it was.  From there CLOCK_BOOTTIME, which nobody sets and which goes on in
 * sleep, says what the clock must show. */
#ifndef WF_ANCHOR_H
#define WF_ANCHOR_H

#include "wf_clock.h"

enum { WF_ANCHOR_TEXT = 96, WF_CLOCK_DETAIL = 80 };

#define WF_CLOCK_JUMP WF_HOUR       /* a difference of more is a jump */
#define WF_CLOCK_AWAY (45 * WF_DAY) /* nobody ran for longer: a person says whether that is so */

struct wf_belief {
    bool is_held;
    wf_time wall;                 /* what the business goes by */
    char detail[WF_CLOCK_DETAIL]; /* what is wrong, for a person */
};

/* An anchor with wall 0 believes everything. */
struct wf_belief wf_anchor_judge(const struct wf_moment *anchor, const struct wf_moment *now);

/* As it is stored: "<wall> <since boot> <boot>". */
void wf_anchor_format(const struct wf_moment *anchor, char text[static WF_ANCHOR_TEXT]);
/* False, and wall 0, if it is none. */
bool wf_anchor_parse(const char *text, struct wf_moment *anchor);

#endif
