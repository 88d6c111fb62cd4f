/* mail_erasure.h - deletes the emails that were kept for lack of a relay, and withdraws the letters
 * that have not left, if they are to or about someone who was erased. */
#ifndef MAIL_ERASURE_H
#define MAIL_ERASURE_H

#include "courier.h"

struct mail_erasure *mail_erasure_create(struct courier *courier);
void mail_erasure_destroy(struct mail_erasure **erasure);
/* Queues an unsent letter, to check whether it is to or about someone who was erased. */
void mail_erasure_add(struct mail_erasure *erasure, const char *id);
/* Returns when it wants the next turn. */
wf_time mail_erasure_turn(struct mail_erasure *erasure, wf_time now);

/* wf_handler.seal of a retry.  WF_NOT_FOUND: the letter is to or about someone who was erased, and is withdrawn. */
int mail_erasure_check_retry(void *service, const struct wf_event_meta *meta,
                             struct wf_bytes payload, struct wf_buffer *kept,
                             struct wf_error *error);

/* The handler of MAILS_ERASED. */
extern const struct wf_machine mail_erasure_machine;
int mail_erasure_note(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                      struct wf_buffer *kept, struct wf_error *error);
int mail_erasure_decode(void *service, const ProtobufCMessage *payload, void *event,
                        struct wf_error *error);

#endif
