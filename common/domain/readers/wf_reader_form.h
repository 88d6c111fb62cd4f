/* wf_reader_form.h - an exam reader's languages, capacity, and time away, as the desk and the workspace ask for them.
 * Both draw the fields with {{>reader_terms.html}}. */
#ifndef WF_READER_FORM_H
#define WF_READER_FORM_H

#include "page.h"

/* Adds the fields to a model that holds intake's details of the reader. Posted values win. */
void wf_reader_form_draw(struct page *page, json_t *model);
/* A new ExamReaderEnrolled without qualifications.  It notes the form's problems. */
json_t *wf_reader_form_read(struct page *page);
json_int_t wf_reader_form_revision(struct page *page);
/* "Spanish (es-MX)", or the tag itself. */
const char *wf_reader_language(struct page *page, const char *tag);

#endif
