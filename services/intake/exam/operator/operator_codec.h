/* operator_codec.h - the operator's stored fields, events, messages and the list. */
#ifndef OPERATOR_CODEC_H
#define OPERATOR_CODEC_H

#include "intake.h"
#include "operator_core.h"

extern const struct wf_machine operator_machine;

int operator_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void operator_write(const void *state, struct wf_fields *fields);
intake_decode_f operator_decode;

/* Answers OperatorList: those of this instance's partitions. */
intake_answer_f operator_list;

#endif
