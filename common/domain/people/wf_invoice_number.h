/* wf_invoice_number.h - the numbers that invoices and letters ask people to quote, and how people type them.  An
 * application's invoice has the application's ID.  A renewal's has a keyed hash, which reveals nothing and is new each
 * year.  Nothing of it is stored: the gateway prints it, and intake finds its owner by working it out again. */
#ifndef WF_INVOICE_NUMBER_H
#define WF_INVOICE_NUMBER_H

#include "wf_time.h"

#include <stdint.h>

enum { WF_INVOICE_LINK_DAYS = 120, WF_INVOICE_NUMBER = sizeof "R-0123abcd" };

/* The year that numbers an invoice whose link was made on that day, in UTC.  It is the year in which the link ends. */
int wf_invoice_year(wf_date offered_on);
/* Returns `number`.  Printed invoices have these numbers, so the way to work them out must never change. */
const char *wf_invoice_number(const uint8_t person_key[static 32], const char *person, int year,
                              char number[static WF_INVOICE_NUMBER]);
/* Whether `typed` has the shape of a renewal's number, with or without its "R".  If so, `number` is as we print it. */
bool wf_invoice_number_read(const char *typed, char number[static WF_INVOICE_NUMBER]);
/* Whether `typed` is this number, whatever its case, spaces, and punctuation, and after words such as "Invoice no.". */
bool wf_number_is_quoted(const char *typed, const char *number);

#endif
