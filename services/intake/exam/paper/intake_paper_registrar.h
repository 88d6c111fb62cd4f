/* intake_paper_registrar.h - what the workspace asks about papers that wait for a check. */
#ifndef INTAKE_PAPER_REGISTRAR_H
#define INTAKE_PAPER_REGISTRAR_H

#include "account.h"
#include "intake_paper_core.h"

/* The views of CHECKS_READ, and the RedactionShown of CHECK_TEXT_READ. */
intake_answer_f intake_paper_checks_answer, intake_paper_check_text_answer;
/* Names the actor's account as the signer.  WF_DENIED: the paper is not theirs to check. */
int intake_paper_registrar_sign(struct intake *intake, const struct wf_event_meta *meta,
                                struct intake_paper_signer *signer,
                                struct wf_error *error) WF_MUST_CHECK;

#endif
