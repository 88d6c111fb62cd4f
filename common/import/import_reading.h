/* import_reading.h - what the files that read a list share. */
#ifndef IMPORT_READING_H
#define IMPORT_READING_H

#include "import_list.h"

/* What import_unused_columns.c knows of a column. */
struct import_unused {
    enum import_column rival; /* the used column whose dates it may replace, or none (COUNT) */
    bool is_watched;          /* it is not used, and not known to be harmless */
    bool may_have_news;       /* its words may say whether a person or a membership counts */
    bool may_have_email, is_start, is_percent;
    bool is_joining, is_of_term; /* it says when a membership began, or when this term of it did */
    bool is_yes_good, is_no_good;
    bool has_yes;     /* some cell has a reassuring yes, so any other cell may mean no */
    bool is_counting; /* its 1 and 0 are numbers, and not marks */
};

/* What is known of the whole list while its rows are read. */
struct import_reading {
    const struct wf_table *table;
    const struct import_answers *answers;
    struct import_list *list;
    GHashTable *meanings, *corrections; /* the answers `readings` and `cells`, in lower case */
    GHashTable *left_out;               /* row numbers */
    GHashTable *persons;       /* the cells of each membership, payment, or entry of hours so far */
    GHashTable *emails;        /* -> the index + 1 of the first row with it */
    GHashTable *ids;           /* -> struct import_holders */
    GHashTable *paybacks;      /* the ID of a payment -> struct import_payback */
    int32_t reference;         /* the column in which a refund names its payment's ID, or -1 */
    int32_t time_in, time_out; /* the columns with times of day, or -1; one column may have both */
    GHashTable *sharings;      /* answers->sharings, by row number */
    int dates;                 /* the order of month and day, as answered or as other rows show */
    bool are_ids_numbered;     /* most have a digit */
    bool is_last_first;        /* the heading or most names say "Sample, Blake" */
    uint8_t watches[WF_TABLE_COLUMNS_MAX];  /* how import_row_status.c looks at each column */
    uint8_t contents[WF_TABLE_COLUMNS_MAX]; /* what import_note_columns.c expects in each column */
    struct import_unused unused[WF_TABLE_COLUMNS_MAX];
    size_t methods; /* the index + 1 of the column that says how each payment was made */
    size_t preferred[IMPORT_COLUMN_COUNT]; /* the index + 1 of a column that an answer puts first */
    GHashTable *harmless; /* lower-case headings whose notes an answer calls irrelevant */
    bool is_in_cents;
    bool has_consent;    /* a cell says that someone may be listed, so an empty one may mean no */
    bool needs_mark[2];  /* whether an empty cell under Status [0] or Paid [1] is a question */
    const char *section; /* the heading that the row stands under, or NULL */
    /* The sheet's name, the title above the headings, and the last footnote; each NULL if
     * harmless. */
    const char *sheet, *title, *footnote;
    const char *file_name; /* NULL if harmless */
    GArray *lines;         /* size_t: the indexes of headings and notes among the rows */
    int32_t section_ages;
    const char *meeting_day, *meeting_title; /* from above the headings of Zoom's report, or NULL */
    bool is_marked_active;                   /* the row's own status column says so */
    const char *addition; /* what follows the row's name, such as "(deceased)", or NULL */
};
struct import_payback {
    unsigned row;     /* the last that takes money back from the payment */
    int64_t refunded; /* the sum that was surely refunded */
    bool is_listed;   /* the payment is in this list too */
};
struct import_holders {
    const char *names[2];
};

/* ---- import_list.c ---- */
/* The text of a cell, or the correction that an answer gave for it. "" if there is no such
 * column. */
const char *import_cell(const struct import_reading *reading, size_t row,
                        enum import_column column);
const char *import_heading(const struct import_reading *reading, enum import_column column);
/* Looks up the answer "<scope>/<about>", and then the bare "<about>". NULL if there is none. */
const char *import_answer_for(const struct import_reading *reading, const char *scope,
                              const char *about);
const char *import_locale_of(const struct import_reading *reading);
bool import_is_left_out(const struct import_reading *reading, unsigned row);
/* The key for a question about a cell. Numbers become #, so "Invoice 1204" and "Invoice 1205" under
 * Memo share the question "Memo: Invoice #". */
