/* Readers' severity, and how much passing depends on the pair of readers. */
#include "stats_pairs.h"

#include "wf_error.h"

#include <glib.h>
#include <math.h>
#include <stdlib.h>

enum { ROUNDS_MAX = 2000 };
static const double settled = 1e-12;
static const double z_95 = 1.959964; /* half the width of a 95% interval, in standard errors */

/* The model is score = exam[e] + reader[r], where a reader's effect is their severity.  exam_n and reader_n count
 * the observations of each exam and each reader. */
struct fit {
    const struct stats_observation *observations;
    size_t count;
    uint32_t exams, readers;
    double *exam, *reader;
    double *exam_n, *reader_n;
};

/* One pass of alternating least squares; gives the largest change of a reader's effect. */
static double improve(struct fit *fit)
{
    double change = 0, mean = 0;
    g_autofree double *sum = g_new0(double, fit->exams + fit->readers);
    for (size_t i = 0; i < fit->count; i++) {
        const struct stats_observation *seen = &fit->observations[i];
        sum[seen->exam] += seen->score - fit->reader[seen->reader];
    }
    for (uint32_t i = 0; i < fit->exams; i++)
        fit->exam[i] = fit->exam_n[i] > 0 ? sum[i] / fit->exam_n[i] : 0;
    for (size_t i = 0; i < fit->count; i++) {
        const struct stats_observation *seen = &fit->observations[i];
        sum[fit->exams + seen->reader] += seen->score - fit->exam[seen->exam];
    }
    for (uint32_t i = 0; i < fit->readers; i++)
        mean += sum[fit->exams + i] / (double)fit->count;
    for (uint32_t i = 0; i < fit->readers; i++) {
        double effect = fit->reader_n[i] > 0 ? sum[fit->exams + i] / fit->reader_n[i] - mean : 0;
        change = fmax(change, fabs(effect - fit->reader[i]));
        fit->reader[i] = effect;
    }
    return change;
}

/* How many of these exams or readers have an observation.  A form is not read by every reader. */
static uint32_t count_observed(const double *observations_of, uint32_t count)
{
    uint32_t observed = 0;
    for (uint32_t i = 0; i < count; i++)
        observed += observations_of[i] > 0;
    return observed;
}

/* The degrees of freedom that the fit has left. */
static double freedom_of(const struct fit *fit)
{
    return (double)fit->count - count_observed(fit->exam_n, fit->exams) -
           count_observed(fit->reader_n, fit->readers) + 1;
}

/* The residuals' spread. */
static double residual_deviation(const struct fit *fit)
{
    double sum = 0, free_count = freedom_of(fit);
    for (size_t i = 0; i < fit->count; i++) {
        const struct stats_observation *seen = &fit->observations[i];
        double rest = seen->score - fit->exam[seen->exam] - fit->reader[seen->reader];
        sum += rest * rest;
    }
    return free_count > 0 ? sqrt(sum / free_count) : NAN;
}

static double t_95(double freedom)
{
    return freedom >= 1 ? sqrt(stats_f_quantile(.95, 1, freedom)) : NAN;
}

/* A score is half the gap away from its pair's mean, and a gap has twice the variance of a score.  The fit explains away
 * a strict partner, but the gap includes them, so the spread of the reader's own gaps counts if it is the wider one. */
static void add_gaps(const struct fit *fit, double deviation, struct stats_severity *result)
{
    g_autofree double *means = g_new0(double, fit->exams), *squares = g_new0(double, fit->readers);
    const struct stats_observation *end = fit->observations + fit->count;
    double pooled = t_95(freedom_of(fit)) * deviation * sqrt(2);
    for (const struct stats_observation *seen = fit->observations; seen < end; seen++)
        means[seen->exam] += seen->score / fit->exam_n[seen->exam];
    for (const struct stats_observation *seen = fit->observations; seen < end; seen++) {
        double gap = 2 * (seen->score - means[seen->exam]);
        result[seen->reader].gap += gap;
        squares[seen->reader] += gap * gap;
    }
    for (uint32_t i = 0; i < fit->readers; i++) {
        double n = fit->reader_n[i], mean = n > 0 ? result[i].gap / n : NAN;
        double own =
            n > 1 ? t_95(n - 1) * sqrt(fmax(0, squares[i] - n * mean * mean) / (n - 1)) : NAN;
        result[i].gap = mean;
        result[i].chance = n > 0 ? fmax(pooled, own) / sqrt(n) : NAN;
    }
}

void stats_severity(const struct stats_observation *observations, size_t count, uint32_t exams,
                    uint32_t readers, struct stats_severity *result)
{
    double *memory = calloc(2 * ((size_t)exams + readers), sizeof *memory);
    WF_ASSERT(memory && count > 0);
    struct fit fit = {.observations = observations,
                      .count = count,
                      .exams = exams,
                      .readers = readers,
                      .exam = memory,
                      .reader = memory + exams,
                      .exam_n = memory + exams + readers,
                      .reader_n = memory + 2 * (size_t)exams + readers};
    for (size_t i = 0; i < count; i++) {
        fit.exam_n[observations[i].exam]++;
        fit.reader_n[observations[i].reader]++;
    }
    for (int round = 0; round < ROUNDS_MAX && improve(&fit) > settled; round++)
        continue;
    double deviation = residual_deviation(&fit);
    for (uint32_t i = 0; i < readers; i++) {
        double n = fit.reader_n[i], shrink = n / (n + STATS_SHRINK);
        double reach = n > 0 ? z_95 * shrink * deviation / sqrt(n) : NAN;
        double shrunk = shrink * fit.reader[i];
        result[i] = (struct stats_severity){.n = (size_t)n,
                                            .raw = fit.reader[i],
                                            .shrunk = shrunk,
                                            .min = shrunk - reach,
                                            .max = shrunk + reach};
    }
    add_gaps(&fit, deviation, result);
    free(memory);
}

static double pass_rate(const int32_t *table, size_t n, uint32_t k, double cut, uint32_t a,
                        uint32_t b)
{
    size_t passed = 0;
    for (size_t i = 0; i < n; i++)
        passed += table[i * k + a] + table[i * k + b] >= 2 * cut;
    return (double)passed / (double)n;
}

struct spread {
    double sum, squares;
};

static void add_rate(struct stats_lottery *result, struct spread *spread, double rate)
{
    result->min = result->pairs ? fmin(result->min, rate) : rate;
    result->max = result->pairs ? fmax(result->max, rate) : rate;
    result->pairs++;
    spread->sum += rate;
    spread->squares += rate * rate;
}

void stats_lottery(const int32_t *table, size_t n, uint32_t k, double cut, const uint32_t *order,
                   struct stats_lottery *result)
{
    struct spread spread = {0};
    *result = (struct stats_lottery){.deviation = NAN};
    for (uint32_t a = 0; order && a < k / 2; a++)
        add_rate(result, &spread, pass_rate(table, n, k, cut, order[a], order[k - 1 - a]));
    for (uint32_t a = 0; !order && a < k; a++)
        for (uint32_t b = a + 1; b < k; b++)
            add_rate(result, &spread, pass_rate(table, n, k, cut, a, b));
    double pairs = (double)result->pairs;
    if (result->pairs > 0)
        result->deviation = sqrt(fmax(0, spread.squares - spread.sum * spread.sum / pairs) / pairs);
}
