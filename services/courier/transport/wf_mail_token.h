/* wf_mail_token.h - an OAuth access token (RFC 6749): when to ask for one, and what the answer means.  Pure; times
 * are monotonic. */
#ifndef WF_MAIL_TOKEN_H
#define WF_MAIL_TOKEN_H

#include "wf_mailer.h"

enum { WF_MAIL_TOKEN_MAX = 16384 };

/* Zero-initialize it. */
struct wf_mail_token {
    char text[WF_MAIL_TOKEN_MAX + 1];
    unsigned serial; /* counts the tokens so far */
    wf_time expires_at, ask_at;
    wf_time pause;                 /* after the last request, if it failed */
    wf_time kept_until;            /* until then, a rejection does not drop the token */
    struct wf_mail_answer failure; /* of the last request that failed */
};

/* Takes the token server's answer.  None of its words are kept, because they may repeat a secret. */
void wf_mail_token_take(struct wf_mail_token *token, long status, struct wf_bytes body,
                        wf_time now);
/* Notes that no answer came. */
void wf_mail_token_miss(struct wf_mail_token *token, const char *why, wf_time now);
/* Notes that a mail server rejected the token `serial`.  Returns whether another one is worth trying. */
bool wf_mail_token_reject(struct wf_mail_token *token, unsigned serial, wf_time now);

#endif
