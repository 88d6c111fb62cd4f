/* endorsectl exam stats: how well exam readers agree, from the score file that --scores names.  Without a file,
 * command_exam_running.c asks the installation.  A file of pairs has two readers' scores for each essay, and gives
 * their agreement for each set and score.  In a "crossed" file, every reader scored every exam.  It gives intraclass
 * correlations (ICC), each reader's severity, and the "lottery": how the pass rate varies with the pair of readers.
 * The figures are built as JSON, from which the text and the HTML page are made. */
#include "command_exam.h"

#include "scores_file.h"
#include "stats_pairs.h"

#include <stdio.h>
#include <stdlib.h>

#include "exam_files_texts.def"

/* The scores of a row that two readers gave: two domains, and the traits. */
enum { SCORES_OF_A_ROW = 2 + WF_EXAM_CRITERIA_MAX };

static int32_t score_of(const struct scores_row *row, int reader, int score)
{
    return score < 2 ? row->domain[reader][score] : row->trait[reader][score - 2];
}

static void set_interval(json_t *line, const char *min, const char *max,
                         struct stats_interval interval)
{
    ctl_exam_set(line, min, interval.min);
    ctl_exam_set(line, max, interval.max);
}

static json_t *agreement_json(const struct stats_agreement *seen, int set, int score)
{
    char unit[24];
    bool few = seen->n < STATS_FEW;
    double n = (double)seen->n;
    (void)snprintf(unit, sizeof unit, "%s%d", score < 2 ? "domain" : "trait",
                   score < 2 ? score + 1 : score - 1);
    json_t *line =
        json_pack("{s:i,s:s,s:I,s:I,s:I,s:i,s:i,s:b}", "set", set, "score", unit, "n",
                  (json_int_t)seen->n, "exact_count", (json_int_t)seen->exact, "adjacent_count",
                  (json_int_t)seen->adjacent, "least", seen->min, "most", seen->max, "few", few);
    if (few)
        return line;
    ctl_exam_set(line, "exact", (double)seen->exact / n);
    ctl_exam_set(line, "adjacent", (double)seen->adjacent / n);
    ctl_exam_set(line, "kappa_linear", seen->kappa_linear);
    ctl_exam_set(line, "kappa_quadratic", seen->kappa_quadratic);
    ctl_exam_set(line, "icc_1_1", seen->icc_1_1);
    set_interval(line, "icc_1_1_least", "icc_1_1_most", seen->icc_1_1_within);
    ctl_exam_set(line, "icc_1_2", seen->icc_1_2);
    set_interval(line, "icc_1_2_least", "icc_1_2_most", seen->icc_1_2_within);
    ctl_exam_set(line, "smd", seen->smd);
    ctl_exam_set(line, "mean_first", seen->mean_first);
    ctl_exam_set(line, "mean_second", seen->mean_second);
    return line;
}

static json_t *agreements(const struct scores_file *file)
{
    json_t *lines = json_array();
    int32_t *first = calloc(file->count, sizeof *first);
    int32_t *second = calloc(file->count, sizeof *second);
    WF_ASSERT(first && second);
    for (int key = 0; key < SCORES_SETS_MAX * SCORES_OF_A_ROW; key++) {
        int set = 1 + key / SCORES_OF_A_ROW, score = key % SCORES_OF_A_ROW;
        size_t n = 0;
        for (size_t i = 0; i < file->count; i++) {
            const struct scores_row *row = &file->rows[i];
            if (row->set != set || score_of(row, 0, score) == SCORES_MISSING ||
                score_of(row, 1, score) == SCORES_MISSING)
                continue;
            first[n] = score_of(row, 0, score);
            second[n++] = score_of(row, 1, score);
        }
        if (n == 0)
            continue;
        struct stats_agreement seen;
        stats_agreement(first, second, n, &seen);
        wf_append(lines, agreement_json(&seen, set, score));
    }
    free(first);
    free(second);
    return lines;
}

struct reader_total {
    int64_t points; /* the reader's total; whole points make ties exact */
    uint32_t reader;
};

static int by_severity(const void *left, const void *right)
{
    const struct reader_total *a = left, *b = right;
    if (a->points != b->points)
        return a->points < b->points ? -1 : 1;
    return (a->reader > b->reader) - (a->reader < b->reader);
}

static json_t *lottery_json(const struct scores_file *file, double cut, const uint32_t *order)
{
    struct stats_lottery lottery;
    stats_lottery(file->crossed_scores, file->count, file->readers, cut, order, &lottery);
    json_t *line = json_pack("{s:I}", "pairs", (json_int_t)lottery.pairs);
    ctl_exam_set(line, "pass_rate_least", lottery.min);
    ctl_exam_set(line, "pass_rate_most", lottery.max);
    ctl_exam_set(line, "pass_rate_deviation", lottery.deviation);
    return line;
}

