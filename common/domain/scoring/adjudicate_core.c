/* Decides an exam paper from its readers' score sheets, by the rules of a "pack".  adjudicate() compares the first two
 * sheets.  A third is wanted if they differ by more than the tolerance, or are on the "cusp": they disagree on passing,
 * or narrowly on a core criterion.  Three sheets that are too far apart go to the committee.  Otherwise the sheets are
 * combined, and the result is compared with the pass mark and each criterion's floor.  If most of the sheets have the
 * other verdict, the committee decides too.
 *
 * Sheets have whole points, and results have hundredths.  See services/exam/SPEC.md, "Rule packs". */
#include "adjudicate_core.h"

#include <string.h>

enum { PLACES = 100 }; /* hundredths in one point: results have two decimal places */

static int32_t distance(int32_t a, int32_t b)
{
    return a > b ? a - b : b - a;
}

static int32_t lesser(int32_t a, int32_t b)
{
    return a < b ? a : b;
}

static int32_t greater(int32_t a, int32_t b)
{
    return a > b ? a : b;
}

/* Points / parts in hundredths, half up; scores are never negative. */
static int64_t share(int64_t points, int64_t parts)
{
    return (2 * points * PLACES + parts) / (2 * parts);
}

int32_t adjudicate_total(const struct adjudicate_pack *pack, const int32_t *criteria)
{
    int32_t total = 0;
    for (int32_t i = 0; i < pack->criteria_count; i++)
        total += pack->criteria[i].weight * criteria[i];
    return total;
}

int32_t adjudicate_pass_mark(const struct adjudicate_pack *pack)
{
    return (pack->pass_percent * pack->total_max + 99) / 100;
}

/* A mark of 8 of 12 is stored as 66%, which is 7.92 points.  Only a mean of three can fall between half points. */
int32_t adjudicate_lowest_pass(int32_t percent, int32_t max, enum adjudicate_combine combine)
{
    int32_t step = combine == ADJUDICATE_COMBINE_MEAN3 ? 1 : PLACES / 2;
    return (percent * max + step - 1) / step * step;
}

bool adjudicate_passes(const struct adjudicate_pack *pack, const struct adjudicate_sheet *sheet)
{
    bool passes = sheet->total * 100 >= pack->pass_percent * pack->total_max;
    for (int32_t i = 0; i < pack->criteria_count; i++)
        passes = passes && sheet->criteria[i] >= pack->criteria[i].floor;
    return passes;
}

/* Whether one sheet has every core criterion at the cusp level, and the other is one point short on
 * exactly one of them. */
static bool core_split(const struct adjudicate_pack *pack, const int32_t *full,
                       const int32_t *short_one)
{
    int32_t missing = 0;
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        if (!pack->criteria[i].core)
            continue;
        if (full[i] != pack->cusp_level || short_one[i] > pack->cusp_level)
            return false;
        missing += pack->cusp_level - short_one[i];
    }
    return missing == 1;
}

static bool on_cusp(const struct adjudicate_pack *pack, const struct adjudicate_sheet *a,
                    const struct adjudicate_sheet *b)
{
    switch (pack->cusp) {
    case ADJUDICATE_CUSP_SIDES:
        return adjudicate_passes(pack, a) != adjudicate_passes(pack, b);
    case ADJUDICATE_CUSP_CORE:
        return core_split(pack, a->criteria, b->criteria) ||
               core_split(pack, b->criteria, a->criteria);
    case ADJUDICATE_CUSP_OFF:
        break;
    }
    return false;
}

static unsigned triggers_of(const struct adjudicate_pack *pack, const struct adjudicate_sheet *a,
                            const struct adjudicate_sheet *b)
{
    unsigned triggers = on_cusp(pack, a, b) ? ADJUDICATE_BY_CUSP : 0;
    if (pack->unit_total && distance(a->total, b->total) * PLACES > pack->total_tolerance)
        triggers |= ADJUDICATE_BY_TOTAL;
    for (int32_t i = 0; pack->unit_criterion && i < pack->criteria_count; i++)
        if (distance(a->criteria[i], b->criteria[i]) > pack->criterion_tolerance)
            triggers |= ADJUDICATE_BY_CRITERION;
    return triggers;
}

static int64_t combine_two(const struct adjudicate_pack *pack, int32_t a, int32_t b)
{
    switch (pack->within) {
    case ADJUDICATE_WITHIN_MEAN:
        break;
    case ADJUDICATE_WITHIN_SUM:
        return (int64_t)PLACES * (a + b);
    case ADJUDICATE_WITHIN_HIGHER:
        return (int64_t)PLACES * greater(a, b);
    case ADJUDICATE_WITHIN_FIRST:
        return (int64_t)PLACES * a;
    }
    return share(a + b, 2);
}

/* The factor for a result from three sheets: 2 if a pair's sheets are summed, so the scales
 * match. */
static int64_t scale_of(const struct adjudicate_pack *pack)
{
    return pack->within == ADJUDICATE_WITHIN_SUM ? 2 : 1;
}

int32_t adjudicate_result_floor(const struct adjudicate_pack *pack, int32_t index)
{
    const struct adjudicate_criterion *criterion = &pack->criteria[index];
    return criterion->floor > criterion->min ? (int32_t)scale_of(pack) * criterion->floor : 0;
}

