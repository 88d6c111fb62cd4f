/* rubric_core.h - the numbers of a form's rubric, and how they are laid over a rule pack.  Pure.
 * See services/exam/SPEC.md, "Rule packs". */
#ifndef RUBRIC_CORE_H
#define RUBRIC_CORE_H

#include "adjudicate_core.h"

struct rubric {
    int32_t criterion_count;
    struct rubric_criterion {
        char name[ADJUDICATE_CRITERION_NAME];
        int32_t min, max;
        int32_t floor; /* 0: the rubric sets none */
    } criteria[WF_EXAM_CRITERIA_MAX];
    int32_t pass_percent; /* 0: the pack's */
};

/* Whether the pack adds up the same criteria, in any order, with the same ranges. */
bool rubric_matches(const struct rubric *rubric, const struct adjudicate_pack *pack);
/* Whether the pack already has all that rubric_apply() would give it. */
bool rubric_is_applied(const struct rubric *rubric, const struct adjudicate_pack *pack);
/* Gives the pack the rubric's pass mark and floors, and its scale unless they match. */
void rubric_apply(const struct rubric *rubric, struct adjudicate_pack *pack);

#endif
