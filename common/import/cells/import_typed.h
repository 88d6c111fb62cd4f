/* import_typed.h - what the forms of an application's entry share, on the applicant's pages and in the workspace.
 * `data` is the JSON of the entry's event. */
#ifndef IMPORT_TYPED_H
#define IMPORT_TYPED_H

#include "wf_member.h"
#include "wf_time.h"

/* Sets the whole hours of a work week, and the exact ones if they differ. */
void import_put_week(json_t *data, int32_t hundredths);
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
