/* pay.h - "Pay by card", for the pages that say what someone owes. */
#ifndef PAY_H
#define PAY_H

#include "gateway.h"

/* A new fee for pay_begin().  `kind` is the name of a FeeKind, and `name` is translated. */
json_t *pay_fee(const char *kind, const char *name, int64_t minor);
int64_t pay_total(const json_t *fees);
/* Whether the page's association takes cards for these fees. */
bool pay_is_offered(struct page *page, const json_t *fees);
/* Orders a checkout, and leads to it.  With "" as the application, the fees go to the person's account. */
void pay_begin(struct page *page, const char *person, const char *application, json_t *fees,
               const char *currency);

/* invoice.c.  The model of invoice_offer.html, with which the person prints an invoice for someone else.  NULL if nothing is
 * owed.  `application` is as in pay_begin(). */
json_t *invoice_offer(struct page *page, const char *person, const char *name,
                      const char *application, const json_t *fees);

#endif
