/* paper_view.h - operators' read-only queries about papers.  SPEC 10, 11.3. */
#ifndef PAPER_VIEW_H
#define PAPER_VIEW_H

#include "intake_service.h"
#include "paper_core.h"

/* Packs a RedactionShown, for an asker whom the caller has admitted. */
int paper_show_answers(const struct intake *intake, const char *handle,
                       const struct paper_state *paper, struct wf_buffer *reply,
                       struct wf_error *error);

/* Lists this instance's papers that are waiting for a redactor. */
int paper_list_redactions(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);
/* Shows a redactor the original answers and the passages found. */
int paper_view_redaction(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error);
/* The same two for a redactor at the desk: the oldest papers of all instances, and one that waits. */
int paper_list_checks(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error);
int paper_view_check(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                     const char *id, const void *state, struct wf_buffer *reply,
                     struct wf_error *error);
/* Shows the writer to the two operators who unblinded the paper, for one hour. */
int paper_view_unblinded(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error);

#endif