const char *import_form(const struct import_reading *reading, const char *heading,
                        const char *cell);
/* The key for a question about all cells of one shape in a column, such as "Memo: words". */
const char *import_shape(const struct import_reading *reading, const char *heading,
                         const char *shape);
/* Makes the last question apply to all rows with the same `about`. `answers` is what the terminal
 * suggests. */
void import_ask_for_all(const struct import_reading *reading, const char *scope, const char *about,
                        const char *answers);
/* Returns the answer if it is one of the choices.  Otherwise it asks, or leaves the row out if that is the answer,
 * and returns NULL. */
const char *import_choose(const struct import_reading *reading, struct import_row *row,
                          const struct import_question *question);
void import_ask_cell(const struct import_reading *reading, struct import_row *row,
                     enum import_column column, const char *code, const char *option,
                     const char *text);
/* Makes a reader's problem a question about the cell, and asks whether to import a value that it doubts.  That answer
 * holds for all rows with the same value, under the key `about`, such as "{{value}} hours". */
void import_take(const struct import_reading *reading, struct import_row *row,
                 enum import_column column, const char *code, const char *about,
                 const struct wf_typed *typed);
struct import_question *import_last_question(const struct import_list *list);
/* The terminal's answer to a question about one cell. */
const char *import_correct_or_skip(const struct import_reading *reading,
                                   const struct import_row *row);

/* ---- import_ignored_remarks.c ---- */
/* On one line, and cut to `max` bytes.  Lives as long as the list. */
const char *import_short(struct import_list *list, const char *text, size_t max);
/* Notes what was not used in a row.  Rows with the same text share a remark; 0 is the whole list. */
struct import_remark *import_remark(struct import_list *list, unsigned row, const char *text);
/* Adds a remark that states an assumption, and returns it. Returns NULL, and assumes nothing, if
 * there is an answer under that scope and `about`. */
struct import_remark *import_assume(const struct import_reading *reading, unsigned row,
                                    const char *scope, const char *about, const char *text);
/* Adds to what a remark quotes, unless it has that already. */
void import_quote(struct import_list *list, struct import_remark *remark, const char *text);
/* The heading, with the column's letter if it has none or repeats an earlier one. */
const char *import_column_title(const struct wf_table *table, struct import_list *list,
                                size_t index);
void import_remark_sheets(const struct wf_table *table, struct import_list *list);
void import_remark_columns(const struct import_reading *reading);
/* Once all rows are read: the comments outside them, and the rows that a color sets apart. */
void import_remark_comments_and_colors(const struct import_reading *reading);

/* ---- import_columns.c ---- */
/* Whether the words have one of the keys, and otherwise only harmless ones. */
bool import_has_only(const char *words, const char *keys, const char *harmless);
/* Chooses the sheet, and finds the header and what its columns hold. */
int import_columns_find(struct wf_table *table, const struct import_answers *answers,
                        struct import_list *list, struct wf_error *error) WF_MUST_CHECK;

/* ---- import_layout.c ---- */
/* Whether an earlier import had this row of the table as its headings. */
bool import_layout_knows(const struct wf_table *table, const struct import_answers *answers,
                         size_t row);
/* Once the header is found and its columns are guessed: takes the columns that were chosen, now or last time. */
void import_layout_begin(const struct wf_table *table, const struct import_answers *answers,
                         struct import_list *list);
/* The last list's answer, if the question is about the layout and has no answer now; else NULL. */
const char *import_recall(const struct import_reading *reading,
                          const struct import_question *question);
/* The answer that was given, or else that one. */
const char *import_answer_or_last(const struct import_reading *reading,
                                  const struct import_question *question);
/* Keeps such an answer for the next list.  If it was recalled, states it as an assumption with this label. */
void import_remember(const struct import_reading *reading, const struct import_question *question,
                     const char *answer, const char *label);

/* ---- import_listing.c ---- */
/* IMPORT_LISTED or IMPORT_UNLISTED for a heading such as "OK to list?" or "Do not list"; else -1. */
int import_listing_heading(const char *words);
/* Whether a text may ask to keep someone off the registry, or give a reason to. */
bool import_speaks_of_listing(const char *text);
void import_listing_survey(struct import_reading *reading);
void import_listing_read(const struct import_reading *reading, struct import_row *row);
#define IMPORT_AS_UNLISTED "unlisted" /* the answer that keeps a row's person off the registry */
/* Takes the answer to a question that offers IMPORT_AS_UNLISTED.  NULL: it was just asked, or the row is left out. */
void import_listing_take(const struct import_reading *reading, struct import_row *row,
                         const char *about, const char *answer);
