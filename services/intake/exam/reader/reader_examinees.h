/* reader_examinees.h - keeps an exam from readers and redactors who may have to take it. */
#ifndef READER_EXAMINEES_H
#define READER_EXAMINEES_H

#include "conflict_tokens.h"

/* The tokens of a form and of a person overlap if an open application of the person could need the form.
 * Other records at their address count too. */
void examinee_form_tokens(const struct wf_exam_form *form, struct conflict_set *set);
int examinee_person_tokens(struct intake *intake, const char *person, const char *email,
                           struct conflict_set *set, struct wf_error *error) WF_MUST_CHECK;
/* WF_DENIED if this operator's own open application could need the form. */
int examinee_check_redactor(struct intake *intake, const char *operator_id, const char *form,
                            struct wf_error *error) WF_MUST_CHECK;
/* Renews readers' tokens after a start, and if their open applications have changed. */
int examinee_recheck_readers(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;

#endif
