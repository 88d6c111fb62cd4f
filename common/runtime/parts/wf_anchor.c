#include "wf_anchor.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void tell(struct wf_belief *belief, const char *what, wf_time length)
{
    bool is_days = length >= 2 * WF_DAY;
    wf_time unit = is_days ? WF_DAY : WF_HOUR;
    wf_time count = (length + unit / 2) / unit; /* rounded, so all programs agree */
    (void)snprintf(belief->detail, sizeof belief->detail, "%s %" PRId64 " %s%s", what, count,
                   is_days ? "day" : "hour", count == 1 ? "" : "s");
    belief->is_stopped = true;
}

struct wf_belief wf_anchor_judge(const struct wf_moment *anchor, const struct wf_moment *now)
{
    struct wf_belief belief = {.wall = now->wall};
    bool is_same_boot = strcmp(anchor->boot, now->boot) == 0;
    if (!anchor->wall)
        return belief;
    /* After a reboot nothing says how long the machine was off, so only a step back is surely wrong. */
    wf_time expected = anchor->wall + (is_same_boot ? now->since_boot - anchor->since_boot : 0);
    wf_time jump = now->wall - expected;
    if (jump < -WF_CLOCK_JUMP || (is_same_boot && jump > WF_CLOCK_JUMP)) {
        tell(&belief, jump < 0 ? "it went back by" : "it went forward by", jump < 0 ? -jump : jump);
        belief.wall = expected;
    } else if (now->wall - anchor->wall > WF_CLOCK_AWAY) {
        tell(&belief, "by it, nothing ran here for", now->wall - anchor->wall);
    }
    return belief;
}

void wf_anchor_format(const struct wf_moment *anchor, char text[static WF_ANCHOR_TEXT])
{
    (void)snprintf(text, WF_ANCHOR_TEXT, "%" PRId64 " %" PRId64 " %s", anchor->wall,
                   anchor->since_boot, anchor->boot);
}

bool wf_anchor_parse(const char *text, struct wf_moment *anchor)
{
    *anchor = (struct wf_moment){0};
    if (sscanf(text, "%" SCNd64 " %" SCNd64 " %36s", &anchor->wall, &anchor->since_boot,
               anchor->boot) == 3 &&
        anchor->wall > 0)
        return true;
    *anchor = (struct wf_moment){0};
    return false;
}
