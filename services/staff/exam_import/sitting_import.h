/* sitting_import.h - the pages that import a sitting's scores and essays.  See SPEC.md, "Imports". */
#ifndef SITTING_IMPORT_H
#define SITTING_IMPORT_H

#include "exam_import.h"
#include "staff_work.h"

#include "sitting_import_texts.def"

/* ---- sitting_roster.c ---- */
struct sitting_roster {
    wf_date on;
    json_t *examinees; /* as exam_terms has them; the page's */
    bool hides_own, has_exam_holds;
};
/* Only the first examinee; all, with what is on record; or all with everything, and with the marks of their essays. */
enum roster_depth { ROSTER_FIRST, ROSTER_BRIEF, ROSTER_WHOLE };
/* Of the route's sitting; unless `among` is NULL, only those whose IDs are its keys.  False: not yet, or there is none. */
bool sitting_roster_read(struct page *page, enum roster_depth depth, const json_t *among,
                         struct sitting_roster *roster);
/* Intake opens the essays of each, so this is for no more examinees than need it. */
void sitting_add_marks(struct page *page, enum roster_depth depth, const json_t *examinees);
/* What all of these pages show of it. */
json_t *sitting_roster_model(struct page *page, const struct sitting_roster *roster);

/* ---- sitting_steps.c: an item of a bulk act is one part of one examinee ---- */
enum sitting_part { SITTING_SCORE = 1, SITTING_ESSAYS };
/* What is ready in a trial run.  Each item has a BulkShared with the same row, and these words. */
enum {
    BROUGHT_PART,
    BROUGHT_VALUE /* the score, or the essays' mark */,
    BROUGHT_BEFORE /* the score that it replaced, if any */
};
struct wf_bulk *sitting_bulk_of(const json_t *trial);
void sitting_add_withdrawal(struct wf_bulk *bulk, const struct exam_record *examinee,
                            enum sitting_part part, const char *reason);
/* Whether only one of their score and `other` passes, in the current attempt.  Any other score is just replaced. */
bool sitting_needs_withdrawal(const struct exam_record *examinee, int64_t other);
void sitting_add_score(struct wf_bulk *bulk, const struct exam_record *examinee, int64_t correct);

/* ---- sitting_result.c ---- */
page_f sitting_import_result;
/* The bulk acts that took an import back, oldest first; the page's.  They have its kind, and name it as their `import`. */
const json_t *sitting_undos_of(struct page *page, const json_t *bulks, const char *import);

#endif
