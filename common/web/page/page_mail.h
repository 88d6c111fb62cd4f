/* page_mail.h - tells someone who has asked for an email that it may be late. */
#ifndef PAGE_MAIL_H
#define PAGE_MAIL_H

#include "page.h"

enum page_link { PAGE_PUBLIC_LINK, PAGE_STAFF_LINK /* also an exam reader's */ };

/* A paragraph in the page's language, or "" if there is nothing to say.  It asks the courier, so the page runs again. */
const char *page_mail_delay(struct page *page, enum page_link link);
/* The same for a letter that keeps its place, so that no one should ask for it again.  `letter` names its template. */
const char *page_mail_letter_delay(struct page *page, const char *letter);
/* True if the relay's limits leave room for only a few more links.  Once the courier has answered, `per_day` is its limit. */
bool page_mail_is_scarce(struct page *page, unsigned *per_day);

#endif
