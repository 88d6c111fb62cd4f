/* wf_form_page.h - a rating form as a model for its templates, which the rater's pages and the workspace share. */
#ifndef WF_FORM_PAGE_H
#define WF_FORM_PAGE_H

#include "wf_form.h"

#include <jansson.h>

/* An unanswered form, for form_sections.html and form_overall.html.  Each item has its "index" in the form. */
json_t *wf_form_model(const struct wf_form *form);
/* The model of form_preview.html: what raters get for this category and age line.  0 stands for any. */
json_t *wf_form_preview(const struct wf_material *material, const char *locale, int category,
                        int age_line);

#endif
