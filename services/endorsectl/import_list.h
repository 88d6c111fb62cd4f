/* import_list.h - turns an association's list of endorsed professionals into rows to import and questions
 * for the operator.  No I/O: today's date and all answers are passed in. */
#ifndef IMPORT_LIST_H
#define IMPORT_LIST_H

#include "ctl.h"
#include "wf_address.h"
#include "wf_table.h"
#include "wf_time.h"

#include <glib.h>

/* What a column holds.  meaning: as --column names it. */
#define IMPORT_COLUMNS(X)                                                                          \
    X(NAME, "name")                                                                                \
    X(FIRST, "first-name")                                                                         \
    X(LAST, "last-name")                                                                           \
    X(EMAIL, "email")                                                                              \
    X(ID, "id")                                                                                    \
    X(CATEGORY, "endorsement")                                                                     \
    X(AGE_LINE, "age-line")                                                                        \
    X(ENDORSED, "endorsed-on")                                                                     \
    X(UNTIL, "renewed-until")
enum import_column {
#define IMPORT_X(symbol, meaning) IMPORT_##symbol,
    IMPORT_COLUMNS(IMPORT_X)
#undef IMPORT_X
        IMPORT_COLUMN_COUNT
};

/* The operator's answers; zero where none was given. */
struct import_answers {
    wf_date today;             /* by the installation's clock */
    const GPtrArray *columns;  /* "Lvl=endorsement" */
    const GPtrArray *readings; /* "IMHM=MHM_C": what a word of the list means */
    const GPtrArray *people;   /* "18=p-0100" or "18=new": who a row is */
    const char *left_out;      /* "12,18": rows */
    enum { IMPORT_DATES_UNKNOWN = 0, IMPORT_MONTH_FIRST, IMPORT_DAY_FIRST } dates;
    int32_t age_line;
    wf_date until; /* of rows without one; 0: none */
    enum { IMPORT_PASSED_ASK = 0, IMPORT_PASSED_TAKE, IMPORT_PASSED_LEAVE } passed;
    enum { IMPORT_SHARED_ASK = 0, IMPORT_SHARED_ONE, IMPORT_SHARED_TWO } shared;
};

struct import_row { /* texts live as long as the list and its table */
    unsigned number;
    const char *name, *email, *given_id; /* "" where there is none */
    char id[WF_ID_MAX + 1];              /* the person's ID, set by import_people_find */
    int32_t category, age_line;
    wf_date endorsed, until;
    bool is_there;    /* this ID exists already */
    bool is_known;    /* an existing person, whose name and address are kept */
    bool is_left_out; /* with the reason in `why` */
    const char *why;
    unsigned questions;
};
struct import_question {
    unsigned row;
    const char *code;   /* stable, for programs */
    const char *text;   /* what was seen */
    const char *option; /* what settles it */
};
struct import_list {
    int32_t columns[IMPORT_COLUMN_COUNT]; /* place, or -1 */
    size_t header;                        /* row of the table */
    GArray *rows;                         /* struct import_row */
    GArray *questions;                    /* struct import_question */
    GStringChunk *texts;
};

/* WF_INVALID: no row looks like a header; the text says which columns are needed. */
int import_list_read(const struct wf_table *table, const struct import_answers *answers,
                     struct import_list *list, struct wf_error *error) WF_MUST_CHECK;
void import_list_ask(struct import_list *list, struct import_row *row, const char *code,
                     const char *option, const char *text);
void import_list_free(struct import_list *list);
/* For `about` "18" and the answer "18=p-0100", returns "p-0100".  NULL if there is no answer. */
const char *import_answer(const GPtrArray *answers, const char *about);

/* import_columns.c: finds the header and what its columns hold. */
int import_columns_find(const struct wf_table *table, const struct import_answers *answers,
                        struct import_list *list, struct wf_error *error) WF_MUST_CHECK;
const char *import_column_meaning(enum import_column column);

/* import_words.c: what people write in cells. */
/* Lower-case letters and digits alone: "E-mail Address" -> "emailaddress". */
void import_plain(const char *text, char *plain, size_t size);
/* 0 where the text does not say it; -1: a Mentor, but not which. */
void import_category(const char *text, int32_t *category, int32_t *age_line);
enum import_day { IMPORT_DAY_NONE, IMPORT_DAY_GOOD, IMPORT_DAY_EITHER, IMPORT_DAY_WRONG };
/* EITHER means that the date is ambiguous: *day reads it month first, *other day first. */
enum import_day import_day_read(const char *text, int dates, wf_date *day, wf_date *other);

#endif
