/* import_list.h - turns an association's list of endorsed professionals, memberships, payments, or hours into
 * rows to import and questions for a person.  No I/O: today's date and all answers are passed in. */
#ifndef IMPORT_LIST_H
#define IMPORT_LIST_H

#include "wf_address.h"
#include "wf_format_text.h"
#include "wf_policy.h"
#include "wf_table.h"
#include "wf_time.h"
#include "wf_typed.h"

#include <glib.h>
#include <jansson.h>

enum import_kind {
    IMPORT_ENDORSEMENTS,
    IMPORT_MEMBERSHIPS,
    IMPORT_PAYMENTS,
    IMPORT_HOURS,
    IMPORT_KIND_COUNT
};

/* Kinds of hours: training first, then reflective supervision. */
enum import_topic {
    IMPORT_NO_TOPIC,
    IMPORT_TRAINING,
    IMPORT_DIVERSITY,
    IMPORT_PROVIDING,
    IMPORT_REVIEWING,
    IMPORT_SUPERVISION,
    IMPORT_PEER,
    IMPORT_TOPIC_COUNT
};

/* What the list says of an endorsement.  Rows of other standings are left out or asked about. */
enum import_standing {
    IMPORT_ACTIVE = 0,
    IMPORT_LAPSED,
    IMPORT_INACTIVE,
    IMPORT_EMERITUS,
    IMPORT_ON_LEAVE
};

/* What the list says that a payment is for.  Payments for other things are left out or asked about. */
enum import_purpose {
    IMPORT_FOR_UNSAID = 0,
    IMPORT_FOR_RENEWAL,
    IMPORT_FOR_LATE,
    IMPORT_FOR_REINSTATEMENT,
    IMPORT_FOR_APPLICATION,
    IMPORT_FOR_REGISTRATION, /* these two are fees of an application */
    IMPORT_FOR_PROCESSING
};

/* X(symbol, meaning): what a column can hold. `meaning` is its name in the option --column. */
#define IMPORT_COLUMNS(X)                                                                          \
    X(NAME, "name")                                                                                \
    X(FIRST, "first-name")                                                                         \
    X(LAST, "last-name")                                                                           \
    X(EMAIL, "email")                                                                              \
    X(ID, "id")                                                                                    \
    X(CATEGORY, "endorsement")                                                                     \
    X(AGE_LINE, "age-line")                                                                        \
    X(ENDORSED, "endorsed-on")                                                                     \
    X(DATE, "date")                                                                                \
    X(UNTIL, "renewed-until")                                                                      \
    X(AMOUNT, "amount")                                                                            \
    X(TOPIC, "kind")                                                                               \
    X(PROVIDER, "supervisor")                                                                      \
    X(TITLE, "title")                                                                              \
    X(STATUS, "status")                                                                            \
    X(PAID, "paid")                                                                                \
    X(REFUND, "refund")                                                                            \
    X(CURRENCY, "currency")                                                                        \
    X(PURPOSE, "purpose")                                                                          \
    X(TIME, "time")                                                                                \
    X(ZONE, "time-zone")                                                                           \
    X(CATEGORY_2, "second-endorsement")                                                            \
    X(ENDORSED_2, "second-endorsed-on")                                                            \
    X(UNTIL_2, "second-renewed-until")                                                             \
    X(MEMBER_UNTIL, "member-until")                                                                \
    X(RENEWED, "last-renewed")                                                                     \
    X(PHONE, "phone")                                                                              \
    X(STREET, "address")                                                                           \
    X(STREET_2, "address-2")                                                                       \
    X(CITY, "city")                                                                                \
    X(STATE, "state")                                                                              \
    X(ZIP, "zip")                                                                                  \
    X(LISTED, "listed")                                                                            \
    X(UNLISTED, "unlisted")                                                                        \
    X(LEAVE_UNTIL, "leave-until")                                                                  \
    X(REINSTATED, "reinstated-on")                                                                 \
    X(SET_ASIDE, "dues")
enum import_column {
#define IMPORT_X(symbol, meaning) IMPORT_##symbol,
    IMPORT_COLUMNS(IMPORT_X)
#undef IMPORT_X
        IMPORT_COLUMN_COUNT
};

