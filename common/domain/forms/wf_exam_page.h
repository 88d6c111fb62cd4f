/* wf_exam_page.h - an exam's vignettes and rubric, as the desk and the workspace show them. */
#ifndef WF_EXAM_PAGE_H
#define WF_EXAM_PAGE_H

#include "wf_exam_form.h"

#include <jansson.h>

/* Splits at empty lines.  A blank text gives an empty array. */
json_t *wf_exam_paragraphs(const char *text);
/* The same, but each line that begins like "a)" or "1." is a paragraph too. */
json_t *wf_exam_questions(const char *text);
/* The model of exam_vignette.html. */
json_t *wf_exam_prompt_model(const struct wf_exam_form *form, int32_t index);
/* The model of exam_criterion.html, with the level of `points` checked, if there is one. */
json_t *wf_exam_criterion_model(const struct wf_exam_form *form, int32_t index, int32_t points);
/* The model of exam_preview.html.  It has the text `problem` if papers of this form could not be scored. */
json_t *wf_exam_preview(const struct wf_exam_form *form, const char *rules_dir);

#endif
