/* ops_mail.h - the retry of one email, for other areas. */
#ifndef OPS_MAIL_H
#define OPS_MAIL_H

#include "staff_page.h"

/* True if the courier took the order. It waits a few seconds for the result, for the Record. */
bool ops_mail_retry(struct page *page, const char *id);

#endif