/* The operator's answers; zero where none was given. */
struct import_answers {
    enum import_kind kind;
    /* These two give the time zone and the currency, or are NULL. */
    const struct wf_policy_book *book;
    const struct wf_association *policy;
    const char *sheet;     /* by name */
    const char *file_name; /* NULL: the name is not checked, as for scripts */
    bool is_on_page; /* the workspace: notes are skipped unasked, and unknown payers asked about */
    const int32_t *positions; /* of each column, or -1: replaces what the headings say */
    const json_t
        *layouts; /* of earlier imports, newest first (import_layout.c); NULL for scripts */
    const GPtrArray *cells;    /* "57 endorsed-on=2/28/2019": corrections */
    const GPtrArray *sharings; /* "34=one" or "34=two": like `shared`, for one row */
    wf_date today;             /* by the installation's clock */
    const GPtrArray *columns;  /* "Lvl=endorsement" */
    const GPtrArray *readings; /* "IMHM=MHM_C": what a word of the list means */
    GHashTable *people;        /* import_answers_index() of "18=p-0100" or "18=new": who a row is */
    const GPtrArray *on_record; /* "18=take" or "18=skip": a row that may be on record already */
    const GPtrArray *fees;      /* "18=renewal" or "18=A-7:processing": what a payment is for */
    const char *left_out;       /* "12,18": rows */
    enum wf_day_order dates;
    int32_t age_line;
    wf_date until; /* the end date for rows without one, or 0 */
    enum { IMPORT_PASSED_ASK = 0, IMPORT_PASSED_TAKE, IMPORT_PASSED_LEAVE } passed;
    enum { IMPORT_SHARED_ASK = 0, IMPORT_SHARED_ONE, IMPORT_SHARED_TWO } shared;
};

/* A missed renewal that lacks a membership, as renewal's "missed" has it. */
struct import_missed {
    wf_date through, member_by;
    bool lacks_no_more;
};

/* The result of comparing a row with what is on record: whose it is, and what it changes. */
struct import_whose {         /* texts live as long as the list, and are NULL where there is none */
    const char *name, *email; /* as on record */
    const char *has;          /* what the record has already, as a sentence */
    const char *doubt;        /* a question: does the row correct the category on record? */
    const char *ending;       /* a question: import it although an endorsement has ended? */
    const char *hint;         /* a sentence that is shown if the row is left out */
    const char *balance;      /* a sentence on what a payment leaves owed, or to spare */
    const char *pays;         /* a sentence on which renewal a payment counts for */
    const char *choices;      /* the answers to the row's question: lines of "value\tlabel" */
    const char *application;  /* that a payment is for */
    const char *shared;       /* what the row found on record, as words of import_share() */
    const char *shared_with;  /* the application on which it was found */
    const char *account;      /* for a refund: the ID of the person who may have the payment */
    /* A question whether a payment is for an earlier renewal, and the key of its answer. */
    const char *renewal_doubt, *doubt_about;
    const char *corrects; /* a question: does it correct the entry with its reference or title? */
    unsigned repeats;     /* an earlier row that this one may repeat, or 0 */
    unsigned new_with;    /* an earlier row that goes to the same new record, or 0 */
    int32_t fee_kind;
    char entry[WF_ID_MAX + 1]; /* the ID of a payment, or of an entry of hours */
    bool takes_address;        /* an answer chose the row's email address over the record's */
    bool takes_membership;     /* a row of endorsed people extends the membership too */
    bool takes_contact;        /* the row's phone number or mailing address is sent */
    bool takes_listing;        /* the row unlists someone who is endorsed and listed already */
    bool is_unlisted;          /* on record */
    bool shortens_membership;
    wf_date bought;     /* when a membership began, if too late for a missed renewal; else 0 */
    wf_date hours_from; /* earlier hours count for no open renewal; 0: not known */
    bool has_died, has_active;
    struct import_missed missed;
    struct { /* the endorsement that the row corrects, from a list not yet released */
        const char *import;
        wf_date endorsed, until, leave_until, reinstated;
        bool is_start_assumed;
        enum import_standing standing;
    } replaces;
};

#define IMPORT_UNKNOWN_DAY "unknown" /* may stand for the day of an endorsement */

