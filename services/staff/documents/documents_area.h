/* documents_area.h - the documents of an application or a person. */
#ifndef DOCUMENTS_AREA_H
#define DOCUMENTS_AREA_H

#include "staff_page.h"

/* Gives each entry in the model of an application its `papers`, and adds `documents_part` with the other documents.
 * False: not yet. */
bool documents_add_part(struct page *page, json_t *file);

#endif
