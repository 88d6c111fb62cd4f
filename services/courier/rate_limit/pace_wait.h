/* pace_wait.h - tells a new letter whether it must wait, and staff how long. */
#ifndef PACE_WAIT_H
#define PACE_WAIT_H

#include "wf_domain.h"

/* The seal step of MailRequested.  The journal keeps what it adds, so a replay needs no queue. */
int mail_pace_mark(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error);
/* The row of struct wf_question for MailPace. */
int mail_pace_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error);

struct courier;
struct Endorse__V1__MailRow;
/* Shows a refused letter as paced once only a sending limit holds it.  `row` must be an unpacked one. */
void mail_pace_correct_row(struct courier *courier, struct Endorse__V1__MailRow *row);

#endif
