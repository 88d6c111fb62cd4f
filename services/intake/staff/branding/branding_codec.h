/* branding_codec.h - the machines `branding`, `wording`, and `fees` as the runtime takes them. */
#ifndef BRANDING_CODEC_H
#define BRANDING_CODEC_H

#include "fees_core.h"
#include "intake.h"
#include "wording_core.h"

extern const struct wf_machine branding_machine, wording_machine, fees_machine;

int branding_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void branding_write(const void *state, struct wf_fields *fields);
intake_decode_f branding_decode;

int wording_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void wording_write(const void *state, struct wf_fields *fields);
intake_decode_f wording_decode;
/* Answers a StaffQuestion {"earlier": a version} with {"version", "text", "draft", "earlier": the text of that
 * version, "versions": [{"version", "at", "account", "is_standard"}]}, the newest first. */
intake_answer_f wording_answer;

int fees_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void fees_write(const void *state, struct wf_fields *fields);
intake_decode_f fees_decode;
/* A change as a line of WF_FEES_INDEX, from g_malloc. */
char *fees_line(const struct fees_state *fees, int32_t index);
/* Answers a StaffQuestion with {"version", "text", "link", "payingSet", "changes": [{"line", "set", "withdrawn"}]},
 * the oldest first.  Each of the three acts is {"on", "account", "reason"}, or absent. */
intake_answer_f fees_answer;

#endif
