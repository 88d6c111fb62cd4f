/* samples.h - notices that invented samples are still in use. */
#ifndef SAMPLES_H
#define SAMPLES_H

#include "staff_page.h"

/* The samples that concern this role, or NULL if they are not known yet.  `names` is like "Code of Ethics and exam", or
 * "" for none.  With `waits`, work waits for a choice; without it, new work gets them. */
const json_t *samples_ask(struct page *page);

#endif
