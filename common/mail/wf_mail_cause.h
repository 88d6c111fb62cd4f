/* wf_mail_cause.h - why an email has not arrived. Pages and commands choose their own words for a
 * cause, but none judges one by itself. */
#ifndef WF_MAIL_CAUSE_H
#define WF_MAIL_CAUSE_H

enum wf_mail_cause {
    WF_CAUSE_NONE,    /* The letter's state says all that is known. */
    WF_CAUSE_SETTING, /* One that the letter needs is missing. */
    WF_CAUSE_RELAY_DOWN,
    WF_CAUSE_TLS,
    WF_CAUSE_LOGIN,
    WF_CAUSE_LIMIT,
    WF_CAUSE_BLOCKED, /* A server beyond our relay refuses us. */
    WF_CAUSE_FULL,
    WF_CAUSE_CAME_BACK,
    WF_CAUSE_UNFIT,
    WF_CAUSE_NO_RESULT,
    WF_CAUSE_NO_ADDRESS,
    WF_CAUSE_IN_DOUBT,
    WF_CAUSE_NO_TEMPLATE,
    WF_CAUSE_UNREADABLE,
    WF_CAUSE_NOT_STARTED,
    WF_CAUSE_OUTDATED,
    WF_CAUSE_EXPIRED,
    WF_CAUSE_COUNT
};

/* From a letter's stored state, such as "waiting", and its last result, such as "552 5.2.2". */
enum wf_mail_cause wf_mail_cause_of(const char *state, const char *result);

#endif
