/* import_trial.h - an uploaded list, read with the answers given so far.  Nothing is stored before the import: each
 * form brings the file and all answers along.  A long list takes seconds, so the work is done on a thread. */
#ifndef IMPORT_TRIAL_H
#define IMPORT_TRIAL_H

#include "import_bulk.h"
#include "people.h"
#include "staff_work.h"

enum { TRIAL_ROWS_MAX = 20000 };
enum trial_step { TRIAL_TRY, TRIAL_COLUMNS, TRIAL_IMPORT, TRIAL_LEFTOVERS, TRIAL_REPORT };

struct trial {
    enum trial_step step;
    bool is_sent_before; /* this very form has had its import */
    struct staff_work work;
    struct wf_policy_book *book; /* a copy, since the rules can be reloaded meanwhile */
    struct wf_bytes file;        /* the page's */
    struct wf_encoding encoding;
    const char *refused; /* the form's: rows that an owner refused at the import */
    enum wf_sheet_format format;
    struct wf_buffer download;
    struct import_terms terms;
    struct wf_table *table;  /* NULL: the file cannot be read */
    struct wf_error error;   /* why not */
    struct import_list list; /* without rows if a column is missing */
    struct import_answers answers;
    char import_id[WF_ID_MAX + 1];
    int32_t positions[IMPORT_COLUMN_COUNT];
    GPtrArray *readings, *cells, *people, *on_record, *fees, *sharings;
    GString *left_out;
    json_t *given; /* the answers, by what they are about: "dates", "cell 57 email", "person 18" */
};

/* ---- people_ask.c ---- */
/* How a page asks the owners for the shared code of imports. */
struct import_source people_source(struct page *page);

/* ---- import_trial.c ---- */
/* Reads the file, finds each row's person, leaves out what the import would refuse, and then takes the form's step.
 * NULL until that is done, or if it has asked for the file's encoding.  The page owns it. */
struct trial *trial_run(struct page *page, enum import_kind kind, bool is_sent_before);
struct import_row *trial_row(const struct trial *trial, size_t index);
/* The name of the field that answers a question. */
const char *trial_field(struct page *page, const char *about);

/* ---- import_sheets.c ---- */
/* What a ready row was read as. */
const char *trial_reading(struct trial *trial, const struct import_row *row);
/* Writes the `download`: the rows that do not come in, or what becomes of every row. */
void trial_write_sheet(struct trial *trial);

/* ---- import_questions.c ---- */
/* Adds "questions", each with its field, and "given", the earlier answers that are not asked again. */
void trial_add_questions(struct page *page, const struct trial *trial, json_t *model);

#endif
