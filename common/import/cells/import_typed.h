/* import_typed.h - hours and days as people type them into the form of an entry, on their own pages or in the workspace.
 * `data` is the JSON of the entry's event. */
#ifndef IMPORT_TYPED_H
#define IMPORT_TYPED_H

#include "wf_member.h"
#include "wf_time.h"

/* "1.5", "1,5", "0:20", or "20 min" in hundredths of an hour, or 0. */
int32_t import_typed_hours(const char *text);
/* A day, or the first day of a month; WF_NO_DATE if it is neither.  Only en-US takes "3/4/2022", as March 4.
 * Of a range, this is the last day, on which a training was completed. */
wf_date import_typed_day(const char *text, const char *locale, bool *is_month);
/* The same, but it returns the first day of a range, and sets *last. */
wf_date import_typed_days(const char *text, const char *locale, bool *is_month, wf_date *last);
/* Sets the whole hours of a work week, and the exact ones if they differ.  False: they are not 1 to 100. */
bool import_put_week(json_t *data, const char *text);
/* A new text with the member as its field shows it. */
char *import_as_typed(const json_t *data, const char *member, const char *locale);

/* How to divide a supervision entry that is longer than the months in which hours must fall. */
struct import_division {
    wf_date from, until; /* `from` is 0 if the entry is not too long */
    int32_t even;        /* the period's share of the hours by days, rounded down to a half hour */
};
/* Proposes the entry's last `months` as the period. If `latest` (another entry, or NULL) ends
 * later, the period ends with it instead, as long as it still overlaps this entry. */
struct import_division import_division_of(const json_t *data, int32_t months, const json_t *latest);
/* Shortens the entry to start at `from`, with the typed hours. `earlier` becomes an entry with the
 * remaining hours and `id`, or stays empty if none remain. False, with nothing changed, if the
 * typed hours are impossible. */
bool import_divide(json_t *data, wf_date from, const char *typed, const char *id, json_t *earlier);

#endif
