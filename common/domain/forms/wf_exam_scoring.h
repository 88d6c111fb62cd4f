/* wf_exam_scoring.h - the rules by which a new paper of a form is scored.  See services/exam/SPEC.md, "Rule packs". */
#ifndef WF_EXAM_SCORING_H
#define WF_EXAM_SCORING_H

#include "rubric_core.h"
#include "rule_pack_file.h"
#include "wf_exam_form.h"

struct rubric wf_exam_rubric(const struct wf_exam_form *form);
/* The form's rubric laid over its rule pack.  False: there is no such pack, or neither has a pass mark. */
bool wf_exam_scoring(const struct wf_exam_form *form, const struct rule_packs *packs,
                     struct adjudicate_pack *scoring) WF_MUST_CHECK;

#endif