enum { IMPORT_NAMESAKES_MAX = 4 };
/* A row of the file with several endorsements becomes several, with the same number. */
struct import_row { /* texts live as long as the list and its table */
    unsigned number;
    unsigned sibling;                    /* how many rows before it have the same number */
    unsigned same_as;                    /* another row with this person and endorsement, or 0 */
    size_t index;                        /* in the table */
    const char *name, *email, *given_id; /* "" where there is none */
    char id[WF_ID_MAX + 1];              /* the person's ID, set by import_person_decide */
    /* Earlier rows of this name that may be the same person, and this person's first row if that is another. */
    unsigned namesakes[IMPORT_NAMESAKES_MAX], asked_with;
    const char *mark;     /* if the row has only a name: a digest of its other cells */
    bool is_apart;        /* a namesake in an earlier row has the name's ID, so use `mark` */
    bool is_answered_new; /* an answer says that the person is not on record */
    int32_t category, age_line;
    wf_date endorsed,
        until; /* `until` is 0 if the endorsement is not active, and the list has no date */
    wf_date leave_until, reinstated; /* 0: none */
    enum import_standing standing;
    bool is_start_assumed; /* no one knows the day, and `endorsed` is what the rules count from */
    bool is_unlisted;      /* false: the list says nothing that keeps the person off the registry */
    unsigned
        listing_question; /* the index + 1 of an open question about that, until they are sorted */
    bool is_for_earlier;  /* a payment for a renewal that was complete before the import */
    struct { /* An answer says that they have already renewed, for `year` if that is not 0. */
        bool is_said, is_applied;
        int32_t year;
    } already;
    wf_date member_until; /* 0: none */
    struct { /* The days that other columns give for the membership's beginning, or 0. */
        wf_date first, last;
        bool is_of_term; /* a date is this term's start; "Member since" allows gaps */
    } joined;
    const char *phone, *postal; /* "" where there is none */
    const char *title;     /* of a training, or a payment's reference; "" where there is none */
    bool has_check_number; /* `title` is one */
    enum import_purpose purpose;
    int32_t method;         /* of a payment: the PaymentMethod, or 0 */
    int32_t set_aside;      /* the part of its hundredths that is not for endorsement */
    bool has_more_than_fee; /* an answer says that what the fee does not need is set aside */
    const char *payer;      /* as listed, if an answer has given the payment to others; else NULL */
    const char *meant_for;  /* someone besides the payer whom a payment names, or NULL */
    /* A payment that does not count, or not in full, may have come in with an earlier list. */
    enum {
        IMPORT_KEPT = 0,
        IMPORT_UNPAID,
        IMPORT_RETURNED,
        IMPORT_PAID_BACK /* the row is the refund itself */
    } fate;
    unsigned paid_back_in; /* the row of this list that pays it back, or may; 0: none */
    bool is_unplaced;      /* a question asks whom the payment is for */
    bool mentions_refund;  /* a cell or its section may say that money went back */
    wf_date on;            /* of a payment, or the first day of hours */
    int32_t hundredths;    /* of hours, or of the currency */
    struct
    { /* Of hours on one day, in minutes after midnight.  `to` is 0 where the list has none. */
        int32_t from, to;
    } times;
    enum import_topic topic;
    const char *provider; /* as the list names them */
    char provider_id[WF_ID_MAX + 1];
    struct import_whose whose;
    bool mentions_death;   /* a cell or a heading may say that the person has died */
    bool is_marked_lapsed; /* the list itself says lapsed, as opposed to an answer */
    bool is_renewing;  /* an answer keeps it active, although its last day to renew has passed */
    bool is_there;     /* this ID exists already */
    bool is_known;     /* an existing person, whose name and address are kept */
    bool is_endorsed;  /* the person holds some endorsement here */
    bool is_on_record; /* this endorsement is on record as the row has it */
    bool is_outdated;  /* the record has a later date, so only the row's other parts are sent */
    bool has_ended;    /* the row calls it active, and the record does not */
    bool is_left_out;  /* with the reason in `why` */
    const char *why;
    const char *note; /* about a row that comes in, or NULL */
    unsigned questions;
};
/* Every row begins as this one, or as a copy of another, so that no text above is NULL unless it says so. */
static inline struct import_row import_row_new(unsigned number)
{
    return (struct import_row){.number = number,
                               .name = "",
                               .email = "",
                               .given_id = "",
                               .phone = "",
                               .postal = "",
                               .title = "",
                               .provider = "",
                               .why = ""};
}

enum { IMPORT_CHOICES_MAX = 8 };
#define IMPORT_LEAVE_OUT "leave-out"
#define IMPORT_COMMENT "Cell comment" /* the heading under which cell comments count as notes */
struct import_question {
    unsigned row;
    int32_t category, age_line; /* which of the row's endorsements, if that was known */
    const char *code;           /* stable, for programs */
    const char *text;           /* what was seen */
    const char *option;         /* what settles it in a terminal */
    enum import_column column;
    const char *cell; /* what that column says; NULL if the question is about no one cell */
    /* Set if one answer settles this question for all rows with the same text. That answer is
     * "<key>=<answer>" in `readings`: one of the choices, if there are any, or IMPORT_LEAVE_OUT. */
    const char *about;
    const char *scope; /* for the key, where one code has several kinds of question; else NULL */
    struct wf_value choices[IMPORT_CHOICES_MAX]; /* the answer, and its label */
};
#define IMPORT_ASK "ask"            /* the answer that takes an assumption back */
#define IMPORT_BY_COLUMNS "columns" /* an assumption that is changed by choosing the columns */
#define IMPORT_HEADINGS "headings"  /* the key in `readings` for the number of the header row */
#define IMPORT_PAYMENT_FOR "payment-for" /* the code of the question whom a payment is for */
/* Something in the file that the import does not use, or assumes. */
struct import_remark {
    const char *text;
    const char *change; /* of an assumption: its key in `readings`, or IMPORT_BY_COLUMNS */
    GString *quotes;    /* what the assumption skips */
    const char *died;   /* the ID of the person whose death it asks to record, or NULL */
    GArray *rows;       /* unsigned; empty if it is about the whole list */
};
struct import_list {
    int32_t columns[IMPORT_COLUMN_COUNT]; /* index, or -1 */
    size_t header;                        /* row of the table */
    GArray *rows;                         /* struct import_row */
    GArray *questions;                    /* struct import_question */
    uint64_t undecided; /* as bits, the columns that two headings fit equally well */
    bool is_of_meeting; /* Zoom's report, which may have no column for the day */
    GPtrArray *remarks; /* struct import_remark */
    GHashTable *remarked;
    json_t *layout; /* how this list is read, and how the last one with its headings was */
    json_t *recalled;
    GStringChunk *texts;
};

