/* wf_exam_criteria.h - how many criteria an exam's rubric can have.  Forms, rule packs, score files, messages, and
 * stored states all take their room from here. */
#ifndef WF_EXAM_CRITERIA_H
#define WF_EXAM_CRITERIA_H

enum { WF_EXAM_CRITERIA_MAX = 12 };

#endif
