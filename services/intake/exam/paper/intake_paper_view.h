/* intake_paper_view.h - operators' read-only queries about papers.  See SPEC.md, "Redaction". */
#ifndef INTAKE_PAPER_VIEW_H
#define INTAKE_PAPER_VIEW_H

#include "intake.h"
#include "intake_paper_core.h"

/* Packs a RedactionShown, for an asker whom the caller has admitted. */
int intake_paper_show_answers(const struct intake *intake, const char *handle,
                              const struct intake_paper_state *paper, struct wf_buffer *reply,
                              struct wf_error *error);

/* Lists this instance's papers that are waiting for a redactor. */
intake_answer_f intake_paper_list_redactions;
/* Shows a redactor the original answers and the passages found. */
intake_answer_f intake_paper_view_redaction;
/* The list and the view for a redactor at the desk.  The list has the oldest papers of all
 * instances, and the view shows only a paper that waits. */
intake_answer_f intake_paper_list_checks, intake_paper_view_check;
/* Shows the writer to the two operators who unblinded the paper, for one hour. */
intake_answer_f intake_paper_view_unblinded;

#endif
