/* documents.h - the shell around documents_core.h; wf_domain.h describes each function's role. */
#ifndef DOCUMENTS_H
#define DOCUMENTS_H

#include "documents_core.h"
#include "read_staff.h"
#include "wf_documents.h"

extern const struct wf_machine documents_machine;

/* ---- documents_codec.c ---- */

void documents_write(const void *state, struct wf_fields *fields);
int documents_read(const struct wf_fields *fields, void *state, struct wf_error *error);
int documents_decode(void *service, const ProtobufCMessage *payload, void *event,
                     struct wf_error *error);

/* ---- documents_access.c ---- */

/* Turns away whoever may not act, and seals a new document's name and key. */
int documents_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                   struct wf_buffer *kept, struct wf_error *error);
read_answer_f documents_answer;

/* ---- documents_plan.c ---- */

/* Deletes the files that are going.  If that fails, their deadline tries again. */
void documents_perform(struct intake *intake, const struct wf_address *shelf);
/* Deletes all files, also those of which a restored store knows nothing. */
int documents_delete(struct intake *intake, struct wf_documents_of of,
                     struct wf_error *error) WF_MUST_CHECK;
/* Within a plan: has the shelf forget its documents. */
void documents_plan_erasure(struct wf_plan *plan, struct wf_documents_of of);

/* An application keeps nothing of documents, so the one that a TranscriptReceived names goes to its plan as an aside. */
void documents_lay_aside(const ProtobufCMessage *transcript, struct wf_buffer *aside);
void documents_plan_transcript(struct wf_plan *plan, const char *application, const char *entry);

#endif
