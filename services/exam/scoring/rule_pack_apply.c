/* Tries a rule pack, the rules that turn readers' scores into a result, on a file of recorded readings.  Each row
 * becomes up to three sheets for adjudicate().  The counts say how often a third reading was wanted and why, and how
 * often the result matches the score that the file recorded. */
#include "rule_pack_apply.h"

#include <stdlib.h>
#include <string.h>

static int check_points(const struct scores_file *file, const struct scores_row *row,
                        const char *unit, int reader, int32_t points, int32_t min, int32_t max,
                        struct wf_error *error)
{
    if (points == SCORES_MISSING || (points >= min && points <= max))
        return 0;
    return wf_fail(error, WF_INVALID, "%s:%u: reader %d gave %d for %s; the rubric has %d to %d",
                   file->path, row->line, reader + 1, points, unit, min, max);
}

/* A sheet is complete when it has the total and every criterion that the rules need.  A third sheet that
 * replaces the others needs only the total.  A weighted total comes from the traits whenever they are all
 * there. */
static int take_sheet(const struct adjudicate_pack *pack, struct scores_file *file,
                      const struct scores_row *row, int reader, struct adjudicate_sheet *sheet,
                      struct wf_error *error)
{
    bool has_all_criteria = true, has_floors = false;
    *sheet = (struct adjudicate_sheet){0};
    for (int32_t i = 0; i < pack->criteria_count; i++) {
        const struct adjudicate_criterion *criterion = &pack->criteria[i];
        /* A criterion is named for its column in the file: "trait1" is index 0. */
        int32_t points =
            row->trait[reader][strtol(criterion->name + strlen("trait"), NULL, 10) - 1];
        if (check_points(file, row, criterion->name, reader, points, criterion->min, criterion->max,
                         error))
            return -1;
        has_floors = has_floors || criterion->floor >= 0;
        has_all_criteria = has_all_criteria && points != SCORES_MISSING;
        sheet->criteria[i] = points == SCORES_MISSING ? 0 : points;
    }
    bool replaces_others =
        reader == 2 && !has_floors && pack->combine == ADJUDICATE_COMBINE_REPLACE;
    bool needs_criteria = has_floors || pack->unit_criterion || pack->cusp == ADJUDICATE_CUSP_CORE;
    /* `total_column` is 1 or 2 for the file's domain1 or domain2, and 0 for the weighted sum of the traits. */
    int32_t written = row->domain[reader][pack->total_column == 2 ? 1 : 0], total = written;
    if (!pack->total_column && has_all_criteria)
        total = adjudicate_total(pack, sheet->criteria);
    else if (!pack->total_column && needs_criteria && !replaces_others)
        return 0;
    if (written != SCORES_MISSING && written != total)
        scores_file_warn(
            file, row->line,
            "The total of reader %d is %d, but their traits add up to %d. The traits count.",
            reader + 1, written, total);
    if (check_points(file, row, "the total", reader, total, pack->total_min, pack->total_max,
                     error))
        return -1;
    sheet->whole =
        total != SCORES_MISSING && (has_all_criteria || replaces_others || !needs_criteria);
    sheet->detailed = has_all_criteria;
    sheet->total = sheet->whole ? total : 0;
    return 0;
}

static void count_result(const struct adjudicate_pack *pack, const struct scores_row *row,
                         const struct adjudicate_result *result, struct rules_counts *counts)
{
    bool wanted = result->triggers != 0, whole = result->path != ADJUDICATE_PATH_INCOMPLETE;
    int32_t recorded = row->recorded[pack->total_column == 2 ? 1 : 0];
    counts->paths[result->path]++;
    counts->by_criterion += (result->triggers & ADJUDICATE_BY_CRITERION) != 0;
    counts->by_total += (result->triggers & ADJUDICATE_BY_TOTAL) != 0;
    counts->by_cusp += (result->triggers & ADJUDICATE_BY_CUSP) != 0;
    counts->third_read += result->third_read;
    counts->third_wanted += wanted;
    counts->third_wanted_and_read += wanted && result->third_read;
    counts->third_wanted_not_read += wanted && !result->third_read;
    counts->third_unasked += whole && !wanted && result->third_read;
    counts->resolved += result->decided;
    counts->passed += result->passed;
    if (!result->decided || recorded == SCORES_MISSING)
        return;
    bool same = result->score == (int64_t)100 * recorded;
    bool pair = result->path == ADJUDICATE_PATH_PAIR;
    counts->compared++;
    counts->matched += same;
    counts->pairs_compared += pair;
    counts->pairs_matched += pair && same;
}

int rules_apply(const struct adjudicate_pack *pack, struct scores_file *file,
                struct adjudicate_result *results, size_t *indexes, struct rules_counts *counts,
                struct wf_error *error)
{
    struct adjudicate_sheet sheets[3];
    memset(counts, 0, sizeof *counts);
    if (file->crossed)
        return wf_fail(error, WF_INVALID,
                       "%s is a fully crossed table; rules are for recorded readings", file->path);
    for (size_t i = 0; i < file->count; i++) {
        const struct scores_row *row = &file->rows[i];
        if (pack->set != 0 && row->set != pack->set)
            continue;
        for (int reader = 0; reader < 3; reader++)
            if (take_sheet(pack, file, row, reader, &sheets[reader], error))
                return -1;
        adjudicate(pack, sheets, &results[counts->rows]);
        indexes[counts->rows++] = i;
        count_result(pack, row, &results[counts->rows - 1], counts);
    }
    if (counts->rows == 0)
        return wf_fail(error, WF_INVALID, "%s holds no row of essay_set %d, which %s is for",
                       file->path, pack->set, pack->name);
    return 0;
}
