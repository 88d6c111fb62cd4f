/* wf_mail_judge.h - what a relay's refusal says: about us, about the recipient, or about neither.  Pure.  wf_mail_codes.def is
 * the table. */
#ifndef WF_MAIL_JUDGE_H
#define WF_MAIL_JUDGE_H

#include "wf_mailer.h"

enum wf_mail_blame {
    WF_MAIL_BLAME_EITHER,
    WF_MAIL_BLAME_US,
    WF_MAIL_BLAME_ADDRESS,
    WF_MAIL_BLAME_LETTER,
    WF_MAIL_BLAME_LATER
};

/* One server reply of one or more lines.  Zero-initialize it. */
struct wf_mail_reply {
    int code;                /* 0: none yet */
    char enhanced[10];       /* "5.1.1", or "" */
    enum wf_mail_blame hint; /* whose fault it is, going by its words */
    enum wf_mail_limit limit;
    unsigned doubt;          /* the row of wf_mail_doubts.def that its words fit, from 1; 0: none */
    bool is_wide;            /* its words name a cause that many letters share */
    bool is_whole;           /* the reply is complete; the next line begins another */
    char text[WF_MAIL_TEXT]; /* its lines as one, with the codes only at the start; may be cut */
};
void wf_mail_reply_line(struct wf_mail_reply *reply, const char *line, size_t length);

enum wf_mail_stage {
    WF_MAIL_BEFORE_RECIPIENT, /* greeting, TLS, login, sender */
    WF_MAIL_RECIPIENT_NAMED   /* the recipient or the message was refused */
};
enum wf_mail_blame wf_mail_blame(const struct wf_mail_reply *reply);
/* Whether a refusal of us, or an unclear one, may concern only one recipient or message. */
bool wf_mail_may_be_narrow(const struct wf_mail_reply *reply);
/* What its codes mean, as a phrase for an operator. */
const char *wf_mail_why(const struct wf_mail_reply *reply);
/* `reply` is a refusal: 4xx or 5xx. */
struct wf_mail_answer wf_mail_judge(enum wf_mail_stage stage, const struct wf_mail_reply *reply);

#endif
