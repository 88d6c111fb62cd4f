/* What the files of "Download everything" share. */
#ifndef WORKBOOK_H
#define WORKBOOK_H

#include "people/people.h"

enum sheet {
    PEOPLE,
    ENDORSEMENTS,
    MEMBERSHIPS,
    HOURS,
    APPLICATIONS,
    DECISIONS,
    ACCOUNTS,
    ENTRIES,
    NOTES,
    LEFT_OUT,
    SHEETS
};

struct workbook {
    json_t *people, *files; /* the IDs, and the rows of the list of applications */
    json_t *known;          /* the IDs of all who have a page, so also of raters */
    json_t *barred;         /* people_barred() */
    json_t *competencies;   /* a list's name -> its texts by code */
    size_t next, end;       /* the batch's first record, and the one after its last */
    /* The batch's rows.  A cell is a text, a date as an integer (0: empty), or a number as a real. */
    json_t *rows[SHEETS];
    struct wf_sheet *sheets[SHEETS];
    struct wf_buffer file;
};

#define ADD_ROW(book, sheet, ...) wf_append((book)->rows[sheet], json_pack(__VA_ARGS__))
#define WHO(person) wf_text_in(person, "id"), wf_text_in(person, "name")
#define APPLICANT(file) wf_text_in(file, "applicant_id"), wf_text_in(file, "applicant_name")

static inline double in_units(int64_t hundredths)
{
    return (double)hundredths / 100;
}

/* workbook_money.c.  `lines` are those of the view "accounts", and `people` has by ID whose lines are wanted. */
void workbook_add_accounts(struct workbook *book, const json_t *people, const json_t *lines);
/* `evidence` is that part of the application `file`, or NULL if intake keeps it back. */
void workbook_add_fees(struct page *page, struct workbook *book, const json_t *file,
                       const json_t *evidence);
/* The cell "Still owed", as a new reference.  It is empty without `evidence`. */
json_t *workbook_owed(const json_t *evidence);

/* workbook_decisions.c.  `head` and `log` are those parts of the application `file`.  If intake keeps them back, the
 * head is NULL and the log is empty. */
void workbook_add_decisions(struct page *page, struct workbook *book, const json_t *file,
                            const json_t *head, const json_t *log);

/* workbook_entries.c.  `entries` are the rows of that part of the application, and `texts` its competencies by code. */
void workbook_add_entries(struct page *page, struct workbook *book, const json_t *file,
                          const json_t *entries, const json_t *texts);

/* workbook_notes.c.  Each takes the steps of a log, newest first. */
void workbook_add_person_notes(struct page *page, struct workbook *book, const char *person,
                               const json_t *log);
void workbook_add_file_notes(struct page *page, struct workbook *book, const json_t *file,
                             const json_t *log);

#endif
