/* import_trial.h - an uploaded list, read with the answers given so far.  Nothing is stored: each form brings
 * the file and all answers along. */
#ifndef IMPORT_TRIAL_H
#define IMPORT_TRIAL_H

#include "import_ask.h"
#include "people.h"

struct trial {
    struct wf_table *table;  /* NULL: the file cannot be read */
    struct wf_error error;   /* why not */
    struct import_list list; /* without rows if a column is missing */
    struct import_answers answers;
    char import_id[WF_ID_MAX + 1];
    int32_t places[IMPORT_COLUMN_COUNT];
    GPtrArray *readings, *cells, *people, *on_record, *fees, *sharings;
    GString *left_out;
    json_t *given;  /* the answers, by what they are about: "dates", "cell 57 email", "person 18" */
    unsigned stage; /* how many steps of trial_judge() are done */
};

/* ---- people_ask.c ---- */
/* How a page asks the owners for the shared code of imports. */
struct import_source people_source(struct page *page);

/* ---- import_trial.c ---- */
/* The page owns it. */
struct trial *trial_read(struct page *page, enum import_kind kind);
/* Finds each row's person, and leaves out what the import would refuse.  False until the owners have answered. */
bool trial_judge(struct page *page, struct trial *trial);
/* Sends a part of a row, or has it judged only. */
const struct page_answer *trial_send(struct page *page, const struct trial *trial,
                                     const struct import_row *row, enum import_part part,
                                     bool is_dry);
struct import_row *trial_row(const struct trial *trial, size_t index);
/* The name of the field that answers a question. */
const char *trial_field(struct page *page, const char *about);

/* ---- import_questions.c ---- */
/* Adds "questions", each with its field, and "given", the earlier answers that are not asked again. */
void trial_add_questions(struct page *page, const struct trial *trial, json_t *model);

#endif
