/* wf_bare.h - the parsers behind the readers of wf_typed.h.  They say what a text looks like, and not whether its value is
 * plausible, so nothing that they return may be stored unjudged.  Pages and commands cannot include this header. */
#ifndef WF_BARE_H
#define WF_BARE_H

#include "wf_typed.h"

#include <glib.h>

#define IS_ONE_OF(word, ...) g_strv_contains((const char *const[]){__VA_ARGS__, NULL}, word)

/* "12", "1.5", "1,5", "$1,200.00" in hundredths; 0 if it is no number above zero and up to 10,000. */
int32_t bare_hundredths(const char *text);
/* "1.5", "1:30", "90 min", "2 hrs", and "1 1/2" in hundredths of an hour, or 0.  A bare number can be minutes. */
int32_t bare_duration(const char *text, bool is_minutes);

enum bare_day_result { BARE_DAY_NONE, BARE_DAY_GOOD, BARE_DAY_EITHER, BARE_DAY_WRONG };
/* EITHER means that the date is ambiguous: *day reads it month first, *other day first. */
enum bare_day_result bare_day(const char *text, int dates, wf_date *day, wf_date *other);
/* Like bare_day(), and also for "3/8-3/11/2021", "March 8-11, 2021", or "8 March to 2 April 2021".  A single day
 * is a range of one day. */
enum bare_day_result bare_range(const char *text, int dates, struct wf_range *range,
                                struct wf_range *other);
/* Whether the text is a month with its year, such as "March 2022" or "3/2022".  *first is then its first day. */
bool bare_month(const char *text, wf_date *first);
/* 12 for a year alone, 1 for a month and year, and *first is its first day.  Otherwise 0. */
int bare_months(const char *text, wf_date *first);

struct bare_clock {
    const char *start; /* NULL if the text has no time */
    const char *zone;  /* all that follows the time */
    long minutes;
};
/* "3:05 PM", "T15:05:00.000Z" */
struct bare_clock bare_clock(const char *text);
/* Minutes east of UTC, for "PST", "Z", "-05:00", or "GMT+0800 (its name)". */
bool bare_zone(const char *zone, long *minutes);

#endif