static inline struct import_row *import_row_at(const struct import_list *list, size_t index)
{
    return &g_array_index(list->rows, struct import_row, index);
}

/* Chooses the sheet of the table.  WF_INVALID: a needed column is missing, and the text says which.  The list then has only its best guess of
 * header and columns. */
int import_list_read(struct wf_table *table, const struct import_answers *answers,
                     struct import_list *list, struct wf_error *error) WF_MUST_CHECK;
void import_list_ask(struct import_list *list, struct import_row *row, const char *code,
                     const char *option, const char *text);
/* Records which cell the most recently asked question is about. */
void import_list_about(struct import_list *list, enum import_column column, const char *cell);
/* NULL if the row has been left out since. */
const struct import_row *import_question_row(const struct import_list *list,
                                             const struct import_question *question);
/* The key under which a question is answered: "<scope or code>/<about>". Two kinds of question can
 * be about the same text, and one answer must not settle both. */
const char *import_question_key(const struct import_list *list,
                                const struct import_question *question);
/* Whether the question is about the whole file, so it is shown once and not for each row. */
bool import_question_is_of_file(const struct import_question *question);
/* Leaves the row out. If it is already left out, it keeps its first reason. */
void import_leave_out(struct import_row *row, const char *why);
/* A text with its values (wf_format_text.h), which lives as long as the list. */
const char *import_format_values(struct import_list *list, const char *text,
                                 const struct wf_value *values, size_t count);
#define import_format_text(list, text, ...)                                                        \
    import_format_values(list, text, (const struct wf_value[]){__VA_ARGS__},                       \
                         sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))
void import_list_free(struct import_list *list);
/* For `about` "18" and the answer "18=p-0100", returns "p-0100".  NULL if there is no answer. */
const char *import_answer(const GPtrArray *answers, const char *about);
/* For a loop over the rows: a new table that borrows the answers, and the answer about a row from it or
 * from NULL. */
GHashTable *import_answers_index(const GPtrArray *answers);
const char *import_indexed_answer(GHashTable *index, unsigned row);

/* import_ignored_remarks.c */
/* A new text for ascending row numbers: "3, 7–9". */
char *import_rows_named(const GArray *numbers);
/* The remark with its rows. */
const char *import_format_remark(struct import_list *list, const struct import_remark *remark);

/* import_layout.c: a new text for `layouts` of a later import. */
char *import_layout_text(const struct import_list *list);

/* import_columns.c */
const char *import_column_meaning(enum import_column column);
/* Which column a heading names when a person pastes their own trainings, or IMPORT_COLUMN_COUNT. */
enum import_column import_pasted_heading(const char *heading, bool *is_sure);
bool import_column_is_of(enum import_column column, enum import_kind kind);
/* The first needed column that the list lacks, or IMPORT_COLUMN_COUNT. */
enum import_column import_column_missing(const struct import_list *list, enum import_kind kind);

/* import_names.c: names as people write them. */

/* import_words.c: what people write in cells. */
/* Lower-case letters and digits alone: "E-mail Address" -> "emailaddress". */
void import_plain(const char *text, char *plain, size_t size);
enum import_topic import_topic_read(const char *text);
/* In English; import_topic_read() knows it. */
const char *import_topic_name(enum import_topic topic);
/* Of a stored entry of hours, by its TrainingTopic and its flags. */
enum import_topic import_topic_of(int32_t topic, bool is_peer, bool is_reviewing);

/* import_entry_row.c: the kind of a training that a person pasted. IMPORT_TRAINING if its words
 * name no special topic, and IMPORT_NO_TOPIC if they leave a doubt. */
enum import_topic import_pasted_topic(const char *cell, const char *title);
/* The same among all kinds of hours, as a renewal has them.  IMPORT_NO_TOPIC if the words name none, or leave a doubt. */
enum import_topic import_pasted_kind(const char *cell, const char *title);

/* import_dates.c: takes the end date for rows without one, which is judged with each such row.  False: it is no day. */
bool import_take_until(struct import_answers *answers, const char *text);

#endif
