/* stats_pairs.h - how well two readers agree, and how severe each reader is. */
#ifndef STATS_PAIRS_H
#define STATS_PAIRS_H

#include <stddef.h>
#include <stdint.h>

enum {
    STATS_FEW = 30,    /* fewer double readings: counts, no coefficients */
    STATS_SHRINK = 10, /* severity is shrunk by n / (n + 10) */
    STATS_POINTS_MAX = 1000
};

/* 95 %; NaN where the data define none. */
struct stats_interval {
    double min, max;
};

/* A coefficient that the data do not define is NaN. */
struct stats_agreement {
    size_t n, exact, adjacent;
    int32_t min, max; /* lowest and highest score seen */
    double mean_first, mean_second;
    double kappa_linear, kappa_quadratic;
    double icc_1_1, icc_1_2;
    struct stats_interval icc_1_1_within, icc_1_2_within;
    double smd;
};

/* How well two lists of scores agree.  Points are 0 to STATS_POINTS_MAX. */
void stats_agreement(const int32_t *first, const int32_t *second, size_t n,
                     struct stats_agreement *result);

/* The six intraclass correlations of Shrout and Fleiss. */
struct stats_icc {
    double one_single, two_single, three_single;
    double one_mean, two_mean, three_mean;
    struct stats_interval one_single_within, one_mean_within;
};
/* The quantile of the F distribution with these degrees of freedom. */
double stats_f_quantile(double share, double first, double second);
/* Confidence intervals of the one-way coefficients, from the mean squares between n subjects and
 * within their k readings (Shrout and Fleiss 1979: limits of the variance ratio). */
void stats_icc_intervals(double between, double within, size_t n, size_t k,
                         struct stats_interval *single, struct stats_interval *mean);
void stats_icc(const double *table, size_t n, size_t k, struct stats_icc *result);

/* The score that one reader gave one exam. */
struct stats_observation {
    uint32_t exam, reader;
    double score;
};
struct stats_severity {
    size_t n;
    double raw;      /* mean residual: positive is lenient */
    double shrunk;   /* raw * n / (n + 10) */
    double min, max; /* 95 % interval of the shrunk value */
    /* The mean of their score minus their partner's, if each exam has two readers.  Chance alone keeps it within
     * `chance` of 0 in 95 % of cases.  NaN where the data define none. */
    double gap, chance;
};
/* The additive fit score = exam + reader, readers' effects summing to 0 over the readings.  `result`
 * has one entry a reader. */
void stats_severity(const struct stats_observation *observations, size_t count, uint32_t exams,
                    uint32_t readers, struct stats_severity *result);

/* How much the pass rate depends on which pair of readers is drawn. */
struct stats_lottery {
    size_t pairs;
    double min, max, deviation; /* of the pass rate; standard deviation over the pairs */
};
/* `table`: n exams by k readers; a pair passes an exam when its mean reaches `cut`.  `order`: readers
 * from severe to lenient for pairs of opposites, NULL for every pair. */
void stats_lottery(const int32_t *table, size_t n, uint32_t k, double cut, const uint32_t *order,
                   struct stats_lottery *result);

#endif
