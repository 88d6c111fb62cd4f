/* page_encoding.h - the one way for a page to take an uploaded text file that is not in UTF-8.
 *
 *     struct wf_encoding encoding = page_encoding(page, "file");
 *     int failed = wf_table_read_upload(page_upload(page, "file").bytes, &encoding, ...);      or wf_unpack_file()
 *     if (page_ask_encoding(page, "file", &encoding))
 *         return;
 *
 * The question is a page of its own, which sends the same form again with its files and the answer.  So a form's template
 * needs nothing for it, and page_carry_upload() takes the answer on to later steps. */
#ifndef PAGE_ENCODING_H
#define PAGE_ENCODING_H

#include "page.h"
#include "wf_table.h"

/* What the visitor has chosen for the files of this field, if anything. */
struct wf_encoding page_encoding(struct page *page, const char *field);
/* True: a file needs a choice, and the page has answered with the question. */
bool page_ask_encoding(struct page *page, const char *field, const struct wf_encoding *encoding);

#endif
