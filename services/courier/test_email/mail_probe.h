/* mail_probe.h - test emails.  Each is tried once, and only memory knows it. */
#ifndef MAIL_PROBE_H
#define MAIL_PROBE_H

#include "courier.h"

/* These answer a StaffQuestion with a report (mail_probe_report.h).  The first is the terminal's, and the second the
 * workspace's, which reaches only the asker's own address and tests. */
int mail_probe_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error);
int mail_probe_answer_own(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);

/* Starts the tests that wait for a connection.  Returns the monotonic time of the next turn. */
wf_time mail_probe_turn(struct courier *courier, wf_time now);
/* Takes the codes of a test's bounce.  One that is forgotten by now is ignored. */
void mail_probe_returned(const struct courier *courier, const char *id, const char *detail);
/* Call it once the mailer is gone. */
void mail_probes_forget(struct courier *courier);

#endif
