/* samples.h - notices that invented samples are still in use. */
#ifndef SAMPLES_H
#define SAMPLES_H

#include "staff_page.h"

/* "Code of Ethics and exam": those that new work gets, as far as they concern this role.  "": none, or not known yet. */
const char *samples_in_use(struct page *page);

#endif
