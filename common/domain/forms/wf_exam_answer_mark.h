/* wf_exam_answer_mark.h - a hash by which an import knows one answer again, whatever its spacing and punctuation. */
#ifndef WF_EXAM_ANSWER_MARK_H
#define WF_EXAM_ANSWER_MARK_H

#include "wf_exam_form.h"

void wf_exam_answer_mark(const char *answer, char mark[static WF_EXAM_MARK + 1]);

#endif
