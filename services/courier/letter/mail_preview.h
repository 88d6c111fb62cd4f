/* mail_preview.h - the workspace's questions about letters.  Nothing is sent or stored. */
#ifndef MAIL_PREVIEW_H
#define MAIL_PREVIEW_H

#include "wf_domain.h"

/* Answers a StaffQuestion with the letters that its association can reword, a row for each language:
 * [{"letter", "language", "group", "title", "is_own", "has_draft", "is_unfit"}]. */
int mail_answer_letters(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error);
/* Answers a LetterPreview with a LetterShown.  WF_NOT_FOUND: no such letter in that language. */
int mail_answer_preview(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error);

#endif