static struct stats_severity *severities(const struct scores_file *file)
{
    size_t count = file->count * file->readers;
    struct stats_observation *observations = calloc(count, sizeof *observations);
    struct stats_severity *result = calloc(file->readers, sizeof *result);
    WF_ASSERT(observations && result);
    for (size_t i = 0; i < count; i++)
        observations[i] = (struct stats_observation){.exam = (uint32_t)(i / file->readers),
                                                     .reader = (uint32_t)(i % file->readers),
                                                     .score = file->crossed_scores[i]};
    stats_severity(observations, count, (uint32_t)file->count, file->readers, result);
    free(observations);
    return result;
}

static void add_icc(json_t *value, const struct scores_file *file)
{
    size_t count = file->count * file->readers;
    double *table = calloc(count, sizeof *table);
    struct stats_icc icc;
    WF_ASSERT(table);
    for (size_t i = 0; i < count; i++)
        table[i] = file->crossed_scores[i];
    stats_icc(table, file->count, file->readers, &icc);
    free(table);
    json_t *line = json_object();
    ctl_exam_set(line, "icc_1_1", icc.one_single);
    set_interval(line, "icc_1_1_least", "icc_1_1_most", icc.one_single_within);
    ctl_exam_set(line, "icc_2_1", icc.two_single);
    ctl_exam_set(line, "icc_3_1", icc.three_single);
    ctl_exam_set(line, "icc_1_k", icc.one_mean);
    set_interval(line, "icc_1_k_least", "icc_1_k_most", icc.one_mean_within);
    ctl_exam_set(line, "icc_2_k", icc.two_mean);
    ctl_exam_set(line, "icc_3_k", icc.three_mean);
    wf_put(value, "icc", line);
}

static json_t *crossed(const struct scores_file *file, double cut)
{
    json_t *value = json_pack("{s:I,s:i,s:f,s:b}", "exams", (json_int_t)file->count, "readers",
                              (int)file->readers, "cut", cut, "few", file->count < STATS_FEW);
    if (file->count < STATS_FEW)
        return value;
    json_t *lines = json_array();
    struct stats_severity *severity = severities(file);
    struct reader_total *places = calloc(file->readers, sizeof *places);
    uint32_t *order = calloc(file->readers, sizeof *order);
    WF_ASSERT(places && order);
    for (uint32_t i = 0; i < file->readers; i++) {
        json_t *line = json_pack("{s:i,s:I}", "reader", (int)i + 1, "n", (json_int_t)severity[i].n);
        ctl_exam_set(line, "mean_residual", severity[i].raw);
        ctl_exam_set(line, "severity", severity[i].shrunk);
        ctl_exam_set(line, "least", severity[i].min);
        ctl_exam_set(line, "most", severity[i].max);
        wf_append(lines, line);
        places[i].reader = i;
        for (size_t j = 0; j < file->count; j++)
            places[i].points += file->crossed_scores[j * file->readers + i];
    }
    qsort(places, file->readers, sizeof *places, by_severity);
    for (uint32_t i = 0; i < file->readers; i++)
        order[i] = places[i].reader;
    add_icc(value, file);
    wf_put(value, "severity", lines);
    wf_put(value, "lottery", lottery_json(file, cut, NULL));
    wf_put(value, "lottery_severe_with_lenient", lottery_json(file, cut, order));
    free(places);
    free(order);
    free(severity);
    return value;
}

/* Replaces coefficients by their text for a table. */
static void round_figures(json_t *line, const char *const *columns)
{
    for (size_t i = 0; columns[i]; i += 2) {
        const json_t *value = json_object_get(line, columns[i]);
        if (json_is_real(value))
            wf_put_text(line, columns[i], ctl_format("%.4f", json_real_value(value)));
        else if (!value || json_is_null(value))
            wf_put_text(line, columns[i], value ? TEXT_UNDEFINED : TEXT_TOO_FEW);
    }
}

static const char *out_of(const json_t *line, const char *name)
{
    return ctl_fill(TEXT_OUT_OF, {"count", wf_number(wf_number_in(line, name))},
                    {"total", wf_number(wf_number_in(line, "n"))});
}

