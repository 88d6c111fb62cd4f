/* application_scores.h - what explains the scores of an exam's essays to their writer.
 *
 * The criteria may not add up to the total, after a third reading or because of weights and rounding.  The note about
 * that has the same words for every cause, so that it does not reveal how many readers there were. */
#ifndef APPLICATION_SCORES_H
#define APPLICATION_SCORES_H

#include "application_core.h"
#include "wf_bytes.h"

/* The note for whatever shows the total beside criteria that do not add up to it.  "" if they do.  It is the same
 * for every cause, because the cause would tell how many readers the paper had. */
const char *application_scores_note(const struct application_exam *exam);

/* Appends a paragraph with the rubric's sentence for each score, or both neighbors for a score between two levels.
 * Appends nothing if the exam's form keeps its sentences out of letters. */
void application_format_rubric(const struct intake_policy *policy,
                               const struct application_exam *exam, struct wf_buffer *out);

#endif
