/* readers.h - the chief reader's pages of readers.  None of their acts goes into the Record. */
#ifndef READERS_H
#define READERS_H

#include "staff_page.h"
#include "wf_reader_form.h"

#include "readers_texts.def"

/* Stands for "no end", since a qualification must have a last day. */
#define READERS_NO_END "2199-12-31"

/* The reader in the path, with words and load, as a model that the page keeps.  NULL: not yet. */
json_t *readers_open(struct page *page);
/* The same, but also for a guest: a reader of another association's portal. */
json_t *readers_open_any(struct page *page);
const char *readers_qualification(struct page *page, const json_t *qualification);

page_f readers_show, readers_invite, readers_change, readers_correct, readers_order, readers_end,
    readers_erase;

#endif