static void print_pairs(const struct ctl *ctl, json_t *lines)
{
    enum { COUNT_COLUMNS = 5 };
    const char *columns[] = {"set",
                             "set",
                             "score",
                             "score",
                             "n",
                             "n",
                             "exact",
                             "exact",
                             "adjacent",
                             "adjacent",
                             "kappa_linear",
                             "kappa (linear)",
                             "kappa_quadratic",
                             "kappa (quadratic)",
                             "icc_1_1",
                             "ICC(1,1)",
                             "icc_1_2",
                             "ICC(1,2)",
                             "smd",
                             "SMD",
                             NULL};
    size_t index, few = 0;
    json_t *line;
    json_array_foreach(lines, index, line)
    {
        round_figures(line, columns);
        if (!wf_flag_in(line, "few"))
            continue;
        few++;
        wf_put_text(line, "exact", out_of(line, "exact_count"));
        wf_put_text(line, "adjacent", out_of(line, "adjacent_count"));
    }
    if (few == json_array_size(lines))
        columns[2 * COUNT_COLUMNS] = NULL;
    ctl_table(ctl, lines, TEXT_NO_PAIRS, columns);
    if (few)
        ctl_print_text(TEXT_WHY_FEW, {"count", wf_number(STATS_FEW)});
}

static const char *percent(const json_t *lottery, const char *name)
{
    return ctl_format("%.1f", 100 * json_real_value(json_object_get(lottery, name)));
}

static void print_figures(const struct ctl *ctl, json_t *lines, const char *const *columns)
{
    for (size_t i = 0; i < json_array_size(lines); i++)
        round_figures(json_array_get(lines, i), columns);
    (void)puts("");
    ctl_table(ctl, lines, "", columns);
}

static void print_crossed(const struct ctl *ctl, json_t *value, double cut)
{
    static const char *const icc[] = {"icc_1_1",  "ICC(1,1)", "icc_2_1",  "ICC(2,1)", "icc_3_1",
                                      "ICC(3,1)", "icc_1_k",  "ICC(1,k)", "icc_2_k",  "ICC(2,k)",
                                      "icc_3_k",  "ICC(3,k)", NULL};
    static const char *const severity[] = {"reader",   "reader", "severity", "severity", "least",
                                           "95% from", "most",   "to",       NULL};
    const json_t *any = json_object_get(value, "lottery");
    const json_t *balanced = json_object_get(value, "lottery_severe_with_lenient");
    ctl_print_text(TEXT_CROSSED,
                   {"exams", wf_counted(wf_number_in(value, "exams"), "exam", "exams")},
                   {"readers", wf_counted(wf_number_in(value, "readers"), "reader", "readers")});
    if (wf_flag_in(value, "few")) {
        ctl_print_text(TEXT_WHY_FEW, {"count", wf_number(STATS_FEW)});
        return;
    }
    json_auto_t *lines = json_pack("[O]", json_object_get(value, "icc"));
    print_figures(ctl, lines, icc);
    print_figures(ctl, json_object_get(value, "severity"), severity);
    (void)printf("%s\n\n", TEXT_SEVERITY);
    ctl_print_text(TEXT_LOTTERY, {"points", ctl_format("%g", cut)},
                   {"least", percent(any, "pass_rate_least")},
                   {"most", percent(any, "pass_rate_most")});
    ctl_print_text(TEXT_LOTTERY_BALANCED, {"least", percent(balanced, "pass_rate_least")},
                   {"most", percent(balanced, "pass_rate_most")});
}

static json_t *pairs(const struct scores_file *file)
{
    return json_pack("{s:I,s:i,s:o}", "rows", (json_int_t)file->count, "few_below", STATS_FEW,
                     "agreement", agreements(file));
}

/* Scripts rely on JSON for a crossed table, so its text has to be asked for. */
static int answer(const struct ctl *ctl, struct scores_file *file, double cut, const char *page,
                  bool as_text, struct wf_error *error)
{
    json_auto_t *value = file->crossed ? crossed(file, cut) : pairs(file);
    ctl_exam_warn(file, value);
    if (page && ctl_exam_page(value, page, error))
        return -1;
    if (page && !ctl->json)
        (void)printf("Wrote %s\n", page);
    else if (ctl->json || (file->crossed && !as_text))
        ctl_json(value);
    else if (file->crossed)
        print_crossed(ctl, value, cut);
    else
        print_pairs(ctl, json_object_get(value, "agreement"));
    return CTL_OK;
}

int ctl_exam_stats(struct ctl *ctl, struct wf_error *error)
{
    struct scores_file file;
    double cut = 2;
    char *end = NULL;
    const char *path = ctl_value(ctl, "--scores");
    const char *cut_text = ctl_value(ctl, "--cut");
    const char *page = ctl_value(ctl, "--page");
    bool as_text = ctl_flag(ctl, "--text");
    if (!path)
        return cut_text || as_text ? ctl_usage(ctl) : ctl_exam_stats_running(ctl, error);
    if (cut_text)
        cut = strtod(cut_text, &end);
    bool wrong = end && (end == cut_text || *end || !(cut >= 0 && cut <= SCORES_POINTS_MAX));
    if (wrong)
        return ctl_usage(ctl);
    if (scores_file_read(path, ctl_value_or(ctl, "--encoding", ""), &file, error))
        return -1;
    int code = answer(ctl, &file, cut, page, as_text, error);
    scores_file_free(&file);
    return code;
}
