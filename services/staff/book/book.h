/* book.h - the cash book, a check that came back, and the scholarships.  See SPEC.md, "The cash book". */
#ifndef BOOK_H
#define BOOK_H

#include "staff_page.h"

struct book_period {
    wf_date from, until;
};

/* ---- book_ask.c ---- */

/* The fields "from" and "until", which it also puts in the model.  Without them, the last twelve months. */
struct book_period book_read_period(struct page *page, json_t *model);
/* Copies of both owners' rows (wf_cash_row.h), by day.  Sets the model's "is_incomplete".  NULL: they have not come.
 * With `besides`, which may be "", it has only the payments with a number, and those of that application or person. */
json_t *book_ask_lines(struct page *page, struct book_period period, const char *besides,
                       json_t *model);
/* For one page of a long book: first its summary, and then at most `max` of those rows.  False or NULL: not yet. */
struct book_summary {
    struct book_period period;
    size_t count;
    json_t *sums, *days;
};
bool book_ask_summary(struct page *page, struct book_period period, struct book_summary *summary,
                      json_t *model);
json_t *book_ask_range(struct page *page, const struct book_summary *summary, size_t from,
                       size_t max);
/* Gives each payment its "number": a check's, Stripe's ID, or "".  False: they have not come. */
bool book_open_numbers(struct page *page, const json_t *payments);
/* Adds the "name" of a row's person and, unless they were erased, the "url" of the application or the account. */
void book_add_person(struct page *page, json_t *row);
const char *book_purpose(const json_t *payment);
const char *book_money(struct page *page, int64_t minor); /* with its sign */

/* ---- book_returned.c ---- */

/* The address of the page on which this row's check is returned, or its return is undone. */
const char *book_returned_url(struct page *page, const json_t *payment);
/* If the check of a person's payment paid for others too, leads to that page.  True: the caller is done, or waits. */
bool book_offers_whole_check(struct page *page, const char *person, const json_t *payment);

/* Adds "checkKey" to a PaymentReturned.  Numbers that wf_is_same_check_number() takes for one check get one key, and
 * intake seals equal keys alike. */
void book_put_check_key(json_t *data, const char *number);

page_f book_page, book_returned_page, book_scholarships_page;

#endif
