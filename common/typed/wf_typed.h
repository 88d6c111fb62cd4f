/* wf_typed.h - the one reader for each kind of value that a person types: in a form, a sheet, a list, or a command.
 *
 * A reader takes the text and what is plausible here.  It gives a value, a value with a question, or a problem.  An
 * implausible value is only asked about, because old paper does get entered late, and some checks are large.  Pages call
 * the readers through page.h and staff_form.h, and imports through import_reading.h.
 *
 * `locale` chooses the language of the sentences, and may be NULL.  An empty text is a problem unless a reader says otherwise. */
#ifndef WF_TYPED_H
#define WF_TYPED_H

#include "wf_time.h"

#include <stdint.h>

enum { WF_TYPED_TEXT = 255, WF_TYPED_SENTENCE = 512 };

struct wf_range {
    wf_date first, last;
};

struct wf_typed {
    enum wf_typed_verdict { WF_TYPED_GOOD, WF_TYPED_QUESTION, WF_TYPED_PROBLEM } verdict;
    /* A problem names its fix.  A question does not say how to answer, since that differs from place to place. */
    char sentence[WF_TYPED_SENTENCE];
    char yes[WF_TYPED_SENTENCE]; /* of a question: "Yes, 1962 is right" */
    /* An address, a name, or a check's number.  Of any question, it is the value for which a yes holds. */
    char text[WF_TYPED_TEXT];

    int32_t hundredths;   /* of an amount or of hours; 0 with a problem */
    struct wf_range days; /* WF_NO_DATE if there is none.  A month has its first day in both. */
    bool is_month;
    /* The problem is that month and day could be swapped.  `readings` has month first, and then day first. */
    bool is_ambiguous;
    struct wf_range readings[2];
};

/* ---- an amount of money, up to 10,000: "40", "40,50", "$1,200.00" ---- */

struct wf_plausible_amount {
    const char *currency; /* "USD"; the sign of any other is a problem */
    /* Of a payment: what is owed, which may be nothing.  Otherwise the usual amount, such as today's fee, or 0. */
    int64_t due;
    int64_t set_aside; /* the part of a payment that is not for what is due, such as dues */
    bool is_payment;
    bool takes_zero;
};
struct wf_typed wf_typed_amount(const char *text, struct wf_plausible_amount plausible,
                                const char *locale);
/* The questions alone, for an amount that was read before its fee was known. */
struct wf_typed wf_typed_judge_amount(int32_t minor, struct wf_plausible_amount plausible,
                                      const char *locale);

/* ---- hours: "1.5", "1,5", "1:30", "90 min", "1 1/2" ---- */

struct wf_plausible_hours {
    enum wf_hours_kind { WF_HOURS_TRAINING, WF_HOURS_SUPERVISION, WF_HOURS_WORK_WEEK } of;
    struct wf_range days; /* of the entry.  If either is 0 or WF_NO_DATE, they count as one day. */
    bool has_all_days; /* no hours lie outside the days, so more than fit into them are a problem */
    bool is_month;     /* the days stand for one date that names only a month */
    bool is_minutes;   /* a number without a unit means minutes */
};
struct wf_typed wf_typed_hours(const char *text, struct wf_plausible_hours plausible,
                               const char *locale);
/* The questions alone, for hours that were worked out, as from CEUs. */
struct wf_typed wf_typed_judge_hours(int32_t hundredths, struct wf_plausible_hours plausible,
                                     const char *locale);

/* ---- a day ---- */

enum wf_period {
    WF_ANY_DAY, /* nothing is saved, or the form has a stricter rule */
    WF_RECENT,  /* what has just happened, such as a payment or a signature */
    WF_CYCLE,   /* hours for a renewal */
    WF_CAREER,  /* a degree, a job, or an endorsement */
    WF_TERM,    /* the last day of one of those, which may be still to come */
    WF_COMING,  /* a deadline, a sitting, or the last day of a leave */
    WF_MEMBERSHIP
};
/* What "3/4/2022" means. */
enum wf_day_order { WF_ORDER_UNKNOWN, WF_MONTH_FIRST, WF_DAY_FIRST };

/* A mistyped year is the likeliest reason for a day outside these. */
struct wf_plausible_days {
    wf_date first, last;
    const char *if_early; /* why `first` is the first, as a sentence; may be NULL */
    bool is_past;         /* it has happened, so a day after `last` is a problem */
    int first_year;       /* no record takes an earlier one, so that is a problem too; 0: 1950 */
};
struct wf_plausible_days wf_plausible_days(enum wf_period period, wf_date today);
/* As a date picker or a command has it: "2022-03-04". */
struct wf_typed wf_typed_day(const char *text, struct wf_plausible_days plausible,
                             const char *locale);
/* As people write it: "March 4, 2022", "3/4/22", a month such as "March 2022", or a range such as "March 8-11, 2021". */
struct wf_typed wf_typed_written_days(const char *text, enum wf_day_order order,
                                      struct wf_plausible_days plausible, const char *locale);
/* The questions alone, for a day that was worked out.  WF_NO_DATE is good. */
struct wf_typed wf_typed_judge_day(wf_date day, struct wf_plausible_days plausible,
                                   const char *locale);
/* A day that nothing new is saved with: it only chooses what to show, or is stored already.  WF_NO_DATE if it is none. */
wf_date wf_day_to_look_up(const char *text);
/* The order of month and day, if the text can be read in only one. */
enum wf_day_order wf_day_order_of(const char *text);

/* ---- texts ---- */

/* An email address, without the invisible marks that are pasted along. */
struct wf_typed wf_typed_address(const char *text, const char *locale);
/* A person's name. */
struct wf_typed wf_typed_name(const char *text, const char *locale);
/* A check's number, or another payment's reference.  It may be empty. */
struct wf_typed wf_typed_check_number(const char *text, const char *locale);

#endif
