/* application_scored_papers.h - the index from which the report on exams counts papers in groups. */
#ifndef APPLICATION_SCORED_PAPERS_H
#define APPLICATION_SCORED_PAPERS_H

#include "application_core.h"
#include "intake.h"

#include <jansson.h>

#define REPORT_CANARY_FORM "canary-1"

/* Within an application's plan, notes when a paper is first scored, and when it is taken back. */
void report_note_result(const struct intake *intake, struct wf_plan *plan,
                        enum application_event_id event, const struct application_state *before,
                        const struct application_state *after);
/* Turns the {from, until} of EXAM_AGREEMENT_ASKED into the groups of papers that exam is to count. */
int report_pass_on(struct intake *intake, struct wf_staff_request *request,
                   struct wf_error *error) WF_MUST_CHECK;
/* The scored papers of one office as {rubric: [[handle]]}, in the order in which they were first scored, or NULL on
 * failure.  Each list is cut into fixed runs, and the oldest runs are emptied until the rest fit a question. */
json_t *report_runs(const struct intake *intake, const char *scope, struct wf_error *error);

#endif
