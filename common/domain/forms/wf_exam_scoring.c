#include "wf_exam_scoring.h"

#include <string.h>

static_assert(WF_EXAM_ID_MAX + 1 == ADJUDICATE_CRITERION_NAME, "a pack holds any criterion's ID");

struct rubric wf_exam_rubric(const struct wf_exam_form *form)
{
    struct rubric rubric = {.criterion_count = form->criterion_count,
                            .pass_percent = form->pass_percent};
    for (int32_t i = 0; i < form->criterion_count; i++) {
        memcpy(rubric.criteria[i].name, form->criteria[i].id, sizeof rubric.criteria[i].name);
        rubric.criteria[i].min = form->criteria[i].min;
        rubric.criteria[i].max = form->criteria[i].max;
        rubric.criteria[i].floor = form->criteria[i].floor;
    }
    return rubric;
}

bool wf_exam_scoring(const struct wf_exam_form *form, const struct rule_packs *packs,
                     struct adjudicate_pack *scoring)
{
    const struct adjudicate_pack *pack = rule_pack_named(packs, form->rule_pack);
    if (!pack)
        return false;
    struct rubric rubric = wf_exam_rubric(form);
    *scoring = *pack;
    rubric_apply(&rubric, scoring);
    return scoring->pass_percent >= 0;
}
