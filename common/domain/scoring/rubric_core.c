#include "rubric_core.h"

#include <string.h>

enum { ONE_POINT = 100 }; /* A tolerance is in hundredths. */

/* The index of the pack's criterion with that name and range, or -1. */
static int32_t find_criterion(const struct adjudicate_pack *pack,
                              const struct rubric_criterion *wanted)
{
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        const struct adjudicate_criterion *criterion = &pack->criteria[i];
        if (strcmp(criterion->name, wanted->name) == 0)
            return criterion->min == wanted->min && criterion->max == wanted->max ? i : -1;
    }
    return -1;
}

bool rubric_matches(const struct rubric *rubric, const struct adjudicate_pack *pack)
{
    for (int32_t i = 0; i < rubric->criterion_count; i++)
        if (find_criterion(pack, &rubric->criteria[i]) < 0)
            return false;
    return rubric->criterion_count == pack->criteria_count && pack->total_column == 0;
}

bool rubric_is_applied(const struct rubric *rubric, const struct adjudicate_pack *pack)
{
    if (!rubric_matches(rubric, pack))
        return false;
    for (int32_t i = 0; i < rubric->criterion_count; i++) {
        const struct rubric_criterion *criterion = &rubric->criteria[i];
        if (criterion->floor &&
            criterion->floor != pack->criteria[find_criterion(pack, criterion)].floor)
            return false;
    }
    return !rubric->pass_percent || rubric->pass_percent == pack->pass_percent;
}

/* The pack's weights, floors, and core criteria were written for another rubric, so none is kept. */
static void replace_scale(const struct rubric *rubric, struct adjudicate_pack *pack)
{
    int32_t old_range = pack->total_max - pack->total_min;
    memset(pack->criteria, 0, sizeof pack->criteria);
    pack->criteria_count = rubric->criterion_count;
    pack->total_column = pack->total_min = pack->total_max = 0;
    for (int32_t i = 0; i < rubric->criterion_count; i++) {
        const struct rubric_criterion *from = &rubric->criteria[i];
        pack->criteria[i] = (struct adjudicate_criterion){
            .min = from->min, .max = from->max, .weight = 1, .floor = -1};
        memcpy(pack->criteria[i].name, from->name, sizeof from->name);
        pack->total_min += from->min;
        pack->total_max += from->max;
    }
    int64_t range = pack->total_max - pack->total_min;
    int32_t scaled = (int32_t)(pack->total_tolerance * range / old_range);
    /* With less than one point, any two different totals would call a third reader. */
    if (pack->unit_total)
        pack->total_tolerance =
            scaled < ONE_POINT && pack->total_tolerance >= ONE_POINT ? ONE_POINT : scaled;
    if (pack->cusp == ADJUDICATE_CUSP_CORE)
        pack->cusp = ADJUDICATE_CUSP_SIDES;
}

void rubric_apply(const struct rubric *rubric, struct adjudicate_pack *pack)
{
    if (!rubric_matches(rubric, pack))
        replace_scale(rubric, pack);
    if (rubric->pass_percent)
        pack->pass_percent = rubric->pass_percent;
    for (int32_t i = 0; i < rubric->criterion_count; i++) {
        int32_t index = find_criterion(pack, &rubric->criteria[i]);
        if (index >= 0 && rubric->criteria[i].floor)
            pack->criteria[index].floor = rubric->criteria[i].floor;
    }
}
