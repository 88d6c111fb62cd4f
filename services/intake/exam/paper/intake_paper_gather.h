/* intake_paper_gather.h - the job that turns sealed answers and records into the redacted text and
 * conflict tokens for exam.  See SPEC.md, "Redaction". */
#ifndef INTAKE_PAPER_GATHER_H
#define INTAKE_PAPER_GATHER_H

#include "intake.h"
#include "intake_paper_core.h"
#include "wf_messages.h"

#include <protobuf-c/protobuf-c.h>

enum { INTAKE_PAPER_JOB_GATHER = 1, INTAKE_PAPER_JOB_FORGET, INTAKE_PAPER_JOB_CALL };
struct intake_paper_job {
    int kind;
    uint32_t gathering;
};

/* Runs the job and submits its result to the paper.  If it fails, the paper's deadline retries it. */
intake_job_f intake_paper_perform;

/* wf_domain.aside: takes the desk's key out of PaperGathered so that it is never journaled. */
int intake_paper_lay_aside(void *service, enum wf_message message, ProtobufCMessage *payload,
                           struct wf_buffer *aside, struct wf_error *error);

intake_owner_f intake_paper_find_owner;
/* Reads a stored paper into a zeroed state. */
int intake_paper_load(const struct intake *intake, const char *handle,
                      struct intake_paper_state *state, struct wf_error *error) WF_MUST_CHECK;

/* The key of the redacted text, and of what is written about it.  WF_NOT_FOUND: it was destroyed. */
int intake_paper_text_key(const struct intake *intake, const char *handle,
                          uint8_t text_key[static 32], struct wf_error *error) WF_MUST_CHECK;

/* Fills the dictionary with which the paper's answers are redacted. */
struct redact_dictionary;
int intake_paper_learn(struct intake *intake, const struct intake_paper_state *state,
                       struct redact_dictionary *dictionary, struct wf_error *error) WF_MUST_CHECK;

/* Decrypts the original answers into the arena, which the caller wipes.  Returns NULL on failure. */
struct wf_arena;
const void *intake_paper_open_answers(const struct intake *intake, const char *handle,
                                      const struct intake_paper_state *state,
                                      struct wf_arena *arena, struct wf_error *error);

#endif
