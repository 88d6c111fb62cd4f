/* wf_mail_condition.h - the conditions which say that no email is going out, and why. */
#ifndef WF_MAIL_CONDITION_H
#define WF_MAIL_CONDITION_H

#include "wf_condition.h"
#include "wf_mailer.h"

static const enum wf_condition wf_mail_conditions[] = {
    [WF_FAULT_NONE] = WF_CONDITION_MAIL_REFUSED,
#define WF_LOGIN_FAULT(symbol) [WF_FAULT_##symbol] = WF_CONDITION_MAIL_##symbol,
#include "wf_login_faults.def"
#undef WF_LOGIN_FAULT
    WF_CONDITION_MAIL_UNREACHABLE,
    WF_CONDITION_MAIL_DAILY_LIMIT,
    WF_CONDITION_MAIL_SETTING_MISSING,
};
enum { WF_MAIL_CONDITIONS = sizeof wf_mail_conditions / sizeof wf_mail_conditions[0] };

/* The condition that explains an answer of WF_MAIL_REFUSED_US. */
static inline enum wf_condition wf_mail_condition(const struct wf_mail_answer *answer)
{
    if (answer->limit == WF_MAIL_LIMIT_DAY)
        return WF_CONDITION_MAIL_DAILY_LIMIT;
    return answer->is_silence ? WF_CONDITION_MAIL_UNREACHABLE : wf_mail_conditions[answer->fault];
}

#endif
