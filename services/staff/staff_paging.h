/* staff_paging.h - a list that is shown whole, to be printed, and a search that needs no list. */
#ifndef STAFF_PAGING_H
#define STAFF_PAGING_H

#include "staff_page.h"

/* The most rows of this page: STAFF_PAGE_ROWS, or with ?page=all more than any list has. */
size_t staff_page_rows(struct page *page);
/* This address, with all rows. */
const char *staff_all_url(struct page *page);
/* If a search found one row, leads to `folder` and that row's member `id`, and returns true. */
bool staff_open_only(struct page *page, const json_t *rows, const char *folder, const char *id);

#endif
