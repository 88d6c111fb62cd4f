/* reader_codec.h - the reader's stored fields, events, messages and job. */
#ifndef READER_CODEC_H
#define READER_CODEC_H

#include "intake.h"
#include "reader_core.h"

#include <protobuf-c/protobuf-c.h>

extern const struct wf_machine reader_machine;

int reader_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void reader_write(const void *state, struct wf_fields *fields);
intake_decode_f reader_decode;

/* Answers AccountsAsked from the index of accounts. */
#define READER_INDEX "desk-accounts"
intake_answer_f reader_find_accounts;

/* The members of a sorted index, for g_strfreev(); NULL if the store fails. */
char **reader_index(const struct intake *intake, const char *name, struct wf_error *error);
/* Reads a stored reader into a zeroed state. */
int reader_load(const struct intake *intake, const char *account, struct reader_state *state,
                struct wf_error *error) WF_MUST_CHECK;

/* The job: makes the reader's conflict tokens from their record and submits them as an act. */
struct reader_job {
    bool rechecks; /* only check whether the stored tokens are out of date */
    uint32_t gathering;
    char person[WF_ID_MAX + 1];
};
intake_job_f reader_perform;

#endif
