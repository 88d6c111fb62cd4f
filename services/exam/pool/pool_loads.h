/* pool_loads.h - how much work readers have, for the chief reader. */
#ifndef POOL_LOADS_H
#define POOL_LOADS_H

#include "exam_service.h"

/* Answers {readers: [name], marks} with {name: {given, holds, isRecalibrating, isSilent, practice}},
 * {wantsSilent} with {silentUntil: {name: day}}, and
 * {category, examForm, language} with {lacksCategory, lacksLanguage, hasOnlyOne}.
 * Intake sets `marks` to the asker's. */
int pool_answer_loads(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error);

#endif
