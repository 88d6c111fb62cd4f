/* Decides which conditions need a person.  How long a condition has held is counted in memory, by the machine's clock,
 * so a restart begins the count again. */
#include "ops_alerts.h"

#include "wf_mail_condition.h"

enum when { NEVER, AT_ONCE, IF_IT_LASTS, AFTER_A_DAY, UNLESS_SANDBOX };

static enum when when_of(enum wf_condition condition)
{
    static const enum when rows[WF_CONDITION_COUNT] = {
#define OPS_ALERT(symbol, when) [WF_CONDITION_##symbol] = (when),
#include "ops_alerts.def"
#undef OPS_ALERT
    };
    for (size_t i = 0; i < WF_MAIL_CONDITIONS; i++) {
        if (wf_mail_conditions[i] == condition)
            return NEVER;
    }
    return rows[condition] == NEVER && wf_condition_row(condition)->is_trouble ? IF_IT_LASTS
                                                                               : rows[condition];
}

void ops_alerts_note(struct ops_alerts *alerts, const struct wf_health *health)
{
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        if (!health->findings[i].applies)
            alerts->since[i] = 0;
        else if (!alerts->since[i] || alerts->since[i] > health->now)
            alerts->since[i] = health->now;
    }
}

bool ops_alerts_has(const struct ops_alerts *alerts, const struct wf_health *health,
                    enum wf_condition condition)
{
    enum when when = health->findings[condition].applies ? when_of(condition) : NEVER;
    return when == AT_ONCE || (when == UNLESS_SANDBOX && !health->is_sandbox) ||
           (when == AFTER_A_DAY && health->now - health->findings[condition].since >= WF_DAY) ||
           (when == IF_IT_LASTS && health->now - alerts->since[condition] >= OPS_ALERT_TIMEOUT);
}
