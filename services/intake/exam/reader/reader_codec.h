/* reader_codec.h - the reader's stored fields, events, messages and job.  SPEC 12. */
#ifndef READER_CODEC_H
#define READER_CODEC_H

#include "intake_service.h"
#include "reader_core.h"

#include <protobuf-c/protobuf-c.h>

int reader_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void reader_write(const void *state, struct wf_fields *fields);
int reader_decode(void *service, const ProtobufCMessage *payload, void *event,
                  struct wf_error *error);

/* Answers AccountsAsked from the index of accounts. */
#define READER_INDEX "desk-accounts"
int reader_find_accounts(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                         const char *id, const void *state, struct wf_buffer *reply,
                         struct wf_error *error);

/* The members of that or another sorted index, for g_strfreev(); NULL if the store fails. */
char **reader_index(const struct intake *intake, const char *name, struct wf_error *error);
/* Reads a stored reader into a zeroed state. */
int reader_load(const struct intake *intake, const char *account, struct reader_state *state,
                struct wf_error *error) WF_MUST_CHECK;

/* The job: makes the reader's conflict tokens from their record and submits them as an act. */
struct reader_job {
    bool rechecks; /* only looks whether the stored tokens are out of date */
    uint32_t gathering;
    char person[WF_ID_MAX + 1];
};
void reader_perform(struct intake *intake, const struct wf_address *reader,
                    const struct reader_job *job);

#endif