/* Gives a row the choice of another row of the same person, or its open question. */
void import_listing_share(struct import_list *list, struct import_row *row,
                          const struct import_row *other);

/* ---- import_already_renewed.c ---- */
#define IMPORT_AS_RENEWED "renewed" /* the answer that moves a row's date by one cycle */
/* Whether a cell with its heading may say that the endorsement has been renewed. */
bool import_may_say_renewed(const char *text);
/* Whether a yes in this column may say so, as under "Renewed for 2028?". */
bool import_renewed_is_column(const struct import_reading *reading, size_t index);
/* Notes the answer to a question that offers IMPORT_AS_RENEWED.  `seen` quotes the cell, which may name a year. */
void import_renewed_take(struct import_row *row, const char *seen, const char *answer);
/* Moves the row's date after such an answer, once, unless the date already covers that renewal. */
void import_renewed_apply(const struct import_reading *reading, struct import_row *row);
/* Once the row's date is read: asks about cells that no other question covers, and applies any answer. */
void import_renewed_read(const struct import_reading *reading, struct import_row *row);

/* ---- import_names.c ---- */
void import_names_survey(struct import_reading *reading);
/* Sets the row's name, and returns what the cell adds to it, such as "(deceased)", or NULL. */
const char *import_name_read(const struct import_reading *reading, struct import_row *row);
/* Whether a sign such as a dash or a bracket sets part of the text apart. */
bool import_has_aside(const char *text);
void import_name_judge(const struct import_reading *reading, struct import_row *row);
/* The email address, the ID, and where the list has them, the phone number and mailing address. */
void import_contact_read(const struct import_reading *reading, struct import_row *row);
/* The cell, or "" with a remark for what people write where they have nothing, such as "n/a". */
const char *import_filled(const struct import_reading *reading, const struct import_row *row,
                          enum import_column column);
void import_ids_survey(struct import_reading *reading);
void import_id_judge(const struct import_reading *reading, struct import_row *row);
/* A new text that is the same however a list spells the name. */
char *import_name_key(const char *name);

/* ---- import_sheet_titles.c ---- */
bool import_title_is_harmless(const struct import_reading *reading, const char *text);
bool import_file_name_warns(const struct import_answers *answers);
/* Whether a note, a heading, or a cell speaks of standing, money, or being listed. */
bool import_needs_question(const char *text, enum import_kind kind);
bool import_line_needs_question(const struct import_reading *reading, const char *text);
/* Each states that the title or sheet name is skipped, or returns it if it needs a question. */
const char *import_title_read(const struct import_reading *reading);
const char *import_sheet_name_read(const struct import_reading *reading, const char *name);

/* ---- import_row_status.c ---- */
void import_status_survey(struct import_reading *reading);
/* Whether the text has a word that puts a row in doubt, such as "pending". */
bool import_has_warning_word(const char *text, enum import_kind kind);
/* Whether a sheet's name warns against using it, as "Do not use (old)" does. */
bool import_is_outdated(const char *name);
/* Whether the text is nothing but a status, such as "Lapsed members". */
bool import_is_status(const char *text, enum import_kind kind);
/* Takes a row that names no person as the section heading of the rows below it. */
void import_section_begin(struct import_reading *reading, const char *text);
/* Once all rows are read, asks about the people whom a free-standing line names, such as "Carol
 * Abbott is deceased". A line under the list that names no one is a question for the whole file. */
void import_line_judge(const struct import_reading *reading, unsigned number, const char *text);
/* Reads all that bears on whether the row counts: its marks, section, status, and other cells. */
void import_status_read(struct import_reading *reading, struct import_row *row);
/* Takes a text that is a known status, and asks about any other. */
void import_status_judge(const struct import_reading *reading, struct import_row *row,
                         const char *heading, const char *text);
/* Asks whether to import the row, and returns true once that is the answer. */
bool import_confirm(const struct import_reading *reading, struct import_row *row, const char *code,
                    const char *about, const char *text);

