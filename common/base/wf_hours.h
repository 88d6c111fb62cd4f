/* wf_hours.h - hours are kept in hundredths, and add up by the minute.
 *
 * Most minutes have no exact hundredths: 20 are kept as 0.33, and 40 as 0.67.  A hundredth is shorter than a minute, so
 * the minute can be told from the figure, and three times 0.33 or 0.67 are exactly one or two hours. */
#ifndef WF_HOURS_H
#define WF_HOURS_H

#include <stdint.h>

/* The entries of hours that a person's record holds.  Each of their standings holds as many, so it never has to refuse one
 * that intake took. */
enum { WF_HOURS_ENTRIES_MAX = 512 };

/* A sum of hours. It is counted in ticks of 12 seconds: 5 to a minute, and 3 to a hundredth of an
 * hour. */
struct wf_hours {
    int64_t hundredths, ticks;
};

static inline int64_t wf_hundredths_of_minutes(int64_t minutes)
{
    return (minutes * 100 + 30) / 60;
}

/* Converts hundredths of an hour. A figure that ends in 2, 3, 7, or 8 is taken as a rounded number
 * of minutes (33 is 20 minutes). Any other is exact. */
static inline struct wf_hours wf_hours_of(int64_t hundredths)
{
    return (struct wf_hours){hundredths,
                             3 * hundredths + (hundredths % 5 == 3) - (hundredths % 5 == 2)};
}

static inline void wf_hours_add(struct wf_hours *sum, struct wf_hours more)
{
    sum->hundredths += more.hundredths;
    sum->ticks += more.ticks;
}

/* The sum in hundredths. If it is no whole number of minutes, some figures were true decimals, such
 * as 0.67, 0.67, and 0.66. Their plain sum is then used, clamped to the two nearest minutes. */
static inline int64_t wf_hours_total(struct wf_hours sum)
{
    int64_t min = wf_hundredths_of_minutes(sum.ticks / 5),
            max = wf_hundredths_of_minutes((sum.ticks + 4) / 5);
    return sum.hundredths < min ? min : sum.hundredths > max ? max : sum.hundredths;
}

/* How much of the hours from day `first` through `last` lies from `from` through `until`, if they are spread evenly.  It is
 * rounded down to a half hour.  The two periods must share a day. */
static inline int64_t wf_hours_within(int64_t hundredths, int32_t first, int32_t last, int32_t from,
                                      int32_t until)
{
    enum { HALF = 50 };
    int64_t days = (last < until ? last : until) - (first > from ? first : from) + 1;
    return hundredths * days / (last - first + 1) / HALF * HALF;
}

/* Adds one figure, and returns the total. */
static inline int64_t wf_hours_count(struct wf_hours *sum, int64_t hundredths)
{
    wf_hours_add(sum, wf_hours_of(hundredths));
    return wf_hours_total(*sum);
}

#endif
