/* apply_trainings.h - trainings that are not typed one by one, and the way to renewal.
 *
 * A training here is the data of a TrainingAdded. */
#ifndef APPLY_TRAININGS_H
#define APPLY_TRAININGS_H

#include "apply.h"

enum { APPLY_ENTRIES_MAX = 200 /* intake's APPLICATION_ENTRIES */ };
/* The field with which apply_refuse_document() leads back to a form. */
#define APPLY_TOO_LARGE "too-large"

/* ---- apply_columns.c ---- */

/* Turns the upload "file" or the field "text" into the fields of rows, such as "title7", and lists their numbers in the field
 * "row", unless the form has sent those.  False: not yet, or the form has a problem, or a question about the model's "columns". */
bool apply_read_sheet(struct visit *visit);

/* ---- apply_paste.c ---- */

/* Reads what was sent into the model of apply_paste.html, and saves the rows if asked to.  `entries` are those on record. */
void apply_take_sheet(struct visit *visit, json_t *entries);
/* The hundredths of a cell such as "0.3 CEUs", or 0. */
int32_t apply_units_in(const char *cell);

/* ---- apply_known.c ---- */

/* Whether both have the same title, apart from signs and capitals, or one has none. */
bool apply_titles_fit(const json_t *one, const json_t *other);
const char *apply_hours_words(const struct visit *visit, int64_t hundredths);
/* Adds the "offers" of trainings that the person has elsewhere, and returns them.  NULL: not yet. */
json_t *apply_add_known(struct visit *visit, const json_t *entries);

/* Marks the entries that also count for a renewal, and those whose copy there or in another open application "differs". */
void apply_compare_copies(struct visit *visit, const json_t *entries);
/* Gives the copies of an edited training its new figures, where they can still change.  True: one took them. */
bool apply_correct_copies(struct visit *visit, const json_t *was, const json_t *is);

/* ---- apply_standings.c ---- */

/* What renewal tells the person's renewal page; empty if they were never endorsed.  NULL: not yet. */
const json_t *apply_renewal(struct visit *visit);
/* Adds "renewal_url" and what else the home page says of these rows of the person's "standings". */
void apply_add_standings(struct visit *visit, json_t *standings);

bool apply_are_alike(const json_t *one, const json_t *other);

#endif
