/* Confidence intervals of 95 %, and the two quantiles they need. */
#include "stats_blind.h"
#include "stats_pairs.h"

#include <math.h>

static const double upper = .975;                     /* of a two-sided interval of 95 % */
static const double normal_upper = 1.959963984540054; /* the standard normal quantile at `upper` */

static double off_zero(double value)
{
    return fabs(value) < 1e-300 ? 1e-300 : value;
}

/* The regularized incomplete beta function, as a continued fraction (DLMF 8.17.22) by Lentz's method.
 * It converges quickly for x below (a + 1) / (a + b + 2). */
static double beta_below(double x, double a, double b)
{
    enum { TERMS_MAX = 100000 };
    double fraction = 1, c = 1, d = 0;
    int sign;
    for (int i = 1; i < TERMS_MAX && fabs(c * d - 1) > 1e-15; i++) {
        double m = floor(i / 2.0);
        double term = (i % 2 ? -(a + m) * (a + b + m) : m * (b - m)) * x / ((a + i - 1) * (a + i));
        d = 1 / off_zero(1 + term * d);
        c = off_zero(1 + term / c);
        fraction *= c * d;
    }
    double log_beta = lgamma_r(a, &sign) + lgamma_r(b, &sign) - lgamma_r(a + b, &sign);
    return exp(a * log(x) + b * log1p(-x) - log_beta) / (a * fraction);
}

/* Bisects the beta distribution of x = first F / (first F + second). */
double stats_f_quantile(double share, double first, double second)
{
    double a = first / 2, b = second / 2, low = 0, high = 1;
    for (int i = 0; i < 60; i++) {
        double x = (low + high) / 2;
        double below =
            x < (a + 1) / (a + b + 2) ? beta_below(x, a, b) : 1 - beta_below(1 - x, b, a);
        if (below < share)
            low = x;
        else
            high = x;
    }
    return second * low / (first * (1 - low));
}

void stats_icc_intervals(double between, double within, size_t n, size_t k,
                         struct stats_interval *single, struct stats_interval *mean)
{
    double rows = (double)n - 1, cells = (double)n * ((double)k - 1), others = (double)k - 1;
    *single = *mean = (struct stats_interval){NAN, NAN};
    if (n < 2 || k < 2 || !(within > 0))
        return;
    double low = between / within / stats_f_quantile(upper, rows, cells);
    double high = between / within * stats_f_quantile(upper, cells, rows);
    *single = (struct stats_interval){(low - 1) / (low + others), (high - 1) / (high + others)};
    if (low > 0)
        *mean = (struct stats_interval){1 - 1 / low, 1 - 1 / high};
}

struct stats_interval stats_share_interval(size_t some, size_t all)
{
    double n = (double)all, share = (double)some / n, z = normal_upper;
    double middle = share + z * z / (2 * n),
           spread = z * sqrt(share * (1 - share) / n + z * z / (4 * n * n));
    double scale = 1 + z * z / n;
    if (all == 0)
        return (struct stats_interval){NAN, NAN};
    return (struct stats_interval){fmax(0, (middle - spread) / scale),
                                   fmin(1, (middle + spread) / scale)};
}
