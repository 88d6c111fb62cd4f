/* payment_entry.h - the one way to enter a payment: its fields, and the problems and questions that they bring. */
#ifndef PAYMENT_ENTRY_H
#define PAYMENT_ENTRY_H

#include "staff_page.h"

struct payment_fields {
    /* Their names on the page.  Without `amount` and `aside`, the payment is all that is owed.  An
     * application's has no `meant`. */
    const char *amount, *day, *method, *number, *aside, *another, *meant;
    const char *first_amount, *first_day; /* what they start with; may be NULL */
    const char *whose; /* on a page of many, it names the line for screen readers; else NULL */
};
/* The fields of one line among many.  Their names end in `key`. */
struct payment_fields payment_line_fields(struct page *page, const char *key, const char *whose);

struct payment_entry {
    /* The page sets these. */
    const char *person;
    const char *application; /* NULL: it goes to the person's account */
    const char *id;      /* a payment whose ID begins with it is this one, from an earlier try */
    int32_t kind;        /* the FeeKind that was chosen, or 0 */
    int64_t owed;        /* by the application; the reader asks for an account's */
    wf_date applied_on;  /* of the application, whose fees may be as old as it is; or 0 */
    const json_t *above; /* the person's unsaved payments on this page, as {line, sum, number} */

    int64_t amount, aside;
    wf_date on;
    const char *method, *number; /* `method` is the name of a PaymentMethod */
    bool is_for_earlier;         /* it paid a renewal that the account never charged */
};

/* The person's row in renewal's view "payments", or NULL. */
const json_t *payment_account_of(struct page *page, const char *person);
/* Reads the fields, and notes their problems and questions on the page.  `model` keeps what payment_draw() needs of them.
 * True if the entry has its values, although a question may still be open. */
bool payment_read(struct page *page, struct payment_fields fields, struct payment_entry *entry,
                  json_t *model);
/* Adds the values, the ID, the kind, and the currency to the data of a FeePaid. */
void payment_put(struct page *page, const struct payment_entry *entry, json_t *data);
const char *payment_draw(struct page *page, struct payment_fields fields, const json_t *model);
bool payment_is_typed(struct page *page, struct payment_fields fields);

/* For a page of many.  After a line is read and drawn, the first moves the page's problems to the line's "problems", so
 * that they hold up no other line.  Before the page is shown, the second lists them on top, under the line's name. */
void payment_hold_problems(struct page *page, json_t *line);
void payment_list_problems(struct page *page, const json_t *line, const char *name);

#endif
