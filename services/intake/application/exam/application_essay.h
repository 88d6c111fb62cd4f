/* application_essay.h - the essays of part two on their way into a paper. */
#ifndef APPLICATION_ESSAY_H
#define APPLICATION_ESSAY_H

#include "application_core.h"
#include "intake.h"

/* wf_handler.seal: the same message with the answers sealed under the key of a new handle. */
intake_seal_f application_seal_essay;
/* wf_domain.discard: destroys the key of an essay that was not accepted. */
void application_discard_essay(void *service, enum wf_message message, struct wf_bytes kept);
/* wf_handler.decode */
intake_decode_f application_decode_essay;

/* The seal step of SANDBOX_SCORED: it makes a whole result of `passed`. */
intake_seal_f portal_seal_scores;
intake_decode_f portal_decode_scores;

#endif