static int64_t combine_three(const struct adjudicate_pack *pack, int32_t a, int32_t b, int32_t c)
{
    int32_t high = greater(a, b), low = lesser(a, b);
    int64_t scale = scale_of(pack);
    switch (pack->combine) {
    case ADJUDICATE_COMBINE_NONE: /* only reached for an unrequested third sheet */
    case ADJUDICATE_COMBINE_MEDIAN:
        return PLACES * scale * greater(low, lesser(high, c));
    case ADJUDICATE_COMBINE_REPLACE:
        break;
    case ADJUDICATE_COMBINE_MEAN3:
        return share(scale * (a + b + c), 3);
    case ADJUDICATE_COMBINE_NEAREST_PAIR: /* a tie goes to the higher score */
        return share(scale * (c + (distance(c, high) <= distance(c, low) ? high : low)), 2);
    }
    return PLACES * scale * c;
}

static int32_t span(int32_t a, int32_t b, int32_t c)
{
    return greater(greater(a, b), c) - lesser(lesser(a, b), c);
}

/* Whether the three totals, or the three scores of one criterion, span more than `committee_span` times their
 * tolerance. committee_span and total_tolerance are in hundredths, but criterion_tolerance is in whole points. So
 * the totals are scaled by PLACES twice, and a criterion once. */
static bool too_far_apart(const struct adjudicate_pack *pack,
                          const struct adjudicate_sheet sheets[3])
{
    int64_t times = pack->committee_span;
    if (times == 0)
        return false;
    if (pack->unit_total &&
        (int64_t)PLACES * PLACES * span(sheets[0].total, sheets[1].total, sheets[2].total) >
            times * pack->total_tolerance)
        return true;
    for (int32_t i = 0; pack->unit_criterion && i < pack->criteria_count; i++)
        if ((int64_t)PLACES *
                span(sheets[0].criteria[i], sheets[1].criteria[i], sheets[2].criteria[i]) >
            times * pack->criterion_tolerance)
            return true;
    return false;
}

/* Whether the combined result reaches the pass mark and every floor; single sheets do not decide that. A percentage
 * times whole points is already in hundredths. Without a pass mark (pass_percent is -1), no result passes. */
static bool result_passes(const struct adjudicate_pack *pack,
                          const struct adjudicate_result *result)
{
    int64_t scale = scale_of(pack);
    bool passes = result->score >= scale * pack->pass_percent * pack->total_max;
    for (int32_t i = 0; i < pack->criteria_count; i++)
        passes = passes && result->criteria[i] >= PLACES * scale * pack->criteria[i].floor;
    return pack->pass_percent >= 0 && passes;
}

static void decide(const struct adjudicate_pack *pack, const struct adjudicate_sheet sheets[3],
                   bool uses_third, struct adjudicate_result *result)
{
    const struct adjudicate_sheet *a = &sheets[0], *b = &sheets[1], *c = &sheets[2];
    result->decided = true;
    result->detailed =
        pack->criteria_count > 0 && a->detailed && b->detailed && (!uses_third || c->detailed);
    result->score = uses_third ? combine_three(pack, a->total, b->total, c->total)
                               : combine_two(pack, a->total, b->total);
    for (int32_t i = 0; i < pack->criteria_count; i++)
        result->criteria[i] =
            uses_third ? combine_three(pack, a->criteria[i], b->criteria[i], c->criteria[i])
                       : combine_two(pack, a->criteria[i], b->criteria[i]);
    result->passed = result_passes(pack, result);
}

void adjudicate_combine(const struct adjudicate_pack *pack, const struct adjudicate_sheet sheets[3],
                        struct adjudicate_result *result)
{
    memset(result, 0, sizeof *result);
    result->third_read = sheets[2].whole;
    if (!sheets[0].whole || !sheets[1].whole)
        return;
    if (pack->combine != ADJUDICATE_COMBINE_NONE)
        result->triggers = triggers_of(pack, &sheets[0], &sheets[1]);
    /* A third sheet is `wanted` if the first two disagree. It is used if it is complete, and either was wanted or
     * the pack counts one that no rule asked for. */
    bool wanted = result->triggers != 0;
    bool uses_third = sheets[2].whole && pack->combine != ADJUDICATE_COMBINE_NONE &&
                      (wanted || pack->unasked == ADJUDICATE_UNASKED_COUNTS);
    if (wanted && !uses_third && pack->absent == ADJUDICATE_ABSENT_WAIT) {
        result->path = ADJUDICATE_PATH_THIRD_WANTED;
        return;
    }
    if (uses_third && too_far_apart(pack, sheets)) {
        result->path = ADJUDICATE_PATH_COMMITTEE_WANTED;
        return;
    }
    result->path = uses_third ? ADJUDICATE_PATH_THIRD
                   : wanted   ? ADJUDICATE_PATH_PAIR_STANDS
                              : ADJUDICATE_PATH_PAIR;
    decide(pack, sheets, uses_third, result);
}

/* Totals and criteria are combined separately, so the result can pass although each reader found another fault. */
static bool is_outvoted(const struct adjudicate_pack *pack, const struct adjudicate_sheet sheets[3],
                        const struct adjudicate_result *result)
{
    int32_t count = result->path == ADJUDICATE_PATH_THIRD ? 3 : 2, against = 0;
    for (int32_t i = 0; i < count; i++)
        against += adjudicate_passes(pack, &sheets[i]) != result->passed;
    return pack->pass_percent >= 0 && 2 * against > count;
}

void adjudicate(const struct adjudicate_pack *pack, const struct adjudicate_sheet sheets[3],
                struct adjudicate_result *result)
{
    adjudicate_combine(pack, sheets, result);
    if (result->decided && is_outvoted(pack, sheets, result))
        *result = (struct adjudicate_result){.path = ADJUDICATE_PATH_COMMITTEE_WANTED,
                                             .triggers = result->triggers,
                                             .third_read = result->third_read};
}

bool adjudicate_keeps_earlier(const struct adjudicate_pack *pack, bool had_passed,
                              int64_t had_score, bool passed, int64_t score)
{
    return pack->never_lower && (passed == had_passed ? score < had_score : had_passed);
}
