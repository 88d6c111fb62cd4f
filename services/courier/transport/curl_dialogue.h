/* curl_dialogue.h - one thread's SMTP session, private to curl_mailer.  It blocks, because libcurl waits
 * for the relay's answer after the final dot.  Functions marked "any thread" may be called meanwhile. */
#ifndef CURL_DIALOGUE_H
#define CURL_DIALOGUE_H

#include "curl_login.h"
#include "curl_mailer.h"

struct curl_dialogue;

/* Borrows the settings and the login. */
struct curl_dialogue *curl_dialogue_create(const struct curl_mailer_settings *settings,
                                           struct curl_login *login);
/* Sends one letter; the connection is kept for the next.  Without a recipient, it only signs in and hangs up. */
void curl_dialogue_send(struct curl_dialogue *dialogue, const struct wf_mail *mail,
                        struct wf_mail_answer *answer);
bool curl_dialogue_is_open(const struct curl_dialogue *dialogue);
/* Ends the connection, if there is one. */
void curl_dialogue_hang_up(struct curl_dialogue *dialogue);
/* Any thread: the time until the relay's answer is overdue; 0 if it is, WF_NEVER if none is expected. */
wf_time curl_dialogue_timeout(struct curl_dialogue *dialogue);
/* Any thread: cuts the connection, so `send` returns soon.  Nothing more is sent. */
void curl_dialogue_cut(struct curl_dialogue *dialogue);
void curl_dialogue_destroy(struct curl_dialogue **dialogue);

#endif