/* "Under "Notes", the list says ..." */
const char *import_format_column_quote(const struct import_reading *reading, const char *heading,
                                       const char *text);
/* Adds the answers that give a row of endorsed people another standing or a later date, or keep its person off the registry. */
void import_offer_standings(const struct import_reading *reading, struct import_question *question);
/* Applies the answer to such a question, or NULL from import_choose(). */
void import_take_standing(const struct import_reading *reading, struct import_row *row,
                          const struct import_question *question, const char *answer);
/* The longest leave that the association allows, in months; 0: it offers none. */
int32_t import_leave_months(const struct import_reading *reading);
/* Whether the text is a status that says no more than the row does already. */
bool import_status_agrees(const char *text, const struct import_row *row, enum import_kind kind);
/* Whether the text is good news, such as "Yes", in an unused column whose heading speaks of a status. */
bool import_status_is_good(const struct import_reading *reading, size_t index, const char *text);
/* Whether import_status_read() asks about this cell itself, or knows it as a good status. */
bool import_status_covers(const struct import_reading *reading, const struct import_row *row,
                          size_t index);

/* ---- import_note_columns.c ---- */
void import_notes_survey(struct import_reading *reading);
/* Asks about the cells of unused columns, and about what an amount or a kind of hours has in parentheses. */
void import_notes_read(const struct import_reading *reading, struct import_row *row);
/* Asks about a text that we do not understand, unless an answer says that it does not matter. */
void import_note_judge(const struct import_reading *reading, struct import_row *row,
                       const char *heading, const char *text);
/* Like import_note_judge(), for a notes column: the text is skipped unless import_needs_question(). */
void import_note_read(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text);
/* Judges a mark or a date in an unused column. In a list of people it is skipped unless the heading
 * is weighty. In payments and hours it is a question. */
void import_mark_read(const struct import_reading *reading, struct import_row *row,
                      const char *heading, const char *text, const char *about);
/* Whether the row has a cell for what is still owed. */
bool import_has_balance(const struct import_reading *reading, const struct import_row *row);
/* The cell of an amount, without a note in parentheses after it. */
const char *import_amount_cell(const struct import_reading *reading, const struct import_row *row);

/* ---- import_references.c ---- */
/* Whether the text has nothing but codes and a way of paying, as "check 1001" has. */
bool import_is_reference(const char *text);

/* ---- import_unused_columns.c ---- */
/* Call it before any cell is read, since an answer can replace a used column with an unused one. */
void import_unused_survey(struct import_reading *reading);
/* Whether an unrecognized heading, such as "Bday", rules out guessing the column from its cells. */
bool import_heading_rules_out_guess(const char *heading, enum import_kind kind);
/* Judges a date, an email address, a mark, or a percentage.  False: the cell is left to import_note_columns.c. */
bool import_unused_read(const struct import_reading *reading, struct import_row *row, size_t index);

/* ---- import_payment_purpose.c ---- */
/* Which fee a payment is for, and whose.  False: it is for something else. */
bool import_purpose_read(const struct import_reading *reading, struct import_row *row);
/* Whether the words name a fee, and whether they name something else that people pay for. */
bool import_names_fee(const char *words);
bool import_names_other(const char *words);
/* True if a payment's note needs no further question: it only repeats the row, or it names another
 * person and so has raised the question whose payment it is. */
bool import_purpose_takes_note(const struct import_reading *reading, struct import_row *row,
                               const char *heading, const char *text);

/* ---- import_payment_row.c ---- */
void import_payments_survey(struct import_reading *reading);
void import_methods_survey(struct import_reading *reading);
/* The amount, and whether it was received, kept, and meant for a fee.  It reads the row's status too. */
void import_payment_read(struct import_reading *reading, struct import_row *row);
/* Whether its sign or a bank's column says that the money went out. */
bool import_is_outgoing(const struct import_reading *reading, const struct import_row *row);
/* The row's amount without its sign, or 0. */
int32_t import_size_of(const struct import_reading *reading, const struct import_row *row);
/* Reads an amount in the association's currency. */
struct wf_typed import_amount_of(const struct import_reading *reading, const char *text);
/* Whether the row is a negative one that names its payment's ID, or is a payment that such a row names. */
bool import_is_matched_refund(const struct import_reading *reading, const struct import_row *row);
/* Whether the references are a processor's IDs, which unlike the numbers of checks never repeat. */
bool import_has_transactions(const struct wf_table *table, const struct import_list *list);
/* the key of the question whether amounts are cents */
#define IMPORT_AMOUNTS_UNIT "unit of the amounts"

