/* reader_office.h - what a chief reader, and a reader at the desk, may see and change of readers. */
#ifndef READER_OFFICE_H
#define READER_OFFICE_H

#include "account.h"

intake_answer_f reader_views_answer, reader_details_answer;
/* Checks a chief reader's act against the list of readers.  Any other request is admitted. */
int reader_admit(struct intake *intake, const char *scope, const struct wf_staff_request *request,
                 struct wf_error *error) WF_MUST_CHECK;

#endif
