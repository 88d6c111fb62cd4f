/* mail_sender.h - carries out the attempts of mails: finds the address, writes, sends, reports. */
#ifndef MAIL_SENDER_H
#define MAIL_SENDER_H

#include "courier.h"

struct mail_sender *mail_sender_create(struct courier *courier);
/* Sends a test email ahead of the waiting letters.  WF_LIMIT: no connection is free. */
int mail_sender_send_test(struct mail_sender *sender, const struct wf_mail *mail,
                          wf_mail_done_f *done, void *context,
                          struct wf_error *error) WF_MUST_CHECK;
/* Takes on the letter's current attempt.  Under a sending limit, it is queued unless `has_turn`. */
void mail_sender_add(struct mail_sender *sender, const char *id, const struct effect *effect,
                     bool has_turn);
/* Sends waiting letters while there is room; returns the time of the next turn. */
wf_time mail_sender_turn(struct mail_sender *sender, wf_time now);
/* The number of letters that wait or are being sent. */
unsigned mail_sender_in_hand(const struct mail_sender *sender);
/* Whether the relay has refused us, and has accepted no letter since. */
bool mail_sender_is_refused(const struct mail_sender *sender);
/* Whether a drain or a sandbox's clock should wait.  They do not wait for a relay that hangs. */
bool mail_sender_is_engaged(const struct mail_sender *sender);
void mail_sender_destroy(struct mail_sender **sender);

#endif
