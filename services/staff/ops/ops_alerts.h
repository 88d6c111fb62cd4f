/* ops_alerts.h - the conditions that need a person.  ops_alerts.def says which and when. */
#ifndef OPS_ALERTS_H
#define OPS_ALERTS_H

#include "wf_health.h"

#define OPS_ALERT_TIMEOUT (15 * WF_MINUTE)

/* Since when each condition has held at every look.  A finding's own `since` is often unknown.  Zero-initialize it. */
struct ops_alerts {
    wf_time since[WF_CONDITION_COUNT]; /* 0: it does not hold */
};

/* Both are pure.  The second is for findings that the first has noted. */
void ops_alerts_note(struct ops_alerts *alerts, const struct wf_health *health);
bool ops_alerts_has(const struct ops_alerts *alerts, const struct wf_health *health,
                    enum wf_condition condition);

#endif
