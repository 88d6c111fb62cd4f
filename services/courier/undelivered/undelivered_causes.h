/* undelivered_causes.h - undelivered letters counted by cause, sent again in bulk, and followed. */
#ifndef UNDELIVERED_CAUSES_H
#define UNDELIVERED_CAUSES_H

#include "wf_domain.h"

/* Rows of struct wf_question, for MailCauses and MailResend.  If `unsent_of` is "results", the answer is
 * {application: time} for the examinees whose result, correction, or feedback has failed. */
int mail_causes_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error);
int mail_resend_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error);

#endif