/* ---- import_payers.c ---- */
/* Once all rows are read, makes a row of each part of a payment that an answer gives to others. */
void import_payments_split(const struct import_reading *reading);

/* ---- import_refunds_in_list.c ---- */
/* Whether a cell of the row, or its section, may say that money went back. */
bool import_mentions_refund(const struct import_reading *reading, const struct import_row *row);
/* Once all rows are read, asks about each payment that another row may take back. */
void import_paybacks_judge(const struct import_reading *reading);

/* ---- import_categories.c ---- */
enum { IMPORT_NAMED_MAX = 6, IMPORT_BOTH_AGES = 3 };
struct import_named {
    struct {
        int32_t category, age_line; /* 0 where the text does not say; -1: a Mentor, but not which */
    } all[IMPORT_NAMED_MAX];
    size_t count;
    int32_t ages;   /* all that the text names, as bits */
    bool has_past;  /* it goes on with "formerly" */
    bool conflicts; /* "IFS (ECMH-E)" */
    char rest[200]; /* the words that are not understood */
};
void import_endorsements_read(const char *text, struct import_named *named);
/* The one age line that a heading or a cell names, or 0. */
int32_t import_ages_read(const char *text);

/* ---- import_dates.c ---- */
void import_days_survey(struct import_reading *reading);
/* The minutes after midnight of "9:05", "9am", or a date with a time, or -1.  *is_sure: it cannot be 12 hours later. */
int32_t import_clock_read(const char *text, bool *is_sure);
/* Whether the text is a day, and is before that one however its month and day are read. */
bool import_is_day_before(const struct import_reading *reading, const char *text, wf_date limit);
/* Reads the day in a cell, or asks, also if its year seems to be mistyped. */
void import_day_cell(const struct import_reading *reading, struct import_row *row,
                     enum import_column column, wf_date *day);

/* ---- import_times_of_day.c ---- */
void import_times_survey(struct import_reading *reading);
/* Reads when a row's hours began and ended, and asks if they do not fit between those times. */
void import_times_read(const struct import_reading *reading, struct import_row *row);
/* Once the rows have their people, asks about those whose times overlap. */
void import_times_judge(const struct import_answers *answers, struct import_list *list);

/* ---- import_endorsed_row.c and import_entry_row.c: each adds the row to the list ---- */
void import_endorsed_read(struct import_reading *reading, struct import_row *row);
/* a row with such a word may be a total */
#define IMPORT_TOTALS "total|totals|subtotal|subtotals|sum"
void import_fact_read(struct import_reading *reading, struct import_row *row);

/* ---- import_namesakes.c ---- */
/* Once all endorsed people are read, gives the rows of one person one ID, name, and address, and judges repeats. */
void import_namesakes_judge(const struct import_reading *reading);
/* Asks whether the row is one of its `namesakes`. */
void import_ask_namesakes(struct import_list *list, struct import_row *row);
/* Whether an endorsement has neither an ID nor an email address. */
bool import_is_name_only(const struct import_row *row);
/* Sets `whose.new_with` where several rows create one person. The first row's address is used. */
void import_note_same_records(struct import_list *list);

/* ---- import_words.c ---- */
/* A new text of lower-case words, with a space on both sides of each: "E-mail (work)" -> " e mail work ". */
char *import_words(const char *text);
/* The same without everyday phrases whose words would alarm, such as "left a message". */
char *import_words_without_idioms(const char *text);
/* The position, from 1, of the words without their spaces in "one|twowords|three"; 0 if absent. */
unsigned import_rank(const char *words, const char *phrases);
/* Whether any of "one|two words" is among the words.  "renew*" is any word that begins so. */
bool import_has_any(const char *words, const char *phrases);
/* Whether the words speak of CEUs or credits.  One is 10 hours by the standard, and 1 hour to many who award it. */
bool import_is_units(const char *words);

#endif
